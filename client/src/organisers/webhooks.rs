//! Endpoints for webhooks, their secrets, and what was sent to them.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Deliveries, Delivery, DeliveryId, Endpoint, EndpointChange, EndpointId, Error, IdempotencyKey, List,
    NewEndpoint, Token,
};
use http::{Method, StatusCode};
use serde_json::json;

/// Webhooks; `token` is that of an organiser.
impl<C: Connector> Client<C> {
    /// Adds an endpoint, up to 10. Only this answer has its secret.
    pub async fn add_endpoint(
        &self,
        token: &Token,
        endpoint: &NewEndpoint,
        key: &IdempotencyKey,
    ) -> Result<Endpoint, Error> {
        self.fetch_json(Call::post("/webhook-endpoints").token(token).key(key).json(endpoint)).await
    }

    /// The endpoints of the organisation, the oldest first.
    pub async fn endpoints(&self, token: &Token) -> Result<Vec<Endpoint>, Error> {
        let list: List<_> = self.fetch_json(Call::get("/webhook-endpoints").token(token)).await?;
        Ok(list.items)
    }

    /// An endpoint as it is now.
    pub async fn endpoint(&self, token: &Token, endpoint: &EndpointId) -> Result<Endpoint, Error> {
        self.fetch_json(Call::get(segments!["webhook-endpoints", endpoint]).token(token)).await
    }

    /// Changes an endpoint. If it is on, what waits for it is tried at once. So an empty change is a retry.
    pub async fn change_endpoint(
        &self,
        token: &Token,
        endpoint: &EndpointId,
        change: &EndpointChange,
    ) -> Result<Endpoint, Error> {
        self.fetch_json(Call::new(Method::PATCH, segments!["webhook-endpoints", endpoint]).token(token).json(change)).await
    }

    /// Removes an endpoint, with all that waits for it.
    pub async fn remove_endpoint(&self, token: &Token, endpoint: &EndpointId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["webhook-endpoints", endpoint]).token(token)).await
    }

    /// Gives an endpoint a new secret. The last one signs too for a day, unless `end_former` ends it now.
    pub async fn renew_secret(
        &self,
        token: &Token,
        endpoint: &EndpointId,
        end_former: bool,
        key: &IdempotencyKey,
    ) -> Result<Endpoint, Error> {
        let call = Call::post(segments!["webhook-endpoints", endpoint, "secret"]);
        self.fetch_json(call.token(token).key(key).json(&json!({"endFormer": end_former}))).await
    }

    /// Sends an event of the type `webhooks.test`, once. With `None` there is no result yet: it will be among the
    /// [`deliveries`](Self::deliveries).
    pub async fn test_endpoint(
        &self,
        token: &Token,
        endpoint: &EndpointId,
        key: &IdempotencyKey,
    ) -> Result<Option<Delivery>, Error> {
        let call = Call::post(segments!["webhook-endpoints", endpoint, "test"]);
        let answer = self.send(call.token(token).key(key)).await?;
        (answer.status != StatusCode::ACCEPTED).then(|| answer.json()).transpose()
    }

    /// What was sent to an endpoint lately.
    pub async fn deliveries(&self, token: &Token, endpoint: &EndpointId) -> Result<Deliveries, Error> {
        self.fetch_json(Call::get(segments!["webhook-endpoints", endpoint, "deliveries"]).token(token)).await
    }

    /// Sends one of those again, under the id that it had.
    pub async fn replay_delivery(
        &self,
        token: &Token,
        endpoint: &EndpointId,
        delivery: &DeliveryId,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        let path = segments!["webhook-endpoints", endpoint, "deliveries", delivery, "replay"];
        self.send_no_content(Call::post(path).token(token).key(key)).await
    }
}
