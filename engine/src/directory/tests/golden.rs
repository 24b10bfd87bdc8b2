//! Golden tests of the stored encoding: released bytes must stay readable.

use super::commands::{samples, samples_of_level};
use super::*;
use crate::testing::golden;
use crate::testing::golden::{command_line, row_line, rows_of};

const ROWS: &str = include_str!("../../../tests/fixtures/directory-rows-v1.txt");

fn populated_directory() -> Directory {
    let mut directory = Directory::new(GroupId::DIRECTORY);
    for (command, at) in samples_of_level(1).into_iter().zip(1_u64..) {
        let envelope = Envelope { request: Some(RequestId(at.into())), command };
        let reply = directory.apply(Timestamp(at * 10), &[envelope]).remove(0);
        assert!(reply.result.is_ok(), "command {at}: {reply:?}");
    }
    directory.audit().unwrap();
    directory
}

#[test]
fn row_encoding_matches_version_1() {
    let directory = populated_directory();
    let tables: BTreeSet<u8> = directory.rows().iter().map(|row| row.key[0]).collect();
    let wanted = [0x01, 0x02, 0x10, 0x11, 0x12, 0x13, 0x14, 0x15, 0x16, 0x17, 0x70, 0x71];
    assert_eq!(tables.into_iter().collect::<Vec<_>>(), wanted, "a table without a row is a table untested");
    golden::check("directory-rows-v1.txt", ROWS, &directory.rows().iter().map(row_line).collect::<Vec<_>>());
}

#[test]
fn version_1_rows_load() {
    let directory = Directory::load(GroupId::DIRECTORY, rows_of(ROWS).into_iter()).unwrap();
    directory.audit().unwrap();
    assert_eq!(directory.digest(), populated_directory().digest());
}

/// The rows of tables added after version 1, optionally including those of later levels.
fn later_rows(with_level_3: bool) -> Vec<String> {
    let mut directory = populated_directory();
    for command in (2..=if with_level_3 { 3 } else { 2 }).flat_map(samples_of_level) {
        directory.apply(Timestamp(1_000), &[Envelope { request: None, command }]).remove(0).result.unwrap();
    }
    let mut rows = directory.rows();
    rows.retain(|row| ![0x01, 0x02, 0x70, 0x71].contains(&row.key[0]) && !ROWS.contains(&row_line(row)));
    rows.iter().map(row_line).collect()
}

#[test]
fn row_encoding_matches_level_2() {
    let fixture = include_str!("../../../tests/fixtures/directory-rows-v2.txt");
    golden::check("directory-rows-v2.txt", fixture, &later_rows(false));
}

#[test]
fn row_encoding_matches_level_3() {
    let mut rows = later_rows(true);
    rows.retain(|row| !later_rows(false).contains(row));
    let fixture = include_str!("../../../tests/fixtures/directory-rows-v3.txt");
    golden::check("directory-rows-v3.txt", fixture, &rows);
}

/// The first 26 commands belong to version 1.
#[test]
fn commands_report_their_minimum_level() {
    for command in samples() {
        let number = codec::encode(&command)[0];
        let needs = Directory::needs(&command);
        assert_eq!(number >= 26, needs.program >= 2, "{command:?} needs {needs:?}");
    }
}

#[test]
fn command_encoding_matches_version_1() {
    let lines: Vec<String> = samples().into_iter().map(command_line).collect();
    golden::check_complete::<DirectoryCommand>("directory-commands-v1.txt", &lines);
    let fixture = include_str!("../../../tests/fixtures/directory-commands-v1.txt");
    golden::check("directory-commands-v1.txt", fixture, &lines);
}
