//! Tokens and keys, the cluster, and what watches a gateway.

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
            .gives::<GuestToken>(201, "The token")
            .about("With the same random UUID as `Idempotency-Key` it is the same guest: keep that key as secret as the token.")
.refuses(&[Code::GuestsNotAllowed, Code::InvalidIdempotencyKey]),
call("renewGuest", "POST /auth/guest/renew", "Gives the same guest a new token, before the old one ends.")
.gives::<GuestToken>(200, "The token").refuses(&[Code::WrongRole]),
        call("getTokenKeys", "GET /.well-known/jwks.json", "Gives the public keys that tokens are checked with.")
            .gives::<KeySet>(200, "A JSON Web Key Set"),
        call(
            "getPassKeys",
            "GET /.well-known/pass-keys.json",
            "Gives the public keys that the codes of passes are checked with.",
        )
        .about("Keys are never changed or removed, so doors can keep them.")
        .gives::<KeySet>(200, "A JSON Web Key Set. `kid` is the number of the key in the codes"),
        call(
            "getIssuer",
            "GET /.well-known/openid-configuration",
            "Says who issues tokens, as OpenID Connect Discovery wants it.",
        )
        .gives::<AnyObject>(200, "The issuer"),
    ]
}

fn cluster() -> Vec<Call> {
    const NODES: &[Code] = &[Code::NoWayToNodes, Code::OnlyOperators, Code::NotDone];
    let forced = |call: Call| {
        call.query("force", flag(), "Even if fewer active nodes are left than a group needs. Default `false`.")
            .refuses(&[Code::TooFewNodes])
    };
    vec![
        call("getCluster", "GET /admin/cluster", "Shows the nodes and groups, and what is wrong with them.")
            .gives::<ClusterBody>(200, "The cluster")
            .refuses(NODES),
        call(
            "addNode",
            "POST /admin/nodes",
            "Registers a node. `POST /api/v1/admin/rebalance` then moves groups to it.",
        )
        .takes::<NodeInput>(json!({"id": 4, "address": "node4.internal:7000"}))
        .gives::<WantedNode>(201, "The node")
        .refuses(NODES)
        .refuses(&[Code::AlreadyExists, Code::OutOfBounds]),
        forced(call("removeNode", "DELETE /admin/nodes/{id}", "Moves all groups away from a node, then removes it."))
            .gives::<WantedNode>(200, "What is wanted of the node now")
            .refuses(NODES)
            .refuses(&[Code::InUse]),
        forced(call("drainNode", "POST /admin/nodes/{id}/drain", "Moves all groups away from a node, which stays."))
            .gives::<WantedNode>(200, "What is wanted of the node now")
            .refuses(NODES),
        call("activateNode", "DELETE /admin/nodes/{id}/drain", "Lets a node take groups again.")
            .gives::<WantedNode>(200, "What is wanted of the node now")
            .refuses(NODES),
        call("rebalance", "POST /admin/rebalance", "Spreads the groups evenly over the active nodes.")
            .gives::<RebalancedBody>(200, "What moves")
            .refuses(NODES)
            .refuses(&[Code::VersionMismatch]),
        call("transferLeader", "POST /admin/groups/{id}/transfer", "Has another node lead a group.")
            .takes::<TransferInput>(json!({"to": 2}))
            .gives::<TransferredBody>(200, "Who leads the group now")
            .refuses(NODES)
            .refuses(&[Code::NoSuchNode]),
    ]
}

fn health() -> Vec<Call> {
    vec![
        call("isLive", "GET /health/live", "Answers as long as the process runs.").gives::<HealthBody>(200, "It runs"),
        call("isReady", "GET /health/ready", "Tells whether gateway and directory can serve.")
            .gives::<HealthBody>(200, "It can")
            .refuses(&[Code::NotReady]),
        call("isServing", "GET /health/serving", "Tells a proxy whether to send buyers to this gateway.")
            .about("It fails only where another gateway may do better: this one has no token keys yet, or reaches no node.")
            .gives::<HealthBody>(200, "It serves")
            .refuses(&[Code::NotReady]),
        call("getMetrics", "GET /metrics", "Gives the metrics in the text format of OpenMetrics, for Prometheus.")
            .gives_as(200, "application/openmetrics-text", Some(file), "The metrics"),
        call("getDescription", "GET /openapi.json", "Gives this description of all calls as an OpenAPI 3.1 document.")
            .about("The page `/api/docs` shows it to people.")
            .header("If-None-Match", "The `ETag` that you have: 304 if it is still the same.")
            .gives::<AnyObject>(200, "The document")
            .gives_nothing(304, "You have it already"),
    ]
}
