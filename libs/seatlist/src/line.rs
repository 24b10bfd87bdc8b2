//! A table row, independent of the file format.

use std::borrow::Cow;
use unicode_normalization::UnicodeNormalization;

/// Columns further to the right are ignored.
pub(crate) const COLUMNS_MAX: usize = 64;

/// The value of a cell.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) enum Cell {
    #[default]
    Empty,
    Text(String),
    Number(f64),
    /// A date, as a spreadsheet stores it.
    Date(String),
    /// A formula whose result was not saved.
    Formula,
}

/// A row with its line number as shown in an editor or spreadsheet.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct Line {
    pub(crate) number: u64,
    pub(crate) cells: Vec<Cell>,
}

impl Cell {
    /// Creates a text cell with whitespace collapsed and Unicode normalised to NFC. Blank text gives an empty cell.
    pub(crate) fn of_text(text: &str) -> Self {
        let text: Cow<'_, str> = if text.is_ascii() { text.into() } else { text.nfc().collect::<String>().into() };
        let words: Vec<&str> = text.split(|letter: char| letter.is_whitespace() || letter == '\u{feff}').collect();
        let text = words.into_iter().filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
        if text.is_empty() { Self::Empty } else { Self::Text(text) }
    }

    /// The text as people would type it: 1 and not 1.0.
    pub(crate) fn text(&self) -> Cow<'_, str> {
        match self {
            Self::Empty | Self::Formula => Cow::Borrowed(""),
            Self::Text(text) | Self::Date(text) => Cow::Borrowed(text),
            Self::Number(number) => Cow::Owned(number.to_string()),
        }
    }
}

impl Line {
    pub(crate) fn cell(&self, column: usize) -> &Cell {
        self.cells.get(column).unwrap_or(&Cell::Empty)
    }

    /// The cells that are not empty, with their columns.
    pub(crate) fn filled(&self) -> impl Iterator<Item = (usize, &Cell)> {
        self.cells.iter().enumerate().filter(|(_, cell)| **cell != Cell::Empty)
    }
}
