//! The endpoints for settings.

use crate::bodies::about::PictureBody;
use crate::bodies::mail::WordingBody;
use crate::bodies::money::TransferTermsBody;
use crate::bodies::readiness::ReadinessBody;
use crate::bodies::sale::SaleBody;
use crate::bodies::settings::{
    FactsBody, FactsPatch, PriceListBody, RetentionPatch, SellerSettingsBody, TransferTermsPatch, VenueSettingsBody,
    WordingPatch,
};
use crate::bodies::teams::RetentionBody;
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::{EventId, ShowtimeId, VenueId};
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag = Tag {
    name: "Settings",
    about: "Read settings with GET, and change them with PATCH at the same path. Omitted fields are unchanged.",
};

endpoints!(
    /// Returns a venue without its seats.
    pub static GET_VENUE: Endpoint<VenueId, (), VenueSettingsBody> = Endpoint::get("/api/v1/venues/{venue}")
        .for_organisation(Scope::Sales)
        .returns(200, "The venue, with an `ETag`");

    /// Returns your organisation's contact details, terms and bank account.
    pub static GET_SELLER: Endpoint<(), (), SellerSettingsBody> =
        Endpoint::get("/api/v1/seller").for_organisation(Scope::Sales).returns(200, "The settings");

    /// Lists what would stop a draft, a sale or a round, and the other dates of its event.
    pub static GET_READINESS: Endpoint<ShowtimeId, (), ReadinessBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/readiness")
            .for_organisation(Scope::Sales)
            .returns(200, "The warnings");

    /// Returns the sale settings of a showtime or draft.
    ///
    /// The `ETag` covers the showtime's start, prices and sale settings.
    pub static GET_SALE: Endpoint<ShowtimeId, (), SaleBody> = Endpoint::get("/api/v1/showtimes/{showtime}/sale")
        .for_organisation(Scope::Sales)
        .returns(200, "The settings, with an `ETag`");

    /// Returns the prices of a published showtime.
    ///
    /// The `ETag` covers the showtime's start, prices and sale settings.
    pub static GET_PRICES: Endpoint<ShowtimeId, (), PriceListBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/prices")
            .for_organisation(Scope::Sales)
            .returns(200, "The prices, with an `ETag`");

    /// Returns running time, interval, door time and minimum age.
    pub static GET_FACTS: Endpoint<EventId, (), FactsBody> =
        Endpoint::get("/api/v1/events/{event}/facts").for_organisation(Scope::Sales).returns(200, "The facts");

    /// Updates running time, interval, door time or minimum age.
    pub static CHANGE_FACTS: Endpoint<EventId, FactsPatch, FactsBody> = Endpoint::patch("/api/v1/events/{event}/facts")
        .for_organisation(Scope::Sales)
        .audited_as("event")
        .takes_idempotency_key()
        .takes(|| json!({"ageMin": 12}))
        .returns(200, "The facts")
        .errors(&[Code::OutOfBounds]);

    /// Returns the URLs of an event's picture.
    pub static GET_PICTURE: Endpoint<EventId, (), Option<PictureBody>> =
        Endpoint::get("/api/v1/events/{event}/picture")
            .for_organisation(Scope::Sales)
            .returns_variant::<PictureBody>(200, "The picture")
            .returns_empty(204, "The event has no picture");

    /// Updates a sale's bank transfer terms.
    pub static CHANGE_TRANSFER_TERMS: Endpoint<ShowtimeId, TransferTermsPatch, TransferTermsBody> =
        Endpoint::patch("/api/v1/showtimes/{showtime}/transfer")
            .for_organisation(Scope::Sales)
            .audited_as("sale")
            .takes_idempotency_key()
            .takes(|| json!({"days": 10}))
            .returns(200, "The terms")
            .errors(&[Code::OutOfBounds]);

    /// Updates the retention period for personal data in orders.
    pub static CHANGE_RETENTION: Endpoint<(), RetentionPatch, RetentionBody> = Endpoint::patch("/api/v1/retention")
        .for_organisation(Scope::Privacy)
        .takes(|| json!({"months": 24}))
        .returns(200, "The setting")
        .errors(&[Code::OutOfBounds]);

    /// Returns an email template.
    pub static GET_WORDING: Endpoint<(String, String), (), WordingBody> =
        Endpoint::get("/api/v1/mails/{kind}/{language}").for_organisation(Scope::Post).returns(200, "The template");

    /// Updates an email's subject or opening text.
    pub static CHANGE_WORDING: Endpoint<(String, String), WordingPatch, WordingBody> =
        Endpoint::patch("/api/v1/mails/{kind}/{language}")
            .for_organisation(Scope::Post)
            .audited_as("mail")
            .takes_idempotency_key()
            .takes(|| json!({"subject": "Your tickets for {show}"}))
            .returns(200, "The template")
            .errors(&[Code::OutOfBounds]);
);
