//! Linearizability of individual seats and holds. The search uses only calls and returns, and does not trust the order
//! that the server reports.
//!
//! The calls that touch a seat are operations on one register: the seat is free, or belongs to a hold until the hold
//! ends. The algorithm is Wing and Gong's, with Lowe's memoisation of visited states: J. M. Wing and C. Gong, "Testing
//! and Verifying Concurrent Objects", J. Parallel Distrib. Comput. 17 (1993); G. Lowe, "Testing for linearizability",
//! Concurrency Computat. Pract. Exper. 29 (2017). Seats are searched one by one, as linearizability is local (Herlihy
//! and Wing, 1990).
//!
//! A hold's expiry is modelled as a call that may take effect at any time after the earliest possible deadline. A call
//! with an unknown outcome may take effect at any time after it began, or never. A request that was applied again after
//! its id was evicted counts as two such calls.
//!
//! A *stranger* is a client that may hold seats without knowing it: its request got no reply, or it never read its
//! waitlist offer. Each stranger may take a seat once, which can explain a refusal. A search that reaches its state
//! limit counts as a failure.

mod counter;
mod register;
mod search;
#[cfg(test)]
mod tests;

use super::checker::undoes_turns;
use super::{Checker, Observation, hold_request, joined_waitlist, ordered_hold, recorded_payment, taken_back};
use crate::clock::{EPOCH, LOG_TIME_AHEAD_MAX};
use crate::history::{Answer, Ask, Call, Happening};
use register::Effect;
use search::{Operation, search};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    ChangeHold, ENDED_BLOCK_REASON, Event, GroupId, HoldAnswer, HoldId, HoldView, LeaveQueue, LeaveWaitlist,
    OCCUPIED_BLOCK_REASON, OfferId, OrderId, OrderState, Outcome, Refusal, Reply, RequestId, SeatChoice, SeatId,
    ShardAnswer, ShardCommand, ShowtimeId, Timestamp, TourChange, TourId, UserId,
};

/// The search gives up after this many states.
const STATES_MAX: usize = 400_000;

/// A call and its first reply, each with its history index.
type RecordedCall = (Arc<Call>, usize, Option<(Reply, usize)>);

/// Checks that the calls on each seat and hold are linearizable.
#[derive(Default)]
pub struct Linearizable {
    /// The time of each history entry.
    times: Vec<Duration>,
    calls: BTreeMap<usize, RecordedCall>,
    /// Answered queries, with the history indexes of their start and end.
    reads: Vec<(Arc<Call>, usize, usize, ShardAnswer)>,
    /// Requests applied again after their ids were evicted.
    reapplied: BTreeSet<(GroupId, RequestId)>,
    /// The counter holds in replies, including those of reapplied requests. An exchange's reply does not list its hold.
    counter_holds: Vec<HoldView>,
    /// The seats that were blocked because their guests were inside, which no reply tells.
    occupied: Vec<(ShowtimeId, Vec<SeatId>)>,
}

/// Everything that may have happened to a seat.
#[derive(Default)]
struct SeatHistory {
    operations: Vec<Operation>,
    /// The earliest history index at which each stranger could take the seat, sorted.
    strangers: Vec<usize>,
}

/// A hold, as observed by clients.
struct Hold {
    showtime: ShowtimeId,
    user: UserId,
    seats: BTreeSet<SeatId>,
    /// The earliest history index at which the hold may have expired.
    over_from: usize,
    is_granted: bool,
    /// Whether the hold may have released some of its seats.
    is_changed: bool,
}

/// The order for which a command records money.
fn paid_order(command: &ShardCommand) -> Option<OrderId> {
    match command {
        ShardCommand::RecordTransfer(request) => Some(request.order),
        ShardCommand::BookStatementLine(request) | ShardCommand::BookSeparateTransfer(request) => {
            Some(request.transfer.order)
        }
        command => recorded_payment(command).map(|request| request.order),
    }
}

impl Linearizable {
    /// The first history index at which a clock may have shown `time`.
    fn history_index_at(&self, time: Timestamp) -> usize {
        let since = Duration::from_millis(time.0).saturating_sub(EPOCH).saturating_sub(LOG_TIME_AHEAD_MAX);
        self.times.partition_point(|&at| at < since)
    }

    /// The operations on a seat as text, in the order in which they were called.
    fn format_operations(&self, doings: &SeatHistory) -> String {
        let at = |happening: usize| match self.times.get(happening) {
            Some(at) => format!("{:.3}s", at.as_secs_f64()),
            None => "?".to_owned(),
        };
        let mut operations = doings.operations.clone();
        operations.sort_by_key(|operation| operation.called);
        let operations = operations.iter().map(|operation| {
            let maybe = if operation.is_optional { " maybe" } else { "" };
            format!("{:?}{maybe} {} to {}", operation.effect, at(operation.called), at(operation.returned))
        });
        let strangers =
            doings.strangers.iter().map(|&called| format!("possible unacknowledged hold from {}", at(called)));
        operations.chain(strangers).collect::<Vec<_>>().join(", ")
    }

    /// Splits each call that was applied twice into two calls with unknown outcomes.
    fn split_reapplied_calls(&mut self) {
        let anew = self.calls.values_mut().filter(|(call, ..)| self.reapplied.contains(&(call.group, call.request)));
        let second: Vec<RecordedCall> = anew
            .map(|(call, called, answer)| {
                *answer = None;
                (call.clone(), *called, None)
            })
            .collect();
        let first = self.calls.last_key_value().map_or(0, |(last, _)| last + 1);
        self.calls.extend((first..).zip(second));
    }

    /// Attributes each replayed reply to the first attempt. After an upgrade, a gateway retries a request with the new
    /// level's command, which the history records as another call.
    fn merge_replayed_calls(&mut self) {
        let mut attempts: BTreeMap<(GroupId, RequestId), Vec<usize>> = BTreeMap::new();
        let mut replayed = Vec::new();
        for (&number, (call, _, answer)) in &self.calls {
            attempts.entry((call.group, call.request)).or_default().push(number);
            replayed.extend(answer.as_ref().filter(|(reply, _)| reply.replayed).map(|_| number));
        }
        for number in replayed.into_iter().rev() {
            let Some((call, called, Some((reply, returned)))) = self.calls.remove(&number) else { continue };
            let others = attempts[&(call.group, call.request)].iter().filter_map(|it| self.calls.get_key_value(it));
            let answered =
                others.clone().find(|(_, (.., it))| it.as_ref().is_some_and(|it| it.0.result == reply.result));
            let first = answered.or_else(|| others.clone().find(|(_, (.., answer))| answer.is_none()));
            let first = first.map_or(number, |(&first, _)| first);
            let (_, first_called, answer) = self.calls.entry(first).or_insert((call, called, None));
            let (_, first_returned) = answer.get_or_insert((reply, returned));
            *first_called = called.min(*first_called);
            *first_returned = returned.min(*first_returned);
        }
    }

    /// The holds reported to clients, and the hold behind each order.
    fn holds(&self) -> (BTreeMap<HoldId, Hold>, BTreeMap<OrderId, HoldId>) {
        let mut holds = BTreeMap::new();
        let mut orders = BTreeMap::new();
        let mut learn = |id, showtime, user, seats: &[SeatId], until| {
            let seats = seats.iter().copied();
            let over_from = self.history_index_at(until);
            let fresh =
                Hold { showtime, user, seats: BTreeSet::new(), over_from, is_granted: false, is_changed: false };
            let hold: &mut Hold = holds.entry(id).or_insert(fresh);
            hold.seats.extend(seats);
            hold.over_from = hold.over_from.min(over_from);
        };
        for (.., answer) in self.calls.values() {
            match answer.as_ref().map(|(reply, _)| &reply.result) {
                Some(Ok(Outcome::Held { hold })) => {
                    learn(hold.hold, hold.showtime, hold.user, &hold.places.seats, hold.expires_at);
                }
                Some(Ok(Outcome::Ordered { order } | Outcome::PaymentKnown { order, .. })) => {
                    learn(order.hold, order.showtime, order.user, &order.places.seats, order.pay_by);
                    orders.insert(order.order, order.hold);
                }
                _ => {}
            }
        }
        for (.., answer) in &self.reads {
            if let ShardAnswer::Hold(HoldAnswer::Live(hold)) = answer {
                learn(hold.hold, hold.showtime, hold.user, &hold.places.seats, hold.expires_at);
            }
        }
        for hold in &self.counter_holds {
            learn(hold.hold, hold.showtime, hold.user, &hold.places.seats, hold.expires_at);
        }
        for (call, called, answer) in self.calls.values() {
            let Ask::Shard(command) = &call.ask else { continue };
            counter::learn(command, answer.as_ref().map(|(reply, _)| reply), &mut holds, &orders);
            match (&**command, answer) {
                // The order may exist, with a deadline that no client knows.
                (command, None) if ordered_hold(command).is_some() => {
                    if let Some(hold) = ordered_hold(command).and_then(|(id, _)| holds.get_mut(&id)) {
                        hold.over_from = hold.over_from.min(*called);
                    }
                }
                (ShardCommand::ChangeHold(request), None | Some((Reply { result: Ok(_), .. }, _))) => {
                    if let Some(hold) = holds.get_mut(&request.hold) {
                        hold.is_changed = true;
                        // Without a reply, the hold may or may not have gained these seats.
                        if let (Some(SeatChoice::Named(seats)), None) = (&request.add, answer) {
                            hold.seats.extend(seats);
                        }
                        // The hold had these seats, although the reply that listed them may not count.
                        if let (Some(SeatChoice::Named(seats)), Some(_)) = (&request.remove, answer) {
                            hold.seats.extend(seats);
                        }
                    }
                }
                (command, Some((Reply { result: Ok(Outcome::Held { hold }), .. }, _)))
                    if hold_request(command).is_some() =>
                {
                    if let Some(hold) = holds.get_mut(&hold.hold) {
                        hold.is_granted = true;
                    }
                }
                _ => {}
            }
        }
        (holds, orders)
    }

    /// The strangers, each with the earliest history index at which it could take a seat, sorted.
    fn strangers(&self, holds: &BTreeMap<HoldId, Hold>) -> Vec<(ShowtimeId, Option<&[SeatId]>, usize)> {
        // A waitlist entry is not a stranger if a client has seen its offer.
        let known: BTreeSet<OfferId> = self
            .reads
            .iter()
            .filter_map(|(.., answer)| match answer {
                ShardAnswer::Waitlist(Some(view)) => {
                    view.hold.filter(|hold| holds.contains_key(hold)).map(|_| view.entry)
                }
                _ => None,
            })
            .collect();
        let strangers = self.calls.values().filter_map(|(call, called, answer)| {
            let Ask::Shard(command) = &call.ask else { return None };
            if let Some(request) = hold_request(command) {
                return match request.choice {
                    _ if answer.is_some() => None,
                    SeatChoice::Named(seats) => Some((request.showtime, Some(&**seats), *called)),
                    // Places in an area are not seats.
                    SeatChoice::Area { .. } => None,
                    SeatChoice::Best(_) => Some((request.showtime, None, *called)),
                };
            }
            match (&**command, answer.as_ref().map(|(reply, _)| &reply.result)) {
                (ShardCommand::ChangeHold(ChangeHold { hold, add: Some(SeatChoice::Best(_)), .. }), None) => {
                    holds.get(hold).map(|hold| (hold.showtime, None, *called))
                }
                (ShardCommand::HoldAtCounter(request), None) => match request.add.as_ref()? {
                    SeatChoice::Named(seats) => Some((request.showtime, Some(&**seats), *called)),
                    SeatChoice::Area { .. } => None,
                    SeatChoice::Best(_) => Some((request.showtime, None, *called)),
                },
                (command, None) => joined_waitlist(command).map(|request| (request.showtime, None, *called)),
                (command, Some(Ok(Outcome::Waitlisted { entry, .. }))) if !known.contains(entry) => {
                    joined_waitlist(command).map(|request| (request.showtime, None, *called))
                }
                _ => None,
            }
        });
        let mut strangers: Vec<_> = strangers.collect();
        strangers.sort_by_key(|&(.., called)| called);
        strangers
    }

    /// The history index from which staff may have taken seats away in each tour. An exclusion does that long after its
    /// reply, and a restored place ends its owner's other place.
    fn first_interventions(&self) -> BTreeMap<TourId, usize> {
        let mut first = BTreeMap::new();
        for (call, called, _) in self.calls.values() {
            if let Ask::Shard(command) = &call.ask
                && let ShardCommand::ChangeTour(request) = &**command
                && matches!(request.change, TourChange::Exclude(_) | TourChange::RestoreTurn(_))
            {
                let earliest = first.entry(request.tour).or_insert(*called);
                *earliest = (*called).min(*earliest);
            }
        }
        first
    }

    /// Builds the history of each seat that clients observed.
    fn seat_histories(&self) -> BTreeMap<(ShowtimeId, SeatId), SeatHistory> {
        let (holds, orders) = self.holds();
        let mut all: BTreeMap<(ShowtimeId, SeatId), SeatHistory> = BTreeMap::new();
        let mut put = |showtime: ShowtimeId, seats: &mut dyn Iterator<Item = SeatId>, operation: Operation| {
            seats.for_each(|seat| all.entry((showtime, seat)).or_default().operations.push(operation));
        };
        for (call, called, returned, answer) in &self.reads {
            if let (Ask::Read(_, Consistency::Linearizable), ShardAnswer::Hold(HoldAnswer::Live(hold))) =
                (&call.ask, answer)
            {
                let effect = Effect::See(hold.hold);
                let seen = Operation { effect, called: *called, returned: *returned, is_optional: false };
                put(hold.showtime, &mut hold.places.seats.iter().copied(), seen);
            }
        }
        for (call, called, answer) in self.calls.values() {
            let Ask::Shard(command) = &call.ask else { continue };
            let result = answer.as_ref().map(|(reply, _)| &reply.result);
            let returned = answer.as_ref().map_or(usize::MAX, |(_, at)| *at);
            let maybe = |effect| Operation { effect, called: *called, returned, is_optional: true };
            let certain = |effect| Operation { is_optional: answer.is_none(), ..maybe(effect) };
            let is_done = matches!(result, None | Some(Ok(_)));
            for step in counter::steps(command, result, &holds, &orders) {
                let operation = if step.is_certain { certain(step.effect) } else { maybe(step.effect) };
                put(step.showtime, &mut step.seats.into_iter(), operation);
            }
            match (hold_request(command), result) {
                (Some(_), Some(Ok(Outcome::Held { hold }))) => {
                    put(hold.showtime, &mut hold.places.seats.iter().copied(), certain(Effect::Take(hold.hold)));
                }
                (Some(request), Some(Err(Refusal::SeatsUnavailable { seats })))
                    if matches!(request.choice, SeatChoice::Named(_)) =>
                {
                    put(request.showtime, &mut seats.iter().copied(), certain(Effect::SeeTaken));
                }
                _ => {}
            }
            match (&**command, result) {
                (ShardCommand::ExtendHold(_), Some(Ok(Outcome::Held { hold }))) => {
                    put(hold.showtime, &mut hold.places.seats.iter().copied(), certain(Effect::See(hold.hold)));
                }
                (
                    ShardCommand::PlaceOrder(_)
                    | ShardCommand::PlaceNamedOrder(_)
                    | ShardCommand::PlacePricedOrder(_)
                    | ShardCommand::CreateOrder(_),
                    Some(Ok(Outcome::Ordered { order })),
                ) => {
                    put(order.showtime, &mut order.places.seats.iter().copied(), certain(Effect::See(order.hold)));
                }
                (ShardCommand::ChangeHold(request), _) if is_done => {
                    let Some(hold) = holds.get(&request.hold) else { continue };
                    let mut has = BTreeSet::new();
                    let mut back = BTreeSet::new();
                    if let Some(SeatChoice::Named(seats)) = &request.remove {
                        back.extend(seats.iter().copied());
                    }
                    if let Some(Ok(Outcome::Held { hold })) = result {
                        has.extend(hold.places.seats.iter().copied());
                    } else if let Some(SeatChoice::Named(seats)) = &request.add {
                        has.extend(seats.iter().copied());
                    } else if let Some(SeatChoice::Best(_)) = &request.add {
                        // This call may have added any seat that the hold is known to have had.
                        put(hold.showtime, &mut hold.seats.iter().copied(), maybe(Effect::Have(request.hold)));
                    }
                    put(hold.showtime, &mut back.difference(&has).copied(), certain(Effect::Free(request.hold)));
                    put(hold.showtime, &mut has.into_iter(), certain(Effect::Have(request.hold)));
                }
                (ShardCommand::ChangeHold(request), Some(Err(Refusal::SeatsUnavailable { seats }))) => {
                    if let Some(hold) = holds.get(&request.hold) {
                        put(hold.showtime, &mut seats.iter().copied(), certain(Effect::SeeTaken));
                    }
                }
                (ShardCommand::ReleaseHold(request), _) if is_done => {
                    if let Some(hold) = holds.get(&request.hold) {
                        // Seats that the hold gave back before are not freed again.
                        let is_optional = answer.is_none() || hold.is_changed;
                        let free = Operation { is_optional, ..maybe(Effect::Free(request.hold)) };
                        put(hold.showtime, &mut hold.seats.iter().copied(), free);
                    }
                }
                (ShardCommand::LeaveQueue(LeaveQueue { user, .. }), _)
                | (ShardCommand::LeaveWaitlist(LeaveWaitlist { user, .. }), _)
                    if is_done =>
                {
                    for (&id, hold) in holds.iter().filter(|(_, hold)| hold.user == *user) {
                        put(hold.showtime, &mut hold.seats.iter().copied(), maybe(Effect::Free(id)));
                    }
                }
                (ShardCommand::CancelOrder(request), _) if is_done => {
                    // Cancelling a cancelled order frees nothing.
                    if let Some((id, hold)) = orders.get(&request.order).and_then(|id| Some((*id, holds.get(id)?))) {
                        put(hold.showtime, &mut hold.seats.iter().copied(), maybe(Effect::Free(id)));
                    }
                }
                (
                    ShardCommand::RecordPayment(_)
                    | ShardCommand::RecordCardPayment(_)
                    | ShardCommand::RecordTransfer(_)
                    | ShardCommand::BookStatementLine(_)
                    | ShardCommand::BookSeparateTransfer(_),
                    Some(Ok(Outcome::Ordered { order })),
                ) if order.state == OrderState::Completed => {
                    put(order.showtime, &mut order.places.seats.iter().copied(), certain(Effect::Sell(order.hold)));
                }
                (command, None) if let Some(order) = paid_order(command) => {
                    if let Some((id, hold)) = orders.get(&order).and_then(|id| Some((*id, holds.get(id)?))) {
                        put(hold.showtime, &mut hold.seats.iter().copied(), maybe(Effect::Sell(id)));
                    }
                }
                (
                    ShardCommand::RefundOrder(_)
                    | ShardCommand::RefundPart(_)
                    | ShardCommand::ReturnPasses(_)
                    | ShardCommand::RefundPasses(_),
                    _,
                ) if is_done => {
                    if let Some((order, seats)) = taken_back(command)
                        && let Some((id, hold)) = orders.get(&order).and_then(|id| Some((*id, holds.get(id)?)))
                    {
                        match seats {
                            Some(seats) => put(hold.showtime, &mut seats.iter().copied(), certain(Effect::Free(id))),
                            // Seats that were refunded before are not freed again.
                            None => put(hold.showtime, &mut hold.seats.iter().copied(), maybe(Effect::Free(id))),
                        }
                    }
                }
                (ShardCommand::BlockSeats(request), _) if is_done => {
                    let seats: BTreeSet<SeatId> = request.seats.iter().copied().collect();
                    put(request.showtime, &mut seats.into_iter(), certain(Effect::Block));
                }
                (ShardCommand::BlockFreeSeats(request), Some(Ok(Outcome::SeatsBlocked { taken }))) => {
                    let seats: BTreeSet<SeatId> =
                        request.seats.iter().copied().filter(|seat| !taken.contains(seat)).collect();
                    put(request.showtime, &mut seats.into_iter(), certain(Effect::Block));
                    put(request.showtime, &mut taken.iter().copied(), certain(Effect::SeeTaken));
                }
                (ShardCommand::BlockFreeSeats(request), None) => {
                    let seats: BTreeSet<SeatId> = request.seats.iter().copied().collect();
                    put(request.showtime, &mut seats.into_iter(), maybe(Effect::Block));
                }
                (command, _) if is_done && undoes_turns(command).is_some() => {
                    for (&id, hold) in holds.iter().filter(|(_, hold)| Some(hold.showtime) == undoes_turns(command)) {
                        put(hold.showtime, &mut hold.seats.iter().copied(), maybe(Effect::Free(id)));
                    }
                }
                (ShardCommand::CancelShowtime(request), _) if is_done => {
                    // The engine goes on to release and refund seats after its reply.
                    for (&id, hold) in holds.iter().filter(|(_, hold)| hold.showtime == request.showtime) {
                        let free = Operation { returned: usize::MAX, ..maybe(Effect::Free(id)) };
                        put(hold.showtime, &mut hold.seats.iter().copied(), free);
                    }
                }
                (ShardCommand::ApplyChanges(request), _) if is_done => {
                    for change in &request.changes {
                        let vestibule_engine::ShowtimeChange::SeatMap(_, _, map) = change else { continue };
                        let mut removed = map.seats().zip(0..).filter(|it| it.0.is_removed()).map(|it| SeatId(it.1));
                        put(request.showtime, &mut removed, certain(Effect::Block));
                    }
                }
                (ShardCommand::UnblockSeats(request), _) if is_done => {
                    let seats: BTreeSet<SeatId> = request.seats.iter().copied().collect();
                    put(request.showtime, &mut seats.into_iter(), certain(Effect::Unblock));
                }
                _ => {}
            }
        }
        for (showtime, seats) in &self.occupied {
            let block = Operation { effect: Effect::Block, called: 0, returned: usize::MAX, is_optional: true };
            put(*showtime, &mut seats.iter().copied(), block);
        }
        let interventions = self.first_interventions();
        for (&id, hold) in &holds {
            let over =
                Operation { effect: Effect::Free(id), called: hold.over_from, returned: usize::MAX, is_optional: true };
            put(hold.showtime, &mut hold.seats.iter().copied(), over);
            // This release comes in addition to the expiry, because an order that was paid late can be refunded.
            if let Some(&called) = hold.showtime.tour().and_then(|tour| interventions.get(&tour)) {
                put(hold.showtime, &mut hold.seats.iter().copied(), Operation { called, ..over });
            }
            if !hold.is_granted {
                // The hold was an offer of the waitlist, or the reply that granted it was lost.
                let taken = Operation { effect: Effect::Take(id), called: 0, ..over };
                put(hold.showtime, &mut hold.seats.iter().copied(), taken);
            }
        }
        let strangers = self.strangers(&holds);
        for (&(showtime, seat), doings) in &mut all {
            let theirs = strangers
                .iter()
                .filter(|(id, seats, _)| *id == showtime && seats.is_none_or(|seats| seats.contains(&seat)));
            doings.strangers = theirs.map(|&(.., called)| called).collect();
            let frees = doings.operations.clone();
            for sold in &mut doings.operations {
                let Effect::Sell(hold) = sold.effect else { continue };
                let may_be_over = |free: &Operation| free.effect == Effect::Free(hold) && free.called <= sold.returned;
                if frees.iter().any(may_be_over) {
                    sold.effect = Effect::SellLate(hold);
                }
            }
        }
        all
    }
}

impl Checker for Linearizable {
    fn name(&self) -> &'static str {
        "linearizable"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for record in observation.played.iter().flat_map(|played| played.events()) {
            if let (Event::SeatsBlocked { seats, reason }, Some(showtime)) = (&record.event, record.showtime)
                && [OCCUPIED_BLOCK_REASON, ENDED_BLOCK_REASON].contains(&reason.as_str())
            {
                self.occupied.push((showtime, seats.clone()));
            }
        }
        for happening in &observation.happenings {
            let now = self.times.len();
            match happening {
                Happening::Called(call) => {
                    self.times.push(call.at);
                    self.calls.insert(call.number, (call.clone(), now, None));
                }
                Happening::Answered { call, answer, at } => {
                    self.times.push(*at);
                    match answer {
                        Answer::Reply(reply, _) => {
                            if let Ok(Outcome::Held { hold }) = &reply.result
                                && hold.user.is_counter_customer()
                            {
                                self.counter_holds.push((**hold).clone());
                            }
                            if let Some((.., answer)) = self.calls.get_mut(&call.number) {
                                answer.get_or_insert_with(|| (reply.clone(), now));
                            }
                        }
                        Answer::NotDone(_) => drop(self.calls.remove(&call.number)),
                        Answer::Read(answer, _) => {
                            if let Some((call, called, _)) = self.calls.remove(&call.number) {
                                self.reads.push((call, called, now, (**answer).clone()));
                            }
                        }
                        Answer::Unknown | Answer::LookUp(..) => {}
                    }
                }
            }
        }
        for (played, reported) in
            observation.played.iter().flat_map(|played| played.commands.iter().map(move |reported| (played, reported)))
        {
            self.reapplied.extend(reported.request.filter(|_| reported.is_anew).map(|request| (played.group, request)));
        }
        Ok(())
    }

    fn finish(&mut self, _last: &Observation) -> Result<(), String> {
        self.split_reapplied_calls();
        self.merge_replayed_calls();
        self.seat_histories().iter().try_for_each(|((showtime, seat), doings)| {
            let searched = search(&doings.operations, &doings.strangers, STATES_MAX);
            searched
                .map_err(|what| format!("seat {} of {showtime}: {what}: {}", seat.0, self.format_operations(doings)))
        })
    }
}
