//! The gateway's payment provider accounts, the limits on calling them, and the orders of recent payments.

use super::account_limits::AccountLimits;
use lru::LruCache;
use parking_lot::{Mutex, RwLock};
use std::collections::BTreeMap;
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{OrderId, PaymentId};
use vestibule_payments::sandbox::Sandbox;
use vestibule_payments::{Accounts, ReturnState};

/// The minimum interval between polls for one order and trigger. Anyone can reload a page or replay a webhook, and
/// providers rate-limit each account.
const POLL_INTERVAL_MIN: Duration = Duration::from_secs(1);
const TRACKED_POLLS_MAX: NonZeroUsize = NonZeroUsize::new(16_384).expect("the constant is not zero");
const REFERENCES_MAX: NonZeroUsize = NonZeroUsize::new(65_536).expect("the constant is not zero");
/// The minimum interval between logged provider warnings.
const WARNING_INTERVAL_MIN: Duration = Duration::from_secs(10);

/// The external event that triggered a status poll.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum PollTrigger {
    Buyer,
    /// Webhooks may share a poll only if they are equal in everything that decides whether the provider is queried.
    Webhook {
        /// A hash of the account's name and the provider's reference.
        reference: PaymentId,
        of_returns: bool,
        refund: Option<(PaymentId, ReturnState)>,
    },
}

pub(super) struct PaymentProviderState {
    pub(super) accounts: RwLock<Accounts>,
    pub(super) sandbox: RwLock<Option<Arc<Sandbox>>>,
    /// When the latest poll for each order and trigger started, or is scheduled to start.
    polls: Mutex<LruCache<(OrderId, PollTrigger), Instant>>,
    warned_at: Mutex<Option<Instant>>,
    /// By account name. Names come from the configuration, so their number is bounded.
    limits: Mutex<BTreeMap<String, Arc<AccountLimits>>>,
    /// The orders of recently used provider references, for webhooks that name no order.
    references: Mutex<LruCache<String, OrderId>>,
}

impl Default for PaymentProviderState {
    fn default() -> Self {
        let references = Mutex::new(LruCache::sparse(REFERENCES_MAX));
        Self {
            accounts: Default::default(),
            sandbox: Default::default(),
            polls: Mutex::new(LruCache::sparse(TRACKED_POLLS_MAX)),
            warned_at: Default::default(),
            limits: Default::default(),
            references,
        }
    }
}

impl PaymentProviderState {
    /// Waits until the rate limit allows a poll. Returns `false` if another poll is already waiting, which makes this
    /// one redundant.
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

    pub(super) fn limits(&self, account: &str) -> Arc<AccountLimits> {
        Arc::clone(self.limits.lock().entry(account.to_owned()).or_default())
    }

    pub(super) fn remember_references<const N: usize>(&self, order: OrderId, references: [&String; N]) {
        let mut known = self.references.lock();
        references.into_iter().filter(|it| !it.is_empty()).for_each(|it| _ = known.put(it.clone(), order));
    }

    pub(super) fn order_of_reference(&self, reference: &str) -> Option<OrderId> {
        self.references.lock().get(reference).copied()
    }

    pub(super) fn may_warn(&self) -> bool {
        let now = Instant::now();
        let mut warned_at = self.warned_at.lock();
        let is_time = warned_at.is_none_or(|at| now >= at + WARNING_INTERVAL_MIN);
        *warned_at = if is_time { Some(now) } else { *warned_at };
        is_time
    }
}
