//! The work beside the buyers: renews the copy, protects the real sales, opens a draw, transfers the leadership and
//! excludes the tout.

use super::copy::{Rehearsal, SeatTotals, danger_to_real_sales};
use super::exclusion::{ExclusionReport, Staff};
use crate::cli::RehearseArgs;
use anyhow::{Context, anyhow};
use std::time::Duration;
use tokio::time::sleep;
use vestibule_client::rush::Timeline;
use vestibule_client::{Client, Settings, ShowtimeId, Token, endpoints, entropy_seed};
use vestibule_cluster::admin::Admin;
use vestibule_cluster::seams::{Clock, SystemClock};

const INTERVAL: Duration = Duration::from_secs(1);
const RENEW_INTERVAL: Duration = Duration::from_secs(3);
/// A rehearsal is aborted once a gateway has failed this many requests in a row for the real showtime.
const FAILED_IN_A_ROW_MAX: u32 = 3;
const TRANSFER_ATTEMPTS_MAX: u32 = 5;
/// A draw opens this long after the last buyer has arrived.
const DRAW_DELAY: Duration = Duration::from_secs(2);

/// An action during the rehearsal.
pub(super) struct Event {
    /// The time since the first buyer arrived.
    pub(super) at: Duration,
    pub(super) kind: EventKind,
    /// A sentence for the report.
    pub(super) text: String,
}

pub(super) enum EventKind {
    Draw,
    Transfer,
    FailedTransfer,
    Exclusion(ExclusionReport),
    FailedExclusion,
}

pub(super) struct Supervisor<'a> {
    args: &'a RehearseArgs,
    rehearsal: &'a Rehearsal,
    admin: &'a Admin,
    timeline: &'a Timeline,
    /// One client for each gateway. It asks for the real showtime as a buyer would, without retries.
    canaries: Vec<Client>,
}

impl<'a> Supervisor<'a> {
    pub(super) fn new(
        args: &'a RehearseArgs,
        rehearsal: &'a Rehearsal,
        admin: &'a Admin,
        timeline: &'a Timeline,
    ) -> anyhow::Result<Self> {
        let settings = Settings { attempts_max: 1, attempt_timeout: Duration::from_secs(5), ..Settings::default() };
        let canaries = args.urls.iter().map(|url| Client::new([url], settings.clone(), entropy_seed()));
        Ok(Self { args, rehearsal, admin, timeline, canaries: canaries.collect::<Result<_, _>>()? })
    }

    /// Fails unless every gateway admits guests and finds the copy, so that a mistake in the setup is not blamed on the
    /// cluster.
    pub(super) async fn check_gateways(&self, token: &Token) -> anyhow::Result<()> {
        let copy = ShowtimeId(self.rehearsal.id.to_string());
        for url in &self.args.urls {
            let client = Client::new([url], Settings::default(), entropy_seed())?.with_rehearsal_token(token)?;
            client.guest().await.with_context(|| format!("the gateway at {url} does not admit a guest"))?;
            let found = client.call(&endpoints::GET_LINE, &copy).await;
            found.with_context(|| {
                format!("the gateway at {url} cannot find the copy: does it belong to this cluster?")
            })?;
        }
        Ok(())
    }

    /// Runs until the rehearsal must be aborted, and returns the reason as a sentence. Appends its actions to `events`.
    pub(super) async fn watch(&self, events: &mut Vec<Event>) -> String {
        let canaries = self.canaries.iter().map(|canary| Box::pin(self.watch_gateway(canary)));
        tokio::select! {
            reason = self.renew() => reason,
            reason = self.watch_cluster() => reason,
            (reason, ..) = futures::future::select_all(canaries) => reason,
            reason = self.act(events) => reason,
        }
    }

    async fn renew(&self) -> String {
        // After an error, the next attempt shows whether the copy has survived.
        while self.rehearsal.renew().await.unwrap_or(true) {
            sleep(RENEW_INTERVAL).await;
        }
        "The cluster could not be reached for so long that it purged the copy.".to_owned()
    }

    async fn watch_cluster(&self) -> String {
        loop {
            let overview = self.admin.quick_overview().await;
            if let Some(danger) =
                danger_to_real_sales(&*self.rehearsal.cluster, &overview, SystemClock.now(), self.args.force).await
            {
                return format!("It endangered real sales: {danger}.");
            }
            sleep(RENEW_INTERVAL).await;
        }
    }

    async fn watch_gateway(&self, canary: &Client) -> String {
        let showtime = ShowtimeId(self.args.showtime.to_string());
        let mut in_a_row = 0;
        loop {
            sleep(INTERVAL).await;
            let error = canary.call(&endpoints::GET_SHOWTIME, &showtime).await.err();
            let error = error.filter(|error| error.problem().is_none_or(|problem| problem.status >= 500));
            in_a_row = if error.is_some() { in_a_row + 1 } else { 0 };
            if let Some(error) = error.filter(|_| in_a_row >= FAILED_IN_A_ROW_MAX) {
                let gateway = &canary.gateways()[0];
                return format!("The gateway at {gateway} stopped serving the real showtime: {error}.");
            }
        }
    }

    async fn act(&self, events: &mut Vec<Event>) -> String {
        let now = || self.timeline.elapsed().unwrap_or_default();
        let final_checks = self.timeline.delay_final_checks().await;
        if self.rehearsal.is_draw() {
            while now() < Duration::from_secs(self.args.ramp_seconds) + DRAW_DELAY {
                sleep(INTERVAL / 10).await;
            }
            let at = now();
            if let Err(error) = self.rehearsal.open().await {
                return format!("The draw could not be opened: {error:#}.");
            }
            events.push(Event { at, kind: EventKind::Draw, text: "The draw opened the queue.".to_owned() });
        }
        if self.args.transfer_leadership && self.wait_for_seats_taken(4).await {
            let at = now();
            events.push(match self.transfer().await {
                Ok(text) => Event { at, kind: EventKind::Transfer, text },
                Err(error) => {
                    let text = format!("The leadership transfer failed: {error:#}.");
                    Event { at, kind: EventKind::FailedTransfer, text }
                }
            });
        }
        if let Some(tout) = self.args.tout {
            self.wait_for_seats_taken(2).await;
            events.push(self.exclude_tout(tout).await.unwrap_or_else(|error| {
                let text = format!("The tout could not be excluded: {error:#}.");
                Event { at: now(), kind: EventKind::FailedExclusion, text }
            }));
        }
        drop(final_checks);
        std::future::pending().await
    }

    /// Waits until one seat in `one_in` is taken, or one for as many buyers. Returns `false` if the buyers finish first.
    async fn wait_for_seats_taken(&self, one_in: u32) -> bool {
        let buyers = self.args.all_buyers();
        let is_reached = |seats: SeatTotals| one_in * seats.taken >= buyers.min(seats.free + seats.taken);
        while !self.rehearsal.seats().await.is_ok_and(is_reached) {
            if self.timeline.is_finished() {
                return false;
            }
            sleep(INTERVAL / 4).await;
        }
        true
    }

    /// Excludes the largest network once all the tout's buyers have joined, because an exclusion catches no later ones.
    async fn exclude_tout(&self, buyers: u32) -> anyhow::Result<Event> {
        let staff = Staff::of(self.rehearsal)?;
        let group = loop {
            let is_finished = self.timeline.is_finished();
            let largest = staff.largest_network().await?;
            // This pause also lets the last of them load the waiting page.
            sleep(INTERVAL).await;
            if is_finished || largest.as_ref().is_some_and(|group| group.places >= buyers as usize) {
                break largest.context("no two places share a network")?;
            }
        };
        let at = self.timeline.elapsed().unwrap_or_default();
        let report = staff.exclude(&group).await?;
        let text = "The largest network was excluded, without a delay before its refunds.".to_owned();
        Ok(Event { at, kind: EventKind::Exclusion(report), text })
    }

    /// Under load, another node than the chosen one may win the election. Any change of leader serves the purpose.
    async fn transfer(&self) -> anyhow::Result<String> {
        let group = self.rehearsal.id.group();
        let mut first_leader = None;
        let mut error = anyhow!("{group} has no leader");
        for _ in 0..TRANSFER_ATTEMPTS_MAX {
            let overview = self.admin.quick_overview().await;
            if let Some(led) = overview.led().remove(&group).flatten() {
                let from = *first_leader.get_or_insert(led.leader.node);
                let leader = led.leader.node;
                let moved_to = |to| format!("The leadership of {group} moved from node {from} to node {to}.");
                if leader != from {
                    return Ok(moved_to(leader));
                }
                let others = led.status.voters.iter().copied().filter(|&node| node != from && overview.is_there(node));
                let to = others.min_by_key(|&node| led.lag_of(node));
                let to = to.with_context(|| format!("{group} has no other voter that responds"))?;
                match self.admin.transfer(group, to).await {
                    Ok(()) => return Ok(moved_to(to)),
                    Err(failure) => error = failure.into(),
                }
            }
            sleep(INTERVAL).await;
        }
        Err(error)
    }
}
