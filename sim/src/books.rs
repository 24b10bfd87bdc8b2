//! The books of the payment provider. All gateways share them, and they outlive them.

use crate::names::PROVIDER;
use crate::trace::Trace;
use crate::visits::{Charged, Refunded, Visits};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use vestibule_engine::{OrderId, PaymentId, PaymentOutcome};

/// What the provider has decided, and the notices that it has yet to send. Clones share it.
#[derive(Clone)]
pub(crate) struct Books {
    trace: Trace,
    pub(crate) visits: Visits,
    inner: Arc<Mutex<Inner>>,
}

#[derive(Default)]
struct Inner {
    charges: BTreeMap<PaymentId, Charged>,
    refunds: BTreeMap<PaymentId, Refunded>,
    /// Orders of which a refund has failed.
    bounced: BTreeSet<OrderId>,
    /// The notices to send, and when.
    notices: Vec<(Duration, Charged)>,
    is_closed: bool,
}

impl Books {
    /// Empty books. Every decision is noted in `visits` too.
    pub(crate) fn new(trace: Trace, visits: Visits) -> Self {
        Self { trace, visits, inner: Arc::default() }
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("no holder of this lock panics")
    }

    /// Decides a charge, and plans its notice. A payment id that is known keeps its first outcome, whatever this charge
    /// is for. Returns the outcome; `None` once the books are closed.
    pub(crate) fn decide(&self, charged: Charged, notice_after: Duration) -> Option<PaymentOutcome> {
        let mut inner = self.lock();
        if inner.is_closed {
            return None;
        }
        let known = inner.charges.get(&charged.payment).copied();
        if known.is_none() {
            inner.charges.insert(charged.payment, charged);
            inner.notices.push((self.trace.now() + notice_after, charged));
        }
        drop(inner);
        let outcome = known.map_or(charged.outcome, |known| known.outcome);
        let asked = Charged { outcome, ..charged };
        if known != Some(asked) {
            self.visits.note_charge(PROVIDER, asked);
        }
        Some(outcome)
    }

    /// Whether it took money for an order.
    pub(crate) fn has_charged(&self, order: OrderId) -> bool {
        let is_of = |charged: &Charged| charged.order == order && charged.outcome == PaymentOutcome::Succeeded;
        self.lock().charges.values().any(is_of)
    }

    /// Decides a refund. An id that is known keeps its first outcome, and another amount under it is noted in `visits`.
    /// At most one refund of an order fails.
    pub(crate) fn refund(&self, refunded: Refunded) -> PaymentOutcome {
        let mut inner = self.lock();
        let known = inner.refunds.get(&refunded.refund).copied();
        let mut asked = known.map_or(refunded, |known| Refunded { outcome: known.outcome, ..refunded });
        if known.is_none() {
            if asked.outcome == PaymentOutcome::Failed && !inner.bounced.insert(asked.order) {
                asked.outcome = PaymentOutcome::Succeeded;
            }
            inner.refunds.insert(asked.refund, asked);
        }
        drop(inner);
        if known != Some(asked) {
            self.visits.note_refund(PROVIDER, asked);
        }
        asked.outcome
    }

    /// The outcome of a charge, if it was decided.
    pub(crate) fn outcome_of(&self, payment: PaymentId) -> Option<PaymentOutcome> {
        self.lock().charges.get(&payment).map(|charged| charged.outcome)
    }

    pub(crate) fn add_notice(&self, charged: Charged, after: Duration) {
        self.lock().notices.push((self.trace.now() + after, charged));
    }

    /// Takes the notices that are due, or all.
    pub(crate) fn take_due(&self, all: bool) -> Vec<Charged> {
        let now = self.trace.now();
        let due = self.lock().notices.extract_if(.., |(at, _)| all || *at <= now).collect::<Vec<_>>();
        due.into_iter().map(|(_, charged)| charged).collect()
    }

    /// Closes the books if all notices were sent, and returns whether they are closed. Nothing is decided after that.
    pub(crate) fn close(&self) -> bool {
        let mut inner = self.lock();
        inner.is_closed = inner.notices.is_empty();
        inner.is_closed
    }
}
