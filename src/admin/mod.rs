//! Administration of a running cluster, which `ctl`, `setup`, the demo and the nodes share.

pub(crate) mod cluster_admin;
pub(crate) mod identity;
pub(crate) mod local_gateway;
pub(crate) mod rebalance;
pub(crate) mod sale;
