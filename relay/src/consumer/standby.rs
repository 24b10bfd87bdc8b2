//! Waits until a sink has work that no other relay does, and takes its lease.

use super::Post;
use super::worker::Shift;
use crate::context::{LEASE, PAUSE};
use futures::StreamExt;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout_at};
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{LeaseSink, Outcome, ShardCommand, Timestamp};

/// How often an idle sink is looked at. Events wake it at once, but a watch can hang.
const LOOK_AGAIN: Duration = Duration::from_secs(30);
/// A relay waits so long for each lease that it has before it asks for another. So the least busy one gets it.
const MODESTY: Duration = Duration::from_millis(50);
const MODESTY_MAX: Duration = Duration::from_secs(1);

/// Serves a sink until the relay stops.
pub(crate) async fn stand_by(post: Post) {
    let mut is_failing = false;
    loop {
        let taken = tokio::select! {
            biased;
            () = post.context.stopped() => return,
            taken = take(&post) => taken,
        };
        let result = match taken {
            Ok(shift) => shift.work().await,
            Err(error) => Err(error),
        };
        if let Err(error) = &result {
            if !is_failing && *error != CallError::Upgrading {
                tracing::warn!(group = %post.group, sink = post.courier.sink(), %error, "a sink is not served from here now");
            }
            sleep(PAUSE).await;
        }
        is_failing = result.is_err();
    }
}

async fn take(post: &Post) -> Result<Shift, CallError> {
    let context = &post.context;
    // The lease of another, and since when it has not changed. This relay's clock may be behind.
    let mut seen = (Timestamp::default(), Instant::now());
    loop {
        let view = context.cluster.sinks(post.group, Some(post.courier.sink()), Consistency::AppliedMin(0)).await?;
        let Some(sink) = view.sinks.first() else {
            lease(post, Duration::ZERO).await?;
            continue;
        };
        let now = context.clock.now();
        if sink.waits_since.is_none() && sink.next_at.is_none_or(|at| at > now) {
            let latest = Instant::now() + LOOK_AGAIN;
            let until = sink.next_at.map_or(latest, |at| context.instant_of(at).min(latest));
            let mut events = context.cluster.watch(post.group, view.sequence + 1);
            if let Ok(None | Some(Err(_))) = timeout_at(until, events.next()).await {
                sleep(PAUSE).await;
            }
            // The replica that answers next may not have the event yet.
            sleep(Duration::from_millis(20)).await;
            continue;
        }
        if seen.0 != sink.leased_until {
            seen = (sink.leased_until, Instant::now());
        }
        if sink.leased_until <= now || seen.1.elapsed() > LEASE {
            sleep((MODESTY * context.leases.load(Ordering::Relaxed)).min(MODESTY_MAX)).await;
            if let Some(shift) = lease(post, LEASE).await? {
                return Ok(shift);
            }
        }
        sleep(PAUSE).await;
    }
}

async fn lease(post: &Post, length: Duration) -> Result<Option<Shift>, CallError> {
    let (owner, asked_at) = (post.context.ids.draw(), Instant::now());
    let ask = LeaseSink { sink: post.sink(), owner, seconds: length.as_secs() as u32 };
    Ok(match post.context.cluster.tell_shard(post.group, ShardCommand::LeaseSink(ask)).await?.outcome()? {
        // A group that was restored has no name for its history until it is raised again, and ids need that name.
        Outcome::Leased { lease }
            if !length.is_zero() && lease.histories.last().is_some_and(|(_, name)| *name != 0) =>
        {
            Some(Shift::new(post.clone(), owner, *lease, asked_at))
        }
        _ => None,
    })
}
