//! OpenAPI operations for counter sales and seat exchanges.

use super::call::{Call, Group, call};
use crate::bodies::accounting::{
    CancellationTasksBody, CounterPaymentInput, CounterSettings, OrderBalanceBody, RefundSettings, WriteOffInput,
};
use crate::bodies::counter::{
    ComplimentarySaleInput, CounterQuoteInput, CounterSaleInput, ExchangeInput, ExchangeQuoteBody, ExchangeQuoteInput,
};
use crate::bodies::holds::{ChangeInput, HoldBody, HoldInput};
use crate::bodies::orders::OrderBody;
use crate::bodies::quotes::QuoteBody;
use crate::code::Code;
use serde_json::json;

pub(super) const GROUPS: &[Group] =
    &[Group { name: "Counter", about: "Sell at the box office, void a sale, and exchange seats.", calls: counter }];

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

fn counter() -> Vec<Call> {
    let hold = "hold_0008000000003";
    let passes = ["pass_000800000000500000007"];
    let eur = |amount: i64| json!({"amount": amount, "currency": "EUR"});
    vec![
        call("holdAtCounter", "POST /showtimes/{showtime}/counter-holds", "Holds seats for a customer at the counter.")
            .about(
                "The hold lasts 15 minutes and has up to 100 places. The queue, the buyers' limits and the closing time \
                 do not apply, and named seats may be blocked. With `channel`, `best` also searches that channel's seats.",
            )
            .requires_idempotency_key()
            .takes::<HoldInput>(json!({"best": {"quantity": 3}}))
            .returns::<HoldBody>(201, "The hold")
            .errors(HOLD_ERRORS),
        call("getCounterHold", "GET /counter-holds/{hold}", "Returns a counter hold that has not been sold.")
            .returns::<HoldBody>(200, "The hold")
            .errors(&[Code::HoldGone]),
        call("changeCounterHold", "PATCH /counter-holds/{hold}", "Adds and removes seats of a counter hold.")
            .requires_idempotency_key()
            .takes::<ChangeInput>(json!({"add": {"seats": ["Stalls-C-14"]}}))
            .returns::<HoldBody>(200, "The hold")
            .errors(HOLD_ERRORS)
            .errors(&[Code::HoldGone]),
        call("releaseCounterHold", "DELETE /counter-holds/{hold}", "Releases a counter hold.")
            .takes_idempotency_key()
            .returns_empty(204, "Released")
            .errors(&[Code::HoldGone, Code::HoldHasOrder]),
        call("quoteAtCounter", "POST /showtimes/{showtime}/counter-quotes", "Prices a counter hold.")
            .about("Staff may choose any ticket type that is not retired, without its limit.")
            .takes::<CounterQuoteInput>(json!({"holdId": hold, "tickets": [{"seat": "Stalls-C-12", "ticketType": 1}]}))
            .returns::<QuoteBody>(200, "The price")
            .errors(QUOTE_ERRORS)
            .errors(PROMO_ERRORS),
        call("sellAtCounter", "POST /showtimes/{showtime}/counter-sales", "Sells the places of a counter hold.")
            .about("Places and completes the order in one step. Charge the card terminal before this call.")
            .requires_idempotency_key()
            .takes::<CounterSaleInput>(json!({"holdId": hold, "expectedTotal": eur(15_000), "method": "cash"}))
            .returns::<OrderBody>(201, "The order")
            .errors(QUOTE_ERRORS)
            .errors(PROMO_ERRORS)
            .errors(&[Code::AmountChanged]),
        call("giveComplimentary", "POST /showtimes/{showtime}/complimentary-sales", "Issues complimentary tickets.")
            .requires_idempotency_key()
            .takes::<ComplimentarySaleInput>(json!({"holdId": hold, "expectedTotal": eur(5_000), "reason": "Press"}))
            .returns::<OrderBody>(201, "The order")
            .errors(QUOTE_ERRORS)
            .errors(&[Code::AmountChanged]),
        call("voidSale", "POST /orders/{order}/void", "Undoes a counter sale within 30 minutes.")
            .about("The money is recorded as paid back in the way it was taken. Blocked seats are blocked again.")
            .takes_idempotency_key()
            .returns::<OrderBody>(200, "The order")
            .errors(&[Code::NotCounterSale, Code::VoidPeriodOver, Code::OrderChanged, Code::WrongOrderState])
            .errors(&[Code::PassUsed, Code::PassNotValid, Code::PassTransferred]),
        call("quoteExchange", "POST /orders/{order}/exchange-quotes", "Prices an exchange of seats.")
            .takes::<ExchangeQuoteInput>(json!({"passIds": passes, "holdId": hold}))
            .returns::<ExchangeQuoteBody>(200, "The price")
            .errors(QUOTE_ERRORS)
            .errors(EXCHANGE_ERRORS),
        call("exchangeSeats", "POST /orders/{order}/exchanges", "Replaces passes with the places of a counter hold.")
            .about("The old passes become void, and the buyer gets the new ones by email. `total` does not change.")
            .requires_idempotency_key()
            .takes::<ExchangeInput>(
                json!({"passIds": passes, "holdId": hold, "expectedDifference": eur(2_500), "settlement": "cash"}),
            )
            .returns::<OrderBody>(200, "The order")
            .errors(QUOTE_ERRORS)
            .errors(EXCHANGE_ERRORS)
            .errors(&[Code::AmountChanged, Code::DifferenceUnpaid, Code::AtCapacity]),
        call("getOrderBalance", "GET /orders/{order}/balance", "Returns what an order owes.")
            .returns::<OrderBalanceBody>(200, "The balance"),
        call("payAtCounter", "POST /orders/{order}/counter-payments", "Takes what an order owes, in cash or by terminal.")
            .requires_idempotency_key()
            .takes::<CounterPaymentInput>(json!({"amount": eur(6_400), "method": "cash"}))
            .returns::<OrderBody>(200, "The order")
            .errors(&[Code::AmountChanged, Code::WrongOrderState, Code::PaymentInProgress, Code::AtCapacity]),
        call("writeOffShortfall", "POST /orders/{order}/write-offs", "Writes off an order's shortfall.")
            .requires_idempotency_key()
            .takes::<WriteOffInput>(json!({"amount": eur(6_000), "reason": "Uncollectable"}))
            .returns::<OrderBody>(200, "The order")
            .errors(&[Code::AmountChanged, Code::WrongOrderState, Code::OutOfBounds]),
        call("getRefundSettings", "GET /refund-settings", "Returns the rules for refunds through the API.")
            .returns::<RefundSettings>(200, "The settings"),
        call("changeRefundSettings", "PATCH /refund-settings", "Changes nothing: the rules for refunds are fixed.")
            .takes::<RefundSettings>(json!({"requireIdempotencyKey": true}))
            .returns::<RefundSettings>(200, "The settings"),
        call("getCounterSettings", "GET /counter-settings", "Returns the limit for clerks.")
            .returns::<CounterSettings>(200, "The settings"),
        call("changeCounterSettings", "PATCH /counter-settings", "Sets the limit for clerks.")
            .takes_idempotency_key()
            .takes::<CounterSettings>(json!({"limit": 200}))
            .returns::<CounterSettings>(200, "The settings")
            .errors(&[Code::OutOfBounds]),
        call(
            "getCancellationTasks",
            "GET /showtimes/{showtime}/cancellation-tasks",
            "Returns what a cancellation leaves to staff.",
        )
        .returns::<CancellationTasksBody>(200, "The tasks"),
    ]
}
