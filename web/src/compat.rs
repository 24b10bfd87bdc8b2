//! Names from earlier releases, kept so that existing programs still compile.

pub(crate) mod root {
    pub use crate::render_email as render_letter;
}

pub(crate) mod views {
    pub use crate::views::{
        AdmissionChart as LetIn, AuditEntryRow as DeedRow, BlockRow as KeptBack, BlockedSeatsPage as KeptSeats,
        ChosenVenue as TakenHouse, ClusterIssue as Trouble, CurrentMember as Colleague, DedicatedGroupView as Rush,
        DeliveryAttemptRow as TryRow, EmailTicketView as LetterTicket, EmailView as LetterView,
        EnabledChannels as Relayed, EntryRequirements as Asks, FormField as Typed, IdentityPage as PeoplePage,
        NodeAction as NodeOrder, NodeStatsView as NodeFigures, NotificationsPage as PostPage,
        OrderFinances as OrderBooks, OrderHistoryEntry as Happened, OrderHistoryEvent as Fact, OrderNoteView as Noted,
        OrderSelection as Ticks, OrderStatusView as Standing, OrganisationRow as HouseRow,
        OrganiserOrder as HouseOrder, PaymentOptions as Ways, PlannerFieldError as Wrong, QueueAction as LineOrder,
        QueuePage as StandInLine, QueuePageDetails as LineDetails, QueueStatsView as LineFigures,
        QueueViewState as Stand, RefundView as MoneyBack, RefusalInfo as Fault, RevenueRow as BookLine,
        RevenueTables as Books, SaleStatsView as Figures, SalesChart as Course, ShowtimeListPage as Evenings,
        ShowtimeListRow as Evening, ShowtimeStatsView as ShowFigures, VenueAccess as Way, VenuePart as HousePart,
        VenuePlanView as HousePlan, VenueStep as HouseStep,
    };
}
