//! Optional page data that supplements the views.

mod about;
mod cluster;
mod office;
mod pay;
mod queue;
mod seats;

pub use about::*;
pub use cluster::*;
pub use office::*;
pub use pay::*;
pub use queue::*;
pub use seats::*;

use super::{SavedField, ShowtimeListRow};
use serde::Serialize;
use std::collections::BTreeMap;

/// Optional page data. Callers build views with struct literals, so views cannot gain fields; this non-exhaustive
/// struct can.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Details {
    /// Event and seller information.
    pub about: About,
    /// For the ticket pages.
    pub ticket: TicketDetails,
    /// For the queue page.
    pub line: QueuePageDetails,
    /// For the draw page.
    pub draw: DrawDetails,
    /// For the seat selection page.
    pub seats: SeatDetails,
    /// For the payment pages.
    pub pay: PayDetails,
    /// For the organiser pages.
    pub office: OfficeDetails,
    /// For the cluster status page.
    pub cluster: ClusterDetails,
    /// The enabled notification channels.
    pub relayed: super::EnabledChannels,
    /// The member viewing an organiser page. If `None`, the page offers all actions.
    pub colleague: Option<super::CurrentMember>,
    /// Organiser's order page: the order's audit log entries.
    pub deeds: Vec<super::AuditEntryRow>,
    /// Queue and seats: the entry requirements for a visitor who has not joined yet.
    pub asks: Option<super::EntryRequirements>,
    /// Seats: the id of the queue ticket whose session can be extended.
    pub session: Option<String>,
    /// Seats: the length of the extended session, counted from the request.
    pub session_seconds: u64,
    /// The ids of the page's showtimes that have only wheelchair spaces and companion seats left.
    pub only_accessible: Vec<String>,

    /// Forms: the displayed state, encoded by the gateway. Forms send it back unchanged.
    pub seen: String,
    /// Fields that another user has changed since the page was loaded.
    pub theirs: Option<Vec<SavedField>>,

    /// Console: the unsaved input of the two admission limit fields.
    pub pace: Option<[String; 2]>,
    /// The id of the showtime that has replaced this one.
    pub successor: Option<String>,
    /// Guest list: the ids of replaced showtimes, whose guests also attend.
    pub earlier: Vec<String>,
    /// Terms: whether the per-buyer limit also applies per email address.
    pub by_address: bool,
    /// Report: revenue and refunds.
    pub books: Option<RevenueTables>,

    /// Blocked seats: the blocks that were just released, for undo.
    pub undo: Vec<SeatsUndo>,
    /// Blocked seats: the id of the replaced showtime that sold a block's seats, keyed by the block's first seat.
    pub sold_in: BTreeMap<String, String>,
    /// Blocked seats: submitted seats that are already blocked for another reason.
    pub overlaps: Vec<SeatsUndo>,
    /// The standing areas.
    pub areas: Vec<AreaPlaces>,
    /// Whether a standing area was just changed.
    pub is_sized: bool,
    /// A rejected area form: the area's name and the two submitted values.
    pub wrong_area: Option<[String; 3]>,
    /// Whether the area form was rejected because of a concurrent edit.
    pub is_area_theirs: bool,

    /// Venue: the form field for standing capacity.
    pub standing: String,
    /// Venue: the questions to answer before a file is imported.
    pub questions: Vec<SeatQuestion>,
    /// Venue: the uploaded file, encoded by the gateway. The form sends it back unchanged.
    pub carried: String,

    /// Review: whether the planned opening has passed, so that the sale would open at once.
    pub opens_late: bool,
    /// Whether the first buyers get their positions by a draw.
    pub has_lots: bool,
    /// Overlapping showtimes at the venue. The organiser chooses which still take place.
    pub others: Vec<ShowtimeListRow>,
    /// The ids of overlapping showtimes that use another seating plan and cannot be replaced.
    pub other_plans: Vec<String>,
    /// For a copied showtime: whether it inherits the original's blocked seats.
    pub copy_keeps: Option<bool>,
    /// The answers given so far, by the id of the other showtime: `replace` or `beside`.
    pub answers: BTreeMap<String, String>,
}
