//! Exclusions, recomputed from the log.
//!
//! - An exclusion bars its whole target and nobody else. A barred person has no hold or waitlist entry, and gains nothing.
//!   Nobody joins with their code or address, orders with the address of an order that they paid, or buys with their card.
//! - It refunds only people who are still barred, after it has barred everybody and its delay is over. It refunds no used
//!   ticket, and no order twice.
//! - At the end, it has either refunded all other tickets of its people, or readmitted everybody. The replicas know every
//!   turn that was given back.
//! - A round that has ended gives a place back only to somebody who was excluded.
//!
//! The queue checker verifies the places. In the simulator, nobody in a tour has several ids, and no tour is erased.

mod people;
#[cfg(test)]
mod tests;

use super::replica::Replica;
use super::{Checker, Observation, accepted_command, hold_request, shown_credentials, taken_back};
use crate::history::Ask;
use crate::moment::Moment;
use crate::player::{CommandResult, Played};
use people::{Bar, Order, People, Place};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    AddressKey, Event, EventRecord, ExclusionNumber, ExclusionStage, ExclusionTarget, GetExclusions, GetParticipants,
    LineId, OrderId, Outcome, PassTransferState, Refusal, ScanVerdict, ShardCommand, ShowtimeId, Signals, TicketId,
    Timestamp, TourChange, TourId, UserId,
};

#[derive(Default)]
pub(super) struct Exclusions {
    tours: BTreeMap<TourId, Tour>,
}

#[derive(Default)]
struct Tour {
    has_review: bool,
    people: People,
    exclusions: BTreeMap<ExclusionNumber, Exclusion>,
    cancelled: BTreeSet<ShowtimeId>,
    ended_rounds: BTreeSet<ShowtimeId>,
    /// The barred people who have got a place back. Their readmission must follow in the same step.
    restored: BTreeSet<UserId>,
    moments: Vec<Moment>,
}

struct Exclusion {
    target: ExclusionTarget,
    refund_at: Timestamp,
    /// The members at its beginning whom no exclusion has barred yet.
    missing: BTreeSet<UserId>,
    /// Everybody whom it has barred, including those who were readmitted.
    barred: BTreeSet<UserId>,
    has_refunded: bool,
    is_undone: bool,
}

impl Exclusion {
    /// Whether it has barred as many people as staff have previewed.
    fn is_full(&self) -> bool {
        matches!(self.target, ExclusionTarget::Group { people_max, .. } if self.barred.len() >= people_max as usize)
    }
}

impl Tour {
    /// Records a decision of staff, before its events.
    fn change(&mut self, change: &TourChange, result: &Result<Outcome, Refusal>, now: Timestamp) {
        match (change, result) {
            (&TourChange::SetReview(is_on), _) => self.has_review = is_on,
            (TourChange::Exclude(new), &Ok(Outcome::ExclusionBegun { exclusion: number })) => {
                let mut missing = self.people.members(&new.target);
                missing.retain(|user| !self.people.bars.contains_key(user));
                let exclusion = Exclusion {
                    target: new.target.clone(),
                    refund_at: now + new.refund_delay,
                    missing,
                    barred: BTreeSet::new(),
                    has_refunded: false,
                    is_undone: false,
                };
                self.exclusions.insert(number, exclusion);
            }
            (TourChange::UndoExclusion(number), _) => {
                self.exclusions.entry(*number).and_modify(|exclusion| exclusion.is_undone = true);
            }
            (&TourChange::BarAddress(user, inbox), _) => {
                self.people.bars.entry(user).and_modify(|bar| _ = bar.inboxes.insert(inbox));
            }
            _ => {}
        }
    }

    fn event(&mut self, id: ShowtimeId, record: &EventRecord, reported: Option<&CommandResult>) -> Result<(), String> {
        let command = reported.and_then(accepted_command);
        let people = &mut self.people;
        match record.event {
            Event::QueueJoined { ticket, user } => {
                self.join(user, command)?;
                let signals = match command {
                    Some(ShardCommand::JoinRound(request)) if self.has_review => request.signals,
                    _ => Signals::default(),
                };
                let place = Place { user, signals, restored_turns: 0 };
                self.people.places.insert(TicketId { queue: id.own_queue(), number: ticket }, place);
            }
            Event::QueueReturned { ticket } => {
                let user = people.place(id, ticket)?.user;
                self.join(user, command)?;
            }
            Event::PlaceRestored { ticket, is_passed } => {
                let place = people.place(id, ticket)?;
                place.restored_turns += usize::from(is_passed);
                let user = place.user;
                if self.ended_rounds.contains(&id) && !self.exclusions.values().any(|it| it.barred.contains(&user)) {
                    return Err(format!("{user} got a place back in a round that has ended, but was never excluded"));
                }
                if people.bars.contains_key(&user) {
                    self.restored.insert(user);
                }
                self.moments.push(if is_passed { Moment::TurnRestored } else { Moment::PlaceRestored });
            }
            Event::SeatsHeld { hold, user, .. } => {
                people.require_not_barred(user)?;
                people.holds.insert(hold, user);
            }
            Event::HoldReleased { hold, .. } | Event::HoldExpired { hold, .. } => _ = people.holds.remove(&hold),
            Event::WaitlistJoined { entry, user } => {
                people.require_not_barred(user)?;
                people.entries.insert(entry, user);
            }
            Event::WaitlistAccepted { entry, .. }
            | Event::WaitlistExpired { entry, .. }
            | Event::WaitlistLeft { entry, .. } => _ = people.entries.remove(&entry),
            Event::OrderPlaced { order, user, .. } => {
                let Some(Ok(Outcome::Ordered { order: view })) = reported.map(|it| &it.reply.result) else {
                    return Err(format!("{order} was placed by an unexpected command"));
                };
                let inbox = AddressKey::of_inbox(&view.email);
                people.require_inbox_not_barred(inbox)?;
                let placed =
                    Order { user, hold: view.hold, inbox, was_paid: false, card: None, unused: BTreeSet::new() };
                people.orders.insert(order, placed);
            }
            Event::SeatsPurchased { order, ref places } => self.complete(order, places.line_ids(), command)?,
            Event::OrderCanceled { user, .. } => {
                if matches!(command, Some(ShardCommand::RecordCardPayment(_))) && !people.bars.contains_key(&user) {
                    self.moments.push(Moment::BarredCardRefunded);
                }
            }
            Event::PassScanned { order, line_id, verdict: ScanVerdict::Valid, .. } => {
                people.order(order)?.unused.remove(&line_id);
            }
            Event::PassTransferChanged { order, state: PassTransferState::Pending, .. } => {
                let user = people.order(order)?.user;
                people.require_not_barred(user)?;
            }
            Event::PassesVoided { order, ref line_ids, .. } => {
                if !self.cancelled.contains(&id) && command.and_then(taken_back).is_none() {
                    self.refund(order, line_ids, record.at)?;
                }
                self.people.order(order)?.unused.retain(|line_id| !line_ids.contains(line_id));
            }
            Event::QueueClosed if id.is_round() => _ = self.ended_rounds.insert(id),
            Event::ShowtimeCanceled { .. } => _ = self.cancelled.insert(id),
            Event::BuyerExcluded { exclusion, user } => self.bar(exclusion, user)?,
            Event::BuyerReadmitted { exclusion, user } => self.readmit(exclusion, user, command)?,
            _ => {}
        }
        Ok(())
    }

    /// A user gets a ticket, or returns to one.
    fn join(&mut self, user: UserId, command: Option<&ShardCommand>) -> Result<(), String> {
        self.people.require_not_barred(user)?;
        let Some(applicant) = command.and_then(shown_credentials) else { return Ok(()) };
        self.people.require_credentials_not_barred(applicant.credentials)?;
        self.people.claims.extend(applicant.claim().map(|claim| (claim, user)));
        Ok(())
    }

    fn complete(&mut self, id: OrderId, line_ids: Vec<LineId>, command: Option<&ShardCommand>) -> Result<(), String> {
        let card = if let Some(ShardCommand::RecordCardPayment(request)) = command { Some(request.card) } else { None };
        let order = self.people.order(id)?;
        order.unused.extend(line_ids);
        order.was_paid = true;
        if self.has_review {
            order.card = card;
        }
        let Order { user, hold, .. } = *order;
        self.people.holds.remove(&hold);
        self.people.require_not_barred(user)?;
        card.map_or(Ok(()), |card| self.people.require_card_not_barred(card))
    }

    fn bar(&mut self, number: ExclusionNumber, user: UserId) -> Result<(), String> {
        let exclusion = self.exclusions.get_mut(&number).ok_or("nobody asked for the exclusion")?;
        if !self.people.members(&exclusion.target).contains(&user) || exclusion.is_full() {
            return Err(format!("{user} was not in the preview of {:?}", exclusion.target));
        }
        if exclusion.is_undone || exclusion.has_refunded {
            return Err(format!("{user} was barred after the exclusion was undone, or had begun to refund"));
        }
        if !exclusion.barred.insert(user) || self.people.bars.contains_key(&user) {
            return Err(format!("{user} was barred twice"));
        }
        if self.people.holds.values().chain(self.people.entries.values()).any(|&owner| owner == user) {
            return Err(format!("{user} is barred, but still has a hold or a waitlist entry"));
        }

        self.exclusions.values_mut().for_each(|exclusion| _ = exclusion.missing.remove(&user));
        let paid = self.people.orders_of(user).filter(|(_, order)| order.was_paid);
        let inboxes = paid.map(|(_, order)| order.inbox).collect();
        let cards = self.people.orders_of(user).filter_map(|(_, order)| order.card).collect();
        self.people.bars.insert(user, Bar { exclusion: number, inboxes, cards });
        Ok(())
    }

    /// Tickets are taken back although no command asked for it, and their date takes place.
    fn refund(&mut self, id: OrderId, line_ids: &[LineId], at: Timestamp) -> Result<(), String> {
        let order = self.people.order(id)?;
        // A ticket that was refunded before is not among the unused ones either.
        if !order.unused.iter().eq(line_ids) {
            return Err(format!("{line_ids:?} of {id} were refunded, but the unused tickets are {:?}", order.unused));
        }
        let user = order.user;
        let bar = self.people.bars.get(&user).ok_or_else(|| format!("{id} was refunded, but {user} is not barred"))?;
        let exclusion = self.exclusions.get_mut(&bar.exclusion).ok_or("the exclusion is unknown")?;
        if at < exclusion.refund_at {
            return Err(format!("{id} was refunded at {at:?}, before the delay ended at {:?}", exclusion.refund_at));
        }
        if exclusion.is_undone {
            return Err(format!("{id} was refunded after the exclusion was undone"));
        }
        exclusion.has_refunded = true;
        self.moments.push(Moment::ExcludedBuyerRefunded);
        Ok(())
    }

    fn readmit(&mut self, number: ExclusionNumber, user: UserId, command: Option<&ShardCommand>) -> Result<(), String> {
        let is_asked =
            matches!(command, Some(ShardCommand::ChangeTour(it)) if it.change == TourChange::Readmit(number, user));
        if !is_asked && !self.exclusions.get(&number).is_some_and(|exclusion| exclusion.is_undone) {
            return Err(format!("nobody asked to readmit {user}"));
        }
        if self.people.bars.remove(&user).is_none_or(|bar| bar.exclusion != number) {
            return Err(format!("{user} was readmitted from an exclusion that did not bar them"));
        }
        self.restored.remove(&user);
        self.moments.push(Moment::BuyerReadmitted);
        Ok(())
    }

    /// Checks that an exclusion has done all its work, and returns its last stage.
    fn check_ended(&self, number: ExclusionNumber, exclusion: &Exclusion) -> Result<ExclusionStage, String> {
        let mut barred = self.people.barred_by(number);
        if exclusion.is_undone {
            return match barred.next() {
                Some(user) => Err(format!("it was undone, but still bars {user}")),
                None => Ok(ExclusionStage::Undone),
            };
        }
        if let Some(user) = exclusion.missing.first()
            && !exclusion.is_full()
        {
            return Err(format!("it has never barred {user}"));
        }
        match barred.flat_map(|user| self.people.orders_of(user)).find(|(_, order)| !order.unused.is_empty()) {
            Some((id, _)) => Err(format!("it has never refunded {id}")),
            None => Ok(ExclusionStage::Finished),
        }
    }

    fn check_replica(&self, id: TourId, replica: &dyn Replica) -> Result<(), String> {
        for (&number, exclusion) in &self.exclusions {
            let said = |what: String| format!("exclusion {}: {what}", number.0);
            let stage = self.check_ended(number, exclusion).map_err(said)?;
            let people = exclusion.barred.len() as u32;
            let readmitted = people - self.people.barred_by(number).count() as u32;
            match replica.ask(GetExclusions(id))?.into_iter().find(|view| view.number == number) {
                Some(it) if it.stage == stage && it.counts.people == people && it.counts.readmitted == readmitted => {}
                view => {
                    let expected = format!("{stage:?} with {people} people, of whom {readmitted} were readmitted");
                    return Err(said(format!("it should be {expected}, but is {view:?}")));
                }
            }
        }
        for (ticket, place) in self.people.places.iter().filter(|(_, place)| place.restored_turns > 0) {
            let participants = replica.ask(GetParticipants(id, vec![place.user]))?;
            let record = participants.iter().flat_map(|it| &it.places).find(|it| it.ticket.id() == *ticket);
            if record.is_none_or(|record| record.restored_turns.len() != place.restored_turns) {
                return Err(format!("{ticket} got {} turns back, but is stored as {record:?}", place.restored_turns));
            }
        }
        Ok(())
    }
}

impl Exclusions {
    fn entry(&mut self, played: &Played) -> Result<(), String> {
        self.events(&played.due, None)?;
        for reported in &played.commands {
            if let Some(ShardCommand::ChangeTour(request)) = accepted_command(reported) {
                let now = played.at.unwrap_or_default();
                self.tours.entry(request.tour).or_default().change(&request.change, &reported.reply.result, now);
            }
            self.check_refusal(reported)?;
            self.events(&reported.events, Some(reported))?;
        }
        Ok(())
    }

    /// Applies the events of one command, or of the deadlines before an entry.
    fn events(&mut self, records: &[EventRecord], reported: Option<&CommandResult>) -> Result<(), String> {
        for record in records {
            let Some((id, tour)) = record.showtime.and_then(|id| Some((id, self.tours.get_mut(&id.tour()?)?))) else {
                continue;
            };
            tour.event(id, record, reported)
                .map_err(|what| format!("event {} ({}) of {id}: {what}", record.sequence, record.event.kind()))?;
        }
        match self.tours.iter().find_map(|(id, tour)| Some((id, tour.restored.first()?))) {
            Some((id, user)) => Err(format!("{user} is barred from {id}, but got a place back")),
            None => Ok(()),
        }
    }

    /// Nobody is refused as excluded without a bar on them or on what they show.
    fn check_refusal(&mut self, reported: &CommandResult) -> Result<(), String> {
        let (Ask::Shard(command), Err(Refusal::Excluded)) = (&reported.ask, &reported.reply.result) else {
            return Ok(());
        };
        let applicant = shown_credentials(command);
        let (showtime, user) = match (&applicant, hold_request(command)) {
            _ if reported.reply.replayed => return Ok(()),
            (Some(applicant), _) => (applicant.showtime, applicant.user),
            (None, Some(request)) => (request.showtime, request.user),
            (None, None) => return Ok(()),
        };
        let tour = showtime.tour().and_then(|id| self.tours.get_mut(&id)).ok_or("the tour is unknown")?;
        let shows_bar = applicant.is_some_and(|it| tour.people.require_credentials_not_barred(it.credentials).is_err());
        if !shows_bar && !tour.people.bars.contains_key(&user) {
            return Err(format!("{user} was refused in {showtime} as excluded, but is not barred"));
        }
        tour.moments.push(Moment::ExcludedBuyerRefused);
        Ok(())
    }
}

impl Checker for Exclusions {
    fn name(&self) -> &'static str {
        "exclusions"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        observation.played.iter().try_for_each(|played| self.entry(played))
    }

    fn take_moments(&mut self) -> Vec<Moment> {
        self.tours.values_mut().flat_map(|tour| tour.moments.drain(..)).collect()
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for (&id, tour) in &self.tours {
            for ((node, _), replica) in last.replicas.iter().filter(|((_, group), _)| *group == id.group()) {
                tour.check_replica(id, &**replica).map_err(|what| format!("{id} on node {node}: {what}"))?;
            }
        }
        Ok(())
    }
}
