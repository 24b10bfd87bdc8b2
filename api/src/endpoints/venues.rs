//! The endpoints for venues.

use crate::bodies::preview::Preview;
use crate::bodies::venues::{MadeVenue, VenueInput, VenueList};
use crate::code::Code;
use crate::endpoint::ParameterType::{Number, Text};
use crate::endpoint::{Endpoint, Raw, Tag, endpoints, query};
use crate::rights::Scope;
use serde_json::{Value, json};

pub(super) const TAG: Tag = Tag { name: "Venues", about: "Venues and their seating plans." };

endpoints!(
    /// Lists the venues of your organisation.
    pub static LIST_VENUES: Endpoint<(), (), VenueList> = Endpoint::get("/api/v1/venues")
        .for_organisation(Scope::Sales)
        .parameters(&[
            query("limit", Number(0, u32::MAX), "The page size. If omitted or 0, all items are returned."),
            query("cursor", Text, "The `nextCursor` of the previous page."),
        ])
        .returns(200, "The venues");

    /// Creates a venue from a seating plan, or from standing areas.
    ///
    /// The body is limited to 16 MiB.
    pub static CREATE_VENUE: Endpoint<(), VenueInput, MadeVenue> = Endpoint::post("/api/v1/venues")
        .for_organisation(Scope::Sales)
        .audited_as("venue")
        .takes_idempotency_key()
        .takes(create_venue_example)
        .returns(201, "The venue")
        .errors(&[Code::InvalidPlan, Code::UnknownTimeZone, Code::OutOfBounds]);

    /// Previews the import of a seating plan or seat list.
    ///
    /// Nothing is stored. Send the file as the raw body: JSON, CSV or XLSX. Pass the returned `plan` to `POST
    /// /api/v1/venues`.
    pub static PREVIEW_VENUE: Endpoint<(), Raw, Preview> = Endpoint::post("/api/v1/venues/preview")
        .for_organisation(Scope::Sales)
        .parameters(&[query(
            "answers",
            Text,
            "Answers to the `questions` about this file, such as `1:sell,2:wheelchair`.",
        )])
        .takes_file()
        .returns(200, "The preview")
        .errors(&[Code::NotAFile, Code::InvalidPlan, Code::OutOfBounds]);
);

fn create_venue_example() -> Value {
    json!({
        "name": "Theatre Royal",
        "city": "London",
        "country": "GB",
        "timeZone": "Europe/London",
        "plan": {
            "name": "Main hall",
            "categories": [{"name": "Stalls", "color": "#8b1a1a"}],
            "zones": [
                {
                    "name": "Stalls",
                    "position": {"x": 0, "y": 0},
                    "rows": [
                        {
                            "row_number": "A",
                            "position": {"x": 0, "y": 0},
                            "seats": [
                                {
                                    "seat_guid": "A-1",
                                    "seat_number": "1",
                                    "position": {"x": 0, "y": 0},
                                    "category": "Stalls",
                                },
                                {
                                    "seat_guid": "A-2",
                                    "seat_number": "2",
                                    "position": {"x": 50, "y": 0},
                                    "category": "Stalls",
                                },
                            ],
                        },
                    ],
                },
            ],
        },
    })
}
