//! The rows of statement lines, in an import's result and in the list of unmatched credits.

use crate::common::time_zones;
use crate::pages::organiser::order_transactions::order_id_and_number;
use crate::pages::shared::view_models::{moment, money};
use crate::services::{Credit, CreditList, ReviewReason, parse_order_id};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use vestibule_engine::{Money, OrderId};
use vestibule_payments::bank::statement::Entry;
use vestibule_web::views::{CreditListView, CreditRow, StatementRow};

/// Limits on the texts that a form carries, chosen so that all lines of a page fit into it.
const PAYER_LEN_MAX: usize = 50;
const TEXT_LEN_MAX: usize = 100;

/// A statement line, serialised into a form field. It needs no signature, because staff may book any amount on their
/// orders anyway.
#[derive(Serialize, Deserialize)]
pub(super) struct Line {
    /// The id under which `amount` is booked.
    pub(super) id: String,
    pub(super) day: String,
    pub(super) amount: Money,
    /// The whole amount of a line of which `amount` is the rest.
    #[serde(skip_serializing_if = "Option::is_none")]
    whole: Option<Money>,
    /// Whether the file named no currency.
    pub(super) assumed: bool,
    pub(super) payer: String,
    pub(super) iban: Option<String>,
    text: String,
    pub(super) review: Option<ReviewReason>,
}

/// The first word of a text that has the form of an order number. It has no check digits, so it is only a suggestion.
pub(super) fn order_number_in(text: &str) -> Option<&str> {
    let mut words = text.split(|letter: char| !letter.is_alphanumeric() && letter != '-');
    words.find(|word| parse_order_id(word).is_some_and(|order| order_id_and_number(order).number == *word))
}

fn cut(text: &str, len_max: usize) -> String {
    text.chars().take(len_max).collect()
}

impl Line {
    /// The unbooked part of a stored credit.
    fn of_credit(credit: &Credit) -> Self {
        let amount = credit.unbooked();
        let details = credit.stored.details.clone().unwrap_or_default();
        Self {
            id: credit.unbooked_id(),
            day: credit.day().to_string(),
            amount,
            whole: Some(credit.stored.amount).filter(|&whole| whole != amount),
            assumed: credit.stored.is_currency_assumed,
            payer: cut(&details.payer, PAYER_LEN_MAX),
            iban: details.iban,
            text: cut(&details.text, TEXT_LEN_MAX),
            review: ReviewReason::named(&credit.stored.reason),
        }
    }

    pub(super) fn new(id: &str, entry: &Entry, amount: Money, review: Option<ReviewReason>) -> Self {
        Self {
            id: id.to_owned(),
            day: entry.day.to_string(),
            amount,
            whole: Some(entry.amount).filter(|&whole| whole != amount),
            assumed: entry.is_currency_assumed,
            payer: cut(&entry.payer, PAYER_LEN_MAX),
            iban: entry.iban.clone(),
            text: cut(&entry.text, TEXT_LEN_MAX),
            review,
        }
    }

    pub(super) fn row(&self, result: &'static str, order: Option<OrderId>) -> StatementRow {
        let noon = |day: Date| time_zones::instant(day.at(12, 0, 0, 0), &time_zones::named(None));
        let is_open = ["unknown", "doubtful", "check"].contains(&result);
        StatementRow {
            day: moment(self.day.parse().ok().and_then(noon).unwrap_or_default(), None),
            amount: money(self.amount),
            whole: if is_open { self.whole.map(money) } else { None },
            payer: self.payer.clone(),
            text: self.text.clone(),
            result,
            order: order.map(order_id_and_number),
            carried: serde_json::to_string(self).ok().filter(|_| is_open).unwrap_or_default(),
            ..StatementRow::default()
        }
    }
}

pub(super) fn credit_list_view(list: CreditList, is_open: bool) -> CreditListView {
    let rows = list.credits.iter().map(credit_row).collect();
    CreditListView { rows, is_open, total: list.total, next_cursor: list.next_cursor }
}

fn credit_row(credit: &Credit) -> CreditRow {
    let stored = &credit.stored;
    let carried = Line::of_credit(credit);
    let details = stored.details.clone().unwrap_or_default();
    let mut line = carried.row(if stored.is_open { "unknown" } else { credit.status() }, None);
    line.orders = stored.orders.iter().copied().map(order_id_and_number).collect();
    if stored.is_open {
        // The preview, in which the currency is set, is gone by now.
        line.reason =
            carried.review.map(|it| if it == ReviewReason::Currency { "currency-listed" } else { it.as_str() });
        line.suggestion = order_number_in(&details.text).unwrap_or_default().to_owned();
    } else {
        let recalled = stored.recalled.iter().fold(0_i64, |sum, it| sum.saturating_add(it.amount));
        let amount = [stored.returned, stored.dismissed, recalled].into_iter().fold(0, i64::saturating_add);
        line.amount = money(Money { amount, ..stored.amount });
    }
    line.payer = details.payer;
    line.text = details.text;
    let selection = format!("{} {} {}", credit.line_id(), carried.amount.amount, carried.amount.currency);
    CreditRow { line, iban: details.iban, is_erased: stored.is_erased, selection }
}
