//! Conversions for [`bodies::draw`](crate::bodies::draw).

use crate::bodies::draw::{BeaconPlanBody, DrawBody, DrawnBody, EntrantsBody, ReceiptBody};
use crate::hex::hex;
use crate::time::Time;
use vestibule_engine::{BeaconPlan, DrawBundle, DrawTimes, Entrants, Inclusion, Timestamp};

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
            opens_at: draw.opens_at.map(Time::from),
            lots_until: draw.lots_until.map(Time::from),
            closed_at: draw.times.closed_at.map(Time::from),
            moved_from: draw.times.moved.map(|moved| Time::from(moved.from)),
            moved_at: draw.times.moved.map(|moved| Time::from(moved.at)),
            beacon_plan: draw.plan.map(BeaconPlanBody::from),
            entrants: entrants
                .map(|fixed| EntrantsBody { entrants: fixed.count, merkle_root: hex(&fixed.merkle_root) }),
            drawn,
        }
    }
}
