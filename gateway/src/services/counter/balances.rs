//! What orders owe: taking it at the counter, and writing off a shortfall.

use super::service::{CounterService, payment_id_of};
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::orders::{OrderWithShowtime, extract_order};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::payments::outflows::Outflow;
use crate::tokens::Caller;
use vestibule_engine::{
    AmendOrder, CancellationTasks, CounterAccount, Currency, GetShortfalls, InGroup, Money, OrderAccount,
    OrderAmendment, OrderId, RequestId, ShardCommand, ShowtimeId, Tender, order_part,
};

impl CounterService {
    pub(crate) async fn get_account(&self, caller: Caller, id: OrderId) -> Result<OrderAccount, ServiceError> {
        let (_, _, account) = self.ctx.get_organisation_order_with(caller, id, order_part::Account).await?;
        Ok(*account)
    }

    /// An order's cash so far and the details of its counter entries. Access to the order must already have been checked.
    pub(crate) async fn get_counter_account(&self, id: OrderId) -> Result<CounterAccount, ServiceError> {
        self.ctx.read_order(id, order_part::Counter).await
    }

    pub(crate) async fn list_shortfalls(&self, caller: Caller) -> Result<Vec<OrderAccount>, ServiceError> {
        let organisation = caller.organiser()?.organisation()?;
        let mut all = Vec::new();
        for group in self.ctx.organisation_groups(organisation).await? {
            all.extend(self.ctx.cluster.read(InGroup(group, GetShortfalls(organisation))).await?);
        }
        Ok(all)
    }

    /// The customers whom a cancellation cannot reach, and the refunds that only staff can pay. Replaced sales count too.
    pub(crate) async fn get_cancellation_tasks(
        &self,
        caller: Caller,
        id: ShowtimeId,
    ) -> Result<(CancellationTasks, Currency), ServiceError> {
        let currency = self.ctx.get_own_showtime(caller, id).await?.1.info.currency;
        let mut all = self.ctx.cluster.cancellation_tasks(id).await?;
        for old in self.ctx.list_replaced_showtimes(id).await? {
            let more = self.ctx.cluster.cancellation_tasks(old.id()).await?;
            all.unreachable.extend(more.unreachable);
            if old.info.currency == currency {
                all.payouts.iter_mut().zip(more.payouts).for_each(|(sum, more)| *sum = sum.saturating_add(more));
            }
        }
        Ok((all, currency))
    }

    pub(crate) async fn take_payment(
        &self,
        caller: Caller,
        id: OrderId,
        (tender, amount): (Tender, Money),
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        key.required()?;
        let (loaded, _) = self.ctx.get_organisation_order(caller, id).await?;
        let request = key.request_id(&*self.ctx.ids, caller.user);
        audit_notes::amount("payment", amount);
        self.amend(loaded, request, OrderAmendment::PayAtCounter(caller.user, payment_id_of(request), tender, amount))
            .await
    }

    pub(crate) async fn write_off(
        &self,
        caller: Caller,
        id: OrderId,
        (amount, reason): (Money, &str),
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        key.required()?;
        let (loaded, _) = self.ctx.get_organisation_order(caller, id).await?;
        if reason.trim().is_empty() {
            return Err(out_of_bounds("reason", "must not be empty"));
        }
        Outflow { order: Some(id), given_away: amount.amount, reason, ..Outflow::default() }
            .authorise(&self.payments, caller, &loaded.showtime)
            .await?;
        self.amend(loaded, key.request_id(&*self.ctx.ids, caller.user), OrderAmendment::WriteOff(amount)).await
    }

    async fn amend(
        &self,
        loaded: OrderWithShowtime,
        request: RequestId,
        amendment: OrderAmendment,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        let command = ShardCommand::AmendOrder(Box::new(AmendOrder { order: loaded.order.order, amendment }));
        let applied = self.ctx.cluster.shard(loaded.showtime.group(), request, command).await?;
        Ok(applied.into_write_result(None, extract_order)?.map(|order| OrderWithShowtime { order, ..loaded }))
    }
}
