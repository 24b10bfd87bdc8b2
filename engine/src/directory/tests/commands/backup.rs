//! The commands about backups.

use super::*;

fn record(begun_at: u64) -> DirectoryCommand {
    DirectoryCommand::RecordBackup(RecordBackup { begun_at: Timestamp(begun_at) })
}

fn expect_continuous(is_expected: bool) -> DirectoryCommand {
    DirectoryCommand::ExpectContinuousBackup(ExpectContinuousBackup { is_expected })
}

pub(super) fn entries() -> Vec<Entry> {
    vec![
        Entry {
            verb: "backup",
            read: |words| record(script::millis(&words.name())),
            samples: vec![(470, record(7))],
            valid_cases: vec![(record(7), no_setup)],
            refusal_cases: Vec::new,
            generate: |dice, model| record(dice.below(2 * model.now.0 + 1)),
        },
        Entry {
            verb: "continuous",
            read: |words| expect_continuous(words.name() == "on"),
            samples: vec![(600, expect_continuous(true))],
            valid_cases: vec![(expect_continuous(true), no_setup)],
            refusal_cases: Vec::new,
            generate: |dice, _| expect_continuous(dice.one_in(2)),
        },
    ]
}
