//! What buyers are told of an event, its venues and its seller.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::Profile;

/// What buyers are told of an event. What its organiser has not said is `null`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct AboutBody<'a> {
    /// With its intervals.
    pub length_minutes: Option<u32>,
    /// 0 if there is none.
    pub interval_minutes: Option<u32>,
    /// How long before the start the doors open.
    pub doors_minutes: Option<u32>,
    /// 0 for all ages.
    pub age_min: Option<u32>,
    pub picture: Option<PictureBody<'a>>,
    /// Those of its showtimes.
    pub venues: Vec<VenueAboutBody<'a>>,
    pub seller: SellerBody<'a>,
}

/// The picture of an event, as JPEG files.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PictureBody<'a> {
    /// At most 400 pixels a side.
    pub small_url: String,
    /// At most 1,280 pixels a side.
    pub large_url: String,
    /// What it shows, for those who cannot see it.
    pub text: Option<&'a str>,
}

/// A venue, and the way there.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VenueAboutBody<'a> {
    pub venue_id: String,
    pub name: &'a str,
    pub city: &'a str,
    pub time_zone: Option<&'a str>,
    pub address: Option<&'a str>,
    /// For disabled visitors: steps, lifts, hearing loops.
    pub access: Option<&'a str>,
}

/// Who sells, and on which terms.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SellerBody<'a> {
    pub name: &'a str,
    pub email: Option<&'a str>,
    pub phone: Option<&'a str>,
    /// Whether tickets can be returned. Buyers read it before they order.
    pub returns: Option<&'a str>,
    pub terms_url: Option<&'a str>,
    pub imprint_url: Option<&'a str>,
    pub privacy_url: Option<&'a str>,
    pub accessibility_url: Option<&'a str>,
}

/// All facts of an event. What is left out is not told any more.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct FactsInput {
    /// With its intervals.
    #[schema(maximum = 10_080)]
    length_minutes: Option<u32>,
    /// 0 if there is none.
    #[schema(maximum = 600)]
    interval_minutes: Option<u32>,
    /// How long before the start the doors open.
    #[schema(maximum = 1_440)]
    doors_minutes: Option<u32>,
    /// 0 for all ages.
    #[schema(maximum = 99)]
    age_min: Option<u32>,
    /// What its picture shows, for those who cannot see it.
    picture_text: Option<String>,
}

/// Any part of a venue but its seats. An empty `address` or `access` is removed.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct VenuePatch {
    pub name: Option<String>,
    pub city: Option<String>,
    /// An IANA name, such as `Europe/Vienna`. Showtimes keep their moments, so their times of day change.
    pub time_zone: Option<String>,
    address: Option<String>,
    /// For disabled visitors: steps, lifts, hearing loops.
    access: Option<String>,
}

/// Any part of what buyers read of the seller. An empty text is removed.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SellerInput {
    email: Option<String>,
    phone: Option<String>,
    /// Whether tickets can be returned. Buyers read it before they order.
    returns: Option<String>,
    terms_url: Option<String>,
    imprint_url: Option<String>,
    privacy_url: Option<String>,
    accessibility_url: Option<String>,
    /// The name under which the bank knows the account for transfers.
    account_holder: Option<String>,
    iban: Option<String>,
    bic: Option<String>,
}

/// Those of the texts that are given.
fn build_profile<const N: usize>(texts: [(&str, &Option<String>); N]) -> Profile {
    texts.into_iter().filter_map(|(name, text)| Some((name.to_owned(), text.clone()?))).collect()
}

impl FactsInput {
    /// As texts by the names of the members. Those that were left out are empty.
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
    /// What it says for the venue's profile, by the names of the members.
    pub fn texts(&self) -> Profile {
        build_profile([("address", &self.address), ("access", &self.access)])
    }
}

impl SellerInput {
    /// By the names of the members.
    pub fn texts(&self) -> Profile {
        build_profile([
            ("email", &self.email),
            ("phone", &self.phone),
            ("returns", &self.returns),
            ("termsUrl", &self.terms_url),
            ("imprintUrl", &self.imprint_url),
            ("privacyUrl", &self.privacy_url),
            ("accessibilityUrl", &self.accessibility_url),
            ("accountHolder", &self.account_holder),
            ("iban", &self.iban),
            ("bic", &self.bic),
        ])
    }
}
