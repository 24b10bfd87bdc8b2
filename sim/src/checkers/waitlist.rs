//! Waitlist invariants, recomputed from the log's events. Among equivalent entries, the oldest gets the first offer. An
//! offer matches its request, no entry is lost, and none that has an email address ends without a notice.
//!
//! The queue checker knows the order of a tour's entries, which follows the draw.

use super::levels::Levels;
use super::{Checker, Observation, accepted_command, changed_sale, entered_waitlist, joined_waitlist, taken_back};
use crate::history::Ask;
use crate::player::{CommandResult, Played};
use std::collections::BTreeMap;
use vestibule_engine::{
    Event, EventRecord, GetEndedWaitlistEntry, GetWaitlist, HoldId, JoinWaitlist, News, OfferId, OrderId, Outcome,
    Places, Sale, ShardCommand, ShowtimeId, UserId,
};

struct Entry {
    showtime: ShowtimeId,
    user: UserId,
    wish: JoinWaitlist,
    offered: Option<HoldId>,
    /// The address that is owed a notice if the entry ends without an order.
    email: Option<String>,
}

impl Entry {
    /// Whether every offer that satisfies `other` would also satisfy this entry.
    fn is_satisfied_by_offer_for(&self, other: &Self) -> bool {
        let one = &self.wish;
        let other = &other.wish;
        one.showtime == other.showtime
            && one.category == other.category
            && one.together == other.together
            && one.quantity <= other.quantity
    }
}

/// The sale's seat limits, and each buyer's current seat count.
struct Counter {
    per_hold_max: u32,
    per_buyer_max: u32,
    taken: BTreeMap<UserId, u32>,
}

impl Counter {
    fn new(sale: &Sale) -> Self {
        Self { per_hold_max: sale.seats_per_hold_max, per_buyer_max: sale.seats_per_buyer_max, taken: BTreeMap::new() }
    }

    fn may_take(&self, user: UserId, quantity: u32) -> bool {
        let taken = self.taken.get(&user).copied().unwrap_or(0);
        quantity <= self.per_hold_max && taken + quantity <= self.per_buyer_max
    }
}

struct Order {
    user: UserId,
    /// Whether the order still has its hold.
    is_pending: bool,
}

fn count(places: &Places) -> u32 {
    places.seats.len() as u32 + places.areas.iter().map(|&(_, count)| count).sum::<u32>()
}

/// Checks that waitlist offers go to the oldest equivalent entry and match its request, and no entry is lost.
#[derive(Default)]
pub struct Waitlist {
    counters: BTreeMap<ShowtimeId, Counter>,
    /// The owners of all holds, ended ones included.
    holds: BTreeMap<HoldId, UserId>,
    orders: BTreeMap<OrderId, Order>,
    /// Entries that wait or have an offer.
    entries: BTreeMap<OfferId, Entry>,
    /// Entries that have ended.
    gone: BTreeMap<OfferId, UserId>,
    /// The addresses of ended entries, which a relay must be able to read.
    notices: BTreeMap<OfferId, String>,
    levels: Levels,
}

impl Waitlist {
    fn entry(&mut self, played: &Played) -> Result<(), String> {
        played.due.iter().try_for_each(|record| self.event(record, None))?;
        for reported in &played.commands {
            self.levels.observe(played.group, reported);
            reported.events.iter().try_for_each(|record| self.event(record, Some(reported)))?;
            // A repeated request replaces the contact without an event.
            if let Some(args) = accepted_command(reported).and_then(entered_waitlist)
                && let Ok(Outcome::Waitlisted { entry, .. }) = &reported.reply.result
                && let Some(entry) = self.entries.get_mut(entry)
            {
                entry.email = args.contact.as_ref().and_then(|contact| contact.email.clone());
            }
        }
        Ok(())
    }

    fn event(&mut self, record: &EventRecord, reported: Option<&CommandResult>) -> Result<(), String> {
        self.book(record, reported)
            .map_err(|what| format!("event {} ({}): {what}", record.sequence, record.event.kind()))
    }

    /// Updates each buyer's count of held and bought seats.
    fn count(&mut self, record: &EventRecord, reported: Option<&CommandResult>) {
        let Some(showtime) = record.showtime else { return };
        let command = reported.and_then(|reported| match &reported.ask {
            Ask::Shard(command) => Some(&**command),
            _ => None,
        });
        if let (Event::ShowtimeCreated { .. }, Some(ShardCommand::CreateShowtime(request))) = (&record.event, command) {
            self.counters.insert(showtime, Counter::new(&request.sale));
        }
        let Some(counter) = self.counters.get_mut(&showtime) else { return };
        let mut give = |user, places| *counter.taken.entry(user).or_default() += count(places);
        match &record.event {
            Event::SeatsHeld { hold, user, places, .. } => {
                self.holds.insert(*hold, *user);
                give(*user, places);
            }
            Event::HoldChanged { user, added, removed, .. } => {
                give(*user, added);
                self.take_back(showtime, Some(*user), removed);
            }
            Event::OrderPlaced { order, user, .. } => {
                self.orders.insert(*order, Order { user: *user, is_pending: true });
            }
            Event::OrderCanceled { order, .. } | Event::OrderExpired { order, .. } => {
                self.orders.entry(*order).and_modify(|order| order.is_pending = false);
            }
            Event::SeatsPurchased { order, places } => match self.orders.get(order) {
                // A late payment: the order had expired or been canceled, but its seats were still free.
                Some(order) if !order.is_pending => give(order.user, places),
                Some(order) if matches!(command, Some(ShardCommand::ExchangeSeats(_))) => give(order.user, places),
                _ => {}
            },
            Event::HoldReleased { hold, places } | Event::HoldExpired { hold, places } => {
                let user = self.holds.get(hold).copied();
                self.take_back(showtime, user, places);
            }
            Event::SeatsReleased { places, .. } => {
                // If no refund released these seats, they were unblocked and had no owner.
                let Some((order, _)) = command.and_then(taken_back) else { return };
                let user = self.orders.get(&order).map(|order| order.user);
                self.take_back(showtime, user, places);
            }
            Event::SaleUpdated => {
                if let Some((_, patch)) = command.and_then(changed_sale) {
                    counter.per_hold_max = patch.seats_per_hold_max.unwrap_or(counter.per_hold_max);
                    counter.per_buyer_max = patch.seats_per_buyer_max.unwrap_or(counter.per_buyer_max);
                }
            }
            _ => {}
        }
    }

    fn take_back(&mut self, showtime: ShowtimeId, user: Option<UserId>, places: &Places) {
        let counter = self.counters.get_mut(&showtime);
        if let Some(taken) = counter.zip(user).and_then(|(counter, user)| counter.taken.get_mut(&user)) {
            *taken = taken.saturating_sub(count(places));
        }
    }

    /// Whether `entry` is still waiting and could take the seats offered to `offered`.
    fn could_have(&self, entry: &Entry, offered: &Entry) -> bool {
        let counter = self.counters.get(&entry.showtime);
        entry.offered.is_none()
            && entry.is_satisfied_by_offer_for(offered)
            && counter.is_none_or(|counter| counter.may_take(entry.user, entry.wish.quantity))
    }

    fn book(&mut self, record: &EventRecord, reported: Option<&CommandResult>) -> Result<(), String> {
        self.count(record, reported);
        match &record.event {
            Event::WaitlistJoined { entry, user } => {
                let Some(Ask::Shard(command)) = reported.map(|reported| &reported.ask) else {
                    return Err("the entry was created without a shard command".into());
                };
                let Some(request) = joined_waitlist(command) else {
                    return Err("a command that joins no waitlist created the entry".into());
                };
                if request.user != *user || Some(request.showtime) != record.showtime {
                    return Err(format!("the entry's user or showtime differs from the request by {}", request.user));
                }
                let mut known = self.entries.keys().chain(self.gone.keys()).filter(|id| id.group() == entry.group());
                if known.any(|known| known >= entry) {
                    return Err("the entry id is not greater than all earlier ids".into());
                }
                let entered = Entry {
                    showtime: request.showtime,
                    user: *user,
                    wish: request.clone(),
                    offered: None,
                    email: None,
                };
                self.entries.insert(*entry, entered);
            }
            Event::WaitlistOffered { entry: id, user, hold, places, .. } => {
                let entry = self.entries.get(id).ok_or("the entry is not on the waitlist")?;
                if entry.user != *user || entry.offered.is_some() || entry.wish.quantity != count(places) {
                    return Err(format!(
                        "the offer to {user} of {places:?} is a duplicate or does not match the request by {} for {:?}",
                        entry.user, entry.wish
                    ));
                }
                let follows_draw = entry.showtime.tour().is_some() && self.levels.rules(id.group()).ranks_waitlists;
                if !follows_draw
                    && let Some((passed, _)) =
                        self.entries.range(..*id).find(|(_, other)| self.could_have(other, entry))
                {
                    return Err(format!("the offer skipped the older eligible entry {passed}"));
                }
                self.entries.entry(*id).and_modify(|entry| entry.offered = Some(*hold));
            }
            Event::WaitlistAccepted { entry, user } => {
                let gone = self.end(*entry, *user)?;
                gone.offered.ok_or("the accepted entry has no offer")?;
            }
            Event::WaitlistExpired { entry, user } | Event::WaitlistLeft { entry, user } => {
                let gone = self.end(*entry, *user)?;
                if self.levels.rules(entry.group()).emails_ended_entries {
                    self.notices.extend(gone.email.map(|email| (*entry, email)));
                }
            }
            Event::WaitlistInformed { entry, news: News::CalledOff, .. } => {
                self.entries.entry(*entry).and_modify(|entry| entry.email = None);
            }
            _ => {}
        }
        Ok(())
    }

    fn end(&mut self, id: OfferId, user: UserId) -> Result<Entry, String> {
        let entry = self
            .entries
            .remove(&id)
            .filter(|entry| entry.user == user)
            .ok_or("the entry is not on the waitlist or belongs to another user")?;
        self.gone.insert(id, user);
        Ok(entry)
    }
}

impl Checker for Waitlist {
    fn name(&self) -> &'static str {
        "waitlist"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        observation.played.iter().try_for_each(|played| self.entry(played))
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for ((node, group), replica) in &last.replicas {
            for (&id, entry) in self.entries.iter().filter(|(id, _)| id.group() == *group) {
                match replica.ask(GetWaitlist(id))? {
                    Some(view)
                        if (view.showtime, view.user, view.hold) == (entry.showtime, entry.user, entry.offered) => {}
                    answer => {
                        return Err(format!(
                            "node {node}: entry {id} of {} differs from the log: {answer:?}",
                            entry.user
                        ));
                    }
                }
            }
            for &id in self.gone.keys().filter(|id| id.group() == *group) {
                if replica.ask(GetWaitlist(id))?.is_some() {
                    return Err(format!("node {node}: {id} is still on the waitlist after being removed"));
                }
            }
            for (&id, email) in self.notices.iter().filter(|(id, _)| id.group() == *group) {
                let ended = replica.ask(GetEndedWaitlistEntry(id))?;
                if ended.is_none_or(|ended| ended.contact.email.as_ref() != Some(email)) {
                    return Err(format!("node {node}: {id} has ended, but no relay can tell {email}"));
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{PRICE, Stage, StubReplica, joined};
    use super::*;
    use std::rc::Rc;
    use vestibule_engine::{
        Contact, ENDED_ENTRY_RETENTION, EnterWaitlist, HoldId, LEVEL_MAX, LanguageCode, LeaveWaitlist, Method,
        RaiseLevel, ReleaseHold, SalePatch, SeatId, ShardAnswer, UpdateSale,
    };

    const ANN: UserId = UserId(7);

    /// All seats are held. Three users wait for two seats each, the last gives up, and two seats come free.
    fn full() -> (Stage, Observation) {
        let mut stage = Stage::new(Sale {
            method: Method::Passthrough,
            waitlist: true,
            seats_per_hold_max: 60,
            seats_per_buyer_max: 200,
            ..Sale::default()
        });
        let showtime = stage.showtime();
        let mut observations = vec![stage.open(), stage.fill_areas()];
        for from in (0..60).step_by(2) {
            observations.push(stage.hold(ANN, &[SeatId(from), SeatId(from + 1)]));
        }
        for user in (1..=3).map(UserId) {
            let request = JoinWaitlist { showtime, user, quantity: 2, category: None, together: false };
            observations.push(stage.run(ShardCommand::JoinWaitlist(request)));
        }
        let entry = OfferId::new(stage.group(), 3);
        observations.push(stage.run(ShardCommand::LeaveWaitlist(LeaveWaitlist { entry, user: UserId(3) })));
        let hold = HoldId::new(stage.group(), 8);
        observations.push(stage.run(ShardCommand::ReleaseHold(ReleaseHold { hold, user: ANN })));
        let observation = joined(observations);
        (stage, observation)
    }

    fn check(kind: &str, change: impl Fn(&mut Event)) -> Result<(), String> {
        let (_, mut observation) = full();
        let records = observation
            .played
            .iter_mut()
            .flat_map(|played| &mut played.commands)
            .flat_map(|reported| &mut reported.events);
        let record = { records }.find(|record| record.event.kind() == kind);
        change(&mut record.expect("the fixture emits this event").event);
        Waitlist::default().observe(&observation)
    }

    #[test]
    fn overtaking_is_noticed() {
        check("waitlist.offered", |_| {}).expect("the unmodified history is valid");
        check("waitlist.offered", |event| {
            let Event::WaitlistOffered { entry, user, .. } = event else { return };
            *entry = OfferId::new(entry.group(), 2);
            *user = UserId(2);
        })
        .expect_err("skipping the first entry must fail");
        check("waitlist.offered", |event| {
            let Event::WaitlistOffered { places, .. } = event else { return };
            places.seats = vec![places.seats[0]].into();
        })
        .expect_err("an offer must have both requested seats");
        check("waitlist.offered", |event| {
            let Event::WaitlistOffered { entry, user, .. } = event else { return };
            *entry = OfferId::new(entry.group(), 3);
            *user = UserId(3);
        })
        .expect_err("the entry had left the waitlist");
        check("waitlist.joined", |event| {
            let Event::WaitlistJoined { user, .. } = event else { return };
            *user = UserId(9);
        })
        .expect_err("a different user sent the request");
    }

    /// Two buyers each wait for six seats. The first buys a single seat, and the limit is then set to six per buyer.
    /// When six seats become free, the second buyer gets the offer.
    #[test]
    fn buyer_over_seat_limit_may_be_skipped() {
        let sale = Sale { method: Method::Passthrough, waitlist: true, seats_per_buyer_max: 8, ..Sale::default() };
        let mut stage = Stage::new(sale);
        let showtime = stage.showtime();
        let group = stage.group();
        let release = |hold, user| ShardCommand::ReleaseHold(ReleaseHold { hold: HoldId::new(group, hold), user });
        let mut observations = vec![stage.open(), stage.fill_areas()];
        observations.push(stage.hold(ANN, &[SeatId(0)]));
        for (user, from) in (100..).map(UserId).zip((1..60).step_by(6)) {
            let seats: Vec<SeatId> = (from..60.min(from + 6)).map(SeatId).collect();
            observations.push(stage.hold(user, &seats));
        }
        for user in (1..=2).map(UserId) {
            let request = JoinWaitlist { showtime, user, quantity: 6, category: None, together: false };
            observations.push(stage.run(ShardCommand::JoinWaitlist(request)));
        }
        observations.push(stage.run(release(4, ANN)));
        observations.push(stage.hold(UserId(1), &[SeatId(0)]));
        observations.push(stage.place(UserId(1), 15));
        observations.push(stage.pay(1, 1, PRICE.amount));
        let patch = SalePatch { seats_per_buyer_max: Some(6), ..SalePatch::default() };
        observations.push(stage.run(ShardCommand::UpdateSale(UpdateSale { showtime, patch })));
        observations.push(stage.run(release(5, UserId(100))));
        let observation = joined(observations);
        let without = |is_left_out: fn(&Event) -> bool| {
            let mut observation = observation.clone();
            for reported in observation.played.iter_mut().flat_map(|played| &mut played.commands) {
                reported.events.retain(|record| !is_left_out(&record.event));
            }
            Waitlist::default().observe(&observation)
        };
        let is_offer = |event: &Event| matches!(event, Event::WaitlistOffered { user: UserId(2), .. });
        assert!(
            observation.played.iter().flat_map(Played::events).any(|record| is_offer(&record.event)),
            "the fixture makes an offer"
        );
        without(|_| false).expect("the first buyer already holds a seat");
        without(|event| matches!(event, Event::SeatsHeld { user: UserId(1), .. }))
            .expect_err("the first buyer holds no seat");
        without(|event| matches!(event, Event::SaleUpdated)).expect_err("the first buyer's seat limit is eight");
    }

    #[test]
    fn detects_ending_without_a_notice() {
        let (mut stage, observation) = full();
        let showtime = stage.showtime();
        let user = UserId(4);
        let request = JoinWaitlist { showtime, user, quantity: 2, category: None, together: false };
        let email = Some("dan@example.org".to_owned());
        let contact =
            Contact { language: LanguageCode::USUAL, email, phone: None, push: None, place_code: String::new() };
        let raised = stage.run(ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 }));
        let entered =
            stage.run(ShardCommand::EnterWaitlist(Box::new(EnterWaitlist { request, contact: Some(contact) })));
        let entry = OfferId::new(stage.group(), 4);
        let left = stage.run(ShardCommand::LeaveWaitlist(LeaveWaitlist { entry, user }));
        let mut checker = Waitlist::default();
        checker.observe(&joined([observation, raised, entered, left])).expect("the history is valid");
        let last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        checker.finish(&last).expect("the replica has kept the address");

        stage.tick(2 * ENDED_ENTRY_RETENTION.0);
        checker.entries.clear();
        let what = checker.finish(&last).expect_err("the replica has lost the address");
        assert!(what.contains("no relay can tell dan@example.org"), "{what}");
    }

    #[test]
    fn detects_lost_waitlist_entry() {
        let (stage, observation) = full();
        let mut checker = Waitlist::default();
        checker.observe(&observation).expect("the unmodified history is valid");
        let mut last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        checker.finish(&last).expect("the replica matches the log");
        let puppet = StubReplica { answer: Some(ShardAnswer::Waitlist(None)), ..StubReplica::default() };
        last.replicas.insert((1, stage.group()), Rc::new(puppet));
        checker.finish(&last).expect_err("the second entry should still be on the waitlist");
    }
}
