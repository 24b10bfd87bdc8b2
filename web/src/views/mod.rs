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
mod planner;
mod problem;
mod queue;
mod reports;
mod sales_chart;
mod seats;
mod terms;
mod values;

pub use amend::{ChangeShow, DescribeShow, Forms, Repayment};
pub use api::{ApiAnswer, ApiCall, ApiGroup, ApiMember, ApiPage, ApiProblem, ApiRule};
pub use box_office::{
    FoundOrder, FoundOrders, OrderDone, OrderHistoryEntry, OrderHistoryEvent, OrderStatusView, OrganiserOrder, Outcome,
    RefundQuestion, RefundRow, Search, TicketLink,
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

#[doc(hidden)]
pub use crate::compat::views::*;

/// A page. Each variant's route is given in brackets.
#[derive(Debug, Clone, PartialEq)]
pub enum View {
    /// The list of events (`/`).
    Home(Home),
    /// One event with its showtimes (`/events/{event}`).
    Event(EventPage),
    /// The queue of a showtime, in every state (`/showtimes/{showtime}`).
    #[doc(alias = "Queue")]
    Line(QueuePage),
    /// The draw of a queue (`/showtimes/{showtime}/draw`).
    Draw(DrawPage),
    /// Seat selection and the current hold (`/showtimes/{showtime}`).
    Seats(Seats),
    /// The checkout for a hold (`/showtimes/{showtime}`). Also shown when `POST /holds/{hold}/order` is refused.
    Checkout(Checkout),
    /// An order, unpaid or with its tickets (`/orders/{order}`).
    Order(Order),
    /// All tickets of the visitor (`/tickets`).
    Tickets(MyTickets),
    /// A queue ticket, opened on another device (`/place/{ticketToken}`), or the [`PassPage`] in the details.
    Place(PlacePage),
    /// An organiser signs in (`/sign-in/{code}`).
    SignIn(SignIn),
    /// An organisation's showtimes (`/organiser`).
    #[doc(alias = "ShowtimeList")]
    Evenings(ShowtimeListPage),
    /// The live sale console (`/organiser/showtimes/{showtime}`).
    Console(Console),
    /// An organisation's orders (`/organiser/orders`).
    FoundOrders(FoundOrders),
    /// One order, for organisers (`/organiser/orders/{order}`).
    #[doc(alias = "OrganiserOrder")]
    HouseOrder(OrganiserOrder),
    /// Confirmation before a refund (`POST /organiser/orders/{order}/refund`, `POST /organiser/orders/refunds`).
    RefundQuestion(RefundQuestion),
    /// The sales of a showtime (`/organiser/showtimes/{showtime}/report`).
    SalesReport(SalesReport),
    /// The guest list (`/organiser/showtimes/{showtime}/guests`).
    GuestList(GuestList),
    /// Blocked seats (`/organiser/showtimes/{showtime}/seats`).
    #[doc(alias = "BlockedSeats")]
    KeptSeats(BlockedSeatsPage),
    /// An error page.
    Problem(Problem),
    /// The cluster, for operators (`/cluster`).
    Cluster(Cluster),
    /// A step of a new sale (`/organiser/new`, `/organiser/drafts/{showtime}/{step}`).
    Planner(Planner),
    /// The settings of a sale that can be changed later (`/organiser/showtimes/{showtime}/sale`).
    SaleTerms(SaleTerms),
    /// The API reference (`/api/docs`).
    Api(ApiPage),
    /// A cancelled showtime (`/showtimes/{showtime}`). The reason is in the details.
    Canceled(Show),
    /// Rescheduling, repricing or cancelling a showtime (`/organiser/showtimes/{showtime}/change`).
    ChangeShow(ChangeShow),
    /// Editing an event's public information (`/organiser/showtimes/{showtime}/about`).
    DescribeShow(DescribeShow),
    /// A payment in the sandbox (`/sandbox/{reference}`).
    Sandbox(SandboxPage),
    /// The payment return page, opened in a browser other than the buyer's (`/paid/{order}/{payment}`).
    PaidElsewhere(PaidElsewhere),
    /// An organisation's finances (`/organiser/money`).
    Money(MoneyPage),
    /// The result of a bank statement import (`POST /organiser/money/statement`).
    Statement(StatementPage),
    /// The result of a payout reconciliation (`POST /organiser/money/payout`).
    Payout(PayoutPage),
    /// A page about email or webhooks.
    #[doc(alias = "Notifications")]
    Post(NotificationsPage),
    /// A page about accounts, teams or sale entry rules.
    #[doc(alias = "Identity")]
    People(IdentityPage),
}
