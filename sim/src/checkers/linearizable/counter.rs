//! Translates the counter's calls into effects on seats.

use super::Hold;
use super::register::Effect;
use std::collections::BTreeMap;
use vestibule_engine::{
    HoldId, OrderId, OrderState, Outcome, Refusal, Reply, SeatChoice, SeatId, ShardCommand, ShowtimeId,
};

/// One effect of a call on some seats.
pub(super) struct Step {
    pub(super) showtime: ShowtimeId,
    pub(super) seats: Vec<SeatId>,
    pub(super) effect: Effect,
    /// Whether the effect occurred if the call succeeded.
    pub(super) is_certain: bool,
}

/// Records what a call implies about holds. `reply` is `None` if the outcome is unknown.
pub(super) fn learn(
    command: &ShardCommand,
    reply: Option<&Reply>,
    holds: &mut BTreeMap<HoldId, Hold>,
    orders: &BTreeMap<OrderId, HoldId>,
) {
    match command {
        _ if reply.is_some_and(|reply| reply.result.is_err()) => {}
        ShardCommand::HoldAtCounter(request) => {
            for hold in holds.values_mut().filter(|hold| hold.user == request.customer) {
                hold.is_granted = true;
                hold.is_changed |= request.remove.is_some() || reply.is_none();
            }
        }
        // An order's seats are tracked under its first hold.
        ShardCommand::ExchangeSeats(request) => {
            let seats = holds.get(&request.exchange.hold).map(|hold| hold.seats.clone()).unwrap_or_default();
            if let Some(hold) = orders.get(&request.exchange.order).and_then(|id| holds.get_mut(id)) {
                hold.seats.extend(seats);
            }
        }
        _ => {}
    }
}

/// The effects of a call. `result` is `None` if the outcome is unknown.
pub(super) fn steps(
    command: &ShardCommand,
    result: Option<&Result<Outcome, Refusal>>,
    holds: &BTreeMap<HoldId, Hold>,
    orders: &BTreeMap<OrderId, HoldId>,
) -> Vec<Step> {
    let mut steps = Vec::new();
    // Without `seats`, the effect may have occurred on any seat that the hold is known to have had.
    let mut put = |id: HoldId, seats: Option<&[SeatId]>, effect| {
        steps.extend(holds.get(&id).map(|hold| Step {
            showtime: hold.showtime,
            seats: seats.map_or_else(|| hold.seats.iter().copied().collect(), <[SeatId]>::to_vec),
            effect,
            is_certain: seats.is_some(),
        }));
    };
    match (command, result) {
        (_, Some(Err(_))) => {}
        (ShardCommand::HoldAtCounter(request), _) => {
            for (&id, _) in holds.iter().filter(|(_, hold)| hold.user == request.customer) {
                match result {
                    Some(Ok(Outcome::Held { hold })) if hold.hold != id => continue,
                    Some(Ok(Outcome::Held { hold })) => put(id, Some(&hold.places.seats), Effect::HaveAtCounter(id)),
                    _ => put(id, None, Effect::HaveAtCounter(id)),
                }
                if let Some(SeatChoice::Named(seats)) = &request.remove {
                    put(id, Some(seats), Effect::Free(id));
                }
            }
        }
        (ShardCommand::SellAtCounter(request), Some(Ok(Outcome::Ordered { order }))) => {
            let effect = if order.state == OrderState::Completed { Effect::Sell } else { Effect::See };
            put(request.hold, Some(&order.places.seats), effect(request.hold));
        }
        (ShardCommand::SellAtCounter(request), None) => put(request.hold, None, Effect::Sell(request.hold)),
        // Voiding a voided sale frees nothing.
        (ShardCommand::VoidSale(request), _) => {
            orders.get(&request.order).into_iter().for_each(|&id| put(id, None, Effect::Void(id)));
        }
        (ShardCommand::ExchangeSeats(request), _) => {
            let from = request.exchange.hold;
            if let Some((&to, hold)) = orders.get(&request.exchange.order).zip(holds.get(&from)) {
                let old: Vec<SeatId> =
                    request.exchange.line_ids.iter().filter_map(|line_id| line_id.as_seat()).collect();
                // The simulator never changes the hold of an exchange, so the hold has all of its known seats.
                let new: Vec<SeatId> = hold.seats.iter().copied().collect();
                put(to, Some(&old), Effect::Free(to));
                put(from, Some(&new), Effect::Exchange { from, to });
            }
        }
        _ => {}
    }
    steps
}
