//! OpenAPI operations for organisers: venues, events, showtimes, queue control, box office and reports.

use super::call::{Call, Group, JSON, call, file, number, one_of, text};
use super::schemas::Schemas;
use crate::bodies::catalogue::{EventBody, EventInput, EventPatch, MadeEvent};
use crate::bodies::drafts::{CopyInput, DraftBody, DraftInput, DraftList, PublishInput};
use crate::bodies::draw::BeaconInput;
use crate::bodies::blocked::{
    AreaChange, AreaList, BlockInput, BlockList, CodeBody, CodeInput, SeatsNamed, UnblockInput,
};
use crate::bodies::queue::{LinkBody, MessageInput, StatusBody};
use crate::bodies::orders::{OrderBody, OrderChange, OrderList, RefundInput, RefundedBody};
use crate::bodies::preview::Preview;
use crate::bodies::reports::{FiguresBody, FiguresList, GuestList, SaleReport, SalesBody};
use crate::bodies::sale::{SaleBody, SaleInput};
use crate::bodies::showtimes::{MadeShowtime, OwnGroupBody, OwnGroupInput, ShowtimeBody, ShowtimeInput};
use crate::bodies::venues::{MadeVenue, VenueInput, VenueList};
use crate::code::Code;
use crate::words::OrderStates;
use serde_json::{Value, json};
use utoipa::PartialSchema;
use utoipa::openapi::schema::AnyOfBuilder;
use utoipa::openapi::{RefOr, Schema};

pub(super) const GROUPS: &[Group] = &[
    Group { name: "Venues", about: "Where shows take place, with their seats.", calls: venues },
    Group { name: "Events", about: "The catalogue of a house.", calls: events },
    Group { name: "Showtimes", about: "Plan a showtime, put it on sale, and change how it is sold.", calls: showtimes },
    Group {
        name: "Steering a line",
        about: "Open, pause and close a line, and talk to those who wait.",
        calls: queue_control,
    },
    Group {
        name: "Seats kept back",
        about: "Keep seats from the sale, or for those who have a code.",
        calls: blocked_seats,
    },
    Group { name: "Box office", about: "Find orders, change them, and give money back.", calls: box_office },
    Group { name: "Reports", about: "What was sold, and who comes.", calls: reports },
];

fn venues() -> Vec<Call> {
    vec![
        call("listVenues", "GET /venues", "Lists the venues of your organisation.")
            .query("limit", number(0, u32::MAX), "The most items to return. Without it, or with 0, all are returned.")
            .query("cursor", text(), "The `nextCursor` of the page before.")
            .returns::<VenueList<'_>>(200, "The venues"),
        call("createVenue", "POST /venues", "Makes a venue of a seating plan.")
            .about("The body can have 16 MiB.")
            .takes_idempotency_key()
            .takes::<VenueInput>(json!({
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
        call("previewVenue", "POST /venues/preview", "Shows what would become of a seating plan or a seat list.")
            .about("Nothing is stored. The file itself is the body: JSON, CSV or XLSX. `plan` of the answer is what `POST /api/v1/venues` takes.")
            .query("answers", text(), "Answers to the `questions` about this file, such as `1:sell,2:wheelchair`.")
            .takes_as("application/octet-stream", file, Value::Null)
            .returns::<Preview<'_>>(200, "What was understood")
            .errors(&[Code::NotAFile, Code::InvalidPlan, Code::OutOfBounds]),
    ]
}

fn events() -> Vec<Call> {
    vec![
        call("createEvent", "POST /events", "Makes an event.")
            .takes_idempotency_key()
            .takes::<EventInput>(json!({"title": "Hamlet", "category": "Theatre", "city": "London"}))
            .returns::<MadeEvent>(201, "The event")
            .errors(&[Code::OutOfBounds]),
        call("changeEvent", "PATCH /events/{event}", "Changes any part of an event.")
            .takes_idempotency_key()
            .takes_if_match()
            .takes::<EventPatch>(json!({"description": "With one interval."}))
            .returns::<EventBody<'_>>(200, "The event as it is now")
            .errors(&[Code::OutOfBounds]),
        call("deleteEvent", "DELETE /events/{event}", "Deletes an event that has no showtimes.")
            .takes_idempotency_key()
            .takes_if_match()
            .returns_empty(204, "It is gone")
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
        call("createShowtime", "POST /showtimes", "Puts a showtime on sale, or plans one with `draft`.")
            .about(
                "A draft can lack anything until it is published. The same event at the same moment in the same venue is refused \
                 until you name the other showtime in `replaces` or `alongside`.",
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
        call("listDrafts", "GET /drafts", "Lists the showtimes that the house plans.")
            .query("limit", number(0, u32::MAX), "The most items to return. Without it, or with 0, all are returned.")
            .query("cursor", text(), "The `nextCursor` of the page before.")
            .returns::<DraftList>(200, "The drafts"),
        call("changeDraft", "PATCH /showtimes/{showtime}", "Changes any part of a draft.")
            .takes_idempotency_key()
            .takes_if_match()
            .takes::<DraftInput>(json!({"startsAt": ["2027-03-13T19:30:00Z", "2027-03-14T19:30:00Z"]}))
            .returns::<DraftBody>(200, "The draft as it is now")
            .errors(SALE)
            .errors(&[Code::AlreadyOnSale]),
        call("discardDraft", "DELETE /showtimes/{showtime}", "Throws a draft away.")
            .takes_idempotency_key()
            .returns_empty(204, "It is gone")
            .errors(&[Code::AlreadyOnSale]),
        call("publishDraft", "POST /showtimes/{showtime}/publish", "Puts a draft on sale.")
            .about("A draft with several dates becomes one showtime for each.")
            .takes_idempotency_key()
            .takes_if_match()
            .takes_optional::<PublishInput>(json!({"replaces": ["showtime_0008000000001"]}))
            .returns::<ShowtimeBody>(200, "The first showtime")
            .errors(SALE)
            .errors(&[Code::DraftIncomplete, Code::AlreadyOnSale, Code::VenueTaken, Code::OpeningPassed]),
        call("copyShowtime", "POST /showtimes/{showtime}/copy", "Plans the same again at other times.")
.about("What the original keeps back when the copy is published is kept back there too.")
            .takes_idempotency_key()
            .takes::<CopyInput>(json!({"startsAt": "2027-03-20T19:30:00Z"}))
            .returns::<MadeShowtime>(201, "The draft")
            .errors(SALE),
        call("getOwnGroup", "GET /showtimes/{showtime}/group", "Tells whether a showtime has a group of the cluster for itself.")
            .returns::<OwnGroupBody>(200, "Its group"),
        call("chooseOwnGroup", "POST /showtimes/{showtime}/group", "Gives a showtime a group for itself, or takes that back.")
            .about(
                "If another group is emptier, the showtime moves there and gets a new id: its old page leads to the new one, and \
                 access codes have to be made anew. It moves only while nobody has joined its line, or holds or has ordered a seat. \
                 If the answer is lost, repeat the call with the same key: until then its sale may be closed.",
            )
            .takes_idempotency_key()
            .takes::<OwnGroupInput>(json!({"own": true}))
            .returns::<OwnGroupBody>(200, "Its group")
            .errors(&[Code::CannotMove, Code::Replaced]),
        call("changeSale", "PATCH /showtimes/{showtime}/sale", "Changes any part of how a showtime is sold.")
            .takes_idempotency_key()
            .takes_if_match()
            .takes::<SaleInput>(json!({"holdSeconds": 600, "admission": {"ratePerMinute": 300}}))
            .returns::<SaleBody>(200, "All settings as they are now")
            .errors(&[Code::OutOfBounds, Code::WrongQueueState]),
    ]
}

fn showtime_or_draft(schemas: &mut Schemas) -> RefOr<Schema> {
    let (on_sale, draft) = (schemas.request::<ShowtimeInput>(), schemas.request::<DraftInput>());
    // `anyOf`, because a complete draft matches both schemas.
    AnyOfBuilder::new().item(on_sale).item(draft).into()
}

fn queue_control() -> Vec<Call> {
    let control = |id, route, summary| {
        call(id, route, summary).takes_idempotency_key().returns::<StatusBody<'_>>(200, "The line as it is now").errors(&[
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
        control("openLine", "POST /showtimes/{showtime}/queue/open", "Opens a line now: buyers are called.")
            .about("A draw that was announced for later is moved to now. Its status and its proof say from when.")
            .errors(&[Code::DrawAnnounced]),
        control("pauseLine", "POST /showtimes/{showtime}/queue/pause", "Calls nobody for a while. Those inside go on."),
        control("resumeLine", "POST /showtimes/{showtime}/queue/resume", "Calls buyers again after a pause."),
        control(
            "closeLine",
            "POST /showtimes/{showtime}/queue/close",
            "Ends the sale. What is held can still be bought.",
        ),
        control(
            "awaitOpening",
            "POST /showtimes/{showtime}/queue/wait",
            "Has a line that was opened early wait for its time again.",
        ),
        control("setMessage", "POST /showtimes/{showtime}/queue/message", "Tells everybody in line something.")
            .takes::<MessageInput>(json!({"text": "Doors open at seven."})),
        control(
            "recordRandomness",
            "POST /showtimes/{showtime}/queue/beacon",
            "Brings a draw the public randomness that it waits for.",
        )
        .about("Gateways do this by themselves for rounds of drand, where they are told where to fetch them.")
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
        call("listAreas", "GET /showtimes/{showtime}/areas", "Lists the areas for standing, with their places.")
            .returns::<AreaList>(200, "The areas"),
        call("changeArea", "PATCH /showtimes/{showtime}/areas", "Changes the places of an area, or keeps some back.")
            .takes_idempotency_key()
            .takes::<AreaChange>(json!({"area": "Standing", "capacity": 2800, "keptBack": 100}))
            .returns::<AreaList>(200, "The areas as they are now")
            .errors(&[Code::NoSuchArea, Code::OutOfBounds]),
        call("listBlocks", "GET /showtimes/{showtime}/blocks", "Lists the seats that are kept back, by reason.")
            .returns::<BlockList<'_>>(200, "The seats"),
        call("blockSeats", "POST /showtimes/{showtime}/blocks", "Keeps seats back, all or none.")
            .about("With a `channel`, those who have a code for it can hold them.")
            .takes_idempotency_key()
            .takes::<BlockInput>(json!({"seats": ["Stalls-A-1", "Stalls-A-2"], "reason": "Press", "channel": "press"}))
            .returns::<SeatsNamed>(200, "The seats")
            .errors(&[Code::NoSuchSeat, Code::SeatsUnavailable, Code::OutOfBounds]),
        release("releaseSeats", "POST /showtimes/{showtime}/blocks/release", "Puts seats that were kept back on sale."),
        release(
            "unblockSeats",
            "DELETE /showtimes/{showtime}/blocks",
            "Does the same. Some proxies drop the body: use the other.",
        ),
        call(
            "createCode",
            "POST /showtimes/{showtime}/channels/{channel}/codes",
            "Makes a code for the seats of a channel.",
        )
        .about("Nothing is stored: the same request gets the same code again.")
        .takes_optional::<CodeInput>(json!({"expiresAt": "2027-03-01T12:00:00Z"}))
        .returns::<CodeBody>(201, "The code")
        .errors(&[Code::OutOfBounds]),
    ]
}

fn box_office() -> Vec<Call> {
    vec![
        call("findOrders", "GET /orders", "Finds orders of the house, the newest first.")
            .query("showtimeId", text(), "Only orders of this showtime.")
            .query("q", text(), "Words of the name or address in any order, a seat, or the id of an order.")
            .query("state", OrderStates::schema(), "Only orders in this state.")
            .query("limit", number(1, 1_000), "How many at most. Default 100.")
            .query("cursor", text(), "The `nextCursor` of the page before.")
            .returns::<OrderList>(200, "A page of orders")
            .errors(&[Code::NoSuchShowtime]),
        call("changeOrder", "PATCH /orders/{order}", "Sends the tickets of an order elsewhere, or changes the buyer's name.")
            .takes_idempotency_key()
            .takes::<OrderChange>(json!({"email": "ann@example.org"}))
            .returns::<OrderBody>(200, "The order as it is now")
            .errors(&[Code::OutOfBounds, Code::WrongOrderState]),
        call("linkOrder", "POST /orders/{order}/link", "Makes a link that opens the tickets of an order on any device.")
            .returns::<LinkBody>(200, "The link")
            .errors(&[Code::WrongOrderState]),
        call("refundOrder", "POST /orders/{order}/refunds", "Gives money back, for a whole order or a part of it.")
            .about(
                "Name `seats`, `places` or an `amount`, or none of them for the whole order. `refunded` grows once the money has \
                 gone back.",
            )
            .takes_idempotency_key()
            .takes::<RefundInput>(json!({"seats": ["Stalls-C-12"], "reason": "Ill"}))
            .returns::<RefundedBody>(202, "The order. The money is on its way")
            .errors(&[Code::OutOfBounds, Code::WrongOrderState, Code::MoreThanDue, Code::NotInOrder, Code::NoSuchSeat, Code::NoSuchArea, Code::SeatNamedTwice]),
    ]
}

fn reports() -> Vec<Call> {
    let formats = || one_of(&["json", "csv", "xlsx"]);
    let table = |call: Call| {
        call.query("format", formats(), "As a file for a spreadsheet. Default `json`.")
            .returns_as(200, "text/csv", Some(file), "")
            .returns_as(200, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", Some(file), "")
    };
    vec![
        call(
            "getReport",
            "GET /showtimes/{showtime}/report",
            "Gives the figures of a sale: seats, money and the line.",
        )
        .returns::<SaleReport<'_>>(200, "The figures"),
        table(
            call(
                "getFigures",
                "GET /showtimes/{showtime}/figures",
                "Tells how far buyers got, where they gave up, and how fast a showtime sold.",
            )
            .returns::<FiguresBody>(200, "The figures")
            .errors(&[Code::Upgrading]),
        ),
        table(
            call("compareFigures", "GET /figures", "Gives the figures of several showtimes side by side.")
                .query("showtimeIds", text(), "Up to 20 ids, with commas between them. Default: the next 20 showtimes.")
                .returns::<FiguresList>(200, "The figures of each")
                .errors(&[Code::OutOfBounds, Code::NoSuchShowtime, Code::Upgrading]),
        ),
        table(
            call("getSales", "GET /showtimes/{showtime}/sales", "Lists what was sold by day, channel and category.")
                .returns::<SalesBody<'_>>(200, "What was sold"),
        ),
        table(
            call("listGuests", "GET /showtimes/{showtime}/guests", "Lists who comes, by last name.")
                .returns::<GuestList<'_>>(200, "Who comes"),
        ),
    ]
}
