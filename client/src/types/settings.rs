//! An organisation's settings and showtimes, as its staff read them.

use super::{EventId, ListedShowtime, Money, OrderId, VenueId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use time::OffsetDateTime;

/// A resource with the version from its `ETag`.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Versioned<T> {
    /// The resource.
    pub value: T,
    /// The version to pass to a conditional change. `None` if a proxy has removed the header.
    pub version: Option<u64>,
}

/// The prices of a showtime.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PriceList {
    /// The prices, keyed by category name.
    pub prices: BTreeMap<String, Money>,
}

/// A venue without its seats.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct VenueSettings {
    /// Its id.
    pub venue_id: VenueId,
    /// Its name.
    pub name: String,
    /// Its city.
    pub city: String,
    /// Its country.
    pub country: String,
    /// An IANA name, such as `Europe/Vienna`.
    pub time_zone: Option<String>,
    /// Street and number.
    pub address: Option<String>,
    /// Accessibility information.
    pub access: Option<String>,
}

/// An organisation's contact details, terms and settings.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SellerSettings {
    /// The contact email address.
    pub email: Option<String>,
    /// The contact phone number.
    pub phone: Option<String>,
    /// The returns policy.
    pub returns: Option<String>,
    /// The terms of sale.
    pub terms_url: Option<String>,
    /// The legal notice.
    pub imprint_url: Option<String>,
    /// The privacy notice.
    pub privacy_url: Option<String>,
    /// The accessibility statement.
    pub accessibility_url: Option<String>,
    /// The holder of the bank account. Reading the account needs the scope `money`.
    pub account_holder: Option<String>,
    /// The account's IBAN.
    pub iban: Option<String>,
    /// The bank's BIC.
    pub bic: Option<String>,
    /// The time zone of the ledger, if one is set.
    pub time_zone: Option<String>,
    /// The currency of the books, if one is set.
    pub currency: Option<String>,
    /// The text with which checkout asks for marketing consent.
    pub consent_text: Option<String>,
    /// That text in German.
    pub consent_text_de: Option<String>,
}

/// An event's practical information.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct EventFacts {
    /// Running time, including intervals.
    pub length_minutes: Option<u32>,
    /// The length of the interval, or 0 if there is none.
    pub interval_minutes: Option<u32>,
    /// How long before the start the doors open.
    pub doors_minutes: Option<u32>,
    /// The minimum age, or 0 if all ages are admitted.
    pub age_min: Option<u32>,
    /// Alt text for the event's picture.
    pub picture_text: Option<String>,
}

/// A partial update of [`EventFacts`]. `None` leaves a field unchanged, and `Some(None)` clears it.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FactsChange {
    /// Running time, including intervals.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub length_minutes: Option<Option<u32>>,
    /// The length of the interval.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub interval_minutes: Option<Option<u32>>,
    /// How long before the start the doors open.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub doors_minutes: Option<Option<u32>>,
    /// The minimum age.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub age_min: Option<Option<u32>>,
    /// Alt text for the event's picture.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub picture_text: Option<Option<String>>,
}

/// A partial update of bank transfer terms. `None` fields are unchanged.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TransferTermsChange {
    /// How long an order waits for its transfer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub days: Option<u32>,
    /// The final deadline for all orders.
    #[serde(skip_serializing_if = "Option::is_none", with = "time::serde::rfc3339::option")]
    pub until: Option<OffsetDateTime>,
}

/// Changes to an email template. `None` fields keep their stored text.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct WordingChange {
    /// The subject line.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    /// The opening text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
}

/// An email with sample data.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct EmailPreview {
    /// The subject line.
    pub subject: String,
    /// The plain-text body.
    pub text: String,
    /// A complete HTML document.
    pub html: String,
}

/// A published showtime with its event.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OwnShowtime {
    /// The event.
    pub event_id: EventId,
    /// The event's title.
    pub title: String,
    /// The showtime.
    #[serde(flatten)]
    pub showtime: ListedShowtime,
}

/// Whether the refund of one order has started.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BulkRefundResult {
    /// The order.
    pub order_id: OrderId,
    /// The problem code, if the order was not refunded.
    pub code: Option<String>,
    /// Why the order was not refunded.
    pub detail: Option<String>,
}
