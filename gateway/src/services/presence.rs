//! Tells the cluster of whom this gateway hears.

use super::state::AppState;
use crate::common::error::ServiceError;
use crate::presence::{ActiveBuyer, KnownTicketState};
use futures::future::join_all;
use futures::stream::{self, StreamExt};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::{MissedTickBehavior, interval, sleep};
use vestibule_cluster::Consistency;
use vestibule_engine::{
    GroupId, HEARD_MAX, Method, QueueState, ReportPresence, ShardAnswer, ShardCommand, ShardQuery, ShowtimeId,
    ShowtimeView, TicketNumber,
};

/// The time between two reports. The engine waits four times as long before somebody counts as gone.
const REPORT_INTERVAL: Duration = Duration::from_secs(15);
/// The most tickets of a showtime that are read for one report. The others follow with the next reports.
const READ_MAX: usize = 1_000;
/// How many of them are read at once.
const READ_CONCURRENCY: usize = 8;

impl AppState {
    /// Reports again and again; never ends.
    pub(crate) async fn run_presence_reporter(&self) {
        // Gateways that were started together must not report together.
        let phase = self.ids.draw() % REPORT_INTERVAL.as_millis();
        sleep(Duration::from_millis(phase as u64)).await;
        let mut rounds = interval(REPORT_INTERVAL);
        rounds.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            rounds.tick().await;
            let mut groups = BTreeMap::<GroupId, Vec<_>>::new();
            for (showtime, heard) in self.presence.end_round() {
                groups.entry(showtime.group()).or_default().push((showtime, heard));
            }
            join_all(groups.into_values().map(|showtimes| self.report_group_presence(showtimes))).await;
        }
    }

    /// Reports on the showtimes of one group. If it does not answer, the others need not wait for it.
    async fn report_group_presence(&self, showtimes: Vec<(ShowtimeId, Vec<ActiveBuyer>)>) {
        let mut is_down = false;
        for (showtime, heard) in showtimes {
            let result = if is_down { None } else { Some(self.report_showtime_presence(showtime, &heard).await) };
            if let Some(Err(error)) = &result {
                // Also while the cluster is being upgraded.
                tracing::debug!(%showtime, code = %error.code(), "nobody was told who is here");
                is_down = error.is_server_error();
            }
            if is_down {
                self.presence.requeue(showtime, &heard);
            }
        }
    }

    async fn report_showtime_presence(&self, showtime: ShowtimeId, heard: &[ActiveBuyer]) -> Result<(), ServiceError> {
        let status = self.cache.showtime(showtime).await?.status().await?.view;
        let has_queue = matches!(status.method(), Method::Draw | Method::Fifo);
        let is_inside = |buyer: &ActiveBuyer| matches!(buyer.ticket, KnownTicketState::Inside(_));
        // Nothing is sent where nobody is inside, so that groups in which nothing happens come to rest.
        if !has_queue || status.state == QueueState::Closed || status.active == 0 && !heard.iter().any(is_inside) {
            return Ok(());
        }
        let tickets = Vec::from_iter(self.admitted_tickets(&status, heard).await);
        // An empty list says that this gateway listens.
        let lists = if tickets.is_empty() { vec![&tickets[..]] } else { tickets.chunks(HEARD_MAX).collect() };
        for heard in lists {
            let command = ShardCommand::ReportPresence(ReportPresence { showtime, heard: heard.to_vec() });
            self.cluster.tell_shard(showtime.group(), command).await?.outcome()?;
        }
        Ok(())
    }

    /// The tickets of those who are inside. Reads the tickets of which that is not known.
    async fn admitted_tickets(&self, status: &ShowtimeView, heard: &[ActiveBuyer]) -> BTreeSet<TicketNumber> {
        let (unsure, sure): (Vec<ActiveBuyer>, Vec<ActiveBuyer>) = heard.iter().partition(|buyer| match buyer.ticket {
            KnownTicketState::Unknown => true,
            KnownTicketState::Waiting(place) => place <= status.cursor,
            KnownTicketState::Inside(_) | KnownTicketState::Outside => buyer.is_stale,
        });
        let read = stream::iter(unsure.into_iter().take(READ_MAX)).map(|buyer| async move {
            let query = ShardQuery::TicketOf { showtime: status.showtime, user: buyer.user };
            match self.cluster.ask_shard(status.showtime.group(), &query, Consistency::AppliedMin(0)).await {
                Ok((ShardAnswer::Ticket(ticket), _)) => {
                    let known = ticket.as_ref().map_or(KnownTicketState::Outside, KnownTicketState::of);
                    self.presence.set_ticket_state((status.showtime, buyer.user), known);
                    known
                }
                _ => buyer.ticket,
            }
        });
        let read: Vec<_> = read.buffer_unordered(READ_CONCURRENCY).collect().await;
        let known = sure.into_iter().map(|buyer| buyer.ticket).chain(read);
        known.filter_map(|ticket| if let KnownTicketState::Inside(number) = ticket { Some(number) } else { None }).collect()
    }
}
