//! OpenAPI operations for rooms.

use super::call::{Call, Group, call};
use crate::bodies::rooms::{RoomBody, RoomInput, RoomRunInput, RoomSecretInput, RoomStatusBody, RoomsBody};
use crate::code::Code;
use serde_json::json;

pub(super) const GROUPS: &[Group] = &[Group {
    name: "Rooms",
    about: "A room puts a queue in front of an outside site. Its id is permanent. Its queue belongs to a run, which ends \
            and is then purged.",
    calls: rooms,
}];

fn rooms() -> Vec<Call> {
    vec![
        call("createRoom", "POST /rooms", "Creates a room and starts its first run.")
            .about("An organisation has at most 50 rooms.")
            .takes_idempotency_key()
            .takes::<RoomInput>(json!({
                "name": "Example Shop",
                "returnUrls": ["https://shop.example.org/"],
                "admission": {"ratePerMinute": 200, "maxActive": 1000}
            }))
            .returns::<RoomBody>(201, "The room")
            .errors(&[Code::OutOfBounds, Code::AtCapacity, Code::NoSuchOrganisation, Code::NoSuchRoom]),
        call("listRooms", "GET /rooms", "Lists your rooms.").returns::<RoomsBody>(200, "The rooms"),
        call("getRoom", "GET /rooms/{room}", "Returns a room with its secret.").returns::<RoomBody>(200, "The room"),
        call("changeRoom", "PATCH /rooms/{room}", "Changes a room and its current run.")
            .about("Gateways apply the change within ten seconds. The schedule of an ended run cannot change.")
            .takes_idempotency_key()
            .takes_if_match()
            .takes::<RoomInput>(json!({"admission": {"ratePerMinute": 400}}))
            .returns::<RoomBody>(200, "The updated room")
            .errors(&[Code::OutOfBounds]),
        call("deleteRoom", "DELETE /rooms/{room}", "Deletes a room and purges its run.")
            .about("Remove the room from the site's proxy or connector first.")
            .returns_empty(204, "The room is deleted"),
        call("rotateRoomSecret", "POST /rooms/{room}/secret", "Replaces a room's secret.")
            .takes_idempotency_key()
            .takes_optional::<RoomSecretInput>(json!({"revokePrevious": false}))
            .returns::<RoomBody>(200, "The room with its new secret"),
        call("startRoomRun", "POST /rooms/{room}/runs", "Starts a new run with an empty queue.")
            .about("The previous run is purged, and visitors who wait in it lose their positions.")
            .takes_idempotency_key()
            .takes_optional::<RoomRunInput>(json!({"method": "fifo"}))
            .returns::<RoomBody>(201, "The room with its new run")
            .errors(&[Code::OutOfBounds]),
        call("pauseRoom", "POST /rooms/{room}/pause", "Pauses admissions. Admitted visitors can continue.")
            .takes_idempotency_key()
            .returns::<RoomBody>(200, "The room")
            .errors(&[Code::WrongQueueState, Code::NoSuchShowtime]),
        call("resumeRoom", "POST /rooms/{room}/resume", "Resumes admissions.")
            .takes_idempotency_key()
            .returns::<RoomBody>(200, "The room")
            .errors(&[Code::WrongQueueState, Code::NoSuchShowtime]),
        call(
            "getRoomStatus",
            "GET /rooms/{room}/status",
            "Tells waiting browsers whether the room has been switched off.",
        )
        .returns::<RoomStatusBody>(200, "The status, which may be cached for five seconds"),
        call("endRoomSession", "DELETE /rooms/{room}/sessions/{ticket}", "Ends a visitor's session early.")
            .about(
                "The next visitor is admitted in their place. The visitor's cookie is verified without the cluster, so \
                 it stays valid until it expires, unless the site deletes it.",
            )
            .returns_empty(204, "The session has ended"),
    ]
}
