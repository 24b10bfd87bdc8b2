//! The commands that create an order or correct its buyer in one step. Both need level 5.

use crate::{
    LanguageCode, Money, OrderId, PaymentId, PlaceNamedOrder, PlaceOrder, PlacePricedOrder, PlaceReferencedOrder,
    ShardCommand, TicketSelection,
};
use serde::{Deserialize, Serialize};

/// [`PlaceOrder`] with options. Returns [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CreateOrder {
    /// The hold and its buyer.
    pub order: PlaceOrder,
    /// The last option of each kind counts.
    pub options: Vec<OrderOption>,
}

/// An option of [`CreateOrder`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum OrderOption {
    /// The buyer's name.
    Name(String),
    /// A shop's own reference.
    Reference(String),
    /// The ticket types and promo code, with the total that the buyer saw.
    Priced(TicketSelection, Money),
    /// The language of emails.
    Language(LanguageCode),
    /// Completes the order with this payment if it costs nothing.
    CompleteIfFree(PaymentId),
}

impl CreateOrder {
    /// Creates the command.
    pub const fn new(order: PlaceOrder, options: Vec<OrderOption>) -> Self {
        Self { order, options }
    }

    /// The command of an earlier level that places the same order, without its language and payment. A retry is
    /// recognised by that command, so that it also replays across an upgrade.
    pub fn placement(&self) -> ShardCommand {
        let (order, mut name, mut reference, mut priced) = (self.order.clone(), None, None, None);
        for option in self.options.iter().cloned() {
            match option {
                OrderOption::Name(text) => name = Some(text),
                OrderOption::Reference(text) => reference = Some(text),
                OrderOption::Priced(selection, total) => priced = Some((selection, total)),
                OrderOption::Language(_) | OrderOption::CompleteIfFree(_) => {}
            }
        }
        match (priced, reference, name) {
            (Some((selection, expected_total)), reference, name) => {
                ShardCommand::PlacePricedOrder(Box::new(PlacePricedOrder {
                    order,
                    name,
                    reference,
                    selection,
                    expected_total,
                }))
            }
            (None, Some(reference), name) => {
                ShardCommand::PlaceReferencedOrder(Box::new(PlaceReferencedOrder { order, name, reference }))
            }
            (None, None, Some(name)) => ShardCommand::PlaceNamedOrder(PlaceNamedOrder { order, name }),
            (None, None, None) => ShardCommand::PlaceOrder(order),
        }
    }
}

/// Changes an order's email address. If the address is new and a bank transfer is awaited, the bank details are sent
/// again. Returns [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CorrectEmail {
    /// The order.
    pub order: OrderId,
    /// The new address.
    pub email: String,
    /// The last option of each kind counts.
    pub options: Vec<CorrectionOption>,
}

/// An option of [`CorrectEmail`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum CorrectionOption {
    /// Also changes the buyer's name.
    Name(String),
    /// Replaces the ticket link if the address is new.
    RenewLink,
}

impl CorrectEmail {
    /// Creates the command.
    pub const fn new(order: OrderId, email: String, options: Vec<CorrectionOption>) -> Self {
        Self { order, email, options }
    }

    /// The buyer's new name, if it changes.
    pub fn name(&self) -> Option<&String> {
        self.options.iter().rev().find_map(|it| if let CorrectionOption::Name(name) = it { Some(name) } else { None })
    }
}
