//! Seat inventory, recomputed from the log's events. A seat has one owner, and free + held + sold + blocked equals the
//! capacity. Only a refund frees a sold seat, no user releases another user's seats, and nothing outlives its deadline.
//! An outage never causes a hold or order to expire. Only the counter holds blocked seats, and an exchange sells exactly
//! the places of its hold.

use super::outages::{DeadlineShift, check_end};
use super::{Checker, Observation, ordered_hold, taken_back};
use crate::history::Ask;
use crate::player::{CommandResult, Played};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    AreaId, CounterPayment, Event, EventRecord, GetSeats, GetShowtime, GroupId, HoldId, OrderId, Places,
    SEAT_COMPANION, SEAT_WHEELCHAIR, SeatId, SeatMap, ShardCommand, ShowtimeId, Timestamp, UserId,
};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Seat {
    Free,
    Blocked,
    Held(HoldId),
    Sold(OrderId),
}

impl Seat {
    /// The seat's encoding in [`vestibule_engine::SeatsView`].
    fn byte(self) -> u8 {
        match self {
            Self::Free => 0,
            Self::Held(_) => 1,
            Self::Sold(_) => 2,
            Self::Blocked => 3,
        }
    }
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct Area {
    capacity: u32,
    /// Blocked standing places, which `capacity` excludes.
    blocked: u32,
    held: u32,
    sold: u32,
}

struct Venue {
    seats: Vec<Seat>,
    /// The seats that a correction has removed. They stay blocked, and count in no capacity.
    removed: usize,
    /// The positions of the wheelchair spaces and companion seats.
    accessible: Vec<usize>,
    areas: Vec<Area>,
    /// If cancelled, the group itself ends orders and releases seats.
    is_cancelled: bool,
}

struct Hold {
    showtime: ShowtimeId,
    user: UserId,
    places: Places,
    expires_at: Timestamp,
    order: Option<OrderId>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// The order is unpaid, and its seats belong to this hold.
    Pending(HoldId),
    /// The order was cancelled or has expired.
    Ended,
    Completed,
}

struct Order {
    user: UserId,
    stage: Stage,
    /// Whether the order was cancelled, which is final.
    is_final: bool,
}

/// Checks that the seat inventory, recomputed from the log's events, stays consistent.
#[derive(Default)]
pub struct Inventory {
    venues: BTreeMap<ShowtimeId, Venue>,
    holds: BTreeMap<HoldId, Hold>,
    orders: BTreeMap<OrderId, Order>,
    now: BTreeMap<GroupId, Timestamp>,
    /// The order of the exchange that is being applied, and the places of the hold that it has released.
    exchange: Option<(OrderId, Places)>,
}

/// The positions of a map's wheelchair spaces and companion seats.
pub(super) fn accessible_seats(map: &SeatMap) -> Vec<usize> {
    let seats = map.seats().enumerate().filter(|(_, seat)| seat.flags & (SEAT_WHEELCHAIR | SEAT_COMPANION) != 0);
    seats.map(|(position, _)| position).collect()
}

/// The user who sent a command, if the command names one.
fn requesting_user(reported: Option<&CommandResult>) -> Option<UserId> {
    let Ask::Shard(command) = &reported?.ask else { return None };
    match &**command {
        ShardCommand::HoldSeats(request) => Some(request.user),
        ShardCommand::HoldWithLatestTicket(request) => Some(request.user),
        ShardCommand::ExtendHold(request) => Some(request.user),
        ShardCommand::ChangeHold(request) => Some(request.user),
        ShardCommand::ReleaseHold(request) => Some(request.user),
        ShardCommand::HoldAtCounter(request) => Some(request.customer),
        ShardCommand::ExchangeSeats(request) => Some(request.exchange.customer),
        ShardCommand::CancelOrder(request) => Some(request.user),
        ShardCommand::AwaitTransfer(request) => Some(request.user),
        ShardCommand::LeaveQueue(request) => Some(request.user),
        ShardCommand::LeaveWaitlist(request) => Some(request.user),
        command => ordered_hold(command).map(|(_, user)| user),
    }
}

/// A hold's seats and standing places after a change, sorted.
fn exchanged(places: &Places, added: &Places, removed: &Places) -> Places {
    let kept = places.seats.iter().copied().filter(|seat| !removed.seats.contains(seat));
    let mut seats: BTreeSet<SeatId> = kept.collect();
    seats.extend(&added.seats);
    let mut areas: BTreeMap<AreaId, u32> = places.areas.iter().copied().collect();
    added.areas.iter().for_each(|&(area, count)| *areas.entry(area).or_default() += count);
    for &(area, count) in &removed.areas {
        areas.entry(area).and_modify(|held| *held = held.saturating_sub(count));
    }
    Places { seats: seats.into_iter().collect(), areas: areas.into_iter().filter(|&(_, count)| count > 0).collect() }
}

/// The shard command that caused an event, if one did.
fn command_of(reported: Option<&CommandResult>) -> Option<&ShardCommand> {
    match &reported?.ask {
        Ask::Shard(command) => Some(command),
        _ => None,
    }
}

impl Inventory {
    fn entry(&mut self, played: &Played) -> Result<(), String> {
        let group = played.group;
        played.due.iter().try_for_each(|record| self.event(group, record, None))?;
        for reported in &played.commands {
            self.begin(reported);
            reported.events.iter().try_for_each(|record| self.event(group, record, Some(reported)))?;
        }
        let now = self.now.entry(played.group).or_default();
        *now = played.at.unwrap_or_default().max(*now);
        let mut holds = self.holds.iter().filter(|(id, _)| id.group() == played.group);
        match holds.find(|(_, hold)| hold.expires_at <= *now) {
            Some((id, hold)) => {
                Err(format!("{id} still exists at {now:?}, but should have expired at {:?}", hold.expires_at))
            }
            None => Ok(()),
        }
    }

    /// Records the changes that a command makes before its events.
    pub(super) fn begin(&mut self, reported: &CommandResult) {
        for (showtime, change) in super::applied_changes(reported) {
            if let (vestibule_engine::ShowtimeChange::SeatMap(_, _, map), Some(venue)) =
                (change, self.venues.get_mut(&showtime))
            {
                venue.seats.resize(map.seat_count(), Seat::Free);
                venue.removed = map.seats().filter(|it| it.is_removed()).count();
                venue.accessible = accessible_seats(map);
            }
        }
        let Ask::Shard(command) = &reported.ask else { return };
        match &**command {
            ShardCommand::CreateShowtime(request)
                if reported.events.iter().any(|record| matches!(record.event, Event::ShowtimeCreated { .. })) =>
            {
                let seats = vec![Seat::Free; request.seat_map.seat_count()];
                let areas =
                    request.seat_map.areas.iter().map(|area| Area { capacity: area.capacity, ..Area::default() });
                let accessible = accessible_seats(&request.seat_map);
                let venue = Venue { seats, removed: 0, accessible, areas: areas.collect(), is_cancelled: false };
                self.venues.insert(request.showtime, venue);
            }
            _ => {}
        }
    }

    /// The number of free seats and standing places in a showtime.
    pub(super) fn free_places(&self, showtime: ShowtimeId) -> u64 {
        let Some(venue) = self.venues.get(&showtime) else { return 0 };
        let seats = venue.seats.iter().filter(|seat| **seat == Seat::Free).count() as u64;
        seats + venue.areas.iter().map(|area| u64::from(area.capacity - area.held - area.sold)).sum::<u64>()
    }

    /// The number of free wheelchair spaces and companion seats in a showtime.
    pub(super) fn free_accessible_seats(&self, showtime: ShowtimeId) -> u64 {
        let Some(venue) = self.venues.get(&showtime) else { return 0 };
        venue.accessible.iter().filter(|&&seat| venue.seats[seat] == Seat::Free).count() as u64
    }

    /// A showtime's active holds, including those of unpaid orders.
    pub(super) fn live_holds(&self, showtime: ShowtimeId) -> impl Iterator<Item = HoldId> {
        self.holds.iter().filter(move |(_, hold)| hold.showtime == showtime).map(|(id, _)| *id)
    }

    /// Moves places from one state to another.
    fn move_places(
        &mut self,
        showtime: ShowtimeId,
        places: &Places,
        is_right: impl Fn(Seat) -> bool,
        to: Seat,
        change: impl Fn(&mut Area, u32) -> bool,
    ) -> Result<(), String> {
        let venue = self.venues.get_mut(&showtime).ok_or_else(|| format!("{showtime} is unknown"))?;
        for &SeatId(number) in &places.seats {
            let seat = venue.seats.get_mut(number as usize).ok_or_else(|| format!("there is no seat {number}"))?;
            if !is_right(*seat) {
                return Err(format!("seat {number} of {showtime} cannot change to {to:?} from {seat:?}"));
            }
            *seat = to;
        }
        for &(AreaId(number), count) in &places.areas {
            let area = venue.areas.get_mut(usize::from(number)).ok_or_else(|| format!("there is no area {number}"))?;
            if !change(area, count) || area.held + area.sold > area.capacity {
                return Err(format!(
                    "{count} places of area {number} of {showtime} became {to:?}, which is invalid for the \
                     area's counts: {area:?}"
                ));
            }
        }
        Ok(())
    }

    fn end_hold(&mut self, id: HoldId, places: &Places) -> Result<Hold, String> {
        let hold = self.holds.remove(&id).ok_or_else(|| format!("{id} ended, but did not exist"))?;
        if hold.places != *places {
            return Err(format!("{id} ended with {places:?}, but held {:?}", hold.places));
        }
        Ok(hold)
    }

    fn free(&mut self, id: HoldId, hold: &Hold) -> Result<(), String> {
        let change = |area: &mut Area, count| area.held.checked_sub(count).map(|held| area.held = held).is_some();
        self.move_places(hold.showtime, &hold.places, |seat| seat == Seat::Held(id), Seat::Free, change)
    }

    /// Applies a group's next event.
    pub(super) fn event(
        &mut self,
        group: GroupId,
        record: &EventRecord,
        reported: Option<&CommandResult>,
    ) -> Result<(), String> {
        if let Some(moved) = DeadlineShift::of(group, record) {
            for hold in self.holds.values_mut().filter(|hold| moved.concerns(hold.showtime)) {
                hold.expires_at = moved.deadline(hold.expires_at);
            }
        }
        let showtime = record.showtime.unwrap_or_default();
        let said = |what: String| format!("event {} ({}): {what}", record.sequence, record.event.kind());
        self.book(record, showtime, reported).map_err(said)
    }

    fn book(
        &mut self,
        record: &EventRecord,
        showtime: ShowtimeId,
        reported: Option<&CommandResult>,
    ) -> Result<(), String> {
        let is_called_off = self.venues.get(&showtime).is_some_and(|venue| venue.is_cancelled);
        let owned = |user: UserId| match requesting_user(reported).filter(|_| !is_called_off) {
            Some(asker) if asker != user => Err(format!("{asker} changed a hold or order that belongs to {user}")),
            _ => Ok(()),
        };
        let command = command_of(reported);
        let may_hold = |user: UserId, seat| match command {
            Some(ShardCommand::HoldAtCounter(request)) if request.customer == user && seat == Seat::Blocked => true,
            _ => seat == Seat::Free,
        };
        match &record.event {
            Event::SeatsHeld { hold, user, places, expires_at } => {
                let held = Hold { showtime, user: *user, places: places.clone(), expires_at: *expires_at, order: None };
                let change = |area: &mut Area, count| {
                    area.held += count;
                    true
                };
                self.move_places(showtime, places, |seat| may_hold(*user, seat), Seat::Held(*hold), change)?;
                if self.holds.insert(*hold, held).is_some() {
                    return Err(format!("{hold} was created twice"));
                }
            }
            Event::HoldExtended { hold, expires_at } => {
                let held = self.holds.get_mut(hold).ok_or_else(|| format!("{hold} does not exist"))?;
                owned(held.user)?;
                held.expires_at = *expires_at;
            }
            Event::HoldChanged { hold, user, added, removed } => {
                let held = self.holds.get_mut(hold).ok_or_else(|| format!("{hold} does not exist"))?;
                owned(held.user)?;
                if held.order.is_some() || held.user != *user {
                    return Err(format!(
                        "{hold} of {} was changed by another user or after checkout (order: {:?})",
                        held.user, held.order
                    ));
                }
                held.places = exchanged(&held.places, added, removed);
                let less = |area: &mut Area, count| area.held.checked_sub(count).map(|held| area.held = held).is_some();
                self.move_places(showtime, removed, |seat| seat == Seat::Held(*hold), Seat::Free, less)?;
                let more = |area: &mut Area, count| {
                    area.held += count;
                    true
                };
                self.move_places(showtime, added, |seat| may_hold(*user, seat), Seat::Held(*hold), more)?;
            }
            Event::HoldReleased { hold, places } => {
                let held = self.end_hold(*hold, places)?;
                owned(held.user)?;
                self.free(*hold, &held)?;
                if let Some(ShardCommand::ExchangeSeats(request)) = command
                    && request.exchange.hold == *hold
                {
                    self.exchange = Some((request.exchange.order, held.places));
                }
            }
            Event::HoldExpired { hold, places } => {
                let held = self.end_hold(*hold, places)?;
                check_end(held.expires_at, record.at).map_err(|what| format!("{hold}: {what}"))?;
                self.free(*hold, &held)?;
            }
            Event::OrderPlaced { order, user, places, pay_by, .. } => {
                owned(*user)?;
                // Two holds of a buyer may have the same number of places in an area, so look for the hold that was
                // ordered.
                let asked = command.and_then(ordered_hold).map(|(hold, _)| hold);
                let is_wanted = |id: HoldId, hold: &Hold| {
                    hold.showtime == showtime && asked.is_none_or(|asked| asked == id) && hold.user == *user
                };
                let is_free = |hold: &Hold| hold.places == *places && hold.order.is_none();
                let hold = self.holds.iter_mut().find(|(id, hold)| is_wanted(**id, hold) && is_free(hold));
                let (&id, hold) = hold.ok_or("the order matches no available hold")?;
                hold.order = Some(*order);
                hold.expires_at = *pay_by;
                self.orders.insert(*order, Order { user: *user, stage: Stage::Pending(id), is_final: false });
            }
            Event::TransferAwaited { order, hold, pay_by } => {
                let held = self.holds.get_mut(hold).ok_or_else(|| format!("{hold} does not exist"))?;
                owned(held.user)?;
                // A clerk chooses the deadline of an invoice.
                let is_deadline_right = match command {
                    Some(ShardCommand::SellAtCounter(sale)) => {
                        sale.payment == CounterPayment::Invoice { pay_by: *pay_by }
                    }
                    _ => *pay_by >= held.expires_at,
                };
                if held.order != Some(*order) || !is_deadline_right {
                    return Err(format!(
                        "the bank transfer names the wrong order or shortens {hold} (order: {:?}, expiry: {:?})",
                        held.order, held.expires_at
                    ));
                }
                held.expires_at = *pay_by;
            }
            Event::OrderCanceled { order, user, .. } | Event::OrderExpired { order, user, .. } => {
                if matches!(record.event, Event::OrderCanceled { .. }) {
                    owned(*user)?;
                }
                let is_final = matches!(record.event, Event::OrderCanceled { .. });
                let known = self.orders.get_mut(order).ok_or("the order was never placed")?;
                if !matches!(known.stage, Stage::Pending(_)) || known.user != *user {
                    return Err(format!(
                        "the order is not pending or belongs to another user (stage: {:?})",
                        known.stage
                    ));
                }
                known.stage = Stage::Ended;
                known.is_final = is_final;
            }
            Event::SeatsPurchased { order, places } => self.sell(record.at, showtime, *order, places)?,
            Event::ShowtimeCanceled { .. } => {
                self.venues.get_mut(&showtime).ok_or("the showtime is unknown")?.is_cancelled = true;
            }
            Event::AreaSized { area, size } => {
                let area = self.venues.get_mut(&showtime).and_then(|venue| venue.areas.get_mut(usize::from(area.0)));
                let area = area.filter(|area| area.held + area.sold + size.kept_back <= size.capacity);
                let area = area.ok_or_else(|| {
                    format!("the resized area is unknown or too small for its held, sold and blocked places: {size:?}")
                })?;
                area.capacity = size.capacity - size.kept_back;
                area.blocked = size.kept_back;
            }
            Event::SeatsBlocked { seats, .. } => {
                let places = Places { seats: seats.clone().into(), areas: Vec::new() };
                let is_right = |seat| matches!(seat, Seat::Free | Seat::Blocked);
                self.move_places(showtime, &places, is_right, Seat::Blocked, |_, _| false)?;
            }
            Event::SeatsReleased { places, .. } => {
                let refunded = command.and_then(taken_back).map(|(order, _)| order);
                // The checker `exclusions` verifies the refunds that a tour makes without a command.
                let is_automatic = is_called_off || command.is_none() && showtime.tour().is_some();
                let is_right = |seat| match refunded {
                    _ if is_automatic && matches!(seat, Seat::Sold(_)) => true,
                    Some(order) => seat == Seat::Sold(order),
                    None => seat == Seat::Blocked,
                };
                let change = |area: &mut Area, count| {
                    (refunded.is_some() || is_automatic)
                        && area.sold.checked_sub(count).map(|sold| area.sold = sold).is_some()
                };
                self.move_places(showtime, places, is_right, Seat::Free, change)?;
            }
            _ => {}
        }
        Ok(())
    }

    fn sell(&mut self, at: Timestamp, showtime: ShowtimeId, id: OrderId, places: &Places) -> Result<(), String> {
        let order = self.orders.get_mut(&id).ok_or("the order was never placed")?;
        let stage = std::mem::replace(&mut order.stage, Stage::Completed);
        let to = Seat::Sold(id);
        let sell_untaken = |area: &mut Area, count: u32| {
            area.sold += count;
            true
        };
        let is_exchange = self.exchange.take().is_some_and(|(order, held)| order == id && held == *places);
        match stage {
            // The released seats may have returned to their blocks.
            Stage::Completed if is_exchange => {
                self.move_places(showtime, places, |seat| matches!(seat, Seat::Free | Seat::Blocked), to, sell_untaken)
            }
            Stage::Completed => Err(format!("{id} completed twice")),
            Stage::Pending(hold) => {
                let held = self.end_hold(hold, places)?;
                if at >= held.expires_at {
                    return Err(format!("{id} completed at {at:?}, but {hold} had expired at {:?}", held.expires_at));
                }
                let change = |area: &mut Area, count: u32| {
                    area.sold += count;
                    area.held.checked_sub(count).map(|held| area.held = held).is_some()
                };
                self.move_places(showtime, places, |seat| seat == Seat::Held(hold), to, change)
            }
            Stage::Ended if order.is_final => Err(format!("{id} completed after being canceled")),
            Stage::Ended => self.move_places(showtime, places, |seat| seat == Seat::Free, to, sell_untaken),
        }
    }
}

impl Checker for Inventory {
    fn name(&self) -> &'static str {
        "inventory"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        observation.played.iter().try_for_each(|played| self.entry(played))
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for (&showtime, venue) in &self.venues {
            let replicas = last.replicas.iter().filter(|((_, group), _)| *group == showtime.group());
            for ((node, _), replica) in replicas {
                let said = |what: String| format!("{showtime} on node {node}: {what}");
                let Some(view) = replica.ask(GetSeats(showtime))? else {
                    return Err(said("the showtime is missing".to_owned()));
                };
                let states: Vec<u8> = venue.seats.iter().map(|seat| seat.byte()).collect();
                if view.states != states {
                    let at = view.states.iter().zip(&states).position(|(one, other)| one != other);
                    return Err(said(format!("the state of seat {at:?} differs from the log")));
                }
                let areas = view.areas.iter().map(|area| (area.capacity, area.held, area.sold));
                if !areas.eq(venue.areas.iter().map(|area| (area.capacity, area.held, area.sold))) {
                    return Err(said(format!("the area counts are {:?}, expected {:?}", view.areas, venue.areas)));
                }
                let Some(view) = replica.ask(GetShowtime(showtime))? else {
                    return Err(said("the showtime is missing".to_owned()));
                };
                let counts = |of: fn(&vestibule_engine::CategoryCounts) -> u32| -> u32 {
                    view.availability.iter().map(of).sum()
                };
                let reported = counts(|count| count.available + count.held + count.sold + count.blocked);
                let capacity = (venue.seats.len() - venue.removed) as u32
                    + venue.areas.iter().map(|area| area.capacity + area.blocked).sum::<u32>();
                let sold = states.iter().filter(|&&state| state == 2).count() as u32
                    + venue.areas.iter().map(|area| area.sold).sum::<u32>();
                if reported != capacity || counts(|count| count.sold) != sold {
                    return Err(said(format!(
                        "the total or sold count is wrong: the replica has {reported} seats, the log has \
                         {capacity} with {sold} sold"
                    )));
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{Stage, StubReplica, joined};
    use super::*;
    use std::rc::Rc;
    use vestibule_engine::{CancelOrder, RefundOrder, ReleaseHold};

    const ANN: UserId = UserId(7);
    const BOB: UserId = UserId(8);

    /// A purchase of seat 4 and its refund, and a hold on seat 5 that is released.
    fn sale() -> (Stage, Observation) {
        let mut stage = Stage::without_queue();
        let group = stage.group();
        let mut observations = vec![stage.open(), stage.hold(ANN, &[SeatId(4)]), stage.hold(BOB, &[SeatId(5)])];
        observations.push(stage.place(ANN, 1));
        observations.push(stage.pay(1, 1, 2_500));
        let order = OrderId::new(group, 1);
        let reason = String::new();
        observations.push(stage.run(ShardCommand::RefundOrder(RefundOrder { order, seats: None, reason })));
        let hold = HoldId::new(group, 2);
        observations.push(stage.run(ShardCommand::ReleaseHold(ReleaseHold { hold, user: BOB })));
        observations.push(stage.hold(BOB, &[SeatId(6)]));
        observations.push(stage.place(BOB, 3));
        observations
            .push(stage.run(ShardCommand::CancelOrder(CancelOrder { order: OrderId::new(group, 2), user: BOB })));
        let observation = joined(observations);
        (stage, observation)
    }

    fn check(change: impl FnOnce(&mut Vec<Played>)) -> Result<(), String> {
        let (_, mut observation) = sale();
        change(&mut observation.played);
        Inventory::default().observe(&observation)
    }

    /// The first event of this kind.
    fn event<'a>(played: &'a mut [Played], kind: &str) -> &'a mut EventRecord {
        let commands = played.iter_mut().flat_map(|played| &mut played.commands);
        let mut events = commands.flat_map(|reported| &mut reported.events);
        events.find(|record| record.event.kind() == kind).expect("the fixture emits this event")
    }

    #[test]
    fn detects_inconsistent_seat_events() {
        check(|_| {}).expect("the unmodified history is valid");
        check(|played| {
            let Event::SeatsHeld { places, .. } = &mut event(&mut played[3..], "inventory.hold.created").event else {
                unreachable!("that is its kind")
            };
            places.seats = vec![SeatId(4)].into();
        })
        .expect_err("holding seat 4 twice must fail");
        check(|played| event(played, "inventory.seats.purchased").at.0 += 10_000_000).expect_err("payment is late");
        check(|played| {
            let mut again = event(played, "inventory.seats.purchased").clone();
            again.sequence += 1;
            played[5].commands[0].events.push(again);
        })
        .expect_err("completing an order twice must fail");
        check(|played| played[6].commands[0].ask = Ask::Shard(Box::new(ShardCommand::Tick)))
            .expect_err("only a refund may free a sold seat");
        check(|played| {
            let hold = HoldId::new(GroupId(1), 2);
            played[7].commands[0].ask =
                Ask::Shard(Box::new(ShardCommand::ReleaseHold(ReleaseHold { hold, user: ANN })));
        })
        .expect_err("Ann must not release Bob's hold");
        check(|played| played[3].at = Some(Timestamp(301_000))).expect_err("a hold must not outlive its deadline");
    }

    #[test]
    fn detects_wrong_area_count() {
        let gallery = AreaId(1);
        let mut stage = Stage::without_queue();
        let group = stage.group();
        let mut observations = vec![stage.open(), stage.hold_area(ANN, gallery, 3), stage.hold_area(BOB, gallery, 2)];
        observations.push(stage.place(ANN, 1));
        observations.push(stage.pay(1, 1, 3 * 2_700));
        let order = OrderId::new(group, 1);
        let reason = String::new();
        observations.push(stage.run(ShardCommand::RefundOrder(RefundOrder { order, seats: None, reason })));
        observations.push(stage.hold_area(ANN, gallery, 1));
        let observation = joined(observations);
        let last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        let check = |kind: &str, quantity: u32| {
            let mut observation = observation.clone();
            let counted = match &mut event(&mut observation.played, kind).event {
                Event::SeatsHeld { places, .. }
                | Event::SeatsPurchased { places, .. }
                | Event::SeatsReleased { places, .. } => places,
                other => unreachable!("{other:?} is not tampered with"),
            };
            counted.areas = vec![(gallery, quantity)];
            let mut checker = Inventory::default();
            checker.observe(&observation)?;
            checker.finish(&last)
        };
        let held = "inventory.hold.created";
        let released = "inventory.seats.released";
        check(held, 3).expect("the unmodified history is valid");
        let full = check(held, 5).expect_err("5 places must not fit: Bob has 2 of 6");
        assert!(full.contains("places of area 1"), "{full}");
        check("inventory.seats.purchased", 2).expect_err("a purchase must cover all 3 held places");
        check(released, 4).expect_err("releasing 4 of 3 sold places must fail");
        let short = check(released, 2).expect_err("releasing 2 of 3 refunded places must fail");
        assert!(short.contains("the area counts are"), "{short}");
    }

    #[test]
    fn detects_replica_seats_differing_from_log() {
        let (mut stage, observation) = sale();
        let mut checker = Inventory::default();
        checker.observe(&observation).expect("the unmodified history is valid");
        let mut last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        checker.finish(&last).expect("the replica matches the log");
        // Change the replica without passing the events to the checker.
        stage.hold(ANN, &[SeatId(9)]);
        checker.finish(&last).expect_err("a replica with an extra hold must fail");
        last.replicas.insert((2, stage.group()), Rc::new(StubReplica::default()));
        checker.finish(&last).expect_err("an empty replica must fail");
    }
}
