//! Creating, extending, releasing and expiring holds.

use super::check;
use expect_test::expect;

#[test]
fn expired_hold_returns_the_seat() {
    check(expect![[r#"
        0s org sale passthrough hold=120s total=120s => created 1
        2s ann hold A1 A2                            => h1 of ann: A1 A2, 10000 until 122s
        3s bob hold A1                               => refused: A1 not available
        122s bob hold A1                             => h2 of bob: A1, 5000 until 242s
        122s bob show seats                          => A h....... B ........ floor 0 held 0 sold of 10
        122s bob show h1                             => gone
        122s bob show events                         => showtimes.created queue.opened inventory.hold.created inventory.hold.expired inventory.hold.created
    "#]]);
}

#[test]
fn hold_without_a_ticket_number_uses_the_latest_ticket() {
    check(expect![[r#"
        0s org sale fifo rate=6000 room=1 => created 1
        0s ann holdlatest A1              => refused: the ticket has not been admitted
        0s ann join                       => #1 called, place 1, 0 ahead, claim by 120s
        0s bob join                       => #2 waiting, place 2, 1 ahead, eta 1s
        1s ann holdlatest A1              => refused: the ticket has not been admitted
        1s ann claim                      => #1 shopping until 601s, place 1, 0 ahead
        1s bob holdlatest A1              => refused: the ticket has not been admitted
        1s ann holdlatest A1              => h1 of ann: A1, 5000 until 301s
        2s ann leave                      => done
        2s ann holdlatest A2              => refused: the ticket has not been admitted
    "#]]);
}

#[test]
fn refusal_lists_exactly_the_unavailable_seats() {
    check(expect![[r#"
        0s org sale passthrough    => created 1
        0s ann hold A2 A4          => h1 of ann: A2 A4, 10000 until 300s
        1s bob hold A5 A4 A3 A2 A2 => refused: A2 A4 not available
        1s bob hold A3 A5 A3       => h2 of bob: A3 A5, 10000 until 301s
        1s bob show seats          => A .hhhh... B ........ floor 0 held 0 sold of 10
        1s bob show counts         => front 4/4/0/0, back 8/0/0/0, floor 10/0/0/0
    "#]]);
}

#[test]
fn holds_are_extended_up_to_their_maximum_lifetime() {
    check(expect![[r#"
        0s org sale passthrough hold=100s total=150s => created 1
        0s ann hold A1                               => h1 of ann: A1, 5000 until 100s
        10s ann extend h1                            => h1 of ann: A1, 5000 until 110s
        10s ann extend h1                            => h1 of ann: A1, 5000 until 110s
        60s ann extend h1                            => h1 of ann: A1, 5000 until 150s
        61s ann extend h1                            => refused: the hold cannot be extended any further
        61s bob extend h1                            => refused: there is no such hold
        149s ann show h1                             => h1 of ann: A1, 5000 until 150s
        150s ann extend h1                           => refused: the hold is no longer active
        150s ann extend h2                           => refused: there is no such hold
        150s ann show events                         => showtimes.created queue.opened inventory.hold.created inventory.hold.extended inventory.hold.extended inventory.hold.expired
    "#]]);
}

/// A buyer who needs more time extends the hold just before it expires. The buyer's queue session ends much earlier.
#[test]
fn lifetime_of_eleven_ttls_allows_ten_extensions() {
    check(expect![[r#"
        0s org sale fifo session=30s hold=20s total=220s room=2 rate=6000 => created 1
        0s ann join                                                       => #1 called, place 1, 0 ahead, claim by 120s
        1s ann claim                                                      => #1 shopping until 31s, place 1, 0 ahead
        2s ann hold A1                                                    => h1 of ann: A1, 5000 until 22s
        21s ann extend h1                                                 => h1 of ann: A1, 5000 until 41s
        40s ann extend h1                                                 => h1 of ann: A1, 5000 until 60s
        59s ann extend h1                                                 => h1 of ann: A1, 5000 until 79s
        78s ann extend h1                                                 => h1 of ann: A1, 5000 until 98s
        97s ann extend h1                                                 => h1 of ann: A1, 5000 until 117s
        116s ann extend h1                                                => h1 of ann: A1, 5000 until 136s
        135s ann extend h1                                                => h1 of ann: A1, 5000 until 155s
        154s ann extend h1                                                => h1 of ann: A1, 5000 until 174s
        173s ann extend h1                                                => h1 of ann: A1, 5000 until 193s
        192s ann extend h1                                                => h1 of ann: A1, 5000 until 212s
        211s ann extend h1                                                => h1 of ann: A1, 5000 until 222s
        221s ann extend h1                                                => refused: the hold cannot be extended any further
        221s ann order h1                                                 => o1 pendingPayment until 821s: A1, 5000
    "#]]);
}

#[test]
fn a_released_hold_is_gone() {
    check(expect![[r#"
        0s org sale passthrough => created 1
        0s ann hold A1          => h1 of ann: A1, 5000 until 300s
        1s bob release h1       => refused: there is no such hold
        1s ann release h1       => done
        1s ann release h1       => refused: the hold is no longer active
        1s ann release h2       => refused: there is no such hold
        1s bob hold A1          => h2 of bob: A1, 5000 until 301s
    "#]]);
}

#[test]
fn standing_places_are_counted() {
    check(expect![[r#"
        0s org sale passthrough => created 1
        0s ann hold floor x6    => h1 of ann: floor x6, 6000 until 300s
        0s bob hold floor x5    => refused: the area has 4 places left
        0s bob hold floor x4    => h2 of bob: floor x4, 4000 until 300s
        0s cat hold floor x1    => refused: the area has 0 places left
        1s ann release h1       => done
        1s cat hold floor x1    => h3 of cat: floor x1, 1000 until 301s
        1s cat show seats       => A ........ B ........ floor 5 held 0 sold of 10
        1s cat show counts      => front 8/0/0/0, back 8/0/0/0, floor 5/5/0/0
    "#]]);
}

#[test]
fn seat_limits_apply_per_hold_and_per_buyer() {
    check(expect![[r#"
        0s org sale passthrough perhold=3 perbuyer=4 => created 1
        0s ann hold A1 A2 A3 A4                      => refused: the seat limit per hold is 3
        0s ann hold A1 A2 A3                         => h1 of ann: A1 A2 A3, 15000 until 300s
        0s ann hold B1 B2                            => refused: the seat limit per buyer is 4, with 3 already held or bought
        0s ann hold B1                               => h2 of ann: B1, 3000 until 300s
        1s ann order h1                              => o1 pendingPayment until 601s: A1 A2 A3, 15000
        1s ann pay o1 p1 ok 15000                    => o1 completed: A1 A2 A3, 15000, captured 15000
        1s ann release h2                            => done
        1s ann hold B1 B2                            => refused: the seat limit per buyer is 4, with 3 already held or bought
        1s ann hold floor x1                         => h3 of ann: floor x1, 1000 until 301s
    "#]]);
}

#[test]
fn seat_unblocked_while_held_stays_unblocked() {
    check(expect![[r#"
        0s org sale passthrough         => created 1
        0s org block A1 A2 A3 via=press => done
        0s ann hold A1 A2 via=press     => h1 of ann: A1 A2, 10000 until 300s
        1s org unblock A1 A3            => unblocked camera for press: A1 A3
        1s org show seats               => A hh...... B ........ floor 0 held 0 sold of 10
        1s org show events              => showtimes.created queue.opened inventory.seats.blocked inventory.hold.created inventory.seats.released
        2s org unblock A1 A3            => unblocked 
        2s org unblock A4               => unblocked 
        2s org show events              => 
        2s org restart                  => restarted
        3s ann release h1               => done
        3s org show seats               => A .#...... B ........ floor 0 held 0 sold of 10
        3s org show events              => inventory.hold.released inventory.seats.blocked
        4s bob hold A1                  => h2 of bob: A1, 5000 until 304s
    "#]]);
}

#[test]
fn blocked_seats_are_available_only_to_their_channel() {
    check(expect![[r#"
        0s org sale passthrough      => created 1
        0s org block A1 A2 via=press => done
        0s org block A3              => done
        0s ann hold A1               => refused: A1 not available
        0s ann hold A1 via=fans      => refused: A1 not available
        0s ann hold A1 A3 via=press  => refused: A3 not available
        0s ann hold A1 A4 via=press  => h1 of ann: A1 A4, 10000 until 300s
        0s org block A4 A5           => refused: A4 not available
        0s org show seats            => A h##h.... B ........ floor 0 held 0 sold of 10
        1s ann release h1            => done
        1s org show seats            => A ###..... B ........ floor 0 held 0 sold of 10
        1s ann hold A1 via=press     => h2 of ann: A1, 5000 until 301s
        1s ann order h2              => o1 pendingPayment until 601s: A1, 5000
        1s ann pay o1 p1 ok 5000     => o1 completed: A1, 5000, captured 5000
        1s org show seats            => A S##..... B ........ floor 0 held 0 sold of 10
        1s org unblock A1 A2 A3 A4   => unblocked camera for press: A2, camera: A3
        1s org unblock A1 A2 A3 A4   => unblocked 
        1s org show counts           => front 7/0/1/0, back 8/0/0/0, floor 10/0/0/0
        1s org show events           => showtimes.created queue.opened inventory.seats.blocked inventory.seats.blocked inventory.hold.created inventory.hold.released inventory.seats.blocked inventory.hold.created orders.created payments.succeeded inventory.seats.purchased orders.completed inventory.seats.released
    "#]]);
}

#[test]
fn hold_change_is_atomic() {
    check(expect![[r#"
        0s org sale passthrough perhold=4 perbuyer=6  => created 1
        0s ann hold A1 A2                             => h1 of ann: A1 A2, 10000 until 300s
        0s bob hold A4                                => h2 of bob: A4, 5000 until 300s
        1s ann change h1 add A3 remove A1             => h1 of ann: A2 A3, 10000 until 300s
        1s ann change h1 add A4 B1 remove A2          => refused: A4 not available
        1s ann show h1                                => h1 of ann: A2 A3, 10000 until 300s
        1s ann change h1 remove A3                    => h1 of ann: A2, 5000 until 300s
        1s ann change h1 remove A3                    => refused: there is no seat number 2
        1s ann change h1 remove A2                    => refused: remove is out of bounds: nothing would be left: release the hold instead
        1s ann change h1 add floor x2                 => h1 of ann: A2 floor x2, 7000 until 300s
        1s ann change h1 add B1                       => h1 of ann: A2 B1 floor x2, 10000 until 300s
        1s ann change h1 add floor x1 remove B1       => h1 of ann: A2 floor x3, 8000 until 300s
        1s ann change h1 remove floor x4              => refused: remove.quantity is out of bounds: the hold has 3
        1s ann change h1 remove floor x3              => h1 of ann: A2, 5000 until 300s
        1s ann change h1 remove floor x1              => refused: there is no area number 0
        1s ann hold B5 B6 B7                          => h3 of ann: B5 B6 B7, 9000 until 301s
        1s ann change h1 add B1 B2                    => h1 of ann: A2 B1 B2, 11000 until 300s
        1s ann change h1 add B2 remove B2             => refused: remove is out of bounds: the same is to be added
        1s ann change h1 add floor x1 remove floor x1 => refused: remove is out of bounds: the same is to be added
        1s ann change h1 remove best 1                => refused: remove.best is out of bounds: say which seats are to be given back
        1s ann change h1                              => refused: add is out of bounds: nothing is to be added, and nothing removed
        1s bob change h1 add B1                       => refused: there is no such hold
        1s bob change h9 add B1                       => refused: there is no such hold
        1s ann show seats                             => A .h.h.... B hh..hhh. floor 0 held 0 sold of 10
        1s ann show counts                            => front 6/2/0/0, back 3/5/0/0, floor 10/0/0/0
        1s ann show events                            => showtimes.created queue.opened inventory.hold.created inventory.hold.created inventory.hold.changed inventory.hold.changed inventory.hold.changed inventory.hold.changed inventory.hold.changed inventory.hold.changed inventory.hold.created inventory.hold.changed
        1s ann order h1                               => o1 pendingPayment until 601s: A2 B1 B2, 11000
        1s ann change h1 remove B1                    => refused: the hold has an order already
        1s ann pay o1 p1 ok 11000                     => o1 completed: A2 B1 B2, 11000, captured 11000
        1s ann change h1 add B1                       => refused: the hold is no longer active
        1s ann restart                                => restarted
        1s ann show seats                             => A .S.h.... B SS..hhh. floor 0 held 0 sold of 10
    "#]]);
}

#[test]
fn hold_change_keeps_the_expiry_and_adding_needs_an_open_sale() {
    check(expect![[r#"
        0s org sale fifo session=20s hold=100s total=300s room=2 rate=6000 perhold=4 => created 1
        0s ann join                                                                  => #1 called, place 1, 0 ahead, claim by 120s
        1s ann claim                                                                 => #1 shopping until 21s, place 1, 0 ahead
        2s ann hold A1 A2                                                            => h1 of ann: A1 A2, 10000 until 102s
        3s ann change h1 add A3 key=a                                                => h1 of ann: A1 A2 A3, 15000 until 102s
        4s ann change h1 add A3 key=a                                                => h1 of ann: A1 A2 A3, 15000 until 102s (replayed)
        5s ann change h1 add A4 key=a                                                => refused: the request id was already used with a different body
        5s org update perhold=1                                                      => updated
        6s ann change h1 add B1                                                      => refused: the seat limit per hold is 1
        6s ann change h1 remove A3                                                   => h1 of ann: A1 A2, 10000 until 102s
        6s org update perhold=4                                                      => updated
        61s ann change h1 add A3                                                     => refused: the ticket has not been admitted
        61s ann change h1 remove A2                                                  => h1 of ann: A1, 5000 until 102s
        62s org close                                                                => done
        62s ann change h1 add A3                                                     => refused: the queue is closed
        101s ann show h1                                                             => h1 of ann: A1, 5000 until 102s
        102s ann change h1 add A3                                                    => refused: the hold is no longer active
    "#]]);
}

#[test]
fn hold_change_cannot_orphan_a_seat() {
    check(expect![[r#"
        0s org sale passthrough orphans=refused perhold=8 perbuyer=16 => created 1
        0s ann hold A1 A2 A3 A4                                       => h1 of ann: A1 A2 A3 A4, 20000 until 300s
        1s ann change h1 remove A2                                    => refused: would leave A2 alone
        1s ann change h1 remove A3 A2                                 => h1 of ann: A1 A4, 10000 until 300s
        1s ann change h1 add B2                                       => refused: would leave B1 alone
        1s ann change h1 add B1                                       => h1 of ann: A1 A4 B1, 13000 until 300s
        1s ann change h1 add B3 remove A1                             => refused: would leave B2 alone
        2s org block A5 A6 A7 A8 B4 B5 B6 B7 B8                       => done
        2s ann show seats                                             => A h..h#### B h..##### floor 0 held 0 sold of 10
        3s ann change h1 remove B1                                    => h1 of ann: A1 A4, 10000 until 300s
        3s ann change h1 remove A4                                    => h1 of ann: A1, 5000 until 300s
    "#]]);
}

/// The sale allowed orphan seats when the hold was created.
#[test]
fn existing_orphan_does_not_prevent_a_hold_change() {
    check(expect![[r#"
        0s org sale passthrough perhold=8 => created 1
        0s ann hold A1 A3                 => h1 of ann: A1 A3, 10000 until 300s
        0s org update orphans=refused     => updated
        1s ann change h1 add B1           => h1 of ann: A1 A3 B1, 13000 until 300s
        1s ann change h1 add A6           => refused: would leave A5 alone
        1s ann change h1 remove B1        => h1 of ann: A1 A3, 10000 until 300s
        1s ann change h1 remove A1        => h1 of ann: A3, 5000 until 300s
    "#]]);
}

/// Removed places count as free in the best-available search. If the search fails, the hold is unchanged.
#[test]
fn best_seats_may_include_those_removed_from_the_hold() {
    check(expect![[r#"
        0s org sale passthrough perhold=8 perbuyer=16           => created 1
        0s org block B1 B2 B3 B4 B5 B6 B7 B8                    => done
        0s ann hold best 2                                      => h1 of ann: A3 A4, 10000 until 300s
        1s ann change h1 add best 4 together remove A3 A4       => h1 of ann: A1 A2 A3 A4, 20000 until 300s
        1s ann show last                                        => SeatsBlocked { seats: [SeatId(8), SeatId(9), SeatId(10), SeatId(11), SeatId(12), SeatId(13), SeatId(14), SeatId(15)], reason: "camera" }, SeatsHeld { hold: HoldId(1970324836974593), user: UserId(6385262), places: Places { seats: [SeatId(2), SeatId(3)], areas: [] }, expires_at: Timestamp(300000) }, HoldChanged { hold: HoldId(1970324836974593), user: UserId(6385262), added: Places { seats: [SeatId(0), SeatId(1)], areas: [] }, removed: Places { seats: [], areas: [] } }
        2s ann change h1 add best 5 together remove A1 A2 A3 A4 => refused: no free seats match the request
        2s ann show h1                                          => h1 of ann: A1 A2 A3 A4, 20000 until 300s
        3s ann change h1 add best 2 remove A1 A2                => h1 of ann: A3 A4 A5 A6, 20000 until 300s
        3s ann show seats                                       => A ..hhhh.. B ######## floor 0 held 0 sold of 10
    "#]]);
}

#[test]
fn hold_change_uses_the_original_channel() {
    check(expect![[r#"
        0s org sale passthrough         => created 1
        0s org block A1 A2 A3 via=press => done
        1s ann hold A1 via=press        => h1 of ann: A1, 5000 until 301s
        1s ann change h1 add A2         => h1 of ann: A1 A2, 10000 until 301s
        1s ann change h1 remove A1      => h1 of ann: A2, 5000 until 301s
        1s bob hold B1                  => h2 of bob: B1, 3000 until 301s
        1s bob change h2 add A3         => refused: A3 not available
        1s ann show seats               => A #h#..... B h....... floor 0 held 0 sold of 10
        1s ann show events              => showtimes.created queue.opened inventory.seats.blocked inventory.hold.created inventory.hold.changed inventory.hold.changed inventory.seats.blocked inventory.hold.created
    "#]]);
}

/// The group only stores the hours. The gateway applies them when buyers pick seats by hand.
#[test]
fn accessible_hours_are_stored() {
    check(expect![[r#"
        0s org sale passthrough => created 1
        0s org accessible 24    => done
        0s ann hold A1          => h1 of ann: A1, 5000 until 300s
        0s org accessible null  => done
        0s org accessible 8761  => refused: accessibleOpensHours is out of bounds: 8761 is not between 0 and 8760
    "#]]);
}

#[test]
fn channel_code_bypasses_the_queue_while_no_public_seat_is_free() {
    check(expect![[r#"
        0s org sale fifo                                    => created 1
        0s org block A1 A2 A3 via=press                     => done
        0s org block A4 A5 A6 A7 A8 B1 B2 B3 B4 B5 B6 B7 B8 => done
        1s ann hold A1 via=press                            => refused: the ticket has not been admitted
        1s org size capacity=10 kept=10                     => done
        1s bob hold A1                                      => refused: the ticket has not been admitted
        1s ann hold A1 via=press                            => h1 of ann: A1, 5000 until 301s
        1s org unblock B8                                   => unblocked camera: B8
        1s eve hold A2 via=press                            => refused: the ticket has not been admitted
        1s org block B8                                     => done
        2s org pause                                        => done
        2s eve hold A2 via=press                            => refused: the ticket has not been admitted
    "#]]);
}
