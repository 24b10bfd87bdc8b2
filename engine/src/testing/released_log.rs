//! Replays commands that releases 0.5.0 and 0.6.0 applied, at every level up to their own. During a rolling upgrade both programs apply one log, so every
//! command must give the same reply and the same rows in both.
//!
//! A fixture is zlib-compressed text. The line `small` or `production` starts a new machine with those bounds. Every
//! other line has a log time, an encoded envelope, and the [`checksum`] that the release had after it.

use super::golden::unhex;
use crate::bounds::Bounds;
use crate::{Directory, Envelope, GroupId, LEVEL_SERVED_MIN, Reply, Rules, Shard, StateMachine, Timestamp, codec};
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};
use std::fmt::Debug;

/// The group of the recorded shards.
const SHARD: GroupId = GroupId(7);

fn checksum(reply: &Reply, state_digest: [u8; 32]) -> String {
    HEXLOWER.encode(&Sha256::digest(codec::encode(&(reply, state_digest)))[..2])
}

fn replay<M: StateMachine<Command: Debug>>(fixture: &[u8], new: impl Fn(Bounds) -> M) {
    let text = miniz_oxide::inflate::decompress_to_vec_zlib(fixture).expect("the fixture is compressed");
    let text = String::from_utf8(text).expect("the fixture is text");
    let mut machine = new(Bounds::SMALL);
    for (line, number) in text.lines().zip(1..) {
        match line.split(' ').collect::<Vec<_>>()[..] {
            ["small"] => machine = new(Bounds::SMALL),
            ["production"] => machine = new(Bounds::PRODUCTION),
            [at, envelope, expected] => {
                let at = Timestamp(at.parse().expect("a log time"));
                let envelope: Envelope<M::Command> = codec::decode(&unhex(envelope)).expect("a released command");
                let reply = machine.apply(at, std::slice::from_ref(&envelope)).remove(0);
                let actual = checksum(&reply, machine.digest());
                assert!(actual == expected, "the release differs at line {number}: {envelope:?} gave {reply:?}");
            }
            _ => panic!("line {number} is malformed"),
        }
    }
}

#[test]
fn shard_applies_logs_as_the_releases_did() {
    let new = |bounds| Shard::with_bounds(SHARD, bounds);
    replay(include_bytes!("../../tests/fixtures/shard-log-v5.zlib"), new);
    replay(include_bytes!("../../tests/fixtures/shard-log-v6.zlib"), new);
}

#[test]
fn directory_applies_logs_as_the_releases_did() {
    let new = |bounds| Directory::with_bounds(GroupId::DIRECTORY, bounds);
    replay(include_bytes!("../../tests/fixtures/directory-log-v5.zlib"), new);
    replay(include_bytes!("../../tests/fixtures/directory-log-v6.zlib"), new);
}

/// Pins the level of each rule. The recorded logs test the old behaviour, except where it affects only queries, restores
/// or rare inputs. Those rules have tests of their own, such as `shard::tests::old_rules`.
#[test]
fn released_levels_keep_their_rules() {
    let rules_at = |level| {
        let printed = format!("{:#?}", Rules::at(level));
        Vec::from_iter(printed.lines().filter_map(|line| Some(line.trim().strip_suffix(": true,")?.to_owned())))
    };
    let mut text = String::new();
    for level in 1..=LEVEL_SERVED_MIN {
        let before = rules_at(level - 1);
        assert!(before.iter().all(|rule| rules_at(level).contains(rule)), "level {level} drops a rule");
        text.extend(
            rules_at(level).iter().filter(|rule| !before.contains(rule)).map(|rule| format!("{level} {rule}\n")),
        );
    }
    assert_eq!(rules_at(0), [""; 0]);
    assert_eq!(text, include_str!("../../tests/fixtures/rules.txt"));
}
