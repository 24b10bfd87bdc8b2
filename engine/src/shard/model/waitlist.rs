//! Model of waitlist entries and offers.

use super::Model;
use super::layout::{AccessibleNeed, BestRequest};
use super::validation::bounds;
use crate::*;

#[derive(Debug, Clone)]
pub(super) struct ModelEntry {
    pub(super) id: OfferId,
    pub(super) showtime: ShowtimeId,
    pub(super) user: UserId,
    pub(super) wish: SeatRequest,
    /// The hold offered.
    pub(super) hold: Option<HoldId>,
    /// The contact, and when it was stored.
    contact: Option<(Timestamp, Contact)>,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct SeatRequest {
    pub(super) quantity: u32,
    pub(super) category: Option<u16>,
    pub(super) together: bool,
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_waitlist(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::JoinWaitlist(args) => self.join_waitlist(args, true),
            ShardCommand::EnterWaitlist(args) => self.enter_waitlist(args),
            &ShardCommand::SetWaitlistTerms(SetWaitlistTerms { showtime, terms }) => {
                if terms.offer_ttl.0 > 7 * 86_400_000 {
                    return Err(bounds("offerTtl", "it is longer than seven days"));
                }
                self.seated_show(showtime)?;
                self.waitlist_terms.insert(showtime, terms);
                Ok(Outcome::Done)
            }
            ShardCommand::LeaveWaitlist(args) => self.leave_waitlist(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    /// Removes the entry that this hold was offered to.
    pub(super) fn take_offer(&mut self, hold: HoldId) -> Option<ModelEntry> {
        let index = self.entries.iter().position(|entry| entry.hold == Some(hold))?;
        Some(self.entries.remove(index))
    }

    /// Whether freed seats go to the waitlist now.
    fn is_offering(&self, id: ShowtimeId) -> bool {
        let show = &self.shows[&id];
        let is_on = matches!(show.state, QueueState::Open | QueueState::Paused);
        show.sale.waitlist && show.sale.method != Method::Reject && is_on
    }

    /// Finds free seats for a request, or else standing places in the first area that has enough.
    fn find_places_for(&self, id: ShowtimeId, wish: SeatRequest) -> Option<Places> {
        let SeatRequest { quantity, category, together } = wish;
        let wanted = BestRequest { quantity, category, section: None, need: AccessibleNeed::Nothing, together };
        if let Some(seats) = self.best(id, &wanted, None) {
            return Some(Places { seats: seats.into(), areas: Vec::new() });
        }
        let areas = &self.shows[&id].seat_map.areas;
        let fits = |area: &AreaId| {
            let of = areas[usize::from(area.0)].category.0;
            category.is_none_or(|category| category == of) && self.area(id, *area).available() >= quantity
        };
        let area = (0..areas.len() as u16).map(AreaId).find(fits)?;
        Some(Places { seats: Vec::new().into(), areas: vec![(area, quantity)] })
    }

    fn may_take(&self, id: ShowtimeId, user: UserId, quantity: u32) -> bool {
        let sale = &self.shows[&id].sale;
        quantity <= sale.seats_per_hold_max && self.taken(id, user) + quantity <= sale.seats_per_buyer_max
    }

    /// Categories reserved for the waitlist because some free seats are still to be offered. `None` means all
    /// categories.
    pub(super) fn waitlist_categories(&self, id: ShowtimeId) -> Vec<Option<u16>> {
        let is_due = self.shows[&id].offers_due.is_some() && self.is_offering(id);
        let waits = |entry: &&ModelEntry| is_due && entry.showtime == id && entry.hold.is_none();
        let could_have = |entry: &&ModelEntry| {
            self.may_take(id, entry.user, entry.wish.quantity) && self.find_places_for(id, entry.wish).is_some()
        };
        self.entries.iter().filter(waits).filter(could_have).map(|entry| entry.wish.category).collect()
    }

    /// Repeatedly offers free seats to the first entry that they satisfy, up to the limit per step.
    pub(super) fn offer(&mut self) {
        self.block_removed_seats();
        self.withhold_ended_places();
        loop {
            let first = self.entries.iter().find_map(|entry| {
                let is_due = self.shows[&entry.showtime].offers_due.is_some();
                let waits = entry.hold.is_none() && self.is_offering(entry.showtime) && !is_due;
                let may = waits && self.may_take(entry.showtime, entry.user, entry.wish.quantity);
                let places = if may { self.find_places_for(entry.showtime, entry.wish)? } else { return None };
                Some((entry.id, entry.showtime, entry.user, places))
            });
            let Some((id, showtime, user, places)) = first else { return };
            if self.offers_left == 0 {
                self.show_mut(showtime).offers_due = Some(self.now + Millis(20));
                continue;
            }
            self.offers_left -= 1;
            if self.check_buyer_limit(showtime, user, super::count_places(&places), 0).is_err() {
                self.entries.retain(|entry| entry.id != id);
                self.emit_for(showtime, Event::WaitlistExpired { entry: id, user });
                continue;
            }
            let sale = &self.shows[&showtime].sale;
            let wanted = self.now + self.waitlist_terms.get(&showtime).map_or(Millis(0), |terms| terms.offer_ttl);
            let expires_at = wanted.min(sale.closes_at.unwrap_or(wanted)).max(self.now + sale.hold_ttl);
            let hold = self.create_hold_until(showtime, user, None, places.clone(), expires_at);
            self.entries.iter_mut().find(|entry| entry.id == id).unwrap().hold = Some(hold);
            self.emit_for(showtime, Event::WaitlistOffered { entry: id, user, hold, places, expires_at });
        }
    }

    /// Whether any entry waits for an offer.
    pub(super) fn has_waiting_entries(&self, id: ShowtimeId) -> bool {
        self.entries.iter().any(|entry| entry.showtime == id && entry.hold.is_none())
    }

    /// The oldest offered hold and its buyer.
    #[cfg(test)]
    pub(crate) fn first_offer(&self) -> Option<(HoldId, UserId)> {
        self.entries.iter().find_map(|entry| Some((entry.hold?, entry.user)))
    }

    /// Removes the next batch of waiting entries after the sale has closed.
    pub(super) fn end_waiting(&mut self, id: ShowtimeId) {
        for _ in 0..self.bounds.ended_per_step {
            let waits = |entry: &ModelEntry| entry.showtime == id && entry.hold.is_none();
            let Some(index) = self.entries.iter().position(waits) else { return };
            let entry = self.entries.remove(index);
            self.inform_if_cancelled(&entry);
            self.emit_for(id, Event::WaitlistExpired { entry: entry.id, user: entry.user });
            self.show_mut(id).ended_at = self.now;
        }
    }

    pub(super) fn begin_waitlist_notice(&mut self, id: ShowtimeId) {
        if self.seated_show(id).is_ok() && self.entries.iter().any(|entry| entry.showtime == id) {
            self.waitlist_notices.insert(id, (self.now, UserId(0)));
        }
    }

    pub(super) fn inform_waitlist(&mut self, id: ShowtimeId) {
        let (_, from) = self.waitlist_notices.remove(&id).expect("a notice is pending");
        let mut left = self.entries.clone();
        left.retain(|entry| entry.showtime == id && entry.user >= from);
        left.sort_by_key(|entry| entry.user);
        self.waitlist_notices
            .extend(left.get(self.bounds.ended_per_step).map(|next| (id, (self.now + Millis(20), next.user))));
        for entry in left.iter().take(self.bounds.ended_per_step) {
            if self.require_not_cancelled(id).is_ok() {
                self.emit_for(id, Event::WaitlistInformed { entry: entry.id, user: entry.user, news: News::Moved });
            } else if let Some(hold) = entry.hold {
                self.inform_if_cancelled(entry);
                self.release_hold(hold);
            }
        }
    }

    fn inform_if_cancelled(&mut self, &ModelEntry { id: entry, showtime, user, ref contact, .. }: &ModelEntry) {
        if self.seated_show(showtime).is_ok() && self.require_not_cancelled(showtime).is_err() {
            if let Some((at, contact)) = contact.clone() {
                self.show_mut(showtime).notifications.contacts.insert(user, contact);
                self.show_mut(showtime).notifications.contact_times.insert(user, at);
            }
            self.emit_for(showtime, Event::WaitlistInformed { entry, user, news: News::CalledOff });
        }
    }

    /// The number of waiting entries ahead of this one.
    pub(super) fn ahead(&self, showtime: ShowtimeId, id: OfferId) -> u64 {
        let before = |entry: &&ModelEntry| entry.showtime == showtime && entry.hold.is_none() && entry.id < id;
        self.entries.iter().filter(before).count() as u64
    }

    pub(super) fn join_waitlist(&mut self, args: &JoinWaitlist, is_open: bool) -> Result<Outcome, Refusal> {
        let id = args.showtime;
        let show = self.seated_show(id)?;
        let max = show.sale.seats_per_hold_max;
        if args.quantity == 0 || args.quantity > max {
            return Err(bounds("quantity", format!("{} is not between 1 and {max}", args.quantity)));
        }
        let category = match &args.category {
            None => None,
            Some(name) => {
                let found = show.category_named(name);
                Some(found.ok_or_else(|| bounds("category", "there is none of this name"))?)
            }
        };
        let wish = SeatRequest { quantity: args.quantity, category, together: args.together };
        if let Some(entry) = self.entries.iter().find(|entry| entry.showtime == id && entry.user == args.user) {
            if entry.wish != wish {
                return Err(Refusal::AlreadyExists);
            }
            return Ok(Outcome::Waitlisted { entry: entry.id, ahead: self.ahead(id, entry.id) });
        }
        if show.sale.method == Method::Reject {
            return Err(Refusal::SaleRejects);
        }
        if !show.sale.waitlist {
            return Err(Refusal::NoWaitlist);
        }
        if !self.is_offering(id) {
            return Err(show.wrong_state());
        }
        if !is_open || !self.has_last_round_opened(id) {
            return Err(Refusal::WaitlistNotOpen);
        }
        let queue = self.queue_of(id);
        if !self.shows[&queue].has_queue_position(args.user) && !self.is_eligible(queue, args.user) {
            return Err(Denial::NotEligible.into());
        }
        if self.entries.iter().any(|entry| entry.showtime == id && self.linked_users(args.user).contains(&entry.user)) {
            return Err(Denial::HasPlace.into());
        }
        self.check_buyer_limit(id, args.user, args.quantity, 0)?;
        if show.offers_due.is_none() && self.find_places_for(id, wish).is_some() {
            return Err(Refusal::SeatsFit);
        }
        self.entries_made += 1;
        let entry = OfferId::new(self.group, self.entries_made);
        self.entries.push(ModelEntry { id: entry, showtime: id, user: args.user, wish, hold: None, contact: None });
        self.emit_for(id, Event::WaitlistJoined { entry, user: args.user });
        Ok(Outcome::Waitlisted { entry, ahead: self.ahead(id, entry) })
    }

    fn enter_waitlist(&mut self, args: &EnterWaitlist) -> Result<Outcome, Refusal> {
        args.contact.as_ref().map_or(Ok(()), super::notifications::check_contact)?;
        let id = args.request.showtime;
        let user = args.request.user;
        self.show(id)?;
        let address = |contact: &Contact| contact.email.as_deref().map(ExactAddress::of);
        let others = self.entries.iter().filter(|entry| entry.showtime == id && entry.user != user);
        let mut taken = others.filter_map(|entry| address(&entry.contact.as_ref()?.1));
        if args.contact.as_ref().and_then(address).is_some_and(|own| taken.any(|it| it == own)) {
            return Err(Refusal::AlreadyExists);
        }
        let view = self.showtime_view(id);
        let is_sold_out = view.availability.iter().all(|counts| counts.available + counts.held == 0);
        let queue = &self.shows[&self.queue_of(id)];
        let nobody_waits = queue.waiting().is_empty() && queue.requeued_tickets().is_empty();
        let is_open = self.waitlist_terms.get(&id).is_some_and(|it| it.is_open) || self.sold_out_once.contains(&id);
        let outcome = self.join_waitlist(&args.request, is_open || is_sold_out || nobody_waits)?;
        self.sold_out_once.extend(is_sold_out.then_some(id));
        let entry = self.entries.iter_mut().find(|entry| (entry.showtime, entry.user) == (id, user)).unwrap();
        entry.contact = args.contact.clone().map(|contact| (self.now, contact));
        Ok(outcome)
    }

    /// Whether a waiting entry would take a place of this category.
    pub(super) fn is_wanted(&self, id: ShowtimeId, category: CategoryId) -> bool {
        let mut waiting = self.entries.iter().filter(|entry| entry.showtime == id && entry.hold.is_none());
        self.is_offering(id) && waiting.any(|entry| entry.wish.category.is_none_or(|it| it == category.0))
    }

    /// Ends the entries that gave this address, and returns their number.
    pub(super) fn erase_entries(
        &mut self,
        organisation: OrganisationId,
        address: ExactAddress,
        until: Timestamp,
    ) -> u64 {
        let mut found = self.entries.clone();
        found.retain(|entry| self.shows[&entry.showtime].created.organisation == organisation);
        found.retain(|entry| {
            let has_address = |contact: &Contact| contact.email.as_deref().map(ExactAddress::of) == Some(address);
            entry.contact.as_ref().is_some_and(|(at, contact)| *at <= until && has_address(contact))
        });
        for entry in &found {
            self.leave_waitlist(&LeaveWaitlist { entry: entry.id, user: entry.user }).unwrap();
        }
        found.len() as u64
    }

    pub(super) fn leave_waitlist(&mut self, args: &LeaveWaitlist) -> Result<Outcome, Refusal> {
        let mine = |entry: &&ModelEntry| entry.id == args.entry && entry.user == args.user;
        let entry = self.entries.iter().find(mine).cloned().ok_or(Refusal::NoSuchEntry)?;
        match entry.hold {
            Some(hold) => self.release_hold(hold),
            None => {
                self.entries.retain(|other| other.id != entry.id);
                self.emit_for(entry.showtime, Event::WaitlistLeft { entry: entry.id, user: entry.user });
            }
        }
        Ok(Outcome::Done)
    }
}
