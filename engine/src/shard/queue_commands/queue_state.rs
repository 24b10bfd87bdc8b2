//! Queue state transitions: `OpenQueue`, `PauseQueue`, `ResumeQueue`, `CloseQueue` and `CloseUnused`. Also the
//! scheduled work: opening, closing, calling the next buyers, and expiring claims and sessions.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::queue::{Segment, Step, TicketStanding};
use crate::shard::restore::pause_owner;
use crate::shard::showtime::Showtime;
use crate::{
    CloseQueue, CloseUnused, Event, Method, OpenQueue, Outcome, PauseQueue, QueueState, Refusal, ResumeQueue,
    ShowtimeId, TicketNumber, Timestamp,
};

impl Shard {
    pub(crate) fn open_queue(&mut self, args: &OpenQueue, events: &mut Events) -> Result<Outcome, Refusal> {
        let named = self.showtime(args.showtime)?;
        named.require_not_cancelled()?;
        // A tour's date is closed and reopened on its own.
        let id =
            if named.queue.head.state == QueueState::Closed { named.id } else { self.queue_of(named.id).showtime() };
        let showtime = &self.showtimes[&id];
        showtime.require_not_cancelled()?;
        let head = &showtime.queue.head;
        let sale = showtime.sale();
        let is_closed = head.state == QueueState::Closed;
        match head.state {
            QueueState::Scheduled | QueueState::Prequeue if head.awaits_beacon => return Err(Refusal::BeaconMissing),
            QueueState::Scheduled | QueueState::Prequeue => {
                // An early draw would put buyers who relied on the announced time behind all entrants.
                let keeps_time = sale.method == Method::Draw && self.state.rules().draws_on_time;
                if let Some(opens_at) = sale.opens_at.filter(|&at| keeps_time && at > self.state.now) {
                    return Err(Refusal::DrawAnnounced { opens_at });
                }
            }
            QueueState::Open => return Ok(Outcome::Done),
            QueueState::Closed if self.is_replaced(id) || self.is_past_round(showtime) => {
                return Err(self.wrong_queue_state(id));
            }
            QueueState::Closed if self.state.rules().may_reopen => {}
            QueueState::Paused | QueueState::Closed => return Err(self.wrong_queue_state(id)),
        }

        if self.tour_of_date(id).is_none() {
            self.end_restore_pause(id);
        }
        if is_closed {
            self.reopen_queue(id, events);
        } else {
            self.cancel_schedule(id, true);
            self.open_or_await_beacon(id, events);
        }
        Ok(Outcome::Done)
    }

    /// A tour has one pause, so any of its rounds and dates stands for the current round.
    fn queue_to_pause(&self, id: ShowtimeId) -> Result<ShowtimeId, Refusal> {
        self.showtime(id)?;
        Ok(self.tour_of(id).map_or(id, |tour| self.current_round(tour)))
    }

    pub(crate) fn pause_queue(&mut self, args: &PauseQueue, events: &mut Events) -> Result<Outcome, Refusal> {
        let id = self.queue_to_pause(args.showtime)?;
        match self.showtimes[&id].queue.head.state {
            QueueState::Open => {}
            QueueState::Paused if self.is_paused_by_restore(id) => {
                self.attributes.get_or_default(pause_owner(id)).is_also_paused_by_staff = true;
                return Ok(Outcome::Done);
            }
            QueueState::Paused => return Ok(Outcome::Done),
            _ => return Err(self.wrong_queue_state(id)),
        }

        self.apply_pause(id, events);
        Ok(Outcome::Done)
    }

    pub(crate) fn apply_pause(&mut self, id: ShowtimeId, events: &mut Events) {
        self.showtime_mut(id).queue.set_state(QueueState::Paused);
        self.schedule_step(id);
        events.push(id, Event::QueuePaused);
    }

    pub(crate) fn resume_queue(&mut self, args: &ResumeQueue, events: &mut Events) -> Result<Outcome, Refusal> {
        let id = self.queue_to_pause(args.showtime)?;
        let was_paused_by_restore = self.end_restore_pause(id);
        if was_paused_by_restore {
            self.restart_turns(id, events);
        }
        match self.showtimes[&id].queue.head.state {
            QueueState::Paused => {}
            _ if was_paused_by_restore => return Ok(Outcome::Done),
            QueueState::Open => return Ok(Outcome::Done),
            _ => return Err(self.wrong_queue_state(id)),
        }

        let now = self.state.now;
        let queue = &mut self.showtime_mut(id).queue;
        queue.set_state(QueueState::Open);
        // Exclude the pause, in which no buyer was called, from the measured admission rate.
        queue.reset_rate_samples(now);
        self.schedule_step(id);
        events.push(id, Event::QueueResumed);
        Ok(Outcome::Done)
    }

    pub(crate) fn close_queue(&mut self, args: &CloseQueue, events: &mut Events) -> Result<Outcome, Refusal> {
        if self.showtime(args.showtime)?.queue.head.state == QueueState::Closed {
            return Ok(Outcome::Done);
        }

        self.apply_closing(args.showtime, events);
        Ok(Outcome::Done)
    }

    pub(crate) fn close_unused(&mut self, args: &CloseUnused, events: &mut Events) -> Result<Outcome, Refusal> {
        let showtime = self.showtime(args.showtime)?;
        let has_buyers = showtime.queue.head.joined > 0 || showtime.waitlist.len() > 0;
        let is_in_tour = self.tour_of(args.showtime).is_some();
        if has_buyers || showtime.live_holds > 0 || !showtime.orders.is_empty() || is_in_tour {
            return Err(Refusal::InUse);
        }
        if matches!(showtime.queue.head.state, QueueState::Paused | QueueState::Closed) {
            return Err(self.wrong_queue_state(args.showtime));
        }

        self.apply_closing(args.showtime, events);
        Ok(Outcome::Done)
    }

    /// The refusal for a command that is invalid in the queue's current state.
    pub(crate) fn wrong_queue_state(&self, id: ShowtimeId) -> Refusal {
        match self.showtimes.get(&id) {
            Some(showtime) => {
                let state = showtime.queue.head.state;
                let is_ahead = matches!(state, QueueState::Scheduled | QueueState::Prequeue);
                let opens_at = if is_ahead { showtime.sale().opens_at } else { None };
                Refusal::WrongQueueState { state, opens_at }
            }
            None => Refusal::NoSuchShowtime,
        }
    }

    /// Removes the pending deadlines for joining, opening and (unless `closing_stays`) closing.
    pub(crate) fn cancel_schedule(&mut self, id: ShowtimeId, closing_stays: bool) {
        let showtime = &self.showtimes[&id];
        let state = showtime.queue.head.state;
        let sale = showtime.sale();
        let prequeue_at = sale.prequeue_at;
        let opens_at = sale.opens_at;
        let closes_at = sale.closes_at;
        if state == QueueState::Scheduled {
            self.deadlines.replace(prequeue_at, None, Due::Prequeue(id));
        }
        let awaits_beacon = showtime.queue.head.awaits_beacon;
        if matches!(state, QueueState::Scheduled | QueueState::Prequeue) && !awaits_beacon {
            self.deadlines.replace(opens_at, None, Due::Opening(id));
        }
        if state != QueueState::Closed && !closing_stays {
            self.deadlines.replace(closes_at, None, Due::Closing(id));
        }
    }

    pub(crate) fn apply_opening(&mut self, id: ShowtimeId, events: &mut Events) {
        let now = self.state.now;
        let sale = self.showtimes[&id].sale().clone();
        self.supersede_calling_round(id, events);
        if sale.method == Method::Draw || self.showtimes[&id].lottery_due.is_some() {
            self.draw_positions(id, events);
        }
        self.showtime_mut(id).queue.open(now, &sale);
        self.restart_signal_retention(id);
        self.freed.insert(id);
        self.schedule_step(id);
        events.push(id, Event::QueueOpened);
        if self.is_paused_by_restore(id) {
            self.apply_pause(id, events);
        }
    }

    /// Reopens a closed queue. All tickets keep their positions. A queue closed before its draw opens like a new one,
    /// and a queue closed before its announced opening waits for that time.
    fn reopen_queue(&mut self, id: ShowtimeId, events: &mut Events) {
        let now = self.state.now;
        let start = self.notifications.start_of(id).filter(|at| self.state.rules().reopens_until_start && *at > now);
        let showtime = self.showtime_mut(id);
        let mut sale = showtime.sale().clone();
        if sale.closes_at.is_some_and(|at| at <= now) {
            // A closing time in the past would close the queue again immediately.
            sale.closes_at = start;
            showtime.set_sale(sale.clone());
            events.push(id, Event::SaleUpdated);
        }
        self.deadlines.replace(None, sale.closes_at, Due::Closing(id));
        let waits = self.unfreeze_deadlines(id, events) && sale.opens_at.is_some_and(|at| at > now);
        let queue = &mut self.showtime_mut(id).queue;
        let is_undrawn = sale.method == Method::Draw && queue.head.draw.is_none();
        if is_undrawn {
            queue.clear_undrawn_places();
        }
        if is_undrawn || waits {
            queue.set_state(QueueState::Scheduled);
            if self.state.rules().draws_on_time {
                self.wait_for_opening(id, events);
            } else if self.showtimes[&id].queue.head.awaits_beacon {
                self.start_prequeue(id, events);
            } else {
                self.open_or_await_beacon(id, events);
            }
        } else {
            queue.set_state(QueueState::Open);
            queue.reset_rate_samples(now);
            self.freed.insert(id);
            events.push(id, Event::QueueOpened);
        }
        self.schedule_step(id);
    }

    pub(crate) fn apply_closing(&mut self, id: ShowtimeId, events: &mut Events) {
        if self.ballot(id).is_some() {
            return self.supersede(id, events);
        }
        if self.tour_of(id).is_none() {
            self.end_restore_pause(id);
        }
        self.cancel_schedule(id, false);
        if self.showtimes[&id].lottery_due.is_some() {
            self.draw_positions(id, events);
        }
        self.freeze_deadlines(id);
        self.showtime_mut(id).queue.set_state(QueueState::Closed);
        events.push(id, Event::QueueClosed);
        if self.state.rules().keeps_waitlists && self.showtimes[&id].waitlist.len() > 0 {
            self.attributes.get_or_default(id).keeps_waitlist = true;
        }
        self.expire_waiting_entries(id, events);
        self.schedule_step(id);
    }

    /// Starts accepting buyers into the queue. The caller has already removed the deadline.
    pub(crate) fn start_prequeue(&mut self, id: ShowtimeId, events: &mut Events) {
        self.showtime_mut(id).queue.set_state(QueueState::Prequeue);
        events.push(id, Event::PrequeueStarted);
    }

    /// Lets buyers join a draw immediately if the sale has no `prequeue_at`. Otherwise the draw would be empty, because
    /// only buyers who join before the opening take part.
    pub(crate) fn start_prequeue_if_unscheduled(&mut self, id: ShowtimeId, events: &mut Events) {
        let showtime = &self.showtimes[&id];
        let has_no_time = showtime.sale().method == Method::Draw && showtime.sale().prequeue_at.is_none();
        let is_scheduled = showtime.queue.head.state == QueueState::Scheduled;
        if has_no_time && is_scheduled && self.state.rules().draws_join_at_once {
            self.start_prequeue(id, events);
        }
    }

    /// Opens the queue at its scheduled time. The caller has already removed the deadline.
    pub(crate) fn open_on_time(&mut self, id: ShowtimeId, events: &mut Events) {
        let showtime = &self.showtimes[&id];
        if showtime.queue.head.state == QueueState::Scheduled {
            let prequeue_at = showtime.sale().prequeue_at;
            self.deadlines.replace(prequeue_at, None, Due::Prequeue(id));
        }
        self.open_or_await_beacon(id, events);
    }

    /// Opens the queue. If its draw still needs the beacon, fixes the entrants instead, and the queue opens once the
    /// beacon is recorded.
    fn open_or_await_beacon(&mut self, id: ShowtimeId, events: &mut Events) {
        let showtime = self.showtime_mut(id);
        if !showtime.lacks_beacon() {
            self.apply_opening(id, events);
            return;
        }
        showtime.queue.await_beacon();
        self.record_entrants_closed(id);
        let showtime = &self.showtimes[&id];
        let entrants = showtime.queue.entrants();
        if showtime.queue.head.state == QueueState::Scheduled {
            self.start_prequeue(id, events);
        }
        if let Some(entrants) = entrants
            && self.state.rules().tells_entrants
        {
            events.push(id, Event::EntrantsFixed(entrants));
        }
    }

    /// Closes the sale at its scheduled time. The caller has already removed the deadline.
    pub(crate) fn close_on_time(&mut self, id: ShowtimeId, events: &mut Events) {
        let closes_at = self.showtimes[&id].sale().closes_at;
        self.deadlines.replace(None, closes_at, Due::Closing(id));
        self.apply_closing(id, events);
    }

    /// When the next step is due, computed from the state alone. A step admits buyers or, in a closed queue, ends
    /// waitlist entries.
    pub(crate) fn compute_step_due(
        showtime: &Showtime,
        free: u64,
        waitlist_until: Option<Timestamp>,
    ) -> Option<Timestamp> {
        if showtime.queue.head.state == QueueState::Closed {
            if showtime.waitlist.len() == 0 {
                return None;
            }
            return showtime.queue.after_last_step().max(waitlist_until);
        }
        match showtime.sale().method {
            Method::Draw | Method::Fifo => {
                let admission = showtime.queue.next_step(showtime.sale(), free);
                admission.into_iter().chain(showtime.next_placing_step()).min()
            }
            Method::Passthrough | Method::Reject => None,
        }
    }

    pub(crate) fn step_due_of(&self, showtime: &Showtime) -> Option<Timestamp> {
        Self::compute_step_due(showtime, self.call_limit(showtime), self.waitlist_kept_until(showtime.id))
    }

    /// Reschedules the next admission step and the lottery. Call this after any change that may affect them.
    pub(crate) fn schedule_step(&mut self, id: ShowtimeId) {
        let rules = self.state.rules();
        let step = self.step_due_of(&self.showtimes[&id]);
        let showtime = self.showtimes.get_mut(&id).expect("the caller found the showtime");
        let lots = showtime.compute_lottery_due(rules);
        let step_before = std::mem::replace(&mut showtime.step_due, step);
        let lots_before = std::mem::replace(&mut showtime.lottery_due, lots);
        self.deadlines.replace(step_before, step, Due::Admission(id));
        self.deadlines.replace(lots_before, lots, Due::Lottery(id));
        self.schedule_calling_round(id);
    }

    /// Reschedules the calling round, whose supply depends on its tour's dates and on the turns of earlier ballots.
    pub(crate) fn schedule_calling_round(&mut self, changed: ShowtimeId) {
        if let Some(round) = self.tour_of(changed).and_then(|tour| self.calling_round(tour))
            && round.id != changed
        {
            self.schedule_step(round.id);
        }
    }

    /// Runs an admission step if one is due.
    pub(crate) fn admit_if_due(&mut self, id: ShowtimeId, events: &mut Events) {
        if let Some(at) = self.showtimes[&id].step_due
            && at <= self.state.now
        {
            self.deadlines.remove(at, Due::Admission(id));
            self.admit(id, events);
        }
    }

    /// Calls the next buyers. If the queue is closed, expires the next batch of waitlist entries instead. The caller
    /// has already removed the deadline.
    pub(crate) fn admit(&mut self, id: ShowtimeId, events: &mut Events) {
        let now = self.state.now;
        let free = self.call_limit(&self.showtimes[&id]);
        let ballot_turn = self.ballot(id).map(|ballot| ballot.turn);
        let look_ups = self.look_ups_per_step();
        let showtime = self.showtime_mut(id);
        showtime.step_due = None;
        if showtime.queue.head.state == QueueState::Closed {
            self.expire_waiting_entries(id, events);
            self.schedule_step(id);
            return;
        }
        let mut sale = showtime.sale().clone();
        sale.admission.claim_ttl = ballot_turn.unwrap_or(sale.admission.claim_ttl);
        let is_admission_due = showtime.queue.next_step(&sale, free).is_some_and(|at| at <= now);
        if !is_admission_due && showtime.next_placing_step().is_some() {
            showtime.queue.placing_step(now, look_ups);
            self.schedule_step(id);
            return;
        }
        let Step { recalled: again, segment, claim_by } = showtime.queue.step(now, &sale, free, look_ups);
        let called = segment
            .map(|number| (number, showtime.queue.segment(number).expect("the entry was just inserted").clone()));
        if !again.is_empty() {
            again.iter().for_each(|&ticket| self.deadlines.insert(claim_by, Due::RecallClaim(id, ticket)));
            self.await_repeat_invitations(id, &again);
            events.push(id, Event::QueueRecalled { tickets: again, claim_by });
        }
        if let Some((number, Segment { from, to, .. })) = called {
            self.deadlines.insert(claim_by, Due::Claims(id, number));
            self.await_invitations(id, from, to);
            self.record_call_minute(id, from);
            events.push(id, Event::QueueAdmitted { from, to, claim_by });
        }
        self.schedule_step(id);
    }

    fn look_ups_per_step(&self) -> usize {
        let bounds = &self.state.bounds;
        if self.state.rules().shortens_placing_steps {
            bounds.look_ups_per_short_step
        } else {
            bounds.look_ups_per_step
        }
    }

    /// Removes the individual claim deadline of a ticket that was called again after a missed call.
    pub(crate) fn remove_recall_deadline(
        &mut self,
        id: ShowtimeId,
        ticket: TicketNumber,
        segment: Option<u64>,
        claim_by: Timestamp,
    ) {
        if segment.is_none() {
            self.remove_admission_deadline(id, claim_by, Due::RecallClaim(id, ticket));
        }
    }

    /// Expires the claim window of a buyer who was called again. The caller has already removed the deadline.
    pub(crate) fn expire_recall(&mut self, id: ShowtimeId, ticket: TicketNumber, events: &mut Events) {
        let place = self.showtime_mut(id).queue.mark_recall_missed(ticket);
        events.push(id, Event::ClaimsMissed { from: place, to: place, count: 1 });
        self.schedule_step(id);
    }

    /// Expires the claim window of one segment. The caller has already removed the deadline.
    pub(crate) fn expire_claims(&mut self, id: ShowtimeId, number: u64, events: &mut Events) {
        let showtime = self.showtime_mut(id);
        let segment = showtime.queue.segment(number).expect("a live segment has a deadline");
        let from = segment.from;
        let to = segment.to;
        let count = showtime.queue.end_segment(number);
        if count > 0 {
            events.push(id, Event::ClaimsMissed { from, to, count });
        }
        self.schedule_step(id);
    }

    /// Expires a session, or marks its ticket as done if the buyer made a purchase. The caller has already removed the
    /// deadline.
    pub(crate) fn expire_session(&mut self, id: ShowtimeId, ticket: TicketNumber, events: &mut Events) {
        if self.extend_session_for_hold(id, ticket, events) {
            return;
        }
        let showtime = self.showtime_mut(id);
        showtime.session_extensions.remove(ticket.0);
        let queue = &mut showtime.queue;
        let has_bought = queue.has_bought(ticket);
        if has_bought {
            queue.finish(ticket);
        } else {
            queue.expire_session(ticket);
        }
        self.schedule_step(id);
        events.push(id, if has_bought { Event::AdmissionDone { ticket } } else { Event::AdmissionExpired { ticket } });
    }

    /// Ends the admission of a buyer who has bought and has nothing left to pay.
    pub(crate) fn finish_admission(&mut self, id: ShowtimeId, ticket: TicketNumber, events: &mut Events) {
        let showtime = self.showtimes.get_mut(&id).expect("the caller found the showtime");
        let TicketStanding::Shopping { until } = showtime.queue.standing(ticket) else { return };
        showtime.queue.finish(ticket);
        showtime.session_extensions.remove(ticket.0);
        self.remove_admission_deadline(id, until, Due::Session(id, ticket));
        self.schedule_step(id);
        events.push(id, Event::AdmissionDone { ticket });
    }
}
