//! OpenAPI operations for organisers: venues, events, showtimes, queue control, box office and reports.

use super::call::{Call, Group, JSON, call, file, flag, number, one_of, text};
use super::schemas::Schemas;
use crate::bodies::blocked::{
    AreaChange, AreaList, BlockInput, BlockList, CodeBody, CodeInput, SeatsNamed, UnblockInput,
};
use crate::bodies::bulk_refunds::{BulkRefundBody, BulkRefundInput};
use crate::bodies::catalogue::{EventBody, EventInput, EventPatch, MadeEvent};
use crate::bodies::drafts::{CopyInput, DraftBody, DraftInput, DraftList, PublishInput};
use crate::bodies::draw::BeaconInput;
use crate::bodies::orders::{OrderBody, OrderChange, OrderList, RefundInput, RefundedBody};
use crate::bodies::preview::Preview;
use crate::bodies::queue::{LinkBody, MessageInput};
use crate::bodies::queue_status::QueueStatusBody;
use crate::bodies::reports::{FiguresBody, FiguresList, GuestList, SalesBody, ShowtimeReport};
use crate::bodies::sale::{SaleBody, SaleInput};
use crate::bodies::sales_breakdown::SalesBreakdownBody;
use crate::bodies::settings::OwnShowtimeList;
use crate::bodies::showtimes::{MadeShowtime, OwnGroupBody, OwnGroupInput, ShowtimeBody, ShowtimeInput};
use crate::bodies::venues::{MadeVenue, NewVenueInput, VenueList};
use crate::code::Code;
use crate::words::OrderStates;
use serde_json::{Value, json};
use utoipa::PartialSchema;
use utoipa::openapi::schema::AnyOfBuilder;
use utoipa::openapi::{RefOr, Schema};

pub(super) const GROUPS: &[Group] = &[
    Group { name: "Venues", about: "Venues and their seating plans.", calls: venues },
    Group { name: "Events", about: "An organisation's catalogue.", calls: events },
    Group { name: "Showtimes", about: "Plan a showtime, put it on sale, and change how it is sold.", calls: showtimes },
    Group {
        name: "Steering a line",
        about: "Open, pause and close a queue, and show a message to waiting buyers.",
        calls: queue_control,
    },
    Group {
        name: "Seats kept back",
        about: "Block seats, or reserve them for buyers with an access code.",
        calls: blocked_seats,
    },
    Group { name: "Box office", about: "Find, update and refund orders.", calls: box_office },
    Group { name: "Reports", about: "Sales reports, statistics and guest lists.", calls: reports },
];

fn venues() -> Vec<Call> {
    vec![
        call("listVenues", "GET /venues", "Lists the venues of your organisation.")
            .query("limit", number(0, u32::MAX), "The page size. If omitted or 0, all items are returned.")
            .query("cursor", text(), "The `nextCursor` of the previous page.")
            .returns::<VenueList<'_>>(200, "The venues"),
        call("createVenue", "POST /venues", "Creates a venue from a seating plan, or from standing areas.")
            .about("The body is limited to 16 MiB.")
            .takes_idempotency_key()
            .takes::<NewVenueInput>(json!({
                "name": "Theatre Royal", "city": "London", "country": "GB", "timeZone": "Europe/London",
                "plan": {
                    "name": "Main hall",
                    "categories": [{"name": "Stalls", "color": "#8b1a1a"}],
                    "zones": [{"name": "Stalls", "position": {"x": 0, "y": 0}, "rows": [{
                        "row_number": "A", "position": {"x": 0, "y": 0}, "seats": [
                            {"seat_guid": "A-1", "seat_number": "1", "position": {"x": 0, "y": 0}, "category": "Stalls"},
                            {"seat_guid": "A-2", "seat_number": "2", "position": {"x": 50, "y": 0}, "category": "Stalls"},
                        ],
                    }]}],
                },
            }))
            .returns::<MadeVenue<'_>>(201, "The venue")
            .errors(&[Code::InvalidPlan, Code::UnknownTimeZone, Code::OutOfBounds]),
        call("previewVenue", "POST /venues/preview", "Previews the import of a seating plan or seat list.")
            .about("Nothing is stored. Send the file as the raw body: JSON, CSV or XLSX. \
             Pass the returned `plan` to `POST /api/v1/venues`.")
            .query("answers", text(), "Answers to the `questions` about this file, such as `1:sell,2:wheelchair`.")
            .takes_as("application/octet-stream", file, Value::Null)
            .returns::<Preview<'_>>(200, "The preview")
            .errors(&[Code::NotAFile, Code::InvalidPlan, Code::OutOfBounds]),
    ]
}

fn events() -> Vec<Call> {
    vec![
        super::buyers::event_search(call(
            "listOwnEvents",
            "GET /seller/events",
            "Lists your organisation's events, including those that have only drafts.",
        )),
        call("createEvent", "POST /events", "Creates an event.")
            .takes_idempotency_key()
            .takes::<EventInput>(json!({"title": "Hamlet", "category": "Theatre", "city": "London"}))
            .returns::<MadeEvent>(201, "The event")
            .errors(&[Code::OutOfBounds]),
        call("changeEvent", "PATCH /events/{event}", "Updates an event.")
            .takes_idempotency_key()
            .takes_if_match()
            .takes::<EventPatch>(json!({"description": "With one interval."}))
            .returns::<EventBody<'_>>(200, "The updated event")
            .errors(&[Code::OutOfBounds]),
        call("deleteEvent", "DELETE /events/{event}", "Deletes an event that has no showtimes.")
            .takes_idempotency_key()
            .takes_if_match()
            .returns_empty(204, "Deleted")
            .errors(&[Code::InUse]),
    ]
}

fn showtimes() -> Vec<Call> {
    const SALE: &[Code] = &[
        Code::OutOfBounds,
        Code::NoSuchEvent,
        Code::NoSuchVenue,
        Code::PriceMissing,
        Code::NoSuchCategory,
        Code::NoGroups,
    ];
    vec![
        call("createShowtime", "POST /showtimes", "Publishes a new showtime, or creates a `draft`.")
            .about(
                "Buyers can join the queue once it opens: set `sale.opensAt`, or call `openLine`. \
                 A draft may omit any field until it is published. A second showtime with the same event, \
                 time and venue is refused unless `replaces` or `alongside` names the first.",
            )
            .takes_idempotency_key()
            .takes_as(
                JSON,
                showtime_or_draft,
                json!({
                    "eventId": "event_0000000000002", "venueId": "venue_0000000000001", "startsAt": "2027-03-13T19:30:00Z",
                    "prices": {"Stalls": {"amount": 5000, "currency": "EUR"}},
                    "sale": {"method": "draw", "opensAt": "2027-01-11T09:00:00Z"},
                }),
            )
            .returns::<MadeShowtime>(201, "The showtime")
            .errors(SALE)
            .errors(&[Code::VenueTaken, Code::NoSuchShowtime]),
        call("listShowtimes", "GET /showtimes", "Lists your organisation's published showtimes, the earliest first.")
            .paged()
            .returns::<OwnShowtimeList>(200, "The showtimes"),
        call("listDrafts", "GET /drafts", "Lists your organisation's draft showtimes.")
            .query("limit", number(0, u32::MAX), "The page size. If omitted or 0, all items are returned.")
            .query("cursor", text(), "The `nextCursor` of the previous page.")
            .returns::<DraftList>(200, "The drafts"),
        call("changeDraft", "PATCH /showtimes/{showtime}", "Updates a draft.")
            .takes_idempotency_key()
            .takes_if_match()
            .takes::<DraftInput>(json!({"startsAt": ["2027-03-13T19:30:00Z", "2027-03-14T19:30:00Z"]}))
            .returns::<DraftBody>(200, "The updated draft")
            .errors(SALE)
            .errors(&[Code::AlreadyOnSale]),
        call("discardDraft", "DELETE /showtimes/{showtime}", "Deletes a draft.")
            .takes_idempotency_key()
            .returns_empty(204, "Deleted")
            .errors(&[Code::AlreadyOnSale]),
        call("publishDraft", "POST /showtimes/{showtime}/publish", "Puts a draft on sale.")
            .about("Creates one showtime for each of the draft's dates.")
            .takes_idempotency_key()
            .takes_if_match()
            .takes_optional::<PublishInput>(json!({"replaces": ["showtime_0008000000001"]}))
            .returns::<ShowtimeBody>(200, "The first showtime")
            .errors(SALE)
            .errors(&[Code::DraftIncomplete, Code::AlreadyOnSale, Code::VenueTaken, Code::OpeningPassed]),
        call("copyShowtime", "POST /showtimes/{showtime}/copy", "Copies a showtime to a draft with other dates.")
.about("On publication, the copy inherits the original's current blocked seats.")
            .takes_idempotency_key()
            .takes::<CopyInput>(json!({"startsAt": "2027-03-20T19:30:00Z"}))
            .returns::<MadeShowtime>(201, "The draft")
            .errors(SALE),
        call("getOwnGroup", "GET /showtimes/{showtime}/group", "Returns whether a showtime has a dedicated Raft group.")
            .returns::<OwnGroupBody>(200, "The showtime's group"),
        call("chooseOwnGroup", "POST /showtimes/{showtime}/group", "Assigns or releases a dedicated Raft group.")
            .about(
                "If another group is less loaded, the showtime moves there and gets a new id. Requests to \
                 the old id are served by the new one, and API keys and access codes stay valid. A showtime \
                 can move only while it has no queue tickets, holds or orders. An interrupted move finishes \
                 by itself, and the sale is closed until then.",
            )
            .takes_idempotency_key()
            .takes::<OwnGroupInput>(json!({"own": true}))
            .returns::<OwnGroupBody>(200, "The showtime's group")
            .errors(&[Code::CannotMove, Code::Replaced]),
        call("changeSale", "PATCH /showtimes/{showtime}/sale", "Updates a showtime's sale settings.")
            .takes_idempotency_key()
            .takes_if_match()
            .takes::<SaleInput>(json!({"holdSeconds": 600, "admission": {"ratePerMinute": 300}}))
            .returns::<SaleBody>(200, "The updated settings")
            .errors(&[Code::OutOfBounds, Code::WrongQueueState]),
    ]
}

fn showtime_or_draft(schemas: &mut Schemas) -> RefOr<Schema> {
    let on_sale = schemas.request::<ShowtimeInput>();
    let draft = schemas.request::<DraftInput>();
    // `anyOf`, because a complete draft matches both schemas.
    AnyOfBuilder::new().item(on_sale).item(draft).into()
}

fn queue_control() -> Vec<Call> {
    let control = |id, route, summary| {
        call(id, route, summary)
            .takes_idempotency_key()
            .returns::<QueueStatusBody<'_>>(200, "The updated queue status")
            .errors(&[
                Code::WrongQueueState,
                Code::ShowtimeCanceled,
                Code::NoLine,
                Code::SaleRejects,
                Code::BeaconMissing,
                Code::OutOfBounds,
                Code::Replaced,
            ])
    };
    vec![
        control("openLine", "POST /showtimes/{showtime}/queue/open", "Opens the queue now and starts calling buyers.")
            .about("A draw announced for later is brought forward. Its status and proof record the original time.")
            .errors(&[Code::DrawAnnounced]),
        control(
            "pauseLine",
            "POST /showtimes/{showtime}/queue/pause",
            "Pauses admissions. Admitted buyers can continue.",
        ),
        control("resumeLine", "POST /showtimes/{showtime}/queue/resume", "Resumes admissions."),
        control(
            "closeLine",
            "POST /showtimes/{showtime}/queue/close",
            "Ends the sale. Existing holds can still be ordered.",
        ),
        control(
            "awaitOpening",
            "POST /showtimes/{showtime}/queue/wait",
            "Undoes an early opening, so that the queue opens at its scheduled time.",
        ),
        control("setMessage", "POST /showtimes/{showtime}/queue/message", "Sets the message shown in the queue.")
            .takes::<MessageInput>(json!({"text": "Doors open at seven."})),
        control(
            "recordRandomness",
            "POST /showtimes/{showtime}/queue/beacon",
            "Submits the public randomness for a draw.",
        )
        .about("Gateways submit drand rounds automatically if a drand URL is configured.")
        .takes::<BeaconInput>(json!({"round": 34120622, "randomness": "b0a1"}))
        .errors(&[Code::WrongBeacon, Code::AlreadyExists]),
    ]
}

fn blocked_seats() -> Vec<Call> {
    let release = |id, route, summary| {
        call(id, route, summary)
            .takes_idempotency_key()
            .takes::<UnblockInput>(json!({"seats": ["Stalls-A-1"]}))
            .returns::<SeatsNamed>(200, "The seats")
            .errors(&[Code::NoSuchSeat, Code::OutOfBounds, Code::SeatsUnavailable])
    };
    vec![
        call("listAreas", "GET /showtimes/{showtime}/areas", "Lists the standing areas with their inventory.")
            .returns::<AreaList>(200, "The areas"),
        call("changeArea", "PATCH /showtimes/{showtime}/areas", "Sets an area's capacity or blocked places.")
            .takes_idempotency_key()
            .takes::<AreaChange>(json!({"area": "Standing", "capacity": 2800, "keptBack": 100}))
            .returns::<AreaList>(200, "The updated areas")
            .errors(&[Code::NoSuchArea, Code::OutOfBounds]),
        call("listBlocks", "GET /showtimes/{showtime}/blocks", "Lists blocked seats, grouped by reason.")
            .paged()
            .returns::<BlockList<'_>>(200, "The seats"),
        call("blockSeats", "POST /showtimes/{showtime}/blocks", "Blocks seats atomically.")
            .about("With a `channel`, buyers who have its access code can hold the seats.")
            .takes_idempotency_key()
            .takes::<BlockInput>(json!({"seats": ["Stalls-A-1", "Stalls-A-2"], "reason": "Press", "channel": "press"}))
            .returns::<SeatsNamed>(200, "The seats")
            .errors(&[Code::NoSuchSeat, Code::SeatsUnavailable, Code::OutOfBounds]),
        release("releaseSeats", "POST /showtimes/{showtime}/blocks/release", "Unblocks seats."),
        release(
            "unblockSeats",
            "DELETE /showtimes/{showtime}/blocks",
            "Unblocks seats. Prefer `POST …/blocks/release`: some proxies drop a DELETE body.",
        ),
        call(
            "createCode",
            "POST /showtimes/{showtime}/channels/{channel}/codes",
            "Creates an access code for a channel.",
        )
        .about("Codes are not stored. Repeating the request returns the same code.")
        .takes_optional::<CodeInput>(json!({"expiresAt": "2027-03-01T12:00:00Z"}))
        .returns::<CodeBody>(201, "The code")
        .errors(&[Code::OutOfBounds]),
        call(
            "revokeChannelCodes",
            "DELETE /showtimes/{showtime}/channels/{channel}/codes",
            "Revokes all codes of a sales channel.",
        )
        .about("They stop working within ten seconds. Holds and orders stay, and new codes can be issued.")
        .takes_idempotency_key()
        .returns_empty(204, "The codes are revoked")
        .errors(&[Code::OutOfBounds]),
    ]
}

fn box_office() -> Vec<Call> {
    vec![
        call("findOrders", "GET /orders", "Searches your organisation's orders, newest first.")
            .query("showtimeId", text(), "Only orders of this showtime.")
            .query("q", text(), "Searches by buyer name, email address, seat, order id, user id or whole external reference. Word order is \
                 ignored.")
            .query("userId", text(), "Only orders of this buyer.")
            .query("externalReference", text(), "Only orders with exactly this reference.")
            .query("state", OrderStates::schema(), "Only orders in this state.")
            .query("oldCodes", super::call::flag(), "Only paid orders for coming showtimes whose valid entry codes were emailed to a former address.")
            .query("limit", number(1, 1_000), "The page size. Default 100.")
            .query("cursor", text(), "The `nextCursor` of the previous page.")
            .returns::<OrderList>(200, "A page of orders")
            .errors(&[Code::NoSuchShowtime]),
        call("listOrderChanges", "GET /order-changes", "Lists your organisation's orders that are new or have changed.")
            .about(
                "Store `cursor` and send it next time: no change is missed. An order appears again after each change, \
                 and occasionally without one. A page may be short although `hasMore` is true.",
            )
            .query("since", text(), "Starts at this time (RFC 3339) instead of with all orders. Ignored with `cursor`.")
            .query("limit", number(1, 1_000), "The page size. Default 100.")
            .query("cursor", text(), "The `cursor` of the previous response.")
            .returns::<crate::bodies::shop_orders::OrderChangeList>(200, "A page of orders"),
        call("changeOrder", "PATCH /orders/{order}", "Updates an order's email address or buyer name.")
            .takes_idempotency_key()
            .takes::<OrderChange>(json!({"email": "ann@example.org"}))
            .returns::<OrderBody>(200, "The updated order")
            .about(
                "A new address replaces the order's link and the codes of its unused passes, so read the passes again. \
                 The new address gets the tickets, or the bank details if the order awaits a transfer.",
            )
            .errors(&[Code::OutOfBounds, Code::WrongOrderState, Code::AddressLimit, Code::AtCapacity]),
        call("linkOrder", "POST /orders/{order}/link", "Returns the link that opens an order's tickets on any device.")
            .about("This is the order's short link, so a new address or a reissue ends it.")
            .returns::<LinkBody>(200, "The link")
            .errors(&[Code::WrongOrderState]),
        call("refundOrders", "POST /refunds", "Refunds up to 100 orders in full.")
            .about("Each order is refunded separately. After a 503, retry with the same key to refund the rest.")
            .requires_idempotency_key()
            .takes::<BulkRefundInput>(json!({"orderIds": ["order_0008000000005"], "reason": "The balcony is closed."}))
            .returns::<BulkRefundBody>(202, "The result for each order")
            .errors(&[Code::OutOfBounds]),
        call("refundOrder", "POST /orders/{order}/refunds", "Refunds an order in full or in part.")
            .about(
                "Send `seats`, `places` or `amount`, or none of them for a full refund. \
                 `refunded` increases once the refund completes. A refund of an `amount` or of `places`, or with \
                 `keepSeats`, needs an `Idempotency-Key`, because its repetition could pay again.",
            )
            .takes_idempotency_key()
            .errors(&[Code::IdempotencyKeyRequired])
            .takes::<RefundInput>(json!({"seats": ["Stalls-C-12"], "reason": "Ill"}))
            .returns::<RefundedBody>(202, "The order, with the refund pending")
            .errors(&[
                Code::OutOfBounds,
                Code::WrongOrderState,
                Code::MoreThanDue,
                Code::NotInOrder,
                Code::NoSuchSeat,
                Code::NoSuchArea,
                Code::SeatNamedTwice,
            ]),
    ]
}

fn reports() -> Vec<Call> {
    let formats = || one_of(&["json", "csv", "xlsx"]);
    let table = |call: Call| {
        call.query("format", formats(), "The response format. Default `json`.")
            .returns_as(200, "text/csv", Some(file), "")
            .returns_as(200, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", Some(file), "")
    };
    vec![
        call(
            "getReport",
            "GET /showtimes/{showtime}/report",
            "Returns a sale's inventory, revenue and queue statistics.",
        )
        .returns::<ShowtimeReport<'_>>(200, "The report"),
        table(
            call(
                "getFigures",
                "GET /showtimes/{showtime}/figures",
                "Returns a showtime's conversion funnel and sales speed.",
            )
            .returns::<FiguresBody>(200, "The statistics")
            .errors(&[Code::Upgrading]),
        ),
        table(
            call("compareFigures", "GET /figures", "Compares the statistics of several showtimes.")
                .query("showtimeIds", text(), "Up to 20 comma-separated ids. Default: the next 20 showtimes, or for a file all upcoming ones, if there are at most 20.")
                .returns::<FiguresList>(200, "The statistics per showtime")
                .errors(&[Code::OutOfBounds, Code::NoSuchShowtime, Code::Upgrading]),
        ),
        table(
            call("getSales", "GET /showtimes/{showtime}/sales", "Lists sales by day, channel and category.")
                .paged()
                .returns::<SalesBody<'_>>(200, "The sales"),
        ),
        call(
            "getSalesBreakdown",
            "GET /showtimes/{showtime}/sales/breakdown",
            "Returns sales by ticket type, promo code and tax rate, and those of the counter.",
        )
        .returns::<SalesBreakdownBody>(200, "The sales")
        .errors(&[Code::Upgrading]),
        table(
            call("listGuests", "GET /showtimes/{showtime}/guests", "Returns the guest list, sorted by last name.")
                .query("includeBlocks", flag(), "Adds a row for each named block of seats. Only for CSV and XLSX.")
                .paged()
                .returns::<GuestList<'_>>(200, "The guest list"),
        ),
    ]
}
