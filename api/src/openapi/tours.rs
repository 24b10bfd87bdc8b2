//! The operations for tours and their rounds.

use super::call::{Call, Group, call};
use crate::bodies::showtimes::{MadeShowtime, ShowtimeInput};
use crate::bodies::tours::{
    BallotBody, BallotInput, TourBody, TourInput, TourLimitInput, TourList, TourRoundBody, TourRoundInput,
    TourRoundNameInput,
};
use crate::code::Code;
use serde_json::json;

pub(super) const GROUPS: &[Group] = &[Group {
    name: "Tours",
    about: "Dates that share their queues and a limit. Each round is a queue with its own audience and draw. \
            A date's queue and entry routes act on the round that calls buyers, or else on the next.",
    calls: tours,
}];

fn tours() -> Vec<Call> {
    let presale =
        json!({"name": "Presale", "sale": {"opensAt": "2027-03-01T09:00:00Z"}, "entry": {"admits": "invited"}});
    let general = json!({"name": "General sale", "sale": {"opensAt": "2027-03-03T09:00:00Z"}});
    let date = json!({
        "eventId": "event_0000000000002",
        "venueId": "venue_0000000000001",
        "startsAt": "2027-06-12T18:00:00Z",
        "prices": {"Stalls": {"amount": 4500, "currency": "EUR"}},
    });
    vec![
        call("createTour", "POST /tours", "Creates a tour with its first rounds.")
            .about("The tour's shard is chosen now, and never changes. Add the dates with `addTourDate`.")
            .takes_idempotency_key()
            .takes::<TourInput>(json!({"eventId": "event_0000000000002", "maxSeatsPerBuyer": 4, "rounds": [presale]}))
            .returns::<TourBody>(201, "The tour")
            .errors(&[Code::OutOfBounds, Code::NoSuchEvent, Code::NoGroups, Code::AtCapacity]),
        call("listTours", "GET /events/{event}/tours", "Lists the tours of an event.")
            .returns::<TourList>(200, "The tours"),
        call("getTour", "GET /tours/{tour}", "Returns a tour's limit, rounds and dates.")
            .about("The queue status of each round and date has the same object, as `tour`.")
            .returns::<TourBody>(200, "The tour"),
        call("updateTour", "PATCH /tours/{tour}", "Changes a tour's limit.")
            .about("Buyers who are above a lowered limit keep their tickets.")
            .takes_idempotency_key()
            .takes::<TourLimitInput>(json!({"maxSeatsPerBuyer": 6}))
            .returns::<TourBody>(200, "The tour")
            .errors(&[Code::OutOfBounds]),
        call("addRound", "POST /tours/{tour}/rounds", "Adds a round.")
            .about(
                "When it opens, the round before it stops calling buyers. A tour has at most 20 rounds. \
                 Change its times and pace with `updateSale`, and its audience with the entry routes.",
            )
            .takes_idempotency_key()
            .takes::<TourRoundInput>(general)
            .returns::<TourRoundBody>(201, "The round")
            .errors(&[Code::OutOfBounds, Code::AtCapacity]),
        call("getRound", "GET /tours/{tour}/rounds/{showtime}", "Returns a round.")
            .returns::<TourRoundBody>(200, "The round"),
        call("renameRound", "PATCH /tours/{tour}/rounds/{showtime}", "Renames a round.")
            .takes_idempotency_key()
            .takes::<TourRoundNameInput>(json!({"name": "Fan club presale"}))
            .returns::<TourRoundBody>(200, "The round")
            .errors(&[Code::OutOfBounds]),
        call("getBallot", "GET /tours/{tour}/rounds/{showtime}/ballot", "Returns a ballot's entries and invitations.")
            .returns::<BallotBody>(200, "The ballot"),
        call("updateBallot", "PATCH /tours/{tour}/rounds/{showtime}/ballot", "Changes how long later winners have.")
            .about("To end a ballot, close the queue of its round. That is final, but live invitations stay valid.")
            .takes_idempotency_key()
            .takes::<BallotInput>(json!({"turnSeconds": 86_400}))
            .returns::<BallotBody>(200, "The ballot")
            .errors(&[Code::OutOfBounds]),
        call(
            "stopWaitingForInvitations",
            "POST /tours/{tour}/rounds/{showtime}/ballot/stop-waiting",
            "Gives up on the unsent invitations.",
        )
        .about("They count as undeliverable and are not sent. Their turns can then expire, and the ballot goes on.")
        .takes_idempotency_key()
        .returns::<BallotBody>(200, "The ballot"),
        call("addTourDate", "POST /tours/{tour}/showtimes", "Puts another date of a tour on sale.")
            .about(
                "This also works during the sale, and nobody queues again. A tour has at most 100 dates. \
                 The method, opening, admission and beacon belong to the rounds, and are refused here.",
            )
            .takes_idempotency_key()
            .takes::<ShowtimeInput>(date)
            .returns::<MadeShowtime>(201, "The date")
            .errors(&[
                Code::OutOfBounds,
                Code::NoSuchEvent,
                Code::NoSuchVenue,
                Code::NoSuchShowtime,
                Code::PriceMissing,
                Code::NoSuchCategory,
                Code::VenueTaken,
                Code::AtCapacity,
            ]),
    ]
}
