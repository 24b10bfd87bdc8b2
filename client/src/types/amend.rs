//! Amendments to published showtimes, and public event information.

use super::{Money, OrderId, VenueId};
use crate::ShowtimeId;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// A request to reschedule a showtime.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewStart {
    /// The new start time.
    #[serde(with = "time::serde::rfc3339")]
    pub starts_at: OffsetDateTime,
    /// The reason, shown to buyers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Allows a start within an hour of another showtime at the same venue.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub alongside: bool,
    /// Whether tickets that were scanned admit again. By default they do after a postponement of more than six hours.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reset_check_ins: Option<bool>,
}

impl NewStart {
    /// Creates a request with only the required fields.
    pub fn new(starts_at: OffsetDateTime) -> Self {
        Self { starts_at, reason: None, alongside: false, reset_check_ins: None }
    }
}

/// The rescheduling of a showtime.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Moved {
    /// The previous start time.
    #[serde(with = "time::serde::rfc3339")]
    pub from: OffsetDateTime,
    /// When the showtime was rescheduled.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// The reason. May be empty.
    pub reason: String,
}

/// The cancellation of a showtime.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Cancellation {
    /// When the showtime was cancelled.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// The reason.
    pub reason: String,
}

/// Refund progress for a showtime. Each paid order counts once.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Repayment {
    /// Orders that still have their seats.
    pub waiting: u64,
    /// Orders with a refund due.
    pub under_way: u64,
    /// Orders whose last refund failed and will be retried.
    pub failed: u64,
    /// Fully refunded orders.
    pub refunded: u64,
    /// The amount refunded.
    pub returned: Money,
    /// The amount not yet refunded.
    pub outstanding: Money,
    /// The first 100 orders with a failed refund.
    pub failures: Vec<FailedRefund>,
}

/// An order whose refund has failed.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FailedRefund {
    /// The order.
    pub order_id: OrderId,
    /// The amount still to be refunded.
    pub due: Money,
}

/// An event's practical information, such as its running time. `None` clears a field.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Facts {
    /// Running time, including intervals.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub length_minutes: Option<u32>,
    /// The length of the interval, or 0 if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub interval_minutes: Option<u32>,
    /// How long before the start the doors open.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub doors_minutes: Option<u32>,
    /// The minimum age, or 0 if all ages are admitted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub age_min: Option<u32>,
    /// Alt text for the event's picture.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub picture_text: Option<String>,
}

/// A partial update of a venue, excluding its seats. An empty `address` or `access` clears that field.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct VenueChange {
    /// Its name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Its city.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub city: Option<String>,
    /// An IANA name, such as `Europe/Vienna`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    /// Street and number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// Accessibility information, such as steps, lifts and hearing loops.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub access: Option<String>,
}

/// A partial update of the seller's public profile. An empty string clears a field.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SellerChange {
    /// The contact email address.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The contact phone number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// The returns policy, shown to buyers before they order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub returns: Option<String>,
    /// The terms of sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub terms_url: Option<String>,
    /// The legal notice.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub imprint_url: Option<String>,
    /// The privacy notice.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub privacy_url: Option<String>,
    /// The accessibility statement.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accessibility_url: Option<String>,
    /// The holder of the bank account that receives transfers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub account_holder: Option<String>,
    /// The account's IBAN.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub iban: Option<String>,
    /// The bank's BIC.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bic: Option<String>,
    /// The time zone of the ledger's days, such as `Europe/London`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    /// The currency of the organisation's books, such as `GBP`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// The text with which checkout asks for marketing consent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub consent_text: Option<String>,
    /// That text in German.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub consent_text_de: Option<String>,
}

/// Public information about an event.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct About {
    /// Running time, including intervals.
    pub length_minutes: Option<u32>,
    /// The length of the interval, or 0 if there is none.
    pub interval_minutes: Option<u32>,
    /// How long before the start the doors open.
    pub doors_minutes: Option<u32>,
    /// The minimum age, or 0 if all ages are admitted.
    pub age_min: Option<u32>,
    /// Its picture.
    pub picture: Option<Picture>,
    /// The venues of the event's showtimes.
    pub venues: Vec<VenueAbout>,
    /// The seller.
    pub seller: Seller,
}

/// The picture of an event, as JPEG files.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Picture {
    /// The URL of the thumbnail, which is at most 400 pixels wide and high.
    pub small_url: String,
    /// The URL of the large image, which is at most 1,280 pixels wide and high.
    pub large_url: String,
    /// Alt text.
    pub text: Option<String>,
}

/// A venue with its address and accessibility information.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct VenueAbout {
    /// Its id.
    pub venue_id: VenueId,
    /// Its name.
    pub name: String,
    /// Its city.
    pub city: String,
    /// An IANA name, such as `Europe/Vienna`.
    pub time_zone: Option<String>,
    /// Street and number.
    pub address: Option<String>,
    /// Accessibility information, such as steps, lifts and hearing loops.
    pub access: Option<String>,
}

/// The seller's contact details and terms.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Seller {
    /// The name of the organisation.
    pub name: String,
    /// The contact email address.
    pub email: Option<String>,
    /// The contact phone number.
    pub phone: Option<String>,
    /// The returns policy, shown to buyers before they order.
    pub returns: Option<String>,
    /// The terms of sale.
    pub terms_url: Option<String>,
    /// The legal notice.
    pub imprint_url: Option<String>,
    /// The privacy notice.
    pub privacy_url: Option<String>,
    /// The accessibility statement.
    pub accessibility_url: Option<String>,
}

/// The link that opens the tickets of an order in any browser.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ShortLink {
    /// The link.
    pub url: String,
    /// The last part of the link, short enough to read aloud.
    pub code: String,
}

/// An organisation's unfinished changes.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct JobList {
    /// The oldest first.
    pub items: Vec<Job>,
}

/// A change that is stored, but not yet fully applied.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Job {
    /// What it does, such as `publish` or `cancel`.
    pub kind: String,
    /// When it began.
    #[serde(with = "time::serde::rfc3339")]
    pub created_at: OffsetDateTime,
    /// Empty if it concerns the whole organisation.
    pub showtime_ids: Vec<ShowtimeId>,
    /// Only a change of many dates has it.
    pub progress: Option<JobProgress>,
}

/// How many dates a job has changed.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct JobProgress {
    /// The dates that are finished.
    pub done: u64,
    /// All of its dates.
    pub total: u64,
}
