//! Model of the waitlist's order and offers.

use super::Model;
use super::layout::{AccessibleNeed, BestRequest};
use super::show::ModelTicketState;
use super::supply::Claimant;
use super::waitlist::{ModelEntry, SeatRequest};
use crate::*;

impl ModelEntry {
    pub(super) fn rank(&self) -> (u64, OfferId) {
        (self.place.unwrap_or(u64::MAX), self.id)
    }
}

impl Model {
    pub(super) fn ranks_waitlists(&self) -> bool {
        Rules::at(self.level).ranks_waitlists
    }

    fn entry_mut(&mut self, id: OfferId) -> &mut ModelEntry {
        self.entries.iter_mut().find(|entry| entry.id == id).unwrap()
    }

    /// The round that would open last, or else the one that calls.
    pub(super) fn last_round(&self, tour: TourId) -> Option<ShowtimeId> {
        let mut upcoming = self.rounds(tour);
        upcoming.retain(|id| self.shows[id].is_before_opening());
        let opening = |id: &ShowtimeId| self.shows[id].sale.opens_at;
        while upcoming.len() > 1 {
            let earliest = upcoming.iter().filter_map(opening).min();
            upcoming.remove(upcoming.iter().position(|id| opening(id).is_none() || opening(id) == earliest).unwrap());
        }
        upcoming.pop().or(self.rounds(tour).into_iter().find(|id| self.shows[id].is_calling()))
    }

    pub(super) fn round_to_rank_by(&self, id: ShowtimeId) -> Option<ShowtimeId> {
        let round = self.last_round(self.tour_of(id)?)?;
        (self.ranks_waitlists() && self.shows[&round].is_calling()).then_some(round)
    }

    pub(super) fn has_later_round(&self, id: ShowtimeId) -> bool {
        self.tour_of(id).and_then(|tour| self.last_round(tour)).is_some_and(|round| !self.shows[&round].is_calling())
    }

    fn latest_tickets(&self, queue: ShowtimeId, user: UserId) -> Vec<u64> {
        self.linked_users(user).into_iter().filter_map(|user| Some(self.shows[&queue].last_ticket(user)?.0)).collect()
    }

    pub(super) fn has_place_in(&self, queue: ShowtimeId, user: UserId) -> bool {
        let has_left = |number: u64| self.shows[&queue].tickets[number as usize - 1].at == ModelTicketState::Left;
        !self.latest_tickets(queue, user).into_iter().all(has_left)
    }

    pub(super) fn unused_place(&self, round: ShowtimeId, user: UserId) -> Option<u64> {
        let show = &self.shows[&round];
        let is_unused = |&number: &u64| {
            let ticket = &show.tickets[number as usize - 1];
            let is_over = matches!(ticket.at, ModelTicketState::Left | ModelTicketState::Done);
            !is_over && !ticket.has_bought && !self.waitlists.used_places.contains(&(round, number))
        };
        self.latest_tickets(round, user).into_iter().filter(is_unused).filter_map(|it| show.position_of(it)).min()
    }

    /// Records a purchase that was made in a turn.
    pub(super) fn use_place(&mut self, round: ShowtimeId, number: TicketNumber, user: UserId) {
        if self.ranks_waitlists() && round.is_round() {
            self.waitlists.used_places.insert((round, number.0));
            self.revoke_places(round, user);
        }
    }

    pub(super) fn revoke_places(&mut self, round: ShowtimeId, user: UserId) {
        let users = self.linked_users(user);
        for entry in self.entries.iter_mut().filter(|entry| users.contains(&entry.user)) {
            let is_ranked = self.waitlists.rankings.get(&entry.showtime).is_some_and(|it| it.0 == round);
            if is_ranked && self.shows[&entry.showtime].state != QueueState::Closed {
                entry.place = None;
            }
        }
    }

    /// Ranks as many entries as the step allows, and returns whether none are left.
    fn rank_entries(&mut self, id: ShowtimeId) -> bool {
        if let Some(round) = self.round_to_rank_by(id)
            && self.waitlists.rankings.get(&id).is_none_or(|it| it.0 != round)
        {
            self.waitlists.rankings.insert(id, (round, Some(UserId(0))));
        }
        let Some(&(round, Some(from))) = self.waitlists.rankings.get(&id) else { return true };
        let mut left = self.entries.clone();
        left.retain(|entry| entry.showtime == id && entry.user >= from);
        left.sort_by_key(|entry| entry.user);
        let next = left.get(self.offers_left).map(|entry| entry.user);
        for entry in left.iter().take(self.offers_left) {
            self.entry_mut(entry.id).place = self.unused_place(round, entry.user);
            self.offers_left -= 1;
        }
        self.waitlists.rankings.insert(id, (round, next));
        next.is_none()
    }

    /// The places that an offer could hold for a request now, within the supply.
    pub(super) fn places_on_offer(&self, id: ShowtimeId, wish: SeatRequest) -> Option<Places> {
        let SeatRequest { quantity, category, is_wheelchair, .. } = wish;
        if !is_wheelchair {
            let is_supplied = !self.ranks_waitlists() || u64::from(quantity) <= self.offer_room(id);
            return if is_supplied { self.find_places_for(id, wish) } else { None };
        }
        let queue = self.queue_of(id);
        let is_ranked = queue == id || self.waitlists.rankings.get(&id).is_some_and(|it| it.0 == queue);
        if self.has_later_round(id) || !is_ranked || self.supply(queue).callable() > 0 {
            return None;
        }
        let search =
            |need| self.best(id, &BestRequest { quantity, category, section: None, need, together: true }, None);
        let paired = if quantity > 1 { search(AccessibleNeed::SpaceAndCompanion) } else { None };
        let places = Places { seats: paired.or_else(|| search(AccessibleNeed::Space))?.into(), areas: Vec::new() };
        self.check_supply(id, Claimant::Offer, &places, &Places::default()).is_ok().then_some(places)
    }

    fn is_offer(&self, hold: HoldId) -> bool {
        self.entries.iter().any(|entry| entry.hold == Some(hold))
    }

    /// The live holds of an entry's owner, on all dates.
    fn holds_of_owner(&self, entry: &ModelEntry) -> Vec<HoldId> {
        let users = self.linked_users(entry.user);
        let own =
            self.holds.iter().filter(|(_, it)| it.showtime.is_same_sale(entry.showtime) && users.contains(&it.user));
        own.map(|(&id, _)| id).collect()
    }

    /// The entries of the same sale that have an offer and this entry's address.
    fn offers_to_address(&self, entry: &ModelEntry) -> Vec<&ModelEntry> {
        let address = |entry: &ModelEntry| entry.email().map(ExactAddress::of);
        let offered = self.entries.iter().filter(|it| it.hold.is_some() && it.showtime.is_same_sale(entry.showtime));
        offered.filter(|it| address(it).is_some() && address(it) == address(entry)).collect()
    }

    pub(super) fn check_entry_address(
        &self,
        id: ShowtimeId,
        email: Option<&str>,
        quantity: u32,
    ) -> Result<(), Refusal> {
        let places = Places { seats: Vec::new().into(), areas: vec![(AreaId(0), quantity)] };
        match email {
            Some(email) if self.ranks_waitlists() => self.check_email_limit(id, email, &places),
            _ => Ok(()),
        }
    }

    fn is_within_limits(&self, entry: &ModelEntry) -> bool {
        self.check_buyer_limit(entry.showtime, entry.user, entry.wish.quantity, 0).is_ok()
            && self.check_entry_address(entry.showtime, entry.email(), entry.wish.quantity).is_ok()
    }

    /// The hold whose end an entry must await.
    fn obstacle(&self, entry: &ModelEntry) -> Option<HoldId> {
        if !self.ranks_waitlists() {
            return None;
        }
        let holds = self.holds_of_owner(entry);
        let offer = holds.iter().copied().find(|&hold| self.is_offer(hold));
        if offer.is_some() || !self.is_within_limits(entry) {
            return offer.or(holds.first().copied());
        }
        let offers = self.offers_to_address(entry);
        let in_all = entry.wish.quantity + offers.iter().map(|it| it.wish.quantity).sum::<u32>();
        self.check_entry_address(entry.showtime, entry.email(), in_all).err()?;
        offers.iter().filter_map(|it| it.hold).min()
    }

    pub(super) fn resume_entries_skipped_for(&mut self, hold: HoldId) {
        self.entries.iter_mut().filter(|it| it.skipped_for == Some(hold)).for_each(|it| it.skipped_for = None);
    }

    /// Makes all offers that the step allows. An offer can enable one on an earlier date, so the search then starts again.
    pub(super) fn offer(&mut self) {
        self.block_removed_seats();
        self.withhold_ended_places();
        while Vec::from_iter(self.shows.keys().copied()).into_iter().any(|id| self.serve_waitlist(id)) {}
    }

    /// Returns whether anything was offered or ended.
    fn serve_waitlist(&mut self, id: ShowtimeId) -> bool {
        let is_served = |model: &Self, it: &ModelEntry| {
            it.showtime == id && it.hold.is_none() && model.is_offering(id, it.wish.is_wheelchair)
        };
        if !self.entries.iter().any(|it| is_served(self, it)) || self.shows[&id].offers_due.is_some() {
            return false;
        }
        let events_before = self.records.len();
        let mut is_finished = self.rank_entries(id);
        while is_finished {
            let mut waiting = self.entries.clone();
            waiting.retain(|it| is_served(self, it) && it.skipped_for.is_none());
            waiting.retain(|it| self.may_take(id, it.user, it.wish.quantity));
            waiting.sort_by_key(ModelEntry::rank);
            let Some((entry, places)) = waiting.iter().find_map(|it| Some((it, self.places_on_offer(id, it.wish)?)))
            else {
                break;
            };
            if self.offers_left == 0 {
                is_finished = false;
                break;
            }
            self.offers_left -= 1;
            if let Some(hold) = self.obstacle(entry) {
                self.entry_mut(entry.id).skipped_for = Some(hold);
            } else if self.is_within_limits(entry) {
                self.make_offer(entry, places);
            } else {
                self.remove_entry(entry.id, Some(EntryEnding::OverLimit));
                self.emit_for(id, Event::WaitlistExpired { entry: entry.id, user: entry.user });
            }
        }
        if !is_finished {
            self.show_mut(id).offers_due = Some(self.now + Millis(20));
        }
        self.records.len() > events_before
    }

    /// The invariant of the order: an offer passes over no better-ranked entry that its places would satisfy, unless that
    /// entry's buyer is at the date's limit or has yet to decide on a hold.
    fn assert_passes_nobody_over(&self, offered: &ModelEntry, places: &Places) {
        let id = offered.showtime;
        let categories: Vec<_> = places.line_ids().into_iter().map(|it| self.shows[&id].category_of(it).0).collect();
        for other in
            self.entries.iter().filter(|it| it.showtime == id && it.hold.is_none() && it.rank() < offered.rank())
        {
            let SeatRequest { quantity, category, together, is_wheelchair } = other.wish;
            let is_satisfied = is_wheelchair == offered.wish.is_wheelchair
                && (quantity == offered.wish.quantity || !is_wheelchair && quantity < offered.wish.quantity)
                && category.is_none_or(|wanted| categories.iter().all(|&it| it == wanted))
                && (!together || offered.wish.together);
            let is_undecided = other.skipped_for.is_some_and(|hold| self.holds.contains_key(&hold));
            // A request for any category may be matched with other seats, which the supply does not allow.
            let is_excused = is_undecided
                || !self.may_take(id, other.user, quantity)
                || is_wheelchair && category != offered.wish.category;
            assert!(!is_satisfied || is_excused, "{} passes over {}", offered.id, other.id);
        }
    }

    fn make_offer(&mut self, entry: &ModelEntry, places: Places) {
        self.assert_passes_nobody_over(entry, &places);
        let &ModelEntry { id, showtime, user, place, .. } = entry;
        let sale = &self.shows[&showtime].sale;
        let wanted = self.now + self.waitlist_terms.get(&showtime).map_or(Millis(0), |terms| terms.offer_ttl);
        let expires_at = wanted.min(sale.closes_at.unwrap_or(wanted)).max(self.now + sale.hold_ttl);
        let hold = self.create_hold_until(showtime, user, None, places.clone(), expires_at);
        self.entry_mut(id).hold = Some(hold);
        self.count_offer(hold);
        if let Some(&(round, _)) = self.waitlists.rankings.get(&showtime)
            && place.is_some()
        {
            let numbers = self.latest_tickets(round, user);
            self.waitlists.used_places.extend(numbers.into_iter().map(|number| (round, number)));
        }
        self.emit_for(showtime, Event::WaitlistOffered { entry: id, user, hold, places, expires_at });
    }

    pub(crate) fn waitlist_rank(&self, id: OfferId) -> Option<WaitlistRank> {
        let entry = self.entries.iter().find(|entry| entry.id == id)?;
        let is_wheelchair = entry.wish.is_wheelchair;
        let waits = entry.hold.is_none();
        Some(WaitlistRank {
            is_wheelchair,
            place: if waits { entry.place } else { None },
            awaits_draw: is_wheelchair && waits && self.has_later_round(entry.showtime),
            is_skipped: entry.skipped_for.is_some(),
        })
    }
}
