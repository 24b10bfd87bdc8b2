//! Model of showtime creation, sale settings, and opening and closing the queue.

use super::show::ModelTicket;
use super::validation::{bounds, check_text_len};
use super::{Model, ModelShowtime, ModelTicketState};
use crate::*;
use sha2::{Digest, Sha256};

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_sale(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::CreateShowtime(args) => self.create(args),
            ShardCommand::UpdateSale(args) => self.update_sale(args),
            ShardCommand::OpenQueue(args) => self.open_now(args.showtime),
            ShardCommand::PauseQueue(args) => {
                self.transition_queue(args.showtime, QueueState::Open, QueueState::Paused, Event::QueuePaused)
            }
            ShardCommand::ResumeQueue(args) => {
                self.transition_queue(args.showtime, QueueState::Paused, QueueState::Open, Event::QueueResumed)
            }
            ShardCommand::CloseQueue(args) => {
                if self.show(args.showtime)?.state != QueueState::Closed {
                    self.close(args.showtime);
                }
                Ok(Outcome::Done)
            }
            ShardCommand::CloseUnused(CloseUnused { showtime: id }) => {
                let show = self.show(*id)?;
                let is_held = self.holds.values().any(|hold| hold.showtime == *id);
                let is_ordered = self.orders.iter().any(|order| order.showtime == *id);
                if !show.tickets.is_empty()
                    || self.has_waiting_entries(*id)
                    || is_held
                    || is_ordered
                    || self.tour_of(*id).is_some()
                {
                    return Err(Refusal::InUse);
                }
                if matches!(show.state, QueueState::Paused | QueueState::Closed) {
                    return Err(show.wrong_state());
                }
                self.close(*id);
                Ok(Outcome::Done)
            }
            ShardCommand::SetQueueMessage(args) => self.set_message(args),
            ShardCommand::RecordBeacon(args) => {
                self.record_beacon(&RecordBeacon { showtime: self.queue_of(args.showtime), ..args.clone() })
            }
            ShardCommand::KeepAccessible(args) => {
                if args.hours.is_some_and(|hours| hours > 8_760) {
                    let reason = format!("{} is not between 0 and 8760", args.hours.unwrap());
                    return Err(bounds("accessibleOpensHours", reason));
                }
                self.show(args.showtime)?;
                self.show_mut(args.showtime).accessible_hours = args.hours;
                self.update_accessible_release(args.showtime);
                Ok(Outcome::Done)
            }
            ShardCommand::AwaitOpening(args) => self.await_opening(args.showtime),
            ShardCommand::CountAddresses(args) => {
                self.show(args.showtime)?;
                self.show_mut(args.showtime).counts_addresses = args.counts;
                Ok(Outcome::Done)
            }
            _ => return Ok(None),
        };
        result.map(Some)
    }

    pub(super) fn create(&mut self, args: &CreateShowtime) -> Result<Outcome, Refusal> {
        let performances = self.shows.keys().filter(|id| !id.is_round() && !self.runs.contains_key(id)).count();
        self.create_beside(performances, args)
    }

    /// Creates a showtime of a kind of which there are `alike` already.
    pub(super) fn create_beside(&mut self, alike: usize, args: &CreateShowtime) -> Result<Outcome, Refusal> {
        let id = args.showtime;
        if id.group() != self.group {
            return Err(bounds("showtimeId", format!("it belongs to {}", id.group())));
        }
        let commitment = Sha256::digest(args.draw_secret).into();
        if self.shows.get(&id).is_some_and(|show| show.created == *args) {
            return Ok(Outcome::ShowtimeCreated { showtime: id, commitment });
        }
        args.seat_map.check_with_rules(Rules::at(self.level)).map_err(|error| bounds("plan", error.to_string()))?;
        let prices = args.prices.len();
        let categories = args.seat_map.categories.len();
        if prices != categories {
            return Err(bounds("prices", format!("{prices} prices for {categories} categories")));
        }
        args.sale.validate()?;
        if self.shows.contains_key(&id) || self.purges.contains_key(&id) {
            return Err(Refusal::AlreadyExists);
        }
        if id.is_round() || id.tour() != self.tour_of(id) {
            return Err(bounds("showtimeId", "it is not the id of a date of a tour"));
        }
        let counted = if self.level >= 7 { alike } else { self.shows.len() };
        if counted >= self.bounds.group_showtimes_max {
            return Err(Refusal::AtCapacity { what: "showtimes".into() });
        }
        Ok(self.insert_show(args))
    }

    pub(super) fn insert_show(&mut self, args: &CreateShowtime) -> Outcome {
        let id = args.showtime;
        let commitment = Sha256::digest(args.draw_secret).into();
        self.shows.insert(id, ModelShowtime::new(args));
        self.show_mut(id).settings.created_at_level = if self.level >= 6 { self.level } else { 1 };
        if self.queue_of(id) != id {
            self.show_mut(id).sale = args.sale.with_queue_of(&Sale::default());
        }
        self.emit_for(id, Event::ShowtimeCreated { organisation: args.organisation, commitment });
        let seats = args.seat_map.seats().zip(0..).filter(|(seat, _)| seat.flags & SEAT_BLOCKED != 0);
        let seats: Vec<SeatId> = seats.map(|(_, id)| SeatId(id)).collect();
        if !seats.is_empty() {
            let reason = "kept back by the plan of the house".to_owned();
            self.block(&BlockSeats { showtime: id, seats, reason, channel: None }, true).unwrap();
        }
        self.start_prequeue_now(id);
        Outcome::ShowtimeCreated { showtime: id, commitment }
    }

    pub(super) fn update_sale(&mut self, args: &UpdateSale) -> Result<Outcome, Refusal> {
        args.patch.validate()?;
        let id = args.showtime;
        let mut patch = args.patch.clone();
        if self.queue_of(id) == id {
            self.update_own_sale(args)?;
        } else {
            let mut after = self.clone();
            after.update_own_sale(&UpdateSale { showtime: self.queue_of(id), patch: patch.take_queue_part() })?;
            after.update_own_sale(&UpdateSale { showtime: id, patch })?;
            *self = after;
        }
        Ok(Outcome::SaleUpdated { sale: Box::new(self.sale_of(id)) })
    }

    fn update_own_sale(&mut self, args: &UpdateSale) -> Result<(), Refusal> {
        let now = self.now;
        let show = self.show(args.showtime)?;
        let old = &show.sale;
        let new = args.patch.apply(&show.sale);
        if args.showtime.is_round() {
            new.validate_for_round()?
        } else {
            new.validate()?
        }
        if self.ballots.contains_key(&args.showtime) {
            crate::protocol::tours::check_ballot_method(&new)?;
        }
        let is_begun = !show.is_before_opening() || !show.tickets.is_empty();
        let is_promised = !show.tickets.is_empty() && old.method == Method::Draw && old.beacon.is_some();
        for (field, changes, is_late) in [
            ("method", old.method != new.method, is_begun || show.awaits_beacon),
            ("beacon", old.beacon != new.beacon, is_begun || show.awaits_beacon || show.beacon.is_some()),
            ("prequeueAt", old.prequeue_at != new.prequeue_at, show.state != QueueState::Scheduled),
            ("opensAt", old.opens_at != new.opens_at, !show.is_before_opening() || show.awaits_beacon || is_promised),
            ("closesAt", old.closes_at != new.closes_at, show.state == QueueState::Closed),
        ] {
            if changes && is_late {
                return Err(bounds(field, "it is too late to change it"));
            }
        }
        if let Some(tour) = self.tour_of(args.showtime)
            && old.opens_at != new.opens_at
        {
            self.check_opening(tour, new.opens_at)?;
        }
        if *old != new {
            let has_moved = old.opens_at != new.opens_at;
            let show = self.show_mut(args.showtime);
            show.accrue_credit(now);
            if show.sale.admission.rate_per_minute != new.admission.rate_per_minute {
                show.restart_measurement(now);
            }
            if show.sale.opens_at != new.opens_at {
                show.announced.extend(show.sale.opens_at);
                show.announced_at = now;
            }
            show.sale = new.clone();
            show.clamp_credit();
            self.emit_for(args.showtime, Event::SaleUpdated);
            self.start_prequeue_now(args.showtime);
            if has_moved {
                self.inform_entrants(args.showtime, BallotNews::DrawMoved(new.opens_at));
            }
            if args.showtime.is_round() {
                self.update_ballot_ends(Some(args.showtime));
            }
        }
        Ok(())
    }

    pub(super) fn set_message(&mut self, args: &SetQueueMessage) -> Result<Outcome, Refusal> {
        check_text_len("text", args.text.as_deref().unwrap_or_default(), 0, 500)?;
        self.show(args.showtime)?;
        if self.message_of(args.showtime) != args.text {
            let queue = self.queue_of(args.showtime);
            match self.tour_of(queue) {
                Some(tour) if !self.is_level_7_ballot(queue) => {
                    self.tours.get_mut(&tour).unwrap().message = args.text.clone();
                }
                _ => self.show_mut(queue).message = args.text.clone(),
            }
            self.emit_for(self.queue_of(args.showtime), Event::QueueMessageSet { text: args.text.clone() });
        }
        Ok(Outcome::Done)
    }

    pub(super) fn record_beacon(&mut self, args: &RecordBeacon) -> Result<Outcome, Refusal> {
        let len = args.randomness.len();
        if len == 0 || len > 256 {
            return Err(bounds("randomness", format!("{len} bytes are not between 1 and 256")));
        }
        let show = self.show(args.showtime)?;
        let Some(plan) = &show.sale.beacon else { return Err(bounds("beacon", "the sale plans none")) };
        if plan.round != args.round {
            return Err(bounds("round", format!("round {} is planned", plan.round)));
        }
        match &show.beacon {
            Some(known) if *known == args.randomness => return Ok(Outcome::Done),
            Some(_) => return Err(Refusal::AlreadyExists),
            // If the randomness were known while buyers can still join, somebody could choose the order.
            None if !show.is_before_opening() || !show.awaits_beacon => return Err(show.wrong_state()),
            None => {}
        }
        self.show_mut(args.showtime).beacon = Some(args.randomness.clone());
        self.open(args.showtime);
        Ok(Outcome::Done)
    }

    pub(super) fn start_prequeue(&mut self, id: ShowtimeId) {
        self.show_mut(id).state = QueueState::Prequeue;
        self.emit_for(id, Event::PrequeueStarted);
    }

    /// Starts the prequeue immediately for a draw that has no prequeue time.
    fn start_prequeue_now(&mut self, id: ShowtimeId) {
        let show = &self.shows[&id];
        let is_it = show.sale.method == Method::Draw && show.sale.prequeue_at.is_none();
        if is_it && show.state == QueueState::Scheduled {
            self.start_prequeue(id);
        }
    }

    /// Opens a closed queue again.
    fn reopen(&mut self, id: ShowtimeId) {
        let now = self.now;
        let show = self.show_mut(id);
        if show.ended_at > Timestamp(0) {
            show.stepped_at = show.stepped_at.max(Some(show.ended_at));
        }
        if show.sale.closes_at.is_some_and(|at| at <= now) {
            show.sale.closes_at = show.notifications.start.as_ref().map(|it| it.starts_at).filter(|at| *at > now);
            self.emit_for(id, Event::SaleUpdated);
        }
        let show = self.show_mut(id);
        let waits = std::mem::take(&mut show.closed_before_opening) && show.sale.opens_at.is_some_and(|at| at > now);
        if let Some(since) = show.deadlines_paused_at.take() {
            self.extend_deadlines(Some(id), since);
        }
        let show = self.show_mut(id);
        if show.sale.method != Method::Draw || show.bundle.is_some() {
            if waits {
                self.wait_for_opening(id);
                return;
            }
            show.queue_order.extend(show.queue_order.len() as u64 + 1..=show.tickets.len() as u64);
            show.state = QueueState::Open;
            show.restart_measurement(now);
            self.emit_for(id, Event::QueueOpened);
            return;
        }
        let entrants = if show.awaits_beacon { show.entrants as usize } else { show.tickets.len() };
        let tickets = show.tickets[..entrants].iter().zip(1..);
        show.unplaced
            .extend(tickets.filter(|(ticket, _)| ticket.at == ModelTicketState::Left).map(|(_, number)| number));
        show.state = QueueState::Scheduled;
        match self.shows[&id].awaits_beacon {
            true => self.start_prequeue(id),
            false => self.wait_for_opening(id),
        }
    }

    /// Returns the queue to the prequeue state, or to the scheduled state if the prequeue is not due yet.
    fn wait_for_opening(&mut self, id: ShowtimeId) {
        let now = self.now;
        let show = self.show_mut(id);
        let joins_now = show.sale.prequeue_at.map_or(show.sale.method == Method::Draw, |at| at <= now);
        show.state = QueueState::Scheduled;
        if joins_now { self.start_prequeue(id) } else { self.emit_for(id, Event::QueueScheduled) }
    }

    /// Opens the queue at its scheduled time.
    pub(super) fn open_on_time(&mut self, id: ShowtimeId) {
        let closed_at = self.closing_time(id);
        let show = self.show_mut(id);
        if !show.lacks_beacon() {
            self.open(id);
            return;
        }
        show.awaits_beacon = true;
        show.closed_at = show.closed_at.or(closed_at);
        show.entrants = show.tickets.len() as u64;
        if show.state == QueueState::Scheduled {
            self.start_prequeue(id);
        }
        if let Some(entrants) = self.shows[&id].final_entrants() {
            self.emit_for(id, Event::EntrantsFixed(entrants));
        }
    }

    pub(super) fn open_now(&mut self, id: ShowtimeId) -> Result<Outcome, Refusal> {
        self.require_not_cancelled(id)?;
        let id = if self.show(id)?.state == QueueState::Closed { id } else { self.queue_of(id) };
        self.require_not_cancelled(id)?;
        let show = self.show(id)?;
        if show.is_before_opening() {
            if show.awaits_beacon {
                return Err(Refusal::BeaconMissing);
            }
            let is_kept = show.sale.method == Method::Draw;
            if let Some(opens_at) = show.sale.opens_at.filter(|at| is_kept && *at > self.now) {
                return Err(Refusal::DrawAnnounced { opens_at });
            }
            self.open_on_time(id);
        } else if show.state == QueueState::Closed && !self.jobs.replaced.contains(&id) && !self.is_past_round(id) {
            self.reopen(id);
        } else if show.state != QueueState::Open {
            return Err(show.wrong_state());
        }
        Ok(Outcome::Done)
    }

    pub(super) fn await_opening(&mut self, id: ShowtimeId) -> Result<Outcome, Refusal> {
        let show = self.show(id)?;
        let now = self.now;
        if self.tour_of(id).is_some() {
            return Err(self.shows[&self.queue_of(id)].wrong_state());
        }
        if show.is_before_opening() && !show.awaits_beacon {
            return Ok(Outcome::Done);
        }
        let is_open = matches!(show.state, QueueState::Open | QueueState::Paused);
        if !is_open || show.sale.method == Method::Draw || show.sale.opens_at.is_some_and(|at| at <= now) {
            return Err(show.wrong_state());
        }
        self.revoke_calls(id);
        let show = self.show_mut(id);
        show.state = QueueState::Prequeue;
        if show.bundle.is_none() {
            show.entrants = 0;
        }
        show.counted_calls.get_or_insert((now, Vec::new()));
        self.wait_for_opening(id);
        Ok(Outcome::Done)
    }

    /// Revokes calls and sessions, and releases unpaid seats.
    fn revoke_calls(&mut self, id: ShowtimeId) {
        let now = self.now;
        for hold in self.holds.keys().copied().collect::<Vec<_>>() {
            let found = &self.holds[&hold];
            if found.showtime != id || found.ticket.is_none() {
                continue;
            }
            match (found.order, found.user) {
                (None, _) => self.release_hold(hold),
                (Some(order), _) if self.pending_payments.contains_key(&order) => {}
                (Some(order), user) => drop(self.cancel(&CancelOrder { order, user }).unwrap()),
            }
        }
        let paying: Vec<TicketNumber> =
            self.holds.values().filter(|hold| hold.showtime == id).filter_map(|hold| hold.ticket).collect();
        let show = self.show_mut(id);
        let nobody_waits =
            show.count_in_state(ModelTicketState::InLine) + show.count_in_state(ModelTicketState::Requeued) == 0;
        let mut tickets = Vec::new();
        for (ticket, number) in show.tickets.iter_mut().zip((1..).map(TicketNumber)) {
            let was_claimed = matches!(ticket.at, ModelTicketState::Shopping(_));
            if ticket.is_admitted() && !(was_claimed && paying.contains(&number)) {
                ticket.set_state(ModelTicketState::Requeued);
                ticket.extended = 0;
                show.claimed -= u64::from(was_claimed);
                show.missed += 1;
                tickets.push(number);
            }
        }
        show.calls.clear();
        show.repeat_calls.clear();
        if !tickets.is_empty() {
            if nobody_waits {
                show.restart_measurement(now);
            }
            self.emit_for(id, Event::CallsUndone { tickets });
        }
    }

    /// Assigns the queue positions and calls the first burst.
    fn open(&mut self, id: ShowtimeId) {
        let now = self.now;
        self.supersede_calling_round(id);
        self.restart_signal_retention(id);
        let has_lots = self.shows[&id].early_draw_at().is_some();
        if self.shows[&id].sale.method == Method::Draw || has_lots {
            self.draw_positions(id);
        }
        let show = self.show_mut(id);
        show.state = QueueState::Open;
        match show.bundle {
            Some(_) => show.queue_order.extend(show.queue_order.len() as u64 + 1..=show.tickets.len() as u64),
            None => {
                show.entrants = show.tickets.len() as u64;
                show.queue_order = (1..=show.entrants).collect();
            }
        }
        show.full_burst(now);
        show.restart_measurement(now);
        show.counted_calls = Some((now, Vec::new()));
        self.emit_for(id, Event::QueueOpened);
    }

    /// The effective closing time of an entrant list that closes now: its planned time, if nothing has happened since.
    fn closing_time(&self, id: ShowtimeId) -> Option<Timestamp> {
        let sale = &self.shows[&id].sale;
        let now = self.now;
        let mut planned: Vec<Timestamp> = sale.opens_at.into_iter().collect();
        if sale.method == Method::Fifo {
            planned.extend(sale.prequeue_at.map(|at| at + Millis(60_000)));
        }
        let planned = planned.into_iter().filter(|at| *at <= now).min();
        let last = self.records.iter().rfind(|record| record.showtime == Some(id)).unwrap().at;
        Some(planned.map_or(now, |at| at.max(last)))
    }

    /// Draws the entrants' queue positions.
    pub(super) fn draw_positions(&mut self, id: ShowtimeId) {
        let closed_at = self.closing_time(id);
        let show = self.show_mut(id);
        if !show.awaits_beacon {
            show.entrants = show.tickets.len() as u64;
        }
        show.awaits_beacon = false;
        show.closed_at = show.closed_at.or(closed_at);
        let bundle = show.draw();
        let shuffle = draw::Shuffle::new(bundle.seed, bundle.entrants);
        show.queue_order = (1..=show.tickets.len() as u64).collect();
        show.queue_order[..bundle.entrants as usize].sort_by_key(|number| shuffle.position_of(number - 1));
        show.bundle = Some(bundle.clone());
        self.emit_for(id, Event::DrawPublished(Box::new(bundle)));
    }

    pub(super) fn close(&mut self, id: ShowtimeId) {
        if self.ballots.contains_key(&id) {
            return self.supersede(id);
        }
        if self.shows[&id].early_draw_at().is_some() {
            self.draw_positions(id);
        }
        let now = self.now;
        let show = self.show_mut(id);
        show.closed_before_opening = show.is_before_opening();
        let has_calls = show.tickets.iter().any(ModelTicket::is_admitted);
        show.deadlines_paused_at = (has_calls).then_some(now);
        show.state = QueueState::Closed;
        self.emit_for(id, Event::QueueClosed);
        if self.has_waiting_entries(id) {
            self.jobs.kept_waitlists.insert(id);
        }
        if self.waitlist_end(id) <= now {
            self.end_waiting(id);
        }
    }

    /// When the entries of a closed sale begin to expire.
    pub(super) fn waitlist_end(&self, id: ShowtimeId) -> Timestamp {
        let show = &self.shows[&id];
        let is_kept =
            self.jobs.kept_waitlists.contains(&id) && !self.jobs.replaced.contains(&id) && show.cancellation.is_none();
        match &show.notifications.start {
            Some(start) if is_kept => start.starts_at,
            _ => Timestamp(0),
        }
    }

    pub(super) fn transition_queue(
        &mut self,
        id: ShowtimeId,
        from: QueueState,
        to: QueueState,
        event: Event,
    ) -> Result<Outcome, Refusal> {
        self.show(id)?;
        let id = self.tour_of(id).map_or(id, |tour| self.current_round(tour));
        let show = self.show(id)?;
        if show.state == from {
            let now = self.now;
            let show = self.show_mut(id);
            show.state = to;
            if to == QueueState::Open {
                show.restart_measurement(now);
            }
            self.emit_for(id, event);
        } else if show.state != to {
            return Err(show.wrong_state());
        }
        Ok(Outcome::Done)
    }
}

impl ModelShowtime {
    /// The Merkle leaf of the entrant at this zero-based index.
    pub(super) fn leaf(&self, index: u64) -> [u8; 32] {
        let subject = merkle::subject_hash(self.tickets[index as usize].user);
        merkle::leaf_hash(&merkle::leaf_data(TicketNumber(index + 1), &subject))
    }

    /// The Merkle root of `count` leaves, as defined in RFC 6962.
    fn root(&self, from: u64, count: u64) -> [u8; 32] {
        match count {
            0 => merkle::empty_root(),
            1 => self.leaf(from),
            _ => {
                let half = count.next_power_of_two() / 2;
                merkle::node_hash(&self.root(from, half), &self.root(from + half, count - half))
            }
        }
    }

    /// The entrants of the draw, once the list is final.
    pub(crate) fn final_entrants(&self) -> Option<Entrants> {
        let count = self.entrants;
        (self.awaits_beacon || self.bundle.is_some()).then(|| Entrants { count, merkle_root: self.root(0, count) })
    }

    fn draw(&self) -> DrawBundle {
        let secret = self.created.draw_secret;
        let beacon = self.beacon.clone();
        let merkle_root = self.root(0, self.entrants);
        let seed = [&secret[..], &merkle_root[..], beacon.as_deref().unwrap_or_default()].concat();
        DrawBundle {
            entrants: self.entrants,
            commitment: Sha256::digest(secret).into(),
            secret,
            merkle_root,
            beacon,
            seed: Sha256::digest(seed).into(),
            rounds: 90,
        }
    }
}
