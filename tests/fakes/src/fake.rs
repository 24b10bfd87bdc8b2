//! What a test can do with an account, and see of it.

use crate::books::{Books, Flow, Payment, Stage};
use crate::door::{Call, Middleware};
use crate::trouble::ActiveFault;
use crate::{RefundFate, Trouble, payout, text};
use aws_lc_rs::hmac;
use bytes::Bytes;
use futures::future::BoxFuture;
use http::{HeaderMap, Method};
use parking_lot::{Mutex, MutexGuard};
use serde_json::Value;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use vestibule_payments::{Reply, Transport};

/// How many fakes this process has made. Each is another account, with its own key and secret.
static ACCOUNTS: AtomicU64 = AtomicU64::new(0);

/// One account at a service. Clones are the same account.
///
/// A reference that it does not know is a mistake of the test, and panics. Only [`page`](Self::page) takes any.
#[derive(Clone)]
pub struct Fake(Arc<Account>);

/// Which service is played.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Service {
    /// Checkout Sessions, refunds and disputes.
    Stripe,
    /// Payments, refunds and chargebacks.
    Mollie,
}

/// A notice, as the service would send it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sent {
    /// Its headers, with their names in lower case.
    pub headers: Vec<(String, String)>,
    /// Its body.
    pub body: Vec<u8>,
}

/// What the service's page knows of a payment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Page {
    /// What is bought.
    pub title: String,
    /// Such as `95.50 EUR`.
    pub price: String,
    /// Where the buyer goes after paying.
    pub return_url: String,
    /// Where the buyer goes without paying.
    pub cancel_url: String,
    /// Mollie's `webhookUrl`.
    pub notice_url: Option<String>,
}

struct Account {
    now_millis: Box<dyn Fn() -> u64 + Send + Sync>,
    books: Mutex<Books>,
    door: Mutex<Middleware>,
}

impl Fake {
    /// An empty account at `base_url`. Payments and keys expire by `now_millis`; limits and delays go by tokio's clock.
    pub fn new(service: Service, base_url: &str, now_millis: impl Fn() -> u64 + Send + Sync + 'static) -> Self {
        let books = Books::new(service, base_url, ACCOUNTS.fetch_add(1, Ordering::Relaxed), now_millis());
        Self(Arc::new(Account { now_millis: Box::new(now_millis), books: Mutex::new(books), door: Mutex::default() }))
    }

    /// The table `[accounts.NAME]` of a settings file, with a key of live mode.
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

    /// The reference of the newest payment. It panics if there is none.
    pub fn last_payment(&self) -> String {
        self.books().payments.last().expect("no payment has begun").id.clone()
    }

    /// The address of the page of a payment.
    pub fn url_of(&self, reference: &str) -> String {
        let (books, index) = self.at(reference);
        books.page_url(&books.payments[index])
    }

    /// Where the buyer goes after paying.
    pub fn return_url_of(&self, reference: &str) -> String {
        let (books, index) = self.at(reference);
        books.payments[index].success_url.clone()
    }

    /// What the page of a payment knows, if there is such a payment.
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
        self.if_open(reference, |books, index| books.enter(index, Stage::Paid))
    }

    /// The buyer pays, and the service reports another amount or currency. False if the payment is no longer open.
    pub fn pay_other(&self, reference: &str, amount_minor: i64, currency: &str) -> bool {
        self.if_open(reference, |books, index| {
            let payment = &mut books.payments[index];
            (payment.amount, payment.currency) = (amount_minor, currency.to_uppercase());
            books.enter(index, Stage::Paid);
        })
    }

    /// The card is declined. At Stripe the payment stays open, and at Mollie it has failed. False if it was not open.
    pub fn decline(&self, reference: &str) -> bool {
        self.if_open(reference, |books, index| match books.service {
            Service::Stripe => books.payments[index].was_tried = true,
            Service::Mollie => books.enter(index, Stage::Failed),
        })
    }

    /// The buyer has done everything, and the bank has yet to answer. False if the payment is no longer open.
    pub fn pay_later(&self, reference: &str) -> bool {
        self.if_open(reference, |books, index| books.enter(index, Stage::Pending))
    }

    /// The bank answers. It panics unless the payment is pending.
    pub fn settle(&self, reference: &str, succeeds: bool) {
        let (mut books, index) = self.at(reference);
        assert_eq!(books.payments[index].stage, Stage::Pending, "{reference} cannot settle");
        books.enter(index, if succeeds { Stage::Paid } else { Stage::Failed });
    }

    /// The notices since the last time, the oldest first. Stripe's are signed now.
    pub fn take_notices(&self) -> Vec<Sent> {
        let mut books = self.books();
        let (bodies, service, now) = (std::mem::take(&mut books.notices), books.service, books.now);
        drop(books);
        let form = || vec![("content-type".to_owned(), "application/x-www-form-urlencoded".to_owned())];
        let sent = |body: Vec<u8>| match service {
            Service::Stripe => self.signed(&body, now),
            Service::Mollie => Sent { headers: form(), body },
        };
        bodies.into_iter().map(sent).collect()
    }

    /// Any body, as Stripe would sign it for this account at that time.
    pub fn signed(&self, body: &[u8], at_millis: u64) -> Sent {
        let (key, secs) = (hmac::Key::new(hmac::HMAC_SHA256, self.books().secret.as_bytes()), at_millis / 1_000);
        let signature = text::hex(hmac::sign(&key, &[format!("{secs}.").as_bytes(), body].concat()).as_ref());
        let headers = vec![
            ("content-type".to_owned(), "application/json; charset=utf-8".to_owned()),
            ("stripe-signature".to_owned(), format!("t={secs},v1={signature}")),
        ];
        Sent { headers, body: body.to_vec() }
    }

    /// The next so many calls have this trouble. With `u32::MAX` all have it until [`recover`](Self::recover).
    pub fn trouble(&self, trouble: Trouble, calls: u32) {
        self.0.door.lock().trouble = ActiveFault(Some((trouble, calls)));
    }

    /// The same, only for the calls that make a refund. For those it comes before the other trouble.
    pub fn trouble_of_refunds(&self, trouble: Trouble, calls: u32) {
        self.0.door.lock().trouble_of_refunds = ActiveFault(Some((trouble, calls)));
    }

    /// Ends all trouble. What is stored under keys stays.
    pub fn recover(&self) {
        let mut door = self.0.door.lock();
        (door.trouble, door.trouble_of_refunds) = (ActiveFault(None), ActiveFault(None));
    }

    /// What becomes of the refunds that calls make from now on.
    pub fn next_refunds(&self, fate: RefundFate) {
        self.books().fate = fate;
    }

    /// Ends all pending refunds.
    pub fn end_refunds(&self, succeeds: bool) {
        self.books().move_refunds(Flow::Pending, if succeeds { Flow::Gone } else { Flow::Undone });
    }

    /// All refunds that had arrived fail.
    pub fn bounce_refunds(&self) {
        self.books().move_refunds(Flow::Gone, Flow::Undone);
    }

    /// Somebody makes a refund in the service's own pages, and it arrives. It panics if so much is not left.
    pub fn refund_outside(&self, reference: &str, amount_minor: i64) {
        let (mut books, index) = self.at(reference);
        assert!((1..=books.payments[index].left()).contains(&amount_minor), "{reference} has not so much left");
        books.refund(index, amount_minor, RefundFate::Arrives, (String::new(), Value::Null));
    }

    /// The buyer's bank takes back all that is left of a payment. It panics if nothing is left.
    pub fn dispute(&self, reference: &str) {
        let (mut books, index) = self.at(reference);
        assert!(books.payments[index].left() > 0, "{reference} has nothing to dispute");
        books.dispute(index);
    }

    /// The house wins or loses the open dispute of a payment.
    pub fn end_dispute(&self, reference: &str, won: bool) {
        let (mut books, index) = self.at(reference);
        books.end_disputes(index, if won { Flow::Undone } else { Flow::Gone });
    }

    /// All that was paid, in minor units.
    pub fn taken(&self) -> i64 {
        self.books().payments.iter().map(Payment::taken).sum()
    }

    /// All that was paid, less refunds that are pending or have arrived, and less disputes that are not won.
    pub fn kept(&self) -> i64 {
        self.books().payments.iter().map(Payment::left).sum()
    }

    /// How many refunds were made, by anybody. Those that have failed count too.
    pub fn refund_count(&self) -> usize {
        self.books().payments.iter().map(|payment| payment.refunds.len()).sum()
    }

    /// How many calls were received. Those with trouble count too.
    pub fn calls(&self) -> u64 {
        self.0.door.lock().calls
    }

    /// How many calls got a 429 because of the limits.
    pub fn limited(&self) -> u64 {
        self.0.door.lock().limits.refused
    }

    /// The service's payout list of everything, with fees.
    pub fn payout_csv(&self) -> String {
        payout::csv(&self.books())
    }

    /// The books as they are now.
    fn books(&self) -> MutexGuard<'_, Books> {
        let mut books = self.0.books.lock();
        books.advance((self.0.now_millis)());
        books
    }

    fn at(&self, reference: &str) -> (MutexGuard<'_, Books>, usize) {
        let books = self.books();
        let index = books.find("", reference).unwrap_or_else(|| panic!("there is no payment {reference:?}"));
        (books, index)
    }

    fn if_open(&self, reference: &str, act: impl FnOnce(&mut Books, usize)) -> bool {
        let (mut books, index) = self.at(reference);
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
