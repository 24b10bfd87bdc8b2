//! Corruption in a backup is always detected and located.

use crate::data::backup::*;
use crate::state::machine::check_envelope;
use vestibule_engine::{
    CreateOrganisation, DirectoryCommand, Envelope, RequestId, SetGroups, Shard, Timestamp, UserId, codec,
};

fn directory() -> Directory {
    let mut directory = Directory::new(GroupId::DIRECTORY);
    let mut run = |number: u128, command| {
        let envelope = Envelope { request: Some(RequestId(number)), command };
        check_envelope(GroupId::DIRECTORY, &codec::encode(&envelope), 1).expect("the command is valid");
        assert!(directory.apply(Timestamp(5), &[envelope]).remove(0).result.is_ok());
    };
    run(1, DirectoryCommand::SetGroups(SetGroups { count: 1, expected_version: None }));
    run(2, DirectoryCommand::CreateOrganisation(CreateOrganisation { by: UserId(7), name: "Opera".to_owned() }));
    directory
}

fn write_group(writer: &mut BackupWriter<Vec<u8>>, group: u32, rows: &[Row]) {
    let last = Some(LogPosition { term: 3, node: 2, index: 40 + u64::from(group) });
    writer.begin_group(&GroupHead { group: GroupId(group), last }).expect("writing to memory succeeds");
    rows.chunks(2).for_each(|rows| writer.rows(rows).expect("writing to memory succeeds"));
    writer.end_group().expect("writing to memory succeeds");
}

fn head() -> BackupHead {
    BackupHead { cluster: "north".to_owned(), begun_at: Timestamp(9), groups: 1 }
}

fn sample_backup() -> Vec<u8> {
    let mut writer = BackupWriter::new(Vec::new(), &head()).expect("writing to memory succeeds");
    write_group(&mut writer, 0, &directory().rows());
    // Simulate a leader failure partway through a group's transfer.
    let mark = writer.mark();
    write_group(&mut writer, 1, &directory().rows());
    let cut = |out: &mut Vec<u8>, len: u64| {
        out.truncate(usize::try_from(len).expect("the length fits in usize"));
        Ok(())
    };
    writer.rewind(mark, cut).expect("the buffer can be truncated");
    write_group(&mut writer, 1, &Shard::new(GroupId(1)).rows());
    writer.finish().expect("writing to memory succeeds")
}

#[test]
fn backup_round_trips() {
    let verified = verify(&*sample_backup()).expect("the backup verifies");
    assert_eq!(verified.head, head());
    assert_eq!(verified.groups.len(), 2);
    let group = &verified.groups[0];
    assert_eq!(group.head.last, Some(LogPosition { term: 3, node: 2, index: 40 }));
    assert_eq!(group.end.digest, directory().digest());
    assert_eq!(group.last_sequence, directory().last_sequence());
    assert_eq!(verified.groups[1].end.digest, Shard::new(GroupId(1)).digest());
}

#[test]
fn every_flipped_bit_and_every_missing_byte_is_noticed() {
    let whole = sample_backup();
    let mut parts = BTreeSet::new();
    for at in 0..whole.len() {
        let mut bytes = whole.clone();
        bytes[at] ^= 1 << (at % 8);
        let error = verify(&*bytes).expect_err("a changed byte is detected");
        if let BackupError::Damaged { part, at: begins, .. } = &error {
            assert!(*begins <= at as u64, "byte {at}: {error}");
            parts.insert(part.clone());
        }
        match at {
            0..8 => assert!(matches!(error, BackupError::NotABackup), "byte {at}: {error}"),
            8..12 => assert!(matches!(error, BackupError::Version(_)), "byte {at}: {error}"),
            _ => assert!(matches!(error, BackupError::Damaged { .. }), "byte {at}: {error}"),
        }
        assert!(matches!(verify(&whole[..at]), Err(BackupError::CutShort { .. })), "cut at {at}");
    }
    let named: Vec<&str> = parts.iter().map(String::as_str).collect();
    let expected =
        ["the beginning of g0", "the beginning of g1", "the head", "the rows of g0", "the rows of g1", "the trailer"];
    assert_eq!(named, expected);
    let longer = [&whole[..], &[0]].concat();
    let error = verify(&*longer).expect_err("a trailing byte is detected").to_string();
    assert!(error.starts_with("what follows the trailer"), "{error}");
}

/// The offset of each frame.
fn frame_offsets(whole: &[u8]) -> Vec<usize> {
    let mut at = 12;
    let mut frames = Vec::new();
    while at < whole.len() {
        frames.push(at);
        let len = u32::from_le_bytes(whole[at + 1..at + 5].try_into().expect("four bytes"));
        at += 17 + len as usize + 4;
    }
    frames
}

#[test]
fn misplaced_frames_are_detected() {
    let whole = sample_backup();
    let frames = frame_offsets(&whole);
    for pair in frames.windows(2) {
        let frame = pair[0]..pair[1];
        let without = [&whole[..frame.start], &whole[frame.end..]].concat();
        assert!(verify(&*without).is_err(), "without the frame at {}", frame.start);
        let twice = [&whole[..frame.end], &whole[frame.start..]].concat();
        assert!(verify(&*twice).is_err(), "with the frame at {} twice", frame.start);
    }
}

#[test]
fn invalid_state_is_rejected() {
    let mut writer = BackupWriter::new(Vec::new(), &head()).expect("writing to memory succeeds");
    write_group(&mut writer, 0, &directory().rows());
    // All checksums are right, but these are not the rows of a shard.
    write_group(&mut writer, 1, &directory().rows());
    let error = verify(&*writer.finish().expect("writing to memory succeeds")).expect_err("invalid rows are refused");
    assert!(matches!(error, BackupError::Unsound { group: GroupId(1), .. }), "{error}");
}
