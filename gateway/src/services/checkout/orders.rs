//! Order lookup and cancellation.

use super::pass_keys::OrderPasses;
use super::service::CheckoutService;
use crate::cache::SeatWrite;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::orders::{OrderWithShowtime, extract_order};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_engine::{BoughtView, CancelOrder, OrderId, ShardCommand, ShowtimeId, order_part};

impl CheckoutService {
    /// An order of the caller or the caller's organisation.
    pub(crate) async fn get_order(&self, caller: Caller, id: OrderId) -> Result<OrderWithShowtime, ServiceError> {
        if caller.organiser().is_ok() {
            let loaded = self.ctx.find_order_with_showtime(id).await?.0;
            return if loaded.order.user == caller.user { Ok(loaded) } else { loaded.require_organiser(caller) };
        }
        let BoughtView { order, name, .. } = *self.ctx.get_own_order(caller, id).await?;
        self.ctx.with_showtime(Box::new(order), name).await
    }

    /// An order of the caller or the caller's organisation, with a pass for each seat and standing place.
    pub(crate) async fn get_order_passes(
        &self,
        caller: Caller,
        id: OrderId,
    ) -> Result<(OrderWithShowtime, OrderPasses), ServiceError> {
        let (loaded, passes) = self.get_order_passes_unaudited(caller, id).await?;
        if passes.passes.iter().any(|it| it.pass.code.is_some()) {
            self.audit_code_read(caller, &loaded).await?;
        }
        Ok((loaded, passes))
    }

    /// Like [`Self::get_order_passes`], for a reading that another record already accounts for.
    pub(crate) async fn get_order_passes_unaudited(
        &self,
        caller: Caller,
        id: OrderId,
    ) -> Result<(OrderWithShowtime, OrderPasses), ServiceError> {
        let mut bought = match self.ctx.get_own_order(caller, id).await {
            // An API key is no buyer, so it has no orders of its own.
            Err(error) if (error.is_not_found() || caller.buyer().is_err()) && caller.organiser().is_ok() => {
                let (OrderWithShowtime { order, name, .. }, refunded) =
                    self.ctx.get_organisation_order(caller, id).await?;
                Box::new(BoughtView { order: *order, refunded, name })
            }
            bought => bought?,
        };
        // A reversed transfer is listed as a failed payment. Passes that were issued for it are void.
        let has_failure = bought.order.payments.iter().any(|it| it.outcome == vestibule_engine::PaymentOutcome::Failed);
        if has_failure
            && bought.order.state != vestibule_engine::OrderState::Completed
            && bought.refunded == Default::default()
        {
            let view = self.ctx.cluster.order(id, order_part::Payments).await?;
            if view.is_some_and(|view| view.payment_history.transactions.iter().any(|it| it.is_reversed())) {
                bought.refunded = bought.order.places.clone();
            }
        }
        self.with_passes(*bought).await
    }

    /// Cancels an order that is not paid.
    pub(crate) async fn cancel_order(
        self: &Arc<Self>,
        caller: Caller,
        id: OrderId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        let user = caller.buyer()?;
        let name = self.ctx.get_own_order(caller, id).await?.name;
        let command = ShardCommand::CancelOrder(CancelOrder { order: id, user });
        let applied = self.ctx.cluster.shard(id.group(), key.request_id(&*self.ctx.ids, user), command).await?;
        let WriteResult { value: order, replayed, index } = applied.into_write_result(None, extract_order)?;
        let value = self.ctx.with_showtime(order, name).await?;
        if !replayed {
            value.showtime.record_write(SeatWrite::Canceled(id));
            self.payments.cancel_payment_in_background(&value);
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
        let (loaded, _) = self.ctx.get_organisation_order(caller, id).await?;
        let command = ShardCommand::CancelOrder(CancelOrder { order: id, user: loaded.order.user });
        let applied = self.ctx.cluster.shard(id.group(), key.request_id(&*self.ctx.ids, caller.user), command).await?;
        let written = applied.into_write_result(None, |_| Ok(()))?;
        self.payments.cancel_payment_in_background(&loaded);
        Ok(written)
    }

    /// The showtime of an order; `None` if there is no such order.
    pub(crate) async fn showtime_of_order(&self, id: OrderId) -> Result<Option<ShowtimeId>, ServiceError> {
        match self.ctx.find_order(id).await {
            Ok(bought) => Ok(Some(bought.order.showtime)),
            Err(error) if error.is_server_error() => Err(error),
            Err(_) => Ok(None),
        }
    }
}
