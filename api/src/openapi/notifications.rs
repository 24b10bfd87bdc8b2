//! OpenAPI operations for ticket downloads, email, webhooks and the dead-letter queue.

use super::call::{Call, Group, call, file, flag};
use crate::bodies::mail::{
    BounceList, ColourInput, ContactBody, ContactInput, HolderMessageList, MailsBody, TrialMailInput, WordingInput,
};
use crate::bodies::settings::{EmailPreviewBody, WordingPatch};
use crate::bodies::webhooks::{
    DeadLetterActionBody, DeadLetterActionInput, DeadLettersBody, DeliveryBody, DeliveryList, EndpointBody,
    EndpointInput, EndpointList, EndpointPatch, FlowControlBody, FlowControlInput, SecretInput,
};
use crate::code::Code;
use serde_json::json;

pub(super) const GROUPS: &[Group] = &[
    Group { name: "Tickets on paper", about: "`Accept-Language` selects the document language.", calls: files },
    Group {
        name: "Mail",
        about: "Emails use the `Accept-Language` that the buyer sent with the order or contact details.",
        calls: mail,
    },
    Group {
        name: "Webhooks",
        about: "Events sent to your server with Standard Webhooks signatures. \
         Delivery is at least once, and by default in order per showtime.",
        calls: webhooks,
    },
    Group { name: "Dead letters", about: "Messages that relays could not deliver.", calls: dead_letters },
];

fn files() -> Vec<Call> {
    vec![
        call("getPassesPdf", "GET /orders/{order}/passes.pdf", "Returns a paid order's valid passes, one per page.")
            .query("gift", flag(), "Omits the name and prices.")
            .returns_as(200, "application/pdf", Some(file), "The PDF")
            .errors(&[Code::WrongOrderState, Code::ShowtimeCanceled, Code::PassTransferred, Code::CodesWithheld]),
        call("getCalendar", "GET /orders/{order}/calendar.ics", "Returns a calendar entry for a paid order.")
            .returns_as(200, "text/calendar", Some(file), "The entry")
            .errors(&[Code::WrongOrderState]),
    ]
}

fn mail() -> Vec<Call> {
    let wording =
        || json!({"subject": "{show}: a note from {house}", "text": "Hello {name},\n\nthe car park is closed."});
    vec![
        call(
            "getContact",
            "GET /showtimes/{showtime}/queue/entries/{ticket}/contact",
            "Returns a queue ticket's contact details.",
        )
        .returns::<ContactBody>(200, "The contact details; all `null` if none are set"),
        call(
            "setContact",
            "POST /showtimes/{showtime}/queue/entries/{ticket}/contact",
            "Requests a notification when the ticket is called.",
        )
        .about(
            "Requires an access token. Replaces the stored contact details; send empty details to \
             remove them. Contact details are deleted automatically one day after the showtime.",
        )
        .takes_idempotency_key()
        .takes::<ContactInput>(json!({"email": "buyer@example.org"}))
        .returns::<ContactBody>(200, "The stored contact details")
        .errors(&[Code::OutOfBounds, Code::NotRelayed, Code::QueueFull]),
        call("getMails", "GET /mails", "Returns your email templates and brand colour.")
            .returns::<MailsBody>(200, "The email settings"),
        call("setColour", "PATCH /mails", "Sets the brand colour of your emails and tickets.")
            .takes_idempotency_key()
            .takes::<ColourInput>(json!({"colour": "#7a1f3d"}))
            .returns_empty(204, "Updated")
            .errors(&[Code::OutOfBounds]),
        call("setWording", "POST /mails/{kind}/{language}", "Sets an email's subject and opening text.")
            .about("Dates, seats, amounts and links follow the opening text and cannot be changed.")
            .takes_idempotency_key()
            .takes::<WordingInput>(wording())
            .returns_empty(204, "Updated")
            .errors(&[Code::OutOfBounds]),
        call("previewEmail", "POST /mails/{kind}/{language}/preview", "Renders an email with sample data.")
            .about("Nothing is stored or sent.")
            .takes_optional::<WordingPatch>(json!({"subject": "Your tickets for {show}"}))
            .returns::<EmailPreviewBody>(200, "The email")
            .errors(&[Code::OutOfBounds]),
        call("previewMessage", "POST /showtimes/{showtime}/messages/preview", "Renders a message to ticket holders.")
            .about("Nothing is stored or sent. `Accept-Language` selects the language.")
            .takes::<WordingInput>(wording())
            .returns::<EmailPreviewBody>(200, "The email")
            .errors(&[Code::OutOfBounds]),
        call("resetWording", "DELETE /mails/{kind}/{language}", "Restores the default email template.")
            .takes_idempotency_key()
            .returns_empty(204, "Restored"),
        call(
            "testMail",
            "POST /mails/{kind}/{language}/test",
            "Sends a test email with sample data, up to 30 an hour.",
        )
        .takes_idempotency_key()
        .takes::<TrialMailInput>(json!({"email": "office@theatre.example"}))
        .returns_empty(202, "Queued for delivery")
        .errors(&[Code::OutOfBounds, Code::NotRelayed, Code::NoGroups, Code::TooManyRequests]),
        call("listMessages", "GET /showtimes/{showtime}/messages", "Lists your messages to ticket holders.")
            .returns::<HolderMessageList>(200, "All messages"),
        call(
            "writeToHolders",
            "POST /showtimes/{showtime}/messages",
            "Emails all ticket holders, and buyers whose bank transfer is awaited. Limited to 20 messages per showtime.",
        )
        .about(
            "For essential information about this showtime only. \
             Recipients who have unsubscribed are skipped. Do not use it for marketing.",
        )
        .takes_idempotency_key()
        .takes::<WordingInput>(wording())
        .returns_empty(202, "Queued for delivery")
        .errors(&[Code::OutOfBounds, Code::NotRelayed, Code::AtCapacity]),
call("sendNotice", "POST /showtimes/{showtime}/notices", "Emails all ticket holders an essential notice.").about("It is a message that also reaches people who have unsubscribed, so it must not advertise anything.").takes_idempotency_key()
        .takes::<WordingInput>(wording())
        .returns_empty(202, "Queued for delivery")
        .errors(&[Code::OutOfBounds, Code::NotRelayed, Code::AtCapacity]),
        call("resendTickets", "POST /orders/{order}/resend", "Resends an order's tickets or bank details.")
            .about("A paid order gets its tickets, and an order that awaits a bank transfer gets the bank details.")
            .takes_idempotency_key()
            .returns_empty(202, "Queued for delivery")
            .errors(&[Code::NotRelayed, Code::WrongOrderState, Code::OutOfBounds]),
        call("listBounces", "GET /orders/{order}/bounces", "Lists an order's bounced emails.")
            .returns::<BounceList>(200, "The most recent bounces"),
    ]
}

fn webhooks() -> Vec<Call> {
    vec![
        call("addEndpoint", "POST /webhook-endpoints", "Adds a webhook endpoint. The limit is 10.")
            .about(
                "The endpoint receives events that occur after it is added, and must respond with 2xx within \
                 15 seconds. A 410 response, or three days of failures, disables the endpoint.",
            )
            .takes_idempotency_key()
            .takes::<EndpointInput>(json!({"url": "https://shop.example/hooks", "events": ["orders.*"]}))
            .returns::<EndpointBody>(201, "The endpoint with its secret, which is returned only once")
            .errors(&[Code::OutOfBounds, Code::AtCapacity]),
        call("listEndpoints", "GET /webhook-endpoints", "Lists your endpoints.")
            .returns::<EndpointList>(200, "All endpoints"),
        call("getEndpoint", "GET /webhook-endpoints/{endpoint}", "Returns an endpoint.")
            .returns::<EndpointBody>(200, "The endpoint"),
        call("changeEndpoint", "PATCH /webhook-endpoints/{endpoint}", "Updates, enables or disables an endpoint.")
            .about(
                "If the endpoint is enabled, pending deliveries are retried immediately. \
             An empty update therefore triggers a retry.",
            )
            .takes::<EndpointPatch>(json!({"enabled": true}))
            .returns::<EndpointBody>(200, "The updated endpoint")
            .errors(&[Code::OutOfBounds]),
        call(
            "removeEndpoint",
            "DELETE /webhook-endpoints/{endpoint}",
            "Deletes an endpoint and its pending deliveries.",
        )
        .returns_empty(204, "Deleted"),
        call(
            "getFlowControl",
            "GET /webhook-endpoints/{endpoint}/flow-control",
            "Returns an endpoint's ordering and limits.",
        )
        .returns::<FlowControlBody>(200, "The settings"),
        call(
            "setFlowControl",
            "POST /webhook-endpoints/{endpoint}/flow-control",
            "Replaces an endpoint's ordering and limits.",
        )
        .about("Omitted fields get their defaults. After a change of `ordering`, new events can overtake waiting ones.")
        .takes::<FlowControlInput>(json!({"ordering": "order", "perSecond": 200, "maxConnections": 32}))
        .returns::<FlowControlBody>(200, "The settings")
        .errors(&[Code::OutOfBounds, Code::AtCapacity]),
        call("renewSecret", "POST /webhook-endpoints/{endpoint}/secret", "Rotates an endpoint's signing secret.")
            .about("For one day, webhooks are signed with both secrets, so you can switch without downtime.")
            .takes_idempotency_key()
            .takes_optional::<SecretInput>(json!({"endFormer": false}))
            .returns::<EndpointBody>(200, "The endpoint with its secret, which is returned only once"),
        call("testEndpoint", "POST /webhook-endpoints/{endpoint}/test", "Sends a single `webhooks.test` event.")
            .takes_idempotency_key()
            .returns::<DeliveryBody>(200, "The delivery result")
            .returns_empty(202, "No result yet: check the list of deliveries")
            .errors(&[Code::NotRelayed, Code::NoGroups]),
        call(
            "listDeliveries",
            "GET /webhook-endpoints/{endpoint}/deliveries",
            "Lists recent deliveries to an endpoint.",
        )
        .returns::<DeliveryList>(200, "The most recent attempts"),
        call(
            "replayDelivery",
            "POST /webhook-endpoints/{endpoint}/deliveries/{delivery}/replay",
            "Resends a delivery with its original id.",
        )
        .takes_idempotency_key()
        .returns_empty(202, "Queued for delivery"),
    ]
}

fn dead_letters() -> Vec<Call> {
    vec![
        call("getSinks", "GET /admin/sinks", "Returns outbox progress and the dead-letter queue.")
            .returns::<DeadLettersBody>(200, "The current status"),
        call("mendSink", "POST /admin/sinks/{sink}/dead-letters", "Retries or drops dead letters.")
            .takes::<DeadLetterActionInput>(json!({"action": "retry"}))
            .returns::<DeadLetterActionBody>(200, "The result")
            .errors(&[Code::OutOfBounds, Code::NoSuchDelivery]),
        call("removeSink", "DELETE /admin/sinks/{sink}", "Removes a sink that is no longer served by a relay.")
            .about(
                "A sink is the outbox for one kind of receiver. Until an unused sink is removed, \
                 the cluster retains its events, and pages announce notifications that are never sent. \
                 Drop the sink's dead letters before removing it.",
            )
            .returns_empty(204, "Removed")
            .errors(&[Code::InUse]),
    ]
}
