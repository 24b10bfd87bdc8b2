//! Pass transfers and returns.

pub(super) mod access;
pub(super) mod returns;
mod service;
mod transfers;

pub(crate) use service::PassService;
