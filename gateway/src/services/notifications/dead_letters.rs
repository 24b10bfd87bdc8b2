//! The dead-letter queue: operators inspect each outbox sink's progress, and retry or drop undelivered messages.

use super::service::NotificationService;
use crate::common::error::ServiceError;
use futures::future::{join_all, try_join_all};
use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    DeadLetterAction, GetLanes, GetSinks, GroupId, InGroup, Lane, LaneFilter, LaneView, Lanes, OutboxMessageId,
    Outcome, Refusal, RemoveSink, ResolveDeadLetters, ShardCommand, ShowtimeId, SinkView,
};

/// The maximum number of lanes listed per sink.
const LISTED_MAX: usize = 50;

/// All sinks and their dead-lettered lanes.
#[derive(Debug, Default)]
pub(crate) struct DeadLetters {
    /// Sorted by name, with totals across all groups.
    pub(crate) sinks: Vec<SinkView>,
    /// Up to `LISTED_MAX` lanes per sink.
    pub(crate) lanes: Vec<DeadLetterLane>,
    pub(crate) unreachable_groups: Vec<GroupId>,
}

/// A dead-lettered lane with the name of its sink.
#[derive(Debug)]
pub(crate) struct DeadLetterLane {
    pub(crate) sink: String,
    pub(crate) id: DeadLetterLaneId,
    pub(crate) view: LaneView,
}

/// Identifies a dead-lettered lane and the message that was at its head when it was listed.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DeadLetterLaneId {
    pub(crate) group: GroupId,
    lane: Lane,
    pub(crate) first: OutboxMessageId,
}

impl fmt::Display for DeadLetterLaneId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { group, lane: Lane { receiver, showtime, key }, first: (sequence, part) } = self;
        write!(f, "{}-{receiver}-{}-{key}-{sequence}-{part}", group.0, showtime.map_or(0, |it| it.0))
    }
}

impl FromStr for DeadLetterLaneId {
    type Err = ServiceError;

    fn from_str(text: &str) -> Result<Self, ServiceError> {
        let numbers: Option<Vec<u64>> = text.split('-').map(|number| number.parse().ok()).collect();
        let Some(&[group @ 0..=0xffff, receiver, showtime, key, sequence, part]) = numbers.as_deref() else {
            return Err(Refusal::NoSuchDelivery.into());
        };
        let lane = Lane { receiver, showtime: (showtime != 0).then_some(ShowtimeId(showtime)), key };
        Ok(Self { group: GroupId(group as u32), lane, first: (sequence, part) })
    }
}

/// Adds one group's view of a sink to the total across groups.
fn accumulate_sink(sum: &mut SinkView, view: &SinkView) {
    sum.waits_since = sum.waits_since.into_iter().chain(view.waits_since).min();
    sum.next_at = sum.next_at.into_iter().chain(view.next_at).min();
    sum.leased_until = sum.leased_until.max(view.leased_until);
    sum.parked += view.parked;
    sum.given_up += view.given_up;
}

impl NotificationService {
    pub(crate) async fn list_dead_letters(&self) -> Result<DeadLetters, ServiceError> {
        let of_group = async |group| {
            (group, self.ctx.cluster.ask(InGroup(group, GetSinks(None)), Consistency::AppliedMin(0)).await)
        };
        let mut found = DeadLetters::default();
        let mut sums = BTreeMap::<String, (SinkView, usize)>::new();
        for (group, view) in join_all(self.ctx.all_groups().await?.map(of_group)).await {
            found.unreachable_groups.extend(view.is_err().then_some(group));
            for sink in view.into_iter().flat_map(|view| view.sinks) {
                let (_, listed) = sums
                    .entry(sink.sink.clone())
                    .and_modify(|(sum, _)| accumulate_sink(sum, &sink))
                    .or_insert((sink.clone(), 0));
                if sink.parked > 0 && *listed < LISTED_MAX {
                    let filter = LaneFilter {
                        sink: sink.sink.clone(),
                        lanes: Lanes::All,
                        after: None,
                        limit: (LISTED_MAX - *listed) as u32,
                    };
                    let Ok(lanes) = self.ctx.cluster.read(InGroup(group, GetLanes(filter))).await else {
                        if !found.unreachable_groups.contains(&group) {
                            found.unreachable_groups.push(group);
                        }
                        continue;
                    };
                    *listed += lanes.len();
                    found.lanes.extend(lanes.into_iter().map(|it| DeadLetterLane {
                        sink: sink.sink.clone(),
                        id: DeadLetterLaneId { group, lane: it.lane, first: it.first },
                        view: it,
                    }));
                }
            }
        }
        found.lanes.sort_by_key(|DeadLetterLane { view, .. }| (view.delivery_failure.next_at.is_some(), view.since));
        Ok(DeadLetters { sinks: sums.into_values().map(|(sum, _)| sum).collect(), ..found })
    }

    /// Retries or drops one or all lanes of a sink. Returns the number of lanes retried or messages dropped.
    pub(crate) async fn retry_or_drop_dead_letters(
        &self,
        sink: &str,
        lane: Option<DeadLetterLaneId>,
        action: DeadLetterAction,
    ) -> Result<u64, ServiceError> {
        match lane {
            Some(DeadLetterLaneId { group, lane, .. }) => {
                self.ctx.cache.check_group(group, || Refusal::NoSuchDelivery.into()).await?;
                self.retry_or_drop_in_group(group, sink, Lanes::One(lane), action).await
            }
            None if self.groups_with_sink(sink).await?.is_empty() => Err(Refusal::NoSuchSink.into()),
            None => self.retry_or_drop_in_all_groups(sink, Lanes::All, action).await,
        }
    }

    /// Removes a sink that is no longer used, so that events are no longer retained for it.
    pub(crate) async fn remove_sink(&self, sink: &str) -> Result<(), ServiceError> {
        let groups = self.groups_with_sink(sink).await?;
        if groups.is_empty() || groups.iter().any(|(_, view)| view.parked > 0) {
            return Err(if groups.is_empty() { Refusal::NoSuchSink } else { Refusal::InUse }.into());
        }
        for (group, _) in groups {
            self.ctx
                .cluster
                .shard_idempotent(group, ShardCommand::RemoveSink(RemoveSink { sink: sink.to_owned() }))
                .await?
                .outcome()?;
        }
        Ok(())
    }

    /// The groups that have this sink, from linearizable reads.
    async fn groups_with_sink(&self, sink: &str) -> Result<Vec<(GroupId, SinkView)>, ServiceError> {
        let of_group = async |group| {
            let view = self.ctx.cluster.read(InGroup(group, GetSinks(Some(sink.to_owned())))).await?;
            Ok::<_, CallError>(view.sinks.into_iter().next().map(|view| (group, view)))
        };
        Ok(try_join_all(self.ctx.all_groups().await?.map(of_group)).await?.into_iter().flatten().collect())
    }

    pub(super) async fn retry_or_drop_in_all_groups(
        &self,
        sink: &str,
        lanes: Lanes,
        action: DeadLetterAction,
    ) -> Result<u64, ServiceError> {
        let groups = self.groups_with_sink(sink).await?.into_iter().filter(|(_, view)| view.parked > 0);
        Ok(try_join_all(groups.map(|(group, _)| self.retry_or_drop_in_group(group, sink, lanes, action)))
            .await?
            .into_iter()
            .sum())
    }

    async fn retry_or_drop_in_group(
        &self,
        group: GroupId,
        sink: &str,
        lanes: Lanes,
        action: DeadLetterAction,
    ) -> Result<u64, ServiceError> {
        /// Enough to cover every lane of a group. The limit ends the loop if lanes fail as fast as they are retried.
        const STEPS_MAX: usize = 200;
        let mut sum = 0;
        for _ in 0..STEPS_MAX {
            let command =
                ShardCommand::ResolveDeadLetters(ResolveDeadLetters { sink: sink.to_owned(), lanes, remedy: action });
            let Outcome::DeadLettersResolved { count, has_more } =
                self.ctx.cluster.shard_idempotent(group, command).await?.outcome()?
            else {
                break;
            };
            sum += count;
            if !has_more {
                break;
            }
        }
        Ok(sum)
    }
}
