//! The list of all pages.

use super::{
    ApiPage, ArrivalsPage, BlockedSeatsPage, BrandingPage, CashUpPage, ChangeShow, Checkout, Cluster, Comparison,
    Console, CounterPage, DescribeShow, DrawPage, EventPage, FoundOrders, GuestList, Home, IdentityPage, MoneyPage,
    MyTickets, NotificationsPage, Order, OrganiserOrder, PaidElsewhere, PassPage, PayoutPage, PlacePage, Planner,
    PricingPage, Problem, QueuePage, RefundQuestion, RoomExit, RoomListPage, RoomPage, RunPage, SaleTerms, SalesReport,
    SandboxPage, Seats, SettingsPage, Show, ShowtimeForm, ShowtimeListPage, ShowtimeStatsView, SignIn, StatementPage,
    WaitlistPage,
};
use minijinja::Value;
use minijinja::value::Serde;
use serde::Serialize;

/// A page with its view model. It alone selects the template. Each variant's route is given in brackets.
///
/// A new page needs no variant: it has a [`PageView`], a template, and a sample in `examples/gallery`.
#[derive(Debug, Clone, PartialEq)]
pub enum Page {
    /// The list of events (`/`).
    Home(Home),
    /// One event with its showtimes (`/events/{event}`).
    Event(EventPage),
    /// The queue of a showtime, in every state (`/showtimes/{showtime}`).
    Queue(QueuePage),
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
    /// A queue ticket, opened on another device (`/place/{ticketToken}`).
    DeviceTransfer(PlacePage),
    /// Sending, receiving or returning tickets.
    Pass(Show, PassPage),
    /// A showtime's waitlist, for buyers or for its organiser.
    Waitlist(ShowtimeForm, WaitlistPage),
    /// The link from a room's queue to its site.
    RoomExit(RoomExit),
    /// An organiser signs in (`/sign-in/{code}`).
    SignIn(SignIn),
    /// An organisation's showtimes (`/organiser`).
    ShowtimeList(ShowtimeListPage),
    /// The live sale console (`/organiser/showtimes/{showtime}`).
    Console(Console),
    /// An organisation's orders (`/organiser/orders`).
    OrderList(FoundOrders),
    /// One order, for organisers (`/organiser/orders/{order}`).
    OrganiserOrder(OrganiserOrder),
    /// Confirmation before a refund (`POST /organiser/orders/{order}/refund`, `POST /organiser/orders/refunds`).
    RefundConfirmation(RefundQuestion),
    /// The sales of a showtime (`/organiser/showtimes/{showtime}/report`).
    SalesReport(SalesReport),
    /// The guest list (`/organiser/showtimes/{showtime}/guests`).
    GuestList(GuestList),
    /// Blocked seats (`/organiser/showtimes/{showtime}/seats`).
    BlockedSeats(BlockedSeatsPage),
    /// The statistics of a showtime (`/organiser/showtimes/{showtime}/figures`).
    Statistics(ShowtimeStatsView),
    /// The statistics of several showtimes (`/organiser/figures`).
    Comparison(Comparison),
    /// A showtime's arrivals and scanners (`/organiser/showtimes/{showtime}/door`).
    CheckIn(ArrivalsPage),
    /// The ticket scanner (`/door/{showtime}`).
    Scanner(Show),
    /// A page of the box office (`/organiser/box-office`).
    Counter(CounterPage),
    /// One day's takings at the box office (`/organiser/box-office/cash-up`).
    CashUp(CashUpPage),
    /// An organisation's rooms (`/organiser/rooms`).
    RoomList(RoomListPage),
    /// The setup of a room (`/organiser/rooms/{room}`).
    Room(RoomPage),
    /// A page of an organisation's settings (`/organiser/settings`).
    Settings(SettingsPage),
    /// An organisation's logo and colour (`/organiser/settings/branding`).
    Branding(BrandingPage),
    /// An error page.
    Problem(Problem),
    /// The cluster, for operators (`/cluster`).
    Cluster(Cluster),
    /// A step of a new sale (`/organiser/new`, `/organiser/drafts/{showtime}/{step}`).
    Planner(Planner),
    /// The settings of a sale that can be changed later (`/organiser/showtimes/{showtime}/sale`).
    SaleSettings(SaleTerms),
    /// The API reference (`/api/docs`).
    ApiReference(ApiPage),
    /// A cancelled showtime (`/showtimes/{showtime}`). The reason is in the details.
    Canceled(Show),
    /// Rescheduling, repricing or cancelling a showtime (`/organiser/showtimes/{showtime}/change`).
    ChangeShowtime(ChangeShow),
    /// Editing an event's public information (`/organiser/showtimes/{showtime}/about`).
    EventDetails(DescribeShow),
    /// A showtime's ticket types and promo codes (`/organiser/showtimes/{showtime}/pricing`).
    Pricing(ShowtimeForm, PricingPage),
    /// A payment in the sandbox (`/sandbox/{reference}`).
    Sandbox(SandboxPage),
    /// The payment return page, opened in a browser other than the buyer's (`/paid/{order}/{payment}`).
    PaymentReturn(PaidElsewhere),
    /// An organisation's finances (`/organiser/money`).
    Finance(MoneyPage),
    /// The result of a bank statement import (`POST /organiser/money/statement`).
    Statement(StatementPage),
    /// The result of a payout reconciliation (`POST /organiser/money/payout`).
    Payout(PayoutPage),
    /// A page about email or webhooks.
    Notifications(NotificationsPage),
    /// A page about accounts, teams or sale entry rules.
    Identity(IdentityPage),
    /// The phases of a sale (`/organiser/showtimes/{showtime}/phases`).
    Phases(ShowtimeForm, RunPage),
    /// The entry days of a performance (`/organiser/showtimes/{showtime}/days`).
    EntryDays(ShowtimeForm, RunPage),
    /// The settings that can be applied to other dates (`/organiser/showtimes/{showtime}/dates`).
    OtherDates(ShowtimeForm, RunPage),
    /// A page whose view model is private to its caller. [`Page::from_view`] creates it.
    View(SerialisedView),
}

/// A view model that its caller keeps private. Its template reads it as `view`.
///
/// ```
/// use vestibule_web::{Frame, Language, Page, PageView};
///
/// #[derive(serde::Serialize)]
/// struct PaidElsewhere {
///     number: &'static str,
///     state: &'static str,
/// }
///
/// impl PageView for PaidElsewhere {
///     const TEMPLATE: &'static str = "paid-elsewhere.html";
/// }
///
/// let page = Page::from_view(&PaidElsewhere { number: "1-0042", state: "paid" });
/// let html = page.render(&Frame::new(Language::English, "/", "form-key"), &Default::default())?;
/// assert!(html.contains("1-0042"));
/// # Ok::<(), vestibule_web::RenderError>(())
/// ```
pub trait PageView: Serialize {
    /// The template's path below `web/templates/`.
    const TEMPLATE: &'static str;
}

/// The template and the values of a [`PageView`], or the values of a part of a page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SerialisedView {
    pub(crate) template: &'static str,
    pub(crate) values: Value,
}

impl SerialisedView {
    /// A private view model for a part that the templates of several pages include.
    pub fn part(view: &impl Serialize) -> Self {
        Self { template: "", values: Serde(view).into() }
    }
}

impl Serialize for SerialisedView {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.values.serialize(serializer)
    }
}

impl Page {
    /// The page of a private view model.
    pub fn from_view<V: PageView>(view: &V) -> Self {
        Self::View(SerialisedView { template: V::TEMPLATE, values: Serde(view).into() })
    }
}
