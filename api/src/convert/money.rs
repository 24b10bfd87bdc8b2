//! Money, price lists and transactions.

use crate::bodies::money::{Kind, State, TransactionBody};
use crate::money::{MoneyBody, MoneyInput, Prices};
use crate::time::Time;
use vestibule_engine::{Currency, Money, SeatMap, Transaction, TransactionKind, TransactionState};

impl From<Money> for MoneyBody {
    fn from(money: Money) -> Self {
        Self { amount: money.amount, currency: money.currency.to_string() }
    }
}

impl From<MoneyInput> for Money {
    fn from(input: MoneyInput) -> Self {
        // Deserialisation has checked the code. An input that was built with a malformed one gets "no currency".
        let currency = Currency::new(&input.currency).unwrap_or(Currency(*b"XXX"));
        Self { amount: input.amount, currency }
    }
}

/// Converts the prices of a request to engine amounts.
pub fn amounts(prices: Prices<MoneyInput>) -> Prices<Money> {
    prices.into_iter().map(|(category, price)| (category, price.into())).collect()
}

/// Builds a map from category name to price. `prices` must be in the order of the seat map's categories.
pub fn price_list(map: &SeatMap, prices: &[Money]) -> Prices<MoneyBody> {
    let names = map.categories.iter().map(|category| category.name.clone());
    names.zip(prices.iter().map(|&price| price.into())).collect()
}

impl TransactionBody {
    pub fn new(transaction: &Transaction, include_reference: bool) -> Self {
        Self {
            payment_id: transaction.id.into(),
            kind: match transaction.kind {
                TransactionKind::Payment => Kind::Payment,
                TransactionKind::Refund => Kind::Refund,
                TransactionKind::Dispute => Kind::Dispute,
                TransactionKind::OutsideRefund => Kind::OutsideRefund,
            },
            state: match transaction.state {
                TransactionState::Open => State::Open,
                TransactionState::Pending => State::Pending,
                TransactionState::Done => State::Done,
                TransactionState::Failed => State::Failed,
                TransactionState::Ended => State::Ended,
            },
            way: transaction.payment_method.clone(),
            amount: transaction.amount.into(),
            begun_at: Time::from(transaction.begun_at),
            moved_at: transaction.moved_at.map(Time::from),
            reference: Some(transaction.reference.clone()).filter(|it| include_reference && !it.is_empty()),
        }
    }
}
