//! A workbook is read as its sheet shows it, or with a warning.

use super::lines::summary;
use super::*;

/// The formats of the styles from 1 on. Style 0 is general, and the one after these is struck out.
const FORMATS: [&str; 4] = ["00", "[$£-809]#,##0.00", "0", "0%"];

/// A workbook with these sheets: their attributes and their content.
fn book(sheets: &[(&str, &str)]) -> Vec<u8> {
    let office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let each = |count: usize, write: &dyn Fn(usize) -> String| (0..count).map(write).collect::<String>();
    let formats = each(FORMATS.len(), &|at| format!(r#"<numFmt numFmtId="17{at}" formatCode="{}"/>"#, FORMATS[at]));
    let styles = each(FORMATS.len(), &|at| format!(r#"<xf numFmtId="17{at}"/>"#));
    let listed = each(sheets.len(), &|at| format!(r#"<sheet {} r:id="s{at}"/>"#, sheets[at].0));
    let targets = each(sheets.len(), &|at| {
        format!(r#"<Relationship Id="s{at}" Type="{office}/worksheet" Target="/xl/worksheets/{at}.xml"/>"#)
    });
    let mut parts = vec![
        format!(
            r#"_rels/.rels <Relationships><Relationship Type="{office}/officeDocument" Target="xl/workbook.xml"/></Relationships>"#
        ),
        format!("xl/workbook.xml <workbook><sheets>{listed}</sheets></workbook>"),
        format!("xl/_rels/workbook.xml.rels <Relationships>{targets}</Relationships>"),
        format!(
            r#"xl/styles.xml <styleSheet><numFmts>{formats}</numFmts><fonts><font/><font><strike/></font></fonts><cellXfs><xf numFmtId="0"/>{styles}<xf fontId="1"/></cellXfs></styleSheet>"#
        ),
    ];
    parts.extend(
        sheets.iter().enumerate().map(|(at, (_, xml))| format!("xl/worksheets/{at}.xml <worksheet>{xml}</worksheet>")),
    );
    package(&Vec::from_iter(
        parts.iter().flat_map(|part| part.split_once(' ')).map(|(name, xml)| (name, xml.as_bytes())),
    ))
}

fn data(rows: &[String]) -> String {
    format!("<sheetData>{}</sheetData>", rows.concat())
}

fn one_sheet(xml: &str) -> Vec<u8> {
    book(&[(r#"name="Plan""#, xml)])
}

/// Adds an attribute to the row or cell with this reference.
fn with(xml: &str, reference: &str, attribute: &str) -> String {
    xml.replace(&format!(r#" r="{reference}""#), &format!(r#" r="{reference}" {attribute}"#))
}

#[test]
fn number_formats_give_names_and_currencies() {
    let rows = [
        row(1, "A1=Row B1=Seat C1=Price D1=Child"),
        row(2, "A2=A B2:1 C2:45.5 D2:0.5"),
        row(3, "A3=A B3:2 C3:45.5"),
        row(4, "A4=B B4:1 C4:30"),
    ];
    let styles = [("B2", 1), ("C2", 2), ("C3", 3), ("D2", 4), ("B4", 5)];
    let xml = styles.iter().fold(data(&rows), |xml, (cell, style)| with(&xml, cell, &format!(r#"s="{style}""#)));
    expect![[r#"
        Seat list
        Hall | A | 01=45.50 2=45.50
        Hall | B | 1=30.00
        45.50 costs 45.50 GBP
        30.00 costs 30.00
        warning the file: a number format shows another value than the one that is read, in these lines: 3
        warning the file: struck-out text is read like any other, in these lines: 4
        warning line 2, column Child: “50%” is not a price
    "#]]
    .assert_eq(&transcript(&read(&one_sheet(&xml))));
}

#[test]
fn hidden_rows_give_no_seats_but_still_name_their_section() {
    let rows = [
        row(1, "A1=Section B1=Row C1=Seat D1=Category"),
        row(2, "A2=Stalls B2=A C2:1 D2=Front"),
        row(3, "A3=Circle B3=K C3:1 D3=Back"),
        row(4, "C4:2"),
        row(5, "C5:3"),
    ];
    let file = one_sheet(&with(&with(&data(&rows), "3", r#"hidden="true""#), "5", r#"ht="0""#));
    expect![[r#"
        Seat list
        Stalls | A | 1=Front
        Circle | K | 2=Back
        warning the file: the lines with these numbers are hidden or filtered out, and are not read: 3, 5
    "#]]
    .assert_eq(&transcript(&read(&file)));
    assert!(summary(&file).contains("5 lines: 2 read, 3 skipped, 0 refused\n  header: 1\n  hidden: 3, 5"));
}

#[test]
fn hidden_columns_are_left_out_and_named() {
    let rows = data(&[row(1, "A1=Seat B1=Price C1=Price"), row(2, "A2:1 B2:40 C2:45")]);
    let hide = |first: u32| {
        format!(r#"<cols><col min="{first}" max="2" hidden="1"/><col min="5" max="16384" hidden="1"/></cols>{rows}"#)
    };
    expect![[r#"
        Seat list
        Hall |  | 1=45.00
        45.00 costs 45.00
        warning the file: these hidden columns are not read: B
    "#]]
    .assert_eq(&transcript(&read(&one_sheet(&hide(2)))));
    assert!(summary(&one_sheet(&hide(1))).contains("problem the file: these hidden columns are not read: A, B"));
}

#[test]
fn other_sheets_with_values_are_named() {
    let list = data(&[row(1, "A1=Row B1=Seat"), row(2, "A2=A B2=1-2")]);
    let more = data(&[row(1, "A1=B B1=1-2")]);
    let sheets = [
        (r#"name="Old" state="hidden""#, &*list),
        (r#"name="Empty""#, "<sheetData/>"),
        (r#"name="Stalls""#, &list),
        (r#"name="Q &amp; A""#, &more),
    ];
    expect![[r#"
        2 places
        2 lines: 1 read, 1 skipped, 0 refused
          header: 1
        warning the file: only the sheet “Stalls” is read, and not “Q & A”
        warning the file: these hidden sheets are not read: “Old”
    "#]]
    .assert_eq(&summary(&book(&sheets)));
    let UnreadParts { sheets, hidden_sheets, .. } = Table::read(&book(&sheets), 9).unwrap().unread;
    assert_eq!([sheets, hidden_sheets], [["Q & A"], ["Old"]]);
}

#[test]
fn sheet_with_the_wanted_title_is_preferred() {
    let cover = data(&[row(1, "A1=Members2027")]);
    let codes = data(&[row(1, "A1=Code"), row(2, "A2=FAN7K2M9XQ")]);
    let file = book(&[(r#"name="Cover""#, &cover), (r#"name="Codes""#, &codes)]);
    let table = Table::read_titled(&file, 9, |cell| cell == "Code").unwrap();
    assert_eq!(table.rows[1].cells, ["FAN7K2M9XQ"]);
    assert_eq!(table.unread.sheets, ["Cover"]);
}

#[test]
fn small_file_cannot_multiply_its_text() {
    let long = format!("A1={}", "x".repeat(1 << 20));
    let rows: Vec<String> = [row(1, &long)].into_iter().chain((2..80).map(|at| row(at, &format!("B{at}:1")))).collect();
    let merged = one_sheet(&format!(r#"{}<mergeCells><mergeCell ref="A1:A80"/></mergeCells>"#, data(&rows)));
    let root =
        br#"<Relationships><Relationship Type="a/relationships/officeDocument" Target="book.xml"/></Relationships>"#;
    let styles = format!(r#"<styleSheet><numFmts><numFmt formatCode="{}"/></numFmts></styleSheet>"#, "0".repeat(2_000));
    for file in [merged, package(&[("_rels/.rels", root), ("styles.xml", styles.as_bytes())])] {
        let error = Table::read(&file, 100).err().map(|error| error.to_string());
        assert_eq!(error.as_deref(), Some("the workbook is too large once it is unpacked"));
    }
}
