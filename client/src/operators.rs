//! Operator endpoints: cluster administration, dead letters, health checks and public keys.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, ClusterStatus, DeadLetterAction, Error, GroupLeader, Health, KeySet, LaneId, Node, Rebalancing, Sinks,
    Token,
};
use http::Method;
use serde::Deserialize;
use serde_json::{Value, json};

/// Operator endpoints. `token` is an operator's access token.
impl<C: Connector> Client<C> {
    /// The cluster's nodes, groups and current problems.
    pub async fn cluster(&self, token: &Token) -> Result<ClusterStatus, Error> {
        self.fetch_json(Call::get("/admin/cluster").token(token)).await
    }

    /// Registers a node at `host:port`. [`rebalance`](Self::rebalance) then moves groups to it.
    pub async fn add_node(&self, token: &Token, node: u64, address: &str) -> Result<Node, Error> {
        self.fetch_json(Call::post("/admin/nodes").token(token).json(&json!({"id": node, "address": address}))).await
    }

    /// Moves all groups off a node, then removes the node. With `force`, proceeds even if too few active nodes remain
    /// to host all replicas.
    pub async fn remove_node(&self, token: &Token, node: u64, force: bool) -> Result<Node, Error> {
        let call = Call::new(Method::DELETE, segments!["admin", "nodes", node]);
        self.fetch_json(call.query("force", force.then_some("true")).token(token)).await
    }

    /// Moves all groups off a node without removing the node. With `force`, proceeds even if too few active nodes
    /// remain to host all replicas.
    pub async fn drain_node(&self, token: &Token, node: u64, force: bool) -> Result<Node, Error> {
        let call = Call::post(segments!["admin", "nodes", node, "drain"]);
        self.fetch_json(call.query("force", force.then_some("true")).token(token)).await
    }

    /// Reactivates a drained node.
    pub async fn activate_node(&self, token: &Token, node: u64) -> Result<Node, Error> {
        self.fetch_json(Call::new(Method::DELETE, segments!["admin", "nodes", node, "drain"]).token(token)).await
    }

    /// Spreads the groups evenly over the active nodes.
    pub async fn rebalance(&self, token: &Token) -> Result<Rebalancing, Error> {
        self.fetch_json(Call::post("/admin/rebalance").token(token)).await
    }

    /// Transfers a group's leadership to `node`.
    pub async fn transfer_leader(&self, token: &Token, group: u32, node: u64) -> Result<GroupLeader, Error> {
        self.fetch_json(
            Call::post(segments!["admin", "groups", group, "transfer"]).token(token).json(&json!({"to": node})),
        )
        .await
    }

    /// Outbox progress and the dead-letter queue.
    pub async fn sinks(&self, token: &Token) -> Result<Sinks, Error> {
        self.fetch_json(Call::get("/admin/sinks").token(token)).await
    }

    /// Retries or drops the dead letters of one lane, or of the whole sink. Returns the number of lanes retried or
    /// deliveries dropped.
    pub async fn retry_or_drop_dead_letters(
        &self,
        token: &Token,
        sink: &str,
        lane: Option<&LaneId>,
        action: DeadLetterAction,
    ) -> Result<u64, Error> {
        #[derive(Deserialize)]
        struct Affected {
            count: u64,
        }
        let call = Call::post(segments!["admin", "sinks", sink, "dead-letters"]).token(token);
        let affected: Affected = self.fetch_json(call.json(&json!({"action": action, "laneId": lane}))).await?;
        Ok(affected.count)
    }

    /// Removes a sink that is no longer served by a relay. Fails with `in_use` while the sink has dead letters.
    pub async fn remove_sink(&self, token: &Token, sink: &str) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["admin", "sinks", sink]).token(token)).await
    }

    /// Whether a gateway is running. This path is not under `/api/v1`.
    pub async fn health_live(&self) -> Result<(), Error> {
        self.send_no_content(Call::get_at_root("/health/live")).await
    }

    /// Whether a gateway can serve requests. This path is not under `/api/v1`.
    pub async fn health_ready(&self) -> Result<(), Error> {
        self.send_no_content(Call::get_at_root("/health/ready")).await
    }

    /// Whether the gateway itself is healthy, regardless of the cluster. This path is not under `/api/v1`.
    pub async fn health_serving(&self) -> Result<(), Error> {
        self.send_no_content(Call::get_at_root("/health/serving")).await
    }

    /// Whether the gateway has started and is not stopping, even if it reaches no node. This path is not under `/api/v1`.
    pub async fn health_accepting(&self) -> Result<(), Error> {
        self.send_no_content(Call::get_at_root("/health/accepting")).await
    }

    /// Like [`health_ready`](Self::health_ready), but also lists the unreachable nodes.
    pub async fn health_details(&self) -> Result<Health, Error> {
        self.fetch_json(Call::get_at_root("/health/ready")).await
    }

    /// The public keys that verify tokens.
    pub async fn token_keys(&self) -> Result<KeySet, Error> {
        self.fetch_json(Call::get_at_root("/.well-known/jwks.json")).await
    }

    /// The public keys that verify pass codes.
    pub async fn pass_keys(&self) -> Result<KeySet, Error> {
        self.fetch_json(Call::get_at_root("/.well-known/pass-keys.json")).await
    }

    /// The description of all calls, as an OpenAPI 3.1 document.
    pub async fn openapi(&self) -> Result<Value, Error> {
        self.fetch_json(Call::get("/openapi.json")).await
    }

    /// A gateway's metrics, in the OpenMetrics text format.
    pub async fn metrics(&self) -> Result<String, Error> {
        Ok(String::from_utf8_lossy(&self.send(Call::get_at_root("/metrics")).await?.body).into_owned())
    }

    /// Forwards a payment provider's webhook with its signature headers. The provider retries, so this call does not.
    pub async fn forward_payment_webhook(
        &self,
        provider: &str,
        headers: &[(&str, &str)],
        body: bytes::Bytes,
    ) -> Result<(), Error> {
        self.open(
            Call::post(segments!["webhooks", "payments", provider]).file(body),
            headers,
            http::StatusCode::NO_CONTENT,
        )
        .await
        .map(drop)
    }
}
