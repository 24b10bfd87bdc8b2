//! Pass transfers and returns.

pub(super) mod access;
mod guest_list;
pub(super) mod returns;
mod service;
mod transfers;

pub(crate) use service::PassService;
