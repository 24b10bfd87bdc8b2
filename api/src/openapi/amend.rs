//! OpenAPI operations for amending published showtimes, event information and ticket links.

use super::call::{Call, Group, call, file};
use crate::bodies::about::{AboutBody, FactsInput, SellerInput, VenuePatch};
use crate::bodies::amend::{CancelInput, MoveInput, PricesInput, RepaymentBody};
use crate::bodies::passes::ShortLinkBody;
use crate::bodies::showtimes::ShowtimeBody;
use crate::code::Code;
use serde_json::{Value, json};

pub(super) const GROUPS: &[Group] = &[
    Group { name: "Corrections", about: "Move a showtime, change its prices, or call it off.", calls: corrections },
    Group { name: "About a show", about: "Its picture and facts, the way there, and who sells.", calls: about },
    Group { name: "Links to tickets", about: "Open the tickets of an order in any browser.", calls: links },
];

fn corrections() -> Vec<Call> {
    vec![
        call("moveShowtime", "POST /showtimes/{showtime}/move", "Gives a showtime another start.")
            .about("Tickets stay valid. The end of a running sale keeps its distance to the start. Sales that this one has replaced move along.")
            .takes_idempotency_key()
            .takes::<MoveInput>(json!({"startsAt": "2027-04-10T18:30:00Z", "reason": "The singer is ill."}))
            .returns::<ShowtimeBody>(200, "The showtime as it is now")
            .errors(&[Code::OutOfBounds, Code::VenueTaken, Code::ShowtimeCanceled, Code::Replaced, Code::InUse]),
        call("changePrices", "PATCH /showtimes/{showtime}/prices", "Changes prices, up to 100 times.")
            .about("Holds and orders that exist keep their prices, and are refunded at those.")
            .takes_idempotency_key()
            .takes::<PricesInput>(json!({"prices": {"Stalls": {"amount": 4500, "currency": "EUR"}}}))
            .returns::<ShowtimeBody>(200, "The showtime as it is now")
            .errors(&[Code::OutOfBounds, Code::NoSuchCategory, Code::ShowtimeCanceled, Code::AtCapacity]),
        call("cancelShowtime", "POST /showtimes/{showtime}/cancel", "Calls a showtime off, for good.")
            .about("The sale ends, unpaid orders are cancelled, and all others are refunded. That goes on by itself, whatever crashes.")
            .takes_idempotency_key()
            .takes::<CancelInput>(json!({"reason": "A storm is coming."}))
            .returns::<RepaymentBody>(202, "How far the refunds are")
            .errors(&[Code::OutOfBounds]),
        call("getRepayment", "GET /showtimes/{showtime}/repayment", "Tells how far buyers have got their money back.")
            .returns::<RepaymentBody>(200, "How far the refunds are"),
    ]
}

fn about() -> Vec<Call> {
    vec![
        call("getAbout", "GET /events/{event}/about", "Tells what buyers are told of an event.")
            .about("It may be ten seconds old.")
            .returns::<AboutBody<'_>>(200, "Facts, picture, venues and seller"),
        call("setFacts", "POST /events/{event}/facts", "Sets length, interval, doors and age.")
            .takes_idempotency_key()
            .takes::<FactsInput>(json!({"lengthMinutes": 165, "intervalMinutes": 20, "ageMin": 12}))
            .returns_empty(204, "They are set")
            .errors(&[Code::OutOfBounds]),
        call("setPicture", "POST /events/{event}/picture", "Gives an event a picture, in place of its last one.")
            .about(
                "The file itself is the body: JPEG, PNG or WebP, of at most 5 MiB and 25 megapixels. It is written anew, in two \
                 small sizes. An organisation has room for 16 MiB of those, which is more than 100 pictures.",
            )
            .takes_idempotency_key()
            .takes_as("application/octet-stream", file, Value::Null)
            .returns_empty(204, "It is stored")
            .errors(&[Code::NoPicture, Code::AtCapacity, Code::NoGroups]),
        call("removePicture", "DELETE /events/{event}/picture", "Takes the picture of an event away.")
            .takes_idempotency_key()
            .returns_empty(204, "It is gone")
            .errors(&[Code::NoGroups]),
        call("changeVenue", "PATCH /venues/{venue}", "Changes the name, the time zone or the address of a venue.")
            .takes_idempotency_key()
            .takes::<VenuePatch>(json!({"address": "12 Market Street"}))
            .returns_empty(204, "It is changed")
            .errors(&[Code::OutOfBounds, Code::UnknownTimeZone]),
        call("changeSeller", "PATCH /seller", "Changes how buyers reach your organisation, and its terms.")
            .takes_idempotency_key()
            .takes::<SellerInput>(json!({"email": "tickets@theatre.example", "termsUrl": "https://theatre.example/terms"}))
            .returns_empty(204, "It is changed")
            .errors(&[Code::OutOfBounds, Code::SignInAgain]),
    ]
}

fn links() -> Vec<Call> {
    vec![
        call("getShortLink", "GET /orders/{order}/short-link", "Gives the short link to the tickets of an order.")
            .returns::<ShortLinkBody>(200, "The link"),
        call("renewShortLink", "POST /orders/{order}/short-link", "Replaces that link, up to 31 times.")
            .about("The old one opens nothing any more. The codes of the passes stay as they are.")
            .takes_idempotency_key()
            .returns::<ShortLinkBody>(200, "The new link")
            .errors(&[Code::AtCapacity]),
    ]
}
