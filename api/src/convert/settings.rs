//! Conversions for [`bodies::settings`](crate::bodies::settings).

use crate::bodies::settings::{FactsBody, FactsPatch, SellerSettingsBody, VenueSettingsBody};
use vestibule_engine::{Profile, VenueDetails};

impl VenueSettingsBody {
    pub fn new(VenueDetails { venue, name, city, country, time_zone, .. }: VenueDetails, mut profile: Profile) -> Self {
        let address = profile.remove("address");
        let access = profile.remove("access");
        Self { venue_id: venue.into(), name, city, country, time_zone, address, access }
    }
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
