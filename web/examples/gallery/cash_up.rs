//! Samples of the cash-up, and of what the counter adds to orders and reports.

use super::sample::{add_variant, copy_sample, find_name};
use super::{HOUR, OPENING, Sample, euros, moment};
use vestibule_web::views::{
    BreakdownRow, CashUpPage, CashUpRow, CashUpSumRow, FoundOrders, GuestList, MoneyPage, OrderLink, OrganiserOrder,
    SalesReport, TaxRow, TypeCount,
};

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_cash_up(samples);
    add_orders(samples);
    add_reports(samples);
}

fn entry(kind: &'static str, method: &'static str, tickets: i64, amount: i64) -> CashUpRow {
    let clerk = Some("Maeve Doyle".to_owned());
    let order = OrderLink { id: "order_8F3K22".to_owned(), number: "1-0042".to_owned() };
    CashUpRow { at: moment(OPENING + HOUR), clerk, kind, method, tickets, amount: euros(amount), order }
}

fn add_cash_up(samples: &mut Vec<Sample>) {
    let sum = |clerk: Option<&str>, method, tickets, received: i64, paid_out: i64| CashUpSumRow {
        clerk: clerk.map(str::to_owned),
        method,
        tickets,
        amounts: [received, paid_out, received - paid_out].map(euros),
    };
    let others = |clerk| {
        [("terminal", 61, 3_965), ("invoice", 28, 560), ("complimentary", 2, 0), ("none", 0, 0)]
            .map(|(method, tickets, received)| sum(clerk, method, tickets, received, 0))
    };
    let empty = CashUpPage { day: "2027-03-13".to_owned(), zone: "Europe/Dublin".to_owned(), ..CashUpPage::default() };
    let mut full = empty.clone();
    let maeve = Some("Maeve Doyle");
    full.by_clerk = vec![sum(None, "cash", 2, 84, 0), sum(maeve, "cash", 40, 2_310, 190)];
    full.by_clerk.extend(others(maeve));
    full.totals = vec![sum(None, "cash", 42, 2_394, 190)];
    full.totals.extend(others(None));
    full.rows = vec![
        entry("reversal", "cash", 0, 42),
        entry("refund", "cash", 0, -42),
        entry("exchange", "terminal", 0, 53),
        entry("void", "cash", -2, -190),
        entry("sale", "cash", 2, 190),
    ];
    full.count = 612;
    for (name, page) in [("office-cash-up", full), ("office-cash-up-empty", empty)] {
        let sample = copy_sample(samples, "office-report", name);
        sample.page = Box::new(page);
        sample.frame.path = "/organiser/box-office/cash-up".to_owned();
    }
    let ledger = samples
        .iter_mut()
        .find_map(|sample| sample.get_mut::<MoneyPage>()?.ledger.as_mut().filter(|ledger| !ledger.rows.is_empty()));
    ledger.expect("a sample has a ledger").methods.push("card terminal".to_owned());
}

fn add_orders(samples: &mut Vec<Sample>) {
    let order = add_variant(samples, "office-order-by_hand", "counter").view::<OrganiserOrder>();
    order.sale.entries = vec![
        entry("sale", "terminal", 2, 190),
        entry("payment", "cash", 0, 10),
        entry("payment-void", "cash", 0, -10),
        entry("exchange", "cash", 0, 53),
    ];
    order.sale.promo_code = Some("SPRING10".to_owned());
    order.sale.ticket_types = vec![TypeCount { name: "Concession".to_owned(), count: 1 }];
    order.sale.exchanged = vec!["Balcony C 4".to_owned()];
    order.sale.is_payable_at_counter = true;
    order.finances.as_mut().expect("the sample has transactions").rows[0].method = "card terminal".to_owned();
    let sale = &mut add_variant(samples, "office-order", "voided").view::<OrganiserOrder>().sale;
    sale.entries = vec![entry("sale", "complimentary", 2, 0), entry("void", "complimentary", -2, 0)];
    sale.reason = "Press".to_owned();
    let unpaid = find_name(samples, |it: &OrganiserOrder| !it.payee.is_empty());
    let printed = copy_sample(samples, &unpaid, "office-order-pro-forma").view::<OrganiserOrder>();
    printed.sale.shows_pro_forma = true;
    printed.finances.as_mut().expect("the sample awaits a transfer").forms.wrong.clear();

    let found = copy_sample(samples, "office-orders", "office-orders-counter").view::<FoundOrders>();
    found.rows[0].name = None;
    found.rows[0].email = String::new();
    found.rows[0].payment_method = Some("free".to_owned());
}

fn add_reports(samples: &mut Vec<Sample>) {
    let row = |name: &str, band: Option<&str>, quantity, discount, revenue| BreakdownRow {
        name: name.to_owned(),
        band: band.map(str::to_owned),
        quantity,
        discount: euros(discount),
        revenue: euros(revenue),
    };
    let tables = &mut add_variant(samples, "office-report-books", "breakdown").view::<SalesReport>().breakdown;
    tables.types = vec![row("", Some("Stalls"), 412, 380, 38_760), row("Concession", Some("Balcony"), 162, 0, 4_860)];
    tables.codes = vec![row("SPRING10", None, 40, 380, 3_420)];
    tables.outlets = vec![row("online", None, 441, 380, 36_891), row("counter", None, 133, 0, 6_729)];
    tables.taxes =
        vec![TaxRow { rate: "13.5".to_owned(), net: euros(38_432), tax: euros(5_188), gross: euros(43_620) }];
    add_variant(samples, "office-guests", "types").view::<GuestList>().rows[0].ticket_types =
        vec![TypeCount { name: "Child".to_owned(), count: 1 }, TypeCount { name: "Concession".to_owned(), count: 1 }];
}
