//! A test provider that moves no money. It has a hosted checkout page and can simulate failures.
//!
//! Its state is one memo per payment or refund, kept in a [`SandboxStore`] that all gateways share. Time-dependent
//! state is derived from the memo's timestamp, so no background task has to survive.

use crate::direct::{self, Direct};
use crate::{
    BeginOutcome, BeginRequest, Cancel, Capabilities, Cause, InvalidWebhook, Payment, Provider, ProviderError,
    ProviderFuture, ProviderRefundRequest, Return, ReturnState, Status, WebhookEvent,
};
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{Money, OrderId, PaymentHistory, PaymentId, Timestamp, Transaction, TransactionKind};

/// The sandbox's account name.
pub const NAME: &str = "sandbox";
/// The path prefix of the sandbox's pages on the gateway.
pub const PAGES: &str = "/sandbox/";

/// How long a delayed payment stays pending.
const PENDING_DURATION: Duration = Duration::from_secs(20);
/// The delay of a late webhook.
const WEBHOOK_DELAY: Duration = Duration::from_secs(8);
/// How long a delayed refund stays pending.
const REFUND_PENDING_DURATION: Duration = Duration::from_secs(120);
/// The delay before a refund bounces.
const BOUNCES_AFTER: Duration = Duration::from_secs(20);

/// The clock, storage and webhook delivery that the gateway provides to the sandbox.
pub trait SandboxStore: Send + Sync + 'static {
    /// The current wall-clock time.
    fn now(&self) -> Timestamp;

    /// Reads an order's current transactions with their memos.
    fn read(&self, order: OrderId) -> ProviderFuture<'_, PaymentHistory>;

    /// Sets a transaction's memo unless it has one. Returns the stored memo, which another caller may have written.
    fn write(&self, order: OrderId, id: PaymentId, memo: String) -> ProviderFuture<'_, String>;

    /// Delivers a webhook after a delay, on a best-effort basis.
    fn notify(&self, notice: WebhookEvent, after: Duration);
}

/// The buyer's action on the checkout page.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum BuyerAction {
    /// The payment succeeds.
    Pay,
    /// The payment is declined.
    Decline,
    /// The payment is pending for 20 seconds, then succeeds.
    Later,
    /// The buyer cancels the payment.
    Cancel,
}

/// How a payment's webhooks are delivered.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum WebhookTiming {
    /// Once, immediately.
    #[default]
    AtOnce,
    /// Once, 8 seconds late.
    Late,
    /// Twice, immediately.
    Twice,
    /// The refund webhook first, and the payment webhook 8 seconds later.
    OutOfOrder,
    /// No webhook is sent.
    Never,
}

/// The simulated outcome of a payment's first refund.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Refunds {
    /// The refund succeeds immediately.
    #[default]
    Arrive,
    /// The refund is pending for two minutes.
    Hang,
    /// The refund fails.
    Fail,
    /// The refund succeeds, then bounces 20 seconds later.
    Bounce,
}

/// The options chosen on the sandbox checkout page.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    /// The buyer's action.
    #[serde(rename = "deed")]
    pub action: BuyerAction,
    /// How webhooks are delivered.
    pub notices: WebhookTiming,
    /// The outcome of the first refund.
    pub refunds: Refunds,
}

impl Choice {
    /// Parses the options from their JSON names. The error is the name of the invalid field.
    pub fn named(action: &str, notices: Option<&str>, refunds: Option<&str>) -> Result<Self, &'static str> {
        fn read<T: serde::de::DeserializeOwned>(part: &'static str, name: &str) -> Result<T, &'static str> {
            serde_json::from_value(name.into()).map_err(|_| part)
        }
        let notices = notices.map_or(Ok(WebhookTiming::default()), |name| read("notices", name))?;
        let refunds = refunds.map_or(Ok(Refunds::default()), |name| read("refunds", name))?;
        Ok(Self { action: read("action", action)?, notices, refunds })
    }
}

const FAILURE_REASON: &str = "simulated failure";

/// The memo of a payment or a refund.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
struct Memo<T> {
    what: T,
    at: u64,
}

impl<T: Serialize + serde::de::DeserializeOwned> Memo<T> {
    fn of(memo: &str) -> Option<Self> {
        serde_json::from_str(memo).ok()
    }

    fn is_older(&self, span: Duration, now: Timestamp) -> bool {
        u128::from(now.0.saturating_sub(self.at)) >= span.as_millis()
    }
}

/// The sandbox.
pub struct Sandbox {
    store: Arc<dyn SandboxStore>,
    cards: Direct,
}

fn reference_of(order: OrderId, id: PaymentId) -> String {
    format!("{order}-{id}")
}

/// Parses a sandbox reference into its order and payment.
pub fn parse_reference(reference: &str) -> Option<(OrderId, PaymentId)> {
    let (order, payment) = reference.split_once('-')?;
    Some((order.parse().ok()?, payment.parse().ok()?))
}

impl Sandbox {
    /// Creates a sandbox that keeps its state in `store`.
    pub fn new(store: Arc<dyn SandboxStore>) -> Self {
        Self { store, cards: Direct(Arc::new(direct::Sandbox)) }
    }

    /// Returns the amount and status of a hosted payment. Applies `choice` first, unless the payment is already
    /// decided.
    pub async fn visit(
        &self,
        order: OrderId,
        id: PaymentId,
        choice: Option<Choice>,
    ) -> Result<Option<(Money, Status)>, ProviderError> {
        let payment_history = self.store.read(order).await?;
        let is_ours =
            |it: &&Transaction| it.kind == TransactionKind::Payment && it.reference == reference_of(order, id);
        let Some(Transaction { amount, mut memo, .. }) = payment_history.get(id).filter(is_ours).cloned() else {
            return Ok(None);
        };
        if let Some(choice) = choice.filter(|_| memo.is_empty()) {
            memo = self.write_memo(order, id, choice).await?;
            let wait = if choice.action == BuyerAction::Later { PENDING_DURATION } else { Duration::ZERO };
            self.notify(reference_of(order, id), false, choice.notices, wait);
        }
        Ok(Some((amount, self.status_of(&memo, amount))))
    }

    async fn write_memo<T: Serialize>(&self, order: OrderId, id: PaymentId, what: T) -> Result<String, ProviderError> {
        let memo = serde_json::to_string(&Memo { what, at: self.store.now().0 });
        self.store.write(order, id, memo.map_err(|error| ProviderError::NoAnswer(error.to_string()))?).await
    }

    fn notify(&self, reference: String, of_returns: bool, how: WebhookTiming, wait: Duration) {
        let plan: &[(bool, Duration)] = match how {
            WebhookTiming::AtOnce => &[(of_returns, Duration::ZERO)],
            WebhookTiming::Late => &[(of_returns, WEBHOOK_DELAY)],
            WebhookTiming::Twice => &[(of_returns, Duration::ZERO); 2],
            WebhookTiming::OutOfOrder => &[(!of_returns, Duration::ZERO), (of_returns, WEBHOOK_DELAY)],
            WebhookTiming::Never => &[],
        };
        // Add a margin, because the state change and the webhook are timed by different clocks.
        let wait = if wait.is_zero() { wait } else { wait + Duration::from_secs(1) };
        for &(of_returns, late) in plan {
            self.store.notify(WebhookEvent { reference: reference.clone(), of_returns }, wait + late);
        }
    }

    fn status_of(&self, memo: &str, amount: Money) -> Status {
        let Some(memo) = Memo::<Choice>::of(memo) else { return Status::Open };
        match memo.what.action {
            BuyerAction::Later if !memo.is_older(PENDING_DURATION, self.store.now()) => Status::Pending,
            BuyerAction::Pay | BuyerAction::Later => Status::Paid { amount, charge: String::new(), fingerprint: None },
            BuyerAction::Decline => Status::Failed,
            BuyerAction::Cancel => Status::Expired,
        }
    }

    fn return_of(&self, order: OrderId, (id, amount): (PaymentId, Money), memo: &str) -> Option<Return> {
        // The gateway replaces the memo of a failed refund with its reason.
        let failed = (memo == FAILURE_REASON).then_some(Memo { what: Refunds::Fail, at: 0 });
        let memo = Memo::<Refunds>::of(memo).or(failed)?;
        let now = self.store.now();
        let state = match memo.what {
            Refunds::Hang if !memo.is_older(REFUND_PENDING_DURATION, now) => ReturnState::Pending,
            Refunds::Bounce if memo.is_older(BOUNCES_AFTER, now) => ReturnState::Failed,
            Refunds::Fail => ReturnState::Failed,
            Refunds::Arrive | Refunds::Hang | Refunds::Bounce => ReturnState::Done,
        };
        Some(Return { reference: reference_of(order, id), cause: Cause::Refund(id), amount, state })
    }
}

impl Provider for Sandbox {
    fn abilities(&self) -> Capabilities {
        Capabilities { has_page: true, ..self.cards.abilities() }
    }

    fn begin<'a>(&'a self, begin: &'a BeginRequest) -> ProviderFuture<'a, BeginOutcome> {
        if begin.token.is_some() {
            return self.cards.begin(begin);
        }
        let reference = reference_of(begin.order, begin.payment);
        Box::pin(async move { Ok(BeginOutcome::Away { url: format!("{PAGES}{reference}"), reference }) })
    }

    fn status<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Status> {
        Box::pin(async move {
            Ok(self.visit(payment.order, payment.id, None).await?.map_or(Status::Unknown, |found| found.1))
        })
    }

    fn cancel<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Cancel> {
        Box::pin(async move {
            let choice =
                Choice { action: BuyerAction::Cancel, notices: WebhookTiming::Never, refunds: Refunds::Arrive };
            let status = self.status_of(&self.write_memo(payment.order, payment.id, choice).await?, payment.amount);
            Ok(if status == Status::Expired { Cancel::Canceled } else { Cancel::TooLate })
        })
    }

    fn refund<'a>(&'a self, repay: &'a ProviderRefundRequest) -> ProviderFuture<'a, Return> {
        let order = repay.of.order;
        let payment = &repay.of;
        if payment.reference.is_empty() {
            return self.cards.refund(repay);
        }
        Box::pin(async move {
            let payment_history = self.store.read(order).await?;
            let choice =
                payment_history.get(payment.id).and_then(|it| Memo::<Choice>::of(&it.memo)).map(|memo| memo.what);
            let is_first =
                !payment_history.transactions.iter().any(|it| it.of == Some(payment.id) && it.id != repay.id);
            let outcome = choice.filter(|_| is_first).map_or(Refunds::Arrive, |choice| choice.refunds);
            let memo = self.write_memo(order, repay.id, outcome).await?;
            if let (Some(choice), Refunds::Hang | Refunds::Bounce) = (choice, outcome) {
                let wait = if outcome == Refunds::Hang { REFUND_PENDING_DURATION } else { BOUNCES_AFTER };
                self.notify(payment.reference.clone(), true, choice.notices, wait);
            }
            self.return_of(order, (repay.id, repay.amount), &memo).ok_or(ProviderError::ByHand)
        })
    }

    fn returns<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Vec<Return>> {
        Box::pin(async move {
            let all = self.store.read(payment.order).await?.transactions;
            let refunds = all.iter().filter(|it| it.of == Some(payment.id));
            Ok(refunds.filter_map(|it| self.return_of(payment.order, (it.id, it.amount), &it.memo)).collect())
        })
    }

    fn refund_failure_reason<'a>(&'a self, _: &'a Payment, _: PaymentId) -> ProviderFuture<'a, String> {
        Box::pin(async { Ok(FAILURE_REASON.to_owned()) })
    }

    /// Sandbox webhooks arrive through the store, never over HTTP.
    fn notice(&self, _: &[(&str, &str)], _: &[u8], _: Timestamp) -> Result<Option<WebhookEvent>, InvalidWebhook> {
        Err(InvalidWebhook::Malformed)
    }
}
