//! CSV layouts that are detected, and those that need a mapping.

use super::*;
use jiff::civil::date;

fn error(sample: &str) -> String {
    parse_with(sample, &Mapping::default()).unwrap_err().to_string()
}

#[test]
fn unusual_layouts_are_detected() {
    for file in [
        "Date;Buchungstext;VWZ1;VWZ2;Amount\n2.1.27;Transfer;Tickets <1>;<2>;45",
        "Date;Text;Kundenreferenz (End-to-End);Amount\n2.1.27;Tickets;<1><2>;45",
        "Date,Type,Description,Paid out,Paid in\n2 Jan 2027,Giro,<1><2>,,45.00",
        "Buchungstag;Valutadatum;Text;Betrag\n02.01;31.12.26;<1><2>;45,00",
        "Booked At;Zpráva;Credit/Debit Amount\n2027-01-02 00:00:00.0;<1><2>;45.0",
        "02.01.2027;Ann <1><2>;02.01.2027;45,00;EUR;;\n",
    ] {
        assert_eq!(summarise(file), ["2027-01-02 4500 EUR  1", "0"], "{file}");
    }
    assert_eq!(
        kinds("Účet;1\n\nDen;Zpráva;Objem\n2.1.27;<1><2>;45,00\n2.1.27;a;-5,00"),
        ["Credit 4500 1", "Debit -500 0"]
    );
}

#[test]
fn windows_1252_currency_signs_are_read() {
    for (amount, expected) in [("45,00 €", "4500 EUR"), ("£45.00", "4500 GBP")] {
        let text = format!("Date;Text;Amount\n2.1.27;Tickets;{amount}");
        let file = encoding_rs::WINDOWS_1252.encode(&text).0;
        assert_eq!(read(&file, Currency(*b"CHF")).unwrap().credits[0].amount.to_string(), expected);
    }
}

#[test]
fn unsupported_encodings_are_refused_and_not_misread() {
    let text = "Datum;Text;Betrag\n2.1.27;Karten;45,00 €";
    let latin_9 = encoding_rs::ISO_8859_15.encode(text).0.into_owned();
    let unmarked_utf16 = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for file in [latin_9, unmarked_utf16] {
        assert_eq!(read(&file, Currency(*b"CHF")), Err(BadFile::Line(2)));
    }
}

#[test]
fn unknown_indicator_needs_a_mapping() {
    let file = "Date;Text;Amount;Smer\n2.1.27;<1><2>;45;Prijem\n2.1.27;a;5;Vydaj";
    assert!(error(file).starts_with("line 2, column 4 (Smer) has \"Prijem\": expected a debit or credit"));
    assert!(error("Date;Type;Text;Amount\n2.1.27;Debit;a;5\n2.1.27;Transfer;a;5").starts_with("line 3, column 2"));
    let amounts = |mapping| parse_with(file, &mapping).unwrap().iter().map(|it| it.amount.amount).collect::<Vec<_>>();
    let credit_values = vec!["prijem".to_owned()];
    assert_eq!(amounts(Mapping { sign_column: Some(4), credit_values, ..Mapping::default() }), [4_500, -500]);
    assert_eq!(amounts(Mapping { sign_column: Some(0), ..Mapping::default() }), [4_500, 500]);
    assert_eq!(kinds(&file.replace(";5;", ";-5;")), ["Credit 4500 1", "Debit -500 0"]);
}

#[test]
fn unsigned_amounts_under_an_unknown_heading_need_a_mapping() {
    for file in ["Den;Zpráva;Výdaj\n2.1.27;<1><2>;45,00", "2.1.27;<1><2>;45,00;\n", "2.1.27;<1><2>;45,00;1045,00\n"] {
        assert_eq!(error(file), "the file has no column for the amount");
        let mapping = Mapping { amount_column: Some(3), ..Mapping::default() };
        assert_eq!(parse_with(file, &mapping).unwrap()[0].amount.amount, 4_500);
    }
}

#[test]
fn currency_is_read_from_any_column_or_marked_as_assumed() {
    let currency =
        |file: &str| entries(file).first().map(|it| (it.amount.currency.to_string(), it.is_currency_assumed));
    assert_eq!(currency("Date;Text;Amount\n2.1.27;a;45"), Some(("EUR".into(), true)));
    for file in [
        "Date;Text;Amount;Měna\n2.1.27;a;45;SEK",
        "Date;Text;Orig currency;Amount;Booked in\n2.1.27;a;USD;45;sek",
        "Currency:;SEK\nDate;Text;Amount\n2.1.27;a;45",
    ] {
        assert_eq!(currency(file), Some(("SEK".into(), false)), "{file}");
    }
}

#[test]
fn unclear_currency_needs_a_mapping() {
    for file in [
        "Date;Text;Amount;A;B\n2.1.27;a;45;SEK;EUR",
        "Date;Text;Amount;Foreign currency\n2.1.27;a;45;SEK",
        "Date;Text;Amount;Booking currency\n2.1.27;a;45;kr",
    ] {
        assert!(error(file).contains("expected the amount's currency"), "{file}");
    }
    let mapping = Mapping { currency_column: Some(4), ..Mapping::default() };
    assert_eq!(
        parse_with("Date;Text;Amount;A;B\n2.1.27;a;45;SEK;EUR", &mapping).unwrap()[0].amount.to_string(),
        "4500 SEK"
    );
}

#[test]
fn ambiguous_date_has_both_readings_until_the_file_or_mapping_decides() {
    let file = "Date,Text,Amount\n12/01/2026,a,45\n";
    let days = |entries: Vec<Entry>| (entries[0].day, entries[0].swapped_day);
    assert_eq!(days(entries(file)), (date(2026, 1, 12), Some(date(2026, 12, 1))));
    assert_eq!(days(entries(&format!("{file}13/01/2026,a,45"))), (date(2026, 1, 12), None));
    assert_eq!(days(entries(&file.replace('/', "."))), (date(2026, 1, 12), None));
    let mapping = Mapping { date_format: Some(DateFormat::MonthFirst), ..Mapping::default() };
    assert_eq!(days(parse_with(file, &mapping).unwrap()), (date(2026, 12, 1), None));
}

#[test]
fn error_names_the_line_column_cell_and_expected_form() {
    assert!(
        error("Date,Text,Amount\n12/27/2026,a,45")
            .starts_with("line 2, column 1 (Date) has \"12/27/2026\": expected a date")
    );
    assert!(
        error("Date;Text;Amount\n2.1.27;a;1.230")
            .starts_with("line 2, column 3 (Amount) has \"1.230\": expected an amount")
    );
}

#[test]
fn sample_identifies_the_layout_whatever_the_rows() {
    let [first, second, other] = ["Den;Zpráva;Objem\n2.1.27;a;1", "Den;Zpráva;Objem\n3.1.27;b;2", "2.1.27;a;1"]
        .map(|file| sample(file.as_bytes()).unwrap());
    assert_eq!((&first.headings[2][..], &first.rows[0][1][..], &first.layout), ("Objem", "a", &second.layout));
    assert_ne!(first.layout, other.layout);
    assert_eq!(sample(samples()[1].as_bytes()), None);
}

#[test]
fn mapping_out_of_range_never_panics() {
    for number in [0, 1, 9, usize::MAX].map(Some) {
        for field in 0..8 {
            let mut it = Mapping::default();
            *[
                &mut it.date_column,
                &mut it.amount_column,
                &mut it.debit_column,
                &mut it.sign_column,
                &mut it.currency_column,
                &mut it.text_column,
                &mut it.payer_column,
                &mut it.iban_column,
            ][field] = number;
            let _ = parse_with(&samples()[2], &it);
        }
    }
}

#[test]
fn british_type_codes_are_no_indicator() {
    let file = "Date,Type,Description,Amount\n2027-01-02,BAC,<1><2>,45\n2027-01-02,DPC,a,5\n2027-01-02,D/D,b,7";
    assert_eq!(kinds(file), ["Credit 4500 1", "Credit 500 0", "Debit -700 0"]);
}
