//! Renews the sessions of active visitors. A proxy may drop a new cookie, so the cookie keeps its first expiry, and
//! gateways remember the later ones. A gateway that does not know of a renewal reads it from the cluster.

use super::renewal_cache::Renewal;
use super::room::Room;
use super::service::RoomService;
use crate::common::error::ServiceError;
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{ExtendSession, Millis, ShardCommand, TicketId, TicketState, TicketView, Timestamp};

const RETRY_DELAY: Millis = Millis::from_secs(2);
/// This is less than the timeout of the sample proxies.
const WAIT_MAX: Duration = Duration::from_secs(8);

impl RoomService {
    /// Whether a session whose cookie expires at `signed` is known to last. It is renewed in the background if it is due.
    pub(crate) fn is_known_to_last(
        self: &Arc<Self>,
        room: &Room,
        ticket: TicketId,
        signed: Timestamp,
        now: Timestamp,
    ) -> bool {
        let (ends_at, is_due) = self.look_up(room, ticket, signed, now);
        if is_due && now < ends_at {
            drop(
                self.renewals
                    .pending
                    .start(ticket, || Arc::clone(self).renew(ticket, room.sale.admission.session_ttl, ends_at)),
            );
        }
        now < ends_at
    }

    /// Asks the cluster whether another gateway has renewed a session that seems to have ended, unless it was asked lately.
    pub(crate) async fn refresh_session(self: &Arc<Self>, room: &Room, ticket: TicketId, signed: Timestamp) {
        if let (ends_at, true) = self.look_up(room, ticket, signed, self.ctx.clock.now()) {
            let renewed = self
                .renewals
                .pending
                .join(ticket, || Arc::clone(self).renew(ticket, room.sale.admission.session_ttl, ends_at));
            let _ = tokio::time::timeout(WAIT_MAX, renewed).await;
        }
    }

    fn look_up(&self, room: &Room, ticket: TicketId, signed: Timestamp, now: Timestamp) -> (Timestamp, bool) {
        let first = Renewal::new(signed, room.sale.admission.session_ttl);
        let known = if now < first.due_at { first } else { *self.renewals.known.lock().get(&ticket).unwrap_or(&first) };
        let is_current = ticket.queue.showtime() == room.record.run;
        // In an outage, another gateway may have renewed any session that is not known to have ended.
        if is_current && room.state.is_none() && known.ends_at.0 > 0 {
            return (now + RETRY_DELAY, false);
        }
        (known.ends_at.max(signed), known.due_at <= now && room.state.is_some() && is_current)
    }

    async fn renew(
        self: Arc<Self>,
        ticket: TicketId,
        length: Millis,
        before: Timestamp,
    ) -> Result<Timestamp, ServiceError> {
        let extended = self.extend_if_due(ticket, length).await;
        let now = self.ctx.clock.now();
        let renewal = match extended.map(|ends_at| Renewal::new(ends_at, length)) {
            Ok(renewal) if now < renewal.due_at => renewal,
            // The session has ended, or has reached its total.
            Ok(last) => Renewal { due_at: now + Millis(length.0 / 4), ..last },
            Err(error) if error.is_not_found() => Renewal { ends_at: Timestamp(0), due_at: now + length },
            // A leader election must not cost a visitor their form.
            Err(_) => Renewal { ends_at: before.max(now + RETRY_DELAY + RETRY_DELAY), due_at: now + RETRY_DELAY },
        };
        self.renewals.known.lock().put(ticket, renewal);
        Ok(renewal.ends_at)
    }

    /// Returns the end of the session, or 0 if it has ended.
    async fn extend_if_due(&self, id: TicketId, length: Millis) -> Result<Timestamp, ServiceError> {
        let end_of = |it: &TicketView| it.session_expires_at.filter(|_| it.state == TicketState::Shopping);
        let mut ticket = self.read_ticket(id, 0).await?;
        if end_of(&ticket).is_some_and(|end| Renewal::new(end, length).due_at <= self.ctx.clock.now()) {
            let command = ExtendSession { showtime: id.queue.showtime(), user: ticket.user, ticket: id.number };
            let applied =
                self.ctx.cluster.shard_idempotent(id.queue.group(), ShardCommand::ExtendSession(command)).await?;
            self.ctx.cache.record_ticket_change(id, applied.position.index);
            // A refusal does not say when the session ends, and the first read may have been stale.
            ticket = self.read_ticket(id, applied.position.index).await?;
        }
        Ok(end_of(&ticket).unwrap_or_default())
    }
}
