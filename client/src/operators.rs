//! The calls of operators: the cluster, dead letters, the health of a gateway, and its public keys.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, ClusterStatus, Error, GroupLeader, Health, KeySet, LaneId, Node, Rebalancing, DeadLetterAction, Sinks, Token,
};
use http::Method;
use serde::Deserialize;
use serde_json::{Value, json};

/// Calls of operators; `token` is an access token of that role.
impl<C: Connector> Client<C> {
    /// The nodes and groups, and what is wrong with them.
    pub async fn cluster(&self, token: &Token) -> Result<ClusterStatus, Error> {
        self.fetch_json(Call::get("/admin/cluster").token(token)).await
    }

    /// Registers a node at `host:port`. [`rebalance`](Self::rebalance) then moves groups to it.
    pub async fn add_node(&self, token: &Token, node: u64, address: &str) -> Result<Node, Error> {
        self.fetch_json(Call::post("/admin/nodes").token(token).json(&json!({"id": node, "address": address}))).await
    }

    /// Moves all groups away from a node, then removes it. With `force`, even if fewer active nodes are left than a
    /// group needs.
    pub async fn remove_node(&self, token: &Token, node: u64, force: bool) -> Result<Node, Error> {
        let call = Call::new(Method::DELETE, segments!["admin", "nodes", node]);
        self.fetch_json(call.query("force", force.then_some("true")).token(token)).await
    }

    /// Moves all groups away from a node, which stays. With `force`, even if fewer active nodes are left than a group
    /// needs.
    pub async fn drain_node(&self, token: &Token, node: u64, force: bool) -> Result<Node, Error> {
        let call = Call::post(segments!["admin", "nodes", node, "drain"]);
        self.fetch_json(call.query("force", force.then_some("true")).token(token)).await
    }

    /// Lets a node take groups again.
    pub async fn activate_node(&self, token: &Token, node: u64) -> Result<Node, Error> {
        self.fetch_json(Call::new(Method::DELETE, segments!["admin", "nodes", node, "drain"]).token(token)).await
    }

    /// Spreads the groups evenly over the active nodes.
    pub async fn rebalance(&self, token: &Token) -> Result<Rebalancing, Error> {
        self.fetch_json(Call::post("/admin/rebalance").token(token)).await
    }

    /// Has another node lead a group.
    pub async fn transfer_leader(&self, token: &Token, group: u32, node: u64) -> Result<GroupLeader, Error> {
        self.fetch_json(Call::post(segments!["admin", "groups", group, "transfer"]).token(token).json(&json!({"to": node})))
            .await
    }

    /// How far relays have come, and what they could not deliver.
    pub async fn sinks(&self, token: &Token) -> Result<Sinks, Error> {
        self.fetch_json(Call::get("/admin/sinks").token(token)).await
    }

    /// Retries or drops what is parked in one lane of a sink, or in all. Gives how many lanes were retried, or how many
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

    /// Removes a sink that no relay is to serve any more. While it has dead letters, that is refused with `in_use`.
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

    /// Whether a gateway has no fault of its own, whatever the cluster has. This path is not under `/api/v1`.
    pub async fn health_serving(&self) -> Result<(), Error> {
        self.send_no_content(Call::get_at_root("/health/serving")).await
    }

    /// The same as [`health_ready`](Self::health_ready), with the nodes that the gateway cannot reach.
    pub async fn health_details(&self) -> Result<Health, Error> {
        self.fetch_json(Call::get_at_root("/health/ready")).await
    }

    /// The public keys that tokens are checked with.
    pub async fn token_keys(&self) -> Result<KeySet, Error> {
        self.fetch_json(Call::get_at_root("/.well-known/jwks.json")).await
    }

    /// The public keys that the codes of passes are checked with.
    pub async fn pass_keys(&self) -> Result<KeySet, Error> {
        self.fetch_json(Call::get_at_root("/.well-known/pass-keys.json")).await
    }

    /// The description of all calls, as an OpenAPI 3.1 document.
    pub async fn openapi(&self) -> Result<Value, Error> {
        self.fetch_json(Call::get("/openapi.json")).await
    }
}
