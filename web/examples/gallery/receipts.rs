//! Samples of the tax settings, and of receipts on the order and finance pages.

use super::sample::{add_variant, copy_sample};
use super::{OPENING, SATURDAY, Sample, euros, moment};
use vestibule_web::views::{
    Forms, MoneyPage, Order, OrderLink, OrderReceiptsView, OrganiserOrder, OutdatedPerformance, ReceiptJournalView,
    ReceiptRow, TaxPage, TaxRow,
};

fn rows() -> Vec<ReceiptRow> {
    let row = |(sequence, amount): (u32, i64)| ReceiptRow {
        issued_at: (amount < 0).then(|| moment(OPENING + 3 * super::DAY)),
        number: format!("TR-1-21-{sequence:05}"),
        is_credit_note: amount < 0,
        at: moment(OPENING),
        order: OrderLink { id: "order_42".to_owned(), number: "1-0042".to_owned() },
        amount: euros(amount),
    };
    [(42, 190), (57, -95)].map(row).into()
}

fn forms(values: &[(&str, &str)], wrong: &[(&str, &'static str)]) -> Forms {
    let mut forms = Forms::default();
    forms.values.extend(values.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())));
    forms.wrong.extend(wrong.iter().map(|&(name, why)| (name.to_owned(), why)));
    forms
}

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    let values = [
        ("sellerName", "Theatre Royal Ltd"),
        ("sellerAddress", "1 King Street\nCork"),
        ("receiptPrefix", "TR"),
        ("standardRate", "9"),
        ("missing", "taxId exemptionNote"),
    ];
    let wrong = [
        ("sellerAddress", "postal-address"),
        ("seller-country", "country-code"),
        ("receiptPrefix", "receipt-prefix"),
        ("standardRate", "standard-rate"),
    ];
    let mut saved = forms(&values, &[]);
    saved.saved = saved.values.clone();
    saved.done = Some("tax".to_owned());
    for (name, forms, behind_count) in
        [("tax", saved.clone(), 0), ("tax-behind", saved, 21), ("tax-wrong", forms(&values, &wrong), 0)]
    {
        let behind = (behind_count > 0)
            .then(|| OutdatedPerformance { title: "The Tempest".to_owned(), starts_at: moment(SATURDAY) })
            .into_iter()
            .collect();
        let sample = copy_sample(samples, "settings-seller", &format!("settings-{name}"));
        sample.frame.path = "/organiser/settings/tax".to_owned();
        sample.page = Box::new(TaxPage { forms, behind, behind_count });
    }

    let billing = ["Acme Ltd", "2 Mill Lane", "Cork"].map(str::to_owned);
    for (base, name, count, is_invoice, can_change) in [
        ("order-tickets", "receipt", 1, false, true),
        ("order-tickets", "invoice", 2, true, true),
        ("order-refunding", "receipts", 2, false, false),
        ("office-order", "invoice", 2, true, true),
        ("office-order", "no-receipt", 0, false, true),
    ] {
        let mut view = Box::<OrderReceiptsView>::default();
        view.base = "/orders/order_42".to_owned();
        view.rows = rows()[..count].to_vec();
        view.can_change = can_change;
        view.billing.extend(billing.iter().filter(|_| is_invoice).cloned());
        let sample = add_variant(samples, base, name);
        match sample.get_mut::<Order>() {
            Some(order) => order.receipts = Some(view),
            None => sample.view::<OrganiserOrder>().receipts = Some(view),
        }
    }

    let mut journal = Box::<ReceiptJournalView>::default();
    journal.query = "from=2027-01-01&to=2027-01-31".to_owned();
    journal.rows = rows();
    journal.count = 212;
    journal.totals = vec![
        TaxRow { rate: "7".to_owned(), net: euros(2_000), tax: euros(140), gross: euros(2_140) },
        TaxRow { rate: "19".to_owned(), net: euros(100), tax: euros(19), gross: euros(119) },
    ];
    add_variant(samples, "money-books", "receipts").view::<MoneyPage>().receipts = Some(journal);
}
