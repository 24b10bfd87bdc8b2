//! OpenAPI operations for ticket types and promo codes.

use super::call::{Call, Group, call};
use crate::bodies::pricing::{PromoCodeBody, PromoCodeInput, PromoCodeList, TicketTypeList, TicketTypesInput};
use crate::code::Code;
use serde_json::json;

pub(super) const GROUPS: &[Group] = &[Group {
    name: "Ticket types and promo codes",
    about: "Buyers choose a type for each ticket, and may enter one promo code, when they order. Changes do not affect \
            existing orders.",
    calls: pricing,
}];

fn pricing() -> Vec<Call> {
    let prices = json!({"Stalls": {"amount": 2500, "currency": "EUR"}});
    vec![
        call(
            "listTicketTypes",
            "GET /showtimes/{showtime}/ticket-types",
            "Lists a showtime's or draft's ticket types.",
        )
        .returns::<TicketTypeList>(200, "All types for the organiser, and the public ones for a buyer")
        .errors(&[Code::WrongOrganisation]),
        call("setTicketTypes", "POST /showtimes/{showtime}/ticket-types", "Replaces the ticket types.")
            .about("A draft needs its venue and prices first. Each of its dates gets the types when it is published.")
            .takes_idempotency_key()
            .takes::<TicketTypesInput>(json!({
                "version": 0,
                "items": [{"name": "Concession", "condition": "Student ID", "prices": prices}],
            }))
            .returns::<TicketTypeList>(200, "The updated types")
            .errors(&[Code::OutOfBounds, Code::NoSuchCategory, Code::VersionMismatch, Code::InUse]),
        call("listPromoCodes", "GET /showtimes/{showtime}/promo-codes", "Lists a showtime's promo codes.")
            .returns::<PromoCodeList>(200, "All codes, including ended ones"),
        call("savePromoCode", "POST /showtimes/{showtime}/promo-codes", "Creates or replaces a promo code.")
            .about(
                "A code and its limit belong to one showtime. A replaced code keeps its uses. To end a code, save it \
                 with an `endsAt` that has passed.",
            )
            .takes_idempotency_key()
            .takes::<PromoCodeInput>(json!({"code": "FRIENDS10", "percentOff": 10, "maxUses": 100}))
            .returns::<PromoCodeBody>(200, "The code")
            .errors(&[Code::OutOfBounds, Code::AlreadyExists, Code::AtCapacity]),
    ]
}
