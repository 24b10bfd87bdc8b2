mod csv_layouts;
mod line_reports;
mod reversals;

use super::*;
use crate::bank::reference;
use vestibule_engine::GroupId;

const EUR: Currency = Currency(*b"EUR");
const ORDER: OrderId = OrderId::new(GroupId(1), 42);

/// `<1>` and `<2>` stand for the halves of a reference.
fn filled(sample: &str) -> String {
    let reference = reference::of(ORDER);
    sample.replace("<1>", &reference[..9]).replace("<2>", &reference[9..])
}

fn parse_with(sample: &str, mapping: &Mapping) -> Result<Vec<Entry>, StatementError> {
    Ok(parse(filled(sample).as_bytes(), mapping, EUR)?.entries)
}

fn entries(sample: &str) -> Vec<Entry> {
    parse_with(sample, &Mapping::default()).unwrap_or_else(|error| panic!("{error} in {sample}"))
}

/// The kind, amount and number of references of each entry.
fn kinds(sample: &str) -> Vec<String> {
    entries(sample).iter().map(|it| format!("{:?} {} {}", it.kind, it.amount.amount, it.orders.len())).collect()
}

/// Each credit on a line, and then the number of other lines.
fn summarise(sample: &str) -> Vec<String> {
    let statement = read(filled(sample).as_bytes(), EUR).unwrap();
    let tell = |it: &Credit| format!("{} {} {} {}", it.day, it.amount, it.payer, it.orders.len());
    statement.credits.iter().map(tell).chain([statement.others.to_string()]).collect()
}

fn camt(entries: &[String]) -> String {
    let start = "<?xml version='1.0'?>\n<Document xmlns='urn:iso:std:iso:20022:tech:xsd:camt.053.001.08'>";
    format!("{start}<BkToCstmrStmt><Stmt>{}</Stmt></BkToCstmrStmt></Document>", entries.concat())
}

fn entry(amount: &str, status: &str, more: &str) -> String {
    format!(
        "<Ntry><Amt Ccy='EUR'>{amount}</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>{status}</Sts>\
         <BookgDt><DtTm>2027-01-02T09:00:00</DtTm></BookgDt>{more}</Ntry>"
    )
}

fn samples() -> [String; 3] {
    let details = "<NtryDtls><TxDtls><RltdPties><Dbtr><Pty><Nm>Ann Müster</Nm></Pty></Dbtr></RltdPties>\
                   <RmtInf><Ustrd>Karten <1></Ustrd><Ustrd><2></Ustrd></RmtInf></TxDtls></NtryDtls>";
    [
        camt(&[entry("1234.5", "<Cd>BOOK</Cd>", details), entry("5", "PDNG", "")]),
        "{1:F01TEST}{4:\r\n:20:1\r\n:60F:C261230EUR0,\r\n:61:2612310102CR1234,5NTRFNONREF\r\n\
         :86:166?00GUTSCHRIFT?20SVWZ+<1>?2\r\n1<2>?32Ann Mü?33ster\r\n:61:270102RD5,NTRF\r\n:62F:C270102EUR1239,50\r\n-}"
            .into(),
        "Konto;Theater\r\n\r\nBuchungstag;Auftraggeber;Verwendungszweck;Betrag (€);Info\r\n\
         02.01.27;Ann Müster;\"<1>\r\n<2>\";1.234,50;\r\n03.01.27;Bob;x;5,00;Umsatz vorgemerkt\r\nSumme;;;1.239,50\r\n"
            .into(),
    ]
    .map(|sample| filled(&sample))
}

#[test]
fn a_payment_has_one_checksum_in_all_formats_and_encodings() {
    let mut checksums = Vec::new();
    for sample in samples() {
        assert_eq!(summarise(&sample), ["2027-01-02 123450 EUR Ann Müster 1", "1"], "{sample}");
        let wide = format!("\u{feff}{sample}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        let narrow = encoding_rs::WINDOWS_1252.encode(&sample).0.into_owned();
        for file in [format!("\u{feff}{sample}").into_bytes(), wide, narrow] {
            let credit = read(&file, EUR).unwrap().credits.remove(0);
            assert_eq!((&*credit.payer, &*credit.orders), ("Ann Müster", &[ORDER][..]));
            checksums.push(credit.checksum);
        }
    }
    checksums.dedup();
    assert_eq!((checksums.len(), checksums[0].len()), (1, 32));
}

#[test]
fn identical_lines_get_distinct_checksums_and_full_text_is_searched() {
    let line = filled(&format!("2027-01-02,5,a\u{7}{}<1><2>\n", "b".repeat(400)));
    let credits = read(format!("Date,Amount,Reference\n{line}{line}").as_bytes(), EUR).unwrap().credits;
    assert_ne!(credits[0].checksum, credits[1].checksum);
    assert_eq!((&credits[0].text[..3], credits[0].text.len(), &*credits[0].orders), ("a b", 300, &[ORDER][..]));
}

/// A batch with an order's payment and another one.
fn batch(first: &str, second: &str) -> String {
    format!(
        "<NtryDtls><TxDtls>{first}<RmtInf><Strd><CdtrRefInf><Ref><1><2></Ref></CdtrRefInf></Strd></RmtInf></TxDtls>\
         <TxDtls><AmtDtls><TxAmt>{second}</TxAmt></AmtDtls></TxDtls></NtryDtls>"
    )
}

#[test]
fn transfers_of_a_batch_have_their_own_amounts() {
    let details = batch("<Amt Ccy='EUR'>45</Amt>", "<Amt Ccy='EUR'>500</Amt>");
    let charged = format!("<Chrgs><Rcrd><Amt Ccy='EUR'>30</Amt></Rcrd></Chrgs>{details}");
    for (total, details) in [("545", &details), ("544.60", &details), ("600", &details), ("515", &charged)] {
        assert_eq!(kinds(&camt(&[entry(total, "BOOK", details)])), ["Credit 4500 1", "Credit 50000 0"], "{total}");
    }
}

#[test]
fn total_of_a_batch_is_never_an_orders_payment() {
    let counted =
        "<NtryDtls><Btch><NbOfTxs>2</NbOfTxs></Btch><TxDtls><RmtInf><Ustrd><1><2></Ustrd></RmtInf></TxDtls></NtryDtls>";
    for details in [&*batch("", ""), &batch("<Amt Ccy='EUR'>45</Amt>", "<Amt Ccy='EUR'>500</Amt>"), counted] {
        let file = camt(&[entry("90", "BOOK", details)]);
        assert_eq!(kinds(&file), ["BatchTotal 9000 1"]);
        assert_eq!(summarise(&file), ["2027-01-02 9000 EUR  0", "0"]);
    }
}

/// The checksum that releases compute from this input.
fn released_checksum(amount: i64, about: &str) -> String {
    use sha2::Digest;
    data_encoding::HEXLOWER.encode(&sha2::Sha256::digest(format!("2027-01-02\n{amount}\nEUR\n{about}\n0"))[..16])
}

#[test]
fn released_checksums_are_kept() {
    let by_order = released_checksum(4_500, &format!("orders {ORDER}"));
    let file = "Date;Name;Text;End-to-end;Amount\n2.1.27;Ann;Tickets;<1><2>;45\n";
    let found = entries(file).remove(0);
    let former = released_checksum(4_500, "text anntickets");
    assert_eq!((&found.checksum, found.former_checksum.as_ref()), (&by_order, Some(&former)));
    assert_eq!(read(filled(file).as_bytes(), EUR).unwrap().credits[0].checksum, former);
    assert_eq!(entries(&format!("{file}2.1.27;Ann;<1><2>;;45\n"))[1].checksum, by_order);
    assert_eq!(
        entries("Date;Beneficiary;Text;VWZ1;Amount\n2.1.27;Ann;a;b;45")[0].checksum,
        released_checksum(4_500, "text a")
    );

    let less_charges = camt(&[entry("89.60", "BOOK", &batch("<Amt Ccy='EUR'>45</Amt>", "<Amt Ccy='EUR'>45</Amt>"))]);
    let part = entries(&less_charges).remove(0);
    assert_eq!(
        (part.checksum, part.former_checksum),
        (by_order, Some(released_checksum(8_960, &format!("orders {ORDER}"))))
    );
}

fn mt940(details: &str) -> String {
    format!(":20:1\n:60F:C270101EUR0,\n:61:270102C45,NTRF\n:86:{details}\n:62F:C270102EUR45,\n")
}

#[test]
fn lines_are_checked_against_the_balances() {
    let amount = |sum, sign| format!("<Amt Ccy='EUR'>{sum}</Amt><CdtDbtInd>{sign}</CdtDbtInd>");
    let balance = |code, amount| format!("<Bal><Tp><CdOrPrtry><Cd>{code}</Cd></CdOrPrtry></Tp>{amount}</Bal>");
    let line =
        |status| format!("<Ntry>{}<Sts>{status}</Sts><ValDt><Dt>2027-01-02</Dt></ValDt></Ntry>", amount(45, "CRDT"));
    for (closing, is_wrong) in [(40, false), (50, true)] {
        let parts =
            [balance("PRCD", amount(5, "DBIT")), balance("CLBD", amount(closing, "CRDT")), line("BOOK"), line("PDNG")];
        let swift = format!(":20:1\n:60F:D270101EUR5,\n:61:270102C45,NTRF\n:62F:C270102EUR{closing},\n-}}");
        for file in [format!("<BkToCstmrStmt><Stmt>{}</Stmt></BkToCstmrStmt>", parts.concat()), swift] {
            let parsed = parse(file.as_bytes(), &Mapping::default(), Currency(*b"EUR")).unwrap();
            assert_eq!(parsed.has_balance_mismatch, is_wrong, "{file}");
        }
    }
}

#[test]
fn mt940_subfield_separator_comes_from_the_field() {
    for separator in ["?", ">", "~", "^", "<", "@"] {
        let file = mt940(
            &"000|1000\n|20Tickets #1|21#2|32Ann".replace('|', separator).replace("#1", "<1>").replace("#2", "<2>"),
        );
        assert_eq!(summarise(&file), ["2027-01-02 4500 EUR Ann 1", "0"], "{file}");
    }
}

#[test]
fn payers_iban_is_read_in_every_format() {
    const IBAN: &str = "DE02120300000000202051";
    let party = format!(
        "<NtryDtls><TxDtls><RltdPties><DbtrAcct><Id><IBAN>{IBAN}</IBAN></Id></DbtrAcct></RltdPties></TxDtls></NtryDtls>"
    );
    for file in [
        camt(&[entry("45", "BOOK", &party)]),
        mt940(&format!("166?20Tickets?31{IBAN}?32Ann")),
        mt940(&format!("/CNTP/{IBAN}/BYLADEM1001/Ann//REMI/Tickets")),
        format!("IBAN;Date;Name;Text;Counterparty IBAN;Amount\nDE89370400440532013000;2.1.27;Ann;a;{IBAN};45"),
    ] {
        assert_eq!(entries(&file)[0].iban.as_deref(), Some(IBAN), "{file}");
    }
    assert_eq!(entries(&format!("IBAN;Date;Text;Amount\n{IBAN};2.1.27;a;45"))[0].iban, None);
}

fn zip(files: &[&[u8]]) -> Vec<u8> {
    use std::io::Write;
    let mut archive = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
    for (at, file) in files.iter().enumerate() {
        archive.start_file(at.to_string(), zip::write::SimpleFileOptions::default()).unwrap();
        archive.write_all(file).unwrap();
    }
    archive.finish().unwrap().into_inner()
}

#[test]
fn zip_archive_is_read_as_its_statements() {
    let [first, second] = ["45", "46"].map(|amount| camt(&[entry(amount, "BOOK", "")]).into_bytes());
    let credits = read(&zip(&[&first, b"%PDF-1.7", &second, &first]), EUR).unwrap().credits;
    assert_eq!(credits.iter().map(|it| it.amount.amount).collect::<Vec<_>>(), [4_500, 4_600]);
    assert_eq!(read(&zip(&[&first, &second[..second.len() - 9]]), EUR), Err(BadFile::Truncated(2)));
    assert_eq!(read(&zip(&[b"<workbook/>"]), EUR), Err(BadFile::NoStatement));
    assert_eq!(read(&zip(&[&vec![0; 33 << 20]]), EUR), Err(BadFile::TooLong));
}

#[test]
fn each_statement_of_a_file_has_its_currency() {
    let file = ":20:1\n:60F:C270101EUR0,\n:61:2701011231C7,NTRF\n:86:/NAME/Bob/REMI/<1>\n<2>/EREF/1\n:62M:C270101EUR7,\n-\n\
                :20:2\n:60M:C270101CHF0,\n:61:270103C8,10NTRF\n:86:<1>\n<2>\n:61:270230D1,NCHG\n:62F:C270101CHF7,10\n";
    assert_eq!(summarise(file), ["2026-12-31 700 EUR Bob 1", "2027-01-03 810 CHF  1", "1"]);
}

#[test]
fn debits_are_recognised_in_every_csv_notation() {
    for file in [
        "Datum,Naam / Omschrijving,Af Bij,Bedrag (EUR),Mededelingen\n20270102,Bob,Bij,\"7,00\",<1><2>\n20270102,X,Af,\"1,00\",",
        "Date,Type,Name,Text,Amount\n2.1.27,Bank credit,Bob,<1><2>,7\n2.1.27,Debit,X,,1",
        "Date,Name,Details,Amount,D/K\n2.1.27,Bob,<1><2>,7,K\n2.1.27,X,,1,D",
        "Date,Way,Name,Details,Amount\n2.1.27,IN,Bob,<1><2>,7\n2.1.27,OUT,X,,1",
        "Datum;Buchungstext;Name;Text;Betrag\n2.1.27;SEPA-Gutschrift;Bob;<1><2>;7\n2.1.27;Belastung;X;;1",
        "Date\tName\tDetails\tPaid out\tPaid in\n2/1/2027\tBob\t<1><2>\t\t7.00\n2/1/2027\tX\t\t1,000.00\t",
        "Buchungstag;Valuta;Name;Text;Umsatz; \n2.1.27;2.1.27;Bob;<1><2>;7;H\n2.1.27;;X;;1;S\n2.1.27;;;Endsaldo;6;H",
    ] {
        assert_eq!(summarise(file), ["2027-01-02 700 EUR Bob 1", "1"], "{file}");
    }
}

#[test]
fn a_bad_file_is_refused_with_the_reason() {
    for (file, why) in [
        (String::new(), BadFile::Format),
        ("PK\x03\x04\nDate,Amount,Text".into(), BadFile::Archive),
        ("%PDF-1.7".into(), BadFile::Format),
        ("<!DOCTYPE a [<!ENTITY b 'c'>]><BkToCstmrStmt/>".into(), BadFile::Format),
        (camt(&["<a b='/>'><!--</a>-->".repeat(50_000), "</a>".repeat(50_000)]), BadFile::Format),
        (camt(&[entry("1,5", "BOOK", "")]), BadFile::Entry(2, EntryPart::Amount)),
        (":20:1\n:60F:C270101EUR0,\n:61:270101C7,NTRF\n:86:RF".into(), BadFile::Truncated(4)),
        ("Date;Amount;Text\n2.1.27;12".into(), BadFile::Line(2)),
        ("Date;Amount;Text\n46377;12;a".into(), BadFile::Line(2)),
        ("Date;Text\n".into(), BadFile::Column("amount")),
        ("Date;Amount;Text\r\n\r\n2.1.27;1.230;a".into(), BadFile::Line(3)),
        ("Date,Text,Amount\n2.1.27,a,12,50".into(), BadFile::Line(2)),
        ("Date,Text,Amount\n01/24/2027,a,12".into(), BadFile::Line(2)),
        (format!("Date;Amount;Text\n{}", "2.1.27;1;a\n".repeat(LINES_MAX + 1)), BadFile::TooLong),
        (format!("Date;Amount;Text\n2.1.27;1;a{}", ";".repeat(3_000_000)), BadFile::Format),
    ] {
        assert_eq!(read(file.as_bytes(), EUR), Err(why), "{file:.80}");
    }
}

#[test]
fn truncated_or_corrupt_file_never_panics() {
    for sample in samples().map(String::into_bytes) {
        for at in 0..sample.len() {
            let _ = read(&sample[..at], EUR);
            for byte in *b"\xe4\n\"<?9-" {
                let mut garbled = sample.clone();
                garbled[at] = byte;
                let _ = read(&garbled, EUR);
            }
        }
    }
}

#[test]
fn error_names_the_cell_of_a_line_with_another_shape() {
    for (file, start) in [
        ("Date;Text;Amount\n2.1.27;a;12;35373;\n", "line 2, column 4 has \"35373\": expected no more cells"),
        ("Date,Amount,Text\n2.1.27,12,50,a\n", "line 2, column 4 has \"a\": expected no more cells"),
        ("Date;Name;Amount;Text\n2.1.27;Flat;7;12;a\n", "line 2, column 5 has \"a\": expected no more cells"),
        ("Date;Amount;Text\n2.1.27;12", "line 2, column 3 (Text) has \"\": expected a cell"),
        ("Date;Credit;Debit;Text\n2.1.27;12;5;a\n", "line 2, column 3 (Debit) has \"5\": expected either"),
    ] {
        let error = parse_with(file, &Mapping::default()).unwrap_err().to_string();
        assert!(error.starts_with(start), "{error}");
    }
}
