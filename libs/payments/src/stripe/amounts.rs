//! Converts amounts to and from Stripe's minor units, which differ from ISO 4217 for some currencies.

use crate::ProviderError;
use crate::amounts::{decimal, digits};
use vestibule_engine::{Currency, Money};

const ZERO_DECIMAL: [&str; 15] =
    ["BIF", "CLP", "DJF", "GNF", "JPY", "KMF", "KRW", "MGA", "PYG", "RWF", "VND", "VUV", "XAF", "XOF", "XPF"];
/// Three-decimal currencies. The last digit must be 0.
const THREE_DECIMAL: [&str; 5] = ["BHD", "JOD", "KWD", "OMR", "TND"];
/// Minimum charge amounts, in minor units.
const MINIMUM_CHARGES: [(&str, i64); 10] = [
    ("EUR", 50),
    ("USD", 50),
    ("CHF", 50),
    ("GBP", 30),
    ("JPY", 50),
    ("SEK", 300),
    ("NOK", 300),
    ("DKK", 250),
    ("PLN", 200),
    ("CZK", 1_500),
];

fn stripe_decimals(code: &str) -> u32 {
    match code {
        _ if ZERO_DECIMAL.contains(&code) => 0,
        _ if THREE_DECIMAL.contains(&code) => 3,
        _ => 2,
    }
}

/// Converts an amount to another number of decimals, if it can be represented exactly.
fn rescale(amount: i64, from: u32, to: u32) -> Option<i64> {
    let factor = 10_i64.pow(from.abs_diff(to));
    if to >= from { amount.checked_mul(factor) } else { (amount % factor == 0).then(|| amount / factor) }
}

fn refused(money: Money, why: &str) -> ProviderError {
    ProviderError::BadAmount(format!("{} {} {why}", decimal(money), money.currency))
}

/// Converts an amount to Stripe's units.
pub(super) fn to_stripe(money: Money) -> Result<i64, ProviderError> {
    let code = money.currency.to_string();
    // Stripe's documentation is inconsistent about this currency's decimals.
    if code == "UGX" {
        return Err(refused(money, "is in an unsupported currency"));
    }
    let amount = rescale(money.amount, digits(money.currency), stripe_decimals(&code));
    amount
        .filter(|amount| stripe_decimals(&code) < 3 || amount % 10 == 0)
        .ok_or_else(|| refused(money, "has too many decimals"))
}

/// Converts an amount to Stripe's units and enforces the minimum charge.
pub(super) fn to_stripe_charge(money: Money) -> Result<i64, ProviderError> {
    let is_small =
        MINIMUM_CHARGES.iter().any(|&(code, least)| code.as_bytes() == money.currency.0 && money.amount < least);
    if is_small { Err(refused(money, "is below the minimum charge")) } else { to_stripe(money) }
}

/// Converts an amount from Stripe's units.
pub(super) fn from_stripe(amount: i64, code: &str) -> Result<Money, ProviderError> {
    let code = code.to_uppercase();
    let money = Currency::new(&code).and_then(|currency| {
        Some(Money { amount: rescale(amount, stripe_decimals(&code), digits(currency))?, currency })
    });
    money.ok_or_else(|| ProviderError::NoAnswer(format!("invalid amount: {amount} {code}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_use_stripe_minor_units() {
        let money = |amount, code| Money { amount, currency: Currency::new(code).unwrap() };
        for (ours, code, theirs) in
            [(50, "EUR", 50), (500, "JPY", 500), (500, "ISK", 50_000), (1_230, "KWD", 1_230), (700, "MGA", 7)]
        {
            assert_eq!(to_stripe_charge(money(ours, code)), Ok(theirs), "{code}");
            assert_eq!(from_stripe(theirs, &code.to_lowercase()), Ok(money(ours, code)));
        }
        for (amount, code) in [(49, "EUR"), (1_234, "KWD"), (750, "MGA"), (5_000, "UGX"), (1_499, "CZK")] {
            assert!(matches!(to_stripe_charge(money(amount, code)), Err(ProviderError::BadAmount(_))), "{code}");
        }
        assert_eq!(to_stripe(money(1, "EUR")), Ok(1), "a refund has no least amount");
    }
}
