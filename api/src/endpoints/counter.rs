//! The endpoints for counter.

use crate::bodies::accounting::{
    CancellationTasksBody, CounterPaymentInput, CounterSettings, CounterSettingsPatch, OrderBalanceBody,
    RefundSettings, WriteOffInput,
};
use crate::bodies::counter::{
    ComplimentarySaleInput, CounterQuoteInput, CounterSaleInput, ExchangeInput, ExchangeQuoteBody, ExchangeQuoteInput,
};
use crate::bodies::holds::{ChangeInput, HoldBody, HoldInput};
use crate::bodies::orders::OrderBody;
use crate::bodies::quotes::QuoteBody;
use crate::bodies::tolerant::Tolerant;
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::{HoldId, OrderId, ShowtimeId};
use crate::rights::Scope;
use serde_json::{Value, json};

pub(super) const TAG: Tag = Tag { name: "Counter", about: "Sell at the box office, void a sale, and exchange seats." };

const HOLD_ERRORS: &[Code] = &[
    Code::SeatsUnavailable,
    Code::NoSeatsFit,
    Code::AreaFull,
    Code::TooManySeats,
    Code::SeatNamedTwice,
    Code::NoSuchSeat,
    Code::NoSuchArea,
    Code::NoSuchCategory,
    Code::OutOfBounds,
    Code::ShowtimeCanceled,
    Code::Replaced,
];

const QUOTE_ERRORS: &[Code] = &[
    Code::NoSuchHold,
    Code::HoldGone,
    Code::HoldHasOrder,
    Code::NotHeld,
    Code::NoSuchSeat,
    Code::NoSuchArea,
    Code::TicketTypeNotAvailable,
    Code::OutOfBounds,
    Code::ShowtimeCanceled,
];

const PROMO_ERRORS: &[Code] = &[Code::PromoCodeUnknown, Code::PromoCodeExpired, Code::PromoCodeUsedUp];

const EXCHANGE_ERRORS: &[Code] = &[
    Code::Replaced,
    Code::WrongOrderState,
    Code::NoSuchPass,
    Code::PassNotValid,
    Code::PassUsed,
    Code::PassTransferred,
    Code::PassRefunded,
    Code::SeatRefundedBefore,
];

endpoints!(
    /// Holds seats for a customer at the counter.
    ///
    /// The hold lasts 15 minutes and has up to 100 places. The queue, the buyers' limits and the closing time do not
    /// apply, and named seats may be blocked. With `channel`, `best` also searches that channel's seats.
    pub static HOLD_AT_COUNTER: Endpoint<ShowtimeId, HoldInput, HoldBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/counter-holds")
            .for_organisation(Scope::Counter)
            .requires_idempotency_key()
            .takes(|| json!({"best": {"quantity": 3}}))
            .returns(201, "The hold")
            .errors(HOLD_ERRORS);

    /// Returns a counter hold that has not been sold.
    pub static GET_COUNTER_HOLD: Endpoint<HoldId, (), HoldBody> = Endpoint::get("/api/v1/counter-holds/{hold}")
        .for_organisation(Scope::Counter)
        .returns(200, "The hold")
        .errors(&[Code::HoldGone]);

    /// Adds and removes seats of a counter hold.
    pub static CHANGE_COUNTER_HOLD: Endpoint<HoldId, ChangeInput, HoldBody> =
        Endpoint::patch("/api/v1/counter-holds/{hold}")
            .for_organisation(Scope::Counter)
            .requires_idempotency_key()
            .takes(|| json!({"add": {"seats": ["Stalls-C-14"]}}))
            .returns(200, "The hold")
            .errors(HOLD_ERRORS)
            .errors(&[Code::HoldGone]);

    /// Releases a counter hold.
    pub static RELEASE_COUNTER_HOLD: Endpoint<HoldId, (), ()> = Endpoint::delete("/api/v1/counter-holds/{hold}")
        .for_organisation(Scope::Counter)
        .takes_idempotency_key()
        .returns_empty(204, "Released")
        .errors(&[Code::HoldGone, Code::HoldHasOrder]);

    /// Prices a counter hold.
    ///
    /// Staff may choose any ticket type that is not retired, without its limit.
    pub static QUOTE_AT_COUNTER: Endpoint<ShowtimeId, CounterQuoteInput, QuoteBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/counter-quotes")
            .for_organisation(Scope::Counter)
            .takes(|| json!({"holdId": "hold_0008000000003", "tickets": [{"seat": "Stalls-C-12", "ticketType": 1}]}))
            .returns(200, "The price")
            .errors(QUOTE_ERRORS)
            .errors(PROMO_ERRORS);

    /// Sells the places of a counter hold.
    ///
    /// Places and completes the order in one step. Charge the card terminal before this call.
    pub static SELL_AT_COUNTER: Endpoint<ShowtimeId, CounterSaleInput, OrderBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/counter-sales")
            .for_organisation(Scope::Counter)
            .requires_idempotency_key()
            .takes(|| json!({"holdId": "hold_0008000000003", "expectedTotal": eur(15_000), "method": "cash"}))
            .returns(201, "The order")
            .errors(QUOTE_ERRORS)
            .errors(PROMO_ERRORS)
            .errors(&[Code::AmountChanged]);

    /// Issues complimentary tickets.
    pub static GIVE_COMPLIMENTARY: Endpoint<ShowtimeId, ComplimentarySaleInput, OrderBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/complimentary-sales")
            .for_organisation(Scope::Counter)
            .audited_as("complimentary")
            .requires_idempotency_key()
            .takes(|| json!({"holdId": "hold_0008000000003", "expectedTotal": eur(5_000), "reason": "Press"}))
            .returns(201, "The order")
            .errors(QUOTE_ERRORS)
            .errors(&[Code::AmountChanged]);

    /// Undoes a counter sale within 30 minutes.
    ///
    /// The money is recorded as paid back in the way it was taken. Blocked seats are blocked again.
    pub static VOID_SALE: Endpoint<OrderId, (), OrderBody> = Endpoint::post("/api/v1/orders/{order}/void")
        .for_organisation(Scope::Counter)
        .audited_as("void")
        .takes_idempotency_key()
        .returns(200, "The order")
        .errors(&[Code::NotCounterSale, Code::VoidPeriodOver, Code::OrderChanged, Code::WrongOrderState])
        .errors(&[Code::PassUsed, Code::PassNotValid, Code::PassTransferred]);

    /// Prices an exchange of seats.
    pub static QUOTE_EXCHANGE: Endpoint<OrderId, ExchangeQuoteInput, ExchangeQuoteBody> =
        Endpoint::post("/api/v1/orders/{order}/exchange-quotes")
            .for_organisation(Scope::Counter)
            .takes(|| json!({"passIds": ["pass_000800000000500000007"], "holdId": "hold_0008000000003"}))
            .returns(200, "The price")
            .errors(QUOTE_ERRORS)
            .errors(EXCHANGE_ERRORS);

    /// Replaces passes with the places of a counter hold.
    ///
    /// The old passes become void, and the buyer gets the new ones by email. `total` does not change.
    pub static EXCHANGE_SEATS: Endpoint<OrderId, ExchangeInput, OrderBody> =
        Endpoint::post("/api/v1/orders/{order}/exchanges")
            .for_organisation(Scope::Counter)
            .audited_as("exchange")
            .requires_idempotency_key()
            .takes(exchange_seats_example)
            .returns(200, "The order")
            .errors(QUOTE_ERRORS)
            .errors(EXCHANGE_ERRORS)
            .errors(&[Code::AmountChanged, Code::DifferenceUnpaid, Code::AtCapacity]);

    /// Returns what an order owes.
    pub static GET_ORDER_BALANCE: Endpoint<OrderId, (), OrderBalanceBody> =
        Endpoint::get("/api/v1/orders/{order}/balance").for_organisation(Scope::Orders).returns(200, "The balance");

    /// Takes what an order owes, in cash or by terminal.
    pub static PAY_AT_COUNTER: Endpoint<OrderId, CounterPaymentInput, OrderBody> =
        Endpoint::post("/api/v1/orders/{order}/counter-payments")
            .for_organisation(Scope::Counter)
            .audited_as("counter-payment")
            .requires_idempotency_key()
            .takes(|| json!({"amount": eur(6_400), "method": "cash"}))
            .returns(200, "The order")
            .errors(&[Code::AmountChanged, Code::WrongOrderState, Code::PaymentInProgress, Code::AtCapacity]);

    /// Writes off an order's shortfall.
    pub static WRITE_OFF_SHORTFALL: Endpoint<OrderId, WriteOffInput, OrderBody> =
        Endpoint::post("/api/v1/orders/{order}/write-offs")
            .for_organisation(Scope::Money)
            .audited_as("write-off")
            .requires_idempotency_key()
            .takes(|| json!({"amount": eur(6_000), "reason": "Uncollectable"}))
            .returns(200, "The order")
            .errors(&[Code::AmountChanged, Code::WrongOrderState, Code::OutOfBounds]);

    /// Returns the rules for refunds through the API.
    pub static GET_REFUND_SETTINGS: Endpoint<(), (), Tolerant<RefundSettings>> =
        Endpoint::get("/api/v1/refund-settings")
            .for_organisation(Scope::Money)
            .returns_variant::<RefundSettings>(200, "The settings");

    /// Changes nothing: the rules for refunds are fixed.
    pub static CHANGE_REFUND_SETTINGS: Endpoint<(), RefundSettings, Tolerant<RefundSettings>> =
        Endpoint::patch("/api/v1/refund-settings")
            .for_organisation(Scope::Money)
            .takes(|| json!({"requireIdempotencyKey": true}))
            .returns_variant::<RefundSettings>(200, "The settings");

    /// Returns the limit for clerks.
    pub static GET_COUNTER_SETTINGS: Endpoint<(), (), Tolerant<CounterSettings>> =
        Endpoint::get("/api/v1/counter-settings")
            .for_organisation(Scope::Money)
            .returns_variant::<CounterSettings>(200, "The settings");

    /// Changes the limits for clerks.
    pub static CHANGE_COUNTER_SETTINGS: Endpoint<(), CounterSettingsPatch, Tolerant<CounterSettings>> =
        Endpoint::patch("/api/v1/counter-settings")
            .for_organisation(Scope::Money)
            .audited_as("seller")
            .takes_idempotency_key()
            .takes(|| json!({"limit": 200}))
            .returns_variant::<CounterSettings>(200, "The settings")
            .errors(&[Code::OutOfBounds]);

    /// Returns what a cancellation leaves to staff.
    pub static GET_CANCELLATION_TASKS: Endpoint<ShowtimeId, (), CancellationTasksBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/cancellation-tasks")
            .for_organisation(Scope::Reports)
            .returns(200, "The tasks");
);

fn eur(amount: i64) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

fn exchange_seats_example() -> Value {
    json!({
        "passIds": ["pass_000800000000500000007"],
        "holdId": "hold_0008000000003",
        "expectedDifference": eur(2_500),
        "settlement": "cash",
    })
}
