//! Locale-aware formatting of numbers and money.

use crate::Language;

/// Formats an integer with thousands separators: `4,211` in English and `4.211` in German.
pub(crate) fn number(value: i64, language: Language) -> String {
    grouped(value, if language == Language::German { '.' } else { ',' })
}

pub(crate) fn grouped(value: i64, separator: char) -> String {
    let digits = value.unsigned_abs().to_string();
    let mut text = String::with_capacity(digits.len() * 4 / 3 + 1);
    if value < 0 {
        text.push('−');
    }
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(separator);
        }
        text.push(digit);
    }
    text
}

/// Formats an amount given in minor units. Zero decimals are omitted: `€95` and `€95.50` in English, `95 €` and `95,50
/// €` in German.
pub(crate) fn money(amount: i64, currency: &str, language: Language) -> String {
    format_money(amount, currency, language, false)
}

/// Formats an amount with all the decimals of its currency, so that a column of amounts aligns: `€95.00`.
pub(crate) fn money_column(amount: i64, currency: &str, language: Language) -> String {
    format_money(amount, currency, language, true)
}

fn format_money(amount: i64, currency: &str, language: Language, with_zero_decimals: bool) -> String {
    let unit = 10_u64.pow(minor_digits(currency));
    let whole = amount.unsigned_abs() / unit;
    let part = amount.unsigned_abs() % unit;
    let (separator, point) = if language == Language::German { ('.', ',') } else { (',', '.') };
    let mut number = grouped(whole.try_into().unwrap_or(i64::MAX), separator);
    if part > 0 || (with_zero_decimals && unit > 1) {
        number = format!("{number}{point}{part:0width$}", width = minor_digits(currency) as usize);
    }
    let sign = if amount < 0 { "−" } else { "" };
    match (language, symbol(currency)) {
        (Language::German, symbol) => format!("{sign}{number}\u{a0}{}", symbol.unwrap_or(currency)),
        (_, Some(symbol)) => format!("{sign}{symbol}{number}"),
        (_, None) => format!("{sign}{currency}\u{a0}{number}"),
    }
}

/// The number of decimals of a currency, by ISO 4217. Most currencies have two.
pub fn minor_digits(currency: &str) -> u32 {
    iso_currency::Currency::from_code(currency).and_then(iso_currency::Currency::exponent).map_or(2, u32::from)
}

/// Rounds an amount in minor units to the currency's smallest coin, with halves away from zero.
pub fn round_cash(amount: i64, currency: &str) -> i64 {
    let coin = match currency {
        "AUD" | "CAD" | "CHF" | "MYR" => 5,
        "ILS" | "NZD" => 10,
        "DKK" => 50,
        "CZK" | "NOK" | "SEK" => 100,
        "HUF" => 500,
        _ => 1,
    };
    amount.saturating_add(amount.signum() * (coin / 2)) / coin * coin
}

/// The cash that changes hands for an amount, after `before` was taken for the same order. The order's total is rounded,
/// so that the differences do not add up.
pub fn round_cash_after(before: i64, amount: i64, currency: &str) -> i64 {
    round_cash(before.saturating_add(amount), currency).saturating_sub(round_cash(before, currency))
}

/// Well-known currency symbols. Other currencies use their ISO code.
fn symbol(currency: &str) -> Option<&'static str> {
    Some(match currency {
        "EUR" => "€",
        "GBP" => "£",
        "USD" => "$",
        "JPY" => "¥",
        "INR" => "₹",
        "KRW" => "₩",
        "ILS" => "₪",
        "VND" => "₫",
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn in_both_languages(amount: i64, currency: &str) -> String {
        let [english, german] = [Language::English, Language::German].map(|language| money(amount, currency, language));
        format!("{english} | {german}").replace('\u{a0}', "_")
    }

    #[test]
    fn money_has_the_digits_of_its_currency() {
        assert_eq!(in_both_languages(9_500, "EUR"), "€95 | 95_€");
        assert_eq!(in_both_languages(9_550, "EUR"), "€95.50 | 95,50_€");
        assert_eq!(in_both_languages(5, "GBP"), "£0.05 | 0,05_£");
        assert_eq!(in_both_languages(0, "EUR"), "€0 | 0_€");
        assert_eq!(in_both_languages(9_500, "JPY"), "¥9,500 | 9.500_¥");
        assert_eq!(in_both_languages(12_345, "KWD"), "KWD_12.345 | 12,345_KWD");
        assert_eq!(in_both_languages(12_000, "KWD"), "KWD_12 | 12_KWD");
        assert_eq!(in_both_languages(123_456_789, "CHF"), "CHF_1,234,567.89 | 1.234.567,89_CHF");
        assert_eq!(in_both_languages(-9_500, "EUR"), "−€95 | −95_€");
        assert_eq!(in_both_languages(i64::MIN, "USD"), "−$92,233,720,368,547,758.08 | −92.233.720.368.547.758,08_$");
    }

    #[test]
    fn money_columns_have_all_decimals() {
        assert_eq!(money_column(9_500, "EUR", Language::English), "€95.00");
        assert_eq!(money_column(-9_550, "EUR", Language::German), "−95,50\u{a0}€");
        assert_eq!(money_column(9_500, "JPY", Language::English), "¥9,500");
    }

    #[test]
    fn numbers_are_grouped() {
        assert_eq!(number(0, Language::English), "0");
        assert_eq!(number(999, Language::German), "999");
        assert_eq!(number(4_211, Language::German), "4.211");
        assert_eq!(number(-1_234_567, Language::Arabic), "−1,234,567");
    }
}
