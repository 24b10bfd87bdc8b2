//! Blocked seats, standing areas and sales channels.

pub(super) mod areas;
pub(super) mod blocked_seats;
pub(super) mod channels;
pub(super) mod corrections;
pub(super) mod large_blocks;
pub(super) mod seat_notation;
pub(super) mod seat_request;
mod service;
pub(super) mod ticket_choices;

pub(crate) use service::InventoryService;
