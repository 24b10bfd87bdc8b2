//! Model of exclusions: their steps, which bar, refund and readmit people, and their retention.

use super::Model;
use super::review::ScanItem;
use super::validation::{bounds, check_text_len};
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

const STEP_PAUSE: Millis = Millis(20);

#[derive(Debug, Clone)]
pub(crate) struct ModelExclusion {
    pub(crate) view: ExclusionView,
    /// Unlike the machine, the model keeps the target, so that tests can check who was barred.
    pub(crate) target: ExclusionTarget,
    /// The number of ids that were taken from a list.
    listed: usize,
    /// The last item that the scan for a group has visited.
    scanned: Option<ScanItem>,
    /// The person with whom the next refunds or readmissions begin.
    next_person: UserId,
    pub(super) step_at: Option<Timestamp>,
    /// By the person's id when they were barred.
    pub(crate) people: BTreeMap<UserId, ModelExcludedPerson>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct ModelExcludedPerson {
    /// The places that a readmission may give back.
    pub(super) places: Vec<TicketId>,
    /// The inboxes and cards that are barred with the person.
    pub(super) keys: BTreeSet<u128>,
    pub(crate) refunded_tickets: u32,
    pub(crate) readmitted_at: Option<Timestamp>,
}

/// Names one person's record in one exclusion.
#[derive(Debug, Clone, Copy)]
pub(super) struct RecordKey {
    pub(super) tour: TourId,
    pub(super) number: ExclusionNumber,
    pub(super) user: UserId,
}

/// The result of looking for the next person to bar.
enum Candidate {
    Found(UserId),
    /// The step has scanned as much as it may.
    Paused,
    End,
}

fn check_range(field: &str, value: u64, min: u64, max: u64) -> Result<(), Refusal> {
    if value < min || value > max {
        Err(bounds(field, format!("{value} is not between {min} and {max}")))
    } else {
        Ok(())
    }
}

fn check_exclusion(new: &NewExclusion) -> Result<(), Refusal> {
    check_text_len("reason", &new.reason, 1, 200)?;
    check_text_len("contact", &new.contact, 1, 200)?;
    if new.refund_delay.0 > 7 * 86_400_000 {
        return Err(bounds("refundDelaySeconds", "it is longer than seven days"));
    }
    match &new.target {
        ExclusionTarget::People(people) => check_range("people", people.len() as u64, 1, 10_000),
        ExclusionTarget::Group { filter, cutoff, people_max } => {
            if *filter == SignalFilter::default() {
                return Err(bounds("group", "it names no signal"));
            }
            check_range("group", (*people_max).into(), 1, 250_000)?;
            if cutoff.joined.len() > 256 { Err(bounds("cutoff", "it has more than 256 rounds")) } else { Ok(()) }
        }
    }
}

impl Model {
    /// A tour's exclusions, oldest first.
    pub(crate) fn exclusions_of(&self, tour: TourId) -> impl Iterator<Item = &ModelExclusion> {
        self.exclusions.iter().filter(move |((of, _), _)| *of == tour).map(|(_, exclusion)| exclusion)
    }

    fn exclusion_mut(&mut self, tour: TourId, number: ExclusionNumber) -> &mut ModelExclusion {
        self.exclusions.get_mut(&(tour, number)).unwrap()
    }

    pub(super) fn record_mut(&mut self, key: RecordKey) -> &mut ModelExcludedPerson {
        self.exclusion_mut(key.tour, key.number).people.get_mut(&key.user).unwrap()
    }

    fn counts_mut(&mut self, key: RecordKey) -> &mut ExclusionCounts {
        &mut self.exclusion_mut(key.tour, key.number).view.counts
    }

    fn require_exclusion(&self, tour: TourId, number: ExclusionNumber) -> Result<&ModelExclusion, Refusal> {
        self.require_tour(tour)?;
        self.exclusions.get(&(tour, number)).filter(|it| !it.view.is_erased).ok_or(Refusal::NoSuchExclusion)
    }

    pub(super) fn exclude(&mut self, tour: TourId, new: &NewExclusion) -> Result<Outcome, Refusal> {
        check_exclusion(new)?;
        self.require_tour(tour)?;
        let count = self.exclusions_of(tour).count();
        if count == 1_000 {
            return Err(Refusal::AtCapacity { what: "exclusions of the tour".into() });
        }
        let number = ExclusionNumber(count as u16 + 1);
        let (signals, selected) = match &new.target {
            ExclusionTarget::Group { filter, people_max, .. } => (filter.kinds(), *people_max),
            ExclusionTarget::People(people) => (Vec::new(), people.len() as u32),
        };
        let view = ExclusionView {
            number,
            at: self.now,
            signals,
            selected,
            reason: new.reason.clone(),
            contact: new.contact.clone(),
            refund_at: self.now + new.refund_delay,
            stage: ExclusionStage::Barring,
            undone_at: None,
            is_erased: false,
            counts: ExclusionCounts::default(),
        };
        let exclusion = ModelExclusion {
            view,
            target: new.target.clone(),
            listed: 0,
            scanned: None,
            next_person: UserId(0),
            step_at: Some(self.now),
            people: BTreeMap::new(),
        };
        self.exclusions.insert((tour, number), exclusion);
        self.repeat_purge_of(tour);
        Ok(Outcome::ExclusionBegun { exclusion: number })
    }

    pub(super) fn undo_exclusion(&mut self, tour: TourId, number: ExclusionNumber) -> Result<Outcome, Refusal> {
        if self.require_exclusion(tour, number)?.view.undone_at.is_none() {
            let now = self.now;
            let exclusion = self.exclusion_mut(tour, number);
            exclusion.view.undone_at = Some(now);
            exclusion.view.stage = ExclusionStage::Undoing;
            exclusion.next_person = UserId(0);
            exclusion.step_at = Some(now);
        }
        Ok(Outcome::Done)
    }

    pub(super) fn readmit(&mut self, tour: TourId, number: ExclusionNumber, user: UserId) -> Result<Outcome, Refusal> {
        let exclusion = self.require_exclusion(tour, number)?;
        let mut ids = self.linked_users(user);
        ids.retain(|id| exclusion.people.contains_key(id));
        if ids.is_empty() {
            return Err(Refusal::NoSuchUser);
        }
        for user in ids {
            if self.is_still_barred(RecordKey { tour, number, user }) {
                self.readmit_person(RecordKey { tour, number, user });
            }
        }
        Ok(Outcome::Done)
    }

    fn is_still_barred(&self, key: RecordKey) -> bool {
        self.exclusions[&(key.tour, key.number)].people[&key.user].readmitted_at.is_none()
    }

    pub(super) fn run_exclusion_step(&mut self, tour: TourId, number: ExclusionNumber) {
        self.events_before_command = self.records.len() as u64;
        let view = self.exclusions[&(tour, number)].view.clone();
        let stage = match view.stage {
            ExclusionStage::Barring => {
                let is_done = self.bar_batch(tour, number);
                if is_done { ExclusionStage::Waiting } else { ExclusionStage::Barring }
            }
            ExclusionStage::Waiting | ExclusionStage::Refunding => {
                let is_done = self.process_batch(tour, number, Self::refund_person);
                if is_done { ExclusionStage::Finished } else { ExclusionStage::Refunding }
            }
            ExclusionStage::Undoing => {
                let is_done = self.process_batch(tour, number, Self::readmit_person);
                if is_done { ExclusionStage::Undone } else { ExclusionStage::Undoing }
            }
            ExclusionStage::Finished | ExclusionStage::Undone => panic!("an exclusion that has ended has no step"),
        };
        let soon = self.now + STEP_PAUSE;
        let exclusion = self.exclusion_mut(tour, number);
        exclusion.view.stage = stage;
        exclusion.step_at = match stage {
            ExclusionStage::Barring | ExclusionStage::Refunding | ExclusionStage::Undoing => Some(soon),
            ExclusionStage::Waiting => Some(soon.max(view.refund_at)),
            ExclusionStage::Finished | ExclusionStage::Undone => None,
        };
    }

    /// Bars the next candidates, and returns whether the target is exhausted.
    fn bar_batch(&mut self, tour: TourId, number: ExclusionNumber) -> bool {
        let mut allowance = self.bounds.places_scanned_max;
        let mut candidates = 0;
        loop {
            let ModelExclusion { view, target, .. } = &self.exclusions[&(tour, number)];
            if matches!(target, ExclusionTarget::Group { people_max, .. } if view.counts.people == *people_max) {
                return true;
            }
            if candidates == self.bounds.excluded_per_step {
                return false;
            }
            match self.next_candidate(tour, number, &mut allowance) {
                Candidate::Found(user) => self.bar(RecordKey { tour, number, user: self.owning_account(user) }),
                Candidate::Paused => return false,
                Candidate::End => return true,
            }
            candidates += 1;
        }
    }

    fn next_candidate(&mut self, tour: TourId, number: ExclusionNumber, allowance: &mut usize) -> Candidate {
        let exclusion = self.exclusion_mut(tour, number);
        let scanned = exclusion.scanned;
        let (filter, cutoff) = match exclusion.target.clone() {
            ExclusionTarget::Group { filter, cutoff, .. } => (filter, cutoff),
            ExclusionTarget::People(people) => {
                let next = people.get(exclusion.listed);
                exclusion.listed += 1;
                return next.map_or(Candidate::End, |&user| Candidate::Found(user));
            }
        };
        for item in self.scan_items(tour, &filter, Some(&cutoff)).into_iter().filter(|&item| Some(item) > scanned) {
            if *allowance == 0 {
                return Candidate::Paused;
            }
            *allowance = allowance.saturating_sub(item.cost());
            self.exclusion_mut(tour, number).scanned = Some(item);
            if let Some(user) = self.member_at(item, &filter) {
                return Candidate::Found(user);
            }
        }
        Candidate::End
    }

    /// Applies `process` to those of the next people who are still barred, and returns whether nobody is left.
    fn process_batch(&mut self, tour: TourId, number: ExclusionNumber, process: fn(&mut Self, RecordKey)) -> bool {
        let exclusion = &self.exclusions[&(tour, number)];
        let left = Vec::from_iter(exclusion.people.keys().copied().filter(|&user| user >= exclusion.next_person));
        for &user in left.iter().take(self.bounds.excluded_per_step) {
            if self.is_still_barred(RecordKey { tour, number, user }) {
                process(self, RecordKey { tour, number, user });
            }
        }
        let Some(&next) = left.get(self.bounds.excluded_per_step) else { return true };
        self.exclusion_mut(tour, number).next_person = next;
        false
    }

    fn bar(&mut self, key: RecordKey) {
        let RecordKey { tour, number, user } = key;
        let people = &self.exclusions[&(tour, number)].people;
        let was_readmitted = self.linked_users(user).iter().any(|id| people.contains_key(id));
        if user.is_counter_customer() || self.is_barred(tour, user) || was_readmitted {
            return;
        }
        self.exclusion_mut(tour, number).people.insert(user, ModelExcludedPerson::default());
        self.end_participation(key);
        self.counts_mut(key).people += 1;
        self.emit_for(tour.first_round(), Event::BuyerExcluded { exclusion: number, user });
    }

    /// Bars a person's addresses and cards, and ends their waitlist entries, places, baskets and unpaid orders.
    pub(super) fn end_participation(&mut self, key: RecordKey) {
        let tour = key.tour;
        let mut keys = BTreeSet::new();
        for order in self.orders_in_tour(tour, key.user) {
            let was_paid = order.state == OrderState::Completed || order.places == Places::default();
            keys.extend((was_paid && order.email != ERASED_ADDRESS).then(|| AddressKey::of_inbox(&order.email).0));
            keys.extend(self.review.cards.get(&order.order).map(|card| u128::from(card.0)));
        }
        self.record_mut(key).keys.extend(keys);
        let ids = self.linked_users(key.user);
        for date in self.dates(tour) {
            for &user in &ids {
                if let Some(entry) = self.entries.iter().find(|it| it.showtime == date && it.user == user) {
                    self.revoke_entry(entry.id, user, EntryEnding::Excluded);
                }
            }
        }
        for round in self.rounds(tour) {
            for &user in &ids {
                if let Some(place) = self.end_place(round, user) {
                    self.record_mut(key).places.push(place);
                    self.counts_mut(key).places += 1;
                }
            }
        }
        let theirs = self.holds.iter().filter(|(_, it)| it.showtime.tour() == Some(tour) && ids.contains(&it.user));
        for basket in Vec::from_iter(theirs.filter(|(_, hold)| hold.order.is_none()).map(|(&id, _)| id)) {
            self.release_hold(basket);
        }
        for order in self.orders_in_tour(tour, key.user) {
            if order.state == OrderState::PendingPayment {
                self.cancel(&CancelOrder { order: order.order, user: order.user }).unwrap();
                self.remember_place_of(key, &order);
            }
        }
    }

    /// Lets a readmission give back the turn in which an order was placed.
    fn remember_place_of(&mut self, key: RecordKey, order: &OrderView) {
        let place = self.ticket_of_order(order);
        let places = &mut self.record_mut(key).places;
        places.extend(place.filter(|place| !places.contains(place)));
    }

    /// The lines of an order that an exclusion refunds.
    pub(crate) fn lines_to_refund(&self, order: &OrderView) -> BTreeSet<LineId> {
        let is_refundable = |&line_id: &LineId| {
            order.state == OrderState::Completed
                && !self.is_used(order.order, line_id)
                && !self.has_conflict(order, line_id)
        };
        self.live_line_ids(order).into_iter().filter(is_refundable).collect()
    }

    fn refund_person(&mut self, key: RecordKey) {
        let reason = self.exclusions[&(key.tour, key.number)].view.reason.clone();
        for order in self.orders_in_tour(key.tour, key.user) {
            let line_ids = self.lines_to_refund(&order);
            if line_ids.is_empty() {
                continue;
            }
            let (_, amount) = self.refund_lines(&order, &line_ids, &reason).unwrap();
            self.report_withdrawal(&order, amount);
            self.counts_mut(key).refunded_orders += 1;
            self.counts_mut(key).refunded_tickets += line_ids.len() as u32;
            self.record_mut(key).refunded_tickets += line_ids.len() as u32;
            self.remember_place_of(key, &order);
        }
    }

    fn readmit_person(&mut self, key: RecordKey) {
        self.record_mut(key).readmitted_at = Some(self.now);
        self.record_mut(key).keys.clear();
        self.counts_mut(key).readmitted += 1;
        if let Some(other) = self.bar_on(key.tour, key.user) {
            let places = std::mem::take(&mut self.record_mut(key).places);
            self.record_mut(other).places.extend(places);
        }
        let mut best_first = self.record_mut(key).places.clone();
        best_first.sort_by_key(|it| (it.queue, self.shows[&it.queue.showtime()].position_of(it.number.0), it.number));
        for place in best_first {
            if self.turn_obstacle(place, true).is_none() {
                self.restore_place(place, true);
                self.record_mut(key).places.retain(|other| *other != place);
            }
        }
        if !self.is_barred(key.tour, key.user) {
            let user = self.owning_account(key.user);
            self.emit_for(key.tour.first_round(), Event::BuyerReadmitted { exclusion: key.number, user });
        }
    }

    pub(super) fn has_running_exclusion(&self, tour: TourId) -> bool {
        self.exclusions_of(tour).any(|exclusion| exclusion.step_at.is_some())
    }

    /// Erases the texts of a tour's exclusions and up to `count` of their people, and returns whether any are left.
    pub(super) fn forget_exclusions(&mut self, tour: TourId, mut count: usize) -> bool {
        for (_, exclusion) in self.exclusions.iter_mut().filter(|((of, _), _)| *of == tour) {
            exclusion.view.is_erased = true;
            exclusion.view.reason.clear();
            exclusion.view.contact.clear();
            while count > 0 && exclusion.people.pop_first().is_some() {
                count -= 1;
            }
        }
        self.exclusions_of(tour).any(|exclusion| !exclusion.people.is_empty())
    }
}
