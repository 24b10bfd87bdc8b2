//! Routes the notifications that give a buyer a deadline: "your turn" in the queue, and waitlist offers.

use crate::deliverer::Delivery;
use vestibule_cluster::{CallError, ClusterCalls};
use vestibule_engine::{Event, EventRecord, Lane, TicketId, TicketNumber};
use vestibule_notifications::{ComposeError, Composer, TurnNotification};

/// Added to an entry's counter, so that its lane differs from that of every queue ticket.
const OFFER_LANES: u64 = 1 << 52;

/// Returns the lane of a waitlist entry, or a lane for each queue ticket that the event calls, whose part number is the ticket
/// number.
pub(super) async fn route(cluster: &ClusterCalls, record: &EventRecord) -> Result<Vec<(Lane, u64)>, CallError> {
    let Some(showtime) = record.showtime else { return Ok(Vec::new()) };
    let mut called = Vec::new();
    match &record.event {
        Event::WaitlistOffered { entry, .. } | Event::WaitlistInformed { entry, .. } => {
            return Ok(route_entry(record, *entry));
        }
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

/// Composes the notification for a lane created by [`route`]. `None` if the turn or the offer has ended.
pub(super) async fn compose(
    composer: &Composer,
    lane: Lane,
    delivery: &Delivery,
) -> Result<Option<TurnNotification>, ComposeError> {
    match (&delivery.parcel.record.event, lane.showtime) {
        (Event::WaitlistOffered { entry, .. }, _) => composer.waitlist_offer(*entry).await,
        (Event::WaitlistInformed { .. }, _) => composer.waitlist_news(&delivery.parcel.record).await,
        (_, Some(showtime)) => composer.turn(TicketId { showtime, number: TicketNumber(lane.key) }).await,
        (_, None) => Ok(None),
    }
}

/// The lane of a waitlist entry's messages.
pub(super) fn route_entry(record: &EventRecord, entry: vestibule_engine::OfferId) -> Vec<(Lane, u64)> {
    vec![(Lane { receiver: 0, showtime: record.showtime, key: OFFER_LANES + entry.counter() }, 0)]
}
