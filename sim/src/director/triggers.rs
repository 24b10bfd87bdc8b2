//! Counts the events that a scenario's steps can wait for.

use crate::checkers::timely::time_of;
use crate::checkers::{Observation, accepted_command, refunded_in_tour};
use crate::history::{Ask, Happening};
use crate::plant::Plant;
use crate::player::Played;
use crate::sentence::{Meaning, Sentence, Trigger};
use crate::visits::{self, Charged, Refunded};
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_engine::{
    Event, EventRecord, HoldId, OrderId, ShardCommand, ShowtimeId, TicketNumber, TourChange, UserId,
};

pub(super) struct Occurrences {
    /// The length of a simulation step.
    tick: Duration,
    /// Events of a whole showtime have no user.
    counts: BTreeMap<(Trigger, ShowtimeId, Option<UserId>), u64>,
    /// The events of exclusions, in any tour.
    exclusions: BTreeMap<Trigger, u64>,
    opens_at: BTreeMap<ShowtimeId, Duration>,
    tickets: BTreeMap<(ShowtimeId, TicketNumber), UserId>,
    holds: BTreeMap<HoldId, UserId>,
    orders: BTreeMap<OrderId, (ShowtimeId, UserId)>,
}

impl Occurrences {
    pub(super) fn new(tick: Duration) -> Self {
        Self {
            tick,
            counts: Default::default(),
            exclusions: Default::default(),
            opens_at: Default::default(),
            tickets: Default::default(),
            holds: Default::default(),
            orders: Default::default(),
        }
    }

    /// A number that grows whenever `event` occurs. `user` is the buyer that the event names.
    pub(super) fn count(&self, event: &Sentence, showtime: ShowtimeId, user: Option<UserId>, plant: &Plant) -> u64 {
        let Meaning::Trigger(trigger) = event.meaning else { return 0 };
        let counted = self.counts.get(&(trigger, showtime, user)).copied().unwrap_or(0);
        match trigger {
            // A leader proposes the draw from the opening time on, so the fault must come just before that.
            Trigger::DrawBegins => {
                let soon = plant.elapsed() + 2 * self.tick + plant.clock_lead_max();
                let is_due = counted > 0 || self.opens_at.get(&showtime).is_some_and(|at| soon >= *at);
                u64::from(is_due && plant.leader(showtime.group()).is_some())
            }
            Trigger::LeaderElected => event.group.and_then(|group| plant.leader(group)).map_or(0, |(_, term)| term),
            Trigger::CrashPointReached => event.edge.and_then(|edge| plant.passed().get(&edge).copied()).unwrap_or(0),
            Trigger::ExclusionBegins | Trigger::ExclusionRefunds | Trigger::ExclusionUndone => {
                self.exclusions.get(&trigger).copied().unwrap_or(0)
            }
            _ => counted,
        }
    }

    pub(super) fn observe(&mut self, observation: &Observation) {
        for happening in &observation.happenings {
            if let Happening::Called(call) = happening
                && let Ask::Shard(command) = &call.ask
            {
                self.observe_call(command);
            }
        }
        observation.played.iter().flat_map(|played| played.events()).for_each(|record| self.observe_event(record));
        observation.played.iter().for_each(|played| self.observe_exclusions(played));
        for event in &observation.visits {
            let (trigger, order) = match event {
                visits::Event::Charged(Charged { order, .. }) => (Trigger::Charged, order),
                visits::Event::Refunded(Refunded { order, .. }) => (Trigger::Refunded, order),
                _ => continue,
            };
            if let Some(&(showtime, user)) = self.orders.get(order) {
                self.record(trigger, showtime, Some(user));
            }
        }
    }

    fn observe_call(&mut self, command: &ShardCommand) {
        match command {
            ShardCommand::CreateShowtime(request) => {
                self.opens_at.extend(request.sale.opens_at.map(|at| (request.showtime, time_of(at))));
            }
            ShardCommand::OpenQueue(request) => self.record(Trigger::DrawBegins, request.showtime, None),
            _ => {}
        }
    }

    fn observe_event(&mut self, record: &EventRecord) {
        let Some(showtime) = record.showtime else { return };
        let (trigger, user) = match &record.event {
            Event::DrawPublished(_) => (Trigger::DrawPublished, None),
            Event::QueueOpened => (Trigger::QueueOpened, None),
            Event::ShowtimeCanceled { .. } => (Trigger::ShowtimeCancelled, None),
            Event::QueueJoined { ticket, user } => {
                self.tickets.insert((showtime, *ticket), *user);
                return;
            }
            Event::AdmissionClaimed { ticket, .. } => {
                (Trigger::Admitted, self.tickets.get(&(showtime, *ticket)).copied())
            }
            Event::SeatsHeld { hold, user, .. } => {
                self.holds.insert(*hold, *user);
                (Trigger::Held, Some(*user))
            }
            Event::HoldExpired { hold, .. } => (Trigger::HoldExpired, self.holds.get(hold).copied()),
            Event::OrderPlaced { order, user, .. } => {
                self.orders.insert(*order, (showtime, *user));
                (Trigger::Ordered, Some(*user))
            }
            Event::OrderCompleted { user, .. } => (Trigger::TicketsIssued, Some(*user)),
            _ => return,
        };
        self.record(trigger, showtime, user);
    }

    /// Each event occurs with the first step of its stage, so a fault interrupts an exclusion that needs several.
    fn observe_exclusions(&mut self, played: &Played) {
        let is_cancelled = |date| self.counts.contains_key(&(Trigger::ShowtimeCancelled, date, None));
        let of_live_dates = played.due.iter().filter(|record| !record.showtime.is_some_and(is_cancelled));
        let refunds = of_live_dates.filter_map(refunded_in_tour).map(|_| Trigger::ExclusionRefunds);
        let decisions = played.commands.iter().filter_map(accepted_command).filter_map(|command| {
            let ShardCommand::ChangeTour(request) = command else { return None };
            match request.change {
                TourChange::Exclude(_) => Some(Trigger::ExclusionBegins),
                TourChange::UndoExclusion(_) => Some(Trigger::ExclusionUndone),
                _ => None,
            }
        });
        for trigger in refunds.chain(decisions) {
            *self.exclusions.entry(trigger).or_default() += 1;
        }
    }

    fn record(&mut self, trigger: Trigger, showtime: ShowtimeId, user: Option<UserId>) {
        *self.counts.entry((trigger, showtime, user)).or_default() += 1;
    }
}
