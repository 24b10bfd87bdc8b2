//! The organiser's pages about rooms.

use super::{Forms, Moment, PageView};
use serde::Serialize;

/// The list of rooms, with the form for a new one.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct RoomListPage {
    pub rooms: Vec<RoomSummary>,
    /// The new room's fields, whose names start with `room-`.
    pub forms: Forms,
    /// The number on the tab of drafts. Zero is not shown.
    pub draft_count: u64,
}

impl PageView for RoomListPage {
    fn template(&self) -> &'static str {
        "organiser/rooms/list.html"
    }
}

/// The setup of one room.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct RoomPage {
    pub room: RoomSummary,
    /// The values that the room's site needs.
    pub setup: RoomSetup,
    /// The room's fields, whose names start with `room-`, and those of a new run, which start with `run-`.
    pub forms: Forms,
    /// This site's URL, for absolute links and commands.
    pub site_url: String,
}

impl PageView for RoomPage {
    fn template(&self) -> &'static str {
        "organiser/rooms/room.html"
    }
}

/// A room and the state of its run.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct RoomSummary {
    pub id: String,
    pub name: String,
    pub return_urls: Vec<String>,
    pub run: String,
    /// The state of the run's queue, as the API names it. `None` if it is unavailable.
    pub state: Option<String>,
    /// Whether the room is switched off, and lets everybody in.
    pub is_off: bool,
    /// When the run ends. `None` once it has ended.
    pub ends_at: Option<Moment>,
    /// Whether the organiser chose no end, so that `ends_at` is never reached.
    pub is_open_ended: bool,
}

/// The values that an organiser copies into a proxy or connector, besides the room's id.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct RoomSetup {
    /// The origin of the first return URL.
    pub site_origin: String,
    pub secret: String,
    /// Until when the secret before the last rotation is accepted, if it still is.
    pub previous_secret_until: Option<Moment>,
}
