//! The endpoints for profiles.

use crate::bodies::about::{AboutBody, FactsInput, SellerInput, VenuePatch};
use crate::code::Code;
use crate::endpoint::{Endpoint, Raw, Tag, endpoints};
use crate::ids::{EventId, VenueId};
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "About a show", about: "An event's picture, details, venues and seller." };

endpoints!(
    /// Returns the public information about an event.
    ///
    /// Cached for up to ten seconds.
    pub static GET_ABOUT: Endpoint<EventId, (), AboutBody> =
        Endpoint::get("/api/v1/events/{event}/about").for_anybody().returns(200, "Facts, picture, venues and seller");

    /// Sets running time, interval, door time and minimum age.
    ///
    /// Omitted fields are cleared. To keep them, use `changeFacts`.
    pub static SET_FACTS: Endpoint<EventId, FactsInput, ()> = Endpoint::post("/api/v1/events/{event}/facts")
        .for_organisation(Scope::Sales)
        .audited_as("event")
        .takes_idempotency_key()
        .takes(|| json!({"lengthMinutes": 165, "intervalMinutes": 20, "ageMin": 12}))
        .returns_empty(204, "Updated")
        .errors(&[Code::OutOfBounds]);

    /// Uploads or replaces an event's picture.
    ///
    /// Send the file as the raw body: JPEG, PNG or WebP, at most 5 MiB and 25 megapixels. The image is re-encoded in
    /// two small sizes. Each organisation has a quota of 16 MiB, enough for more than 100 pictures.
    pub static SET_PICTURE: Endpoint<EventId, Raw, ()> = Endpoint::post("/api/v1/events/{event}/picture")
        .for_organisation(Scope::Sales)
        .audited_as("event")
        .takes_idempotency_key()
        .takes_file()
        .returns_empty(204, "Stored")
        .errors(&[Code::NoPicture, Code::AtCapacity, Code::NoGroups]);

    /// Deletes an event's picture.
    pub static REMOVE_PICTURE: Endpoint<EventId, (), ()> = Endpoint::delete("/api/v1/events/{event}/picture")
        .for_organisation(Scope::Sales)
        .audited_as("event")
        .takes_idempotency_key()
        .returns_empty(204, "Deleted")
        .errors(&[Code::NoGroups]);

    /// Changes the name, the time zone or the address of a venue.
    pub static CHANGE_VENUE: Endpoint<VenueId, VenuePatch, ()> = Endpoint::patch("/api/v1/venues/{venue}")
        .for_organisation(Scope::Sales)
        .audited_as("venue")
        .takes_idempotency_key()
        .takes_if_match()
        .takes(|| json!({"address": "12 Market Street"}))
        .returns_empty(204, "Updated")
        .errors(&[Code::OutOfBounds, Code::UnknownTimeZone]);

    /// Updates your organisation's contact details, terms and settings.
    pub static CHANGE_SELLER: Endpoint<(), SellerInput, ()> = Endpoint::patch("/api/v1/seller")
        .for_organisation(Scope::Sales)
        .audited_as("seller")
        .takes_idempotency_key()
        .takes(|| json!({"email": "tickets@theatre.example", "termsUrl": "https://theatre.example/terms"}))
        .returns_empty(204, "Updated")
        .errors(&[Code::OutOfBounds, Code::SignInAgain]);
);
