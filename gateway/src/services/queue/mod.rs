//! The waiting room: entry gates, joining, draws, admission and the waitlist.

pub(super) mod access_codes;
pub(super) mod admission;
pub(super) mod beacons;
pub(super) mod buyer_stage;
mod buyer_state;
pub(super) mod code_list;
pub(super) mod draw;
pub(super) mod entry_gate;
mod join_batching;
mod join_signals;
mod presence;
pub(super) mod queue_contacts;
mod service;
pub(super) mod waitlist;
pub(super) mod waitlist_settings;

pub(crate) use service::QueueService;
