//! Parses saved draw and receipt files.

use anyhow::Context;
use serde::de::{DeserializeOwned, Error};
use serde::{Deserialize, Deserializer};
use std::fmt::{Display, Formatter, Result as Written};
use std::io::Read;
use std::path::Path;
use vestibule_api::convert::time::{parse_time, time_text};
use vestibule_api::hex::bytes_of_hex;
use vestibule_engine::Timestamp;

/// The maximum file size, in bytes. A draw or receipt takes one or two kilobytes.
const FILE_LEN_MAX: u64 = 1 << 20;

/// A draw's public data at the time it was saved.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Draw {
    pub(super) commitment: Hash,
    pub(super) opens_at: Option<Time>,
    pub(super) lots_until: Option<Time>,
    pub(super) closed_at: Option<Time>,
    pub(super) moved_from: Option<Time>,
    pub(super) moved_at: Option<Time>,
    pub(super) beacon_plan: Option<Plan>,
    pub(super) entrants: Option<u64>,
    pub(super) merkle_root: Option<Hash>,
    pub(super) secret: Option<Hash>,
    pub(super) beacon: Option<Bytes>,
    pub(super) seed: Option<Hash>,
    pub(super) rounds: Option<u8>,
}

/// The randomness beacon and round that the sale announced.
#[derive(Debug, Clone, Deserialize)]
pub(super) struct Plan {
    pub(super) source: String,
    pub(super) round: u64,
}

/// The proof that a ticket takes part.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Receipt {
    pub(super) number: u64,
    pub(super) subject_hash: Hash,
    pub(super) leaf: Hash,
    pub(super) proof: Vec<Hash>,
    pub(super) merkle_root: Option<Hash>,
    pub(super) place: Option<u64>,
}

/// Bytes in hex.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Bytes(pub(super) Vec<u8>);

/// A SHA-256 in hex.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Hash(pub(super) [u8; 32]);

/// A time in RFC 3339.
#[derive(Debug, Clone, Copy)]
pub(super) struct Time(pub(super) Timestamp);

impl Display for Time {
    fn fmt(&self, f: &mut Formatter<'_>) -> Written {
        f.write_str(&time_text(self.0))
    }
}

impl<'de> Deserialize<'de> for Bytes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        bytes_of_hex(&text).map(Self).ok_or_else(|| Error::custom("this is not hex"))
    }
}

impl<'de> Deserialize<'de> for Hash {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let Bytes(bytes) = Bytes::deserialize(deserializer)?;
        bytes.try_into().map(Self).map_err(|_| Error::custom("a hash has 64 digits"))
    }
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        parse_time(&text).map(Self).ok_or_else(|| Error::custom("this is not a time in RFC 3339"))
    }
}

/// Parses a JSON file. `what` describes the expected contents in errors.
pub(super) fn read<T: DeserializeOwned>(file: &Path, what: &str) -> anyhow::Result<T> {
    serde_json::from_str(&read_text(file)?).with_context(|| format!("{} is not {what}", file.display()))
}

/// The text of a short file.
pub(super) fn read_text(file: &Path) -> anyhow::Result<String> {
    let context = || format!("cannot read {}", file.display());
    let mut bytes = Vec::new();
    let opened = std::fs::File::open(file).with_context(context)?;
    opened.take(FILE_LEN_MAX + 1).read_to_end(&mut bytes).with_context(context)?;
    anyhow::ensure!(bytes.len() as u64 <= FILE_LEN_MAX, "{} is longer than {FILE_LEN_MAX} bytes", file.display());
    Ok(vestibule_text::decode(&bytes).text.into_owned())
}
