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
        about: "Who somebody is, and what tokens and passes are checked with.",
        calls: tokens,
    },
    Group { name: "Cluster", about: "Look after the nodes. `vestibule ctl` does the same.", calls: cluster },
    Group { name: "Health", about: "For whoever watches a gateway.", calls: health },
];

fn tokens() -> Vec<Call> {
    vec![
        call("becomeGuest", "POST /auth/guest", "Gives a new guest an access token.")
            .returns::<GuestToken>(201, "The token")
            .about("With the same random UUID as `Idempotency-Key` it is the same guest: keep that key as secret as the token.")
.errors(&[Code::GuestsNotAllowed, Code::InvalidIdempotencyKey]),
call("renewGuest", "POST /auth/guest/renew", "Gives the same guest a new token, before the old one ends.")
.returns::<GuestToken>(200, "The token").errors(&[Code::WrongRole]),
        call("getTokenKeys", "GET /.well-known/jwks.json", "Gives the public keys that tokens are checked with.")
            .returns::<KeySet>(200, "A JSON Web Key Set"),
        call(
            "getPassKeys",
            "GET /.well-known/pass-keys.json",
            "Gives the public keys that the codes of passes are checked with.",
        )
        .about("Keys are never changed or removed, so doors can keep them.")
        .returns::<KeySet>(200, "A JSON Web Key Set. `kid` is the number of the key in the codes"),
        call(
            "getIssuer",
            "GET /.well-known/openid-configuration",
            "Says who issues tokens, as OpenID Connect Discovery wants it.",
        )
        .returns::<AnyObject>(200, "The issuer"),
    ]
}

fn cluster() -> Vec<Call> {
    const NODES: &[Code] = &[Code::NoWayToNodes, Code::OnlyOperators, Code::NotDone];
    let forced = |call: Call| {
        call.query("force", flag(), "Even if fewer active nodes are left than a group needs. Default `false`.")
            .errors(&[Code::TooFewNodes])
    };
    vec![
        call("getCluster", "GET /admin/cluster", "Shows the nodes and groups, and what is wrong with them.")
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
            .returns::<WantedNode>(200, "What is wanted of the node now")
            .errors(NODES)
            .errors(&[Code::InUse]),
        forced(call("drainNode", "POST /admin/nodes/{id}/drain", "Moves all groups away from a node, which stays."))
            .returns::<WantedNode>(200, "What is wanted of the node now")
            .errors(NODES),
        call("activateNode", "DELETE /admin/nodes/{id}/drain", "Lets a node take groups again.")
            .returns::<WantedNode>(200, "What is wanted of the node now")
            .errors(NODES),
        call("rebalance", "POST /admin/rebalance", "Spreads the groups evenly over the active nodes.")
            .returns::<RebalancedBody>(200, "What moves")
            .errors(NODES)
            .errors(&[Code::VersionMismatch]),
        call("transferLeader", "POST /admin/groups/{id}/transfer", "Has another node lead a group.")
            .takes::<TransferInput>(json!({"to": 2}))
            .returns::<TransferredBody>(200, "Who leads the group now")
            .errors(NODES)
            .errors(&[Code::NoSuchNode]),
    ]
}

fn health() -> Vec<Call> {
    vec![
        call("isLive", "GET /health/live", "Answers as long as the process runs.").returns::<HealthBody>(200, "It runs"),
        call("isReady", "GET /health/ready", "Tells whether gateway and directory can serve.")
            .returns::<HealthBody>(200, "It can")
            .errors(&[Code::NotReady]),
        call("isServing", "GET /health/serving", "Tells a proxy whether to send buyers to this gateway.")
            .about("It fails only where another gateway may do better: this one has no token keys yet, or reaches no node.")
            .returns::<HealthBody>(200, "It serves")
            .errors(&[Code::NotReady]),
        call("getMetrics", "GET /metrics", "Gives the metrics in the text format of OpenMetrics, for Prometheus.")
            .returns_as(200, "application/openmetrics-text", Some(file), "The metrics"),
        call("getDescription", "GET /openapi.json", "Gives this description of all calls as an OpenAPI 3.1 document.")
            .about("The page `/api/docs` shows it to people.")
            .header("If-None-Match", "The `ETag` that you have: 304 if it is still the same.")
            .returns::<AnyObject>(200, "The document")
            .returns_empty(304, "You have it already"),
    ]
}
