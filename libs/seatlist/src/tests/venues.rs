//! Realistic lists from theatres, arenas and cinemas: blocked seats, seat order and prices.

use super::*;
use vestibule_engine::plan::Answer;

#[test]
fn all_seat_remarks_are_considered() {
    check(
        "Section;Row;Seat;Notes\nH;1;1;reserved for sponsor\nH;1;2;SOLD - season ticket\nH;1;3;Rollstuhlplatz (R1)\n\
         H;1;4;silla de ruedas\nH;1;5;not sold\nH;1;6-8;House\nH;2;1;house\nH;2;2;available\nH;2;3;;Miller\nH;2;4*;\n",
        expect![[r#"
            Seat list
            H | 1 | 1!32=H 2!32=H 3!1=H 4!1=H 5!32=H 6!32=H 7!32=H 8!32=H
            H | 2 | 1!32=H 2=H 3!32=H 4!32=H
            warning question 1: “not sold” under “Notes” is not understood; blocked: H 1 5
            warning question 2: “House” under “Notes” is not understood; blocked: H 1 6–8; H 2 1
            warning question 3: “Miller” under “column 5” is not understood; blocked: H 2 3
            warning question 4: “*” under “Seat” is not understood; blocked: H 2 4
        "#]],
    );
    check(
        "row,seat,type,status,is_wheelchair,isActive,x\nA,1,standard,available,FALSE,1,7\nA,2,standard,sold,FALSE,1,8\n\
         A,3,standard,available,TRUE,1,9\nA,4,standard,available,FALSE,0,10\n",
        expect![[r#"
            Seat list
            Hall | A | 1=Hall 2!32=Hall 3!1=Hall 4!32=Hall
        "#]],
    );
    check(
        "Block;Reihe;Platz;Kategorie;Preis\nP;1;1;Rollstuhl;10\nP;1;2;A;10\nP;1;3;A;verkauft\nRang (gesperrt);1;1;A;10\n\
         Reihe 1 nur für Abonnenten\n",
        expect![[r#"
            Seat list
            P | 1 | 1!1=Rollstuhl 2=A 3!32=A
            Rang (gesperrt) | 1 | 1!32=A
            Rollstuhl costs 10.00
            A costs 10.00
            warning line 4, column Preis: “verkauft” is not a price
            warning line 6: “Reihe 1 nur für Abonnenten” is not read: a remark counts only in the line of its seats
            warning question 1: “Rang (gesperrt)” under “Block” is not understood; blocked: Rang (gesperrt) 1 1
        "#]],
    );
}

#[test]
fn a_question_is_asked_once_with_all_its_seats_and_can_be_answered() {
    let list = b"Row;Seat;Owner;Colour\nA;1-3;Club;red\nA;4-6;;red\nB;1;CLUB;red\nB;2;;blue\n";
    let asked: Vec<_> = read(list).questions.into_iter().map(|it| (it.text, it.seats.join("; "), it.answer)).collect();
    let question = |text: &str, seats: &str, answer| (text.to_owned(), seats.to_owned(), answer);
    assert!(asked.contains(&question("CLUB", "Hall A 1–3; Hall B 1", Answer::KeepBack)), "{asked:?}");
    assert_eq!(
        asked[1..],
        [question("red", "Hall A 1–6; Hall B 1", Answer::KeepBack), question("blue", "Hall B 2", Answer::KeepBack)]
    );
    let answers = Answer::list("1:sell,2:sell,3:wheelchair").unwrap();
    expect![[r#"
        Seat list
        Hall | A | 1=Hall 2=Hall 3=Hall 4=Hall 5=Hall 6=Hall
        Hall | B | 1=Hall 2!1=Hall
    "#]]
    .assert_eq(&transcript(&read_answered(list, &answers)));
    assert!(Answer::list("1:perhaps").is_err());
}

#[test]
fn the_column_that_fits_best_is_read() {
    check(
        "seat_id,seat_row,seat_number,status\nA1,A,1,available\nB1,B,1,available\n",
        expect![[r#"
        Seat list
        Hall | A | 1=Hall
        Hall | B | 1=Hall
        warning the file: these columns are not read: “seat_id”
    "#]],
    );
    check(
        "level,section,row,seat\nLower,101,A,1\n,102,A,1\nUpper,101,A,1\n",
        expect![[r#"
        Seat list
        Lower 101 | A | 1=Lower 101
        Lower 102 | A | 1=Lower 102
        Upper 101 | A | 1=Upper 101
    "#]],
    );
    check(
        "Seat\nA1\nA2\nB1\n",
        expect![[r#"
        Seat list
        Hall | A | 1=Hall 2=Hall
        Hall | B | 1=Hall
    "#]],
    );
    check(
        "Seats\nRow;Seat\n1;1\n",
        expect![[r#"
        Seats
        Hall | 1 | 1=Hall
    "#]],
    );
}

#[test]
fn spelling_variants_identify_the_same_seat() {
    check(
        "Block;Row;Seat\nP;A;01-03\nP;A;01\nP;A;2\nP;a;3\np;A;A1\n",
        expect![[r#"
        Seat list
        P | A | 01=P 02=P 03=P
        problem line 3, column Seat: seat 01 of this row is in line 2 already
        problem line 4, column Seat: seat 2 of this row is in line 2 already
        problem line 5, column Seat: seat 3 of this row is in line 2 already
        problem line 6, column Seat: seat A1 of this row is in line 2 already
        warning line 5, column Row: “a” is treated as a different name from “A” in line 2
        warning line 6, column Block: “p” is treated as a different name from “P” in line 2
        warning line 6: “p” is treated as a different name from “P” in line 2
    "#]],
    );
}

#[test]
fn expands_letter_and_row_ranges() {
    check(
        "Row\tSeat\n5\tA-C\nA-B\t1-2\nC, D\t1\n1\t1,3,5,...,11\n2\t1,3,...,8\nH-J\t1\nA-CC\t1\n",
        expect![[r#"
        Seat list
        Hall | 5 | A=Hall B=Hall C=Hall
        Hall | A | 1=Hall 2=Hall
        Hall | B | 1=Hall 2=Hall
        Hall | C | 1=Hall
        Hall | D | 1=Hall
        Hall | 1 | 1=Hall 3=Hall 5=Hall 7=Hall 9=Hall 11=Hall
        Hall | H | 1=Hall
        Hall | I | 1=Hall
        Hall | J | 1=Hall
        Hall | A-CC | 1=Hall
        problem line 6, column Seat: “1,3,...,8” is not a clear range: list the seats instead
        warning line 7, column Row: the range includes I or O: if the venue has no such letter, write it like “A-H, J-N”
        warning line 8, column Row: this is read as the name of one row: several are written like “A-C” or “1, 2”
    "#]],
    );
    check(
        "Row;Seat\n1-999;1-999\n",
        expect![[r#"
        problem the file: there are more than 100000 seats up to line 2
    "#]],
    );
}

#[test]
fn seats_and_rows_follow_venue_order() {
    check(
        "Row;Seat\nA;1,3,5,7,2,4,6,8\nAA;1\nB;1,3,5,6,4,2\nBB;1\nC;1,10,11,2,3,4,5,6,7,8,9\n",
        expect![[r#"
        Seat list
        Hall | A | 7=Hall 5=Hall 3=Hall 1=Hall 2=Hall 4=Hall 6=Hall 8=Hall
        Hall | B | 1=Hall 3=Hall 5=Hall 6=Hall 4=Hall 2=Hall
        Hall | C | 1=Hall 2=Hall 3=Hall 4=Hall 5=Hall 6=Hall 7=Hall 8=Hall 9=Hall 10=Hall 11=Hall
        Hall | AA | 1=Hall
        Hall | BB | 1=Hall
    "#]],
    );
    check(
        "Block;Row;Seat\nP;AA;1\nP;A;1\nP;B;1\nQ;I;1\nQ;II;1\nQ;V;1\n",
        expect![[r#"
        Seat list
        P | AA | 1=P
        P | A | 1=P
        P | B | 1=P
        Q | I | 1=Q
        Q | II | 1=Q
        Q | V | 1=Q
    "#]],
    );
}

#[test]
fn parses_standing_areas() {
    check(
        "Block;Reihe;Platz;Preis\nInnenraum;;3.000 Stehplätze;39\nRang;1;1-2;59\nInnenraum;;5 Stehplätze;39\nHof;;Stehplätze;9\n",
        expect![[r#"
            Seat list
            Rang | 1 | 1=59.00 2=59.00
            3000 stand in Innenraum
            39.00 costs 39.00
            59.00 costs 59.00
            problem line 4, column Platz: this area is in line 2 already
            problem line 5: write standing places like “300 standing”, 1000000 at most
        "#]],
    );
    check(
        "Bereich;Stehplätze;Hinweis\nWiese;12000;\nTurm;20;gesperrt\n",
        expect![[r#"
            Seat list
            12000 stand in Wiese
            warning the file: the area “Turm” is not for sale, and is left out: to sell it later, include it and put its places on hold
        "#]],
    );
}

#[test]
fn formula_without_result_does_not_inherit_previous_row() {
    let rows = [row(1, "A1=Row B1=Seat C1=Price"), row(2, "A2:1 B2:1 C2:37.985"), row(3, "A3@=A2+1 B3:2 C3:37.985")];
    let list = read(&workbook(&rows.concat(), ""));
    assert_eq!(list.problems.named[0].place, "line 3, column Row");
    assert_eq!(list.prices[0].price.as_ref().unwrap().minor_units(2), 3_799, "as the spreadsheet shows it");
}

#[test]
fn prices_are_read_as_people_write_them() {
    use PriceError::{Ambiguous, Currency, Unclear};
    for (text, code, decimals, wanted) in [
        ("1.045,50", "EUR", 2, Ok(104_550)),
        ("35,- €", "EUR", 2, Ok(3_500)),
        ("1'250.00", "CHF", 2, Ok(125_000)),
        ("kr. 150", "DKK", 2, Ok(15_000)),
        ("12 500 Ft", "HUF", 2, Ok(1_250_000)),
        ("R$ 50,00", "BRL", 2, Ok(5_000)),
        ("５０００円", "JPY", 0, Ok(5_000)),
        ("$12.000", "CLP", 0, Ok(12_000)),
        ("₹1,00,000", "INR", 2, Ok(10_000_000)),
        ("٤٥", "EUR", 2, Ok(4_500)),
        ("1,234 KWD", "KWD", 3, Ok(1_234)),
        ("1.250", "EUR", 2, Err(Ambiguous)),
        ("35 usd", "EUR", 2, Err(Currency)),
        ("€35", "GBP", 2, Err(Currency)),
        ("12.5", "JPY", 0, Err(Unclear)),
        ("-35", "EUR", 2, Err(Unclear)),
        ("$.50", "USD", 2, Err(Unclear)),
        ("10-20", "EUR", 2, Err(Unclear)),
        ("about 35", "EUR", 2, Err(Unclear)),
    ] {
        assert_eq!(Price::typed(text, code, decimals), wanted, "{text}");
    }
}

#[test]
fn mostly_sold_venue_is_not_inverted() {
    check(
        "Row,Seat,paid\nA,1-3,Y\nA,4,N\n",
        expect![[r#"
        Seat list
        Hall | A | 1!32=Hall 2!32=Hall 3!32=Hall 4!32=Hall
        warning question 1: “Y” under “paid” is not understood; blocked: Hall A 1–3
        warning question 2: “N” under “paid” is not understood; blocked: Hall A 4
    "#]],
    );
    let lines: Vec<String> =
        (1..=16).map(|seat| format!("A,{seat},{}\n", if seat < 15 { 7_000 + seat } else { 0 })).collect();
    let list = format!("rowSeat,numberSeat,idTicket\n{}", lines.concat());
    expect![[r#"
        Seat list
        Hall | A | 1!32=Hall 2!32=Hall 3!32=Hall 4!32=Hall 5!32=Hall 6!32=Hall 7!32=Hall 8!32=Hall 9!32=Hall 10!32=Hall 11!32=Hall 12!32=Hall 13!32=Hall 14!32=Hall 15=Hall 16=Hall
        warning question 1: “7001, 7002, …” under “idTicket” is not understood; blocked: Hall A 1–14
    "#]].assert_eq(&transcript(&read_answered(list.as_bytes(), &Answer::list("2:sell").unwrap())));
}

#[test]
fn remark_in_name_column_creates_no_seat_or_section() {
    check(
        "Row,Seat\nA,1-3\nA,2 (Rollstuhl)\nA,4-6 gesperrt\nA,7a*\nA,A-1\n",
        expect![[r#"
        Seat list
        Hall | A | 1=Hall 2=Hall 3=Hall 4!32=Hall 5!32=Hall 6!32=Hall 7a!32=Hall
        problem line 3, column Seat: seat 2 of this row is in line 2 already
        problem line 6, column Seat: seat A-1 of this row is in line 2 already
        warning question 1: “*” under “Seat” is not understood; blocked: Hall A 7a
    "#]],
    );
    check(
        "Section,Row,Seat,Block\nS,A,1,Miller\nS,A,2,\n",
        expect![[r#"
        Seat list
        S | A | 1!32=S 2=S
        warning question 1: “Miller” under “Block” is not understood; blocked: S A 1
    "#]],
    );
    check(
        "Row,Seat,Block,Category\nA,1,x,B\nA,2,,Press\nA,3,,B\n",
        expect![[r#"
        Seat list
        Hall | A | 1!32=B 2!32=Press 3=B
        warning question 1: “Press” under “Category” is not understood; blocked: Hall A 2
        warning question 2: “x” under “Block” is not understood; blocked: Hall A 1
    "#]],
    );
    check(
        "Hall,row,number\n1,A,1\n2,A,1\n",
        expect![[r#"
        Seat list
        Hall | A | 1=Hall
        problem the file: a list can cover only one venue: keep only the lines with the same “Hall”
        problem line 3, column number: seat 1 of this row is in line 2 already
        warning question 1: “1” under “Hall” is not understood; on sale: Hall A 1
    "#]],
    );
}

#[test]
fn reduced_prices_block_no_seats_and_staff_seats_are_not_sold() {
    check(
        "Block;Reihe;Platz;Preis;Ermäßigt;Bemerkung\nP;1;1-2;39,00;19,50;\nP;1;3;39,00;19,50;Intendanz\n\
         P;1;4;39,00;;Feuerwehr\nP;2;1-4;29,00;14,50;\nP;2;5;29,00;;Arzt\nP;2;6;29,00;;Regie\nP;2;7;29,00;;press\n",
        expect![[r#"
            Seat list
            P | 1 | 1=39.00 2=39.00 3!32=39.00 4!32=39.00
            P | 2 | 1=29.00 2=29.00 3=29.00 4=29.00 5!32=29.00 6!32=29.00 7!32=29.00
            39.00 costs 39.00
            29.00 costs 29.00
            Ermäßigt in 29.00 costs 14.50
            Ermäßigt in 39.00 costs 19.50
            warning question 1: “Intendanz” under “Bemerkung” is not understood; blocked: P 1 3
            warning question 2: “Feuerwehr” under “Bemerkung” is not understood; blocked: P 1 4
            warning question 3: “Arzt” under “Bemerkung” is not understood; blocked: P 2 5
            warning question 4: “Regie” under “Bemerkung” is not understood; blocked: P 2 6
        "#]],
    );
}

#[test]
fn standing_range_without_row_becomes_an_area() {
    check(
        "Block;Reihe;Platz;Kategorie;Preis\nRang;1;1-2;A;89,00\nWiese;;1-3000;Stehplatz;65,00\nLoge;;1-2;A;89,00\n",
        expect![[r#"
            Seat list
            Rang | 1 | 1=A 2=A
            3000 stand in Wiese
            A costs 89.00
            Stehplatz costs 65.00
            problem line 4, column Reihe: the seat has no row
        "#]],
    );
}

#[test]
fn reduced_prices_become_ticket_types_unless_they_are_ambiguous() {
    check(
        "Row;Seat;Category;Price;Concession price (€);Child;Discount\n1;1;A;40;30;free;5\n1;2;A;40;25;;5\n2;1;B;20;15;50%;\n",
        expect![[r#"
            Seat list
            Hall | 1 | 1=A 2=A
            Hall | 2 | 1=B
            A costs 40.00
            B costs 20.00
            Concession in B costs 15.00 EUR
            Child in A costs 0.00
            warning the file: these columns are not read: “Discount”
            warning line 3, column Concession price (€): “A” costs 25.00 EUR here and 30.00 EUR in line 2
            warning line 4, column Child: “50%” is not a price
        "#]],
    );
}

#[test]
fn marks_are_no_prices_and_adult_is_the_full_price() {
    check(
        "Row;Seat;Category;Adult;Concession;Reduced view;Child\n1;1;A;30;24;0;1\n2;1;B;20;15;1;0\n",
        expect![[r#"
        Seat list
        Hall | 1 | 1!32=A
        Hall | 2 | 1!32=B
        A costs 30.00
        B costs 20.00
        Concession in A costs 24.00
        Concession in B costs 15.00
        warning question 1: “0” under “Reduced view” is not understood; blocked: Hall 1 1
        warning question 2: “1” under “Reduced view” is not understood; blocked: Hall 2 1
        warning question 3: “1” under “Child” is not understood; blocked: Hall 1 1
        warning question 4: “0” under “Child” is not understood; blocked: Hall 2 1
    "#]],
    );
}
