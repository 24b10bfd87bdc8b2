//! The released [`View`] and its render functions. `View` cannot gain variants, so its callers select the later pages
//! through optional fields of [`PageDetails`].

#[cfg(test)]
pub(super) mod tests;

use crate::views::{
    ApiPage, BlockedSeatsPage, BrandingPage, ChangeShow, Checkout, Cluster, Console, DescribeShow, DrawPage, EventPage,
    Forms, FoundOrders, GuestList, Home, IdentityPage, MoneyPage, MyTickets, NotificationsPage, Order, OrganiserOrder,
    PageDetails, PaidElsewhere, PayoutPage, PlacePage, Planner, Problem, QueuePage, RefundQuestion, RoomListPage,
    RoomPage, RoomSetup, RoomSummary, SaleTerms, SalesReport, SandboxPage, Seats, Show, ShowtimeForm, ShowtimeListPage,
    SignIn, StatementPage, Topic,
};
use crate::{Frame, Page, RenderError};
use serde::Serialize;

/// The predecessor of [`Page`]. Each variant's route is given in brackets.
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
    /// A queue ticket, opened on another device (`/place/{ticketToken}`), or the `PassPage` in the details.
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

/// The list of rooms with the form for a new one or, if `setup` is set, the page of the only room in `rooms`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct RoomsPage {
    /// The rooms.
    pub rooms: Vec<RoomSummary>,
    /// What the room's site needs.
    pub setup: Option<RoomSetup>,
    /// The room's fields, whose names start with `room-`, and those of a new run, which start with `run-`.
    pub forms: Forms,
}

/// Renders a view as a complete HTML page.
#[deprecated(note = "use `Page::render`")]
pub fn render(view: &View, frame: &Frame) -> Result<String, RenderError> {
    render_page(view, frame, &PageDetails::default())
}

/// Like [`render`], with optional [`PageDetails`].
#[deprecated(note = "use `Page::render`")]
pub fn render_page(view: &View, frame: &Frame, details: &PageDetails) -> Result<String, RenderError> {
    select_page(view, details)?.render(frame, details)
}

/// The order of the checks is released behaviour: it decides the page if several fields are set.
fn select_page(view: &View, details: &PageDetails) -> Result<Page, RenderError> {
    if let Some(page) = &details.waitlist.page {
        let show = show_of(view).ok_or_else(|| RenderError("a waitlist page needs a view with a show".to_owned()))?;
        return Ok(Page::Waitlist(ShowtimeForm { show: show.clone(), forms: forms_of(view) }, page.clone()));
    }
    if let Some(page) = &details.organiser.counter {
        return Ok(Page::Counter(page.clone()));
    }
    if let Some(page) = &details.room_exit {
        return Ok(Page::RoomExit(page.clone()));
    }
    Ok(match view.clone() {
        View::Home(view) => Page::Home(view),
        View::Event(view) => Page::Event(view),
        View::Line(view) => Page::Queue(view),
        View::Draw(view) => Page::Draw(view),
        View::Seats(view) => Page::Seats(view),
        View::Checkout(view) => Page::Checkout(view),
        View::Order(view) => Page::Order(view),
        View::Tickets(view) => Page::Tickets(view),
        View::Place(view) => match &details.ticket.passes.page {
            Some(page) => Page::Pass(view.show, page.clone()),
            None => Page::DeviceTransfer(view),
        },
        View::SignIn(view) => Page::SignIn(view),
        View::Evenings(view) => showtime_list_or_replacement(view, details),
        View::Console(view) => Page::Console(view),
        View::FoundOrders(view) => Page::OrderList(view),
        View::HouseOrder(view) => Page::OrganiserOrder(view),
        View::RefundQuestion(view) => Page::RefundConfirmation(view),
        View::SalesReport(view) => Page::SalesReport(view),
        View::GuestList(view) => Page::GuestList(view),
        View::KeptSeats(view) => Page::BlockedSeats(view),
        View::Problem(view) => Page::Problem(view),
        View::Cluster(view) => Page::Cluster(view),
        View::Planner(view) => Page::Planner(view),
        View::SaleTerms(view) => Page::SaleSettings(view),
        View::Api(view) => Page::ApiReference(view),
        View::Canceled(view) => Page::Canceled(view),
        View::ChangeShow(view) => Page::ChangeShowtime(view),
        View::DescribeShow(view) => match &details.organiser.change.pricing {
            Some(page) => Page::Pricing(ShowtimeForm { show: view.show, forms: view.forms }, page.clone()),
            None => Page::EventDetails(view),
        },
        View::Sandbox(view) => Page::Sandbox(view),
        View::PaidElsewhere(view) => Page::PaymentReturn(view),
        View::Money(view) => Page::Finance(view),
        View::Statement(view) => Page::Statement(view),
        View::Payout(view) => Page::Payout(view),
        View::Post(_) if details.is_branding_page => Page::Branding(BrandingPage { forms: forms_of(view) }),
        View::Post(view) => Page::Notifications(view),
        View::People(view) => Page::Identity(view),
    })
}

fn showtime_list_or_replacement(list: ShowtimeListPage, details: &PageDetails) -> Page {
    let organiser = &details.organiser;
    if let Some(RoomsPage { rooms, setup: Some(setup), forms }) = details.rooms.clone() {
        Page::Room(RoomPage { room: rooms.into_iter().next().unwrap_or_default(), setup, forms })
    } else if let Some(page) = &organiser.cash_up {
        Page::CashUp(page.clone())
    } else if let Some(RoomsPage { rooms, forms, .. }) = details.rooms.clone() {
        Page::RoomList(RoomListPage { rooms, forms, draft_count: list.draft_count })
    } else if let Some(page) = &organiser.statistics.showtime {
        Page::Statistics(page.clone())
    } else if let Some(page) = &organiser.statistics.comparison {
        Page::Comparison(page.clone())
    } else if let Some(page) = &organiser.check_in.arrivals {
        Page::CheckIn(page.clone())
    } else if let Some(page) = &organiser.check_in.scanner {
        Page::Scanner(page.clone())
    } else if let Some(page) = &organiser.settings {
        Page::Settings(page.clone())
    } else {
        Page::ShowtimeList(list)
    }
}

fn show_of(view: &View) -> Option<&Show> {
    match view {
        View::Line(QueuePage { show, .. })
        | View::Draw(DrawPage { show, .. })
        | View::Seats(Seats { show, .. })
        | View::Checkout(Checkout { show, .. })
        | View::Order(Order { show, .. })
        | View::Place(PlacePage { show, .. })
        | View::Console(Console { show, .. })
        | View::HouseOrder(OrganiserOrder { show, .. })
        | View::SalesReport(SalesReport { show, .. })
        | View::GuestList(GuestList { show, .. })
        | View::KeptSeats(BlockedSeatsPage { show, .. })
        | View::SaleTerms(SaleTerms { show, .. })
        | View::ChangeShow(ChangeShow { show, .. })
        | View::DescribeShow(DescribeShow { show, .. })
        | View::Problem(Problem::Gone { show: Some(show) })
        | View::Post(NotificationsPage::Contact { show, .. } | NotificationsPage::Messages { show, .. })
        | View::People(IdentityPage { topic: Topic::Gate { show, .. } | Topic::Entry { show, .. }, .. }) => Some(show),
        _ => None,
    }
}

fn forms_of(view: &View) -> Forms {
    match view {
        View::ChangeShow(ChangeShow { forms, .. })
        | View::DescribeShow(DescribeShow { forms, .. })
        | View::People(IdentityPage { forms, .. })
        | View::Post(
            NotificationsPage::Contact { forms, .. }
            | NotificationsPage::Mails { forms, .. }
            | NotificationsPage::Wording { forms, .. }
            | NotificationsPage::Messages { forms, .. }
            | NotificationsPage::Endpoints { forms, .. }
            | NotificationsPage::Endpoint { forms, .. },
        ) => forms.clone(),
        _ => Forms::default(),
    }
}
