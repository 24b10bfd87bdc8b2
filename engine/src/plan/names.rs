//! Detects duplicate and visually confusable names.

use crate::seat_map::is_joiner;
use std::borrow::Cow;
use std::collections::BTreeMap;
use unicode_normalization::UnicodeNormalization;

/// Known names, each with the index of its item. Scopes are independent.
#[derive(Debug, Default)]
pub(super) struct Names(BTreeMap<(usize, String), (String, usize)>);

/// Whether a name is known.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum NameMatch {
    No,
    /// The item at this index has exactly this name.
    Yes(usize),
    /// The item at this index has a name that looks identical but uses different characters.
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

/// Normalises a name so that look-alikes compare equal: ü may be one code point or two, and joiners may be invisible.
fn visual_key(name: &str) -> Cow<'_, str> {
    if name.is_ascii() {
        return Cow::Borrowed(name);
    }
    let shown = name.nfc().filter(|&letter| !is_joiner(letter));
    Cow::Owned(shown.map(|letter| if letter.is_whitespace() { ' ' } else { letter }).collect())
}
