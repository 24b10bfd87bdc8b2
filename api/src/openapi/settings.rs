//! OpenAPI operations that read an organisation's settings, and change them in part.

use super::call::{Call, Group, call};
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
use serde_json::json;

pub(super) const GROUPS: &[Group] = &[Group {
    name: "Settings",
    about: "Read settings with GET, and change them with PATCH at the same path. Omitted fields are unchanged.",
    calls: settings,
}];

fn settings() -> Vec<Call> {
    const VERSION: &str = "The `ETag` covers the showtime's start, prices and sale settings.";
    vec![
        call("getVenue", "GET /venues/{venue}", "Returns a venue without its seats.")
            .returns::<VenueSettingsBody>(200, "The venue, with an `ETag`"),
        call("getSeller", "GET /seller", "Returns your organisation's contact details, terms and bank account.")
            .returns::<SellerSettingsBody>(200, "The settings"),
        call(
            "getReadiness",
            "GET /showtimes/{showtime}/readiness",
            "Lists what would stop a draft, a sale or a round.",
        )
        .returns::<ReadinessBody>(200, "The warnings"),
        call("getSale", "GET /showtimes/{showtime}/sale", "Returns the sale settings of a showtime or draft.")
            .about(VERSION)
            .returns::<SaleBody>(200, "The settings, with an `ETag`"),
        call("getPrices", "GET /showtimes/{showtime}/prices", "Returns the prices of a published showtime.")
            .about(VERSION)
            .returns::<PriceListBody>(200, "The prices, with an `ETag`"),
        call("getFacts", "GET /events/{event}/facts", "Returns running time, interval, door time and minimum age.")
            .returns::<FactsBody>(200, "The facts"),
        call("changeFacts", "PATCH /events/{event}/facts", "Updates running time, interval, door time or minimum age.")
            .takes_idempotency_key()
            .takes::<FactsPatch>(json!({"ageMin": 12}))
            .returns::<FactsBody>(200, "The facts")
            .errors(&[Code::OutOfBounds]),
        call("getPicture", "GET /events/{event}/picture", "Returns the URLs of an event's picture.")
            .returns::<PictureBody<'_>>(200, "The picture")
            .returns_empty(204, "The event has no picture"),
        call("changeTransferTerms", "PATCH /showtimes/{showtime}/transfer", "Updates a sale's bank transfer terms.")
            .takes_idempotency_key()
            .takes::<TransferTermsPatch>(json!({"days": 10}))
            .returns::<TransferTermsBody>(200, "The terms")
            .errors(&[Code::OutOfBounds]),
        call("changeRetention", "PATCH /retention", "Updates the retention period for personal data in orders.")
            .takes::<RetentionPatch>(json!({"months": 24}))
            .returns::<RetentionBody>(200, "The setting")
            .errors(&[Code::OutOfBounds]),
        call("getWording", "GET /mails/{kind}/{language}", "Returns an email template.")
            .returns::<WordingBody>(200, "The template"),
        call("changeWording", "PATCH /mails/{kind}/{language}", "Updates an email's subject or opening text.")
            .takes_idempotency_key()
            .takes::<WordingPatch>(json!({"subject": "Your tickets for {show}"}))
            .returns::<WordingBody>(200, "The template")
            .errors(&[Code::OutOfBounds]),
    ]
}
