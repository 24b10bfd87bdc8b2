//! Text search for events. The directory and the gateways' catalogue caches share it, so their results agree.

use crate::incremental::cost;
use crate::text_folding::{Words, both_spellings, spellings};
use crate::{EventDetails, EventFilter};
use std::collections::BTreeSet;

/// The maximum length of a search [`text`](EventFilter::text), in bytes. A longer text matches nothing.
pub const SEARCH_LEN_MAX: usize = 1_000;

/// An event's texts, normalised for search. Never stored, because normalisation depends on the Unicode version.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EventText {
    /// The distinct words, separated by spaces.
    words: Box<str>,
    city: [Box<str>; 2],
    category: [Box<str>; 2],
}

impl EventText {
    /// Normalises the texts of an event.
    pub fn new(details: &EventDetails) -> Self {
        Self::in_venues(details, &[])
    }

    /// Normalises the texts of an event, including the names and cities of its venues.
    pub fn in_venues(details: &EventDetails, venues: &[crate::VenueDetails]) -> Self {
        let EventDetails { title, description, category, city, performers } = details;
        let texts = [title, description, city].into_iter().chain(performers);
        let texts: Vec<String> = texts
            .chain(venues.iter().flat_map(|venue| [&venue.name, &venue.city]))
            .map(|text| spellings(text))
            .collect();
        let words: BTreeSet<&str> = texts.iter().flat_map(|text| text.split(' ')).collect();
        let words = words.into_iter().collect::<Vec<_>>().join(" ");
        Self { words: words.into(), city: both_spellings(city), category: both_spellings(category) }
    }

    /// The size in memory, in bytes.
    pub fn size(&self) -> usize {
        size_of::<Self>() + self.words.len() + 2 * (self.city[1].len() + self.category[1].len())
    }
}

/// The texts of an [`EventFilter`], prepared to be compared with many events.
#[derive(Debug, Clone)]
pub struct EventMatcher {
    words: Words,
    city: Option<[Box<str>; 2]>,
    category: Option<[Box<str>; 2]>,
    is_too_long: bool,
}

impl EventMatcher {
    /// Prepares the texts of a filter.
    pub fn new(filter: &EventFilter) -> Self {
        let text = filter.text.as_deref().unwrap_or_default();
        let is_too_long = text.len() > SEARCH_LEN_MAX;
        let words = Words::new(if is_too_long { "" } else { text });
        Self {
            words,
            city: filter.city.as_deref().map(both_spellings),
            category: filter.category.as_deref().map(both_spellings),
            is_too_long,
        }
    }

    /// Whether the filter matches every event, so that comparison can be skipped.
    pub(crate) fn is_anything(&self) -> bool {
        self.words.0.is_empty() && self.city.is_none() && self.category.is_none() && !self.is_too_long
    }

    /// Whether an event matches.
    pub fn matches(&self, event: &EventText) -> bool {
        let is_same = |wanted: &Option<[Box<str>; 2]>, text: &[Box<str>; 2]| {
            wanted.as_ref().is_none_or(|wanted| wanted.iter().any(|one| text.contains(one)))
        };
        !self.is_too_long
            && is_same(&self.city, &event.city)
            && is_same(&self.category, &event.category)
            && self.words.are_in(&[&event.words])
    }

    /// The maximum cost of matching an event, in the units of [`cost`].
    pub(crate) fn cost(&self, event: &EventText) -> usize {
        self.words.0.len() * event.words.len() / cost::SEARCH_BYTES_PER_UNIT
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(text: &str, details: &EventDetails) -> bool {
        let filter = EventFilter { text: Some(text.into()), ..EventFilter::default() };
        EventMatcher::new(&filter).matches(&EventText::new(details))
    }

    #[test]
    fn words_are_found_anywhere_and_in_any_order() {
        let performers = vec!["Zoë Müller".into()];
        let details = EventDetails { title: "The  Long Night".into(), performers, ..EventDetails::default() };
        for text in ["", " ", "night long", "ong", "muller night", "Mueller, Zoe", "e e e the h", "ZOE\tmüll"] {
            assert!(found(text, &details), "{text:?}");
        }
        for text in ["day", "long day", "longnight", "zoemuller", "thelong"] {
            assert!(!found(text, &details), "{text:?}");
        }
    }

    #[test]
    fn words_are_deduplicated_and_sorted_longest_first() {
        let text = "e ".repeat(400) + "the zzzz The";
        let filter = EventFilter { text: Some(text), ..EventFilter::default() };
        assert_eq!(EventMatcher::new(&filter).words.0, ["zzzz", "the", "e"].map(|word| (word.to_owned(), None)));
    }

    #[test]
    fn a_text_that_is_too_long_finds_nothing() {
        let details = EventDetails { title: "Aida".into(), ..EventDetails::default() };
        let padded = |len| format!("aida{}", " ".repeat(len - 4));
        assert!(found(&padded(SEARCH_LEN_MAX), &details));
        assert!(!found(&padded(SEARCH_LEN_MAX + 1), &details));
    }
}
