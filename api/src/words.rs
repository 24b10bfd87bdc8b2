//! OpenAPI schemas for constrained string fields: state names and hex bytes.

use utoipa::openapi::schema::{ObjectBuilder, Schema, Type};
use utoipa::openapi::{Object, RefOr};
use utoipa::{PartialSchema, ToSchema};
use vestibule_engine::{self as engine, OrderState, PaymentOutcome};

/// Defines a string enum schema. Omitting a state is a compile error.
macro_rules! words {
    ($($(#[$about:meta])* $name:ident as $shown:literal: $states:ty, $name_of:expr, [$($state:ident)+];)+) => {$(
        $(#[$about])*
        pub(crate) enum $name {}

        impl PartialSchema for $name {
            fn schema() -> RefOr<Schema> {
                type States = $states;
                let name_of = |state: States| match state { $(States::$state => $name_of(state)),+ };
                ObjectBuilder::new().schema_type(Type::String).enum_values(Some([$(name_of(States::$state)),+])).into()
            }
        }

        impl ToSchema for $name {
            fn name() -> std::borrow::Cow<'static, str> {
                $shown.into()
            }
        }
    )+};
}

words! {
    /// The states of a queue.
    QueueStates as "QueueState": engine::QueueState, engine::QueueState::as_str, [Scheduled Prequeue Open Paused Closed];
    /// The states of a seat.
    SeatStates as "SeatState": engine::SeatState, engine::SeatState::as_str, [Available Held Sold Blocked];
    /// The states of a showtime in the catalogue.
    ShowtimeStates as "ShowtimeState": engine::ShowtimeState, engine::ShowtimeState::as_str, [Provisioning Active Archived];
    /// The states of a queue ticket.
    TicketStates as "TicketState": engine::TicketState, engine::TicketState::as_str,
        [Prequeue Waiting Called Shopping Done Left Expired Closed];
    /// The states of an order.
    OrderStates as "OrderState": engine::OrderState, engine::OrderState::as_str,
        [PendingPayment Completed Canceled Expired RefundDue Refunded];
    /// The desired state of a node.
    NodeState as "NodeState": engine::NodeState, engine::NodeState::as_str, [Active Draining Leaving Removed];
    /// How a payment ended.
    PaymentStatus as "PaymentStatus": PaymentOutcome, payment_status, [Succeeded Failed];
}

/// Bytes in hex, two digits each.
pub(crate) enum Hex {}

/// The pattern of [`Hex`]. Upper case is accepted too.
const HEX: &str = "^([0-9a-fA-F]{2})*$";

impl PartialSchema for Hex {
    fn schema() -> RefOr<Schema> {
        Object::builder().schema_type(Type::String).pattern(Some(HEX)).into()
    }
}

impl ToSchema for Hex {}

/// The order state with this name.
pub fn order_state(name: &str) -> Option<OrderState> {
    use OrderState::{Canceled, Completed, Expired, PendingPayment, RefundDue, Refunded};
    let all = [PendingPayment, Completed, Canceled, Expired, RefundDue, Refunded];
    all.into_iter().find(|state| state.as_str() == name)
}

/// The name of a payment's outcome.
pub const fn payment_status(outcome: PaymentOutcome) -> &'static str {
    match outcome {
        PaymentOutcome::Succeeded => "succeeded",
        PaymentOutcome::Failed => "failed",
    }
}
