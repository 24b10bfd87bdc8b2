//! Check-in: scans, arrivals, the list for offline scanners, and paired scanners.

use super::runs::OfflineWindowBody;
use crate::ids::{PassId, ScannerId, ShowtimeId};
use crate::time::Time;
use crate::token::Token;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;

/// The body of `POST /showtimes/{id}/checkins`. Give either `code` or `passId`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ScanInput {
    /// The door's name. A showtime can have 200 doors.
    #[schema(min_length = 1, max_length = 60)]
    pub door: String,
    /// The text of the QR code, unchanged. It may contain spaces.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// The id of a pass that was found by name. This needs the scope `door`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pass_id: Option<PassId>,
    /// The default is `in`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub action: Option<ScanActionName>,
    /// A random text that identifies this scan at this door. Send the same nonce when you retry or sync the scan.
    #[schema(min_length = 1, max_length = 64)]
    pub nonce: String,
    /// For `undo`, the nonce of this door's check-in. Without it, the current check-in of any door is undone.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 64)]
    pub undo_nonce: Option<String>,
    /// The device's time, if it was offline and has already let the holder pass. If the check-in is refused, it is
    /// recorded as a conflict.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub offline_at: Option<Time>,
}

/// The body of `POST /showtimes/{id}/checkins/batch`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ScanBatchInput {
    /// The scans of one door, oldest first.
    #[schema(min_items = 1, max_items = 256)]
    pub scans: Vec<ScanInput>,
}

/// What a scan records: the holder enters, the holder leaves, or a mistaken check-in is cancelled.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum ScanActionName {
    In,
    Out,
    Undo,
}

/// The decision on a scan. Only `valid` admits. `alreadyUsed`: the holder is inside. `notInside`: there is no check-in
/// to end or undo, or the repeated check-in was undone.
/// `void`: refunded or returned. `replaced`: the old code of a transferred pass. `canceled`: the
/// showtime is cancelled. `notFound`: the order is unknown, as after a restore. `invalidSignature`: the text is not a
/// code of this site.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum ScanVerdictName {
    Valid,
    AlreadyUsed,
    NotInside,
    Void,
    Unpaid,
    Replaced,
    Canceled,
    WrongShowtime,
    NotFound,
    InvalidSignature,
    /// The pass's category is not valid at this time: see the showtime's entry windows.
    WrongTime,
    /// A value that this version does not know.
    #[serde(other, skip_serializing)]
    Unknown,
}

/// The result of a scan. It contains no personal data.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = ScanDecision)]
pub struct ScanResultBody {
    pub result: ScanVerdictName,
    /// `null` unless the pass belongs to this showtime.
    pub pass: Option<ScannedPassBody>,
    /// For `alreadyUsed` and `replaced`, the door of the current check-in.
    pub first_door: Option<String>,
    /// For `alreadyUsed`, the time of the earlier check-in.
    pub first_at: Option<Time>,
}

/// The place that a pass admits to.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ScannedPassBody {
    pub pass_id: PassId,
    /// The seat's label, or the name of the standing area.
    pub seat: String,
    /// The price category.
    pub category: String,
    /// The name of the ticket type, or `null` for the full price.
    pub ticket_type_name: Option<String>,
    /// What the holder must show at the door.
    pub condition: Option<String>,
}

/// The response to `GET /showtimes/{id}/arrivals`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ArrivalsBody {
    /// Seats and standing places that are sold now.
    pub sold: u64,
    /// Passes that have admitted somebody.
    pub arrived: u64,
    /// Passes whose holder is inside.
    pub inside: u64,
    /// The doors, sorted by name.
    pub doors: Vec<DoorBody>,
    /// The latest 200 conflicts, newest first.
    pub conflicts: Vec<ScanConflictBody>,
}

/// The counts of one door.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DoorBody {
    pub door: String,
    /// Includes re-entries and excludes undone check-ins.
    pub check_ins: u64,
    pub check_outs: u64,
    pub conflicts: u64,
    pub last_scan_at: Time,
}

/// An offline check-in that would have been refused online, such as a double entry.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ScanConflictBody {
    /// The offline door.
    pub door: String,
    /// When that door admitted the holder, by its own clock.
    pub at: Time,
    pub synced_at: Time,
    #[serde(flatten)]
    pub result: ScanResultBody,
}

/// Everything that a door needs to decide scans offline.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OfflineListBody {
    pub keys: Vec<OfflineKeyBody>,
    // This showtime and any that it has replaced, whose passes stay valid.
    pub showtimes: Vec<OfflineShowtimeBody>,
    pub windows: Vec<OfflineWindowBody>,
    /// Present only if the doors check the lead booker's name.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lead_bookers: Vec<OfflineNamesBody>,
}

/// A public pass key.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OfflineKeyBody {
    /// The second byte of the codes that this key verifies.
    pub number: u8,
    /// The raw Ed25519 key, in Base64.
    pub public_key: String,
}

/// The passes of one showtime.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OfflineShowtimeBody {
    pub showtime_id: ShowtimeId,
    /// If true, no pass is valid.
    pub canceled: bool,
    /// Base64 of three unsigned LEB128 numbers per pass. The first is the low 48 bits of the order, minus those of the
    /// previous pass. The second is the seat or place, as in the code. The third is the ticket type times 524,288,
    /// plus the generation times 8, plus 4 if the holder is inside, plus the state: 0 valid, 1 void, 2 unpaid.
    pub passes: String,
    /// The ticket types, from number 1. Type 0 is the full price.
    pub ticket_types: Vec<OfflineTicketTypeBody>,
}

/// A ticket type, as door staff see it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OfflineTicketTypeBody {
    pub name: String,
    /// What the holder must show at the door. It may be empty.
    pub condition: String,
}

/// The response to `GET /showtimes/{id}/passes`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct FoundPassList {
    pub items: Vec<FoundPassBody>,
}

/// A valid pass that was found by its buyer's name or email address, or by its recipient's whole address.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct FoundPassBody {
    pub pass: ScannedPassBody,
    /// The buyer's name, if it was given.
    pub name: Option<String>,
    /// The buyer's or recipient's email address.
    pub email: String,
    /// Whether this person has sent the pass to somebody else, and so may no longer use it.
    pub transferred: bool,
    /// Whether the holder is inside.
    pub inside: bool,
}

/// The body of `POST /showtimes/{id}/scanners`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ScannerInput {
    /// The name of the device's door.
    #[schema(min_length = 1, max_length = 60)]
    pub door: String,
}

/// A paired device. Its API key has only the scope `scan`, for one showtime.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ScannerBody {
    /// The id of the device's API key.
    pub scanner_id: ScannerId,
    pub door: String,
    pub expires_at: Time,
}

/// A newly paired device. The key and the link are shown only once.
#[derive(Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PairingBody {
    pub scanner: ScannerBody,
    /// The API key.
    pub key: Token,
    /// The link that pairs a browser. The key is in its fragment, which browsers do not send to servers.
    pub url: String,
}

/// The response to `GET /showtimes/{id}/scanners`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ScannerList {
    pub items: Vec<ScannerBody>,
}

/// The names that a showtime's doors check. Send a guest whose pass is not in the list to the box office.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OfflineNamesBody {
    pub showtime_id: ShowtimeId,
    /// By the low 48 bits of the order, in decimal. A box office sale may have no name.
    pub names: BTreeMap<String, String>,
}

redacted_debug!(PairingBody);
