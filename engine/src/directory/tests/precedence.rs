//! Refusal precedence: tests every refusal of every command, alone and in pairs.

use super::commands::{apply_request, base_state, cases};
use crate::testing::precedence::check;
use crate::{DirectoryCommand, RemoveSink};

/// Every command with every reason to refuse it.
pub(crate) fn reasons() -> Vec<(String, String)> {
    crate::testing::precedence::reasons(&cases())
}

#[test]
fn refusal_precedence_holds_for_every_pair() {
    let sink = RemoveSink { sink: "nobody".into() };
    let harmless = [DirectoryCommand::Tick, DirectoryCommand::RemoveSink(sink)];
    check(cases(), harmless, base_state, apply_request);
}
