//! Order lookup and cancellation.

use super::write_result::{IntoWriteResult, WriteResult};
use super::state::AppState;
use crate::common::error::{ServiceError, no_such_order};
use crate::common::idempotency::IdempotencyKey;
use crate::cache::{SeatWrite, Showtime};
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_engine::{BoughtView, CancelOrder, OrderId, OrderView, Outcome, Places, ShardCommand, ShowtimeId};
use vestibule_notifications::passes::Pass;

/// An order with its showtime, which provides seat labels and prices.
pub(crate) struct OrderWithShowtime {
    pub(crate) order: Box<OrderView>,
    /// The name of the buyer, if given.
    pub(crate) name: Option<String>,
    pub(crate) showtime: Arc<Showtime>,
}

impl OrderWithShowtime {
    /// Returns the order if it belongs to the caller's organisation, and a not-found error otherwise.
    pub(super) fn require_organiser(self, caller: Caller) -> Result<Self, ServiceError> {
        let is_theirs = caller.organiser()?.require_owner(self.showtime.info.organisation).is_ok();
        if is_theirs { Ok(self) } else { Err(no_such_order()) }
    }
}

impl AppState {
    /// An order of the caller or the caller's organisation.
    pub(crate) async fn get_order(&self, caller: Caller, id: OrderId) -> Result<OrderWithShowtime, ServiceError> {
        if caller.organiser().is_ok() {
            let loaded = self.find_order_with_showtime(id).await?.0;
            return if loaded.order.user == caller.user { Ok(loaded) } else { loaded.require_organiser(caller) };
        }
        let BoughtView { order, name, .. } = *self.get_own_order(caller, id).await?;
        self.with_showtime(Box::new(order), name).await
    }

    /// An order of the caller or the caller's organisation, with a pass for each seat and standing place.
    pub(crate) async fn get_order_passes(&self, caller: Caller, id: OrderId) -> Result<(OrderWithShowtime, Vec<Pass>), ServiceError> {
        let bought = match self.get_own_order(caller, id).await {
            Err(error) if error.is_not_found() && caller.organiser().is_ok() => {
                let (OrderWithShowtime { order, name, .. }, refunded) = self.get_organisation_order(caller, id).await?;
                Box::new(BoughtView { order: *order, refunded, name })
            }
            bought => bought?,
        };
        let passes = self.pass_keys().await?.of_order(&bought)?;
        let BoughtView { order, name, .. } = *bought;
        Ok((self.with_showtime(Box::new(order), name).await?, passes))
    }

    /// Cancels an order that is not paid.
    pub(crate) async fn cancel_order(
        self: &Arc<Self>,
        caller: Caller,
        id: OrderId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        let user = caller.buyer()?;
        let name = self.get_own_order(caller, id).await?.name;
        let command = ShardCommand::CancelOrder(CancelOrder { order: id, user });
        let applied = self.cluster.shard(id.group(), key.request_id(&*self.ids, user), command).await?;
        let WriteResult { value: order, replayed, index } = applied.into_write_result(None, extract_order)?;
        let value = self.with_showtime(order, name).await?;
        if !replayed {
            value.showtime.record_write(SeatWrite::Canceled(id));
            self.cancel_payment_in_background(&value);
        }
        Ok(WriteResult { value, replayed, index })
    }

    /// Cancels an unpaid order of the caller's organisation, such as one whose bank transfer will never arrive.
    pub(crate) async fn cancel_order_as_organiser(
        self: &Arc<Self>,
        caller: Caller,
        id: OrderId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<()>, ServiceError> {
        let (loaded, _) = self.get_organisation_order(caller, id).await?;
        let command = ShardCommand::CancelOrder(CancelOrder { order: id, user: loaded.order.user });
        let applied = self.cluster.shard(id.group(), key.request_id(&*self.ids, caller.user), command).await?;
        let written = applied.into_write_result(None, |_| Ok(()))?;
        self.cancel_payment_in_background(&loaded);
        Ok(written)
    }

    /// The showtime of an order; `None` if there is no such order.
    pub(crate) async fn showtime_of_order(&self, id: OrderId) -> Result<Option<ShowtimeId>, ServiceError> {
        match self.find_order(id).await {
            Ok(bought) => Ok(Some(bought.order.showtime)),
            Err(error) if error.is_server_error() => Err(error),
            Err(_) => Ok(None),
        }
    }

    pub(super) async fn get_own_order(&self, caller: Caller, id: OrderId) -> Result<Box<BoughtView>, ServiceError> {
        let user = caller.buyer()?;
        let bought = self.find_order(id).await?;
        let is_theirs = bought.order.user == user && caller.covers_showtime(bought.order.showtime);
        if is_theirs { Ok(bought) } else { Err(no_such_order()) }
    }

    async fn find_order(&self, id: OrderId) -> Result<Box<BoughtView>, ServiceError> {
        self.cache.check_group(id.group(), no_such_order).await?;
        self.cluster.bought(id).await?.ok_or_else(no_such_order)
    }

    /// An order with its refunded seats and standing places.
    pub(super) async fn find_order_with_showtime(&self, id: OrderId) -> Result<(OrderWithShowtime, Places), ServiceError> {
        let BoughtView { order, refunded, name } = *self.find_order(id).await?;
        Ok((self.with_showtime(Box::new(order), name).await?, refunded))
    }

    pub(super) async fn with_showtime(&self, order: Box<OrderView>, name: Option<String>) -> Result<OrderWithShowtime, ServiceError> {
        let showtime = self.cache.showtime(order.showtime).await?;
        showtime.ensure_prices(order.hold, &order.places, order.total).await;
        Ok(OrderWithShowtime { order, name, showtime })
    }
}

pub(super) fn extract_order(outcome: Outcome) -> Result<Box<OrderView>, Outcome> {
    if let Outcome::Ordered { order } = outcome { Ok(order) } else { Err(outcome) }
}
