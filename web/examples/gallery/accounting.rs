//! Samples of debts, waivers, cash rounding and the warnings about money.

use super::details::{add_variant, copy_sample};
use super::{Sample, euros};
use vestibule_web::Page;
use vestibule_web::views::{CounterPage, Topic};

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
    variant(samples, "refund", |it| matches!(&it.page, Page::RefundConfirmation(it) if !it.keeps_seats))
        .details
        .refund_warnings = vec![[1, 1]; 9];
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
