//! Counts what an exclusion would take. The preview of a group scans the whole tour, so it can outlast its request.

use super::cutoff::PreviewedGroup;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::single_flight::SingleFlight;
use crate::common::ttl_cache::TtlCache;
use crate::services::context::Context;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::timeout;
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{
    Currency, EXCLUSION_GROUP_LEN_MAX, ExclusionImpact, GROUP_MEMBERS_PER_ANSWER_MAX, GetExclusionImpact,
    GetGroupMembers, GetReviewCutoff, Money, PEOPLE_PER_QUERY_MAX, ReviewCutoff, ScanCursor, SignalFilter, TourId,
    UserId,
};

/// How many parts of a preview are counted concurrently.
const IMPACT_CONCURRENCY: usize = 2;
/// How many groups a gateway scans concurrently.
const SCANS_MAX: usize = 4;
const SCAN_TIMEOUT: Duration = Duration::from_secs(300);
/// How long a result waits for a request.
const UNCLAIMED_TTL: Duration = Duration::from_secs(300);
const UNCLAIMED_LEN_MAX: usize = 64;

/// What an exclusion would do now.
#[derive(Clone, Default)]
pub(crate) struct ExclusionPreview {
    pub(crate) impact: ExclusionImpact,
    /// For a group, the text that keeps later joiners out of its exclusion.
    pub(crate) cutoff: Option<String>,
    /// Some of the people whom a list names, for staff to check.
    pub(crate) sample: Vec<UserId>,
    /// The entries of a list that name nobody in the tour.
    pub(crate) unmatched: Vec<String>,
}

type GroupKey = (TourId, SignalFilter);

pub(super) struct GroupPreviews {
    ctx: Arc<Context>,
    running: SingleFlight<GroupKey, ExclusionPreview>,
    /// The results that no request has received yet. They include errors, because a group may turn out too large.
    unclaimed: TtlCache<GroupKey, Result<ExclusionPreview, ServiceError>>,
    scans: Semaphore,
}

impl GroupPreviews {
    pub(super) fn new(ctx: &Arc<Context>) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            running: SingleFlight::default(),
            unclaimed: TtlCache::with_ttl(UNCLAIMED_LEN_MAX, UNCLAIMED_TTL),
            scans: Semaphore::new(SCANS_MAX),
        })
    }

    /// A scan that takes longer than its request goes on, and the next request gets its result. The one after that scans
    /// anew, because staff decide by these figures.
    pub(super) async fn get(
        self: &Arc<Self>,
        tour: TourId,
        filter: SignalFilter,
    ) -> Result<ExclusionPreview, ServiceError> {
        let key = (tour, filter);
        let previews = Arc::clone(self);
        let running = self.running.join(key, || async move { previews.fetch(key).await });
        let late = |_| ServiceError::Unavailable("the group is still being counted: try again in a moment".to_owned());
        let result = timeout(self.ctx.config.request_timeout * 3 / 4, running).await.map_err(late)?;
        self.unclaimed.evict(&key);
        result
    }

    async fn fetch(&self, key: GroupKey) -> Result<ExclusionPreview, ServiceError> {
        if let Some(result) = self.unclaimed.get_fresh(&key) {
            return result;
        }
        let busy = |_| ServiceError::Unavailable("other groups are being counted: try again in a moment".to_owned());
        let permit = timeout(self.ctx.config.request_timeout, self.scans.acquire()).await.map_err(busy)?;
        let _permit = permit.map_err(ServiceError::internal)?;
        let late = |_| ServiceError::Unavailable("counting the group took too long".to_owned());
        let result = timeout(SCAN_TIMEOUT, self.scan(key)).await.map_err(late)?;
        self.unclaimed.put(key, result.clone());
        result
    }

    async fn scan(&self, (tour, filter): GroupKey) -> Result<ExclusionPreview, ServiceError> {
        let cluster = self.ctx.cluster.with_read_barrier();
        let cutoff = cluster.read(GetReviewCutoff(tour)).await?.ok_or(ServiceError::NoSuchTour)?;
        let people = read_group(&cluster, tour, filter, &cutoff).await?;
        let previewed = PreviewedGroup { cutoff, people: people.len() as u32 };
        let impact = read_impact(&cluster, tour, people).await?;
        Ok(ExclusionPreview { impact, cutoff: Some(previewed.to_text(tour, &filter)), ..ExclusionPreview::default() })
    }
}

/// The members of a group who are not excluded.
async fn read_group(
    cluster: &ClusterCalls,
    tour: TourId,
    filter: SignalFilter,
    cutoff: &ReviewCutoff,
) -> Result<BTreeSet<UserId>, ServiceError> {
    let mut people = BTreeSet::new();
    let mut next = Some(ScanCursor::default());
    while let Some(from) = next {
        let cutoff = Some(cutoff.clone());
        let page =
            cluster.read(GetGroupMembers { tour, filter, cutoff, from, limit: GROUP_MEMBERS_PER_ANSWER_MAX }).await?;
        people.extend(page.people);
        if people.len() > EXCLUSION_GROUP_LEN_MAX as usize {
            let reason = format!("it has more than {EXCLUSION_GROUP_LEN_MAX} people: narrow it with another signal");
            return Err(out_of_bounds("group", reason));
        }
        next = page.next;
    }
    Ok(people)
}

pub(super) async fn read_impact(
    cluster: &ClusterCalls,
    tour: TourId,
    people: BTreeSet<UserId>,
) -> Result<ExclusionImpact, ServiceError> {
    let people = Vec::from_iter(people);
    let mut reads = Vec::new();
    for chunk in people.chunks(PEOPLE_PER_QUERY_MAX) {
        reads.push(cluster.read(GetExclusionImpact(tour, chunk.to_vec())));
    }
    let parts = stream::iter(reads).buffered(IMPACT_CONCURRENCY).try_collect().await?;
    Ok(sum_impacts(parts))
}

fn sum_impacts(parts: Vec<ExclusionImpact>) -> ExclusionImpact {
    let sum = |count: fn(&ExclusionImpact) -> u32| parts.iter().map(count).fold(0, u32::saturating_add);
    let mut amounts = BTreeMap::<Currency, i64>::new();
    for money in parts.iter().flat_map(|part| &part.amounts) {
        let total = amounts.entry(money.currency).or_default();
        *total = total.saturating_add(money.amount);
    }
    ExclusionImpact {
        people: sum(|it| it.people),
        already_excluded: sum(|it| it.already_excluded),
        places: sum(|it| it.places),
        unpaid_orders: sum(|it| it.unpaid_orders),
        orders: sum(|it| it.orders),
        tickets: sum(|it| it.tickets),
        transferred_tickets: sum(|it| it.transferred_tickets),
        used_tickets: sum(|it| it.used_tickets),
        amounts: amounts.into_iter().map(|(currency, amount)| Money { amount, currency }).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_of_a_preview_are_added_by_currency() {
        let money = |amount, code: &[u8; 3]| Money { amount, currency: Currency(*code) };
        let part = |people, amounts| ExclusionImpact { people, tickets: 4, amounts, ..ExclusionImpact::default() };
        let parts = vec![part(1_000, vec![money(5, b"GBP")]), part(7, vec![money(3, b"EUR"), money(6, b"GBP")])];
        let total = ExclusionImpact { tickets: 8, ..part(1_007, vec![money(3, b"EUR"), money(11, b"GBP")]) };
        assert_eq!(sum_impacts(parts), total);
    }
}
