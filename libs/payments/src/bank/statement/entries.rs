//! Collects the lines of one file, and gives each a checksum for deduplication.
//!
//! Checksums are stored. Changing their input would book old statements a second time.

use super::signs::mentions_batch;
use super::{BadFile, Entry, EntryKind, LINES_MAX, ParsedStatement};
use crate::bank::line_report::{LineKind, LineReport, SkippedLine};
use crate::bank::payee;
use crate::bank::reference::orders_in;
use crate::bank::table::{normalise, one_line};
use data_encoding::HEXLOWER;
use jiff::civil::Date;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use vestibule_engine::Money;

const PAYER_LEN_MAX: usize = 70;
const TEXT_LEN_MAX: usize = 300;

/// A booked line as a format's parser reads it. See [`Entry`] for the fields.
pub(super) struct Line {
    /// The line number.
    pub(super) number: usize,
    pub(super) day: Date,
    pub(super) swapped_day: Option<Date>,
    pub(super) amount: Money,
    pub(super) is_currency_assumed: bool,
    pub(super) payer: String,
    pub(super) iban: String,
    pub(super) text: String,
    pub(super) is_reversal: bool,
    pub(super) is_batch_total: bool,
    /// The payer and text that the checksum covers, if they are not the displayed ones.
    pub(super) identity: Option<(String, String)>,
}

/// A statement under construction.
#[derive(Default)]
pub(super) struct Entries {
    statement: ParsedStatement,
    /// The number of entries so far, whether added or skipped.
    count: usize,
    /// How many lines so far had the same checksum input.
    occurrences: BTreeMap<String, usize>,
    /// The index and checksum input of each entry that has a former checksum. These entries are counted last, so that
    /// they do not change the checksum of an identical line.
    deferred: Vec<(usize, String)>,
}

impl Line {
    pub(super) fn new(number: usize, day: Date, amount: Money, payer: String, text: String) -> Self {
        Self {
            number,
            day,
            swapped_day: Default::default(),
            amount,
            is_currency_assumed: Default::default(),
            payer,
            iban: Default::default(),
            text,
            is_reversal: Default::default(),
            is_batch_total: Default::default(),
            identity: Default::default(),
        }
    }

    fn kind(&self) -> EntryKind {
        match self {
            Self { is_reversal: true, .. } => EntryKind::Reversal,
            _ if self.amount.amount < 0 => EntryKind::Debit,
            Self { is_batch_total: true, .. } => EntryKind::BatchTotal,
            _ if mentions_batch(&self.text) && !orders_in(&self.text).is_empty() => EntryKind::BatchTotal,
            _ => EntryKind::Credit,
        }
    }

    fn checksum_input(&self, payer: &str, text: &str) -> String {
        let orders = orders_in(text);
        let about = if orders.is_empty() {
            format!("text {}{}", normalise(payer), normalise(text))
        } else {
            format!("orders {}", orders.iter().map(ToString::to_string).collect::<Vec<_>>().join(" "))
        };
        // The reversal of a debit must not be counted among equal credits.
        let kind = if self.is_reversal { "reversal\n" } else { "" };
        format!("{}\n{}\n{}\n{about}\n{kind}", self.day, self.amount.amount, self.amount.currency)
    }
}

impl Entries {
    /// Starts with the report on the lines around a table's rows.
    pub(super) fn of_table(report: LineReport) -> Self {
        Self { statement: ParsedStatement { report, ..ParsedStatement::default() }, ..Self::default() }
    }

    pub(super) fn add(&mut self, line: Line) -> Result<(), BadFile> {
        let (payer, text) = line.identity.as_ref().map_or((&line.payer, &line.text), |(payer, text)| (payer, text));
        let checksum = self.next_checksum(line.checksum_input(payer, text));
        let has_more_references = line.identity.is_some() && orders_in(text) != orders_in(&line.text);
        self.push(line, checksum, has_more_references, false)
    }

    /// Adds the transfers of a batch that earlier releases booked as the one line `whole`.
    pub(super) fn add_parts(&mut self, whole: &Line, mut parts: impl Iterator<Item = Line>) -> Result<(), BadFile> {
        let checksum = self.next_checksum(whole.checksum_input(&whole.payer, &whole.text));
        parts.try_for_each(|part| self.push(part, checksum.clone(), true, true))
    }

    /// Compares the sum of a statement's booked lines with its balances, if it has both.
    pub(super) fn check_balances(&mut self, opening: Option<i128>, sum: i128, closing: Option<i128>) {
        self.statement.has_balance_mismatch |= opening.zip(closing).is_some_and(|(from, to)| from + sum != to);
    }

    pub(super) fn skip(&mut self, line: SkippedLine) -> Result<(), BadFile> {
        self.count_entry()?;
        self.statement.report.skip(line);
        Ok(())
    }

    /// The statement, whose report does not count the added entries by kind yet.
    pub(super) fn finish(mut self) -> ParsedStatement {
        let report = &mut self.statement.report;
        report.skipped.sort_by_key(|it| it.line);
        if !report.is_table {
            report.total = self.count;
        }
        for (at, input) in std::mem::take(&mut self.deferred) {
            let checksum = self.next_checksum(input);
            let entry = &mut self.statement.entries[at];
            entry.former_checksum = Some(std::mem::replace(&mut entry.checksum, checksum));
        }
        self.statement
    }

    fn push(&mut self, line: Line, checksum: String, is_former: bool, is_batch_part: bool) -> Result<(), BadFile> {
        if line.amount.amount == 0 {
            let text = format!("{} {} {}", line.day, line.payer, line.text);
            return self.skip(SkippedLine::new(line.number, LineKind::NoAmount, &text));
        }
        self.count_entry()?;
        if is_former {
            self.deferred.push((self.statement.entries.len(), line.checksum_input(&line.payer, &line.text)));
        }
        self.statement.entries.push(Entry {
            line: line.number,
            kind: line.kind(),
            day: line.day,
            swapped_day: line.swapped_day,
            amount: line.amount,
            is_currency_assumed: line.is_currency_assumed,
            payer: one_line(&line.payer, PAYER_LEN_MAX),
            iban: payee::iban(&line.iban),
            text: one_line(&line.text, TEXT_LEN_MAX),
            orders: orders_in(&line.text),
            checksum,
            former_checksum: None,
            is_batch_part,
        });
        Ok(())
    }

    fn next_checksum(&mut self, input: String) -> String {
        let hash = Sha256::new_with_prefix(&input);
        let before = self.occurrences.entry(input).or_default();
        let checksum = HEXLOWER.encode(&hash.chain_update(before.to_string()).finalize()[..16]);
        *before += 1;
        checksum
    }

    fn count_entry(&mut self) -> Result<(), BadFile> {
        self.count += 1;
        if self.count <= LINES_MAX { Ok(()) } else { Err(BadFile::TooLong) }
    }
}

/// Appends a technical field to the text, but only if the field contains an order reference that the text lacks.
pub(super) fn with_references(text: String, field: &str) -> String {
    let known = orders_in(&text);
    let has_more = orders_in(field).iter().any(|order| known.binary_search(order).is_err());
    if has_more { format!("{text} {field}") } else { text }
}
