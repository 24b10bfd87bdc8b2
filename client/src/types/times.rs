//! RFC 3339 serde helpers for the types that `time::serde` does not cover.

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use time::OffsetDateTime;

#[derive(Serialize, Deserialize)]
#[serde(transparent)]
struct Time(#[serde(with = "time::serde::rfc3339")] OffsetDateTime);

pub(super) fn read_all<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<OffsetDateTime>, D::Error> {
    Ok(Vec::<Time>::deserialize(from)?.into_iter().map(|time| time.0).collect())
}

pub(crate) fn write_all<S: Serializer>(times: &[OffsetDateTime], to: S) -> Result<S::Ok, S::Error> {
    to.collect_seq(times.iter().copied().map(Time))
}

/// Writes `Some(None)` as `null`, which clears a time.
pub(super) fn write_or_clear<S: Serializer>(time: &Option<Option<OffsetDateTime>>, to: S) -> Result<S::Ok, S::Error> {
    time.flatten().map(Time).serialize(to)
}
