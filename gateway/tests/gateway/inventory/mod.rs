//! Tests of `services/inventory`, through the API and the pages.

mod compact;
mod large_blocks;
pub(crate) mod plan_corrections;
mod reserved_seats;
mod seat_reads;
