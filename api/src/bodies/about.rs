//! Public information about an event, its venues and its seller.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::Profile;

/// Public information about an event. Fields that the organiser has not set are `null`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct AboutBody<'a> {
    /// Running time, including intervals.
    pub length_minutes: Option<u32>,
    /// The length of the interval, or 0 if there is none.
    pub interval_minutes: Option<u32>,
    /// How long before the start the doors open.
    pub doors_minutes: Option<u32>,
    /// The minimum age, or 0 if all ages are admitted.
    pub age_min: Option<u32>,
    pub picture: Option<PictureBody<'a>>,
    /// The venues of the event's showtimes.
    pub venues: Vec<VenueAboutBody<'a>>,
    pub seller: SellerBody<'a>,
}

/// The picture of an event, as JPEG files.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PictureBody<'a> {
    /// The URL of the thumbnail, which is at most 400 pixels wide and high.
    pub small_url: String,
    /// The URL of the large image, which is at most 1,280 pixels wide and high.
    pub large_url: String,
    /// Alt text.
    pub text: Option<&'a str>,
}

/// A venue with its address and accessibility information.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VenueAboutBody<'a> {
    pub venue_id: String,
    pub name: &'a str,
    pub city: &'a str,
    pub time_zone: Option<&'a str>,
    pub address: Option<&'a str>,
    /// Accessibility information, such as steps, lifts and hearing loops.
    pub access: Option<&'a str>,
}

/// The seller's contact details and terms.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SellerBody<'a> {
    pub name: &'a str,
    pub email: Option<&'a str>,
    pub phone: Option<&'a str>,
    /// The returns policy, shown to buyers before they order.
    pub returns: Option<&'a str>,
    pub terms_url: Option<&'a str>,
    pub imprint_url: Option<&'a str>,
    pub privacy_url: Option<&'a str>,
    pub accessibility_url: Option<&'a str>,
}

/// Replaces an event's practical information, such as its running time. Omitted fields are cleared.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct FactsInput {
    /// Running time, including intervals.
    #[schema(maximum = 44_640)]
    length_minutes: Option<u32>,
    /// The length of the interval, or 0 if there is none.
    #[schema(maximum = 600)]
    interval_minutes: Option<u32>,
    /// How long before the start the doors open.
    #[schema(maximum = 1_440)]
    doors_minutes: Option<u32>,
    /// The minimum age, or 0 if all ages are admitted.
    #[schema(maximum = 99)]
    age_min: Option<u32>,
    /// Alt text for the event's picture.
    picture_text: Option<String>,
}

/// A partial update of a venue, excluding its seats. An empty `address` or `access` clears that field.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct VenuePatch {
    pub name: Option<String>,
    pub city: Option<String>,
    /// An IANA name, such as `Europe/Vienna`. Showtimes keep their UTC times, so their local times change.
    pub time_zone: Option<String>,
    address: Option<String>,
    /// Accessibility information, such as steps, lifts and hearing loops.
    access: Option<String>,
}

/// A partial update of the seller's public profile. An empty string clears a field.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SellerInput {
    email: Option<String>,
    phone: Option<String>,
    /// The returns policy, shown to buyers before they order.
    returns: Option<String>,
    terms_url: Option<String>,
    imprint_url: Option<String>,
    privacy_url: Option<String>,
    accessibility_url: Option<String>,
    /// The holder of the bank account that receives transfers.
    account_holder: Option<String>,
    iban: Option<String>,
    bic: Option<String>,
    /// The time zone of the ledger's days, such as `Europe/London`. Default: that of your first venue. Needs the scope
    /// `money`.
    time_zone: Option<String>,
    /// The currency of your books, such as `GBP`. Default: that of your first showtime. Needs the scope `money`.
    currency: Option<String>,
    /// The text of an unticked box with which checkout asks for marketing consent.
    consent_text: Option<String>,
    /// That text in German. Without it, German pages show `consentText`.
    consent_text_de: Option<String>,
}

/// Builds a profile from the fields that are set.
fn build_profile<const N: usize>(texts: [(&str, &Option<String>); N]) -> Profile {
    texts.into_iter().filter_map(|(name, text)| Some((name.to_owned(), text.clone()?))).collect()
}

impl FactsInput {
    /// Returns profile entries keyed by JSON field name. Omitted fields are empty strings.
    pub fn texts(&self) -> Profile {
        let text = |number: Option<u32>| Some(number.map(|number| number.to_string()).unwrap_or_default());
        build_profile([
            ("lengthMinutes", &text(self.length_minutes)),
            ("intervalMinutes", &text(self.interval_minutes)),
            ("doorsMinutes", &text(self.doors_minutes)),
            ("ageMin", &text(self.age_min)),
            ("pictureText", &Some(self.picture_text.clone().unwrap_or_default())),
        ])
    }
}

impl VenuePatch {
    /// Returns the changes to the venue's profile, keyed by JSON field name.
    pub fn texts(&self) -> Profile {
        build_profile([("address", &self.address), ("access", &self.access)])
    }
}

impl SellerInput {
    /// Returns the changes to the seller's profile, keyed by JSON field name.
    pub fn texts(&self) -> Profile {
        build_profile([
            ("email", &self.email),
            ("phone", &self.phone),
            ("returns", &self.returns),
            ("consentText", &self.consent_text),
            ("consentTextDe", &self.consent_text_de),
            ("termsUrl", &self.terms_url),
            ("imprintUrl", &self.imprint_url),
            ("privacyUrl", &self.privacy_url),
            ("accessibilityUrl", &self.accessibility_url),
            ("accountHolder", &self.account_holder),
            ("iban", &self.iban),
            ("bic", &self.bic),
            ("timeZone", &self.time_zone),
            ("currency", &self.currency),
        ])
    }
}
