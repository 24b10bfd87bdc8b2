//! Decides from the status of a CSV row whether the bank has booked it.

use crate::bank::line_report::LineKind;
use crate::bank::table::normalise;

/// The statuses of a payment that the bank has yet to book, in normalised form.
const PENDING: &[&str] = &["pending", "pdng", "vorgemerkt", "offen", "ausstehend", "inbehandeling", "gereserveerd"];
#[rustfmt::skip]
const NOT_BOOKED: &[&str] = &[
    "notbooked", "reverted", "reversed", "declined", "failed", "cancelled", "canceled", "rejected", "refused", "returned",
    "nichtgebucht", "storniert", "abgelehnt", "zurückgewiesen", "geweigerd",
];
/// The words that banks put around a status, as in `Umsatz vorgemerkt`.
const SUBJECTS: &[&str] = &["umsatz", "buchung", "zahlung", "transaction", "payment", "transfer", "status"];
/// The endings of German adjectives.
const ENDINGS: &[&str] = &["", "e", "er", "es"];

/// What else a column with statuses may contain.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum StatusColumn {
    /// Nothing else.
    Status,
    /// The booking date.
    Date,
    /// Any remark by the bank.
    Remark,
    /// The payer's own text, which the bank's status may precede.
    Text,
}

/// Why a row with this cell must be skipped, if it must.
pub(super) fn reason_to_skip(cell: &str, column: StatusColumn) -> Option<LineKind> {
    let words: Vec<_> = cell.split(|it: char| !it.is_alphanumeric()).map(normalise).collect();
    let words: Vec<_> = words.into_iter().filter(|word| !word.is_empty() && !SUBJECTS.contains(&&**word)).collect();
    let whole = words.concat();
    let by_word = || {
        let pairs = words.windows(2).map(<[String]>::concat);
        words.iter().cloned().chain(pairs).find_map(|word| status(&word))
    };
    let by_part = || PENDING.iter().chain(NOT_BOOKED).any(|it| whole.contains(it)).then_some(LineKind::UnclearStatus);
    status(&whole).or_else(|| match column {
        StatusColumn::Status => by_word().or_else(by_part),
        StatusColumn::Date => by_word(),
        StatusColumn::Remark => by_word().map(|_| LineKind::UnclearStatus),
        StatusColumn::Text => {
            let mut beginnings = (1..=2).filter_map(|count| words.get(..count));
            beginnings.find_map(|it| status(&it.concat())).map(|_| LineKind::UnclearStatus)
        }
    })
}

fn status(word: &str) -> Option<LineKind> {
    let is_word = |status: &&str| word.strip_prefix(*status).is_some_and(|ending| ENDINGS.contains(&ending));
    if PENDING.iter().any(is_word) {
        Some(LineKind::Pending)
    } else {
        NOT_BOOKED.iter().any(is_word).then_some(LineKind::NotBooked)
    }
}
