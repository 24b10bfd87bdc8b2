//! Gateway health checks.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The health of the gateway.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct HealthBody {
    pub status: HealthStatus,
    /// The ids of nodes that this gateway cannot reach. Requests for the groups they lead go through other nodes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unreached_nodes: Vec<u64>,
}

/// The health check that passed: liveness, readiness or serving.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum HealthStatus {
    Live,
    Ready,
    Serving,
    /// A value that this version does not know.
    #[serde(other, skip_serializing)]
    Unknown,
}
