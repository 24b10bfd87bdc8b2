//! Finds the columns of a CSV statement: from the mapping, by their names, or by their content.

use super::dates::is_date;
use super::headings::{
    AMOUNT, BALANCE_PARTS, COUNTERPARTY_PARTS, CREDIT, CURRENCY, CURRENCY_PARTS, DATE, DEBIT, FALLBACK_TEXT,
    MORE_PAYERS, OTHER_AMOUNT_PARTS, PAYER, SIGN, STATUS, TEXT, TEXT_PARTS,
};
use super::numbers::{is_amount, is_formatted_amount, is_negative};
use super::signs::find_sign_column;
use super::{BadFile, Expected, Mapping, StatementError};
use crate::bank::payee;
use crate::bank::reference::orders_in;
use crate::bank::table::{self, Table};
use vestibule_text::Record;

/// The statement's column indexes.
pub(super) struct Columns {
    pub(super) date: usize,
    /// A signed or unsigned amount column, or a credit-only column.
    pub(super) amount: usize,
    pub(super) debit: Option<usize>,
    pub(super) sign: Option<usize>,
    /// Whether nothing gives the direction, so that every row is taken for a credit.
    pub(super) are_credits_assumed: bool,
    /// The transaction type. It may be "debit" in some rows and something else in others.
    pub(super) kind: Option<usize>,
    pub(super) currency: Option<usize>,
    pub(super) payer: Option<usize>,
    pub(super) iban: Option<usize>,
    pub(super) texts: Vec<usize>,
    pub(super) statuses: Vec<usize>,
    /// The payer and text columns that checksums cover, whatever the mapping says.
    pub(super) checksum_payer: Option<usize>,
    pub(super) checksum_texts: Vec<usize>,
}

pub(super) fn read_table(text: &str) -> Result<Table, BadFile> {
    let is_data = |record: &Record| record.cells().any(is_date) && record.cells().any(is_amount);
    let known = [DATE, AMOUNT, CREDIT, DEBIT, SIGN, CURRENCY, TEXT, FALLBACK_TEXT, PAYER];
    match Table::read(text, &known) {
        // Cells such as "Credit" and "Deposit" can make a row look like a header.
        Ok(table) if !table.headings.iter().any(|heading| is_date(&heading.label)) => Ok(table),
        Ok(_) | Err(BadFile::Format) => {
            Table::read_by_content(text, is_data).map_err(|error| table::explain_missing_table(text, error))
        }
        Err(error) => Err(error),
    }
}

/// The index of the column that the mapping names, or else the detected one.
fn mapped(table: &Table, number: Option<usize>, detect: impl FnOnce() -> Option<usize>) -> Option<usize> {
    number.map_or_else(detect, |number| number.checked_sub(1).filter(|&at| at < table.headings.len()))
}

impl Columns {
    pub(super) fn detect(table: &Table, mapping: &Mapping) -> Result<Self, StatementError> {
        for (name, number) in [("sign", mapping.sign_column), ("currency", mapping.currency_column)] {
            if number.is_some_and(|number| number > table.headings.len()) {
                return Err(BadFile::Column(name).into());
            }
        }
        let all = || 0..table.headings.len();
        let first_date = || table.records.iter().find_map(|record| all().find(|&at| is_date(record.cell(at))));
        let date = mapped(table, mapping.date_column, || table.column(DATE).or_else(first_date));
        let date = date.ok_or(BadFile::Column("date"))?;
        let has_date = |record: &&Record| record.cell(date).contains(|it: char| it.is_ascii_digit());
        let rows: Vec<&Record> = table.records.iter().filter(has_date).collect();

        let (amount, debit) = match (table.column(CREDIT), table.column(DEBIT), table.column(AMOUNT)) {
            (Some(credit), debit @ Some(_), _) | (Some(credit), debit, None) => (Some(credit), debit),
            (_, _, amount) => (amount, None),
        };
        let is_credit_only = mapping.amount_column.is_none() && amount.is_some() && amount == table.column(CREDIT);
        let amount = mapped(table, mapping.amount_column, || amount.or_else(|| find_amount(table, &rows, date)));
        let amount = amount.ok_or(BadFile::Column("amount"))?;
        let debit = mapped(table, mapping.debit_column, || debit).filter(|&at| at != amount);

        let checksum_texts = [table.columns(TEXT), table.columns(FALLBACK_TEXT)].concat();
        let more_texts = all().filter(|at| table.headings[*at].mentions(TEXT_PARTS) && !checksum_texts.contains(at));
        let mut texts: Vec<usize> = checksum_texts.iter().copied().chain(more_texts).collect();
        let checksum_payer = table.column(PAYER);
        let payer = mapped(table, mapping.payer_column, || checksum_payer.or_else(|| table.column(MORE_PAYERS)));
        if mapping.text_column.is_some() || texts.is_empty() {
            let is_other = |at: &usize| ![Some(date), Some(amount), debit, payer].contains(&Some(*at));
            texts =
                mapped(table, mapping.text_column, || find_text(&rows, all().filter(is_other))).into_iter().collect();
        }
        if texts.is_empty() && mapping.text_column != Some(0) && !rows.is_empty() {
            return Err(BadFile::Column("text").into());
        }

        let is_status =
            |at: &usize| STATUS.contains(&&*table.headings[*at].name) || table.headings[*at].mentions(&["status"]);
        let statuses: Vec<usize> = all().filter(is_status).collect();
        let is_used = |at: usize| {
            [Some(date), Some(amount), debit, payer].contains(&Some(at))
                || texts.contains(&at)
                || statuses.contains(&at)
        };
        let currency = match mapping.currency_column {
            None if table.headings[amount].currency.is_some() => table.column(CURRENCY),
            None => find_currency(table, &rows, is_used)?,
            number => mapped(table, number, || None),
        };
        let are_signed = is_credit_only || debit.is_some() || rows.iter().any(|row| is_negative(row.cell(amount)));
        let sign = mapped(table, mapping.sign_column, || {
            let has_codes = |at: usize| rows.iter().any(|row| table::currency(row.cell(at)).is_some());
            find_sign_column(table, &rows, are_signed, |at| is_used(at) || Some(at) == currency || has_codes(at))
        });
        let iban = mapped(table, mapping.iban_column, || find_iban(table, &rows, payer.is_some()));
        let kind = table.column(&["type", "transactiontype"]).filter(|_| mapping.sign_column.is_none());
        Ok(Self {
            date,
            amount,
            debit,
            sign,
            are_credits_assumed: !are_signed && sign.is_none() && mapping.sign_column.is_none(),
            kind,
            currency,
            payer,
            iban,
            texts,
            statuses,
            checksum_payer,
            checksum_texts,
        })
    }

    /// Whether cells after the last heading continue the text. That is certain only if the texts come last, so that a
    /// delimiter in one of them cannot have shifted another cell.
    pub(super) fn is_text_open_ended(&self, table: &Table) -> bool {
        let values = [Some(self.date), Some(self.amount), self.debit, self.sign, self.kind, self.currency];
        let last_value = values.into_iter().flatten().chain(self.statuses.iter().copied()).max();
        self.texts.iter().any(|at| at + 1 == table.headings.len())
            && self.texts.iter().chain(&self.payer).all(|&at| Some(at) > last_value)
    }
}

/// The only column of amounts, if it cannot be a column of debits.
fn find_amount(table: &Table, rows: &[&Record], date: usize) -> Option<usize> {
    let cells = |at: usize| rows.iter().map(move |row| row.cell(at));
    let has_amounts = |&at: &usize| {
        let heading = &table.headings[at];
        at != date
            && !heading.mentions(BALANCE_PARTS)
            && cells(at).any(is_formatted_amount)
            && cells(at).all(|cell| cell.is_empty() || (is_amount(cell) && !is_date(cell)))
    };
    let [at] = (0..table.headings.len()).filter(has_amounts).collect::<Vec<_>>()[..] else { return None };
    let is_empty = |at: usize| at < table.headings.len() && cells(at).all(str::is_empty);
    let may_be_one_of_two = !table.headings[at].name.is_empty() || is_empty(at + 1) || is_empty(at.wrapping_sub(1));
    (cells(at).any(is_negative) || !may_be_one_of_two).then_some(at)
}

/// The column with the most references or, without any, the most letters.
fn find_text(rows: &[&Record], columns: impl Iterator<Item = usize>) -> Option<usize> {
    let score = |at: usize| {
        let cells = || rows.iter().map(move |row| row.cell(at));
        let letters = cells().flat_map(str::chars).filter(|it| it.is_alphabetic()).count();
        (cells().filter(|cell| !orders_in(cell).is_empty()).count(), letters)
    };
    columns.map(|at| (score(at), at)).max().filter(|((_, letters), _)| *letters > 0).map(|(_, at)| at)
}

/// The currency column. One with an unknown name is accepted only if no other column of currencies contradicts it.
fn find_currency(
    table: &Table,
    rows: &[&Record],
    is_used: impl Fn(usize) -> bool,
) -> Result<Option<usize>, StatementError> {
    if let Some(at) = table.column(CURRENCY) {
        return Ok(Some(at));
    }
    let filled = |at: usize| rows.iter().filter(move |row| !row.cell(at).is_empty());
    let has_currencies = |&at: &usize| {
        let is_code = |row: &&Record| table::currency(&row.cell(at).to_uppercase()).is_some();
        !is_used(at)
            && filled(at).next().is_some()
            && (filled(at).all(is_code)
                || (table.headings[at].mentions(CURRENCY_PARTS) && !filled(at).any(|row| is_amount(row.cell(at)))))
    };
    let found: Vec<usize> = (0..table.headings.len()).filter(has_currencies).collect();
    let Some(&first) = found.iter().find(|&&at| !table.headings[at].mentions(OTHER_AMOUNT_PARTS)).or(found.first())
    else {
        return Ok(None);
    };
    let is_of_other_amount = |at: usize| table.headings[at].mentions(OTHER_AMOUNT_PARTS);
    let is_unclear = |row: &&&Record| {
        let differs = |&at: &usize| !row.cell(at).is_empty() && !row.cell(at).eq_ignore_ascii_case(row.cell(first));
        (is_of_other_amount(first) && !row.cell(first).is_empty())
            || found.iter().filter(|&&at| !is_of_other_amount(at)).any(differs)
    };
    match rows.iter().find(is_unclear) {
        Some(row) => Err(table.cell_error(row, first, Expected::Currency)),
        None => Ok(Some(first)),
    }
}

/// The column with the other party's IBAN. Files without a payer use the plain names for the account itself.
fn find_iban(table: &Table, rows: &[&Record], has_payer: bool) -> Option<usize> {
    let plain = table.columns(&["iban", "kontonummeriban", "kontonummer"]).into_iter().filter(|_| has_payer);
    let named = (0..table.headings.len()).filter(|&at| table.headings[at].mentions(COUNTERPARTY_PARTS));
    named.chain(plain).find(|&at| rows.iter().any(|row| payee::iban(row.cell(at)).is_some()))
}
