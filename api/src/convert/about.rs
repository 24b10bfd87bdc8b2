//! Conversions for [`bodies::about`](crate::bodies::about).

use crate::bodies::about::{FactsInput, SellerInput, VenuePatch};
use vestibule_engine::Profile;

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
