//! An organisation's settings, as they are read with GET and changed with PATCH at the same path.

use super::catalogue::ShowtimeOfEvent;
use crate::ids::{EventId, VenueId};
use crate::money::{MoneyBody, Prices};
use crate::serde_helpers::{clearable, some};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A venue without its seats.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VenueSettingsBody {
    pub venue_id: VenueId,
    pub name: String,
    pub city: String,
    pub country: String,
    pub time_zone: Option<String>,
    pub address: Option<String>,
    /// Accessibility information, such as steps, lifts and hearing loops.
    pub access: Option<String>,
}

/// Your organisation's contact details, terms and settings.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SellerSettingsBody {
    pub email: Option<String>,
    pub phone: Option<String>,
    pub returns: Option<String>,
    pub terms_url: Option<String>,
    pub imprint_url: Option<String>,
    pub privacy_url: Option<String>,
    pub accessibility_url: Option<String>,
    /// The bank account is `null` without the scope `money`.
    pub account_holder: Option<String>,
    pub iban: Option<String>,
    pub bic: Option<String>,
    /// The time zone of the ledger, if you have set one.
    pub time_zone: Option<String>,
    /// The currency of your books, if you have set one.
    pub currency: Option<String>,
    pub consent_text: Option<String>,
    pub consent_text_de: Option<String>,
}

/// An event's practical information. Fields that are not set are `null`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct FactsBody {
    pub length_minutes: Option<u32>,
    pub interval_minutes: Option<u32>,
    pub doors_minutes: Option<u32>,
    pub age_min: Option<u32>,
    pub picture_text: Option<String>,
}

/// A partial update of an event's practical information. Omitted fields are unchanged, and `null` clears a field.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct FactsPatch {
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u32>, maximum = 44_640)]
    pub length_minutes: Option<Option<u32>>,
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u32>, maximum = 600)]
    pub interval_minutes: Option<Option<u32>>,
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u32>, maximum = 1_440)]
    pub doors_minutes: Option<Option<u32>>,
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u32>, maximum = 99)]
    pub age_min: Option<Option<u32>>,
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub picture_text: Option<Option<String>>,
}

/// The prices of a showtime.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PriceListBody {
    /// The prices, keyed by category name.
    #[schema(value_type = BTreeMap<String, MoneyBody>)]
    pub prices: Prices<MoneyBody>,
}

/// A partial update of a sale's bank transfer terms. Both fields are required if transfers are not offered yet.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TransferTermsPatch {
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, minimum = 1, maximum = 90)]
    pub days: Option<u32>,
    /// The final payment deadline for all orders.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub until: Option<Time>,
}

/// A partial update of the retention period.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RetentionPatch {
    /// The retention period, in months after the showtime. `null` keeps personal data indefinitely.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u16>, minimum = 1, maximum = 120)]
    pub months: Option<Option<u16>>,
}

/// Changes to an email template. Omitted fields keep their stored text.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WordingPatch {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
}

/// An email as its recipient would see it, with sample data.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct EmailPreviewBody {
    pub subject: String,
    pub text: String,
    /// A complete HTML document with embedded images.
    pub html: String,
}

/// The published showtimes of your organisation, the earliest first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OwnShowtimeList {
    pub items: Vec<OwnShowtimeBody>,
    /// Present if the request has `limit`, and `null` on the last page.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    pub next_cursor: Option<Option<String>>,
}

/// A showtime with its event.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OwnShowtimeBody {
    pub event_id: EventId,
    /// The title of the event.
    pub title: String,
    #[serde(flatten)]
    pub showtime: ShowtimeOfEvent,
}
