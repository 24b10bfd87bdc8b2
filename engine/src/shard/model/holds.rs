//! Model of seat ownership, holds and blocks.

use super::layout::{AccessibleNeed, BestRequest};
use super::show::{ModelBlock, ModelShowtime, ModelTicketState};
use super::supply::Claimant;
use super::validation::{bounds, check_len, check_text_len};
use super::{Model, count_places};
use crate::*;
use std::collections::BTreeSet;

#[derive(Debug, Clone)]
pub(crate) struct ModelHold {
    pub(crate) showtime: ShowtimeId,
    pub(crate) user: UserId,
    pub(crate) ticket: Option<TicketNumber>,
    pub(crate) places: Places,
    /// The sales channel of the hold.
    pub(super) channel: Option<String>,
    pub(super) held_at: Timestamp,
    pub(super) expires_at: Timestamp,
    pub(crate) order: Option<OrderId>,
}

/// The seats as a sorted list without duplicates.
fn distinct(seats: &[SeatId]) -> Result<Vec<SeatId>, Refusal> {
    if seats.is_empty() {
        return Err(bounds("seats", "0 is not between 1 and 10000"));
    }
    let mut seats = seats.to_vec();
    seats.sort();
    seats.dedup();
    Ok(seats)
}

/// Refuses a selection that exceeds the limits common to all sales.
fn check_choice(part: &str, choice: &SeatChoice) -> Result<(), Refusal> {
    let (field, wanted) = match choice {
        SeatChoice::Named(seats) => ("seats", seats.len() as u32),
        SeatChoice::Best(best) => ("best.quantity", best.quantity),
        SeatChoice::Area { quantity, .. } => ("quantity", *quantity),
    };
    let field = format!("{part}{field}");
    if wanted == 0 || wanted > 100 {
        return Err(bounds(&field, format!("{wanted} is not between 1 and 100")));
    }
    if matches!(choice, SeatChoice::Best(best) if best.companion && best.quantity < 2) {
        return Err(bounds(&field, "a wheelchair space and its companion seat are two"));
    }
    Ok(())
}

/// Validates the parts of a change that do not depend on the hold.
pub(super) fn check_change(add: &Option<SeatChoice>, remove: &Option<SeatChoice>) -> Result<(), Refusal> {
    for (part, choice) in [("add.", add), ("remove.", remove)] {
        if let Some(choice) = choice {
            check_choice(part, choice)?;
        }
    }
    let is_twice = match (add, remove) {
        (None, None) => return Err(bounds("add", "nothing is to be added, and nothing removed")),
        (_, Some(SeatChoice::Best(_))) => {
            return Err(bounds("remove.best", "say which seats are to be given back"));
        }
        (Some(SeatChoice::Named(one)), Some(SeatChoice::Named(other))) => one.iter().any(|seat| other.contains(seat)),
        (Some(SeatChoice::Area { area: one, .. }), Some(SeatChoice::Area { area: other, .. })) => one == other,
        _ => false,
    };
    if is_twice {
        return Err(bounds("remove", "the same is to be added"));
    }
    Ok(())
}

/// The places of a hold that a change removes.
pub(super) fn removed_places(before: &Places, remove: &Option<SeatChoice>) -> Result<Places, Refusal> {
    let mut back = Places::default();
    match remove {
        Some(SeatChoice::Named(seats)) => {
            back.seats = distinct(seats)?.into();
            if let Some(seat) = back.seats.iter().find(|seat| !before.seats.contains(seat)) {
                return Err(Refusal::NoSuchSeat(*seat));
            }
        }
        Some(SeatChoice::Area { area, quantity }) => {
            let held = before.areas.iter().find(|held| held.0 == *area).ok_or(Refusal::NoSuchArea(*area))?.1;
            if held < *quantity {
                return Err(bounds("remove.quantity", format!("the hold has {held}")));
            }
            back.areas = vec![(*area, *quantity)];
        }
        _ => {}
    }
    Ok(back)
}

/// The explicitly selected places. Empty for a best-available request.
pub(super) fn selected_places(show: &ModelShowtime, choice: &SeatChoice) -> Result<Places, Refusal> {
    let mut places = Places::default();
    match choice {
        SeatChoice::Named(seats) => {
            if let Some(seat) = seats.iter().find(|seat| seat.0 as usize >= show.layout.seat_attributes.len()) {
                return Err(Refusal::NoSuchSeat(*seat));
            }
            places.seats = distinct(seats)?.into();
        }
        SeatChoice::Area { area, quantity } => {
            if usize::from(area.0) >= show.seat_map.areas.len() {
                return Err(Refusal::NoSuchArea(*area));
            }
            places.areas = vec![(*area, *quantity)];
        }
        SeatChoice::Best(best) => {
            show.resolve_best_names(best)?;
        }
    }
    Ok(places)
}

/// Resolves the names in a best-available request to indices.
pub(super) fn resolve_best_request(show: &ModelShowtime, best: &BestSeats) -> Result<BestRequest, Refusal> {
    let (category, section) = show.resolve_best_names(best)?;
    let need = match best {
        BestSeats { companion: true, .. } => AccessibleNeed::SpaceAndCompanion,
        BestSeats { accessible: true, .. } => AccessibleNeed::Space,
        _ => AccessibleNeed::Nothing,
    };
    Ok(BestRequest { quantity: best.quantity, category, section, need, together: best.together })
}

/// The areas of both lists, each with its two counts combined.
fn combined(one: &Places, other: &Places, combine: fn(u32, u32) -> u32) -> Vec<(AreaId, u32)> {
    let count = |places: &Places, area| places.areas.iter().find(|held| held.0 == area).map_or(0, |held| held.1);
    let areas: BTreeSet<AreaId> = one.areas.iter().chain(&other.areas).map(|held| held.0).collect();
    let counts = areas.into_iter().map(|area| (area, combine(count(one, area), count(other, area))));
    counts.filter(|held| held.1 > 0).collect()
}

/// The places of both lists.
pub(super) fn add_places(one: &Places, other: &Places) -> Places {
    let seats: BTreeSet<SeatId> = one.seats.iter().chain(&other.seats).copied().collect();
    Places { seats: seats.into_iter().collect(), areas: combined(one, other, |one, other| one + other) }
}

/// The places of the first list that are not in the second.
pub(super) fn subtract_places(one: &Places, other: &Places) -> Places {
    let seats = one.seats.iter().copied().filter(|seat| !other.seats.contains(seat)).collect();
    Places { seats, areas: combined(one, other, |one, other| one - other) }
}

/// The places of the first list without the seats of the second.
fn without_seats(one: &Places, other: &Places) -> Places {
    subtract_places(one, &Places { seats: other.seats.clone(), areas: vec![] })
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_holds(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::HoldSeats(args) => self.hold(args),
            ShardCommand::HoldWithLatestTicket(args) => {
                let latest = self
                    .shows
                    .get(&self.queue_of_user(args.showtime, args.user, |_| true))
                    .and_then(|show| show.last_ticket(args.user));
                self.hold(&args.clone().with_ticket(latest.map(|(number, _)| TicketNumber(number))))
            }
            ShardCommand::ExtendHold(args) => self.extend(args),
            ShardCommand::ReleaseHold(args) => {
                if self.hold_of(args.hold, args.user)?.order.is_some() {
                    return Err(Refusal::HoldHasOrder);
                }
                self.release_hold(args.hold);
                Ok(Outcome::Done)
            }
            ShardCommand::BlockSeats(args) => self.block(args, true).map(|_| Outcome::Done),
            ShardCommand::BlockFreeSeats(args) => self.block(args, false).map(|taken| Outcome::SeatsBlocked { taken }),
            ShardCommand::UnblockSeats(args) => self.unblock(args),
            ShardCommand::ChangeHold(args) => self.change(args),
            ShardCommand::SizeArea(args) => self.size_area(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    /// The public state of a seat.
    pub(crate) fn seat_state(&self, id: ShowtimeId, seat: SeatId) -> SeatState {
        if self.holds.values().any(|hold| hold.showtime == id && hold.places.seats.contains(&seat)) {
            return SeatState::Held;
        }
        if self.sold(id).any(|order| order.places.seats.contains(&seat)) {
            return SeatState::Sold;
        }
        match self.shows[&id].block_of(seat) {
            Some(_) => SeatState::Blocked,
            None => SeatState::Available,
        }
    }

    fn sold(&self, id: ShowtimeId) -> impl Iterator<Item = &OrderView> {
        self.orders.iter().filter(move |order| order.showtime == id && order.state == OrderState::Completed)
    }

    pub(super) fn area_size(&self, id: ShowtimeId, area: AreaId) -> AreaSize {
        let show = &self.shows[&id];
        let planned = AreaSize { capacity: show.seat_map.areas[usize::from(area.0)].capacity, kept_back: 0 };
        show.area_changes.iter().rfind(|(of, _)| *of == area).map_or(planned, |(_, size)| *size)
    }

    pub(super) fn size_area(&mut self, args: &SizeArea) -> Result<Outcome, Refusal> {
        let &SizeArea { showtime, area, capacity, kept_back: blocked } = args;
        if let Some(capacity @ 1_000_001..) = capacity {
            return Err(bounds("capacity", format!("{capacity} is more than 1000000")));
        }
        if usize::from(area.0) >= self.show(showtime)?.seat_map.areas.len() {
            return Err(Refusal::NoSuchArea(area));
        }
        let before = self.own_area_size(showtime, area);
        let counts = self.area(showtime, area);
        let capacity = capacity.unwrap_or(before.capacity);
        let blocked = blocked.unwrap_or(before.kept_back);
        let size = AreaSize { capacity, kept_back: blocked };
        let taken = counts.held + counts.sold;
        if i64::from(capacity) - i64::from(blocked) < i64::from(taken) {
            let reason = format!("{capacity} places are too few for {taken} held or sold and {blocked} kept back");
            return Err(bounds("capacity", reason));
        }
        if size != before {
            self.show_mut(showtime).options.ended_days.withheld.remove(&area);
            self.show_mut(showtime).area_changes.push((area, size));
            self.emit_for(showtime, Event::AreaSized { area, size });
        }
        Ok(Outcome::Done)
    }

    pub(crate) fn area(&self, id: ShowtimeId, area: AreaId) -> AreaCounts {
        let in_area = |places: &Places| places.areas.iter().filter(|(a, _)| *a == area).map(|(_, n)| n).sum::<u32>();
        AreaCounts {
            capacity: self.area_size(id, area).capacity - self.area_size(id, area).kept_back,
            held: self.holds.values().filter(|hold| hold.showtime == id).map(|hold| in_area(&hold.places)).sum(),
            sold: self.sold(id).map(|order| in_area(&order.places)).sum(),
        }
    }

    /// Counts the seats and standing places that a buyer holds or has bought.
    pub(super) fn taken(&self, id: ShowtimeId, user: UserId) -> u32 {
        let holds = self.holds.values().filter(|hold| hold.showtime == id && hold.user == user);
        let held: u32 = holds.map(|hold| count_places(&hold.places)).sum();
        held + self.sold(id).filter(|order| order.user == user).map(|order| count_places(&order.places)).sum::<u32>()
    }

    /// Whether a seat is free to a buyer with this channel.
    pub(super) fn is_free(&self, id: ShowtimeId, seat: SeatId, channel: Option<&String>) -> bool {
        match self.seat_state(id, seat) {
            SeatState::Available => true,
            SeatState::Blocked => {
                channel.is_some() && self.shows[&id].block_of(seat).unwrap().channel.as_ref() == channel
            }
            SeatState::Held | SeatState::Sold => false,
        }
    }

    /// The free seats that are reserved for this channel.
    pub(crate) fn channel_seats(&self, id: ShowtimeId, channel: &String) -> Vec<SeatId> {
        let seats = (0..self.shows[&id].layout.seat_attributes.len() as u32).map(SeatId);
        let is_kept = |seat: &SeatId| !self.is_free(id, *seat, None) && self.is_free(id, *seat, Some(channel));
        seats.filter(is_kept).collect()
    }

    pub(super) fn unavailable_seats(&self, id: ShowtimeId, seats: &[SeatId], channel: Option<&String>) -> Vec<SeatId> {
        let promised = self.waitlist_categories(id);
        let is_free = |seat| self.is_free(id, seat, channel) && !self.is_reserved_for_waitlist(id, &promised, seat);
        seats.iter().copied().filter(|seat| !is_free(*seat)).collect()
    }

    /// Whether a seat is reserved for the waitlist.
    fn is_reserved_for_waitlist(&self, id: ShowtimeId, promised: &[Option<u16>], seat: SeatId) -> bool {
        let attributes = &self.shows[&id].layout.seat_attributes[seat.0 as usize];
        let is_special = attributes.flags & (SEAT_WHEELCHAIR | SEAT_COMPANION) != 0;
        (promised.contains(&None) || promised.contains(&Some(attributes.category)))
            && self.is_free(id, seat, None)
            && !is_special
    }

    /// Places of an area that are free and not reserved for the waitlist.
    pub(super) fn free_places(&self, id: ShowtimeId, area: AreaId) -> u32 {
        let promised = self.waitlist_categories(id);
        let category = self.shows[&id].seat_map.areas[usize::from(area.0)].category.0;
        let is_promised = promised.contains(&None) || promised.contains(&Some(category));
        if is_promised { 0 } else { self.area(id, area).available() }
    }

    /// The best seats for a request. The state of every seat is looked up once.
    pub(super) fn best(&self, id: ShowtimeId, wanted: &BestRequest, channel: Option<&String>) -> Option<Vec<SeatId>> {
        let layout = &self.shows[&id].layout;
        let open: Vec<bool> =
            (0..layout.seat_attributes.len() as u32).map(|seat| self.is_free(id, SeatId(seat), channel)).collect();
        layout.best(wanted, Rules::at(self.level), &|seat| open[seat as usize])
    }

    pub(super) fn hold(&mut self, args: &HoldSeats) -> Result<Outcome, Refusal> {
        let id = args.showtime;
        check_choice("", &args.choice)?;
        let show = self.show(id)?;
        let queue = self.queue_of_user(id, args.user, |last| last.is_some() && last == args.ticket.map(|it| it.0));
        if let Some(number) = args.ticket
            && show.has_queue()
            && queue == id
        {
            show.ticket_of(number, args.user)?;
        }
        let mut places = selected_places(show, &args.choice)?;
        self.require_not_barred(id, args.user)?;
        let ticket = self.require_admitted(id, queue, args.user, args.ticket, args.channel.is_some())?;
        let sale = &show.sale;
        if !show.has_queue() && args.channel.is_none() && !self.is_eligible(id, args.user) {
            return Err(Denial::NotEligible.into());
        }
        let wanted = if let SeatChoice::Best(best) = &args.choice { best.quantity } else { count_places(&places) };
        if wanted > sale.seats_per_hold_max {
            return Err(Refusal::TooManySeats { max: sale.seats_per_hold_max });
        }
        self.check_buyer_limit(id, args.user, wanted, 0)?;
        let seats = self.unavailable_seats(id, &places.seats, args.channel.as_ref());
        if !seats.is_empty() {
            return Err(Refusal::SeatsUnavailable { seats });
        }
        for (area, quantity) in &places.areas {
            let available = self.free_places(id, *area);
            if *quantity > available {
                return Err(Refusal::AreaFull { available });
            }
        }
        match &args.choice {
            SeatChoice::Best(best) => {
                let seats = self
                    .best(id, &resolve_best_request(show, best)?, args.channel.as_ref())
                    .ok_or(Refusal::NoSeatsFit)?;
                let promised = self.waitlist_categories(id);
                if seats.iter().any(|seat| self.is_reserved_for_waitlist(id, &promised, *seat)) {
                    return Err(Refusal::NoSeatsFit);
                }
                places.seats = seats.into();
            }
            SeatChoice::Named(_) if sale.prevent_orphans => {
                let is_open = |seat: u32| self.is_free(id, SeatId(seat), args.channel.as_ref());
                let pick: Vec<u32> = places.seats.iter().map(|seat| seat.0).collect();
                let alone = show.layout.orphans_after(&pick, &is_open);
                if !alone.is_empty() && show.layout.can_avoid_orphans(pick.len(), &is_open) {
                    return Err(Refusal::LeavesOrphan { seats: alone });
                }
            }
            SeatChoice::Named(_) | SeatChoice::Area { .. } => {}
        }
        self.check_supply(id, Claimant::Buyer(ticket.and(Some(queue)), ticket), &places, &Places::default())?;
        self.require_not_withheld(id, &places)?;
        let hold = self.create_hold(id, args.user, ticket, places);
        self.holds.get_mut(&hold).unwrap().channel = args.channel.clone();
        self.hold_rounds.extend(ticket.filter(|_| queue != id).map(|_| (hold, queue)));
        if let Some(number) = ticket {
            self.show_mut(queue).tickets[number.0 as usize - 1].has_held = true;
        }
        Ok(Outcome::Held { hold: Box::new(self.hold_view(hold)) })
    }

    pub(super) fn codes_bypass_queue(&self, id: ShowtimeId) -> bool {
        let show = &self.shows[&id];
        show.had_public_sale && show.state == QueueState::Open && self.supply(id).open == 0
    }

    /// Checks that the buyer may hold seats now, and returns the queue ticket to use.
    fn require_admitted(
        &self,
        id: ShowtimeId,
        queue: ShowtimeId,
        user: UserId,
        ticket: Option<TicketNumber>,
        has_code: bool,
    ) -> Result<Option<TicketNumber>, Refusal> {
        let show = self.show(id)?;
        match show.sale.method {
            Method::Reject => Err(Refusal::SaleRejects),
            _ if self.runs.contains_key(&id) && !id.is_rehearsal() => Err(Refusal::SaleRejects),
            _ if id.is_round() => Err(Refusal::SaleRejects),
            _ if self.tour_of(id).is_some() => self.require_turn(id, queue, user, ticket, has_code),
            Method::Passthrough if show.state == QueueState::Open => Ok(None),
            Method::Draw | Method::Fifo if show.allows_hold(ticket) => {
                let index = ticket.map(|number| show.ticket_of(number, user)).transpose()?;
                match index.map(|index| &show.tickets[index].at) {
                    Some(ModelTicketState::Shopping(_)) => Ok(ticket),
                    _ if has_code && self.codes_bypass_queue(id) => Ok(None),
                    _ => Err(Refusal::NotAdmitted),
                }
            }
            _ => Err(show.wrong_state()),
        }
    }

    pub(super) fn create_hold(
        &mut self,
        showtime: ShowtimeId,
        user: UserId,
        ticket: Option<TicketNumber>,
        places: Places,
    ) -> HoldId {
        self.create_hold_until(showtime, user, ticket, places, self.now + self.shows[&showtime].sale.hold_ttl)
    }

    pub(super) fn create_hold_until(
        &mut self,
        showtime: ShowtimeId,
        user: UserId,
        ticket: Option<TicketNumber>,
        places: Places,
        expires_at: Timestamp,
    ) -> HoldId {
        self.holds_made += 1;
        let id = HoldId::new(self.group, self.holds_made);
        self.emit_for(showtime, Event::SeatsHeld { hold: id, user, places: places.clone(), expires_at });
        let hold =
            ModelHold { showtime, user, ticket, places, channel: None, held_at: self.now, expires_at, order: None };
        self.holds.insert(id, hold);
        self.hold_prices.insert(id, self.shows[&showtime].prices.clone());
        id
    }

    pub(super) fn hold_of(&self, id: HoldId, user: UserId) -> Result<ModelHold, Refusal> {
        match self.holds.get(&id) {
            Some(hold) if hold.user == user => Ok(hold.clone()),
            None if self.was_held(id) => Err(Refusal::HoldGone),
            _ => Err(Refusal::NoSuchHold),
        }
    }

    pub(super) fn was_held(&self, id: HoldId) -> bool {
        id.group() == self.group && (1..=self.holds_made).contains(&id.counter())
    }

    pub(super) fn extend(&mut self, args: &ExtendHold) -> Result<Outcome, Refusal> {
        let hold = self.hold_of(args.hold, args.user)?;
        if hold.order.is_some() {
            return Err(Refusal::HoldHasOrder);
        }
        // A waitlist offer has its own deadline.
        if self.entries.iter().any(|entry| entry.hold == Some(args.hold)) {
            return Err(Refusal::HoldTotalReached);
        }
        let sale = &self.shows[&hold.showtime].sale;
        let latest = hold.held_at + sale.hold_total_max;
        let expires_at = (self.now + sale.hold_ttl).min(latest).max(hold.expires_at);
        if expires_at == hold.expires_at && hold.expires_at >= latest {
            return Err(Refusal::HoldTotalReached);
        }
        if expires_at != hold.expires_at {
            self.holds.get_mut(&args.hold).unwrap().expires_at = expires_at;
            self.emit_for(hold.showtime, Event::HoldExtended { hold: args.hold, expires_at });
        }
        Ok(Outcome::Held { hold: Box::new(self.hold_view(args.hold)) })
    }

    /// Changes the places of a hold. Removed places are freed before the search for new ones.
    pub(super) fn change(&mut self, args: &ChangeHold) -> Result<Outcome, Refusal> {
        check_change(&args.add, &args.remove)?;
        let hold = self.hold_of(args.hold, args.user)?;
        let id = hold.showtime;
        let before = hold.places.clone();
        let channel = hold.channel.as_ref();
        let mut more = Places::default();
        if let Some(choice) = &args.add {
            more = selected_places(&self.shows[&id], choice).map_err(|refusal| match refusal {
                Refusal::OutOfBounds { field, reason } => bounds(&format!("add.{field}"), reason),
                refusal => refusal,
            })?;
        }
        let back = removed_places(&before, &args.remove)?;
        let kept = subtract_places(&before, &back);
        if args.add.is_none() && count_places(&kept) == 0 {
            return Err(bounds("remove", "nothing would be left: release the hold instead"));
        }
        let sale = self.shows[&id].sale.clone();
        if let Some(choice) = &args.add {
            self.require_admitted(
                id,
                self.queue_of_hold(args.hold, id),
                args.user,
                hold.ticket,
                hold.channel.is_some(),
            )?;
            let wanted = if let SeatChoice::Best(best) = choice { best.quantity } else { count_places(&more) };
            if count_places(&kept) + wanted > sale.seats_per_hold_max {
                return Err(Refusal::TooManySeats { max: sale.seats_per_hold_max });
            }
            self.check_buyer_limit(id, args.user, wanted, count_places(&back))?;
        }
        let seats = self.unavailable_seats(id, &more.seats, channel);
        if !seats.is_empty() {
            return Err(Refusal::SeatsUnavailable { seats });
        }
        let were_alone = self.orphan_seats(id, channel);
        let promised = self.waitlist_categories(id);
        let free_places: Vec<u32> = more.areas.iter().map(|(area, _)| self.free_places(id, *area)).collect();

        // From here on the removed places count as free. If the change is refused, they are restored to the hold.
        let set = |model: &mut Self, places: &Places| model.holds.get_mut(&args.hold).unwrap().places = places.clone();
        let named = add_places(&Places { seats: kept.seats.clone(), areas: vec![] }, &more).seats;
        let pick: Vec<u32> = named.iter().map(|seat| seat.0).collect();
        set(self, &kept);
        let mut alone = {
            let is_open = |seat: u32| self.is_free(id, SeatId(seat), channel);
            self.shows[&id].layout.orphans_after(&pick, &is_open)
        };
        alone.retain(|seat| !were_alone.contains(seat));
        set(self, &Places::default());
        let can_spare = || {
            let is_open = |seat: u32| self.is_free(id, SeatId(seat), channel);
            self.shows[&id].layout.can_avoid_orphans(pick.len(), &is_open)
        };
        let leaves_alone = sale.prevent_orphans && !alone.is_empty() && can_spare();
        set(self, &kept);
        let mut best = None;
        if let Some(SeatChoice::Best(wish)) = &args.add {
            let wanted = resolve_best_request(&self.shows[&id], wish)?;
            let found = self.best(id, &wanted, channel);
            let is_kept =
                |seat: &SeatId| !before.seats.contains(seat) && self.is_reserved_for_waitlist(id, &promised, *seat);
            best = found.filter(|seats| !seats.iter().any(is_kept));
        }
        set(self, &before);

        if leaves_alone {
            return Err(Refusal::LeavesOrphan { seats: alone });
        }
        if matches!(args.add, Some(SeatChoice::Best(_))) {
            more.seats = best.ok_or(Refusal::NoSeatsFit)?.into();
        }
        for ((_, quantity), available) in more.areas.iter().zip(free_places) {
            if *quantity > available {
                return Err(Refusal::AreaFull { available });
            }
        }
        self.check_supply(id, self.claimant_of(args.hold, hold.ticket), &more, &back)?;
        if hold.order.is_some() {
            return Err(Refusal::HoldHasOrder);
        }
        if self.entries.iter().any(|entry| entry.hold == Some(args.hold)) {
            return Err(Refusal::HoldIsOffer);
        }
        self.require_not_withheld(id, &more)?;
        let after = add_places(&kept, &more);
        if after != before {
            set(self, &after);
            // Seats that were removed and then selected again count as neither added nor removed.
            let added = without_seats(&more, &back);
            let removed = without_seats(&back, &more);
            self.resume_entries_skipped_for(args.hold);
            self.emit_for(id, Event::HoldChanged { hold: args.hold, user: args.user, added, removed: removed.clone() });
            self.emit_reblocked(id, &removed);
        }
        Ok(Outcome::Held { hold: Box::new(self.hold_view(args.hold)) })
    }

    /// Orphan seats: free seats without a free neighbour.
    fn orphan_seats(&self, id: ShowtimeId, channel: Option<&String>) -> Vec<SeatId> {
        let layout = &self.shows[&id].layout;
        let is_open = |seat: u32| self.is_free(id, SeatId(seat), channel);
        let seats = 0..layout.seat_attributes.len() as u32;
        let alone = seats.filter(|seat| is_open(*seat) && !layout.neighbours(*seat).into_iter().any(is_open));
        alone.map(SeatId).collect()
    }

    /// Removes a hold and records its buyer.
    pub(super) fn end_hold(&mut self, id: HoldId) -> ModelHold {
        let hold = self.holds.remove(&id).unwrap();
        self.resume_entries_skipped_for(id);
        if !hold.showtime.is_rehearsal() {
            self.past_holders.insert(id, Holder { showtime: hold.showtime, user: hold.user });
        }
        hold
    }

    /// Releases a hold without an order.
    pub(super) fn release_hold(&mut self, id: HoldId) {
        let hold = self.end_hold(id);
        self.emit_for(hold.showtime, Event::HoldReleased { hold: id, places: hold.places.clone() });
        self.emit_reblocked(hold.showtime, &hold.places);
        if let Some(entry) = self.take_offer(id, Some(EntryEnding::Left)) {
            self.emit_for(hold.showtime, Event::WaitlistLeft { entry: entry.id, user: entry.user });
        }
        self.end_admission(id, hold.showtime, hold.ticket);
    }

    /// Expires a hold that has no order.
    pub(super) fn expire_hold(&mut self, id: HoldId) {
        let hold = self.end_hold(id);
        self.emit_for(hold.showtime, Event::HoldExpired { hold: id, places: hold.places.clone() });
        self.emit_reblocked(hold.showtime, &hold.places);
        if let Some(entry) = self.take_offer(id, Some(EntryEnding::OfferExpired)) {
            self.emit_for(hold.showtime, Event::WaitlistExpired { entry: entry.id, user: entry.user });
        }
        self.end_admission(id, hold.showtime, hold.ticket);
    }

    /// Emits events for the seats that are blocked again, one per block, ordered by first seat.
    pub(super) fn emit_reblocked(&mut self, id: ShowtimeId, places: &Places) {
        let mut left = places.seats.clone();
        while !left.is_empty() {
            let first = left.remove(0);
            let Some(block) = self.shows[&id].block_of(first).cloned() else { continue };
            let rest = left.iter().copied().filter(|seat| block.seats.contains(seat));
            let seats: Vec<SeatId> = std::iter::once(first).chain(rest).collect();
            left.retain(|seat| !seats.contains(seat));
            self.emit_for(id, Event::SeatsBlocked { seats, reason: block.reason });
        }
    }

    /// Blocks seats, and returns those that are already taken. With `all`, any taken seat causes a refusal.
    pub(super) fn block(&mut self, args: &BlockSeats, all: bool) -> Result<Vec<SeatId>, Refusal> {
        let mut seats = distinct(&args.seats)?;
        check_text_len("reason", &args.reason, 1, 200)?;
        if let Some(channel) = &args.channel {
            check_len("channel", channel, 1, 100)?;
        }
        self.check_seats(args.showtime, &seats)?;
        seats.retain(|&seat| !self.is_removed(args.showtime, seat));
        if seats.is_empty() {
            return Ok(seats);
        }
        let taken: Vec<SeatId> = seats.iter().copied().filter(|&seat| self.is_taken(args.showtime, seat)).collect();
        if taken.len() == seats.len() || all && !taken.is_empty() {
            return Err(Refusal::SeatsUnavailable { seats: taken });
        }
        seats.retain(|seat| !taken.contains(seat));
        let show = self.show_mut(args.showtime);
        show.unblock_seats(&seats);
        let reason = args.reason.clone();
        show.blocks.push(ModelBlock { seats: seats.clone(), channel: args.channel.clone(), reason: reason.clone() });
        self.emit_for(args.showtime, Event::SeatsBlocked { seats, reason });
        Ok(taken)
    }

    pub(super) fn unblock(&mut self, args: &UnblockSeats) -> Result<Outcome, Refusal> {
        let mut seats = distinct(&args.seats)?;
        self.check_seats(args.showtime, &seats)?;
        seats.retain(|&seat| !self.is_removed(args.showtime, seat));
        let all = seats.clone();
        let mut blocks = self.shows[&args.showtime].blocks.clone();
        blocks.iter_mut().for_each(|block| block.seats.retain(|seat| all.contains(seat)));
        blocks.retain(|block| !block.seats.is_empty());
        blocks.iter_mut().for_each(|block| block.seats.sort());
        blocks.sort_by_key(|block| block.seats[0]);
        seats.retain(|seat| self.seat_state(args.showtime, *seat) == SeatState::Blocked);
        // Unblock held seats too, so that they are not blocked again on release.
        self.show_mut(args.showtime).unblock_seats(&all);
        if !seats.is_empty() {
            let places = Places { seats: seats.into(), areas: Vec::new() };
            self.emit_for(args.showtime, Event::SeatsReleased { places, reason: "unblocked".into() });
        }
        let blocks =
            blocks.into_iter().map(|ModelBlock { seats, channel, reason }| BlockView { reason, channel, seats });
        Ok(Outcome::SeatsUnblocked { blocks: blocks.collect() })
    }

    fn check_seats(&self, id: ShowtimeId, seats: &[SeatId]) -> Result<(), Refusal> {
        let count = self.show(id)?.layout.seat_attributes.len();
        match seats.iter().find(|seat| seat.0 as usize >= count) {
            Some(seat) => Err(Refusal::NoSuchSeat(*seat)),
            None => Ok(()),
        }
    }
}
