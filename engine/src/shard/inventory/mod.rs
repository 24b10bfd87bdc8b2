//! Blocking seats, reserving wheelchair spaces and resizing areas.

pub(crate) mod block_seats;
mod correct_seat_map;
mod ended_days;
pub(crate) mod keep_accessible;
mod size_area;
mod unblock_seats;
