//! The endpoints for orders.

use crate::bodies::money::{PaymentResult, PaymentUnderWayBody};
use crate::bodies::orders::{OrderBody, OrderInput, PaidBody, PaymentInput};
use crate::bodies::passes::PassList;
use crate::bodies::quotes::{QuoteBody, QuoteInput};
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::{HoldId, OrderId};
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Orders", about: "Order held seats, pay, and get the passes." };

/// The errors for `tickets` and `promoCode`.
const PRICING_ERRORS: &[Code] = &[
    Code::NoSuchSeat,
    Code::NoSuchArea,
    Code::NotHeld,
    Code::TicketTypeNotAvailable,
    Code::TicketTypeLimit,
    Code::WheelchairSpaceRequired,
    Code::PromoCodeUnknown,
    Code::PromoCodeExpired,
    Code::PromoCodeUsedUp,
    Code::TooManyTries,
];

endpoints!(
    /// Prices a hold with ticket types and a promo code.
    ///
    /// A quote changes nothing. A buyer can try ten different codes in ten minutes, here and in orders.
    pub static QUOTE_HOLD: Endpoint<HoldId, QuoteInput, QuoteBody> = Endpoint::post("/api/v1/holds/{hold}/quote")
        .for_owner()
        .takes(|| json!({"tickets": [{"seat": "Stalls-C-12", "ticketType": 1}], "promoCode": "SPRING"}))
        .returns(200, "The price")
        .errors(&[Code::HoldGone, Code::HoldHasOrder, Code::OutOfBounds, Code::ShowtimeCanceled])
        .errors(PRICING_ERRORS);

    /// Creates an order from a hold.
    ///
    /// The seats stay reserved until `payBy`.
    pub static PLACE_ORDER: Endpoint<(), OrderInput, OrderBody> = Endpoint::post("/api/v1/orders")
        .for_owner()
        .requires_idempotency_key()
        .takes(|| json!({"holdId": "hold_0008000000003", "email": "ann@example.org", "name": "Ann Example"}))
        .returns(201, "The order, to be paid")
        .errors(&[
            Code::NoSuchHold,
            Code::HoldGone,
            Code::HoldHasOrder,
            Code::OutOfBounds,
            Code::NoPaymentProvider,
            Code::WrongQueueState,
            Code::ShowtimeCanceled,
            Code::Excluded,
            Code::AddressLimit,
            Code::SharedCodeUsedUp,
            Code::AmountChanged,
        ])
        .errors(PRICING_ERRORS);

    /// Returns an order.
    pub static GET_ORDER: Endpoint<OrderId, (), OrderBody> =
        Endpoint::get("/api/v1/orders/{order}").for_owner_or_organisation(Scope::Orders).returns(200, "The order");

    /// Pays an order.
    ///
    /// Without a card token the response is 202: send the buyer to `redirectUrl` and poll the order until it is
    /// completed. Repeating the request with the same idempotency key queries the provider for the payment's status.
    /// After `failed`, retry with a new key.
    pub static PAY_ORDER: Endpoint<OrderId, PaymentInput, PaymentResult> =
        Endpoint::post("/api/v1/orders/{order}/payments")
            .for_owner()
            .requires_idempotency_key()
            .takes(|| json!({"method": {"type": "card", "token": "tok_ok"}}))
            .returns_variant::<PaidBody>(200, "The payment's outcome")
            .returns_variant::<PaymentUnderWayBody>(202, "The payment is in progress")
            .errors(&[
                Code::WrongOrderState,
                Code::PaymentInProgress,
                Code::UnknownCard,
                Code::NoPaymentProvider,
                Code::PaymentRefused,
                Code::ProviderUnavailable,
                Code::OutOfBounds,
                Code::AtCapacity,
            ]);

    /// Cancels an unpaid order.
    pub static CANCEL_ORDER: Endpoint<OrderId, (), OrderBody> = Endpoint::post("/api/v1/orders/{order}/cancel")
        .for_owner_or_organisation(Scope::Money)
        .audited_as("cancel-order")
        .takes_idempotency_key()
        .returns(200, "The order")
        .errors(&[Code::WrongOrderState, Code::PaymentInProgress]);

    /// Returns the passes of a paid order, one per seat or standing place.
    ///
    /// Render `code` as a QR code. Scanners verify it offline with the keys at `/.well-known/pass-keys.json`.
    pub static GET_PASSES: Endpoint<OrderId, (), PassList> = Endpoint::get("/api/v1/orders/{order}/passes")
        .for_owner_or_organisation(Scope::Orders)
        .returns(200, "The passes");
);
