//! What a gateway keeps about payment providers: its accounts, and how often it has asked.

use lru::LruCache;
use parking_lot::{Mutex, RwLock};
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{OrderId, PaymentId};
use vestibule_payments::Accounts;
use vestibule_payments::sandbox::Sandbox;

/// The least time between two looks at one order for the same reason. Anybody can reload a page or repeat a notice, and the
/// calls of an account are limited.
const POLL_INTERVAL_MIN: Duration = Duration::from_secs(1);
const TRACKED_POLLS_MAX: NonZeroUsize = NonZeroUsize::new(16_384).expect("it is not 0");
/// The least time between two warnings about providers.
const WARNING_INTERVAL_MIN: Duration = Duration::from_secs(10);

/// Why somebody from outside wants a look at an order's money.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum PollTrigger {
    Buyer,
    Webhook { payment: PaymentId, of_returns: bool },
}

pub(super) struct PaymentProviderState {
    pub(super) accounts: RwLock<Accounts>,
    pub(super) sandbox: RwLock<Option<Arc<Sandbox>>>,
    /// When the last look at an order began, or is going to.
    polls: Mutex<LruCache<(OrderId, PollTrigger), Instant>>,
    warned_at: Mutex<Option<Instant>>,
}

impl Default for PaymentProviderState {
    fn default() -> Self {
        let (accounts, sandbox, warned_at) = Default::default();
        Self { accounts, sandbox, polls: Mutex::new(LruCache::sparse(TRACKED_POLLS_MAX)), warned_at }
    }
}

impl PaymentProviderState {
    /// Waits for the turn of a look. `false` if another one is waiting: that will see all that this one would.
    pub(super) async fn await_poll_slot(&self, order: OrderId, trigger: PollTrigger) -> bool {
        let now = Instant::now();
        let slot = {
            let mut polls = self.polls.lock();
            let last = polls.get(&(order, trigger)).copied();
            if last.is_some_and(|last| last > now) {
                return false;
            }
            let slot = last.map_or(now, |last| now.max(last + POLL_INTERVAL_MIN));
            polls.put((order, trigger), slot);
            slot
        };
        tokio::time::sleep_until(slot).await;
        true
    }

    pub(super) fn may_warn(&self) -> bool {
        let (now, mut warned_at) = (Instant::now(), self.warned_at.lock());
        let is_time = warned_at.is_none_or(|at| now >= at + WARNING_INTERVAL_MIN);
        *warned_at = if is_time { Some(now) } else { *warned_at };
        is_time
    }
}
