//! Sample pages for transferring and returning tickets.

use super::details::{add_variant, copy_sample};
use super::{DAY, SATURDAY, Sample, euros, moment, show};
use vestibule_web::Page;
use vestibule_web::views::{
    Forms, OrderNoteView, OrderState, PASS_CONFIRMATIONS, PASS_REFUSALS, PassDetails, PassPage, PassRow, PassState,
    ReceivedCard, SeatName,
};

fn row(seat: &str) -> PassRow {
    let mut row = PassRow::default();
    row.number = format!("8-0001-{seat}");
    row.seat = Some(SeatName { section: "Stalls".to_owned(), row: "H".to_owned(), seat: seat.to_owned() });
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

/// Adds a copy of `base` with these tickets.
fn add<'a>(samples: &'a mut Vec<Sample>, base: &str, name: &str, rows: Vec<PassRow>) -> &'a mut PassDetails {
    let details = &mut copy_sample(samples, base, &format!("passes-{name}")).details;
    details.channels.mail = true;
    details.ticket.number = "8-0001".to_owned();
    let passes = &mut details.ticket.passes;
    passes.base = Some("/orders/order_8F3K22".to_owned());
    passes.rows = rows;
    passes.returns_until = Some(moment(SATURDAY - DAY));
    passes
}

/// Adds a page about these tickets.
fn add_page<'a>(samples: &'a mut Vec<Sample>, name: &str, rows: Vec<PassRow>, page: PassPage) -> &'a mut PassDetails {
    add(samples, "place", name, rows);
    let sample = samples.last_mut().expect("it was just added");
    sample.page = Page::Pass(show(), page);
    &mut sample.details.ticket.passes
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    for done in PASS_CONFIRMATIONS {
        add(samples, "order-tickets-linked", done, vec![row("7"), scanned("9")]).done = Some(done);
    }
    add(samples, "order-tickets-used", "pending", vec![sent("7", true)]);
    let mut erased = sent("9", false);
    erased.is_recipient_erased = true;
    add(samples, "order-tickets-linked", "all-sent", vec![sent("7", true), erased]);
    if let Some(Sample { page: Page::Order(order), .. }) = samples.last_mut()
        && let OrderState::Paid { passes } = &mut order.state
    {
        passes.iter_mut().for_each(|pass| pass.state = PassState::Used);
    }
    add_page(samples, "send", vec![row("7")], PassPage::Send { forms: Forms::default() });
    for refusal in PASS_REFUSALS.into_iter().chain(["wheelchair_space_required", "transfers_not_allowed"]) {
        let page = PassPage::Send { forms: Forms::default() };
        add_page(samples, refusal, vec![sent("7", false)], page).refusal = Some(refusal);
    }
    for state in ["pending", "accepted", "forwarded", "taken-back", "void"] {
        let row = if state == "forwarded" { sent("7", true) } else { row("7") };
        let code = Some("SAMPLE".to_owned());
        add_page(samples, &format!("received-{state}"), vec![row], PassPage::Received { state, code });
    }
    add_page(samples, "return", vec![row("7"), sent("9", true), scanned("11")], PassPage::Return);
    add_page(samples, "received-from", vec![row("7")], PassPage::Received { state: "pending", code: None }).sender =
        Some("Ann Byrne".to_owned());
    add_page(samples, "return-nothing", Vec::new(), PassPage::Return);
    for (name, amount, is_manual) in [("card", 95, false), ("manual", 95, true), ("free", 0, false)] {
        add_page(
            samples,
            &format!("return-{name}"),
            vec![row("7")],
            PassPage::ConfirmReturn { amount: euros(amount), is_manual },
        );
    }
    let list = copy_sample(samples, "tickets", "passes-received-list");
    let Page::Tickets(tickets) = &list.page else { unreachable!("the sample is a list of tickets") };
    let card = |is_pending| ReceivedCard {
        show: tickets.orders[0].show.clone(),
        path: "/passes/pass_7/x".to_owned(),
        is_pending,
    };
    list.details.ticket.passes.received = vec![card(true), card(false)];
    add_organiser_pages(samples);
}

fn add_organiser_pages(samples: &mut Vec<Sample>) {
    let mut inside = scanned("9");
    inside.inside = Some(("Main door".to_owned(), moment(SATURDAY)));
    let order = add_variant(samples, "office-order", "passes");
    order.ticket.passes.rows = vec![sent("7", false), inside, scanned("11")];
    let at = moment(SATURDAY - DAY);
    order.organiser.order.notes =
        vec![OrderNoteView { what: "returned".to_owned(), amount: Some(euros(95)), text: String::new(), at, after: 1 }];

    let mut forms = Forms::default();
    forms.wrong.insert("returns-until".to_owned(), "returns-until");
    add_variant(samples, "organiser-terms", "returns-off").organiser.terms.returns = Some(forms);
    let mut forms = Forms::default();
    let values = [("allowed", "yes"), ("returns-waitlist", "yes"), ("returns-until", "2027-03-12T19:30")];
    forms.values = values.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
    forms.done = Some("returns".to_owned());
    add_variant(samples, "organiser-terms", "returns-on").organiser.terms.returns = Some(forms);

    add_variant(samples, "office-guests", "sent").organiser.guest_list.sent = vec![1];
    let is_moved =
        |it: &&Sample| matches!(&it.page, Page::ChangeShowtime(it) if it.forms.done.as_deref() == Some("move"));
    let moved = samples.iter().find(is_moved).expect("a sample moves a show").name.clone();
    add(samples, &moved, "move", Vec::new());
}
