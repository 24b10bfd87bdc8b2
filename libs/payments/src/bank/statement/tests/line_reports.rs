//! Every line and file is read, skipped with its reason, or refused with its cause.

use super::*;
use crate::bank::line_report::SkippedFile;
use std::collections::BTreeMap;

const HEAD: &str = "Date;Name;Text;Amount;Status\n";

fn try_parse(file: &[u8]) -> Result<ParsedStatement, StatementError> {
    parse(file, &Mapping::default(), EUR)
}

/// The line number, kind and number of references of each listed line.
fn listed(sample: &str) -> Vec<String> {
    let report = try_parse(filled(sample).as_bytes()).unwrap_or_else(|error| panic!("{error} in {sample}")).report;
    report.skipped.iter().map(|it| format!("{} {} {}", it.line, it.kind.as_str(), it.orders.len())).collect()
}

fn refusal(sample: &str) -> String {
    try_parse(sample.as_bytes()).unwrap_err().to_string()
}

#[test]
fn skipped_row_is_listed_if_it_names_an_order_or_may_be_a_payment() {
    for (row, expected) in [
        ("2.1.27;Ann;<1><2>;;", &["3 noAmount 1"][..]),
        (";Ann;<1><2>;50;", &["3 noDate 1"]),
        (";Ann;Tickets;50;", &["3 noDate 0"]),
        (";Total Fitness;Tickets;50;", &["3 noDate 0"]),
        (";;<1>;<2>", &["3 noDate 1"]),
        (";;<1><2>;;", &["3 textOnly 1"]),
        ("2.1.27;Ann;<1><2>;50;Pending", &["3 pending 1"]),
        ("2.1.27;Ann;<1><2>;50;CARD_DECLINED", &["3 notBooked 1"]),
        ("2.1.27;Ann;Tickets;50;PendingApproval", &["3 unclearStatus 0"]),
        ("2.1.27;Ann;Tickets;50;Pending", &[]),
        ("Total;;;45;", &[]),
    ] {
        assert_eq!(listed(&format!("{HEAD}2.1.27;Bob;a;45;\n{row}\n")), expected, "{row}");
    }
}

#[test]
fn rows_above_the_header_are_listed() {
    assert_eq!(listed(&format!("Account;1\n2.1.27;Ann;a;5\nFor <1><2>\n{HEAD}")), ["2 header 0", "3 header 1"]);
}

#[test]
fn payers_words_are_no_status() {
    for info in ["Ann Example Offenbach", "Rechnung offen", "tickets returned"] {
        assert_eq!(kinds(&format!("Date,Info,Amount\n2.1.27,{info} <1><2>,50\n")), ["Credit 5000 1"], "{info}");
    }
    let file = |info: &str| format!("Date,Text,Amount,Info\n2.1.27,<1><2>,50,{info}\n");
    assert_eq!(kinds(&file("Filiale Offenbach")), ["Credit 5000 1"]);
    assert_eq!(listed(&file("Vorgemerkter Umsatz")), ["2 pending 1"]);
    assert_eq!(listed(&file("Rechnung offen")), ["2 unclearStatus 1"]);
}

#[test]
fn status_before_the_payers_words_is_listed() {
    for info in ["Umsatz vorgemerkt", "Pending authorisation", "Storniert durch Bank", "Nicht gebucht:"] {
        assert_eq!(listed(&format!("Date,Info,Amount\n2.1.27,{info} <1><2>,50\n")), ["2 unclearStatus 1"], "{info}");
    }
}

#[test]
fn text_may_continue_after_the_last_heading() {
    let file =
        "Konto;Buchungsdatum;Waehrung;Betrag;Buchungstext;Umsatztext\n1;2.1.27;EUR;50,00;Gutschrift;Ann;Karten;7\n";
    let entry = entries(file).remove(0);
    assert_eq!((entry.amount.amount, &*entry.text), (5_000, "Gutschrift Ann Karten 7"));
    assert_ne!(entry.checksum, entries(&file.replace(";7", ";8"))[0].checksum);
}

#[test]
fn skipped_entries_of_camt_and_mt940_are_listed() {
    let details = "<NtryDtls><TxDtls><RmtInf><Ustrd><1><2></Ustrd></RmtInf></TxDtls></NtryDtls>";
    let all = [("5", "PDNG"), ("0", "BOOK"), ("5", "INFO"), ("5", "DONE")];
    let file = camt(&all.map(|(amount, status)| entry(amount, status, details) + "\n"));
    assert_eq!(listed(&file), ["2 pending 1", "3 noAmount 1", "4 notBooked 1", "5 unclearStatus 1"]);
    assert_eq!(listed(&mt940("<1><2>").replace(":61:270102C45,NTRF\n", "")), ["3 textOnly 1"]);
    assert_eq!(kinds(&mt940("a\n :61:270102C5,NTRF\n:86:<1><2>")), ["Credit 4500 0", "Credit 500 1"]);
}

#[test]
fn rest_of_a_batch_is_listed() {
    let file = camt(&[entry("600", "BOOK", &batch("<Amt Ccy='EUR'>45</Amt>", "<Amt Ccy='EUR'>500</Amt>"))]);
    let report = try_parse(filled(&file).as_bytes()).unwrap().report;
    assert_eq!((report.skipped[0].kind, &*report.skipped[0].text), (LineKind::BatchRest, "2027-01-02 55.00 EUR"));
}

#[test]
fn archive_names_its_other_files_and_repeated_entries() {
    let statement = filled(&mt940("<1><2>")).into_bytes();
    let report = try_parse(&zip(&[&statement, HEAD.as_bytes(), &statement])).unwrap().report;
    assert_eq!(report.skipped_files, [SkippedFile { name: "1".to_owned(), is_csv: false }]);
    assert_eq!((report.total, report.counts), (2, [(LineKind::Incoming, 1), (LineKind::Repeated, 1)].into()));
    assert_eq!((report.skipped[0].file.as_deref(), report.skipped[0].line), (Some("2"), 3));
    let error = try_parse(&zip(&[&statement, &statement[..30]])).unwrap_err().to_string();
    assert!(error.starts_with("in \"1\": the file is incomplete"), "{error}");
}

#[test]
fn refusal_names_its_cause() {
    let xml = camt(&[entry("45", "BOOK", "")]);
    let swift = mt940("a");
    for (file, expected) in [
        (xml.replace("<Amt Ccy='EUR'>45</Amt>", ""), "the entry in line 2 has no valid amount"),
        (xml.replace(" Ccy='EUR'", ""), "the entry in line 2 has no valid currency"),
        (xml.replace("2027-01-02", "2027-13-02"), "the entry in line 2 has no valid date"),
        (xml.replace("CRDT", "CR"), "the entry in line 2 has no valid debit or credit indicator"),
        (xml.replace("BOOK", ""), "the entry in line 2 has no valid status"),
        (xml.replace("</Sts>", ""), "line 2 is not valid XML"),
        (swift.replace("C45,", "C"), "the entry in line 3 has no valid amount"),
        (swift.replace("270102C45", "271302C45"), "the entry in line 3 has no valid date"),
        (swift.replace(":60F:C270101EUR0,\n", ""), "the entry in line 2 has no valid currency"),
        (format!("{HEAD}2.1.27;Ann;a;5;\n2.1.27;\"Bob;b;5;\n2.1.27;Cy;c;5;\n"), "line 3: a quotation mark"),
        (format!("\"Account 1\n{HEAD}2.1.27;Ann;a;5;\n"), "line 1: a quotation mark"),
    ] {
        assert!(refusal(&file).starts_with(expected), "{} for {file}", refusal(&file));
    }
}

#[test]
fn file_whose_download_broke_off_is_called_incomplete() {
    let xml = camt(&[entry("45", "BOOK", "")]);
    let swift = mt940("a");
    let cuts = [(&xml, xml.find("camt.053").unwrap() + 8..xml.len()), (&swift, 4..swift.find(":62F:").unwrap())];
    for (file, lens) in cuts {
        for len in lens {
            assert!(refusal(&file[..len]).starts_with("the file is incomplete"), "{}", &file[..len]);
        }
    }
}

/// A deterministic generator of numbers, so that a failure can be repeated.
struct Random(u64);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % bound
    }
}

/// A file, and what its lines are known to be.
struct Generated {
    text: String,
    counts: BTreeMap<LineKind, usize>,
}

/// A statement in one of the three formats, in which each `#` becomes the reference of another order.
fn generate(random: &mut Random) -> Generated {
    use LineKind::*;
    let xml = |amount, status| entry(amount, status, "<AddtlNtryInf>#</AddtlNtryInf>") + "\n";
    let format = random.below(3);
    let rows: Vec<(String, &[LineKind])> = match format {
        0 => vec![
            ("2.1.27;Ann;#;45,00;\n".into(), &[Incoming]),
            ("2.1.27;Ann;\"Tickets\n\n#\";45,00;Booked\n".into(), &[Incoming, Continuation, Continuation]),
            ("2.1.27;Bob;#;-5,00;\n".into(), &[Outgoing]),
            ("2.1.27;Bob;Storno #;-5,00;\n".into(), &[Reversal]),
            ("2.1.27;Cy;#;5,00;Pending\n".into(), &[Pending]),
            ("2.1.27;Cy;#;5,00;Failed\n".into(), &[NotBooked]),
            ("2.1.27;Cy;#;;\n".into(), &[NoAmount]),
            (";Cy;#;5,00;\n".into(), &[NoDate]),
            (";;#;;\n".into(), &[TextOnly]),
            ("Total;;;5,00;\n".into(), &[Summary]),
            ("\n;;;;\n".into(), &[Blank, Blank]),
            (HEAD.into(), &[Header]),
        ],
        1 => vec![
            (xml("45", "BOOK"), &[Incoming]),
            (xml("5", "BOOK").replace("CRDT", "DBIT"), &[Outgoing]),
            (xml("5", "PDNG"), &[Pending]),
            (xml("0", "BOOK"), &[NoAmount]),
        ],
        _ => vec![
            (":61:270102C45,NTRF\n:86:#\n".into(), &[Incoming]),
            (":61:270102D5,NTRF\n:86:#\n".into(), &[Outgoing]),
            (":61:270102RD5,NTRF\n:86:#\n".into(), &[Reversal]),
            (":61:270102C0,NTRF\n:86:#\n".into(), &[NoAmount]),
        ],
    };
    let mut body = String::new();
    let mut counts = BTreeMap::new();
    for number in 1..=1 + random.below(8) as u64 {
        let (row, kinds) = &rows[random.below(rows.len())];
        body += &row.replace('#', &reference::of(OrderId::new(GroupId(1), number)));
        kinds.iter().for_each(|&kind| *counts.entry(kind).or_default() += 1);
    }
    let text = match format {
        0 => {
            *counts.entry(Header).or_default() += 2;
            *counts.entry(Outgoing).or_default() += 1;
            format!("Account;1\n{HEAD}2.1.27;Bank;Fee;-1,00;\n{body}")
        }
        1 => camt(&[body]),
        _ => format!(":20:1\n:60F:C270101EUR0,\n{body}:62F:C270102EUR0,\n"),
    };
    Generated { text, counts }
}

/// Deletes, repeats or cuts off lines, or changes one character.
fn mutate(text: &str, random: &mut Random) -> String {
    let mut lines: Vec<_> = text.split_inclusive('\n').collect();
    let line = random.below(lines.len());
    let (before, after) = text.split_at(random.below(text.len()));
    match random.below(5) {
        0 => drop(lines.remove(line)),
        1 => lines.insert(random.below(lines.len()), lines[line]),
        2 => return before.to_owned(),
        3 => return format!("{before}{}", &after[1..]),
        _ => return format!("{before}{}{after}", ["\n", "\"", ";", ",", " ", "-", "0"][random.below(7)]),
    }
    lines.concat()
}

#[track_caller]
fn assert_accounted_for(text: &str, ParsedStatement { entries, report, .. }: &ParsedStatement) {
    assert_eq!(report.counts.values().sum::<usize>(), report.total, "{text}");
    if report.is_table {
        assert_eq!(report.total, text.lines().count(), "{text}");
    } else {
        let starts = text.lines().filter(|line| line.trim_start().starts_with(":61:")).count();
        let expected = starts + text.matches("</Ntry").count() + report.count_of(LineKind::TextOnly);
        assert_eq!(report.total, expected, "{text}");
    }
    let read = [LineKind::Incoming, LineKind::Outgoing, LineKind::Reversal].map(|kind| report.count_of(kind));
    assert_eq!(read.iter().sum::<usize>(), entries.len(), "{text}");
    let shown = entries.iter().map(|it| &it.orders).chain(report.skipped.iter().map(|it| &it.orders));
    let shown: Vec<_> = shown.flatten().collect();
    for order in text.lines().flat_map(reference::orders_in) {
        assert!(shown.contains(&&order), "{} is lost in {text}", reference::of(order));
    }
}

#[test]
fn counts_add_up_and_no_reference_is_lost_in_generated_and_mutated_statements() {
    let mut accepted = 0;
    for seed in 0..200 {
        let mut random = Random(seed);
        let Generated { text, counts } = generate(&mut random);
        let parsed = try_parse(text.as_bytes()).unwrap_or_else(|error| panic!("{error} in {text}"));
        assert_eq!(parsed.report.counts, counts, "{text}");
        assert_accounted_for(&text, &parsed);
        for _ in 0..10 {
            let mutated = mutate(&text, &mut random);
            if let Ok(parsed) = try_parse(mutated.as_bytes()) {
                assert_accounted_for(&mutated, &parsed);
                accepted += 1;
            }
        }
    }
    assert!(accepted > 500, "only {accepted} mutated files were read");
}
