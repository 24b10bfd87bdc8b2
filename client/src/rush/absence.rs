//! Buyers who leave before they hold a seat, and those who come late.

use super::Percent;
use super::script::BuyerRng;

/// The shares of buyers, 0 to 1, who are not there when it matters. By default everybody is.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
#[non_exhaustive]
pub struct Absences {
    /// Leave before they hold a seat, without a word.
    pub gone: f64,
    /// Give up their place before they hold a seat.
    pub leave: f64,
    /// Miss their call, and join again.
    pub late: f64,
}

/// The command line of [`Absences`].
#[derive(Debug, Clone, clap::Args)]
#[non_exhaustive]
pub struct AbsenceArgs {
    /// Share of buyers who leave before they hold a seat, without a word: in line, when called, or inside.
    #[arg(long, default_value = "2%")]
    pub gone: Percent,
    /// Share of buyers who give up their place before they hold a seat.
    #[arg(long, default_value = "1%")]
    pub leave: Percent,
    /// Share of buyers who miss their call and join again. The rush lasts longer than the time to claim a call.
    #[arg(long, default_value = "0%")]
    pub late: Percent,
}

impl AbsenceArgs {
    /// The shares from 0 to 1.
    pub fn absences(&self) -> Absences {
        Absences { gone: self.gone.share(), leave: self.leave.share(), late: self.late.share() }
    }
}

/// How a buyer is absent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Absence {
    /// Leaves at this point without a word.
    Gone(DropoutPoint),
    /// Gives up the place at this point.
    Leaves(DropoutPoint),
    /// Is away from the call until it is over.
    Late,
}

/// How far a buyer comes who does not stay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum DropoutPoint {
    Queued,
    Called,
    Admitted,
}

impl Absences {
    /// How a buyer is absent, if it is: `dice` are for this alone. Without a line, everybody is inside at once.
    pub(super) fn draw(&self, mut rng: BuyerRng, has_queue: bool) -> Option<Absence> {
        let roll = rng.roll();
        let point = [DropoutPoint::Queued, DropoutPoint::Called, DropoutPoint::Admitted][if has_queue { rng.below(3) } else { 2 }];
        match roll {
            roll if roll < self.gone => Some(Absence::Gone(point)),
            roll if roll < self.gone + self.leave => Some(Absence::Leaves(point)),
            roll if roll < self.gone + self.leave + self.late => Some(Absence::Late),
            _ => None,
        }
    }
}
