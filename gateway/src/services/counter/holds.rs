//! Counter holds. Each belongs to a new anonymous customer, and any clerk of the organisation may use it.

use super::service::CounterService;
use crate::cache::{SeatWrite, Showtime};
use crate::common::error::{ServiceError, no_such_hold};
use crate::common::idempotency::IdempotencyKey;
use crate::services::checkout::holds::HoldWithShowtime;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::inventory::seat_request::SeatRequest;
use crate::services::sales::occupied::check_not_occupied;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_engine::{
    GetHold, GetHolder, HoldAnswer, HoldAtCounter, HoldId, Outcome, ReleaseHold, RequestId, SeatChoice, ShardCommand,
    ShowtimeId, UserId,
};

/// The places to add to a counter hold, and those to release.
#[derive(Debug, Clone, Default)]
pub(crate) struct CounterHoldChange {
    pub(crate) add: Option<SeatRequest>,
    pub(crate) remove: Option<SeatRequest>,
    /// A sales channel whose seats a best-seat search may also use.
    pub(crate) channel: Option<String>,
}

impl CounterService {
    /// Creates a hold for a new customer, whose id is derived from the idempotency key.
    pub(crate) async fn create_hold(
        &self,
        caller: Caller,
        id: ShowtimeId,
        change: CounterHoldChange,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<HoldWithShowtime>, ServiceError> {
        key.required()?;
        let (_, showtime) = self.ctx.get_own_showtime(caller, id).await?;
        let request = key.request_id(&*self.ctx.ids, caller.user);
        let customer = UserId::counter_customer(request.0 as u64);
        let written = self.hold_at_counter(showtime, customer, change, request).await?;
        if !written.replayed {
            self.ctx.cache.record_hold(written.value.hold.hold, customer, &written.value.showtime);
        }
        Ok(written)
    }

    /// Atomically adds and removes places. A retry after the hold has ended gets `hold_gone`.
    pub(crate) async fn change_hold(
        &self,
        caller: Caller,
        id: HoldId,
        change: CounterHoldChange,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<HoldWithShowtime>, ServiceError> {
        key.required()?;
        let HoldWithShowtime { hold, showtime } = self.get_hold(caller, id).await?;
        let request = key.request_id(&*self.ctx.ids, caller.user);
        let written = self.hold_at_counter(showtime, hold.user, change, request).await?;
        if !written.replayed && written.value.hold.hold == id && written.value.hold.places != hold.places {
            written.value.showtime.record_write(SeatWrite::Changed(id));
        }
        Ok(written)
    }

    async fn hold_at_counter(
        &self,
        showtime: Arc<Showtime>,
        customer: UserId,
        CounterHoldChange { add, remove, channel }: CounterHoldChange,
        request: RequestId,
    ) -> Result<WriteResult<HoldWithShowtime>, ServiceError> {
        let add = add.map(|wanted| wanted.into_choice(&showtime.layout)).transpose()?;
        let remove = remove.map(|wanted| wanted.into_choice(&showtime.layout)).transpose()?;
        // The engine lets the counter sell after closing, and sell blocked seats. It knows nothing of replaced sales.
        if add.is_some() {
            self.sales.check_not_replaced(showtime.id()).await?;
        }
        if let Some(SeatChoice::Named(seats)) = &add {
            self.sales.check_not_sold_before(&showtime, seats).await?;
            check_not_occupied(&self.ctx.cluster, &showtime, seats).await?;
        }
        let command = HoldAtCounter { showtime: showtime.id(), customer, add, remove, channel };
        let command = ShardCommand::HoldAtCounter(Box::new(command));
        let applied = self.ctx.cluster.shard(showtime.group(), request, command).await?;
        let written = applied.into_write_result(Some(&showtime.layout), |outcome| match outcome {
            Outcome::Held { hold } => Ok(hold),
            other => Err(other),
        })?;
        showtime.ensure_prices(written.value.hold, &written.value.places, written.value.total).await;
        Ok(written.map(|hold| HoldWithShowtime { hold, showtime }))
    }

    /// A live counter hold that has not been sold.
    pub(crate) async fn get_hold(&self, caller: Caller, id: HoldId) -> Result<HoldWithShowtime, ServiceError> {
        let (_, showtime) = self.get_customer(caller, id, None).await?;
        match self.ctx.cluster.read(GetHold(id)).await? {
            HoldAnswer::Live(hold) if hold.order.is_none() => {
                showtime.ensure_prices(id, &hold.places, hold.total).await;
                Ok(HoldWithShowtime { hold, showtime })
            }
            _ => Err(ServiceError::HoldGone),
        }
    }

    pub(crate) async fn release_hold(
        &self,
        caller: Caller,
        id: HoldId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<()>, ServiceError> {
        let (user, _) = self.get_customer(caller, id, None).await?;
        let command = ShardCommand::ReleaseHold(ReleaseHold { hold: id, user });
        let applied = self.ctx.cluster.shard(id.group(), key.request_id(&*self.ctx.ids, caller.user), command).await?;
        let written = applied.into_write_result(None, |_| Ok(()))?;
        if !written.replayed {
            self.ctx.cache.record_release(id);
        }
        Ok(written)
    }

    /// The customer and showtime of a current or former counter hold of the caller's organisation. A buyer's hold, or one
    /// outside the showtime `within`, is not found.
    pub(crate) async fn get_customer(
        &self,
        caller: Caller,
        id: HoldId,
        within: Option<ShowtimeId>,
    ) -> Result<(UserId, Arc<Showtime>), ServiceError> {
        self.ctx.cache.check_group(id.group(), no_such_hold).await?;
        let holder = match self.ctx.cache.holder(id) {
            Some(holder) => Some(holder),
            None => self.ctx.cluster.read(GetHolder(id)).await?,
        };
        let holder = holder.filter(|it| it.user.is_counter_customer() && within.is_none_or(|id| id == it.showtime));
        let holder = holder.ok_or_else(no_such_hold)?;
        Ok((holder.user, self.ctx.get_own_showtime(caller, holder.showtime).await?.1))
    }
}
