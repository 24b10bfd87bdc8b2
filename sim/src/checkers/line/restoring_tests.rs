//! Tests of the checks of places that staff end and give back.

use super::Lines;
use crate::checkers::tour_stage::{BALLOT_TURN, TourStage, in_events};
use crate::history::Ask;
use vestibule_engine::{
    Admission, Event, ExclusionNumber, ExclusionTarget, InvitationResult, LeaveQueue, NewExclusion,
    REFUND_DELAY_DEFAULT, ShardCommand, ShowtimeId, TicketId, TicketNumber, TourChange, UserId,
};

fn first_ticket(round: ShowtimeId) -> TicketId {
    TicketId { queue: round.own_queue(), number: TicketNumber(1) }
}

fn leave(tour: &mut TourStage, user: u128, ticket: TicketId) {
    let leave = LeaveQueue { showtime: ticket.queue.showtime(), user: UserId(user), ticket: ticket.number };
    tour.run(ShardCommand::LeaveQueue(leave));
}

fn exclude_and_undo(tour: &mut TourStage, user: u128) {
    tour.change(TourChange::Exclude(NewExclusion {
        target: ExclusionTarget::People(vec![UserId(user)]),
        reason: "resale".to_owned(),
        contact: "appeals@example.org".to_owned(),
        refund_delay: REFUND_DELAY_DEFAULT,
    }));
    tour.change(TourChange::UndoExclusion(ExclusionNumber(1)));
}

#[test]
fn detects_missed_call_that_an_exclusion_has_overlooked() {
    let mut tour = TourStage::on_general_sale(false);
    tour.join(tour.id.round(1), 1, None);
    tour.wait(Admission::default().claim_ttl);
    assert!(tour.has_event(|event| matches!(event, Event::ClaimsMissed { .. })));
    exclude_and_undo(&mut tour, 1);
    assert!(tour.has_event(|event| matches!(event, Event::QueueRecalled { .. })));

    let what =
        tour.violation::<Lines>(|reported| reported.events.retain(|it| !matches!(it.event, Event::QueueLeft { .. })));
    assert!(what.contains("is excluded, but still has ticket"), "{what}");
}

#[test]
fn detects_place_that_is_restored_ahead_of_the_cursor() {
    let mut tour = TourStage::on_general_sale(false);
    for user in 1..=5 {
        tour.join(tour.id.round(1), user, None);
    }
    exclude_and_undo(&mut tour, 5);

    let what = tour.violation::<Lines>(in_events(|event| {
        if let Event::PlaceRestored { is_passed, .. } = event {
            *is_passed = true;
        }
    }));
    assert!(what.contains("position 5 was restored as passed, but the cursor is at 3"), "{what}");
}

#[test]
fn detects_restored_place_beside_a_newer_one() {
    let mut tour = TourStage::on_general_sale(false);
    let round = tour.id.round(1);
    for user in 1..=4 {
        tour.join(round, user, None);
    }
    leave(&mut tour, 1, first_ticket(round));
    tour.join(round, 1, None);
    tour.change(TourChange::RestoreTurn(first_ticket(round)));

    let is_end_of_newer = |event: &Event| *event == Event::QueueLeft { ticket: TicketNumber(5) };
    let what = tour.violation::<Lines>(|reported| reported.events.retain(|it| !is_end_of_newer(&it.event)));
    assert!(what.contains("but also has ticket"), "{what}");
}

#[test]
fn detects_winner_who_is_not_called_after_the_end_of_the_ballot() {
    let mut tour = TourStage::on_general_sale(true);
    exclude_and_undo(&mut tour, 9);

    let what = tour.violation::<Lines>(in_events(|event| {
        if let Event::QueueRecalled { tickets, .. } = event {
            tickets.clear();
        }
    }));
    assert!(what.contains("a round that has ended restored ticket"), "{what}");
}

#[test]
fn restored_winner_needs_another_invitation() {
    let mut tour = TourStage::in_ballot(true);
    let ticket = first_ticket(tour.id.first_round());
    tour.change(TourChange::NoteInvitation(ticket, InvitationResult::Sent));
    leave(&mut tour, 9, ticket);
    tour.change(TourChange::RestoreTurn(ticket));
    let second_invitation = TourChange::NoteInvitation(ticket, InvitationResult::Undeliverable);
    tour.change(second_invitation.clone());
    tour.wait(BALLOT_TURN);

    let what = tour.violation::<Lines>(|reported| {
        if let Ask::Shard(command) = &mut reported.ask
            && matches!(&**command, ShardCommand::ChangeTour(request) if request.change == second_invitation)
        {
            **command = ShardCommand::Tick;
        }
    });
    assert!(what.contains("less than half a turn after its invitation"), "{what}");
}
