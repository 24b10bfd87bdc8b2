//! The speed of a queue, from which servers and browsers estimate a wait.
//!
//! The engine measures the recent admission rate, which is misleading at the start of a sale. The first buyers are
//! called at the configured rate until capacity is reached; later ones are called only as others leave. The estimate
//! therefore relies on a typical shopping time until as many buyers have left as the sale admits at once.

use crate::bodies::queue_status::QueuePace;
use vestibule_engine::{QueueState, ShowtimeView, Supply};

/// The minutes that a buyer usually takes to choose and pay.
const TYPICAL_SHOPPING_MINUTES: f64 = 4.0;

/// The measured rate is fully trusted only after this many buyers have been served.
const SAMPLE_MIN: f64 = 8.0;

/// A queue that calls fewer buyers per minute than this is slow.
const SLOW_PER_MINUTE: f64 = 10.0;

impl QueuePace {
    /// The pace after `called` people have had their turn, of whom `served` used it. `None` unless the queue is open.
    pub fn after_calls(status: &ShowtimeView, supply: &Supply, called: u64, served: u64) -> Option<Self> {
        if status.state != QueueState::Open {
            return None;
        }
        let admission = &status.sale.admission;
        let capacity = f64::from(admission.active_max.max(1));
        let rate = f64::from(admission.rate_per_minute.max(1));
        let stalled = is_full(status, supply) && status.rate_achieved == 0;

        // All rates are in people per minute.
        let usual = rate.min(capacity / TYPICAL_SHOPPING_MINUTES.min(admission.session_ttl.0 as f64 / 60_000.0));
        let measured = match status.rate_achieved {
            0 if stalled => usual,
            0 => rate,
            // The engine rounds down.
            1 => rate.min(1.5),
            achieved => achieved.into(),
        };
        let trust =
            if usual < rate { ((served as f64 - capacity) / capacity.max(SAMPLE_MIN)).clamp(0.0, 1.0) } else { 1.0 };
        let per_minute = trust * measured + (1.0 - trust) * usual;
        let active_max = u64::from(admission.active_max);
        let is_filling = called < active_max && usual < rate;
        Some(Self {
            per_minute,
            free_capacity: if is_filling { active_max.saturating_sub(status.active) } else { 0 },
            max_active: admission.active_max,
            slow: status.active >= active_max && per_minute < rate.min(SLOW_PER_MINUTE),
            stalled,
        })
    }

    /// The seconds until `turns` more people are called. `queue-view.js` has the same formula.
    pub fn wait_secs(&self, turns: u64, rate_per_minute: u32) -> u64 {
        let waiting = turns.saturating_sub(self.free_capacity) as f64 / self.per_minute;
        (waiting.max(turns as f64 / f64::from(rate_per_minute.max(1))) * 60.0).ceil() as u64
    }
}

/// Whether admission is stalled until a buyer leaves. Each admitted buyer counts against capacity and against one free
/// seat.
pub fn is_full(status: &ShowtimeView, supply: &Supply) -> bool {
    status.active >= supply.callable().min(status.sale.admission.active_max.into())
}
