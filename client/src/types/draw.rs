//! What anybody needs to check a draw. Hashes and secrets are in hex.

use super::Beacon;
use serde::Deserialize;
use time::OffsetDateTime;

/// What is public about a draw. What is not known yet is `None`.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Draw {
    /// SHA-256 of the secret, published before anybody joins.
    pub commitment: String,
    /// When the line opens.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub opens_at: Option<OffsetDateTime>,
    /// For a line in join order: only those who join by then are drawn.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub lots_until: Option<OffsetDateTime>,
    /// When the list of those who take part was closed.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub closed_at: Option<OffsetDateTime>,
    /// The latest opening that was announced, if it was moved to an earlier time.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub moved_from: Option<OffsetDateTime>,
    /// When it was moved.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub moved_at: Option<OffsetDateTime>,
    /// The public randomness that the draw waits for.
    pub beacon_plan: Option<Beacon>,
    /// How many tickets take part.
    pub entrants: Option<u64>,
    /// The root of the tree over all of them.
    pub merkle_root: Option<String>,
    /// The secret, once the line is drawn.
    pub secret: Option<String>,
    /// What the source published for the planned round.
    pub beacon: Option<String>,
    /// What the order of the tickets follows from.
    pub seed: Option<String>,
    /// How often tickets are swapped.
    pub rounds: Option<u32>,
}

/// The proof that a ticket takes part in a draw.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Receipt {
    /// The number of the ticket.
    pub number: u64,
    /// The hash that stands for its buyer.
    pub subject_hash: String,
    /// Its leaf in the tree.
    pub leaf: String,
    /// The hashes on the way from the leaf to the root.
    pub proof: Vec<String>,
    /// The root of the tree.
    pub merkle_root: String,
    /// Its place in line; `None` until it is drawn.
    pub place: Option<u64>,
}
