//! OpenAPI operations for buyers: catalogue, queue, holds, orders and payments.

use super::call::{Call, Group, JSON, call, number, text};
use super::schemas::Schemas;
use crate::bodies::catalogue::{EventList, EventWithShowtimes};
use crate::bodies::compact_seat_map::CompactSeatMap;
use crate::bodies::drafts::DraftBody;
use crate::bodies::draw::{DrawBody, ReceiptBody};
use crate::bodies::holds::{ChangeInput, HoldBody, HoldInput};
use crate::bodies::queue::{AdmissionGrant, LinkBody, StatusBody, TicketBody};
use crate::bodies::money::PaymentUnderWayBody;
use crate::bodies::orders::{OrderBody, OrderInput, PaidBody, PaymentInput};
use crate::bodies::passes::PassList;
use crate::bodies::seat_map::SeatMapBody;
use crate::bodies::seats::{CompactSeats, SeatsBody};
use crate::bodies::showtimes::ShowtimeBody;
use crate::code::Code;
use crate::media::Media;
use serde_json::json;
use utoipa::openapi::schema::OneOfBuilder;
use utoipa::openapi::{RefOr, Schema};

pub(super) const GROUPS: &[Group] = &[
    Group { name: "What is on", about: "Events, showtimes and their seats, for everybody.", calls: catalogue },
    Group {
        name: "The line",
        about: "Join the line of a showtime, wait until your ticket is called, and claim it. A sale with the method \
                `passthrough` has no line.",
        calls: queue,
    },
    Group { name: "Holds", about: "Keep seats for a buyer until they are paid.", calls: holds },
    Group { name: "Orders", about: "Order what is held, pay, and get the passes.", calls: orders },
];

const STREAM_TOKEN_DESCRIPTION: &str = "The buyer's token, for clients that cannot send `Authorization`. The buyer counts as present while the stream is open. \
     An invalid token is ignored.";

fn catalogue() -> Vec<Call> {
    vec![
        call("listEvents", "GET /events", "Lists the events of the catalogue.")
            .about(
                "An `Age` header tells how many seconds ago the gateway last heard of changes, if that is more than one.",
            )
            .query("q", text(), "Words in the title, description, city, performers or venue. More than 1,000 bytes match nothing.")
.query("order", super::call::one_of(&["made", "next"]), "`next`: the next show first. Default `made`.")
            .query("city", text(), "Only events in this city.")
            .query("category", text(), "Only events of this category.")
            .query("from", text(), "Only events with a showtime from this time on. A day, `2027-03-13`, is the venue's.")
            .query("to", text(), "Only events with a showtime up to this time or day.")
            .query("limit", number(1, 1_000), "How many at most. Default 50.")
            .query("cursor", text(), "The `nextCursor` of the page before.")
            .returns::<EventList<'_>>(200, "A page of events"),
        call("getEvent", "GET /events/{event}", "Shows an event with its showtimes.")
            .returns::<EventWithShowtimes<'_>>(200, "The event"),
        call("getShowtime", "GET /showtimes/{showtime}", "Shows a showtime: when, at what prices, and how it is sold.")
            .about("Organisers of the house see their drafts as well: the body of `GET /api/v1/drafts`.")
            .returns_as(200, JSON, Some(showtime_or_draft), "The showtime"),
        call("getSeatMap", "GET /venues/{venue}/seatmap", "Gives the layout of a venue, which never changes.")
            .about("Ask for the compact form by `Accept`: 60,000 seats then take less than 60 kB with gzip.")
            .header("If-None-Match", "The `ETag` that you have: 304 if it is still the same.")
            .returns::<SeatMapBody<'_>>(200, "The layout")
            .returns_as(200, Media::CompactSeatMap.name(), Some(Schemas::response::<CompactSeatMap<'_>>), "")
            .returns_empty(304, "You have it already"),
        call("getSeats", "GET /showtimes/{showtime}/seats", "Tells which seats are free.")
            .about("Ask for the compact form by `Accept`. With `since` you get only what has changed.")
            .query("since", text(), "`{history}-{sequence}` of the last answer.")
            .returns::<SeatsBody>(200, "The seats")
            .returns_as(200, Media::CompactSeats.name(), Some(Schemas::response::<CompactSeats<'_>>), ""),
        call("watchSeats", "GET /showtimes/{showtime}/live", "Opens a WebSocket that tells which seats are free.")
            .about(
                "The first message has all seats in the compact form of `GET …/seats`, the others have what changes, up to ten \
                 times a second. Send no messages. When it ends, connect again with `since`.",
            )
            .query("since", text(), "`{history}-{sequence}` of the last message.")
            .query("token", text(), STREAM_TOKEN_DESCRIPTION)
            .returns_empty(101, "The WebSocket is open")
            .errors(&[Code::UpgradeRequired, Code::TooManyStreams]),
    ]
}

fn showtime_or_draft(schemas: &mut Schemas) -> RefOr<Schema> {
    let (on_sale, draft) = (schemas.response::<ShowtimeBody>(), schemas.response::<DraftBody>());
    OneOfBuilder::new().item(on_sale).item(draft).into()
}

fn queue() -> Vec<Call> {
    vec![
        call("getLine", "GET /showtimes/{showtime}/queue", "Shows how the line stands. The same for everybody.")
            .about("While the sale gives no answer, this is the last known state, and `Age` says how many seconds old it is.")
            .returns::<StatusBody<'_>>(200, "The line"),
        call("watchLine", "GET /showtimes/{showtime}/queue/live", "Opens a stream of server-sent events about the line.")
            .about("Each event `status` has the body of `GET …/queue`. There is at most one a second.")
            .header("Last-Event-ID", "The last event that you have. Browsers send it by themselves.")
            .query("token", text(), STREAM_TOKEN_DESCRIPTION)
            .returns_as(200, "text/event-stream", None, "The stream")
            .errors(&[Code::TooManyStreams]),
        call("joinLine", "POST /showtimes/{showtime}/queue/entries", "Takes a ticket, which is a place in line.")
            .about(
                "Each buyer has one ticket in a line. Whoever has one gets the same again. Whoever missed the call, too: the \
                 ticket keeps its place, and is called before the others.",
            )
            .takes_idempotency_key()
            .returns::<TicketBody>(201, "A new ticket")
            .returns::<TicketBody>(200, "The ticket that this buyer has already")
            .errors(&[Code::WrongQueueState, Code::NoLine, Code::SaleRejects, Code::QueueFull])
            .errors(&[Code::NotEligible, Code::AlreadyUsed, Code::HasPlace]),
        call("getTicket", "GET /showtimes/{showtime}/queue/entries/{ticket}", "Shows how a ticket stands.")
            .about("Ask again after `pollAfterSeconds`.")
            .returns::<TicketBody>(200, "The ticket"),
        call(
            "claimTicket",
            "POST /showtimes/{showtime}/queue/entries/{ticket}/claim",
            "Claims a ticket that is called, and gives the token for holds.",
        )
        .takes_idempotency_key()
        .returns::<AdmissionGrant>(200, "The token")
        .errors(&[Code::NotCalledYet, Code::TicketOver, Code::WrongQueueState, Code::NoLine, Code::SaleRejects]),
        call(
            "extendTicket",
            "POST /showtimes/{showtime}/queue/entries/{ticket}/extend",
            "Gives a buyer inside more time to choose seats, and a token for it.",
        )
        .about(
            "The time ends `sessionSeconds` from now. It can be extended as often as a hold: see `holdTotalSeconds`. While \
             something is held, it goes on by itself.",
        )
        .takes_idempotency_key()
        .returns::<AdmissionGrant>(200, "The token")
        .errors(&[Code::SessionTotalReached, Code::NotAdmitted, Code::TicketOver, Code::WrongQueueState, Code::NoLine]),
        call("leaveLine", "DELETE /showtimes/{showtime}/queue/entries/{ticket}", "Gives up a place in line.")
            .takes_idempotency_key()
            .returns_empty(204, "It is given up")
            .errors(&[Code::TicketOver, Code::NoLine]),
        call(
            "linkTicket",
            "POST /showtimes/{showtime}/queue/entries/{ticket}/link",
            "Makes a link that opens this place on another device.",
        )
        .returns::<LinkBody>(200, "The link")
        .errors(&[Code::TicketOver, Code::InvalidIdempotencyKey]),
        call("getDraw", "GET /showtimes/{showtime}/queue/draw", "Publishes how the line is drawn, so that anybody can check it.")
            .about(
                "Before the opening there is only the commitment, then who takes part, then the rest. `vestibule draw verify` \
                 reads it.",
            )
            .returns::<DrawBody>(200, "What is public so far")
            .errors(&[Code::NoLine]),
        call(
            "getReceipt",
            "GET /showtimes/{showtime}/queue/entries/{ticket}/receipt",
            "Proves that a ticket takes part in the draw.",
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
        call("holdSeats", "POST /showtimes/{showtime}/holds", "Keeps seats for a buyer for a while.")
            .about(
                "Say what you want in one of three ways: `seats`, `best`, or `area` with `quantity`. Send the admission token, \
                 or the access token where the sale has no line.",
            )
            .requires_idempotency_key()
            .takes::<HoldInput>(json!({"best": {"quantity": 2, "category": "Stalls", "together": true}}))
            .returns::<HoldBody>(201, "The hold")
            .errors(SEATS)
            .errors(&[Code::CodeRequired, Code::NoSuchCode, Code::NoSuchTicket, Code::NotEligible, Code::AlreadyUsed]),
        call("getHold", "GET /holds/{hold}", "Shows a hold.").returns::<HoldBody>(200, "The hold").errors(&[Code::HoldGone]),
        call("changeHold", "PATCH /holds/{hold}", "Adds seats to a hold and takes others out, all or nothing.")
            .requires_idempotency_key()
            .takes::<ChangeInput>(json!({"add": {"seats": ["Stalls-C-13"]}, "remove": {"seats": ["Stalls-C-12"]}}))
            .returns::<HoldBody>(200, "The hold as it is now")
            .errors(SEATS)
            .errors(&[Code::HoldGone, Code::HoldHasOrder, Code::NotHeld]),
        call("extendHold", "POST /holds/{hold}/extend", "Gives the buyer of a hold more time.")
            .takes_idempotency_key()
            .returns::<HoldBody>(200, "The hold with its new end")
            .errors(&[Code::HoldGone, Code::HoldHasOrder, Code::HoldTotalReached, Code::NotAdmitted, Code::WrongQueueState]),
        call("releaseHold", "DELETE /holds/{hold}", "Gives back what is held.")
            .takes_idempotency_key()
            .returns_empty(204, "The seats are free again")
            .errors(&[Code::HoldGone, Code::HoldHasOrder]),
    ]
}

fn orders() -> Vec<Call> {
    vec![
        call("placeOrder", "POST /orders", "Makes an order of a hold.")
            .about("Its seats are kept until `payBy`.")
            .requires_idempotency_key()
            .takes::<OrderInput>(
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
            ]),
        call("getOrder", "GET /orders/{order}", "Shows an order.").returns::<OrderBody>(200, "The order"),
        call("payOrder", "POST /orders/{order}/payments", "Pays an order.")
            .about(
                "Without a token the answer is 202: send the buyer to `redirectUrl`, and read the order until it is completed. \
                 Repeated with its key, this call asks the provider how the payment stands. After `failed`, try again with a \
                 new key.",
            )
            .requires_idempotency_key()
            .takes::<PaymentInput>(json!({"method": {"type": "card", "token": "tok_ok"}}))
            .returns::<PaidBody>(200, "How the payment ended")
            .returns::<PaymentUnderWayBody>(202, "What the payment waits for")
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
        call("cancelOrder", "POST /orders/{order}/cancel", "Gives up an order that is not paid.")
            .takes_idempotency_key()
            .returns::<OrderBody>(200, "The order")
            .errors(&[Code::WrongOrderState, Code::PaymentInProgress]),
        call(
            "getPasses",
            "GET /orders/{order}/passes",
            "Gives the passes of a paid order, one for each seat or place.",
        )
        .about("Put `code` into a QR code. Doors check it offline with the keys at `/.well-known/pass-keys.json`.")
        .returns::<PassList>(200, "The passes"),
    ]
}
