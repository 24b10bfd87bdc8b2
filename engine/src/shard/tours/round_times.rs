//! When a round may open.

use crate::protocol::tours::round_clash;
use crate::shard::Shard;
use crate::{ROUND_TOO_LATE_REASON, Refusal, Timestamp, TourId};

impl Shard {
    /// When the last date starts that is neither cancelled nor replaced.
    pub(in crate::shard) fn last_start(&self, tour: TourId) -> Option<Timestamp> {
        self.live_dates(tour).filter_map(|date| self.notifications.start_of(date.id)).max()
    }

    /// Checks the opening of a new round, or a round's new opening. A round that staff have closed keeps its time, because
    /// they can reopen it. A tour without dates accepts any time, because its rounds are created first.
    pub(in crate::shard) fn check_opening(&self, tour: TourId, opens_at: Option<Timestamp>) -> Result<(), Refusal> {
        let Some(at) = opens_at else { return Ok(()) };
        if !self.state.rules().checks_round_times {
            return Ok(());
        }
        let mut others = self.named_rounds(tour).map(|(id, name)| (&self.showtimes[&id], name));
        if let Some((other, name)) = others.find(|(it, _)| it.sale().opens_at == opens_at && !it.is_superseded()) {
            return Err(round_clash(name, other.id));
        }
        if self.last_start(tour).is_some_and(|start| at >= start) {
            return Err(Refusal::out_of_bounds("opensAt", ROUND_TOO_LATE_REASON));
        }
        Ok(())
    }
}
