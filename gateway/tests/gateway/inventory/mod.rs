//! Tests of `services/inventory`, through the API and the pages.

mod compact;
pub(crate) mod plan_corrections;
mod reserved_seats;
mod seat_reads;
