//! `HoldSeats` and `HoldWithLatestTicket`: hold seats for a buyer, all or nothing.

use super::count;
use crate::group_state::Events;
use crate::protocol::validation::check_text;
use crate::shard::Shard;
use crate::shard::queue::TicketStanding;
use crate::shard::queue_commands::leave_queue::standing_of;
use crate::shard::showtime::Showtime;
use crate::shard::supply::Claimant;
use crate::{
    BestSeats, HoldSeats, HoldWithLatestTicket, Method, Outcome, Places, QueueState, Refusal, Rules,
    SEATS_PER_HOLD_MAX, SeatChoice, SeatId, SeatList, ShowtimeId, TicketId, UserId,
};

impl Shard {
    pub(crate) fn hold_seats(&mut self, args: &HoldSeats, events: &mut Events) -> Result<Outcome, Refusal> {
        self.refresh_best_seat_cache(args);

        // Validate first, so that a refused command changes nothing.
        let channel = args.channel.as_deref();
        check_choice(&args.choice)?;
        check_text("channel", channel.unwrap_or_default(), 0, 100)?;
        let showtime = self.showtime(args.showtime)?;
        let sale = showtime.sale();
        let queue = self.queue_of_ticket(args.showtime, args.user, args.ticket);
        let ticket = args.ticket.map(|number| TicketId { queue, number });
        let turn = self.live_turn(showtime, ticket, args.user)?;
        let wanted = showtime.named_places(&args.choice)?;
        self.require_not_barred(args.showtime, args.user)?;
        self.check_may_hold(args.showtime, turn, channel)?;
        // A buyer with a queue ticket has already passed the gate. A buyer with a channel code is exempt.
        if sale.method == Method::Passthrough && channel.is_none() {
            self.check_gate(queue, args.user)?;
        }
        let wanted_count = match &args.choice {
            SeatChoice::Best(best) => best.quantity,
            SeatChoice::Named(_) | SeatChoice::Area { .. } => count(&wanted),
        };
        self.check_seat_limits(showtime, args.user, wanted_count)?;
        showtime.check_available(&wanted, channel)?;
        let places = match &args.choice {
            SeatChoice::Best(best) => {
                let seats = showtime.best_free_seats(best, channel, &[], self.state.rules())?;
                Places { seats: seats.into(), areas: Vec::new() }
            }
            SeatChoice::Named(_) | SeatChoice::Area { .. } => wanted,
        };
        if sale.prevent_orphans && matches!(args.choice, SeatChoice::Named(_)) {
            let alone = showtime.orphaned_by(&places.seats, channel, &[]);
            if !alone.is_empty() && showtime.can_avoid_orphans(wanted_count, channel, &[]) {
                return Err(Refusal::LeavesOrphan { seats: alone });
            }
        }
        self.check_supply(showtime, Claimant::in_turn(turn), &places, &Places::default())?;
        self.require_not_withheld(args.showtime, &places)?;

        // Mutate and emit events.
        let ttl = sale.hold_ttl;
        let id = self.create_hold(args.showtime, args.user, turn, places, ttl, events);
        if args.channel.is_some() {
            self.holds.get_mut(id.counter()).expect("the entry was just inserted").channel.clone_from(&args.channel);
        }
        let hold = Box::new(self.live_hold(id).expect("the entry was just inserted").view(id));
        Ok(Outcome::Held { hold })
    }

    pub(crate) fn hold_with_latest_ticket(
        &mut self,
        args: &HoldWithLatestTicket,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let queue = self.showtime(self.queue_of_user(args.showtime, args.user).showtime());
        let ticket = queue.ok().and_then(|showtime| showtime.queue.ticket_of(args.user));
        self.hold_seats(&args.clone().with_ticket(ticket), events)
    }

    /// Enforces the sale's limits per hold and per buyer.
    fn check_seat_limits(&self, showtime: &Showtime, user: UserId, wanted_count: u32) -> Result<(), Refusal> {
        let sale = showtime.sale();
        if wanted_count > sale.seats_per_hold_max {
            return Err(Refusal::TooManySeats { max: sale.seats_per_hold_max });
        }
        self.check_buyer_limit(showtime, user, wanted_count, 0)
    }

    /// Refreshes the best-seat cache before a search. This only affects speed: no reply, event or row depends on it.
    fn refresh_best_seat_cache(&mut self, args: &HoldSeats) {
        if let SeatChoice::Best(best) = &args.choice
            && !best.accessible
            && !best.companion
            && self.showtimes.contains_key(&args.showtime)
        {
            let rules = self.state.rules();
            self.showtime_mut(args.showtime).cache_best_runs(best.quantity, rules);
        }
    }

    /// The ticket, if its buyer is choosing seats. Refuses another buyer's ticket.
    pub(crate) fn live_turn(
        &self,
        showtime: &Showtime,
        ticket: Option<TicketId>,
        user: UserId,
    ) -> Result<Option<TicketId>, Refusal> {
        let (Method::Draw | Method::Fifo, Some(ticket)) = (showtime.sale().method, ticket) else { return Ok(None) };
        match standing_of(self.queue(ticket.queue), ticket.number, user) {
            Ok(standing) => Ok(matches!(standing, TicketStanding::Shopping { .. }).then_some(ticket)),
            // The number may be that of an old ticket in another round.
            Err(_) if ticket.queue.showtime() != showtime.id => Ok(None),
            Err(refusal) => Err(refusal),
        }
    }

    /// Refuses a buyer who may not hold seats now. `turn` is their [live turn](Self::live_turn).
    pub(crate) fn check_may_hold(
        &self,
        id: ShowtimeId,
        turn: Option<TicketId>,
        channel: Option<&str>,
    ) -> Result<(), Refusal> {
        let showtime = self.showtime(id)?;
        let has_queue = match showtime.sale().method {
            Method::Reject => return Err(Refusal::SaleRejects),
            _ if showtime.temporary.as_ref().is_some() && !id.is_rehearsal() => return Err(Refusal::SaleRejects),
            _ if self.tour_of_round(id).is_some() => return Err(Refusal::SaleRejects),
            Method::Passthrough => false,
            Method::Draw | Method::Fifo => true,
        };
        let queue = self.queue(turn.map_or_else(|| self.queue_of(id), |ticket| ticket.queue));
        if queue.id != id && showtime.queue.head.state != QueueState::Open {
            return Err(self.wrong_queue_state(id));
        }
        match queue.queue.head.state {
            QueueState::Open => {}
            _ if self.is_paused_by_restore(id) => return Err(self.wrong_queue_state(self.queue_of(id).showtime())),
            QueueState::Paused if has_queue => {}
            // The buyer was admitted before the early opening was reverted.
            QueueState::Prequeue if turn.is_some() => {}
            QueueState::Closed if turn.is_some() && queue.is_superseded() => {}
            _ => return Err(self.wrong_queue_state(queue.id)),
        }
        let is_passing = channel.is_some()
            && showtime.channel_codes_bypass_queue(&self.supply(showtime))
            && queue.queue.head.state == QueueState::Open;
        if has_queue && turn.is_none() && !is_passing { Err(Refusal::NotAdmitted) } else { Ok(()) }
    }
}

impl Showtime {
    /// Refuses unless every wanted seat and standing place is free for this channel.
    fn check_available(&self, wanted: &Places, channel: Option<&str>) -> Result<(), Refusal> {
        let unavailable = self.unavailable_seats(&wanted.seats, channel);
        if !unavailable.is_empty() {
            return Err(Refusal::SeatsUnavailable { seats: unavailable });
        }
        for &(area, quantity) in &wanted.areas {
            let available = self.free_places(area);
            if available < quantity {
                return Err(Refusal::AreaFull { available });
            }
        }
        Ok(())
    }

    /// Whether buyers with a channel code may hold seats without a queue ticket. This applies only when no other seats
    /// are open: no waiting buyer loses out, and the queue would never call the code holders.
    pub(crate) fn channel_codes_bypass_queue(&self, supply: &crate::Supply) -> bool {
        self.queue.allows_channel_bypass() && supply.open == 0
    }

    /// The places that a choice names. Empty for a best-seat search, which runs only after the buyer is validated.
    pub(crate) fn named_places(&self, choice: &SeatChoice) -> Result<Places, Refusal> {
        match choice {
            SeatChoice::Named(seats) => {
                if let Some(&seat) = seats.iter().find(|&&seat| !self.seats.contains(seat)) {
                    return Err(Refusal::NoSuchSeat(seat));
                }
                let mut seats = SeatList::from(&seats[..]);
                seats.sort_unstable();
                seats.dedup();
                Ok(Places { seats, areas: Vec::new() })
            }
            &SeatChoice::Area { area, quantity } => {
                if usize::from(area.0) >= self.areas.len() {
                    return Err(Refusal::NoSuchArea(area));
                }
                Ok(Places { seats: SeatList::new(), areas: vec![(area, quantity)] })
            }
            SeatChoice::Best(best) => {
                self.resolve_best_filters(best)?;
                Ok(Places::default())
            }
        }
    }

    /// The best seats for a request, excluding seats reserved for the waitlist. Seats in `given_back` count as free.
    pub(crate) fn best_free_seats(
        &self,
        best: &BestSeats,
        channel: Option<&str>,
        given_back: &[SeatId],
        rules: Rules,
    ) -> Result<Vec<SeatId>, Refusal> {
        let seats = self.best_seats(best, channel, given_back, rules)?;
        // Other seats may match, but they cannot be identified until the waitlist has made its next offers, a moment
        // later.
        let promised = self.waitlist_reserved_categories();
        if seats.iter().any(|&seat| self.is_reserved_for_waitlist(&promised, seat)) {
            Err(Refusal::NoSeatsFit)
        } else {
            Ok(seats)
        }
    }
}

/// Validates a seat choice against the limits that apply to every sale.
pub(crate) fn check_choice(choice: &SeatChoice) -> Result<(), Refusal> {
    let (field, wanted) = match choice {
        SeatChoice::Named(seats) => ("seats", seats.len() as u64),
        SeatChoice::Best(best) => ("best.quantity", u64::from(best.quantity)),
        SeatChoice::Area { quantity, .. } => ("quantity", u64::from(*quantity)),
    };
    if !(1..=u64::from(SEATS_PER_HOLD_MAX)).contains(&wanted) {
        return Err(Refusal::out_of_bounds(field, format!("{wanted} is not between 1 and {SEATS_PER_HOLD_MAX}")));
    }
    if let SeatChoice::Best(best) = choice {
        if best.companion && best.quantity < 2 {
            return Err(Refusal::out_of_bounds("best.quantity", "a wheelchair space and its companion seat are two"));
        }
        check_text("best.category", best.category.as_deref().unwrap_or_default(), 0, 400)?;
        check_text("best.section", best.section.as_deref().unwrap_or_default(), 0, 400)?;
    }
    Ok(())
}
