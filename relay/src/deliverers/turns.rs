//! Finds those in line whose turn has come, and who want to hear of it.

use vestibule_cluster::{CallError, ClusterCalls};
use vestibule_engine::{Event, EventRecord, Lane, TicketId, TicketNumber};

/// A lane for each ticket that an event calls. Its part is the number of the ticket.
pub(super) async fn route(cluster: &ClusterCalls, record: &EventRecord) -> Result<Vec<(Lane, u64)>, CallError> {
    let Some(showtime) = record.showtime else { return Ok(Vec::new()) };
    let mut called = Vec::new();
    match &record.event {
        Event::QueueRecalled { tickets, .. } => called.clone_from(tickets),
        &Event::QueueAdmitted { from, to, .. } => {
            let mut next = Some(from);
            while let Some(from) = next {
                let found = cluster.reachable(showtime, from, to).await?;
                called.extend(found.tickets);
                next = found.next;
            }
        }
        _ => {}
    }
    Ok(called
        .into_iter()
        .map(|number| (Lane { receiver: 0, showtime: record.showtime, key: number.0 }, number.0))
        .collect())
}

/// The ticket of such a lane.
pub(super) fn ticket_of(lane: Lane) -> Option<TicketId> {
    Some(TicketId { showtime: lane.showtime?, number: TicketNumber(lane.key) })
}
