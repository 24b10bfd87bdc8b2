//! Sink leases and dead letters. `commands/relays.rs` explains the transcript syntax.

use super::*;
use expect_test::expect;

impl World {
    /// Renders the sink `mail`, its dead-lettered lanes or its delivery logs.
    pub(super) fn show_relays(&self, what: &str) -> String {
        let sink = || "mail".to_owned();
        let numbers =
            |messages: Vec<OutboxMessage>| list(messages.iter().map(|it| it.record.sequence.to_string()), ",");
        match what {
            "sink" => {
                let ShardAnswer::Sinks(view) = self.shard.query(&ShardQuery::Sinks(Some(sink()))) else { panic!() };
                let of = |it: &SinkView| {
                    let waits = it.waits_since.map_or(String::new(), |at| format!(", waits since {}", time(at)));
                    let parked = format!("{} parked, {} given up", it.parked, it.given_up);
                    format!("at {} of {}{waits}, {parked}", it.acknowledged, view.sequence)
                };
                list(view.sinks.iter().map(of), "; ")
            }
            "lanes" => {
                let filter = LaneFilter { sink: sink(), lanes: Lanes::All, after: None, limit: 100 };
                let ShardAnswer::Lanes(lanes) = self.shard.query(&ShardQuery::Lanes(filter)) else { panic!() };
                let of = |LaneView { lane, failures, delivery_failure: failure, .. }| {
                    let query = ShardQuery::Parked { sink: sink(), lane, limit: 100 };
                    let ShardAnswer::Parked(parked) = self.shard.query(&query) else { panic!() };
                    let due = failure.next_at.map_or("given up".into(), |at| format!("at {}", time(at)));
                    let failed = if failures > 0 { format!(" after {failures} failed") } else { String::new() };
                    format!("r{}/{}:{} {due}{failed}", lane.receiver, lane.key, numbers(parked.outbox_messages))
                };
                list(lanes.into_iter().map(of), "; ")
            }
            _ => {
                let of = |receiver| {
                    let query = ShardQuery::DeliveryAttempts { sink: sink(), receiver };
                    let ShardAnswer::DeliveryAttempts(tries) = self.shard.query(&query) else { panic!() };
                    let messages: Vec<_> = tries.into_iter().map(|tried| tried.outbox_message).collect();
                    (!messages.is_empty()).then(|| format!("r{receiver}:{}", numbers(messages)))
                };
                list((1..=3).filter_map(of), "; ")
            }
        }
    }
}

pub(super) fn lease_text(lease: &Lease) -> String {
    let gap = lease.gap.map(|gap| format!(", missed from {} on, {} to {}", gap.sequence, time(gap.from), time(gap.to)));
    format!("leased until {}, at {}{}", time(lease.until), lease.acknowledged, gap.unwrap_or_default())
}

#[test]
fn next_relay_takes_over_an_expired_lease() {
    check(expect![[r#"
        0s org sale passthrough       => created 1
        1s one lease mail 301s        => refused: seconds is out of bounds: 301 are more than 300
        1s one lease mail 30s         => leased until 31s, at 0
        2s two lease mail 30s         => busy until 31s
        3s org show sink              => at 0 of 2, waits since 0s, 0 parked, 0 given up
        10s one reached mail 2        => done
        11s org restart               => restarted
        39s two lease mail 30s        => busy until 40s
        40s two lease mail 30s        => leased until 70s, at 2
        41s two reached mail 1        => done
        41s org show sink             => at 2 of 2, 0 parked, 0 given up
        42s two reached mail 2 for=0s => done
        42s one lease mail 30s        => leased until 72s, at 2
    "#]]);
}

#[test]
fn a_stale_owner_is_refused() {
    check(expect![[r#"
        0s org sale passthrough        => created 1
        0s one reached mail 1          => refused: there is no such sink
        0s one lease mail 10s          => leased until 10s, at 0
        20s one reached mail 1 for=10s => done
        30s two lease mail 10s         => leased until 40s, at 1
        31s one reached mail 2         => refused: the caller does not hold the sink's lease
        31s one park mail r1:2         => refused: the caller does not hold the sink's lease
        31s org register mail          => refused: the caller does not hold the sink's lease
        31s org acknowledge mail 2     => refused: the caller does not hold the sink's lease
        31s org acknowledge mail 9     => refused: sequence is out of bounds: the last event is 2
        32s org unregister mail        => done
        32s two reached mail 2         => refused: there is no such sink
        32s org register mail          => done
    "#]]);
}

#[test]
fn a_new_sink_begins_with_the_last_hour() {
    check(expect![[r#"
        0s org sale passthrough => created 1
        9s org message old      => done
        10s org message new     => done
        3610s one lease mail 0s => leased until 3610s, at 3
        3610s org show sink     => at 3 of 4, waits since 10s, 0 parked, 0 given up
    "#]]);
}

#[test]
fn lapsed_sink_has_a_gap_until_a_relay_closes_it() {
    check(expect![[r#"
        0s org sale passthrough          => created 1
        0s org limits eventsmax=1000     => done
        0s one lease mail 30s            => leased until 30s, at 0
        1s org message first             => done
        2s one reached mail 4            => done
        3s org repeat 1000 message at {} => done
        4s one reached mail 5            => refused: the sink fell behind, and the events before 257 are gone
        4s org show sink                 => at 4 of 1005, waits since 2s, 0 parked, 0 given up
        40s two lease mail 30s           => leased until 70s, at 256, missed from 5 on, 2s to 3s
        41s org restart                  => restarted
        41s two reached mail 300         => done
        50s org repeat 300 message at {} => done
        80s one lease mail 30s           => leased until 110s, at 512, missed from 5 on, 2s to 3s
        81s org show sink                => at 512 of 1306, waits since 2s, 0 parked, 0 given up
        81s one reached mail 1100 gap    => done
        81s org show sink                => at 1100 of 1306, waits since 50s, 0 parked, 0 given up
        82s one lease mail 30s           => leased until 112s, at 1100
    "#]]);
}

#[test]
fn dead_lettered_lane_preserves_order_and_ignores_duplicates() {
    check(expect![[r#"
        0s one lease mail 300s                     => leased until 300s, at 0
        1s one park mail r1                        => refused: lanes is out of bounds: one has no parcels, or an impossible showtime
        1s one park mail r1:7,3 r2:3 again=10s     => parked, parked
        2s one park mail r1:5,7,5 again=99s        => parked
        2s org restart                             => restarted
        2s org show lanes                          => r1/0:3,5,7 at 10s; r2/0:3 at 10s
        10s one reached mail 0 sent=r1 again=20s   => done
        10s one reached mail 0 sent=r2 again=never => done
        10s org show lanes                         => r1/0:3,5,7 at 20s after 1 failed; r2/0:3 given up after 1 failed
        10s org show sink                          => at 0 of 0, 4 parked, 1 given up
        20s one reached mail 0 sent=r1:3           => done
        20s one reached mail 0 sent=r2:3           => done
        20s one reached mail 0 sent=r2:3 again=30s => done
        20s org show lanes                         => r1/0:5,7 at 20s
        21s org unregister mail                    => refused: the resource is still in use
        22s one reached mail 0 sent=r1:5,7         => done
        22s org unregister mail                    => done
    "#]]);
}

#[test]
fn dead_letter_bytes_are_limited_per_receiver() {
    check_bounds(expect![[r#"
        0s one lease mail 300s                   => leased until 300s, at 0
        1s one park mail r1:1,2,3,4,5,6,7,8,9    => no room
        1s one park mail r1:1,2,3,4,5,6,7,8      => parked
        1s one park mail r1:8 r1:9               => parked, no room
        1s org restart                           => restarted
        1s one park mail r2:1,2,3,4,5 r2:1,2,3,4 => no room, parked
        2s one reached mail 0 sent=r1:1,2,3      => done
        2s one park mail r1:9                    => parked
    "#]]);
}

#[test]
fn lanes_are_limited_per_receiver() {
    check_bounds(expect![[r#"
        0s one lease mail 300s                => leased until 300s, at 0
        1s one park mail r1/1:1 r1/2:1 r1/3:1 => parked, parked, no room
        1s org restart                        => restarted
        1s one park mail r2/1:1 r2/2:1 r1/1:2 => parked, no room, parked
        1s org show lanes                     => r1/1:1,2 given up; r1/2:1 given up; r2/1:1 given up
    "#]]);
}

#[test]
fn dead_letter_actions_run_in_batches() {
    check_bounds(expect![[r#"
        0s org dead-letters mail all retry          => refused: there is no such sink
        0s one lease mail 300s                      => leased until 300s, at 0
        1s one park mail r1/1:1,2,3 r1/2:4 r2/1:1,5 => parked, parked, parked
        2s org dead-letters mail all retry          => 2 changed, more to do
        2s org dead-letters mail all retry          => 1 changed
        2s org dead-letters mail all retry          => 0 changed
        2s org show events                          => sinks.mended sinks.mended
        3s one reached mail 0 sent=r1/1 again=3s    => done
        3s org dead-letters mail r1 retry           => 1 changed
        4s one reached mail 0 sent=r2/1 again=never => done
        5s org dead-letters mail r2/1 skip=1        => 1 changed
        5s org show lanes                           => r1/1:1,2,3 at 3s; r1/2:4 at 2s; r2/1:5 at 5s
        6s org dead-letters mail r1 drop            => 2 changed, more to do
        6s org dead-letters mail r1 drop            => 2 changed
        6s org show lanes                           => r2/1:5 at 5s
    "#]]);
}

#[test]
fn logged_message_can_be_redelivered() {
    check_bounds(expect![[r#"
        0s one lease mail 300s                 => leased until 300s, at 0
        1s one reached mail 0 tried=r1:1,2,3,4 => done
        1s one reached mail 0 tried=r2:5       => done
        1s org restart                         => restarted
        1s org show tries                      => r1:2,3,4; r2:5
        2s org redeliver mail r1:1             => refused: there is no such delivery
        2s one park mail r1:9                  => parked
        3s org redeliver mail r1:3             => done
        3s org redeliver mail r1:3             => done
        3s org show lanes                      => r1/0:3,9 at 3s
        4s one reached mail 0 tried=r3:6       => done
        4s org show tries                      => r2:5; r3:6
        5s one park mail r2/1:1                => parked
        5s org redeliver mail r2:5             => refused: parked deliveries are at their limit
    "#]]);
}
