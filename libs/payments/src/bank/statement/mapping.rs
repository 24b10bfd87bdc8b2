//! The user's description of a CSV layout, and the sample that helps to write it.

use crate::bank::table::{EXCERPT_LEN_MAX, Table, one_line};
use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use vestibule_engine::Currency;
use vestibule_text::Record;

const SAMPLE_ROWS_MAX: usize = 5;

/// How to read a CSV statement. Whatever is `None` is detected.
///
/// Columns are counted from 1. Column 0 says that the file has no such column.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Mapping {
    /// The booking date.
    pub date_column: Option<usize>,
    /// The amount or, with `debit_column`, the amount received.
    pub amount_column: Option<usize>,
    /// The amount paid out.
    pub debit_column: Option<usize>,
    /// The debit or credit indicator. With 0, every amount without a minus sign is a credit.
    pub sign_column: Option<usize>,
    /// The values of the sign column that mean credit. If there are any, all other values mean debit.
    pub credit_values: Vec<String>,
    /// The currency code.
    pub currency_column: Option<usize>,
    /// The remittance text. References are found in any column.
    pub text_column: Option<usize>,
    /// The payer's name.
    pub payer_column: Option<usize>,
    /// The payer's IBAN.
    pub iban_column: Option<usize>,
    /// The order of day, month and year.
    pub date_format: Option<DateFormat>,
    /// `.` or `,`.
    pub decimal_separator: Option<char>,
    /// The currency of lines that name none.
    pub currency: Option<Currency>,
}

/// The order of the numbers in a date. A four-digit year at the start and a month name are understood in any format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DateFormat {
    /// `31/12/2026`
    DayFirst,
    /// `12/31/2026`
    MonthFirst,
    /// `26/12/31`
    YearFirst,
}

/// The start of a CSV statement, with long cells shortened.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sample {
    /// A key that is equal for all files with these headings, under which a [`Mapping`] can be stored.
    pub layout: String,
    /// One heading per column. They are empty if the file has no header.
    pub headings: Vec<String>,
    /// The first rows, each as long as `headings`.
    pub rows: Vec<Vec<String>>,
}

impl Sample {
    pub(super) fn of(table: &Table) -> Self {
        let headings: Vec<String> = table.headings.iter().map(|it| it.label.clone()).collect();
        let layout = HEXLOWER.encode(&Sha256::digest(headings.join("\n"))[..8]);
        let row = |record: &Record| (0..headings.len()).map(|at| one_line(record.cell(at), EXCERPT_LEN_MAX)).collect();
        Self { layout, rows: table.records.iter().take(SAMPLE_ROWS_MAX).map(row).collect(), headings }
    }
}
