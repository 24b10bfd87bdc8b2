//! OpenAPI operations for buyers: catalogue, queue, holds, orders and payments.

use super::call::{Call, Group, JSON, call, number, text};
use super::schemas::Schemas;
use crate::bodies::catalogue::{EventList, EventWithShowtimes};
use crate::bodies::compact_seat_map::CompactSeatMap;
use crate::bodies::drafts::DraftBody;
use crate::bodies::draw::{DrawBody, ReceiptBody};
use crate::bodies::holds::{ChangeInput, HoldBody, HoldInput};
use crate::bodies::money::PaymentUnderWayBody;
use crate::bodies::order_lines::OrderPassList;
use crate::bodies::orders::{OrderBody, PaidBody};
use crate::bodies::queue::{AdmissionGrant, LinkBody, TicketBody};
use crate::bodies::queue_status::QueueStatusBody;
use crate::bodies::quotes::{QuoteBody, QuoteInput};
use crate::bodies::seat_map::SeatMapBody;
use crate::bodies::seats::{CompactSeats, SeatsBody};
use crate::bodies::shop_orders::{NewOrderInput, NewPaymentInput};
use crate::bodies::showtimes::ShowtimeBody;
use crate::code::Code;
use crate::media::Media;
use serde_json::json;
use utoipa::openapi::schema::OneOfBuilder;
use utoipa::openapi::{RefOr, Schema};

pub(super) const GROUPS: &[Group] = &[
    Group { name: "What is on", about: "The public catalogue: events, showtimes and seats.", calls: catalogue },
    Group {
        name: "The line",
        about: "Join a showtime's queue, wait until your queue ticket is called, and claim it. \
         A sale with the method `passthrough` has no queue.",
        calls: queue,
    },
    Group { name: "Holds", about: "Reserve seats for a buyer until payment.", calls: holds },
    Group { name: "Orders", about: "Order held seats, pay, and get the passes.", calls: orders },
];

const STREAM_TOKEN_DESCRIPTION: &str = "The buyer's token, for clients that cannot send `Authorization`. The buyer counts as present while the stream is open. \
     An invalid token is ignored.";

/// Declares the filters and the response of a list of events.
pub(super) fn event_search(call: Call) -> Call {
    call.about("If the gateway's cache is more than one second old, the `Age` header gives its age.")
        .query(
            "q",
            text(),
            "Searches title, description, city, performers and venue. Queries over 1,000 bytes match nothing.",
        )
        .query("order", super::call::one_of(&["made", "next"]), "`next` sorts by next showtime. Default `made`.")
        .query("city", text(), "Only events in this city.")
        .query("category", text(), "Only events of this category.")
        .query("from", text(), "Only events with a showtime at or after this time or venue-local date.")
        .query("to", text(), "Only events with a showtime up to this time or date (`2027-03-13`).")
        .query("limit", number(1, 1_000), "The page size. Default 50.")
        .query("cursor", text(), "The `nextCursor` of the previous page.")
        .returns::<EventList<'_>>(200, "A page of events")
}

fn catalogue() -> Vec<Call> {
    vec![
        event_search(call("listEvents", "GET /events", "Lists the events of the catalogue.")),
        call("getEvent", "GET /events/{event}", "Returns an event with its showtimes.")
            .returns::<EventWithShowtimes<'_>>(200, "The event"),
        call("getShowtime", "GET /showtimes/{showtime}", "Returns a showtime with its prices and sale settings.")
            .about(
                "Organisers get an `ETag`, and can also read their own drafts, in the format of `GET /api/v1/drafts`.",
            )
            .returns_as(200, JSON, Some(showtime_or_draft), "The showtime"),
        call("getSeatMap", "GET /venues/{venue}/seatmap", "Returns a venue's seat map.")
.about("Only a correction changes it, and gives it a new version. The compact form keeps removed seats, with flag 64.")
.query("version", super::call::number(1, 1_000), "A showtime's `seatMapVersion`. The default is the latest.")
            .about("Request the compact form with `Accept`: 60,000 seats then take less than 60 kB with gzip.")
            .header("If-None-Match", "Your cached `ETag`. The response is 304 if it still matches.")
            .returns::<SeatMapBody<'_>>(200, "The seat map")
            .returns_as(200, Media::CompactSeatMap.name(), Some(Schemas::response::<CompactSeatMap<'_>>), "")
            .returns_empty(304, "Not modified"),
        call("getSeats", "GET /showtimes/{showtime}/seats", "Returns seat availability.")
            .about("Request the compact form with `Accept`. With `since`, only changes are returned.")
            .query("since", text(), "`{history}-{sequence}` of the last response.")
            .returns::<SeatsBody>(200, "The seats")
            .returns_as(200, Media::CompactSeats.name(), Some(Schemas::response::<CompactSeats<'_>>), ""),
        call("watchSeats", "GET /showtimes/{showtime}/live", "Streams seat availability over a WebSocket.")
            .about(
                "The first message is a snapshot in the compact form of `GET …/seats`. Later messages are \
                 deltas, up to ten per second. Do not send messages. After a disconnect, reconnect with `since`.",
            )
            .query("since", text(), "`{history}-{sequence}` of the last message.")
            .query("token", text(), STREAM_TOKEN_DESCRIPTION)
            .returns_empty(101, "The WebSocket is open")
            .errors(&[Code::UpgradeRequired, Code::TooManyStreams]),
    ]
}

fn showtime_or_draft(schemas: &mut Schemas) -> RefOr<Schema> {
    let on_sale = schemas.response::<ShowtimeBody>();
    let draft = schemas.response::<DraftBody>();
    OneOfBuilder::new().item(on_sale).item(draft).into()
}

fn queue() -> Vec<Call> {
    vec![
        call("getLine", "GET /showtimes/{showtime}/queue", "Returns the public status of the queue.")
            .about("If the sale is unreachable, returns the last known status. `Age` gives its age in seconds.")
            .returns::<QueueStatusBody<'_>>(200, "The queue status"),
        call("watchLine", "GET /showtimes/{showtime}/queue/live", "Streams the queue status as server-sent events.")
            .about("Each `status` event has the body of `GET …/queue`. At most one is sent per second.")
            .header("Last-Event-ID", "The id of the last event received. Browsers send it automatically.")
            .query("token", text(), STREAM_TOKEN_DESCRIPTION)
            .returns_as(200, "text/event-stream", None, "The stream")
            .errors(&[Code::TooManyStreams]),
        call("joinLine", "POST /showtimes/{showtime}/queue/entries", "Joins the queue and returns a queue ticket.")
            .about(
                "Each buyer has one ticket per queue, and joining again returns the same ticket. \
                 A buyer who missed their call and rejoins keeps their position and is called first.",
            )
            .takes_idempotency_key()
            .returns::<TicketBody>(201, "A new ticket")
            .returns::<TicketBody>(200, "The buyer's existing ticket")
            .errors(&[Code::WrongQueueState, Code::NoLine, Code::SaleRejects, Code::QueueFull])
            .errors(&[Code::NotEligible, Code::AlreadyUsed, Code::HasPlace, Code::BallotDrawn]),
        call("getTicket", "GET /showtimes/{showtime}/queue/entries/{ticket}", "Returns the status of a queue ticket.")
            .about("Poll again after `pollAfterSeconds`.")
            .returns::<TicketBody>(200, "The ticket"),
        call(
            "claimTicket",
            "POST /showtimes/{showtime}/queue/entries/{ticket}/claim",
            "Claims a called queue ticket and returns an admission token for holds.",
        )
        .takes_idempotency_key()
        .returns::<AdmissionGrant>(200, "The token")
        .errors(&[
            Code::NotCalledYet,
            Code::TicketOver,
            Code::WrongQueueState,
            Code::NoLine,
            Code::SaleRejects,
        ]),
        call(
            "extendTicket",
            "POST /showtimes/{showtime}/queue/entries/{ticket}/extend",
            "Extends an admitted buyer's session and returns a new admission token.",
        )
        .about(
            "The extended session ends `sessionSeconds` from now. A session allows as many extensions \
             as a hold (see `holdTotalSeconds`). While the buyer has a hold, the session is extended \
             automatically.",
        )
        .takes_idempotency_key()
        .returns::<AdmissionGrant>(200, "The token")
        .errors(&[
            Code::SessionTotalReached,
            Code::NotAdmitted,
            Code::TicketOver,
            Code::WrongQueueState,
            Code::NoLine,
        ]),
        call("leaveLine", "DELETE /showtimes/{showtime}/queue/entries/{ticket}", "Leaves the queue.")
            .takes_idempotency_key()
            .returns_empty(204, "The buyer has left the queue")
            .errors(&[Code::TicketOver, Code::NoLine]),
        call(
            "linkTicket",
            "POST /showtimes/{showtime}/queue/entries/{ticket}/link",
            "Creates a link that opens this queue ticket on another device.",
        )
        .returns::<LinkBody>(200, "The link")
        .errors(&[Code::TicketOver, Code::InvalidIdempotencyKey]),
        call("getDraw", "GET /showtimes/{showtime}/queue/draw", "Returns the public, verifiable record of the draw.")
            .about(
                "Before the opening, the record contains only the commitment (the hash of the draw's secret). \
                 The entrants and then the result are added later. \
                 Verify the record with `vestibule draw verify`.",
            )
            .returns::<DrawBody>(200, "The record so far")
            .errors(&[Code::NoLine]),
        call(
            "getReceipt",
            "GET /showtimes/{showtime}/queue/entries/{ticket}/receipt",
            "Returns the proof that a queue ticket was entered in the draw.",
        )
        .returns::<ReceiptBody>(200, "The proof")
        .errors(&[Code::NoReceipt, Code::NoLine]),
    ]
}

fn holds() -> Vec<Call> {
    const SEATS: &[Code] = &[
        Code::SeatsUnavailable,
        Code::NoSeatsFit,
        Code::AreaFull,
        Code::NoSuchSeat,
        Code::NoSuchArea,
        Code::NoSuchCategory,
        Code::SeatNamedTwice,
        Code::LeavesOrphan,
        Code::TooManySeats,
        Code::BuyerLimit,
        Code::NeedNotStated,
        Code::OutOfBounds,
        Code::NotAdmitted,
        Code::WrongQueueState,
        Code::SaleRejects,
    ];
    vec![
        call("holdSeats", "POST /showtimes/{showtime}/holds", "Reserves seats temporarily.")
            .about(
                "Send one of `seats`, `best`, or `area` with `quantity`. Use the admission token, \
                 or the access token if the sale has no queue.",
            )
            .requires_idempotency_key()
            .takes::<HoldInput>(json!({"best": {"quantity": 2, "category": "Stalls", "together": true}}))
            .returns::<HoldBody>(201, "The hold")
            .errors(SEATS)
            .errors(&[Code::CodeRequired, Code::NoSuchCode, Code::NoSuchTicket, Code::NotEligible, Code::AlreadyUsed]),
        call("getHold", "GET /holds/{hold}", "Returns a hold.")
            .returns::<HoldBody>(200, "The hold")
            .errors(&[Code::HoldGone]),
        call("changeHold", "PATCH /holds/{hold}", "Adds and removes seats in a hold atomically.")
            .requires_idempotency_key()
            .takes::<ChangeInput>(json!({"add": {"seats": ["Stalls-C-13"]}, "remove": {"seats": ["Stalls-C-12"]}}))
            .returns::<HoldBody>(200, "The updated hold")
            .errors(SEATS)
            .errors(&[Code::HoldGone, Code::HoldHasOrder, Code::NotHeld]),
        call("extendHold", "POST /holds/{hold}/extend", "Extends a hold.")
            .takes_idempotency_key()
            .returns::<HoldBody>(200, "The hold with its new expiry")
            .errors(&[
                Code::HoldGone,
                Code::HoldHasOrder,
                Code::HoldTotalReached,
                Code::NotAdmitted,
                Code::WrongQueueState,
            ]),
        call("releaseHold", "DELETE /holds/{hold}", "Releases a hold.")
            .takes_idempotency_key()
            .returns_empty(204, "The seats are free again")
            .errors(&[Code::HoldGone, Code::HoldHasOrder]),
    ]
}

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

fn orders() -> Vec<Call> {
    vec![
        call("quoteHold", "POST /holds/{hold}/quote", "Prices a hold with ticket types and a promo code.")
            .about("A quote changes nothing. A buyer can try ten different codes in ten minutes, here and in orders.")
            .takes::<QuoteInput>(json!({"tickets": [{"seat": "Stalls-C-12", "ticketType": 1}], "promoCode": "SPRING"}))
            .returns::<QuoteBody>(200, "The price")
            .errors(&[Code::HoldGone, Code::HoldHasOrder, Code::OutOfBounds, Code::ShowtimeCanceled])
            .errors(PRICING_ERRORS),
        call("placeOrder", "POST /orders", "Creates an order from a hold.")
            .about("The seats stay reserved until `payBy`.")
            .requires_idempotency_key()
            .takes::<NewOrderInput>(
                json!({"holdId": "hold_0008000000003", "email": "ann@example.org", "name": "Ann Example"}),
            )
            .returns::<OrderBody>(201, "The order, to be paid")
            .errors(&[
                Code::NoSuchHold,
                Code::HoldGone,
                Code::HoldHasOrder,
                Code::OutOfBounds,
                Code::NoPaymentProvider,
                Code::WrongQueueState,
                Code::ShowtimeCanceled,
                Code::AddressLimit,
                Code::SharedCodeUsedUp,
                Code::AmountChanged,
            ])
            .errors(PRICING_ERRORS),
        call("getOrder", "GET /orders/{order}", "Returns an order.").returns::<OrderBody>(200, "The order"),
        call("payOrder", "POST /orders/{order}/payments", "Pays an order.")
            .about(
                "Without a card token the response is 202: send the buyer to `redirectUrl` and poll the order \
                 until it is completed. Repeating the request with the same idempotency key queries the \
                 provider for the payment's status. After `failed`, retry with a new key.",
            )
            .requires_idempotency_key()
            .takes::<NewPaymentInput>(json!({"method": {"type": "card", "token": "tok_ok"}}))
            .returns::<PaidBody>(200, "The payment's outcome")
            .returns::<PaymentUnderWayBody>(202, "The payment is in progress")
            .errors(&[
                Code::WrongOrderState,
                Code::PaymentInProgress,
                Code::UnknownCard,
                Code::NoPaymentProvider,
                Code::PaymentRefused,
                Code::ProviderUnavailable,
                Code::OutOfBounds,
                Code::AtCapacity,
            ]),
        call("cancelOrder", "POST /orders/{order}/cancel", "Cancels an unpaid order.")
            .takes_idempotency_key()
            .returns::<OrderBody>(200, "The order")
            .errors(&[Code::WrongOrderState, Code::PaymentInProgress]),
        call(
            "getPasses",
            "GET /orders/{order}/passes",
            "Returns the passes of a paid order, one per seat or standing place.",
        )
        .about(
            "Render `code` as a QR code. Scanners verify it offline with the keys at \
         `/.well-known/pass-keys.json`.",
        )
        .returns::<OrderPassList>(200, "The passes"),
    ]
}
