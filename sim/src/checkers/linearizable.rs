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

use super::{Checker, Look, joined_waitlist, ordered_hold, taken_back};
use crate::clock::{EPOCH, LOG_TIME_AHEAD_MAX};
use crate::history::{Answer, Ask, Call, Happening};
use register::{Effect, Register};
use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    ChangeHold, GroupId, HoldAnswer, HoldId, HoldView, LeaveQueue, LeaveWaitlist, OfferId, OrderId, OrderState,
    Outcome, RecordPayment, RecordTransfer, Refusal, Reply, RequestId, SeatChoice, SeatId, ShardAnswer, ShardCommand,
    ShowtimeId, Timestamp, UserId,
};

/// The search gives up after this many states.
const STATES_MAX: usize = 400_000;

/// One operation. Its times are indexes into the history.
#[derive(Debug, Clone, Copy)]
struct Operation {
    effect: Effect,
    called: usize,
    /// `usize::MAX` if its outcome is not known.
    returned: usize,
    /// Whether the operation might not have taken effect.
    is_optional: bool,
}

/// A search state: the linearized operations, the register's value and the number of strangers used.
type State = (Vec<u64>, Register, usize);

/// Searches for an order of operations that is valid for a register and respects real time. Each stranger may take the
/// seat once, at or after its history index in `strangers`.
fn search(operations: &[Operation], strangers: &[usize], states_max: usize) -> Result<(), String> {
    let count = operations.len();
    let has = |done: &[u64], index: usize| done[index / 64] >> (index % 64) & 1 == 1;
    let mut seen: HashSet<State, BuildFixed> = HashSet::default();
    let mut stack = vec![(vec![0u64; count.div_ceil(64)], Register::Free, 0)];
    while let Some((done, register, used)) = stack.pop() {
        let open: Vec<usize> = (0..count).filter(|&index| !has(&done, index)).collect();
        let must = || open.iter().map(|&index| &operations[index]).filter(|operation| !operation.is_optional);
        // An operation that was called after a required one had returned cannot come before it.
        let Some(bound) = must().map(|operation| operation.returned).min() else { return Ok(()) };
        let mut next: Vec<(bool, usize, State)> = Vec::new();
        for &index in open.iter().filter(|&&index| operations[index].called <= bound) {
            let operation = &operations[index];
            // Using the earliest stranger rules out the fewest orders.
            let stranger = strangers.get(used).filter(|&&called| called <= bound && register == Register::Free);
            let (after, called, used) = match (register.after(operation.effect), stranger) {
                (Some(after), _) => (after, operation.called, used),
                (None, Some(&stranger)) if operation.effect == Effect::SeeTaken => {
                    (Register::Stranger, operation.called.max(stranger), used + 1)
                }
                _ => continue,
            };
            let mut with = done.clone();
            with[index / 64] |= 1 << (index % 64);
            let mut forfeits = false;
            for &other in open.iter().filter(|&&other| operations[other].returned < called) {
                // The other operation has already returned without being linearized, so it can no longer take effect.
                with[other / 64] |= 1 << (other % 64);
                forfeits = true;
            }
            let only_looks = matches!(operation.effect, Effect::See(_) | Effect::SeeTaken) && after == register;
            if only_looks && !operation.is_optional && !forfeits {
                // A read-only operation that rules nothing out can safely be linearized now, without trying
                // alternatives. A repeated block does not qualify: it has no effect now, but could have one later.
                next = vec![(false, 0, (with, after, used))];
                break;
            }
            next.push((operation.is_optional, operation.returned, (with, after, used)));
        }
        // Required operations are tried first, in the order in which they returned.
        next.sort_by_key(|&(is_optional, returned, _)| std::cmp::Reverse((is_optional, returned)));
        for (.., state) in next {
            if seen.insert(state.clone()) {
                stack.push(state);
            }
        }
        if seen.len() > states_max {
            return Err(format!("the search gave up after {states_max} states of {count} operations"));
        }
    }
    Err(format!("no linearization of the {count} operations explains the clients' responses"))
}

/// Hashes the same way in every process, so that every run of a seed searches in the same order.
type BuildFixed = std::hash::BuildHasherDefault<std::hash::DefaultHasher>;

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

    /// The holds reported to clients, and the hold behind each order.
    fn holds(&self) -> (BTreeMap<HoldId, Hold>, BTreeMap<OrderId, HoldId>) {
        let (mut holds, mut orders) = (BTreeMap::new(), BTreeMap::new());
        let mut learn = |id, showtime, user, seats: &[SeatId], until| {
            let (seats, over_from) = (seats.iter().copied(), self.history_index_at(until));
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
                    }
                }
                (ShardCommand::HoldSeats(_), Some((Reply { result: Ok(Outcome::Held { hold }), .. }, _))) => {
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
            match (&**command, answer.as_ref().map(|(reply, _)| &reply.result)) {
                (ShardCommand::HoldSeats(request), None) => match &request.choice {
                    SeatChoice::Named(seats) => Some((request.showtime, Some(&**seats), *called)),
                    // Places in an area are not seats.
                    SeatChoice::Area { .. } => None,
                    SeatChoice::Best(_) => Some((request.showtime, None, *called)),
                },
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
            match (&**command, result) {
                (ShardCommand::HoldSeats(_), Some(Ok(Outcome::Held { hold }))) => {
                    put(hold.showtime, &mut hold.places.seats.iter().copied(), certain(Effect::Take(hold.hold)));
                }
                (ShardCommand::HoldSeats(request), Some(Err(Refusal::SeatsUnavailable { seats })))
                    if matches!(request.choice, SeatChoice::Named(_)) =>
                {
                    put(request.showtime, &mut seats.iter().copied(), certain(Effect::SeeTaken));
                }
                (ShardCommand::ExtendHold(_), Some(Ok(Outcome::Held { hold }))) => {
                    put(hold.showtime, &mut hold.places.seats.iter().copied(), certain(Effect::See(hold.hold)));
                }
                (
                    ShardCommand::PlaceOrder(_) | ShardCommand::PlaceNamedOrder(_) | ShardCommand::PlacePricedOrder(_),
                    Some(Ok(Outcome::Ordered { order })),
                ) => {
                    put(order.showtime, &mut order.places.seats.iter().copied(), certain(Effect::See(order.hold)));
                }
                (ShardCommand::ChangeHold(request), _) if is_done => {
                    let Some(hold) = holds.get(&request.hold) else { continue };
                    let (mut has, mut back) = (BTreeSet::new(), BTreeSet::new());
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
                    ShardCommand::RecordPayment(_) | ShardCommand::RecordTransfer(_),
                    Some(Ok(Outcome::Ordered { order })),
                ) if order.state == OrderState::Completed => {
                    put(order.showtime, &mut order.places.seats.iter().copied(), certain(Effect::Sell(order.hold)));
                }
                (
                    ShardCommand::RecordPayment(RecordPayment { order, .. })
                    | ShardCommand::RecordTransfer(RecordTransfer { order, .. }),
                    None,
                ) => {
                    if let Some((id, hold)) = orders.get(order).and_then(|id| Some((*id, holds.get(id)?))) {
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
                (ShardCommand::AwaitOpening(request), _) if is_done => {
                    for (&id, hold) in holds.iter().filter(|(_, hold)| hold.showtime == request.showtime) {
                        put(hold.showtime, &mut hold.seats.iter().copied(), maybe(Effect::Free(id)));
                    }
                }
                (ShardCommand::UnblockSeats(request), _) if is_done => {
                    let seats: BTreeSet<SeatId> = request.seats.iter().copied().collect();
                    put(request.showtime, &mut seats.into_iter(), certain(Effect::Unblock));
                }
                _ => {}
            }
        }
        for (&id, hold) in &holds {
            let over =
                Operation { effect: Effect::Free(id), called: hold.over_from, returned: usize::MAX, is_optional: true };
            put(hold.showtime, &mut hold.seats.iter().copied(), over);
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

    fn observe(&mut self, look: &Look) -> Result<(), String> {
        for happening in &look.happenings {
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
            look.played.iter().flat_map(|played| played.commands.iter().map(move |reported| (played, reported)))
        {
            self.reapplied.extend(reported.request.filter(|_| reported.is_anew).map(|request| (played.group, request)));
        }
        Ok(())
    }

    fn finish(&mut self, _last: &Look) -> Result<(), String> {
        self.split_reapplied_calls();
        self.seat_histories().iter().try_for_each(|((showtime, seat), doings)| {
            let searched = search(&doings.operations, &doings.strangers, STATES_MAX);
            searched
                .map_err(|what| format!("seat {} of {showtime}: {what}: {}", seat.0, self.format_operations(doings)))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{Stage, joined};
    use super::*;
    use vestibule_engine::{JoinWaitlist, ReleaseHold};

    const ANN: UserId = UserId(7);
    const BOB: UserId = UserId(8);

    fn operation(effect: Effect, called: usize, returned: usize) -> Operation {
        Operation { effect, called, returned, is_optional: returned == usize::MAX }
    }

    fn explain(operations: &[Operation]) -> Result<(), String> {
        search(operations, &[], 1_000)
    }

    #[test]
    fn only_orders_that_keep_real_time_explain_a_history() {
        let (one, other) = (HoldId(1), HoldId(2));
        let take = |hold, called, returned| operation(Effect::Take(hold), called, returned);
        let free = |hold, called, returned| operation(Effect::Free(hold), called, returned);
        explain(&[take(one, 0, 1), take(other, 2, 3)]).expect_err("overlapping holds must fail");
        explain(&[take(one, 0, 1), free(one, 2, 3), take(other, 4, 5)]).expect("a released seat may be held");
        explain(&[take(one, 0, 1), free(one, 4, 5), take(other, 2, 3)]).expect_err("the release must come first");
        explain(&[take(one, 0, 1), free(one, 2, 5), take(other, 3, 4)]).expect("a release may be concurrent");
        explain(&[take(one, 0, 1), free(one, 2, usize::MAX), take(other, 8, 9)]).expect("a release may apply late");
        explain(&[take(one, 0, 1), free(one, 7, usize::MAX), take(other, 3, 4)]).expect_err("the release is too late");
        let lost = Operation { is_optional: true, ..free(one, 2, 3) };
        explain(&[take(one, 0, 1), lost, operation(Effect::See(one), 4, 5), take(other, 6, 7)])
            .expect_err("a release that returned before the seat was seen held must not free it later");
        let seen = operation(Effect::SeeTaken, 2, 3);
        explain(&[seen]).expect_err("a seat seen as held needs a hold");
        explain(&[take(one, 0, 4), seen]).expect("a concurrent hold explains the read");
    }

    #[test]
    fn only_the_counter_takes_a_blocked_seat() {
        use Effect::{Block, Exchange, Free, HaveAtCounter, Sell, Take, Void};
        let (one, other) = (HoldId(1), HoldId(2));
        let in_turn = |effects: &[Effect]| {
            let operations = effects.iter().zip(0..).map(|(&effect, at)| operation(effect, 2 * at, 2 * at + 1));
            explain(&operations.collect::<Vec<_>>())
        };
        in_turn(&[Block, Take(one)]).expect_err("a buyer must not take a blocked seat");
        in_turn(&[Take(other), HaveAtCounter(one)]).expect_err("the counter must not take a held seat");
        in_turn(&[Block, HaveAtCounter(one), Free(one), Take(other)]).expect_err("the block must return");
        in_turn(&[Block, HaveAtCounter(one), Sell(one), Void(one), Take(other)]).expect_err("a void restores it");
        in_turn(&[Block, HaveAtCounter(one), Sell(one), Free(one), Take(other)]).expect("a refund does not");
        let exchange = Exchange { from: one, to: other };
        in_turn(&[HaveAtCounter(one), exchange, Sell(other)]).expect("the order gets the seat");
        in_turn(&[HaveAtCounter(one), exchange, Take(HoldId(3))]).expect_err("the seat stays sold");
    }

    #[test]
    fn no_op_may_be_linearized_later() {
        let operations = [
            operation(Effect::Block, 0, 1),
            operation(Effect::Unblock, 2, 6),
            operation(Effect::Block, 3, 7),
            operation(Effect::SeeTaken, 8, 9),
        ];
        explain(&operations).expect("a seat may be blocked, freed and blocked again");
    }

    #[test]
    fn a_search_that_gives_up_has_failed() {
        let takes =
            (0..40).map(|hold| Operation { is_optional: false, ..operation(Effect::Take(HoldId(hold)), 0, 99) });
        let frees = (0..40).map(|hold| operation(Effect::Free(HoldId(hold)), 0, usize::MAX));
        let never = operation(Effect::See(HoldId(77)), 0, 99);
        let error = explain(&takes.chain(frees).chain([never]).collect::<Vec<_>>()).expect_err("no valid order exists");
        assert!(error.contains("gave up"), "{error}");
    }

    #[test]
    fn unanswered_call_explains_one_refusal() {
        let refused = |called| operation(Effect::SeeTaken, called, called + 1);
        let one = operation(Effect::Take(HoldId(1)), 6, 7);
        let explain = |operations: &[Operation], strangers: &[usize]| search(operations, strangers, 1_000);
        explain(&[refused(2)], &[]).expect_err("a refusal requires a hold");
        explain(&[refused(2)], &[1]).expect("an unknown hold explains a refusal");
        explain(&[refused(2)], &[4]).expect_err("a later hold must not explain a refusal");
        explain(&[refused(2), refused(4), one], &[1]).expect("an unknown hold may have been released");
        let free = operation(Effect::Free(HoldId(1)), 8, 9);
        explain(&[refused(2), one, free, refused(10)], &[1]).expect_err("an unknown hold must apply only once");
        explain(&[refused(2), one, free, refused(10)], &[1, 3]).expect("each refusal has its own unknown hold");
        explain(&[one, operation(Effect::Take(HoldId(2)), 8, 9)], &[1]).expect_err("an unknown hold frees no seat");
    }

    #[test]
    fn free_seat_is_sold_only_by_late_payment() {
        let (take, free) = (operation(Effect::Take(HoldId(1)), 0, 1), operation(Effect::Free(HoldId(1)), 2, 3));
        let sold = |effect| operation(effect, 4, 5);
        explain(&[take, free, sold(Effect::Sell(HoldId(1)))]).expect_err("a released hold must not be sold");
        explain(&[take, free, sold(Effect::SellLate(HoldId(1)))]).expect("a free seat may be sold late");
        let other = operation(Effect::Take(HoldId(2)), 3, 3);
        explain(&[take, free, other, sold(Effect::SellLate(HoldId(1)))]).expect_err("a retaken seat must not be sold");
    }

    fn check(looks: Vec<Look>) -> Result<(), String> {
        let mut checker = Linearizable::default();
        checker.observe(&joined(looks))?;
        checker.finish(&Look::default())
    }

    #[test]
    fn a_seat_with_two_owners_is_noticed() {
        let epoch = EPOCH.as_millis() as u64;
        let mut stage = Stage::without_queue();
        stage.set_time(epoch);
        let (opened, first) = (stage.open(), stage.hold(ANN, &[SeatId(4)]));
        let refused = stage.hold(BOB, &[SeatId(4)]);
        let hold = HoldId::new(stage.group(), 1);
        let released = stage.run(ShardCommand::ReleaseHold(ReleaseHold { hold, user: ANN }));
        let second = stage.hold(BOB, &[SeatId(4)]);
        let all = vec![opened.clone(), first.clone(), refused, released, second.clone()];
        check(all).expect("the unmodified history is valid");
        check(vec![opened, first, second]).expect_err("a second hold requires a release");
    }

    /// Ann holds seat 4 for 120 s. Then Bob is refused, but no client knows of her hold.
    fn refused(answer: impl FnOnce(&mut Vec<Happening>)) -> Result<(), String> {
        let mut stage = Stage::without_queue();
        stage.set_time(EPOCH.as_millis() as u64);
        let opened = stage.open();
        let mut first = stage.hold(ANN, &[SeatId(4)]);
        answer(&mut first.happenings);
        check(vec![opened, first, stage.hold(BOB, &[SeatId(4)])])
    }

    #[test]
    fn unobserved_hold_explains_refusal() {
        refused(|_| {}).expect("the known hold explains the refusal");
        refused(Vec::clear).expect_err("a refusal requires a hold");
        refused(|happenings| drop(happenings.pop())).expect("a hold with an unknown outcome explains the refusal");
    }

    #[test]
    fn unobserved_offer_explains_refusal() {
        let waiting = |happenings: &mut Vec<Happening>| {
            let Some(Happening::Called(call)) = happenings.first() else { return };
            let showtime = ShowtimeId::new(call.group, 1);
            let request = JoinWaitlist { showtime, user: ANN, quantity: 3, category: None, together: true };
            let request = Ask::Shard(Box::new(ShardCommand::JoinWaitlist(request)));
            *happenings = vec![Happening::Called(Arc::new(Call { ask: request, ..(**call).clone() }))];
        };
        refused(waiting).expect("a waitlist offer may explain the refusal");
    }
}
