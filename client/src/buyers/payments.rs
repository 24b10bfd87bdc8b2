//! Paying on a provider's page or by transfer.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{Client, Error, IdempotencyKey, OrderId, PaymentStage, SandboxChoice, SandboxPayment, Token, Transactions};
use http::StatusCode;
use serde_json::json;

/// Asynchronous payments.
impl<C: Connector> Client<C> {
    /// Starts a payment on the provider's page: send the buyer to the returned `redirect_url`. Repeating the call with
    /// the same key queries the payment's status. After a failure, retry with a new key.
    ///
    /// `payment_refused` means that the provider rejected the payment, and `provider_unavailable` that the provider is
    /// unreachable. In both cases nothing was charged.
    pub async fn pay_by_redirect(
        &self,
        access: &Token,
        order: &OrderId,
        key: &IdempotencyKey,
    ) -> Result<PaymentStage, Error> {
        self.pay_by(&json!({"method": {"type": "card"}}), access, order, key).await
    }

    /// Like [`pay_by_redirect`](Self::pay_by_redirect), but the buyer then returns to `return_url`. Apart from its
    /// query, it must be one of the redirect URIs of the organisation's API keys.
    pub async fn pay_and_return_to(
        &self,
        access: &Token,
        order: &OrderId,
        return_url: &str,
        key: &IdempotencyKey,
    ) -> Result<PaymentStage, Error> {
        self.pay_by(&json!({"method": {"type": "card"}, "returnUrl": return_url}), access, order, key).await
    }

    /// Keeps an order open for a bank transfer, and returns the transfer instructions.
    pub async fn pay_by_transfer(
        &self,
        access: &Token,
        order: &OrderId,
        key: &IdempotencyKey,
    ) -> Result<PaymentStage, Error> {
        self.pay_by(&json!({"method": {"type": "transfer"}}), access, order, key).await
    }

    /// The payments, refunds and disputes of an order, for its buyer or an organiser.
    pub async fn transactions(&self, token: &Token, order: &OrderId) -> Result<Transactions, Error> {
        self.fetch_json(Call::get(segments!["orders", order, "transactions"]).token(token)).await
    }

    /// Simulates a buyer's action on the sandbox page. Only the first choice applies; later calls return the payment's
    /// status. `reference` is from [`sandbox_reference`](crate::PaymentUnderWay::sandbox_reference).
    pub async fn play_sandbox(&self, reference: &str, choice: &SandboxChoice) -> Result<SandboxPayment, Error> {
        self.fetch_json(Call::post(segments!["sandbox", "payments", reference]).json(choice)).await
    }

    async fn pay_by(
        &self,
        body: &serde_json::Value,
        access: &Token,
        order: &OrderId,
        key: &IdempotencyKey,
    ) -> Result<PaymentStage, Error> {
        let call = Call::post(segments!["orders", order, "payments"]).token(access).key(key);
        let answer = self.send(call.json(body)).await?;
        if answer.status == StatusCode::ACCEPTED {
            answer.json().map(PaymentStage::UnderWay)
        } else {
            answer.json().map(PaymentStage::Over)
        }
    }
}
