//! Hostile input: no decodable command makes the machine panic or breaks an invariant.

use super::commands::{create_showtime_command, samples};
use super::*;

fn shard(method: Method) -> Shard {
    let sale = Sale { method, opens_at: Some(Timestamp(0)), waitlist: true, prevent_orphans: true, ..Sale::default() };
    let mut shard = new_shard(Bounds::PRODUCTION);
    shard.apply(Timestamp(0), &[Envelope { request: None, command: create_showtime_command(sale) }]);
    shard
}

#[test]
fn mutated_commands_never_panic() {
    let samples = samples();
    let mut decoded = 0;
    for (method, stride) in [(Method::Fifo, 1), (Method::Passthrough, 3), (Method::Draw, 7)] {
        // Apply each sample with one byte mutated, after the samples that precede it.
        for (index, sample) in samples.iter().enumerate() {
            let bytes = codec::encode(&Envelope { request: Some(RequestId(1_000)), command: sample.clone() });
            // Several mutations of a small byte are equal, and each replays all earlier samples.
            let mut tried = std::collections::BTreeSet::new();
            for position in (index % stride..bytes.len()).step_by(stride) {
                for bend in [0x00, 0x01, 0x7f, 0xfa, 0xfb, 0xfd, 0xff, bytes[position] ^ 0x01, bytes[position] ^ 0x80] {
                    let mut bent = bytes.clone();
                    bent[position] = bend;
                    let Ok(envelope) = codec::decode::<Envelope<ShardCommand>>(&bent) else { continue };
                    decoded += 1;
                    if !tried.insert(bent) {
                        continue;
                    }
                    let mut shard = shard(method);
                    for (before, at) in samples[..index].iter().zip(1..) {
                        shard.apply(Timestamp(at * 100), &[Envelope { request: None, command: before.clone() }]);
                    }
                    shard.apply(Timestamp(5_000), &[envelope]);
                    shard.audit_showtimes().unwrap();
                }
            }
        }
    }
    assert!(decoded > 3_000, "only {decoded} corrupted commands decoded");
}

#[test]
fn extreme_log_time_is_clamped() {
    for method in [Method::Fifo, Method::Draw, Method::Passthrough] {
        for end in [u64::MAX, u64::MAX - 1, 1 << 60, 1 << 53] {
            let mut shard = shard(method);
            for (sample, index) in samples().into_iter().zip(0..) {
                let at = if index < 3 { 100 } else { end };
                shard.apply(Timestamp(at), &[Envelope { request: None, command: sample }]);
                shard.audit().unwrap();
            }
            for _ in 0..10 {
                shard.apply(Timestamp(end), &[]);
            }
            shard.audit().unwrap();
        }
    }
}

#[test]
fn extreme_times_and_numbers_are_bounded() {
    let sale = Sale {
        prequeue_at: Some(Timestamp(u64::MAX - 2)),
        opens_at: Some(Timestamp(u64::MAX - 1)),
        closes_at: Some(Timestamp(u64::MAX)),
        ..Sale::default()
    };
    let mut shard = new_shard(Bounds::PRODUCTION);
    shard.apply(Timestamp(0), &[Envelope { request: None, command: create_showtime_command(sale) }]);
    shard.apply(Timestamp(u64::MAX), &[]);
    shard.audit().unwrap();
    let ShardAnswer::Showtime(Some(view)) = shard.query(&ShardQuery::Showtime(showtime_id())) else { panic!() };
    assert_eq!(view.state, QueueState::Scheduled);
}
