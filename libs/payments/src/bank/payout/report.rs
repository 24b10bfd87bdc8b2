//! Parses a payout report: a Stripe itemised report, a Stripe single-payout export, or a Mollie settlement.

use super::Row;
use crate::bank::statement::{BadFile, dates::parse_date, numbers::Notation};
use crate::bank::table::{self, Record, Table, normalise, one_line};
use std::collections::BTreeSet;
use vestibule_engine::Money;

const LABEL_LEN_MAX: usize = 120;

// Column names, in order of preference.
const DATE: &[&str] = &["created", "createdutc", "date", "datum"];
const ID: &[&str] = &["sourceid", "source", "id", "balancetransactionid"];
const KIND: &[&str] = &["reportingcategory", "type"];
const METHOD: &[&str] = &["paymentmethod", "betaalmethode", "zahlungsmethode"];
const DESCRIPTION: &[&str] = &["description", "omschrijving", "beschreibung"];
const GROSS: &[&str] = &["gross", "amount", "bedrag", "betrag"];
const CURRENCY: &[&str] = &["currency", "valuta", "währung"];
const FEE: &[&str] = &["fee", "fees"];
const SETTLED: &[&str] = &["convertedamount", "settlementamount", "uitbetalingsbedrag"];
const SETTLED_CURRENCY: &[&str] = &["convertedcurrency", "settlementcurrency", "uitbetalingsvaluta"];

/// Substrings of Stripe's transaction types for fees.
const FEE_KINDS: &[&str] = &["fee", "tax", "networkcost"];
/// Substrings of Stripe's other transaction types that belong to no order.
const ACCOUNT_KINDS: &[&str] =
    &["payout", "reserve", "topup", "transfer", "minimumbalance", "contribution", "advance", "otheradjustment"];

/// Columns that only Stripe's export of payments has.
const PAYMENT_EXPORT: &[&str] = &["captured", "declinereason", "convertedamountrefunded", "refundeddate"];
/// The statuses of payments that moved no money, which no payout contains.
const UNPAID: &[&str] =
    &["failed", "canceled", "cancelled", "expired", "open", "incomplete", "uncaptured", "blocked", "authorized"];

/// The columns of an amount and of its currency.
type MoneyColumns = (Option<usize>, Option<usize>);

/// The report's column indexes.
struct Columns {
    date: Option<usize>,
    ids: Vec<usize>,
    kind: Option<usize>,
    description: Option<usize>,
    gross: MoneyColumns,
    /// The amount that the buyer paid, in reports whose gross amount is already converted.
    paid: MoneyColumns,
    /// The gross amount in the payout currency.
    settled: MoneyColumns,
    fee: Option<usize>,
    is_mollie: bool,
}

pub(super) fn read(file: &[u8]) -> Result<Vec<Row>, BadFile> {
    let known = [DATE, ID, KIND, METHOD, DESCRIPTION, GROSS, CURRENCY, FEE, SETTLED];
    let table = Table::read(&table::decode(file)?, &known)?;
    let columns = Columns::detect(&table)?;
    if is_payment_export(&table, &columns) {
        return Err(BadFile::Format);
    }
    let amounts = [columns.gross.0, columns.fee, columns.settled.0];
    let notation = Notation::infer(table.records.iter().flat_map(|record| amounts.map(|at| record.cell(at))));
    let row = |record| columns.parse_row(record, notation).filter(|_| !table.is_shifted(record));
    table.records.iter().map(|record| row(record).ok_or(BadFile::Line(record.line))).collect()
}

/// Whether the file lists payment attempts. Such an export includes declined payments and has no rows for refunds, so
/// its sums are not those of a payout.
fn is_payment_export(table: &Table, columns: &Columns) -> bool {
    let status = table.column(&["status"]);
    let is_stripe = |record: &Record| {
        columns.ids.iter().any(|&at| ["ch_", "py_", "pi_"].iter().any(|prefix| record.cell(at).starts_with(prefix)))
    };
    table.column(PAYMENT_EXPORT).is_some()
        || table.records.iter().any(|record| UNPAID.contains(&normalise(record.cell(status)).as_str()))
        // Mollie's settlements have this column too, beside their rows for refunds.
        || (table.column(&["amountrefunded"]).is_some() && table.records.iter().any(is_stripe))
}

impl Columns {
    fn detect(table: &Table) -> Result<Self, BadFile> {
        let ids = table.columns(ID);
        let fee = table.column(FEE);
        let is_mollie = fee.is_none() && table.column(METHOD).or(table.column(SETTLED)).is_some();
        let kind = table.column(if is_mollie { METHOD } else { KIND });
        if ids.is_empty() || !(is_mollie || fee.is_some() || kind.is_some()) {
            return Err(BadFile::Format);
        }
        let gross = table.column(GROSS).ok_or(BadFile::Column("amount"))?;
        let currency = table.column(CURRENCY).ok_or(BadFile::Column("currency"))?;
        Ok(Self {
            date: table.column(DATE),
            ids,
            kind,
            description: table.column(DESCRIPTION),
            gross: (Some(gross), Some(currency)),
            paid: (table.column(&["customerfacingamount"]), table.column(&["customerfacingcurrency"])),
            settled: (table.column(SETTLED), table.column(SETTLED_CURRENCY)),
            fee,
            is_mollie,
        })
    }

    fn parse_row(&self, record: &Record, notation: Notation) -> Option<Row> {
        let is_filled =
            |&(amount, currency): &MoneyColumns| !record.cell(amount).is_empty() && !record.cell(currency).is_empty();
        let money = |(amount, currency): MoneyColumns| {
            notation.parse(record.cell(amount), table::currency(&record.cell(currency).to_uppercase())?)
        };
        let settled = money([self.settled, self.gross].into_iter().find(is_filled)?)?;
        let mut gross = money([self.paid, self.gross, self.settled].into_iter().find(is_filled)?)?;
        if settled.amount != 0 {
            gross.amount = gross.amount.abs() * settled.amount.signum();
        }
        let mut fee = notation.parse(record.cell(self.fee), settled.currency)?;

        let id = self.ids.iter().map(|&at| record.cell(at)).find(|id| !id.is_empty());
        let kind = normalise(record.cell(self.kind));
        let is_among = |words: &[&str]| !self.is_mollie && words.iter().any(|word| kind.contains(word));
        let is_fee = is_among(FEE_KINDS) || (self.is_mollie && id.is_none());
        if is_fee {
            fee.amount = fee.amount.checked_sub(settled.amount)?;
            gross = Money::zero(fee.currency);
        }
        let is_of_account = is_fee || is_among(ACCOUNT_KINDS);
        let detail = id.filter(|_| !is_of_account).unwrap_or(record.cell(self.description));
        let label = one_line(&format!("{} {detail}", record.cell(self.kind)), LABEL_LEN_MAX);
        let day = parse_date(record.cell(self.date));
        Some(Row { line: record.line, day, label, names: extract_ids(record), gross, fee, is_of_account })
    }
}

/// Returns the distinct words of a record that look like ids.
fn extract_ids(record: &Record) -> Vec<String> {
    let words = record.cells().flat_map(|cell| cell.split(|it: char| !it.is_ascii_alphanumeric() && it != '_'));
    let mut seen = BTreeSet::new();
    words.filter(|word| word.contains('_') && seen.insert(*word)).map(String::from).collect()
}
