//! The draw (the lottery for queue positions) and its proofs. `vestibule draw verify` reads this format.

use crate::hex::{from_hex, hex};
use crate::time::Time;
use crate::words::Hex;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{BeaconPlan, DrawBundle, DrawTimes, Entrants, Inclusion, Timestamp};

/// The public record of a draw. Fields that are not known yet are omitted.
#[derive(Debug, Serialize, ToSchema)]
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

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct BeaconPlanBody {
    pub source: String,
    pub round: u64,
}

/// The entrants, fixed before the randomness is published.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EntrantsBody {
    /// How many tickets take part.
    pub entrants: u64,
    /// The Merkle root over all entrants.
    #[schema(value_type = Hex)]
    pub merkle_root: String,
}

#[derive(Debug, Serialize, ToSchema)]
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

impl From<&DrawBundle> for DrawnBody {
    fn from(DrawBundle { secret, beacon, seed, rounds, .. }: &DrawBundle) -> Self {
        Self { secret: hex(secret), beacon: beacon.as_deref().map(hex), seed: hex(seed), rounds: *rounds }
    }
}

impl From<BeaconPlan> for BeaconPlanBody {
    fn from(BeaconPlan { source, round }: BeaconPlan) -> Self {
        Self { source, round }
    }
}

/// The Merkle inclusion proof for a queue ticket in a draw.
#[derive(Debug, Serialize, ToSchema)]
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

impl ReceiptBody {
    /// `place` is the queue position, known after the draw.
    pub fn new(inclusion: Inclusion, place: Option<u64>) -> Self {
        let Inclusion { number, subject_hash, leaf, proof, merkle_root } = inclusion;
        Self {
            number: number.0,
            subject_hash: hex(&subject_hash),
            leaf: hex(&leaf),
            proof: proof.iter().map(|hash| hex(hash)).collect(),
            merkle_root: hex(&merkle_root),
            place,
        }
    }
}

/// The body of `POST /showtimes/{id}/queue/beacon`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = RandomnessInput)]
pub struct BeaconInput {
    /// The beacon round planned for the sale.
    pub round: u64,
    /// The beacon's value for that round, in hex. For drand, this is the signature, followed by the previous signature
    /// if the round is chained.
    #[serde(deserialize_with = "from_hex")]
    #[schema(value_type = Hex)]
    pub randomness: Vec<u8>,
}

/// The public record of a draw.
pub struct PublicDraw {
    /// SHA-256 of the secret.
    pub commitment: [u8; 32],
    /// The beacon round that the draw will use, or has used.
    pub plan: Option<BeaconPlan>,
    /// The planned opening.
    pub opens_at: Option<Timestamp>,
    /// The entry deadline, if earlier than the opening: only buyers who join by then enter the draw.
    pub lots_until: Option<Timestamp>,
    /// When entry closed, and whether that time was moved.
    pub times: DrawTimes,
    /// The entrants, once entry has closed.
    pub entrants: Option<Entrants>,
    /// The complete verification data, available after the draw.
    pub bundle: Option<Box<DrawBundle>>,
}

impl From<PublicDraw> for DrawBody {
    fn from(draw: PublicDraw) -> Self {
        let drawn = draw.bundle.as_deref().map(DrawnBody::from);
        let entrants = draw.entrants;
        Self {
            commitment: hex(&draw.commitment),
            opens_at: draw.opens_at.map(Time),
            lots_until: draw.lots_until.map(Time),
            closed_at: draw.times.closed_at.map(Time),
            moved_from: draw.times.moved.map(|moved| Time(moved.from)),
            moved_at: draw.times.moved.map(|moved| Time(moved.at)),
            beacon_plan: draw.plan.map(BeaconPlanBody::from),
            entrants: entrants
                .map(|fixed| EntrantsBody { entrants: fixed.count, merkle_root: hex(&fixed.merkle_root) }),
            drawn,
        }
    }
}
