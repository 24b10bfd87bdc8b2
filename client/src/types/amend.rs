//! Corrections of what is on sale, and what buyers are told about a show.

use super::{Money, OrderId, VenueId};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// Another start for a showtime.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewStart {
    /// When it begins from now on.
    #[serde(with = "time::serde::rfc3339")]
    pub starts_at: OffsetDateTime,
    /// Why. Buyers read it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Whether it may begin within an hour of another show of its venue.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub alongside: bool,
}

impl NewStart {
    /// Takes what is required, and leaves the rest out.
    pub fn new(starts_at: OffsetDateTime) -> Self {
        Self { starts_at, reason: None, alongside: false }
    }
}

/// That a showtime has another start than it had.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Moved {
    /// Its start before.
    #[serde(with = "time::serde::rfc3339")]
    pub from: OffsetDateTime,
    /// When it was moved.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Why. It may be empty.
    pub reason: String,
}

/// That a showtime was called off.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Cancellation {
    /// When.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Why.
    pub reason: String,
}

/// How far the buyers of a showtime have got their money back. Each order that was paid counts once.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Repayment {
    /// Orders that still have their seats.
    pub waiting: u64,
    /// Those whose money is due.
    pub under_way: u64,
    /// Those whose last refund has failed. It is tried again.
    pub failed: u64,
    /// Those that have got everything back.
    pub refunded: u64,
    /// What has gone back.
    pub returned: Money,
    /// What has not.
    pub outstanding: Money,
    /// The first 100 of those that have failed.
    pub failures: Vec<FailedRefund>,
}

/// An order whose refund has failed.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FailedRefund {
    /// Which.
    pub order_id: OrderId,
    /// What it is owed.
    pub due: Money,
}

/// All facts of an event. What is `None` is not told.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Facts {
    /// How long it lasts, with its intervals.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub length_minutes: Option<u32>,
    /// 0 if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub interval_minutes: Option<u32>,
    /// How long before the start the doors open.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub doors_minutes: Option<u32>,
    /// 0 for all ages.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub age_min: Option<u32>,
    /// What its picture shows, for those who cannot see it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub picture_text: Option<String>,
}

/// Any part of a venue but its seats. An empty `address` or `access` is removed.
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
    /// For disabled visitors: steps, lifts, hearing loops.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub access: Option<String>,
}

/// Any part of what buyers read of the seller. An empty text is removed.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SellerChange {
    /// Where buyers write.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Where they call.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// Whether tickets can be returned. Buyers read it before they order.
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
    /// The name under which the bank knows the account for transfers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub account_holder: Option<String>,
    /// That account.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub iban: Option<String>,
    /// Its bank.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bic: Option<String>,
}

/// What buyers are told of an event.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct About {
    /// How long it lasts, with its intervals.
    pub length_minutes: Option<u32>,
    /// 0 if there is none.
    pub interval_minutes: Option<u32>,
    /// How long before the start the doors open.
    pub doors_minutes: Option<u32>,
    /// 0 for all ages.
    pub age_min: Option<u32>,
    /// Its picture.
    pub picture: Option<Picture>,
    /// Those of its showtimes.
    pub venues: Vec<VenueAbout>,
    /// Who sells.
    pub seller: Seller,
}

/// The picture of an event, as JPEG files.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Picture {
    /// At most 400 pixels a side.
    pub small_url: String,
    /// At most 1,280 pixels a side.
    pub large_url: String,
    /// What it shows.
    pub text: Option<String>,
}

/// A venue, and the way there.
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
    /// For disabled visitors: steps, lifts, hearing loops.
    pub access: Option<String>,
}

/// Who sells, and on which terms.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Seller {
    /// The name of the organisation.
    pub name: String,
    /// Where buyers write.
    pub email: Option<String>,
    /// Where they call.
    pub phone: Option<String>,
    /// Whether tickets can be returned. Buyers read it before they order.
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
    /// Its last part, which can be read out.
    pub code: String,
}
