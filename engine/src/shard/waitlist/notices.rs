//! Tells the waitlist of a new date or a cancellation, in batches.

use super::entry::GivenContact;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::attributes::WaitlistNotice;
use crate::shard::deadlines::Due;
use crate::{Event, Millis, News, OfferId, ShowtimeId, Timestamp, UserId};

const STEP_PAUSE: Millis = Millis(20);
const DAY: Millis = Millis::from_secs(24 * 60 * 60);

impl Shard {
    /// Starts to inform everybody on the waitlist. A notice in progress starts again.
    pub(in crate::shard) fn begin_waitlist_notice(&mut self, id: ShowtimeId) {
        if self.state.rules().informs_waitlists
            && self.seated_showtime(id).is_ok_and(|it| !it.waitlist.by_user.is_empty())
        {
            let first = WaitlistNotice { due_at: self.state.now, from: UserId(0) };
            let before = self.attributes.get_or_default(id).waitlist_notice.replace(first);
            self.deadlines.replace(before.map(|it| it.due_at), Some(self.state.now), Due::WaitlistNotice(id));
        }
    }

    pub(in crate::shard) fn waitlist_notice_deadlines(&self) -> impl Iterator<Item = (Timestamp, Due)> {
        self.attributes.iter().filter_map(|(&id, it)| Some((it.waitlist_notice?.due_at, Due::WaitlistNotice(id))))
    }

    /// The caller has already removed the deadline. After a cancellation, this ends only the offers, because the closed
    /// queue ends the waiting entries.
    pub(in crate::shard) fn inform_waitlist_batch(&mut self, id: ShowtimeId, events: &mut Events) {
        let showtime = &self.showtimes[&id];
        let notice = &mut self.attributes.get_or_default(id).waitlist_notice;
        let mut rest = showtime.waitlist.by_user.range(notice.map_or(UserId(0), |it| it.from)..);
        let batch: Vec<_> =
            rest.by_ref().take(self.state.bounds.ended_per_step).map(|(&user, it)| (user, it.rank.counter)).collect();
        *notice = rest.next().map(|(&from, _)| WaitlistNotice { due_at: self.state.now + STEP_PAUSE, from });
        self.deadlines.replace(None, notice.map(|it| it.due_at), Due::WaitlistNotice(id));
        let takes_place = showtime.require_not_cancelled().is_ok();
        for (user, counter) in batch {
            if takes_place {
                let entry = OfferId::new(self.state.group, counter);
                events.push(id, Event::WaitlistInformed { entry, user, news: News::Moved });
            } else if let Some(hold) = self.entries.get(counter).and_then(|entry| entry.hold) {
                self.inform_if_cancelled(counter, events);
                self.release_unordered_hold(hold, events);
            }
        }
    }

    /// Call this before an entry ends. Its contact is kept like that of a queued buyer, so that relays can still find it.
    pub(super) fn inform_if_cancelled(&mut self, counter: u64, events: &mut Events) {
        let entry = self.entries.get(counter).expect("the caller found the entry");
        let id = entry.showtime;
        let user = entry.user;
        if self.state.rules().informs_waitlists
            && self.seated_showtime(id).is_ok_and(|it| it.require_not_cancelled().is_err())
        {
            // A day after the start, such a contact would be erased at once. The ended entry then keeps it instead.
            let is_too_late = self.state.rules().emails_ended_entries
                && self.notifications.start_of(id).is_some_and(|start| start + DAY <= self.state.now);
            if !is_too_late
                && let Some(GivenContact { given_at, contact }) = self.waitlist_records.remove_contact(counter)
            {
                self.store_contact(id, user, Some(&contact), given_at);
            }
            let entry = OfferId::new(self.state.group, counter);
            events.push(id, Event::WaitlistInformed { entry, user, news: News::CalledOff });
        }
    }
}
