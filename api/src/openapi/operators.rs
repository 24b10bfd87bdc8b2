//! OpenAPI operations for tokens and keys, cluster administration and monitoring.

use super::call::{Call, Group, call, file, flag};
use super::schemas::AnyObject;
use crate::bodies::auth::{GuestToken, KeySet};
use crate::bodies::cluster::{ClusterBody, NodeInput, RebalancedBody, TransferInput, TransferredBody, WantedNode};
use crate::bodies::health::HealthBody;
use crate::code::Code;
use serde_json::json;

pub(super) const GROUPS: &[Group] = &[
    Group {
        name: "Tokens and keys",
        about: "Guest tokens, and the public keys that verify tokens and passes.",
        calls: tokens,
    },
    Group { name: "Cluster", about: "Manage the nodes, as `vestibule ctl` does.", calls: cluster },
    Group { name: "Health", about: "Health checks and metrics for monitoring a gateway.", calls: health },
];

fn tokens() -> Vec<Call> {
    vec![
        call("becomeGuest", "POST /auth/guest", "Creates a guest and returns an access token.")
            .returns::<GuestToken>(201, "The token")
            .about(
                "If the `Idempotency-Key` is a random UUID, repeating the request returns the same guest. \
                 Keep that key as secret as the token.",
            )
            .errors(&[Code::GuestsNotAllowed, Code::InvalidIdempotencyKey]),
        call("renewGuest", "POST /auth/guest/renew", "Renews a guest's token before it expires.")
            .returns::<GuestToken>(200, "The token")
            .errors(&[Code::WrongRole]),
        call("getTokenKeys", "GET /.well-known/jwks.json", "Returns the public keys that verify tokens.")
            .returns::<KeySet>(200, "A JSON Web Key Set"),
        call("getPassKeys", "GET /.well-known/pass-keys.json", "Returns the public keys that verify pass codes.")
            .about("Keys are never changed or removed, so scanners can cache them.")
            .returns::<KeySet>(200, "A JSON Web Key Set. `kid` matches the key number in a pass code"),
        call("getIssuer", "GET /.well-known/openid-configuration", "Returns the OpenID Connect Discovery document.")
            .returns::<AnyObject>(200, "The discovery document"),
    ]
}

fn cluster() -> Vec<Call> {
    const NODES: &[Code] = &[Code::NoWayToNodes, Code::OnlyOperators, Code::NotDone];
    let forced = |call: Call| {
        call.query("force", flag(), "Proceed even if too few active nodes remain for all replicas. Default `false`.")
            .errors(&[Code::TooFewNodes])
    };
    vec![
        call("getCluster", "GET /admin/cluster", "Returns the nodes, groups and current problems.")
            .returns::<ClusterBody>(200, "The cluster")
            .errors(NODES),
        call(
            "addNode",
            "POST /admin/nodes",
            "Registers a node. `POST /api/v1/admin/rebalance` then moves groups to it.",
        )
        .takes::<NodeInput>(json!({"id": 4, "address": "node4.internal:7000"}))
        .returns::<WantedNode>(201, "The node")
        .errors(NODES)
        .errors(&[Code::AlreadyExists, Code::OutOfBounds]),
        forced(call("removeNode", "DELETE /admin/nodes/{id}", "Moves all groups away from a node, then removes it."))
            .returns::<WantedNode>(200, "The node's desired state")
            .errors(NODES)
            .errors(&[Code::InUse]),
        forced(call("drainNode", "POST /admin/nodes/{id}/drain", "Moves all groups off a node without removing it."))
            .returns::<WantedNode>(200, "The node's desired state")
            .errors(NODES),
        call("activateNode", "DELETE /admin/nodes/{id}/drain", "Reactivates a drained node.")
            .returns::<WantedNode>(200, "The node's desired state")
            .errors(NODES),
        call("rebalance", "POST /admin/rebalance", "Spreads the groups evenly over the active nodes.")
            .returns::<RebalancedBody>(200, "The planned moves")
            .errors(NODES)
            .errors(&[Code::VersionMismatch]),
        call("transferLeader", "POST /admin/groups/{id}/transfer", "Transfers a group's leadership to another node.")
            .takes::<TransferInput>(json!({"to": 2}))
            .returns::<TransferredBody>(200, "The new leader")
            .errors(NODES)
            .errors(&[Code::NoSuchNode]),
    ]
}

fn health() -> Vec<Call> {
    vec![
        call("isLive", "GET /health/live", "Liveness check: the process is running.")
            .returns::<HealthBody>(200, "Live"),
        call("isReady", "GET /health/ready", "Readiness check: the gateway and the metadata group can serve.")
            .returns::<HealthBody>(200, "Ready")
            .errors(&[Code::NotReady]),
        call("isServing", "GET /health/serving", "Load balancer check: the gateway should receive traffic.")
            .about(
                "Fails only for problems that another gateway may not have: this gateway has not loaded \
                 the token keys yet, or cannot reach any node.",
            )
            .returns::<HealthBody>(200, "Serving")
            .errors(&[Code::NotReady]),
        call("isAccepting", "GET /health/accepting", "Kubernetes check: the gateway has started and is not stopping.")
            .about("Passes while no node answers, so that buyers get the outage page and rooms can fail open.")
            .returns::<HealthBody>(200, "Accepting")
            .errors(&[Code::NotReady]),
        call("getMetrics", "GET /metrics", "Returns metrics in the OpenMetrics text format, for Prometheus.")
            .about("Only direct requests from loopback and private addresses get them. All others get 404.")
            .returns_as(200, "application/openmetrics-text", Some(file), "The metrics")
            .errors(&[Code::NotFound]),
        call("getDescription", "GET /openapi.json", "Returns this OpenAPI 3.1 document.")
            .about("A human-readable version is at `/api/docs`.")
            .header("If-None-Match", "Your cached `ETag`. The response is 304 if it still matches.")
            .returns::<AnyObject>(200, "The document")
            .returns_empty(304, "Not modified"),
    ]
}
