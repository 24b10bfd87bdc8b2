//! Public information about an event, its venues and its seller.

use crate::ids::VenueId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Public information about an event. Fields that the organiser has not set are `null`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct AboutBody {
    /// Running time, including intervals.
    pub length_minutes: Option<u32>,
    /// The length of the interval, or 0 if there is none.
    pub interval_minutes: Option<u32>,
    /// How long before the start the doors open.
    pub doors_minutes: Option<u32>,
    /// The minimum age, or 0 if all ages are admitted.
    pub age_min: Option<u32>,
    pub picture: Option<PictureBody>,
    /// The venues of the event's showtimes.
    pub venues: Vec<VenueAboutBody>,
    pub seller: SellerBody,
}

/// The picture of an event, as JPEG files.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PictureBody {
    /// The URL of the thumbnail, which is at most 400 pixels wide and high.
    pub small_url: String,
    /// The URL of the large image, which is at most 1,280 pixels wide and high.
    pub large_url: String,
    /// Alt text.
    pub text: Option<String>,
}

/// A venue with its address and accessibility information.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VenueAboutBody {
    pub venue_id: VenueId,
    pub name: String,
    pub city: String,
    pub time_zone: Option<String>,
    pub address: Option<String>,
    /// Accessibility information, such as steps, lifts and hearing loops.
    pub access: Option<String>,
}

/// The seller's contact details and terms.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SellerBody {
    pub name: String,
    pub email: Option<String>,
    pub phone: Option<String>,
    /// The returns policy, shown to buyers before they order.
    pub returns: Option<String>,
    pub terms_url: Option<String>,
    pub imprint_url: Option<String>,
    pub privacy_url: Option<String>,
    pub accessibility_url: Option<String>,
}

/// Replaces an event's practical information, such as its running time. Omitted fields are cleared.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct FactsInput {
    /// Running time, including intervals.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 44_640)]
    pub length_minutes: Option<u32>,
    /// The length of the interval, or 0 if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 600)]
    pub interval_minutes: Option<u32>,
    /// How long before the start the doors open.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 1_440)]
    pub doors_minutes: Option<u32>,
    /// The minimum age, or 0 if all ages are admitted.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 99)]
    pub age_min: Option<u32>,
    /// Alt text for the event's picture.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub picture_text: Option<String>,
}

/// A partial update of a venue, excluding its seats. An empty `address` or `access` clears that field.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct VenuePatch {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub city: Option<String>,
    /// An IANA name, such as `Europe/Vienna`. Showtimes keep their UTC times, so their local times change.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// Accessibility information, such as steps, lifts and hearing loops.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub access: Option<String>,
}

/// A partial update of the seller's public profile. An empty string clears a field.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SellerInput {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// The returns policy, shown to buyers before they order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub returns: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub terms_url: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub imprint_url: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub privacy_url: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accessibility_url: Option<String>,
    /// The holder of the bank account that receives transfers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub account_holder: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub iban: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bic: Option<String>,
    /// The time zone of the ledger's days, such as `Europe/London`. Default: that of your first venue. Needs the scope
    /// `money`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    /// The currency of your books, such as `GBP`. Default: that of your first showtime. Needs the scope `money`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// The text of an unticked box with which checkout asks for marketing consent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consent_text: Option<String>,
    /// That text in German. Without it, German pages show `consentText`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consent_text_de: Option<String>,
}
