//! Providers that charge a card synchronously, without a hosted page or webhooks. [`Direct`] adapts one to
//! [`Provider`].

use crate::{
    BeginOutcome, BeginRequest, Cancel, Capabilities, CardFingerprint, Cause, InvalidWebhook, Payment, Provider,
    ProviderError, ProviderFuture, ProviderRefundRequest, Return, ReturnState, Status, WebhookEvent,
};
use futures::future::BoxFuture;
use std::sync::Arc;
use vestibule_engine::{Money, OrderId, PaymentId, PaymentOutcome, Timestamp};

/// A synchronous card payment provider. Charges are idempotent: a repeated payment id returns the first result.
pub trait PaymentProvider: Send + Sync + 'static {
    /// Charges the card identified by the provider's token `card`.
    fn charge<'a>(&'a self, charge: Charge<'a>) -> BoxFuture<'a, Result<PaymentOutcome, ChargeError>>;

    /// Returns a charge's outcome, or `None` if no charge has this id. A provider that cannot determine this returns an
    /// error.
    fn status(&self, payment: PaymentId) -> BoxFuture<'_, Result<Option<PaymentOutcome>, ChargeError>> {
        let _ = payment;
        Box::pin(async { Err(ChargeError::NoAnswer) })
    }

    /// The fingerprint of the card with this token, if the provider has one.
    fn fingerprint(&self, card: &str) -> Option<CardFingerprint> {
        let _ = card;
        None
    }

    /// Issues a refund. Idempotent: a repeated refund id returns the first result.
    ///
    /// If [`can_refund`](Self::can_refund) is true, every gateway retries a due refund until it succeeds, even after a
    /// restart. Otherwise the refund stays due and the organiser pays it manually.
    fn refund<'a>(&'a self, refund: Refund<'a>) -> BoxFuture<'a, Result<PaymentOutcome, RefundError>> {
        let _ = refund;
        Box::pin(async { Err(RefundError::ByHand) })
    }

    /// Whether the provider supports refunds.
    fn can_refund(&self) -> bool {
        false
    }

    /// Whether the provider accepts payments. If not, only free orders are allowed.
    fn takes_money(&self) -> bool {
        true
    }

    /// A test provider's cards, and whether each succeeds. The checkout page offers them.
    fn test_cards(&self) -> &[(&'static str, bool)] {
        &[]
    }
}

/// A charge to make.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Charge<'a> {
    /// The id of this charge.
    pub payment: PaymentId,
    /// The order being paid.
    pub order: OrderId,
    /// The amount to charge.
    pub amount: Money,
    /// The provider's card token.
    pub card: &'a str,
}

/// A refund to make.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Refund<'a> {
    /// The id of this refund.
    pub refund: PaymentId,
    /// The order being refunded.
    pub order: OrderId,
    /// The amount, which never exceeds the paid amount less earlier refunds.
    pub amount: Money,
    /// Up to 100 of the order's successful payments in this currency, newest first. The provider chooses which to
    /// refund. The amount may exceed any single payment.
    pub payments: &'a [PaymentId],
}

/// Why the outcome of a refund is not known.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum RefundError {
    /// The provider cannot issue this refund, so it must be paid manually.
    #[error("the payment provider cannot issue this refund")]
    ByHand,
    /// The provider does not answer: retry under the same refund id.
    #[error("the payment provider does not answer")]
    NoAnswer,
}

/// Why no charge was attempted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ChargeError {
    /// The provider does not know the card.
    #[error("the card is not known")]
    UnknownCard,
    /// The provider does not answer. Whether the money was taken is not known: retry under the same payment id.
    #[error("the payment provider does not answer")]
    NoAnswer,
}

/// A test provider: `tok_ok` succeeds and `tok_declined` fails. `tok_ok_<text>` succeeds with the fingerprint `<text>`. All
/// other cards are unknown.
#[derive(Debug, Clone, Copy, Default)]
pub struct Sandbox;

impl PaymentProvider for Sandbox {
    fn charge<'a>(&'a self, charge: Charge<'a>) -> BoxFuture<'a, Result<PaymentOutcome, ChargeError>> {
        let outcome = match charge.card {
            "tok_ok" => Ok(PaymentOutcome::Succeeded),
            "tok_declined" => Ok(PaymentOutcome::Failed),
            card if self.fingerprint(card).is_some() => Ok(PaymentOutcome::Succeeded),
            _ => Err(ChargeError::UnknownCard),
        };
        Box::pin(async move { outcome })
    }

    /// `tok_ok` has none, because one exclusion would otherwise bar every test buyer.
    fn fingerprint(&self, card: &str) -> Option<CardFingerprint> {
        CardFingerprint::new(card.strip_prefix("tok_ok_")?)
    }

    /// The sandbox is stateless: a payment that no gateway recorded was never charged.
    fn status(&self, _: PaymentId) -> BoxFuture<'_, Result<Option<PaymentOutcome>, ChargeError>> {
        Box::pin(async { Ok(None) })
    }

    /// No real money has moved, so refunds always succeed.
    fn refund<'a>(&'a self, _: Refund<'a>) -> BoxFuture<'a, Result<PaymentOutcome, RefundError>> {
        Box::pin(async { Ok(PaymentOutcome::Succeeded) })
    }

    fn can_refund(&self) -> bool {
        true
    }

    fn test_cards(&self) -> &[(&'static str, bool)] {
        &[("tok_ok", true), ("tok_declined", false)]
    }
}

/// Disables payments. A gateway with this provider accepts only free orders.
#[derive(Debug, Clone, Copy, Default)]
pub struct NoPayments;

impl PaymentProvider for NoPayments {
    fn charge<'a>(&'a self, _: Charge<'a>) -> BoxFuture<'a, Result<PaymentOutcome, ChargeError>> {
        Box::pin(async { Err(ChargeError::UnknownCard) })
    }

    fn takes_money(&self) -> bool {
        false
    }
}

/// Adapts a [`PaymentProvider`] to [`Provider`].
pub struct Direct(pub Arc<dyn PaymentProvider>);

fn status_of(outcome: PaymentOutcome, amount: Money, fingerprint: Option<CardFingerprint>) -> Status {
    match outcome {
        PaymentOutcome::Succeeded => Status::Paid { amount, charge: String::new(), fingerprint },
        PaymentOutcome::Failed => Status::Failed,
    }
}

impl From<ChargeError> for ProviderError {
    fn from(error: ChargeError) -> Self {
        match error {
            ChargeError::UnknownCard => Self::UnknownCard,
            ChargeError::NoAnswer => Self::NoAnswer("no reason given".to_owned()),
        }
    }
}

impl Provider for Direct {
    fn abilities(&self) -> Capabilities {
        let test_cards = self.0.test_cards().to_vec();
        let refunds = self.0.can_refund();
        let is_test = !test_cards.is_empty();
        Capabilities { takes_tokens: true, refunds, is_test, test_cards, ..Capabilities::default() }
    }

    fn begin<'a>(&'a self, begin: &'a BeginRequest) -> ProviderFuture<'a, BeginOutcome> {
        Box::pin(async move {
            let card = begin.token.as_deref().ok_or(ProviderError::UnknownCard)?;
            let charge = Charge { payment: begin.payment, order: begin.order, amount: begin.amount, card };
            let outcome = self.0.charge(charge).await?;
            Ok(BeginOutcome::Over(status_of(outcome, begin.amount, self.0.fingerprint(card))))
        })
    }

    fn status<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Status> {
        Box::pin(async move {
            Ok(self
                .0
                .status(payment.id)
                .await?
                .map_or(Status::Unknown, |outcome| status_of(outcome, payment.amount, None)))
        })
    }

    fn cancel<'a>(&'a self, _: &'a Payment) -> ProviderFuture<'a, Cancel> {
        Box::pin(async { Ok(Cancel::TooLate) })
    }

    fn refund<'a>(&'a self, repay: &'a ProviderRefundRequest) -> ProviderFuture<'a, Return> {
        Box::pin(async move {
            let refund = repay.id;
            let amount = repay.amount;
            let state = match self
                .0
                .refund(Refund { refund, order: repay.of.order, amount, payments: &repay.payments })
                .await
            {
                Ok(PaymentOutcome::Succeeded) => ReturnState::Done,
                Ok(PaymentOutcome::Failed) => ReturnState::Failed,
                Err(RefundError::ByHand) => return Err(ProviderError::ByHand),
                Err(RefundError::NoAnswer) => return Err(ChargeError::NoAnswer.into()),
            };
            Ok(Return { reference: String::new(), cause: Cause::Refund(refund), amount, state })
        })
    }

    /// These providers deduplicate refund ids permanently, so no lookup is needed.
    fn returns<'a>(&'a self, _: &'a Payment) -> ProviderFuture<'a, Vec<Return>> {
        Box::pin(async { Ok(Vec::new()) })
    }

    fn notice(&self, _: &[(&str, &str)], _: &[u8], _: Timestamp) -> Result<Option<WebhookEvent>, InvalidWebhook> {
        Err(InvalidWebhook::Malformed)
    }
}
