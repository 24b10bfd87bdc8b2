//! Counts the largest groups of a signal. The shard only pages out the signals, so that no count delays the sale.

use super::addresses::confirmed_addresses;
use super::filter::{domain_value, label_names};
use crate::common::error::ServiceError;
use crate::common::single_flight::SingleFlight;
use crate::common::ttl_cache::TtlCache;
use crate::services::context::Context;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::timeout;
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{
    GetGroupMembers, GetReviewCutoff, GetReviewedOrders, GetSignals, ReviewedOrder, ScanCursor, SignalFilter,
    SignalKind, Timestamp, TourId,
};

const GROUPS_MAX: usize = 100;
const GROUP_LEN_MIN: usize = 2;
/// A tour with more places takes so much time and memory that it is counted alone, and its counts are cached.
const SMALL_TOUR_PLACES_MAX: u64 = 100_000;
const CACHE_TTL: Duration = Duration::from_secs(60);
const CACHE_LEN_MAX: usize = 64;
const COUNT_TIMEOUT: Duration = Duration::from_secs(300);
/// A place is counted as its value, followed by this many bits for the number of its page.
const PAGE_BITS: u32 = 16;
const PAGE_MAX: u64 = (1 << PAGE_BITS) - 1;
/// How many members are asked for the name of their mail domain. Some may have changed their address.
const DOMAIN_SAMPLE_LEN: u32 = 3;
const SAMPLE_CONCURRENCY: usize = 4;

/// The places or orders that share one value of a signal.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct SignalGroup {
    pub(crate) value: u64,
    /// The mail domain, or the label if it is a bot score.
    pub(crate) name: Option<String>,
    pub(crate) places: u64,
    pub(crate) orders: u64,
    pub(crate) tickets: u64,
    /// The number of different cards that paid the orders.
    pub(crate) cards: u64,
}

/// The places and orders that have any value of a signal, whether or not their group is among the largest.
#[derive(Debug)]
pub(crate) struct SignalTotals {
    pub(crate) places: u64,
    pub(crate) orders: u64,
    pub(crate) tickets: u64,
}

/// The largest groups of one signal, the largest first.
#[derive(Debug)]
pub(crate) struct SignalGroups {
    pub(crate) counted_at: Timestamp,
    pub(crate) totals: SignalTotals,
    pub(crate) groups: Vec<SignalGroup>,
}

/// The places and orders of a tour that match `filter`, grouped by one signal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Grouping {
    pub(super) tour: TourId,
    pub(super) by: SignalKind,
    pub(super) filter: SignalFilter,
}

/// A group, and a cursor at or before its first member.
struct LocatedGroup {
    group: SignalGroup,
    start: ScanCursor,
}

pub(super) struct GroupCounter {
    ctx: Arc<Context>,
    running: SingleFlight<Grouping, Arc<SignalGroups>>,
    cache: TtlCache<Grouping, Arc<SignalGroups>>,
    /// Has one permit, because a count needs eight bytes for each place.
    large_counts: Semaphore,
}

impl GroupCounter {
    pub(super) fn new(ctx: &Arc<Context>) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            running: SingleFlight::default(),
            cache: TtlCache::with_ttl(CACHE_LEN_MAX, CACHE_TTL),
            large_counts: Semaphore::new(1),
        })
    }

    /// A count that takes longer than its request goes on, so that the next request finds its result.
    pub(super) async fn get(self: &Arc<Self>, grouping: Grouping) -> Result<Arc<SignalGroups>, ServiceError> {
        let counter = Arc::clone(self);
        let fetch = || async move {
            let late = |_| ServiceError::Unavailable("counting the groups took too long".to_owned());
            timeout(COUNT_TIMEOUT, counter.fetch(grouping)).await.map_err(late)?
        };
        self.running.join(grouping, fetch).await
    }

    async fn fetch(&self, grouping: Grouping) -> Result<Arc<SignalGroups>, ServiceError> {
        if let Some(cached) = self.cache.get_fresh(&grouping) {
            return Ok(cached);
        }
        // Any replica can answer the pages after this first read.
        let cluster = self.ctx.cluster.with_read_barrier();
        let cutoff = cluster.read(GetReviewCutoff(grouping.tour)).await?.ok_or(ServiceError::NoSuchTour)?;
        if cutoff.joined.iter().sum::<u64>() <= SMALL_TOUR_PLACES_MAX {
            return self.count(&cluster, grouping).await;
        }
        let busy = |_| ServiceError::Unavailable("other groups are being counted: try again in a moment".to_owned());
        let permit = timeout(self.ctx.config.request_timeout, self.large_counts.acquire()).await.map_err(busy)?;
        let _permit = permit.map_err(ServiceError::internal)?;
        let groups = self.count(&cluster, grouping).await?;
        self.cache.put(grouping, Arc::clone(&groups));
        Ok(groups)
    }

    async fn count(&self, cluster: &ClusterCalls, grouping: Grouping) -> Result<Arc<SignalGroups>, ServiceError> {
        let counted_at = self.ctx.clock.now();
        let by = grouping.by;
        let orders = read_orders(cluster, grouping).await?;
        // Only an order has a card.
        let (totals, mut located) = if by == SignalKind::Card || grouping.filter.card.is_some() {
            self.ctx.blocking_pool.run(move || (order_totals(by, &orders), group_orders(by, &orders))).await?
        } else {
            let (places, pages) = read_places(cluster, grouping).await?;
            let count = move || {
                let totals = SignalTotals { places: places.len() as u64, ..order_totals(by, &orders) };
                (totals, group_places(by, places, &pages, &orders))
            };
            self.ctx.blocking_pool.run(count).await?
        };
        match by {
            SignalKind::MailDomain => self.name_domains(cluster, grouping, &mut located).await?,
            SignalKind::Label => {
                let mut names = label_names(&self.ctx.link_key().await?.signal_key(grouping.tour));
                for LocatedGroup { group, .. } in &mut located {
                    group.name = names.remove(&group.value);
                }
            }
            SignalKind::Network | SignalKind::Card => {}
        }
        Ok(Arc::new(SignalGroups { counted_at, totals, groups: located.into_iter().map(|it| it.group).collect() }))
    }

    /// Only the hash of a domain is stored, so its name is taken from the account of a member whose address still has it.
    async fn name_domains(
        &self,
        cluster: &ClusterCalls,
        grouping: Grouping,
        located: &mut [LocatedGroup],
    ) -> Result<(), ServiceError> {
        let mut reads = Vec::new();
        for LocatedGroup { group, start } in &*located {
            let filter = grouping.filter.with(SignalKind::MailDomain, group.value);
            let tour = grouping.tour;
            reads.push(cluster.read(GetGroupMembers {
                tour,
                filter,
                cutoff: None,
                from: *start,
                limit: DOMAIN_SAMPLE_LEN,
            }));
        }
        let samples: Vec<_> = stream::iter(reads).buffered(SAMPLE_CONCURRENCY).try_collect().await?;
        let members = samples.into_iter().flat_map(|page| page.people).collect();
        let addresses = confirmed_addresses(&self.ctx, members).await?;
        let key = self.ctx.link_key().await?.signal_key(grouping.tour);
        for (_, domain) in addresses.values().filter_map(|address| address.rsplit_once('@')) {
            let value = domain_value(&key, domain);
            if let Some(found) = located.iter_mut().find(|it| Some(it.group.value) == value) {
                found.group.name = Some(domain.to_lowercase());
            }
        }
        Ok(())
    }
}

/// Each place's value with the number of its page, and the cursors of those pages.
async fn read_places(
    cluster: &ClusterCalls,
    Grouping { tour, by, filter }: Grouping,
) -> Result<(Vec<u64>, Vec<ScanCursor>), ServiceError> {
    let mut places = Vec::new();
    let mut pages = Vec::new();
    let mut next = Some(ScanCursor::default());
    while let Some(from) = next {
        let page = cluster.read(GetSignals { tour, kind: by, filter, from }).await?;
        let number = PAGE_MAX.min(pages.len() as u64);
        places.extend(page.values.into_iter().map(|value| value << PAGE_BITS | number));
        pages.push(from);
        next = page.next;
    }
    Ok((places, pages))
}

async fn read_orders(
    cluster: &ClusterCalls,
    Grouping { tour, filter, .. }: Grouping,
) -> Result<Vec<ReviewedOrder>, ServiceError> {
    let mut orders = Vec::new();
    let mut next = Some(ScanCursor::default());
    while let Some(from) = next {
        let page = cluster.read(GetReviewedOrders { tour, filter, from }).await?;
        orders.extend(page.orders);
        next = page.next;
    }
    Ok(orders)
}

/// The groups with the most places. `places` and `pages` come from [`read_places`].
fn group_places(
    by: SignalKind,
    mut places: Vec<u64>,
    pages: &[ScanCursor],
    orders: &[ReviewedOrder],
) -> Vec<LocatedGroup> {
    places.sort_unstable();
    let runs = places.chunk_by(|one, other| one >> PAGE_BITS == other >> PAGE_BITS);
    let orders = orders_by_value(by, orders);
    let locate = |(first, len): (u64, usize)| {
        let value = first >> PAGE_BITS;
        let own_orders = orders.get(&value).map(Vec::as_slice).unwrap_or_default();
        LocatedGroup {
            group: SignalGroup { places: len as u64, ..sum_orders(value, own_orders) },
            start: pages.get((first & PAGE_MAX) as usize).copied().unwrap_or_default(),
        }
    };
    largest(runs.map(|run| (run[0], run.len()))).into_iter().map(locate).collect()
}

/// The groups with the most orders.
fn group_orders(by: SignalKind, orders: &[ReviewedOrder]) -> Vec<LocatedGroup> {
    let orders = orders_by_value(by, orders);
    let values = largest(orders.iter().map(|(&value, own_orders)| (value, own_orders.len())));
    let locate = |(value, _)| LocatedGroup { group: sum_orders(value, &orders[&value]), start: ScanCursor::default() };
    values.into_iter().map(locate).collect()
}

/// Keeps the largest of some pairs of a key and a size, the largest first. The lower key wins a tie.
fn largest(sizes: impl Iterator<Item = (u64, usize)>) -> Vec<(u64, usize)> {
    let mut kept = BTreeSet::new();
    for (key, len) in sizes.filter(|&(_, len)| len >= GROUP_LEN_MIN) {
        kept.insert((Reverse(len), key));
        if kept.len() > GROUPS_MAX {
            kept.pop_last();
        }
    }
    kept.into_iter().map(|(Reverse(len), key)| (key, len)).collect()
}

fn orders_by_value(by: SignalKind, orders: &[ReviewedOrder]) -> BTreeMap<u64, Vec<&ReviewedOrder>> {
    let mut by_value = BTreeMap::<u64, Vec<_>>::new();
    for order in orders {
        if let Some(value) = order.value(by) {
            by_value.entry(value).or_default().push(order);
        }
    }
    by_value
}

/// The totals of the orders that have this signal, with the places that they used.
fn order_totals(by: SignalKind, orders: &[ReviewedOrder]) -> SignalTotals {
    let with_signal: Vec<_> = orders.iter().filter(|order| order.value(by).is_some()).collect();
    let all = sum_orders(0, &with_signal);
    SignalTotals { places: all.places, orders: all.orders, tickets: all.tickets }
}

/// The group of these orders, with the places that they used.
fn sum_orders(value: u64, orders: &[&ReviewedOrder]) -> SignalGroup {
    let places: BTreeSet<_> = orders.iter().filter_map(|order| order.place).collect();
    let cards: BTreeSet<_> = orders.iter().filter_map(|order| order.card).collect();
    SignalGroup {
        value,
        name: None,
        places: places.len() as u64,
        orders: orders.len() as u64,
        tickets: orders.iter().map(|order| u64::from(order.tickets)).sum(),
        cards: cards.len() as u64,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hundred_largest_groups_are_kept_with_their_first_pages() {
        let place = |value: u64, page: u64| value << PAGE_BITS | page;
        let mut places: Vec<u64> = (1..=150).flat_map(|value| [place(value, 2), place(value, 1)]).collect();
        places.extend([place(140, 0), place(151, 0)]);
        let pages = [0, 10, 20].map(ScanCursor);
        let found = group_places(SignalKind::Network, places, &pages, &[]);
        let found: Vec<_> = found.iter().map(|it| (it.group.value, it.group.places, it.start.0)).collect();
        let ties = (1..=99).map(|value| (value, 2, 10));
        assert_eq!(found, Vec::from_iter([(140, 3, 0)].into_iter().chain(ties)));
    }
}
