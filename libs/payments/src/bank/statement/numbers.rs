//! Parses amounts in CSV files. `1.234` is ambiguous, so the decimal separator is inferred from the whole column.

use super::signs::is_debit_indicator;
use crate::amounts::{digits, from_decimal};
use crate::bank::table;
use vestibule_engine::{Currency, Money};

/// A column's decimal separator, if any cell reveals it.
#[derive(Debug, Clone, Copy)]
pub(in crate::bank) struct Notation {
    separator: Option<char>,
    /// Whether some amount has no separator at all. The bank then omits zero decimals, so `1.200` is not 1.20.
    has_whole_amounts: bool,
}

/// A cell split into sign, number and currency.
struct RawAmount {
    is_negative: bool,
    /// Digits, points and commas.
    number: String,
    currency: Option<Currency>,
}

impl Notation {
    /// Infers the notation from the first unambiguous cell. Later cells in the other notation fail to parse.
    pub(in crate::bank) fn infer<'a>(cells: impl Iterator<Item = &'a str>) -> Self {
        let mut notation = Self { separator: None, has_whole_amounts: false };
        for amount in cells.filter_map(RawAmount::new) {
            match (amount.decimal('.'), amount.decimal(',')) {
                (Some(_), None) => return Self::with_separator('.'),
                (None, Some(_)) => return Self::with_separator(','),
                _ => notation.has_whole_amounts |= !amount.number.contains(['.', ',']) && amount.number != "0",
            }
        }
        notation
    }

    pub(super) const fn with_separator(separator: char) -> Self {
        Self { separator: Some(separator), has_whole_amounts: false }
    }

    /// Returns `None` if the cell is ambiguous or not an amount in this currency. An empty cell is 0.
    pub(in crate::bank) fn parse(self, cell: &str, currency: Currency) -> Option<Money> {
        if cell.is_empty() {
            return Some(Money::zero(currency));
        }
        let written = RawAmount::new(cell).filter(|it| it.currency.is_none_or(|named| named == currency))?;
        // Many currencies use this symbol. Dollar currency codes end in D.
        if cell.contains('$') && currency.0[2] != b'D' {
            return None;
        }
        let readings = || [',', '.'].into_iter().filter_map(|mark| written.decimal(mark));
        let decimal = match (self.separator, digits(currency), self.has_whole_amounts) {
            (Some(mark), ..) => written.decimal(mark)?,
            _ if !written.number.contains(['.', ',']) => readings().next()?,
            // The remaining cells have one mark, followed by three digits.
            (None, 0, _) | (None, 1 | 2, true) => readings().find(|it| !it.contains('.'))?,
            (None, 3, false) => readings().find(|it| it.contains('.'))?,
            _ => return None,
        };
        let amount = from_decimal(&decimal, currency)?.amount;
        Some(Money { amount: if written.is_negative { -amount } else { amount }, currency })
    }
}

/// Returns the currency given next to the number in a cell.
pub(super) fn currency_in(cell: &str) -> Option<Currency> {
    RawAmount::new(cell)?.currency
}

/// Whether a cell is an amount with a minus sign or a debit indicator.
pub(super) fn is_negative(cell: &str) -> bool {
    RawAmount::new(cell).is_some_and(|it| it.is_negative && it.number.contains(|digit| matches!(digit, '1'..='9')))
}

/// Whether a cell is an amount in some notation.
pub(super) fn is_amount(cell: &str) -> bool {
    RawAmount::new(cell).is_some_and(|it| it.decimal('.').or_else(|| it.decimal(',')).is_some())
}

/// Whether a cell is an amount that cannot be an id or a count, because it has a separator, a sign or a currency.
pub(super) fn is_formatted_amount(cell: &str) -> bool {
    is_amount(cell) && (cell.contains(['.', ',', '+']) || is_negative(cell) || currency_in(cell).is_some())
}

impl RawAmount {
    fn new(cell: &str) -> Option<Self> {
        let is_number = |it: char| it.is_ascii_digit() || matches!(it, '.' | ',');
        let start = cell.find(is_number)?;
        let end = cell.rfind(is_number)? + 1;
        let number = cell[start..end].chars().filter(|it| !it.is_whitespace() && !matches!(it, '\'' | '’')).collect();
        let around = format!("{} {}", &cell[..start], &cell[end..]);
        let minus = ['-', '−', '–', '('];
        let mut written = Self { is_negative: around.contains(minus), number, currency: None };
        let words = around.split(|it: char| it.is_whitespace() || minus.contains(&it) || matches!(it, '+' | ')' | '$'));
        for word in words.filter(|word| !word.is_empty()) {
            match table::currency(word) {
                Some(currency) => written.currency = Some(currency),
                None => written.is_negative |= is_debit_indicator(word)?,
            }
        }
        Some(written)
    }

    /// Normalises the number to a decimal point and no thousands separators. Returns `None` if `mark` cannot be its
    /// decimal separator.
    fn decimal(&self, mark: char) -> Option<String> {
        let (whole, fraction) = self.number.split_once(mark).unwrap_or((&self.number, ""));
        let groups: Vec<&str> = whole.split(if mark == '.' { ',' } else { '.' }).collect();
        let (first, rest) = groups.split_first()?;
        let leads = (1..=3).contains(&first.len()) && !first.starts_with('0');
        let is_grouped_well = rest.is_empty() || (leads && rest.iter().all(|group| group.len() == 3));
        let is_digits = groups.iter().chain([&fraction]).all(|part| part.bytes().all(|byte| byte.is_ascii_digit()));
        let point = if fraction.is_empty() { "" } else { "." };
        (is_grouped_well && is_digits).then(|| format!("0{}{point}{fraction}", groups.concat()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn column(code: &str, cells: &[&str]) -> Vec<Option<i64>> {
        let notation = Notation::infer(cells.iter().copied());
        cells.iter().map(|cell| Some(notation.parse(cell, Currency::new(code).unwrap())?.amount)).collect()
    }

    #[test]
    fn separator_is_inferred_per_column_and_ambiguity_is_rejected() {
        assert_eq!(column("EUR", &["1.234", "-5,5", "1.234,56 €"]), [123_400, -550, 123_456].map(Some));
        assert_eq!(column("EUR", &["1,234", "(7.00)", "1'000.10 DR"]), [123_400, -700, -100_010].map(Some));
        assert_eq!(column("EUR", &["1.230"]), [None]);
        assert_eq!(column("EUR", &["1,50", "1.50", "1,505", "2,00 USD", "$2", "1e3"])[1..], [None; 5]);
        assert_eq!(column("JPY", &["1,000", "12"]), [1_000, 12].map(Some));
    }

    #[test]
    fn three_digits_follow_the_currency_and_the_other_amounts() {
        assert_eq!(column("EUR", &["-1.200", "45"]), [-120_000, 4_500].map(Some));
        assert_eq!(column("KWD", &["12.500"]), [Some(12_500)]);
        assert_eq!(column("KWD", &["12.500", "45"]), [None, Some(45_000)]);
    }
}
