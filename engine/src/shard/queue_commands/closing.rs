//! Freezes the deadlines of called and admitted buyers while their queue is closed.
//!
//! Buyers cannot enter a closed queue, and it may have been closed by mistake. If it reopens, they keep their remaining
//! time and their held seats.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::outage::Shift;
use crate::shard::showtime::{Closing, Showtime};
use crate::{Millis, QueueState, ShowtimeId, Timestamp};

/// The maximum time for which deadlines stay frozen in a closed queue.
pub(in crate::shard) const FREEZE_MAX: Millis = Millis(30 * 60_000);

impl Showtime {
    /// When the deadlines of called and admitted buyers were frozen.
    pub(in crate::shard) fn frozen_since(&self) -> Option<Timestamp> {
        self.closing.get()?.still_since
    }

    /// The deadlines of all calls and sessions.
    pub(in crate::shard) fn admission_deadlines(&self) -> Vec<(Timestamp, Due)> {
        let id = self.id;
        let queue = &self.queue;
        let claims = queue.live_segments().map(|(number, segment)| (segment.claim_by, Due::Claims(id, number)));
        let again = queue.called_again().map(|(ticket, claim_by)| (claim_by, Due::RecallClaim(id, ticket)));
        // The limit spares a queue without active buyers the scan of its tickets.
        let sessions =
            queue.sessions().take(queue.head.active as usize).map(|(ticket, until)| (until, Due::Session(id, ticket)));
        claims.chain(again).chain(sessions).collect()
    }
}

impl Shard {
    /// Records the queue's state and freezes its deadlines. Call this before closing the queue.
    pub(crate) fn freeze_deadlines(&mut self, id: ShowtimeId) {
        if !self.state.rules().closing_stops_time {
            return;
        }
        let showtime = &self.showtimes[&id];
        let now = self.state.now;
        let was_ahead = matches!(showtime.queue.head.state, QueueState::Scheduled | QueueState::Prequeue);
        let still_since = (showtime.queue.head.active > 0).then_some(now);
        if still_since.is_some() {
            showtime.admission_deadlines().into_iter().for_each(|(at, due)| self.deadlines.remove(at, due));
            self.deadlines.insert(now + FREEZE_MAX, Due::Unfreeze(id));
        }
        self.showtime_mut(id).closing.set(Some(Closing { was_ahead, still_since }));
    }

    /// Unfreezes deadlines when the queue reopens. Returns whether it had been closed before its opening.
    pub(crate) fn unfreeze_deadlines(&mut self, id: ShowtimeId, events: &mut Events) -> bool {
        let Some(Closing { was_ahead, still_since }) = self.showtimes[&id].closing.get() else { return false };
        self.showtime_mut(id).closing.set(None);
        if let Some(since) = still_since {
            self.deadlines.remove(since + FREEZE_MAX, Due::Unfreeze(id));
            self.showtimes[&id].admission_deadlines().into_iter().for_each(|(at, due)| self.deadlines.insert(at, due));
            self.move_deadlines(Some(id), Shift::since(since, self.state.now), events);
        }
        was_ahead
    }

    /// Briefly extends a hold or unpaid order if its queue was closed manually and is frozen. Returns whether it was
    /// extended. The caller has already removed the deadline.
    pub(in crate::shard) fn extend_while_frozen(&mut self, due: Due, events: &mut Events) -> bool {
        let (Some(id), now) = (self.showtime_of(due), self.state.now) else { return false };
        let showtime = &self.showtimes[&id];
        let is_still = showtime.frozen_since().is_some() && showtime.sale().closes_at.is_none_or(|at| at > now);
        if is_still {
            self.deadlines.insert(now, due);
            self.move_deadlines(Some(id), Shift::since(now, now), events);
        }
        is_still
    }

    /// Ends a freeze that has reached its time limit. The caller has already removed the deadline.
    pub(in crate::shard) fn end_freeze(&mut self, id: ShowtimeId) {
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

    /// Removes the deadline of a call or session. Frozen deadlines are not scheduled, so they need no removal.
    pub(crate) fn remove_admission_deadline(&mut self, id: ShowtimeId, at: Timestamp, due: Due) {
        if self.showtimes[&id].frozen_since().is_none() {
            self.deadlines.remove(at, due);
        }
    }
}
