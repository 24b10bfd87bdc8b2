//! The public data for verifying a draw. Hashes and secrets are in hex.

use super::Beacon;
use serde::Deserialize;
use time::OffsetDateTime;

/// The public record of a draw. Fields that are not known yet are `None`.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Draw {
    /// SHA-256 of the secret, published before anybody joins.
    pub commitment: String,
    /// When the queue opens.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub opens_at: Option<OffsetDateTime>,
    /// The entry deadline in a FIFO queue. Buyers who join by this time get random positions, and later buyers follow
    /// in join order.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub lots_until: Option<OffsetDateTime>,
    /// When the list of entrants was closed.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub closed_at: Option<OffsetDateTime>,
    /// The latest announced opening time, if the opening was brought forward.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub moved_from: Option<OffsetDateTime>,
    /// When the opening was brought forward.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub moved_at: Option<OffsetDateTime>,
    /// The public randomness that the draw waits for.
    pub beacon_plan: Option<Beacon>,
    /// How many tickets take part.
    pub entrants: Option<u64>,
    /// The Merkle root over all entrants.
    pub merkle_root: Option<String>,
    /// The secret, revealed after the draw.
    pub secret: Option<String>,
    /// The beacon's value for the planned round.
    pub beacon: Option<String>,
    /// The seed that determines the order of the tickets.
    pub seed: Option<String>,
    /// The number of shuffle rounds.
    pub rounds: Option<u32>,
}

/// The Merkle inclusion proof for a queue ticket in a draw.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Receipt {
    /// The number of the ticket.
    pub number: u64,
    /// The hash that identifies the buyer.
    pub subject_hash: String,
    /// The ticket's leaf in the Merkle tree.
    pub leaf: String,
    /// The sibling hashes on the path from the leaf to the Merkle root.
    pub proof: Vec<String>,
    /// The root of the tree.
    pub merkle_root: String,
    /// The queue position. `None` before the draw.
    pub place: Option<u64>,
}
