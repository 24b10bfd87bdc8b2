//! Notes that say exactly what an audited action changed: an amount, or a value before and after.
//!
//! A service adds notes while it handles a request. An audit entry can only gain subjects when it is completed, so each
//! note is stored as one: `@field|before|after|label`. Ids never start with `@`.

use super::effects::{self, Effects};
use std::fmt::Display;
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{Currency, GetRefundReaching, Money, OrderView, Timestamp};

const PREFIX: char = '@';
/// The engine's limit on a subject, in bytes. The label is last, so that only it is cut.
const NOTE_LEN_MAX: usize = 60;
const VALUE_LEN_MAX: usize = 23;
/// The maximum number of notes in one entry, apart from amounts.
const NOTES_MAX: usize = 50;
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
    /// Returns `None` if the subject is an id.
    pub(crate) fn parse(subject: &'a str) -> Option<Self> {
        let mut parts = text_of(subject)?.splitn(4, '|');
        let mut next = || parts.next().unwrap_or_default();
        Some(Self { field: next(), before: next(), after: next(), label: next() })
    }

    fn encode(&self) -> String {
        let [before, after] = [self.before, self.after].map(|value| cut(value, VALUE_LEN_MAX).replace('|', "/"));
        let text = format!("{PREFIX}{}|{before}|{after}|{}", self.field, self.label);
        cut(&text, NOTE_LEN_MAX).trim_end_matches('|').to_owned()
    }
}

fn cut(text: &str, len_max: usize) -> &str {
    (0..=len_max).rev().find_map(|len| text.get(..len)).unwrap_or_default()
}

/// A note without its prefix. Returns `None` if the subject is an id.
pub(crate) fn text_of(subject: &str) -> Option<&str> {
    subject.strip_prefix(PREFIX)
}

/// The notes of a request, and the ids of what it created, as subjects.
pub(crate) fn subjects(effects: &Effects) -> Vec<String> {
    let amounts = effects.amounts.iter().map(|(&(field, currency), &amount)| {
        Note { field, before: "", after: &money_text(Money { amount, currency }), label: "" }.encode()
    });
    effects.notes.iter().cloned().chain(amounts).chain(effects.created.iter().cloned()).collect()
}

fn add(note: &Note<'_>) {
    effects::update(|effects| {
        let note = note.encode();
        if effects.notes.len() < NOTES_MAX && !effects.notes.contains(&note) {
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

/// Notes a value before and after, unless they are equal.
pub(crate) fn change<T: Display + PartialEq>(field: &str, before: T, after: T) {
    if before != after {
        add(&Note { field, before: &before.to_string(), after: &after.to_string(), label: "" });
    }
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
        let label = cut(text, NOTE_LEN_MAX - "@reason|||".len());
        add(&Note { field: "reason", before: "", after: "", label });
        text = &text[label.len()..];
    }
}

/// Notes a changed IBAN, with only its first and last four characters.
pub(crate) fn iban(before: &str, after: &str) {
    let masked = |iban: &str| match iban.get(..4).zip(iban.get(iban.len().saturating_sub(4)..)) {
        Some((start, end)) => format!("{start}…{end}"),
        None => String::new(),
    };
    if before != after {
        add(&Note { field: "iban", before: &masked(before), after: &masked(after), label: "" });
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
fn money_text(money: Money) -> String {
    format!("{} {}", money.amount, money.currency)
}

/// Parses a value that is an amount.
pub(crate) fn parse_money(text: &str) -> Option<Money> {
    let (amount, currency) = text.split_once(' ')?;
    Some(Money { amount: amount.parse().ok()?, currency: Currency::new(currency)? })
}
