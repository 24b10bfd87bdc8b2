//! The endpoints for box office.

use crate::bodies::bulk_refunds::{BulkRefundBody, BulkRefundInput};
use crate::bodies::orders::{OrderBody, OrderChange, OrderChangeList, OrderList, RefundInput, RefundedBody};
use crate::bodies::queue::LinkBody;
use crate::code::Code;
use crate::endpoint::ParameterType::{Flag, Number, OrderState, Text};
use crate::endpoint::{Endpoint, Tag, endpoints, query};
use crate::ids::OrderId;
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Box office", about: "Find, update and refund orders." };

endpoints!(
    /// Searches your organisation's orders, newest first.
    pub static FIND_ORDERS: Endpoint<(), (), OrderList> = Endpoint::get("/api/v1/orders")
        .for_organisation(Scope::Orders)
        .parameters(&[
            query("showtimeId", Text, "Only orders of this showtime."),
            query(
                "q",
                Text,
                "Searches by buyer name, email address, seat, order id, user id or whole external reference. Word \
                 order is ignored.",
            ),
            query("userId", Text, "Only orders of this buyer."),
            query("externalReference", Text, "Only orders with exactly this reference."),
            query("state", OrderState, "Only orders in this state."),
            query(
                "oldCodes",
                Flag,
                "Only paid orders for coming showtimes whose valid entry codes were emailed to a former address.",
            ),
            query("limit", Number(1, 1_000), "The page size. Default 100."),
            query("cursor", Text, "The `nextCursor` of the previous page."),
        ])
        .returns(200, "A page of orders")
        .errors(&[Code::NoSuchShowtime]);

    /// Lists your organisation's orders that are new or have changed.
    ///
    /// Store `cursor` and send it next time: no change is missed. An order appears again after each change, and
    /// occasionally without one. A page may be short although `hasMore` is true.
    pub static LIST_ORDER_CHANGES: Endpoint<(), (), OrderChangeList> = Endpoint::get("/api/v1/order-changes")
        .for_organisation(Scope::Orders)
        .parameters(&[
            query("since", Text, "Starts at this time (RFC 3339) instead of with all orders. Ignored with `cursor`."),
            query("limit", Number(1, 1_000), "The page size. Default 100."),
            query("cursor", Text, "The `cursor` of the previous response."),
        ])
        .returns(200, "A page of orders");

    /// Updates an order's email address or buyer name.
    ///
    /// A new address replaces the order's link and the codes of its unused passes, so read the passes again. The new
    /// address gets the tickets, or the bank details if the order awaits a transfer.
    pub static CHANGE_ORDER: Endpoint<OrderId, OrderChange, OrderBody> = Endpoint::patch("/api/v1/orders/{order}")
        .for_organisation(Scope::Orders)
        .audited_as("readdress")
        .takes_idempotency_key()
        .takes(|| json!({"email": "ann@example.org"}))
        .returns(200, "The updated order")
        .errors(&[Code::OutOfBounds, Code::WrongOrderState, Code::AddressLimit, Code::AtCapacity]);

    /// Returns the link that opens an order's tickets on any device.
    ///
    /// This is the order's short link, so a new address or a reissue ends it.
    pub static LINK_ORDER: Endpoint<OrderId, (), LinkBody> = Endpoint::post("/api/v1/orders/{order}/link")
        .for_organisation(Scope::Orders)
        .audited_as("link")
        .returns(200, "The link")
        .errors(&[Code::WrongOrderState]);

    /// Refunds up to 100 orders in full.
    ///
    /// Each order is refunded separately. After a 503, retry with the same key to refund the rest.
    pub static REFUND_ORDERS: Endpoint<(), BulkRefundInput, BulkRefundBody> = Endpoint::post("/api/v1/refunds")
        .for_organisation(Scope::Money)
        .audited_as("refund")
        .requires_idempotency_key()
        .takes(|| json!({"orderIds": ["order_0008000000005"], "reason": "The balcony is closed."}))
        .returns(202, "The result for each order")
        .errors(&[Code::OutOfBounds]);

    /// Refunds an order in full or in part.
    ///
    /// Send `seats`, `places` or `amount`, or none of them for a full refund. `refunded` increases once the refund
    /// completes. A refund of an `amount` or of `places`, or with `keepSeats`, needs an `Idempotency-Key`, because its
    /// repetition could pay again.
    pub static REFUND_ORDER: Endpoint<OrderId, RefundInput, RefundedBody> =
        Endpoint::post("/api/v1/orders/{order}/refunds")
            .for_organisation(Scope::Money)
            .audited_as("refund")
            .takes_idempotency_key()
            .errors(&[Code::IdempotencyKeyRequired])
            .takes(|| json!({"seats": ["Stalls-C-12"], "reason": "Ill"}))
            .returns(202, "The order, with the refund pending")
            .errors(&[
                Code::OutOfBounds,
                Code::WrongOrderState,
                Code::MoreThanDue,
                Code::NotInOrder,
                Code::NoSuchSeat,
                Code::NoSuchArea,
                Code::SeatNamedTwice,
            ]);
);
