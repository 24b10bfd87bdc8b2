//! Buyer endpoints: the catalogue, queue, holds, orders and payments.

mod catalogue;
mod holds;
mod queue;
mod orders;
mod payments;
