//! Finds the order that an event is about.

use vestibule_engine::{Event, OrderId};

pub(crate) fn order_of(event: &Event) -> Option<OrderId> {
    match event {
        Event::OrderPlaced { order, .. }
        | Event::SeatsPurchased { order, .. }
        | Event::OrderCompleted { order, .. }
        | Event::OrderCanceled { order, .. }
        | Event::OrderExpired { order, .. }
        | Event::OrderReopened { order, .. }
        | Event::PaymentSucceeded { order, .. }
        | Event::PaymentFailed { order, .. }
        | Event::RefundDue { order, .. }
        | Event::PaymentRefunded { order, .. }
        | Event::RefundFailed { order, .. }
        | Event::RefundNeedsAttention { order, .. }
        | Event::WithdrawalNoted { order, .. }
        | Event::EntryReversed { order, .. }
        | Event::TransferAwaited { order, .. }
        | Event::TransferDeadlineChanged { order, .. }
        | Event::TransferReminderDue { order, .. }
        | Event::BuyerInformed { order, .. }
        | Event::TicketsRequested { order, .. }
        | Event::TicketsWithdrawn { order, .. }
        | Event::TicketsReleased { order }
        | Event::OrderRefunded { order, .. }
        | Event::BuyerChanged { order }
        | Event::SaleVoided { order }
        | Event::SeatsExchanged { order, .. }
        | Event::PassesVoided { order, .. }
        | Event::PassScanned { order, .. }
        | Event::PassTransferChanged { order, .. }
        | Event::PassesReturned { order, .. } => Some(*order),
        _ => None,
    }
}
