//! The check-in page and the ticket scanner.

use super::{DoorScan, Forms, Moment, OrderLink, PageView, Show};
use serde::Serialize;

/// A showtime's arrivals and scanners.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ArrivalsPage {
    pub show: Show,
    pub sold: u64,
    /// The number of tickets that have admitted somebody.
    pub arrived: u64,
    pub inside: u64,
    /// The doors that have recorded a scan.
    pub doors: Vec<DoorRow>,
    /// The latest conflicts, newest first.
    pub conflicts: Vec<ConflictRow>,
    /// The paired devices.
    pub scanners: Vec<ScannerRow>,
    /// The device that was just paired.
    pub pairing: Option<PairingLink>,
    pub forms: Forms,
}

impl PageView for ArrivalsPage {
    fn template(&self) -> &'static str {
        "organiser/check-in.html"
    }
}

/// The ticket scanner.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ScannerPage {
    pub show: Show,
    /// The ids that the sale had before it was relocated. A device keeps its pairing and its scans under one of them.
    pub former_ids: Vec<String>,
}

impl PageView for ScannerPage {
    fn template(&self) -> &'static str {
        "scanner.html"
    }
}

/// The counts of one door.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DoorRow {
    pub door: String,
    pub check_ins: u64,
    pub check_outs: u64,
    pub conflicts: u64,
    /// When the last scan was recorded.
    pub last_scan_at: Moment,
}

/// An offline check-in that would have been refused online.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ConflictRow {
    /// The seat or standing area, if it is known.
    pub seat: Option<String>,
    /// The order, if it is known.
    pub order: Option<OrderLink>,
    /// The verdict, as the API names it.
    pub reason: &'static str,
    pub scan: DoorScan,
    /// The other check-in of a double entry.
    pub earlier: Option<DoorScan>,
}

/// A paired device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ScannerRow {
    pub id: String,
    pub door: String,
    /// When the key expires.
    pub expires_at: Moment,
}

/// The link that makes a device the scanner of a door.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PairingLink {
    pub door: String,
    pub url: String,
}
