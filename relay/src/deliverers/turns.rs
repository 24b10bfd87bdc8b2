//! Routes "your turn" notifications to called buyers who asked to be notified.

use vestibule_cluster::{CallError, ClusterCalls};
use vestibule_engine::{Event, EventRecord, Lane, TicketId, TicketNumber};

/// Returns a lane for each queue ticket that the event calls. The part number is the ticket number.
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

/// Returns the queue ticket of a lane created by [`route`].
pub(super) fn ticket_of(lane: Lane) -> Option<TicketId> {
    Some(TicketId { showtime: lane.showtime?, number: TicketNumber(lane.key) })
}
