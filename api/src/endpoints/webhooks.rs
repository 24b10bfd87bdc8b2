//! The endpoints for webhooks.

use crate::bodies::webhooks::{
    DeliveryBody, DeliveryList, EndpointBody, EndpointInput, EndpointList, EndpointPatch, FlowControlBody,
    FlowControlInput, SecretInput,
};
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::{DeliveryId, EndpointId};
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag = Tag {
    name: "Webhooks",
    about: "Events sent to your server with Standard Webhooks signatures. \
         Delivery is at least once, and by default in order per showtime.",
};

endpoints!(
    /// Adds a webhook endpoint. The limit is 10.
    ///
    /// The endpoint receives events that occur after it is added, and must respond with 2xx within 15 seconds. A 410
    /// response, or three days of failures, disables the endpoint.
    pub static ADD_ENDPOINT: Endpoint<(), EndpointInput, EndpointBody> = Endpoint::post("/api/v1/webhook-endpoints")
        .for_organisation(Scope::Post)
        .audited_as("webhook")
        .takes_idempotency_key()
        .takes(|| json!({"url": "https://shop.example/hooks", "events": ["orders.*"]}))
        .returns(201, "The endpoint with its secret, which is returned only once")
        .errors(&[Code::OutOfBounds, Code::AtCapacity]);

    /// Lists your endpoints.
    pub static LIST_ENDPOINTS: Endpoint<(), (), EndpointList> =
        Endpoint::get("/api/v1/webhook-endpoints").for_organisation(Scope::Post).returns(200, "All endpoints");

    /// Returns an endpoint.
    pub static GET_ENDPOINT: Endpoint<EndpointId, (), EndpointBody> =
        Endpoint::get("/api/v1/webhook-endpoints/{endpoint}")
            .for_organisation(Scope::Post)
            .returns(200, "The endpoint");

    /// Updates, enables or disables an endpoint.
    ///
    /// If the endpoint is enabled, pending deliveries are retried immediately. An empty update therefore triggers a
    /// retry.
    pub static CHANGE_ENDPOINT: Endpoint<EndpointId, EndpointPatch, EndpointBody> =
        Endpoint::patch("/api/v1/webhook-endpoints/{endpoint}")
            .for_organisation(Scope::Post)
            .audited_as("webhook")
            .takes(|| json!({"enabled": true}))
            .returns(200, "The updated endpoint")
            .errors(&[Code::OutOfBounds]);

    /// Deletes an endpoint and its pending deliveries.
    pub static REMOVE_ENDPOINT: Endpoint<EndpointId, (), ()> = Endpoint::delete("/api/v1/webhook-endpoints/{endpoint}")
        .for_organisation(Scope::Post)
        .audited_as("webhook")
        .returns_empty(204, "Deleted");

    /// Returns an endpoint's ordering and limits.
    pub static GET_FLOW_CONTROL: Endpoint<EndpointId, (), FlowControlBody> =
        Endpoint::get("/api/v1/webhook-endpoints/{endpoint}/flow-control")
            .for_organisation(Scope::Post)
            .returns(200, "The settings");

    /// Replaces an endpoint's ordering and limits.
    ///
    /// Omitted fields get their defaults. After a change of `ordering`, new events can overtake waiting ones.
    pub static SET_FLOW_CONTROL: Endpoint<EndpointId, FlowControlInput, FlowControlBody> =
        Endpoint::post("/api/v1/webhook-endpoints/{endpoint}/flow-control")
            .for_organisation(Scope::Post)
            .audited_as("webhook")
            .takes(|| json!({"ordering": "order", "perSecond": 200, "maxConnections": 32}))
            .returns(200, "The settings")
            .errors(&[Code::OutOfBounds, Code::AtCapacity]);

    /// Rotates an endpoint's signing secret.
    ///
    /// For one day, webhooks are signed with both secrets, so you can switch without downtime.
    pub static RENEW_SECRET: Endpoint<EndpointId, SecretInput, EndpointBody> =
        Endpoint::post("/api/v1/webhook-endpoints/{endpoint}/secret")
            .for_organisation(Scope::Post)
            .audited_as("webhook")
            .takes_idempotency_key()
            .takes(|| json!({"endFormer": false}))
            .or_no_body()
            .returns(200, "The endpoint with its secret, which is returned only once");

    /// Sends a single `webhooks.test` event.
    pub static TEST_ENDPOINT: Endpoint<EndpointId, (), Option<DeliveryBody>> =
        Endpoint::post("/api/v1/webhook-endpoints/{endpoint}/test")
            .for_organisation(Scope::Post)
            .audited_as("webhook")
            .takes_idempotency_key()
            .returns_variant::<DeliveryBody>(200, "The delivery result")
            .returns_empty(202, "No result yet: check the list of deliveries")
            .errors(&[Code::NotRelayed, Code::NoGroups]);

    /// Lists recent deliveries to an endpoint.
    pub static LIST_DELIVERIES: Endpoint<EndpointId, (), DeliveryList> =
        Endpoint::get("/api/v1/webhook-endpoints/{endpoint}/deliveries")
            .for_organisation(Scope::Post)
            .returns(200, "The most recent attempts");

    /// Resends a delivery with its original id.
    pub static REPLAY_DELIVERY: Endpoint<(EndpointId, DeliveryId), (), ()> =
        Endpoint::post("/api/v1/webhook-endpoints/{endpoint}/deliveries/{delivery}/replay")
            .for_organisation(Scope::Post)
            .audited_as("webhook")
            .takes_idempotency_key()
            .returns_empty(202, "Queued for delivery");
);
