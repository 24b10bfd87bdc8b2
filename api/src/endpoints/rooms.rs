//! The endpoints for rooms.

use crate::bodies::rooms::{RoomBody, RoomInput, RoomRunInput, RoomSecretInput, RoomStatusBody, RoomsBody};
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::{RoomId, TicketId};
use crate::rights::Scope;
use serde_json::{Value, json};

pub(super) const TAG: Tag = Tag {
    name: "Rooms",
    about: "A room puts a queue in front of an outside site. Its id is permanent. Its queue belongs to a run, which \
            ends and is then purged.",
};

endpoints!(
    /// Creates a room and starts its first run.
    ///
    /// An organisation has at most 50 rooms.
    pub static CREATE_ROOM: Endpoint<(), RoomInput, RoomBody> = Endpoint::post("/api/v1/rooms")
        .for_organisation(Scope::Sales)
        .audited_as("room")
        .takes_idempotency_key()
        .takes(create_room_example)
        .returns(201, "The room")
        .errors(&[Code::OutOfBounds, Code::AtCapacity, Code::NoSuchOrganisation, Code::NoSuchRoom]);

    /// Lists your rooms.
    pub static LIST_ROOMS: Endpoint<(), (), RoomsBody> =
        Endpoint::get("/api/v1/rooms").for_organisation(Scope::Sales).returns(200, "The rooms");

    /// Returns a room with its secret.
    pub static GET_ROOM: Endpoint<RoomId, (), RoomBody> =
        Endpoint::get("/api/v1/rooms/{room}").for_organisation(Scope::Sales).returns(200, "The room");

    /// Changes a room and its current run.
    ///
    /// Gateways apply the change within ten seconds. The schedule of an ended run cannot change.
    pub static CHANGE_ROOM: Endpoint<RoomId, RoomInput, RoomBody> = Endpoint::patch("/api/v1/rooms/{room}")
        .for_organisation(Scope::Sales)
        .audited_as("room")
        .takes_idempotency_key()
        .takes_if_match()
        .takes(|| json!({"admission": {"ratePerMinute": 400}}))
        .returns(200, "The updated room")
        .errors(&[Code::OutOfBounds]);

    /// Deletes a room and purges its run.
    ///
    /// Remove the room from the site's proxy or connector first.
    pub static DELETE_ROOM: Endpoint<RoomId, (), ()> = Endpoint::delete("/api/v1/rooms/{room}")
        .for_organisation(Scope::Sales)
        .audited_as("room-delete")
        .returns_empty(204, "The room is deleted");

    /// Replaces a room's secret.
    pub static ROTATE_ROOM_SECRET: Endpoint<RoomId, RoomSecretInput, RoomBody> =
        Endpoint::post("/api/v1/rooms/{room}/secret")
            .for_organisation(Scope::Sales)
            .audited_as("room-secret")
            .takes_idempotency_key()
            .takes(|| json!({"revokePrevious": false}))
            .or_no_body()
            .returns(200, "The room with its new secret");

    /// Starts a new run with an empty queue.
    ///
    /// The previous run is purged, and visitors who wait in it lose their positions.
    pub static START_ROOM_RUN: Endpoint<RoomId, RoomRunInput, RoomBody> = Endpoint::post("/api/v1/rooms/{room}/runs")
        .for_organisation(Scope::Sales)
        .audited_as("room-run")
        .takes_idempotency_key()
        .takes(|| json!({"method": "fifo"}))
        .or_no_body()
        .returns(201, "The room with its new run")
        .errors(&[Code::OutOfBounds]);

    /// Pauses admissions. Admitted visitors can continue.
    pub static PAUSE_ROOM: Endpoint<RoomId, (), RoomBody> = Endpoint::post("/api/v1/rooms/{room}/pause")
        .for_organisation(Scope::Sales)
        .audited_as("queue")
        .takes_idempotency_key()
        .returns(200, "The room")
        .errors(&[Code::WrongQueueState, Code::NoSuchShowtime]);

    /// Resumes admissions.
    pub static RESUME_ROOM: Endpoint<RoomId, (), RoomBody> = Endpoint::post("/api/v1/rooms/{room}/resume")
        .for_organisation(Scope::Sales)
        .audited_as("queue")
        .takes_idempotency_key()
        .returns(200, "The room")
        .errors(&[Code::WrongQueueState, Code::NoSuchShowtime]);

    /// Tells waiting browsers whether the room has been switched off.
    pub static GET_ROOM_STATUS: Endpoint<RoomId, (), RoomStatusBody> = Endpoint::get("/api/v1/rooms/{room}/status")
        .for_anybody()
        .returns(200, "The status, which may be cached for five seconds");

    /// Ends a visitor's session early.
    ///
    /// The next visitor is admitted in their place. The visitor's cookie is verified without the cluster, so it stays
    /// valid until it expires, unless the site deletes it.
    pub static END_ROOM_SESSION: Endpoint<(RoomId, TicketId), (), ()> =
        Endpoint::delete("/api/v1/rooms/{room}/sessions/{ticket}")
            .for_organisation(Scope::RoomSessions)
            .returns_empty(204, "The session has ended");
);

fn create_room_example() -> Value {
    json!({
        "name": "Example Shop",
        "returnUrls": ["https://shop.example.org/"],
        "admission": {"ratePerMinute": 200, "maxActive": 1000},
    })
}
