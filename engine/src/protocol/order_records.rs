//! The parts of an order that [`GetOrderRecords`](crate::GetOrderRecords) reads in one step.
//!
//! A group sends only the parts that were asked for, so a new part at the end of the list disturbs no older gateway.

use crate::{
    BoughtView, CounterAccount, MoneyView, OrderAccount, OrderId, OrderLines, OrderNote, OrderView, ShopData,
    WrongAnswer,
};
use serde::{Deserialize, Serialize};

/// The maximum number of orders that one query reads.
pub const ORDER_RECORDS_MAX: usize = 100;
/// The maximum number of parts that one query reads of each order.
pub const ORDER_RECORD_PARTS_MAX: usize = 16;

/// The requested parts of one order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderRecord {
    /// The order.
    pub order: OrderId,
    /// The parts, in the order in which the query named them.
    pub values: Vec<RecordValue>,
}

impl OrderRecord {
    /// The values of the parts that `S` selected.
    pub fn unpack<S: OrderSelection>(self) -> Result<S::Output, WrongAnswer> {
        S::take(&mut self.values.into_iter()).ok_or(WrongAnswer("GetOrderRecords"))
    }
}

/// What a caller reads of an order: a struct of [`order_part`], or a tuple of selections.
pub trait OrderSelection: Copy + Send + Sync + 'static {
    /// The part's value, or a tuple of values.
    type Output: Send + 'static;

    /// The parts to ask for.
    fn parts() -> Vec<RecordPart>;

    /// Takes the values of these parts. `None` if other values come next.
    fn take(values: &mut std::vec::IntoIter<RecordValue>) -> Option<Self::Output>;
}

macro_rules! order_parts {
    ($(#[doc = $doc:literal] $(#[serde(with = $codec:literal)])? $part:ident: $type:ty,)+) => {
        /// A part of an order, as a query names it.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
        pub enum RecordPart {
            $(#[doc = $doc] $part,)+
        }

        /// A part of an order, as an answer carries it.
        #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
        pub enum RecordValue {
            $(#[doc = $doc] $part($(#[serde(with = $codec)])? $type),)+
        }

        /// The parts of an order, as an [`OrderSelection`] names them.
        pub mod order_part {
            $(#[doc = $doc] #[derive(Clone, Copy)] pub struct $part;)+
        }

        $(impl OrderSelection for order_part::$part {
            type Output = $type;

            fn parts() -> Vec<RecordPart> {
                vec![RecordPart::$part]
            }

            fn take(values: &mut std::vec::IntoIter<RecordValue>) -> Option<$type> {
                if let RecordValue::$part(value) = values.next()? { Some(value) } else { None }
            }
        })+
    };
}

order_parts! {
    /// The order itself.
    View: Box<OrderView>,
    /// The order with its refunded places and the buyer's name.
    Bought: Box<BoughtView>,
    /// The lines and transfers, with what the showtime's terms allow.
    #[serde(with = "lines_with_rules")]
    Lines: Box<OrderLines>,
    /// The lines without those rules, if they have their own prices. All other lines cost the list price.
    PricedLines: Option<Box<OrderLines>>,
    /// The order with its transactions.
    Payments: Box<MoneyView>,
    /// The debts, waivers and refunds.
    Account: Box<OrderAccount>,
    /// What the counter entries record. It is empty for an order that has none.
    Counter: CounterAccount,
    /// The last 20 changes, the oldest first. They are recorded from level 3.
    Notes: Vec<OrderNote>,
    /// What a shop has attached.
    Shop: ShopData,
    /// The money that came and went, and the changes of what the order has bought.
    Movements: crate::OrderMovements,
}

macro_rules! select_tuples {
    ($(($($item:ident),+))+) => {$(
        impl<$($item: OrderSelection),+> OrderSelection for ($($item,)+) {
            type Output = ($($item::Output,)+);

            fn parts() -> Vec<RecordPart> {
                [$($item::parts()),+].concat()
            }

            fn take(values: &mut std::vec::IntoIter<RecordValue>) -> Option<Self::Output> {
                Some(($($item::take(values)?,)+))
            }
        }
    )+};
}

select_tuples! { (A, B) (A, B, C) (A, B, C, D) (A, B, C, D, E) (A, B, C, D, E, F) }

/// Sends [`OrderLines::rules`] beside the lines, whose own encoding omits them.
mod lines_with_rules {
    use crate::OrderLines;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub(super) fn serialize<S: Serializer>(lines: &OrderLines, serializer: S) -> Result<S::Ok, S::Error> {
        (lines, lines.rules).serialize(serializer)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Box<OrderLines>, D::Error> {
        let (lines, rules) = Deserialize::deserialize(deserializer)?;
        Ok(Box::new(OrderLines { rules, ..lines }))
    }
}
