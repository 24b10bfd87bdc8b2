//! The backoff schedule for polling providers and retrying refunds. Webhooks usually arrive first, so polling is a
//! fallback, and its interval grows with the transaction's age.

use vestibule_engine::{Millis, OrderState, OrderView, Timestamp, Transaction, TransactionState};

const SECOND: u64 = 1_000;
const MINUTE: u64 = 60 * SECOND;
const HOUR: u64 = 60 * MINUTE;
/// How long a payment or refund is polled at most. The slowest payment methods and disputes end within this time.
pub(super) const POLL_AGE_MAX: Millis = Millis(120 * 24 * HOUR);
/// The reconciler's shortest round interval.
const NEXT_ROUND: u64 = 3 * SECOND;
/// How long before an order's deadline its payment is cancelled: a few reconciler rounds.
const MARGIN: u64 = 15 * SECOND;

fn after_clamped(now: Timestamp, span: u64, (min, max): (u64, u64)) -> Timestamp {
    now + Millis(span.clamp(min, max))
}

/// When a hosted-page payment is cancelled. A buyer who starts at the last moment still gets time to pay.
fn payment_deadline(order: &OrderView, payment: &Transaction) -> Timestamp {
    let margin = MARGIN.min((order.pay_by - order.placed_at).0 / 4);
    Timestamp(order.pay_by.0.saturating_sub(margin)).max(payment.begun_at + Millis(margin))
}

/// Whether the payment should no longer be payable.
pub(super) fn should_cancel(order: &OrderView, payment: &Transaction, now: Timestamp) -> bool {
    order.state != OrderState::PendingPayment || now >= payment_deadline(order, payment)
}

/// When to poll a payment next. `page` is its transaction if it uses a hosted page.
pub(super) fn next_payment_poll(
    order: &OrderView,
    page: Option<&Transaction>,
    begun_at: Timestamp,
    now: Timestamp,
) -> Timestamp {
    let age = (now - begun_at).0;
    match page {
        None => after_clamped(now, age / 16, (NEXT_ROUND, HOUR)),
        Some(page) if page.state == TransactionState::Pending => after_clamped(now, age / 4, (15 * SECOND, HOUR)),
        Some(page) if should_cancel(order, page, now) => {
            after_clamped(now, (now - payment_deadline(order, page)).0 / 4, (10 * SECOND, HOUR))
        }
        Some(page) => after_clamped(now, age, (MINUTE, HOUR)).min(payment_deadline(order, page)),
    }
}

/// When to poll a payment that is still open although its order's deadline has passed, and that the provider cannot
/// cancel. It expires by itself, and the provider sends a webhook then. `None` before the deadline.
pub(super) fn next_abandoned_poll(order: &OrderView, now: Timestamp) -> Option<Timestamp> {
    (now >= order.pay_by).then(|| after_clamped(now, (now - order.pay_by).0, (MINUTE, HOUR)))
}

/// When to retry or poll a refund that became due at `since`. `is_pending` means that it waits for a provider.
pub(super) fn next_refund_poll(since: Timestamp, is_pending: bool, now: Timestamp) -> Timestamp {
    let age = (now - since).0;
    if is_pending {
        after_clamped(now, age / 4, (10 * MINUTE, 6 * HOUR))
    } else {
        after_clamped(now, age / 8, (NEXT_ROUND, HOUR))
    }
}
