//! Blocked seats, standing areas and sales channels.

pub(super) mod areas;
pub(super) mod blocked_seats;
pub(super) mod channels;
pub(super) mod seat_notation;
mod service;

pub(crate) use service::InventoryService;
