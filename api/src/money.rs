//! Money: an amount in minor units, and its currency.

use iso_currency::Currency as Iso;
use serde::{Deserialize, Deserializer, Serialize, de};
use std::collections::{BTreeMap, BTreeSet};
use utoipa::ToSchema;
use vestibule_engine::{Currency, Money, SeatMap};

/// Money in a response.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct MoneyBody {
    pub(crate) amount: i64,
    pub(crate) currency: String,
}

impl From<Money> for MoneyBody {
    fn from(money: Money) -> Self {
        Self { amount: money.amount, currency: money.currency.to_string() }
    }
}

/// Money in a request.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MoneyInput {
    /// In minor units: 12050 is 120.50 EUR.
    amount: i64,
    /// An ISO 4217 code, such as `EUR`.
    #[serde(deserialize_with = "currency")]
    #[schema(value_type = String, min_length = 3, max_length = 3)]
    currency: Currency,
}

impl From<MoneyInput> for Money {
    fn from(input: MoneyInput) -> Self {
        Self { amount: input.amount, currency: input.currency }
    }
}

/// Prices by category name.
pub type Prices<T> = BTreeMap<String, T>;

/// Converts the prices of a request to engine amounts.
pub fn amounts(prices: Prices<MoneyInput>) -> Prices<Money> {
    prices.into_iter().map(|(category, price)| (category, price.into())).collect()
}

/// Builds a map from category name to price. `prices` must be in the order of the seat map's categories.
pub fn price_list(map: &SeatMap, prices: &[Money]) -> Prices<MoneyBody> {
    let names = map.categories.iter().map(|category| category.name.clone());
    names.zip(prices.iter().map(|&price| price.into())).collect()
}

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
fn currency<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Currency, D::Error> {
    let code = String::deserialize(deserializer)?;
    let known = Currency::new(&code).filter(|_| Iso::from_code(&code).is_some_and(is_in_use));
    known.ok_or_else(|| de::Error::custom("not the ISO 4217 code of a currency, such as EUR"))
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
