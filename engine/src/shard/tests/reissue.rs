//! Corrected email addresses, and new links and entry codes.

use super::*;
use expect_test::expect;

#[test]
fn new_address_replaces_unused_codes_and_gets_the_tickets() {
    check(expect![[r#"
        0s org raise 7 => done
        0s org sale passthrough => created 1
        1s ann hold A1 A2 => x
        1s ann order h1 => x
        1s ann pay o1 p1 ok 10000 => x
        2s north scan o1 A1 n1 => x
        2s org show events => x
        3s org correct ann@b.example staff => x
        3s org show lines => x
        3s org show events => x
        3s org relink o1 => x
    "#]]);
}

#[test]
fn staff_can_keep_the_codes_but_not_the_link() {
    check(expect![[r#"
        0s org raise 7 => done
        0s org sale passthrough => created 1
        1s ann hold A1 => x
        1s ann order h1 => x
        1s ann pay o1 p1 ok 5000 => x
        3s org correct ann@b.example keep => x
        3s org show lines => x
        3s org relink o1 => x
    "#]]);
}

#[test]
fn change_of_case_replaces_nothing() {
    check(expect![[r#"
        0s org raise 7 => done
        0s org sale passthrough => created 1
        1s ann hold A1 => x
        1s ann order h1 ann@b.example => x
        1s ann pay o1 p1 ok 5000 => x
        3s org correct Ann@B.example staff => x
        3s org show lines => x
        3s org relink o1 => x
    "#]]);
}

#[test]
fn reset_emails_the_new_codes() {
    check(expect![[r#"
        0s org raise 7 => done
        0s org sale passthrough => created 1
        1s ann hold A1 => x
        1s ann order h1 => x
        1s ann pay o1 p1 ok 5000 => x
        2s org show events => x
        3s org settle o1 reissue => x
        3s org show lines => x
        3s org show events => x
    "#]]);
}

#[test]
fn codes_from_before_a_recalled_transfer_are_replaced_too() {
    check(expect![[r#"
        0s org raise 7 => done
        0s org sale passthrough => created 1
        1s ann hold A1 => x
        1s ann order h1 => x
        1s org transfer o1 p1 5000 => x
        2s org settle o1 recall p1 => x
        3s org correct ann@b.example staff => x
        4s org transfer o1 p2 5000 => x
        4s org show lines => x
    "#]]);
}

#[test]
fn buyer_cannot_move_a_paid_order_to_a_full_address() {
    check(expect![[r#"
        0s org raise 7 => done
        0s org sale passthrough perbuyer=1 perhold=1 => created 1
        0s org addresses count => done
        1s bob hold A1 => x
        1s bob order h1 bob@b.example => x
        1s ann hold A2 => x
        1s ann order h2 ann@b.example => x
        2s bob correct ann@b.example => x
        2s bob pay o1 p1 ok 5000 => x
        2s bob correct ann@b.example => x
    "#]]);
}

#[test]
fn buyer_corrects_an_address_three_times() {
    check(expect![[r#"
        0s org raise 7 => done
        0s org sale passthrough => created 1
        1s ann hold A1 => x
        1s ann order h1 => x
        2s repeat 3 ann correct ann{}@b.example => x
        2s ann correct ann4@b.example => x
        2s org correct ann4@b.example staff => x
    "#]]);
}
