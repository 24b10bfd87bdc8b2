//! Orders: finding them, and canceling them.

use super::write_result::{Conclude, Done};
use super::state::Desk;
use crate::common::error::{Fault, no_such_order};
use crate::common::idempotency::IdempotencyKey;
use crate::cache::{Fact, Showtime};
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_engine::{BoughtView, CancelOrder, OrderId, OrderView, Outcome, Places, ShardCommand, ShowtimeId};
use vestibule_notifications::passes::Pass;

/// An order, with the showtime that names its seats and prices.
pub(crate) struct OrderHere {
    pub(crate) order: Box<OrderView>,
    /// The name of the buyer, if given.
    pub(crate) name: Option<String>,
    pub(crate) showtime: Arc<Showtime>,
}

impl OrderHere {
    /// The order, if the caller runs its house. For other houses it does not exist.
    pub(super) fn run_by(self, caller: Caller) -> Result<Self, Fault> {
        let is_theirs = caller.organiser()?.must_own(self.showtime.info.organisation).is_ok();
        if is_theirs { Ok(self) } else { Err(no_such_order()) }
    }
}

impl Desk {
    /// An order of the caller, or of the house that the caller runs.
    pub(crate) async fn see_order(&self, caller: Caller, id: OrderId) -> Result<OrderHere, Fault> {
        if caller.organiser().is_ok() {
            let here = self.find_here(id).await?.0;
            return if here.order.user == caller.user { Ok(here) } else { here.run_by(caller) };
        }
        let BoughtView { order, name, .. } = *self.own_order(caller, id).await?;
        self.here(Box::new(order), name).await
    }

    /// An order of the caller or of the caller's house, with a pass for each seat and place.
    pub(crate) async fn see_passes(&self, caller: Caller, id: OrderId) -> Result<(OrderHere, Vec<Pass>), Fault> {
        let bought = match self.own_order(caller, id).await {
            Err(fault) if fault.is_absence() && caller.organiser().is_ok() => {
                let (OrderHere { order, name, .. }, refunded) = self.see_bought(caller, id).await?;
                Box::new(BoughtView { order: *order, refunded, name })
            }
            bought => bought?,
        };
        let passes = self.pass_keys().await?.of_order(&bought)?;
        let BoughtView { order, name, .. } = *bought;
        Ok((self.here(Box::new(order), name).await?, passes))
    }

    /// Cancels an order that is not paid.
    pub(crate) async fn cancel_order(
        self: &Arc<Self>,
        caller: Caller,
        id: OrderId,
        key: &IdempotencyKey,
    ) -> Result<Done<OrderHere>, Fault> {
        let user = caller.buyer()?;
        let name = self.own_order(caller, id).await?.name;
        let command = ShardCommand::CancelOrder(CancelOrder { order: id, user });
        let applied = self.cluster.shard(id.group(), key.request(&*self.ids, user), command).await?;
        let Done { value: order, replayed, index } = applied.done(None, ordered)?;
        let value = self.here(order, name).await?;
        if !replayed {
            value.showtime.answered(Fact::Canceled(id));
            self.end_payment_soon(&value);
        }
        Ok(Done { value, replayed, index })
    }

    /// Cancels an unpaid order of the caller's house, such as one whose transfer will never come.
    pub(crate) async fn withdraw_order(
        self: &Arc<Self>,
        caller: Caller,
        id: OrderId,
        key: &IdempotencyKey,
    ) -> Result<Done<()>, Fault> {
        let (here, _) = self.see_bought(caller, id).await?;
        let command = ShardCommand::CancelOrder(CancelOrder { order: id, user: here.order.user });
        let applied = self.cluster.shard(id.group(), key.request(&*self.ids, caller.user), command).await?;
        let done = applied.done(None, |_| Ok(()))?;
        self.end_payment_soon(&here);
        Ok(done)
    }

    /// The showtime of an order; `None` if there is no such order.
    pub(crate) async fn showtime_of_order(&self, id: OrderId) -> Result<Option<ShowtimeId>, Fault> {
        match self.find_order(id).await {
            Ok(bought) => Ok(Some(bought.order.showtime)),
            Err(fault) if fault.is_accident() => Err(fault),
            Err(_) => Ok(None),
        }
    }

    pub(super) async fn own_order(&self, caller: Caller, id: OrderId) -> Result<Box<BoughtView>, Fault> {
        let user = caller.buyer()?;
        let bought = self.find_order(id).await?;
        let is_theirs = bought.order.user == user && caller.opens(bought.order.showtime);
        if is_theirs { Ok(bought) } else { Err(no_such_order()) }
    }

    async fn find_order(&self, id: OrderId) -> Result<Box<BoughtView>, Fault> {
        self.mirror.check_group(id.group(), no_such_order).await?;
        self.cluster.bought(id).await?.ok_or_else(no_such_order)
    }

    /// An order, and the places that were refunded.
    pub(super) async fn find_here(&self, id: OrderId) -> Result<(OrderHere, Places), Fault> {
        let BoughtView { order, refunded, name } = *self.find_order(id).await?;
        Ok((self.here(Box::new(order), name).await?, refunded))
    }

    pub(super) async fn here(&self, order: Box<OrderView>, name: Option<String>) -> Result<OrderHere, Fault> {
        let showtime = self.mirror.showtime(order.showtime).await?;
        showtime.know_prices(order.hold, &order.places, order.total).await;
        Ok(OrderHere { order, name, showtime })
    }
}

pub(super) fn ordered(outcome: Outcome) -> Result<Box<OrderView>, Outcome> {
    if let Outcome::Ordered { order } = outcome { Ok(order) } else { Err(outcome) }
}
