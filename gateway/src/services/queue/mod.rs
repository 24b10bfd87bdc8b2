//! The waiting room: entry gates, joining, draws and admission.

pub(super) mod admission;
pub(super) mod beacons;
mod buyer_state;
pub(super) mod draw;
pub(super) mod entry_gate;
mod presence;
pub(super) mod queue_contacts;
mod service;

pub(crate) use service::QueueService;
