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
use vestibule_cluster::Consistency;
use vestibule_engine::{
    BoughtView, BuyerHoldings, CorrectEmail, GetHoldings, GetLinkGeneration, GroupId, InGroup, OrderId, OrderSelection,
    OrderView, Outcome, Places, ShardCommand, order_part,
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
    /// Reads parts of orders in any groups. Access must already have been checked.
    pub(crate) async fn read_orders<S: OrderSelection>(
        &self,
        ids: Vec<OrderId>,
        parts: S,
    ) -> Result<BTreeMap<OrderId, S::Output>, ServiceError> {
        Ok(self.cluster.orders(ids, parts, Consistency::Linearizable).await?.into_iter().collect())
    }

    /// Reads parts of an order. Access must already have been checked.
    pub(crate) async fn read_order<S: OrderSelection>(&self, id: OrderId, parts: S) -> Result<S::Output, ServiceError> {
        self.cluster.order(id, parts).await?.ok_or_else(no_such_order)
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
        if caller.has_only_place_link() && self.cluster.read(GetLinkGeneration(id)).await? != Some(0) {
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

    /// Like [`Self::get_organisation_order`], with more parts from the same read.
    pub(crate) async fn get_organisation_order_with<S: OrderSelection>(
        &self,
        caller: Caller,
        id: OrderId,
        parts: S,
    ) -> Result<(OrderWithShowtime, Places, S::Output), ServiceError> {
        caller.organiser()?;
        self.cache.check_group(id.group(), no_such_order).await?;
        let (bought, more) = self.read_order(id, (order_part::Bought, parts)).await?;
        let BoughtView { order, refunded, name } = *bought;
        let loaded = self.with_showtime(Box::new(order), name).await?;
        Ok((loaded.require_organiser(caller)?, refunded, more))
    }

    /// The caller's orders and queue positions across all showtimes, and whether the result is complete. Groups that
    /// have been unreachable for a long time are skipped.
    pub(crate) async fn get_buyer_holdings(&self, caller: Caller) -> Result<(BuyerHoldings, bool), ServiceError> {
        let user = caller.buyer()?;
        let mut all = BuyerHoldings::default();
        let mut is_complete = true;
        let groups = match caller.restricted_to() {
            Some(showtime) => showtime.group().0..=showtime.group().0,
            None => 1..=self.cache.group_count().await?,
        };
        let mut answers = stream::iter(groups)
            .map(|group| self.cluster.read(InGroup(GroupId(group), GetHoldings(user))))
            .buffered(GROUP_CONCURRENCY);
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
            self.read_order(id, order_part::Bought).await
        })
    }
}

pub(in crate::services) fn extract_order(outcome: Outcome) -> Result<Box<OrderView>, Outcome> {
    if let Outcome::Ordered { order } = outcome { Ok(order) } else { Err(outcome) }
}
