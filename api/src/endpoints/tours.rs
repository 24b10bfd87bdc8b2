//! The endpoints for tours.

use crate::bodies::showtimes::{MadeShowtime, ShowtimeInput};
use crate::bodies::tours::{
    BallotBody, BallotInput, EntrantMessageInput, TourBody, TourInput, TourLimitInput, TourList, TourRoundBody,
    TourRoundInput, TourRoundNameInput,
};
use crate::code::Code;
use crate::endpoint::{Endpoint, Tag, endpoints};
use crate::ids::{EventId, ShowtimeId, TourId};
use crate::rights::Scope;
use serde_json::{Value, json};

pub(super) const TAG: Tag = Tag {
    name: "Tours",
    about: "Dates that share their queues and a limit. Each round is a queue with its own audience and draw. \
            A date's queue and entry routes act on the round that calls buyers, or else on the next.",
};

endpoints!(
    /// Creates a tour with its first rounds.
    ///
    /// The tour's shard is chosen now, and never changes. Add the dates with `addTourDate`.
    pub static CREATE_TOUR: Endpoint<(), TourInput, TourBody> = Endpoint::post("/api/v1/tours")
        .for_organisation(Scope::Sales)
        .audited_as("tour")
        .takes_idempotency_key()
        .takes(create_tour_example)
        .returns(201, "The tour")
        .errors(&[Code::OutOfBounds, Code::NoSuchEvent, Code::NoGroups, Code::AtCapacity]);

    /// Lists the tours of an event.
    pub static LIST_TOURS: Endpoint<EventId, (), TourList> =
        Endpoint::get("/api/v1/events/{event}/tours").for_organisation(Scope::Sales).returns(200, "The tours");

    /// Returns a tour's limit, rounds and dates.
    ///
    /// The queue status of each round and date has the same object, as `tour`.
    pub static GET_TOUR: Endpoint<TourId, (), TourBody> =
        Endpoint::get("/api/v1/tours/{tour}").for_anybody().returns(200, "The tour");

    /// Changes a tour's limit, or switches its review on or off.
    ///
    /// Buyers who are above a lowered limit keep their tickets.
    pub static UPDATE_TOUR: Endpoint<TourId, TourLimitInput, TourBody> = Endpoint::patch("/api/v1/tours/{tour}")
        .for_organisation(Scope::Sales)
        .audited_as("tour")
        .takes_idempotency_key()
        .takes(|| json!({"maxSeatsPerBuyer": 6}))
        .returns(200, "The tour")
        .errors(&[Code::OutOfBounds]);

    /// Adds a round.
    ///
    /// When it opens, the round before it stops calling buyers. A tour has at most 20 rounds. Change its times and pace
    /// with `updateSale`, and its audience with the entry routes. It cannot open together with another round, or once the
    /// last date has started.
    pub static ADD_ROUND: Endpoint<TourId, TourRoundInput, TourRoundBody> =
        Endpoint::post("/api/v1/tours/{tour}/rounds")
            .for_organisation(Scope::Sales)
            .audited_as("round")
            .takes_idempotency_key()
            .takes(|| json!({"name": "General sale", "sale": {"opensAt": "2027-03-03T09:00:00Z"}}))
            .returns(201, "The round")
            .errors(&[Code::OutOfBounds, Code::AtCapacity]);

    /// Returns a round.
    pub static GET_ROUND: Endpoint<(TourId, ShowtimeId), (), TourRoundBody> =
        Endpoint::get("/api/v1/tours/{tour}/rounds/{showtime}")
            .for_organisation(Scope::Sales)
            .returns(200, "The round");

    /// Changes a round's name or cap.
    pub static RENAME_ROUND: Endpoint<(TourId, ShowtimeId), TourRoundNameInput, TourRoundBody> =
        Endpoint::patch("/api/v1/tours/{tour}/rounds/{showtime}")
            .for_organisation(Scope::Sales)
            .audited_as("round")
            .takes_idempotency_key()
            .takes(|| json!({"name": "Fan club presale", "cap": {"percent": 20}}))
            .returns(200, "The round")
            .errors(&[Code::OutOfBounds]);

    /// Removes a round that nobody has joined.
    ///
    /// A tour keeps at least one round. The round's access codes admit nobody any more.
    pub static REMOVE_ROUND: Endpoint<(TourId, ShowtimeId), (), ()> =
        Endpoint::delete("/api/v1/tours/{tour}/rounds/{showtime}")
            .for_organisation(Scope::Sales)
            .audited_as("round-remove")
            .takes_idempotency_key()
            .returns_empty(204, "Removed")
            .errors(&[Code::InUse, Code::OutOfBounds]);

    /// Returns a ballot's entries and invitations.
    pub static GET_BALLOT: Endpoint<(TourId, ShowtimeId), (), BallotBody> =
        Endpoint::get("/api/v1/tours/{tour}/rounds/{showtime}/ballot")
            .for_organisation(Scope::Sales)
            .returns(200, "The ballot");

    /// Changes how long later winners have.
    ///
    /// To end a ballot, close the queue of its round. That is final, but live invitations stay valid.
    pub static UPDATE_BALLOT: Endpoint<(TourId, ShowtimeId), BallotInput, BallotBody> =
        Endpoint::patch("/api/v1/tours/{tour}/rounds/{showtime}/ballot")
            .for_organisation(Scope::Sales)
            .audited_as("round")
            .takes_idempotency_key()
            .takes(|| json!({"turnSeconds": 86_400}))
            .returns(200, "The ballot")
            .errors(&[Code::OutOfBounds]);

    /// Gives up on the unsent invitations.
    ///
    /// They count as undeliverable. Their turns can then expire, and the ballot goes on. An invitation is still sent
    /// if email works again while its turn is valid.
    pub static STOP_WAITING_FOR_INVITATIONS: Endpoint<(TourId, ShowtimeId), (), BallotBody> =
        Endpoint::post("/api/v1/tours/{tour}/rounds/{showtime}/ballot/stop-waiting")
            .for_organisation(Scope::Sales)
            .audited_as("invitations")
            .takes_idempotency_key()
            .returns(200, "The ballot");

    /// Emails a ballot's entrants. Limited to 20 messages per ballot.
    ///
    /// Each entrant's group is decided when their email is sent. Recipients who have unsubscribed are skipped.
    pub static WRITE_TO_ENTRANTS: Endpoint<(TourId, ShowtimeId), EntrantMessageInput, ()> =
        Endpoint::post("/api/v1/tours/{tour}/rounds/{showtime}/ballot/messages")
            .for_organisation(Scope::Sales)
            .audited_as("message-entrants")
            .takes_idempotency_key()
            .takes(|| json!({"to": "waiting", "subject": "A new date", "text": "Your entry also counts for 4 May."}))
            .returns_empty(202, "Queued for delivery")
            .errors(&[Code::OutOfBounds, Code::NotRelayed, Code::AtCapacity]);

    /// Puts another date of a tour on sale.
    ///
    /// This also works during the sale, and nobody queues again. A tour has at most 100 dates. The method, opening,
    /// admission and beacon belong to the rounds, and are refused here.
    pub static ADD_TOUR_DATE: Endpoint<TourId, ShowtimeInput, MadeShowtime> =
        Endpoint::post("/api/v1/tours/{tour}/showtimes")
            .for_organisation(Scope::Sales)
            .audited_as("publish")
            .takes_idempotency_key()
            .takes(add_tour_date_example)
            .returns(201, "The date")
            .errors(&[
                Code::OutOfBounds,
                Code::NoSuchEvent,
                Code::NoSuchVenue,
                Code::NoSuchShowtime,
                Code::PriceMissing,
                Code::NoSuchCategory,
                Code::VenueTaken,
                Code::AtCapacity,
            ]);
);

fn create_tour_example() -> Value {
    json!({
        "eventId": "event_0000000000002",
        "maxSeatsPerBuyer": 4,
        "rounds": [{"name": "Presale", "sale": {"opensAt": "2027-03-01T09:00:00Z"}, "entry": {"admits": "invited"}}],
    })
}

fn add_tour_date_example() -> Value {
    json!({
        "eventId": "event_0000000000002",
        "venueId": "venue_0000000000001",
        "startsAt": "2027-06-12T18:00:00Z",
        "prices": {"Stalls": {"amount": 4500, "currency": "EUR"}},
    })
}
