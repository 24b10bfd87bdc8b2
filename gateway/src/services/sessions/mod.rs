//! Authentication: sign-in, sessions and the verification of callers.

pub(super) mod account_store;
pub(super) mod api_key_auth;
pub(super) mod authentication;
pub(super) mod login;
pub(super) mod service;
mod sign_in_links;

pub(crate) use service::SessionService;
pub(super) use service::TeamSubsetKey;
