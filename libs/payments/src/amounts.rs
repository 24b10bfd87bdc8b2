//! Formats and parses money as decimal text.

use vestibule_engine::{Currency, Money};

/// The number of decimals of a currency, by ISO 4217. Most currencies have two.
pub(crate) fn digits(currency: Currency) -> u32 {
    iso_currency::Currency::from_code(&currency.to_string())
        .and_then(iso_currency::Currency::exponent)
        .map_or(2, u32::from)
}

/// Formats an amount such as `95.50`, with the currency's number of decimals.
pub fn decimal(money: Money) -> String {
    let digits = digits(money.currency) as usize;
    let unit = 10_u64.pow(digits as u32);
    let amount = money.amount.unsigned_abs();
    let sign = if money.amount < 0 { "-" } else { "" };
    match digits {
        0 => format!("{sign}{amount}"),
        _ => format!("{sign}{}.{:0digits$}", amount / unit, amount % unit),
    }
}

/// Parses digits with an optional decimal point. Returns `None` for other input, or if it has more decimals than the
/// currency.
pub(crate) fn from_decimal(text: &str, currency: Currency) -> Option<Money> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let fraction = fraction.trim_end_matches('0');
    let digits = digits(currency) as usize;
    let is_plain = whole.bytes().chain(fraction.bytes()).all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || !is_plain || fraction.len() > digits {
        return None;
    }
    Some(Money { amount: format!("{whole}{fraction:0<digits$}").parse().ok()?, currency })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_round_trip_with_currency_decimals() {
        for (amount, code, text) in
            [(1_005, "EUR", "10.05"), (7, "EUR", "0.07"), (500, "JPY", "500"), (1_230, "KWD", "1.230")]
        {
            let money = Money { amount, currency: Currency::new(code).unwrap() };
            assert_eq!((&*decimal(money), from_decimal(text, money.currency)), (text, Some(money)));
        }
        for text in ["", ".5", "1.005", "-1", "1,5", "1e3", "1.2.3", "99999999999999999999"] {
            assert_eq!(from_decimal(text, Currency(*b"EUR")), None, "{text}");
        }
    }
}
