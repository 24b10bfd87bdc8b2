//! Lookups of orders and of a buyer's holdings, and steps that several services take on an order.

use super::service::Context;
use super::write_result::{IntoWriteResult, WriteResult};
use crate::cache::Showtime;
use crate::common::error::{ServiceError, no_such_order};
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use futures::future::BoxFuture;
use futures::stream::{self, StreamExt};
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::{
    BoughtView, BuyerHoldings, CorrectEmail, GroupId, OrderAccount, OrderId, OrderView, Outcome, Places, ShardCommand,
    ShopData,
};

/// An order with its showtime, which provides seat labels. For its prices, see [`Context::get_priced_lines`].
pub(crate) struct OrderWithShowtime {
    pub(crate) order: Box<OrderView>,
    /// The name of the buyer, if given.
    pub(crate) name: Option<String>,
    pub(crate) showtime: Arc<Showtime>,
}

impl OrderWithShowtime {
    /// Returns the order if it belongs to the caller's organisation, and a not-found error otherwise.
    pub(in crate::services) fn require_organiser(self, caller: Caller) -> Result<Self, ServiceError> {
        let is_theirs = caller.organiser()?.require_owner(self.showtime.info.organisation).is_ok();
        if is_theirs { Ok(self) } else { Err(no_such_order()) }
    }
}

const GROUP_CONCURRENCY: usize = 16;

impl Context {
    /// The accounts of orders in any groups.
    pub(crate) async fn order_accounts(
        &self,
        orders: Vec<OrderId>,
    ) -> Result<BTreeMap<OrderId, OrderAccount>, ServiceError> {
        let mut accounts = BTreeMap::new();
        for ids in by_group(orders) {
            accounts
                .extend(self.cluster.order_accounts(ids[0].group(), &ids).await?.into_iter().map(|it| (it.order, it)));
        }
        Ok(accounts)
    }

    pub(in crate::services) fn with_showtime(
        &self,
        order: Box<OrderView>,
        name: Option<String>,
    ) -> BoxFuture<'_, Result<OrderWithShowtime, ServiceError>> {
        Box::pin(async move {
            let showtime = self.cache.showtime(order.showtime).await?;
            Ok(OrderWithShowtime { order, name, showtime })
        })
    }

    /// An order with its refunded seats and standing places.
    pub(in crate::services) async fn find_order_with_showtime(
        &self,
        id: OrderId,
    ) -> Result<(OrderWithShowtime, Places), ServiceError> {
        let BoughtView { order, refunded, name } = *self.find_order(id).await?;
        Ok((self.with_showtime(Box::new(order), name).await?, refunded))
    }

    pub(in crate::services) async fn get_own_order(
        &self,
        caller: Caller,
        id: OrderId,
    ) -> Result<Box<BoughtView>, ServiceError> {
        let user = caller.buyer()?;
        let bought = self.find_order(id).await?;
        let is_theirs = bought.order.user == user && caller.covers_showtime(bought.order.showtime);
        if !is_theirs {
            return Err(no_such_order());
        }
        // Replacing an order's link ends every earlier link to it.
        if caller.has_only_place_link() && self.cluster.link_generation(id).await? != Some(0) {
            return Err(ServiceError::LinkReplaced);
        }
        Ok(bought)
    }

    /// An order of the caller's organisation, with its refunded seats and standing places.
    pub(crate) async fn get_organisation_order(
        &self,
        caller: Caller,
        id: OrderId,
    ) -> Result<(OrderWithShowtime, Places), ServiceError> {
        caller.organiser()?;
        let (loaded, refunded) = self.find_order_with_showtime(id).await?;
        Ok((loaded.require_organiser(caller)?, refunded))
    }

    /// The caller's orders and queue positions across all showtimes, and whether the result is complete. Groups that
    /// have been unreachable for a long time are skipped.
    pub(crate) async fn get_buyer_holdings(&self, caller: Caller) -> Result<(BuyerHoldings, bool), ServiceError> {
        let user = caller.buyer()?;
        let mut all = BuyerHoldings::default();
        let mut is_complete = true;
        let groups = stream::iter(1..=self.cache.group_count().await?);
        let mut answers = groups.map(|group| self.cluster.holdings(GroupId(group), user)).buffered(GROUP_CONCURRENCY);
        while let Some(answer) = answers.next().await {
            let found = match answer {
                Err(error) if error.silent_for().is_some() => {
                    is_complete = false;
                    continue;
                }
                found => found?,
            };
            all.orders.extend(found.orders.into_iter().filter(|order| caller.covers_showtime(order.showtime)));
            all.places.extend(found.places.into_iter().filter(|&showtime| caller.covers_showtime(showtime)));
        }
        Ok((all, is_complete))
    }

    /// What shops have attached to these orders, at most 1,000 per group. Access must already have been checked.
    pub(crate) async fn get_shop_data(
        &self,
        orders: Vec<OrderId>,
    ) -> Result<BTreeMap<OrderId, ShopData>, ServiceError> {
        let mut by_group: BTreeMap<GroupId, Vec<OrderId>> = BTreeMap::new();
        orders.into_iter().for_each(|order| by_group.entry(order.group()).or_default().push(order));
        let answers = stream::iter(by_group).map(|(group, orders)| self.cluster.shop_data(group, orders));
        let mut answers = answers.buffered(GROUP_CONCURRENCY);
        let mut all = BTreeMap::new();
        while let Some(answer) = answers.next().await {
            all.extend(answer?);
        }
        Ok(all)
    }

    /// Changes an order's email address, and sends the tickets, or the bank details of an awaited transfer, to the new one.
    pub(in crate::services) async fn correct_email(
        &self,
        caller: Caller,
        correction: CorrectEmail,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<Box<OrderView>>, ServiceError> {
        let request = key.request_id(&*self.ids, caller.user);
        let applied =
            self.cluster.shard(correction.order.group(), request, ShardCommand::CorrectEmail(correction)).await?;
        applied.into_write_result(None, extract_order)
    }

    pub(in crate::services) fn find_order(&self, id: OrderId) -> BoxFuture<'_, Result<Box<BoughtView>, ServiceError>> {
        Box::pin(async move {
            self.cache.check_group(id.group(), no_such_order).await?;
            self.cluster.bought(id).await?.ok_or_else(no_such_order)
        })
    }
}

pub(in crate::services) fn extract_order(outcome: Outcome) -> Result<Box<OrderView>, Outcome> {
    if let Outcome::Ordered { order } = outcome { Ok(order) } else { Err(outcome) }
}

/// Splits orders into one list for each group, without duplicates. No list is empty.
pub(in crate::services) fn by_group(mut orders: Vec<OrderId>) -> Vec<Vec<OrderId>> {
    orders.sort_unstable();
    orders.dedup();
    orders.chunk_by(|one, other| one.group() == other.group()).map(<[_]>::to_vec).collect()
}
