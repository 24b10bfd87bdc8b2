//! Sample pages for asynchronous payments, transfers, the sandbox and the ledger.

use super::sample::{AnyPage, add_variant, find_name, form_state};
use super::{DAY, HOUR, OPENING, Sample, euros, moment};
use vestibule_web::views::{
    Awaited, AwaitedTransfer, BankDetail, Checkout, CreditListView, CreditRow, CreditsPage, Forms, Invoice, LedgerPart,
    LedgerSumRow, LineReportView, MatchedBuyer, MoneyPage, MoneyRow, Notice, Order, OrderFinances, OrderLink,
    OrderState, OrderStatusView, OrganiserOrder, Outstanding, OwingRow, PaidElsewhere, PaymentOptions, PayoutFileLine,
    PayoutLedgerLine, PayoutPage, PayoutRow, ProviderAccount, RefundDue, ResultCount, SaleTerms, SandboxPage,
    SkippedFileRow, SkippedLineRow, StatementPage, StatementPreview, StatementQuestion, StatementRow, TransferForm,
    UnmatchedPaymentRow, Unreadable,
};

const REFERENCE: &str = "RF18 5390 0754 7034";
const OPEN_ITEM_KINDS: [&str; 7] = ["by_hand", "failed", "pending", "asked", "part", "disputed", "unanswered"];

pub(super) fn add_all(samples: &mut Vec<Sample>) {
    add_buyer_pages(samples);
    add_ledger_pages(samples);
    add_import_pages(samples);
    add_sale_pages(samples);
}

/// The name of the first order sample whose state matches.
fn find_order_sample(samples: &[Sample], is: fn(&OrderState) -> bool) -> String {
    find_name(samples, |order: &Order| is(&order.state))
}

fn page(samples: &mut Vec<Sample>, base: &str, name: &str, path: &str, view: AnyPage) {
    let sample = add_variant(samples, base, "");
    sample.name = name.to_owned();
    sample.page = view;
    sample.frame.path = path.to_owned();
}

fn order() -> OrderLink {
    OrderLink { id: "order_8F3K22".to_owned(), number: "1-0042".to_owned() }
}

fn add_buyer_pages(samples: &mut Vec<Sample>) {
    let options = PaymentOptions { has_page: true, is_test: false, transfer_by: Some(moment(OPENING + 7 * DAY)) };
    for (what, options) in [
        ("ways", options.clone()),
        ("test", PaymentOptions { is_test: true, ..options }),
        ("no-way", PaymentOptions::default()),
    ] {
        let sample = add_variant(samples, "checkout", what);
        let checkout = sample.view::<Checkout>();
        checkout.payment_options = Some(options);
        checkout.pay.cards.clear();
    }
    let to_pay = find_order_sample(samples, |state| matches!(state, OrderState::ToPay { .. }));
    let notices = [
        ("unfinished", Notice::PaymentUnfinished),
        ("down", Notice::ProviderDown),
        ("refused", Notice::ProviderRefuses),
    ];
    for (what, notice) in notices {
        add_variant(samples, &to_pay, what).frame.notice = Some(notice);
    }
    add_variant(samples, &to_pay, "mismatch").view::<Order>().back = vec![super::refund_view(19, false)];
    let fields = [("accountHolder", "City Theatre"), ("iban", "DE89 3704 0044 0532 0130 00"), ("bic", "COBADEFFXXX")];
    let invoice = Invoice {
        fields: fields
            .into_iter()
            .chain([("reference", REFERENCE)])
            .map(|(name, text)| BankDetail { name, value: text.to_owned() })
            .collect(),
        code: Some(
            "BCD\n002\n1\nSCT\n\nCity Theatre\nDE89370400440532013000\nEUR190.00\n\nRF18539007547034".to_owned(),
        ),
        amount: euros(190),
        arrived: euros(0),
        placed_at: moment(OPENING),
        pay_by: moment(OPENING + 7 * DAY),
    };
    let part = Invoice { fields: Vec::new(), code: None, amount: euros(90), arrived: euros(100), ..invoice.clone() };
    let url = || "https://pay.example/session".to_owned();
    for (what, awaited) in [
        ("leaving", Awaited::Leaving { url: url() }),
        ("checking", Awaited::Checking { url: url() }),
        ("pending", Awaited::Pending),
        ("transfer", Awaited::Transfer(Box::new(invoice))),
        ("transfer-part", Awaited::Transfer(Box::new(part))),
    ] {
        let sample = add_variant(samples, &to_pay, what);
        sample.view::<Order>().awaited = Some(awaited);
        sample.frame.renew_after = (what == "pending").then_some(10);
        sample.view::<Order>().email_form.is_offered = what != "leaving";
    }
    let email = &mut add_variant(samples, &to_pay, "email-saved").view::<Order>().email_form;
    email.is_offered = true;
    email.is_saved = true;
    let email = &mut add_variant(samples, &to_pay, "email-wrong").view::<Order>().email_form;
    email.is_offered = true;
    email.rejected = Some("ann.example.org".to_owned());
    let email = &mut add_variant(samples, &to_pay, "email-limit").view::<Order>().email_form;
    email.is_offered = true;
    email.is_over_limit = true;
    email.rejected = Some("bob@example.org".to_owned());
    add_variant(samples, &to_pay, "email-refused").view::<Order>().email_form.is_refused = true;
    let expired = find_order_sample(samples, |state| *state == OrderState::Expired);
    add_variant(samples, &expired, "may-arrive").view::<Order>().may_arrive = true;
    let refunding = find_order_sample(samples, |state| matches!(state, OrderState::Refunded(back) if !back.done));
    for (repayment, unbought) in [("pending", Some("late")), ("failed", Some("canceled")), ("by_hand", None)] {
        let pay = add_variant(samples, &refunding, repayment).view::<Order>();
        pay.repayment = Some(repayment);
        pay.unbought = unbought;
    }
    let barred = add_variant(samples, &refunding, "barred").view::<Order>();
    barred.unbought = Some("barred");
    barred.objection_contact = "fans@example.com".to_owned();
    for step in ["open", "bank", "over"] {
        let notices = "late".to_owned();
        let refunds = "arrive".to_owned();
        let back_href = "/paid/order_1/pay_1".to_owned();
        let view =
            Box::new(SandboxPage { number: order().number, amount: euros(190), step, notices, refunds, back_href });
        page(samples, "checkout", &format!("sandbox-{step}"), "/sandbox/order_1-pay_1", view);
    }
    for state in ["paid", "pending", "unpaid"] {
        let view = Box::new(PaidElsewhere { number: order().number, state });
        page(samples, "checkout", &format!("elsewhere-{state}"), "/paid/order_1/pay_1", view);
        add_variant(samples, &format!("elsewhere-{state}"), "mailed").frame.channels.mail = true;
    }
}

fn rows() -> Vec<MoneyRow> {
    let all = [
        ("payment", "done", "stripe", 190, "pi_3QxT7bLkdIwHu7ix0Zr8Kq2M"),
        ("payment", "ended", "transfer", 72, "Ann Byrne"),
        ("refund", "pending", "cash", -46, "Receipt 114"),
        ("bounce", "failed", "card", 72, ""),
        ("dispute", "open", "sandbox", -190, ""),
        ("disputeWon", "done", "stripe", 190, "dp_1QxT7bLkdIwHu7ix"),
        ("offset", "done", "offset", 20, ""),
        ("outsideRefund", "done", "stripe", -20, "re_3QxT7bLkdIwHu7ix"),
    ];
    let row = |(kind, state, method, amount, reference): (_, _, &str, _, &str)| {
        let method = method.to_owned();
        MoneyRow {
            at: moment(OPENING + HOUR),
            recorded_at: ["transfer", "cash"].contains(&&*method).then(|| moment(OPENING + 48 * HOUR)),
            kind,
            state,
            method,
            amount: euros(amount),
            order: order(),
            reference: reference.to_owned(),
        }
    };
    all.map(row).into()
}

fn add_ledger_pages(samples: &mut Vec<Sample>) {
    let sums = [(Some("stripe"), [48_210, 912, 190]), (Some("transfer"), [3_620, 72, 0]), (None, [51_830, 984, 190])];
    let sum = |(method, [paid, back, taken]): (Option<&str>, [i64; 3])| LedgerSumRow {
        method: method.map(str::to_owned),
        amounts: [paid, back, taken, paid - back - taken].map(euros),
    };
    let ledger = LedgerPart {
        zone: "Europe/Vienna".to_owned(),
        query: "from=2027-01-01&to=2027-01-31".to_owned(),
        sums: sums.map(sum).into(),
        written_off: vec![euros(25)],
        methods: vec!["stripe".to_owned(), "transfer".to_owned()],
        rows: rows(),
        count: 812,
    };
    let owing = OPEN_ITEM_KINDS.map(|state| OwingRow {
        order: order(),
        email: "ann@example.org".to_owned(),
        amount: euros(72),
        state,
    });
    let values = [
        ("from", "2027-01-01"),
        ("to", "2027-01-31"),
        ("accountHolder", "City Theatre"),
        ("iban", "DE89370400440532013000"),
    ];
    let full = MoneyPage {
        credits: CreditListView::default(),
        forms: form_state(&values, &[], Some("bank")),
        ledger: Some(ledger.clone()),
        owing: owing.into(),
        owing_more: 12,
        organisation: "org_5TQ0A7".to_owned(),
        account: Some(ProviderAccount { name: "stripe".to_owned(), is_test: true }),
        unreadable: None,
        ..MoneyPage::default()
    };
    let ledger = Some(LedgerPart { rows: Vec::new(), count: 0, ..ledger });
    let empty = MoneyPage { forms: Forms::default(), ledger, owing: Vec::new(), account: None, ..full.clone() };
    let wrong = form_state(&values, &[("from", "span"), ("to", "day"), ("iban", "iban"), ("bic", "bic")], None);
    let mut all = vec![("books", full), ("wrong", MoneyPage { forms: wrong, ledger: None, ..empty.clone() })];
    let causes = "format date amount text currency id line long quote truncated xml entry-amount entry-currency \
                  entry-date entry-sign entry-status archive no-statement payment-export net";
    for why in causes.split(' ') {
        let file = (why == "truncated").then(|| "2027-01-08.xml".to_owned());
        let unreadable = Some(Unreadable { of: "statement", why: why.to_owned(), line: 14, file });
        all.push((why, MoneyPage { unreadable, ..empty.clone() }));
    }
    for (name, view) in all {
        page(samples, "office-report", &format!("money-{name}"), "/organiser/money", Box::new(view));
    }
    let finance = add_variant(samples, "money-books", "restored").view::<MoneyPage>();
    finance.are_refunds_paused = true;
    finance.credits = credits(true);
    finance.unmatched_payments = vec![UnmatchedPaymentRow {
        id: "5f3a9c01d2e4b687".to_owned(),
        order_number: "4-0267".to_owned(),
        reference: format!("cs_live_{}", "a1Qm2".repeat(11)),
        at: moment(OPENING),
        amount: euros(144),
    }];
    let finance = add_variant(samples, "money-books", "settings").view::<MoneyPage>();
    finance.outstanding = vec![Outstanding::new(euros(432), euros(72))];
    finance.ledger.iter_mut().flat_map(|ledger| ledger.rows.first_mut()).for_each(|row| row.kind = "reversal");

    let values = [("booked", "1"), ("arrived", "90.00"), ("returned", "72.00")];
    for (state, done) in
        OPEN_ITEM_KINDS.into_iter().zip(["transfer", "own", "cancel", "outdated", "busy", "deadline", "own"])
    {
        let wrong: &[_] = match state {
            "asked" => &[("arrived", "amount"), ("returned", "more"), ("refundAmount", "refundable")],
            "part" => &[("payBy", "deadline")],
            _ => &[],
        };
        let transfer = ["asked", "part"].contains(&state).then(|| AwaitedTransfer {
            reference: REFERENCE.to_owned(),
            outstanding: euros(90),
            pay_by: moment(OPENING + 7 * DAY),
        });
        let order = add_variant(samples, "office-order", state).view::<OrganiserOrder>();
        order.payer_ibans = vec!["DE02 1203 0000 0000 2020 51".to_owned()];
        order.finances = Some(OrderFinances {
            rows: rows(),
            transfer,
            owes: Some(RefundDue { amount: euros(72), state }),
            forms: form_state(&values, wrong, Some(done)),
        });
        if state == "part" {
            order.standing = OrderStatusView::ToPay;
            order.left = None;
            order.payee = vec![
                BankDetail { name: "accountHolder", value: "City Theatre".to_owned() },
                BankDetail { name: "iban", value: "DE89 3704 0044 0532 0130 00".to_owned() },
            ];
        }
    }
    for done in ["sync", "reverse", "paid_back"] {
        let order = add_variant(samples, "office-order", done).view::<OrganiserOrder>();
        let mut rows = rows();
        rows[1].state = "reversed";
        order.corrections.reversible =
            rows.iter().map(|row| (row.method == "cash").then(|| "pay_1".to_owned())).collect();
        order.corrections.other_debts = vec![euros(12)];
        order.corrections.failure = Some("expired_or_canceled_card".to_owned());
        order.corrections.has_provider = true;
        let owes = Some(RefundDue { amount: euros(72), state: "by_hand" });
        let forms = form_state(&values, &[], Some(done));
        order.finances = Some(OrderFinances { rows, transfer: None, owes, forms });
    }
}

fn add_import_pages(samples: &mut Vec<Sample>) {
    let results = ["unknown", "unknown", "doubtful", "part", "toReturn", "overpaid", "paid", "bookedBefore"];
    let rows = results.into_iter().enumerate().map(|(at, result)| StatementRow {
        day: moment(OPENING),
        amount: euros(190),
        payer: "Ann Byrne".to_owned(),
        text: if at < 2 { "Tickets for Saturday" } else { REFERENCE }.to_owned(),
        result,
        whole: (at == 0).then(|| euros(380)),
        order: (at >= 2).then(order),
        carried: if at < 3 { "line" } else { "" }.to_owned(),
        refused: (at == 1).then(|| "1-9999".to_owned()),
        buyer: None,
        ..StatementRow::default()
    });
    let counts = vec![
        ResultCount { result: "unknown", count: 2 },
        ResultCount { result: "part", count: 1 },
        ResultCount { result: "paid", count: 340 },
    ];
    let kinds = "incoming outgoing pending notBooked unclearStatus noAmount noDate textOnly summary \
                 header continuation blank";
    let report = Some(LineReportView { skipped: vec![skipped_line("noAmount", None)], ..line_report(true, kinds) });
    let loaded = StatementPage { counts, rows: rows.collect(), more: 40, report, ..StatementPage::default() };
    let buyer = Some(MatchedBuyer { name: "Ann Byrne".to_owned(), total: euros(190), status: OrderStatusView::ToPay });
    let rows = vec![StatementRow {
        result: "check",
        buyer,
        reason: Some("date"),
        has_manual_transfer: true,
        excess: Some(euros(29)),
        ..loaded.rows[2].clone()
    }];
    let asked =
        StatementPage { counts: vec![ResultCount { result: "check", count: 1 }], rows, ..StatementPage::default() };
    for (name, view) in
        [("statement", loaded), ("statement-asked", asked), ("statement-empty", StatementPage::default())]
    {
        page(samples, "office-report", name, "/organiser/money", Box::new(view));
    }
    add_statement_steps(samples);
    add_credit_pages(samples);
    let rows = ["differs", "unknown", "missing", "same", "account"].map(|result| PayoutRow {
        label: "charge pi_3QxT7bLkdIwHu7ix0Zr8Kq2M".to_owned(),
        result,
        theirs: (result != "missing").then(|| PayoutFileLine { line: 12, amount: euros(190), fee: euros(3) }),
        ours: (!["unknown", "account"].contains(&result))
            .then(|| PayoutLedgerLine { order: order(), amount: euros(if result == "differs" { 72 } else { 190 }) }),
    });
    let view = PayoutPage {
        sums: vec![[48_210, 930, 47_280].map(euros)],
        differences: 3,
        rows: rows.into(),
        more: 312,
        lacks_fees: true,
        report: line_report(true, "transaction header"),
    };
    page(samples, "office-report", "payout", "/organiser/money", Box::new(view));
}

fn credits(is_open: bool) -> CreditListView {
    let row = |(at, closed): (usize, &'static str)| {
        let mut line = StatementRow { day: moment(OPENING), amount: euros(75), result: closed, ..Default::default() };
        let has_details = is_open && at == 0;
        if is_open {
            line.result = "unknown";
            line.carried = "line".to_owned();
            line.reason = (at == 1).then_some("currency-listed");
            line.orders = line.reason.iter().map(|_| order()).collect();
        }
        if has_details {
            line.payer = "Ann Byrne".to_owned();
            line.text = "Tickets for Saturday".to_owned();
            line.whole = Some(euros(150));
        }
        let iban = has_details.then(|| "DE02120300000000202051".to_owned());
        CreditRow { line, iban, is_erased: at == 1, selection: format!("line {at}") }
    };
    let rows = ["returned", "dismissed", "recalled"].into_iter().enumerate().map(row).collect();
    CreditListView { rows, is_open, total: 53, next_cursor: Some("20270108-5f".to_owned()) }
}

fn add_credit_pages(samples: &mut Vec<Sample>) {
    let mut add = |name: &str, view: CreditsPage| {
        page(samples, "office-report", &format!("credits-{name}"), "/organiser/money", Box::new(view));
    };
    add("empty", CreditsPage::default());
    for done in ["return", "dismiss", "reopen", "erase", "delete"] {
        add(done, CreditsPage { credits: credits(done != "delete"), done: Some(done), problem: None });
    }
    for problem in ["none", "changed", "no-order"] {
        add(problem, CreditsPage { credits: credits(true), done: None, problem: Some(problem) });
    }
}

/// A report with three lines of each of these kinds.
fn line_report(is_table: bool, kinds: &'static str) -> LineReportView {
    let counts: Vec<_> = kinds.split(' ').map(|result| ResultCount { result, count: 3 }).collect();
    LineReportView { is_table, total: 3 * counts.len() as u64, counts, ..LineReportView::default() }
}

fn skipped_line(reason: &'static str, file: Option<&str>) -> SkippedLineRow {
    let text = format!("2027-01-08 | Ann Byrne | {REFERENCE}");
    SkippedLineRow { file: file.map(str::to_owned), line: 14, reason, text, orders: vec![order()] }
}

/// The preview with its questions, the result with its debits, and the undo.
#[allow(clippy::field_reassign_with_default, reason = "as an example, this file cannot use struct literals")]
fn add_statement_steps(samples: &mut Vec<Sample>) {
    let row = |result, carried: &str| StatementRow {
        day: moment(OPENING),
        amount: euros(190),
        payer: "Ann Byrne".to_owned(),
        text: REFERENCE.to_owned(),
        result,
        order: Some(order()),
        carried: carried.to_owned(),
        refused: None,
        buyer: None,
        ..StatementRow::default()
    };
    let mut preview = StatementPreview::default();
    preview.headings = ["Date", "Text", "Amount", "Smer"].map(str::to_owned).into();
    preview.rows = vec![["12/01/2027", REFERENCE, "190.00", "Prijem"].map(str::to_owned).into()];
    let fields = "dateColumn amountColumn debitColumn textColumn payerColumn ibanColumn currencyColumn signColumn \
                  creditValues dateFormat decimalSeparator currency";
    preview.mapping = fields.split(' ').map(|name| (name.to_owned(), String::new())).collect();
    for about in ["columns", "line", "date", "amount", "sign", "currency"] {
        let mut question = StatementQuestion::default();
        question.about = about;
        question.line = 2;
        question.column = 4;
        question.cell = "Prijem".to_owned();
        let page = add_variant(samples, "statement-empty", about).view::<StatementPage>();
        page.preview.insert(preview.clone()).question = Some(question);
    }
    let reasons = ["currency", "date", "split", "batch", "duplicate", "reversed", "undone"];
    for (name, preview) in [("preview", Some(preview)), ("booked", None)] {
        let sample = add_variant(samples, "statement-empty", name);
        let rows = reasons.map(|reason| StatementRow { reason: Some(reason), ..row("doubtful", "") }).into();
        sample.page = Box::new(StatementPage {
            counts: vec![ResultCount { result: "doubtful", count: 7 }],
            rows,
            ..StatementPage::default()
        });
        let page = sample.view::<StatementPage>();
        page.preview = preview;
        page.booked = vec!["transfer".to_owned()];
        page.new_lines = vec!["line".to_owned()];
        page.keeps_credits = true;
        page.rests = vec![euros(25)];
        page.has_balance_mismatch = true;
        page.more_debits = 2;
        let file = |name: &str| SkippedFileRow { name: name.to_owned(), is_csv: name.ends_with(".csv") };
        page.report = Some(LineReportView {
            skipped: vec![skipped_line("batchRest", Some("2027-01-08.xml"))],
            more: 2,
            skipped_files: vec![file("savings.csv"), file("2027-01-08.pdf")],
            ..line_report(false, "incoming reversal batchRest repeated")
        });
        page.debits = vec![row("reversible", "transfer"), row("refund", ""), row("unmatched", "")];
    }
    let page = add_variant(samples, "statement-empty", "undone").view::<StatementPage>();
    page.reversed = Some(12);
    page.is_import_undone = true;
    page.not_reversed = vec![order()];
}

fn add_sale_pages(samples: &mut Vec<Sample>) {
    let values = [("offered", "yes"), ("days", "7"), ("until", "2027-03-10T12:00")];
    for (what, forms, has_account) in [
        ("transfers", form_state(&values, &[], Some("transfers")), true),
        ("transfers-wrong", form_state(&values[1..], &[("until", "until")], None), true),
        ("no-account", Forms::default(), false),
    ] {
        add_variant(samples, "organiser-terms", what).view::<SaleTerms>().transfers =
            Some(TransferForm { forms, has_account });
    }
}
