//! Commands that apply only if the resource is still as the sender read it, so that concurrent edits are not lost.
//! Otherwise they are refused with [`Refusal::VersionMismatch`](crate::Refusal::VersionMismatch).

use crate::{Money, MoveShowtime, Profile, Sale, SalePatch, ShowtimeId, UserId, VenueDetails, VenueId};
use crate::{codec, fingerprint};
use serde::{Deserialize, Serialize};

/// Atomically changes a sale's settings or prices. Returns the outcome of [`UpdateSale`](crate::UpdateSale) or
/// [`SetPrices`](crate::SetPrices).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AmendSale {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The [`sale_digest`] that the sender read; `None` skips the check.
    pub expected_digest: Option<u32>,
    /// The change.
    pub change: SaleAmendment,
}

/// The change that [`AmendSale`] makes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum SaleAmendment {
    /// Changes settings. Fields that are `None` stay unchanged.
    Settings {
        /// See [`UpdateSale`](crate::UpdateSale).
        patch: Box<SalePatch>,
        /// See [`KeepAccessible`](crate::KeepAccessible).
        accessible_hours: Option<Option<u32>>,
        /// See [`CountAddresses`](crate::CountAddresses).
        counts_addresses: Option<bool>,
    },
    /// See [`SetPrices`](crate::SetPrices).
    Prices(Vec<Option<Money>>),
}

/// Like [`MoveShowtime`], but only from the expected start time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveShowtimeFrom {
    /// The start time that the sender read, in whole Unix seconds; `None` skips the check.
    pub expected_start_secs: Option<u64>,
    /// The move.
    pub to: MoveShowtime,
}

/// Atomically changes a venue's details and profile. Fields that are `None` stay unchanged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AmendVenue {
    /// The user who sends the command.
    pub by: UserId,
    /// The venue.
    pub venue: VenueId,
    /// The [`venue_digest`] that the sender read; `None` skips the check.
    pub expected_digest: Option<u64>,
    /// See [`UpdateVenue`](crate::UpdateVenue).
    pub name: Option<String>,
    /// See [`UpdateVenue`](crate::UpdateVenue).
    pub city: Option<String>,
    /// See [`DescribeVenue`](crate::DescribeVenue).
    pub time_zone: Option<String>,
    /// See [`ChangeProfile`](crate::ChangeProfile).
    pub texts: Profile,
}

/// A hash of everything that [`AmendSale`] can change.
pub fn sale_digest(sale: &Sale, prices: &[Money], accessible_hours: Option<u32>, counts_addresses: bool) -> u32 {
    fingerprint(&[&codec::encode(&(sale, prices, accessible_hours, counts_addresses))]) as u32
}

/// A hash of everything that [`AmendVenue`] can change. It has 32 bits, so that JSON numbers represent it exactly.
pub fn venue_digest(venue: &VenueDetails, profile: &Profile) -> u64 {
    u64::from(fingerprint(&[&codec::encode(&(&venue.name, &venue.city, &venue.time_zone, profile))]) as u32)
}
