//! Entry windows: the days on which a category admits. Guests count as inside until their window ends.

use super::scan_log::{LoggedScan, replay};
use crate::shard::{Events, Shard};
use crate::{ENTRY_WINDOWS_MAX, EntryWindow, Event, LineId, Millis, Refusal, ShowtimeId, Timestamp};

impl Shard {
    pub(in crate::shard) fn set_entry_windows(
        &mut self,
        id: ShowtimeId,
        windows: &[EntryWindow],
        events: &mut Events,
    ) -> Result<(), Refusal> {
        self.check_entry_windows(id, windows)?;

        self.attributes.get_or_default(id).options.windows = windows.to_vec();
        events.push(id, Event::PricingChanged);
        if self.state.rules().withholds_ended_days {
            self.update_ended_days(id);
            self.release_withheld_places(id, events);
        }
        Ok(())
    }

    pub(in crate::shard) fn check_entry_windows(&self, id: ShowtimeId, windows: &[EntryWindow]) -> Result<(), Refusal> {
        if windows.len() > ENTRY_WINDOWS_MAX {
            return Err(Refusal::out_of_bounds("items", format!("there are more than {ENTRY_WINDOWS_MAX} windows")));
        }
        if windows.iter().any(|it| it.until <= it.from) || !windows.is_sorted_by(|one, next| one.until <= next.from) {
            return Err(Refusal::out_of_bounds(
                "until",
                "each window must end after it begins, and before the next begins",
            ));
        }
        let map = &self.showtimes[&id].seat_map;
        if windows.iter().any(|it| it.categories.last().and_then(|&last| map.category(last)).is_none()) {
            return Err(Refusal::out_of_bounds("categories", "expected at least one category of the seat map"));
        }
        Ok(())
    }

    /// Whether a pass is valid at this time.
    pub(super) fn is_valid_at(&self, id: ShowtimeId, line_id: LineId, at: Timestamp) -> bool {
        let Some(options) = self.options_of(id).filter(|it| !it.windows.is_empty()) else { return true };
        let mut own = options.windows_of(self.showtimes[&id].category_of(line_id)).peekable();
        own.peek().is_none() || own.any(|it| (it.from..it.until).contains(&at))
    }

    /// Refuses to sell places whose last window has ended.
    pub(in crate::shard) fn require_entry_ahead(&self, id: ShowtimeId, places: &crate::Places) -> Result<(), Refusal> {
        let Some(options) = self.options_of(id).filter(|it| !it.windows.is_empty()) else { return Ok(()) };
        let last = |line_id| options.windows_of(self.showtimes[&id].category_of(line_id)).last();
        if places.line_ids().into_iter().filter_map(last).any(|it| it.until <= self.state.now) {
            return Err(Refusal::out_of_bounds("holdId", crate::ENTRY_ENDED_REASON));
        }
        Ok(())
    }

    /// Like [`Self::require_entry_ahead`], for the steps before and after an order that older levels do not check.
    pub(in crate::shard) fn require_not_withheld(&self, id: ShowtimeId, places: &crate::Places) -> Result<(), Refusal> {
        if self.state.rules().withholds_ended_days { self.require_entry_ahead(id, places) } else { Ok(()) }
    }

    /// Whether guests may still come: until a day after the start, or until the last entry day has ended.
    pub(in crate::shard) fn may_still_admit(&self, id: ShowtimeId) -> bool {
        const DAY: Millis = Millis::from_secs(24 * 60 * 60);
        let now = self.state.now;
        let has_day_ahead = self.options_of(id).is_some_and(|it| it.windows.iter().any(|day| now < day.until));
        has_day_ahead || self.notifications.start_of(id).is_none_or(|start| now < start + DAY)
    }

    /// When a visit that begins at this time ends by itself.
    pub(super) fn end_of_visit(&self, id: ShowtimeId, at: Timestamp) -> Option<Timestamp> {
        self.options_of(id)?.windows.iter().map(|it| it.until).find(|until| at < *until)
    }

    /// Updates the head counts per window after a pass's log has changed.
    pub(super) fn recount_windows(&mut self, id: ShowtimeId, before: &[LoggedScan], after: &[LoggedScan]) {
        for (log, step) in [(before, -1), (after, 1)] {
            for until in replay(log).inside.into_iter().filter_map(|index| log[index].ends_at) {
                let count = self.attributes.get_or_default(id).inside_by_window.entry(until).or_default();
                *count = count.saturating_add_signed(step);
            }
        }
    }

    /// The guests who never checked out of a window that has ended.
    pub(super) fn count_ended_visits(&self, id: ShowtimeId) -> u64 {
        self.attributes.get(&id).map_or(0, |it| it.inside_by_window.range(..=self.state.now).map(|it| it.1).sum())
    }
}
