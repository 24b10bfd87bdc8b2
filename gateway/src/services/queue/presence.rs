//! Presence heartbeats: reports the buyers who are active on this gateway to the cluster.

use super::service::QueueService;
use crate::cache::Queue;
use crate::common::error::ServiceError;
use crate::presence::{ActiveBuyer, KnownTicketState};
use futures::future::join_all;
use futures::stream::{self, StreamExt};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::{MissedTickBehavior, interval, sleep};
use vestibule_cluster::Consistency;
use vestibule_engine::{
    GetTicketOf, GroupId, HEARD_MAX, Method, QueueState, ReportPresence, ShardCommand, ShowtimeId, ShowtimeView,
    TicketNumber,
};

/// The engine treats a buyer as absent after four of these intervals.
const REPORT_INTERVAL: Duration = Duration::from_secs(15);
/// The maximum number of queue tickets read per showtime and report. The rest are read for later reports.
const READ_MAX: usize = 1_000;
const READ_CONCURRENCY: usize = 8;

impl QueueService {
    /// Reports presence periodically. Never returns.
    pub(crate) async fn run_presence_reporter(&self) {
        // Jitter keeps gateways that started together from reporting at the same time.
        let phase = self.ctx.ids.draw() % REPORT_INTERVAL.as_millis();
        sleep(Duration::from_millis(phase as u64)).await;
        let mut rounds = interval(REPORT_INTERVAL);
        rounds.set_missed_tick_behavior(MissedTickBehavior::Delay);
        // Only reports make buyers idle, so they go on without requests until nobody counts against capacity.
        let mut occupied = BTreeSet::new();
        loop {
            rounds.tick().await;
            let mut showtimes = self.presence.end_round();
            for queue in occupied {
                showtimes.entry(queue).or_default();
            }
            let mut groups = BTreeMap::<GroupId, Vec<_>>::new();
            for (showtime, received) in showtimes {
                groups.entry(showtime.group()).or_default().push((showtime, received));
            }
            let reports = groups.into_values().map(|showtimes| self.report_group_presence(showtimes));
            occupied = join_all(reports).await.into_iter().flatten().collect();
        }
    }

    /// Reports presence for one group's showtimes, and returns those that need another report. If the group is
    /// unavailable, its remaining reports are deferred so that other groups are not delayed.
    async fn report_group_presence(&self, showtimes: Vec<(ShowtimeId, Vec<ActiveBuyer>)>) -> Vec<ShowtimeId> {
        let mut occupied = Vec::new();
        let mut is_down = false;
        for (showtime, received) in showtimes {
            if !is_down {
                match self.report_showtime_presence(showtime, &received).await {
                    Ok(queue) => occupied.extend(queue),
                    Err(error) => {
                        tracing::debug!(%showtime, code = %error.code(), "failed to report presence");
                        is_down = error.is_server_error();
                    }
                }
            }
            if is_down {
                self.presence.requeue(showtime, &received);
                occupied.push(showtime);
            }
        }
        occupied
    }

    /// Reports presence for one showtime. Returns its queue if that has active buyers and is no ballot, and so needs another report.
    async fn report_showtime_presence(
        &self,
        showtime: ShowtimeId,
        received: &[ActiveBuyer],
    ) -> Result<Option<ShowtimeId>, ServiceError> {
        let queue = self.queue_of(showtime).await?;
        let cached = self.ctx.cache.queue(queue).await?;
        if let Queue::Run(run) = &cached {
            if received.iter().any(ActiveBuyer::is_seen_by_proxy) {
                run.record_proxy();
            }
            // Only a proxy tells the gateway who is active on a room's site. Without one, everybody would seem idle.
            if !run.is_behind_proxy() {
                return Ok(None);
            }
        }
        let status = cached.status().await?;
        // A ballot has no idle timeout, and its turns last for days.
        let needs_heartbeat = status.ballot().is_none();
        let status = &status.view;
        let has_queue = matches!(status.method(), Method::Draw | Method::Fifo);
        let is_inside = |buyer: &ActiveBuyer| matches!(buyer.ticket, KnownTicketState::Inside(_));
        // Send nothing when no buyer is admitted, so that idle groups can become quiescent.
        if !has_queue || status.state == QueueState::Closed || status.active == 0 && !received.iter().any(is_inside) {
            return Ok(None);
        }
        let tickets = Vec::from_iter(self.admitted_tickets(showtime, status, received).await);
        // An empty list signals that this gateway is still tracking presence.
        let lists = if tickets.is_empty() { vec![&tickets[..]] } else { tickets.chunks(HEARD_MAX).collect() };
        for received in lists {
            let command =
                ShardCommand::ReportPresence(ReportPresence { showtime: queue.showtime(), heard: received.to_vec() });
            self.ctx.cluster.shard_idempotent(showtime.group(), command).await?.outcome()?;
        }
        Ok(needs_heartbeat.then_some(queue.showtime()))
    }

    /// The queue tickets of the admitted buyers. Tickets whose state is uncertain are read from the shard.
    async fn admitted_tickets(
        &self,
        seen_on: ShowtimeId,
        status: &ShowtimeView,
        received: &[ActiveBuyer],
    ) -> BTreeSet<TicketNumber> {
        let (unsure, sure): (Vec<ActiveBuyer>, Vec<ActiveBuyer>) =
            received.iter().partition(|buyer| match buyer.ticket {
                KnownTicketState::Unknown => true,
                KnownTicketState::Waiting(place) => place <= status.cursor,
                KnownTicketState::Inside(_) | KnownTicketState::Outside => buyer.is_stale,
            });
        let read = stream::iter(unsure.into_iter().take(READ_MAX)).map(|buyer| async move {
            let query = GetTicketOf { showtime: status.showtime, user: buyer.user };
            match self.ctx.cluster.ask(query, Consistency::AppliedMin(0)).await {
                Ok(ticket) => {
                    let known = ticket.as_ref().map_or(KnownTicketState::Outside, KnownTicketState::of);
                    self.presence.set_ticket_state((seen_on, buyer.user), known);
                    known
                }
                _ => buyer.ticket,
            }
        });
        let read: Vec<_> = read.buffer_unordered(READ_CONCURRENCY).collect().await;
        let known = sure.into_iter().map(|buyer| buyer.ticket).chain(read);
        known
            .filter_map(|ticket| if let KnownTicketState::Inside(number) = ticket { Some(number) } else { None })
            .collect()
    }
}
