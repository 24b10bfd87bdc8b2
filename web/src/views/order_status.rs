//! The state of an order on staff pages.

use serde::Serialize;

/// The state of an order, as the box office shows it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum OrderStatusView {
    /// Awaiting payment.
    #[default]
    ToPay,
    Paid,
    /// Paid and partially refunded.
    PartBack,
    /// A full refund is in progress.
    Refunding,
    Refunded,
    /// Cancelled.
    Canceled,
    /// Not paid in time.
    Expired,
}
