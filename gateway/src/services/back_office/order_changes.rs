//! The list of changed orders, with which a shop keeps its own copy up to date.

use super::box_office::{CONCURRENCY, LIMIT_MAX};
use super::service::BackOfficeService;
use crate::common::error::ServiceError;
use crate::services::context::orders::OrderWithShowtime;
use crate::tokens::Caller;
use futures::stream::{self, StreamExt, TryStreamExt};
use std::collections::BTreeMap;
use std::fmt;
use vestibule_cluster::CallError;
use vestibule_engine::{ChangePosition, GetOrderChanges, GroupId, InGroup, OrderChanges, Timestamp};

/// One page of changed orders.
pub(crate) struct ChangedOrders {
    pub(crate) orders: Vec<OrderWithShowtime>,
    pub(crate) cursor: String,
    pub(crate) has_more: bool,
}

/// How far a reader has come. Groups have separate clocks, so each has its own position.
struct ChangeCursor {
    /// Where a group without a position starts.
    since: Timestamp,
    positions: BTreeMap<GroupId, ChangePosition>,
}

impl ChangeCursor {
    fn parse(text: &str) -> Option<Self> {
        let number = |digits: &str| u64::from_str_radix(digits, 16).ok();
        let position = |part: &str| match part.split('.').map(number).collect::<Option<Vec<u64>>>()?[..] {
            [group, at, number] => {
                Some((GroupId(group.try_into().ok()?), ChangePosition { at: Timestamp(at), number }))
            }
            _ => None,
        };
        let mut parts = text.strip_prefix("changes_")?.split('-');
        Some(Self { since: Timestamp(number(parts.next()?)?), positions: parts.map(position).collect::<Option<_>>()? })
    }

    fn position_in(&self, group: GroupId) -> ChangePosition {
        self.positions.get(&group).copied().unwrap_or(ChangePosition { at: self.since, number: 0 })
    }
}

impl fmt::Display for ChangeCursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "changes_{:x}", self.since.0)?;
        self.positions.iter().try_for_each(|(group, it)| write!(f, "-{:x}.{:x}.{:x}", group.0, it.at.0, it.number))
    }
}

impl BackOfficeService {
    /// The orders of the caller's organisation that changed after `cursor` or, without one, from `since` on. Fails if
    /// one of the organisation's groups is unavailable.
    pub(crate) async fn list_order_changes(
        &self,
        caller: Caller,
        since: Timestamp,
        cursor: Option<&str>,
        limit: u32,
    ) -> Result<ChangedOrders, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        if !(1..=LIMIT_MAX).contains(&limit) {
            return Err(ServiceError::Malformed(format!("limit must be between 1 and {LIMIT_MAX}")).for_field("limit"));
        }
        let mut cursor = match cursor {
            Some(text) => ChangeCursor::parse(text).ok_or_else(|| {
                ServiceError::Malformed("invalid cursor: use one that this list has returned".to_owned())
                    .for_field("cursor")
            })?,
            None => ChangeCursor { since, positions: BTreeMap::new() },
        };
        let pages: Vec<Option<OrderChanges>> = stream::iter(self.ctx.organisation_groups(organisation).await?)
            .map(|group| {
                let query = GetOrderChanges { organisation, after: cursor.position_in(group), limit };
                self.ctx.cluster.read(InGroup(group, query))
            })
            .buffered(CONCURRENCY)
            .try_collect()
            .await?;
        // A group that waits for its first raise has no list yet.
        let pages = pages.into_iter().collect::<Option<Vec<_>>>().ok_or(CallError::Upgrading)?;
        let has_more = pages.iter().any(|page| page.has_more);
        let mut changed: Vec<_> = pages.into_iter().flat_map(|page| page.orders).collect();
        let has_more = has_more || changed.len() > limit as usize;
        // Taking the oldest keeps each group's order, so that no position passes an order that is not returned.
        changed.sort_by_key(|(position, _)| *position);
        changed.truncate(limit as usize);
        cursor.positions.extend(changed.iter().map(|(position, bought)| (bought.order.order.group(), *position)));
        let orders =
            stream::iter(changed).map(|(_, bought)| self.ctx.with_showtime(Box::new(bought.order), bought.name));
        let orders = orders.buffered(CONCURRENCY).try_collect().await?;
        Ok(ChangedOrders { orders, cursor: cursor.to_string(), has_more })
    }
}
