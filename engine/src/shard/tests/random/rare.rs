//! Random runs that aim at the commands and events that the other runs hardly reach.

use super::{CommandGenerator, Coverage, EventKind, RefusalKind, run};
use crate::shard::tests::commands::read_plain;

/// The commands that these runs favour, with their weights.
pub(super) const MIX: &[(&str, usize)] = &[
    ("RefundPart", 4),
    ("OpenRefund", 10),
    ("NoteTransaction", 14),
    ("RecordRefund", 8),
    ("SetTransferDeadline", 1),
    ("RenewLink", 1),
    ("CompareAndSwapMemo", 1),
    ("CancelShowtime", 4),
];

/// One order awaits a bank transfer for days, and another is paid.
const START: [&str; 9] = [
    "org sale passthrough",
    "org transfers 1 900000s",
    "ann hold A1",
    "ann order h1",
    "ann invoiceuntil o1 200000s",
    "eve hold A2",
    "eve order h2",
    "eve send o2 p1",
    "eve pay o2 p1 ok 5000",
];

/// An address has reached its limit, and three other buyers are about to order.
const START_AT_ADDRESS_LIMIT: [&str; 8] = [
    "org sale passthrough",
    "org addresses count",
    "org update perbuyer=1",
    "ann hold A1",
    "ann order h1 a@b.example",
    "bob hold A2",
    "cid hold A3",
    "eve hold A4",
];

/// A generator whose run begins with these commands, at the newest level.
fn starting_with(script: &[&str], seed: u64) -> CommandGenerator {
    let mut planned: Vec<_> = script.iter().rev().map(|line| read_plain(line)).collect();
    planned.push(read_plain(&format!("org raise {}", crate::LEVEL_MAX)));
    CommandGenerator { planned, favours_relays: None, ..CommandGenerator::new(seed) }
}

pub(super) fn run_seeds(tally: &mut Coverage) {
    for seed in 0..200 {
        run(CommandGenerator { favours_rare: true, ..starting_with(&START, seed) }, seed, 90, tally);
    }
    for seed in 0..100 {
        let mix = Some(vec![("PlaceOrder", 2), ("CreateOrder", 1), ("HoldSeats", 1)]);
        run(CommandGenerator { mix, ..starting_with(&START_AT_ADDRESS_LIMIT, seed) }, seed, 30, tally);
    }
}

#[test]
#[ignore = "long: just long"]
fn long_machine_and_model_agree_on_rare_events() {
    let mut tally = Coverage::default();
    run_seeds(&mut tally);
    for (name, _) in MIX {
        assert!(tally.commands.get(*name) >= Some(&50), "{name} was hardly tried: {:?}", tally.commands);
    }
    for kind in [EventKind::TransferReminderDue, EventKind::RefundNeedsAttention] {
        assert!(tally.events.get(&kind) >= Some(&20), "{kind:?} hardly happened: {:?}", tally.events);
    }
    assert!(tally.refusals.get(&RefusalKind::AddressLimit) >= Some(&20), "{:?}", tally.refusals);
}
