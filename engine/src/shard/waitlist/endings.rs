//! Removes entries. The email address outlasts its entry for a week, so that a relay can say why the entry has ended.

use super::entry::{EndedEntry, GivenContact};
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::waitlist_index::{Entry, Priority};
use crate::{
    Contact, ENDED_ENTRY_RETENTION, EndedWaitlistEntry, EntryEnding, ExactAddress, LeaveWaitlist, OfferId,
    OrganisationId, ShowtimeId, Timestamp, UserId,
};

impl Shard {
    /// Removes an entry, which must exist. Without an `ending`, its buyer gets no email about that.
    pub(super) fn remove_entry(&mut self, counter: u64, ending: Option<EntryEnding>) -> Entry {
        let entry = self.entries.remove(counter).expect("the caller found the entry");
        self.showtime_mut(entry.showtime).waitlist.remove(entry.user);
        self.waitlist_records.store_priority(counter, Priority::default());
        let given = self.waitlist_records.remove_contact(counter);
        if self.state.rules().emails_ended_entries
            && let Some(ending) = ending
            && let Some(GivenContact { given_at, contact }) = given
            && contact.email.is_some()
        {
            let is_cancelled = self.showtimes[&entry.showtime].require_not_cancelled().is_err();
            let ending = if is_cancelled { EntryEnding::Canceled } else { ending };
            let erase_at = self.state.now + ENDED_ENTRY_RETENTION;
            let contact = Contact { phone: None, push: None, ..contact };
            let records = &mut self.waitlist_records;
            records.store_contact(counter, GivenContact { given_at, contact });
            records.ended.insert(counter, EndedEntry { showtime: entry.showtime, user: entry.user, ending, erase_at });
            self.deadlines.insert(erase_at, Due::EndedEntry(counter));
        }
        entry
    }

    /// Ends an entry, which must exist, because its buyer may no longer take part in the sale.
    pub(in crate::shard) fn revoke_entry(
        &mut self,
        entry: OfferId,
        user: UserId,
        ending: EntryEnding,
        events: &mut Events,
    ) {
        self.leave_waitlist(&LeaveWaitlist { entry, user }, events).expect("the caller found the entry");
        if let Some(ended) = self.waitlist_records.ended.get_mut(entry.counter()) {
            ended.ending = ending;
        }
    }

    /// The caller has already removed the deadline.
    pub(in crate::shard) fn expire_ended_entry(&mut self, counter: u64) {
        self.waitlist_records.ended.remove(counter);
        self.waitlist_records.remove_contact(counter);
    }

    /// Erases what is left of an entry, if anything.
    pub(in crate::shard) fn erase_ended_entry(&mut self, counter: u64) {
        if let Some(ended) = self.waitlist_records.ended.get(counter) {
            self.deadlines.remove(ended.erase_at, Due::EndedEntry(counter));
            self.expire_ended_entry(counter);
        }
    }

    /// The ended entries that gave this address: the counter, the showtime, and when the address was given.
    fn ended_entries_of(&self, address: ExactAddress) -> impl Iterator<Item = (u64, ShowtimeId, Timestamp)> {
        let records = &self.waitlist_records;
        records.counters_of(address).filter_map(|counter| {
            Some((counter, records.ended.get(counter)?.showtime, records.contacts.get(counter)?.given_at))
        })
    }

    /// Erases up to `count` ended entries that gave an address to an organisation by `until`. Returns their number.
    pub(in crate::shard) fn erase_ended_entries(
        &mut self,
        organisation: OrganisationId,
        address: ExactAddress,
        until: Timestamp,
        count: usize,
    ) -> usize {
        let all = self.ended_entries_of(address);
        let meant = all.filter(|&(_, id, at)| at <= until && self.showtimes.is_of_organisation(id, organisation));
        let counters: Vec<_> = meant.take(count).map(|(counter, ..)| counter).collect();
        counters.iter().for_each(|&counter| self.erase_ended_entry(counter));
        counters.len()
    }

    /// The showtimes whose ended entries still have this address.
    pub(in crate::shard) fn ended_waitlists_of(&self, address: ExactAddress) -> impl Iterator<Item = ShowtimeId> {
        self.ended_entries_of(address).map(|(_, showtime, _)| showtime)
    }

    pub(in crate::shard) fn ended_entry_deadlines(&self) -> impl Iterator<Item = (Timestamp, Due)> {
        self.waitlist_records.ended.iter().map(|(counter, it)| (it.erase_at, Due::EndedEntry(counter)))
    }

    pub(in crate::shard) fn ended_waitlist_entry(&self, id: OfferId) -> Option<EndedWaitlistEntry> {
        if id.group() != self.state.group {
            return None;
        }
        let &EndedEntry { showtime, user, ending, .. } = self.waitlist_records.ended.get(id.counter())?;
        let contact = self.waitlist_records.contacts.get(id.counter())?.contact.clone();
        Some(EndedWaitlistEntry { showtime, user, ending, contact })
    }
}
