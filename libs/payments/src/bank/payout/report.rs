//! Parses a payout report: a Stripe itemised report, a Stripe single-payout export, or a Mollie settlement.

use super::{ParsedPayout, Row};
use crate::bank::line_report::{LineKind, LineReport, SkippedLine};
use crate::bank::statement::{BadFile, Expected, StatementError, dates::parse_date, numbers::Notation};
use crate::bank::table::{self, Table, normalise, one_line};
use std::collections::BTreeSet;
use vestibule_engine::Money;
use vestibule_text::Record;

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
const NET: &[&str] = &["net", "netamount"];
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
#[derive(Clone, Copy)]
struct MoneyColumns {
    amount: usize,
    currency: usize,
}

impl MoneyColumns {
    fn find(table: &Table, amount: &[&str], currency: &[&str]) -> Option<Self> {
        Some(Self { amount: table.column(amount)?, currency: table.column(currency)? })
    }
}

/// The report's column indexes.
struct Columns {
    date: Option<usize>,
    ids: Vec<usize>,
    kind: Option<usize>,
    description: Option<usize>,
    gross: MoneyColumns,
    /// The amount that the buyer paid, in reports whose gross amount is already converted.
    paid: Option<MoneyColumns>,
    /// The gross amount in the payout currency.
    settled: Option<MoneyColumns>,
    fee: Option<usize>,
    /// The gross amount less the fee, in the payout currency.
    net: Option<usize>,
    is_mollie: bool,
}

pub(super) fn parse(file: &[u8]) -> Result<ParsedPayout, StatementError> {
    let known = [DATE, ID, KIND, METHOD, DESCRIPTION, GROSS, CURRENCY, FEE, NET, SETTLED];
    let text = table::decode(file)?;
    let table = Table::read(&text, &known).map_err(|error| table::explain_missing_table(&text, error))?;
    let columns = Columns::detect(&table)?;
    if is_payment_export(&table, &columns) {
        return Err(BadFile::PaymentExport.into());
    }
    let amounts = [Some(columns.gross.amount), columns.fee, columns.net, table.column(SETTLED)];
    let notation = Notation::infer(table.records.iter().flat_map(|record| amounts.map(|at| record.cell(at))));
    let mut report = LineReport::around_rows(&table, |record| columns.parse_row(&table, record, notation).is_ok());
    let mut rows = Vec::new();
    for record in &table.records {
        if table::is_labelled_total(record) && extract_ids(record).is_empty() {
            report.skip(SkippedLine::of_record(record, LineKind::Summary));
        } else {
            rows.push(columns.parse_row(&table, record, notation)?);
        }
    }
    report.count(LineKind::Transaction, rows.len());
    let lacks_fees = !columns.is_mollie && columns.fee.or(columns.net).is_none();
    Ok(ParsedPayout { rows, report, lacks_fees })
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
        if ids.is_empty() && fee.is_some() {
            return Err(BadFile::Column("id"));
        }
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
            gross: MoneyColumns { amount: gross, currency },
            paid: MoneyColumns::find(table, &["customerfacingamount"], &["customerfacingcurrency"]),
            settled: MoneyColumns::find(table, SETTLED, SETTLED_CURRENCY),
            fee,
            net: table.column(NET),
            is_mollie,
        })
    }

    fn parse_row(&self, table: &Table, record: &Record, notation: Notation) -> Result<Row, StatementError> {
        table.require_unshifted(record)?;
        let bad_amount = |column| table.cell_error(record, column, Expected::PayoutAmount);
        let is_filled = |it: &MoneyColumns| !record.cell(it.amount).is_empty() && !record.cell(it.currency).is_empty();
        let money = |columns: MoneyColumns| {
            if record.cell(columns.amount).is_empty() {
                return Err(bad_amount(columns.amount));
            }
            let currency = table::currency(&record.cell(columns.currency).to_uppercase())
                .ok_or_else(|| table.cell_error(record, columns.currency, Expected::PayoutCurrency))?;
            notation.parse(record.cell(columns.amount), currency).ok_or_else(|| bad_amount(columns.amount))
        };
        let settled_columns = self.settled.filter(is_filled).unwrap_or(self.gross);
        let settled = money(settled_columns)?;
        let gross_columns = [self.paid, Some(self.gross)].into_iter().flatten().find(is_filled);
        let mut gross = money(gross_columns.unwrap_or(settled_columns))?;
        if settled.amount != 0 {
            gross.amount = gross.amount.abs() * settled.amount.signum();
        }
        let mut fee = self.fee(table, record, notation, settled)?;

        let id = self.ids.iter().map(|&at| record.cell(at)).find(|id| !id.is_empty());
        let kind = normalise(record.cell(self.kind));
        let is_among = |words: &[&str]| !self.is_mollie && words.iter().any(|word| kind.contains(word));
        // Mollie's fees have no id. A payment that has lost its id is not a fee.
        let is_payment = !kind.is_empty() && settled.amount > 0;
        let is_fee = is_among(FEE_KINDS) || (self.is_mollie && id.is_none() && !is_payment);
        if is_fee {
            fee.amount = fee.amount.checked_sub(settled.amount).ok_or_else(|| bad_amount(settled_columns.amount))?;
            gross = Money::zero(fee.currency);
        }
        let is_of_account = is_fee || is_among(ACCOUNT_KINDS);
        let detail = id.filter(|_| !is_of_account).unwrap_or(record.cell(self.description));
        let label = one_line(&format!("{} {detail}", record.cell(self.kind)), LABEL_LEN_MAX);
        let day = parse_date(record.cell(self.date));
        Ok(Row { line: record.line, day, label, names: extract_ids(record), gross, fee, is_of_account })
    }

    /// The fee of a row with this `settled` amount. If the row has a net amount, the three must agree.
    fn fee(&self, table: &Table, record: &Record, notation: Notation, settled: Money) -> Result<Money, StatementError> {
        let filled = |column: Option<usize>| column.filter(|&at| !record.cell(at).is_empty());
        let parse = |at: usize| {
            let amount = notation.parse(record.cell(at), settled.currency);
            amount.ok_or_else(|| table.cell_error(record, at, Expected::PayoutAmount))
        };
        let stated = filled(self.fee).map(parse).transpose()?;
        let Some(net) = filled(self.net) else {
            return match (stated, self.fee, self.net) {
                (None, None, Some(net)) => Err(table.cell_error(record, net, Expected::PayoutAmount)),
                _ => Ok(stated.unwrap_or(Money::zero(settled.currency))),
            };
        };
        let difference = settled.amount.checked_sub(parse(net)?.amount).map(|amount| Money { amount, ..settled });
        let fee = difference.filter(|&fee| stated.is_none_or(|stated| stated == fee));
        fee.ok_or_else(|| table.cell_error(record, net, Expected::PayoutNet))
    }
}

/// Returns the distinct words of a record that look like ids.
fn extract_ids(record: &Record) -> Vec<String> {
    let words = record.cells().flat_map(|cell| cell.split(|it: char| !it.is_ascii_alphanumeric() && it != '_'));
    let mut seen = BTreeSet::new();
    words.filter(|word| word.contains('_') && seen.insert(*word)).map(String::from).collect()
}
