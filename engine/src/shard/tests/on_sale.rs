//! On-sale scenarios: announced times and rules are honoured, and organiser mistakes can be undone.

use super::*;
use expect_test::expect;

#[test]
fn seats_released_by_mistake_are_reblocked_if_free() {
    check(expect![[r#"
        0s org sale passthrough             => created 1
        1s org block A1 A2 A3 via=press     => done
        1s org block A4                     => done
        2s org unblock A1 A2 A3 A4 A5       => unblocked camera for press: A1 A2 A3, camera: A4
        3s ann hold A2                      => h1 of ann: A2, 5000 until 303s
        4s org block A1 A2 A3 via=press     => refused: A2 not available
        4s org blockfree A1 A2 A3 via=press => blocked but A2
        5s org blockfree A2                 => refused: A2 not available
        5s org show blocks                  => camera for press: A1 A3
    "#]]);
}

#[test]
fn session_can_be_extended() {
    check(expect![[r#"
        0s org sale fifo session=10s hold=5s total=15s => created 1
        0s ann join                                    => #1 called, place 1, 0 ahead, claim by 120s
        0s ann claim                                   => #1 shopping until 10s, place 1, 0 ahead
        0s bob join                                    => #2 waiting, place 2, 1 ahead, eta 1s
        0s bob stay                                    => refused: the ticket has not been admitted
        2s ann stay                                    => #1 shopping until 12s, place 1, 0 ahead
        8s ann stay                                    => #1 shopping until 18s, place 1, 0 ahead
        9s org close                                   => done
        9s ann stay                                    => refused: the queue is closed
        10s org open                                   => done
        16s ann stay                                   => #1 shopping until 40s, place 1, 0 ahead
        24s ann stay                                   => #1 shopping until 40s, place 1, 0 ahead
        24s ann show ticket                            => #1 shopping until 40s, place 1, 0 ahead
        34s ann show ticket                            => #1 shopping until 40s, place 1, 0 ahead
        34s ann stay                                   => #1 shopping until 44s, place 1, 0 ahead
        40s ann stay                                   => #1 shopping until 50s, place 1, 0 ahead
        46s ann stay                                   => #1 shopping until 52s, place 1, 0 ahead
        51s ann stay                                   => refused: the time to choose seats cannot be extended any further
        53s ann show ticket                            => #1 expired, place 1, 0 ahead
    "#]]);
}

#[test]
fn hold_extends_the_session_so_seats_can_be_added() {
    check(expect![[r#"
        0s org sale fifo session=10s hold=8s total=16s => created 1
        0s ann join                                    => #1 called, place 1, 0 ahead, claim by 120s
        0s ann claim                                   => #1 shopping until 10s, place 1, 0 ahead
        9s ann hold A1                                 => h1 of ann: A1, 5000 until 17s
        11s ann show ticket                            => #1 shopping until 17s, place 1, 0 ahead
        12s ann change h1 add A2                       => h1 of ann: A1 A2, 10000 until 17s
        16s ann extend h1                              => h1 of ann: A1 A2, 10000 until 24s
        18s ann change h1 add A3                       => h1 of ann: A1 A2 A3, 15000 until 24s
        21s ann show ticket                            => #1 expired, place 1, 0 ahead
        21s ann hold A4                                => refused: the ticket has not been admitted
    "#]]);
}

#[test]
fn draw_does_not_close_early() {
    check(expect![[r#"
        0s org sale draw opens=100s => created 1
        1s ann join                 => #1 prequeue
        2s org open                 => refused: the draw was announced for a later time: to draw earlier, change the opening time
        3s org close                => done
        4s org open                 => done
        5s org show line            => prequeue, 1 joined, 0 entrants, cursor 0, 0 active
        5s org show drawtimes       => not closed
        6s org update opens=50s     => updated
        6s org show drawtimes       => not closed, moved from 100s at 6s
        50s org show line           => open, 1 joined, 1 entrants, cursor 1, 1 active
        50s org show drawtimes      => closed at 50s, moved from 100s at 6s
        50s ann show ticket         => #1 called, place 1, 0 ahead, claim by 170s
    "#]]);
}

#[test]
fn reopening_before_the_opening_time_restores_the_schedule() {
    check(expect![[r#"
        0s org sale draw prequeue=10s opens=20s => created 1
        1s org close                            => done
        2s org open                             => done
        2s org show events                      => showtimes.created queue.closed queue.scheduled
        2s ann join                             => refused: the queue is scheduled
        10s ann join                            => #1 prequeue
        11s org close                           => done
        12s org open                            => done
        12s org show events                     => queue.prequeue.started queue.joined queue.closed queue.prequeue.started
        20s ann show ticket                     => #1 called, place 1, 0 ahead, claim by 140s
    "#]]);
}

#[test]
fn earliest_joiners_get_random_positions() {
    check(expect![[r#"
        0s org sale fifo prequeue=10s opens=100s rate=60 => created 1
        10s repeat 9 u{} join                            => #9 prequeue
        10s ann join                                     => #10 prequeue
        11s bob join                                     => #11 prequeue
        30s cat join                                     => #12 prequeue
        31s bob leave                                    => done
        69s ann show ticket                              => #10 prequeue
        70s ann show ticket                              => #10 prequeue, place 9, 9 ahead
        70s cat show ticket                              => #12 prequeue, place 5, 5 ahead
        70s org show draw                                => 12 entrants, seed d8920342…
        70s org show drawtimes                           => closed at 70s
        70s ann show receipt                             => #10 proved by 3 hashes, place 9
        71s dan join                                     => #13 prequeue, place 13, 13 ahead
        71s dan show receipt                             => no receipt
        72s cat leave                                    => done
        100s ann show ticket                             => #10 waiting, place 9, 6 ahead, eta 6s
        100s dan show ticket                             => #13 waiting, place 13, 10 ahead, eta 10s
    "#]]);
}

#[test]
fn earliest_joiners_are_drawn_by_the_opening_time() {
    check(expect![[r#"
        0s org sale fifo prequeue=10s opens=20s => created 1
        10s ann join                            => #1 prequeue
        11s bob join                            => #2 prequeue
        12s cat join                            => #3 prequeue
        20s org show draw                       => 3 entrants, seed 2d12f70c…
        20s ann show ticket                     => #1 called, place 3, 0 ahead, claim by 140s
        20s bob show ticket                     => #2 called, place 1, 0 ahead, claim by 140s
        21s dan join                            => #4 called, place 4, 0 ahead, claim by 141s
        21s org show events                     => showtimes.created queue.prequeue.started queue.joined queue.joined queue.joined queue.draw.published queue.opened queue.admitted queue.joined queue.admitted
    "#]]);
}

#[test]
fn first_joiner_after_the_draw_window_is_the_only_entrant() {
    check(expect![[r#"
        0s org sale fifo prequeue=10s opens=200s => created 1
        90s ann join                             => #1 prequeue
        91s bob join                             => #2 prequeue, place 2, 2 ahead
        91s org show draw                        => 1 entrants, seed 9396521b…
    "#]]);
}

#[test]
fn queue_without_a_prequeue_is_fifo() {
    check(expect![[r#"
        0s org sale fifo opens=10s => created 1
        10s ann join               => #1 called, place 1, 0 ahead, claim by 130s
        10s bob join               => #2 waiting, place 2, 1 ahead, eta 1s
        80s org show draw          => not drawn
    "#]]);
}

#[test]
fn buyer_limit_applies_per_email_address() {
    check(expect![[r#"
        0s org sale passthrough perbuyer=3 => created 1
        1s ann hold A1 A2                  => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1 home@b.example     => o1 pendingPayment until 601s: A1 A2, 10000
        2s org addresses count             => done
        3s bob hold A3 A4                  => h2 of bob: A3 A4, 10000 until 303s
        3s bob order h2 Home+bob@B.example => refused: the seat limit per email address is 3, with 2 already ordered
        3s bob order h2 bob@b.example      => o2 pendingPayment until 603s: A3 A4, 10000
        4s cat hold A5                     => h3 of cat: A5, 5000 until 304s
        4s cat order h3 home@b.example     => o3 pendingPayment until 604s: A5, 5000
        5s org readdress o2 HOME@b.example => refused: the seat limit per email address is 3, with 3 already ordered
        6s dan hold A6                     => h4 of dan: A6, 5000 until 306s
        6s dan order h4 home@b.example     => refused: the seat limit per email address is 3, with 3 already ordered
        7s cat cancel o3                   => o3 canceled: A5, 5000
        7s bob cancel o2                   => o2 canceled: A3 A4, 10000
        8s dan order h4 home@b.example     => o4 pendingPayment until 608s: A6, 5000
        9s ann pay o1 p1 ok 10000          => o1 completed: A1 A2, 10000, captured 10000
        9s org refund o1 A1                => o1 completed: A2, 10000, captured 10000, due 5000
        10s eve hold A7                    => h5 of eve: A7, 5000 until 310s
        10s eve order h5 home@b.example    => o5 pendingPayment until 610s: A7, 5000
        11s fay hold A8                    => h6 of fay: A8, 5000 until 311s
        11s fay order h6 home@b.example    => refused: the seat limit per email address is 3, with 3 already ordered
        12s org addresses ignore           => done
        12s fay order h6 home@b.example    => o6 pendingPayment until 612s: A8, 5000
    "#]]);
}

#[test]
fn unpaid_order_must_fit_its_new_address() {
    check(expect![[r#"
        0s org sale passthrough perbuyer=3   => created 1
        0s org addresses count               => done
        1s ann hold A1 A2                    => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1 ann@b.example        => o1 pendingPayment until 601s: A1 A2, 10000
        1s bob hold A3 A4                    => h2 of bob: A3 A4, 10000 until 301s
        1s bob order h2 bob@b.example        => o2 pendingPayment until 601s: A3 A4, 10000
        2s org readdress o2 Ann+2@b.example  => refused: the seat limit per email address is 3, with 2 already ordered
        2s org readdress o2 bob+2@b.example  => o2 pendingPayment until 601s: A3 A4, 10000
        2s org readdress o2 robert@b.example => o2 pendingPayment until 601s: A3 A4, 10000
        3s bob pay o2 p1 ok 10000            => o2 completed: A3 A4, 10000, captured 10000
        3s org readdress o2 ann@b.example    => o2 completed: A3 A4, 10000, captured 10000
    "#]]);
}

#[test]
fn accidental_close_preserves_admissions() {
    check(expect![[r#"
        0s org sale fifo rate=60 room=2 claim=20s session=60s => created 1
        0s ann join                                           => #1 called, place 1, 0 ahead, claim by 20s
        0s bob join                                           => #2 waiting, place 2, 1 ahead, eta 1s
        0s cat join                                           => #3 waiting, place 3, 2 ahead, eta 2s
        1s bob claim                                          => #2 shopping until 61s, place 2, 0 ahead
        2s ann show ticket                                    => #1 called, place 1, 0 ahead, claim by 20s
        10s org close                                         => done
        10s ann claim                                         => refused: the queue is closed
        15s org tick                                          => done
        25s ann show ticket                                   => #1 closed
        100s org open                                         => done
        100s ann show ticket                                  => #1 called, place 1, 0 ahead, claim by 130s
        100s bob show ticket                                  => #2 shopping until 151s, place 2, 0 ahead
        101s ann claim                                        => #1 shopping until 161s, place 1, 0 ahead
        102s org close                                        => done
        102s org show line                                    => closed, 3 joined, 0 entrants, cursor 2, 2 active
        1950s org open                                        => done
        1950s ann show ticket                                 => #1 expired, place 1, 0 ahead
        1950s org show events                                 => showtimes.created queue.opened queue.joined queue.admitted queue.joined queue.joined queue.admitted queue.claimed queue.closed deadlines.moved queue.opened queue.claimed queue.closed queue.expired queue.expired queue.opened queue.admitted
    "#]]);
}

#[test]
fn undoing_an_early_opening_revokes_admissions_and_holds() {
    check(expect![[r#"
        0s org sale fifo prequeue=100s opens=200s rate=60 room=3 => created 1
        1s org open                                              => done
        1s ann join                                              => #1 called, place 1, 0 ahead, claim by 121s
        2s bob join                                              => #2 called, place 2, 0 ahead, claim by 122s
        3s cat join                                              => #3 called, place 3, 0 ahead, claim by 123s
        4s dan join                                              => #4 waiting, place 4, 1 ahead, eta 1s
        4s bob claim                                             => #2 shopping until 604s, place 2, 0 ahead
        4s cat claim                                             => #3 shopping until 604s, place 3, 0 ahead
        5s bob hold A1                                           => h1 of bob: A1, 5000 until 305s
        5s cat hold A2                                           => h2 of cat: A2, 5000 until 305s
        5s cat order h2 cat@b.example                            => o1 pendingPayment until 605s: A2, 5000
        6s org await                                             => done
        6s org show line                                         => scheduled, 4 joined, 0 entrants, cursor 3, 0 active
        6s org show events                                       => showtimes.created queue.opened queue.joined queue.admitted queue.joined queue.admitted queue.joined queue.admitted queue.joined queue.claimed queue.claimed inventory.hold.created inventory.hold.created orders.created inventory.hold.released orders.canceled inventory.hold.released queue.calls.undone queue.scheduled
        6s org show seats                                        => A ........ B ........ floor 0 held 0 sold of 10
        7s ann claim                                             => refused: the queue is scheduled
        7s eve join                                              => refused: the queue is scheduled
        100s eve join                                            => #5 prequeue
        200s ann show ticket                                     => #1 called, place 1, 0 ahead, claim by 320s
        200s bob show ticket                                     => #2 waiting, place 2, 1 ahead, eta 1s
        200s dan show ticket                                     => #4 waiting, place 4, 3 ahead, eta 3s
        200s eve show ticket                                     => #5 waiting, place 5, 4 ahead, eta 4s
    "#]]);
}

#[test]
fn area_resize_during_a_sale_survives_restart() {
    check(expect![[r#"
        0s org sale passthrough        => created 1
        1s ann hold floor x6           => h1 of ann: floor x6, 6000 until 301s
        1s ann order h1 ann@b.example  => o1 pendingPayment until 601s: floor x6, 6000
        2s org size capacity=5         => refused: capacity is out of bounds: 5 places are too few for 6 held or sold and 0 kept back
        2s org size capacity=8 kept=1  => done
        3s bob hold floor x2           => refused: the area has 1 places left
        4s ann cancel o1               => o1 canceled: floor x6, 6000
        4s org size capacity=3         => done
        5s org restart                 => restarted
        5s bob hold floor x3           => refused: the area has 2 places left
        6s org size capacity=30 kept=0 => done
        6s org restart                 => restarted
        7s bob hold floor x6           => h2 of bob: floor x6, 6000 until 307s
        7s org size area=1 kept=1      => refused: there is no area number 1
    "#]]);
}

#[test]
fn accidental_close_preserves_holds() {
    check(expect![[r#"
        0s org sale fifo hold=5s       => created 1
        0s ann join                    => #1 called, place 1, 0 ahead, claim by 120s
        0s ann claim                   => #1 shopping until 600s, place 1, 0 ahead
        0s ann hold A1                 => h1 of ann: A1, 5000 until 5s
        1s org close                   => done
        5s org restart                 => restarted
        35s org show line              => closed, 1 joined, 0 entrants, cursor 1, 1 active
        40s org open                   => done
        41s ann order h1 ann@b.example => o1 pendingPayment until 641s: A1, 5000
    "#]]);
}

#[test]
fn wait_estimate_grows_while_the_queue_is_stalled() {
    check(expect![[r#"
        0s org sale fifo room=3 claim=3000s => created 1
        0s ann join                         => #1 called, place 1, 0 ahead, claim by 3000s
        1s bob join                         => #2 called, place 2, 0 ahead, claim by 3001s
        2s cat join                         => #3 called, place 3, 0 ahead, claim by 3002s
        3s dan join                         => #4 waiting, place 4, 1 ahead, eta 1s
        60s dan show ticket                 => #4 waiting, place 4, 1 ahead, eta 57s
        1800s dan show ticket               => #4 waiting, place 4, 1 ahead, eta 3594s
    "#]]);
}

#[test]
fn closing_as_unused_is_refused_while_the_sale_is_in_use() {
    check(expect![[r#"
        0s org sale passthrough     => created 1
        1s ann hold A1              => h1 of ann: A1, 5000 until 301s
        1s org unused               => refused: the resource is still in use
        2s ann release h1           => done
        2s org unused               => done
        2s org unused               => refused: the queue is closed
        3s ann hold A1              => refused: the queue is closed
        4s org sale fifo showtime=2 => created 2
        4s ann join showtime=2      => #1 called, place 1, 0 ahead, claim by 124s
        4s ann leave showtime=2     => done
        5s org unused showtime=2    => refused: the resource is still in use
    "#]]);
}

#[test]
fn gmail_dots_count_as_one_address_in_an_old_sale_from_level_7() {
    check(expect![[r#"
        0s org raise 5                               => done
        0s org sale passthrough perbuyer=2 perhold=2 => created 1
        0s org addresses count                       => done
        1s ann hold A1                               => h1 of ann: A1, 5000 until 301s
        1s ann order h1 a.nn@gmail.com               => o1 pendingPayment until 601s: A1, 5000
        1s bob hold A2 A3                            => h2 of bob: A2 A3, 10000 until 301s
        1s bob order h2 an.n@gmail.com               => o2 pendingPayment until 601s: A2 A3, 10000
        2s org raise 7                               => done
        3s cat hold A4                               => h3 of cat: A4, 5000 until 303s
        3s cat order h3 ann@googlemail.com           => refused: the seat limit per email address is 2, with 3 already ordered
        4s bob cancel o2                             => o2 canceled: A2 A3, 10000
        4s cat order h3 ann@googlemail.com           => o3 pendingPayment until 604s: A4, 5000
    "#]]);
}
