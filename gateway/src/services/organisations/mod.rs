//! Organisations with their teams, API keys, OAuth clients and audit log.

pub(super) mod administration;
pub(super) mod api_keys;
mod audit_log;
mod key_owners;
mod oauth;
mod service;
pub(super) mod team;

pub(crate) use service::OrganisationService;
