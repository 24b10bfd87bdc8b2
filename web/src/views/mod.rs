//! View models: the data of each page as plain owned values. This crate does all translation and formatting, so views
//! hold amounts in minor units, UTC times, remaining seconds and organisers' unmodified text.

mod amend;
mod api;
mod box_office;
mod catalogue;
mod cluster;
mod details;
mod draw;
mod email;
mod frame;
mod identity;
mod money;
mod notifications;
mod order;
mod organiser;
mod page;
mod planner;
mod problem;
mod queue;
mod reports;
mod sales_chart;
mod seats;
mod terms;
mod values;

pub use amend::{ChangeShow, DescribeShow, Forms, Repayment, ShowtimeForm};
pub use api::{ApiAnswer, ApiCall, ApiGroup, ApiMember, ApiPage, ApiProblem, ApiRule};
pub use box_office::{
    FoundOrder, FoundOrders, OrderDone, OrderHistoryEntry, OrderHistoryEvent, OrderStatusView, OrganiserOrder, Outcome,
    RefundQuestion, RefundRow, Search,
};
pub use catalogue::{Card, EventPage, Filters, Home, ShowtimeRow, ShowtimeState};
pub use cluster::{
    Cluster, ClusterGroup, ClusterIssue, ClusterNode, ClusterRefusal, DiskRoom, GroupPart, NodeAction, NodeChange,
    NodeState, NodeStatsView,
};
pub use details::*;
pub use draw::{DrawPage, DrawState, Entrants, MyNumber, Randomness};
pub use email::{EmailImages, EmailTicketView, EmailView};
pub use frame::{Frame, Language, Notice, RefusalInfo};
pub use identity::{
    AccountView, AuditEntryRow, CurrentMember, EntryRequirements, IdentityPage, KeyRow, Listed, NewPasskey,
    OrganisationRow, Topic,
};
pub use money::{
    Awaited, Invoice, LedgerPart, MoneyPage, MoneyRow, OrderFinances, OwingRow, PaidElsewhere, PaymentOptions,
    PayoutPage, PayoutRow, SandboxPage, StatementPage, StatementRow, Unreadable,
};
pub use notifications::{
    DeliveryAttemptRow, EnabledChannels, EndpointRow, LaneRow, MailRow, NotificationsPage, SinkRow,
};
pub use order::{
    Checkout, FieldProblem, FormField, MyTickets, Order, OrderCard, OrderLine, OrderState, Pass, PassState, Pay,
    PlacePage, RefundView, TestCard,
};
pub use organiser::{
    Console, QueueAction, QueueStatsView, SaleState, SaleStatsView, ShowtimeListPage, ShowtimeListRow, SignIn, Undo,
};
pub use page::{Page, PageView, SerialisedView};
pub use planner::{
    ChosenVenue, CurrencyChoice, DraftRow, Drawing, LimitsStep, Missing, PlanNote, PlanStep, Planner,
    PlannerFieldError, PriceField, PricedGroup, PricesStep, ReviewStep, SavedField, ScheduleStep, ShowStep,
    VenueChoice, VenuePart, VenueStep,
};
pub use problem::Problem;
pub use queue::{Message, OtherShowtime, Place, PlaceLink, PriceGroup, QueuePage, QueueViewState};
pub use reports::{
    BlockRow, BlockedSeatsPage, ChannelCode, Guest, GuestList, PlanText, SalesReport, SeatsDone, SeatsTyped, SoldBy,
    SoldLine, VenuePlanView,
};
pub use sales_chart::{AdmissionChart, SalesChart};
pub use seats::{Area, BestForm, Code, Hold, HoldItem, OpenSection, Row, Seat, SeatState, Seats, SectionLink};
pub use terms::{Fixed, SaleTerms};
pub use values::{Moment, Money, SeatName, Show};
