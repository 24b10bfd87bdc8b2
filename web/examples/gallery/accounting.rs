//! Samples of debts, waivers, cash rounding and the warnings about money.

use super::details::{add_variant, copy_sample};
use super::{Sample, euros};
use serde_json::json;
use vestibule_web::Page;
use vestibule_web::views::{CounterPage, SerialisedView, Topic};

/// Copies the first sample that `is_wanted`.
fn variant<'a>(samples: &'a mut Vec<Sample>, name: &str, is_wanted: fn(&Sample) -> bool) -> &'a mut Sample {
    let base = samples.iter().find(|it| is_wanted(it)).expect(name).name.clone();
    copy_sample(samples, &base, &format!("accounting-{name}"))
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let order = || ("order_8F3K22".to_owned(), "1-0042".to_owned());
    for done in ["paid", "write-off", "needs-manager"] {
        let details =
            &mut variant(samples, done, |it| !it.details.organiser.order.payee.is_empty()).details.organiser.order;
        details.corrections.balance = Some([250, 60, 10].map(euros));
        details.finances.iter_mut().for_each(|it| it.forms.done = Some(done.to_owned()));
    }
    add_variant(samples, "money-books", "shortfalls").organiser.finance.shortfalls =
        vec![(order(), [60, 10].map(euros))];
    let is_refund = |it: &Sample| matches!(&it.page, Page::RefundConfirmation(it) if !it.keeps_seats);
    let details = &mut variant(samples, "refund", is_refund).details;
    details.refund_warnings = vec![[1, 1]; 9];
    let transfers = vec![json!([{"email": "bob@example.org", "places": ["Stalls A 1"]}]); 9];
    details.organiser.refund_transfers = Some(SerialisedView::part(&transfers));
    add_write_off(samples);
    add_ticket_link_and_payout(samples);
    let change = &mut variant(
        samples,
        "cancel",
        |it| matches!(&it.page, Page::ChangeShowtime(it) if it.repayment.under_way > 0),
    )
    .details
    .organiser
    .change;
    change.unreachable = vec![order(); 3];
    change.payouts = vec![("cash", euros(84)), ("terminal", euros(190))];
    if let Page::CashUp(page) = &mut copy_sample(samples, "office-cash-up", "accounting-cash-up").page {
        page.given_away = vec![(page.rows[2].clone(), euros(60))];
        page.rounding = vec![euros(1)];
        page.rows[0].kind = "payment";
        page.rows[1].kind = "payment-void";
        page.reduced = vec![(page.rows[2].clone(), euros(15))];
        page.retained = vec![(page.rows[2].clone(), euros(20))];
    }
    if let Page::Pricing(view, _) =
        &mut variant(samples, "rate", |it| matches!(&it.page, Page::Pricing(_, it) if it.editor.is_empty())).page
    {
        view.forms.values.insert("usual-rate".to_owned(), "9".to_owned());
        view.forms.done = Some("own-rate".to_owned());
    }
    let has_basket = |it: &Sample| match &it.page {
        Page::Counter(CounterPage::Sale(it)) => it.basket.is_some() && it.exchange.is_none(),
        _ => false,
    };
    if let Page::Counter(CounterPage::Sale(sale)) = &mut variant(samples, "rounding", has_basket).page {
        sale.basket.iter_mut().for_each(|it| {
            it.total.amount = 2_847;
            it.total.currency = "CHF".to_owned();
        });
    }
    let sample =
        variant(samples, "team", |it| matches!(&it.page, Page::Identity(it) if matches!(it.topic, Topic::Team { .. })));
    if let Page::Identity(page) = &sample.page
        && let Topic::Team { members, .. } = &page.topic
    {
        sample.details.member_keys = members
            .iter()
            .skip(1)
            .map(|it| (it.id.clone(), vec!["Web shop".to_owned(), "North door".to_owned()]))
            .collect();
    }
}

fn add_write_off(samples: &mut Vec<Sample>) {
    let report = variant(samples, "written-off", |it| !it.details.organiser.report.outstanding.is_empty());
    report.details.organiser.report.outstanding.values_mut().flatten().for_each(|it| it.written_off = euros(50));
    let has_rows =
        |it: &Sample| matches!(&it.page, Page::Finance(it) if it.ledger.as_ref().is_some_and(|it| it.rows.len() > 1));
    if let Page::Finance(page) = &mut variant(samples, "write-off-lines", has_rows).page {
        let rows = page.ledger.iter_mut().flat_map(|ledger| &mut ledger.rows);
        for (row, kind) in rows.zip(["writeOff", "shortfall"]) {
            row.kind = kind;
            row.way = "write off".to_owned();
        }
    }
}

fn add_ticket_link_and_payout(samples: &mut Vec<Sample>) {
    let has_link = |it: &Sample| matches!(&it.page, Page::OrganiserOrder(_)) && it.details.ticket.link.is_some();
    let details = &mut variant(samples, "hidden-link", has_link).details;
    details.ticket.link = None;
    let is_owed = |it: &Sample| {
        it.details.organiser.order.finances.as_ref().and_then(|it| it.owes.as_ref()).is_some_and(|it| it.1 == "by_hand")
    };
    let finances = &mut variant(samples, "rounded-payout", is_owed).details.organiser.order.finances;
    for (owed, _) in finances.iter_mut().flat_map(|it| &mut it.owes) {
        owed.amount = 1_423;
        owed.currency = "CHF".to_owned();
    }
}
