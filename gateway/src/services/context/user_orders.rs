//! All orders of a buyer. The query for a buyer's holdings returns only some of them if there are many.

use super::service::Context;
use crate::common::error::ServiceError;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{GetOrganisations, GroupId, OrderFilter, OrderKey, OrderView, OrganisationId, UserId};

/// The limits of [`BuyerHoldings::orders`](vestibule_engine::BuyerHoldings::orders).
const HOLDINGS_PER_SHOWTIME_MAX: usize = 20;
const HOLDINGS_MAX: usize = 200;
const PAGE_LEN: u32 = 1_000;
const PAGES_MAX: usize = 100;

/// Adds the orders that the limits kept out of a buyer's holdings in one group.
pub(in crate::services) async fn complete_orders(
    ctx: &Context,
    group: GroupId,
    user: UserId,
    listed: Vec<OrderView>,
) -> Result<Vec<OrderView>, ServiceError> {
    let organisations = organisations_with_more_orders(ctx, &listed).await?;
    let mut orders: BTreeMap<_, _> = listed.into_iter().map(|it| (it.order, it)).collect();
    for organisation in organisations {
        orders.extend(search_user(ctx, group, organisation, user).await?.into_iter().map(|it| (it.order, it)));
    }
    Ok(orders.into_values().collect())
}

async fn organisations_with_more_orders(
    ctx: &Context,
    listed: &[OrderView],
) -> Result<BTreeSet<OrganisationId>, ServiceError> {
    if listed.len() >= HOLDINGS_MAX {
        return Ok(list_organisation_ids(ctx).await?.into_iter().collect());
    }
    let mut organisations = BTreeSet::new();
    for orders in listed.chunk_by(|one, other| one.showtime == other.showtime) {
        if orders.len() >= HOLDINGS_PER_SHOWTIME_MAX {
            organisations.insert(ctx.cache.showtime(orders[0].showtime).await?.info.organisation);
        }
    }
    Ok(organisations)
}

/// The ids of all organisations, oldest first.
pub(in crate::services) async fn list_organisation_ids(ctx: &Context) -> Result<Vec<OrganisationId>, ServiceError> {
    Ok(ctx.cluster.read(GetOrganisations).await?.iter().map(|it| it.organisation).collect())
}

async fn search_user(
    ctx: &Context,
    group: GroupId,
    organisation: OrganisationId,
    user: UserId,
) -> Result<Vec<OrderView>, ServiceError> {
    let key = OrderKey { user: Some(user), reference: None };
    let mut filter = OrderFilter { organisation, limit: PAGE_LEN, ..OrderFilter::default() };
    let mut found = Vec::new();
    for _ in 0..PAGES_MAX {
        let (orders, next) = ctx.cluster.orders_by_key(group, filter.clone(), &key).await?;
        found.extend(orders.into_iter().map(|it| it.order));
        if next.is_none() {
            return Ok(found);
        }
        filter.before = next;
    }
    Err(ServiceError::TooManyOrders)
}
