//! Time stands still for buyers called and inside while their line is closed. Nobody can enter then, and the line may have
//! been closed by mistake. If it opens again, they have the time that they had left, and the seats that they held.

use super::Shard;
use super::deadlines::Due;
use super::outage::Shift;
use super::showtime::Showtime;
use crate::group_state::Events;
use crate::{Millis, QueueState, ShowtimeId, Timestamp};
use serde::{Deserialize, Serialize};

/// For how long time stands still in a closed line.
pub(super) const FREEZE_MAX: Millis = Millis(30 * 60_000);

/// How a line was closed.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Closing {
    /// Whether it still waited for its opening.
    pub(crate) was_ahead: bool,
    /// Since when time stands still, if somebody was called or inside, and if that is not over.
    pub(crate) still_since: Option<Timestamp>,
}

impl Showtime {
    /// Since when time stands still for those called and inside.
    pub(super) fn still_since(&self) -> Option<Timestamp> {
        self.closing.get()?.still_since
    }

    /// When calls and sessions end.
    pub(super) fn admission_deadlines(&self) -> Vec<(Timestamp, Due)> {
        let (id, queue) = (self.id, &self.queue);
        let claims = queue.live_segments().map(|(number, segment)| (segment.claim_by, Due::Claims(id, number)));
        let again = queue.called_again().map(|(ticket, claim_by)| (claim_by, Due::ClaimAgain(id, ticket)));
        let sessions = queue.sessions().map(|(ticket, until)| (until, Due::Session(id, ticket)));
        claims.chain(again).chain(sessions).collect()
    }
}

impl Shard {
    /// Remembers how a line is closed, and stops the time. It is not closed yet.
    pub(crate) fn freeze_deadlines(&mut self, id: ShowtimeId) {
        if !self.state.rules().closing_stops_time {
            return;
        }
        let (showtime, now) = (&self.showtimes[&id], self.state.now);
        let was_ahead = matches!(showtime.queue.head.state, QueueState::Scheduled | QueueState::Prequeue);
        let still_since = Some(now).filter(|_| showtime.queue.head.active > 0);
        if still_since.is_some() {
            showtime.admission_deadlines().into_iter().for_each(|(at, due)| self.deadlines.remove(at, due));
            self.deadlines.insert(now + FREEZE_MAX, Due::Resumption(id));
        }
        self.showtime_mut(id).closing.set(Some(Closing { was_ahead, still_since }));
    }

    /// Lets time go on, because the line opens again. Gives whether it had been closed before its opening.
    pub(crate) fn unfreeze_deadlines(&mut self, id: ShowtimeId, events: &mut Events) -> bool {
        let Some(Closing { was_ahead, still_since }) = self.showtimes[&id].closing.get() else { return false };
        self.showtime_mut(id).closing.set(None);
        if let Some(since) = still_since {
            self.deadlines.remove(since + FREEZE_MAX, Due::Resumption(id));
            self.showtimes[&id].admission_deadlines().into_iter().for_each(|(at, due)| self.deadlines.insert(at, due));
            self.move_deadlines(Some(id), Shift::since(since, self.state.now), events);
        }
        was_ahead
    }

    /// Keeps a hold or an unpaid order a little longer, if time stands still in a line that was closed by hand. Gives
    /// whether it does. The deadline is already removed.
    pub(super) fn extend_while_frozen(&mut self, due: Due, events: &mut Events) -> bool {
        let (Some(id), now) = (self.showtime_of(due), self.state.now) else { return false };
        let showtime = &self.showtimes[&id];
        let is_still = showtime.still_since().is_some() && showtime.sale().closes_at.is_none_or(|at| at > now);
        if is_still {
            self.deadlines.insert(now, due);
            self.move_deadlines(Some(id), Shift::since(now, now), events);
        }
        is_still
    }

    /// Ends what stood still for too long. The deadline is already removed.
    pub(super) fn end_freeze(&mut self, id: ShowtimeId) {
        let now = self.state.now;
        let showtime = self.showtime_mut(id);
        let closing = showtime.closing.get().map(|closing| Closing { still_since: None, ..closing });
        showtime.closing.set(closing);
        for (at, due) in showtime.admission_deadlines() {
            let at = at.max(now);
            self.set_expiry(due, at, Millis(0));
            self.deadlines.insert(at, due);
        }
    }

    /// Removes the end of a call or a session from the deadlines. While time stands still it is not among them.
    pub(crate) fn remove_admission_deadline(&mut self, id: ShowtimeId, at: Timestamp, due: Due) {
        if self.showtimes[&id].still_since().is_none() {
            self.deadlines.remove(at, due);
        }
    }
}
