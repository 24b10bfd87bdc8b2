//! Buyer endpoints: the catalogue, queue, holds, orders and payments.

mod catalogue;
mod holds;
mod orders;
mod pass_transfers;
mod payments;
mod queue;
