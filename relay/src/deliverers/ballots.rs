//! Routes a ballot's emails, and finds the entrant that a message is for. A lane's key is the number of the entry.

use vestibule_engine::{Event, EventRecord, Lane, TicketId, TicketNumber};

/// The lanes of the entrants whom the event tells that their ballot is over.
pub(super) fn route_end(record: &EventRecord) -> Option<Vec<(Lane, u64)>> {
    let Event::BallotEnded { from, to } = record.event else { return None };
    Some((from.0..=to.0).map(|key| (Lane { receiver: 0, showtime: record.showtime, key }, key)).collect())
}

/// The ticket whose owner a message invites, if its queue is a ballot.
pub(super) fn invited_ticket(lane: Lane, event: &Event) -> Option<TicketId> {
    // A ballot extends turns while their invitations are unsent, which repeats any that were lost.
    if matches!(event, Event::QueueAdmitted { .. } | Event::ClaimsExtended { .. }) { ticket_of(lane) } else { None }
}

pub(super) fn ticket_of(lane: Lane) -> Option<TicketId> {
    Some(TicketId { showtime: lane.showtime?, number: TicketNumber(lane.key) })
}
