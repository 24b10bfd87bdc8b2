//! Pass transfers, returns, and the terms that limit resale.

pub(super) mod access;
pub(super) mod returns;
mod service;
pub(super) mod terms;
mod transfers;

pub(crate) use service::PassService;
