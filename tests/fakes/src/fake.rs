//! The API with which tests control and inspect a fake provider account.

use crate::books::{Books, Outflow, OutflowState, Payment, Service, Stage};
use crate::call::Call;
use crate::faults::ActiveFault;
use crate::middleware::Middleware;
use crate::{RefundFate, Trouble, payout, text};
use aws_lc_rs::hmac;
use bytes::Bytes;
use data_encoding::HEXLOWER;
use futures::future::BoxFuture;
use http::{HeaderMap, Method};
use parking_lot::{Mutex, MutexGuard};
use serde_json::Value;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use vestibule_payments::{Reply, Transport};

/// The number of fakes created in this process. Each is a separate account with its own key and secret.
static ACCOUNTS: AtomicU64 = AtomicU64::new(0);

/// A fake provider account. Clones share the account.
///
/// An unknown payment reference is a bug in the test, and panics in every method except [`page`](Self::page).
#[derive(Clone)]
pub struct Fake(Arc<Account>);

/// A webhook as the provider would send it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sent {
    /// Its headers, with their names in lower case.
    pub headers: Vec<(String, String)>,
    /// Its body.
    pub body: Vec<u8>,
}

/// The data on a hosted payment page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Page {
    /// The title shown to the buyer.
    pub title: String,
    /// The formatted price, such as `95.50 EUR`.
    pub price: String,
    /// The redirect URL after payment.
    pub return_url: String,
    /// The redirect URL if the buyer cancels.
    pub cancel_url: String,
    /// Mollie's `webhookUrl`.
    pub notice_url: Option<String>,
}

/// A payment that has been paid, as the provider has recorded it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Paid {
    /// The metadata that the merchant stored with the payment.
    pub metadata: Value,
    /// The amount, in minor units.
    pub amount: i64,
    /// The currency code in upper case.
    pub currency: String,
    /// The payment's refunds, the oldest first.
    pub refunds: Vec<Refund>,
}

/// A refund, as the provider has recorded it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refund {
    /// The metadata that the merchant stored with the refund.
    pub metadata: Value,
    /// The amount, in minor units.
    pub amount: i64,
    /// The refund's current state.
    pub state: RefundFate,
}

struct Account {
    now_millis: Box<dyn Fn() -> u64 + Send + Sync>,
    books: Mutex<Books>,
    door: Mutex<Middleware>,
}

impl Fake {
    /// An empty account at `base_url`. `now_millis` is the clock for the expiry of payments and idempotency keys; rate
    /// limits and delays use tokio's clock.
    pub fn new(service: Service, base_url: &str, now_millis: impl Fn() -> u64 + Send + Sync + 'static) -> Self {
        let books = Books::new(service, base_url, ACCOUNTS.fetch_add(1, Ordering::Relaxed), now_millis());
        Self(Arc::new(Account { now_millis: Box::new(now_millis), books: Mutex::new(books), door: Mutex::default() }))
    }

    /// The `[accounts.NAME]` table for a settings file, with a live-mode key.
    pub fn settings(&self, account_name: &str) -> String {
        let books = self.books();
        let own = match books.service {
            Service::Stripe => format!("provider = \"stripe\"\nwebhook_secrets = [\"{}\"]", books.secret),
            Service::Mollie => "provider = \"mollie\"".to_owned(),
        };
        format!("[accounts.{account_name}]\n{own}\nkey = \"{}\"\nurl = \"{}\"\n", books.key, books.base)
    }

    /// The references of all payments, the oldest first.
    pub fn payments(&self) -> Vec<String> {
        self.books().payments.iter().map(|payment| payment.id.clone()).collect()
    }

    /// The payments that have been paid, with their references, the oldest first.
    pub fn paid(&self) -> Vec<(String, Paid)> {
        let refund = |refund: &Outflow| {
            let state = match refund.flow {
                OutflowState::Gone => RefundFate::Arrives,
                OutflowState::Pending => RefundFate::Hangs,
                OutflowState::Undone => RefundFate::Fails,
            };
            Refund { metadata: refund.metadata.clone(), amount: refund.amount, state }
        };
        let books = self.books();
        let field = if books.service == Service::Stripe { "intent_metadata" } else { "metadata" };
        let paid = books.payments.iter().filter(|payment| payment.stage == Stage::Paid).map(|payment| {
            let metadata = payment.echo[field].clone();
            let currency = payment.currency.clone();
            let refunds = payment.refunds.iter().map(refund).collect();
            (payment.id.clone(), Paid { metadata, amount: payment.amount, currency, refunds })
        });
        paid.collect()
    }

    /// The reference of the newest payment. It panics if there is none.
    pub fn last_payment(&self) -> String {
        self.books().payments.last().expect("no payment has begun").id.clone()
    }

    /// The URL of the hosted payment page.
    pub fn url_of(&self, reference: &str) -> String {
        let (books, index) = self.lock_payment(reference);
        books.page_url(&books.payments[index])
    }

    /// The redirect URL after payment.
    pub fn return_url_of(&self, reference: &str) -> String {
        let (books, index) = self.lock_payment(reference);
        books.payments[index].success_url.clone()
    }

    /// The payment page's data, if the payment exists.
    pub fn page(&self, reference: &str) -> Option<Page> {
        let books = self.books();
        let payment = &books.payments[books.find("", reference)?];
        Some(Page {
            title: payment.title.clone(),
            price: format!("{} {}", text::decimal(payment.amount, &payment.currency), payment.currency),
            return_url: payment.success_url.clone(),
            cancel_url: payment.cancel_url.clone(),
            notice_url: payment.notice_url.clone(),
        })
    }

    /// Whether the buyer can pay.
    pub fn is_open(&self, reference: &str) -> bool {
        self.if_open(reference, |_, _| ())
    }

    /// The buyer pays. False if the payment is no longer open.
    pub fn pay(&self, reference: &str) -> bool {
        self.if_open(reference, |books, index| books.set_stage(index, Stage::Paid))
    }

    /// Like [`pay`](Self::pay), with the card that has this fingerprint.
    pub fn pay_with_card(&self, reference: &str, fingerprint: &str) -> bool {
        self.if_open(reference, |books, index| {
            fingerprint.clone_into(&mut books.payments[index].card);
            books.set_stage(index, Stage::Paid);
        })
    }

    /// Marks the payment as paid with a different amount or currency. False if the payment is no longer open.
    pub fn pay_other(&self, reference: &str, amount_minor: i64, currency: &str) -> bool {
        self.if_open(reference, |books, index| {
            let payment = &mut books.payments[index];
            payment.amount = amount_minor;
            payment.currency = currency.to_uppercase();
            books.set_stage(index, Stage::Paid);
        })
    }

    /// The card is declined. At Stripe the payment stays open, and at Mollie it has failed. False if it was not open.
    pub fn decline(&self, reference: &str) -> bool {
        self.if_open(reference, |books, index| match books.service {
            Service::Stripe => books.payments[index].was_tried = true,
            Service::Mollie => books.set_stage(index, Stage::Failed),
        })
    }

    /// The buyer submits the payment, which stays pending at the bank. False if the payment is no longer open.
    pub fn pay_later(&self, reference: &str) -> bool {
        self.if_open(reference, |books, index| books.set_stage(index, Stage::Pending))
    }

    /// Resolves a pending payment. Panics if it is not pending.
    pub fn settle(&self, reference: &str, succeeds: bool) {
        let (mut books, index) = self.lock_payment(reference);
        assert_eq!(books.payments[index].stage, Stage::Pending, "{reference} cannot settle");
        books.set_stage(index, if succeeds { Stage::Paid } else { Stage::Failed });
    }

    /// Takes the queued webhooks, oldest first. Stripe's are signed with the current time.
    pub fn take_notices(&self) -> Vec<Sent> {
        let mut books = self.books();
        let bodies = std::mem::take(&mut books.webhooks);
        let service = books.service;
        let now = books.now;
        drop(books);
        let form = || vec![("content-type".to_owned(), "application/x-www-form-urlencoded".to_owned())];
        let sent = |body: Vec<u8>| match service {
            Service::Stripe => self.signed(&body, now),
            Service::Mollie => Sent { headers: form(), body },
        };
        bodies.into_iter().map(sent).collect()
    }

    /// Signs an arbitrary webhook body as Stripe would for this account at the given time.
    pub fn signed(&self, body: &[u8], at_millis: u64) -> Sent {
        let key = hmac::Key::new(hmac::HMAC_SHA256, self.books().secret.as_bytes());
        let secs = at_millis / 1_000;
        let signature = HEXLOWER.encode(hmac::sign(&key, &[format!("{secs}.").as_bytes(), body].concat()).as_ref());
        let headers = vec![
            ("content-type".to_owned(), "application/json; charset=utf-8".to_owned()),
            ("stripe-signature".to_owned(), format!("t={secs},v1={signature}")),
        ];
        Sent { headers, body: body.to_vec() }
    }

    /// Injects a fault into the next `calls` requests. With `u32::MAX` it lasts until [`recover`](Self::recover).
    pub fn trouble(&self, trouble: Trouble, calls: u32) {
        self.0.door.lock().trouble = ActiveFault(Some((trouble, calls)));
    }

    /// Injects a fault only into requests that create a refund. It takes precedence over the general fault.
    pub fn trouble_of_refunds(&self, trouble: Trouble, calls: u32) {
        self.0.door.lock().trouble_of_refunds = ActiveFault(Some((trouble, calls)));
    }

    /// Clears all faults. Responses stored under idempotency keys remain.
    pub fn recover(&self) {
        let mut door = self.0.door.lock();
        door.trouble = ActiveFault(None);
        door.trouble_of_refunds = ActiveFault(None);
    }

    /// Makes the key a restricted one, which Stripe does not allow to read charges.
    pub fn forbid_reading_charges(&self) {
        self.books().may_read_charges = false;
    }

    /// Sets the outcome of refunds requested from now on.
    pub fn next_refunds(&self, fate: RefundFate) {
        self.books().fate = fate;
    }

    /// Resolves all pending refunds.
    pub fn end_refunds(&self, succeeds: bool) {
        self.books()
            .move_refunds(OutflowState::Pending, if succeeds { OutflowState::Gone } else { OutflowState::Undone });
    }

    /// Fails all refunds that had succeeded.
    pub fn bounce_refunds(&self) {
        self.books().move_refunds(OutflowState::Gone, OutflowState::Undone);
    }

    /// Simulates a successful refund from the provider's dashboard. Panics if it exceeds the remaining amount.
    pub fn refund_outside(&self, reference: &str, amount_minor: i64) {
        let (mut books, index) = self.lock_payment(reference);
        assert!(
            (1..=books.payments[index].remaining()).contains(&amount_minor),
            "the refund must be between 1 and the remaining amount of {reference}"
        );
        books.refund(index, amount_minor, RefundFate::Arrives, (String::new(), Value::Null));
    }

    /// Opens a dispute for the payment's remaining amount. Panics if nothing remains.
    pub fn dispute(&self, reference: &str) {
        let (mut books, index) = self.lock_payment(reference);
        assert!(books.payments[index].remaining() > 0, "{reference} has nothing to dispute");
        books.dispute(index);
    }

    /// Resolves a payment's open dispute for or against the organisation.
    pub fn end_dispute(&self, reference: &str, won: bool) {
        let (mut books, index) = self.lock_payment(reference);
        books.end_disputes(index, if won { OutflowState::Undone } else { OutflowState::Gone });
    }

    /// The total paid, in minor units.
    pub fn taken(&self) -> i64 {
        self.books().payments.iter().map(Payment::captured).sum()
    }

    /// The total paid, minus pending and successful refunds, and minus open and lost disputes.
    pub fn kept(&self) -> i64 {
        self.books().payments.iter().map(Payment::remaining).sum()
    }

    /// Like [`kept`](Self::kept), for one payment.
    pub fn kept_of(&self, reference: &str) -> i64 {
        let (books, index) = self.lock_payment(reference);
        books.payments[index].remaining()
    }

    /// The number of refunds from any source, including failed ones.
    pub fn refund_count(&self) -> usize {
        self.books().payments.iter().map(|payment| payment.refunds.len()).sum()
    }

    /// The number of requests received, including those with injected faults.
    pub fn calls(&self) -> u64 {
        self.0.door.lock().calls
    }

    /// Like [`Self::calls`], but without the lists that the daily reconciliation reads.
    pub fn calls_about_payments(&self) -> u64 {
        let door = self.0.door.lock();
        door.calls - door.listings
    }

    /// The number of requests that the rate limit rejected with 429.
    pub fn limited(&self) -> u64 {
        self.0.door.lock().limits.refused
    }

    /// The provider's payout report of all transactions, with fees.
    pub fn payout_csv(&self) -> String {
        payout::csv(&self.books())
    }

    /// Locks the account's state and advances it to the current time.
    fn books(&self) -> MutexGuard<'_, Books> {
        let mut books = self.0.books.lock();
        books.advance((self.0.now_millis)());
        books
    }

    fn lock_payment(&self, reference: &str) -> (MutexGuard<'_, Books>, usize) {
        let books = self.books();
        let index = books.find("", reference).unwrap_or_else(|| panic!("there is no payment {reference:?}"));
        (books, index)
    }

    fn if_open(&self, reference: &str, act: impl FnOnce(&mut Books, usize)) -> bool {
        let (mut books, index) = self.lock_payment(reference);
        let is_open = books.payments[index].stage == Stage::Open;
        if is_open {
            act(&mut books, index);
        }
        is_open
    }
}

impl Transport for Fake {
    fn send(
        &self,
        method: Method,
        url: String,
        headers: HeaderMap,
        body: Bytes,
    ) -> BoxFuture<'_, Result<Reply, String>> {
        Box::pin(async move {
            let (reply, delay) = {
                let mut books = self.books();
                let target = url.strip_prefix(books.base.as_str()).and_then(|rest| rest.strip_prefix('/'));
                let target = target.ok_or_else(|| format!("{url} is not at {}", books.base))?;
                let (path, query) = target.split_once('?').unwrap_or((target, ""));
                let call =
                    Call { method: &method, path: path.split('/').collect(), query, headers: &headers, body: &body };
                self.0.door.lock().receive(&mut books, &call)
            };
            if !delay.is_zero() {
                tokio::time::sleep(delay).await;
            }
            reply
        })
    }
}
