//! Rooms: waiting rooms for outside sites.

mod lookup;
pub(super) mod room;
mod service;
mod sessions;

pub(crate) use service::RoomService;
