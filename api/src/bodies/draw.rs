//! The draw and its proofs. `vestibule draw verify` reads this format.

use crate::hex::{from_hex, hex};
use crate::time::Time;
use crate::words::Hex;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{BeaconPlan, DrawBundle, DrawTimes, Entrants, Inclusion, Timestamp};

/// What is public about a draw. Members that are not known yet are left out.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DrawBody {
    /// SHA-256 of the secret, published before anybody joins.
    #[schema(value_type = Hex)]
    pub commitment: String,
    /// When the line opens. A draw closes then, and never earlier.
    pub opens_at: Option<Time>,
    /// For a line in join order: only those who join by then are drawn.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub lots_until: Option<Time>,
    /// When the list of those who take part was closed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub closed_at: Option<Time>,
    /// The latest opening that was announced, if it was moved to an earlier time.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub moved_from: Option<Time>,
    /// When it was moved.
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

/// What is known before the randomness is published.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EntrantsBody {
    /// How many tickets take part.
    pub entrants: u64,
    /// The root of the tree over all of them.
    #[schema(value_type = Hex)]
    pub merkle_root: String,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct DrawnBody {
    #[schema(value_type = Hex)]
    pub secret: String,
    /// What the source published for the planned round.
    #[schema(value_type = Option<Hex>)]
    pub beacon: Option<String>,
    /// What the order of the tickets follows from.
    #[schema(value_type = Hex)]
    pub seed: String,
    /// How often tickets are swapped.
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

/// The proof that a ticket takes part.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReceiptBody {
    /// The number of the ticket.
    pub number: u64,
    #[schema(value_type = Hex)]
    pub subject_hash: String,
    #[schema(value_type = Hex)]
    pub leaf: String,
    /// The hashes on the way from the leaf to the root.
    #[schema(value_type = Vec<Hex>)]
    pub proof: Vec<String>,
    #[schema(value_type = Hex)]
    pub merkle_root: String,
    /// `null` until it is drawn.
    pub place: Option<u64>,
}

impl ReceiptBody {
    /// `place` is the place in line, once it is drawn.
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
    /// The round that the sale plans.
    pub round: u64,
    /// What the source published for that round, in hex. For drand that is the signature, followed by the previous one
    /// if the round signs that too.
    #[serde(deserialize_with = "from_hex")]
    #[schema(value_type = Hex)]
    pub randomness: Vec<u8>,
}

/// What is public about a draw.
pub struct PublicDraw {
    /// SHA-256 of the secret.
    pub commitment: [u8; 32],
    /// The public randomness that it waits for, or was made with.
    pub plan: Option<BeaconPlan>,
    /// The planned opening.
    pub opens_at: Option<Timestamp>,
    /// When the entrants are to be fixed, if that is earlier: only those who join first are drawn.
    pub lots_until: Option<Timestamp>,
    /// When they were fixed, and whether that was moved.
    pub times: DrawTimes,
    /// Who takes part, once that is fixed.
    pub entrants: Option<Entrants>,
    /// All data of the draw, once it is made.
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
