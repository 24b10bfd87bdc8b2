//! The endpoints for emails.

use crate::bodies::mail::{
    BounceList, ColourInput, ContactBody, ContactInput, HolderMessageList, MailsBody, TrialMailInput, WordingInput,
};
use crate::bodies::settings::{EmailPreviewBody, WordingPatch};
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::{OrderId, ShowtimeId, TicketId};
use crate::rights::Scope;
use serde_json::{Value, json};

pub(super) const TAG: Tag = Tag {
    name: "Mail",
    about: "Emails use the `Accept-Language` that the buyer sent with the order or contact details.",
};

endpoints!(
    /// Returns a queue ticket's contact details.
    pub static GET_CONTACT: Endpoint<(ShowtimeId, TicketId), (), ContactBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/queue/entries/{ticket}/contact")
            .for_owner()
            .returns(200, "The contact details; all `null` if none are set");

    /// Requests a notification when the ticket is called.
    ///
    /// Requires an access token. Replaces the stored contact details; send empty details to remove them. Contact
    /// details are deleted automatically one day after the showtime.
    pub static SET_CONTACT: Endpoint<(ShowtimeId, TicketId), ContactInput, ContactBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/queue/entries/{ticket}/contact")
            .for_owner()
            .takes_idempotency_key()
            .takes(|| json!({"email": "buyer@example.org"}))
            .returns(200, "The stored contact details")
            .errors(&[Code::OutOfBounds, Code::NotRelayed, Code::QueueFull]);

    /// Returns your email templates and brand colour.
    pub static GET_MAILS: Endpoint<(), (), MailsBody> =
        Endpoint::get("/api/v1/mails").for_organisation(Scope::Post).returns(200, "The email settings");

    /// Sets the brand colour of your emails and tickets.
    pub static SET_COLOUR: Endpoint<(), ColourInput, ()> = Endpoint::patch("/api/v1/mails")
        .for_organisation(Scope::Post)
        .audited_as("mail")
        .takes_idempotency_key()
        .takes(|| json!({"colour": "#7a1f3d"}))
        .returns_empty(204, "Updated")
        .errors(&[Code::OutOfBounds]);

    /// Sets an email's subject and opening text.
    ///
    /// Dates, seats, amounts and links follow the opening text and cannot be changed.
    pub static SET_WORDING: Endpoint<(String, String), WordingInput, ()> =
        Endpoint::post("/api/v1/mails/{kind}/{language}")
            .for_organisation(Scope::Post)
            .audited_as("mail")
            .takes_idempotency_key()
            .takes(set_wording_example)
            .returns_empty(204, "Updated")
            .errors(&[Code::OutOfBounds]);

    /// Renders an email with sample data.
    ///
    /// Nothing is stored or sent.
    pub static PREVIEW_EMAIL: Endpoint<(String, String), WordingPatch, EmailPreviewBody> =
        Endpoint::post("/api/v1/mails/{kind}/{language}/preview")
            .for_organisation(Scope::Post)
            .takes(|| json!({"subject": "Your tickets for {show}"}))
            .or_no_body()
            .returns(200, "The email")
            .errors(&[Code::OutOfBounds]);

    /// Renders a message to ticket holders.
    ///
    /// Nothing is stored or sent. `Accept-Language` selects the language.
    pub static PREVIEW_MESSAGE: Endpoint<ShowtimeId, WordingInput, EmailPreviewBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/messages/preview")
            .for_organisation(Scope::Sales)
            .takes(preview_message_example)
            .returns(200, "The email")
            .errors(&[Code::OutOfBounds]);

    /// Restores the default email template.
    pub static RESET_WORDING: Endpoint<(String, String), (), ()> = Endpoint::delete("/api/v1/mails/{kind}/{language}")
        .for_organisation(Scope::Post)
        .audited_as("mail")
        .takes_idempotency_key()
        .returns_empty(204, "Restored");

    /// Sends a test email with sample data, up to 30 an hour.
    pub static TEST_MAIL: Endpoint<(String, String), TrialMailInput, ()> =
        Endpoint::post("/api/v1/mails/{kind}/{language}/test")
            .for_organisation(Scope::Post)
            .audited_as("mail")
            .takes_idempotency_key()
            .takes(|| json!({"email": "office@theatre.example"}))
            .returns_empty(202, "Queued for delivery")
            .errors(&[Code::OutOfBounds, Code::NotRelayed, Code::NoGroups, Code::TooManyRequests]);

    /// Lists your messages to ticket holders.
    pub static LIST_MESSAGES: Endpoint<ShowtimeId, (), HolderMessageList> =
        Endpoint::get("/api/v1/showtimes/{showtime}/messages")
            .for_organisation(Scope::Sales)
            .returns(200, "All messages");

    /// Emails all ticket holders, and buyers whose bank transfer is awaited. Limited to 20 messages per showtime.
    ///
    /// For essential information about this showtime only. Recipients who have unsubscribed are skipped. Do not use it
    /// for marketing.
    pub static WRITE_TO_HOLDERS: Endpoint<ShowtimeId, WordingInput, ()> =
        Endpoint::post("/api/v1/showtimes/{showtime}/messages")
            .for_organisation(Scope::Sales)
            .audited_as("message")
            .takes_idempotency_key()
            .takes(write_to_holders_example)
            .returns_empty(202, "Queued for delivery")
            .errors(&[Code::OutOfBounds, Code::NotRelayed, Code::AtCapacity]);

    /// Emails all ticket holders an essential notice.
    ///
    /// It is a message that also reaches people who have unsubscribed, so it must not advertise anything.
    pub static SEND_NOTICE: Endpoint<ShowtimeId, WordingInput, ()> =
        Endpoint::post("/api/v1/showtimes/{showtime}/notices")
            .for_organisation(Scope::Sales)
            .audited_as("message")
            .takes_idempotency_key()
            .takes(send_notice_example)
            .returns_empty(202, "Queued for delivery")
            .errors(&[Code::OutOfBounds, Code::NotRelayed, Code::AtCapacity]);

    /// Resends an order's tickets or bank details.
    ///
    /// A paid order gets its tickets, and an order that awaits a bank transfer gets the bank details.
    pub static RESEND_TICKETS: Endpoint<OrderId, (), ()> = Endpoint::post("/api/v1/orders/{order}/resend")
        .for_organisation(Scope::Orders)
        .audited_as("resend")
        .takes_idempotency_key()
        .returns_empty(202, "Queued for delivery")
        .errors(&[Code::NotRelayed, Code::WrongOrderState, Code::OutOfBounds]);

    /// Lists an order's bounced emails.
    pub static LIST_BOUNCES: Endpoint<OrderId, (), BounceList> = Endpoint::get("/api/v1/orders/{order}/bounces")
        .for_organisation(Scope::Orders)
        .returns(200, "The most recent bounces");
);

fn set_wording_example() -> Value {
    json!({"subject": "{show}: a note from {house}", "text": "Hello {name},\n\nthe car park is closed."})
}

fn preview_message_example() -> Value {
    json!({"subject": "{show}: a note from {house}", "text": "Hello {name},\n\nthe car park is closed."})
}

fn write_to_holders_example() -> Value {
    json!({"subject": "{show}: a note from {house}", "text": "Hello {name},\n\nthe car park is closed."})
}

fn send_notice_example() -> Value {
    json!({"subject": "{show}: a note from {house}", "text": "Hello {name},\n\nthe car park is closed."})
}
