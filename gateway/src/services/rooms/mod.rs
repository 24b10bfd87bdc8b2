//! Rooms: waiting rooms for outside sites.

mod lookup;
mod management;
pub(super) mod room;
mod room_cache;
mod service;
mod sessions;
mod settings;

pub(crate) use service::RoomService;
