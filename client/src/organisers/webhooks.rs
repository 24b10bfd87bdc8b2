//! Webhook endpoints, signing secrets and deliveries.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Deliveries, Delivery, DeliveryId, Endpoint, EndpointChange, EndpointId, Error, FlowControl, IdempotencyKey,
    List, NewEndpoint, Token,
};
use http::{Method, StatusCode};
use serde_json::json;

/// Webhooks. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Adds a webhook endpoint. The limit is 10. The signing secret in the response cannot be retrieved later.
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

    /// Fetches an endpoint.
    pub async fn endpoint(&self, token: &Token, endpoint: &EndpointId) -> Result<Endpoint, Error> {
        self.fetch_json(Call::get(segments!["webhook-endpoints", endpoint]).token(token)).await
    }

    /// Updates an endpoint. If it is enabled, pending deliveries are retried immediately, so an empty update triggers a
    /// retry.
    pub async fn change_endpoint(
        &self,
        token: &Token,
        endpoint: &EndpointId,
        change: &EndpointChange,
    ) -> Result<Endpoint, Error> {
        self.fetch_json(Call::new(Method::PATCH, segments!["webhook-endpoints", endpoint]).token(token).json(change))
            .await
    }

    /// Fetches an endpoint's ordering and limits.
    pub async fn flow_control(&self, token: &Token, endpoint: &EndpointId) -> Result<FlowControl, Error> {
        self.fetch_json(Call::get(segments!["webhook-endpoints", endpoint, "flow-control"]).token(token)).await
    }

    /// Replaces an endpoint's ordering and limits.
    pub async fn set_flow_control(
        &self,
        token: &Token,
        endpoint: &EndpointId,
        settings: &FlowControl,
    ) -> Result<FlowControl, Error> {
        let call = Call::post(segments!["webhook-endpoints", endpoint, "flow-control"]);
        self.fetch_json(call.token(token).json(settings)).await
    }

    /// Deletes an endpoint and its pending deliveries.
    pub async fn remove_endpoint(&self, token: &Token, endpoint: &EndpointId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["webhook-endpoints", endpoint]).token(token)).await
    }

    /// Rotates an endpoint's secret. Webhooks are also signed with the previous secret for one day, unless `end_former`
    /// revokes that secret immediately.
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

    /// Sends one `webhooks.test` event. Returns `None` if there is no result yet: check
    /// [`deliveries`](Self::deliveries) later.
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

    /// Recent deliveries to an endpoint.
    pub async fn deliveries(&self, token: &Token, endpoint: &EndpointId) -> Result<Deliveries, Error> {
        self.fetch_json(Call::get(segments!["webhook-endpoints", endpoint, "deliveries"]).token(token)).await
    }

    /// Resends a delivery with its original id.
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
