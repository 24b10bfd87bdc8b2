//! The payment provider interface.

use crate::fingerprint::CardFingerprint;
use crate::movement::{LIST_LEN_MAX, Movements, Return, ReturnState, TakenPayment};
use futures::future::BoxFuture;
use vestibule_engine::{Money, OrderId, OrganisationId, PaymentId, Timestamp};

/// The future returned by a provider call.
pub type ProviderFuture<'a, T> = BoxFuture<'a, Result<T, ProviderError>>;

/// Takes payments and issues refunds. Every call is idempotent: any gateway may repeat it with the same arguments
/// without moving money twice.
pub trait Provider: Send + Sync + 'static {
    /// Returns the provider's capabilities.
    fn abilities(&self) -> Capabilities;

    /// Begins a payment.
    fn begin<'a>(&'a self, begin: &'a BeginRequest) -> ProviderFuture<'a, BeginOutcome>;

    /// Queries a payment's status.
    fn status<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Status>;

    /// Cancels a payment, so that it can no longer be paid.
    fn cancel<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Cancel>;

    /// Cancels a payment if that is possible, and returns its status afterwards.
    fn cancel_and_get_status<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Status> {
        Box::pin(async move {
            if self.cancel(payment).await? == Cancel::Canceled {
                return Ok(Status::Expired);
            }
            self.status(payment).await
        })
    }

    /// Issues a refund. Providers expire idempotency keys, so check [`returns`](Self::returns) before retrying.
    fn refund<'a>(&'a self, refund: &'a ProviderRefundRequest) -> ProviderFuture<'a, Return>;

    /// Lists a payment's refunds and disputes, including failed ones.
    fn returns<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Vec<Return>>;

    /// Parses a provider webhook. Header names must be in lower case. Returns `None` for irrelevant events. Webhooks
    /// are untrusted: they only trigger a status query.
    fn notice(
        &self,
        headers: &[(&str, &str)],
        body: &[u8],
        now: Timestamp,
    ) -> Result<Option<WebhookEvent>, InvalidWebhook>;

    /// What the body of a webhook says besides its payment. Call it only after [`notice`](Self::notice) has accepted
    /// the webhook.
    fn webhook_details(&self, body: &[u8]) -> WebhookDetails {
        let _ = body;
        WebhookDetails::default()
    }

    /// Why the refund with this id failed, bounced or was cancelled, for staff to read. Empty if unknown.
    fn refund_failure_reason<'a>(&'a self, payment: &'a Payment, refund: PaymentId) -> ProviderFuture<'a, String> {
        let _ = (payment, refund);
        Box::pin(async { Ok(String::new()) })
    }

    /// Like [`begin`](Self::begin), but also stores the seller at the provider, for [`TakenPayment::organisation`].
    fn begin_for<'a>(&'a self, seller: OrganisationId, begin: &'a BeginRequest) -> ProviderFuture<'a, BeginOutcome> {
        let _ = seller;
        self.begin(begin)
    }

    /// Looks up the payment that a webhook refers to. `None` unless Vestibule started it and it was paid.
    fn find_taken<'a>(&'a self, reference: &'a str) -> ProviderFuture<'a, Option<TakenPayment>> {
        let _ = reference;
        Box::pin(async { Ok(None) })
    }

    /// Lists the money that has moved since a time. `None` if the provider cannot list it.
    fn movements(&self, since: Timestamp) -> ProviderFuture<'_, Option<Movements>> {
        let _ = since;
        Box::pin(async { Ok(None) })
    }
}

/// The features that a provider supports.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Capabilities {
    /// Whether buyers pay on a hosted checkout page.
    pub has_page: bool,
    /// Whether the provider can charge a card token.
    pub takes_tokens: bool,
    /// Whether the provider supports refunds.
    pub refunds: bool,
    /// Whether the account is in test mode.
    pub is_test: bool,
    /// The test card tokens that the checkout page offers, and whether each succeeds.
    pub test_cards: Vec<(&'static str, bool)>,
    /// The payments per minute that the rate limits allow, across all gateways.
    pub per_minute: Option<u32>,
}

/// A request to start a payment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BeginRequest {
    /// The order being paid.
    pub order: OrderId,
    /// The payment's id.
    pub payment: PaymentId,
    /// When the payment was opened. Together with the id, this forms the idempotency key.
    pub begun_at: Timestamp,
    /// The amount to charge.
    pub amount: Money,
    /// The card token to charge immediately. If `None`, the buyer is redirected to the provider's page.
    pub token: Option<String>,
    /// The description of the purchase, shown to the buyer.
    pub title: String,
    /// The buyer's email address.
    pub email: String,
    /// The URL that the buyer returns to, whether or not they paid.
    pub return_url: String,
    /// The URL for provider webhooks.
    pub notice_url: String,
}

/// The result of starting a payment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum BeginOutcome {
    /// The buyer must be redirected to the provider.
    Away {
        /// The provider's payment id.
        reference: String,
        /// The checkout page's URL. One that starts with `/` is served by the gateway.
        url: String,
    },
    /// The card was charged, or declined.
    Over(Status),
}

/// A payment that has been started. Unknown fields are empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Payment {
    /// The order being paid.
    pub order: OrderId,
    /// The payment's id.
    pub id: PaymentId,
    /// The requested amount.
    pub amount: Money,
    /// The provider's payment id.
    pub reference: String,
    /// The provider's charge id.
    pub charge: String,
}

/// A payment's status at the provider.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Status {
    /// The provider has no record of the payment.
    Unknown,
    /// The buyer can pay.
    Open,
    /// The buyer has finished, and the bank's confirmation is pending.
    Pending,
    /// The money was taken.
    Paid {
        /// The amount reported by the provider, which may differ from the requested amount.
        amount: Money,
        /// The provider's charge id, if separate from its payment id.
        charge: String,
        /// The card or bank account that paid, if the provider can tell.
        fingerprint: Option<CardFingerprint>,
    },
    /// The payment was declined.
    Failed,
    /// The payment expired or was cancelled, and can no longer be paid.
    Expired,
}

/// The result of cancelling a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cancel {
    /// The payment can no longer be paid.
    Canceled,
    /// The payment could not be cancelled. Query its status for the reason.
    TooLate,
}

/// A request to issue a refund.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProviderRefundRequest {
    /// The refund's id, which is also the idempotency key.
    pub id: PaymentId,
    /// The amount to refund.
    pub amount: Money,
    /// The payment being refunded.
    pub of: Payment,
    /// All payments of the order in this currency, the last one first, for providers that choose among them.
    pub payments: Vec<PaymentId>,
}

/// A provider webhook, reduced to the payment that should be queried.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WebhookEvent {
    /// The provider's payment id or charge id.
    pub reference: String,
    /// Whether the payment's [refunds and disputes](Provider::returns) may have changed, in addition to its status.
    pub of_returns: bool,
}

/// Optional facts from a signed webhook. They only save queries, and are never recorded.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct WebhookDetails {
    /// The order that the payment belongs to.
    pub order: Option<OrderId>,
    /// The id and state of the refund, if the webhook is about one that Vestibule requested.
    pub refund: Option<(PaymentId, ReturnState)>,
}

/// Why a provider webhook is rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum InvalidWebhook {
    /// The webhook has no valid signature for this account.
    #[error("the webhook is not signed with a secret of this account")]
    Forged,
    /// The timestamp is out of tolerance, so this may be a replay.
    #[error("the webhook timestamp is more than five minutes from the current time")]
    Old,
    /// The payload cannot be parsed.
    #[error("the webhook payload is not in this provider's format")]
    Malformed,
}

/// Why a provider call failed. The messages are for the log and contain no secrets.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ProviderError {
    /// The outcome is unknown. Retry with the same arguments.
    #[error("no usable response from the provider: {0}")]
    NoAnswer(String),
    /// The rate limit was reached. This attempt had no effect, but an earlier one may have.
    #[error("provider rate limit reached")]
    Busy,
    /// The provider rejected the refund as a duplicate of a recent one. The same call succeeds later.
    #[error("the provider has just issued a refund of the same amount")]
    TooSoon,
    /// The provider rejected the account's API key.
    #[error("the provider rejected the API key: {0}")]
    BadKey(String),
    /// The provider rejected the request.
    #[error("the provider rejected the request: {0}")]
    Refused(String),
    /// The provider does not support this amount or currency.
    #[error("the provider does not accept this amount: {0}")]
    BadAmount(String),
    /// The card token is unknown.
    #[error("unknown card token")]
    UnknownCard,
    /// The provider cannot issue this refund, so the organisation must pay it manually.
    #[error("the provider cannot issue this refund")]
    ByHand,
}

/// A truncated list would hide money, so it is an error.
pub(crate) fn too_many(what: &str) -> ProviderError {
    ProviderError::Refused(format!("the period has more than {LIST_LEN_MAX} {what}"))
}
