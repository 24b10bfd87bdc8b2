//! The interface of all who take money.

use futures::future::BoxFuture;
use vestibule_engine::{Money, OrderId, PaymentId, Timestamp};

/// The answer of a provider, some time later.
pub type ProviderFuture<'a, T> = BoxFuture<'a, Result<T, ProviderError>>;

/// Takes money for orders, and gives it back. Every call may be repeated, by any gateway: the same arguments move no more
/// money than the first time.
pub trait Provider: Send + Sync + 'static {
    /// What it can do.
    fn abilities(&self) -> Capabilities;

    /// Begins a payment.
    fn begin<'a>(&'a self, begin: &'a BeginRequest) -> ProviderFuture<'a, BeginOutcome>;

    /// How a payment stands.
    fn status<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Status>;

    /// Ends a payment, so that nobody can pay it any more.
    fn cancel<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Cancel>;

    /// Gives money back. Providers forget keys, so whoever asks again looks into [`returns`](Self::returns) first.
    fn refund<'a>(&'a self, refund: &'a ProviderRefundRequest) -> ProviderFuture<'a, Return>;

    /// All that has left a payment, or was meant to: refunds and disputes.
    fn returns<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Vec<Return>>;

    /// Reads what the provider has sent by itself, with the names of its headers in lower case. `None` if it is about
    /// something else. A notice only means "look again": nothing in it is believed.
    fn notice(&self, headers: &[(&str, &str)], body: &[u8], now: Timestamp) -> Result<Option<WebhookEvent>, InvalidWebhook>;
}

/// What a provider can do.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Capabilities {
    /// Whether buyers pay on a page of its own.
    pub has_page: bool,
    /// Whether it charges a card that is named by a token.
    pub takes_tokens: bool,
    /// Whether it gives money back.
    pub refunds: bool,
    /// Whether the money is not real.
    pub is_test: bool,
    /// Tokens that pages offer, and whether each pays.
    pub test_cards: Vec<(&'static str, bool)>,
    /// How many payments a minute its limits allow, over all gateways.
    pub per_minute: Option<u32>,
}

/// A payment to begin.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BeginRequest {
    /// The order that it pays.
    pub order: OrderId,
    /// Its id.
    pub payment: PaymentId,
    /// When it was opened. With the id this is the idempotency key.
    pub begun_at: Timestamp,
    /// How much.
    pub amount: Money,
    /// The card to charge at once. Without one the buyer goes to the provider's page.
    pub token: Option<String>,
    /// What is bought, for the buyer.
    pub title: String,
    /// The buyer's address.
    pub email: String,
    /// Where the buyer comes back to, with or without paying.
    pub return_url: String,
    /// Where notices go.
    pub notice_url: String,
}

/// How a payment has begun.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum BeginOutcome {
    /// The buyer has to go to the provider.
    Away {
        /// What the provider calls the payment.
        reference: String,
        /// The address of its page. One that begins with `/` is a page of the gateway.
        url: String,
    },
    /// The card was charged, or declined.
    Over(Status),
}

/// A payment that has begun. What is not known is empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Payment {
    /// The order that it pays.
    pub order: OrderId,
    /// Its id.
    pub id: PaymentId,
    /// What was asked for.
    pub amount: Money,
    /// What the provider calls it.
    pub reference: String,
    /// What the provider calls the money that it took.
    pub charge: String,
}

/// How a payment stands.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Status {
    /// The provider has never heard of it.
    Unknown,
    /// The buyer can pay.
    Open,
    /// The buyer has done everything, and a bank has yet to answer.
    Pending,
    /// The money was taken.
    Paid {
        /// As much as the provider says, which may not be what was asked for.
        amount: Money,
        /// What it calls that money, if it has another name for it.
        charge: String,
    },
    /// It was declined.
    Failed,
    /// It has expired or was cancelled, and nobody can pay it any more.
    Expired,
}

/// Whether a payment could be ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cancel {
    /// Nobody can pay it any more.
    Canceled,
    /// It could not. Its status says why.
    TooLate,
}

/// A refund to make.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProviderRefundRequest {
    /// Its id, and its idempotency key.
    pub id: PaymentId,
    /// How much.
    pub amount: Money,
    /// The payment from which it goes back.
    pub of: Payment,
    /// All payments of the order in this currency, the last one first, for providers that choose among them.
    pub payments: Vec<PaymentId>,
}

/// Money that has left a payment, or was meant to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Return {
    /// What the provider calls it. Empty if it has refused it at once.
    pub reference: String,
    /// Who wanted it.
    pub cause: Cause,
    /// How much.
    pub amount: Money,
    /// How far it is.
    pub state: ReturnState,
}

/// Who wanted money to go back.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    /// We, under this id.
    Refund(PaymentId),
    /// Somebody in the provider's own pages.
    Outside,
    /// The buyer's bank.
    Dispute,
}

/// How far money has gone back.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReturnState {
    /// It is on its way, or still disputed.
    Pending,
    /// The buyer has it.
    Done,
    /// The house has it: the refund failed or bounced, or the dispute was won.
    Failed,
}

/// What to look at again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WebhookEvent {
    /// The reference or the charge of a payment.
    pub reference: String,
    /// Whether its [`returns`](Provider::returns) may have changed, and not only its status.
    pub of_returns: bool,
}

/// Why a notice is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum InvalidWebhook {
    /// It has no signature of this account.
    #[error("it is not signed with a secret of this account")]
    Forged,
    /// It may be a recording.
    #[error("its time is more than five minutes from ours")]
    Old,
    /// It cannot be read.
    #[error("it is not what this provider sends")]
    Malformed,
}

/// Why a call has no result. The texts are for the log, and have no secret.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ProviderError {
    /// It may have been done: ask again with the same arguments.
    #[error("it does not answer: {0}")]
    NoAnswer(String),
    /// Its limit of calls is reached. This call did nothing, but one before it may have.
    #[error("its limit of calls is reached")]
    Busy,
    /// It takes this refund for a repeat of another one, and has done nothing. The same call works later.
    #[error("it has just made a refund of the same amount")]
    TooSoon,
    /// It does not accept the key of the account.
    #[error("it does not accept the key: {0}")]
    BadKey(String),
    /// It will not do this.
    #[error("it refuses: {0}")]
    Refused(String),
    /// It does not take this amount or currency.
    #[error("it does not take this amount: {0}")]
    BadAmount(String),
    /// It does not know the card.
    #[error("it does not know the card")]
    UnknownCard,
    /// It cannot pay this refund: the house has to.
    #[error("it does not give this money back")]
    ByHand,
}
