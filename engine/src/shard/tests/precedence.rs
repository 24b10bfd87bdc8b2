//! Refusal precedence: tests every refusal of every command, alone and in pairs.

use super::commands::{apply_request, base_state, cases};
use crate::testing::precedence::check as check_precedence;
use crate::{RemoveSink, ShardCommand};

/// Every command with every reason to refuse it.
pub(super) fn reasons() -> Vec<(String, String)> {
    crate::testing::precedence::reasons(&cases())
}

#[test]
fn refusal_precedence_holds_for_every_pair() {
    let sink = RemoveSink { sink: "nobody".into() };
    let harmless = [ShardCommand::Tick, ShardCommand::RemoveSink(sink)];
    check_precedence(cases(), harmless, base_state, apply_request);
}
