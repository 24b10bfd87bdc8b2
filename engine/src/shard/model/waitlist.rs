//! Model of waitlist entries.

use super::Model;
use super::layout::{AccessibleNeed, BestRequest};
use super::validation::bounds;
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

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
    /// The owner's place in the last round.
    pub(super) place: Option<u64>,
    pub(super) skipped_for: Option<HoldId>,
}

impl ModelEntry {
    pub(super) fn email(&self) -> Option<&str> {
        self.contact.as_ref()?.1.email.as_deref()
    }
}

#[derive(Debug, Clone)]
pub(super) struct ModelEndedEntry {
    view: EndedWaitlistEntry,
    given_at: Timestamp,
    pub(super) erase_at: Timestamp,
}

#[derive(Debug, Clone, Default)]
pub(super) struct ModelWaitlists {
    /// The round by which each date is ranked, and the buyer with whom the next batch begins.
    pub(super) rankings: BTreeMap<ShowtimeId, (ShowtimeId, Option<UserId>)>,
    /// By round and ticket number.
    pub(super) used_places: BTreeSet<(ShowtimeId, u64)>,
    pub(super) ended: BTreeMap<OfferId, ModelEndedEntry>,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct SeatRequest {
    pub(super) quantity: u32,
    pub(super) category: Option<u16>,
    pub(super) together: bool,
    pub(super) is_wheelchair: bool,
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_waitlist(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::JoinWaitlist(args) => self.join_waitlist(args, true, false, None),
            ShardCommand::EnterWaitlist(args) => self.enter_waitlist(args, false),
            ShardCommand::RequestWheelchairSpace(args) => self.enter_waitlist(args, true),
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

    /// Removes the entry that this hold was offered to. Without an `ending`, the hold was ordered.
    pub(super) fn take_offer(&mut self, hold: HoldId, ending: Option<EntryEnding>) -> Option<ModelEntry> {
        let id = self.entries.iter().find(|entry| entry.hold == Some(hold))?.id;
        let entry = self.remove_entry(id, ending);
        self.resume_entries_skipped_for(hold);
        if let (None, Some(&(round, _))) = (ending, self.waitlists.rankings.get(&entry.showtime)) {
            self.revoke_places(round, entry.user);
        }
        Some(entry)
    }

    pub(super) fn remove_entry(&mut self, id: OfferId, ending: Option<EntryEnding>) -> ModelEntry {
        let entry = self.entries.remove(self.entries.iter().position(|entry| entry.id == id).unwrap());
        if let (Some(ending), Some((given_at, contact))) = (ending, entry.contact.clone())
            && contact.email.is_some()
            && Rules::at(self.level).emails_ended_entries
        {
            let ending =
                if self.require_not_cancelled(entry.showtime).is_ok() { ending } else { EntryEnding::Canceled };
            let contact = Contact { phone: None, push: None, ..contact };
            let view = EndedWaitlistEntry { showtime: entry.showtime, user: entry.user, ending, contact };
            let erase_at = self.now + Millis(7 * 86_400_000);
            self.waitlists.ended.insert(id, ModelEndedEntry { view, given_at, erase_at });
        }
        entry
    }

    pub(super) fn revoke_entry(&mut self, entry: OfferId, user: UserId, ending: EntryEnding) {
        self.leave_waitlist(&LeaveWaitlist { entry, user }).unwrap();
        self.waitlists.ended.entry(entry).and_modify(|it| it.view.ending = ending);
    }

    /// Every entry id that was issued.
    pub(crate) fn entry_ids(&self) -> impl Iterator<Item = OfferId> {
        (1..=self.entries_made).map(|counter| OfferId::new(self.group, counter))
    }

    pub(crate) fn ended_entry(&self, id: OfferId) -> Option<EndedWaitlistEntry> {
        self.waitlists.ended.get(&id).map(|it| it.view.clone())
    }

    /// Whether freed seats go to entries of this kind now.
    pub(super) fn is_offering(&self, id: ShowtimeId, is_wheelchair: bool) -> bool {
        let show = &self.shows[&id];
        let is_on = matches!(show.state, QueueState::Open | QueueState::Paused);
        (show.sale.waitlist || is_wheelchair) && show.sale.method != Method::Reject && is_on
    }

    /// Finds free seats for a request, or else standing places in the first area that has enough.
    pub(super) fn find_places_for(&self, id: ShowtimeId, wish: SeatRequest) -> Option<Places> {
        let SeatRequest { quantity, category, together, .. } = wish;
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

    pub(super) fn may_take(&self, id: ShowtimeId, user: UserId, quantity: u32) -> bool {
        let sale = &self.shows[&id].sale;
        quantity <= sale.seats_per_hold_max && self.taken(id, user) + quantity <= sale.seats_per_buyer_max
    }

    /// Categories reserved for the waitlist because some free seats are still to be offered. `None` means all
    /// categories.
    pub(super) fn waitlist_categories(&self, id: ShowtimeId) -> Vec<Option<u16>> {
        let is_due = self.shows[&id].offers_due.is_some() && self.is_offering(id, false);
        let waits = |entry: &&ModelEntry| is_due && entry.showtime == id && entry.hold.is_none();
        let could_have = |entry: &&ModelEntry| {
            !entry.wish.is_wheelchair
                && entry.skipped_for.is_none()
                && self.may_take(id, entry.user, entry.wish.quantity)
                && self.find_places_for(id, entry.wish).is_some()
        };
        self.entries.iter().filter(waits).filter(could_have).map(|entry| entry.wish.category).collect()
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
            let waiting = self.entries.iter().filter(|entry| entry.showtime == id && entry.hold.is_none());
            let Some(entry) = waiting.min_by_key(|it| (it.wish.is_wheelchair, it.rank())).cloned() else { return };
            self.inform_if_cancelled(&entry);
            let ending = if self.jobs.replaced.contains(&id) { EntryEnding::Replaced } else { EntryEnding::SaleEnded };
            self.remove_entry(entry.id, Some(ending));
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
            let start = self.shows[&showtime].notifications.start.as_ref().map(|it| it.starts_at);
            let is_too_late = Rules::at(self.level).emails_ended_entries
                && start.is_some_and(|at| at + Millis(86_400_000) <= self.now);
            if !is_too_late && let Some((at, contact)) = contact.clone() {
                self.entries.iter_mut().find(|it| it.id == entry).unwrap().contact = None;
                self.show_mut(showtime).notifications.contacts.insert(user, contact);
                self.show_mut(showtime).notifications.contact_times.insert(user, at);
            }
            self.emit_for(showtime, Event::WaitlistInformed { entry, user, news: News::CalledOff });
        }
    }

    /// The number of waiting entries ahead of this one.
    pub(super) fn ahead(&self, showtime: ShowtimeId, id: OfferId) -> u64 {
        let own = self.entries.iter().find(|entry| entry.id == id).unwrap();
        let waiting = self.entries.iter().filter(|entry| entry.showtime == showtime && entry.hold.is_none());
        waiting.filter(|it| it.wish.is_wheelchair == own.wish.is_wheelchair && it.rank() < own.rank()).count() as u64
    }

    fn join_waitlist(
        &mut self,
        args: &JoinWaitlist,
        is_open: bool,
        is_wheelchair: bool,
        email: Option<&str>,
    ) -> Result<Outcome, Refusal> {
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
        let wish =
            SeatRequest { quantity: args.quantity, category, together: args.together || is_wheelchair, is_wheelchair };
        if is_wheelchair && show.seat_map.seats().all(|seat| seat.flags & SEAT_WHEELCHAIR == 0) {
            return Err(bounds("wheelchair", "the venue has no wheelchair spaces"));
        }
        let mut wanted = (0..show.seat_map.categories.len() as u16).filter(|&it| category.is_none_or(|own| own == it));
        if self.ranks_waitlists() && wanted.all(|it| self.has_ended(id, CategoryId(it))) {
            return Err(bounds("category", "its last entry day has ended"));
        }
        self.require_not_barred(id, args.user)?;
        if email.is_some_and(|email| self.is_inbox_barred(id, email)) {
            return Err(Refusal::Excluded);
        }
        if let Some(entry) = self.entries.iter().find(|entry| entry.showtime == id && entry.user == args.user) {
            if entry.wish != wish {
                return Err(Refusal::AlreadyExists);
            }
            return Ok(Outcome::Waitlisted { entry: entry.id, ahead: self.ahead(id, entry.id) });
        }
        if show.sale.method == Method::Reject {
            return Err(Refusal::SaleRejects);
        }
        if !show.sale.waitlist && !is_wheelchair {
            return Err(Refusal::NoWaitlist);
        }
        if !self.is_offering(id, is_wheelchair) {
            return Err(show.wrong_state());
        }
        let mut queue = self.queue_of(id);
        if is_wheelchair {
            queue = self.tour_of(id).map_or(Some(id), |tour| self.last_round(tour)).ok_or(Refusal::WaitlistNotOpen)?;
        } else if !is_open || !self.has_last_round_opened(id) {
            return Err(Refusal::WaitlistNotOpen);
        }
        if !self.shows[&queue].has_queue_position(args.user) && !self.is_eligible(queue, args.user) {
            return Err(Denial::NotEligible.into());
        }
        if self.entries.iter().any(|entry| entry.showtime == id && self.linked_users(args.user).contains(&entry.user)) {
            return Err(Denial::HasPlace.into());
        }
        if is_wheelchair && self.shows[&queue].has_queue() && !self.has_place_in(queue, args.user) {
            return Err(Refusal::NotAdmitted);
        }
        self.check_buyer_limit(id, args.user, args.quantity, 0)?;
        if !is_wheelchair && show.offers_due.is_none() && self.places_on_offer(id, wish).is_some() {
            return Err(Refusal::SeatsFit);
        }
        self.check_entry_address(id, email, args.quantity)?;
        self.entries_made += 1;
        let entry = OfferId::new(self.group, self.entries_made);
        let place = self.round_to_rank_by(id).and_then(|round| self.unused_place(round, args.user));
        self.entries.push(ModelEntry {
            id: entry,
            showtime: id,
            user: args.user,
            wish,
            hold: None,
            contact: None,
            place,
            skipped_for: None,
        });
        self.emit_for(id, Event::WaitlistJoined { entry, user: args.user });
        Ok(Outcome::Waitlisted { entry, ahead: self.ahead(id, entry) })
    }

    fn enter_waitlist(&mut self, args: &EnterWaitlist, is_wheelchair: bool) -> Result<Outcome, Refusal> {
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
        let is_sold_out = if self.ranks_waitlists() {
            let shortage = self.supply(id).shortage;
            matches!(shortage, Some(Shortage::SoldOut | Shortage::OnlyAccessible | Shortage::CapReached))
                && self.has_last_round_opened(id)
        } else {
            view.availability.iter().all(|counts| counts.available + counts.held == 0)
        };
        let queue = &self.shows[&self.queue_of(id)];
        let nobody_waits = queue.waiting().is_empty() && queue.requeued_tickets().is_empty();
        let is_open = self.waitlist_terms.get(&id).is_some_and(|it| it.is_open) || self.sold_out_once.contains(&id);
        let email = args.contact.as_ref().and_then(|contact| contact.email.as_deref());
        let outcome =
            self.join_waitlist(&args.request, is_open || is_sold_out || nobody_waits, is_wheelchair, email)?;
        self.sold_out_once.extend(is_sold_out.then_some(id));
        let entry = self.entries.iter_mut().find(|entry| (entry.showtime, entry.user) == (id, user)).unwrap();
        entry.contact = args.contact.clone().map(|contact| (self.now, contact));
        Ok(outcome)
    }

    /// Whether a waiting entry would take a place of this category.
    pub(super) fn is_wanted(&self, id: ShowtimeId, category: CategoryId) -> bool {
        let mut waiting = self.entries.iter().filter(|entry| entry.showtime == id && entry.hold.is_none());
        self.is_offering(id, false)
            && waiting.any(|entry| !entry.wish.is_wheelchair && entry.wish.category.is_none_or(|it| it == category.0))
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
            self.waitlists.ended.remove(&entry.id);
        }
        let ended = self.waitlists.ended.extract_if(.., |_, it| {
            self.shows[&it.view.showtime].created.organisation == organisation
                && it.given_at <= until
                && it.view.contact.email.as_deref().map(ExactAddress::of) == Some(address)
        });
        (found.len() + ended.count()) as u64
    }

    pub(super) fn leave_waitlist(&mut self, args: &LeaveWaitlist) -> Result<Outcome, Refusal> {
        let mine = |entry: &&ModelEntry| entry.id == args.entry && entry.user == args.user;
        let entry = self.entries.iter().find(mine).cloned().ok_or(Refusal::NoSuchEntry)?;
        match entry.hold {
            Some(hold) => self.release_hold(hold),
            None => {
                self.remove_entry(entry.id, Some(EntryEnding::Left));
                self.emit_for(entry.showtime, Event::WaitlistLeft { entry: entry.id, user: entry.user });
            }
        }
        Ok(Outcome::Done)
    }
}
