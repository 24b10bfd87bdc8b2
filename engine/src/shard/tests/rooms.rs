//! The runs of rooms: admission without seats, idle timeouts and the purge.

use super::commands::script;
use super::*;
use expect_test::expect;

#[test]
fn run_admits_visitors_and_stores_nothing_else() {
    check(expect![[r#"
        0s org raise 4             => done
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
        script(&mut world, &format!("0s org raise 4; 0s org {run}; 0s ann join; 0s ann claim"));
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
        0s org raise 4              => done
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
    script(&mut world, "0s org raise 4; 0s org sale fifo showtime=2");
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
