//! The page that leads from a room's queue to its site.

use super::PageView;
use serde::Serialize;

/// A page with a link to a room's site.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RoomExit {
    /// What the page says.
    pub kind: RoomExitKind,
    pub name: String,
    /// The target of the link.
    pub url: String,
}

impl PageView for RoomExit {
    fn template(&self) -> &'static str {
        "room-exit.html"
    }
}

/// Whether the visitor gets in, or why not.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum RoomExitKind {
    /// The visitor is on their way to the site.
    Admitted,
    /// The browser does not keep the site's cookies.
    NeedsCookies,
    /// The site did not accept the admission.
    Rejected,
    /// The return URL is not in the room's list.
    InvalidLink,
    /// The room's run has ended.
    Ended,
    /// The visitor is admitted, but their URL was too long to keep.
    Shortened,
}
