//! An organisation's settings, as they are read with GET and changed with PATCH at the same path.

use super::catalogue::ShowtimeOfEvent;
use crate::money::{MoneyBody, Prices};
use crate::serde_helpers::{clearable, some};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{Profile, VenueDetails};

/// A venue without its seats.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VenueSettingsBody {
    pub venue_id: String,
    pub name: String,
    pub city: String,
    pub country: String,
    pub time_zone: Option<String>,
    pub address: Option<String>,
    /// Accessibility information, such as steps, lifts and hearing loops.
    pub access: Option<String>,
}

impl VenueSettingsBody {
    pub fn new(VenueDetails { venue, name, city, country, time_zone, .. }: VenueDetails, mut profile: Profile) -> Self {
        let address = profile.remove("address");
        let access = profile.remove("access");
        Self { venue_id: venue.to_string(), name, city, country, time_zone, address, access }
    }
}

/// Your organisation's contact details, terms and settings.
#[derive(Debug, Serialize, ToSchema)]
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

impl SellerSettingsBody {
    pub fn new(mut profile: Profile) -> Self {
        Self {
            email: profile.remove("email"),
            phone: profile.remove("phone"),
            returns: profile.remove("returns"),
            consent_text: profile.remove("consentText"),
            consent_text_de: profile.remove("consentTextDe"),
            terms_url: profile.remove("termsUrl"),
            imprint_url: profile.remove("imprintUrl"),
            privacy_url: profile.remove("privacyUrl"),
            accessibility_url: profile.remove("accessibilityUrl"),
            account_holder: profile.remove("accountHolder"),
            iban: profile.remove("iban"),
            bic: profile.remove("bic"),
            time_zone: profile.remove("timeZone"),
            currency: profile.remove("currency"),
        }
    }
}

/// An event's practical information. Fields that are not set are `null`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct FactsBody {
    pub length_minutes: Option<u32>,
    pub interval_minutes: Option<u32>,
    pub doors_minutes: Option<u32>,
    pub age_min: Option<u32>,
    pub picture_text: Option<String>,
}

impl FactsBody {
    pub fn new(profile: &Profile) -> Self {
        let number = |name: &str| -> Option<u32> { profile.get(name)?.parse().ok() };
        Self {
            length_minutes: number("lengthMinutes"),
            interval_minutes: number("intervalMinutes"),
            doors_minutes: number("doorsMinutes"),
            age_min: number("ageMin"),
            picture_text: profile.get("pictureText").cloned(),
        }
    }
}

/// A partial update of an event's practical information. Omitted fields are unchanged, and `null` clears a field.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct FactsPatch {
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<u32>, maximum = 44_640)]
    length_minutes: Option<Option<u32>>,
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<u32>, maximum = 600)]
    interval_minutes: Option<Option<u32>>,
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<u32>, maximum = 1_440)]
    doors_minutes: Option<Option<u32>>,
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<u32>, maximum = 99)]
    age_min: Option<Option<u32>>,
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<String>)]
    picture_text: Option<Option<String>>,
}

impl FactsPatch {
    /// Returns the changes to the event's profile, keyed by JSON field name. A cleared field is an empty string.
    pub fn texts(self) -> Profile {
        let text = |number: Option<Option<u32>>| number.map(|number| number.map(|number| number.to_string()));
        let texts = [
            ("lengthMinutes", text(self.length_minutes)),
            ("intervalMinutes", text(self.interval_minutes)),
            ("doorsMinutes", text(self.doors_minutes)),
            ("ageMin", text(self.age_min)),
            ("pictureText", self.picture_text),
        ];
        texts.into_iter().filter_map(|(name, text)| Some((name.to_owned(), text?.unwrap_or_default()))).collect()
    }
}

/// The prices of a showtime.
#[derive(Debug, Serialize, ToSchema)]
pub struct PriceListBody {
    /// The prices, keyed by category name.
    #[schema(value_type = BTreeMap<String, MoneyBody>)]
    pub prices: Prices<MoneyBody>,
}

/// A partial update of a sale's bank transfer terms. Both fields are required if transfers are not offered yet.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TransferTermsPatch {
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false, minimum = 1, maximum = 90)]
    pub days: Option<u32>,
    /// The final payment deadline for all orders.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false)]
    pub until: Option<Time>,
}

/// A partial update of the retention period.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RetentionPatch {
    /// The retention period, in months after the showtime. `null` keeps personal data indefinitely.
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<u16>, minimum = 1, maximum = 120)]
    pub months: Option<Option<u16>>,
}

/// Changes to an email template. Omitted fields keep their stored text.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WordingPatch {
    pub subject: Option<String>,
    pub text: Option<String>,
}

/// An email as its recipient would see it, with sample data.
#[derive(Debug, Serialize, ToSchema)]
pub struct EmailPreviewBody {
    pub subject: String,
    pub text: String,
    /// A complete HTML document with embedded images.
    pub html: String,
}

/// The published showtimes of your organisation, the earliest first.
#[derive(Debug, Serialize, ToSchema)]
pub struct OwnShowtimeList {
    pub items: Vec<OwnShowtimeBody>,
}

/// A showtime with its event.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OwnShowtimeBody {
    pub event_id: String,
    /// The title of the event.
    pub title: String,
    #[serde(flatten)]
    pub showtime: ShowtimeOfEvent,
}
