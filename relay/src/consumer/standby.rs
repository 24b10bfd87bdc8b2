//! Waits until a sink has work and no other relay is serving it, then acquires its lease.

use super::GroupSink;
use super::active_relay::may_serve;
use super::worker::SinkWorker;
use crate::context::{LEASE_DURATION, RETRY_DELAY};
use futures::StreamExt;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout_at};
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{GetSinks, InGroup, LeaseSink, Outcome, ShardCommand, Timestamp};
use vestibule_notifications::sinks;

/// How often an idle sink is polled. Events wake it immediately, but a watch can hang.
const POLL_INTERVAL: Duration = Duration::from_secs(30);
/// Before requesting a lease, a relay waits this long for each lease that it already holds, so that the least loaded
/// relay wins.
const DELAY_PER_LEASE: Duration = Duration::from_millis(50);
const ACQUIRE_DELAY_MAX: Duration = Duration::from_secs(1);
/// During an upgrade of the nodes, a relay of their release gets this much longer to take a lease. If there is none, this
/// relay still delivers what it can.
const OLDER_RELAY_HEAD_START: Duration = Duration::from_secs(3);
/// How often a paused sink checks whether email was resumed.
const PAUSE_POLL_INTERVAL: Duration = Duration::from_secs(2);
/// A cluster that starts along with the relay gets this long to form before a failure is logged.
const STARTUP_GRACE: Duration = Duration::from_secs(30);

/// Serves a sink until the relay stops.
pub(crate) async fn serve_sink(target: GroupSink) {
    let mut is_logged = false;
    let begun = Instant::now();
    loop {
        let taken = tokio::select! {
            biased;
            () = target.context.stopped() => return,
            taken = acquire_lease(&target) => taken,
        };
        let result = match taken {
            Ok(worker) => worker.run().await,
            Err(error) => Err(error),
        };
        if let Err(error) = &result {
            if !is_logged && begun.elapsed() >= STARTUP_GRACE {
                is_logged = true;
                tracing::warn!(
                    event = "sink_unavailable",
                    group = %target.group,
                    sink = target.deliverer.sink(),
                    %error,
                    "this relay cannot serve the sink, retrying"
                );
            }
            sleep(RETRY_DELAY).await;
        }
        is_logged &= result.is_err();
    }
}

async fn acquire_lease(target: &GroupSink) -> Result<SinkWorker, CallError> {
    let context = &target.context;
    // The expiry of another relay's lease and when it last changed. This detects expiry even if the local clock is
    // behind.
    let mut seen = (Timestamp::default(), Instant::now());
    loop {
        let query = GetSinks(Some(target.deliverer.sink().to_owned()));
        let view = context.cluster.ask(InGroup(target.group, query), Consistency::AppliedMin(0)).await?;
        let Some(sink) = view.sinks.first() else {
            lease(target, Duration::ZERO).await?;
            continue;
        };
        let now = context.clock.now();
        if sink.waits_since.is_none() && sink.next_at.is_none_or(|at| at > now) {
            let latest = Instant::now() + POLL_INTERVAL;
            let until = sink.next_at.map_or(latest, |at| context.instant_of(at).min(latest));
            let mut events = context.cluster.watch(target.group, view.sequence + 1);
            if let Ok(None | Some(Err(_))) = timeout_at(until, events.next()).await {
                sleep(RETRY_DELAY).await;
            }
            // The replica that answers next may not have the event yet.
            sleep(Duration::from_millis(20)).await;
            continue;
        }
        if seen.0 != sink.leased_until {
            seen = (sink.leased_until, Instant::now());
        }
        if sink.leased_until <= now || seen.1.elapsed() > LEASE_DURATION {
            if sinks::reaches_people(target.deliverer.sink()) && context.is_email_paused().await? {
                sleep(PAUSE_POLL_INTERVAL).await;
                continue;
            }
            if context.is_ahead_of_nodes().await {
                sleep(OLDER_RELAY_HEAD_START).await;
            }
            sleep((DELAY_PER_LEASE * context.lease_count()).min(ACQUIRE_DELAY_MAX)).await;
            if may_serve(target).await
                && let Some(worker) = lease(target, LEASE_DURATION).await?
            {
                return Ok(worker);
            }
        }
        sleep(RETRY_DELAY).await;
    }
}

async fn lease(target: &GroupSink, length: Duration) -> Result<Option<SinkWorker>, CallError> {
    let owner = target.context.ids.draw();
    let asked_at = Instant::now();
    let request = LeaseSink { sink: target.sink(), owner, seconds: length.as_secs() as u32 };
    Ok(
        match target
            .context
            .cluster
            .shard_idempotent(target.group, ShardCommand::LeaseSink(request))
            .await?
            .outcome()?
        {
            // A restored group has no history id until its level is raised again, and delivery ids need that id.
            Outcome::Leased { lease }
                if !length.is_zero() && lease.histories.last().is_some_and(|(_, name)| *name != 0) =>
            {
                Some(SinkWorker::new(target.clone(), owner, *lease, asked_at))
            }
            _ => None,
        },
    )
}
