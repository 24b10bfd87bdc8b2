//! Parses amounts in CSV files. `1.234` is ambiguous, so the decimal separator is inferred from the whole column.

use crate::amounts::{digits, from_decimal};
use crate::bank::table::{self, normalise};
use vestibule_engine::{Currency, Money};

/// A column's decimal separator, if any cell reveals it.
#[derive(Debug, Clone, Copy)]
pub(in crate::bank) struct Notation(Option<char>);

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
        Self(cells.filter_map(RawAmount::new).find_map(|it| match (it.decimal('.'), it.decimal(',')) {
            (Some(_), None) => Some('.'),
            (None, Some(_)) => Some(','),
            _ => None,
        }))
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
        let decimal = match self.0 {
            Some(mark) => written.decimal(mark)?,
            None if written.number.contains(['.', ',']) && digits(currency) > 0 => return None,
            // In a currency without decimals, a mark before three digits can only group thousands.
            None => [',', '.'].into_iter().filter_map(|mark| written.decimal(mark)).find(|it| !it.contains('.'))?,
        };
        let amount = from_decimal(&decimal, currency)?.amount;
        Some(Money { amount: if written.is_negative { -amount } else { amount }, currency })
    }
}

/// Returns the currency given next to the number in a cell.
pub(super) fn currency_in(cell: &str) -> Option<Currency> {
    RawAmount::new(cell)?.currency
}

/// Whether an indicator means debit or credit. `None` if it means neither.
pub(super) fn is_debit(word: &str) -> Option<bool> {
    match (word, normalise(word).as_str()) {
        ("-", _) | (_, "s" | "soll" | "af" | "d" | "db" | "dr" | "dbit" | "debit" | "debet") => Some(true),
        ("+", _) | (_, "h" | "haben" | "bij" | "c" | "cr" | "crdt" | "credit") => Some(false),
        _ => None,
    }
}

impl RawAmount {
    fn new(cell: &str) -> Option<Self> {
        let is_number = |it: char| it.is_ascii_digit() || matches!(it, '.' | ',');
        let (start, end) = (cell.find(is_number)?, cell.rfind(is_number)? + 1);
        let number = cell[start..end].chars().filter(|it| !it.is_whitespace() && !matches!(it, '\'' | '’')).collect();
        let around = format!("{} {}", &cell[..start], &cell[end..]);
        let minus = ['-', '−', '–', '('];
        let mut written = Self { is_negative: around.contains(minus), number, currency: None };
        let words = around.split(|it: char| it.is_whitespace() || minus.contains(&it) || matches!(it, '+' | ')' | '$'));
        for word in words.filter(|word| !word.is_empty()) {
            match table::currency(word) {
                Some(currency) => written.currency = Some(currency),
                None => written.is_negative |= is_debit(word)?,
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
        assert_eq!(column("EUR", &["1.230", "12"]), [None, Some(1_200)]);
        assert_eq!(column("EUR", &["1,50", "1.50", "1,505", "2,00 USD", "$2", "1e3"])[1..], [None; 5]);
        assert_eq!(column("JPY", &["1,000", "12"]), [1_000, 12].map(Some));
    }
}
