//! OpenAPI operations for ticket downloads, email, webhooks and the dead-letter queue.

use super::call::{Call, Group, call, file, flag};
use crate::bodies::mail::{
    BounceList, ColourInput, ContactBody, ContactInput, HolderMessageList, MailsBody, TrialMailInput, WordingInput,
};
use crate::bodies::webhooks::{
    DeadLettersBody, DeliveryBody, DeliveryList, EndpointBody, EndpointInput, EndpointList, EndpointPatch, DeadLetterActionInput,
    DeadLetterActionBody, SecretInput,
};
use crate::code::Code;
use serde_json::json;

pub(super) const GROUPS: &[Group] = &[
    Group { name: "Tickets on paper", about: "In the language of `Accept-Language`.", calls: files },
    Group {
        name: "Mail",
        about: "Buyers are written to in the `Accept-Language` with which they ordered, or left their contact.",
        calls: mail,
    },
    Group {
        name: "Webhooks",
        about: "Events for a server of yours, signed as Standard Webhooks says: at least once, and in order for each showtime.",
        calls: webhooks,
    },
    Group { name: "Dead letters", about: "What relays could not deliver.", calls: dead_letters },
];

fn files() -> Vec<Call> {
    vec![
        call("getPassesPdf", "GET /orders/{order}/passes.pdf", "Gives the valid passes of a paid order, a page each.")
            .query("gift", flag(), "Without name and prices.")
            .returns_as(200, "application/pdf", Some(file), "The PDF")
            .errors(&[Code::WrongOrderState, Code::ShowtimeCanceled]),
        call("getCalendar", "GET /orders/{order}/calendar.ics", "Gives the show of a paid order for a calendar.")
            .returns_as(200, "text/calendar", Some(file), "The entry")
            .errors(&[Code::WrongOrderState]),
    ]
}

fn mail() -> Vec<Call> {
    let wording =
        || json!({"subject": "{show}: a note from {house}", "text": "Hello {name},\n\nthe car park is closed."});
    vec![
        call("getContact", "GET /showtimes/{showtime}/queue/entries/{ticket}/contact", "Tells how you hear of your turn.")
            .returns::<ContactBody>(200, "The ways; all `null` if there is none"),
        call("setContact", "POST /showtimes/{showtime}/queue/entries/{ticket}/contact", "Asks for a message when the ticket is called.")
            .about("It needs an access token, and replaces the last contact; an empty one removes that. A day after the show it is removed anyway.")
            .takes_idempotency_key()
            .takes::<ContactInput>(json!({"email": "buyer@example.org"}))
            .returns::<ContactBody>(200, "The ways, as they are stored")
            .errors(&[Code::OutOfBounds, Code::NotRelayed, Code::QueueFull]),
        call("getMails", "GET /mails", "Gives the words and the colour of your mails.").returns::<MailsBody>(200, "All of them"),
        call("setColour", "PATCH /mails", "Sets the colour of your mails and tickets.")
            .takes_idempotency_key()
            .takes::<ColourInput>(json!({"colour": "#7a1f3d"}))
            .returns_empty(204, "It is set")
            .errors(&[Code::OutOfBounds]),
        call("setWording", "POST /mails/{kind}/{language}", "Sets the subject and the opening of a mail.")
            .about("Dates, seats, amounts and links follow below them, and cannot be changed.")
            .takes_idempotency_key()
            .takes::<WordingInput>(wording())
            .returns_empty(204, "They are set")
            .errors(&[Code::OutOfBounds]),
        call("resetWording", "DELETE /mails/{kind}/{language}", "Goes back to the usual words.").takes_idempotency_key().returns_empty(204, "It has"),
        call("testMail", "POST /mails/{kind}/{language}/test", "Sends a mail with sample facts, up to 30 an hour.")
            .takes_idempotency_key()
            .takes::<TrialMailInput>(json!({"email": "office@theatre.example"}))
            .returns_empty(202, "A relay will send it")
            .errors(&[Code::OutOfBounds, Code::NotRelayed, Code::NoGroups]),
        call("listMessages", "GET /showtimes/{showtime}/messages", "Lists your messages to ticket holders.").returns::<HolderMessageList>(200, "All of them"),
        call("writeToHolders", "POST /showtimes/{showtime}/messages", "Writes to all who have tickets now, up to 20 times.")
            .about("It is for what they need to know about this show. It has no way to unsubscribe, so it is not for advertising.")
            .takes_idempotency_key()
            .takes::<WordingInput>(wording())
            .returns_empty(202, "A relay will send it")
            .errors(&[Code::OutOfBounds, Code::NotRelayed, Code::AtCapacity]),
        call("resendTickets", "POST /orders/{order}/resend", "Sends the tickets of a paid order again.")
            .takes_idempotency_key()
            .returns_empty(202, "A relay will send them")
            .errors(&[Code::NotRelayed, Code::WrongOrderState]),
        call("listBounces", "GET /orders/{order}/bounces", "Lists the mails of an order that have not arrived.").returns::<BounceList>(200, "The last ones"),
    ]
}

fn webhooks() -> Vec<Call> {
    vec![
        call("addEndpoint", "POST /webhook-endpoints", "Adds an endpoint, up to 10.")
            .about("It gets all events after this answer. Answer with 2xx within 15 seconds. After a 410, or three days of failures, it is switched off.")
            .takes_idempotency_key()
            .takes::<EndpointInput>(json!({"url": "https://shop.example/hooks", "events": ["orders.*"]}))
            .returns::<EndpointBody>(201, "The endpoint with its secret, which is shown only now")
            .errors(&[Code::OutOfBounds, Code::AtCapacity]),
        call("listEndpoints", "GET /webhook-endpoints", "Lists your endpoints.").returns::<EndpointList>(200, "All of them"),
        call("getEndpoint", "GET /webhook-endpoints/{endpoint}", "Gives an endpoint.").returns::<EndpointBody>(200, "The endpoint"),
        call("changeEndpoint", "PATCH /webhook-endpoints/{endpoint}", "Changes an endpoint, or switches it on or off.")
            .about("If it is on, what waits for it is tried at once. So an empty change is a retry.")
            .takes::<EndpointPatch>(json!({"enabled": true}))
            .returns::<EndpointBody>(200, "The endpoint as it is now")
            .errors(&[Code::OutOfBounds]),
        call("removeEndpoint", "DELETE /webhook-endpoints/{endpoint}", "Removes an endpoint, with all that waits for it.").returns_empty(204, "It is gone"),
        call("renewSecret", "POST /webhook-endpoints/{endpoint}/secret", "Gives an endpoint a new secret.")
            .about("For a day each webhook has two signatures, so that you can change yours without a gap.")
            .takes_idempotency_key()
            .takes_optional::<SecretInput>(json!({"endFormer": false}))
            .returns::<EndpointBody>(200, "The endpoint with its secret, which is shown only now"),
        call("testEndpoint", "POST /webhook-endpoints/{endpoint}/test", "Sends an event of the type `webhooks.test`, once.")
            .takes_idempotency_key()
            .returns::<DeliveryBody>(200, "What came of it")
            .returns_empty(202, "There is no result yet: it will be among the deliveries")
            .errors(&[Code::NotRelayed, Code::NoGroups]),
        call("listDeliveries", "GET /webhook-endpoints/{endpoint}/deliveries", "Lists what was sent to an endpoint lately.").returns::<DeliveryList>(200, "The last tries"),
        call("replayDelivery", "POST /webhook-endpoints/{endpoint}/deliveries/{delivery}/replay", "Sends one of those again, under its id.")
            .takes_idempotency_key()
            .returns_empty(202, "A relay will send it"),
    ]
}

fn dead_letters() -> Vec<Call> {
    vec![
        call("getSinks", "GET /admin/sinks", "Tells how far relays have come, and what is parked.").returns::<DeadLettersBody>(200, "As of now"),
        call("mendSink", "POST /admin/sinks/{sink}/dead-letters", "Retries or drops what is parked.")
            .takes::<DeadLetterActionInput>(json!({"action": "retry"}))
            .returns::<DeadLetterActionBody>(200, "It is done")
            .errors(&[Code::OutOfBounds, Code::NoSuchDelivery]),
        call("removeSink", "DELETE /admin/sinks/{sink}", "Removes a sink that no relay is to serve any more.")
            .about("Otherwise groups keep events for it, and pages promise what nobody sends. Drop its dead letters first.")
            .returns_empty(204, "It is gone")
            .errors(&[Code::InUse]),
    ]
}
