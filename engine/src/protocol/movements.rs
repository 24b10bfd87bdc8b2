//! The movements that every report reads: money that came or went, and the changes of what an order has bought.
//!
//! A movement has one booking time, which never changes. A correction is another movement. A bank transfer counts when the
//! bank booked it, so its booking time can be earlier than the time at which it was recorded.

use crate::{CategoryId, LedgerLine, PaymentId, TaxReceipt, Timestamp, TransactionKind};
use serde::{Deserialize, Serialize};

/// How many sale changes an order stores. Further ones are added to the last.
pub(crate) const SALE_CHANGES_MAX: usize = 1_000;

/// All movements of one order.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderMovements {
    /// The ledger lines, in any currency.
    pub money: Vec<MoneyMovement>,
    /// The sale changes, in the order in which they were recorded.
    pub sales: Vec<SaleChange>,
    /// The promo code that the order was placed with.
    pub promo_code: Option<String>,
}

/// A ledger line, whose time is the booking time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoneyMovement {
    /// The line.
    pub line: LedgerLine,
    /// When the line was entered or imported.
    pub recorded_at: Timestamp,
}

impl MoneyMovement {
    /// Whether this cancels the earlier line with its id: a counter-entry, a bounced refund or a won dispute.
    pub fn is_counter_entry(&self) -> bool {
        (self.line.kind == TransactionKind::Payment) == (self.line.amount.amount < 0)
    }
}

/// A change of an order's tickets, or of what its money is for. Amounts are differences, in the order's currency.
/// Money that no change accounts for is due for refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SaleChange {
    /// The booking time, which the change's receipt or credit note shares.
    pub at: Timestamp,
    /// When the change was made.
    pub recorded_at: Timestamp,
    /// What caused it.
    pub cause: SaleCause,
    /// The money that the organisation keeps for tickets.
    pub kept: i64,
    /// The part payments that await the rest.
    pub unallocated: i64,
    /// What the buyer got back twice, whether or not it is written off.
    pub shortfall: i64,
    /// The tickets that the order gained or lost.
    pub tickets: Vec<TicketCount>,
}

/// The cause of a [`SaleChange`]. Variants are stored by position, so add new ones at the end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum SaleCause {
    /// This payment arrived. A free order has none.
    Payment(Option<PaymentId>),
    /// Seats were exchanged, and this payment covered a higher price.
    Exchange(Option<PaymentId>),
    /// A refund was granted. It may be paid later.
    Refund,
    /// This refund was paid.
    Payout(PaymentId),
    /// This payment or refund was reversed, or bounced.
    Reversal(PaymentId),
    /// The order expired or was cancelled before it was paid in full.
    End,
}

/// Tickets that reports do not tell apart.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct TicketGroup {
    /// The price category.
    pub category: CategoryId,
    /// The name under which the ticket type was sold. Empty for the full price.
    pub type_name: String,
    /// The price of one ticket, in minor units.
    pub price: i64,
}

/// A number of equal tickets.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TicketCount {
    /// The tickets.
    pub group: TicketGroup,
    /// Negative for tickets that were taken back.
    pub count: i64,
}

/// A receipt or credit note, with the time at which its tax counts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookedReceipt {
    /// The booking time of the sale change that the document is for.
    pub booked_at: Timestamp,
    /// The document, whose own time is that of its issue.
    pub receipt: TaxReceipt,
}
