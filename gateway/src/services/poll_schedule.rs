//! When gateways ask a provider again. Notices usually come first, so these looks only have to find what no notice told, and
//! they get rarer the longer something takes.

use vestibule_engine::{Millis, OrderState, OrderView, Timestamp, Transaction, TransactionState};

const SECOND: u64 = 1_000;
const MINUTE: u64 = 60 * SECOND;
const HOUR: u64 = 60 * MINUTE;
/// Less than the time between two rounds.
const NEXT_ROUND: u64 = 3 * SECOND;
/// How long before the deadline of an order its payment is ended: some rounds.
const MARGIN: u64 = 15 * SECOND;

fn after_clamped(now: Timestamp, span: u64, (min, max): (u64, u64)) -> Timestamp {
    now + Millis(span.clamp(min, max))
}

/// When a payment on a provider's page is ended. Who begins in the last moment still has the time to pay.
fn payment_deadline(order: &OrderView, payment: &Transaction) -> Timestamp {
    let margin = MARGIN.min((order.pay_by - order.placed_at).0 / 4);
    Timestamp(order.pay_by.0.saturating_sub(margin)).max(payment.begun_at + Millis(margin))
}

/// Whether nobody should be able to pay it any more.
pub(super) fn should_cancel(order: &OrderView, payment: &Transaction, now: Timestamp) -> bool {
    order.state != OrderState::PendingPayment || now >= payment_deadline(order, payment)
}

/// The next look at a payment that began then. `page` is its transaction, if it is on a provider's page.
pub(super) fn next_payment_poll(order: &OrderView, page: Option<&Transaction>, begun_at: Timestamp, now: Timestamp) -> Timestamp {
    let age = (now - begun_at).0;
    match page {
        None => after_clamped(now, age / 16, (NEXT_ROUND, HOUR)),
        Some(page) if page.state == TransactionState::Pending => after_clamped(now, age / 4, (15 * SECOND, HOUR)),
        Some(page) if should_cancel(order, page, now) => after_clamped(now, (now - payment_deadline(order, page)).0 / 4, (10 * SECOND, HOUR)),
        Some(page) => after_clamped(now, age, (MINUTE, HOUR)).min(payment_deadline(order, page)),
    }
}

/// The next look at a refund that has been due since then. `is_pending`: the provider has accepted it.
pub(super) fn next_refund_poll(since: Timestamp, is_pending: bool, now: Timestamp) -> Timestamp {
    let age = (now - since).0;
    if is_pending { after_clamped(now, age / 4, (10 * MINUTE, 6 * HOUR)) } else { after_clamped(now, age / 8, (NEXT_ROUND, HOUR)) }
}
