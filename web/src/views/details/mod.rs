//! What pages show besides their views.

mod about;
mod cluster;
mod queue;
mod office;
mod pay;
mod seats;

pub use about::*;
pub use cluster::*;
pub use queue::*;
pub use office::*;
pub use pay::*;
pub use seats::*;

use super::{ShowtimeListRow, SavedField};
use serde::Serialize;
use std::collections::BTreeMap;

/// Facts that a page shows if they are given. Callers build views field by field, so a view can gain none; this can.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Details {
    /// What is told of shows and their seller.
    pub about: About,
    /// For the pages of tickets.
    pub ticket: TicketDetails,
    /// For the page of the line.
    pub line: QueuePageDetails,
    /// For the page of a draw.
    pub draw: DrawDetails,
    /// For the page of the seats.
    pub seats: SeatDetails,
    /// For the pages on which buyers pay.
    pub pay: PayDetails,
    /// For the pages of organisers.
    pub office: OfficeDetails,
    /// For the page of the cluster.
    pub cluster: ClusterDetails,
    /// What is sent by mail and in other ways.
    pub relayed: super::EnabledChannels,
    /// The member who looks at a page of their house. Without one, the page offers everything.
    pub colleague: Option<super::CurrentMember>,
    /// An order of a house: who did what to it.
    pub deeds: Vec<super::AuditEntryRow>,
    /// The line and the seats: what the sale asks of somebody who has no place yet.
    pub asks: Option<super::EntryRequirements>,
    /// Seats: the id of the ticket for whose session there can be more time.
    pub session: Option<String>,
    /// How many seconds that is, from when the visitor asks for it.
    pub session_seconds: u64,
    /// The ids of showtimes on the page of which only wheelchair spaces and companion seats are left.
    pub only_accessible: Vec<String>,

    /// Forms: what the page shows, encoded by the gateway. They send it back unchanged.
    pub seen: String,
    /// What somebody else has changed since the page was opened.
    pub theirs: Option<Vec<SavedField>>,

    /// Console: the two fields of the line's speed, if they were typed and not saved.
    pub pace: Option<[String; 2]>,
    /// The id of the showtime that has replaced this one.
    pub successor: Option<String>,
    /// Guest list: the ids of showtimes that this one has replaced. Their guests come as well.
    pub earlier: Vec<String>,
    /// Terms: whether the limit for a person also holds for each e-mail address.
    pub by_address: bool,
    /// Report: what came in and went back.
    pub books: Option<RevenueTables>,

    /// Seats kept back: how those were kept back that were just put on sale again.
    pub undo: Vec<SeatsUndo>,
    /// By the first seat of a block: the id of the replaced showtime in which its seats were sold.
    pub sold_in: BTreeMap<String, String>,
    /// Seats of the form that are kept back for something else.
    pub overlaps: Vec<SeatsUndo>,
    /// The areas for standing.
    pub areas: Vec<AreaPlaces>,
    /// Whether one of them was just changed.
    pub is_sized: bool,
    /// The name of one, and its two fields as they were typed, if they were refused.
    pub wrong_area: Option<[String; 3]>,
    /// Whether that was because somebody else had changed them.
    pub is_area_theirs: bool,

    /// Venue: the field for places for standing.
    pub standing: String,
    /// What has to be answered before a file becomes a venue.
    pub questions: Vec<SeatQuestion>,
    /// That file, encoded by the gateway. The form sends it back unchanged.
    pub carried: String,

    /// Review: whether the planned opening has passed, so that the sale would open at once.
    pub opens_late: bool,
    /// Whether those who join first get their places by lot.
    pub has_lots: bool,
    /// Others that the venue has at the same time. The organiser says which of them take place.
    pub others: Vec<ShowtimeListRow>,
    /// The ids of those that have another seating plan, and cannot be replaced.
    pub other_plans: Vec<String>,
    /// Of a copy: whether it keeps back what its original does.
    pub copy_keeps: Option<bool>,
    /// The answers given so far, by the id of the other showtime: `replace` or `beside`.
    pub answers: BTreeMap<String, String>,
}
