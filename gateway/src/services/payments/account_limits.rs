//! The limits on background calls to one provider account: concurrency, and a circuit breaker.

use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::Instant;
use vestibule_payments::ProviderError;

/// How many payments, and how many refunds, of one account a gateway works on at once.
const PAYMENT_CONCURRENCY: usize = 16;
const REFUND_CONCURRENCY: usize = 8;
/// How many calls in a row must go unanswered to open the breaker.
const FAILURES_MAX: u32 = 5;
/// The interval between probes while the breaker is open.
const PROBE_INTERVAL: Duration = Duration::from_secs(3);
/// Anyone can send a webhook about an unknown payment, so such lookups use only a small part of the provider's limit.
const LOOKUP_INTERVAL: Duration = Duration::from_millis(200);
const LOOKUP_WAIT_MAX: Duration = Duration::from_secs(2);

/// One account's limits. Buyers' own requests are exempt, but their results count towards the breaker.
pub(super) struct AccountLimits {
    payments: Arc<Semaphore>,
    refunds: Arc<Semaphore>,
    breaker: Mutex<Breaker>,
    next_lookup_at: Mutex<Instant>,
}

#[derive(Default)]
struct Breaker {
    failures: u32,
    /// Whether the provider rejected the API key in the last call.
    is_key_rejected: bool,
    /// Set while the breaker is open.
    next_probe_at: Option<Instant>,
}

impl Default for AccountLimits {
    fn default() -> Self {
        let [payments, refunds] = [PAYMENT_CONCURRENCY, REFUND_CONCURRENCY].map(|len| Arc::new(Semaphore::new(len)));
        Self { payments, refunds, breaker: Mutex::default(), next_lookup_at: Mutex::new(Instant::now()) }
    }
}

impl AccountLimits {
    /// Waits for a turn, in order of arrival. A refund also waits until no payment is waiting.
    pub(super) async fn acquire(&self, is_refund: bool) -> Option<OwnedSemaphorePermit> {
        let payment = Arc::clone(&self.payments).acquire_owned().await.ok()?;
        if !is_refund {
            return Some(payment);
        }
        drop(payment);
        Arc::clone(&self.refunds).acquire_owned().await.ok()
    }

    /// Waits until an unknown payment may be looked up. Returns `false` at once if too many lookups are waiting.
    pub(super) async fn await_lookup_slot(&self) -> bool {
        let slot = {
            let now = Instant::now();
            let mut next = self.next_lookup_at.lock();
            let slot = now.max(*next);
            if slot > now + LOOKUP_WAIT_MAX {
                return false;
            }
            *next = slot + LOOKUP_INTERVAL;
            slot
        };
        tokio::time::sleep_until(slot).await;
        true
    }

    /// Whether a background call may start. An open breaker allows one probe per interval.
    pub(super) fn allows_call(&self) -> bool {
        let now = Instant::now();
        let mut breaker = self.breaker.lock();
        let Some(next_probe_at) = &mut breaker.next_probe_at else { return true };
        let is_time = *next_probe_at <= now;
        if is_time {
            *next_probe_at = now + PROBE_INTERVAL;
        }
        is_time
    }

    /// Whether the last call went unanswered, or its API key was rejected.
    pub(super) fn is_failing(&self) -> bool {
        let breaker = self.breaker.lock();
        breaker.failures > 0 || breaker.is_key_rejected
    }

    /// Records the result of a call. Returns whether the breaker is open, if that has changed.
    pub(super) fn record_call(&self, error: Option<&ProviderError>) -> Option<bool> {
        let mut breaker = self.breaker.lock();
        breaker.is_key_rejected = matches!(error, Some(ProviderError::BadKey(_)));
        let is_unanswered = matches!(error, Some(ProviderError::NoAnswer(_)));
        breaker.failures = if is_unanswered { breaker.failures.saturating_add(1) } else { 0 };
        let is_open = breaker.failures >= FAILURES_MAX;
        if is_open == breaker.next_probe_at.is_some() {
            return None;
        }
        breaker.next_probe_at = is_open.then(|| Instant::now() + PROBE_INTERVAL);
        Some(is_open)
    }
}
