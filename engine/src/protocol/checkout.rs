//! The commands that create an order or correct its buyer in one step. Both need level 5.

use crate::{LanguageCode, Money, OrderId, PaymentId, PlaceOrder, TicketSelection};
use serde::{Deserialize, Serialize};

/// [`PlaceOrder`] with options. Returns [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateOrder {
    /// The hold and its buyer.
    pub order: PlaceOrder,
    /// The last option of each kind counts.
    pub options: Vec<OrderOption>,
}

/// An option of [`CreateOrder`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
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
    /// The buyer has agreed to this text of at most 1,000 characters.
    MarketingConsent(String),
}

/// How often an order's address may change before only staff can change it. This keeps a buyer from pushing older
/// entries out of the order's history.
pub const BUYER_CORRECTIONS_MAX: usize = 3;

/// Changes an order's email address. The new address gets the tickets, or the bank details of an awaited transfer.
///
/// Emails to the old address become worthless: the ticket link is replaced, and so are the codes of the unused passes
/// that the buyer holds. Returns [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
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
pub enum CorrectionOption {
    /// Also changes the buyer's name.
    Name(String),
    /// The buyer makes the change. The order must be unpaid, with fewer than [`BUYER_CORRECTIONS_MAX`] earlier changes.
    ByBuyer,
    /// The entry codes stay valid. Needs level 7.
    KeepCodes,
}

impl CorrectEmail {
    /// The buyer's new name, if it changes.
    pub fn name(&self) -> Option<&String> {
        self.options.iter().rev().find_map(|it| if let CorrectionOption::Name(name) = it { Some(name) } else { None })
    }
}
