//! Webhook endpoints and deliveries.

use super::{DeliveryId, EndpointId, Token};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// `POST /webhook-endpoints`
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct NewEndpoint {
    /// A publicly reachable `https` URL.
    pub url: String,
    /// Types such as `orders.completed`, `orders.*` or `*`.
    pub events: Vec<String>,
}

impl NewEndpoint {
    /// Creates a request with the required fields.
    pub fn new(url: impl Into<String>, events: Vec<String>) -> Self {
        Self { url: url.into(), events }
    }
}

/// A partial update of a webhook endpoint. `None` leaves a field unchanged.
#[derive(Debug, Clone, Default, Serialize)]
#[non_exhaustive]
pub struct EndpointChange {
    /// The endpoint's URL.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    /// The subscribed event types.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub events: Option<Vec<String>>,
    /// Events that occur while the endpoint is disabled are never delivered to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
}

/// A webhook endpoint.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Endpoint {
    /// Its id.
    pub endpoint_id: EndpointId,
    /// The endpoint's URL.
    pub url: String,
    /// The subscribed event types.
    pub events: Vec<String>,
    /// Whether the endpoint receives new events.
    pub enabled: bool,
    /// Why the endpoint is disabled: `byHand` (manually), `gone` (it returned 410) or `failing` (repeated failures).
    pub disabled_because: Option<String>,
    /// When it was added.
    #[serde(with = "time::serde::rfc3339")]
    pub created_at: OffsetDateTime,
    /// The signing secret. Returned only when it is created.
    pub secret: Option<Token>,
    /// Webhooks are also signed with the previous secret until this time.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub former_secret_until: Option<OffsetDateTime>,
}

/// How fast, and in which order, an endpoint receives events.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FlowControl {
    /// Which events arrive in order: those of a `showtime`, which is the default, or those of an `order`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ordering: Option<String>,
    /// The maximum number of requests per second from each relay. `None` means no limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub per_second: Option<u32>,
    /// The maximum number of concurrent requests from each relay. `None` means 32.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_connections: Option<u32>,
}

/// Recent deliveries to an endpoint.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Deliveries {
    /// Up to 100 attempts, newest first.
    pub items: Vec<Delivery>,
    /// The number of dead-lettered events for the endpoint.
    pub waiting: u64,
}

/// A delivery attempt.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Delivery {
    /// The delivery id, which all attempts for one event share.
    pub delivery_id: DeliveryId,
    /// The value of the `webhook-id` header.
    pub event_id: String,
    /// The type of the event.
    #[serde(rename = "type")]
    pub kind: String,
    /// The time of the attempt.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// The duration of the attempt.
    pub milliseconds: u32,
    /// Whether the attempt succeeded.
    pub delivered: bool,
    /// The response status, or the reason why there was no response.
    pub result: String,
}
