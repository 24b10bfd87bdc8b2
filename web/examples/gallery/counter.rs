//! Samples of the box office.

use super::sample::{AnyPage, add_variant};
use super::{SATURDAY, Sample, moment, show};
use vestibule_web::views::{
    COUNTER_ERRORS, CounterBasket, CounterBlock, CounterExchange, CounterForm, CounterLine, CounterPerformance,
    CounterPerformances, CounterResult, CounterSource, CounterTicket, CounterTicketType, ExchangePrice, ExchangeTicket,
    Money, OrderLink, OrganiserOrder, PrintableTicket, SeatMark, SeatName,
};
use vestibule_web::{Frame, Language};

pub(super) fn add_all(samples: &mut Vec<Sample>, language: Language) {
    let order = add_variant(samples, "office-order", "counter").view::<OrganiserOrder>();
    order.can_exchange = true;
    order.can_void = true;
    order.name = None;
    order.address = String::new();
    let mut add = |name: &str, page: AnyPage| {
        let mut frame = Frame::new(language, "/organiser/box-office", "key-1");
        frame.organisation_name = Some("Theatre Royal".to_owned());
        frame.channels.mail = true;
        samples.push(Sample { name: format!("counter-{name}"), page, frame });
    };
    let row = |is_today, left| CounterPerformance { show: show(), is_today, left };
    let rows = vec![row(true, Some(112)), row(false, Some(0)), row(false, None)];
    add("performances", Box::new(CounterPerformances { rows, pager: None }));
    add("no-performances", Box::new(CounterPerformances { rows: Vec::new(), pager: None }));

    let mut add = |name: &str, form: CounterForm| add(name, Box::new(form));
    add("empty", form());
    add("standing", CounterForm { example: None, is_today: false, ..form() });
    add("canceled", CounterForm { is_canceled: true, ..form() });
    add("basket", CounterForm { basket: Some(basket(3)), ..form() });
    let undiscounted = Some(CounterBasket { discount: eur(0), ..basket(2) });
    add("no-codes", CounterForm { basket: undiscounted, has_promo_codes: false, ..form() });
    add("class", CounterForm { basket: Some(basket(28)), has_started: true, is_today: true, ..form() });
    for &error in COUNTER_ERRORS {
        add(&format!("error-{error}"), CounterForm { basket: Some(basket(1)), error: Some(error), ..form() });
    }
    add("exchange", CounterForm { exchange: Some(exchange(None)), ..form() });
    add("exchange-unchosen", CounterForm { basket: Some(basket(2)), exchange: Some(exchange(None)), ..form() });
    for (name, difference) in [("dearer", 1_500), ("cheaper", -1_500), ("even", 0)] {
        let exchange = Some(exchange(Some(difference)));
        add(&format!("exchange-{name}"), CounterForm { basket: Some(basket(2)), exchange, ..form() });
    }
    let results = [
        ("payment", "cash", 6_000),
        ("payment-void", "cash", -6_000),
        ("sale", "cash", 8_500),
        ("sale", "terminal", 8_500),
        ("sale", "invoice", 8_500),
        ("sale", "complimentary", 0),
        ("void", "cash", -8_500),
        ("void", "terminal", -8_500),
        ("void", "invoice", -8_500),
        ("exchange", "cash", 1_500),
        ("exchange", "none", 0),
    ];
    for (kind, method, amount) in results {
        add(&format!("{kind}-{method}"), CounterForm { result: Some(result(kind, method, amount)), ..form() });
    }
}

fn eur(amount: i64) -> Money {
    Money { amount, currency: "EUR".to_owned() }
}

fn form() -> CounterForm {
    let source =
        |name: &str, is_area, price, left| CounterSource { name: name.to_owned(), is_area, price: eur(price), left };
    CounterForm {
        show: show(),
        venue: "venue_1".to_owned(),
        is_today: true,
        has_started: false,
        is_canceled: false,
        example: Some("Stalls A 1".to_owned()),
        sources: vec![
            source("Stalls", false, 4_500, 112),
            source("Circle", false, 3_000, 0),
            source("Floor", true, 2_000, 40),
        ],
        channels: vec!["Press".to_owned()],
        blocks: vec![CounterBlock { reason: "Press".to_owned(), seats: vec![1, 2] }],
        types: vec![
            CounterTicketType { id: 1, name: "Concession".to_owned() },
            CounterTicketType { id: 2, name: "Child".to_owned() },
        ],
        has_promo_codes: true,
        digits: 2,
        fields: [("last".to_owned(), "order_8F3K21".to_owned())].into(),
        basket: None,
        exchange: None,
        result: None,
        error: None,
        behind_stage: None,
        cash_before: 0,
    }
}

/// The first ticket is a wheelchair space, the second a concession on a companion seat, and the third a standing place.
fn ticket(line_id: u32) -> CounterTicket {
    let marks = [SeatMark::Wheelchair, SeatMark::Companion].get(line_id as usize).copied().into_iter().collect();
    let seat = SeatName { section: "Stalls".to_owned(), row: "H".to_owned(), seat: (line_id + 1).to_string(), marks };
    let text = |text: &str| if line_id == 1 { text.to_owned() } else { String::new() };
    CounterTicket {
        line_id,
        seat: (line_id != 2).then_some(seat),
        area: (line_id == 2).then(|| "Floor".to_owned()),
        type_name: text("Concession"),
        condition: text("Student ID"),
        price: eur(3_000),
    }
}

fn basket(count: u32) -> CounterBasket {
    let line = |line_id| CounterLine {
        ticket: ticket(line_id),
        ticket_type: u8::from(line_id == 1),
        offered: if line_id == 2 { Vec::new() } else { vec![1, 2] },
        block: (line_id == 1).then(|| "Press".to_owned()),
    };
    CounterBasket {
        hold: "hold_3".to_owned(),
        expires_at: moment(SATURDAY),
        lines: (0..count).map(line).collect(),
        total: eur(i64::from(count) * 3_000),
        discount: eur(500),
        notes: vec![eur(10_000)],
    }
}

fn exchange(difference: Option<i64>) -> CounterExchange {
    CounterExchange {
        order: OrderLink { id: "order_8F3K22".to_owned(), number: "1-0042".to_owned() },
        buyer: "Ann Example".to_owned(),
        tickets: vec![
            ExchangeTicket { ticket: ticket(5), is_chosen: Some(difference.is_some()) },
            ExchangeTicket { ticket: ticket(6), is_chosen: Some(false) },
            ExchangeTicket { ticket: ticket(7), is_chosen: None },
        ],
        quote: difference.map(|difference| ExchangePrice { old: eur(6_000 - difference), difference: eur(difference) }),
    }
}

fn result(kind: &'static str, method: &'static str, amount: i64) -> CounterResult {
    let has_tickets = !kind.ends_with("void") && method != "invoice";
    let printed = |line_id| PrintableTicket {
        ticket: ticket(line_id),
        number: format!("1-0042-{}", line_id + 1),
        code: format!("VST1:SAMPLE{line_id}"),
    };
    CounterResult {
        order: OrderLink { id: "order_8F3K22".to_owned(), number: "1-0042".to_owned() },
        kind,
        method,
        amount: eur(amount),
        change: ((kind, method) == ("sale", "cash")).then(|| eur(1_500)),
        pay_by: ((kind, method) == ("sale", "invoice") || kind == "payment-void").then(|| moment(SATURDAY)),
        refund_due: eur(if method == "none" { 1_500 } else { 0 }),
        name: Some("Ann Example".to_owned()),
        email: if matches!(method, "cash" | "invoice") { String::new() } else { "ann@example.org".to_owned() },
        tickets: (0..3).filter(|_| has_tickets).map(printed).collect(),
        can_void: kind == "sale" || kind == "payment",
        has_receipts: method != "invoice",
    }
}
