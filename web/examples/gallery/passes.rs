//! Sample pages for transferring and returning tickets.

use super::sample::{add_variant, copy_sample, find_name};
use super::{DAY, SATURDAY, Sample, euros, moment, show};
use vestibule_web::PageView;
use vestibule_web::views::{
    ChangeShow, DoorScan, Forms, GuestList, Moment, MyTickets, Order, OrderNoteView, OrderState, OrganiserOrder,
    PASS_CONFIRMATIONS, PASS_REFUSALS, PassRow, PassState, ReceivedCard, ReceivedPassPage, ReturnPage, ReturnRefund,
    SaleTerms, SeatName, SendPassPage,
};

fn row(seat: &str) -> PassRow {
    let mut row = PassRow::default();
    row.number = format!("8-0001-{seat}");
    row.seat =
        Some(SeatName { section: "Stalls".to_owned(), row: "H".to_owned(), seat: seat.to_owned(), marks: Vec::new() });
    row.id = format!("pass_{seat}");
    row.price = Some(euros(95));
    row.is_valid = true;
    row.can_send = true;
    row
}

fn sent(seat: &str, is_pending: bool) -> PassRow {
    let mut row = row(seat);
    row.sent_to = Some("bob@example.org".to_owned());
    row.is_pending = is_pending;
    row.can_send = false;
    row.return_refusal = Some(if is_pending { "transfer_pending" } else { "pass_transferred" });
    row
}

fn scanned(seat: &str) -> PassRow {
    let mut row = row(seat);
    row.is_used = true;
    row.can_send = false;
    row.return_refusal = Some("pass_used");
    row
}

fn base_path() -> Option<String> {
    Some("/orders/order_8F3K22".to_owned())
}

fn returns_until() -> Option<Moment> {
    Some(moment(SATURDAY - DAY))
}

/// Adds a copy of `base` on a site that sends emails.
fn add_copy<'a>(samples: &'a mut Vec<Sample>, base: &str, name: &str) -> &'a mut Sample {
    let sample = copy_sample(samples, base, &format!("passes-{name}"));
    sample.frame.channels.mail = true;
    sample
}

/// Adds a copy of the order `base` with these tickets.
fn add<'a>(samples: &'a mut Vec<Sample>, base: &str, name: &str, rows: Vec<PassRow>) -> &'a mut Order {
    let order = add_copy(samples, base, name).view::<Order>();
    order.number = "8-0001".to_owned();
    order.base = base_path();
    order.rows = rows;
    order.returns_until = returns_until();
    order
}

fn add_page(samples: &mut Vec<Sample>, name: &str, page: impl PageView + Clone) {
    add_copy(samples, "place", name).page = Box::new(page);
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    for done in PASS_CONFIRMATIONS {
        add(samples, "order-tickets-linked", done, vec![row("7"), scanned("9")]).done = Some(done);
    }
    add(samples, "order-tickets-used", "pending", vec![sent("7", true)]);
    let mut erased = sent("9", false);
    erased.is_recipient_erased = true;
    let order = add(samples, "order-tickets-linked", "all-sent", vec![sent("7", true), erased]);
    if let OrderState::Paid { passes } = &mut order.state {
        passes.iter_mut().for_each(|pass| pass.state = PassState::Used);
    }
    let order = add(samples, "order-tickets-linked", "all-accepted", vec![sent("7", false), sent("9", false)]);
    if let OrderState::Paid { passes } = &mut order.state {
        passes.iter_mut().for_each(|pass| pass.state = PassState::Used);
    }
    let send = |row, refusal| SendPassPage {
        show: show(),
        base: base_path(),
        rows: vec![row],
        refusal,
        ..SendPassPage::default()
    };
    add_page(samples, "send", send(row("7"), None));
    for refusal in PASS_REFUSALS.into_iter().chain(["wheelchair_space_required", "transfers_not_allowed"]) {
        add_page(samples, refusal, send(sent("7", false), Some(refusal)));
    }
    let received = |state, row| ReceivedPassPage {
        state,
        show: show(),
        base: base_path(),
        rows: vec![row],
        number: "8-0001".to_owned(),
        returns_until: returns_until(),
        ..ReceivedPassPage::default()
    };
    for state in ["pending", "accepted", "forwarded", "taken-back", "void"] {
        let row = if state == "forwarded" { sent("7", true) } else { row("7") };
        let page = ReceivedPassPage { code: Some("SAMPLE".to_owned()), ..received(state, row) };
        add_page(samples, &format!("received-{state}"), page);
    }
    let returning = |rows, refund| ReturnPage {
        show: show(),
        refund,
        base: base_path(),
        rows,
        returns_until: returns_until(),
        ..ReturnPage::default()
    };
    add_page(samples, "return", returning(vec![row("7"), sent("9", true), scanned("11")], None));
    let sender = Some("Ann Byrne".to_owned());
    add_page(samples, "received-from", ReceivedPassPage { sender, ..received("pending", row("7")) });
    add_page(samples, "return-nothing", returning(Vec::new(), None));
    for (name, amount, is_manual) in [("card", 95, false), ("manual", 95, true), ("free", 0, false)] {
        let refund = Some(ReturnRefund { amount: euros(amount), is_manual });
        add_page(samples, &format!("return-{name}"), returning(vec![row("7")], refund));
    }

    let card = |is_pending| ReceivedCard { show: show(), path: "/passes/pass_7/x".to_owned(), is_pending };
    copy_sample(samples, "tickets", "passes-received-list").view::<MyTickets>().received =
        vec![card(true), card(false)];
    add_organiser_pages(samples);
}

fn add_organiser_pages(samples: &mut Vec<Sample>) {
    let mut inside = scanned("9");
    inside.inside = Some(DoorScan { door: "Main door".to_owned(), at: moment(SATURDAY) });
    let order = add_variant(samples, "office-order", "passes").view::<OrganiserOrder>();
    order.passes = vec![sent("7", false), inside, scanned("11")];
    let at = moment(SATURDAY - DAY);
    order.notes =
        vec![OrderNoteView { what: "returned".to_owned(), amount: Some(euros(95)), text: String::new(), at, after: 1 }];

    let mut forms = Forms::default();
    forms.wrong.insert("returns-until".to_owned(), "returns-until");
    add_variant(samples, "organiser-terms", "returns-off").view::<SaleTerms>().returns = Some(forms);
    let mut forms = Forms::default();
    let values = [("allowed", "yes"), ("returns-waitlist", "yes"), ("returns-until", "2027-03-12T19:30")];
    forms.values = values.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
    forms.done = Some("returns".to_owned());
    add_variant(samples, "organiser-terms", "returns-on").view::<SaleTerms>().returns = Some(forms);

    add_variant(samples, "office-guests", "sent").view::<GuestList>().rows[0].sent = 1;
    let moved = find_name(samples, |it: &ChangeShow| it.forms.done.as_deref() == Some("move"));
    add_copy(samples, &moved, "move");
}
