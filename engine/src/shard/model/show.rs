//! Model of one showtime.

use super::layout::Layout;
use super::validation::bounds;
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

/// The state of a queue ticket.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum ModelTicketState {
    InLine,
    /// Queued again after a missed call.
    Requeued,
    Called(Timestamp),
    Shopping(Timestamp),
    Done,
    Left,
    /// Called, and not claimed in time.
    Missed,
    /// The buyer's session ended without a purchase.
    Expired,
}

#[derive(Debug, Clone)]
pub(crate) struct ModelTicket {
    pub(crate) user: UserId,
    pub(crate) at: ModelTicketState,
    /// Whether a hold of this ticket was bought.
    pub(super) has_bought: bool,
    /// The zero-based admission step that first called the ticket.
    pub(super) step: u64,
    /// When a gateway last reported activity of this admitted buyer.
    pub(super) last_active_at: Option<Timestamp>,
    /// Whether the buyer is admitted but no longer counts against capacity.
    pub(super) is_idle: bool,
    /// Whether the ticket has a hold.
    pub(crate) is_holding: bool,
    /// The total extension of the session, in milliseconds.
    pub(super) extended: u64,
    /// The state in which the ticket was last given up or ended by staff.
    pub(super) left_from: ModelTicketState,
    /// Whether the ticket ever had a hold.
    pub(super) has_held: bool,
    /// When the queue reached its position, if its round records that.
    pub(super) reached_at: Option<Timestamp>,
    /// The number of its owner's previous ticket, if its round records that.
    pub(super) earlier: Option<u64>,
    pub(crate) restored_turns: Vec<RestoredTurn>,
    pub(super) signals: Signals,
}

impl ModelTicket {
    pub(super) fn new(user: UserId) -> Self {
        Self {
            user,
            at: ModelTicketState::InLine,
            has_bought: false,
            step: 0,
            last_active_at: None,
            is_idle: false,
            is_holding: false,
            extended: 0,
            left_from: ModelTicketState::InLine,
            has_held: false,
            reached_at: None,
            earlier: None,
            restored_turns: Vec::new(),
            signals: Signals::default(),
        }
    }

    /// Whether the ticket waits or has its turn.
    pub(crate) fn is_live(&self) -> bool {
        self.is_admitted() || matches!(self.at, ModelTicketState::InLine | ModelTicketState::Requeued)
    }

    pub(super) fn has_left_before_call(&self) -> bool {
        self.at == ModelTicketState::Left
            && matches!(self.left_from, ModelTicketState::InLine | ModelTicketState::Requeued)
    }

    pub(super) fn leave(&mut self) {
        self.left_from = self.at.clone();
        self.set_state(ModelTicketState::Left);
    }

    pub(crate) fn is_admitted(&self) -> bool {
        matches!(self.at, ModelTicketState::Called(_) | ModelTicketState::Shopping(_))
    }

    /// Sets the state when the buyer's admission ends or the buyer is called again.
    pub(super) fn set_state(&mut self, at: ModelTicketState) {
        self.at = at;
        self.last_active_at = None;
        self.is_idle = false;
    }
}

/// An admission step whose claim window is still open.
#[derive(Debug, Clone)]
pub(super) struct Call {
    pub(super) from: u64,
    pub(super) to: u64,
    pub(super) claim_by: Timestamp,
}

#[derive(Debug, Clone)]
pub(super) struct ModelBlock {
    pub(super) seats: Vec<SeatId>,
    pub(super) channel: Option<String>,
    pub(super) reason: String,
}

#[derive(Debug, Clone)]
pub(crate) struct ModelShowtime {
    pub(super) created: CreateShowtime,
    /// The seat map with its corrections.
    pub(crate) seat_map: std::sync::Arc<SeatMap>,
    /// Removed seats that an order still has.
    pub(super) pending_removals: Vec<SeatId>,
    pub(super) options: super::options::ModelOptions,
    pub(super) settings: super::settings::ModelSettings,
    /// The prices for new holds. `earlier_prices` has the prices before each change.
    pub(crate) prices: Vec<Money>,
    pub(super) earlier_prices: Vec<EarlierPrices>,
    pub(super) cancellation: Option<super::amend::ModelCancellation>,
    pub(crate) notifications: super::notifications::ModelNotifications,
    pub(crate) layout: Layout,
    pub(crate) sale: Sale,
    pub(crate) state: QueueState,
    pub(super) message: Option<String>,
    pub(crate) beacon: Option<Vec<u8>>,
    /// Whether the queue is due to open and waits for the randomness. Buyers who join now are not drawn.
    pub(crate) awaits_beacon: bool,
    pub(super) bundle: Option<DrawBundle>,
    pub(super) entrants: u64,
    /// Ticket numbers by queue position, once positions are assigned.
    pub(crate) queue_order: Vec<u64>,
    pub(crate) tickets: Vec<ModelTicket>,
    /// The ticket that each owner got back since they last got a new one.
    pub(super) preferred: BTreeMap<UserId, u64>,
    pub(super) cursor: u64,
    /// Entrants who left before the draw and whose positions have not been computed yet.
    pub(super) unplaced: BTreeSet<u64>,
    pub(super) calls: Vec<Call>,
    /// The claim deadlines of tickets that were called again.
    pub(super) repeat_calls: BTreeMap<u64, Timestamp>,
    /// The number of steps that called a ticket for the first time.
    pub(super) steps_made: u64,
    pub(super) called: u64,
    pub(super) claimed: u64,
    /// How many calls were missed.
    pub(super) missed: u64,
    /// The times of gateways' presence reports.
    pub(super) reports: Vec<Timestamp>,
    /// A sample of the presence reports since the last pause, each with the number of steps before it.
    pub(super) presence_samples: Vec<(Timestamp, u64)>,
    /// The number of seats available to buyers in the queue.
    pub(crate) free: u64,
    /// Whether any seats have been on public sale since the queue opened.
    pub(super) had_public_sale: bool,
    pub(super) credit: u128,
    pub(super) credit_at: Timestamp,
    pub(super) stepped_at: Option<Timestamp>,
    /// When waitlist entries were last removed because the sale is closed.
    pub(super) ended_at: Timestamp,
    /// When the next offers to the waitlist are due, if the last step left some.
    pub(super) offers_due: Option<Timestamp>,
    /// When the measurement for wait estimates started. `steps` records each later admission step's time and the
    /// progress count before that step.
    pub(super) counted_since: Option<Timestamp>,
    pub(super) steps: Vec<(Timestamp, u64)>,
    /// The start of the call history, and each step's time and number of calls.
    pub(super) counted_calls: Option<(Timestamp, Vec<(Timestamp, u64)>)>,
    pub(super) blocks: Vec<ModelBlock>,
    /// Wheelchair spaces are reserved until this many hours before the show.
    pub(crate) accessible_hours: Option<u32>,
    pub(super) accessible_until: Option<Timestamp>,
    pub(super) baskets_due: Option<Timestamp>,
    pub(super) cap: Option<RoundCap>,
    /// The number of buyers who joined a FIFO queue in its first minute. Unlike later buyers, they get random
    /// positions.
    pub(super) early_joiners: u64,
    /// When the draw's entrant list became final.
    pub(super) closed_at: Option<Timestamp>,
    /// The previously announced opening times, and when the opening time last changed.
    pub(super) announced: Vec<Timestamp>,
    pub(super) announced_at: Timestamp,
    /// Whether the limit per buyer also applies per email address.
    pub(crate) counts_addresses: bool,
    /// Every change of an area, the newest last.
    pub(crate) area_changes: Vec<(AreaId, AreaSize)>,
    /// Whether the queue was closed before its opening.
    pub(super) closed_before_opening: bool,
    /// When closing the queue paused the deadlines of called and admitted buyers.
    pub(super) deadlines_paused_at: Option<Timestamp>,
    /// Whether this round was closed by the opening of another.
    pub(super) is_superseded: bool,
    pub(super) is_removed: bool,
}

/// The credit that one call costs. Credit grows by the rate every millisecond.
pub(super) const CREDIT_PER_CALL: u128 = 60_000;

impl ModelShowtime {
    pub(super) fn new(created: &CreateShowtime) -> Self {
        Self {
            created: created.clone(),
            prices: created.prices.clone(),
            earlier_prices: Vec::new(),
            cancellation: None,
            notifications: super::notifications::ModelNotifications::default(),
            layout: Layout::new(&created.seat_map),
            seat_map: created.seat_map.clone(),
            pending_removals: Vec::new(),
            options: Default::default(),
            settings: Default::default(),
            sale: created.sale.clone(),
            state: QueueState::Scheduled,
            message: None,
            beacon: None,
            awaits_beacon: false,
            bundle: None,
            entrants: 0,
            queue_order: Vec::new(),
            tickets: Vec::new(),
            preferred: BTreeMap::new(),
            cursor: 0,
            unplaced: BTreeSet::new(),
            calls: Vec::new(),
            repeat_calls: BTreeMap::new(),
            steps_made: 0,
            called: 0,
            claimed: 0,
            missed: 0,
            reports: Vec::new(),
            presence_samples: Vec::new(),
            free: u64::MAX,
            had_public_sale: false,
            credit: 0,
            credit_at: Timestamp(0),
            stepped_at: None,
            ended_at: Timestamp(0),
            offers_due: None,
            counted_since: None,
            steps: Vec::new(),
            counted_calls: None,
            blocks: Vec::new(),
            accessible_hours: None,
            accessible_until: None,
            baskets_due: None,
            cap: None,
            early_joiners: 0,
            closed_at: None,
            announced: Vec::new(),
            announced_at: Timestamp(0),
            counts_addresses: false,
            area_changes: Vec::new(),
            closed_before_opening: false,
            deadlines_paused_at: None,
            is_superseded: false,
            is_removed: false,
        }
    }

    /// Whether a buyer who joins now gets a random position although the queue is FIFO.
    pub(super) fn gets_random_position(&self) -> bool {
        let is_first = self.state == QueueState::Prequeue && self.early_joiners == self.tickets.len() as u64;
        let is_undrawn = self.sale.method == Method::Fifo && self.bundle.is_none();
        is_first && is_undrawn && self.sale.prequeue_at.is_some()
    }

    /// When the positions of the earliest joiners are drawn.
    pub(super) fn early_draw_at(&self) -> Option<Timestamp> {
        let is_wanted = self.gets_random_position() && !self.tickets.is_empty();
        if is_wanted { self.sale.prequeue_at.map(|at| at + Millis(60_000)) } else { None }
    }

    /// When the draw closed, and whether it was moved.
    pub(crate) fn draw_times(&self) -> DrawTimes {
        let latest = self.announced.iter().max().filter(|latest| self.sale.opens_at.is_none_or(|at| at < **latest));
        let moved = latest.map(|&from| MovedOpening { from, at: self.announced_at });
        DrawTimes { closed_at: self.closed_at, moved }
    }

    pub(super) fn is_before_opening(&self) -> bool {
        matches!(self.state, QueueState::Scheduled | QueueState::Prequeue)
    }

    /// Whether the queue is open, or this ticket was admitted while it was open.
    pub(super) fn allows_hold(&self, ticket: Option<TicketNumber>) -> bool {
        let found = ticket.and_then(|ticket| self.tickets.get((ticket.0 as usize).wrapping_sub(1)));
        let is_inside = found.is_some_and(|ticket| matches!(ticket.at, ModelTicketState::Shopping(_)));
        matches!(self.state, QueueState::Open | QueueState::Paused) || self.state == QueueState::Prequeue && is_inside
    }

    pub(super) fn has_queue(&self) -> bool {
        matches!(self.sale.method, Method::Fifo | Method::Draw)
    }

    pub(super) fn lacks_beacon(&self) -> bool {
        self.sale.method == Method::Draw && self.sale.beacon.is_some() && self.beacon.is_none()
    }

    pub(super) fn wrong_state(&self) -> Refusal {
        Refusal::WrongQueueState {
            state: self.state,
            opens_at: if self.is_before_opening() { self.sale.opens_at } else { None },
        }
    }

    /// The price of these places.
    pub(super) fn price(&self, places: &Places, prices: &[Money]) -> Money {
        let map = &self.seat_map;
        let seats = places.seats.iter().map(|seat| (self.layout.seat_attributes[seat.0 as usize].category, 1));
        let areas = places.areas.iter().map(|&(area, count)| (map.areas[usize::from(area.0)].category.0, count));
        let sum = seats.chain(areas).map(|(category, count)| prices[usize::from(category)].amount * i64::from(count));
        Money { amount: sum.sum(), currency: self.created.prices[0].currency }
    }

    pub(super) fn category_of(&self, line_id: LineId) -> CategoryId {
        match line_id.as_standing() {
            Some((area, _)) => self.seat_map.areas[usize::from(area.0)].category,
            None => CategoryId(self.layout.seat_attributes[line_id.0 as usize].category),
        }
    }

    pub(super) fn block_of(&self, seat: SeatId) -> Option<&ModelBlock> {
        self.blocks.iter().find(|block| block.seats.contains(&seat))
    }

    /// Removes these seats from their blocks.
    pub(super) fn unblock_seats(&mut self, seats: &[SeatId]) {
        for block in &mut self.blocks {
            block.seats.retain(|seat| !seats.contains(seat));
        }
    }

    pub(super) fn category_named(&self, name: &str) -> Option<u16> {
        self.seat_map.categories.iter().position(|category| category.name == name).map(|at| at as u16)
    }

    pub(super) fn section_named(&self, name: &str) -> Option<usize> {
        self.seat_map.sections.iter().position(|section| section.name == name)
    }

    /// The category and the section of a request.
    pub(super) fn resolve_best_names(&self, best: &BestSeats) -> Result<(Option<u16>, Option<usize>), Refusal> {
        let missing = |field: &str| bounds(field, "there is none of this name");
        let mut category = None;
        let mut section = None;
        if let Some(name) = &best.category {
            category = Some(self.category_named(name).ok_or_else(|| missing("best.category"))?);
        }
        if let Some(name) = &best.section {
            section = Some(self.section_named(name).ok_or_else(|| missing("best.section"))?);
        }
        Ok((category, section))
    }

    fn burst(&self) -> u128 {
        u128::from(self.sale.admission.rate_per_minute / 60).max(1) * CREDIT_PER_CALL
    }

    /// Accrues admission credit up to `now`.
    pub(super) fn accrue_credit(&mut self, now: Timestamp) {
        let grown = u128::from((now - self.credit_at).0) * u128::from(self.sale.admission.rate_per_minute);
        self.credit += grown;
        self.credit_at = now;
        self.clamp_credit();
    }

    /// Caps the credit just below one burst plus one call.
    pub(super) fn clamp_credit(&mut self) {
        self.credit = self.credit.min(self.burst() + CREDIT_PER_CALL - 1);
    }

    pub(super) fn full_burst(&mut self, now: Timestamp) {
        self.credit = self.burst();
        self.credit_at = now;
    }

    /// The number of admitted buyers who count against capacity.
    pub(crate) fn active(&self) -> u64 {
        self.tickets.iter().filter(|ticket| ticket.is_admitted() && !ticket.is_idle).count() as u64
    }

    /// How many more buyers can be admitted, given the capacity and the free seats.
    pub(crate) fn free_capacity(&self) -> u64 {
        let holding = self.tickets.iter().filter(|ticket| ticket.is_holding).count() as u64;
        let room = u64::from(self.sale.admission.active_max).saturating_sub(self.active());
        room.min(self.free.saturating_sub(self.active() - holding))
    }

    /// Tickets waiting to be called again, ordered by position.
    pub(super) fn requeued_tickets(&self) -> Vec<u64> {
        self.queue_order
            .iter()
            .copied()
            .filter(|number| self.tickets[*number as usize - 1].at == ModelTicketState::Requeued)
            .collect()
    }

    pub(super) fn count_in_state(&self, at: ModelTicketState) -> u64 {
        self.tickets.iter().filter(|ticket| ticket.at == at).count() as u64
    }

    /// Queue positions waiting to be called, in order.
    pub(crate) fn waiting(&self) -> Vec<u64> {
        let places = self
            .queue_order
            .iter()
            .zip(1..)
            .filter(|(number, _)| self.tickets[**number as usize - 1].at == ModelTicketState::InLine);
        places.map(|(_, place)| place).collect()
    }

    /// The positions that the next step calls, at most `count`. There are fewer if many entrants left before the draw,
    /// because a step computes only `look_ups` positions.
    pub(super) fn next_called(&mut self, count: usize, look_ups: usize) -> Vec<u64> {
        let mut called = self.waiting();
        let count = count.min(called.len());
        let mut left = look_ups;
        if self.unplaced.len() > left {
            called.clear();
            for place in self.cursor + 1.. {
                if called.len() == count || left == look_ups / 2 {
                    break;
                }
                let number = self.queue_order[place as usize - 1];
                let is_waiting = self.tickets[number as usize - 1].at == ModelTicketState::InLine;
                let is_news = self.unplaced.remove(&number);
                if is_waiting {
                    called.push(place);
                }
                if is_waiting || is_news {
                    left -= 1;
                }
            }
        }
        for _ in 0..left {
            self.unplaced.pop_first();
        }
        called.truncate(count);
        called
    }

    /// The number of tickets to be called before this position.
    pub(super) fn ahead(&self, place: u64) -> u64 {
        let number = self.queue_order.get(place as usize - 1).copied().unwrap_or(place);
        if let Some(index) = self.requeued_tickets().iter().position(|other| *other == number) {
            return index as u64 + 1;
        }
        match self.ahead_of_new(place) {
            0 => 0,
            ahead => ahead + self.requeued_tickets().len() as u64,
        }
    }

    fn ahead_of_new(&self, place: u64) -> u64 {
        let has_left = |place: &u64| {
            let number = self.queue_order.get(*place as usize - 1).copied().unwrap_or(*place);
            self.tickets[number as usize - 1].at == ModelTicketState::Left && !self.unplaced.contains(&number)
        };
        place.saturating_sub(self.cursor) - (self.cursor + 1..place).filter(has_left).count() as u64
    }

    /// The count from which the speed of the queue is measured.
    pub(super) fn progress_count(&self) -> u64 {
        self.called
    }

    pub(super) fn ticket_at_position(&mut self, place: u64) -> &mut ModelTicket {
        let number = self.queue_order[place as usize - 1];
        &mut self.tickets[number as usize - 1]
    }

    /// Whether the ticket at this position is called, and was not called again.
    pub(super) fn is_in_first_call(&self, place: u64) -> bool {
        let number = self.queue_order[place as usize - 1];
        matches!(self.tickets[number as usize - 1].at, ModelTicketState::Called(_))
            && !self.repeat_calls.contains_key(&number)
    }

    /// The time of the next step, which admits buyers or computes the positions of those who left before the draw.
    pub(super) fn step_at(&self) -> Option<Timestamp> {
        let is_drawn = self.bundle.is_some() && matches!(self.state, QueueState::Open | QueueState::Paused);
        let has_backlog = self.has_queue() && is_drawn && !self.unplaced.is_empty();
        let placing = has_backlog.then(|| self.stepped_at.map_or(self.credit_at, |at| at + Millis(20)));
        self.admission_at().into_iter().chain(placing).min()
    }

    pub(super) fn admission_at(&self) -> Option<Timestamp> {
        let nobody_waits = self.waiting().is_empty() && self.requeued_tickets().is_empty();
        if !self.has_queue() || self.state != QueueState::Open || self.free_capacity() == 0 || nobody_waits {
            return None;
        }
        // The first millisecond with enough credit.
        let missing =
            CREDIT_PER_CALL.saturating_sub(self.credit).div_ceil(u128::from(self.sale.admission.rate_per_minute));
        let at = self.credit_at + Millis(missing as u64);
        Some(self.stepped_at.map_or(at, |stepped| at.max(stepped + Millis(20))))
    }

    /// A ticket's queue position, once positions are assigned.
    pub(crate) fn position_of(&self, number: u64) -> Option<u64> {
        // A queue that closed without ever opening is in join order, unless it needed a draw: then it has no positions.
        let place = self.queue_order.iter().position(|other| *other == number).map_or(number, |index| index as u64 + 1);
        (self.bundle.is_some() || !self.is_before_opening() && self.sale.method != Method::Draw).then_some(place)
    }

    pub(super) fn newest_ticket(&self, user: UserId) -> Option<u64> {
        self.tickets.iter().rposition(|ticket| ticket.user == user).map(|index| index as u64 + 1)
    }

    pub(super) fn ticket_of(&self, ticket: TicketNumber, user: UserId) -> Result<usize, Refusal> {
        let index = (ticket.0 as usize).wrapping_sub(1);
        match self.tickets.get(index) {
            Some(found) if found.user == user => Ok(index),
            _ => Err(Refusal::NoSuchTicket),
        }
    }

    /// Restarts the measurement for wait estimates.
    pub(super) fn restart_measurement(&mut self, now: Timestamp) {
        self.counted_since = Some(now);
        self.steps.clear();
    }

    /// Samples of the queue's progress: one at the start of the measurement, and one before each step that is at least
    /// 5 s after the previous sample.
    fn progress_samples(&self) -> Vec<(Timestamp, u64)> {
        let Some(since) = self.counted_since else { return Vec::new() };
        let first = self.steps.first().map_or(self.progress_count(), |step| step.1);
        let mut marks = vec![(since, first)];
        for &step in &self.steps {
            if step.0.0 >= marks.last().unwrap().0.0 + 5_000 {
                marks.push(step);
            }
        }
        marks
    }

    /// The seconds since the last progress sample. `None` if fewer than 90 seconds have passed.
    pub(super) fn stalled_secs(&self, now: Timestamp) -> Option<u64> {
        self.progress_samples().last().map(|mark| (now.0 - mark.0.0) / 1_000).filter(|secs| *secs >= 90)
    }

    /// The milliseconds since the thirteenth most recent sample, and the number of positions called in that time.
    fn recent_progress(&self, now: Timestamp) -> (u64, u64) {
        let marks = self.progress_samples();
        let Some(&(at, pace)) = marks.get(marks.len().saturating_sub(13)) else { return (0, 0) };
        (now.0 - at.0, self.progress_count() - pace)
    }

    /// The call history in at most 120 intervals, and the calls of the last minute.
    pub(crate) fn call_history(&self) -> Option<Calls> {
        let (since, calls) = self.counted_calls.as_ref()?;
        let last = calls.last().map_or(*since, |call| call.0);
        let step = (0..).map(|times| 60_000 << times).find(|step| (last.0 - since.0) / step < 120).unwrap();
        let mut counts = vec![0; if calls.is_empty() { 0 } else { ((last.0 - since.0) / step) as usize + 1 }];
        let mut late: Vec<(Timestamp, u64)> = Vec::new();
        for &(at, count) in calls {
            counts[((at.0 - since.0) / step) as usize] += count;
            let from = Timestamp(at.0 - (at.0 - since.0) % 5_000);
            match late.last_mut().filter(|stretch| stretch.0 == from) {
                Some(stretch) => stretch.1 += count,
                None => late.push((from, count)),
            }
        }
        late.retain(|(at, _)| last.0 - at.0 < 65_000);
        Some(Calls { since: *since, step: Millis(step), counts, late })
    }

    /// Positions called per minute, capped at the configured rate.
    pub(super) fn rate_achieved(&self, now: Timestamp) -> u32 {
        let (millis, called) = self.recent_progress(now);
        (called * 60_000 / millis.max(1)).min(u64::from(self.sale.admission.rate_per_minute)) as u32
    }

    /// The whole seconds until `ahead` positions are called, at the measured speed and within the configured rate. If
    /// there has been no call yet, assumes one right now.
    pub(super) fn eta(&self, ahead: u64, now: Timestamp) -> u64 {
        let (millis, called) = match self.recent_progress(now) {
            (millis, 0) => (millis, 1),
            counted => counted,
        };
        let rate = u64::from(self.sale.admission.rate_per_minute);
        let is_enough = |secs: u64| secs * 1_000 * called >= ahead * millis && secs * rate >= ahead * 60;
        let guess = (ahead * millis / (called * 1_000)).max(ahead * 60 / rate);
        (guess..).find(|&secs| is_enough(secs)).unwrap()
    }
}
