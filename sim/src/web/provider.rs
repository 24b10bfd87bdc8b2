//! The simulated payment provider. All gateways share it, and it survives their restarts. It supports hosted payment
//! pages and card tokens.
//!
//! The provider can be slow, busy or down, lose a response, store an error for an idempotency key, expire a key, or
//! charge the wrong amount. Refunds can fail, stay pending or bounce. Once a run closes, the provider responds
//! immediately and reliably.
//!
//! ```text
//!   gateway ──▶ SimProvider ──▶ ProviderLedger ──▶ webhooks ──▶ gateway
//!   visitor ──── hosted page ─────┘
//! ```
//!
//! A seed has only a few payments. For dozens, run `sweep --scenario devious-provider --seeds 20`.

pub use crate::names::PROVIDER as NAME;
pub use crate::options::web::ProviderOptions;

use crate::dice::Dice;
use crate::ledger::RefundPlan;
use crate::visits::Charged;
use crate::workload::{Shop, Stage};
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};
use std::sync::Mutex;
use std::time::Duration;
use vestibule_engine::{Currency, Money, PaymentOutcome, Timestamp};
use vestibule_payments::{
    BeginOutcome, BeginRequest, Cancel, Capabilities, InvalidWebhook, Payment, Provider, ProviderError, ProviderFuture,
    ProviderRefundRequest, Return, Status, WebhookEvent,
};

/// The provider's account name in the gateways' configuration.
pub(super) const ACCOUNT: &str = "bank";
/// The URL prefix of hosted payment pages. The payment's reference follows it.
pub(crate) const PAGES: &str = "https://provider.example/";
/// The header that carries a webhook's signature.
pub(super) const SIGNATURE: &str = "provider-signature";
/// The maximum one-way latency of a normal call, in milliseconds.
const NORMAL_LATENCY_MAX_MS: u64 = 50;
/// The interval between the provider's outages, in milliseconds.
const DOWN_EVERY: u128 = 12_000;
/// The TTL of a refund's idempotency key, excluding the allowance for slow calls. It exceeds the time between a
/// gateway's lookup of a refund and its request to create one.
const REFUND_KEY_TTL: Duration = Duration::from_secs(12);
/// The maximum delay until a pending refund finishes or a refund bounces, in milliseconds.
const REFUND_DELAY_MAX_MS: u64 = 6_000;

/// The reference of the payment whose hosted page has this URL.
pub(crate) fn page_reference(url: &str) -> Option<&str> {
    url.strip_prefix(PAGES)?.split('#').next()?.rsplit('/').next()
}

/// One gateway's client for the provider.
pub(super) struct SimProvider {
    options: ProviderOptions,
    shop: Shop,
    dice: Mutex<Dice>,
}

/// A webhook's body and signature.
pub(super) fn signed(notice: &WebhookEvent) -> (String, String) {
    let body = format!("{} {}", notice.of_returns, notice.reference);
    let signature = signature_of(body.as_bytes());
    (body, signature)
}

impl SimProvider {
    /// Creates a client for the provider ledger in `shop`.
    pub(super) fn new(options: ProviderOptions, shop: Shop, dice: Dice) -> Self {
        Self { options, shop, dice: Mutex::new(dice) }
    }

    /// Makes a random choice using the options currently in effect.
    pub(super) fn draw<T>(&self, draw: impl FnOnce(&ProviderOptions, &mut Dice) -> T) -> T {
        let reliable = ProviderOptions::default();
        let is_reliable = self.shop.stage() >= Stage::Closing || self.shop.favours_visitors();
        let options = if is_reliable { &reliable } else { &self.options };
        draw(options, &mut self.dice.lock().expect("no holder of this lock panics"))
    }

    /// Simulates a round trip to the provider's ledger. `work` returns `None` for an internal provider error.
    pub(super) fn call<'a, T: Send>(
        &'a self,
        is_page: bool,
        work: impl FnOnce() -> Option<T> + Send + 'a,
    ) -> ProviderFuture<'a, T> {
        Box::pin(async move {
            let now = self.shop.history.trace().now().as_millis();
            let books = &self.shop.web.books;
            let ([there, back], is_down, is_busy, is_missed, is_lost) = self.draw(|options, dice| {
                let latency_max = if dice.percent(options.slow) { options.slow_max } else { NORMAL_LATENCY_MAX_MS };
                let latencies = [(); 2].map(|()| dice.millis(0..=latency_max));
                // A hosted payment needs several calls, so lower the loss rate to let enough payments succeed.
                let lost = if is_page { options.lost / 3 } else { options.lost };
                let is_down = books.meets_outage() || now % DOWN_EVERY < u128::from(options.pages.down);
                (latencies, is_down, dice.percent(options.pages.busy), dice.percent(options.missed), dice.percent(lost))
            });
            let silence = |why: &str| ProviderError::NoAnswer(why.to_owned());
            if is_down || is_busy {
                books.count(if is_down { "provider-down" } else { "provider-busy" });
                return Err(if is_down { silence("it is down") } else { ProviderError::Busy });
            }
            tokio::time::sleep(there).await;
            let answer = if is_missed { None } else { work() };
            tokio::time::sleep(back).await;
            answer.filter(|_| !is_lost).ok_or_else(|| silence("the call has failed"))
        })
    }

    fn open_page(&self, begin: &BeginRequest) -> Option<BeginOutcome> {
        let (amount, fails) = self.draw(|options, dice| {
            let Money { amount, currency } = begin.amount;
            let wrong = [(amount - 1, currency), (amount + 100, currency), (amount, Currency(*b"USD"))];
            let (amount, currency) =
                if dice.percent(options.pages.wrong) { *dice.pick(&wrong) } else { (amount, currency) };
            (Money { amount, currency }, dice.percent(options.pages.spoiled))
        });
        let reference = self.shop.web.books.open_page(begin, amount, fails)?;
        Some(BeginOutcome::Away { url: format!("{PAGES}{reference}"), reference })
    }

    fn create_refund(&self, repay: &ProviderRefundRequest) -> Option<Return> {
        let is_page = !repay.of.reference.is_empty();
        let course = self.draw(|options, dice| {
            let fails = dice.percent(options.bounced);
            let span = dice.millis(0..=REFUND_DELAY_MAX_MS);
            let outcome = if fails { PaymentOutcome::Failed } else { PaymentOutcome::Succeeded };
            if is_page && dice.percent(options.pages.spoiled) {
                RefundPlan::StoredError
            } else if is_page && dice.percent(options.pages.slow_refunds) {
                *dice.pick(&[RefundPlan::Hangs(span, outcome), RefundPlan::Bounces(span)])
            } else if fails {
                RefundPlan::Fails
            } else {
                RefundPlan::Arrives
            }
        });
        // A refund of a token charge cannot be looked up, so its idempotency key never expires.
        let keys_for =
            if is_page { REFUND_KEY_TTL + Duration::from_millis(2 * self.options.slow_max) } else { Duration::MAX };
        self.shop.web.books.refund(repay, course, keys_for)
    }
}

impl Provider for SimProvider {
    fn abilities(&self) -> Capabilities {
        Capabilities { has_page: true, takes_tokens: true, refunds: true, ..Capabilities::default() }
    }

    fn begin<'a>(&'a self, begin: &'a BeginRequest) -> ProviderFuture<'a, BeginOutcome> {
        // Test cards mean the same as in the sandbox.
        let outcome = match begin.token.as_deref() {
            None => return self.call(true, || self.open_page(begin)),
            Some("tok_ok") => PaymentOutcome::Succeeded,
            Some("tok_declined") => PaymentOutcome::Failed,
            Some(_) => return Box::pin(async { Err(ProviderError::UnknownCard) }),
        };
        let charged = Charged { payment: begin.payment, order: begin.order, amount: begin.amount, outcome };
        self.call(false, move || {
            let notice_after = self.draw(|options, dice| dice.millis(0..=options.notice_max));
            Some(BeginOutcome::Over(status_of(self.shop.web.books.decide(charged, notice_after), begin.amount)))
        })
    }

    fn status<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Status> {
        let books = &self.shop.web.books;
        if !payment.reference.is_empty() {
            return self.call(true, || Some(books.page_status(&payment.reference)));
        }
        self.call(false, || {
            Some(books.outcome_of(payment.id).map_or(Status::Unknown, |it| status_of(it, payment.amount)))
        })
    }

    fn cancel<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Cancel> {
        self.call(true, || Some(self.shop.web.books.cancel_page(&payment.reference)))
    }

    fn refund<'a>(&'a self, repay: &'a ProviderRefundRequest) -> ProviderFuture<'a, Return> {
        if !self.shop.web.books.has_charged(repay.of.order) {
            // Buyers who call the cluster directly record their own refunds.
            return Box::pin(async { Err(ProviderError::ByHand) });
        }
        self.call(false, || self.create_refund(repay))
    }

    fn returns<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Vec<Return>> {
        if payment.reference.is_empty() {
            return Box::pin(async { Ok(Vec::new()) });
        }
        self.call(true, || Some(self.shop.web.books.returns(payment.id)))
    }

    fn notice(
        &self,
        headers: &[(&str, &str)],
        body: &[u8],
        _: Timestamp,
    ) -> Result<Option<WebhookEvent>, InvalidWebhook> {
        if !headers.contains(&(SIGNATURE, signature_of(body).as_str())) {
            return Err(InvalidWebhook::Forged);
        }
        let text = String::from_utf8_lossy(body);
        let (of_returns, reference) = text.split_once(' ').ok_or(InvalidWebhook::Malformed)?;
        Ok(Some(WebhookEvent { reference: reference.to_owned(), of_returns: of_returns == "true" }))
    }
}

fn status_of(outcome: PaymentOutcome, amount: Money) -> Status {
    match outcome {
        PaymentOutcome::Succeeded => Status::Paid { amount, charge: String::new(), fingerprint: None },
        PaymentOutcome::Failed => Status::Failed,
    }
}

fn signature_of(body: &[u8]) -> String {
    HEXLOWER.encode(&<[u8; 32]>::from(Sha256::new_with_prefix(ACCOUNT).chain_update(body).finalize()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::History;
    use crate::ledger::{Choice, ProviderLedger};
    use crate::trace::Trace;
    use crate::visits::Event;
    use vestibule_engine::{GroupId, OrderId, PaymentId};
    use vestibule_payments::ReturnState;

    const ORDER: OrderId = OrderId::new(GroupId(1), 1);
    const AMOUNT: Money = Money { amount: 2_500, currency: Currency(*b"EUR") };

    fn shop() -> Shop {
        Shop::new(History::new(Trace::default()))
    }

    fn seen(books: &ProviderLedger) -> Vec<Charged> {
        let charged = |event| match event {
            Event::Charged(charged) => Some(charged),
            _ => None,
        };
        books.visits.since(0).into_iter().filter_map(charged).collect()
    }

    fn provider(shop: &Shop, options: ProviderOptions, name: &str) -> SimProvider {
        SimProvider::new(options, shop.clone(), Dice::new(1, name))
    }

    fn begin(token: Option<&str>) -> BeginRequest {
        let payment = PaymentId(7);
        let begun_at = Timestamp(1);
        let token = token.map(str::to_owned);
        BeginRequest {
            order: ORDER,
            payment,
            begun_at,
            amount: AMOUNT,
            token,
            title: Default::default(),
            email: Default::default(),
            return_url: Default::default(),
            notice_url: Default::default(),
        }
    }

    fn payment(reference: &str) -> Payment {
        Payment {
            order: ORDER,
            id: PaymentId(7),
            amount: AMOUNT,
            reference: reference.to_owned(),
            charge: String::new(),
        }
    }

    fn repay(id: u64, reference: &str) -> ProviderRefundRequest {
        ProviderRefundRequest { id: PaymentId(id), amount: AMOUNT, of: payment(reference), payments: Vec::new() }
    }

    fn paid() -> Result<BeginOutcome, ProviderError> {
        Ok(BeginOutcome::Over(status_of(PaymentOutcome::Succeeded, AMOUNT)))
    }

    #[tokio::test(start_paused = true)]
    async fn charge_is_idempotent_across_gateways() {
        let shop = shop();
        let books = &shop.web.books;
        let one = provider(&shop, ProviderOptions::default(), "1");
        let other = provider(&shop, Default::default(), "2");
        assert_eq!(one.begin(&begin(Some("tok_ok"))).await, paid());
        drop(one);
        assert_eq!(other.begin(&begin(Some("tok_ok"))).await, paid());
        assert_eq!(other.begin(&begin(Some("tok_declined"))).await, paid(), "a retry repeats the result");
        assert_eq!(seen(books).len(), 1);
        assert_eq!(books.take_due(true).len(), 1, "one charge sends one webhook");
        let more = BeginRequest { amount: Money { amount: 1, ..AMOUNT }, ..begin(Some("tok_ok")) };
        other.begin(&more).await.expect("the provider responds");
        assert_eq!(seen(books).len(), 2, "a different amount under the same id must be recorded");
        assert_eq!(books.take_due(true), [], "a different amount under the same id must not be charged");
    }

    #[tokio::test(start_paused = true)]
    async fn refund_is_idempotent_across_gateways() {
        let shop = shop();
        let bounced = ProviderOptions { bounced: 100, ..Default::default() };
        let one = provider(&shop, bounced, "1");
        let other = provider(&shop, Default::default(), "2");
        assert_eq!(one.refund(&repay(8, "")).await.map(|it| it.state), Err(ProviderError::ByHand), "no charge exists");
        one.begin(&begin(Some("tok_ok"))).await.expect("the payment succeeds");
        assert_eq!(one.refund(&repay(8, "")).await.map(|it| it.state), Ok(ReturnState::Failed));
        assert_eq!(
            other.refund(&repay(8, "")).await.map(|it| it.state),
            Ok(ReturnState::Failed),
            "a retry repeats the result"
        );
        assert_eq!(one.refund(&repay(9, "")).await.map(|it| it.state), Ok(ReturnState::Done), "only one refund fails");
        assert_eq!(other.refund(&repay(9, "")).await.map(|it| it.state), Ok(ReturnState::Done));
        let refunds = shop.web.visits.since(0).into_iter().filter(|event| matches!(event, Event::Refunded(_)));
        assert_eq!(refunds.count(), 2);
    }

    #[tokio::test(start_paused = true)]
    async fn test_cards_match_the_sandbox() {
        let shop = shop();
        let provider = provider(&shop, ProviderOptions::default(), "1");
        assert_eq!(provider.begin(&begin(Some("tok_other"))).await, Err(ProviderError::UnknownCard));
        assert_eq!(seen(&shop.web.books), []);
        assert_eq!(provider.begin(&begin(Some("tok_declined"))).await, Ok(BeginOutcome::Over(Status::Failed)));
    }

    #[tokio::test(start_paused = true)]
    async fn unanswered_charge_may_have_succeeded() {
        let shop = shop();
        let books = &shop.web.books;
        let missed = provider(&shop, ProviderOptions { missed: 100, ..Default::default() }, "1");
        missed.begin(&begin(Some("tok_ok"))).await.expect_err("the provider must not respond");
        assert_eq!(seen(books), []);
        let lost = provider(&shop, ProviderOptions { lost: 100, ..Default::default() }, "2");
        lost.begin(&begin(Some("tok_ok"))).await.expect_err("the provider must not respond");
        assert_eq!(seen(books).len(), 1);
        assert!(!books.close(), "a pending webhook must keep the ledger open");
        assert_eq!(books.take_due(true), seen(books));
        assert!(books.close());
        let other = BeginRequest { payment: PaymentId(8), ..begin(Some("tok_ok")) };
        let declined = provider(&shop, ProviderOptions::default(), "3").begin(&other).await;
        assert_eq!(declined, Ok(BeginOutcome::Over(Status::Failed)), "a closed ledger declines new charges");
        assert!(books.close(), "a closed ledger sends no webhook");
    }

    #[tokio::test(start_paused = true)]
    async fn once_a_run_closes_every_charge_is_answered_at_once() {
        let shop = shop();
        let bad = ProviderOptions { lost: 100, missed: 100, slow: 100, slow_max: 12_000, ..Default::default() };
        let provider = provider(&shop, bad, "1");
        provider.begin(&begin(Some("tok_ok"))).await.expect_err("the provider must not respond");
        shop.set_stage(Stage::Closing);
        let asked = tokio::time::Instant::now();
        assert_eq!(provider.begin(&begin(Some("tok_ok"))).await, paid());
        assert!(asked.elapsed() <= Duration::from_millis(2 * NORMAL_LATENCY_MAX_MS), "{:?}", asked.elapsed());
    }

    #[tokio::test(start_paused = true)]
    async fn hosted_payment_is_either_paid_or_cancelled() {
        for (choice, cancel, charges) in [(None, Cancel::Canceled, 0), (Some(Choice::LastMoment), Cancel::TooLate, 1)] {
            let shop = shop();
            let books = &shop.web.books;
            let provider = provider(&shop, ProviderOptions::default(), "1");
            assert_eq!(provider.begin(&begin(None)).await, provider.begin(&begin(None)).await, "one key gets one page");
            choice.into_iter().for_each(|choice| books.choose("page-1", choice));
            assert_eq!(provider.cancel(&payment("page-1")).await, Ok(cancel));
            books.choose("page-1", Choice::Now(PaymentOutcome::Succeeded));
            assert_eq!(seen(books).len(), charges);
        }
    }

    #[test]
    fn an_error_is_stored_under_its_key() {
        let books = shop().web.books;
        assert_eq!(books.open_page(&begin(None), AMOUNT, true), None);
        assert_eq!(books.open_page(&begin(None), AMOUNT, false), None);
        assert!(books.open_page(&BeginRequest { begun_at: Timestamp(2), ..begin(None) }, AMOUNT, false).is_some());
    }

    #[test]
    fn refund_is_duplicated_after_its_key_expires() {
        let books = shop().web.books;
        for (keys_for, made) in [(Duration::MAX, 1), (Duration::MAX, 1), (Duration::ZERO, 2)] {
            books.refund(&repay(8, "page-1"), RefundPlan::Arrives, keys_for);
            assert_eq!(books.returns(PaymentId(7)).len(), made);
        }
    }
}
