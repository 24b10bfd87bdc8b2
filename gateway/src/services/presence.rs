//! Tells the cluster of whom this gateway hears.

use super::state::Desk;
use crate::common::error::Fault;
use crate::presence::{Heard, Whereabouts};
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
const EVERY: Duration = Duration::from_secs(15);
/// The most tickets of a showtime that are read for one report. The others follow with the next reports.
const READ_MAX: usize = 1_000;
/// How many of them are read at once.
const READ_AT_ONCE: usize = 8;

impl Desk {
    /// Reports again and again; never ends.
    pub(crate) async fn report_presence(&self) {
        // Gateways that were started together must not report together.
        let phase = self.ids.draw() % EVERY.as_millis();
        sleep(Duration::from_millis(phase as u64)).await;
        let mut rounds = interval(EVERY);
        rounds.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            rounds.tick().await;
            let mut groups = BTreeMap::<GroupId, Vec<_>>::new();
            for (showtime, heard) in self.presence.end_round() {
                groups.entry(showtime.group()).or_default().push((showtime, heard));
            }
            join_all(groups.into_values().map(|showtimes| self.report_to_group(showtimes))).await;
        }
    }

    /// Reports on the showtimes of one group. If it does not answer, the others need not wait for it.
    async fn report_to_group(&self, showtimes: Vec<(ShowtimeId, Vec<Heard>)>) {
        let mut is_down = false;
        for (showtime, heard) in showtimes {
            let told = if is_down { None } else { Some(self.report(showtime, &heard).await) };
            if let Some(Err(fault)) = &told {
                // Also while the cluster is being upgraded.
                tracing::debug!(%showtime, code = %fault.code(), "nobody was told who is here");
                is_down = fault.is_accident();
            }
            if is_down {
                self.presence.tell_again(showtime, &heard);
            }
        }
    }

    async fn report(&self, showtime: ShowtimeId, heard: &[Heard]) -> Result<(), Fault> {
        let status = self.mirror.showtime(showtime).await?.status().await?.view;
        let has_line = matches!(status.method(), Method::Draw | Method::Fifo);
        let is_inside = |somebody: &Heard| matches!(somebody.ticket, Whereabouts::Inside(_));
        // Nothing is sent where nobody is inside, so that groups in which nothing happens come to rest.
        if !has_line || status.state == QueueState::Closed || status.active == 0 && !heard.iter().any(is_inside) {
            return Ok(());
        }
        let tickets = Vec::from_iter(self.tickets_inside(&status, heard).await);
        // An empty list says that this gateway listens.
        let lists = if tickets.is_empty() { vec![&tickets[..]] } else { tickets.chunks(HEARD_MAX).collect() };
        for heard in lists {
            let command = ShardCommand::ReportPresence(ReportPresence { showtime, heard: heard.to_vec() });
            self.cluster.tell_shard(showtime.group(), command).await?.outcome()?;
        }
        Ok(())
    }

    /// The tickets of those who are inside. Reads the tickets of which that is not known.
    async fn tickets_inside(&self, status: &ShowtimeView, heard: &[Heard]) -> BTreeSet<TicketNumber> {
        let (unsure, sure): (Vec<Heard>, Vec<Heard>) = heard.iter().partition(|somebody| match somebody.ticket {
            Whereabouts::Nothing => true,
            Whereabouts::Waits(place) => place <= status.cursor,
            Whereabouts::Inside(_) | Whereabouts::Outside => somebody.is_old,
        });
        let read = stream::iter(unsure.into_iter().take(READ_MAX)).map(|somebody| async move {
            let query = ShardQuery::TicketOf { showtime: status.showtime, user: somebody.user };
            match self.cluster.ask_shard(status.showtime.group(), &query, Consistency::AppliedMin(0)).await {
                Ok((ShardAnswer::Ticket(ticket), _)) => {
                    let known = ticket.as_ref().map_or(Whereabouts::Outside, Whereabouts::of);
                    self.presence.learn((status.showtime, somebody.user), known);
                    known
                }
                _ => somebody.ticket,
            }
        });
        let read: Vec<_> = read.buffer_unordered(READ_AT_ONCE).collect().await;
        let known = sure.into_iter().map(|somebody| somebody.ticket).chain(read);
        known.filter_map(|ticket| if let Whereabouts::Inside(number) = ticket { Some(number) } else { None }).collect()
    }
}
