//! What all other floors stand on. Nothing here knows a use case.

pub(crate) mod blocking;
pub(crate) mod clock;
pub(crate) mod config;
pub(crate) mod effects;
pub(crate) mod fault;
pub(crate) mod flights;
pub(crate) mod idempotency;
pub(crate) mod metrics;
pub(crate) mod recent;
pub(crate) mod returns;
pub(crate) mod shared_body;
pub(crate) mod site;
pub(crate) mod spreadsheet;
pub(crate) mod streams;
pub(crate) mod typed;
pub(crate) mod zones;
