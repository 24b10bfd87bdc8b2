//! OpenAPI operations for the waitlist.

use super::call::{Call, Group, call};
use crate::bodies::waitlist::{WaitlistBody, WaitlistChange, WaitlistEntryBody, WaitlistInput};
use crate::code::Code;
use serde_json::json;

pub(super) const GROUPS: &[Group] = &[Group {
    name: "Waitlist",
    about: "Released seats are held for the first entry that they satisfy. The buyer orders that hold without a queue \
            ticket. The sale's `waitlist` setting switches the waitlist on.",
    calls: waitlist,
}];

fn waitlist() -> Vec<Call> {
    vec![
        call("joinWaitlist", "POST /showtimes/{showtime}/waitlist", "Joins the waitlist.")
            .about(
                "A buyer, and an email address, has one entry per showtime. Repeating the same request keeps the \
                 position and replaces the contact details. \
                 While people wait in the queue, the waitlist opens only once the showtime has sold \
                 out. A request that available seats satisfy is refused.",
            )
            .takes_idempotency_key()
            .takes::<WaitlistInput>(json!({"quantity": 2, "together": true, "email": "buyer@example.org"}))
            .returns::<WaitlistEntryBody>(201, "The entry")
            .errors(&[
                Code::OutOfBounds,
                Code::NoWaitlist,
                Code::WaitlistNotOpen,
                Code::SeatsFit,
                Code::AlreadyExists,
                Code::HasPlace,
                Code::BuyerLimit,
                Code::SaleRejects,
                Code::WrongQueueState,
                Code::ShowtimeCanceled,
                Code::NotEligible,
                Code::NotRelayed,
                Code::NoSuchEntry,
                Code::AtCapacity,
                Code::QueueFull,
            ]),
        call("getWaitlistEntry", "GET /showtimes/{showtime}/waitlist/{entry}", "Returns your waitlist entry.")
            .about("An entry no longer exists once its offer has been ordered, declined or has expired.")
            .returns::<WaitlistEntryBody>(200, "The entry"),
        call("leaveWaitlist", "DELETE /showtimes/{showtime}/waitlist/{entry}", "Leaves the waitlist.")
            .about("Declines the entry's offer, if it has one.")
            .returns_empty(204, "The entry has ended"),
        call("getWaitlist", "GET /showtimes/{showtime}/waitlist", "Returns a waitlist's settings and demand.")
            .returns::<WaitlistBody>(200, "The waitlist"),
        call("changeWaitlist", "PATCH /showtimes/{showtime}/waitlist", "Changes a waitlist's settings.")
            .about("Existing offers keep their deadlines.")
            .takes_idempotency_key()
            .takes::<WaitlistChange>(json!({"offerSeconds": 7200}))
            .returns::<WaitlistBody>(200, "The updated waitlist")
            .errors(&[Code::OutOfBounds]),
    ]
}
