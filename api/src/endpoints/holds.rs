//! The endpoints for holds.

use crate::bodies::holds::{ChangeInput, HoldBody, HoldInput};
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::{HoldId, ShowtimeId};
use serde_json::json;

pub(super) const TAG: Tag = Tag { name: "Holds", about: "Reserve seats for a buyer until payment." };

const SEATS: &[Code] = &[
    Code::SeatsUnavailable,
    Code::NoSeatsFit,
    Code::AreaFull,
    Code::CapReached,
    Code::SeatsPromised,
    Code::NoSuchSeat,
    Code::NoSuchArea,
    Code::NoSuchCategory,
    Code::SeatNamedTwice,
    Code::LeavesOrphan,
    Code::TooManySeats,
    Code::BuyerLimit,
    Code::NeedNotStated,
    Code::OutOfBounds,
    Code::NotAdmitted,
    Code::WrongQueueState,
    Code::SaleRejects,
];

endpoints!(
    /// Reserves seats temporarily.
    ///
    /// Send one of `seats`, `best`, or `area` with `quantity`. Use the admission token, or the access token if the sale
    /// has no queue.
    pub static HOLD_SEATS: Endpoint<ShowtimeId, HoldInput, HoldBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/holds")
            .for_owner()
            .requires_idempotency_key()
            .takes(|| json!({"best": {"quantity": 2, "category": "Stalls", "together": true}}))
            .returns(201, "The hold")
            .errors(SEATS)
            .errors(&[
                Code::CodeRequired,
                Code::NoSuchCode,
                Code::NoSuchTicket,
                Code::Excluded,
                Code::NotEligible,
                Code::AlreadyUsed,
            ]);

    /// Returns a hold.
    pub static GET_HOLD: Endpoint<HoldId, (), HoldBody> =
        Endpoint::get("/api/v1/holds/{hold}").for_owner().returns(200, "The hold").errors(&[Code::HoldGone]);

    /// Adds and removes seats in a hold atomically.
    pub static CHANGE_HOLD: Endpoint<HoldId, ChangeInput, HoldBody> = Endpoint::patch("/api/v1/holds/{hold}")
        .for_owner()
        .requires_idempotency_key()
        .takes(|| json!({"add": {"seats": ["Stalls-C-13"]}, "remove": {"seats": ["Stalls-C-12"]}}))
        .returns(200, "The updated hold")
        .errors(SEATS)
        .errors(&[Code::HoldGone, Code::HoldHasOrder, Code::NotHeld]);

    /// Extends a hold.
    pub static EXTEND_HOLD: Endpoint<HoldId, (), HoldBody> = Endpoint::post("/api/v1/holds/{hold}/extend")
        .for_owner()
        .takes_idempotency_key()
        .returns(200, "The hold with its new expiry")
        .errors(&[
            Code::HoldGone,
            Code::HoldHasOrder,
            Code::HoldTotalReached,
            Code::NotAdmitted,
            Code::WrongQueueState,
        ]);

    /// Releases a hold.
    pub static RELEASE_HOLD: Endpoint<HoldId, (), ()> = Endpoint::delete("/api/v1/holds/{hold}")
        .for_owner()
        .takes_idempotency_key()
        .returns_empty(204, "The seats are free again")
        .errors(&[Code::HoldGone, Code::HoldHasOrder]);
);
