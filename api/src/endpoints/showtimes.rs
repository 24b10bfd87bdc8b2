//! The endpoints for showtimes.

use crate::bodies::drafts::{CopyInput, DraftBody, DraftInput, DraftList, PublishInput};
use crate::bodies::sale::{SaleBody, SaleInput};
use crate::bodies::settings::OwnShowtimeList;
use crate::bodies::showtimes::{
    MadeShowtime, OwnGroupBody, OwnGroupInput, ShowtimeBody, ShowtimeInput, ShowtimeOrDraftInput,
};
use crate::code::Code;
use crate::endpoint::ParameterType::{Number, Text};
use crate::endpoint::{Endpoint, Tag, endpoints, query};
use crate::ids::ShowtimeId;
use crate::media::JSON;
use crate::rights::Scope;
use crate::schemas::Schemas;
use serde_json::{Value, json};
use utoipa::openapi::schema::AnyOfBuilder;
use utoipa::openapi::{RefOr, Schema};

pub(super) const TAG: Tag =
    Tag { name: "Showtimes", about: "Plan a showtime, put it on sale, and change how it is sold." };

const SALE: &[Code] = &[
    Code::OutOfBounds,
    Code::NoSuchEvent,
    Code::NoSuchVenue,
    Code::PriceMissing,
    Code::NoSuchCategory,
    Code::NoGroups,
];

endpoints!(
    /// Publishes a new showtime, or creates a `draft`.
    ///
    /// Buyers can join the queue once it opens: set `sale.opensAt`, or call `openLine`. A draft may omit any field
    /// until it is published. A second showtime with the same event, time and venue is refused unless `replaces` or
    /// `alongside` names the first.
    pub static CREATE_SHOWTIME: Endpoint<(), ShowtimeOrDraftInput, MadeShowtime> = Endpoint::post("/api/v1/showtimes")
        .for_organisation(Scope::Sales)
        .audited_as("publish")
        .takes_idempotency_key()
        .takes_as(JSON, showtime_or_draft, Some(create_showtime_example))
        .returns(201, "The showtime")
        .errors(SALE)
        .errors(&[Code::VenueTaken, Code::NoSuchShowtime]);

    /// Lists your organisation's published showtimes, the earliest first.
    pub static LIST_SHOWTIMES: Endpoint<(), (), OwnShowtimeList> =
        Endpoint::get("/api/v1/showtimes").for_organisation(Scope::Shows).paged().returns(200, "The showtimes");

    /// Lists your organisation's draft showtimes.
    pub static LIST_DRAFTS: Endpoint<(), (), DraftList> = Endpoint::get("/api/v1/drafts")
        .for_organisation(Scope::Sales)
        .parameters(&[
            query("limit", Number(0, u32::MAX), "The page size. If omitted or 0, all items are returned."),
            query("cursor", Text, "The `nextCursor` of the previous page."),
        ])
        .returns(200, "The drafts");

    /// Updates a draft.
    pub static CHANGE_DRAFT: Endpoint<ShowtimeId, DraftInput, DraftBody> =
        Endpoint::patch("/api/v1/showtimes/{showtime}")
            .for_organisation(Scope::Sales)
            .audited_as("draft")
            .takes_idempotency_key()
            .takes_if_match()
            .takes(|| json!({"startsAt": ["2027-03-13T19:30:00Z", "2027-03-14T19:30:00Z"]}))
            .returns(200, "The updated draft")
            .errors(SALE)
            .errors(&[Code::AlreadyOnSale]);

    /// Deletes a draft.
    pub static DISCARD_DRAFT: Endpoint<ShowtimeId, (), ()> = Endpoint::delete("/api/v1/showtimes/{showtime}")
        .for_organisation(Scope::Sales)
        .audited_as("draft")
        .takes_idempotency_key()
        .returns_empty(204, "Deleted")
        .errors(&[Code::AlreadyOnSale]);

    /// Puts a draft on sale.
    ///
    /// Creates one showtime for each of the draft's dates.
    pub static PUBLISH_DRAFT: Endpoint<ShowtimeId, PublishInput, ShowtimeBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/publish")
            .for_organisation(Scope::Sales)
            .audited_as("publish")
            .takes_idempotency_key()
            .takes_if_match()
            .takes(|| json!({"replaces": ["showtime_0008000000001"]}))
            .or_no_body()
            .returns(200, "The first showtime")
            .errors(SALE)
            .errors(&[Code::DraftIncomplete, Code::AlreadyOnSale, Code::VenueTaken, Code::OpeningPassed]);

    /// Copies a showtime to a draft with other dates.
    ///
    /// On publication, the copy gets the original's other settings, blocked seats and promo codes, with their times moved.
    /// It gets no personal access codes, no counts of uses, and no promo codes that staff have ended.
    pub static COPY_SHOWTIME: Endpoint<ShowtimeId, CopyInput, MadeShowtime> =
        Endpoint::post("/api/v1/showtimes/{showtime}/copy")
            .for_organisation(Scope::Sales)
            .audited_as("draft")
            .takes_idempotency_key()
            .takes(|| json!({"startsAt": "2027-03-20T19:30:00Z"}))
            .returns(201, "The draft")
            .errors(SALE);

    /// Returns whether a showtime has a dedicated Raft group.
    pub static GET_OWN_GROUP: Endpoint<ShowtimeId, (), OwnGroupBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/group")
            .for_organisation(Scope::Sales)
            .returns(200, "The showtime's group");

    /// Assigns or releases a dedicated Raft group.
    ///
    /// If another group is less loaded, the showtime moves there and gets a new id. Requests to the old id are served
    /// by the new one, and API keys and access codes stay valid. A showtime can move only while it has no queue
    /// tickets, holds or orders. An interrupted move finishes by itself, and the sale is closed until then.
    pub static CHOOSE_OWN_GROUP: Endpoint<ShowtimeId, OwnGroupInput, OwnGroupBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/group")
            .for_organisation(Scope::Sales)
            .audited_as("sale")
            .takes_idempotency_key()
            .takes(|| json!({"own": true}))
            .returns(200, "The showtime's group")
            .errors(&[Code::CannotMove, Code::Replaced]);

    /// Updates a showtime's sale settings.
    pub static CHANGE_SALE: Endpoint<ShowtimeId, SaleInput, SaleBody> =
        Endpoint::patch("/api/v1/showtimes/{showtime}/sale")
            .for_organisation(Scope::Sales)
            .audited_as("sale")
            .takes_idempotency_key()
            .takes_if_match()
            .takes(|| json!({"holdSeconds": 600, "admission": {"ratePerMinute": 300}}))
            .returns(200, "The updated settings")
            .errors(&[Code::OutOfBounds, Code::WrongQueueState]);
);

fn create_showtime_example() -> Value {
    json!({
        "eventId": "event_0000000000002",
        "venueId": "venue_0000000000001",
        "startsAt": "2027-03-13T19:30:00Z",
        "prices": {"Stalls": {"amount": 5000, "currency": "EUR"}},
        "sale": {"method": "draw", "opensAt": "2027-01-11T09:00:00Z"},
    })
}

fn showtime_or_draft(schemas: &mut Schemas) -> RefOr<Schema> {
    let on_sale = schemas.request::<ShowtimeInput>();
    let draft = schemas.request::<DraftInput>();
    // `anyOf`, because a complete draft matches both schemas.
    AnyOfBuilder::new().item(on_sale).item(draft).into()
}
