//! Golden tests that pin the version 1 encoding: stored data must stay readable for ever.
//!
//! A fixture has one line per value. Lines are added by hand and never changed: see [`check`].

mod samples;

pub(crate) use samples::{box_office_refusals, sale};

use super::precedence::{name_of, variants};
use crate::{
    DirectoryAnswer, DirectoryCommand, DirectoryQuery, Envelope, Event, HoldAnswer, KeyAlgorithm, Method, NodeState,
    OrderPart, OrderState, Outcome, PaymentOutcome, QueueState, Refusal, RequestId, Role, Row, SeatChoice, SeatState,
    ShardAnswer, ShardCommand, ShardQuery, ShowtimeState, TicketState, codec,
};
use data_encoding::HEXLOWER;
use serde::{Serialize, de::DeserializeOwned};
use std::collections::BTreeSet;
use std::fmt::Debug;

pub(super) fn unhex(hex: &str) -> Vec<u8> {
    HEXLOWER.decode(hex.as_bytes()).expect("hexadecimal digits")
}

/// Formats a row as a fixture line that [`rows_of`] can parse.
pub(crate) fn row_line(row: &Row) -> String {
    format!("{} = {}", HEXLOWER.encode(&row.key), HEXLOWER.encode(&row.value))
}

/// Formats a row as a fixture line, abbreviating a long value to its length and hash.
pub(crate) fn short_row_line(row: &Row) -> String {
    if row.value.len() <= 400 {
        return row_line(row);
    }
    let hash: [u8; 32] = <sha2::Sha256 as sha2::Digest>::digest(&row.value).into();
    format!("{} = {} bytes, sha256 {}", HEXLOWER.encode(&row.key), row.value.len(), HEXLOWER.encode(&hash))
}

/// The rows of a fixture.
pub(crate) fn rows_of(fixture: &str) -> Vec<Row> {
    let row = |line: &str| {
        let (key, value) = line.split_once(" = ").unwrap();
        Row { key: unhex(key), value: unhex(value) }
    };
    fixture.lines().map(row).collect()
}

/// Formats a command's name and encoding, and asserts that the encoding round-trips.
pub(crate) fn command_line<C>(command: C) -> String
where
    C: Serialize + DeserializeOwned + Debug,
{
    let bytes = codec::encode(&Envelope { request: Some(RequestId(1)), command });
    let decoded: Envelope<C> = codec::decode(&bytes).unwrap();
    format!("{} = {}", name_of(&decoded.command), HEXLOWER.encode(&bytes))
}

/// Formats a value's name and encoding, and asserts that the encoding round-trips.
pub(crate) fn value_line<T: Serialize + DeserializeOwned + Debug + PartialEq>(value: T) -> String {
    let bytes = codec::encode(&value);
    assert_eq!(codec::decode::<T>(&bytes).as_ref(), Ok(&value));
    format!("{} = {}", name_of(&value), HEXLOWER.encode(&bytes))
}

/// Compares lines with the fixture of this name: no line may be missing or changed, and a new one has to be added to
/// the fixture.
pub(crate) fn check(name: &str, fixture: &str, lines: &[String]) {
    let missing = |from: &[&str], others: &[&str]| -> Vec<String> {
        from.iter().filter(|line| !others.contains(line)).map(|line| (*line).to_owned()).collect()
    };
    let written: Vec<&str> = fixture.lines().collect();
    let lines: Vec<&str> = lines.iter().map(String::as_str).collect();
    let lost = missing(&written, &lines);
    let new = missing(&lines, &written);
    assert!(
        lost.is_empty(),
        "{name}: this is not written any more as version 1 wrote it:\n{}\nbut so:\n{}\n\
         What was written once must be read for ever. Undo the change of order or shape: a new variant goes to the end \
         of its list (where a refusal stands among others, `Refusal::precedence` says), and what needs another shape \
         becomes a variant of its own. Lines of this file are never changed.",
        lost.join("\n"),
        new.join("\n")
    );
    assert!(new.is_empty(), "{name}: these have no golden line yet, add them:\n{}", new.join("\n"));
}

/// Requires a line for every variant of `T`.
pub(crate) fn check_complete<T: DeserializeOwned>(name: &str, lines: &[String]) {
    let of = |line: &String| line.split(' ').next().unwrap_or_default().to_owned();
    let named: BTreeSet<String> = lines.iter().map(of).collect();
    let missing: Vec<_> = variants::<T>().iter().filter(|variant| !named.contains(**variant)).collect();
    assert!(missing.is_empty(), "{name}: add a sample, then its golden line, of: {missing:?}");
}

#[test]
fn variants_are_numbered_as_in_version_1() {
    fn numbered<T: DeserializeOwned>() -> Vec<String> {
        let name = std::any::type_name::<T>().rsplit("::").next().unwrap_or_default();
        (0..).zip(variants::<T>()).map(|(number, variant)| format!("{name} {number} = {variant}")).collect()
    }
    let fixture = include_str!("../../tests/fixtures/variants-v1.txt");
    // The number of a command is also part of its golden line, so a new command needs no line here.
    let listed = |lines: Vec<String>| lines.into_iter().filter(|line| fixture.lines().any(|it| it == line)).collect();
    let lines = [
        numbered::<DirectoryAnswer>(),
        listed(numbered::<DirectoryCommand>()),
        numbered::<DirectoryQuery>(),
        numbered::<Event>(),
        numbered::<crate::FirstCommand>(),
        numbered::<crate::ShowtimeChange>(),
        numbered::<HoldAnswer>(),
        numbered::<KeyAlgorithm>(),
        numbered::<Method>(),
        numbered::<NodeState>(),
        numbered::<OrderPart>(),
        numbered::<OrderState>(),
        numbered::<Outcome>(),
        numbered::<PaymentOutcome>(),
        numbered::<QueueState>(),
        numbered::<crate::RecordPart>(),
        numbered::<Refusal>(),
        numbered::<Role>(),
        numbered::<crate::PreferenceValue>(),
        numbered::<crate::PromoValue>(),
        numbered::<crate::RoundValue>(),
        numbered::<crate::SettingValue>(),
        numbered::<crate::SettingsChange>(),
        numbered::<SeatChoice>(),
        numbered::<SeatState>(),
        numbered::<ShardAnswer>(),
        listed(numbered::<ShardCommand>()),
        numbered::<ShardQuery>(),
        numbered::<ShowtimeState>(),
        numbered::<TicketState>(),
        numbered::<crate::TransactionKind>(),
        numbered::<crate::TransactionState>(),
    ];
    check("variants-v1.txt", fixture, &lines.concat());
}

#[test]
fn refusal_encoding_matches_version_1() {
    let lines: Vec<String> =
        super::transcript::refusals().chain(samples::refusals()).chain(box_office_refusals()).map(value_line).collect();
    check_complete::<Refusal>("refusals-v1.txt", &lines);
    check("refusals-v1.txt", include_str!("../../tests/fixtures/refusals-v1.txt"), &lines);
}

#[test]
fn outcome_encoding_matches_version_1() {
    let lines: Vec<String> = samples::outcomes().into_iter().map(value_line).collect();
    check_complete::<Outcome>("outcomes-v1.txt", &lines);
    check("outcomes-v1.txt", include_str!("../../tests/fixtures/outcomes-v1.txt"), &lines);
}

#[test]
fn event_encoding_matches_version_1() {
    let lines: Vec<String> = samples::events().into_iter().map(value_line).collect();
    check_complete::<Event>("events-v1.txt", &lines);
    check("events-v1.txt", include_str!("../../tests/fixtures/events-v1.txt"), &lines);
}
