//! Rooms: waiting rooms for outside sites.

mod lookup;
mod management;
pub(super) mod room;
mod service;
mod sessions;
mod settings;

pub(crate) use service::RoomService;
