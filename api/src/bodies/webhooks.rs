//! Endpoints for webhooks, and what relays could not deliver.

use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

#[doc(hidden)]
pub use crate::compat::bodies_webhooks::*;

/// The body of `POST /webhook-endpoints`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EndpointInput {
    /// With `https`, on the public internet.
    #[schema(max_length = 2000)]
    pub url: String,
    /// Types such as `orders.completed`, `orders.*` or `*`.
    pub events: Vec<String>,
}

/// What is left out stays as it is.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EndpointPatch {
    #[schema(max_length = 2000)]
    pub url: Option<String>,
    pub events: Option<Vec<String>>,
    /// While it is `false`, the endpoint misses new events for good.
    pub enabled: Option<bool>,
}

/// The body of `POST /webhook-endpoints/{endpoint}/secret`.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SecretInput {
    /// With `true` the last secret signs nothing any more: for one that has leaked.
    #[serde(default)]
    pub end_former: bool,
}

/// An endpoint for webhooks.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EndpointBody {
    pub endpoint_id: String,
    pub url: String,
    pub events: Vec<String>,
    pub enabled: bool,
    /// Why it is not enabled: `byHand`, `gone` after a 410, or `failing`.
    pub disabled_because: Option<&'static str>,
    pub created_at: Time,
    /// Only in the answer that makes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub secret: Option<String>,
    /// Until when the secret before signs too.
    pub former_secret_until: Option<Time>,
}

/// The endpoints of a house, the oldest first.
#[derive(Debug, Serialize, ToSchema)]
pub struct EndpointList {
    pub items: Vec<EndpointBody>,
}

/// What was sent to an endpoint lately.
#[derive(Debug, Serialize, ToSchema)]
pub struct DeliveryList {
    /// Up to 100 tries, the newest first.
    pub items: Vec<DeliveryBody>,
    /// How many events are parked for it.
    pub waiting: u64,
}

/// One try.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DeliveryBody {
    /// The same for all tries of one event.
    pub delivery_id: String,
    /// Its `webhook-id`.
    pub event_id: String,
    pub r#type: &'static str,
    pub at: Time,
    pub milliseconds: u32,
    pub delivered: bool,
    /// The status of the answer, or why there was none.
    pub result: String,
}

/// How far relays have come, and what they could not deliver.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DeadLettersBody {
    pub sinks: Vec<SinkBody>,
    /// Up to 50 of each sink.
    pub lanes: Vec<LaneBody>,
    /// Groups that gave no answer, and are missing from the figures.
    pub silent_groups: Vec<u32>,
}

/// One kind of receiver, in all groups.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SinkBody {
    pub sink: String,
    /// When the oldest event happened that is neither delivered nor parked.
    pub waiting_since: Option<Time>,
    /// How many deliveries are parked.
    pub parked: u64,
    /// How many of those are not tried again by themselves.
    pub given_up: u64,
}

/// Deliveries that wait behind one that has failed.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LaneBody {
    pub lane_id: String,
    pub sink: String,
    pub showtime_id: Option<String>,
    /// Of a mail about an order.
    pub order_id: Option<String>,
    /// Of a webhook.
    pub endpoint_id: Option<String>,
    /// That of the first event.
    pub r#type: String,
    /// When that happened.
    pub since: Time,
    pub parked: u64,
    pub reason: String,
    /// `null`: only when somebody asks for that.
    pub next_try_at: Option<Time>,
}

/// Which dead letters are meant, and what is to be done.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schema(as = MendInput)]
pub struct DeadLetterActionInput {
    pub action: DeadLetterActionName,
    /// Without it: all lanes of the sink.
    pub lane_id: Option<String>,
}

/// `skip` drops only the first of a lane, and retries the rest.
#[derive(Debug, Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = MendAction)]
pub enum DeadLetterActionName {
    Retry,
    Drop,
    Skip,
}

/// What was done.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MendedBody)]
pub struct DeadLetterActionBody {
    /// How many lanes were retried, or how many deliveries dropped.
    pub count: u64,
}
