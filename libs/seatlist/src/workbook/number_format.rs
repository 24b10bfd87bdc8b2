//! Applies a cell's number format (ECMA-376, part 1, 18.8.31), as far as it changes a name or a code.
//!
//! Leading zeros and literal text become part of the cell's text. Separators depend on the viewer's locale, so they never
//! do. A cell whose text may differ from the sheet's gets an [`Appearance`]. calamine has already recognised dates.

use crate::line::{Appearance, Cell, INEXACT_MIN};
use crate::prices::currency_of_sign;

const COLOURS: [&str; 9] = ["black", "blue", "cyan", "green", "magenta", "red", "white", "yellow", "color"];

/// The sections of a format: for positive numbers, negative numbers, zero and text.
#[derive(Debug)]
pub(super) struct NumberFormat(Vec<Section>);

#[derive(Debug, Default)]
struct Section {
    /// The literals, and the placeholders before the decimal point.
    pieces: Vec<Piece>,
    /// The number of placeholders after the decimal point, if there is one.
    decimals: Option<usize>,
    has_grouping: bool,
    is_general: bool,
    is_percent: bool,
    /// Whether it has a condition, a fraction, an exponent, a scale or other numerals.
    is_unsupported: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Piece {
    Literal(char),
    /// `0`
    Digit,
    /// `#` or `?`
    OptionalDigit,
    /// `@`
    Text,
}

impl NumberFormat {
    pub(super) fn parse(code: &str) -> Self {
        let mut sections = Vec::new();
        let mut section = Section::default();
        let mut letters = if code.is_empty() { "General" } else { code }.chars();
        while let Some(letter) = letters.next() {
            let rest = letters.as_str();
            match letter {
                ';' => sections.push(std::mem::take(&mut section)),
                '"' => section.pieces.extend(letters.by_ref().take_while(|it| *it != '"').map(Piece::Literal)),
                '\\' => section.pieces.extend(letters.next().map(Piece::Literal)),
                // Padding as wide as the next character, or filled with it.
                '_' | '*' => section.pieces.extend(letters.next().map(|_| Piece::Literal(' '))),
                '[' => section.add_bracket(&letters.by_ref().take_while(|it| *it != ']').collect::<String>()),
                'G' | 'g' if rest.get(..6).is_some_and(|word| word.eq_ignore_ascii_case("eneral")) => {
                    letters = rest[6..].chars();
                    section.is_general = true;
                    section.pieces.push(Piece::Digit);
                }
                '0' | '#' | '?' => match &mut section.decimals {
                    Some(count) => *count += 1,
                    None => section.pieces.push(if letter == '0' { Piece::Digit } else { Piece::OptionalDigit }),
                },
                '.' => section.decimals = Some(0),
                ',' if rest.starts_with(['0', '#', '?']) => section.has_grouping = true,
                '%' => section.is_percent = true,
                '@' => section.pieces.push(Piece::Text),
                ',' | '/' | 'E' | 'e' => section.is_unsupported = true,
                other => section.pieces.push(Piece::Literal(other)),
            }
        }
        sections.push(section);
        Self(sections)
    }

    pub(super) fn show_number(&self, value: f64) -> (Cell, Option<Appearance>) {
        let different = (Cell::Number(value), Some(Appearance::Different));
        let at = if value < 0.0 { 1 } else { 2 * usize::from(value == 0.0) };
        let is_for_numbers = |section: &&Section| !section.pieces.contains(&Piece::Text);
        let section = self.0.get(at).filter(is_for_numbers).or(self.0.first().filter(is_for_numbers));
        let Some(section) = section.filter(|it| !(it.is_general && it.pieces.len() == 1)) else {
            return (Cell::Number(value), None);
        };
        if self.0.iter().any(|it| it.is_unsupported) || !(0.0..INEXACT_MIN).contains(&value) {
            return different;
        }
        if section.is_percent {
            return (Cell::Text(format!("{:.*}%", section.decimals.unwrap_or(0), value * 100.0)), None);
        }
        let literals: String = section.pieces.iter().filter_map(|piece| piece.literal()).collect();
        let literals = literals.trim();
        let has_separators = section.decimals.is_some() || section.has_grouping;
        let currency = currency_of_sign(literals);
        // “R” is also a currency, but `"R"000` numbers rows.
        let is_money = currency.is_some() && (has_separators || !literals.chars().all(char::is_alphabetic));
        let currency = currency.filter(|codes| codes.len() == 3);
        let is_exact = |decimals: usize| {
            let scaled = value * 10_f64.powi(decimals as i32);
            (scaled - scaled.round()).abs() < 1e-6
        };
        // Prices are rounded to two decimals anyway.
        let decimals = section.decimals.unwrap_or(0);
        let is_rounded = !section.is_general && decimals < 2 && !is_exact(decimals);
        let is_plain = is_money || !is_exact(0);
        let text = if is_plain { value.to_string() } else { section.fill(value.round() as u64) };
        let has_digits = section.decimals.is_some() || section.pieces.iter().any(|piece| piece.is_digit());
        // A sheet may show zero as nothing or as a dash.
        let is_concealed = is_money && !has_digits || !text.contains(char::is_alphanumeric) || is_plain && !has_digits;
        if is_concealed {
            return different;
        }
        let is_decorated = is_plain || section.decimals.is_some() || section.has_grouping && value >= 1_000.0;
        let appearance =
            if is_rounded { Some(Appearance::Different) } else { is_decorated.then_some(Appearance::Decorated) };
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        (Cell::Formatted { value, text, currency }, appearance)
    }

    pub(super) fn show_text(&self, text: &str) -> (Cell, Option<Appearance>) {
        let count = |section: &Section| section.pieces.iter().filter(|piece| **piece == Piece::Text).count();
        let Some(section) = self.0.get(3).or(self.0.last().filter(|it| count(it) > 0)) else {
            return (Cell::of_text(text), None);
        };
        if count(section) != 1 || text.trim().is_empty() {
            return (Cell::of_text(text), (!section.is_general).then_some(Appearance::Different));
        }
        let mut shown = String::new();
        for piece in &section.pieces {
            match piece {
                Piece::Text => shown.push_str(text),
                other => shown.extend(other.literal()),
            }
        }
        (Cell::of_text(&shown), None)
    }
}

impl Section {
    /// Adds a currency such as `[$€-407]`, a colour or a condition.
    fn add_bracket(&mut self, content: &str) {
        match content.strip_prefix('$') {
            Some(sign) => self.pieces.extend(sign.chars().take_while(|it| *it != '-').map(Piece::Literal)),
            None => self.is_unsupported |= !COLOURS.iter().any(|name| content.to_lowercase().starts_with(name)),
        }
    }

    /// Fills the placeholders from the right. The first one takes all remaining digits.
    fn fill(&self, number: u64) -> String {
        let mut digits = if number == 0 { String::new() } else { number.to_string() };
        let first = self.pieces.iter().position(|piece| piece.is_digit());
        let mut reversed = Vec::new();
        for (at, piece) in self.pieces.iter().enumerate().rev() {
            match piece {
                Piece::Literal(letter) => reversed.push(*letter),
                Piece::Digit => reversed.push(digits.pop().unwrap_or('0')),
                Piece::OptionalDigit => reversed.extend(digits.pop()),
                Piece::Text => {}
            }
            if Some(at) == first {
                reversed.extend(digits.chars().rev());
            }
        }
        reversed.into_iter().rev().collect()
    }
}

impl Piece {
    fn literal(self) -> Option<char> {
        if let Self::Literal(letter) = self { Some(letter) } else { None }
    }

    fn is_digit(self) -> bool {
        matches!(self, Self::Digit | Self::OptionalDigit)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Appearance::{Decorated, Different};

    #[test]
    fn number_is_read_as_shown_or_marked() {
        for (code, value, text, appearance) in [
            ("General", 123_456_789_012.0, "123456789012", None),
            ("@", 12.5, "12.5", None),
            ("0", 12.0, "12", None),
            ("0000000000", 123_456_780.0, "0123456780", None),
            ("00", 123.0, "123", None),
            ("0000\\-0000", 12_345.0, "0001-2345", None),
            ("[Blue]\"FAN\"00000;@", 42.0, "FAN00042", None),
            ("\"R\"00", 7.0, "R07", None),
            ("\"Box \"General", 0.0, "Box 0", None),
            ("\"yes\";;\"no\"", 0.0, "no", None),
            ("0%", 0.5, "50%", None),
            ("#,##0", 12.0, "12", None),
            ("#,##0\" standing\"", 3_000.0, "3000 standing", Some(Decorated)),
            ("0.00", 12.0, "12", Some(Decorated)),
            ("_-* #,##0.00\\ \"€\"_-", 45.5, "45.5", Some(Decorated)),
            ("0", 45.5, "45.5", Some(Different)),
            ("0.00E+00", 123_456_780.0, "123456780", Some(Different)),
            ("#,##0,", 3_000.0, "3000", Some(Different)),
            ("[<=9999999]###\\-####;0", 5_551_234.0, "5551234", Some(Different)),
            (";;;", 12.0, "12", Some(Different)),
            ("0;0;\"-\"", 0.0, "0", Some(Different)),
        ] {
            let (cell, found) = NumberFormat::parse(code).show_number(value);
            assert_eq!((&*cell.text(), found), (text, appearance), "{code}");
        }
    }

    #[test]
    fn text_is_read_as_shown_or_marked() {
        for (code, text, appearance) in [
            ("0000", "K7", None),
            ("\"VIP-\"@", "VIP-K7", None),
            ("0;0;0;_(@_)", "K7", None),
            (";;;", "K7", Some(Different)),
        ] {
            assert_eq!(NumberFormat::parse(code).show_text("K7"), (Cell::of_text(text), appearance), "{code}");
        }
    }
}
