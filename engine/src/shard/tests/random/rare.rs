//! Random runs that aim at the commands and events that the other runs hardly reach.

use super::{CommandGenerator, Coverage, EventKind, run};
use crate::shard::tests::commands::read_plain;

/// The commands that these runs favour, with their weights.
pub(super) const MIX: &[(&str, usize)] = &[
    ("RefundPart", 4),
    ("OpenRefund", 10),
    ("NoteTransaction", 14),
    ("RecordRefund", 8),
    ("SetTransferDeadline", 1),
    ("RenewLink", 1),
    ("SwapMemo", 1),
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

pub(super) fn run_seeds(tally: &mut Coverage) {
    for seed in 0..200 {
        let mut planned: Vec<_> = START.into_iter().rev().map(read_plain).collect();
        planned.push(read_plain(&format!("org raise {}", crate::LEVEL_MAX)));
        let generator =
            CommandGenerator { planned, favours_relays: None, favours_rare: true, ..CommandGenerator::new(seed) };
        run(generator, seed, 90, tally);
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
}
