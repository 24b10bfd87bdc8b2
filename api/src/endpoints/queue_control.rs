//! The endpoints for queue control.

use crate::bodies::draw::BeaconInput;
use crate::bodies::queue::MessageInput;
use crate::bodies::queue_status::QueueStatusBody;
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::ShowtimeId;
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag =
    Tag { name: "Steering a line", about: "Open, pause and close a queue, and show a message to waiting buyers." };

const CONTROL_ERRORS: &[Code] = &[
    Code::WrongQueueState,
    Code::ShowtimeCanceled,
    Code::NoLine,
    Code::SaleRejects,
    Code::BeaconMissing,
    Code::OutOfBounds,
    Code::Replaced,
];

endpoints!(
    /// Opens the queue now and starts calling buyers.
    ///
    /// A draw announced for later is brought forward. Its status and proof record the original time.
    pub static OPEN_LINE: Endpoint<ShowtimeId, (), QueueStatusBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/queue/open")
            .for_organisation(Scope::Sales)
            .audited_as("queue")
            .takes_idempotency_key()
            .returns(200, "The updated queue status")
            .errors(CONTROL_ERRORS)
            .errors(&[Code::DrawAnnounced]);

    /// Pauses admissions. Admitted buyers can continue.
    pub static PAUSE_LINE: Endpoint<ShowtimeId, (), QueueStatusBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/queue/pause")
            .for_organisation(Scope::Sales)
            .audited_as("queue")
            .takes_idempotency_key()
            .returns(200, "The updated queue status")
            .errors(CONTROL_ERRORS);

    /// Resumes admissions.
    pub static RESUME_LINE: Endpoint<ShowtimeId, (), QueueStatusBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/queue/resume")
            .for_organisation(Scope::Sales)
            .audited_as("queue")
            .takes_idempotency_key()
            .returns(200, "The updated queue status")
            .errors(CONTROL_ERRORS);

    /// Ends the sale. Existing holds can still be ordered.
    pub static CLOSE_LINE: Endpoint<ShowtimeId, (), QueueStatusBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/queue/close")
            .for_organisation(Scope::Sales)
            .audited_as("queue")
            .takes_idempotency_key()
            .returns(200, "The updated queue status")
            .errors(CONTROL_ERRORS);

    /// Undoes an early opening, so that the queue opens at its scheduled time.
    pub static AWAIT_OPENING: Endpoint<ShowtimeId, (), QueueStatusBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/queue/wait")
            .for_organisation(Scope::Sales)
            .audited_as("queue")
            .takes_idempotency_key()
            .returns(200, "The updated queue status")
            .errors(CONTROL_ERRORS);

    /// Sets the message shown in the queue.
    pub static SET_MESSAGE: Endpoint<ShowtimeId, MessageInput, QueueStatusBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/queue/message")
            .for_organisation(Scope::Sales)
            .audited_as("message")
            .takes_idempotency_key()
            .returns(200, "The updated queue status")
            .errors(CONTROL_ERRORS)
            .takes(|| json!({"text": "Doors open at seven."}));

    /// Submits the public randomness for a draw.
    ///
    /// Gateways submit drand rounds automatically if a drand URL is configured.
    pub static RECORD_RANDOMNESS: Endpoint<ShowtimeId, BeaconInput, QueueStatusBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/queue/beacon")
            .for_organisation(Scope::Sales)
            .audited_as("queue")
            .takes_idempotency_key()
            .returns(200, "The updated queue status")
            .errors(CONTROL_ERRORS)
            .takes(|| json!({"round": 34120622, "randomness": "b0a1"}))
            .errors(&[Code::WrongBeacon, Code::AlreadyExists]);
);
