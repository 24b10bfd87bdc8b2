//! The endpoints for supporting a tour's buyers.

use crate::bodies::support::{BallotEntrantList, ParticipantBody, ParticipantList, RestoreTurnInput};
use crate::code::Code;
use crate::endpoint::ParameterType::{Number, Text};
use crate::endpoint::{Endpoint, Raw, Tag, endpoints, query};
use crate::ids::{ShowtimeId, TourId};
use crate::rights::Scope;
use serde_json::json;

pub(super) const TAG: Tag =
    Tag { name: "Support", about: "What happened to a buyer's place in a tour, and who has entered a ballot." };

endpoints!(
    /// Finds people in a tour, with their places, orders and any exclusion.
    ///
    /// It returns at most 50. Join times and abandoned holds are not stored.
    pub static FIND_PARTICIPANTS: Endpoint<TourId, (), ParticipantList> = Endpoint::get("/api/v1/tours/{tour}/people")
        .for_organisation(Scope::Orders)
        .parameters(&[query("q", Text, "A reference, an order number or id, an email address or a user id.")])
        .returns(200, "The people")
        .errors(&[Code::OutOfBounds]);

    /// Gives an ended place its turn back.
    ///
    /// The place keeps its drawn position. If the queue has passed it, it is called as soon as there are seats. A later place
    /// of the same person ends.
    pub static RESTORE_TURN: Endpoint<TourId, RestoreTurnInput, ParticipantBody> =
        Endpoint::post("/api/v1/tours/{tour}/restored-turns")
            .for_organisation(Scope::Orders)
            .audited_as("restore-turn")
            .takes_idempotency_key()
            .takes(|| json!({"reference": "B-8F3K2-7Q", "reason": "The payment page did not load."}))
            .returns(200, "The person")
            .errors(&[Code::OutOfBounds, Code::NoSuchTicket, Code::TurnNotRestorable]);

    /// Lists a ballot's entrants.
    pub static LIST_BALLOT_ENTRANTS: Endpoint<(TourId, ShowtimeId), (), BallotEntrantList> =
        Endpoint::get("/api/v1/tours/{tour}/rounds/{showtime}/ballot/entrants")
            .for_organisation(Scope::Orders)
            .parameters(&[query(
                "limit",
                Number(0, u32::MAX),
                "The page size, at most 500. That is also the size if it is omitted or 0.",
            )])
            .with_cursor()
            .returns(200, "The entrants");

    /// Exports all of a ballot's entrants as CSV.
    ///
    /// The file is streamed. If it cannot be completed, the connection breaks off.
    pub static EXPORT_BALLOT_ENTRANTS: Endpoint<(TourId, ShowtimeId), (), Raw> =
        Endpoint::post("/api/v1/tours/{tour}/rounds/{showtime}/ballot/entrants/export")
            .for_organisation(Scope::Orders)
            .audited_as("export-entrants")
            .returns_file("text/csv", "The entrants");
);
