//! Webhook endpoints, deliveries and the dead-letter queue.

use crate::ids::{DeliveryId, EndpointId, LaneId, OrderId, ShowtimeId};
use crate::time::Time;
use crate::token::Token;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The body of `POST /webhook-endpoints`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EndpointInput {
    /// A publicly reachable `https` URL.
    #[schema(max_length = 2000)]
    pub url: String,
    /// Types such as `orders.completed`, `orders.*` or `*`.
    #[schema(min_items = 1)]
    pub events: Vec<String>,
}

/// A partial update of a webhook endpoint. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EndpointPatch {
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 2000)]
    pub url: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub events: Option<Vec<String>>,
    /// Events that occur while the endpoint is disabled are never delivered to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
}

/// The body of `POST /webhook-endpoints/{endpoint}/secret`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SecretInput {
    /// Revokes the previous secret immediately. Use this if the secret has leaked.
    #[serde(default)]
    pub end_former: bool,
}

/// A webhook endpoint.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EndpointBody {
    pub endpoint_id: EndpointId,
    pub url: String,
    pub events: Vec<String>,
    pub enabled: bool,
    /// Why the endpoint is disabled: `byHand` (manually), `gone` (it returned 410) or `failing` (repeated failures).
    pub disabled_because: Option<String>,
    pub created_at: Time,
    /// The signing secret. Returned only when it is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub secret: Option<Token>,
    /// Webhooks are also signed with the previous secret until this time.
    pub former_secret_until: Option<Time>,
}

/// The body of `POST /webhook-endpoints/{endpoint}/flow-control`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct FlowControlInput {
    #[serde(default)]
    pub ordering: WebhookOrdering,
    /// The maximum number of requests per second from each relay. There is no limit by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 10_000)]
    pub per_second: Option<u32>,
    /// The maximum number of concurrent requests from each relay. The default is 32.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 64)]
    pub max_connections: Option<u32>,
}

/// How fast, and in which order, an endpoint receives events.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct FlowControlBody {
    #[schema(value_type = WebhookOrdering)]
    pub ordering: String,
    /// The maximum number of requests per second from each relay. `null` means no limit.
    pub per_second: Option<u32>,
    /// The maximum number of concurrent requests from each relay. `null` means 32.
    pub max_connections: Option<u32>,
}

/// Which events arrive one at a time and in order. `showtime`, the default: all events of a showtime. `order`: those of
/// one order, of one hold or of one waitlist entry, and a showtime's remaining events.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum WebhookOrdering {
    #[default]
    Showtime,
    Order,
}

/// An organisation's webhook endpoints, oldest first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct EndpointList {
    pub items: Vec<EndpointBody>,
}

/// Recent deliveries to an endpoint.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct DeliveryList {
    /// Up to 100 attempts, newest first.
    pub items: Vec<DeliveryBody>,
    /// The number of dead-lettered events for the endpoint.
    pub waiting: u64,
}

/// A delivery attempt.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DeliveryBody {
    /// The delivery id, which all attempts for one event share.
    pub delivery_id: DeliveryId,
    /// The value of the `webhook-id` header.
    pub event_id: String,
    pub r#type: String,
    pub at: Time,
    pub milliseconds: u32,
    pub delivered: bool,
    /// The response status, or the reason why there was no response.
    pub result: String,
}

/// Outbox progress and the dead-letter queue.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DeadLettersBody {
    pub sinks: Vec<SinkBody>,
    /// The dead-lettered lanes (ordered sequences of deliveries), up to 50 per sink.
    pub lanes: Vec<LaneBody>,
    /// Unreachable groups, which the counts do not include.
    pub silent_groups: Vec<u32>,
}

/// A sink: the outbox for one kind of receiver. Counts are summed over all Raft groups.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SinkBody {
    pub sink: String,
    /// The time of the oldest event that is neither delivered nor dead-lettered.
    pub waiting_since: Option<Time>,
    /// The number of dead-lettered deliveries.
    pub parked: u64,
    /// The number of dead-lettered deliveries that are no longer retried automatically.
    pub given_up: u64,
}

/// A lane: ordered deliveries that are waiting behind a failed one.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LaneBody {
    pub lane_id: LaneId,
    pub sink: String,
    pub showtime_id: Option<ShowtimeId>,
    /// Set for an email about an order.
    pub order_id: Option<OrderId>,
    /// Set for a webhook.
    pub endpoint_id: Option<EndpointId>,
    /// The type of the first event.
    pub r#type: String,
    /// The time of the first event.
    pub since: Time,
    pub parked: u64,
    pub reason: String,
    /// The time of the next automatic retry. `null` if the lane is only retried manually.
    pub next_try_at: Option<Time>,
}

/// An action to apply to dead letters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schema(as = MendInput)]
pub struct DeadLetterActionInput {
    pub action: DeadLetterActionName,
    /// The lane to act on. If omitted, the action applies to all lanes of the sink.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lane_id: Option<LaneId>,
}

/// An action on dead letters. `skip` drops the first delivery of a lane and retries the rest.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = MendAction)]
pub enum DeadLetterActionName {
    Retry,
    Drop,
    Skip,
}

/// The result of an action on dead letters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[schema(as = MendedBody)]
pub struct DeadLetterActionBody {
    /// The number of lanes retried or deliveries dropped.
    pub count: u64,
}
