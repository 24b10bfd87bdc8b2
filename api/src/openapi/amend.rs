//! OpenAPI operations for amending published showtimes, event information and ticket links.

use super::call::{Call, Group, call, file};
use crate::bodies::about::{AboutBody, FactsInput, SellerInput, VenuePatch};
use crate::bodies::amend::{CancelInput, JobList, PricesInput, RepaymentBody, RescheduleInput};
use crate::bodies::passes::ShortLinkBody;
use crate::bodies::showtimes::ShowtimeBody;
use crate::code::Code;
use serde_json::{Value, json};

pub(super) const GROUPS: &[Group] = &[
    Group { name: "Corrections", about: "Reschedule, reprice or cancel a showtime.", calls: corrections },
    Group { name: "About a show", about: "An event's picture, details, venues and seller.", calls: about },
    Group { name: "Links to tickets", about: "Open the tickets of an order in any browser.", calls: links },
];

fn corrections() -> Vec<Call> {
    vec![
        call("moveShowtime", "POST /showtimes/{showtime}/move", "Reschedules a showtime.")
            .about(
                "Tickets stay valid. The closing time, the entry windows and the last dates for transfers and returns \
                 keep their distance from the start in local time, and unpaid transfers and scanner keys follow. \
                 A `Vestibule-Warning` header names each phase or tier that no longer fits. \
                 Any showtimes replaced by this one are also rescheduled.",
            )
            .takes_idempotency_key()
            .takes_if_match()
            .takes::<RescheduleInput>(json!({"startsAt": "2027-04-10T18:30:00Z", "reason": "The singer is ill."}))
            .returns::<ShowtimeBody>(200, "The updated showtime")
            .errors(&[Code::OutOfBounds, Code::VenueTaken, Code::ShowtimeCanceled, Code::Replaced, Code::InUse]),
        call("listJobs", "GET /jobs", "Lists your organisation's unfinished changes.")
            .about("A change that was interrupted after its first step is finished automatically.")
            .returns::<JobList>(200, "The jobs"),
        call("changePrices", "PATCH /showtimes/{showtime}/prices", "Changes prices, up to 100 times.")
            .about("Existing holds and orders keep their original prices, also for refunds.")
            .takes_idempotency_key()
            .takes_if_match()
            .takes::<PricesInput>(json!({"prices": {"Stalls": {"amount": 4500, "currency": "EUR"}}}))
            .returns::<ShowtimeBody>(200, "The updated showtime")
            .errors(&[Code::OutOfBounds, Code::NoSuchCategory, Code::ShowtimeCanceled, Code::AtCapacity]),
        call("cancelShowtime", "POST /showtimes/{showtime}/cancel", "Cancels a showtime permanently.")
            .about(
                "The sale ends, unpaid orders are cancelled, and all others are refunded. \
             Refunds run in the background and survive crashes.",
            )
            .takes_idempotency_key()
            .takes::<CancelInput>(json!({"reason": "A storm is coming."}))
            .returns::<RepaymentBody>(202, "The refund progress")
            .errors(&[Code::OutOfBounds]),
        call("getRepayment", "GET /showtimes/{showtime}/repayment", "Returns a showtime's refund progress.")
            .returns::<RepaymentBody>(200, "The refund progress"),
    ]
}

fn about() -> Vec<Call> {
    vec![
        call("getAbout", "GET /events/{event}/about", "Returns the public information about an event.")
            .about("Cached for up to ten seconds.")
            .returns::<AboutBody<'_>>(200, "Facts, picture, venues and seller"),
        call("setFacts", "POST /events/{event}/facts", "Sets running time, interval, door time and minimum age.")
            .about("Omitted fields are cleared. To keep them, use `changeFacts`.")
            .takes_idempotency_key()
            .takes::<FactsInput>(json!({"lengthMinutes": 165, "intervalMinutes": 20, "ageMin": 12}))
            .returns_empty(204, "Updated")
            .errors(&[Code::OutOfBounds]),
        call("setPicture", "POST /events/{event}/picture", "Uploads or replaces an event's picture.")
            .about(
                "Send the file as the raw body: JPEG, PNG or WebP, at most 5 MiB and 25 megapixels. \
                 The image is re-encoded in two small sizes. Each organisation has a quota of 16 MiB, \
                 enough for more than 100 pictures.",
            )
            .takes_idempotency_key()
            .takes_as("application/octet-stream", file, Value::Null)
            .returns_empty(204, "Stored")
            .errors(&[Code::NoPicture, Code::AtCapacity, Code::NoGroups]),
        call("removePicture", "DELETE /events/{event}/picture", "Deletes an event's picture.")
            .takes_idempotency_key()
            .returns_empty(204, "Deleted")
            .errors(&[Code::NoGroups]),
        call("changeVenue", "PATCH /venues/{venue}", "Changes the name, the time zone or the address of a venue.")
            .takes_idempotency_key()
            .takes_if_match()
            .takes::<VenuePatch>(json!({"address": "12 Market Street"}))
            .returns_empty(204, "Updated")
            .errors(&[Code::OutOfBounds, Code::UnknownTimeZone]),
        call("changeSeller", "PATCH /seller", "Updates your organisation's contact details, terms and settings.")
            .takes_idempotency_key()
            .takes::<SellerInput>(
                json!({"email": "tickets@theatre.example", "termsUrl": "https://theatre.example/terms"}),
            )
            .returns_empty(204, "Updated")
            .errors(&[Code::OutOfBounds, Code::SignInAgain]),
    ]
}

fn links() -> Vec<Call> {
    vec![
        call("getShortLink", "GET /orders/{order}/short-link", "Returns the short link to an order's tickets.")
            .returns::<ShortLinkBody>(200, "The link"),
        call("reissuePasses", "POST /orders/{order}/reissue", "Replaces an order's short link and its entry codes.")
            .about("The buyer is emailed the new tickets, and their pending transfers are taken back. Passes that were used or accepted by somebody keep their codes.")
            .takes_idempotency_key()
            .returns::<ShortLinkBody>(200, "The new link")
            .errors(&[Code::AtCapacity]),
        call("renewShortLink", "POST /orders/{order}/short-link", "Replaces an order's short link, up to 31 times.")
            .about("The old link stops working, but the entry codes that it showed stay valid. `reissuePasses` replaces both.")
            .takes_idempotency_key()
            .returns::<ShortLinkBody>(200, "The new link")
            .errors(&[Code::AtCapacity]),
    ]
}
