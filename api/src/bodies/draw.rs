//! The draw (the lottery for queue positions) and its proofs. `vestibule draw verify` reads this format.

use crate::hex::{from_hex, to_hex};
use crate::time::Time;
use crate::words::Hex;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The public record of a draw. Fields that are not known yet are omitted.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DrawBody {
    /// SHA-256 of the secret, published before anybody joins.
    #[schema(value_type = Hex)]
    pub commitment: String,
    /// When the queue opens. Entry to a draw closes at this time, never earlier.
    pub opens_at: Option<Time>,
    /// The entry deadline in a FIFO queue. Buyers who join by this time get random positions, and later buyers follow
    /// in join order.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub lots_until: Option<Time>,
    /// When the list of entrants was closed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub closed_at: Option<Time>,
    /// The latest announced opening time, if the opening was brought forward.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub moved_from: Option<Time>,
    /// When the opening was brought forward.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub moved_at: Option<Time>,
    /// The public randomness that the draw waits for.
    pub beacon_plan: Option<BeaconPlanBody>,
    #[serde(flatten)]
    pub entrants: Option<EntrantsBody>,
    #[serde(flatten)]
    pub drawn: Option<DrawnBody>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct BeaconPlanBody {
    pub source: String,
    pub round: u64,
}

/// The entrants, fixed before the randomness is published.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EntrantsBody {
    /// How many tickets take part.
    pub entrants: u64,
    /// The Merkle root over all entrants.
    #[schema(value_type = Hex)]
    pub merkle_root: String,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct DrawnBody {
    #[schema(value_type = Hex)]
    pub secret: String,
    /// The beacon's value for the planned round.
    #[schema(value_type = Option<Hex>)]
    pub beacon: Option<String>,
    /// The seed that determines the order of the tickets.
    #[schema(value_type = Hex)]
    pub seed: String,
    /// The number of shuffle rounds.
    pub rounds: u8,
}

/// The Merkle inclusion proof for a queue ticket in a draw.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReceiptBody {
    /// The number of the ticket.
    pub number: u64,
    #[schema(value_type = Hex)]
    pub subject_hash: String,
    #[schema(value_type = Hex)]
    pub leaf: String,
    /// The sibling hashes on the path from the leaf to the Merkle root.
    #[schema(value_type = Vec<Hex>)]
    pub proof: Vec<String>,
    #[schema(value_type = Hex)]
    pub merkle_root: String,
    /// The queue position. `null` before the draw.
    pub place: Option<u64>,
}

/// The body of `POST /showtimes/{id}/queue/beacon`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = RandomnessInput)]
pub struct BeaconInput {
    /// The beacon round planned for the sale.
    pub round: u64,
    /// The beacon's value for that round, in hex. For drand, this is the signature, followed by the previous signature
    /// if the round is chained.
    #[serde(serialize_with = "to_hex", deserialize_with = "from_hex")]
    #[schema(value_type = Hex)]
    pub randomness: Vec<u8>,
}
