//! The endpoints for pricing.

use crate::bodies::pricing::{PromoCodeBody, PromoCodeInput, PromoCodeList, TicketTypeList, TicketTypesInput};
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::ShowtimeId;
use crate::rights::Scope;
use serde_json::{Value, json};

pub(super) const TAG: Tag = Tag {
    name: "Ticket types and promo codes",
    about: "Buyers choose a type for each ticket, and may enter one promo code, when they order. Changes do not affect \
            existing orders.",
};

endpoints!(
    /// Lists a showtime's or draft's ticket types.
    pub static LIST_TICKET_TYPES: Endpoint<ShowtimeId, (), TicketTypeList> =
        Endpoint::get("/api/v1/showtimes/{showtime}/ticket-types")
            .for_owner_or_organisation(Scope::Sales)
            .returns(200, "All types for the organiser, and the public ones for a buyer")
            .errors(&[Code::WrongOrganisation]);

    /// Replaces the ticket types.
    ///
    /// A draft needs its venue and prices first. Each of its dates gets the types when it is published.
    pub static SET_TICKET_TYPES: Endpoint<ShowtimeId, TicketTypesInput, TicketTypeList> =
        Endpoint::post("/api/v1/showtimes/{showtime}/ticket-types")
            .for_organisation(Scope::Sales)
            .audited_as("ticket-types")
            .takes_idempotency_key()
            .takes(set_ticket_types_example)
            .returns(200, "The updated types")
            .errors(&[Code::OutOfBounds, Code::NoSuchCategory, Code::VersionMismatch, Code::InUse]);

    /// Lists a showtime's promo codes.
    pub static LIST_PROMO_CODES: Endpoint<ShowtimeId, (), PromoCodeList> =
        Endpoint::get("/api/v1/showtimes/{showtime}/promo-codes")
            .for_organisation(Scope::Sales)
            .returns(200, "All codes, including ended ones");

    /// Creates or replaces a promo code.
    ///
    /// A code and its limit belong to one showtime. A replaced code keeps its uses. To end a code, save it with an
    /// `endsAt` that has passed.
    pub static SAVE_PROMO_CODE: Endpoint<ShowtimeId, PromoCodeInput, PromoCodeBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/promo-codes")
            .for_organisation(Scope::Sales)
            .audited_as("promo-code")
            .takes_idempotency_key()
            .takes(|| json!({"code": "FRIENDS10", "percentOff": 10, "maxUses": 100}))
            .returns(200, "The code")
            .errors(&[Code::OutOfBounds, Code::AlreadyExists, Code::AtCapacity]);
);

fn set_ticket_types_example() -> Value {
    json!({
        "version": 0,
        "items": [
            {
                "name": "Concession",
                "condition": "Student ID",
                "prices": {"Stalls": {"amount": 2500, "currency": "EUR"}},
            },
        ],
    })
}
