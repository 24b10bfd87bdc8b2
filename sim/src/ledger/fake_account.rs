//! An account at the fake of Stripe or Mollie. The fake keeps the books, and the ledger reports every change in them to
//! the checkers. It reads them directly, not through the adapter that is being tested.

use super::{Choice, ProviderLedger};
use crate::clock::EPOCH;
use crate::names::PROVIDER;
use crate::visits::{Charged, Refunded};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use vestibule_engine::{Currency, Money, PaymentOutcome};
use vestibule_fakes::{Fake, RefundFate, Sent, Service};

/// The base URL of the provider's API and payment pages.
const FAKE_URL: &str = "https://provider.example";
/// How long refunds stay pending.
const REFUND_DELAY: Duration = Duration::from_secs(3);

pub(super) struct FakeAccount {
    service: Service,
    fake: Fake,
    /// The references of the payments that have been reported as paid.
    charged: BTreeSet<String>,
    /// The last reported state of each refund, by its payment's reference and its index.
    refunds: BTreeMap<(String, usize), RefundFate>,
    /// When the pending refunds end.
    refunds_end_at: Option<Duration>,
    /// The bank's responses to pending payments: their times and outcomes.
    bank: BTreeMap<String, (Duration, PaymentOutcome)>,
    /// The payments that their buyers pay just before a gateway cancels them.
    pays_at_cancel: BTreeSet<String>,
    /// Webhooks that have not been taken yet.
    webhooks: Vec<Sent>,
}

impl FakeAccount {
    /// Whether no change and no webhook is pending.
    pub(super) fn is_settled(&self) -> bool {
        self.bank.is_empty() && self.refunds_end_at.is_none() && self.webhooks.is_empty()
    }
}

impl ProviderLedger {
    /// Replaces the simulated provider with a fake of this one.
    pub(crate) fn use_fake(&self, service: Service) {
        let trace = self.trace.clone();
        let fake = Fake::new(service, FAKE_URL, move || (EPOCH + trace.now()).as_millis() as u64);
        self.lock().fake = Some(FakeAccount {
            service,
            fake,
            charged: Default::default(),
            refunds: Default::default(),
            refunds_end_at: Default::default(),
            bank: Default::default(),
            pays_at_cancel: Default::default(),
            webhooks: Default::default(),
        });
    }

    pub(crate) fn fake(&self) -> Option<(Service, Fake)> {
        self.lock().fake.as_ref().map(|account| (account.service, account.fake.clone()))
    }

    /// Whether the provider charges card tokens. The real adapters have only hosted pages.
    pub(crate) fn takes_tokens(&self) -> bool {
        self.lock().fake.is_none()
    }

    pub(super) fn choose_at_fake(&self, reference: &str, choice: Choice) {
        let now = self.trace.now();
        self.with_fake(|FakeAccount { fake, bank, pays_at_cancel, .. }| match choice {
            Choice::Now(PaymentOutcome::Succeeded) => _ = fake.pay(reference),
            Choice::Now(PaymentOutcome::Failed) => _ = fake.decline(reference),
            Choice::Later(outcome, after) => {
                bank.extend(fake.pay_later(reference).then(|| (reference.to_owned(), (now + after, outcome))));
            }
            Choice::LastMoment => _ = pays_at_cancel.insert(reference.to_owned()),
        });
    }

    /// Lets a buyer who waited for the last moment pay, before a request to `url` cancels the payment.
    pub(crate) fn before_cancel(&self, url: &str) {
        let is_closed = self.is_closed();
        self.with_fake(|FakeAccount { fake, pays_at_cancel, .. }| {
            let waiting = pays_at_cancel.iter().filter(|reference| !is_closed && url.contains(*reference));
            waiting.for_each(|reference| _ = fake.pay(reference));
        });
    }

    /// Applies the changes that are due, or all scheduled ones, and takes the fake's webhooks.
    pub(crate) fn take_fake_webhooks(&self, all: bool) -> Vec<Sent> {
        let until = if all { Duration::MAX } else { self.trace.now() };
        self.with_fake(|FakeAccount { service, fake, bank, refunds, refunds_end_at, .. }| {
            for (reference, (_, outcome)) in bank.iter().filter(|(_, (at, _))| *at <= until) {
                fake.settle(reference, *outcome == PaymentOutcome::Succeeded);
            }
            bank.retain(|_, (at, _)| *at > until);
            if refunds_end_at.take_if(|at| *at <= until).is_some() {
                // About a third of the pending refunds fail.
                fake.end_refunds(!refunds.len().is_multiple_of(3));
            }
            // Mollie cannot cancel an open payment, and its expiry would outlast the run.
            if all && *service == Service::Mollie {
                fake.payments().iter().for_each(|reference| _ = fake.decline(reference));
            }
        });
        self.lock().fake.as_mut().map(|account| std::mem::take(&mut account.webhooks)).unwrap_or_default()
    }

    /// Reports the changes that a request to the fake has made.
    pub(crate) fn after_request(&self) {
        self.with_fake(|_| {});
    }

    /// Changes the account, and reports its new charges and refunds.
    fn with_fake(&self, change: impl FnOnce(&mut FakeAccount)) {
        let inner = &mut *self.lock();
        let Some(account) = &mut inner.fake else { return };
        change(account);
        account.webhooks.extend(account.fake.take_notices());
        let name = if account.service == Service::Stripe {
            ["stripe-paid", "stripe-refund"]
        } else {
            ["mollie-paid", "mollie-refund"]
        };
        for (reference, paid) in account.fake.paid() {
            let currency = Currency::new(&paid.currency).expect("the fake accepts only currency codes");
            let payment = id(&paid.metadata["payment"]);
            let order = id(&paid.metadata["order"]);
            let amount = Money { amount: paid.amount, currency };
            let charged = Charged { payment, order, amount, outcome: PaymentOutcome::Succeeded };
            if account.charged.insert(reference.clone()) {
                inner.charges.insert(payment, charged);
                *inner.counts.entry(name[0]).or_default() += 1;
                self.visits.note_charge(PROVIDER, charged);
            }
            for (index, refund) in paid.refunds.into_iter().enumerate() {
                if account.refunds.insert((reference.clone(), index), refund.state) == Some(refund.state) {
                    continue;
                }
                let outcome = match refund.state {
                    RefundFate::Hangs => {
                        account.refunds_end_at.get_or_insert(self.trace.now() + REFUND_DELAY);
                        continue;
                    }
                    RefundFate::Arrives => PaymentOutcome::Succeeded,
                    RefundFate::Fails => PaymentOutcome::Failed,
                };
                *inner.counts.entry(name[1]).or_default() += 1;
                let amount = Money { amount: refund.amount, currency };
                let refund = id(&refund.metadata["refund"]);
                self.visits.note_refund(PROVIDER, Refunded { refund, order, of: Some(payment), amount, outcome });
            }
        }
    }
}

fn id<T: std::str::FromStr>(metadata: &Value) -> T {
    metadata.as_str().and_then(|id| id.parse().ok()).expect("the adapters store Vestibule's ids as metadata")
}
