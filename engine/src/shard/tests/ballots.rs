//! Ballots: rounds whose turns last long, and wait for their invitations.

use super::*;
use expect_test::expect;

/// Five people have entered a ballot with turns of 100 s, which is drawn at 10 s. Two invitations may be unsent. The line
/// `entries` lists the entries by place, `open N` leaves N seats of the only date on sale, and `restore` pauses the sale.
#[track_caller]
fn check(expect: Expect) {
    let mut world = World::with_bounds(Bounds::SMALL);
    commands::script(
        &mut world,
        "0s org tour create draw opens=10s ballot=100s limit=2; 0s org sale fifo on=date1; \
         0s org tour join on=date1; 1s repeat 5 u{} people qualify mail=u{}@example.org on=round1",
    );
    let round = parse_showtime("round1");
    world.seen = world.shard.last_sequence();
    crate::testing::transcript::check(expect, |line| match line.split_once(' ').unwrap_or((line, "")) {
        ("entries", _) => {
            let entry = |place| match world.shard.query(&ShardQuery::TicketAt { showtime: round, place }) {
                ShardAnswer::Ticket(Some(it)) => {
                    let until = it.claim_by.or(it.session_expires_at).map(|at| format!(" to {}", time(at)));
                    format!("{} {}{}", user_name(it.user), it.state, until.unwrap_or_default())
                }
                _ => "undrawn".to_owned(),
            };
            list((1..=5).map(entry), ", ")
        }
        ("open", count) => {
            let showtime = parse_showtime("date1");
            let map = world.shard.showtimes[&showtime].seat_map.clone();
            let seats = (count.parse().unwrap()..map.seat_count() as u32).map(SeatId).collect();
            let mut changes = vec![ShowtimeChange::Block(BlockView { reason: "Stage".into(), channel: None, seats })];
            let closed = |(area, it): (u16, &Area)| {
                ShowtimeChange::AreaSize(AreaId(area), AreaSize { capacity: it.capacity, kept_back: it.capacity })
            };
            changes.extend((0..).zip(&map.areas).map(closed));
            let command = ShardCommand::ApplyChanges(ApplyChanges::new(showtime, ApplyChanges::NO_JOB, changes));
            let reply = world.shard.apply_one(&Envelope { request: None, command });
            format!("{:?}", reply.result.unwrap())
        }
        ("restore", _) => {
            world.shard.mark_restored(Timestamp(1_000), true);
            "paused".to_owned()
        }
        _ => world.run(line),
    });
}

#[test]
fn turn_waits_for_its_invitation_and_then_has_half_its_time() {
    check(expect![[r#"
        10s org tick                 => done
        entries                      => u1 called to 110s, u5 called to 110s, u4 waiting, u2 waiting, u3 waiting
        110s org tick                => done
        entries                      => u1 called to 210s, u5 called to 210s, u4 waiting, u2 waiting, u3 waiting
        170s org tour stop on=round1 => done
        entries                      => u1 called to 270s, u5 called to 270s, u4 called to 270s, u2 called to 270s, u3 waiting
        270s org tick                => done
        entries                      => u1 expired, u5 expired, u4 called to 370s, u2 called to 370s, u3 waiting
    "#]]);
}

#[test]
fn each_winner_has_seats_and_a_missed_turn_is_final() {
    check(expect![[r#"
        open 3                                                 => ChangesApplied { refused: [] }
        10s org tick                                           => done
        11s org tour stop on=round1                            => done
        12s org tick                                           => done
        entries                                                => u1 called to 110s, u5 waiting, u4 waiting, u2 waiting, u3 waiting
        110s org tick                                          => done
        entries                                                => u1 expired, u5 called to 210s, u4 waiting, u2 waiting, u3 waiting
        111s repeat 5 u{} join on=round1                       => #5 called, place 2, 0 ahead, claim by 210s (as before)
        111s eve people qualify mail=eve@example.org on=round1 => refused: the ballot has been drawn, and takes no more entries
        entries                                                => u1 expired, u5 called to 210s, u4 waiting, u2 waiting, u3 waiting
    "#]]);
}

#[test]
fn last_seat_is_offered_although_the_limit_is_higher() {
    check(expect![[r#"
        open 1       => ChangesApplied { refused: [] }
        10s org tick => done
        entries      => u1 called to 110s, u5 waiting, u4 waiting, u2 waiting, u3 waiting
    "#]]);
}

#[test]
fn ended_ballot_tells_its_entrants_and_keeps_live_turns() {
    check(expect![[r#"
        10s org tick            => done
        20s org close on=round1 => done
        20s org show news       => ballot over for #1 to #3, ballot over for #4 to #5
        entries                 => u1 called to 110s, u5 called to 110s, u4 closed, u2 closed, u3 closed
        21s org open on=round1  => refused: the queue is closed
    "#]]);
}

#[test]
fn restore_restarts_live_turns() {
    check(expect![[r#"
        10s org tick                => done
        11s org tour stop on=round1 => done
        restore                     => paused
        110s org tick               => done
        150s org resume on=round1   => done
        entries                     => u1 called to 250s, u5 called to 250s, u4 called to 250s, u2 called to 250s, u3 waiting
    "#]]);
}

#[test]
fn ballot_keeps_its_limit_its_draw_and_its_audience() {
    check(expect![[r#"
        2s org tour limit                     => refused: maxSeatsPerBuyer is out of bounds: a ballot needs a ticket limit
        2s org update method=fifo on=round1   => refused: method is out of bounds: a ballot is a draw
        2s org people gate anybody on=round1  => refused: admits is out of bounds: a ballot needs a confirmed email address, to which it sends the invitation
        2s org tour round fifo ballot=100s    => refused: method is out of bounds: a ballot is a draw
        2s org tour round draw ballot=700000s => refused: turnSeconds is out of bounds: must be 1 second to 7 days
    "#]]);
}
