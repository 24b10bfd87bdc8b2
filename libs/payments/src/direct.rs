//! Providers that charge a card at once, and have neither a page nor notices. [`Direct`] makes a [`Provider`] of one.

use crate::{
    Capabilities, ProviderFuture, InvalidWebhook, BeginRequest, BeginOutcome, Cancel, Cause, WebhookEvent, Payment, Provider, ProviderError, ProviderRefundRequest, Return,
    ReturnState, Status,
};
use futures::future::BoxFuture;
use std::sync::Arc;
use vestibule_engine::{Money, OrderId, PaymentId, PaymentOutcome, Timestamp};

/// Takes money for orders. A charge whose payment id is known is not made again: it gives the first answer.
pub trait PaymentProvider: Send + Sync + 'static {
    /// Charges a card that the provider knows as `card`.
    fn charge<'a>(&'a self, charge: Charge<'a>) -> BoxFuture<'a, Result<PaymentOutcome, ChargeError>>;

    /// The outcome of a charge, or `None` if none was ever made under this id. A provider that cannot tell gives an
    /// error.
    fn status(&self, payment: PaymentId) -> BoxFuture<'_, Result<Option<PaymentOutcome>, ChargeError>> {
        let _ = payment;
        Box::pin(async { Err(ChargeError::NoAnswer) })
    }

    /// Gives money back. A refund whose id is known is not made again: it gives the first answer.
    ///
    /// Every gateway asks for a due refund, also after a restart, until the money has gone back. That happens only
    /// where [`can_refund`](Self::can_refund) is true; elsewhere the refund stays due, and the organiser pays it by
    /// other means.
    fn refund<'a>(&'a self, refund: Refund<'a>) -> BoxFuture<'a, Result<PaymentOutcome, RefundError>> {
        let _ = refund;
        Box::pin(async { Err(RefundError::ByHand) })
    }

    /// Whether it can give money back.
    fn can_refund(&self) -> bool {
        false
    }

    /// Whether it takes money at all. Where it does not, orders that cost something are refused.
    fn takes_money(&self) -> bool {
        true
    }

    /// Test cards of a provider that moves no money, and whether each pays. Pages offer them.
    fn test_cards(&self) -> &[(&'static str, bool)] {
        &[]
    }
}

/// A charge to make.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Charge<'a> {
    /// The id of this charge.
    pub payment: PaymentId,
    /// The order that it pays.
    pub order: OrderId,
    /// How much.
    pub amount: Money,
    /// The provider's name of the card.
    pub card: &'a str,
}

/// A refund to make.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Refund<'a> {
    /// The id of this refund.
    pub refund: PaymentId,
    /// The order whose money goes back.
    pub order: OrderId,
    /// How much: never more than what was paid and not refunded yet.
    pub amount: Money,
    /// The payments of the order in this currency that succeeded, the last one first, up to 100. The provider chooses
    /// to which of them the money goes back; it may be more than one of them took.
    pub payments: &'a [PaymentId],
}

/// Why the outcome of a refund is not known.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum RefundError {
    /// The provider cannot pay this refund: somebody has to do it by other means.
    #[error("the payment provider does not give this money back")]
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

/// Two test cards: `tok_ok` pays, `tok_declined` does not, no other card is known.
#[derive(Debug, Clone, Copy, Default)]
pub struct Sandbox;

impl PaymentProvider for Sandbox {
    fn charge<'a>(&'a self, charge: Charge<'a>) -> BoxFuture<'a, Result<PaymentOutcome, ChargeError>> {
        let outcome = match charge.card {
            "tok_ok" => Ok(PaymentOutcome::Succeeded),
            "tok_declined" => Ok(PaymentOutcome::Failed),
            _ => Err(ChargeError::UnknownCard),
        };
        Box::pin(async move { outcome })
    }

    /// It stores nothing: what a gateway did not record was never charged.
    fn status(&self, _: PaymentId) -> BoxFuture<'_, Result<Option<PaymentOutcome>, ChargeError>> {
        Box::pin(async { Ok(None) })
    }

    /// No money has moved, so all of it can go back.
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

/// Takes no money. A gateway with this provider gives away what is free, and sells nothing.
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

/// A [`PaymentProvider`] as a [`Provider`].
pub struct Direct(pub Arc<dyn PaymentProvider>);

fn status_of(outcome: PaymentOutcome, amount: Money) -> Status {
    match outcome {
        PaymentOutcome::Succeeded => Status::Paid { amount, charge: String::new() },
        PaymentOutcome::Failed => Status::Failed,
    }
}

impl From<ChargeError> for ProviderError {
    fn from(error: ChargeError) -> Self {
        match error {
            ChargeError::UnknownCard => Self::UnknownCard,
            ChargeError::NoAnswer => Self::NoAnswer("it gives no reason".to_owned()),
        }
    }
}

impl Provider for Direct {
    fn abilities(&self) -> Capabilities {
        let test_cards = self.0.test_cards().to_vec();
        let (refunds, is_test) = (self.0.can_refund(), !test_cards.is_empty());
        Capabilities { takes_tokens: true, refunds, is_test, test_cards, ..Capabilities::default() }
    }

    fn begin<'a>(&'a self, begin: &'a BeginRequest) -> ProviderFuture<'a, BeginOutcome> {
        Box::pin(async move {
            let card = begin.token.as_deref().ok_or(ProviderError::UnknownCard)?;
            let charge = Charge { payment: begin.payment, order: begin.order, amount: begin.amount, card };
            Ok(BeginOutcome::Over(status_of(self.0.charge(charge).await?, begin.amount)))
        })
    }

    fn status<'a>(&'a self, payment: &'a Payment) -> ProviderFuture<'a, Status> {
        Box::pin(async move {
            Ok(self.0.status(payment.id).await?.map_or(Status::Unknown, |outcome| status_of(outcome, payment.amount)))
        })
    }

    fn cancel<'a>(&'a self, _: &'a Payment) -> ProviderFuture<'a, Cancel> {
        Box::pin(async { Ok(Cancel::TooLate) })
    }

    fn refund<'a>(&'a self, repay: &'a ProviderRefundRequest) -> ProviderFuture<'a, Return> {
        Box::pin(async move {
            let (refund, amount) = (repay.id, repay.amount);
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

    /// It never forgets the id of a refund, so there is nothing to look up.
    fn returns<'a>(&'a self, _: &'a Payment) -> ProviderFuture<'a, Vec<Return>> {
        Box::pin(async { Ok(Vec::new()) })
    }

    fn notice(&self, _: &[(&str, &str)], _: &[u8], _: Timestamp) -> Result<Option<WebhookEvent>, InvalidWebhook> {
        Err(InvalidWebhook::Malformed)
    }
}
