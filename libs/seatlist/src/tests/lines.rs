//! Every line of a list is read, skipped for a reason, or refused.

use super::*;

/// The number of seats and standing places, what became of the lines, and all messages.
pub(super) fn summary(file: &[u8]) -> String {
    let list = read(file);
    let map = plan::import(list.plan.as_bytes()).ok();
    let places = map.map_or(0, |map| map.seat_count() + map.areas.iter().map(|it| it.capacity as usize).sum::<usize>());
    let mut out = format!("{places} places\n");
    out.extend(list.lines.map(|lines| format!("{lines}\n")));
    for (kind, problems) in [("problem", &list.problems), ("warning", &list.warnings)] {
        out.extend(problems.named.iter().map(|problem| format!("{kind} {problem}\n")));
    }
    out
}

fn check_summary(list: &str, expect: Expect) {
    expect.assert_eq(&summary(list.as_bytes()));
}

#[test]
fn each_line_has_its_reason() {
    check_summary(
        "Theatre\n\nSection,Row,Seat,Notes\nStalls\n,A,1-4,\"wheelchair\n\"\n,,,\n,B,,\nSection,Row,Seat,Notes\nTotal,,4,\nThe end\n\n",
        expect![[r#"
            4 places
            12 lines: 1 read, 10 skipped, 1 refused
              title: 1
              header: 3, 9
              sectionHeading: 4
              remark: 11
              totals: 10
              continuation: 6
              blank: 2, 7, 12
            problem line 8, column Seat: the seat has no number
            warning line 11: “The end” is not read: a remark counts only in the line of its seats
        "#]],
    );
}

/// Lists of random lines, as text and as sheets with random hidden rows.
#[test]
fn counts_add_up_to_the_lines_of_the_file() {
    let kinds = [
        "Stalls,R#,1-4,A",
        ",R#,1,",
        "Floor#,,30 standing,B",
        "Total Fitness Stand,R#,1-2,A",
        "Stalls,A,1,A",
        "Stalls,A,,A",
        "Section,Row,Seat,Category",
        "Category,Row,Seat,Section",
        "Total,,7,",
        "Total takings,,7,",
        "Circle#",
        "\u{7}",
        "Stalls,R#,1,\"A\nB\"",
        " , ,",
        "",
    ];
    let mut state = 1_u64;
    let mut below = |bound: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % bound
    };
    for round in 0..80 {
        // Some lists are longer than the part that is searched for the header.
        let len_max = if round % 20 == 0 { 100 } else { 16 };
        let mut lines: Vec<String> =
            (0..below(len_max)).map(|at| kinds[below(kinds.len())].replace('#', &at.to_string())).collect();
        lines.insert(below(4).min(lines.len()), "Section,Row,Seat,Category".to_owned());
        let text = lines.join("\n") + "\n";
        let mut files = vec![(text.replace('\n', ["\n", "\r\n"][round % 2]).into_bytes(), text.matches('\n').count())];
        if round % 4 == 0 {
            let rows = lines.iter().map(|line| {
                let cells = line.split(',').map(|text| format!(r#"<c t="inlineStr"><is><t>{text}</t></is></c>"#));
                format!(r#"<row hidden="{}">{}</row>"#, u8::from(below(4) == 0), cells.collect::<String>())
            });
            files.push((workbook(&rows.collect::<String>(), ""), lines.len()));
        }
        for (file, total) in files {
            let list = read(&file);
            let counts = list.lines.unwrap();
            assert_eq!(counts.total, total as u64, "{text}");
            assert_eq!(counts.read + counts.skipped_count() + counts.refused.count, counts.total, "{counts}\n{text}");
            let sets = counts.skipped.values().chain([&counts.refused]);
            let mut named: Vec<u64> = sets.flat_map(|set| set.first.clone()).collect();
            named.sort_unstable();
            assert!(named.is_sorted_by(|one, next| one < next), "a line is counted twice: {counts}\n{text}");
            assert_eq!(counts.refused.is_empty(), list.problems.named.iter().all(|it| it.path == "file"), "{text}");
        }
    }
}

#[test]
fn stray_quotation_mark_refuses_the_file() {
    let list = "Section,Row,Seat,Notes\nStalls,A,1-10,\"near the door\nStalls,B,1-10,\nStalls,C,1-10,";
    check_summary(
        list,
        expect![[r#"
            0 places
            problem the file: line 2: a quotation mark is never closed: remove it, or add the closing one
        "#]],
    );
    check_summary(
        &format!("{list}step of 6\"\n"),
        expect![[r#"
            0 places
            problem the file: line 2: a quotation mark joins the lines up to line 4 into one cell: remove the mark, or the cell's line breaks
        "#]],
    );
    assert!(summary(b"Section,\"Row,Seat\nStalls,A,1\n").contains("line 1: a quotation mark is never closed"));
}

#[test]
fn section_whose_name_begins_like_totals_is_read() {
    for (list, places) in [
        ("Section,Row,Seat,Category,Price\nNorth,A,1-10,A,50\nTotal Fitness Stand,,3000 standing,B,20", 3_010),
        ("Section,Row,Seat\nNorth,A,1-10\nTotal Fitness Stand,A,1\nTotal,A,1-5", 16),
        ("Section,Row,Seat\nNorth,A,1-10\nTotal Fitness Stand\n,A,1-10", 20),
        ("Section,Row,Seat,Capacity,Price\nNorth,A,1-10,,50\nSum Stand,,,300,20", 310),
    ] {
        let seen = summary(list.as_bytes());
        assert!(seen.starts_with(&format!("{places} places")) && !seen.contains("totals"), "{seen}");
    }
}

#[test]
fn totals_give_no_places() {
    check_summary(
        "Section,Row,Seat,Capacity\nStalls,A,1-10,\nStalls,Total,10,\nStalls total,,,10\nFloor,,,300\nGrand total,,,310\n\
         Total seats: 10\nTotal Fitness Stand,,,200\n",
        expect![[r#"
            310 places
            8 lines: 2 read, 6 skipped, 0 refused
              header: 1
              totals: 3, 4, 6, 7, 8
            warning line 8: this line is taken for totals, and is not read: if it has places, write them like “1-12” or “300 standing”
        "#]],
    );
}

#[test]
fn first_and_last_seats_and_counts_give_all_seats() {
    for list in [
        "Section,Row,First Seat,Last Seat\n101,A,1,3\n101,B,5,5",
        "Block;Reihe;Platz von;Platz bis\n101;A;1;3\n101;B;5;",
        "Section,Row,From,To\n101,A,1,3\n101,B,5,5",
        "Section,Row,Seat from,Seats\n101,A,1,3\n101,B,5,1",
        "Section,Row,Seat,Number of seats\n101,A,1,3\n101,B,5,1",
        "section_name,row_name,seat_num,num_seats,last_seat,price_code\n101,A,1,3,3,101\n101,B,5,1,5,101",
    ] {
        assert_eq!(
            transcript(&read(list.as_bytes())),
            "Seat list\n101 | A | 1=101 2=101 3=101\n101 | B | 5=101\n",
            "{list}"
        );
    }
    check(
        "Row,First seat,Last seat,Seat count\nA,1,5,3\nB,1,5,4\nC,1,B4,\nD,1,,many\nE,Box,,2\nF,1,,2000\n",
        expect![[r#"
            Seat list
            Hall | A | 1=Hall 3=Hall 5=Hall
            problem line 3, column Seat count: “1-5” are 5 seats, not 4
            problem line 4, column Last seat: “1-B4” is not a clear range: list the seats instead
            problem line 5, column Seat count: “many” is not a number of seats
            problem line 6, column Seat count: it is unclear which seats follow “Box”: list the seats instead
            problem line 7, column Seat count: “1-2000” would be more than 1000 seats
        "#]],
    );
    check(
        "Row,Number of seats\nA,2\n",
        expect![[r#"
            Seat list
            Hall | A | 1=Hall 2=Hall
            warning the file: the seats that “Number of seats” counts are numbered from 1
        "#]],
    );
}

#[test]
fn capacity_beside_seats_is_mentioned_unless_it_matches() {
    check_summary(
        "Section,Row,Seat,Capacity\n101,A,1,20\n102,A,1,2\n102,A,2,2\n103,A,1-4,4\n104,A,1-2,4\n104,B,1-2,4\n",
        expect![[r#"
            11 places
            7 lines: 6 read, 1 skipped, 0 refused
              header: 1
            warning line 2, column Capacity: “20” is not read, and the line counts as 1: write several seats like “1-12”, and standing places like “300 standing” in a line of their own
        "#]],
    );
}

#[test]
fn messages_name_the_cause() {
    let wide = format!("Row,Seat\nA,1{}sold", ",".repeat(70));
    for (list, message) in [
        ("Section,Row,Chair\n101,A,1", "problem the file: line 1: no column has the seat numbers"),
        ("Section,Row,Seat,Price\n101,A,1,ask", "problem the file: no seat has a category or a price"),
        ("Row,First seat\nA,1", "warning the file: only the seats under “First seat” are read"),
        ("A,1-4\nRow,Seat\nB,1-4", "warning line 1: this line is above the header"),
        (
            "Row,Seat,Category,Price\nA,1,A,5\nRow,Seat,Price,Category\nB,1,5,A",
            "problem line 3, column Category: this header",
        ),
        (&wide, "warning the file: only the first 64 columns are read, but these lines have more: 2"),
    ] {
        let seen = summary(list.as_bytes());
        assert!(seen.contains(message), "{seen}");
    }
}

#[test]
fn pasted_header_with_a_last_seat_names_no_seat_columns() {
    assert_eq!(Table::read(b"Section,Row,Seat,Last seat", 1).unwrap().rows[0].seat_columns(), None);
}
