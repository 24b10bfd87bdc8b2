//! Checks many dates for one page. The dashboard reloads every second and an event can have hundreds of dates, so
//! results are cached, and a date that cannot be checked in time is reported as unchecked.

use super::results::{Checked, EventReadiness};
use super::service::ReadinessService;
use super::warning::Warning;
use crate::cache::Queue;
use crate::common::error::ServiceError;
use futures::FutureExt;
use futures::stream::{self, StreamExt};
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, timeout};
use vestibule_engine::{GroupId, OrganisationId, ShowtimeId};

/// How long a page waits for its dates, and then for their rounds.
const WAIT_MAX: Duration = Duration::from_secs(1);
const CONCURRENT_GROUPS: usize = 8;
const CONCURRENT_PER_GROUP: usize = 4;

type Results = BTreeMap<ShowtimeId, Arc<Checked>>;

impl ReadinessService {
    /// Outdates an organisation's cached results, because its staff have changed something.
    pub(crate) fn record_change(&self, organisation: OrganisationId) {
        self.results.changed_at.put(organisation, Instant::now());
    }

    /// Checks a date or a round afresh, and adds what is known of the other upcoming dates of its event.
    pub(crate) async fn check_event(&self, queue: &Queue) -> Result<EventReadiness, ServiceError> {
        let own = self.check_sale(queue).boxed().await?;
        let mut readiness = EventReadiness { own, ..EventReadiness::default() };
        let Some(event) = queue.event() else { return Ok(readiness) };
        let event = self.ctx.cached_event(event).await?;
        let now = self.ctx.clock.now();
        let mut dates: Vec<_> =
            event.on_offer().filter(|it| it.showtime != queue.id() && event.is_current(it, now)).collect();
        dates.sort_by_key(|it| it.starts_at);
        let ids: Vec<_> = dates.iter().map(|it| it.showtime).collect();
        let mut checked = self.check_dates(queue.organisation(), &ids).boxed().await;
        for id in ids {
            let Some(mut warnings) = checked.remove(&id) else {
                readiness.unchecked.push(id);
                continue;
            };
            warnings.retain(|it| !readiness.own.contains(it));
            if !warnings.is_empty() {
                readiness.others.push((id, warnings));
            }
        }
        Ok(readiness)
    }

    /// The warnings of each of an organisation's dates, with those of its rounds. An unchecked date has no entry.
    pub(crate) async fn check_dates(
        &self,
        organisation: OrganisationId,
        ids: &[ShowtimeId],
    ) -> BTreeMap<ShowtimeId, Vec<Warning>> {
        let dates = self.check_cached(organisation, ids.to_vec()).await;
        let rounds: BTreeSet<_> = dates.values().flat_map(|it| &it.related).copied().collect();
        let rounds = self.check_cached(organisation, rounds.into_iter().collect()).await;
        let with_rounds = |(id, date): (&ShowtimeId, &Arc<Checked>)| {
            let mut warnings: Vec<Warning> = Vec::new();
            for round in &date.related {
                warnings.extend_from_slice(&rounds.get(round)?.warnings);
            }
            warnings.extend_from_slice(&date.warnings);
            Some((*id, warnings))
        };
        dates.iter().filter_map(with_rounds).collect()
    }

    /// The results that are cached or can be had in time. Each group has its own share of the concurrency, so that an
    /// unavailable one does not hold up the others.
    async fn check_cached(&self, organisation: OrganisationId, ids: Vec<ShowtimeId>) -> Results {
        let results = Mutex::new(Results::new());
        let mut missing = BTreeMap::<GroupId, Vec<ShowtimeId>>::new();
        for id in ids {
            if let Some(checked) = self.results.get(organisation, id) {
                results.lock().insert(id, checked);
            } else if !self.ctx.cluster.is_silent(id.group()) {
                missing.entry(id.group()).or_default().push(id);
            }
        }
        let checks = stream::iter(missing).for_each_concurrent(CONCURRENT_GROUPS, |(group, ids)| {
            self.check_group(organisation, group, ids, &results).boxed()
        });
        // The dates that miss the deadline stay unchecked.
        let _ = timeout(WAIT_MAX, checks).await;
        results.into_inner()
    }

    /// Adds the results of the checks that succeed.
    async fn check_group(
        &self,
        organisation: OrganisationId,
        group: GroupId,
        ids: Vec<ShowtimeId>,
        results: &Mutex<Results>,
    ) {
        let Ok(site) = self.site_facts(organisation, group).await else { return };
        let site = &site;
        let check = |id| async move {
            match self.check_one(id, site).await {
                Ok(checked) => drop(results.lock().insert(id, checked)),
                Err(error) => tracing::debug!(%error, showtime = %id, "cannot check a date's readiness"),
            }
        };
        stream::iter(ids).for_each_concurrent(CONCURRENT_PER_GROUP, check).await;
    }
}
