//! Checks that the transcripts cover every directory command and each of its refusals.
//!
//! The commands and refusals come from the list in `commands`.

use super::commands::ENTRIES;
use super::precedence;
use crate::testing::precedence::name_of;
use crate::testing::transcript::{lines, matches_refusal, refusals};
use std::collections::BTreeMap;

const TRANSCRIPTS: [&str; 14] = [
    include_str!("demand.rs"),
    include_str!("tours.rs"),
    include_str!("jobs.rs"),
    include_str!("rooms.rs"),
    include_str!("amend.rs"),
    include_str!("catalogue.rs"),
    include_str!("cluster.rs"),
    include_str!("drafts.rs"),
    include_str!("group.rs"),
    include_str!("scaling.rs"),
    include_str!("overlap.rs"),
    include_str!("identity.rs"),
    include_str!("settings.rs"),
    include_str!("staff.rs"),
];

/// Maps command names to transcript verbs.
fn verbs() -> BTreeMap<String, &'static str> {
    ENTRIES.iter().map(|(name, entry)| ((*name).to_owned(), entry.verb)).collect()
}

/// The answers that a command gets in any transcript.
fn answers(verb: &str) -> Vec<&'static str> {
    let is_asked = |left: &str| {
        let mut words = left.split_whitespace().skip(1);
        match words.next() {
            Some("repeat") => words.nth(1) == Some(verb),
            word => word == Some(verb),
        }
    };
    lines(&TRANSCRIPTS).into_iter().filter(|(left, _)| is_asked(left)).map(|(_, right)| right).collect()
}

#[test]
fn every_command_succeeds_in_a_transcript() {
    let is_granted = |verb: &str| answers(verb).iter().any(|answer| !answer.starts_with("refused"));
    let missing: Vec<_> = verbs().into_values().filter(|verb| !is_granted(verb)).collect();
    assert!(missing.is_empty(), "no transcript runs these commands successfully: {missing:?}");
}

#[test]
fn every_refusal_of_each_command_is_in_a_transcript() {
    let verbs = verbs();
    let texts: BTreeMap<String, String> = refusals().map(|refusal| (name_of(&refusal), refusal.to_string())).collect();
    let reasons = precedence::reasons();
    let is_missing = |(command, refusal): &&(String, String)| {
        let refusals = answers(verbs[command]).into_iter().filter_map(|answer| answer.strip_prefix("refused: "));
        !refusals.into_iter().any(|answer| matches_refusal(answer, &texts[refusal]))
    };
    let missing: Vec<_> = reasons.iter().filter(is_missing).collect();
    assert!(missing.is_empty(), "no transcript covers these refusals: {missing:?}");
    assert!(reasons.len() > 70, "only {} refusal reasons were found", reasons.len());
}
