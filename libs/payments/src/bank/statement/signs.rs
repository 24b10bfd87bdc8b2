//! Decides whether a CSV row without a minus sign is a credit or a debit.

use super::headings::{FALLBACK_TEXT, NEUTRAL_PARTS, SIGN};
use crate::bank::table::{Table, normalise};
use std::collections::BTreeSet;
use vestibule_text::Record;

#[rustfmt::skip]
const DEBIT_WORDS: &[&str] = &[
    "debit", "débit", "debet", "debito", "outgoing", "outbound", "outflow", "withdrawal", "sent", "expense", "belastung",
    "lastschrift", "ausgang", "ausgabe", "abbuchung", "auszahlung", "zahlungsausgang", "afschrijving", "uitgaand",
];
#[rustfmt::skip]
const CREDIT_WORDS: &[&str] = &[
    "credit", "crédit", "kredit", "credito", "incoming", "inbound", "inflow", "deposit", "received", "income", "topup",
    "gutschrift", "gutschr", "eingang", "einnahme", "einzahlung", "zahlungseingang", "überweisungsgutschrift",
    "bijschrijving", "inkomend",
];
/// The starts of words with which banks label a reversal.
#[rustfmt::skip]
const REVERSAL_WORDS: &[&str] = &[
    "storn", "revers", "rückbuchung", "rueckbuchung", "rücküberw", "rueckueberw", "retour", "recall", "terugboeking",
    "returned", "rückgabe", "rueckgabe", "rückruf", "rueckruf", "chargeback",
];
/// Whole words that mean a reversal even in a payer's own text.
const CERTAIN_REVERSAL_WORDS: &[&str] = &["storno", "stornierung", "reversal", "rückbuchung", "chargeback"];
/// The starts of words with which banks label the total of several transfers.
const BATCH_WORDS: &[&str] = &["sammelgut", "sammelüberw", "sammelueberw", "sammelbuch", "sammler", "batch", "bulk"];
/// British banks' codes for kinds of transaction that can be credits.
const TYPE_CODES: &[&str] =
    &["BAC", "BACS", "BGC", "BP", "CHP", "CHAPS", "DEP", "DPC", "FP", "FPI", "INT", "ITL", "OTR", "TFR", "TRF"];
/// Their codes for payments from the account.
pub(super) const DEBIT_TYPE_CODES: &[&str] =
    &["ATM", "C/L", "CHG", "CPT", "D/D", "DD", "DEB", "FPO", "POS", "S/O", "SO"];
/// A column with more distinct values, or longer ones, is not taken for an unknown indicator.
const INDICATOR_VALUES_MAX: usize = 6;
const INDICATOR_LEN_MAX: usize = 30;

/// Whether an abbreviation means debit or credit. `None` if it means neither.
pub(super) fn is_debit_indicator(word: &str) -> Option<bool> {
    match (word, normalise(word).as_str()) {
        ("-", _) | (_, "s" | "soll" | "af" | "d" | "db" | "dr" | "dbit" | "debit" | "debet" | "out") => Some(true),
        ("+", _) | (_, "h" | "haben" | "bij" | "c" | "k" | "cr" | "crdt" | "credit" | "in") => Some(false),
        _ => None,
    }
}

/// Whether a cell such as `D`, `Outgoing` or `SEPA-Gutschrift` means debit or credit. `None` if that is unclear.
pub(super) fn is_debit(cell: &str) -> Option<bool> {
    is_debit_indicator(cell).or_else(|| {
        let words = words(cell);
        let has = |list: &[&str]| words.iter().any(|word| list.contains(&word.as_str()));
        let debit = has(DEBIT_WORDS) || has(&["out"]);
        let credit = has(CREDIT_WORDS);
        (debit != credit && !has(&["card", "karte"]) && !mentions_reversal(cell)).then_some(debit)
    })
}

pub(super) fn mentions_reversal(cell: &str) -> bool {
    words(cell).iter().any(|word| REVERSAL_WORDS.iter().any(|start| word.starts_with(start)))
}

pub(super) fn is_certain_reversal(cell: &str) -> bool {
    words(cell).iter().any(|word| CERTAIN_REVERSAL_WORDS.contains(&word.as_str()))
}

pub(super) fn mentions_batch(text: &str) -> bool {
    words(text).iter().any(|word| BATCH_WORDS.iter().any(|start| word.starts_with(start)))
}

fn words(cell: &str) -> Vec<String> {
    cell.split(|it: char| !it.is_alphabetic()).filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

/// Finds the column that gives, or may give, the direction of `rows`. It can have any name, so every column is examined
/// unless `is_used` for something else. A row whose cell in this column is not understood is an error.
///
/// If the amounts `are_signed`, only a column whose values are all understood counts.
pub(super) fn find_sign_column(
    table: &Table,
    rows: &[&Record],
    are_signed: bool,
    is_used: impl Fn(usize) -> bool,
) -> Option<usize> {
    let rank = |at: usize| {
        let heading = &table.headings[at];
        let values: BTreeSet<&str> = rows.iter().map(|row| row.cell(at)).collect();
        // A dash alone is a placeholder for an empty cell.
        if values.iter().all(|value| value.is_empty()) || values.iter().all(|value| *value == "-") {
            return None;
        }
        let is_type = FALLBACK_TEXT.contains(&heading.name.as_str());
        let is_short = values.iter().all(|value| value.chars().count() <= INDICATOR_LEN_MAX);
        let is_free = !is_used(at) && is_short;
        let has_debits = || values.iter().any(|value| is_debit(value) == Some(true));
        let is_understood = || values.iter().all(|value| is_debit(value).is_some());
        let is_words = !values.iter().any(|value| value.contains(|it: char| it.is_ascii_digit()));
        let names_types = heading.mentions(&["typ"]);
        let is_unknown_indicator = || {
            let is_flag = values.len() == 2 && values.iter().all(|value| value.len() <= 2);
            let is_few = values.len() <= INDICATOR_VALUES_MAX && !heading.mentions(NEUTRAL_PARTS);
            let has_type_codes =
                names_types && values.iter().all(|it| it.len() <= 5) && values.iter().any(|it| TYPE_CODES.contains(it));
            (is_flag || is_words) && (is_few || names_types) && !has_type_codes
        };
        match () {
            () if is_free && values.iter().all(|value| is_debit_indicator(value).is_some()) => {
                Some(if has_debits() { 0 } else { 3 })
            }
            () if is_short && is_words && is_understood() && has_debits() => Some(1),
            () if are_signed => None,
            () if (is_free || (is_type && is_short)) && has_debits() => Some(if is_understood() { 1 } else { 2 }),
            () if is_free && is_understood() => Some(4),
            () if is_free && is_unknown_indicator() => Some(5),
            () => None,
        }
    };
    let ranked = || (0..table.headings.len()).filter_map(|at| Some((rank(at)?, at))).min().map(|(_, at)| at);
    table.column(SIGN).or_else(ranked)
}
