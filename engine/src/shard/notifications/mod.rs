//! Who is to be told what: `circulars` to all who have tickets, `contacts` of those in line, and `orders` with their
//! languages and bounces. All of it ends in events, on which relays act.

mod announcements;
mod contacts;
mod orders;

use super::Shard;
use super::deadlines::Due;
use crate::group_state::Events;
use crate::row::{CorruptRow, Row, RowWriter};
use crate::stored_map::StoredMap;
use crate::table::Table;
use crate::{Contact, HolderMessage, LanguageCode, Millis, ShowtimeId, Timestamp};
use announcements::Agenda;

const TABLE_AGENDAS: u8 = 0x46;
const TABLE_MESSAGES: u8 = 0x47;
const TABLE_CONTACTS: u8 = 0x48;
const TABLE_LANGUAGES: u8 = 0x49;
pub(super) const TABLES: std::ops::RangeInclusive<u8> = TABLE_AGENDAS..=TABLE_LANGUAGES;

const DAY: Millis = Millis::from_secs(24 * 60 * 60);
/// The time between two steps.
const STEP_PAUSE: Millis = Millis(20);

#[derive(Debug, Default)]
pub(super) struct Post {
    /// By showtime.
    agendas: StoredMap<1, Agenda>,
    /// By showtime and index.
    messages: StoredMap<2, HolderMessage>,
    /// By showtime, and the halves of the user.
    contacts: StoredMap<3, Contact>,
    /// By the counters of their orders, where it is not the usual one.
    languages: Table<LanguageCode>,
}

impl Post {
    /// When the next thing is due in a showtime: its reminder, a step of a circular, or the end of its contacts.
    fn due(&self, id: ShowtimeId) -> Option<Timestamp> {
        let agenda = self.agendas.get(&[id.0])?;
        let circular = agenda.circulars.front().map(|_| agenda.step_at);
        let contacts = self.contacts.under(&[id.0]).next().and(agenda.contacts_end()).map(|at| at.max(agenda.step_at));
        [agenda.remind_at, circular, contacts].into_iter().flatten().min()
    }

    /// The same of all showtimes.
    pub(super) fn deadlines(&self) -> impl Iterator<Item = (Timestamp, Due)> {
        self.agendas.keys().filter_map(|&[id]| Some((self.due(ShowtimeId(id))?, Due::Post(ShowtimeId(id)))))
    }

    pub(super) fn write_all(&self, rows: &mut RowWriter) {
        self.agendas.write_all(TABLE_AGENDAS, rows);
        self.messages.write_all(TABLE_MESSAGES, rows);
        self.contacts.write_all(TABLE_CONTACTS, rows);
        self.languages.write_all(TABLE_LANGUAGES, &[], rows);
    }

    pub(super) fn write_dirty(&mut self, rows: &mut RowWriter) {
        self.agendas.write_dirty(TABLE_AGENDAS, rows);
        self.messages.write_dirty(TABLE_MESSAGES, rows);
        self.contacts.write_dirty(TABLE_CONTACTS, rows);
        self.languages.write_dirty(TABLE_LANGUAGES, &[], rows);
    }

    pub(super) fn load(&mut self, table: u8, row: &Row) -> Result<(), CorruptRow> {
        match table {
            TABLE_AGENDAS => self.agendas.load(row),
            TABLE_MESSAGES => self.messages.load(row),
            TABLE_CONTACTS => self.contacts.load(row),
            _ => row.key_parts().and_then(|[page]| self.languages.load_page(page, row)),
        }
    }
}

impl Shard {
    /// Makes a change, and moves the deadline of the showtime to where it belongs then.
    fn change_post(&mut self, id: ShowtimeId, change: impl FnOnce(&mut Post)) {
        let before = self.post.due(id);
        change(&mut self.post);
        self.deadlines.replace(before, self.post.due(id), Due::Post(id));
    }

    /// Does what is due in a showtime, a little of each. The deadline is already removed.
    pub(super) fn do_post(&mut self, id: ShowtimeId, events: &mut Events) {
        let now = self.state.now;
        let mut agenda = self.post.agendas[&[id.0]].clone();
        self.remind(id, &mut agenda, events);
        self.circulate(id, &mut agenda, events);
        if agenda.contacts_end().is_some_and(|end| end <= now) {
            self.forget_contacts(id);
        }
        agenda.step_at = now + STEP_PAUSE;
        self.post.agendas.insert([id.0], agenda);
        self.deadlines.replace(None, self.post.due(id), Due::Post(id));
    }

    /// Checks that all of it belongs to something that exists.
    pub(super) fn audit_post(&self) -> Result<(), String> {
        let Post { agendas, messages, contacts, languages } = &self.post;
        let ids = agendas.keys().map(|key| key[0]).chain(messages.keys().map(|key| key[0]));
        if let Some(id) =
            ids.chain(contacts.keys().map(|key| key[0])).find(|id| self.showtime(ShowtimeId(*id)).is_err())
        {
            return Err(format!("{} has post and is missing", ShowtimeId(id)));
        }
        for (&[id], agenda) in agendas.iter() {
            let orders = self.showtimes[&ShowtimeId(id)].orders.len() as u64;
            if agenda.circulars.iter().any(|circular| !(1..=orders).contains(&circular.left)) {
                return Err(format!("a circular of {} is for orders that it does not have", ShowtimeId(id)));
            }
        }
        match languages.iter().find(|(order, language)| self.orders.get(*order).is_none() || !language.is_valid()) {
            Some((order, _)) => Err(format!("order {order} is missing, or its language is none")),
            None => Ok(()),
        }
    }
}
