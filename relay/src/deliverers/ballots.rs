//! Routes a ballot's emails, and finds the entrant that a message is for. A lane's key is the number of the entry.

use crate::deliverer::Failure;
use vestibule_engine::{Event, EventRecord, Lane, TicketId, TicketNumber};
use vestibule_notifications::{Composer, Email};

/// The lanes of the entrants to whom an event's emails go, unless they are invitations.
pub(super) fn route(record: &EventRecord) -> Vec<(Lane, u64)> {
    let (Event::BallotEnded { from, to } | Event::EntrantsInformed { from, to, .. }) = record.event else {
        return Vec::new();
    };
    (from.0..=to.0).map(|key| (Lane { receiver: 0, showtime: record.showtime, key }, key)).collect()
}

/// Composes the email for a lane created by [`route`].
pub(super) async fn compose(composer: &Composer, lane: Lane, record: &EventRecord) -> Result<Option<Email>, Failure> {
    let Some(ticket) = ticket_of(lane) else { return Ok(None) };
    let Some(entry) = composer.cluster().ballot_entry(ticket).await? else { return Ok(None) };
    Ok(match record.event {
        Event::BallotEnded { .. } => composer.ballot_end(&entry).await?,
        Event::EntrantsInformed { news, .. } => composer.ballot_news(&entry, news).await?,
        _ => None,
    })
}

/// The ticket whose owner a message invites, if its queue is a ballot.
pub(super) fn invited_ticket(lane: Lane, event: &Event) -> Option<TicketId> {
    // A ballot extends turns while their invitations are unsent, which repeats any that were lost.
    if begins_turn(event) || matches!(event, Event::ClaimsExtended { .. }) { ticket_of(lane) } else { None }
}

/// Whether an event calls winners, for the first time or because they got their turn back.
pub(super) fn begins_turn(event: &Event) -> bool {
    matches!(event, Event::QueueAdmitted { .. } | Event::QueueRecalled { .. })
}

fn ticket_of(lane: Lane) -> Option<TicketId> {
    Some(TicketId { queue: lane.showtime?.own_queue(), number: TicketNumber(lane.key) })
}
