//! `PutContact`: how those in line want to hear of their turn.

use super::orders::check_language;
use crate::group_state::{check_email, check_text};
use crate::shard::Shard;
use crate::{
    Contact, Outcome, PLACES_PER_ANSWER_MAX, PutContact, Reachable, Refusal, ShowtimeId, TicketNumber, TicketView,
    UserId,
};

fn key(showtime: ShowtimeId, user: UserId) -> [u64; 3] {
    [showtime.0, (user.0 >> 64) as u64, user.0 as u64]
}

fn check(contact: &Contact) -> Result<(), Refusal> {
    let Contact { language, email, phone, push, place_code } = contact;
    check_text("placeCode", place_code, 0, 200)?;
    check_language(*language)?;
    email.as_deref().map(check_email).transpose()?;
    phone.as_deref().map(|phone| check_text("phone", phone, 1, 20)).transpose()?;
    push.as_deref().map(|push| check_text("push", push, 1, 500)).transpose()?;
    match (email, phone, push) {
        (None, None, None) => Err(Refusal::out_of_bounds("contact", "it names no way")),
        _ => Ok(()),
    }
}

impl Shard {
    pub(crate) fn put_contact(&mut self, ask: &PutContact) -> Result<Outcome, Refusal> {
        ask.contact.as_ref().map(check).transpose()?;
        self.showtime(ask.showtime)?.line.ticket_of(ask.user).ok_or(Refusal::NoSuchTicket)?;
        let (key, contacts) = (key(ask.showtime, ask.user), &self.post.contacts);
        if ask.contact.is_some() && !contacts.contains_key(&key) && contacts.len() >= self.state.bounds.contacts_max {
            return Err(Refusal::AtCapacity { what: "contacts".into() });
        }

        self.change_post(ask.showtime, |post| match &ask.contact {
            Some(contact) => post.contacts.insert(key, contact.clone()),
            None => _ = post.contacts.remove(key),
        });
        Ok(Outcome::Done)
    }

    /// Removes some contacts of a showtime.
    pub(super) fn forget_contacts(&mut self, id: ShowtimeId) {
        let some = self.post.contacts.under(&[id.0]).take(self.state.bounds.ended_per_step);
        some.map(|(key, _)| *key).collect::<Vec<_>>().into_iter().for_each(|key| _ = self.post.contacts.remove(key));
    }

    pub(crate) fn contact_of(&self, id: ShowtimeId, number: TicketNumber) -> Option<(TicketView, Contact)> {
        let showtime = self.showtimes.get(&id)?;
        let contact = self.post.contacts.get(&key(id, showtime.line.owner(number)?))?;
        Some((self.ticket_view(showtime, number), contact.clone()))
    }

    pub(crate) fn reachable(&self, id: ShowtimeId, from: u64, to: u64) -> Reachable {
        let showtime = self.showtimes.get(&id).filter(|_| self.post.contacts.under(&[id.0]).next().is_some());
        let Some(showtime) = showtime else { return Reachable::default() };
        let (line, to) = (&showtime.line, to.min(showtime.line.head.joined));
        let last = to.min(from.saturating_add(PLACES_PER_ANSWER_MAX - 1));
        let has_contact = |number: &TicketNumber| {
            line.owner(*number).is_some_and(|user| self.post.contacts.contains_key(&key(id, user)))
        };
        let tickets = (from..=last).filter_map(|place| line.ticket_at(place, showtime.sale().method));
        Reachable { tickets: tickets.filter(has_contact).collect(), next: (last < to).then(|| last + 1) }
    }
}
