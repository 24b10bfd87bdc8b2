//! Language negotiation for pages.

use crate::Language;
use fluent_langneg::{NegotiationStrategy, negotiate_languages, parse_accepted_languages};
use unic_langid::{LanguageIdentifier, langid};

impl Language {
    /// All languages, the default first.
    pub const ALL: [Self; 3] = [Self::English, Self::German, Self::Arabic];

    /// The languages that have translations, the default first.
    pub const OFFERED: [Self; 2] = [Self::English, Self::German];

    /// Returns the explicitly chosen language (`?lang=`, then the cookie), or else the best match for
    /// `Accept-Language`.
    pub fn choose(chosen: Option<&str>, accepted: Option<&str>) -> Self {
        let all = Self::OFFERED.map(Self::id);
        let wanted = match chosen.and_then(Self::from_code).filter(|language| Self::OFFERED.contains(language)) {
            Some(language) => return language,
            None => parse_accepted_languages(accepted.unwrap_or_default()),
        };
        let best = negotiate_languages(&wanted, &all, Some(&all[0]), NegotiationStrategy::Lookup);
        Self::OFFERED
            .into_iter()
            .find(|language| best.first().is_some_and(|best| **best == language.id()))
            .unwrap_or_default()
    }

    /// The language with this code, such as `de`.
    pub fn from_code(code: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|language| language.code() == code)
    }

    /// The language code used in HTML and URLs.
    pub const fn code(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::German => "de",
            Self::Arabic => "ar",
        }
    }

    /// The language's native name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::English => "English",
            Self::German => "Deutsch",
            Self::Arabic => "العربية",
        }
    }

    /// Whether the language is written from right to left.
    pub const fn is_rtl(self) -> bool {
        matches!(self, Self::Arabic)
    }

    pub(crate) const fn id(self) -> LanguageIdentifier {
        match self {
            Self::English => langid!("en"),
            Self::German => langid!("de"),
            Self::Arabic => langid!("ar"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn explicit_choice_overrides_accept_language() {
        let choose = |chosen, accepted| Language::choose(chosen, accepted).code();
        assert_eq!(choose(Some("de"), Some("en")), "de");
        assert_eq!(choose(Some("ar"), Some("ar-EG,de;q=0.5")), "de");
        assert_eq!(choose(None, Some("fr-CH, fr;q=0.9, de-CH;q=0.7, *;q=0.5")), "de");
        assert_eq!(choose(None, Some("en-GB,de;q=0.9")), "en");
        assert_eq!(choose(None, Some("fi")), "en");
        assert_eq!(choose(None, Some(";;q=,\u{0},")), "en");
        assert_eq!(choose(None, None), "en");
    }
}
