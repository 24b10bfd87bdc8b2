//! Records the dates that did not get all settings of a long change, because its request has long been answered.

use crate::common::error::ServiceError;
use crate::common::optimistic::retry_on_conflict;
use crate::services::context::Context;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_cluster::Consistency;
use vestibule_engine::{EventId, OrganisationId, ShowtimeId};

/// The name of the organisation's setting, whose value is a JSON list.
const SETTING: &str = "omitted-dates";
/// With these bounds the list fits in one setting.
const EVENTS_MAX: usize = 8;
const EXAMPLES_MAX: usize = 50;

/// The omissions of an event's latest change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct OmittedDates {
    event: EventId,
    /// The number of the change's first job.
    change: u64,
    /// By batch, so that a repeated batch counts once.
    counts: BTreeMap<u64, usize>,
    /// Some of the dates.
    pub(crate) examples: BTreeSet<ShowtimeId>,
}

impl OmittedDates {
    pub(super) fn none(event: EventId, change: u64) -> Self {
        Self { event, change, counts: BTreeMap::new(), examples: BTreeSet::new() }
    }

    pub(super) fn of_batch(event: EventId, change: u64, batch: u64, ids: &[ShowtimeId]) -> Self {
        let examples = ids.iter().copied().take(EXAMPLES_MAX).collect();
        Self { event, change, counts: [(batch, ids.len())].into(), examples }
    }

    pub(crate) fn count(&self) -> usize {
        self.counts.values().sum()
    }

    pub(super) async fn read(
        ctx: &Context,
        organisation: OrganisationId,
        event: EventId,
    ) -> Result<Self, ServiceError> {
        let (all, _) = ctx.read_setting::<Vec<Self>>(organisation, SETTING, Consistency::Linearizable).await?;
        Ok(all.into_iter().find(|it| it.event == event).unwrap_or_else(|| Self::none(event, 0)))
    }

    /// Adds to the record of the same change, or replaces that of an earlier one.
    pub(super) async fn store(self, ctx: &Context, organisation: OrganisationId) -> Result<(), ServiceError> {
        retry_on_conflict(|_| self.clone().try_store(ctx, organisation)).await
    }

    async fn try_store(self, ctx: &Context, organisation: OrganisationId) -> Result<(), ServiceError> {
        let (before, version) = ctx.read_setting::<Vec<Self>>(organisation, SETTING, Consistency::Linearizable).await?;
        let mut all = before.clone();
        match all.iter_mut().find(|it| it.event == self.event) {
            Some(known) if known.change == self.change => known.add(self),
            Some(known) if known.change < self.change => *known = self,
            None if self.count() > 0 => all.push(self),
            _ => {}
        }
        if all == before {
            return Ok(());
        }
        all.sort_by_key(|it| (it.count() > 0, it.change));
        all.drain(..all.len().saturating_sub(EVENTS_MAX));
        ctx.write_setting(organisation, SETTING, version, &all).await
    }

    fn add(&mut self, other: Self) {
        for (batch, count) in other.counts {
            let known = self.counts.entry(batch).or_default();
            *known = count.max(*known);
        }
        self.examples = self.examples.union(&other.examples).copied().take(EXAMPLES_MAX).collect();
    }
}
