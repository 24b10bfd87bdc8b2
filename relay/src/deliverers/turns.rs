//! Routes the notifications that give a buyer a deadline: "your turn" in the queue, and waitlist offers.

use crate::deliverer::Delivery;
use parking_lot::Mutex;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::{CallError, ClusterCalls};
use vestibule_engine::{Event, EventRecord, GetReachable, Lane, ShowtimeId, TicketId, TicketNumber};
use vestibule_notifications::{ComposeError, Composer, TurnNotification, turn_time_left_min};

/// Added to an entry's counter, so that its lane differs from that of every queue ticket.
const OFFER_LANES: u64 = 1 << 52;
const WARNING_INTERVAL: Duration = Duration::from_secs(60);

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
        &(Event::QueueAdmitted { from, to, .. } | Event::ClaimsExtended { from, to, .. }) => {
            let mut next = Some(from);
            while let Some(from) = next {
                let found = cluster.read(GetReachable { showtime, from, to }).await?;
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

/// Composes the notifications of one sink.
#[derive(Default)]
pub(super) struct TurnComposer {
    warned_at: Mutex<Option<Instant>>,
}

impl TurnComposer {
    /// Composes the notification for a lane created by [`route`]. `None` if the offer has ended, or if too little of the
    /// turn is left. Otherwise a backlog would make every message leave in its turn's last second.
    pub(super) async fn compose(
        &self,
        composer: &Composer,
        lane: Lane,
        delivery: &Delivery,
    ) -> Result<Option<TurnNotification>, ComposeError> {
        let record = &delivery.outbox_message.record;
        let (showtime, length) = match (&record.event, lane.showtime) {
            (Event::WaitlistOffered { entry, .. }, _) => return composer.waitlist_offer(*entry).await,
            (Event::WaitlistInformed { .. }, _) => return composer.waitlist_news(record).await,
            (Event::QueueAdmitted { claim_by, .. } | Event::QueueRecalled { claim_by, .. }, Some(showtime)) => {
                (showtime, *claim_by - record.at)
            }
            _ => return Ok(None),
        };
        let ticket = TicketId { queue: showtime.own_queue(), number: TicketNumber(lane.key) };
        let Some((notification, claim_by)) = composer.turn_with_deadline(ticket).await? else { return Ok(None) };
        if claim_by - composer.now() < turn_time_left_min(length) {
            self.warn(showtime);
            return Ok(None);
        }
        Ok(Some(notification))
    }

    fn warn(&self, showtime: ShowtimeId) {
        let mut warned_at = self.warned_at.lock();
        if warned_at.is_none_or(|at| at.elapsed() >= WARNING_INTERVAL) {
            *warned_at = Some(Instant::now());
            tracing::warn!(event = "turn_messages_skipped", %showtime, "skipping messages that would arrive too late for their turn");
        }
    }
}

/// The lane of a waitlist entry's messages.
pub(super) fn route_entry(record: &EventRecord, entry: vestibule_engine::OfferId) -> Vec<(Lane, u64)> {
    vec![(Lane { receiver: 0, showtime: record.showtime, key: OFFER_LANES + entry.counter() }, 0)]
}
