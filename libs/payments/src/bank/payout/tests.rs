use super::Verdict::{Differs, OfAccount, Same, Unknown};
use super::*;
use crate::bank::line_report::LineKind;
use vestibule_engine::TransactionKind::{self, Dispute, Payment, Refund};
use vestibule_engine::{Currency, GroupId, OrderId, PaymentId, ShowtimeId, Timestamp};

const REPORT: &str = "\
balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id
txn_1,2027-01-02 10:00:00,eur,50.00,1.00,49.00,charge,ch_1,pi_0
txn_2,2027-01-03 10:00:00,eur,-10.00,0.00,-10.00,refund,re_1,pi_0
txn_3,2027-01-04 10:00:00,eur,10.00,0.00,10.00,refund_failure,re_1,pi_0
txn_4,2027-01-04 10:00:00,eur,-2.00,0.00,-2.00,fee,,
txn_5,2027-01-05 10:00:00,eur,-47.00,0.00,-47.00,payout,po_1,
";

/// Builds one order's ledger lines, a millisecond apart. A payment's charge id is `pi_` followed by its index.
fn ledger(lines: &[(TransactionKind, i64, &str)]) -> Vec<LedgerLine> {
    let line = |(&(kind, amount, reference), at): (&(TransactionKind, i64, &str), u64)| LedgerLine {
        at: Timestamp(at),
        order: OrderId::new(GroupId(1), 1),
        showtime: ShowtimeId::new(GroupId(1), 1),
        id: format!("pay_{:013}", at + 1).parse::<PaymentId>().unwrap(),
        kind,
        amount: Money { amount, currency: Currency(*b"EUR") },
        payment_method: "card".into(),
        reference: reference.into(),
        charge: if kind == Payment { format!("pi_{at}") } else { String::new() },
        memo: String::new(),
    };
    lines.iter().zip(0..).map(line).collect()
}

fn amounts(rows: &[Row]) -> Vec<String> {
    rows.iter().map(|row| format!("{}, {}", row.gross, row.fee)).collect()
}

fn verdicts(rows: &str, ledger: &[LedgerLine]) -> Vec<Verdict> {
    compare(&read(format!("Type,ID,Amount,Currency,Description\n{rows}").as_bytes()).unwrap(), ledger).verdicts
}

#[test]
fn stripe_report_is_matched_and_missing_lines_are_reported() {
    let rows = read(REPORT.as_bytes()).unwrap();
    assert_eq!((rows[0].line, rows[0].day, &*rows[0].label), (2, Some(jiff::civil::date(2027, 1, 2)), "charge ch_1"));
    assert_eq!(rows[0].names, ["txn_1", "ch_1", "pi_0"]);
    assert_eq!(amounts(&rows)[3], "0 EUR, 200 EUR");
    let mut ledger = ledger(&[
        (Payment, 5_000, "cs_1"),
        (Refund, -1_000, "re_2"),
        (Payment, 1, ""),
        (Refund, -1_000, "re_1"),
        (Refund, 1_000, "re_1"),
        (Refund, -1, "re_3"),
    ]);
    ledger[2].payment_method = "transfer".into();
    let verdicts = vec![Same(0), Same(3), Same(4), OfAccount, OfAccount];
    assert_eq!(compare(&rows, &ledger), Comparison { verdicts, missing: vec![1] });
}

#[test]
fn a_fee_stays_in_the_currency_of_the_payout() {
    let file = "Type,ID,Created,Description,Amount,Currency,Converted Amount,Fees,Net,Converted Currency\n\
                Charge,ch_1,2027-01-02 10:00,,\"50,00\",chf,\"52,00\",\"1,50\",\"50,50\",eur";
    assert_eq!(amounts(&read(file.as_bytes()).unwrap()), ["5000 CHF, 150 EUR"]);
}

#[test]
fn mollie_settlement_has_separate_fee_rows() {
    let file = "Date,Payment method,Currency,Amount,Status,ID,Description,Settlement currency,Settlement amount\n\
                2027-01-02,banktransfer,EUR,50.00,paidout,tr_1,Tickets,EUR,50.00\n\
                2027-01-03,banktransfer,EUR,-10.00,refunded,tr_1,Tickets,EUR,-10.00\n\
                2027-01-04,,EUR,-0.35,,,Withheld fees,EUR,-0.35";
    let rows = read(file.as_bytes()).unwrap();
    assert_eq!(amounts(&rows), ["5000 EUR, 0 EUR", "-1000 EUR, 0 EUR", "0 EUR, 35 EUR"]);
    let ledger = ledger(&[(Payment, 5_000, "tr_1"), (Refund, -1_000, "re_1")]);
    assert_eq!(compare(&rows, &ledger).verdicts, [Same(0), Same(1), OfAccount]);
}

#[test]
fn equal_amounts_match_first_and_each_line_once() {
    let ledger = ledger(&[(Payment, 5_000, "cs_1"), (Refund, -1_000, "re_1"), (Refund, -2_000, "re_2")]);
    let rows = "Refund,txn_1,-9,eur,pi_0\nRefund,txn_2,-10,eur,pi_0\nRefund,txn_3,-10,eur,pi_0";
    assert_eq!(verdicts(rows, &ledger), [Differs(2), Same(1), Unknown]);
}

#[test]
fn row_does_not_match_another_line_of_its_order() {
    let ledger =
        ledger(&[(Payment, 5_000, "cs_1"), (Dispute, 5_000, "du_1"), (Refund, -100, "re_1"), (Refund, -200, "re_2")]);
    let second_payment = format!("Charge,ch_2,50,eur,{} pay_0000000000009", ledger[0].order);
    assert_eq!(verdicts(&second_payment, &ledger), [Unknown]);
    assert_eq!(verdicts("Adjustment,txn_1,50,eur,pi_0", &ledger), [Same(1)]);
    assert_eq!(verdicts("Refund,re_1,-2,eur,pi_0\nRefund,re_9,-2,eur,pi_0", &ledger), [Differs(2), Unknown]);
}

#[test]
fn other_files_are_refused_and_garbled_ones_never_panic() {
    assert_eq!(read(b"Date,Amount,Description\n2027-01-02,5,a"), Err(BadFile::Format));
    assert_eq!(read(b"Type,ID,Amount\n"), Err(BadFile::Column("currency")));
    assert_eq!(read(b"Amount,Currency,Fee\n"), Err(BadFile::Column("id")));
    assert_eq!(read(b"Type,ID,Amount,Currency\nCharge,ch_1,five,eur"), Err(BadFile::Line(2)));
    for at in 0..REPORT.len() {
        let _ = read(&REPORT.as_bytes()[..at]);
        for byte in *b"\xe4\n\",-" {
            let mut garbled = REPORT.as_bytes().to_vec();
            garbled[at] = byte;
            let _ = read(&garbled);
        }
    }
}

#[test]
fn error_names_the_line_the_column_and_its_text() {
    for (row, start) in [
        ("ch_1,45.50,eur,n/a", "line 2, column 4 (Fee) has \"n/a\": expected an amount"),
        ("ch_1,,eur,0.93", "line 2, column 2 (Amount) has \"\": expected an amount"),
        ("ch_1,45.50,euros,0.93", "line 2, column 3 (Currency) has \"euros\": expected a currency"),
        ("ch_1,45.50,eur,0,93", "line 2, column 5 has \"93\": expected no more cells"),
    ] {
        let error = super::parse(format!("ID,Amount,Currency,Fee\n{row}").as_bytes()).unwrap_err().to_string();
        assert!(error.starts_with(start), "{error}");
    }
}

#[test]
fn export_of_payments_is_refused() {
    for file in [
        "id,Amount,Amount Refunded,Currency,Fee,Status\nch_1,45.00,45.00,eur,0.93,Refunded",
        "id,Amount,Currency,Captured,Fee\nch_1,45.00,eur,false,0.00",
        "Date,Payment method,Currency,Amount,Status,ID\n2027-01-02,ideal,EUR,50.00,expired,tr_1",
    ] {
        assert_eq!(read(file.as_bytes()), Err(BadFile::PaymentExport), "{file}");
    }
}

#[test]
fn paypal_payment_is_not_missing_from_a_settlement() {
    let mut ledger =
        ledger(&[(Payment, 100, "tr_1"), (Payment, 100, "tr_2"), (Payment, 100, "tr_3"), (Payment, 100, "tr_4")]);
    ledger[1].charge = format!("{PAYPAL_CHARGE_PREFIX}tr_2");
    let rows = read(b"Payment method,Currency,Amount,ID\nideal,EUR,1.00,tr_1\nideal,EUR,1.00,tr_4").unwrap();
    assert_eq!(compare(&rows, &ledger).missing, [2]);
}

#[test]
fn fee_follows_from_the_net_amount() {
    for file in [
        "type,id,currency,gross,net\ncharge,ch_1,eur,50.00,49.00",
        "type,id,currency,gross,fee,net\ncharge,ch_1,eur,50.00,,49.00",
    ] {
        let parsed = parse(file.as_bytes()).unwrap();
        assert_eq!((amounts(&parsed.rows), parsed.lacks_fees), (vec!["5000 EUR, 100 EUR".to_owned()], false));
    }
    assert!(parse(b"type,id,currency,gross\ncharge,ch_1,eur,50.00").unwrap().lacks_fees);
}

#[test]
fn net_amount_that_contradicts_the_fee_is_refused() {
    let error = parse(REPORT.replace("49.00", "48.00").as_bytes()).unwrap_err().to_string();
    assert!(error.starts_with("line 2, column 6 (net) has \"48.00\": expected the gross amount less"), "{error}");
}

#[test]
fn totals_and_payments_without_an_id_are_not_fees() {
    let file = "Settlement 7\n\nDate,Payment method,Currency,Amount,ID\n2027-01-02,ideal,EUR,50.00,tr_1\n\
                2027-01-02,ideal,EUR,40.00,\nTotal,,EUR,90.00,\n";
    let ParsedPayout { rows, report, .. } = parse(file.as_bytes()).unwrap();
    assert_eq!(amounts(&rows), ["5000 EUR, 0 EUR", "4000 EUR, 0 EUR"]);
    let counts = [(LineKind::Transaction, 2), (LineKind::Summary, 1), (LineKind::Header, 2), (LineKind::Blank, 1)];
    assert_eq!((report.total, report.counts), (6, counts.into()));
}

#[test]
fn open_quotation_mark_is_refused_with_its_line() {
    let error = read(REPORT.replace(",re_1,pi_0\ntxn_4", ",re_1,\"pi_0\ntxn_4").as_bytes()).unwrap_err();
    assert!(matches!(error, BadFile::Quote(quote) if quote.line == 4), "{error}");
}

#[test]
fn counts_of_a_garbled_report_add_up_to_its_lines() {
    for at in 0..REPORT.len() {
        for byte in *b"\n\", " {
            let mut garbled = REPORT.as_bytes().to_vec();
            garbled[at] = byte;
            let text = String::from_utf8(garbled).unwrap();
            let Ok(ParsedPayout { rows, report, .. }) = parse(text.as_bytes()) else { continue };
            assert_eq!([report.total, report.counts.values().sum()], [text.lines().count(); 2], "{text}");
            assert_eq!(report.count_of(LineKind::Transaction), rows.len(), "{text}");
        }
    }
}
