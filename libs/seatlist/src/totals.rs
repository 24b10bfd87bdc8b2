//! Tells a line of totals from the seats of a section such as “Total Fitness Stand”.

use crate::columns::{Columns, Field, is_in, normalise};
use crate::line::Line;
use crate::prices::whole_number;
use crate::seat_names;
use std::collections::BTreeSet;

const TOTALS_WORDS: &str =
    "total totals sum subtotal summe gesamt gesamtsumme zwischensumme insgesamt anzahl totale suma";
/// Words that a label of totals may have beside the name of what it sums up.
const GENERIC_WORDS: &str = "grand sub all of in for the number seats seat seating seated places standing capacity \
    tickets row rows section block house hall venue alle aller der platze sitzplatze stehplatze sitze reihe reihen \
    bereich saal kapazitat";

/// How sure it is that a line has totals.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Totals {
    Certain,
    /// The label has other words, so it may also name an area.
    Likely,
}

/// The sections, rows and categories so far, which a label of totals may name.
#[derive(Default)]
pub(crate) struct KnownNames(BTreeSet<String>);

impl KnownNames {
    pub(crate) fn insert(&mut self, name: &str) {
        self.0.insert(specific_words(&normalise(name), GENERIC_WORDS));
    }

    /// Whether a label is like “Total”, “Total seats: 120” or “Stalls total”.
    fn is_label(&self, text: &str) -> bool {
        let text = normalise(text);
        if !text.split_whitespace().any(|word| is_in(word, TOTALS_WORDS)) {
            return false;
        }
        let rest = specific_words(&specific_words(&text, TOTALS_WORDS), GENERIC_WORDS);
        rest.is_empty() || self.0.contains(&rest)
    }

    /// Returns `None` if the line is not one of totals.
    pub(crate) fn totals(&self, line: &Line, columns: &Columns) -> Option<Totals> {
        let (at, first) = line.filled().next()?;
        // The cell with the label is no row, seat or category.
        let text = |field| {
            if columns.at(field).is_some_and(|it| it.at == at) { String::new() } else { columns.text(line, field) }
        };
        let [row, seat, category, price] = [Field::Row, Field::Seat, Field::Category, Field::Price].map(text);
        let is_count = seat.is_empty() || whole_number(&seat).is_some();
        let has_several_seats = || !is_count && seat_names::seats(&seat).is_ok_and(|seats| seats.numbers.len() > 1);
        if self.is_label(&first.text()) {
            let has_row_count = whole_number(&row).is_some() && is_count && category.is_empty();
            return ((row.is_empty() || has_row_count) && !has_several_seats()).then_some(Totals::Certain);
        }
        if is_count && self.is_label(&row) {
            return Some(Totals::Certain);
        }
        let label = normalise(&first.text());
        let begins_like_totals = label.split_whitespace().next().is_some_and(|word| is_in(word, TOTALS_WORDS));
        if !begins_like_totals || !is_count || !row.is_empty() || line.filled().count() == 1 {
            return None;
        }
        let is_name = self.0.contains(&specific_words(&label, GENERIC_WORDS));
        let lacks_row = columns.at(Field::Row).is_some() && !seat.is_empty();
        (!is_name && (lacks_row || category.is_empty() && price.is_empty())).then_some(Totals::Likely)
    }
}

/// A normalised text without numbers and without these words.
fn specific_words(text: &str, ignored: &str) -> String {
    let words = text.split_whitespace().filter(|word| !word.chars().all(char::is_numeric) && !is_in(word, ignored));
    words.collect::<Vec<_>>().join(" ")
}
