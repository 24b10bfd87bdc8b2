//! Payments on the provider's hosted payment page.
//!
//! ```text
//!   Open ──▶ Pending ──▶ Paid, Failed
//!     └────────────────▶ Paid, Failed, Expired
//! ```

use super::{Inner, ProviderLedger};
use crate::names::PROVIDER;
use crate::visits::Charged;
use std::time::Duration;
use vestibule_engine::{Money, OrderId, PaymentId, PaymentOutcome};
use vestibule_payments::{BeginRequest, Cancel, Status, WebhookEvent};

/// A buyer's action on the hosted payment page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Choice {
    /// The payment succeeds or is declined immediately.
    Now(PaymentOutcome),
    /// The bank returns this outcome after this delay.
    Later(PaymentOutcome, Duration),
    /// The buyer pays just before a gateway cancels the payment.
    LastMoment,
}

pub(super) struct Page {
    /// The charge made when the buyer pays. Its amount may differ from the requested one.
    charge: Charged,
    is_wrong: bool,
    status: Status,
    /// The time and outcome of the bank's response.
    bank: Option<(Duration, PaymentOutcome)>,
    pays_at_cancel: bool,
}

impl Page {
    pub(super) fn waits_for_bank(&self) -> bool {
        self.bank.is_some()
    }
}

/// The provider's charge id for a hosted payment.
pub(super) fn charge_of(reference: &str) -> String {
    format!("charge-of-{reference}")
}

impl ProviderLedger {
    /// Creates a payment page for this amount and returns its reference, or `None` on error. A known idempotency key
    /// replays its first response, even if that was an error.
    pub(crate) fn open_page(&self, begin: &BeginRequest, amount: Money, fails: bool) -> Option<String> {
        let mut inner = self.lock();
        let key = (begin.payment, begin.begun_at);
        if let Some(known) = inner.page_keys.get(&key) {
            return known.clone();
        }
        let made = (!fails).then(|| format!("page-{}", inner.pages.len() + 1));
        inner.page_keys.insert(key, made.clone());
        inner.count(if fails { "stored-error" } else { "page" });
        let reference = made?;
        self.trace.note(PROVIDER, format!("{} of {} is {reference}", begin.payment, begin.order));
        let charge = Charged { payment: begin.payment, order: begin.order, amount, outcome: PaymentOutcome::Succeeded };
        let is_wrong = amount != begin.amount;
        let page = Page { charge, is_wrong, status: Status::Open, bank: None, pays_at_cancel: false };
        inner.pages.insert(reference.clone(), page);
        Some(reference)
    }

    /// Applies a buyer's action to a payment page. Does nothing if the page no longer accepts payment.
    pub(crate) fn choose(&self, reference: &str, choice: Choice) {
        if self.fake().is_some() {
            return self.choose_at_fake(reference, choice);
        }
        let mut inner = self.lock();
        let page = inner.pages.get_mut(reference).expect("buyers are sent only to pages that the provider has made");
        if page.status != Status::Open {
            return inner.count("page-was-over");
        }
        match choice {
            Choice::Now(outcome) => self.settle(&mut inner, reference, outcome),
            Choice::Later(outcome, after) => {
                page.status = Status::Pending;
                page.bank = Some((self.trace.now() + after, outcome));
                inner.count("page-pending");
                inner.page_webhooks.push(WebhookEvent { reference: reference.to_owned(), of_returns: false });
            }
            Choice::LastMoment => page.pays_at_cancel = true,
        }
    }

    pub(crate) fn page_status(&self, reference: &str) -> Status {
        self.lock().pages.get(reference).map_or(Status::Unknown, |page| page.status.clone())
    }

    /// Cancels a hosted payment if it is still open.
    pub(crate) fn cancel_page(&self, reference: &str) -> Cancel {
        let mut inner = self.lock();
        let is_closed = inner.is_closed;
        let Some(page) = inner.pages.get_mut(reference).filter(|page| page.status == Status::Open) else {
            return Cancel::TooLate;
        };
        if page.pays_at_cancel && !is_closed {
            inner.count("cancel-too-late");
            self.settle(&mut inner, reference, PaymentOutcome::Succeeded);
            return Cancel::TooLate;
        }
        page.status = Status::Expired;
        self.trace.note(PROVIDER, format!("{reference} is ended"));
        inner.count("page-ended");
        inner.page_webhooks.push(WebhookEvent { reference: reference.to_owned(), of_returns: false });
        Cancel::Canceled
    }

    /// An order's successful hosted payments.
    pub(crate) fn paid_pages(&self, order: OrderId) -> Vec<PaymentId> {
        let is_it = |page: &&Page| page.charge.order == order && matches!(page.status, Status::Paid { .. });
        let inner = self.lock();
        let at_fake = inner.charges.values().filter(|charge| inner.fake.is_some() && charge.order == order);
        inner.pages.values().filter(is_it).map(|page| &page.charge).chain(at_fake).map(|it| it.payment).collect()
    }

    /// Applies the bank responses that are due by `until`.
    pub(super) fn apply_bank_responses(&self, inner: &mut Inner, until: Duration) {
        let due = inner.pages.iter_mut().filter_map(|(reference, page)| {
            page.bank.take_if(|(at, _)| *at <= until).map(|(_, outcome)| (reference.clone(), outcome))
        });
        for (reference, outcome) in due.collect::<Vec<_>>() {
            self.settle(inner, &reference, outcome);
        }
    }

    fn settle(&self, inner: &mut Inner, reference: &str, outcome: PaymentOutcome) {
        let page = inner.pages.get_mut(reference).expect("the caller has already found the page");
        let charged = Charged { outcome, ..page.charge };
        let what = if page.is_wrong { "page-wrong-sum" } else { "page-paid" };
        page.status = match outcome {
            PaymentOutcome::Succeeded => {
                Status::Paid { amount: charged.amount, charge: charge_of(reference), fingerprint: None }
            }
            PaymentOutcome::Failed => Status::Failed,
        };
        inner.count(if outcome == PaymentOutcome::Succeeded { what } else { "page-declined" });
        inner.charges.insert(charged.payment, charged);
        inner.page_webhooks.push(WebhookEvent { reference: reference.to_owned(), of_returns: false });
        self.visits.note_charge(PROVIDER, charged);
    }
}
