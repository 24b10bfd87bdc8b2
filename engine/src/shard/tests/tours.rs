//! Tours: one queue and one limit for several dates, and rounds.

use super::*;
use expect_test::expect;

/// The line `restore` stands for `ctl restore --pause-sales` with a directory that lacks the second date.
#[track_caller]
fn check(expect: Expect) {
    let mut world = World::for_transcript(&expect, Bounds::PRODUCTION);
    crate::testing::transcript::check(expect, |line| match line {
        "restore" => {
            world.shard.close_unlisted_dates(|id| id != parse_showtime("date2"));
            world.shard.mark_restored(Timestamp(1_000), true);
            format!("{} paused", world.shard.paused_by_restore().len())
        }
        "count" => format!("{} showtimes", world.shard.showtimes.len()),
        "pace" => pace(&world.shard),
        _ => world.run(line),
    });
}

/// When the first date went on sale, and how many seats it sold in the first ten minutes.
fn pace(shard: &Shard) -> String {
    let step = shard.begin_query(&ShardQuery::Demand(parse_showtime("date1")));
    let QueryStep::Answer(ShardAnswer::Demand(Some(demand))) = step else { panic!("another answer") };
    match demand.opened_at {
        Some(opened_at) => format!("since {}s, {} sold", opened_at.0 / 1_000, demand.sold_within[0]),
        None => "not on sale".to_owned(),
    }
}

#[test]
fn sales_pace_counts_from_the_first_round() {
    check(expect![[r#"
        0s org tour create fifo opens=900s  => done
        0s org repeat 2 sale fifo on=date{} => created
        0s org repeat 2 tour join on=date{} => applied except []
        0s org tour round fifo opens=1800s  => created
        pace                                => not on sale
        900s ann join on=date1              => #1 called, place 1, 0 ahead, claim by 1020s
        900s ann claim on=round1            => #1 shopping until 1500s, place 1, 0 ahead
        pace                                => since 900s, 0 sold
        902s ann hold A1 A2 on=date1        => h1 of ann: A1 A2, 10000 until 1202s
        902s ann order h1                   => o1 pendingPayment until 1502s: A1 A2, 10000
        902s ann pay o1 p1 ok 10000         => o1 completed: A1 A2, 10000, captured 10000
        1801s bob join on=date1             => #1 called, place 1, 0 ahead, claim by 1921s
        pace                                => since 900s, 2 sold
    "#]]);
}

#[test]
fn one_turn_buys_two_dates_up_to_the_limit() {
    check(expect![[r#"
        0s org tour create fifo limit=3     => done
        0s org repeat 2 sale fifo on=date{} => created
        0s org repeat 2 tour join on=date{} => applied except []
        1s ann join on=date1                => #1 called, place 1, 0 ahead, claim by 121s
        1s ann join on=date2                => #1 called, place 1, 0 ahead, claim by 121s (as before)
        1s ann claim on=round1              => #1 shopping until 601s, place 1, 0 ahead
        2s ann hold A1 A2 on=date1          => h1 of ann: A1 A2, 10000 until 302s
        2s ann order h1                     => o1 pendingPayment until 602s: A1 A2, 10000
        2s ann pay o1 p1 ok 10000           => o1 completed: A1 A2, 10000, captured 10000
        3s ann hold A1 A2 on=date2          => refused: the seat limit per buyer is 3, with 2 already held or bought
        3s ann hold A1 on=date2             => h2 of ann: A1, 5000 until 303s
        3s ann order h2                     => o2 pendingPayment until 603s: A1, 5000
        3s ann pay o2 p2 ok 5000            => o2 completed: A1, 5000, captured 5000
        4s ann show ticket on=date1         => #1 done, place 1, 0 ahead
        4s ann join on=date2                => refused: the seat limit per buyer is 3, with 3 already held or bought
        5s org tour limit limit=4           => done
        5s ann join on=date2                => #2 called, place 2, 0 ahead, claim by 125s
    "#]]);
}

#[test]
fn limit_counts_an_address_on_all_dates() {
    check(expect![[r#"
        0s org tour create fifo limit=2 addresses => done
        0s org repeat 2 sale fifo on=date{}       => created
        0s org repeat 2 tour join on=date{}       => applied except []
        1s ann join on=date1                      => #1 called, place 1, 0 ahead, claim by 121s
        1s ann claim on=round1                    => #1 shopping until 601s, place 1, 0 ahead
        2s bob join on=date1                      => #2 called, place 2, 0 ahead, claim by 122s
        2s bob claim on=round1                    => #2 shopping until 602s, place 2, 0 ahead
        2s ann hold A1 A2 on=date1                => h1 of ann: A1 A2, 10000 until 302s
        2s ann order h1 a@b.example               => o1 pendingPayment until 602s: A1 A2, 10000
        3s bob hold A1 on=date2                   => h2 of bob: A1, 5000 until 303s
        3s bob order h2 A+x@b.example             => refused: the seat limit per email address is 2, with 2 already ordered
    "#]]);
}

#[test]
fn next_round_stops_the_calls_but_not_a_turn() {
    check(expect![[r#"
        0s org tour create fifo room=1        => done
        0s org repeat 2 sale fifo on=date{}   => created
        0s org repeat 2 tour join on=date{}   => applied except []
        0s org tour round draw opens=60s      => created
        1s ann join on=date1                  => #1 called, place 1, 0 ahead, claim by 121s
        2s bob join on=date1                  => #2 waiting, place 2, 1 ahead, eta 1s
        2s bob join on=round2                 => #1 prequeue
        60s bob show ticket on=round1         => #2 closed
        60s bob show ticket on=date1          => #1 called, place 1, 0 ahead, claim by 180s
        61s ann claim on=round1               => #1 shopping until 661s, place 1, 0 ahead
        61s ann hold A1 on=date2              => h1 of ann: A1, 5000 until 361s
        62s org open on=round1                => refused: the queue is closed
        62s cat join on=round1                => refused: the queue is closed
        62s org tour rename Members on=round1 => done
        62s org tour rename Members on=round3 => refused: there is no such showtime
        62s org tour round passthrough        => refused: method is out of bounds: a tour needs a queue: draw or fifo
    "#]]);
}

#[test]
fn late_payment_counts_purchases_of_a_later_round() {
    check(expect![[r#"
        0s org tour create fifo limit=2                 => done
        0s org repeat 2 sale fifo payment=10s on=date{} => created
        0s org repeat 2 tour join on=date{}             => applied except []
        0s org tour round fifo opens=20s                => created
        1s ann join on=date1                            => #1 called, place 1, 0 ahead, claim by 121s
        1s ann claim on=round1                          => #1 shopping until 601s, place 1, 0 ahead
        1s ann hold A1 A2 on=date1                      => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                                 => o1 pendingPayment until 11s: A1 A2, 10000
        12s ann leave on=round1                         => done
        21s ann join on=date2                           => #1 called, place 1, 0 ahead, claim by 141s
        21s ann claim on=round2                         => #1 shopping until 621s, place 1, 0 ahead
        21s ann hold A1 on=date2                        => h2 of ann: A1, 5000 until 321s
        22s ann pay o1 p1 ok 10000                      => o1 refundDue: A1 A2, 10000, captured 10000, due 10000
        22s ann show ticket on=round2                   => #1 shopping until 621s, place 1, 0 ahead
    "#]]);
}

#[test]
fn added_date_calls_those_who_wait() {
    check(expect![[r#"
        0s org tour create fifo      => done
        1s ann join on=round1        => #1 waiting, place 1, 1 ahead
        1s org sale fifo on=date1    => created
        2s ann show ticket on=round1 => #1 waiting, place 1, 1 ahead
        2s org tour join on=date1    => applied except []
        2s ann show ticket on=round1 => #1 called, place 1, 0 ahead, claim by 122s
    "#]]);
}

#[test]
fn waitlist_is_shut_until_the_last_round_opens() {
    check(expect![[r#"
        0s org tour create fifo                                                 => done
        0s org repeat 2 sale fifo waitlist=yes perhold=20 perbuyer=20 on=date{} => created
        0s org repeat 2 tour join on=date{}                                     => applied except []
        0s org tour round fifo opens=60s                                        => created
        1s ann enter 12 on=date1                                                => refused: the waitlist opens once the showtime has sold out
        61s ann enter 12 on=date1                                               => refused: free seats match the request: hold them instead of waiting
    "#]]);
}

#[test]
fn restore_pauses_the_tour_and_closes_an_unlisted_date() {
    check(expect![[r#"
        0s org tour create fifo             => done
        0s org repeat 2 sale fifo on=date{} => created
        0s org repeat 2 tour join on=date{} => applied except []
        1s ann join on=date1                => #1 called, place 1, 0 ahead, claim by 121s
        1s ann claim on=round1              => #1 shopping until 601s, place 1, 0 ahead
        restore                             => 1 paused
        2s ann hold A1 on=date1             => refused: the queue is paused
        3s org resume on=date1              => done
        3s ann hold A1 on=date1             => h1 of ann: A1, 5000 until 303s
        3s ann hold A1 on=date2             => refused: the queue is closed
    "#]]);
}

#[test]
fn purge_of_a_rehearsed_round_deletes_its_dates() {
    check(expect![[r#"
        0s org tour create fifo limit=1 on=mock-round1 => done
        0s org repeat 2 rehearse on=mock-date{}        => done
        1s ann join on=mock-date1                      => #1 called, place 1, 0 ahead, claim by 121s
        1s ann claim on=mock-round1                    => #1 shopping until 601s, place 1, 0 ahead
        1s ann hold A1 on=mock-date1                   => h1 of ann: A1, 5000 until 301s
        1s ann hold A1 on=mock-date2                   => refused: the seat limit per buyer is 1, with 1 already held or bought
        1s ann order h1                                => o1 pendingPayment until 601s: A1, 5000
        2s org purge on=mock-round1                    => done
        3s org tick                                    => done
        4s org tick                                    => done
        5s org tick                                    => done
        count                                          => 0 showtimes
    "#]]);
}
