//! Buyer endpoints: the catalogue, queue, holds, orders and payments.

mod accounts;
mod catalogue;
mod entry;
mod holds;
mod orders;
mod pass_transfers;
mod payments;
mod queue;
mod sessions;

pub(crate) use catalogue::events_call;
