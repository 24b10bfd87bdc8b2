//! What became of each line of a statement or payout report.

use super::reference::orders_in;
use super::table::{Table, is_blank, one_line};
use std::collections::BTreeMap;
use vestibule_engine::OrderId;
use vestibule_text::Record;

const TEXT_LEN_MAX: usize = 200;
const LISTED_MAX: usize = 300;

/// The lines of a file, counted by kind. The counts add up to `total`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LineReport {
    /// Whether the file is a table. For other files, the report counts entries instead of lines.
    pub is_table: bool,
    /// The number of lines or entries. Each transfer of a batch is an entry.
    pub total: usize,
    /// The number of each kind that occurs.
    pub counts: BTreeMap<LineKind, usize>,
    /// The skipped lines that reference an order or may be a payment, in file order.
    pub skipped: Vec<SkippedLine>,
    /// The files of an archive that were not read.
    pub skipped_files: Vec<SkippedFile>,
}

/// How a line was read, or why it was skipped.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LineKind {
    /// An incoming payment, which was read.
    Incoming,
    /// An outgoing payment, which was read.
    Outgoing,
    /// A reversal, which was read.
    Reversal,
    /// A row of a payout report, which was read.
    Transaction,
    /// A payment that the bank has yet to book.
    Pending,
    /// A payment that the bank marks as failed, cancelled or not booked.
    NotBooked,
    /// A payment whose status may mean that it is not booked.
    UnclearStatus,
    /// A line whose amount is missing or zero.
    NoAmount,
    /// A line with an amount but no date.
    NoDate,
    /// A line with neither a date nor an amount.
    TextOnly,
    /// The part of a batch's total that its listed transfers do not explain.
    BatchRest,
    /// An entry that an earlier file of the archive also has.
    Repeated,
    /// A balance or a total.
    Summary,
    /// The header, or a line above it.
    Header,
    /// A further line of a row that has a line break in a cell.
    Continuation,
    /// A line without any text.
    Blank,
}

/// A line that was not read as a payment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SkippedLine {
    /// The name of the line's file, if that is in an archive.
    pub file: Option<String>,
    /// The line number, counted from 1.
    pub line: usize,
    /// Why the line was skipped.
    pub kind: LineKind,
    /// The start of the line's text.
    pub text: String,
    /// The orders referenced anywhere in the line.
    pub orders: Vec<OrderId>,
}

/// A file of an archive that is neither CAMT nor MT940.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SkippedFile {
    /// The file's name in the archive.
    pub name: String,
    /// Whether the name is that of a CSV file, which can be uploaded on its own.
    pub is_csv: bool,
}

impl LineKind {
    /// The kind's name in the API and in translation keys.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Incoming => "incoming",
            Self::Outgoing => "outgoing",
            Self::Reversal => "reversal",
            Self::Transaction => "transaction",
            Self::Pending => "pending",
            Self::NotBooked => "notBooked",
            Self::UnclearStatus => "unclearStatus",
            Self::NoAmount => "noAmount",
            Self::NoDate => "noDate",
            Self::TextOnly => "textOnly",
            Self::BatchRest => "batchRest",
            Self::Repeated => "repeated",
            Self::Summary => "summary",
            Self::Header => "header",
            Self::Continuation => "continuation",
            Self::Blank => "blank",
        }
    }

    /// Whether a skipped line of this kind may be money that has arrived.
    const fn may_be_payment(self) -> bool {
        matches!(self, Self::UnclearStatus | Self::NoAmount | Self::NoDate | Self::BatchRest)
    }
}

impl SkippedLine {
    pub(super) fn new(line: usize, kind: LineKind, text: &str) -> Self {
        Self { file: None, line, kind, text: one_line(text, TEXT_LEN_MAX), orders: orders_in(text) }
    }

    pub(super) fn of_record(record: &Record, kind: LineKind) -> Self {
        let cells: Vec<_> = record.cells().filter(|cell| !cell.is_empty()).collect();
        Self::new(record.line, kind, &cells.join(" | "))
    }
}

impl LineReport {
    /// Counts all of a table's lines except the first of each row, which the caller must count. `is_row` tells whether
    /// a record above the header has the form of a row, and so has to be listed.
    pub(super) fn around_rows(table: &Table, is_row: impl Fn(&Record) -> bool) -> Self {
        let mut report = Self { is_table: true, total: table.line_count, ..Self::default() };
        let mut blank = table.line_count;
        for record in table.preamble.iter().chain(&table.headers).filter(|record| !is_blank(record)) {
            report.count(LineKind::Header, 1 + record.last_line - record.line);
            blank = blank.saturating_sub(1 + record.last_line - record.line);
            let line = SkippedLine::of_record(record, LineKind::Header);
            if is_row(record) || !line.orders.is_empty() {
                report.skipped.push(line);
            }
        }
        for record in &table.records {
            report.count(LineKind::Continuation, record.last_line - record.line);
            blank = blank.saturating_sub(1 + record.last_line - record.line);
        }
        report.count(LineKind::Blank, blank);
        report
    }

    /// The first 300 of the skipped lines, starting with those that staff most likely need.
    pub fn listed(&self) -> Vec<&SkippedLine> {
        let mut lines: Vec<_> = self.skipped.iter().collect();
        lines.sort_by_key(|line| (line.kind == LineKind::Repeated, line.orders.is_empty()));
        lines.truncate(LISTED_MAX);
        lines
    }

    /// The number of lines of one kind.
    pub fn count_of(&self, kind: LineKind) -> usize {
        self.counts.get(&kind).copied().unwrap_or(0)
    }

    pub(super) fn count(&mut self, kind: LineKind, count: usize) {
        if count > 0 {
            *self.counts.entry(kind).or_default() += count;
        }
    }

    /// Counts a skipped line, and lists it if staff should look at it.
    pub(super) fn skip(&mut self, line: SkippedLine) {
        self.count(line.kind, 1);
        if line.kind.may_be_payment() || !line.orders.is_empty() {
            self.skipped.push(line);
        }
    }
}
