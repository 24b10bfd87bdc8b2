//! Sample data for every page in every state, set in a fictional venue. Used by the gallery and the tests.

#[path = "about.rs"]
mod about;
#[path = "access_codes.rs"]
mod access_codes;
#[path = "accounting.rs"]
mod accounting;
#[path = "api.rs"]
mod api;
#[path = "ballots.rs"]
mod ballots;
#[path = "box_office.rs"]
mod box_office;
#[path = "cash_up.rs"]
mod cash_up;
#[path = "check_in.rs"]
mod check_in;
#[path = "cluster.rs"]
mod cluster;
#[path = "counter.rs"]
mod counter;
#[path = "exclusion.rs"]
mod exclusion;
#[path = "identity.rs"]
mod identity;
#[path = "lists.rs"]
mod lists;
#[path = "money.rs"]
mod money;
#[path = "notifications.rs"]
mod notifications;
#[path = "office.rs"]
mod office;
#[path = "organiser.rs"]
mod organiser;
#[path = "passes.rs"]
mod passes;
#[path = "planner.rs"]
mod planner;
#[path = "pricing.rs"]
mod pricing;
#[path = "queue_banner.rs"]
mod queue_banner;
#[path = "readiness.rs"]
mod readiness;
#[path = "receipts.rs"]
mod receipts;
#[path = "reports.rs"]
mod reports;
#[path = "review.rs"]
mod review;
#[path = "room_exit.rs"]
mod room_exit;
#[path = "rooms.rs"]
mod rooms;
#[path = "runs.rs"]
mod runs;
#[path = "sample.rs"]
mod sample;
#[path = "seat_selection.rs"]
mod seat_selection;
#[path = "settings.rs"]
mod settings;
#[path = "supply.rs"]
mod supply;
#[path = "ticket_choices.rs"]
mod ticket_choices;
#[path = "tours.rs"]
mod tours;
#[path = "variants.rs"]
mod variants;
#[path = "waitlist.rs"]
mod waitlist;

use sample::AnyPage;
pub(crate) use sample::Sample;
use vestibule_web::views::{
    Area, BestForm, Card, Checkout, Code, DrawPage, DrawState, Entrants, EventPage, FieldProblem, Filters, FormField,
    Hold, HoldItem, Home, LastPosition, Message, Moment, Money, MyNumber, MyTickets, Notice, OpenSection, Order,
    OrderCard, OrderState, OtherShowtime, Pass, PassState, Pay, Place, PlaceLink, PlacePage, PriceGroup, PriceRange,
    Problem, QueueCard, QueuePage, QueueViewState, Randomness, RefundView, Row, Seat, SeatMark, SeatName, SeatState,
    Seats, SectionLink, Show, ShowtimeRow, ShowtimeState, SupplyView, TestCard,
};
use vestibule_web::{Frame, Language};

/// 13 March 2027, 19:30 in Dublin.
const SATURDAY: i64 = 1_804_966_200_000;
const HOUR: i64 = 3_600_000;
const DAY: i64 = 24 * HOUR;
/// 11 January 2027, 10:00 in Dublin.
const OPENING: i64 = 1_799_661_600_000;

/// Every page in every state.
pub(crate) fn all(language: Language) -> Vec<Sample> {
    let mut samples = Vec::new();
    let mut add = |name: &str, page: AnyPage, change: &dyn Fn(&mut Frame)| {
        let mut frame = Frame::new(language, "/showtimes/showtime_13", "key-1");
        frame.organisation_name = Some("Theatre Royal".to_owned());
        change(&mut frame);
        samples.push(Sample { name: name.to_owned(), page, frame });
    };
    let still = |_: &mut Frame| {};
    let renewing = |frame: &mut Frame| frame.renew_after = Some(5);

    add("home", Box::new(home()), &|frame| frame.path = "/".to_owned());
    add("home-typed", Box::new(Home { cities: Vec::new(), categories: Vec::new(), next: None, ..home() }), &still);
    let filters = Filters { q: "operetta".to_owned(), ..Filters::default() };
    add("home-nothing", Box::new(Home { filters, events: Vec::new(), ..home() }), &still);
    add("home-empty", Box::<Home>::default(), &|frame| frame.organisation_name = None);
    add("event", Box::new(event()), &still);
    let only = event().showtimes.into_iter().take(1).collect();
    add("event-one", Box::new(EventPage { showtimes: only, ..event() }), &still);
    add("event-bare", Box::new(EventPage { showtimes: Vec::new(), ..event() }), &still);

    for (name, state) in queue_states() {
        add(&format!("queue-{name}"), Box::new(queue_page(state)), &renewing);
    }
    add("queue-waiting-still", Box::new(queue_page(waiting())), &|frame| {
        frame.renew_after = Some(5);
        frame.still = true;
    });
    let bare = QueuePage { message: None, link: None, prices: Vec::new(), ..queue_page(waiting()) };
    let full = |state| {
        let mut view = queue_page(state);
        view.prices.iter_mut().for_each(|group| group.left = Some(0));
        view.supply = Some(SupplyView { shortage: Some("inBaskets"), ..SupplyView::default() });
        Box::new(view)
    };
    add("queue-outside-full", full(queue_states().remove(0).1), &still);
    add("queue-waiting-full", full(waiting()), &renewing);
    add("queue-waiting-bare", Box::new(bare), &|frame| frame.organisation_name = None);

    for (name, view) in draws() {
        add(&format!("draw-{name}"), Box::new(view), &|frame| frame.path = "/showtimes/showtime_13/draw".to_owned());
    }

    add("seats", Box::new(seats(Some(hold()))), &still);
    add("seats-first", Box::new(seats(None)), &still);
    add("seats-arena", Box::new(arena()), &still);
    let full = OpenSection::new("Balcony", 0, Vec::new());
    add("seats-full", Box::new(Seats { open: Some(full), ..seats(None) }), &still);
    add("seats-free-choice", Box::new(areas_only()), &still);
    add("seats-standing", Box::new(Seats { hold: None, code: Code::Wanted, ..areas_only() }), &still);
    add("seats-taken", Box::new(seats(Some(hold()))), &|frame| {
        frame.notice = Some(Notice::SeatsTaken { seats: vec!["Stalls-H-11".to_owned(), "Stalls-H-13".to_owned()] });
    });

    add("checkout", Box::new(checkout(hold(), pay("ann@example.org", None, None))), &still);
    let free = Hold { total: euros(0), ..hold() };
    add("checkout-free", Box::new(checkout(free, pay("ann@example.org", None, None))), &still);
    let wrong = pay("ann.example.org", Some(FieldProblem::NoAt), Some(FieldProblem::Missing));
    add("checkout-errors", Box::new(checkout(hold(), wrong)), &still);
    for problem in [FieldProblem::Missing, FieldProblem::Wrong, FieldProblem::TooLong] {
        let last_time = Hold { extend_seconds: None, ..hold() };
        let name = format!("checkout-{problem:?}").to_lowercase();
        add(&name, Box::new(checkout(last_time, pay("", Some(problem), Some(problem)))), &still);
    }
    add("checkout-declined", Box::new(checkout(hold(), pay("ann@example.org", None, None))), &|frame| {
        frame.notice = Some(Notice::CardDeclined);
    });

    for (name, state) in orders() {
        add(&format!("order-{name}"), Box::new(order(state)), &|frame| frame.path = "/orders/order_8F3K22".to_owned());
    }
    // The payment came too late or had the wrong amount, and is refunded.
    let late = Order { back: vec![refund_view(190, false)], ..order(OrderState::Expired) };
    add("order-expired-late", Box::new(late), &|frame| frame.path = "/orders/order_8F3K22".to_owned());
    add("tickets", Box::new(tickets()), &still);
    add("tickets-none", Box::<MyTickets>::default(), &still);
    add("place", Box::new(place_page()), &still);
    let order = Some("order_8F3K22".to_owned());
    add("place-tickets", Box::new(PlacePage { order, ..place_page() }), &still);

    organiser::add_organiser_pages(&mut add);
    cluster::all(&mut add);
    api::all(&mut add);
    box_office::add_all(&mut add);
    reports::add_all(&mut add);

    for (name, problem) in problems() {
        add(&format!("problem-{name}"), Box::new(problem), &still);
    }
    for notice in notices() {
        let name = format!("{notice:?}").to_lowercase();
        let name = name.split(' ').next().unwrap_or_default().to_owned();
        add(&format!("notice-{name}"), Box::new(queue_page(waiting())), &move |frame| {
            frame.notice = Some(notice.clone())
        });
    }
    variants::add_all(&mut samples);
    about::add_all(&mut samples);
    queue_banner::add_all(&mut samples);
    seat_selection::add_all(&mut samples);
    office::add_all(&mut samples);
    check_in::add_all(&mut samples, language);
    counter::add_all(&mut samples, language);
    money::add_all(&mut samples);
    cash_up::add_all(&mut samples);
    notifications::add_all(&mut samples);
    passes::add_all(&mut samples);
    ticket_choices::add_all(&mut samples);
    identity::add_all(&mut samples);
    room_exit::add_all(&mut samples);
    waitlist::add_all(&mut samples);
    pricing::add_all(&mut samples);
    rooms::add_all(&mut samples);
    settings::add_all(&mut samples);
    receipts::add_all(&mut samples);
    accounting::add_all(&mut samples);
    access_codes::add_all(&mut samples);
    lists::add_all(&mut samples);
    runs::add_all(&mut samples);
    queue_banner::add_sale_terms(&mut samples);
    tours::add_all(&mut samples);
    supply::add_all(&mut samples);
    ballots::add_all(&mut samples);
    exclusion::add_all(&mut samples);
    readiness::add_all(&mut samples);
    review::add_all(&mut samples);
    samples
}

/// A change to the frame of a sample.
type Change<'a> = &'a dyn Fn(&mut Frame);

pub(crate) fn moment(millis: i64) -> Moment {
    Moment { millis, zone: Some("Europe/Dublin".to_owned()) }
}

fn euros(amount: i64) -> Money {
    Money { amount: amount * 100, currency: "EUR".to_owned() }
}

pub(crate) fn show() -> Show {
    Show {
        showtime: "showtime_13".to_owned(),
        event: Some("event_1".to_owned()),
        title: "The Tempest".to_owned(),
        starts_at: moment(SATURDAY),
        venue: Some("Theatre Royal".to_owned()),
        city: Some("Cork".to_owned()),
        ..Show::default()
    }
}

fn home() -> Home {
    let card = |event: &str, title: &str, days: i64, more| Card {
        event: event.to_owned(),
        title: title.to_owned(),
        category: Some("Theatre".to_owned()),
        city: Some("Cork".to_owned()),
        next_at: Some(moment(SATURDAY + days * DAY)),
        more,
        price_from: Some(euros(28)),
        ..Card::default()
    };
    let plain = Card { category: None, next_at: None, price_from: None, ..card("event_4", "Open stage", 0, 0) };
    Home {
        filters: Filters::default(),
        query_without_category: String::new(),
        cities: vec!["Cork".to_owned(), "Galway".to_owned()],
        categories: vec!["Concert".to_owned(), "Theatre".to_owned()],
        events: vec![
            card("event_1", "The Tempest", 0, 7),
            card("event_2", "An evening with forty voices, a piano and the sea", 3, 0),
            card("event_3", "بحر الليل", 12, 1),
            plain,
        ],
        next: Some("/?cursor=4".to_owned()),
    }
}

fn event() -> EventPage {
    let row = |days: i64, state, left| ShowtimeRow {
        show: Show { showtime: format!("showtime_{days}"), starts_at: moment(SATURDAY + days * DAY), ..show() },
        state,
        prices: Some(PriceRange { low: euros(28), high: euros(95) }),
        left,
        ..ShowtimeRow::default()
    };
    let mut one_price = row(5, ShowtimeState::Open, None);
    one_price.prices = Some(PriceRange { low: euros(28), high: euros(28) });
    EventPage {
        event: "event_1".to_owned(),
        title: "The Tempest".to_owned(),
        description: "William Shakespeare’s last island, with a storm made by forty voices.\n\nFrom 10 years. 2 h 20 min, one interval."
            .to_owned(),
        category: Some("Theatre".to_owned()),
        performers: vec!["Ensemble".to_owned(), "Cork Chamber Choir".to_owned(), "A. Byrne".to_owned()],
        showtimes: vec![
            row(0, ShowtimeState::Open, Some(404)),
            row(1, ShowtimeState::Soon { opens_at: Some(moment(OPENING)) }, None),
            row(2, ShowtimeState::Soon { opens_at: None }, None),
            row(3, ShowtimeState::Paused, Some(12)),
            row(4, ShowtimeState::SoldOut, Some(0)),
            one_price,
            row(6, ShowtimeState::Closed, None),
        ], ..EventPage::default()}
}

fn prices() -> Vec<PriceGroup> {
    let group =
        |name: &str, price, left| PriceGroup { name: name.to_owned(), price: Some(euros(price)), left: Some(left) };
    vec![group("Premium", 95, 9), group("Stalls", 72, 219), group("Circle", 54, 172), group("Balcony", 28, 162)]
}

pub(crate) fn queue_page(state: QueueViewState) -> QueuePage {
    let token = "eyJhbGciOiJFZERTQSIsImtpZCI6IjEifQ.".to_owned() + &"eyJzdWIiOiJ1c2VyXzEi".repeat(12);
    let url = format!("https://tickets.example/place/{token}");
    QueuePage {
        show: show(),
        status: state,
        prices: prices(),
        supply: Some(SupplyView::default()),
        message: Some(Message {
            text: "All eight evenings are on sale here today. If this one fills up, the Tuesday has the most room."
                .to_owned(),
            at: Some(moment(OPENING + 12 * 60_000)),
        }),
        link: Some(PlaceLink { picture: Some(format!("/place/{token}/code.svg")), url }),
        ticket: Some("ticket_13_842".to_owned()),
        hold_seconds: 600,
        ..QueuePage::default()
    }
}

fn place(ahead: u64) -> Place {
    Place { place: 842, ahead, called: 842_u64.saturating_sub(ahead), number: Some(4_211) }
}

pub(crate) fn waiting() -> QueueViewState {
    QueueViewState::Waiting { place: place(377), eta_seconds: Some(566), claim_seconds: 120 }
}

fn queue_states() -> Vec<(&'static str, QueueViewState)> {
    let before = |opens_in: Option<u64>, draw, joined| QueueViewState::Before {
        number: 4_211,
        opens_at: opens_in.map(|_| moment(OPENING)),
        opens_in,
        draw,
        late: false,
        joined: Some(joined),
        seats: Some(1_204),
        claim_seconds: 120,
        session_seconds: 600,
        max_seats: 6,
    };
    let mut late = before(None, true, 20_417);
    if let QueueViewState::Before { late, .. } = &mut late {
        *late = true;
    }
    let waits = |ahead, eta_seconds| QueueViewState::Waiting { place: place(ahead), eta_seconds, claim_seconds: 120 };
    let outside = |opens_in: Option<u64>, waiting| QueueViewState::Outside {
        opens_at: opens_in.map(|_| moment(OPENING)),
        opens_in,
        draw: true,
        waiting: Some(waiting),
        paused: false,
    };
    let mut paused = outside(None, 18_790);
    if let QueueViewState::Outside { paused, .. } = &mut paused {
        *paused = true;
    }
    vec![
        ("outside-paused", paused),
        ("outside", outside(None, 18_790)),
        ("outside-soon", outside(Some(1_458), 1)),
        ("outside-later", outside(Some(200_000), 0)),
        (
            "not-yet",
            QueueViewState::NotYet {
                joins_at: Some(moment(OPENING)),
                joins_in: Some(900),
                opens_at: Some(moment(OPENING + HOUR)),
            },
        ),
        ("not-yet-unknown", QueueViewState::NotYet { joins_at: None, joins_in: None, opens_at: None }),
        ("before", before(Some(1_458), true, 20_417)),
        ("before-late", late),
        ("before-in-order", before(None, false, 1)),
        ("waiting", waiting()),
        ("waiting-one", waits(1, Some(20))),
        ("waiting-next", waits(0, None)),
        ("waiting-long", waits(377, Some(15_000))),
        ("paused", QueueViewState::Paused { place: place(377) }),
        ("called", QueueViewState::Called { claim_left: 107, session_seconds: 600, max_seats: 6 }),
        ("missed", QueueViewState::Missed { rejoin: true, waiting: None, left: Some(404) }),
        ("missed-session", QueueViewState::Missed { rejoin: true, waiting: Some(18_790), left: Some(404) }),
        ("missed-closed", QueueViewState::Missed { rejoin: false, waiting: None, left: None }),
        ("closed", QueueViewState::Closed { closed_at: Some(moment(SATURDAY - 2 * HOUR)) }),
        ("closed-by-hand", QueueViewState::Closed { closed_at: None }),
        ("sold-out", QueueViewState::SoldOut { ahead: Some(61), others: other_showtimes() }),
        ("sold-out-all", QueueViewState::SoldOut { ahead: None, others: Vec::new() }),
        ("returns", QueueViewState::Returns { place: Some(place(61)), others: other_showtimes() }),
        ("returns-join", QueueViewState::Returns { place: None, others: other_showtimes() }),
        (
            "lost",
            QueueViewState::Lost {
                last: Some(LastPosition { place: place(377), read_at: moment(OPENING + 12 * 60_000) }),
                retry_after: 8,
            },
        ),
        ("lost-unknown", QueueViewState::Lost { last: None, retry_after: 8 }),
    ]
}

fn other_showtimes() -> Vec<OtherShowtime> {
    let other = |days, left| OtherShowtime {
        showtime: format!("showtime_{days}"),
        starts_at: moment(SATURDAY + days * DAY),
        left,
    };
    vec![other(3, 640), other(4, 212), other(8, 1)]
}

pub(crate) fn hold() -> Hold {
    let seat =
        |seat: &str| HoldItem::Seat { id: format!("Stalls-H-{seat}"), name: seat_name("H", seat), price: euros(95) };
    Hold {
        hold: "hold_7".to_owned(),
        items: vec![seat("9"), seat("7")],
        total: euros(190),
        left: 252,
        extend_seconds: Some(300),
    }
}

fn seat_name(row: &str, seat: &str) -> SeatName {
    SeatName { section: "Stalls".to_owned(), row: row.to_owned(), seat: seat.to_owned(), marks: Vec::new() }
}

/// A venue with 26 rows in three sections.
pub(crate) fn seats(hold: Option<Hold>) -> Seats {
    let has_hold = hold.is_some();
    let row = |row: u8| {
        let name = char::from(b'A' + row).to_string();
        let seat = |number: u8| Seat {
            id: format!("Stalls-{name}-{number}"),
            label: number.to_string(),
            price: usize::from(name != "H"),
            state: match (name.as_str(), number) {
                ("H", 7 | 9) if has_hold => SeatState::Mine,
                _ if (u32::from(row) * 31 + u32::from(number) * 17) % 5 < 2 => SeatState::Taken,
                _ => SeatState::Free,
            },
            marks: match (name.as_str(), number) {
                ("A", 1 | 2) => vec![SeatMark::Wheelchair],
                ("A", 3) => vec![SeatMark::Companion],
                ("N", _) | (_, 27..) => vec![SeatMark::Restricted],
                _ => Vec::new(),
            },
            aisle_after: number == 14,
        };
        Row { seats: (1..=28).map(seat).collect(), name: name.clone() }
    };
    let section = |name: &str, free| SectionLink { name: name.to_owned(), free, reserved: 0 };
    Seats {
        show: show(),
        venue: "venue_1".to_owned(),
        prices: prices(),
        sections: vec![section("Stalls", 225), section("Circle", 172), section("Balcony", 0)],
        open: Some(OpenSection::new("Stalls", 0, (0..14).map(row))),
        areas: Vec::new(),
        code: if has_hold { Code::Opened } else { Code::Wanted },
        opened: Vec::new(),
        asks_need: true,
        best: BestForm { quantity: 2, section: String::new(), category: String::new(), accessible: false },
        hold,
        max_seats: 6,
        pay_href: "/showtimes/showtime_13?pay=1".to_owned(),
        session_left: Some(540),
        ticket: Some("ticket_13".to_owned()),
        extension_seconds: 600,
        ..Seats::default()
    }
}

/// 60,000 seats in 150 sections, with standing places.
fn arena() -> Seats {
    let seat = |row: usize, seat: usize| Seat {
        id: format!("Block 112-{row}-{seat}"),
        label: seat.to_string(),
        price: 1,
        state: SeatState::Free,
        marks: Vec::new(),
        aisle_after: false,
    };
    let rows =
        (20..200).map(|row| Row { name: row.to_string(), seats: (1..=40).map(|number| seat(row, number)).collect() });
    let long = Row { name: "long".to_owned(), seats: (0..2_000).map(|number| seat(0, number)).collect() };
    let standing = Area { name: "Standing".to_owned(), price: 3, free: 5_000 };
    Seats {
        sections: (1..=150)
            .map(|block| SectionLink { name: format!("Block {block}"), free: 400, reserved: 0 })
            .collect(),
        open: Some(OpenSection::new("Block 112", 19, std::iter::once(long).chain(rows))),
        areas: vec![standing, Area { name: "Pit & bar".to_owned(), price: 9, free: 0 }],
        best: BestForm { quantity: 4, section: "Block 3".to_owned(), category: "Circle".to_owned(), accessible: true },
        ..seats(None)
    }
}

/// An event with standing areas only.
fn areas_only() -> Seats {
    let standing = Area { name: "Standing".to_owned(), price: 3, free: 1 };
    let places = HoldItem::Places { area: "Standing".to_owned(), quantity: 3, price: euros(84) };
    let hold = Hold { items: vec![places], total: euros(84), extend_seconds: None, ..hold() };
    Seats {
        sections: Vec::new(),
        open: None,
        areas: vec![standing],
        code: Code::Useless,
        session_left: None,
        ticket: None,
        ..seats(Some(hold))
    }
}

fn pay(email: &str, email_problem: Option<FieldProblem>, card_problem: Option<FieldProblem>) -> Pay {
    let card = |token: &str, pays| TestCard { token: token.to_owned(), pays };
    // The "missing @" error does not apply to names.
    let name_problem = email_problem.filter(|problem| *problem != FieldProblem::NoAt);
    Pay {
        name: FormField { value: "Ann Byrne".to_owned(), problem: name_problem },
        email: FormField { value: email.to_owned(), problem: email_problem },
        card: FormField { value: String::new(), problem: card_problem },
        cards: vec![card("tok_ok", true), card("tok_declined", false)],
        ..Pay::default()
    }
}

fn checkout(hold: Hold, pay: Pay) -> Checkout {
    Checkout { show: show(), hold, pay, seats_href: "/showtimes/showtime_13".to_owned(), ..Checkout::default() }
}

fn pass(seat: &str, state: PassState) -> Pass {
    let code = "VT1".to_owned() + &"7Kd2mQ9x44TpAbCdEfGhIjKlMn".repeat(4);
    let seat = Some(seat_name("H", seat));
    let price = Some(euros(95));
    Pass { code, seat, area: None, price, holder: Some("Ann Byrne".to_owned()), state }
}

fn orders() -> Vec<(&'static str, OrderState)> {
    let standing = Pass { seat: None, area: Some("Standing".to_owned()), holder: None, ..pass("", PassState::Valid) };
    let nowhere = Pass { area: None, price: None, ..standing.clone() };
    let used = [pass("7", PassState::Used), pass("9", PassState::Void), standing, nowhere].to_vec();
    vec![
        ("to-pay", OrderState::ToPay { pay: pay("", None, None), left: 540 }),
        ("to-pay-wrong", OrderState::ToPay { pay: pay("", None, Some(FieldProblem::Wrong)), left: 540 }),
        ("tickets", OrderState::Paid { passes: vec![pass("7", PassState::Valid), pass("9", PassState::Valid)] }),
        ("tickets-used", OrderState::Paid { passes: used }),
        ("tickets-soon", OrderState::Paid { passes: Vec::new() }),
        ("canceled", OrderState::Canceled),
        ("expired", OrderState::Expired),
        ("refunding", OrderState::Refunded(refund_view(190, false))),
        ("refunded", OrderState::Refunded(refund_view(190, true))),
    ]
}

fn refund_view(amount: i64, done: bool) -> RefundView {
    RefundView { amount: euros(amount), done }
}

pub(crate) fn order(state: OrderState) -> Order {
    let Hold { items, total, .. } = hold();
    let back = if matches!(state, OrderState::Paid { .. }) {
        vec![refund_view(5, false), refund_view(10, true)]
    } else {
        Vec::new()
    };
    let order = "order_8F3K22".to_owned();
    let email = "ann@example.org".to_owned();
    let name = matches!(state, OrderState::ToPay { .. }).then(|| "Ann Byrne".to_owned());
    Order {
        order,
        show: show(),
        state,
        items,
        total,
        back,
        email,
        name,
        number: "1-0042".to_owned(),
        ..Order::default()
    }
}

fn tickets() -> MyTickets {
    let card = |order: &str, to_pay, refunded| OrderCard {
        order: order.to_owned(),
        show: show(),
        quantity: 2,
        total: euros(190),
        to_pay,
        refunded,
        path: None,
        returned: None,
    };
    let orders =
        vec![card("order_8F3K22", false, false), card("order_9A1B33", true, false), card("order_7C2D44", false, true)];
    MyTickets { orders, places: vec![QueueCard { show: show(), status: None }], ..MyTickets::default() }
}

fn draws() -> Vec<(&'static str, DrawPage)> {
    let entrants = |count| Entrants {
        count,
        fingerprint: "9f2c1b7e5a40d83366e1c4f0b8aa57d21c93e07f4d5b6a8890ef12cd34ab5678".to_owned(),
    };
    let mine = |place, takes_part| Some(MyNumber { ticket: "ticket_13".to_owned(), number: 4_211, place, takes_part });
    let page = |state, mine| DrawPage {
        show: show(),
        state,
        opens_at: Some(moment(OPENING)),
        randomness: Randomness::Drand { round: 34_120_622 },
        mine,
        ..DrawPage::default()
    };
    let other = Randomness::Other { source: "the lottery of Saturday".to_owned(), round: 71 };
    vec![
        ("open", page(DrawState::Open, mine(None, false))),
        ("fixed", page(DrawState::Fixed(entrants(20_000)), mine(None, true))),
        ("drawn", page(DrawState::Drawn(entrants(20_000)), mine(Some(1_377), true))),
        ("withdrawn", DrawPage { withdrawn: 12, ..page(DrawState::Drawn(entrants(20_000)), None) }),
        ("late", page(DrawState::Drawn(entrants(1)), mine(Some(4_211), false))),
        ("other", DrawPage { randomness: other, opens_at: None, ..page(DrawState::Drawn(entrants(20_000)), None) }),
        ("alone", DrawPage { randomness: Randomness::None, ..page(DrawState::Fixed(entrants(1)), None) }),
    ]
}

fn place_page() -> PlacePage {
    PlacePage {
        show: show(),
        token: "abc.def".to_owned(),
        status: None,
        ends_at: Some(moment(SATURDAY + DAY)),
        order: None,
    }
}

fn problems() -> Vec<(&'static str, Problem)> {
    vec![
        ("not-found", Problem::NotFound),
        ("gone", Problem::Gone { show: Some(Box::new(show())) }),
        ("gone-unknown", Problem::Gone { show: None }),
        ("link-over", Problem::LinkOver),
        ("too-many", Problem::TooMany { retry_after: 12 }),
        ("unavailable", Problem::Unavailable { retry_after: 3 }),
        ("payment-unknown", Problem::PaymentUnknown { order_href: "/orders/order_8F3K22".to_owned(), retry_after: 5 }),
        ("refused", Problem::Refused { detail: Some("the form came from another site".to_owned()) }),
        ("broken", Problem::Broken { request: Some("req-7f3a".to_owned()) }),
        ("short-of-memory", Problem::ShortOfMemory),
    ]
}

fn notices() -> Vec<Notice> {
    vec![
        Notice::SeatsTaken { seats: Vec::new() },
        Notice::NoSeatsFit,
        Notice::LeavesOrphan,
        Notice::TooManySeats { max: 6 },
        Notice::BuyerLimit { max: 6, taken: 4 },
        Notice::AreaFull { available: 1 },
        Notice::CapReached { available: 1 },
        Notice::SeatsPromised { available: 0 },
        Notice::NothingChosen,
        Notice::NeedNotStated,
        Notice::NoSuchCode,
        Notice::HoldGone,
        Notice::NoMoreTime,
        Notice::CardDeclined,
        Notice::NotCalledYet { ahead: 377 },
        Notice::NotAdmitted,
        Notice::LineFull,
        Notice::NotOpen,
        Notice::AwaitsRandomness,
        Notice::OrderOver,
        Notice::PaymentInProgress,
        Notice::Busy,
        Notice::Unknown,
        Notice::Extended,
        Notice::Released,
        Notice::Left,
        Notice::Canceled,
        Notice::Other,
        Notice::Staying,
        Notice::NoMoreChoosing,
        Notice::AddressLimit { max: 6, taken: 6 },
        Notice::DrawAnnounced,
        Notice::ShortOfMemory,
        Notice::AsOf { at: moment(SATURDAY) },
        Notice::Incomplete,
        Notice::HoldChanged,
    ]
}
