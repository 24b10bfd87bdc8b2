//! Transferring and returning passes.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{Client, Error, IdempotencyKey, OrderId, OrderPasses, PassDetails, PassId, Refund, ReturnQuote, Token};
use http::Method;
use serde_json::json;

/// Pass transfers and returns. A recipient's `token` is the last path segment of the link in their email.
impl<C: Connector> Client<C> {
    /// Like [`passes_details`](Self::passes_details), with the deadline for returns.
    pub async fn order_passes(&self, access: &Token, order: &OrderId) -> Result<OrderPasses, Error> {
        self.fetch_json(Call::get(segments!["orders", order, "passes"]).token(access)).await
    }

    /// Sends a pass to an email address, which voids its current code.
    pub async fn transfer_pass(
        &self,
        access: &Token,
        pass: &PassId,
        email: &str,
        key: &IdempotencyKey,
    ) -> Result<PassDetails, Error> {
        let call = Call::post(segments!["passes", pass, "transfer"]).token(access).key(key);
        self.fetch_json(call.json(&json!({"email": email}))).await
    }

    /// Takes back a pass that was not accepted yet. The pass has a new code.
    pub async fn cancel_pass_transfer(
        &self,
        access: &Token,
        pass: &PassId,
        key: &IdempotencyKey,
    ) -> Result<PassDetails, Error> {
        self.fetch_json(Call::new(Method::DELETE, segments!["passes", pass, "transfer"]).token(access).key(key)).await
    }

    /// Accepts a transferred pass. Repeating the call returns the pass in its current state.
    pub async fn accept_pass(&self, pass: &PassId, token: &str, key: &IdempotencyKey) -> Result<PassDetails, Error> {
        self.fetch_json(Call::post(segments!["passes", pass, "accept"]).key(key).json(&json!({"token": token}))).await
    }

    /// Sends an accepted pass on to another email address.
    pub async fn forward_pass(
        &self,
        pass: &PassId,
        token: &str,
        email: &str,
        key: &IdempotencyKey,
    ) -> Result<PassDetails, Error> {
        let body = json!({"token": token, "email": email});
        self.fetch_json(Call::post(segments!["passes", pass, "forward"]).key(key).json(&body)).await
    }

    /// Takes back a forwarded pass that was not accepted yet.
    pub async fn cancel_pass_forward(
        &self,
        pass: &PassId,
        token: &str,
        key: &IdempotencyKey,
    ) -> Result<PassDetails, Error> {
        let body = json!({"token": token});
        self.fetch_json(Call::post(segments!["passes", pass, "forward", "cancel"]).key(key).json(&body)).await
    }

    /// Calculates the refund for returning these passes.
    pub async fn quote_return(&self, access: &Token, order: &OrderId, passes: &[PassId]) -> Result<ReturnQuote, Error> {
        let ids = passes.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
        let call = Call::get(segments!["orders", order, "return-quote"]).query("passIds", Some(ids.as_str()));
        self.fetch_json(call.token(access)).await
    }

    /// Returns passes for a refund, if the organiser allows it.
    pub async fn return_passes(
        &self,
        access: &Token,
        order: &OrderId,
        passes: &[PassId],
        key: &IdempotencyKey,
    ) -> Result<Refund, Error> {
        let body = json!({"passIds": passes});
        self.fetch_json(Call::post(segments!["orders", order, "returns"]).token(access).key(key).json(&body)).await
    }
}
