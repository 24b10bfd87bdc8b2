//! A table row, independent of the file format.

use std::borrow::Cow;
use unicode_normalization::UnicodeNormalization;

/// Columns further to the right are not read.
pub(crate) const COLUMNS_MAX: usize = 64;
/// A spreadsheet keeps 15 digits of a number, so it has changed any number from this one on.
pub(crate) const INEXACT_MIN: f64 = 1e15;

/// The value of a cell.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) enum Cell {
    #[default]
    Empty,
    Text(String),
    Number(f64),
    /// A number with the text that its format gives, such as `007`, and the currency that the format names.
    Formatted {
        value: f64,
        text: String,
        currency: Option<&'static str>,
    },
    /// A date, as a spreadsheet stores it.
    Date(String),
    /// A formula whose result was not saved.
    Formula,
}

/// How a sheet shows a cell, if the text that is read does not tell.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Appearance {
    /// The same value in another notation: with separators, decimals or a currency, or as a local date.
    Decorated,
    /// The value is rounded or concealed, or its format is not understood.
    Different,
    /// The text is struck out.
    StruckOut,
}

/// A row with its line number as shown in an editor or spreadsheet.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct Line {
    pub(crate) number: u64,
    pub(crate) cells: Vec<Cell>,
    /// The number of line breaks in its quoted cells.
    pub(crate) line_breaks: u64,
    pub(crate) is_hidden: bool,
    /// Whether it has text beyond [`COLUMNS_MAX`].
    pub(crate) has_more_columns: bool,
    /// The columns whose cells look different in the sheet.
    pub(crate) appearances: Vec<(usize, Appearance)>,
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
            Self::Text(text) | Self::Date(text) | Self::Formatted { text, .. } => Cow::Borrowed(text),
            Self::Number(number) => Cow::Owned(number.to_string()),
        }
    }

    /// The bytes of text that it keeps in memory.
    pub(crate) fn text_len(&self) -> usize {
        if matches!(self, Self::Number(_)) { 0 } else { self.text().len() }
    }
}

impl Line {
    pub(crate) fn cell(&self, column: usize) -> &Cell {
        self.cells.get(column).unwrap_or(&Cell::Empty)
    }

    pub(crate) fn set(&mut self, column: usize, cell: Cell) {
        self.cells.resize(self.cells.len().max(column + 1), Cell::Empty);
        self.cells[column] = cell;
    }

    /// The cells that are not empty, with their columns.
    pub(crate) fn filled(&self) -> impl Iterator<Item = (usize, &Cell)> {
        self.cells.iter().enumerate().filter(|(_, cell)| **cell != Cell::Empty)
    }
}
