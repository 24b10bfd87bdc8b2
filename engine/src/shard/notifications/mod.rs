//! Notifications: `announcements` to ticket holders, `contacts` of queued buyers, and the languages and email bounces
//! of `orders`. The shard only emits events; relays deliver the messages.

mod announcements;
mod contacts;
mod orders;

use super::Shard;
use super::deadlines::Due;
use crate::group_state::Events;
use crate::storage::packed_map::PackedMap;
use crate::storage::stored_map::StoredMap;
use crate::storage::table::Table;
use crate::{Contact, HolderMessage, LanguageCode, Millis, OrderId, ShowtimeId, Timestamp};
use announcements::NotificationSchedule;
pub(super) use contacts::check_contact;
pub(super) use orders::check_language;

const DAY: Millis = Millis::from_secs(24 * 60 * 60);
/// The delay between two batches of a showtime's announcements or contact removals.
const STEP_PAUSE: Millis = Millis(20);

#[derive(Debug, Default)]
pub(super) struct Notifications {
    /// The notification schedule of each showtime.
    pub(super) schedules: StoredMap<[u64; 1], NotificationSchedule>,
    /// Announcements by showtime and index.
    pub(super) messages: StoredMap<[u64; 2], HolderMessage>,
    /// The number of recipients of each announcement sent from level 4, by showtime and index.
    pub(super) recipients: StoredMap<[u64; 2], u64>,
    /// Contact details by showtime and user id.
    pub(super) contacts: PackedMap<Contact>,
    /// When each contact with an email address was given, so that a repeated erasure leaves later ones.
    pub(super) contact_times: PackedMap<Timestamp>,
    /// The truncated hash of each contact's email address, with the contact's key. Derived.
    contacts_by_address: std::collections::BTreeSet<(u64, [u64; 3])>,
    /// Non-default languages, by order counter.
    pub(super) languages: Table<LanguageCode>,
}

impl Notifications {
    /// A showtime's next deadline: its reminder, an announcement batch, or the removal of its contacts.
    fn due(&self, id: ShowtimeId) -> Option<Timestamp> {
        let schedule = self.schedules.get(&[id.0])?;
        let announcement = schedule.announcements.front().map(|_| schedule.step_at);
        let contacts =
            self.contacts.keys_of(id.0).next().and(schedule.contacts_end()).map(|at| at.max(schedule.step_at));
        [schedule.remind_at, announcement, contacts].into_iter().flatten().min()
    }

    /// The next notification deadline of every showtime.
    pub(super) fn deadlines(&self) -> impl Iterator<Item = (Timestamp, Due)> {
        self.schedules.keys().filter_map(|&[id]| Some((self.due(ShowtimeId(id))?, Due::Notifications(ShowtimeId(id)))))
    }

    pub(super) fn remove_language(&mut self, order: OrderId) {
        self.languages.remove(order.counter());
    }
}

impl Shard {
    /// Applies `change` and reschedules the showtime's notification deadline.
    fn update_notifications(&mut self, id: ShowtimeId, change: impl FnOnce(&mut Notifications)) {
        let before = self.notifications.due(id);
        change(&mut self.notifications);
        self.deadlines.replace(before, self.notifications.due(id), Due::Notifications(id));
    }

    /// Runs one batch of each due notification task of a showtime. The caller has already removed the deadline.
    pub(super) fn process_notifications(&mut self, id: ShowtimeId, events: &mut Events) {
        let now = self.state.now;
        let mut schedule = self.notifications.schedules[&[id.0]].clone();
        self.remind(id, &mut schedule, events);
        self.announce_next_batch(id, &mut schedule, events);
        if schedule.contacts_end().is_some_and(|end| end <= now) {
            self.erase_contacts(id);
        }
        schedule.step_at = now + STEP_PAUSE;
        self.notifications.schedules.insert([id.0], schedule);
        self.deadlines.replace(None, self.notifications.due(id), Due::Notifications(id));
    }

    /// Verifies that all notification state refers to existing showtimes and orders.
    pub(super) fn audit_notifications(&self) -> Result<(), String> {
        let Notifications { schedules, messages, contacts, languages, .. } = &self.notifications;
        let ids = schedules.keys().map(|key| key[0]).chain(messages.keys().map(|key| key[0]));
        if let Some(id) =
            ids.chain(contacts.keys().map(|key| key[0])).find(|id| self.showtime(ShowtimeId(*id)).is_err())
        {
            return Err(format!("{} has notification state but does not exist", ShowtimeId(id)));
        }
        if self.notifications.contact_times.keys().any(|key| !contacts.contains_key(&key)) {
            return Err("a contact time has no contact".into());
        }
        if self.notifications.recipients.keys().any(|key| !messages.contains_key(key)) {
            return Err("a recipient count has no message".into());
        }
        for (&[id], schedule) in schedules.iter() {
            let orders = self.showtimes[&ShowtimeId(id)].orders.len() as u64;
            if schedule.announcements.iter().any(|announcement| !(1..=orders).contains(&announcement.left)) {
                return Err(format!("an announcement of {} refers to orders that do not exist", ShowtimeId(id)));
            }
        }
        match languages.iter().find(|(order, language)| self.orders.get(*order).is_none() || !language.is_valid()) {
            Some((order, _)) => Err(format!("order {order} is missing or has an invalid language")),
            None => Ok(()),
        }
    }
}
