//! `PutContact`: contact details for notifying queued buyers of their turn.
//!
//! Contact details are erased a day after the showtime begins.

use super::Notifications;
use super::orders::check_language;
use crate::incremental::{QueryBudget, cost};
use crate::protocol::validation::{check_email, check_text};
use crate::shard::Shard;
use crate::{
    Contact, ExactAddress, Outcome, PLACES_PER_ANSWER_MAX, PutContact, QueryStep, Reachable, Refusal, ShardAnswer,
    ShowtimeId, TicketNumber, TicketView, Timestamp, UserId,
};
use std::ops::RangeInclusive;

fn key(showtime: ShowtimeId, user: UserId) -> [u64; 3] {
    [showtime.0, (user.0 >> 64) as u64, user.0 as u64]
}

pub(crate) fn check_contact(contact: &Contact) -> Result<(), Refusal> {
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

fn index_entry(key: [u64; 3], contact: &Contact) -> Option<(u64, [u64; 3])> {
    contact.email.as_deref().map(|email| (ExactAddress::of(email).0 as u64, key))
}

impl Notifications {
    /// Stores or removes a contact.
    fn set_contact(&mut self, key: [u64; 3], contact: Option<&Contact>) {
        self.contact_times.remove(key);
        if let Some(entry) = self.contacts.get(&key).and_then(|before| index_entry(key, &before)) {
            self.contacts_by_address.remove(&entry);
        }
        self.contacts_by_address.extend(contact.and_then(|contact| index_entry(key, contact)));
        self.contacts.set(key, contact);
    }

    pub(in crate::shard) fn load_contact_index(&mut self) {
        self.contacts_by_address =
            self.contacts.iter_from([0; 3]).filter_map(|(key, it)| index_entry(key, &it)).collect();
    }
}

impl Shard {
    pub(crate) fn put_contact(&mut self, args: &PutContact) -> Result<Outcome, Refusal> {
        args.contact.as_ref().map(check_contact).transpose()?;
        self.permanent_showtime(args.showtime)?.queue.ticket_of(args.user).ok_or(Refusal::NoSuchTicket)?;
        let key = key(args.showtime, args.user);
        let contacts = &self.notifications.contacts;
        if args.contact.is_some() && !contacts.contains_key(&key) && contacts.len() >= self.state.bounds.contacts_max {
            return Err(Refusal::AtCapacity { what: "contacts".into() });
        }

        self.store_contact(args.showtime, args.user, args.contact.as_ref(), self.state.now);
        Ok(Outcome::Done)
    }

    pub(crate) fn buyer_contact(&self, id: ShowtimeId, user: UserId) -> Option<Contact> {
        self.notifications.contacts.get(&key(id, user))
    }

    pub(crate) fn store_contact(
        &mut self,
        id: ShowtimeId,
        user: UserId,
        contact: Option<&Contact>,
        given_at: Timestamp,
    ) {
        self.update_notifications(id, |all| all.set_contact(key(id, user), contact));
        if self.state.rules().erases_mentions && contact.is_some_and(|it| it.email.is_some()) {
            self.notifications.contact_times.insert(key(id, user), &given_at);
        }
    }

    /// The queued buyers whose contact details have this email address.
    pub(crate) fn contacts_of_address(&self, address: ExactAddress) -> impl Iterator<Item = (ShowtimeId, UserId)> {
        let Notifications { contacts, contacts_by_address, .. } = &self.notifications;
        let hash = address.0 as u64;
        let keys = contacts_by_address.range((hash, [0; 3])..=(hash, [u64::MAX; 3])).map(|entry| entry.1);
        keys.filter(move |key| {
            contacts.get(key).and_then(|it| it.email).is_some_and(|it| ExactAddress::of(&it) == address)
        })
        .map(|[showtime, high, low]| (ShowtimeId(showtime), UserId(u128::from(high) << 64 | u128::from(low))))
    }

    /// When a buyer gave their email address. Below level 4 no time is stored, and this returns the earliest one.
    pub(crate) fn contact_given_at(&self, id: ShowtimeId, user: UserId) -> Timestamp {
        self.notifications.contact_times.get(&key(id, user)).unwrap_or(Timestamp(0))
    }

    pub(crate) fn remove_contact(&mut self, id: ShowtimeId, user: UserId) {
        self.update_notifications(id, |all| all.set_contact(key(id, user), None));
    }

    /// Removes one batch of a showtime's contacts, and returns whether any are left.
    pub(crate) fn erase_contacts(&mut self, id: ShowtimeId) -> bool {
        let some = self.notifications.contacts.keys_of(id.0).take(self.state.bounds.ended_per_step);
        some.collect::<Vec<_>>().into_iter().for_each(|key| self.notifications.set_contact(key, None));
        self.notifications.contacts.keys_of(id.0).next().is_some()
    }

    pub(crate) fn contact_of(&self, id: ShowtimeId, number: TicketNumber) -> Option<(TicketView, Contact)> {
        let showtime = self.showtimes.get(&id)?;
        let contact = self.buyer_contact(id, showtime.queue.owner(number)?)?;
        Some((self.ticket_view(showtime, number), contact))
    }

    pub(crate) fn reachable(&self, id: ShowtimeId, from: u64, to: u64) -> QueryStep<Self> {
        let ballot = self.ballot(id);
        if let Some(ballot) = ballot.filter(|ballot| !ballot.has_given_up()) {
            return QueryStep::Answer(ShardAnswer::Reachable(ballot.reachable(from, to)));
        }
        let has_contacts = self.notifications.contacts.keys_of(id.0).next().is_some();
        let showtime = if has_contacts || ballot.is_some() { self.showtimes.get(&id) } else { None };
        let Some(showtime) = showtime else { return QueryStep::Answer(ShardAnswer::Reachable(Reachable::default())) };
        let to = to.min(showtime.queue.head.joined);
        let last = to.min(from.saturating_add(PLACES_PER_ANSWER_MAX - 1));
        self.find_reachable(id, from..=last, Reachable { tickets: Vec::new(), next: (last < to).then(|| last + 1) })
    }

    fn find_reachable(&self, id: ShowtimeId, mut places: RangeInclusive<u64>, mut found: Reachable) -> QueryStep<Self> {
        let mut budget = QueryBudget::new(&self.state.bounds);
        while let (Some(showtime), Some(place)) = (self.showtimes.get(&id), places.next()) {
            let is_reachable = |&number: &TicketNumber| match self.ballot(id) {
                // Any winner with a live turn may be one whose invitation was given up.
                Some(ballot) => ballot.is_unsent(place) || self.ticket_view(showtime, number).claim_by.is_some(),
                None => showtime
                    .queue
                    .owner(number)
                    .is_some_and(|user| self.notifications.contacts.contains_key(&key(id, user))),
            };
            found.tickets.extend(showtime.queue.ticket_at(place, showtime.sale().method).filter(is_reachable));
            budget.spend(cost::DRAW_POSITION);
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| shard.find_reachable(id, places, found)));
            }
        }
        QueryStep::Answer(ShardAnswer::Reachable(found))
    }
}
