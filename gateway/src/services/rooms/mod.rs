//! Rooms: waiting rooms for outside sites.

mod lookup;
mod management;
mod open_ended;
mod options;
mod renewal;
mod renewal_cache;
pub(super) mod room;
mod room_cache;
mod service;
mod sessions;
mod settings;

pub(crate) use service::RoomService;
