//! The simulated payment provider's ledger. It is shared by all gateways and survives their restarts.

mod fake_account;
mod pages;
mod refunds;

pub(crate) use pages::Choice;
pub(crate) use refunds::RefundPlan;

use crate::names::PROVIDER;
use crate::trace::Trace;
use crate::visits::{Charged, Visits};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use vestibule_engine::{OrderId, PaymentId, PaymentOutcome, Timestamp};
use vestibule_payments::WebhookEvent;

const CALLS_IN_OUTAGE: &str = "calls-in-outage";

/// The provider's decisions and pending webhooks. Clones share state.
#[derive(Clone)]
pub(crate) struct ProviderLedger {
    trace: Trace,
    pub(crate) visits: Visits,
    inner: Arc<Mutex<Inner>>,
}

#[derive(Default)]
struct Inner {
    charges: BTreeMap<PaymentId, Charged>,
    pages: BTreeMap<String, pages::Page>,
    /// The first response for each idempotency key that requested a hosted payment page.
    page_keys: BTreeMap<(PaymentId, Timestamp), Option<String>>,
    refunds: Vec<refunds::Refund>,
    /// Refund idempotency keys with a stored error, and when it was stored.
    stored_errors: BTreeMap<PaymentId, Duration>,
    /// Orders with a failed refund.
    failed: BTreeSet<OrderId>,
    /// Token charges awaiting a webhook, with their due times.
    charge_webhooks: Vec<(Duration, Charged)>,
    /// Unsent webhooks for hosted payments and their refunds.
    page_webhooks: Vec<WebhookEvent>,
    /// The account at a fake of a real provider, which then replaces `pages` and `refunds`.
    fake: Option<fake_account::FakeAccount>,
    /// The number of injected outages that are in effect.
    outages: usize,
    is_closed: bool,
    counts: BTreeMap<&'static str, u64>,
}

impl Inner {
    fn count(&mut self, what: &'static str) {
        *self.counts.entry(what).or_default() += 1;
    }
}

impl ProviderLedger {
    /// Creates an empty ledger. Every decision is also recorded in `visits`.
    pub(crate) fn new(trace: Trace, visits: Visits) -> Self {
        Self { trace, visits, inner: Arc::default() }
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("no holder of this lock panics")
    }

    /// Decides a token charge and schedules its webhook. A known payment id keeps its first outcome, even if the charge
    /// differs. A closed ledger declines new charges without a webhook. It must answer, because a gateway retries a
    /// charge for as long as its order is open.
    pub(crate) fn decide(&self, charged: Charged, notice_after: Duration) -> PaymentOutcome {
        let mut inner = self.lock();
        let charged = if inner.is_closed { Charged { outcome: PaymentOutcome::Failed, ..charged } } else { charged };
        let known = inner.charges.get(&charged.payment).copied();
        if known.is_none() {
            inner.charges.insert(charged.payment, charged);
            if !inner.is_closed {
                inner.charge_webhooks.push((self.trace.now() + notice_after, charged));
            }
        }
        drop(inner);
        let outcome = known.map_or(charged.outcome, |known| known.outcome);
        let asked = Charged { outcome, ..charged };
        if known != Some(asked) {
            self.visits.note_charge(PROVIDER, asked);
        }
        outcome
    }

    /// Whether the provider collected money for an order.
    pub(crate) fn has_charged(&self, order: OrderId) -> bool {
        let is_of = |charged: &Charged| charged.order == order && charged.outcome == PaymentOutcome::Succeeded;
        self.lock().charges.values().any(is_of)
    }

    /// The outcome of a charge, if it was decided.
    pub(crate) fn outcome_of(&self, payment: PaymentId) -> Option<PaymentOutcome> {
        self.lock().charges.get(&payment).map(|charged| charged.outcome)
    }

    pub(crate) fn schedule_webhook(&self, charged: Charged, after: Duration) {
        self.lock().charge_webhooks.push((self.trace.now() + after, charged));
    }

    /// Takes the token charges whose webhooks are due, or all of them if `all` is set.
    pub(crate) fn take_due(&self, all: bool) -> Vec<Charged> {
        let now = self.trace.now();
        let due = self.lock().charge_webhooks.extract_if(.., |(at, _)| all || *at <= now).collect::<Vec<_>>();
        due.into_iter().map(|(_, charged)| charged).collect()
    }

    /// Applies the changes that are due (or all scheduled changes) and takes the resulting webhooks.
    pub(crate) fn take_page_webhooks(&self, all: bool) -> Vec<WebhookEvent> {
        let mut inner = self.lock();
        let until = if all { Duration::MAX } else { self.trace.now() };
        self.apply_bank_responses(&mut inner, until);
        self.advance_refunds(&mut inner, until);
        std::mem::take(&mut inner.page_webhooks)
    }

    /// Closes the ledger if no change or webhook is pending, and returns whether it is closed. A closed ledger collects
    /// no more money.
    pub(crate) fn close(&self) -> bool {
        let mut inner = self.lock();
        inner.is_closed = inner.charge_webhooks.is_empty()
            && inner.page_webhooks.is_empty()
            && inner.fake.as_ref().is_none_or(fake_account::FakeAccount::is_settled)
            && !inner.pages.values().any(pages::Page::waits_for_bank)
            && !inner.refunds.iter().any(refunds::Refund::will_change);
        inner.is_closed
    }

    pub(crate) fn is_closed(&self) -> bool {
        self.lock().is_closed
    }

    /// Makes every call to the provider fail, until the outage ends.
    pub(crate) fn begin_outage(&self) {
        self.lock().outages += 1;
    }

    pub(crate) fn end_outage(&self) {
        self.lock().outages -= 1;
    }

    /// Whether a call that arrives now meets an outage. Counts the calls that do.
    pub(crate) fn meets_outage(&self) -> bool {
        let mut inner = self.lock();
        let is_down = inner.outages > 0;
        if is_down {
            inner.count(CALLS_IN_OUTAGE);
        }
        is_down
    }

    /// Whether any call has met an outage.
    pub(crate) fn has_outage_taken_effect(&self) -> bool {
        self.lock().counts.contains_key(CALLS_IN_OUTAGE)
    }

    /// Counts a rare case.
    pub(crate) fn count(&self, what: &'static str) {
        self.lock().count(what);
    }

    /// The count of each rare case.
    pub(crate) fn counts(&self) -> BTreeMap<&'static str, u64> {
        self.lock().counts.clone()
    }
}
