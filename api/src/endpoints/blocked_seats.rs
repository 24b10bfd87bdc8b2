//! The endpoints for blocked seats.

use crate::bodies::blocked::{
    AreaChange, AreaList, BlockInput, BlockList, CodeBody, CodeInput, SeatsNamed, UnblockInput,
};
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::ShowtimeId;
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag =
    Tag { name: "Seats kept back", about: "Block seats, or reserve them for buyers with an access code." };

endpoints!(
    /// Lists the standing areas with their inventory.
    pub static LIST_AREAS: Endpoint<ShowtimeId, (), AreaList> =
        Endpoint::get("/api/v1/showtimes/{showtime}/areas").for_organisation(Scope::Sales).returns(200, "The areas");

    /// Sets an area's capacity or blocked places.
    pub static CHANGE_AREA: Endpoint<ShowtimeId, AreaChange, AreaList> =
        Endpoint::patch("/api/v1/showtimes/{showtime}/areas")
            .for_organisation(Scope::Sales)
            .audited_as("area")
            .takes_idempotency_key()
            .takes(|| json!({"area": "Standing", "capacity": 2800, "keptBack": 100}))
            .returns(200, "The updated areas")
            .errors(&[Code::NoSuchArea, Code::OutOfBounds]);

    /// Lists blocked seats, grouped by reason.
    pub static LIST_BLOCKS: Endpoint<ShowtimeId, (), BlockList> = Endpoint::get("/api/v1/showtimes/{showtime}/blocks")
        .for_organisation(Scope::Sales)
        .paged()
        .returns(200, "The seats");

    /// Blocks seats atomically.
    ///
    /// With a `channel`, buyers who have its access code can hold the seats.
    pub static BLOCK_SEATS: Endpoint<ShowtimeId, BlockInput, SeatsNamed> =
        Endpoint::post("/api/v1/showtimes/{showtime}/blocks")
            .for_organisation(Scope::Sales)
            .audited_as("block")
            .takes_idempotency_key()
            .takes(|| json!({"seats": ["Stalls-A-1", "Stalls-A-2"], "reason": "Press", "channel": "press"}))
            .returns(200, "The seats")
            .errors(&[Code::NoSuchSeat, Code::SeatsUnavailable, Code::OutOfBounds]);

    /// Unblocks seats.
    pub static RELEASE_SEATS: Endpoint<ShowtimeId, UnblockInput, SeatsNamed> =
        Endpoint::post("/api/v1/showtimes/{showtime}/blocks/release")
            .for_organisation(Scope::Sales)
            .audited_as("unblock")
            .takes_idempotency_key()
            .takes(|| json!({"seats": ["Stalls-A-1"]}))
            .returns(200, "The seats")
            .errors(&[Code::NoSuchSeat, Code::OutOfBounds, Code::SeatsUnavailable]);

    /// Unblocks seats. Prefer `POST …/blocks/release`: some proxies drop a DELETE body.
    pub static UNBLOCK_SEATS: Endpoint<ShowtimeId, UnblockInput, SeatsNamed> =
        Endpoint::delete("/api/v1/showtimes/{showtime}/blocks")
            .for_organisation(Scope::Sales)
            .audited_as("unblock")
            .takes_idempotency_key()
            .takes(|| json!({"seats": ["Stalls-A-1"]}))
            .returns(200, "The seats")
            .errors(&[Code::NoSuchSeat, Code::OutOfBounds, Code::SeatsUnavailable]);

    /// Creates an access code for a channel.
    ///
    /// Codes are not stored. Repeating the request returns the same code.
    pub static CREATE_CODE: Endpoint<(ShowtimeId, String), CodeInput, CodeBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/channels/{channel}/codes")
            .for_organisation(Scope::Sales)
            .audited_as("code")
            .takes(|| json!({"expiresAt": "2027-03-01T12:00:00Z"}))
            .or_no_body()
            .returns(201, "The code")
            .errors(&[Code::OutOfBounds]);

    /// Revokes all codes of a sales channel.
    ///
    /// They stop working within ten seconds. Holds and orders stay, and new codes can be issued.
    pub static REVOKE_CHANNEL_CODES: Endpoint<(ShowtimeId, String), (), ()> =
        Endpoint::delete("/api/v1/showtimes/{showtime}/channels/{channel}/codes")
            .for_organisation(Scope::Sales)
            .audited_as("code")
            .takes_idempotency_key()
            .returns_empty(204, "The codes are revoked")
            .errors(&[Code::OutOfBounds]);
);
