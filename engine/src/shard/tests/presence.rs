//! Presence: idle buyers, missed calls, and admission while no seat is free.

use super::*;
use expect_test::expect;

/// Gus is called but never appears; Ann claims and goes idle; Bob goes idle while holding a seat.
#[test]
fn idle_buyer_stops_counting_against_capacity() {
    check(expect![[r#"
        0s  org sale fifo rate=6000 room=3 session=600s claim=300s => created 1
        0s  ann join                                               => #1 called, place 1, 0 ahead, claim by 300s
        1s  bob join                                               => #2 called, place 2, 0 ahead, claim by 301s
        1s  gus join                                               => #3 waiting, place 3, 1 ahead, eta 1s
        1s  dan join                                               => #4 waiting, place 4, 2 ahead, eta 1s
        1s  eve join                                               => #5 waiting, place 5, 3 ahead, eta 1s
        1s  ann claim                                              => #1 shopping until 601s, place 1, 0 ahead
        1s  bob claim                                              => #2 shopping until 601s, place 2, 0 ahead
        2s  bob hold A1                                            => h1 of bob: A1, 5000 until 302s
        5s  gw hear 1 2                                            => done
        20s gw hear                                                => done
        35s gw hear                                                => done
        50s gw hear                                                => done
        60s gw hear                                                => done
        60s dan show ticket                                        => #4 waiting, place 4, 1 ahead, eta 59s
        65s gw hear                                                => done
        65s org restart                                            => restarted
        65s dan show ticket                                        => #4 called, place 4, 0 ahead, claim by 365s
        65s org show line                                          => open, 5 joined, 0 entrants, cursor 5, 3 active
        66s eve show ticket                                        => #5 called, place 5, 0 ahead, claim by 365s
        67s ann hold A2                                            => h2 of ann: A2, 5000 until 367s
        67s org show line                                          => open, 5 joined, 0 entrants, cursor 5, 4 active
        68s gw hear 3 3 99 0                                       => done
        68s org show line                                          => open, 5 joined, 0 entrants, cursor 5, 5 active
        70s gus claim                                              => #3 shopping until 670s, place 3, 0 ahead
        70s dan claim                                              => #4 shopping until 670s, place 4, 0 ahead
        70s org show due                                           => due at 300s
    "#]]);
}

#[test]
fn no_buyer_is_marked_idle_without_presence_reports() {
    check(expect![[r#"
        0s   org sale fifo rate=6000 room=1 session=900s claim=300s => created 1
        0s   ann join                                               => #1 called, place 1, 0 ahead, claim by 300s
        0s   bob join                                               => #2 waiting, place 2, 1 ahead, eta 1s
        1s   ann claim                                              => #1 shopping until 901s, place 1, 0 ahead
        2s   gw hear 1                                              => done
        200s gw hear                                                => done
        230s gw hear                                                => done
        259s gw hear                                                => done
        259s org show line                                          => open, 2 joined, 0 entrants, cursor 1, 1 active
        260s gw hear                                                => done
        260s org show line                                          => open, 2 joined, 0 entrants, cursor 2, 1 active
        260s bob show ticket                                        => #2 called, place 2, 0 ahead, claim by 560s
        260s gw hear 1                                              => done
        260s org show line                                          => open, 2 joined, 0 entrants, cursor 2, 2 active
        260s org show events                                        => showtimes.created queue.opened queue.joined queue.admitted queue.joined queue.claimed queue.admitted
    "#]]);
}

#[test]
fn missed_call_keeps_the_queue_position() {
    check(expect![[r#"
        0s  org sale fifo rate=6000 room=1 claim=20s session=60s => created 1
        0s  ann join                                             => #1 called, place 1, 0 ahead, claim by 20s
        0s  bob join                                             => #2 waiting, place 2, 1 ahead, eta 1s
        0s  cat join                                             => #3 waiting, place 3, 2 ahead, eta 1s
        0s  dan join                                             => #4 waiting, place 4, 3 ahead, eta 1s
        20s ann show ticket                                      => #1 expired, place 1, 0 ahead
        21s ann join                                             => #1 waiting, place 1, 1 ahead, eta 21s (as before)
        21s ann join                                             => #1 waiting, place 1, 1 ahead, eta 21s (as before)
        21s ann claim                                            => refused: the ticket has not been called yet: 1 ahead in the queue
        22s cat show ticket                                      => #3 waiting, place 3, 2 ahead, eta 44s
        22s dan show ticket                                      => #4 waiting, place 4, 3 ahead, eta 66s
        22s org restart                                          => restarted
        23s bob claim                                            => #2 shopping until 83s, place 2, 0 ahead
        24s bob leave                                            => done
        24s ann show ticket                                      => #1 called, place 1, 0 ahead, claim by 44s
        24s cat show ticket                                      => #3 waiting, place 3, 1 ahead, eta 12s
        44s ann show ticket                                      => #1 expired, place 1, 0 ahead
        45s ann join                                             => #1 waiting, place 1, 1 ahead, eta 15s (as before)
        45s ann leave                                            => done
        45s ann join                                             => #5 waiting, place 5, 2 ahead, eta 30s
        46s cat claim                                            => #3 shopping until 106s, place 3, 0 ahead
        46s cat hold A1                                          => h1 of cat: A1, 5000 until 346s
        46s cat order h1                                         => o1 pendingPayment until 646s: A1, 5000
        46s cat pay o1 p1 ok 5000                                => o1 completed: A1, 5000, captured 5000
        46s dan show ticket                                      => #4 called, place 4, 0 ahead, claim by 66s
        66s dan join                                             => #4 waiting, place 4, 1 ahead, eta 1s (as before)
        66s dan claim                                            => refused: the ticket has not been called yet: 1 ahead in the queue
        66s dan show ticket                                      => #4 waiting, place 4, 1 ahead, eta 1s
        66s org show events                                      => showtimes.created queue.opened queue.joined queue.admitted queue.joined queue.joined queue.joined queue.unclaimed queue.admitted queue.returned queue.claimed queue.left queue.recalled queue.unclaimed queue.admitted queue.returned queue.left queue.joined queue.claimed inventory.hold.created orders.created payments.succeeded inventory.seats.purchased orders.completed queue.done queue.admitted queue.unclaimed queue.admitted queue.returned
    "#]]);
}

#[test]
fn admission_pauses_while_no_seat_is_free() {
    check(expect![[r#"
        0s org sale fifo rate=6000 room=50 perhold=20 perbuyer=20 => created 1
        0s org block A1 A2 A3 A4 A5 A6 A7 A8 B1 B2 B3 B4 B5 B6    => done
        0s org block B7 via=press                                 => done
        0s ann join                                               => #1 called, place 1, 0 ahead, claim by 120s
        0s ann claim                                              => #1 shopping until 600s, place 1, 0 ahead
        0s ann hold floor x10                                     => h1 of ann: floor x10, 10000 until 300s
        1s bob join                                               => #2 called, place 2, 0 ahead, claim by 121s
        1s cat join                                               => #3 waiting, place 3, 1 ahead, eta 1s
        1s dan join                                               => #4 waiting, place 4, 2 ahead, eta 1s
        1s cat show ticket                                        => #3 waiting, place 3, 1 ahead, eta 1s
        1s bob claim                                              => #2 shopping until 601s, place 2, 0 ahead
        1s bob hold B8                                            => h2 of bob: B8, 3000 until 301s
        2s cat show ticket                                        => #3 waiting, place 3, 1 ahead
        2s bob release h2                                         => done
        2s cat show ticket                                        => #3 waiting, place 3, 1 ahead, eta 1s
        2s bob leave                                              => done
        2s cat show ticket                                        => #3 called, place 3, 0 ahead, claim by 122s
        3s ann release h1                                         => done
        3s dan show ticket                                        => #4 called, place 4, 0 ahead, claim by 123s
        3s org show line                                          => open, 4 joined, 0 entrants, cursor 4, 3 active
    "#]]);
}

/// In a members' sale every seat needs a code, so those seats count as available to the queue.
#[test]
fn code_only_sale_still_calls_buyers() {
    let mut world = World::new();
    let mut venue = (*small_venue()).clone();
    venue.areas.clear();
    venue.categories.pop();
    let created = CreateShowtime {
        showtime: showtime_id(),
        organisation: OrganisationId(1),
        seat_map: Arc::new(venue),
        prices: vec![eur(5_000), eur(3_000)],
        sale: Sale { opens_at: Some(Timestamp(5_000)), ..Sale::default() },
        draw_secret: [9; 32],
    };
    assert_eq!(world.apply(0, None, ShardCommand::CreateShowtime(created)), "created 1");
    let mut answers = |lines: &[&str]| lines.iter().map(|line| world.run(line)).last().unwrap();
    let seats = "A1 A2 A3 A4 A5 A6 A7 A8 B1 B2 B3 B4 B5 B6 B7";
    answers(&[&format!("1s org block {seats} via=club"), "1s org block B8", "5s ann join"]);
    assert!(answers(&["5s ann show ticket"]).starts_with("#1 called"));
    // Once a seat is on public sale, code-only seats no longer count as available to the queue.
    answers(&["6s org unblock A1", "6s ann claim", "6s ann hold A1", "6s bob join"]);
    assert!(answers(&["7s bob show ticket"]).starts_with("#2 waiting"));
}
