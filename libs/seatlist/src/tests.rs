#![allow(clippy::unwrap_used, reason = "a test that cannot go on fails")]

mod lines;
mod sheets;
mod venues;

use super::*;
use encoding_rs::WINDOWS_1252;
use expect_test::{Expect, expect};
use std::io::{Cursor, Write};
use vestibule_engine::plan;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

/// One line per row of the venue, then prices and problems.
fn transcript(list: &SeatList) -> String {
    let mut out = String::new();
    if let Ok(organisation) = plan::read(list.plan.as_bytes(), &[]) {
        out += &format!("{}\n", organisation.map.name);
        for row in organisation.map.rows() {
            let seats = row.row.seats.iter().map(|seat| {
                let category = &organisation.map.category(seat.category).unwrap().name;
                let flags = if seat.flags == 0 { String::new() } else { format!("!{}", seat.flags) };
                format!("{}{flags}={category}", seat.number)
            });
            out += &format!("{} | {} | {}\n", row.section.name, row.row.name, seats.collect::<Vec<_>>().join(" "));
        }
    }
    for area in plan::import(list.plan.as_bytes()).map(|map| map.areas).unwrap_or_default() {
        out += &format!("{} stand in {}\n", area.capacity, area.name);
    }
    for it in &list.prices {
        out += &format!("{} costs {}\n", it.category, it.price.as_ref().map_or("?".to_owned(), Price::to_string));
    }
    for it in &list.ticket_types {
        out.extend(it.prices.iter().map(|(category, price)| format!("{} in {category} costs {price}\n", it.name)));
    }
    for (kind, problems) in [("problem", &list.problems), ("warning", &list.warnings)] {
        out += &problems.named.iter().map(|problem| format!("{kind} {problem}\n")).collect::<String>();
    }
    out
}

fn check(list: &str, expect: Expect) {
    expect.assert_eq(&transcript(&read(list.as_bytes())));
}

#[test]
fn parses_typical_box_office_list() {
    check(
        "Stadttheater Musterstadt;;;;;\nStand 1.9.2026;;;;;\n;;;;;\nBlock;Reihe;Platz-Nr.;Kategorie;Preis in €;Bemerkung\n\
         Parkett;1;1;A;45,50;\n;;2;;;Rollstuhl\n;2;1-3;Loge;1.045,50 €;\n\n\
         Rang;1;\"1, 3, 5\";B;30,-;gesperrt\n;;7;;;\nSumme;;7;;;\n",
        expect![[r#"
            Stadttheater Musterstadt
            Parkett | 1 | 1=A 2!1=A
            Parkett | 2 | 1=Loge 2=Loge 3=Loge
            Rang | 1 | 1!32=B 3!32=B 5!32=B 7=B
            A costs 45.50 EUR
            Loge costs 1045.50 EUR
            B costs 30.00 EUR
        "#]],
    );
    check(
        "Section,Row,Seat no.,Price,Wheelchair\nStalls,A,1,$45.00,x\nStalls,A,2,45.00,no\nStalls,B,1,\"1,045.00\",\n",
        expect![[r#"
            Seat list
            Stalls | A | 1!1=45.00 2=45.00
            Stalls | B | 1=1045.00
            45.00 costs 45.00
            1045.00 costs 1045.00
        "#]],
    );
    check(
        "Saal A\nReihe\tSitz\n1\t1-3\nSaal B\n1\t1-2\n",
        expect![[r#"
        Saal A
        Saal | 1 | 1=Saal 2=Saal 3=Saal
        Saal B | 1 | 1=Saal B 2=Saal B
    "#]],
    );
    check(
        "sep=|\nsection|seat|cat\nTable 1|1-4|A\nTable 2|1-4|A\n",
        expect![[r#"
        Seat list
        Table 1 |  | 1=A 2=A 3=A 4=A
        Table 2 |  | 1=A 2=A 3=A 4=A
    "#]],
    );
}

/// Ambiguous input is reported, never guessed.
#[test]
fn ambiguous_input_is_reported_with_its_location() {
    check(
        "Block;Reihe;Platz;Kategorie;Preis\nP;1;1;A;1.234\nP;1;2;A;45,5O\nP;01. Dez;3;A;45\nP;1;2026-12-01;A;45\nP;1;1;A;45\n\
         P;1;;A;45\nP;1;4;A;50\nP;1;5;;45\nP;1;1-5000;A;45\n;2.0;6.0;;45\n",
        expect![[r#"
            Seat list
            P | 1 | 1=A 2!48=A 4=A 5!32=A
            P | 2 | 6!32=A
            A costs ?
            problem line 4, column Reihe: “01. Dez” was turned into a date by the spreadsheet. Format the cell as text and type it again
            problem line 5, column Platz: “2026-12-01” was turned into a date by the spreadsheet. Format the cell as text and type it again
            problem line 6, column Platz: seat 1 of this row is in line 2 already
            problem line 7, column Platz: the seat has no number
            problem line 10, column Platz: “1-5000” would be more than 1000 seats
            warning line 2, column Preis: “1.234” may be 1234 or 1.23: write one of these
            warning line 3, column Preis: “45,5O” is not a price
            warning line 8, column Preis: “A” costs 50.00 here and 45.00 in line 6
            warning line 9, column Kategorie: there is no category: these seats are not for sale
            warning line 11, column Kategorie: there is no category: these seats are not for sale
            warning question 1: “45,5O” under “Preis” is not understood; blocked: P 1 2
        "#]],
    );
    check(
        "Block;Reihe;Platz;Kategorie\nParkett;1;1;A\nPARKETT;1;2;A\nBalkon Süd;1;1;A\nBalkon Su\u{308}d;1;2;a\n\
         Rang;#REF!;1;A\nRang;1E+02;1;A\nTotal;8;9;\n",
        expect![[r#"
            Seat list
            Parkett | 1 | 1=A
            PARKETT | 1 | 2=A
            Balkon Süd | 1 | 1=A 2=a
            problem line 6, column Reihe: “#REF!” is a placeholder for a missing value
            problem line 7, column Reihe: “1E+02” was shortened by the spreadsheet. Format the cell as text and type it again
            warning line 3, column Block: “PARKETT” is treated as a different name from “Parkett” in line 2
            warning line 5, column Kategorie: “a” is treated as a different name from “A” in line 2
        "#]],
    );
    check(
        "Parkett;1;1\nParkett;1;2\n",
        expect![[r#"
        problem the file: the header line is missing: add one like “Section; Row; Seat; Category; Price” above the seats
    "#]],
    );
    check(
        "Reihe;Platz\n",
        expect![[r#"
        problem the file: it contains no seats
    "#]],
    );
    check(
        "",
        expect![[r#"
        problem the file: the header line is missing: add one like “Section; Row; Seat; Category; Price” above the seats
    "#]],
    );
}

/// A cell expands to several seats only if it is unambiguous. Otherwise it is read as one seat, with a warning.
#[test]
fn expands_seat_ranges_and_lists() {
    check(
        "Block;Reihe;Platz\nP;1;1-9 ungerade\nP;2;10-2 (even), 1\nP;3;A1-A4\nP;4;Plätze 1-2\nP;5;Tisch 4\n",
        expect![[r#"
            Seat list
            P | 1 | 1=P 3=P 5=P 7=P 9=P
            P | 2 | 10=P 8=P 6=P 4=P 2=P 1=P
            P | 3 | A1=P A2=P A3=P A4=P
            P | 4 | 1=P 2=P
            P | 5 | Tisch 4=P
        "#]],
    );
    check(
        "Block;Reihe;Platz\nP;1;2 4 6\nP;2;1-4+6\nP;3;A1-B4\nP;4;12 Plätze\nP;5-6;1\n",
        expect![[r#"
            Seat list
            P | 1 | 2 4 6=P
            P | 2 | 1-4+6=P
            P | 3 | A1-B4=P
            P | 4 | 12 Plätze!32=P
            P | 5 | 1=P
            P | 6 | 1=P
            warning line 2, column Platz: this is read as the name of one seat: several are written like “1-4, 6” or “1-9 odd”
            warning line 3, column Platz: this is read as the name of one seat: several are written like “1-4, 6” or “1-9 odd”
            warning line 4, column Platz: this is read as the name of one seat: several are written like “1-4, 6” or “1-9 odd”
            warning line 5, column Platz: this is read as the name of one seat: several are written like “1-4, 6” or “1-9 odd”
            warning line 6, column Reihe: “5-6” is read as 2 rows
            warning question 1: “Plätze” under “Platz” is not understood; blocked: P 4 12 Plätze
        "#]],
    );
    check(
        "Block;Reihe;Plätze\nP;1;12\nP;2;1\nP;2;2\nP;3;1-2\nP;4;1\n",
        expect![[r#"
            Seat list
            P | 1 | 12=P
            P | 2 | 1=P 2=P
            P | 3 | 1=P 2=P
            P | 4 | 1=P
            warning line 2, column Plätze: “12” is read as the number of one seat: where it says how many there are, write them like “1-12” or “300 standing”
        "#]],
    );
}

#[test]
fn unrecognised_remarks_are_reported() {
    check(
        "Block;Reihe;Platz;Hinweis\nP;1;1;Rollstuhl, Klavier, Säule\n",
        expect![[r#"
            Seat list
            P | 1 | 1!33=P
            warning question 1: “Rollstuhl, Klavier, Säule” under “Hinweis” is not understood; blocked: P 1 1
        "#]],
    );
}

/// Line numbers match an editor's: they include blank lines and lines inside quotes, with any line ending.
#[test]
fn problems_name_the_line() {
    let list = "Block;Reihe;Platz\n\nP;1;\nP;\"1\n\";2\nP;1;\n";
    for end in ["\n", "\r\n", "\r"] {
        check(
            &list.replace('\n', end),
            expect![[r#"
                Seat list
                P | 1 | 2=P
                problem line 3, column Platz: the seat has no number
                problem line 6, column Platz: the seat has no number
            "#]],
        );
    }
}

/// Formulas are never evaluated.
#[test]
fn formula_like_text_is_not_evaluated() {
    check(
        "Block;Reihe;Platz;Kategorie\n=1+1;+49;=A1&B1;@x\n=1+1;+49;+50;-1\n",
        expect![[r#"
            Seat list
            =1+1 | +49 | =A1&B1=@x +50=-1
        "#]],
    );
}

#[test]
fn detects_common_encodings() {
    let list = "Block;Reihe;Platz;Kategorie\nBalkon Süd;1;1-2;Große Loge\n";
    let usual = transcript(&read(list.as_bytes()));
    let utf16 = |unit: fn(u16) -> [u8; 2], text: String| text.encode_utf16().flat_map(unit).collect::<Vec<u8>>();
    for file in [
        format!("\u{feff}{list}").into_bytes(),
        list.replace('\n', "\r\n").into_bytes(),
        list.replace('\n', "\r").into_bytes(),
        utf16(u16::to_le_bytes, format!("\u{feff}{list}")),
        utf16(u16::to_be_bytes, format!("\u{feff}{list}")),
    ] {
        assert_eq!(transcript(&read(&file)), usual);
    }
    let western = WINDOWS_1252.encode(list).0;
    expect![[r#"
        warning the file: is not UTF-8, and was read as a Western European file: “Süd” is one of its words. If that is wrong, save it as UTF-8
    "#]].assert_eq(&transcript(&read(&western)).replace(&usual, ""));
}

/// Builds a ZIP archive from these parts.
fn package(parts: &[(&str, &[u8])]) -> Vec<u8> {
    let mut package = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in parts {
        package.start_file(*name, SimpleFileOptions::default()).unwrap();
        package.write_all(content).unwrap();
    }
    package.finish().unwrap().into_inner()
}

/// A workbook with a sheet of these rows.
fn workbook(rows: &str, after: &str) -> Vec<u8> {
    let main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    let office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let packages = "http://schemas.openxmlformats.org/package/2006/relationships";
    let book = format!(
        r#"<workbook xmlns="{main}" xmlns:r="{office}"><sheets><sheet name="Plan" sheetId="1" r:id="rId1"/></sheets></workbook>"#
    );
    let relations = format!(
        r#"<Relationships xmlns="{packages}"><Relationship Id="rId1" Type="{office}/worksheet" Target="worksheets/sheet1.xml"/><Relationship Id="rId2" Type="{office}/styles" Target="styles.xml"/></Relationships>"#
    );
    // Style 1 is a date format.
    let styles = format!(
        r#"<styleSheet xmlns="{main}"><cellXfs count="2"><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>"#
    );
    let sheet = format!(r#"<worksheet xmlns="{main}"><sheetData>{rows}</sheetData>{after}</worksheet>"#);
    let root = format!(
        r#"<Relationships xmlns="{packages}"><Relationship Id="rId1" Type="{office}/officeDocument" Target="xl/workbook22.xml"/></Relationships>"#
    );
    package(&[
        ("_rels/.rels", root.as_bytes()),
        // The main part may have any name.
        ("xl/workbook22.xml", book.as_bytes()),
        ("xl/_rels/workbook22.xml.rels", relations.as_bytes()),
        ("xl/styles.xml", styles.as_bytes()),
        ("xl/worksheets/sheet1.xml", sheet.as_bytes()),
    ])
}

/// Writes cells with text as `A1=text`, numbers as `A1:5`, days as `A1@46000`, formulas without results as `A1@=B1`.
fn row(number: u32, cells: &str) -> String {
    let cells = cells.split(' ').map(|cell| {
        let at = cell.find(['=', ':', '@']).unwrap();
        let place = &cell[..at];
        let value = &cell[at + 1..];
        match cell.as_bytes()[at] {
            b'=' => format!(r#"<c r="{place}" t="inlineStr"><is><t>{value}</t></is></c>"#),
            b'@' if value.starts_with('=') => format!(r#"<c r="{place}"><f>{}</f><v></v></c>"#, &value[1..]),
            b':' => format!(r#"<c r="{place}"><v>{value}</v></c>"#),
            _ => format!(r#"<c r="{place}" s="1"><v>{value}</v></c>"#),
        }
    });
    format!(r#"<row r="{number}">{}</row>"#, cells.collect::<String>())
}

#[test]
fn parses_xlsx_workbook() {
    let rows = [
        row(1, "B1=Theater"),
        row(3, "A3=Block B3=Reihe C3=Platz D3=Preis"),
        row(4, "A4=Parkett B4:1 C4:1 D4:45.5"),
        row(5, "B5:1 C5:2 D5:45.5"),
        row(6, "B6@46000 C6:3 D6:45.5"),
        row(7, "A7=Rang B7:1.0 C7=1-2 D7:30"),
    ];
    let merged = r#"<mergeCells count="1"><mergeCell ref="A4:A6"/></mergeCells>"#;
    expect![[r#"
        Theater
        Parkett | 1 | 1=45.50 2=45.50
        Rang | 1 | 1=30.00 2=30.00
        45.50 costs 45.50
        30.00 costs 30.00
        problem line 6, column Reihe: “2025-12-09” was turned into a date by the spreadsheet. Format the cell as text and type it again
    "#]]
    .assert_eq(&transcript(&read(&workbook(&rows.concat(), merged))));
}

/// A ZIP bomb is rejected before any of its content is kept in memory.
#[test]
fn zip_bomb_is_rejected() {
    let spaces = " ".repeat(65 << 20);
    let huge = workbook(&spaces, "");
    assert!(huge.len() < 1 << 20);
    let texts = package(&[("xl/workbook.xml", b""), ("xl/sharedStrings.xml", &spaces.as_bytes()[..17 << 20])]);
    let far = workbook(&row(1_048_576, "XFD1048576=x"), "");
    let broken = workbook("<row r=\"1\"><c r=\"A1\"", "");
    let mut seen = String::new();
    for file in [
        &huge,
        &texts,
        &far,
        &broken,
        &huge[..1_000],
        &package(&[("word/document.xml", b"")]),
        &[0xd0, 0xcf, 0x11, 0xe0],
    ] {
        seen += &transcript(&read(file));
    }
    expect![[r#"
        problem the file: the workbook is too large once it is unpacked
        problem the file: the workbook is too large once it is unpacked
        problem the file: the header line is missing: add one like “Section; Row; Seat; Category; Price” above the seats
        problem the file: the workbook is broken: Xml attribute error: position 7: attribute key must be directly followed by `=` or space
        problem the file: is not a readable XLSX workbook: save it as XLSX or CSV, without a password
        problem the file: is not a readable XLSX workbook: save it as XLSX or CSV, without a password
        problem the file: is not a readable XLSX workbook: save it as XLSX or CSV, without a password
    "#]]
    .assert_eq(&seen);
}

/// Adjacent seats are evenly spaced, row 1 is at the front, and missing numbers leave gaps.
#[test]
fn seats_are_laid_out() {
    let list = read(b"Block;Reihe;Platz\nP;10;1-4\nP;9;1-2, 5-6\nP;9;10\nQ;1;5\nQ;1;3\nQ;1;1\nQ;1;2\nQ;1;4\nQ;1;6\n");
    let map = plan::import(list.plan.as_bytes()).unwrap();
    let rows = map.rows().map(|row| {
        let seats = row.row.seats.iter().map(|seat| format!("{}@{}", seat.number, seat.x / 1_000));
        let seats = seats.collect::<Vec<_>>().join(" ");
        format!("{}-{} y={}: {seats}\n", row.section.name, row.row.name, row.row.seats[0].y / 1_000)
    });
    expect![[r#"
        P-9 y=0: 1@-234 2@-182 5@-26 6@26 10@234
        P-10 y=90: 1@-78 2@-26 3@26 4@78
        Q-1 y=380: 5@-130 3@-78 1@-26 2@26 4@78 6@130
    "#]]
    .assert_eq(&rows.collect::<String>());
}

#[test]
fn lone_number_that_may_be_a_count_is_questioned() {
    for list in ["Section,Seat,Price\nWeekend,30,150", "Section,Row,Seat,Price\nWeekend,A,3000,150"] {
        assert!(transcript(&read(list.as_bytes())).contains("is read as the number of one seat"), "{list}");
    }
    assert!(read(b"Section,Row,Seat\nStalls,A,3001\nStalls,A,3002\nStalls,B,7").warnings.is_empty());
}

#[test]
fn ga_after_a_number_means_standing() {
    assert!(transcript(&read(b"Section,Seat,Price\nWeekend,3000 GA,150")).contains("3000 stand in Weekend"));
}

#[test]
fn table_that_begins_like_an_archive_is_text() {
    assert_eq!(Table::read(b"PK7K2M9XQ\n", 5).unwrap().rows[0].cells, ["PK7K2M9XQ"]);
}
