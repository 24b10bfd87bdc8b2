//! Scans, arrivals, the offline list and paired scanners.

use super::{PassId, ScannerId, ShowtimeId, Token};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// A scan to record.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewScan {
    /// The door's name.
    pub door: String,
    /// The text of the QR code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// The id of a pass that was found by name, instead of a code. This needs the scope `door`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pass_id: Option<PassId>,
    /// What to record.
    pub action: ScanAction,
    /// A random text of up to 64 bytes that identifies the scan and makes retries safe.
    pub nonce: String,
    /// For an undo, the nonce of this door's check-in. Without it, the current check-in of any door is undone.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undo_nonce: Option<String>,
    /// The device's time, if it was offline and has already let the holder pass.
    #[serde(with = "time::serde::rfc3339::option", skip_serializing_if = "Option::is_none")]
    pub offline_at: Option<OffsetDateTime>,
}

impl NewScan {
    /// An online check-in with a scanned code.
    pub fn new(door: impl Into<String>, code: impl Into<String>, nonce: impl Into<String>) -> Self {
        Self {
            door: door.into(),
            code: Some(code.into()),
            pass_id: None,
            action: ScanAction::In,
            nonce: nonce.into(),
            undo_nonce: None,
            offline_at: None,
        }
    }

    /// An online check-in of a pass that was found by name.
    pub fn by_pass_id(door: impl Into<String>, pass: PassId, nonce: impl Into<String>) -> Self {
        Self { code: None, pass_id: Some(pass), ..Self::new(door, "", nonce) }
    }
}

/// What a scan records.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum ScanAction {
    /// The holder enters.
    In,
    /// The holder leaves, and may enter again.
    Out,
    /// Cancels a mistaken check-in.
    Undo,
}

/// The decision on a scan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum ScanVerdict {
    /// The scan is recorded.
    Valid,
    /// The holder is already inside.
    AlreadyUsed,
    /// There is no check-in to end or to undo.
    NotInside,
    /// The pass was refunded or returned.
    Void,
    /// The order is not paid.
    Unpaid,
    /// The pass was transferred, and this is its old code.
    Replaced,
    /// The showtime is cancelled.
    Canceled,
    /// The pass is for another showtime.
    WrongShowtime,
    /// The order is unknown, as after restoring an older backup.
    NotFound,
    /// The text is not a code of this site.
    InvalidSignature,
    /// The pass's category is not valid at this time.
    WrongTime,
    /// A verdict that this client does not recognise. It does not admit.
    #[serde(other)]
    Unknown,
}

/// The result of a scan.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ScanResult {
    /// The decision.
    pub result: ScanVerdict,
    /// The pass, if it belongs to this showtime.
    pub pass: Option<ScannedPass>,
    /// The name that the door must check, if the showtime's terms say so.
    pub lead_booker: Option<String>,
    /// The door of the earlier check-in of a pass that is already used.
    pub first_door: Option<String>,
    /// The time of that check-in.
    #[serde(with = "time::serde::rfc3339::option")]
    pub first_at: Option<OffsetDateTime>,
}

/// The place that a pass admits to.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ScannedPass {
    /// The pass.
    pub pass_id: PassId,
    /// The seat's label, or the name of the standing area.
    pub seat: String,
    /// The price category.
    pub category: String,
    /// The name of the ticket type. `None` for the full price.
    pub ticket_type_name: Option<String>,
    /// What the holder must show at the door.
    pub condition: Option<String>,
}

/// The arrivals at a showtime.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Arrivals {
    /// Seats and standing places that are sold now.
    pub sold: u64,
    /// Passes that have admitted somebody.
    pub arrived: u64,
    /// Passes whose holder is inside.
    pub inside: u64,
    /// The doors, sorted by name.
    pub doors: Vec<DoorCounts>,
    /// The latest 200 conflicts, newest first.
    pub conflicts: Vec<ScanConflict>,
}

/// The counts of one door.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DoorCounts {
    /// The door's name.
    pub door: String,
    /// Check-ins, including re-entries and excluding undone ones.
    pub check_ins: u64,
    /// Check-outs.
    pub check_outs: u64,
    /// Offline check-ins that would have been refused.
    pub conflicts: u64,
    /// When the last scan was recorded.
    #[serde(with = "time::serde::rfc3339")]
    pub last_scan_at: OffsetDateTime,
}

/// An offline check-in that would have been refused online, such as a double entry.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ScanConflict {
    /// The offline door.
    pub door: String,
    /// When that door admitted the holder, by its own clock.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// When the scan was synced.
    #[serde(with = "time::serde::rfc3339")]
    pub synced_at: OffsetDateTime,
    /// Why the check-in would have been refused, with the other door and time of a double entry.
    #[serde(flatten)]
    pub refusal: ScanResult,
}

/// The keys and passes with which a scanner decides offline.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct OfflineList {
    /// The keys that verify entry codes.
    pub keys: Vec<OfflineKey>,
    /// The showtime and any that it has replaced, whose passes stay valid.
    pub showtimes: Vec<OfflineShowtime>,
    /// The entry windows of those showtimes.
    #[serde(default)]
    pub windows: Vec<super::OfflineWindow>,
    /// Empty unless the doors check names.
    #[serde(default, rename = "leadBookers")]
    pub lead_bookers: Vec<super::OfflineNames>,
}

/// A public pass key.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OfflineKey {
    /// The second byte of the codes that this key verifies.
    pub number: u16,
    /// The raw Ed25519 key, in Base64.
    pub public_key: String,
}

/// The passes of one showtime.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OfflineShowtime {
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// If true, no pass is valid.
    pub canceled: bool,
    /// The passes, in the encoding that the OpenAPI document describes.
    pub passes: String,
    /// The ticket types, from number 1.
    pub ticket_types: Vec<OfflineTicketType>,
}

/// A ticket type, as door staff see it.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct OfflineTicketType {
    /// The name.
    pub name: String,
    /// What the holder must show at the door. It may be empty.
    pub condition: String,
}

/// A valid pass that was found by its buyer's name or email address.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct FoundPass {
    /// The pass.
    pub pass: ScannedPass,
    /// The buyer's name, if it was given.
    pub name: Option<String>,
    /// The buyer's email address.
    pub email: String,
    /// Whether the buyer has sent the pass to somebody else.
    pub transferred: bool,
    /// Whether the holder is inside.
    pub inside: bool,
}

/// A paired device.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Scanner {
    /// The id of its API key.
    pub scanner_id: ScannerId,
    /// The door's name.
    pub door: String,
    /// When the key expires.
    #[serde(with = "time::serde::rfc3339")]
    pub expires_at: OffsetDateTime,
}

/// A newly paired device. The key and the link cannot be read again.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Pairing {
    /// The device.
    pub scanner: Scanner,
    /// Its API key, which has only the scope `scan` for one showtime.
    pub key: Token,
    /// The link that pairs a browser. It contains the key.
    pub url: String,
}
