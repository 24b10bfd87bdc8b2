//! Localised messages, times and money as plain text, for emails and documents.

use crate::texts::Texts;
use crate::times::Local;
use crate::views::{Moment, Money, SeatMark, SeatName};
use crate::{Language, formats};
use std::sync::LazyLock;

static TEXTS: LazyLock<[Option<Texts>; 2]> =
    LazyLock::new(|| Language::OFFERED.map(|language| Texts::new(language).ok()));

/// Plain-text localisation for one language. Nothing is escaped, so use it only for messages without HTML. A missing
/// message falls back to its id.
#[derive(Debug, Clone, Copy)]
pub struct Words(Language);

impl Words {
    /// Selects a language, falling back to English if it has no translations.
    pub fn of(language: Language) -> Self {
        Self(Language::choose(Some(language.code()), None))
    }

    fn with_texts(self, write: impl FnOnce(&Texts) -> Option<String>) -> Option<String> {
        TEXTS.iter().flatten().find(|texts| texts.language == self.0).and_then(write)
    }

    /// Formats a message with variables.
    pub fn say(self, id: &str, values: &[(&str, &str)]) -> String {
        self.with_texts(|texts| texts.format_with(id, &values.iter().copied().collect()).ok())
            .unwrap_or_else(|| id.to_owned())
    }

    /// Formats a message without variables.
    pub fn word(self, id: &str) -> String {
        self.say(id, &[])
    }

    /// Formats a seat: `Stalls, row H, seat 7`.
    pub fn seat(self, SeatName { section, row, seat, .. }: &SeatName) -> String {
        self.say("seat-name", &[("section", section), ("row", row), ("seat", seat)])
    }

    /// Formats a seat's marks: `Wheelchair space · Restricted view`. `None` if it has none.
    pub fn seat_marks(self, name: &SeatName) -> Option<String> {
        let label = |mark: &SeatMark| match mark {
            SeatMark::Wheelchair => self.word("pass-wheelchair"),
            SeatMark::Companion => self.word("pass-companion"),
            SeatMark::Restricted => self.word("pass-restricted"),
        };
        (!name.marks.is_empty()).then(|| name.marks.iter().map(label).collect::<Vec<_>>().join(" · "))
    }

    /// Formats an amount: `€95.50`.
    pub fn money(self, money: &Money) -> String {
        formats::money(money.amount, &money.currency, self.0)
    }

    /// Formats an amount with all its decimals, for a column: `€95.00`.
    pub fn money_column(self, money: &Money) -> String {
        formats::money_column(money.amount, &money.currency, self.0)
    }

    /// Formats a date and time with its zone, for a deadline: `Sat 13 March 2027, 05:43 CET`.
    pub fn zoned_date(self, at: &Moment) -> String {
        self.with_texts(|texts| Some(Local::new(at).zoned_date(texts))).unwrap_or_default()
    }

    /// Formats a time of day with its zone, for a deadline: `05:43 CET`.
    pub fn zoned_clock(self, at: &Moment) -> String {
        self.with_texts(|texts| Some(Local::new(at).zoned_clock(texts))).unwrap_or_default()
    }

    /// A start and an end.
    pub fn period(self, from: &Moment, until: &Moment) -> String {
        self.with_texts(|texts| Some(Local::new(from).period(&Local::new(until), texts))).unwrap_or_default()
    }

    /// Formats a date and time: `Sat 13 March 2027, 19:30`.
    pub fn date(self, at: &Moment) -> String {
        self.with_texts(|texts| Some(Local::new(at).date(texts))).unwrap_or_default()
    }

    /// Formats a day: `Saturday 13 March`.
    pub fn day(self, at: &Moment) -> String {
        self.with_texts(|texts| Some(Local::new(at).day(texts))).unwrap_or_default()
    }

    /// Formats a time of day: `19:30`.
    pub fn clock(self, at: &Moment) -> String {
        self.with_texts(|texts| Some(Local::new(at).clock(texts))).unwrap_or_default()
    }
}
