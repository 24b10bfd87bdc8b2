//! Cluster administration and health checks.

pub(super) mod admin_client;
pub(super) mod cluster_admin;
pub(super) mod health;
mod service;

pub(crate) use service::OperationsService;
