//! The calls of buyers: the catalogue, the line, holds, orders and payments.

mod catalogue;
mod holds;
mod queue;
mod orders;
mod payments;
