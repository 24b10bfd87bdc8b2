//! Endpoints for webhooks, and what was sent to them.

use super::{DeliveryId, EndpointId, Token};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// `POST /webhook-endpoints`
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct NewEndpoint {
    /// With `https`, on the public internet.
    pub url: String,
    /// Types such as `orders.completed`, `orders.*` or `*`.
    pub events: Vec<String>,
}

impl NewEndpoint {
    /// Takes what is required.
    pub fn new(url: impl Into<String>, events: Vec<String>) -> Self {
        Self { url: url.into(), events }
    }
}

/// What is `None` stays as it is.
#[derive(Debug, Clone, Default, Serialize)]
#[non_exhaustive]
pub struct EndpointChange {
    /// Where it is.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    /// The types that it gets.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub events: Option<Vec<String>>,
    /// While it is `false`, the endpoint misses new events for good.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
}

/// An endpoint for webhooks.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Endpoint {
    /// Its id.
    pub endpoint_id: EndpointId,
    /// Where it is.
    pub url: String,
    /// The types that it gets.
    pub events: Vec<String>,
    /// Whether it gets new events.
    pub enabled: bool,
    /// Why not: `byHand`, `gone` after a 410, or `failing`.
    pub disabled_because: Option<String>,
    /// When it was added.
    #[serde(with = "time::serde::rfc3339")]
    pub created_at: OffsetDateTime,
    /// What its webhooks are signed with. Only in the answer that makes it.
    pub secret: Option<Token>,
    /// Until when the secret before signs too.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub former_secret_until: Option<OffsetDateTime>,
}

/// What was sent to an endpoint lately.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Deliveries {
    /// Up to 100 tries, the newest first.
    pub items: Vec<Delivery>,
    /// How many events are parked for it.
    pub waiting: u64,
}

/// One try to deliver an event.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Delivery {
    /// The same for all tries of one event.
    pub delivery_id: DeliveryId,
    /// Its `webhook-id`.
    pub event_id: String,
    /// The type of the event.
    #[serde(rename = "type")]
    pub kind: String,
    /// When it was tried.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// How long that took.
    pub milliseconds: u32,
    /// Whether it has arrived.
    pub delivered: bool,
    /// The status of the answer, or why there was none.
    pub result: String,
}
