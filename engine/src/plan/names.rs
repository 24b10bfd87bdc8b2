//! Finds names that look the same to people.

use crate::seat_map::is_joiner;
use std::borrow::Cow;
use std::collections::BTreeMap;
use unicode_normalization::UnicodeNormalization;

/// Known names, each with the number of the thing that has it. Names of different scopes are independent.
#[derive(Debug, Default)]
pub(super) struct Names(BTreeMap<(usize, String), (String, usize)>);

/// Whether a name is known.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum NameMatch {
    No,
    /// The thing with this number has it.
    Yes(usize),
    /// The thing with this number has a name that looks the same and is spelled with other characters.
    Confusable(usize),
}

impl Names {
    pub(super) fn find(&self, scope: usize, name: &str) -> NameMatch {
        match self.0.get(&(scope, visual_key(name).into_owned())) {
            None => NameMatch::No,
            Some((known, number)) if known == name => NameMatch::Yes(*number),
            Some((_, number)) => NameMatch::Confusable(*number),
        }
    }

    pub(super) fn insert(&mut self, scope: usize, name: &str, number: usize) {
        self.0.insert((scope, visual_key(name).into_owned()), (name.to_owned(), number));
    }
}

/// A key that is equal for texts that look the same: ü is one character or two, and a joiner may change nothing.
fn visual_key(name: &str) -> Cow<'_, str> {
    if name.is_ascii() {
        return Cow::Borrowed(name);
    }
    let shown = name.nfc().filter(|&letter| !is_joiner(letter));
    Cow::Owned(shown.map(|letter| if letter.is_whitespace() { ' ' } else { letter }).collect())
}
