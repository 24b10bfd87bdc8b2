//! The money that moved in a provider account, for reconciling a cluster that has lost records.

use serde_json::Value;
use vestibule_engine::{Money, OrderId, OrganisationId, PaymentId, Timestamp};

/// The maximum number of items in each of a provider's lists.
pub(crate) const LIST_LEN_MAX: usize = 200_000;

/// A successful payment that Vestibule started.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TakenPayment {
    /// The provider's payment id.
    pub reference: String,
    /// The provider's charge id, if separate from its payment id.
    pub charge: String,
    /// The order that was paid.
    pub order: OrderId,
    /// The seller. Payments started by earlier versions do not name one.
    pub organisation: Option<OrganisationId>,
    /// The amount paid.
    pub amount: Money,
    /// When the payment began.
    pub begun_at: Timestamp,
}

impl TakenPayment {
    /// Creates a payment without a separate charge id or a known seller.
    pub fn new(reference: String, order: OrderId, amount: Money, begun_at: Timestamp) -> Self {
        Self { reference, charge: String::new(), order, organisation: None, amount, begun_at }
    }
}

/// A refund or dispute of a payment, in any state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Return {
    /// The provider's id. Empty if the provider rejected the refund immediately.
    pub reference: String,
    /// The initiator.
    pub cause: Cause,
    /// The amount.
    pub amount: Money,
    /// The current state.
    pub state: ReturnState,
}

/// The initiator of a refund or dispute.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    /// Vestibule requested a refund with this id.
    Refund(PaymentId),
    /// A refund made in the provider's dashboard.
    Outside,
    /// A chargeback by the buyer's bank.
    Dispute,
}

/// The state of a refund or dispute.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ReturnState {
    /// The refund is in progress, or the dispute is open.
    Pending,
    /// The buyer has received the money.
    Done,
    /// The organisation keeps the money: the refund failed, bounced or was cancelled, or the dispute was won.
    Failed,
}

/// A refund or dispute of any payment of an account.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedReturn {
    /// The payment's charge id if it has one, and its payment id otherwise.
    pub of: String,
    /// The refund or dispute.
    pub details: Return,
    /// When it began.
    pub begun_at: Timestamp,
}

/// The payments, refunds and disputes of an account that began in a period, in any order.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Movements {
    /// The successful payments.
    pub payments: Vec<TakenPayment>,
    /// The refunds and disputes, including failed ones.
    pub returns: Vec<ListedReturn>,
}

/// Parses an id in a provider's metadata.
pub(crate) fn id_in<T: std::str::FromStr>(value: &Value) -> Option<T> {
    value.as_str()?.parse().ok()
}
