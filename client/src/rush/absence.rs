//! Simulated buyers who drop out before holding a seat, or miss their turn in the queue.

use super::Percent;
use super::script::BuyerRng;

/// The fractions of buyers, from 0 to 1, who drop out or miss their turn. All are 0 by default.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
#[non_exhaustive]
pub struct Absences {
    /// Buyers who disconnect silently before holding a seat.
    pub gone: f64,
    /// Buyers who explicitly leave the queue before holding a seat.
    pub leave: f64,
    /// Buyers who miss their turn and rejoin.
    pub late: f64,
}

/// Command-line arguments for [`Absences`].
#[derive(Debug, Clone, clap::Args)]
#[non_exhaustive]
pub struct AbsenceArgs {
    /// Share of buyers who disconnect silently before holding a seat: while queuing, when called, or after admission.
    #[arg(long, value_name = "PERCENT", default_value = "2%")]
    pub gone: Percent,
    /// Share of buyers who explicitly leave the queue before holding a seat.
    #[arg(long, value_name = "PERCENT", default_value = "1%")]
    pub leave: Percent,
    /// Share of buyers who miss their turn and rejoin. The load test then runs longer than the claim timeout.
    #[arg(long, value_name = "PERCENT", default_value = "0%")]
    pub late: Percent,
}

impl AbsenceArgs {
    /// Converts the percentages to fractions from 0 to 1.
    pub fn absences(&self) -> Absences {
        Absences { gone: self.gone.share(), leave: self.leave.share(), late: self.late.share() }
    }
}

/// How a buyer drops out or misses their turn.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Absence {
    /// Disconnects silently at this point.
    Disconnects(DropoutPoint),
    /// Explicitly leaves the queue at this point.
    Leaves(DropoutPoint),
    /// Misses the claim deadline, then rejoins.
    Late,
}

/// The stage at which a buyer drops out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum DropoutPoint {
    Queued,
    Called,
    Admitted,
}

impl Absences {
    /// Picks a buyer's absence, if any, from a dedicated random stream. Without a queue, every buyer starts out
    /// admitted.
    pub(super) fn pick(&self, mut rng: BuyerRng, has_queue: bool) -> Option<Absence> {
        let roll = rng.fraction();
        let point = [DropoutPoint::Queued, DropoutPoint::Called, DropoutPoint::Admitted]
            [if has_queue { rng.below(3) } else { 2 }];
        match roll {
            roll if roll < self.gone => Some(Absence::Disconnects(point)),
            roll if roll < self.gone + self.leave => Some(Absence::Leaves(point)),
            roll if roll < self.gone + self.leave + self.late => Some(Absence::Late),
            _ => None,
        }
    }
}
