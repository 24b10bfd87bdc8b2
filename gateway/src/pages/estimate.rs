//! Wait time estimates for queued buyers.
//!
//! The engine measures the recent admission rate, which is misleading at the start of a sale. The first buyers are
//! called at the configured rate until capacity is reached; later ones are called only as others leave. The estimate
//! therefore relies on a typical shopping time until as many buyers have left as the sale admits at once.

use super::showtime_context::available_count;
use vestibule_engine::{QueueState, ShowtimeView, TicketView};
use vestibule_web::views::Delay;

/// The minutes that a buyer usually takes to choose and pay.
const TYPICAL_SHOPPING_MINUTES: f64 = 4.0;
/// A queue that calls fewer buyers per minute than this is slow. The status reports the rate as an integer, which is
/// too coarse below this value.
const SLOW_PER_MINUTE: u32 = 10;

/// The estimated wait in an open queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Estimate {
    pub(super) secs: u64,
    pub(super) delay: Option<Delay>,
}

/// Estimates the wait until `turns` more queue positions are called, including the ticket's own. `None` unless the
/// queue is open.
pub(super) fn estimate(turns: u64, ticket: &TicketView, status: &ShowtimeView) -> Option<Estimate> {
    if status.state != QueueState::Open {
        return None;
    }
    let admission = &status.sale.admission;
    let (capacity, rate) = (f64::from(admission.active_max.max(1)), f64::from(admission.rate_per_minute.max(1)));
    let turns = turns.max(1) as f64;
    let is_full = is_full(status);
    let is_stalled = is_full && status.rate_achieved == 0;

    // All rates are in queue positions per minute.
    let usual = rate.min(capacity / TYPICAL_SHOPPING_MINUTES.min(admission.session_ttl.0 as f64 / 60_000.0));
    let measured = match (status.rate_achieved, ticket.ahead.zip(ticket.eta_secs)) {
        (0, _) if !is_full => rate,
        (..SLOW_PER_MINUTE, Some((ahead @ 1.., secs @ 1..))) => rate.min(ahead as f64 * 60.0 / secs as f64),
        (0, _) => usual,
        (achieved, _) => achieved.into(),
    };
    let speed = if is_stalled {
        measured.min(usual)
    } else if usual < rate {
        let trust = (status.cursor as f64 / capacity - 1.0).clamp(0.0, 1.0);
        trust * measured + (1.0 - trust) * usual
    } else {
        measured
    };
    // Buyers who fit into the free capacity do not wait for anyone to leave.
    let without_room = (turns - (capacity - status.active as f64).max(0.0)).max(0.0);
    let minutes = if status.cursor < admission.active_max.into() && usual < rate {
        (without_room / speed).max(turns / rate)
    } else {
        turns / speed
    };
    let is_slow = status.active >= admission.active_max.into() && speed < rate.min(SLOW_PER_MINUTE.into());
    let delay =
        if is_stalled { Some(Delay::Still) } else { is_slow.then_some(Delay::Slow { room: admission.active_max }) };
    Some(Estimate { secs: (minutes * 60.0).ceil() as u64, delay })
}

/// Whether admission is stalled until a buyer leaves. Each admitted buyer counts against capacity and against one free
/// seat.
pub(super) fn is_full(status: &ShowtimeView) -> bool {
    status.active >= available_count(status).min(status.sale.admission.active_max.into())
}
