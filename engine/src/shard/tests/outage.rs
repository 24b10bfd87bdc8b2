//! Buyers' deadlines are paused while there is no leader.

use super::*;
use expect_test::expect;

#[test]
fn holds_survive_an_outage() {
    check(expect![[r#"
        0s   org sale fifo rate=60 room=5 claim=120s session=600s => created 1
        0s   ann join                                             => #1 called, place 1, 0 ahead, claim by 120s
        0s   ann claim                                            => #1 shopping until 600s, place 1, 0 ahead
        0s   ann hold A1                                          => h1 of ann: A1, 5000 until 300s
        0s   ann order h1                                         => o1 pendingPayment until 600s: A1, 5000
        1s   bob join                                             => #2 called, place 2, 0 ahead, claim by 121s
        1s   bob claim                                            => #2 shopping until 601s, place 2, 0 ahead
        1s   bob hold A2                                          => h2 of bob: A2, 5000 until 301s
        2s   cat join                                             => #3 called, place 3, 0 ahead, claim by 122s
        3s   dan join                                             => #4 called, place 4, 0 ahead, claim by 123s
        3s   org tick                                             => done
        723s org tick                                             => done
        723s ann show o1                                          => o1 pendingPayment until 1203s: A1, 5000
        723s bob show h2                                          => h2 of bob: A2, 5000 until 904s
        723s cat show ticket                                      => #3 called, place 3, 0 ahead, claim by 753s
        723s bob show ticket                                      => #2 shopping until 1204s, place 2, 0 ahead
        723s dan show ticket                                      => #4 called, place 4, 0 ahead, claim by 753s
        724s bob extend h2                                        => h2 of bob: A2, 5000 until 1024s
        724s org show events                                      => showtimes.created queue.opened queue.joined queue.admitted queue.claimed inventory.hold.created orders.created queue.joined queue.admitted queue.claimed inventory.hold.created queue.joined queue.admitted queue.joined queue.admitted deadlines.moved inventory.hold.extended
        725s org restart                                          => restarted
    "#]]);
}

#[test]
fn short_leader_delay_extends_no_deadline() {
    check(expect![[r#"
        0s       org sale passthrough hold=60s => created 1
        0s       ann hold A1                   => h1 of ann: A1, 5000 until 60s
        64999ms org tick                       => done
        64999ms  ann show h1                   => gone
        65s      bob hold A2                   => h2 of bob: A2, 5000 until 125s
        130s org tick                          => done
        130s     bob show h2                   => h2 of bob: A2, 5000 until 160s
        130s     org show events               => showtimes.created queue.opened inventory.hold.created inventory.hold.expired inventory.hold.created deadlines.moved
    "#]]);
}

/// A read during an outage already shows the extended deadlines.
#[test]
fn read_during_an_outage_shows_extended_deadlines() {
    let mut world = World { has_leader: false, ..World::new() };
    for line in ["0s org sale passthrough hold=60s", "0s ann hold A1", "1s org tick"] {
        assert!(!world.run(line).starts_with("refused"), "{line}");
    }
    let hold = ShardQuery::Hold(HoldId::new(GROUP, 1));
    let ends_at = |world: &World, at| match world.shard.query_at(Timestamp(at), &hold) {
        ShardAnswer::Hold(HoldAnswer::Live(hold)) => hold.expires_at.0,
        other => panic!("{other:?}"),
    };
    assert_eq!(ends_at(&world, 50_000), 60_000);
    assert_eq!(ends_at(&world, 64_000), 60_000);
    assert_eq!(ends_at(&world, 100_000), 130_000);
    world.run("100s org tick");
    assert_eq!(ends_at(&world, 100_000), 130_000);
}
