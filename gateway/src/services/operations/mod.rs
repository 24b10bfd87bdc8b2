//! Cluster administration and health checks.

pub(super) mod admin_client;
mod cluster_admin;
pub(super) mod health;
mod service;

pub(crate) use service::OperationsService;
