//! An event as it is stored and delivered.

use super::Event;
use crate::{Sequence, ShowtimeId, Timestamp, codec};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

/// An event with its position, its time and its link in the hash chain of its showtime.
///
/// `chain = SHA-256(previous chain of the showtime ‖ codec::encode(sequence, at, showtime, event))`; the first link
/// follows 32 zero bytes. Events without a showtime have a chain of their own in each group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventRecord {
    /// Its position in the group.
    pub sequence: Sequence,
    /// Log time.
    pub at: Timestamp,
    /// The showtime it belongs to.
    pub showtime: Option<ShowtimeId>,
    /// The event.
    pub event: Event,
    /// Its link in the chain.
    pub chain: [u8; 32],
}

impl EventRecord {
    /// Computes this record's hash chain link from the previous link.
    pub fn link(&self, previous: &[u8; 32]) -> [u8; 32] {
        let bytes = codec::encode(&(self.sequence, self.at, self.showtime, &self.event));
        Sha256::new().chain_update(previous).chain_update(bytes).finalize().into()
    }
}
