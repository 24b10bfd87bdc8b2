//! Notifications: `announcements` to ticket holders, `contacts` of queued buyers, and the languages and email bounces
//! of `orders`. The shard only emits events; relays deliver the messages.

mod announcements;
mod contacts;
mod orders;

use super::Shard;
use super::deadlines::Due;
use crate::group_state::Events;
use crate::row::{CorruptRow, Row, RowWriter};
use crate::stored_map::StoredMap;
use crate::table::Table;
use crate::{Contact, HolderMessage, LanguageCode, Millis, OrderId, ShowtimeId, Timestamp};
use announcements::NotificationSchedule;
pub(super) use contacts::check_contact;
pub(super) use orders::check_language;

const TABLE_SCHEDULES: u8 = 0x46;
const TABLE_MESSAGES: u8 = 0x47;
const TABLE_CONTACTS: u8 = 0x48;
const TABLE_LANGUAGES: u8 = 0x49;
pub(super) const TABLES: std::ops::RangeInclusive<u8> = TABLE_SCHEDULES..=TABLE_LANGUAGES;
pub(super) const TABLE_CONTACT_TIMES: u8 = 0x8f;
pub(super) const TABLE_RECIPIENTS: u8 = 0x90;

const DAY: Millis = Millis::from_secs(24 * 60 * 60);
/// The delay between two batches of a showtime's announcements or contact removals.
const STEP_PAUSE: Millis = Millis(20);

#[derive(Debug, Default)]
pub(super) struct Notifications {
    /// The notification schedule of each showtime.
    schedules: StoredMap<1, NotificationSchedule>,
    /// Announcements by showtime and index.
    messages: StoredMap<2, HolderMessage>,
    /// The number of recipients of each announcement sent from level 4, by showtime and index.
    recipients: StoredMap<2, u64>,
    /// Contact details by showtime and user id.
    contacts: StoredMap<3, Contact>,
    /// When each contact with an email address was given, so that a repeated erasure leaves later ones.
    contact_times: StoredMap<3, Timestamp>,
    /// The truncated hash of each contact's email address, with the contact's key. Derived.
    contacts_by_address: std::collections::BTreeSet<(u64, [u64; 3])>,
    /// Non-default languages, by order counter.
    languages: Table<LanguageCode>,
}

impl Notifications {
    /// A showtime's next deadline: its reminder, an announcement batch, or the removal of its contacts.
    fn due(&self, id: ShowtimeId) -> Option<Timestamp> {
        let schedule = self.schedules.get(&[id.0])?;
        let announcement = schedule.announcements.front().map(|_| schedule.step_at);
        let contacts =
            self.contacts.with_prefix(&[id.0]).next().and(schedule.contacts_end()).map(|at| at.max(schedule.step_at));
        [schedule.remind_at, announcement, contacts].into_iter().flatten().min()
    }

    /// The next notification deadline of every showtime.
    pub(super) fn deadlines(&self) -> impl Iterator<Item = (Timestamp, Due)> {
        self.schedules.keys().filter_map(|&[id]| Some((self.due(ShowtimeId(id))?, Due::Notifications(ShowtimeId(id)))))
    }

    pub(super) fn remove_language(&mut self, order: OrderId) {
        self.languages.remove(order.counter());
    }

    pub(super) fn write_all(&self, rows: &mut RowWriter) {
        self.schedules.write_all(TABLE_SCHEDULES, rows);
        self.messages.write_all(TABLE_MESSAGES, rows);
        self.contacts.write_all(TABLE_CONTACTS, rows);
        self.languages.write_all(TABLE_LANGUAGES, &[], rows);
        self.contact_times.write_all(TABLE_CONTACT_TIMES, rows);
        self.recipients.write_all(TABLE_RECIPIENTS, rows);
    }

    pub(super) fn write_dirty(&mut self, rows: &mut RowWriter) {
        self.schedules.write_dirty(TABLE_SCHEDULES, rows);
        self.messages.write_dirty(TABLE_MESSAGES, rows);
        self.contacts.write_dirty(TABLE_CONTACTS, rows);
        self.languages.write_dirty(TABLE_LANGUAGES, &[], rows);
        self.contact_times.write_dirty(TABLE_CONTACT_TIMES, rows);
        self.recipients.write_dirty(TABLE_RECIPIENTS, rows);
    }

    pub(super) fn load(&mut self, table: u8, row: &Row) -> Result<(), CorruptRow> {
        match table {
            TABLE_SCHEDULES => self.schedules.load(row),
            TABLE_MESSAGES => self.messages.load(row),
            TABLE_CONTACTS => self.contacts.load(row),
            TABLE_CONTACT_TIMES => self.contact_times.load(row),
            TABLE_RECIPIENTS => self.recipients.load(row),
            _ => row.key_parts().and_then(|[page]| self.languages.load_page(page, row)),
        }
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
        if self.notifications.contact_times.keys().any(|key| !contacts.contains_key(key)) {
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
