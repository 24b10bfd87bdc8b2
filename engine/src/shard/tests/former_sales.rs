//! The limits and codes of a sale that has replaced others.

use super::*;
use expect_test::expect;

#[test]
fn buyer_limit_counts_a_chain_of_replaced_sales() {
    check(expect![[r#"
        0s org repeat 3 sale passthrough perbuyer=4 showtime={} => created 3
        1s ann hold A1 A2                                       => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                                         => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000                               => o1 completed: A1 A2, 10000, captured 10000
        2s org apply 7 replace                                  => applied except []
        2s org apply 7 former=1 showtime=2                      => applied except []
        3s ann hold A3 A4 A5 showtime=2                         => refused: the seat limit per buyer is 4, with 2 already held or bought
        3s ann hold A3 showtime=2                               => h2 of ann: A3, 5000 until 303s
        4s org apply 8 replace showtime=2                       => applied except []
        4s org apply 8 former=2 showtime=3                      => applied except []
        4s org restart                                          => restarted
        5s ann show taken showtime=3                            => 3 taken
        5s ann hold A5 A6 showtime=3                            => refused: the seat limit per buyer is 4, with 3 already held or bought
        5s bob hold B1 B2 showtime=3                            => h3 of bob: B1 B2, 6000 until 305s
        6s org refund o1 A1                                     => o1 completed: A2, 10000, captured 10000, due 5000
        6s ann hold A5 A6 showtime=3                            => h4 of ann: A5 A6, 10000 until 306s
    "#]]);
}

#[test]
fn address_limit_counts_a_replaced_sale_that_had_none() {
    check(expect![[r#"
        0s org repeat 2 sale passthrough perbuyer=3 showtime={} => created 2
        1s ann hold A1 A2                                       => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1 ann@example.org                         => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000                               => o1 completed: A1 A2, 10000, captured 10000
        2s org apply 7 replace                                  => applied except []
        2s org addresses count showtime=2                       => done
        2s org apply 7 former=1 showtime=2                      => applied except []
        3s bob hold B1 B2 showtime=2                            => h2 of bob: B1 B2, 6000 until 303s
        3s bob order h2 Ann+more@example.org                    => refused: the seat limit per email address is 3, with 2 already ordered
        3s org restart                                          => restarted
        3s bob order h2 ann@example.org                         => refused: the seat limit per email address is 3, with 2 already ordered
        4s org refund o1 A1                                     => o1 completed: A2, 10000, captured 10000, due 5000
        4s bob order h2 ann@example.org                         => o2 pendingPayment until 604s: B1 B2, 6000
    "#]]);
}

#[test]
fn tour_counts_each_replaced_sale_once() {
    check(expect![[r#"
        0s org sale passthrough                        => created 1
        0s org tour create fifo limit=5 addresses      => done
        0s org repeat 2 sale fifo perbuyer=4 on=date{} => created
        0s org repeat 2 tour join on=date{}            => applied except []
        1s ann hold A1 A2                              => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1 ann@example.org                => o1 pendingPayment until 601s: A1 A2, 10000
        1s org apply 7 former=1 on=date1               => applied except []
        2s ann join on=date1                           => #1 called, place 1, 0 ahead, claim by 122s
        2s ann claim on=round1                         => #1 shopping until 602s, place 1, 0 ahead
        2s ann hold A3 on=date1                        => h2 of ann: A3, 5000 until 302s
        3s org apply 8 former=date1 on=date2           => applied except []
        3s ann show taken on=round1                    => 3 taken
        3s ann hold A5 A6 on=date2                     => refused: the seat limit per buyer is 4, with 3 already held or bought
        3s ann hold A5 A6 A7 on=date2                  => refused: the seat limit per buyer is 5, with 3 already held or bought
        4s bob join on=date2                           => #2 called, place 2, 0 ahead, claim by 124s
        5s bob claim on=round1                         => #2 shopping until 605s, place 2, 0 ahead
        5s bob hold B1 B2 B3 B4 on=date2               => h3 of bob: B1 B2 B3 B4, 12000 until 305s
        5s bob order h3 ann@example.org                => refused: the seat limit per email address is 5, with 2 already ordered
    "#]]);
}

#[test]
fn orders_of_a_released_code_count_in_the_replacement() {
    check(expect![[r#"
        0s org repeat 2 sale passthrough perbuyer=2 showtime={} => created 2
        0s org repeat 2 people gate invited showtime={}         => done
        0s org people codes 1                                   => done
        1s ann people qualify code=1 only                       => done
        1s ann hold A1 A2                                       => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                                         => o1 pendingPayment until 601s: A1 A2, 10000
        2s org apply 7 codes=1 former=1 showtime=2              => applied except []
        3s org people release 1 showtime=2                      => done
        4s bob people qualify code=1 only showtime=2            => done
        4s bob hold B1 showtime=2                               => refused: the seat limit per buyer is 2, with 2 already held or bought
    "#]]);
}

#[test]
fn replacement_shares_the_shared_code_and_its_count() {
    check(expect![[r#"
        0s org repeat 2 sale passthrough showtime={}    => created 2
        0s org repeat 2 people gate invited showtime={} => done
        0s org people shared 7 orders=2                 => done
        1s ann people qualify code=7 only               => done
        1s ann hold A1                                  => h1 of ann: A1, 5000 until 301s
        1s ann order h1                                 => o1 pendingPayment until 601s: A1, 5000
        2s org apply 7 codes=1 showtime=2               => applied except []
        3s bob people qualify code=7 only showtime=2    => done
        3s bob hold A2 showtime=2                       => h2 of bob: A2, 5000 until 303s
        3s bob order h2                                 => o2 pendingPayment until 603s: A2, 5000
        4s cat people qualify code=7 only showtime=2    => refused: the shared access code has been used up
    "#]]);
}

#[test]
fn unknown_former_sale_adds_none() {
    check(expect![[r#"
        0s org repeat 2 sale passthrough showtime={} => created 2
        1s ann hold A1                               => h1 of ann: A1, 5000 until 301s
        2s org apply 7 former=1,9 showtime=2         => applied except [0]
        2s ann show taken showtime=2                 => 0 taken
        3s org apply 7 former=1,1,2 showtime=2       => applied except []
        3s ann hold A2 showtime=2                    => h2 of ann: A2, 5000 until 303s
        3s ann show taken showtime=2                 => 2 taken
    "#]]);
}
