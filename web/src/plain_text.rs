//! Texts, times and money as plain text: for mails and files, which are no pages.

use crate::texts::Texts;
use crate::times::Local;
use crate::views::{Moment, Money, SeatName};
use crate::{Language, formats};
use std::sync::LazyLock;

static TEXTS: LazyLock<[Option<Texts>; 2]> =
    LazyLock::new(|| Language::OFFERED.map(|language| Texts::new(language).ok()));

/// The words of a language. Nothing in them is escaped, so only messages without HTML are for this. One that is missing
/// reads as its id.
#[derive(Debug, Clone, Copy)]
pub struct Words(Language);

impl Words {
    /// Those of a language, or English ones if there are no pages in it.
    pub fn of(language: Language) -> Self {
        Self(Language::choose(Some(language.code()), None))
    }

    fn with(self, write: impl FnOnce(&Texts) -> Option<String>) -> Option<String> {
        TEXTS.iter().flatten().find(|texts| texts.language == self.0).and_then(write)
    }

    /// A message with its variables.
    pub fn say(self, id: &str, values: &[(&str, &str)]) -> String {
        self.with(|texts| texts.with(id, &values.iter().copied().collect()).ok()).unwrap_or_else(|| id.to_owned())
    }

    /// A message without any.
    pub fn word(self, id: &str) -> String {
        self.say(id, &[])
    }

    /// `Stalls, row H, seat 7`
    pub fn seat(self, SeatName { section, row, seat }: &SeatName) -> String {
        self.say("seat-name", &[("section", section), ("row", row), ("seat", seat)])
    }

    /// `€95.50`
    pub fn money(self, money: &Money) -> String {
        formats::money(money.amount, &money.currency, self.0)
    }

    /// `Sat 13 March 2027, 19:30`
    pub fn date(self, at: &Moment) -> String {
        self.with(|texts| Some(Local::new(at).date(texts))).unwrap_or_default()
    }

    /// `Saturday 13 March`
    pub fn day(self, at: &Moment) -> String {
        self.with(|texts| Some(Local::new(at).day(texts))).unwrap_or_default()
    }

    /// `19:30`
    pub fn clock(self, at: &Moment) -> String {
        self.with(|texts| Some(Local::new(at).clock(texts))).unwrap_or_default()
    }
}
