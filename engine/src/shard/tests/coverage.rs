//! Checks that the transcripts cover every shard command and refusal.
//!
//! The exhaustive match in [`transcript`](crate::testing::transcript) fails to compile if a refusal is missing. The precedence
//! tables define which refusals belong to a shard and which to the directory.

use super::commands::ENTRIES;
use super::*;
use crate::directory::tests::precedence::reasons as directory_reasons;
use crate::testing::golden::box_office_refusals;
use crate::testing::precedence::name_of;
use crate::testing::transcript::{MARK, lines, matches_refusal, refusals};
use std::collections::BTreeSet;

const TRANSCRIPTS: [&str; 34] = [
    include_str!("review.rs"),
    include_str!("exclusions.rs"),
    include_str!("support.rs"),
    include_str!("supply.rs"),
    include_str!("settings.rs"),
    include_str!("tours.rs"),
    include_str!("rounds.rs"),
    include_str!("accounting.rs"),
    include_str!("jobs.rs"),
    include_str!("pricing.rs"),
    include_str!("counter.rs"),
    include_str!("receipts.rs"),
    include_str!("rooms.rs"),
    include_str!("shop_data.rs"),
    include_str!("passes.rs"),
    include_str!("corrections.rs"),
    include_str!("amend.rs"),
    include_str!("admission.rs"),
    include_str!("best.rs"),
    include_str!("drawing.rs"),
    include_str!("holds.rs"),
    include_str!("on_sale.rs"),
    include_str!("idempotency.rs"),
    include_str!("money.rs"),
    include_str!("outage.rs"),
    include_str!("identity.rs"),
    include_str!("notifications.rs"),
    include_str!("presence.rs"),
    include_str!("refusals.rs"),
    include_str!("relays.rs"),
    include_str!("sinks.rs"),
    include_str!("storage.rs"),
    include_str!("transactions.rs"),
    include_str!("waitlist.rs"),
];

#[test]
fn every_refusal_is_in_a_transcript() {
    let lines = lines(&TRANSCRIPTS);
    let of_the_shard: BTreeSet<String> = super::precedence::reasons().into_iter().map(|(_, refusal)| refusal).collect();
    let of_the_directory: BTreeSet<String> = directory_reasons().into_iter().map(|(_, refusal)| refusal).collect();
    let mut missing = Vec::new();
    for refusal in refusals().chain(box_office_refusals()) {
        let name = name_of(&refusal);
        if !of_the_shard.contains(&name) && refusal != Refusal::RequestIdReused {
            assert!(of_the_directory.contains(&name), "no command of any machine is refused with {name}");
            continue;
        }
        let text = match &refusal {
            // Transcripts list the seats.
            Refusal::SeatsUnavailable { .. } => format!("{MARK} not available"),
            Refusal::LeavesOrphan { .. } => format!("would leave {MARK} alone"),
            refusal => refusal.to_string(),
        };
        let answers = || lines.iter().filter_map(|(_, right)| right.strip_prefix("refused: "));
        if !answers().any(|answer| matches_refusal(answer, &text)) {
            missing.push(text);
        }
    }
    assert!(missing.is_empty(), "no transcript covers these refusals: {missing:#?}");
}

#[test]
fn every_command_is_in_a_transcript() {
    let verbs: BTreeSet<&str> = ENTRIES.iter().map(|(_, entry)| entry.verb).collect();
    assert_eq!(verbs.len(), ENTRIES.len(), "two commands have one verb: {verbs:?}");
    let done: BTreeSet<&str> = lines(&TRANSCRIPTS)
        .into_iter()
        .filter(|(_, right)| !right.starts_with("refused"))
        .flat_map(|(left, _)| left.split_whitespace().skip(2))
        .collect();
    let missing: Vec<_> = verbs.difference(&done).collect();
    assert!(missing.is_empty(), "no transcript runs these commands successfully: {missing:?}");
}
