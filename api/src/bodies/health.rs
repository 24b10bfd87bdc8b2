//! How a gateway is.

use serde::Serialize;
use utoipa::ToSchema;

/// How the gateway is.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct HealthBody {
    pub status: HealthStatus,
    /// The numbers of nodes that this gateway cannot reach. What they lead is sold through the others.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unreached_nodes: Vec<u64>,
}

/// Whether it runs, or can serve as well.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum HealthStatus {
    Live,
    Ready,
    Serving,
}
