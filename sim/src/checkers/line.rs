//! Queue invariants, recomputed from the log's events. The cursor never moves back or skips a buyer. Admissions never
//! exceed the rate over any interval, or the concurrency limit. Tickets make only valid state transitions, shopping
//! requires a ticket, and no user has two at once. Rejoining after a ticket has ended issues a new one.
//!
//! A buyer who missed the call keeps their position by rejoining, and is called first. No buyer is called
//! while nothing is free, and an outage never ends a turn. See [`room`] for idle buyers, [`tours`] for rounds,
//! [`ballots`], [`supply`] for caps and promises, [`offers`] for a tour's waitlists, and [`restoring`] for the places that
//! staff end and give back.

mod ballots;
mod moments;
mod offers;
mod ranks;
mod restoring;
#[cfg(test)]
mod restoring_tests;
mod room;
mod supply;
#[cfg(test)]
pub(super) mod tests;
#[cfg(test)]
mod tour_tests;
mod tours;

use super::draw::shuffled_index;
use super::inventory::Inventory;
use super::levels::Levels;
use super::outages::{DeadlineShift, check_end};
use super::{Checker, HoldRequest, Observation, accepted_command, changed_sale, hold_request};
use crate::history::Ask;
pub use crate::moment::Moment;
use crate::player::{CommandResult, Played};
use room::{BuyerActivity, Reports};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    Event, EventRecord, GetShowtime, GetTicket, GroupId, HoldId, Method, Outcome, Places, QueueState, Refusal, Sale,
    SettingValue, SettingsChange, ShardCommand, ShowtimeId, TicketId, TicketNumber, TicketState, Timestamp, TourId,
    UserId,
};

struct Ticket {
    user: UserId,
    state: TicketState,
    /// The deadline for claiming or using the ticket.
    until: Timestamp,
    /// Whether the ticket ended because its buyer missed the call.
    has_missed: bool,
    /// Whether the buyer has rejoined and is waiting to be called again.
    is_back: bool,
    /// Whether its latest call was a repeated one, which has a deadline of its own.
    is_recalled: bool,
    /// Whether staff or a readmission gave it back after the cursor had passed it.
    is_restored: bool,
    heard: BuyerActivity,
}

impl Ticket {
    fn call(&mut self, at: Timestamp, claim_by: Timestamp) {
        self.state = TicketState::Called;
        self.until = claim_by;
        self.is_recalled = std::mem::take(&mut self.is_back);
        self.record_activity(at);
    }
}

/// A batch of called tickets, with the rate allowance at that time.
struct Call {
    at: Timestamp,
    count: u64,
    /// The burst that the sale allowed then.
    burst: u64,
    /// The cumulative rate allowance, in units of 1/60,000 of a call.
    allowed: u128,
}

struct QueueModel {
    sale: Sale,
    state: QueueState,
    tickets: Vec<Ticket>,
    /// The ticket that counts for each user: the last one that they got or got back.
    current: BTreeMap<UserId, TicketNumber>,
    /// Entrants and seed, once drawn.
    draw: Option<(u64, [u8; 32])>,
    cursor: u64,
    calls: Vec<Call>,
    allowed: u128,
    allowed_at: Timestamp,
    reports: Reports,
    /// The time since which the queue could have called a buyer, but has not.
    stalled_since: Option<Timestamp>,
    /// Whether a buyer has waited with no seats free since the last call.
    was_sold_out: bool,
    ballot: Option<ballots::Ballot>,
    /// The ticket that was just restored in a round that has ended. Its call must follow.
    owed_call: Option<TicketNumber>,
}

/// Whether the ticket's owner is called or admitted.
fn is_inside(state: TicketState) -> bool {
    matches!(state, TicketState::Called | TicketState::Shopping)
}

/// Whether a ticket has ended.
fn is_over(state: TicketState) -> bool {
    matches!(state, TicketState::Done | TicketState::Left | TicketState::Expired)
}

/// Whether a command has made this hold for a waitlist entry.
fn is_offer(reported: &CommandResult, id: HoldId) -> bool {
    reported.events.iter().any(|record| matches!(record.event, Event::WaitlistOffered { hold, .. } if hold == id))
}

fn burst(sale: &Sale) -> u64 {
    u64::from(sale.admission.rate_per_minute / 60).max(1)
}

impl QueueModel {
    fn new(sale: Sale, at: Timestamp) -> Self {
        let still_since = None;
        Self {
            sale,
            state: QueueState::Scheduled,
            tickets: Vec::new(),
            current: BTreeMap::new(),
            draw: None,
            cursor: 0,
            calls: Vec::new(),
            allowed: 0,
            allowed_at: at,
            reports: Reports::default(),
            stalled_since: still_since,
            was_sold_out: false,
            ballot: None,
            owed_call: None,
        }
    }

    fn ticket(&mut self, number: TicketNumber) -> Result<&mut Ticket, String> {
        let index = usize::try_from(number.0).unwrap_or(0).wrapping_sub(1);
        self.tickets.get_mut(index).ok_or_else(|| format!("there is no ticket {number}"))
    }

    fn ticket_of(&self, user: UserId) -> Option<(TicketNumber, &Ticket)> {
        let number = *self.current.get(&user)?;
        Some((number, &self.tickets[number.0 as usize - 1]))
    }

    /// The called tickets whose deadline an event for these positions concerns. A restored ticket can be called again
    /// while the call of its neighbours still runs, and only an event for its own position concerns it then.
    fn called_at(&self, from: u64, to: u64) -> Vec<TicketNumber> {
        let is_concerned = |ticket: &Ticket| ticket.state == TicketState::Called && (!ticket.is_recalled || from == to);
        let numbers = self.tickets.iter().zip(1..).filter(|(ticket, _)| is_concerned(ticket)).map(|(_, number)| number);
        numbers.filter(|&number| (from..=to).contains(&self.place(number))).map(TicketNumber).collect()
    }

    /// A ticket's queue position, starting at 1.
    fn place(&self, number: u64) -> u64 {
        match self.draw {
            Some((entrants, seed)) if number <= entrants => shuffled_index(number - 1, entrants, &seed) + 1,
            _ => number,
        }
    }

    fn accrue_allowance(&mut self, at: Timestamp) {
        let elapsed = at.0.saturating_sub(self.allowed_at.0);
        self.allowed += u128::from(elapsed) * u128::from(self.sale.admission.rate_per_minute);
        self.allowed_at = at.max(self.allowed_at);
    }

    /// Applies a call of the next queue positions.
    fn admit(&mut self, at: Timestamp, from: u64, to: u64, claim_by: Timestamp) -> Result<(), String> {
        if from != self.cursor + 1 || to < from || to > self.tickets.len() as u64 {
            return Err(format!("positions {from} to {to} are not a valid range to admit at cursor {}", self.cursor));
        }
        if let Some(&(_, number)) = self.returned().first() {
            return Err(format!(
                "positions {from} to {to} were admitted before ticket {number}, which missed an earlier admission"
            ));
        }
        self.cursor = to;
        let mut called = Vec::new();
        for number in 1..=self.tickets.len() as u64 {
            let place = self.place(number);
            if !(from..=to).contains(&place) {
                continue;
            }
            let state = self.ticket(TicketNumber(number))?.state;
            if state == TicketState::Waiting {
                called.push(TicketNumber(number));
            } else if state != TicketState::Left {
                return Err(format!("ticket {number} was admitted in state {state}"));
            }
        }
        self.call(at, &called, claim_by)
    }

    /// The tickets waiting to be called again, ordered by position.
    fn returned(&self) -> Vec<(u64, TicketNumber)> {
        let is_back = |ticket: &Ticket| ticket.is_back && ticket.state == TicketState::Waiting;
        let back = self.tickets.iter().zip(1..).filter(|(ticket, _)| is_back(ticket));
        let mut back: Vec<_> = back.map(|(_, number)| (self.place(number), TicketNumber(number))).collect();
        back.sort_unstable();
        back
    }

    /// Buyers who missed a call are called again.
    fn recall(&mut self, at: Timestamp, tickets: &[TicketNumber], claim_by: Timestamp) -> Result<(), String> {
        if let Some(number) = self.owed_call.take() {
            return self.call_in_ended_round(at, number, tickets, claim_by);
        }
        let back: Vec<TicketNumber> = self.returned().into_iter().map(|(_, number)| number).collect();
        if tickets.is_empty() || !back.starts_with(tickets) {
            return Err(format!(
                "tickets {tickets:?} were readmitted, but the tickets awaiting readmission were {back:?}"
            ));
        }
        self.call(at, tickets, claim_by)
    }

    /// Checks that the admission rate allows calling these tickets now.
    fn call(&mut self, at: Timestamp, tickets: &[TicketNumber], claim_by: Timestamp) -> Result<(), String> {
        if self.state != QueueState::Open {
            return Err(format!("a buyer was admitted while the queue was {}", self.state));
        }
        for &number in tickets {
            self.ticket(number)?.call(at, claim_by);
        }
        self.stalled_since = None;
        self.accrue_allowance(at);
        let count = tickets.len() as u64;
        self.calls.push(Call { at, count, burst: burst(&self.sale), allowed: self.allowed });
        let mut sum = 0;
        for call in self.calls.iter().rev() {
            sum += u128::from(call.count);
            let allowed = u128::from(call.burst + 1) * 60_000 + self.allowed - call.allowed;
            if sum * 60_000 >= allowed {
                return Err(format!(
                    "{sum} buyers were admitted from {:?} to {at:?}, which exceeds the admission rate",
                    call.at
                ));
            }
        }
        Ok(())
    }

    /// Moves a ticket from one of these states to another.
    fn step(&mut self, number: TicketNumber, from: &[TicketState], to: TicketState) -> Result<&mut Ticket, String> {
        let ticket = self.ticket(number)?;
        let before = ticket.state;
        if !from.contains(&before) {
            return Err(format!("ticket {number} cannot change to {to} from {before}"));
        }
        ticket.state = to;
        Ok(ticket)
    }

    /// Puts the queue in a pre-opening state, possibly after an undone opening.
    fn wait(&mut self, state: QueueState) {
        self.state = state;
        for ticket in self.tickets.iter_mut().filter(|ticket| ticket.state == TicketState::Waiting) {
            ticket.state = TicketState::Prequeue;
        }
    }

    fn event(&mut self, record: &EventRecord) -> Result<(), String> {
        let at = record.at;
        if let Some(number) = self.owed_call
            && !matches!(record.event, Event::QueueRecalled { .. })
        {
            return Err(format!("ticket {number} was restored in a round that has ended, but was not called"));
        }
        match &record.event {
            Event::PrequeueStarted => self.wait(QueueState::Prequeue),
            Event::QueueScheduled => self.wait(QueueState::Scheduled),
            Event::DrawPublished(bundle) => self.draw = Some((bundle.entrants, bundle.seed)),
            Event::QueueOpened => {
                // An opening starts with a full burst, even after an undone one. Reopening a closed queue grants none.
                if self.state != QueueState::Closed {
                    self.calls.clear();
                }
                self.state = QueueState::Open;
                for ticket in self.tickets.iter_mut().filter(|ticket| ticket.state == TicketState::Prequeue) {
                    ticket.state = TicketState::Waiting;
                }
            }
            Event::QueuePaused => self.state = QueueState::Paused,
            Event::QueueResumed => self.state = QueueState::Open,
            Event::QueueClosed => self.state = QueueState::Closed,
            Event::QueueJoined { ticket, user } => {
                if ticket.0 != self.tickets.len() as u64 + 1 {
                    return Err(format!("ticket {ticket} is out of sequence after ticket {}", self.tickets.len()));
                }
                if let Some((_, other)) = self.ticket_of(*user) {
                    if !is_over(other.state) {
                        return Err(format!("{user} got a second ticket while the first ticket was {}", other.state));
                    }
                    if other.has_missed {
                        return Err(format!("{user} rejoined after a missed admission and lost their queue position"));
                    }
                }
                let state = match self.state {
                    QueueState::Scheduled | QueueState::Closed => {
                        return Err(format!("a buyer joined while the queue was {}", self.state));
                    }
                    QueueState::Prequeue => TicketState::Prequeue,
                    QueueState::Open | QueueState::Paused => TicketState::Waiting,
                };
                self.current.insert(*user, *ticket);
                self.tickets.push(Ticket {
                    user: *user,
                    state,
                    until: Timestamp(0),
                    has_missed: false,
                    is_back: false,
                    is_recalled: false,
                    is_restored: false,
                    heard: BuyerActivity::default(),
                });
            }
            Event::QueueLeft { ticket } => {
                use TicketState::{Called, Expired, Left, Prequeue, Shopping, Waiting};
                // A missed call keeps its position, so staff can end that too.
                let has_missed = std::mem::take(&mut self.ticket(*ticket)?.has_missed);
                let from: &[_] = if has_missed { &[Expired] } else { &[Prequeue, Waiting, Called, Shopping] };
                self.step(*ticket, from, Left)?;
            }
            Event::PlaceRestored { ticket, is_passed } => self.restore(*ticket, *is_passed)?,
            Event::QueueReturned { ticket } => {
                let is_open = matches!(self.state, QueueState::Open | QueueState::Paused);
                let to = if is_open { TicketState::Waiting } else { TicketState::Prequeue };
                let back = self.step(*ticket, &[TicketState::Expired], to)?;
                if !std::mem::take(&mut back.has_missed) {
                    return Err(format!("ticket {ticket} returned to the queue without having missed an admission"));
                }
                back.is_back = true;
            }
            Event::CallsUndone { tickets } => {
                for &number in tickets {
                    let called = [TicketState::Called, TicketState::Shopping];
                    self.step(number, &called, TicketState::Waiting)?.is_back = true;
                }
            }
            Event::AdmissionExtended { ticket, expires_at } => {
                let extended = self.step(*ticket, &[TicketState::Shopping], TicketState::Shopping)?;
                if *expires_at <= extended.until {
                    return Err(format!(
                        "the extension of ticket {ticket} did not move its expiry past {:?}",
                        extended.until
                    ));
                }
                extended.until = *expires_at;
            }
            Event::QueueRecalled { tickets, claim_by } => self.recall(at, tickets, *claim_by)?,
            Event::QueueAdmitted { from, to, claim_by } => self.admit(at, *from, *to, *claim_by)?,
            Event::AdmissionClaimed { ticket, expires_at } => {
                let claimed = self.step(*ticket, &[TicketState::Called], TicketState::Shopping)?;
                let claim_by = std::mem::replace(&mut claimed.until, *expires_at);
                claimed.record_activity(at);
                if at >= claim_by {
                    return Err(format!("ticket {ticket} was claimed at {at:?}, but the deadline was {claim_by:?}"));
                }
            }
            Event::ClaimsMissed { from, to, count } => {
                let missed = self.called_at(*from, *to);
                if missed.len() as u64 != *count {
                    return Err(format!(
                        "{count} missed admissions were reported for positions {from} to {to}, but the unclaimed \
                         tickets are {missed:?}"
                    ));
                }
                for number in missed {
                    let ticket = self.step(number, &[TicketState::Called], TicketState::Expired)?;
                    ticket.has_missed = true;
                    check_end(ticket.until, at).map_err(|what| format!("the admission of ticket {number}: {what}"))?;
                }
            }
            Event::AdmissionExpired { ticket } => {
                let over = self.step(*ticket, &[TicketState::Shopping], TicketState::Expired)?;
                check_end(over.until, at).map_err(|what| format!("the session of ticket {ticket}: {what}"))?;
            }
            Event::AdmissionDone { ticket } => {
                self.step(*ticket, &[TicketState::Shopping], TicketState::Done)?;
            }
            _ => {}
        }
        Ok(())
    }
}

/// Checks that queues keep their order, admission limits and ticket rules, according to the log's events.
#[derive(Default)]
pub struct Lines {
    /// The log time of each group. It never decreases, even if a new leader's timestamp is earlier.
    times: BTreeMap<GroupId, Timestamp>,
    lines: BTreeMap<ShowtimeId, QueueModel>,
    /// The ticket with which each hold was made.
    tickets: BTreeMap<HoldId, Option<TicketId>>,
    /// The dates of tours whose seats their rounds sell.
    dates_on_sale: BTreeSet<ShowtimeId>,
    /// The dates of tours, also those that are not on sale.
    dates: BTreeSet<ShowtimeId>,
    tours: BTreeMap<TourId, supply::Tour>,
    /// The sales outside tours that have been told to reserve wheelchair spaces.
    reserving: BTreeSet<ShowtimeId>,
    levels: Levels,
    /// Seats and holds.
    stock: Inventory,
    moments: Vec<Moment>,
}

impl Lines {
    /// The shopping tickets that have an active hold. A hold from an earlier turn counts again once the ticket is claimed.
    fn holders(&self, showtime: ShowtimeId) -> BTreeSet<TicketNumber> {
        let Some(line) = self.lines.get(&showtime) else { return BTreeSet::new() };
        let is_shopping = |number: &TicketNumber| {
            let ticket = (number.0 as usize).checked_sub(1).and_then(|index| line.tickets.get(index));
            ticket.is_some_and(|ticket| ticket.state == TicketState::Shopping)
        };
        let holds = Self::sales_of(showtime, &self.dates).flat_map(|sale| self.stock.live_holds(sale));
        let tickets = holds.filter_map(|hold| self.tickets.get(&hold).copied().flatten());
        let numbers = tickets.filter(|ticket| ticket.queue.showtime() == showtime).map(|ticket| ticket.number);
        numbers.filter(is_shopping).collect()
    }

    /// The free seats that limit admission.
    fn free(&self, showtime: ShowtimeId) -> u64 {
        match self.recount(showtime) {
            Some(tour) if showtime.is_round() => tour.open(showtime),
            _ => self.stock.free_places(showtime),
        }
    }

    /// The free seats for which a queue must call. Outside tours, the end of a reservation is not tracked.
    fn unreserved(&self, showtime: ShowtimeId) -> u64 {
        let may_reserve = self.reserving.contains(&showtime) && self.levels.rules(showtime.group()).checks_supply;
        self.free(showtime) - if may_reserve { self.stock.free_accessible_seats(showtime) } else { 0 }
    }

    fn note_reservation(&mut self, reported: &CommandResult) {
        match accepted_command(reported) {
            Some(ShardCommand::KeepAccessible(request)) if request.hours.is_some() => {
                self.reserving.insert(request.showtime);
            }
            Some(ShardCommand::ChangeSettings(request)) => {
                let is_reservation = |value: &SettingValue| matches!(value, SettingValue::AccessibleHours(Some(_)));
                if matches!(&request.change, SettingsChange::Showtime(it) if it.values.iter().any(is_reservation)) {
                    self.reserving.insert(request.showtime);
                }
            }
            _ => {}
        }
    }

    fn entry(&mut self, played: &Played) -> Result<(), String> {
        let group = played.group;
        let now = played.at.max(self.times.get(&group).copied()).unwrap_or_default();
        self.times.insert(group, now);
        played.due.iter().try_for_each(|record| self.event(group, record, None))?;
        for reported in &played.commands {
            self.levels.observe(group, reported);
            self.begin_tour_command(reported);
            self.note_reservation(reported);
            self.report(now, reported);
            self.note_invitation(now, reported);
            self.command(group, reported)?;
            self.answer(reported)?;
        }
        if played.at.is_none() {
            return Ok(());
        }
        for id in self.lines.keys().copied().filter(|id| id.group() == group).collect::<Vec<_>>() {
            let free = self.unreserved(id);
            let holders = self.holders(id);
            let line = self.lines.get_mut(&id).ok_or("the showtime is unknown")?;
            line.record_sold_out(free);
            line.check_progress(now, free, &holders).map_err(|what| format!("{id}: {what}"))?;
        }
        Ok(())
    }

    /// Applies a gateway's presence report, before the admissions that it causes.
    fn report(&mut self, now: Timestamp, reported: &CommandResult) {
        if let (Ask::Shard(command), Ok(_), false) = (&reported.ask, &reported.reply.result, reported.reply.replayed)
            && let ShardCommand::ReportPresence(request) = &**command
        {
            let holders = self.holders(request.showtime);
            if let Some(line) = self.lines.get_mut(&request.showtime) {
                line.report(&request.heard, now, &holders);
            }
        }
    }

    /// Checks results that appear in a reply but not in any event.
    fn answer(&mut self, reported: &CommandResult) -> Result<(), String> {
        let (Ask::Shard(command), false) = (&reported.ask, reported.reply.replayed) else { return Ok(()) };
        match (&**command, &reported.reply.result) {
            (ShardCommand::JoinQueue(request), Ok(Outcome::Queued { ticket, joined: false }))
                if is_over(ticket.state) =>
            {
                return Err(format!(
                    "{} rejoined, but got the old ticket {} in state {}",
                    request.user, ticket.number, ticket.state
                ));
            }
            (command, Err(refusal @ (Refusal::CapReached { .. } | Refusal::SeatsPromised { .. }))) => {
                return self.check_shortage(command, refusal);
            }
            (command, Err(Refusal::NotAdmitted)) => {
                if let Some((showtime, user, ticket @ Some(_))) = self.shopper(command)
                    && self.check_shopper(showtime, user, ticket).is_ok()
                {
                    return Err(format!("{user} was refused despite being admitted with ticket {ticket:?}"));
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn event(&mut self, group: GroupId, record: &EventRecord, reported: Option<&CommandResult>) -> Result<(), String> {
        self.stock.event(group, record, reported)?;
        if let Some(moved) = DeadlineShift::of(group, record) {
            self.moments.extend(record.showtime.is_none().then_some(Moment::OutageBridged));
            let lines = self.lines.iter_mut().filter(|(id, _)| moved.concerns(**id));
            // Call and session deadlines are frozen while a queue is closed. Reopening the queue shifts them.
            let lines = lines.filter(|(id, line)| !line.has_stopped_turns(**id) || moved.is_reopening());
            for ticket in lines.flat_map(|(_, line)| &mut line.tickets).filter(|ticket| is_inside(ticket.state)) {
                ticket.until = moved.deadline(ticket.until);
            }
        }
        let Some(showtime) = record.showtime else { return Ok(()) };
        self.track_tour(showtime, record, reported)?;
        self.count_seats(showtime, &record.event)
            .and_then(|()| self.apply_to_queue(showtime, record))
            .and_then(|()| self.check_excluded(showtime, &record.event))
            .and_then(|()| self.rank_offers(showtime, &record.event, reported))
            .map_err(|what| format!("event {}: {what}", record.sequence))
    }

    fn apply_to_queue(&mut self, showtime: ShowtimeId, record: &EventRecord) -> Result<(), String> {
        let free = self.free(showtime);
        let is_call = matches!(record.event, Event::QueueAdmitted { .. } | Event::QueueRecalled { .. });
        let holders = if is_call { self.holders(showtime) } else { BTreeSet::new() };
        let Some(line) = self.lines.get_mut(&showtime) else { return Ok(()) };
        let taken = line.event(record).and_then(|()| line.check_ballot(record, free));
        if is_call {
            self.moments.extend(line.moments_of(&record.event));
        }
        // A round that has ended calls whatever its capacity.
        let is_step = is_call && line.state != QueueState::Closed;
        taken.and_then(|()| if is_step { line.check_capacity(free, &holders) } else { Ok(()) })
    }

    fn command(&mut self, group: GroupId, reported: &CommandResult) -> Result<(), String> {
        self.stock.begin(reported);
        let Ask::Shard(command) = &reported.ask else { return Ok(()) };
        for record in &reported.events {
            match (&**command, &record.event) {
                (ShardCommand::CreateShowtime(request), Event::ShowtimeCreated { .. })
                    if request.showtime.tour().is_none() =>
                {
                    self.lines.insert(request.showtime, QueueModel::new(request.sale.clone(), record.at));
                }
                (command, Event::SaleUpdated) => {
                    if let Some((showtime, patch)) = changed_sale(command)
                        && let Some(line) = self.lines.get_mut(&showtime)
                    {
                        line.accrue_allowance(record.at);
                        line.sale = patch.apply(&line.sale);
                        line.stalled_since = None;
                    }
                }
                // A hold can also cause an offer to its own buyer.
                (command, Event::SeatsHeld { hold, user, .. }) if !is_offer(reported, *hold) => {
                    if let Some((showtime, _, ticket)) = self.shopper(command).filter(|(_, asker, _)| asker == user) {
                        self.check_shopper(showtime, *user, ticket)?;
                        self.tickets
                            .insert(*hold, ticket.map(|number| TicketId { queue: showtime.own_queue(), number }));
                        if let Some((line, number)) = self.lines.get_mut(&showtime).zip(ticket) {
                            line.ticket(number)?.record_hold(record.at);
                        }
                    }
                }
                (ShardCommand::ChangeHold(request), Event::HoldChanged { added, .. })
                    if *added != Places::default() =>
                {
                    let ticket = self.tickets.get(&request.hold).copied().flatten();
                    let queue = ticket.map(|it| it.queue.showtime()).or(record.showtime).unwrap_or_default();
                    self.check_shopper(queue, request.user, ticket.map(|it| it.number))?;
                }
                (ShardCommand::ClaimAdmission(request), Event::AdmissionClaimed { .. }) => {
                    let line = self.lines.get_mut(&request.showtime).ok_or("the showtime is unknown")?;
                    let owner = line.ticket(request.ticket)?.user;
                    if owner != request.user {
                        return Err(format!("{} claimed the ticket of {owner}", request.user));
                    }
                }
                _ => {}
            }
            self.event(group, record, Some(reported))?;
        }
        Ok(())
    }

    /// The queue, buyer and queue ticket of a command that creates a hold.
    fn shopper(&self, command: &ShardCommand) -> Option<(ShowtimeId, UserId, Option<TicketNumber>)> {
        let HoldRequest { showtime, user, .. } = hold_request(command)?;
        if let ShardCommand::HoldSeats(request) = command {
            return Some((self.queue_of_turn(showtime, user, request.ticket), user, request.ticket));
        }
        Some((showtime, user, self.lines.get(&showtime)?.current.get(&user).copied()))
    }

    fn check_shopper(&mut self, id: ShowtimeId, user: UserId, ticket: Option<TicketNumber>) -> Result<(), String> {
        let line = self.lines.get_mut(&id).ok_or("the showtime is unknown")?;
        if matches!(line.sale.method, Method::Passthrough) {
            return Ok(());
        }
        let number = ticket.ok_or_else(|| format!("{user} holds seats with no queue ticket"))?;
        let ticket = line.ticket(number)?;
        if ticket.user != user || ticket.state != TicketState::Shopping {
            return Err(format!(
                "{user} holds seats without a valid admission: ticket {number} belongs to {} and is {}",
                ticket.user, ticket.state
            ));
        }
        Ok(())
    }
}

impl Checker for Lines {
    fn name(&self) -> &'static str {
        "line"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        observation.played.iter().try_for_each(|played| self.entry(played))
    }

    fn take_moments(&mut self) -> Vec<Moment> {
        std::mem::take(&mut self.moments)
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for (&showtime, line) in &self.lines {
            for ((node, _), replica) in last.replicas.iter().filter(|((_, group), _)| *group == showtime.group()) {
                let said = |what: String| format!("{showtime} on node {node}: {what}");
                let Some(view) = replica.ask(GetShowtime(showtime))? else {
                    return Err(said("the showtime is missing".to_owned()));
                };
                let joined = line.tickets.len() as u64;
                let there = (view.state, view.cursor, view.joined);
                if there != (line.state, line.cursor, joined) {
                    return Err(said(format!(
                        "the queue's (state, cursor, joined) is {there:?}, expected {:?}",
                        (line.state, line.cursor, joined)
                    )));
                }
                self.check_supply(showtime, &**replica).map_err(said)?;
                let room = line.room(&self.holders(showtime));
                if !(room.taken_min..=room.taken_max).contains(&view.active) {
                    return Err(said(format!(
                        "the replica counts {} active buyers, but the log implies {room:?}",
                        view.active
                    )));
                }
                for (ticket, number) in line.tickets.iter().zip(1..) {
                    let query = GetTicket { showtime, number: TicketNumber(number) };
                    let Some(view) = replica.ask(query)? else {
                        return Err(said(format!("ticket {number} is missing")));
                    };
                    let place = view.place.unwrap_or_else(|| line.place(number));
                    let is_closed = line.state == QueueState::Closed;
                    let state = match ticket.state {
                        TicketState::Called if !line.has_stopped_turns(showtime) => TicketState::Called,
                        TicketState::Prequeue | TicketState::Waiting | TicketState::Called if is_closed => {
                            TicketState::Closed
                        }
                        TicketState::Expired if view.state == TicketState::Left && ticket.may_have_left() => {
                            TicketState::Left
                        }
                        state => state,
                    };
                    if (view.user, view.state, place) != (ticket.user, state, line.place(number)) {
                        return Err(said(format!(
                            "ticket {number} is {view:?}, which differs from the log (expected state: {})",
                            ticket.state
                        )));
                    }
                }
            }
        }
        Ok(())
    }
}
