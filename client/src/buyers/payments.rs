//! Paying on a provider's page or by transfer.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{Client, Error, IdempotencyKey, OrderId, PaymentStage, SandboxChoice, SandboxPayment, Token, Transactions};
use http::StatusCode;
use serde_json::json;

/// Payments that take their time.
impl<C: Connector> Client<C> {
    /// Opens a payment on the provider's page: send the buyer to its `redirect_url`. With the same key again, it asks the
    /// provider how the payment stands. After a failure, try again with a new key.
    ///
    /// `payment_refused` means that the provider does not take this payment, and `provider_unavailable` that it cannot be
    /// reached. Nothing was charged then.
    pub async fn pay_by_redirect(
        &self,
        access: &Token,
        order: &OrderId,
        key: &IdempotencyKey,
    ) -> Result<PaymentStage, Error> {
        self.pay_by("card", access, order, key).await
    }

    /// Keeps an order open for a bank transfer, and tells what to send.
    pub async fn pay_by_transfer(
        &self,
        access: &Token,
        order: &OrderId,
        key: &IdempotencyKey,
    ) -> Result<PaymentStage, Error> {
        self.pay_by("transfer", access, order, key).await
    }

    /// The payments, refunds and disputes of an order, for its buyer or an organiser.
    pub async fn transactions(&self, token: &Token, order: &OrderId) -> Result<Transactions, Error> {
        self.fetch_json(Call::get(segments!["orders", order, "transactions"]).token(token)).await
    }

    /// Does what a buyer does on the page of the sandbox. The first choice counts; later ones tell how the payment stands.
    /// `reference` is from [`sandbox_reference`](crate::PaymentUnderWay::sandbox_reference).
    pub async fn play_sandbox(&self, reference: &str, choice: &SandboxChoice) -> Result<SandboxPayment, Error> {
        self.fetch_json(Call::post(segments!["sandbox", "payments", reference]).json(choice)).await
    }

    async fn pay_by(
        &self,
        method: &str,
        access: &Token,
        order: &OrderId,
        key: &IdempotencyKey,
    ) -> Result<PaymentStage, Error> {
        let call = Call::post(segments!["orders", order, "payments"]).token(access).key(key);
        let answer = self.send(call.json(&json!({"method": {"type": method}}))).await?;
        if answer.status == StatusCode::ACCEPTED {
            answer.json().map(PaymentStage::UnderWay)
        } else {
            answer.json().map(PaymentStage::Over)
        }
    }
}
