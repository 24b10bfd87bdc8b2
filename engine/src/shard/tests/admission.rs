//! Queue admission: joining, calling, claiming, leaving and pausing.

use super::check;
use expect_test::expect;

#[test]
fn buyers_are_called_in_join_order_up_to_capacity() {
    check(expect![[r#"
        0s org sale fifo rate=6000 room=2 => created 1
        0s ann join                       => #1 called, place 1, 0 ahead, claim by 120s
        0s bob join                       => #2 waiting, place 2, 1 ahead, eta 1s
        0s cat join                       => #3 waiting, place 3, 2 ahead, eta 1s
        0s dan join                       => #4 waiting, place 4, 3 ahead, eta 1s
        0s ann show line                  => open, 4 joined, 0 entrants, cursor 1, 1 active
        0s cat claim                      => refused: the ticket has not been called yet: 2 ahead in the queue
        1s ann claim                      => #1 shopping until 601s, place 1, 0 ahead
        1s ann claim                      => #1 shopping until 601s, place 1, 0 ahead
        2s ann leave                      => done
        2s cat show ticket                => #3 called, place 3, 0 ahead, claim by 122s
        2s cat claim                      => #3 shopping until 602s, place 3, 0 ahead
        2s dan show ticket                => #4 waiting, place 4, 1 ahead, eta 1s
        2s ann join                       => #5 waiting, place 5, 2 ahead, eta 2s
        120s bob show ticket              => #2 called, place 2, 0 ahead, claim by 120020ms
        120s dan show ticket              => #4 waiting, place 4, 1 ahead, eta 180s
        121s bob claim                    => refused: the queue ticket is no longer valid
        121s dan show line                => open, 5 joined, 0 entrants, cursor 4, 2 active
        121s dan show events              => showtimes.created queue.opened queue.joined queue.admitted queue.joined queue.joined queue.joined queue.admitted queue.claimed queue.left queue.admitted queue.claimed queue.joined queue.unclaimed queue.admitted
    "#]]);
}

#[test]
fn admission_rate_is_exact() {
    check(expect![[r#"
        0s org sale fifo rate=60 room=100 opens=10s prequeue=0s => created 1
        1s ann join                                             => #1 prequeue
        1s bob join                                             => #2 prequeue
        1s cat join                                             => #3 prequeue
        9s ann show line                                        => prequeue, 3 joined, 0 entrants, cursor 0, 0 active
        9s ann claim                                            => refused: the queue is prequeue
        10s ann show line                                       => open, 3 joined, 3 entrants, cursor 1, 1 active
        10s ann show due                                        => due at 11s
        10999ms ann show line                                   => open, 3 joined, 3 entrants, cursor 1, 1 active
        11s ann show line                                       => open, 3 joined, 3 entrants, cursor 2, 2 active
        11500ms org update rate=120                             => updated
        11750ms org show line                                   => open, 3 joined, 3 entrants, cursor 3, 3 active
        11750ms org show due                                    => due at 130s
    "#]]);
}

#[test]
fn credit_does_not_accumulate_while_the_queue_is_empty() {
    check(expect![[r#"
        0s org sale fifo rate=120 room=100 => created 1
        600s ann join                      => #1 called, place 1, 0 ahead, claim by 720s
        600s bob join                      => #2 waiting, place 2, 1 ahead, eta 1s
        600s cat join                      => #3 waiting, place 3, 2 ahead, eta 1s
        600s cat show line                 => open, 3 joined, 0 entrants, cursor 1, 1 active
        600500ms cat show line             => open, 3 joined, 0 entrants, cursor 3, 3 active
        600500ms cat show due              => due at 720s
    "#]]);
}

#[test]
fn holds_survive_session_expiry() {
    check(expect![[r#"
        0s org sale fifo room=1 session=60s => created 1
        0s ann join                         => #1 called, place 1, 0 ahead, claim by 120s
        0s bob join                         => #2 waiting, place 2, 1 ahead, eta 1s
        0s ann claim                        => #1 shopping until 60s, place 1, 0 ahead
        30s ann hold A1                     => h1 of ann: A1, 5000 until 330s
        60s ann show ticket                 => #1 shopping until 180s, place 1, 0 ahead
        180s ann hold A2                    => refused: the ticket has not been admitted
        180s ann show ticket                => #1 expired, place 1, 0 ahead
        180s bob show ticket                => #2 called, place 2, 0 ahead, claim by 300s
        180s ann show h1                    => h1 of ann: A1, 5000 until 330s
        180s ann order h1                   => o1 pendingPayment until 780s: A1, 5000
        181s ann pay o1 p1 ok 5000          => o1 completed: A1, 5000, captured 5000
        181s ann show ticket                => #1 expired, place 1, 0 ahead
        181s ann show events                => showtimes.created queue.opened queue.joined queue.admitted queue.joined queue.claimed inventory.hold.created queue.extended queue.expired queue.admitted orders.created payments.succeeded inventory.seats.purchased orders.completed
    "#]]);
}

#[test]
fn expired_session_with_a_purchase_is_marked_done() {
    check(expect![[r#"
        0s org sale fifo room=1 session=60s => created 1
        0s ann join                         => #1 called, place 1, 0 ahead, claim by 120s
        0s bob join                         => #2 waiting, place 2, 1 ahead, eta 1s
        0s ann claim                        => #1 shopping until 60s, place 1, 0 ahead
        1s ann hold A1                      => h1 of ann: A1, 5000 until 301s
        1s ann hold A2                      => h2 of ann: A2, 5000 until 301s
        1s ann order h1                     => o1 pendingPayment until 601s: A1, 5000
        1s ann pay o1 p1 ok 5000            => o1 completed: A1, 5000, captured 5000
        179s ann show ticket                => #1 shopping until 180s, place 1, 0 ahead
        180s ann show ticket                => #1 done, place 1, 0 ahead
        180s bob show ticket                => #2 called, place 2, 0 ahead, claim by 300s
        180s ann show h2                    => h2 of ann: A2, 5000 until 301s
        180s ann hold A3                    => refused: the ticket has not been admitted
        181s ann release h2                 => done
        181s ann show ticket                => #1 done, place 1, 0 ahead
        181s org show report                => revenue 5000, captured 5000, due 0, refunded 0, 0 holds, orders: 1 completed
        181s ann show events                => showtimes.created queue.opened queue.joined queue.admitted queue.joined queue.claimed inventory.hold.created inventory.hold.created orders.created payments.succeeded inventory.seats.purchased orders.completed queue.extended queue.done queue.admitted inventory.hold.released
    "#]]);
}

#[test]
fn purchase_ends_admission_unless_unpaid_holds_remain() {
    check(expect![[r#"
        0s org sale fifo room=1  => created 1
        0s ann join              => #1 called, place 1, 0 ahead, claim by 120s
        0s bob join              => #2 waiting, place 2, 1 ahead, eta 1s
        0s ann claim             => #1 shopping until 600s, place 1, 0 ahead
        0s ann hold A1           => h1 of ann: A1, 5000 until 300s
        0s ann hold A2           => h2 of ann: A2, 5000 until 300s
        1s ann order h1          => o1 pendingPayment until 601s: A1, 5000
        1s ann pay o1 p1 ok 5000 => o1 completed: A1, 5000, captured 5000
        1s ann show ticket       => #1 shopping until 600s, place 1, 0 ahead
        2s ann order h2          => o2 pendingPayment until 602s: A2, 5000
        2s ann pay o2 p2 ok 5000 => o2 completed: A2, 5000, captured 5000
        2s ann show ticket       => #1 done, place 1, 0 ahead
        2s ann hold A3           => refused: the ticket has not been admitted
        2s bob show ticket       => #2 called, place 2, 0 ahead, claim by 122s
    "#]]);
}

#[test]
fn unpaid_offer_does_not_keep_admission_open() {
    check(expect![[r#"
        0s org sale fifo room=2 waitlist=yes perhold=8 perbuyer=10 => created 1
        0s ann join                                                => #1 called, place 1, 0 ahead, claim by 120s
        0s ann claim                                               => #1 shopping until 600s, place 1, 0 ahead
        0s ann hold A1 A2 A3 A4 A5 A6 A7 A8                        => h1 of ann: A1 A2 A3 A4 A5 A6 A7 A8, 40000 until 300s
        1s bob join                                                => #2 called, place 2, 0 ahead, claim by 121s
        1s bob claim                                               => #2 shopping until 601s, place 2, 0 ahead
        1s bob hold B1                                             => h2 of bob: B1, 3000 until 301s
        1s bob waitlist 1 category=front                           => w1 with 0 ahead
        2s ann release h1                                          => done
        2s bob show w1                                             => w1 offered h3
        2s bob order h2                                            => o1 pendingPayment until 602s: B1, 3000
        2s bob pay o1 p1 ok 3000                                   => o1 completed: B1, 3000, captured 3000
        2s bob show ticket                                         => #2 done, place 2, 0 ahead
        3s bob order h3                                            => o2 pendingPayment until 603s: A4, 5000
        3s bob pay o2 p2 ok 5000                                   => o2 completed: A4, 5000, captured 5000
    "#]]);
}

#[test]
fn buying_an_offer_does_not_end_admission() {
    check(expect![[r#"
        0s org sale fifo room=2 waitlist=yes perhold=8 perbuyer=10 => created 1
        0s ann join                                                => #1 called, place 1, 0 ahead, claim by 120s
        0s ann claim                                               => #1 shopping until 600s, place 1, 0 ahead
        0s ann hold A1 A2 A3 A4 A5 A6 A7 A8                        => h1 of ann: A1 A2 A3 A4 A5 A6 A7 A8, 40000 until 300s
        1s bob join                                                => #2 called, place 2, 0 ahead, claim by 121s
        1s bob claim                                               => #2 shopping until 601s, place 2, 0 ahead
        1s bob hold B1                                             => h2 of bob: B1, 3000 until 301s
        1s bob waitlist 1 category=front                           => w1 with 0 ahead
        2s ann release h1                                          => done
        2s bob order h3                                            => o1 pendingPayment until 602s: A4, 5000
        2s bob pay o1 p1 ok 5000                                   => o1 completed: A4, 5000, captured 5000
        2s bob release h2                                          => done
        2s bob show ticket                                         => #2 shopping until 601s, place 2, 0 ahead
    "#]]);
}

/// A late payment that books the seats of an expired order again is a purchase like any other.
#[test]
fn late_payment_that_rebooks_ends_admission() {
    check(expect![[r#"
        0s org sale fifo room=1 payment=10s => created 1
        1s ann join                         => #1 called, place 1, 0 ahead, claim by 121s
        1s ann claim                        => #1 shopping until 601s, place 1, 0 ahead
        1s bob join                         => #2 waiting, place 2, 1 ahead, eta 1s
        2s ann hold A1                      => h1 of ann: A1, 5000 until 302s
        2s ann order h1                     => o1 pendingPayment until 12s: A1, 5000
        13s ann show o1                     => o1 expired: A1, 5000
        13s org restart                     => restarted
        14s ann pay o1 p1 ok 5000           => o1 completed: A1, 5000, captured 5000
        14s ann show ticket                 => #1 done, place 1, 0 ahead
        14s bob show ticket                 => #2 called, place 2, 0 ahead, claim by 134s
    "#]]);
    // Another hold of the ticket keeps the admission open.
    check(expect![[r#"
        0s org sale fifo room=1 payment=10s => created 1
        1s ann join                         => #1 called, place 1, 0 ahead, claim by 121s
        1s ann claim                        => #1 shopping until 601s, place 1, 0 ahead
        2s ann hold A1                      => h1 of ann: A1, 5000 until 302s
        2s ann order h1                     => o1 pendingPayment until 12s: A1, 5000
        3s ann hold A3                      => h2 of ann: A3, 5000 until 303s
        14s ann pay o1 p1 ok 5000           => o1 completed: A1, 5000, captured 5000
        14s ann show ticket                 => #1 shopping until 601s, place 1, 0 ahead
        15s ann release h2                  => done
        15s ann show ticket                 => #1 done, place 1, 0 ahead
    "#]]);
    // A waitlist offer does not count as the ticket's purchase, whether it is paid on time or late.
    check(expect![[r#"
        0s org sale fifo room=2 payment=10s waitlist=yes perhold=8 perbuyer=10 => created 1
        0s ann join                                                            => #1 called, place 1, 0 ahead, claim by 120s
        0s ann claim                                                           => #1 shopping until 600s, place 1, 0 ahead
        0s ann hold A1 A2 A3 A4 A5 A6 A7 A8                                    => h1 of ann: A1 A2 A3 A4 A5 A6 A7 A8, 40000 until 300s
        1s bob join                                                            => #2 called, place 2, 0 ahead, claim by 121s
        1s bob claim                                                           => #2 shopping until 601s, place 2, 0 ahead
        1s bob waitlist 1 category=front                                       => w1 with 0 ahead
        2s ann release h1                                                      => done
        2s bob order h2                                                        => o1 pendingPayment until 302s: A4, 5000
        14s bob pay o1 p1 ok 5000                                              => o1 completed: A4, 5000, captured 5000
        14s bob show ticket                                                    => #2 shopping until 601s, place 2, 0 ahead
    "#]]);
    // A session that is over keeps its state.
    check(expect![[r#"
        0s org sale fifo room=1 payment=10s session=60s => created 1
        1s ann join                                     => #1 called, place 1, 0 ahead, claim by 121s
        1s ann claim                                    => #1 shopping until 61s, place 1, 0 ahead
        2s ann hold A1                                  => h1 of ann: A1, 5000 until 302s
        2s ann order h1                                 => o1 pendingPayment until 12s: A1, 5000
        70s ann pay o1 p1 ok 5000                       => o1 completed: A1, 5000, captured 5000
        70s ann show ticket                             => #1 expired, place 1, 0 ahead
    "#]]);
}

#[test]
fn admission_ends_with_the_last_hold_after_a_purchase() {
    check(expect![[r#"
        0s org sale fifo room=1 session=2000s => created 1
        0s ann join                           => #1 called, place 1, 0 ahead, claim by 120s
        0s bob join                           => #2 waiting, place 2, 1 ahead, eta 1s
        0s ann claim                          => #1 shopping until 2000s, place 1, 0 ahead
        0s ann hold A1                        => h1 of ann: A1, 5000 until 300s
        0s ann hold A2                        => h2 of ann: A2, 5000 until 300s
        1s ann order h1                       => o1 pendingPayment until 601s: A1, 5000
        1s ann pay o1 p1 ok 5000              => o1 completed: A1, 5000, captured 5000
        1s ann show ticket                    => #1 shopping until 2000s, place 1, 0 ahead
        1s org restart                        => restarted
        2s ann release h2                     => done
        2s ann show ticket                    => #1 done, place 1, 0 ahead
        2s bob show ticket                    => #2 called, place 2, 0 ahead, claim by 122s
        2s bob show events                    => showtimes.created queue.opened queue.joined queue.admitted queue.joined queue.claimed inventory.hold.created inventory.hold.created orders.created payments.succeeded inventory.seats.purchased orders.completed inventory.hold.released queue.done queue.admitted
    "#]]);
    check(expect![[r#"
        0s org sale fifo room=1 session=2000s => created 1
        0s ann join                           => #1 called, place 1, 0 ahead, claim by 120s
        0s ann claim                          => #1 shopping until 2000s, place 1, 0 ahead
        0s ann hold A1                        => h1 of ann: A1, 5000 until 300s
        0s ann hold A2                        => h2 of ann: A2, 5000 until 300s
        1s ann order h1                       => o1 pendingPayment until 601s: A1, 5000
        1s ann pay o1 p1 ok 5000              => o1 completed: A1, 5000, captured 5000
        299s ann show ticket                  => #1 shopping until 2000s, place 1, 0 ahead
        300s ann show ticket                  => #1 done, place 1, 0 ahead
    "#]]);
    check(expect![[r#"
        0s org sale fifo room=1 session=2000s => created 1
        0s ann join                           => #1 called, place 1, 0 ahead, claim by 120s
        0s ann claim                          => #1 shopping until 2000s, place 1, 0 ahead
        0s ann hold A1                        => h1 of ann: A1, 5000 until 300s
        0s ann hold A2                        => h2 of ann: A2, 5000 until 300s
        0s ann hold A3                        => h3 of ann: A3, 5000 until 300s
        1s ann order h1                       => o1 pendingPayment until 601s: A1, 5000
        1s ann order h2                       => o2 pendingPayment until 601s: A2, 5000
        1s ann order h3                       => o3 pendingPayment until 601s: A3, 5000
        1s ann pay o1 p1 ok 5000              => o1 completed: A1, 5000, captured 5000
        2s ann cancel o2                      => o2 canceled: A2, 5000
        2s ann show ticket                    => #1 shopping until 2000s, place 1, 0 ahead
        601s ann show ticket                  => #1 done, place 1, 0 ahead
        601s ann show events                  => showtimes.created queue.opened queue.joined queue.admitted queue.claimed inventory.hold.created inventory.hold.created inventory.hold.created orders.created orders.created orders.created payments.succeeded inventory.seats.purchased orders.completed orders.canceled inventory.hold.released orders.expired inventory.hold.expired queue.done
    "#]]);
    check(expect![[r#"
        0s org sale fifo room=1 session=2000s => created 1
        0s ann join                           => #1 called, place 1, 0 ahead, claim by 120s
        0s ann claim                          => #1 shopping until 2000s, place 1, 0 ahead
        0s ann hold A1                        => h1 of ann: A1, 5000 until 300s
        0s ann hold A2                        => h2 of ann: A2, 5000 until 300s
        1s ann order h1                       => o1 pendingPayment until 601s: A1, 5000
        1s ann order h2                       => o2 pendingPayment until 601s: A2, 5000
        1s ann pay o1 p1 ok 5000              => o1 completed: A1, 5000, captured 5000
        2s ann cancel o2                      => o2 canceled: A2, 5000
        2s ann show ticket                    => #1 done, place 1, 0 ahead
    "#]]);
    check(expect![[r#"
        0s org sale fifo room=1 session=100s => created 1
        0s ann join                          => #1 called, place 1, 0 ahead, claim by 120s
        0s ann claim                         => #1 shopping until 100s, place 1, 0 ahead
        0s ann hold A1                       => h1 of ann: A1, 5000 until 300s
        0s ann hold A2                       => h2 of ann: A2, 5000 until 300s
        1s ann order h1                      => o1 pendingPayment until 601s: A1, 5000
        1s ann pay o1 p1 ok 5000             => o1 completed: A1, 5000, captured 5000
        100s ann show ticket                 => #1 shopping until 300s, place 1, 0 ahead
        101s ann release h2                  => done
        101s ann show ticket                 => #1 done, place 1, 0 ahead
    "#]]);
}

#[test]
fn leaving_frees_the_slot_and_the_holds() {
    check(expect![[r#"
        0s org sale fifo room=1 => created 1
        0s ann join             => #1 called, place 1, 0 ahead, claim by 120s
        0s bob join             => #2 waiting, place 2, 1 ahead, eta 1s
        0s cat join             => #3 waiting, place 3, 2 ahead, eta 1s
        0s bob leave            => done
        0s bob leave            => done
        0s bob join             => #4 waiting, place 4, 2 ahead, eta 1s
        1s ann claim            => #1 shopping until 601s, place 1, 0 ahead
        1s ann hold A1 A2       => h1 of ann: A1 A2, 10000 until 301s
        1s ann hold A3          => h2 of ann: A3, 5000 until 301s
        1s ann order h2         => o1 pendingPayment until 601s: A3, 5000
        2s ann leave            => done
        2s ann show seats       => A ..h..... B ........ floor 0 held 0 sold of 10
        2s cat show ticket      => #3 called, place 3, 0 ahead, claim by 122s
        2s cat show line        => open, 4 joined, 0 entrants, cursor 3, 1 active
    "#]]);
}

#[test]
fn pausing_stops_calls_but_not_shoppers() {
    check(expect![[r#"
        0s org sale fifo room=1 => created 1
        0s ann join             => #1 called, place 1, 0 ahead, claim by 120s
        0s bob join             => #2 waiting, place 2, 1 ahead, eta 1s
        0s org pause            => done
        0s org pause            => done
        1s ann claim            => #1 shopping until 601s, place 1, 0 ahead
        1s ann hold A1          => h1 of ann: A1, 5000 until 301s
        2s ann leave            => done
        2s bob show ticket      => #2 waiting, place 2, 1 ahead
        2s org show due         => due at 120s
        2s dan join             => #3 waiting, place 3, 2 ahead
        3s org resume           => done
        3s bob show ticket      => #2 called, place 2, 0 ahead, claim by 123s
        4s org close            => done
        4s org close            => done
        4s org resume           => refused: the queue is closed
        4s bob claim            => refused: the queue is closed
        4s bob join             => #2 closed (as before)
        4s eve join             => refused: the queue is closed
        4s org show events      => showtimes.created queue.opened queue.joined queue.admitted queue.joined queue.paused queue.claimed inventory.hold.created queue.left inventory.hold.released queue.joined queue.resumed queue.admitted queue.closed
    "#]]);
}

#[test]
fn schedule_follows_log_time() {
    check(expect![[r#"
        0s org sale fifo prequeue=10s opens=20s closes=30s => created 1
        5s ann join                                        => refused: the queue is scheduled
        10s ann join                                       => #1 prequeue
        10s ann show line                                  => prequeue, 1 joined, 0 entrants, cursor 0, 0 active
        19s org show due                                   => due at 20s
        20s ann show ticket                                => #1 called, place 1, 0 ahead, claim by 140s
        29s org update opens=40s                           => refused: closesAt is out of bounds: prequeueAt, opensAt and closesAt must follow each other
        29s org update closes=35s                          => updated
        30s bob join                                       => #2 called, place 2, 0 ahead, claim by 150s
        35s cat join                                       => refused: the queue is closed
        35s org show line                                  => closed, 2 joined, 1 entrants, cursor 2, 2 active
        35s org update closes=50s                          => refused: closesAt is out of bounds: it is too late to change it
        35s org show due                                   => due at 1835s
    "#]]);
}

#[test]
fn manual_opening_overrides_the_schedule() {
    check(expect![[r#"
        0s org sale fifo opens=never  => created 1
        0s ann join                   => refused: the queue is scheduled
        1s org pause                  => refused: the queue is scheduled
        1s org open                   => done
        1s org open                   => done
        1s ann join                   => #1 called, place 1, 0 ahead, claim by 121s
        1s org show due               => due at 121s
        1s org message doors at seven => done
        1s org message doors at seven => done
        1s org show line              => open, 1 joined, 0 entrants, cursor 1, 1 active, message "doors at seven"
        1s org message                => done
        1s org show events            => showtimes.created queue.opened queue.joined queue.admitted queue.message queue.message
        1s ann show events            => 
    "#]]);
}

#[test]
fn log_time_is_monotonic_under_clock_skew() {
    check(expect![[r#"
        10s org sale passthrough hold=5s => created 1
        10s ann hold A1                  => h1 of ann: A1, 5000 until 15s
        3s bob hold A2                   => h2 of bob: A2, 5000 until 15s
        15s bob show seats               => A ........ B ........ floor 0 held 0 sold of 10
    "#]]);
}

#[test]
fn admission_steps_have_a_minimum_interval() {
    check(expect![[r#"
        0s org sale fifo rate=60000 room=1 => created 1
        0s ann join                        => #1 called, place 1, 0 ahead, claim by 120s
        0s bob join                        => #2 waiting, place 2, 1 ahead, eta 1s
        0s cat join                        => #3 waiting, place 3, 2 ahead, eta 1s
        5ms ann leave                      => done
        5ms bob show ticket                => #2 waiting, place 2, 1 ahead, eta 1s
        5ms bob show due                   => due at 20ms
        20ms bob show ticket               => #2 called, place 2, 0 ahead, claim by 120020ms
        25ms bob leave                     => done
        25ms bob show due                  => due at 40ms
        40ms cat show ticket               => #3 called, place 3, 0 ahead, claim by 120040ms
    "#]]);
}

/// The limits that [`Admission`](crate::Admission) documents, checked on the calls that were made.
#[test]
fn rate_and_capacity_are_never_exceeded() {
    use super::commands::create_showtime_command;
    use super::*;
    for (rate, room) in [(1, 5), (59, 3), (60, 1_000), (601, 50), (6_000, 7), (60_000, 400), (6_000_000, 100_000)] {
        let admission = Admission { rate_per_minute: rate, active_max: room, ..Admission::default() };
        let sale = Sale { method: Method::Fifo, opens_at: Some(Timestamp(0)), admission, ..Sale::default() };
        let mut shard = new_shard(Bounds::PRODUCTION);
        let args = |shard: &mut Shard, at: u64, command: ShardCommand| {
            shard.apply(Timestamp(at), &[Envelope { request: None, command }]);
            let ShardAnswer::Showtime(Some(view)) = shard.query(&ShardQuery::Showtime(showtime_id())) else { panic!() };
            assert!(view.active <= u64::from(room));
            view.cursor
        };
        args(&mut shard, 0, create_showtime_command(sale));
        let mut at = 0_u64;
        let mut state = 7_u64;
        let mut called = vec![(0_u64, 0_u64)];
        for user in 1..700_u64 {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            at += [0, 0, 1, 20, 333, 5_000, 130_000][(state >> 61) as usize % 7];
            let showtime = showtime_id();
            let user = UserId(user.into());
            let due = shard.next_due().map_or(at, |due| due.0.max(at));
            let cursor = match state >> 40 & 3 {
                0 => {
                    let ticket = TicketNumber((state >> 20) % called.len() as u64);
                    args(
                        &mut shard,
                        at,
                        ShardCommand::LeaveQueue(LeaveQueue { showtime, user: UserId(ticket.0.into()), ticket }),
                    )
                }
                1 => args(&mut shard, due, ShardCommand::Tick),
                _ => args(&mut shard, at, ShardCommand::JoinQueue(JoinQueue { showtime, user })),
            };
            at = shard.now().0;
            called.push((at, cursor));
        }
        let burst = u64::from(rate / 60).max(1);
        for (index, &(from, before)) in called.iter().enumerate() {
            for &(to, after) in &called[index..] {
                let span = to - from;
                let count = after - before;
                let bound = u128::from(rate) * u128::from(span) + u128::from(burst + 1) * 60_000;
                assert!(u128::from(count) * 60_000 < bound, "{count} called in {span} ms at {rate} a minute");
            }
        }
        assert!(called.last().unwrap().1 > 5, "hardly anybody was called");
    }
}

#[test]
fn changing_the_capacity_takes_effect_exactly() {
    check(expect![[r#"
        0s org sale fifo rate=60000 room=2 => created 1
        0s a join                          => #1 called, place 1, 0 ahead, claim by 120s
        0s b join                          => #2 waiting, place 2, 1 ahead, eta 1s
        0s c join                          => #3 waiting, place 3, 2 ahead, eta 1s
        0s d join                          => #4 waiting, place 4, 3 ahead, eta 1s
        0s e join                          => #5 waiting, place 5, 4 ahead, eta 1s
        1s org show line                   => open, 5 joined, 0 entrants, cursor 2, 2 active
        1s a claim                         => #1 shopping until 601s, place 1, 0 ahead
        2s org update room=3               => updated
        2s org show line                   => open, 5 joined, 0 entrants, cursor 3, 3 active
        3s org update room=1               => updated
        3s org show line                   => open, 5 joined, 0 entrants, cursor 3, 3 active
        3s a leave                         => done
        3s org show line                   => open, 5 joined, 0 entrants, cursor 3, 2 active
        120s org show line                 => open, 5 joined, 0 entrants, cursor 3, 2 active
        120s org show due                  => due at 120020ms
        121s org update room=4             => updated
        121s org show line                 => open, 5 joined, 0 entrants, cursor 5, 3 active
    "#]]);
}

#[test]
fn changing_the_rate_takes_effect_exactly() {
    check(expect![[r#"
        0s org sale fifo rate=60 room=100 opens=10s prequeue=0s => created 1
        1s a join                                               => #1 prequeue
        1s b join                                               => #2 prequeue
        1s c join                                               => #3 prequeue
        1s d join                                               => #4 prequeue
        1s e join                                               => #5 prequeue
        1s f join                                               => #6 prequeue
        10s org show line                                       => open, 6 joined, 6 entrants, cursor 1, 1 active
        10500ms org update rate=30                              => updated
        10500ms org show due                                    => due at 11500ms
        11499ms org show line                                   => open, 6 joined, 6 entrants, cursor 1, 1 active
        11500ms org show line                                   => open, 6 joined, 6 entrants, cursor 2, 2 active
        11500ms org show due                                    => due at 13500ms
        12s org update rate=6000                                => updated
        12s org show due                                        => due at 12008ms
        12008ms org show line                                   => open, 6 joined, 6 entrants, cursor 3, 3 active
        12027ms org show line                                   => open, 6 joined, 6 entrants, cursor 3, 3 active
        12028ms org show line                                   => open, 6 joined, 6 entrants, cursor 5, 5 active
    "#]]);
}

/// Below level 2, joining again always returns the old ticket.
#[test]
fn rejoining_buyer_goes_to_the_back() {
    check(expect![[r#"
        0s org sale fifo rate=6000 room=2 claim=20s perbuyer=2 => created 1
        0s ann join                                            => #1 called, place 1, 0 ahead, claim by 20s
        0s bob join                                            => #2 waiting, place 2, 1 ahead, eta 1s
        0s cat join                                            => #3 waiting, place 3, 2 ahead, eta 1s
        0s dan join                                            => #4 waiting, place 4, 3 ahead, eta 1s
        1s ann leave                                           => done
        1s ann join                                            => #1 left, place 1, 0 ahead (as before)
        1s org raise 2                                         => done
        1s ann join                                            => #5 waiting, place 5, 3 ahead, eta 1s
        1s ann join                                            => #5 waiting, place 5, 3 ahead, eta 1s (as before)
        1s ann show ticket                                     => #5 waiting, place 5, 3 ahead, eta 1s
        2s dan join                                            => #4 waiting, place 4, 1 ahead, eta 1s (as before)
        2s org restart                                         => restarted
        21s bob join                                           => #6 waiting, place 6, 2 ahead, eta 20s
        21s cat show ticket                                    => #3 called, place 3, 0 ahead, claim by 22s
        21s cat claim                                          => #3 shopping until 621s, place 3, 0 ahead
        21s cat hold A1 A2                                     => h1 of cat: A1 A2, 10000 until 321s
        21s cat order h1                                       => o1 pendingPayment until 621s: A1 A2, 10000
        21s cat pay o1 p1 ok 10000                             => o1 completed: A1 A2, 10000, captured 10000
        21s cat show ticket                                    => #3 done, place 3, 0 ahead
        21s cat join                                           => refused: the seat limit per buyer is 2, with 2 already held or bought
        21s org close                                          => done
        21s bob leave                                          => done
        21s bob join                                           => refused: the queue is closed
        21s org raise 1                                        => done
        21s org raise 8                                        => refused: level is out of bounds: 8 is not between 1 and 7
        21s org raise 2 0                                      => refused: history is out of bounds: 0 is no name
        21s org show line                                      => closed, 6 joined, 0 entrants, cursor 4, 1 active
    "#]]);
}

#[test]
fn departed_buyers_do_not_count_as_ahead() {
    check(expect![[r#"
        0s  org sale fifo rate=600 room=1 claim=600s session=600s => created 1
        0s  ann join                                              => #1 called, place 1, 0 ahead, claim by 600s
        1s  bob join                                              => #2 waiting, place 2, 1 ahead, eta 1s
        1s  cat join                                              => #3 waiting, place 3, 2 ahead, eta 1s
        1s  dan join                                              => #4 waiting, place 4, 3 ahead, eta 1s
        1s  eve join                                              => #5 waiting, place 5, 4 ahead, eta 1s
        1s  fay join                                              => #6 waiting, place 6, 5 ahead, eta 1s
        2s  bob leave                                             => done
        2s  cat leave                                             => done
        2s  eve leave                                             => done
        3s  dan show ticket                                       => #4 waiting, place 4, 1 ahead, eta 2s
        3s  fay show ticket                                       => #6 waiting, place 6, 2 ahead, eta 4s
        3s  fay claim                                             => refused: the ticket has not been called yet: 2 ahead in the queue
        4s  ann leave                                             => done
        5s  dan show ticket                                       => #4 called, place 4, 0 ahead, claim by 604s
        5s  fay show ticket                                       => #6 waiting, place 6, 1 ahead, eta 4s
        6s  fay restart                                           => restarted
        6s  fay show ticket                                       => #6 waiting, place 6, 1 ahead, eta 5s
    "#]]);
}

#[test]
fn closed_queue_can_be_reopened() {
    check(expect![[r#"
        0s  org sale fifo room=1 closes=10s => created 1
        0s  ann join                        => #1 called, place 1, 0 ahead, claim by 120s
        0s  bob join                        => #2 waiting, place 2, 1 ahead, eta 1s
        1s  ann claim                       => #1 shopping until 601s, place 1, 0 ahead
        2s  org close                       => done
        2s  org open                        => refused: the queue is closed
        3s  org raise 2                     => done
        3s  bob show ticket                 => #2 closed
        4s  org open                        => done
        4s  bob show ticket                 => #2 waiting, place 2, 1 ahead, eta 1s
        4s  org show due                    => due at 10s
        10s org show line                   => closed, 2 joined, 0 entrants, cursor 1, 1 active
        10s bob show ticket                 => #2 closed
        11s cat join                        => refused: the queue is closed
        11s org open                        => done
        11s org show line                   => open, 2 joined, 0 entrants, cursor 1, 1 active
        12s ann leave                       => done
        12s bob show ticket                 => #2 called, place 2, 0 ahead, claim by 132s
    "#]]);
}

#[test]
fn manually_opened_queue_can_return_to_its_schedule() {
    check(expect![[r#"
        0s org sale fifo opens=100s room=2 rate=60 => created 1
        1s org await                               => done
        5s org open                                => done
        6s ann join                                => #1 called, place 1, 0 ahead, claim by 126s
        6s bob join                                => #2 waiting, place 2, 1 ahead, eta 1s
        6s cat join                                => #3 waiting, place 3, 2 ahead, eta 2s
        6s ann claim                               => #1 shopping until 606s, place 1, 0 ahead
        6s ann hold A1                             => h1 of ann: A1, 5000 until 306s
        7s org await                               => done
        7s org await                               => done
        7s org show line                           => scheduled, 3 joined, 0 entrants, cursor 2, 0 active
        7s org show due                            => due at 100s
        7s org show calls                          => [2] a minute since 5s, 2 of late
        7s cat show ticket                         => #3 prequeue
        7s ann show h1                             => gone
        8s dan join                                => refused: the queue is scheduled
        8s bob claim                               => refused: the queue is scheduled
        8s ann hold A1                             => refused: the queue is scheduled
        8s bob leave                               => done
        9s org show line                           => scheduled, 3 joined, 0 entrants, cursor 2, 0 active
        100s org show line                         => open, 3 joined, 3 entrants, cursor 2, 1 active
        100s ann show ticket                       => #1 called, place 1, 0 ahead, claim by 220s
        100s cat show ticket                       => #3 waiting, place 3, 1 ahead, eta 1s
        100s org show calls                        => [1] a minute since 100s, 1 of late
        100s org await                             => refused: the queue is open
        101s org show events                       => showtimes.created queue.opened queue.joined queue.admitted queue.joined queue.joined queue.claimed inventory.hold.created queue.admitted inventory.hold.released queue.calls.undone queue.scheduled queue.left queue.opened queue.recalled queue.admitted
    "#]]);
}

#[test]
fn draw_is_final() {
    check(expect![[r#"
        0s org sale draw opens=never                  => created 1
        1s ann join                                   => #1 prequeue
        5s org open                                   => done
        6s org await                                  => refused: the queue is open
        7s org sale passthrough opens=100s showtime=2 => created 2
        7s org open showtime=2                        => done
        7s ann hold A1 showtime=2                     => h1 of ann: A1, 5000 until 307s
        8s org await showtime=2                       => done
        8s ann hold A2 showtime=2                     => refused: the queue is scheduled
        8s ann order h1                               => o1 pendingPayment until 608s: A1, 5000
        9s org show due                               => due at 100s
    "#]]);
}
