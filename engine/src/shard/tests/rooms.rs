//! The runs of rooms: admission without seats, idle timeouts and the purge. Rehearsals share that purge.

use super::commands::script;
use super::*;
use expect_test::expect;

#[test]
fn run_admits_visitors_and_stores_nothing_else() {
    check(expect![[r#"
        0s org run idle=59s        => refused: idleSeconds is out of bounds: must be 60 to 3600
        0s org run purge=0s        => refused: closesAt is out of bounds: the run has ended
        0s org run                 => done
        0s ann join                => #1 called, place 1, 0 ahead, claim by 120s
        1s bob join                => #2 waiting, place 2, 1 ahead, eta 1s
        1s ann claim               => #1 shopping until 601s, place 1, 0 ahead
        1s ann hold floor x1       => refused: the sale is not admitting buyers
        1s bob contact phone=1     => refused: there is no such showtime
        1s org people gate invited => refused: there is no such showtime
        2s ann leave               => done
        2s bob show ticket         => #2 called, place 2, 0 ahead, claim by 122s
    "#]]);
}

#[test]
fn visitor_counts_until_the_idle_timeout_if_there_is_one() {
    let active_after = |run: &str, seconds: u64| {
        let mut world = World::new();
        script(&mut world, &format!("0s org {run}; 0s ann join; 0s ann claim"));
        (0..=seconds).step_by(15).for_each(|at| script(&mut world, &format!("{at}s gw hear")));
        world.shard.showtimes[&showtime_id()].queue.present()
    };
    assert_eq!(active_after("run idle=120s", 105), 1);
    assert_eq!(active_after("run idle=120s", 120), 0);
    assert_eq!(active_after("run", 585), 1);
    assert_eq!(active_after("run", 600), 0, "the session has ended");
}

#[test]
fn only_runs_are_purged_and_their_ids_can_be_used_again() {
    check(expect![[r#"
        0s org sale fifo showtime=2 => created 2
        0s org purge showtime=2     => refused: the resource is still in use
        0s org run showtime=2       => refused: the resource already exists with different content
        0s org run purge=50s        => done
        0s ann join                 => #1 called, place 1, 0 ahead, claim by 120s
        1s ann claim                => #1 shopping until 601s, place 1, 0 ahead
        2s org purge                => done
        2s org purge                => refused: there is no such showtime
        2s org show due             => nothing due
        3s org run purge=10s        => done
        3s org run purge=20s        => done
        3s bob join                 => #1 called, place 1, 0 ahead, claim by 123s
        19s org show line           => open, 1 joined, 0 entrants, cursor 1, 1 active
        20s org show line           => nothing
        20s org show due            => nothing due
    "#]]);
}

#[test]
fn purge_returns_the_rows_to_their_earlier_count_in_bounded_steps() {
    let mut world = World::with_bounds(Bounds::SMALL);
    // Events and cached replies age out by themselves.
    let rows = |world: &World| world.stored.keys().filter(|key| ![0x70, 0x71].contains(&key[0])).count();
    script(&mut world, "0s org sale fifo showtime=2");
    let before = rows(&world);
    script(&mut world, "0s org run idle=60s; 0s repeat 2100 u{} join; 1s u1 claim; 2s gw hear 1; 3s org purge");
    assert_eq!(rows(&world), before + 3, "two of three pages remain, and the row of the purge");
    assert!(world.run("3s org run").starts_with("refused"));
    world.restart();
    script(&mut world, "3020ms org tick");
    assert_eq!(rows(&world), before + 2);
    script(&mut world, "3040ms org tick");
    assert_eq!((rows(&world), world.shard.next_due()), (before, None));
}

#[test]
fn rehearsal_sells_until_its_deadline_which_can_be_renewed() {
    check(expect![[r#"
        0s org rehearse                                => refused: showtimeId is out of bounds: it is not the id of a rehearsal
        0s org rehearse showtime=rehearsal purge=3601s => refused: purgeAfter is out of bounds: must be more than 0 and at most one hour
        0s org rehearse showtime=rehearsal purge=10s   => done
        1s ann hold A1 showtime=rehearsal              => h1 of ann: A1, 5000 until 301s
        1s org people gate invited showtime=rehearsal  => refused: there is no such showtime
        9s org rehearse showtime=rehearsal purge=10s   => done
        18s bob hold A1 showtime=rehearsal             => refused: A1 not available
        19s bob hold A1 showtime=rehearsal             => refused: there is no such showtime
        19s org show due                               => nothing due
    "#]]);
}

#[test]
fn purge_of_a_rehearsal_returns_the_rows_to_their_earlier_count() {
    let mut world = World::with_bounds(Bounds::SMALL);
    let rows = |world: &World| world.stored.keys().filter(|key| ![0x70, 0x71].contains(&key[0])).count();
    script(&mut world, "0s org sale passthrough; 0s ann hold A1; 0s ann order h1; 0s ann pay o1 p1 ok 5000");
    let before = rows(&world);
    script(&mut world, "0s org rehearse showtime=rehearsal purge=10s");
    for (number, seat) in (2..).zip(["A1", "A2", "A3", "A4"]) {
        script(&mut world, &format!("1s u{number} hold {seat} showtime=rehearsal; 1s u{number} order h{number}"));
    }
    script(
        &mut world,
        "1s u2 pay o2 p2 ok 5000; 1s u3 pay o3 p3 ok 5000; 1s bob hold B1 showtime=rehearsal; 10s org tick",
    );
    assert_eq!(world.shard.orders.len(), 3, "a step deletes two orders");
    world.restart();
    script(&mut world, "10020ms org tick; 10040ms org tick");
    assert_eq!((world.shard.orders.len(), world.shard.holds.len(), rows(&world)), (1, 0, before));
}

#[test]
fn runs_and_rounds_leave_room_for_every_performance() {
    let mut world = World::with_bounds(Bounds::SMALL);
    let is_at_limit = |answer: String| answer == "refused: showtimes are at their limit";
    script(
        &mut world,
        "0s org tour create fifo; 0s org repeat 7 run showtime=1{}; 0s org repeat 7 sale fifo showtime={}",
    );
    script(&mut world, "0s org repeat 9 tour round fifo opens=90{}s");
    assert!(is_at_limit(world.run("0s org sale fifo showtime=8")));
    assert!(is_at_limit(world.run("0s org run showtime=18")));
    script(&mut world, "1s org purge showtime=11; 1s org run showtime=18");
}
