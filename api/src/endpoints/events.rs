//! The endpoints for events.

use super::catalogue::EVENT_SEARCH;
use crate::bodies::catalogue::{EventBody, EventInput, EventList, EventPatch, MadeEvent};
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::EventId;
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Events", about: "An organisation's catalogue." };

endpoints!(
    /// Lists your organisation's events, including those that have only drafts.
    ///
    /// If the gateway's cache is more than one second old, the `Age` header gives its age.
    pub static LIST_OWN_EVENTS: Endpoint<(), (), EventList> = Endpoint::get("/api/v1/seller/events")
        .for_organisation(Scope::Shows)
        .parameters(EVENT_SEARCH)
        .returns(200, "A page of events");

    /// Creates an event.
    pub static CREATE_EVENT: Endpoint<(), EventInput, MadeEvent> = Endpoint::post("/api/v1/events")
        .for_organisation(Scope::Sales)
        .audited_as("event")
        .takes_idempotency_key()
        .takes(|| json!({"title": "Hamlet", "category": "Theatre", "city": "London"}))
        .returns(201, "The event")
        .errors(&[Code::OutOfBounds]);

    /// Updates an event.
    pub static CHANGE_EVENT: Endpoint<EventId, EventPatch, EventBody> = Endpoint::patch("/api/v1/events/{event}")
        .for_organisation(Scope::Sales)
        .audited_as("event")
        .takes_idempotency_key()
        .takes_if_match()
        .takes(|| json!({"description": "With one interval."}))
        .returns(200, "The updated event")
        .errors(&[Code::OutOfBounds]);

    /// Deletes an event that has no showtimes.
    pub static DELETE_EVENT: Endpoint<EventId, (), ()> = Endpoint::delete("/api/v1/events/{event}")
        .for_organisation(Scope::Sales)
        .audited_as("event")
        .takes_idempotency_key()
        .takes_if_match()
        .returns_empty(204, "Deleted")
        .errors(&[Code::InUse]);
);
