//! The commands of jobs, and changes that take one command from level 5.

use super::*;
use expect_test::expect;

#[test]
fn late_run_of_a_job_changes_nothing() {
    check(expect![[r#"
        0s org sale passthrough          => created 1
        1s org apply 7 block=A1 block=A2 => applied except []
        2s org unblock A1                => unblocked some text: A1
        2s org restart                   => restarted
        3s org apply 7 block=A1 block=A2 => applied except []
        3s org apply 6 block=A1          => applied except []
        3s ann hold A1                   => h1 of ann: A1, 5000 until 303s
        3s bob hold A2                   => refused: A2 not available
    "#]]);
}

#[test]
fn refused_change_is_reported_to_every_run() {
    check(expect![[r#"
        0s org sale passthrough            => created 1
        1s org apply 7 block=A1 hours=9999 => applied except [1]
        1s org apply 7 block=A1 hours=9999 => applied except [1]
    "#]]);
}

#[test]
fn single_use_code_counts_across_replaced_sales() {
    check(expect![[r#"
        0s org sale passthrough           => created 1
        0s org apply 7 used=1             => applied except []
        0s org promo ONCE 50% uses=1      => done
        0s org restart                    => restarted
        1s @1 pick A1                     => h1 of @1: A1, 5000 until 901s
        1s @1 sell h1 2500 cash code=ONCE => refused: the promo code has been used up
        2s org promo ONCE 50% uses=2      => done
        2s org apply 8 replace            => applied except []
        2s @1 sell h1 2500 cash code=ONCE => refused: the promo code has been used up
        2s @2 pick A2                     => refused: the queue is closed
        2s org open                       => refused: the queue is closed
    "#]]);
}

#[test]
fn fenced_job_books_nothing() {
    check(expect![[r#"
        0s org sale passthrough => created 1
        1s ann hold A1 A2       => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1         => o1 pendingPayment until 601s: A1 A2, 10000
        2s org fence 7          => done
        2s org restart          => restarted
        2s org bookline 7       => refused: version mismatch: the current version is 7, not 7
        2s org bookline 8       => o1 completed: A1 A2, 10000, captured 10000
    "#]]);
}

#[test]
fn separate_transfer_is_not_paired_with_an_equal_manual_one() {
    check(expect![[r#"
        0s org sale passthrough             => created 1
        1s ann hold A1 A2                   => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                     => o1 pendingPayment until 601s: A1 A2, 10000
        2s org transfer o1 p1 10000         => o1 completed: A1 A2, 10000, captured 10000
        3s org bookseparate p2 10000 line=a => o1 completed: A1 A2, 10000, captured 20000, due 10000
        4s org bookseparate p3 10000 line=a => p2 known, o1 completed: A1 A2, 10000, captured 20000, due 10000
        5s org transfer o1 p4 10000 line=a  => p2 known, o1 completed: A1 A2, 10000, captured 20000, due 10000
        6s org transfer o1 p5 10000 line=b  => p1 known, o1 completed: A1 A2, 10000, captured 20000, due 10000
    "#]]);
}

#[test]
fn free_order_is_complete_at_once() {
    check(expect![[r#"
        0s org sale passthrough => created 1
        1s ann hold A1          => h1 of ann: A1, 5000 until 301s
        1s ann create h1        => o1 pendingPayment until 601s: A1, 5000
        2s org prices 0 - -     => done
        2s bob hold A2          => h2 of bob: A2, 0 until 302s
        2s bob create h2        => o2 completed: A2, 0
    "#]]);
}

#[test]
fn only_a_new_address_renews_the_link() {
    check(expect![[r#"
        0s org sale passthrough      => created 1
        1s ann hold A1               => h1 of ann: A1, 5000 until 301s
        1s ann order h1              => o1 pendingPayment until 601s: A1, 5000
        2s ann correct new@b.example => o1 pendingPayment until 601s: A1, 5000
        2s ann correct new@b.example => o1 pendingPayment until 601s: A1, 5000
        2s org relink o1             => Stored { version: 2 }
    "#]]);
}

#[test]
fn reopened_sale_closes_at_the_start() {
    check(expect![[r#"
        0s org sale passthrough closes=10s => created 1
        0s org start 50s v1                => done
        20s org open                       => done
        49s ann hold A1                    => h1 of ann: A1, 5000 until 349s
        50s bob hold A2                    => refused: the queue is closed
    "#]]);
}

#[test]
fn waitlist_hears_of_a_new_date_and_a_cancellation() {
    check(expect![[r#"
        0s org sale passthrough waitlist=yes => created 1
        0s org start 900s v1                 => done
        1s org block A1 A2 A3 A4 A5 A6 A7 A8 => done
        1s ann enter 1 category=front        => w1 with 0 ahead
        1s bob enter 1 category=front        => w2 with 1 ahead
        2s org unblock A1                    => unblocked camera: A1
        3s org start 990s v2                 => done
        4s org show passevents               => w1 Moved, w2 Moved
        5s org calloff Storm                 => done
        6s org show passevents               => w2 CalledOff, w1 CalledOff
        6s org show demand                   => accepting false, 0 waiting, 0 offered
    "#]]);
}

#[test]
fn end_of_a_closed_sale_follows_a_new_date() {
    check(expect![[r#"
        0s org sale passthrough closes=10s => created 1
        1s org close                       => done
        2s org apply 7 end=50              => applied except []
        3s org open                        => done
        49s ann hold A1                    => h1 of ann: A1, 5000 until 349s
        50s bob hold A2                    => refused: the queue is closed
    "#]]);
}

#[test]
fn marketing_consent_is_stored_with_its_order_until_erasure() {
    check(expect![[r#"
        0s org sale passthrough         => created 1
        1s ann hold A1                  => h1 of ann: A1, 5000 until 301s
        2s ann create h1 consent=       => refused: marketingConsent is out of bounds: 0 characters are not between 1 and 1000
        2s ann create h1 consent=News   => o1 pendingPayment until 602s: A1, 5000
        3s org restart                  => restarted
        3s org show consent             => News
        3s ann cancel o1                => o1 canceled: A1, 5000
        4s org people erase a@b.example => 1 changed
        4s org show consent             => none
    "#]]);
}

#[test]
fn marketing_consent_ends_when_the_order_gets_another_address() {
    check(expect![[r#"
        0s org sale passthrough         => created 1
        1s ann hold A1                  => h1 of ann: A1, 5000 until 301s
        2s ann create h1 consent=News   => o1 pendingPayment until 602s: A1, 5000
        3s org readdress o1 A@b.example => o1 pendingPayment until 602s: A1, 5000
        3s org show consent             => News
        4s org readdress o1 c@d.example => o1 pendingPayment until 602s: A1, 5000
        4s org show consent             => none
    "#]]);
}

#[test]
fn places_of_an_ended_day_are_withheld_until_it_is_postponed() {
    check(expect![[r#"
        0s org sale passthrough  => created 1
        0s org apply 1 day=100   => applied except []
        1s ann hold A1           => h1 of ann: A1, 5000 until 301s
        2s ann create h1         => o1 pendingPayment until 602s: A1, 5000
        100s bob hold A2         => refused: A2 not available
        100s ann begin o1 p1     => refused: holdId is out of bounds: the last entry day of one of its places has ended
        101s ann cancel o1       => o1 canceled: A1, 5000
        102s org restart         => restarted
        102s bob hold A1         => refused: A1 not available
        103s org apply 2 day=500 => applied except []
        104s bob hold A1 A2      => h2 of bob: A1 A2, 10000 until 404s
    "#]]);
}
