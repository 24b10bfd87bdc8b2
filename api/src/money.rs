//! Money: an amount in minor units, and its currency.

use iso_currency::Currency as Iso;
use serde::{Deserialize, Deserializer, Serialize, de};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use utoipa::ToSchema;

/// Money in a response.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[allow(missing_docs, reason = "the OpenAPI document takes the descriptions from `MoneyInput`")]
pub struct MoneyBody {
    pub amount: i64,
    pub currency: String,
}

impl fmt::Display for MoneyBody {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.amount, self.currency)
    }
}

/// Money in a request.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MoneyInput {
    /// In minor units: 12050 is 120.50 EUR.
    pub amount: i64,
    /// An ISO 4217 code, such as `EUR`.
    #[serde(deserialize_with = "currency")]
    #[schema(min_length = 3, max_length = 3)]
    pub currency: String,
}

impl From<MoneyBody> for MoneyInput {
    fn from(MoneyBody { amount, currency }: MoneyBody) -> Self {
        Self { amount, currency }
    }
}

/// Prices by category name.
pub type Prices<T> = BTreeMap<String, T>;

/// The codes of the currencies in use, in alphabetical order. Excludes precious metals, funds and test codes.
pub fn currencies() -> impl Iterator<Item = &'static str> {
    let in_use = (0..1_000).filter_map(Iso::from_numeric).filter(|currency| is_in_use(*currency));
    in_use.map(|currency| currency.code()).collect::<BTreeSet<_>>().into_iter()
}

fn is_in_use(currency: Iso) -> bool {
    // The bolívar has two codes, and both are in use.
    let is_withdrawn = currency.is_superseded().is_some() && currency != Iso::VES;
    !(is_withdrawn || currency.is_fund() || currency.is_special())
}

/// Deserialises a currency code, rejecting currencies that are not in use.
fn currency<'de, D: Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    let code = String::deserialize(deserializer)?;
    if !Iso::from_code(&code).is_some_and(is_in_use) {
        return Err(de::Error::custom("not the ISO 4217 code of a currency, such as EUR"));
    }
    Ok(code)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_circulating_currencies_are_accepted() {
        let is_accepted = |code: &str| {
            serde_json::from_value::<MoneyInput>(serde_json::json!({"amount": 1, "currency": code})).is_ok()
        };
        "EUR JPY KWD XOF VES VED ZWG".split(' ').for_each(|code| assert!(is_accepted(code), "{code}"));
        "XXX XAU XTS CLF HRK eur EURO".split(' ').for_each(|code| assert!(!is_accepted(code), "{code}"));
        assert!(currencies().is_sorted());
    }
}
