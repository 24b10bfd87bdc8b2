//! Reads the rows of a CSV statement.

use super::columns::{Columns, read_table};
use super::dates::{month_first_reading, parse_date_as, parse_day_near};
use super::entries::{Entries, Line};
use super::headings::{BALANCE_PARTS, BALANCES, CURRENCY};
use super::numbers::{Notation, currency_in, is_amount};
use super::signs::{is_certain_reversal, is_debit, mentions_reversal};
use super::statuses::{StatusColumn, reason_to_skip};
use super::{DateFormat, Expected, Mapping, StatementError};
use crate::bank::line_report::{LineKind, LineReport, SkippedLine};
use crate::bank::reference::{self, orders_in};
use crate::bank::table::{self, Table, normalise};
use jiff::civil::Date;
use vestibule_engine::{Currency, Money};
use vestibule_text::Record;

/// A table with everything that was decided for the whole file.
struct Reader<'a> {
    table: &'a Table,
    mapping: &'a Mapping,
    columns: Columns,
    notation: Notation,
    /// The line of the last row that has a date.
    last_dated_line: Option<usize>,
    /// Whether the month may come first in every date, and the mapping does not say.
    is_date_ambiguous: bool,
    /// The currency named above the header, or that of the balances.
    file_currency: Option<Currency>,
    default_currency: Currency,
}

pub(super) fn read(text: &str, mapping: &Mapping, default_currency: Currency) -> Result<Entries, StatementError> {
    let table = read_table(text)?;
    let columns = Columns::detect(&table, mapping)?;
    let dated: Vec<_> = table.records.iter().filter(|record| day(record, columns.date, mapping).is_some()).collect();
    // A file that ends within a row may have lost digits of the amount, or the text.
    if let Some(last) = dated.last()
        && !text.ends_with('\n')
        && table.records.last().is_some_and(|record| record.line == last.line)
        && let Some(&missing) = columns.texts.iter().find(|&&at| at >= last.cells().count())
    {
        return Err(table.cell_error(last, missing, Expected::Cell));
    }
    let reader = Reader {
        table: &table,
        mapping,
        notation: notation(&table, &columns, &dated, mapping),
        last_dated_line: dated.last().map(|record| record.line),
        is_date_ambiguous: mapping.date_format.is_none()
            && dated.iter().all(|record| month_first_reading(record.cell(columns.date)).is_some()),
        file_currency: table.preamble.iter().find_map(labelled_currency).or_else(|| balance_currency(&table, &dated)),
        default_currency: mapping.currency.unwrap_or(default_currency),
        columns,
    };

    if reader.columns.are_credits_assumed {
        reader.check_all_credits(&dated)?;
    }

    let is_row = |record: &Record| {
        day(record, reader.columns.date, mapping).is_some() && reader.amount_cells(record).into_iter().any(is_amount)
    };
    let mut entries = Entries::of_table(LineReport::around_rows(&table, is_row));
    for record in &table.records {
        let text = reader.text(record);
        match reader.reason_to_skip(record, &text) {
            Some(kind) => entries.skip(SkippedLine::of_record(record, kind))?,
            None => entries.add(reader.line(record, text)?)?,
        }
    }
    Ok(entries)
}

/// The date in a column. A date without a year takes it from another date in the row.
fn day(record: &Record, column: usize, mapping: &Mapping) -> Option<Date> {
    let cell = record.cell(column);
    let format = mapping.date_format.unwrap_or(DateFormat::DayFirst);
    parse_date_as(cell, format).or_else(|| {
        // Eight plain digits may be an account number.
        let mut others = record.cells().filter(|cell| cell.contains(['.', '-', '/']));
        parse_day_near(cell, format, others.find_map(|cell| parse_date_as(cell, format))?)
    })
}

/// The notation of the amounts. If they do not reveal it, the balances may.
fn notation(table: &Table, columns: &Columns, rows: &[&Record], mapping: &Mapping) -> Notation {
    if let Some(separator) = mapping.decimal_separator {
        return Notation::with_separator(separator);
    }
    let amounts = rows.iter().flat_map(|row| [row.cell(columns.amount), row.cell(columns.debit)]);
    let balance = balance_column(table);
    let above = table.preamble.iter().flat_map(Record::cells).filter(|cell| currency_in(cell).is_some());
    let balances = rows.iter().map(|row| row.cell(balance)).chain(above);
    Notation::infer(amounts.chain(balances.filter(|cell| cell.contains(['.', ',']))))
}

fn balance_column(table: &Table) -> Option<usize> {
    table.headings.iter().position(|heading| heading.mentions(BALANCE_PARTS))
}

/// The currency of the balance column, or of a balance above the header.
fn balance_currency(table: &Table, rows: &[&Record]) -> Option<Currency> {
    let is_balance = |record: &&Record| BALANCE_PARTS.iter().any(|part| normalise(record.cell(0)).contains(part));
    let above = table.preamble.iter().filter(is_balance).flat_map(|record| record.cells().skip(1));
    let column = balance_column(table);
    let mut cells = rows.iter().map(|row| row.cell(column)).chain(above);
    column.and_then(|at| table.headings[at].currency).or_else(|| cells.find_map(currency_in))
}

/// The currency in a row such as `Currency:;CHF`.
fn labelled_currency(record: &Record) -> Option<Currency> {
    let code = record.cell(1).trim_matches(['=', '"']);
    table::currency(code).filter(|_| CURRENCY.contains(&normalise(record.cell(0)).as_str()))
}

impl Reader<'_> {
    /// Refuses a file without signs if a row is labelled as a reversal, or the balance falls by a row's amount.
    fn check_all_credits(&self, rows: &[&Record]) -> Result<(), StatementError> {
        let amount = self.columns.amount;
        let balance = balance_column(self.table);
        let number = |cell: &str| self.notation.parse(cell, self.default_currency).map(|it| i128::from(it.amount));
        // Rows may be listed oldest or newest first.
        let has_debit = |pair: &[&Record]| {
            let [first, second] = pair else { return None };
            let step = number(second.cell(balance?))? - number(first.cell(balance?))?;
            let first = number(first.cell(amount))?;
            let second = number(second.cell(amount))?;
            Some((step == -second || step == first) && step != second && step != -first)
        };
        let falling = rows.windows(2).find(|pair| has_debit(pair) == Some(true)).and_then(<[_]>::last);
        match falling.or_else(|| rows.iter().find(|row| row.cells().any(is_certain_reversal))) {
            Some(row) => Err(self.table.cell_error(row, amount, Expected::Sign)),
            None => Ok(()),
        }
    }

    fn amount_cells<'a>(&self, record: &'a Record) -> [&'a str; 2] {
        [record.cell(self.columns.amount), record.cell(self.columns.debit)]
    }

    /// Why a row with this text is not a booked payment. `None` if it must be one.
    fn reason_to_skip(&self, record: &Record, text: &str) -> Option<LineKind> {
        let has_order = !orders_in(text).is_empty();
        if !has_order && record.cells().any(|cell| BALANCES.contains(&normalise(cell).as_str())) {
            return Some(LineKind::Summary);
        }
        let date = record.cell(self.columns.date);
        if let Some(kind) = self.unbooked_status(record) {
            return Some(kind);
        }
        // A row with an unknown date format must not be mistaken for a footer.
        let is_footer = !has_order
            && day(record, self.columns.date, self.mapping).is_none()
            && match self.last_dated_line {
                Some(last) => record.line > last && !date.starts_with(|it: char| it.is_ascii_digit()),
                None => !date.contains(|it: char| it.is_ascii_digit()),
            };
        let is_total = !has_order && table::is_labelled_total(record);
        if is_total && (is_footer || !date.contains(|it: char| it.is_ascii_digit())) {
            Some(LineKind::Summary)
        } else if !is_footer && !date.is_empty() {
            None
        } else if self.amount_cells(record).iter().any(|cell| cell.contains(|it: char| it.is_ascii_digit())) {
            Some(LineKind::NoDate)
        } else {
            Some(LineKind::TextOnly)
        }
    }

    fn unbooked_status(&self, record: &Record) -> Option<LineKind> {
        let column = |at: usize| {
            if self.columns.texts.contains(&at) || self.columns.payer == Some(at) {
                StatusColumn::Text
            } else if self.table.headings[at].name == "info" {
                StatusColumn::Remark
            } else {
                StatusColumn::Status
            }
        };
        let statuses = self.columns.statuses.iter().map(|&at| (at, column(at)));
        let all = statuses.chain([(self.columns.date, StatusColumn::Date)]);
        all.filter_map(|(at, column)| reason_to_skip(record.cell(at), column)).min()
    }

    /// The cells after the last heading, if they continue the row's text.
    fn further_text(&self, record: &Record) -> Option<String> {
        let cells: Vec<_> = record.cells().skip(self.table.headings.len()).filter(|cell| !cell.is_empty()).collect();
        if cells.is_empty() || !self.columns.is_text_open_ended(self.table) {
            return None;
        }
        // A comma in an amount that is not quoted also gives a further cell.
        let mut amounts = self.columns.debit.into_iter().chain([self.columns.amount]);
        let may_be_split = self.table.delimiter == b','
            && amounts.any(|at| record.cell(at + 1).starts_with(|it: char| it.is_ascii_digit()));
        (!may_be_split).then(|| cells.join(" "))
    }

    /// The texts of these columns, and any further text.
    fn join(&self, record: &Record, columns: &[usize]) -> String {
        let further = self.further_text(record);
        columns.iter().map(|&at| record.cell(at)).chain(further.as_deref()).collect::<Vec<_>>().join(" ")
    }

    /// The text columns, followed by the references that are only in other cells.
    fn text(&self, record: &Record) -> String {
        let text = self.join(record, &self.columns.texts);
        let known = orders_in(&text);
        let all = orders_in(&record.cells().collect::<String>());
        let more = all.into_iter().filter(|order| known.binary_search(order).is_err()).map(reference::of);
        std::iter::once(text).chain(more).collect::<Vec<_>>().join(" ")
    }

    fn line(&self, record: &Record, text: String) -> Result<Line, StatementError> {
        let columns = &self.columns;
        if self.further_text(record).is_none() {
            self.table.require_unshifted(record)?;
        }
        if record.cells().nth(columns.amount).is_none() {
            return Err(self.table.cell_error(record, columns.amount, Expected::Cell));
        }
        let day = day(record, columns.date, self.mapping);
        let day = day.ok_or_else(|| self.table.cell_error(record, columns.date, Expected::Date))?;
        let currency = self.currency(record)?;
        let amount = self.amount(record, currency.unwrap_or(self.default_currency))?;
        let identity = match &columns.checksum_texts[..] {
            [] => (String::new(), record.cells().collect()),
            texts => (record.cell(columns.checksum_payer).to_owned(), self.join(record, texts)),
        };
        Ok(Line {
            swapped_day: month_first_reading(record.cell(columns.date))
                .filter(|&it| self.is_date_ambiguous && it != day),
            is_currency_assumed: currency.is_none(),
            iban: record.cell(columns.iban).to_owned(),
            is_reversal: amount.amount < 0 && record.cells().any(mentions_reversal),
            identity: Some(identity),
            ..Line::new(record.line, day, amount, record.cell(columns.payer).to_owned(), text)
        })
    }

    /// The currency that the file gives for a row.
    fn currency(&self, record: &Record) -> Result<Option<Currency>, StatementError> {
        let Columns { amount, debit, currency, .. } = self.columns;
        let named = self.table.headings[amount].currency;
        match currency.filter(|&at| named.is_none() && !record.cell(at).is_empty()) {
            Some(at) => table::currency(&record.cell(at).to_uppercase())
                .map(Some)
                .ok_or_else(|| self.table.cell_error(record, at, Expected::Currency)),
            None => {
                let beside = || currency_in(record.cell(amount)).or_else(|| currency_in(record.cell(debit)));
                let found = named.or_else(beside).or(self.file_currency);
                // Several currencies share these symbols.
                let label = self.table.headings[amount].label.to_lowercase();
                if found.or(self.mapping.currency).is_none() && ["$", "(kr", "¥"].iter().any(|it| label.contains(it)) {
                    return Err(self.table.cell_error(record, amount, Expected::Currency));
                }
                Ok(found)
            }
        }
    }

    /// The amount, which is negative for a debit.
    fn amount(&self, record: &Record, currency: Currency) -> Result<Money, StatementError> {
        let columns = &self.columns;
        let bad = |at: usize, expected| self.table.cell_error(record, at, expected);
        let parse = |at: usize| self.notation.parse(record.cell(at), currency).ok_or_else(|| bad(at, Expected::Amount));
        let amount = parse(columns.amount)?.amount;
        let debit = columns.debit.filter(|&at| amount >= 0 && record.cell(at) != "-");
        let amount = match (amount, debit.map(parse).transpose()?.map_or(0, |it| it.amount), columns.sign) {
            (0, debit, _) => -debit.abs(),
            (..0, ..) => amount,
            (_, 0, None) if normalise(record.cell(columns.kind)) == "debit" => -amount,
            (_, 0, None)
                if columns.are_credits_assumed
                    && super::signs::DEBIT_TYPE_CODES.contains(&record.cell(columns.kind)) =>
            {
                -amount
            }
            (_, 0, None) => amount,
            (_, 0, Some(at)) => match self.is_debit(record.cell(at)).ok_or_else(|| bad(at, Expected::Sign))? {
                true => -amount,
                false => amount,
            },
            _ => return Err(bad(debit.unwrap_or(columns.amount), Expected::NoDebit)),
        };
        Ok(Money { amount, currency })
    }

    fn is_debit(&self, cell: &str) -> Option<bool> {
        match &self.mapping.credit_values[..] {
            [] => is_debit(cell),
            values => Some(!values.iter().any(|value| value.trim().to_lowercase() == cell.to_lowercase())),
        }
    }
}
