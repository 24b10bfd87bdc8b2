//! The endpoints for queue.

use crate::bodies::draw::{DrawBody, ReceiptBody};
use crate::bodies::queue::{AdmissionGrant, LinkBody, TicketBody};
use crate::bodies::queue_status::QueueStatusBody;
use crate::code::Code;
use crate::endpoint::ParameterType::Text;
use crate::endpoint::{Endpoint, Raw, Tag, endpoints, header, query};
use crate::ids::{ShowtimeId, TicketId};

pub(super) const TAG: Tag = Tag {
    name: "The line",
    about: "Join a showtime's queue, wait until your queue ticket is called, and claim it. \
         A sale with the method `passthrough` has no queue.",
};

pub(super) const STREAM_TOKEN_DESCRIPTION: &str = "\
     The buyer's token, for clients that cannot send `Authorization`. The buyer counts as present while the stream \
     is open. An invalid token is ignored.";

endpoints!(
    /// Returns the public status of the queue.
    ///
    /// If the sale is unreachable, returns the last known status. `Age` gives its age in seconds.
    pub static GET_LINE: Endpoint<ShowtimeId, (), QueueStatusBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/queue").for_anybody().returns(200, "The queue status");

    /// Streams the queue status as server-sent events.
    ///
    /// Each `status` event has the body of `GET …/queue`. At most one is sent per second.
    pub static WATCH_LINE: Endpoint<ShowtimeId, (), Raw> = Endpoint::get("/api/v1/showtimes/{showtime}/queue/live")
        .for_anybody()
        .parameters(&[
            header("Last-Event-ID", "The id of the last event received. Browsers send it automatically."),
            query("token", Text, STREAM_TOKEN_DESCRIPTION),
        ])
        .returns_as(200, "text/event-stream", None, "The stream")
        .errors(&[Code::TooManyStreams]);

    /// Joins the queue and returns a queue ticket.
    ///
    /// Each buyer has one ticket per queue, and joining again returns the same ticket. A buyer who missed their call
    /// and rejoins keeps their position and is called first.
    pub static JOIN_LINE: Endpoint<ShowtimeId, (), TicketBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/queue/entries")
            .for_owner()
            .takes_idempotency_key()
            .returns(201, "A new ticket")
            .returns(200, "The buyer's existing ticket")
            .errors(&[Code::WrongQueueState, Code::NoLine, Code::SaleRejects, Code::QueueFull])
            .errors(&[
                Code::Excluded,
                Code::NotEligible,
                Code::AlreadyUsed,
                Code::HasPlace,
                Code::BallotDrawn,
                Code::BallotWithoutDates,
            ]);

    /// Returns the status of a queue ticket.
    ///
    /// Poll again after `pollAfterSeconds`.
    pub static GET_TICKET: Endpoint<(ShowtimeId, TicketId), (), TicketBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/queue/entries/{ticket}").for_owner().returns(200, "The ticket");

    /// Claims a called queue ticket and returns an admission token for holds.
    pub static CLAIM_TICKET: Endpoint<(ShowtimeId, TicketId), (), AdmissionGrant> =
        Endpoint::post("/api/v1/showtimes/{showtime}/queue/entries/{ticket}/claim")
            .for_owner()
            .takes_idempotency_key()
            .returns(200, "The token")
            .errors(&[Code::NotCalledYet, Code::TicketOver, Code::WrongQueueState, Code::NoLine, Code::SaleRejects]);

    /// Extends an admitted buyer's session and returns a new admission token.
    ///
    /// The extended session ends `sessionSeconds` from now. A session allows as many extensions as a hold (see
    /// `holdTotalSeconds`). While the buyer has a hold, the session is extended automatically.
    pub static EXTEND_TICKET: Endpoint<(ShowtimeId, TicketId), (), AdmissionGrant> =
        Endpoint::post("/api/v1/showtimes/{showtime}/queue/entries/{ticket}/extend")
            .for_owner()
            .takes_idempotency_key()
            .returns(200, "The token")
            .errors(&[
                Code::SessionTotalReached,
                Code::NotAdmitted,
                Code::TicketOver,
                Code::WrongQueueState,
                Code::NoLine,
            ]);

    /// Leaves the queue.
    pub static LEAVE_LINE: Endpoint<(ShowtimeId, TicketId), (), ()> =
        Endpoint::delete("/api/v1/showtimes/{showtime}/queue/entries/{ticket}")
            .for_owner()
            .takes_idempotency_key()
            .returns_empty(204, "The buyer has left the queue")
            .errors(&[Code::TicketOver, Code::NoLine]);

    /// Creates a link that opens this queue ticket on another device.
    pub static LINK_TICKET: Endpoint<(ShowtimeId, TicketId), (), LinkBody> =
        Endpoint::post("/api/v1/showtimes/{showtime}/queue/entries/{ticket}/link")
            .for_owner()
            .returns(200, "The link")
            .errors(&[Code::TicketOver, Code::InvalidIdempotencyKey]);

    /// Returns the public, verifiable record of the draw.
    ///
    /// Before the opening, the record contains only the commitment (the hash of the draw's secret). The entrants and
    /// then the result are added later. Verify the record with `vestibule draw verify`.
    pub static GET_DRAW: Endpoint<ShowtimeId, (), DrawBody> = Endpoint::get("/api/v1/showtimes/{showtime}/queue/draw")
        .for_anybody()
        .returns(200, "The record so far")
        .errors(&[Code::NoLine]);

    /// Returns the proof that a queue ticket was entered in the draw.
    pub static GET_RECEIPT: Endpoint<(ShowtimeId, TicketId), (), ReceiptBody> =
        Endpoint::get("/api/v1/showtimes/{showtime}/queue/entries/{ticket}/receipt")
            .for_owner()
            .returns(200, "The proof")
            .errors(&[Code::NoReceipt, Code::NoLine]);
);
