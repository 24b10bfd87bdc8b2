//! The command that records a backup.

use super::*;

fn record(begun_at: u64) -> DirectoryCommand {
    DirectoryCommand::RecordBackup(RecordBackup { begun_at: Timestamp(begun_at) })
}

pub(super) fn entries() -> Vec<Entry> {
    vec![Entry {
        verb: "backup",
        read: |words| record(script::millis(&words.name())),
        samples: vec![(470, record(7))],
        valid_cases: vec![(record(7), no_setup)],
        refusal_cases: Vec::new,
        generate: |dice, model| record(dice.below(2 * model.now.0 + 1)),
    }]
}
