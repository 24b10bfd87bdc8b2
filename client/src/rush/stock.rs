//! The load generator's shared cache of seat states.
//!
//! Every buyer sends its own seat requests, but only for the changes since the newest response that any buyer received.
//! All responses update this cache. Reading 20,000 seats therefore costs one request and a small delta, not a megabyte
//! of JSON.

use super::SeatTally;
use super::script::BuyerRng;
use crate::{Error, SeatState};
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use tokio::time::Instant;

/// Cached seat states, ranked by popularity. A lower rank means that more buyers want the seat.
pub(super) struct SeatCache {
    sequence: u64,
    labels: Vec<Box<str>>,
    ranks: BTreeMap<Box<str>, u32>,
    states: Vec<SeatState>,
    available: BTreeSet<u32>,
    /// Seats that the server refused to hold, each with the sequence number up to which buyers skip it.
    refused: BTreeMap<u32, u64>,
    counts: SeatTally,
    /// When the last available seat was taken.
    empty_since: Option<Instant>,
}

impl SeatCache {
    /// Builds the cache from a full snapshot.
    pub(super) fn new(body: &[u8]) -> Result<Self, Error> {
        let body = parse(body)?;
        let mut seats = body.states;
        // Rank the seats by section, row and number, in natural sort order. The first are the most popular.
        seats.sort_by_cached_key(|(label, _)| natural_key(label));
        let mut stock = Self {
            sequence: body.sequence,
            labels: Vec::with_capacity(seats.len()),
            ranks: BTreeMap::new(),
            states: Vec::with_capacity(seats.len()),
            available: BTreeSet::new(),
            refused: BTreeMap::new(),
            counts: SeatTally::default(),
            empty_since: None,
        };
        for (rank, (label, state)) in seats.into_iter().enumerate() {
            let label: Box<str> = label.into();
            if stock.ranks.insert(label.clone(), rank as u32).is_some() {
                return Err(malformed(format!("seat {label} twice")));
            }
            stock.labels.push(label);
            stock.states.push(state);
            if state == SeatState::Available {
                stock.available.insert(rank as u32);
            }
            stock.counts.add(state);
        }
        stock.update_empty_since();
        Ok(stock)
    }

    /// Applies a delta. Stale deltas are ignored.
    pub(super) fn apply(&mut self, body: &[u8]) -> Result<(), Error> {
        let body = parse(body)?;
        if body.sequence < self.sequence {
            return Ok(());
        }
        self.sequence = body.sequence;
        self.refused.retain(|_, noted_at| *noted_at >= body.sequence);
        for (label, state) in body.states {
            let rank =
                *self.ranks.get(&*label).ok_or_else(|| malformed(format!("seat {label} was not there before")))?;
            self.set(rank, state);
        }
        self.update_empty_since();
        Ok(())
    }

    /// The sequence number to send as `since` in the next request.
    pub(super) fn sequence(&self) -> u64 {
        self.sequence
    }

    /// How many seats are in each state.
    pub(super) fn counts(&self) -> SeatTally {
        self.counts
    }

    /// When the last available seat was taken.
    pub(super) fn empty_since(&self) -> Option<Instant> {
        self.empty_since
    }

    /// Skips seats that were refused as taken, until a newer response arrives. Their state is unchanged, because the
    /// refusal may be older than the last response.
    pub(super) fn skip_unavailable(&mut self, seats: &[&str]) {
        self.skip_until(seats, self.sequence);
    }

    /// Permanently skips seats that were refused as reserved for accessibility needs.
    pub(super) fn skip_accessible(&mut self, seats: &[&str]) {
        self.skip_until(seats, u64::MAX);
    }

    /// Permanently skips the available seats, because the queue sells none of them.
    pub(super) fn skip_remaining(&mut self) {
        self.refused.extend(self.available.iter().map(|&rank| (rank, u64::MAX)));
        self.update_empty_since();
    }

    /// Whether any seat is available, excluding permanently skipped seats.
    pub(super) fn has_any_left(&self) -> bool {
        self.available.iter().any(|rank| self.refused.get(rank) != Some(&u64::MAX))
    }

    fn skip_until(&mut self, seats: &[&str], until: u64) {
        for label in seats {
            if let Some(&rank) = self.ranks.get(*label) {
                self.refused.insert(rank, until);
            }
        }
        self.update_empty_since();
    }

    /// Chooses up to `party` seats. Popular ones are chosen far more often, so that buyers compete for them.
    pub(super) fn pick(&self, rng: &mut BuyerRng, party: usize) -> Vec<String> {
        let preferred_rank = (self.labels.len() as f64 * rng.fraction().powi(3)) as u32;
        let around = self.available.range(preferred_rank..).chain(self.available.range(..preferred_rank));
        around
            .filter(|rank| !self.refused.contains_key(rank))
            .take(party)
            .map(|&rank| self.labels[rank as usize].to_string())
            .collect()
    }

    /// Every seat with its state.
    pub(super) fn states(&self) -> BTreeMap<String, SeatState> {
        self.labels.iter().map(|label| label.to_string()).zip(self.states.iter().copied()).collect()
    }

    fn set(&mut self, rank: u32, state: SeatState) {
        let before = std::mem::replace(&mut self.states[rank as usize], state);
        self.counts.remove(before);
        self.counts.add(state);
        if state == SeatState::Available {
            self.available.insert(rank);
        } else {
            self.available.remove(&rank);
        }
    }

    fn update_empty_since(&mut self) {
        if self.available.iter().any(|rank| !self.refused.contains_key(rank)) {
            self.empty_since = None;
        } else if self.empty_since.is_none() {
            self.empty_since = Some(Instant::now());
        }
    }
}

/// Reads the sequence, counts and states of a response, and whether it has areas.
pub(super) fn parse(body: &[u8]) -> Result<SeatsResponse<'_>, Error> {
    serde_json::from_slice(body).map_err(|error| malformed(error.to_string()))
}

#[derive(Deserialize)]
pub(super) struct SeatsResponse<'a> {
    pub(super) sequence: u64,
    pub(super) counts: SeatTally,
    #[serde(borrow, deserialize_with = "pairs")]
    pub(super) states: Vec<(Cow<'a, str>, SeatState)>,
    #[serde(default)]
    pub(super) areas: serde_json::Value,
}

impl SeatsResponse<'_> {
    /// Whether the showtime has standing areas, whose places `counts` may include.
    pub(super) fn has_areas(&self) -> bool {
        match &self.areas {
            serde_json::Value::Array(areas) => !areas.is_empty(),
            serde_json::Value::Object(areas) => !areas.is_empty(),
            _ => false,
        }
    }
}

/// Reads a map as a list with borrowed keys, without building a tree or copying.
fn pairs<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<(Cow<'de, str>, SeatState)>, D::Error> {
    #[derive(Deserialize)]
    #[serde(transparent)]
    struct Label<'a>(#[serde(borrow)] Cow<'a, str>);

    struct Pairs;

    impl<'de> Visitor<'de> for Pairs {
        type Value = Vec<(Cow<'de, str>, SeatState)>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("a map from seat to state")
        }

        fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
            let mut pairs = Vec::with_capacity(map.size_hint().unwrap_or(0));
            while let Some((Label(label), state)) = map.next_entry()? {
                pairs.push((label, state));
            }
            Ok(pairs)
        }
    }

    deserializer.deserialize_map(Pairs)
}

/// Sorts `Stalls-C-9` before `Stalls-C-10`.
fn natural_key(label: &str) -> (String, u32, String, u32, String) {
    let mut parts = label.rsplitn(3, '-');
    let number = parts.next().unwrap_or_default();
    let row = parts.next().unwrap_or_default();
    let section = parts.next().unwrap_or_default();
    let value = |text: &str| text.parse().unwrap_or(u32::MAX);
    (section.to_owned(), value(row), row.to_owned(), value(number), number.to_owned())
}

fn malformed(reason: String) -> Error {
    Error::Malformed { status: 200, reason }
}

#[cfg(test)]
mod tests {
    use super::super::script::Script;
    use super::*;

    #[test]
    fn applies_deltas_and_ignores_stale_ones() {
        let full = br#"{"sequence": 5, "counts": {"available": 3, "sold": 1},
            "states": {"A-1-10": "available", "A-1-9": "available", "A-1-1": "sold", "B-1-1": "available"}}"#;
        let mut stock = SeatCache::new(full).unwrap();
        assert_eq!(
            stock.labels.iter().map(|label| &**label).collect::<Vec<_>>(),
            ["A-1-1", "A-1-9", "A-1-10", "B-1-1"]
        );
        assert_eq!(stock.counts(), SeatTally { available: 3, sold: 1, ..SeatTally::default() });
        stock.apply(br#"{"sequence": 7, "counts": {}, "states": {"A-1-9": "held"}}"#).unwrap();
        stock.apply(br#"{"sequence": 6, "counts": {}, "states": {"A-1-9": "available"}}"#).unwrap();
        assert_eq!((stock.counts().held, stock.sequence()), (1, 7));
        assert!(stock.apply(br#"{"sequence": 8, "counts": {}, "states": {"C-1-1": "held"}}"#).is_err());

        let mut rng = Script::generate(1, 1, 0.0, 0.0).rng;
        for _ in 0..100 {
            let picked = stock.pick(&mut rng, 5);
            assert_eq!(picked.len(), 2);
            assert!(picked.iter().all(|label| ["A-1-10", "B-1-1"].contains(&label.as_str())));
        }
        stock.skip_unavailable(&["A-1-10", "B-1-1", "nowhere"]);
        assert!(stock.empty_since().is_some() && stock.pick(&mut rng, 1).is_empty());
        // The refusal may be stale, so the cached state is unchanged.
        assert_eq!(stock.states()["A-1-10"], SeatState::Available);
        stock.apply(br#"{"sequence": 9, "counts": {}, "states": {"B-1-1": "available"}}"#).unwrap();
        assert!(stock.empty_since().is_none());
        assert_eq!(stock.pick(&mut rng, 5).len(), 2);

        stock.skip_accessible(&["B-1-1"]);
        stock.apply(br#"{"sequence": 10, "counts": {}, "states": {"B-1-1": "available"}}"#).unwrap();
        assert_eq!(stock.pick(&mut rng, 5), ["A-1-10"]);
        assert!(stock.has_any_left());
        stock.apply(br#"{"sequence": 11, "counts": {}, "states": {"A-1-10": "sold"}}"#).unwrap();
        assert!(!stock.has_any_left() && stock.counts().available == 1);
    }
}
