//! A statement as CSV. Every bank has its own columns, so they are found by their names, in English, German and Dutch.

use super::dates::parse_date;
use super::entries::Entries;
use super::numbers::{Notation, currency_in, is_debit};
use super::{BadFile, Statement};
use crate::bank::reference::orders_in;
use crate::bank::table::{self, Record, Table, normalise};
use vestibule_engine::{Currency, Money};

// Column names, in order of preference.
#[rustfmt::skip]
const DATE: &[&str] = &[
    "bookingdate", "postingdate", "postdate", "entrydate", "completeddate", "datecompleted", "buchungstag", "buchungsdatum",
    "buchung", "boekdatum", "boekingsdatum", "date", "datum", "transactiondate", "transactiedatum", "valuedate",
    "wertstellung", "valutadatum", "rentedatum",
];
const AMOUNT: &[&str] = &["amount", "transactionamount", "betrag", "umsatz", "bedrag", "transactiebedrag", "value"];
#[rustfmt::skip]
const CREDIT: &[&str] = &[
    "credit", "credits", "creditamount", "paidin", "moneyin", "deposit", "deposits", "haben", "gutschrift", "eingang", "bij",
];
#[rustfmt::skip]
const DEBIT: &[&str] = &[
    "debit", "debits", "debitamount", "paidout", "moneyout", "withdrawal", "withdrawals", "soll", "belastung",
    "lastschrift", "ausgang", "af", "debet",
];
#[rustfmt::skip]
const SIGN: &[&str] = &[
    "sh", "sollhaben", "sollhabenkennzeichen", "afbij", "bijaf", "debitcredit", "creditdebit", "debetcredit", "creditdebet",
    "creditdebitindicator", "dc", "cd", "drcr", "crdr",
];
const CURRENCY: &[&str] = &["currency", "ccy", "währung", "waehrung", "whg", "munt", "muntsoort", "valutacode"];
#[rustfmt::skip]
const TEXT: &[&str] = &[
    "reference", "paymentreference", "remittanceinformation", "purpose", "description", "transactiondescription", "details",
    "narrative", "memo", "message", "text", "verwendungszweck", "vorgangverwendungszweck", "zahlungsreferenz", "referenz",
    "beschreibung", "mitteilung", "buchungsdetails", "betalingskenmerk", "omschrijving", "omschrijving1", "omschrijving2",
    "omschrijving3", "mededeling", "mededelingen",
];
/// Most banks put the transaction type in these columns, but some put the whole remittance text.
const FALLBACK_TEXT: &[&str] = &["buchungstext", "umsatztext"];
#[rustfmt::skip]
const PAYER: &[&str] = &[
    "payer", "payername", "sender", "counterparty", "counterpartyname", "partnername", "zahlungspflichtiger",
    "begünstigterzahlungspflichtiger", "beguenstigterzahlungspflichtiger", "namezahlungsbeteiligter", "auftraggeberempfänger",
    "empfängerzahlungspflichtiger", "auftraggeberbegünstigter", "begünstigterauftraggeber", "auftraggeber", "naamtegenpartij",
    "naamtegenrekening", "tegenrekeninghouder", "naamomschrijving", "name", "naam", "payee", "namedescription",
];
const STATUS: &[&str] = &["status", "state", "info"];
/// Values in the status or date column that mark an entry as not booked.
#[rustfmt::skip]
const NOT_BOOKED: &[&str] = &[
    "pending", "pdng", "notbooked", "reverted", "reversed", "declined", "failed", "cancelled", "vorgemerkt", "offen",
    "ausstehend", "nichtgebucht", "storniert", "inbehandeling", "gereserveerd",
];
#[rustfmt::skip]
const BALANCES: &[&str] = &[
    "openingbalance", "closingbalance", "balancebroughtforward", "balancecarriedforward", "anfangssaldo", "endsaldo",
    "kontostand", "alterkontostand", "neuerkontostand", "beginsaldo", "eindsaldo",
];

/// The statement's column indexes.
struct Columns {
    date: usize,
    /// A signed or unsigned amount column, or a credit-only column.
    amount: usize,
    debit: Option<usize>,
    sign: Option<usize>,
    /// The transaction type. It may be "debit" in some rows and something else in others.
    kind: Option<usize>,
    currency: Option<usize>,
    payer: Option<usize>,
    texts: Vec<usize>,
    statuses: Vec<usize>,
}

pub(super) fn read(text: &str, default_currency: Currency) -> Result<Statement, BadFile> {
    let table = Table::read(text, &[DATE, AMOUNT, CREDIT, DEBIT, SIGN, CURRENCY, TEXT, FALLBACK_TEXT, PAYER])?;
    let columns = Columns::detect(&table)?;
    let dated: Vec<_> = table.records.iter().filter(|record| parse_date(record.cell(columns.date)).is_some()).collect();
    let notation =
        Notation::infer(dated.iter().flat_map(|record| [record.cell(columns.amount), record.cell(columns.debit)]));
    // A file that ends within a row may have lost digits of the amount, or the text.
    if let Some(last) = dated.last()
        && !text.ends_with('\n')
        && table.records.last().is_some_and(|record| record.line == last.line)
        && columns.texts.iter().any(|&at| at >= last.cells().count())
    {
        return Err(BadFile::Line(last.line));
    }
    let named = table.headings[columns.amount].currency;

    let mut entries = Entries::default();
    for record in &table.records {
        let bad = || BadFile::Line(record.line);
        let text = columns.texts.iter().map(|&at| record.cell(at)).collect::<Vec<_>>().join(" ");
        let (date, has_order) = (record.cell(columns.date), !orders_in(&text).is_empty());
        if !has_order && record.cells().any(|cell| BALANCES.contains(&normalise(cell).as_str())) {
            continue;
        }
        // A row with an unknown date format must not be mistaken for a summary row.
        let is_summary = !has_order
            && match dated.last() {
                Some(last) => record.line > last.line && !date.starts_with(|it: char| it.is_ascii_digit()),
                None => !date.contains(|it: char| it.is_ascii_digit()),
            };
        if columns.is_not_booked(record) || (date.is_empty() && !is_summary) {
            entries.count_other()?;
        } else if !is_summary {
            let day = parse_date(date).filter(|_| !table.is_shifted(record)).ok_or_else(bad)?;
            let currency = match record.cell(columns.currency) {
                "" => named.or_else(|| currency_in(record.cell(columns.amount))).unwrap_or(default_currency),
                code => named.or_else(|| table::currency(&code.to_uppercase())).ok_or_else(bad)?,
            };
            let amount = columns.amount(record, notation, currency).ok_or_else(bad)?;
            entries.add_booked(day, amount, record.cell(columns.payer), &text)?;
        }
    }
    Ok(entries.statement)
}

impl Columns {
    fn detect(table: &Table) -> Result<Self, BadFile> {
        let date = table.column(DATE).ok_or(BadFile::Column("date"))?;
        let (amount, debit) = match (table.column(CREDIT), table.column(DEBIT), table.column(AMOUNT)) {
            (Some(credit), debit @ Some(_), _) | (Some(credit), debit, None) => (credit, debit),
            (_, _, amount) => (amount.ok_or(BadFile::Column("amount"))?, None),
        };
        let texts = [table.columns(TEXT), table.columns(FALLBACK_TEXT)].concat();
        if texts.is_empty() {
            return Err(BadFile::Column("text"));
        }
        // The debit/credit column may have any name, or none. Missing it would count debits as payments.
        let dated: Vec<_> = table.records.iter().filter(|record| parse_date(record.cell(date)).is_some()).collect();
        let all = |at: usize, is_so: fn(&str) -> bool| dated.iter().all(|record| is_so(record.cell(at)));
        let is_sign = |cell: &str| cell != "-" && is_debit(cell).is_some();
        let has_signs = |&at: &usize| !texts.contains(&at) && all(at, is_sign);
        let sign = table.column(SIGN).or_else(|| (0..table.headings.len()).find(has_signs));
        // "Valuta" is the currency in Dutch, but the value date in German.
        let valuta = table.column(&["valuta"]).filter(|&at| all(at, |cell| table::currency(cell).is_some()));
        let currency = table.column(CURRENCY).or(valuta);
        Ok(Self {
            date,
            amount,
            debit,
            sign,
            kind: table.column(&["type", "transactiontype"]),
            currency,
            payer: table.column(PAYER),
            texts,
            statuses: table.columns(STATUS),
        })
    }

    fn is_not_booked(&self, record: &Record) -> bool {
        let mut cells = self.statuses.iter().chain([&self.date]).map(|&at| normalise(record.cell(at)));
        cells.any(|cell| NOT_BOOKED.iter().any(|word| cell.contains(word)))
    }

    /// Returns the amount, which is positive only for a credit.
    fn amount(&self, record: &Record, notation: Notation, currency: Currency) -> Option<Money> {
        // A record without this column is truncated.
        record.cells().nth(self.amount)?;
        let amount = notation.parse(record.cell(self.amount), currency)?;
        if amount.amount <= 0 {
            return Some(amount);
        }
        if notation.parse(record.cell(self.debit), currency)?.amount != 0 {
            return None;
        }
        let is_outgoing = self.sign.map_or(Some(false), |at| is_debit(record.cell(at)))?;
        let is_outgoing = is_outgoing || normalise(record.cell(self.kind)) == "debit";
        Some(if is_outgoing { Money { amount: -amount.amount, currency } } else { amount })
    }
}
