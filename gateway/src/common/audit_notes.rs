//! Notes that say exactly what an audited action changed: an amount, or a value before and after.
//!
//! A service adds notes while it handles a request. An audit entry can only gain subjects when it is completed, so each
//! note is stored as one: `@field|before|after|label`. Ids never start with `@`. A long note continues in the next
//! subjects, which start with `@+`.

use super::effects::{self, Effects};
use std::fmt::Display;
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{Currency, ExclusionNumber, GetRefundReaching, Money, OrderView, Timestamp};

const PREFIX: char = '@';
const CONTINUATION: &str = "@+";
const EXCLUSION_PREFIX: &str = "exclusion_";
/// The engine's limit on a subject, in bytes.
const SUBJECT_LEN_MAX: usize = 60;
/// The limit on a value or a label, in bytes.
const VALUE_LEN_MAX: usize = 200;
/// How many bytes before the first difference a shortened value begins.
const CONTEXT_LEN: usize = 40;
/// The maximum number of subjects for the notes of one entry, apart from amounts. Every subject counts towards the size
/// of the log, and the entry needs room for its orders.
const NOTE_SUBJECTS_MAX: usize = 200;
/// The field of the note that names the exact action.
pub(crate) const ACTION: &str = "action";

/// A stored note. A value is empty if it was not set.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Note<'a> {
    pub(crate) field: &'a str,
    pub(crate) before: &'a str,
    pub(crate) after: &'a str,
    /// The item that the field belongs to, such as a price band.
    pub(crate) label: &'a str,
}

impl<'a> Note<'a> {
    /// Parses one of the [`texts`] of an entry.
    pub(crate) fn parse(text: &'a str) -> Self {
        let mut parts = text.splitn(4, '|');
        let mut next = || parts.next().unwrap_or_default();
        Self { field: next(), before: next(), after: next(), label: next() }
    }

    /// The note without its prefix. Long values lose their common beginning first, so that their difference remains.
    fn encode(&self) -> String {
        let mut start = 0;
        if self.before.len().max(self.after.len()) > VALUE_LEN_MAX {
            let common = self.before.bytes().zip(self.after.bytes()).take_while(|(old, new)| old == new).count();
            start = self.before.floor_char_boundary(common.saturating_sub(CONTEXT_LEN));
        }
        let [before, after] = [self.before, self.after].map(|value| excerpt(value, start).replace('|', "/"));
        let text = format!("{}|{before}|{after}|{}", self.field, excerpt(self.label, 0));
        text.trim_end_matches('|').to_owned()
    }
}

/// The text from `start`, with an ellipsis for each part that is left out.
fn excerpt(text: &str, start: usize) -> String {
    let rest = text.get(start..).unwrap_or(text);
    let kept = cut(rest, VALUE_LEN_MAX);
    let ellipsis = |is_cut: bool| if is_cut { "…" } else { "" };
    format!("{}{kept}{}", ellipsis(rest.len() < text.len()), ellipsis(kept.len() < rest.len()))
}

/// Splits an encoded note into subjects.
fn split(note: &str) -> Vec<String> {
    let first = cut(note, SUBJECT_LEN_MAX - PREFIX.len_utf8());
    let mut subjects = vec![format!("{PREFIX}{first}")];
    let mut rest = &note[first.len()..];
    while !rest.is_empty() {
        let part = cut(rest, SUBJECT_LEN_MAX - CONTINUATION.len());
        subjects.push(format!("{CONTINUATION}{part}"));
        rest = &rest[part.len()..];
    }
    subjects
}

fn cut(text: &str, len_max: usize) -> &str {
    &text[..text.floor_char_boundary(len_max)]
}

/// Whether a subject is an id, and no part of a note.
pub(crate) fn is_id(subject: &str) -> bool {
    !subject.starts_with(PREFIX)
}

/// The notes among an entry's subjects, as `field|before|after|label`.
pub(crate) fn texts(subjects: &[String]) -> Vec<String> {
    let mut notes: Vec<String> = Vec::new();
    for subject in subjects {
        if let Some(part) = subject.strip_prefix(CONTINUATION)
            && let Some(note) = notes.last_mut()
        {
            note.push_str(part);
        } else if let Some(note) = subject.strip_prefix(PREFIX) {
            notes.push(note.to_owned());
        }
    }
    notes
}

/// The notes of a request, and the ids of what it created, as subjects.
pub(crate) fn subjects(effects: &Effects) -> Vec<String> {
    let mut notes = effects.notes.clone();
    if effects.omitted_notes > 0 {
        notes.push(Note { field: "more", before: "", after: &effects.omitted_notes.to_string(), label: "" }.encode());
    }
    notes.extend(effects.amounts.iter().map(|(&(field, currency), &amount)| {
        Note { field, before: "", after: &money_text(Money { amount, currency }), label: "" }.encode()
    }));
    notes.iter().flat_map(|note| split(note)).chain(effects.created.iter().cloned()).collect()
}

pub(super) fn add(note: &Note<'_>) {
    effects::update(|effects| {
        let note = note.encode();
        if effects.notes.contains(&note) {
            return;
        }
        let subjects = || effects.notes.iter().chain([&note]).map(|it| split(it).len()).sum::<usize>();
        if effects.omitted_notes > 0 || subjects() > NOTE_SUBJECTS_MAX {
            effects.omitted_notes += 1;
        } else {
            effects.notes.push(note);
        }
    });
}

/// Names the exact action, where one route's action covers several.
pub(crate) fn action(name: &str) {
    add(&Note { field: ACTION, before: "", after: name, label: "" });
}

/// Names what the request created, where the command's outcome does not.
pub(crate) fn created(id: impl Display) {
    effects::update(|effects| effects.created.extend([id.to_string()]));
}

/// Names an exclusion of the request's tour.
pub(crate) fn exclusion(number: ExclusionNumber) {
    created(format!("{EXCLUSION_PREFIX}{}", number.0));
}

/// Parses a subject that names an exclusion.
pub(crate) fn parse_exclusion(id: &str) -> Option<ExclusionNumber> {
    id.strip_prefix(EXCLUSION_PREFIX)?.parse().ok().map(ExclusionNumber)
}

/// Notes how many of something the action concerns.
pub(crate) fn count(field: &str, len: usize) {
    add(&Note { field, before: "", after: &len.to_string(), label: "" });
}

/// Notes a value before and after, unless they are equal.
pub(crate) fn change<T: Display + PartialEq>(field: &str, before: T, after: T) {
    if before != after {
        add(&Note { field, before: &before.to_string(), after: &after.to_string(), label: "" });
    }
}

/// Notes a value that one performance has copied over that of others. Equal changes share one note.
pub(crate) fn copied(setting: &str, before: &str, after: &str) {
    add(&Note { field: "copied-value", before, after, label: setting });
}

/// Notes a changed time, in milliseconds since 1970.
pub(crate) fn time(field: &str, before: Option<Timestamp>, after: Option<Timestamp>) {
    let [before, after] = [before, after].map(|at| at.map(|at| at.0.to_string()).unwrap_or_default());
    change(field, before, after);
}

/// Notes the changed price of a price band.
pub(crate) fn price(band: &str, before: Money, after: Money) {
    if before != after {
        add(&Note { field: "price", before: &money_text(before), after: &money_text(after), label: band });
    }
}

/// Notes the reason that staff gave. A long one takes several notes.
pub(crate) fn reason(mut text: &str) {
    while !text.is_empty() {
        let label = cut(text, SUBJECT_LEN_MAX - "@reason|||".len());
        add(&Note { field: "reason", before: "", after: "", label });
        text = &text[label.len()..];
    }
}

/// Adds to the request's total for `field`.
pub(crate) fn amount(field: &'static str, money: Money) {
    effects::update(|effects| {
        let total = effects.amounts.entry((field, money.currency)).or_default();
        *total = total.saturating_add(money.amount);
    });
}

/// Adds the amount of the refund whose outcome is `after`, or nothing if it cannot be determined.
///
/// The difference from `before` may include concurrent refunds, so the order's group is asked.
pub(crate) async fn refund(cluster: &ClusterCalls, before: &OrderView, after: &OrderView) {
    let returned = |order: &OrderView| order.refunded.amount.saturating_add(order.refund_due.amount);
    let more = returned(after).saturating_sub(returned(before));
    if more <= 0 {
        return;
    }
    let own = cluster.read(GetRefundReaching { order: after.order, total: returned(after) }).await.ok().flatten();
    if let Some(own) = own.filter(|own| own.amount > 0) {
        amount("refund", own);
    }
}

/// Minor units and currency, such as `4800 GBP`.
pub(super) fn money_text(money: Money) -> String {
    format!("{} {}", money.amount, money.currency)
}

/// Parses a value that is an amount.
pub(crate) fn parse_money(text: &str) -> Option<Money> {
    let (amount, currency) = text.split_once(' ')?;
    Some(Money { amount: amount.parse().ok()?, currency: Currency::new(currency)? })
}
