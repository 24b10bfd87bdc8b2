//! Samples of debts, waivers, cash rounding and the warnings about money.

use super::sample::{add_variant, copy_sample, find_name};
use super::{Sample, euros};
use vestibule_web::PageView;
use vestibule_web::views::{
    CashUpAdjustment, CashUpPage, ChangeShow, CounterForm, IdentityPage, Money, MoneyPage, OrderLink, OrganiserOrder,
    PayoutDue, PendingTransfer, PricingPage, RefundQuestion, RevenueTables, SalesReport, ShortfallRow, Topic,
};

/// Copies the first sample whose view `is_wanted`.
fn variant<'a, T: PageView>(samples: &'a mut Vec<Sample>, name: &str, is_wanted: fn(&T) -> bool) -> &'a mut T {
    let base = find_name(samples, is_wanted);
    copy_sample(samples, &base, &format!("accounting-{name}")).view()
}

/// An order whose payment is still with the provider, and the refund of one that was paid in two ways.
fn add_unclear_payments(samples: &mut Vec<Sample>) {
    let paying = variant(samples, "paying", |it: &OrganiserOrder| !it.payee.is_empty());
    paying.corrections.balance = Some([190, 0, 0].map(euros));
    paying.corrections.has_provider = true;
    paying.finances.iter_mut().for_each(|it| it.rows[0].state = "open");
    let mixed = variant(samples, "mixed", |it: &OrganiserOrder| {
        it.finances.as_ref().and_then(|it| it.owes.as_ref()).is_some_and(|owes| owes.state == "by_hand")
    });
    mixed.corrections.failure = None;
    if let Some(finances) = &mut mixed.finances {
        finances.rows[0].method = "cash".to_owned();
        finances.rows[1].state = "done";
    }
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let order = || OrderLink { id: "order_8F3K22".to_owned(), number: "1-0042".to_owned() };
    for done in ["paid", "write-off", "needs-manager"] {
        let unpaid = variant(samples, done, |it: &OrganiserOrder| !it.payee.is_empty());
        unpaid.corrections.balance = Some([250, 60, 10].map(euros));
        unpaid.finances.iter_mut().for_each(|it| it.forms.done = Some(done.to_owned()));
    }
    add_variant(samples, "money-books", "shortfalls").view::<MoneyPage>().shortfalls =
        vec![ShortfallRow { order: order(), owed: euros(60), written_off: euros(10) }];
    for row in &mut variant(samples, "refund", |it: &RefundQuestion| !it.keeps_seats).rows {
        row.scanned = 1;
        row.transferred = 1;
        row.sending =
            vec![PendingTransfer { email: "bob@example.org".to_owned(), places: vec!["Stalls A 1".to_owned()] }];
    }
    add_write_off(samples);
    add_unclear_payments(samples);
    add_ticket_link_and_payout(samples);
    let change = variant(samples, "cancel", |it: &ChangeShow| it.repayment.under_way > 0);
    change.unreachable = vec![order(); 3];
    change.payouts =
        vec![PayoutDue { method: "cash", amount: euros(84) }, PayoutDue { method: "terminal", amount: euros(190) }];
    let page = copy_sample(samples, "office-cash-up", "accounting-cash-up").view::<CashUpPage>();
    page.given_away = vec![CashUpAdjustment { entry: page.rows[2].clone(), amount: euros(60) }];
    page.rounding = vec![euros(1)];
    page.rows[0].kind = "payment";
    page.rows[1].kind = "payment-void";
    page.reduced = vec![CashUpAdjustment { entry: page.rows[2].clone(), amount: euros(15) }];
    page.retained = vec![CashUpAdjustment { entry: page.rows[2].clone(), amount: euros(20) }];
    let forms = &mut variant(samples, "rate", |it: &PricingPage| it.editor.is_empty()).forms;
    forms.values.insert("usual-rate".to_owned(), "9".to_owned());
    forms.done = Some("own-rate".to_owned());
    let sale = variant(samples, "rounding", |it: &CounterForm| it.basket.is_some() && it.exchange.is_none());
    sale.basket.iter_mut().for_each(|it| it.total = Money { amount: 2_847, currency: "CHF".to_owned() });
    let team = variant(samples, "team", |it: &IdentityPage| matches!(it.topic, Topic::Team { .. }));
    if let Topic::Team { members, .. } = &mut team.topic {
        members.iter_mut().for_each(|it| it.key_names = vec!["Web shop".to_owned(), "North door".to_owned()]);
    }
}

fn add_write_off(samples: &mut Vec<Sample>) {
    if let Some(RevenueTables { categories, days, channels, total }) =
        &mut variant(samples, "written-off", |it: &SalesReport| it.revenue.is_some()).revenue
    {
        categories
            .iter_mut()
            .chain(days)
            .chain(channels)
            .chain([total])
            .for_each(|row| row.outstanding.written_off = euros(50));
    }
    let has_rows = |it: &MoneyPage| it.ledger.as_ref().is_some_and(|it| it.rows.len() > 1);
    let rows = variant(samples, "write-off-lines", has_rows).ledger.iter_mut().flat_map(|ledger| &mut ledger.rows);
    for (row, kind) in rows.zip(["writeOff", "shortfall"]) {
        row.kind = kind;
        row.method = "write off".to_owned();
    }
}

fn add_ticket_link_and_payout(samples: &mut Vec<Sample>) {
    variant(samples, "hidden-link", |it: &OrganiserOrder| it.link.is_some()).link = None;
    let is_owed = |it: &OrganiserOrder| {
        it.finances.as_ref().and_then(|it| it.owes.as_ref()).is_some_and(|it| it.state == "by_hand")
    };
    for refund in variant(samples, "rounded-payout", is_owed).finances.iter_mut().flat_map(|it| &mut it.owes) {
        refund.amount.amount = 1_423;
        refund.amount.currency = "CHF".to_owned();
    }
}
