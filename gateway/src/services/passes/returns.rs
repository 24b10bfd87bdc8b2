//! Returns by buyers, and staff refunds of particular passes.

use super::access::{PassAccess, refused};
use super::service::PassService;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::check_line;
use crate::services::context::orders::{OrderWithShowtime, extract_order};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use std::collections::BTreeSet;
use std::ops::Deref;
use vestibule_api::pass_id::PassId;
use vestibule_cluster::Applied;
use vestibule_engine::{
    GetReturnQuote, LineId, Money, OrderId, OrderLine, OrderLines, OrderView, PassRefusal, PricingRefusal,
    RefundPasses, Refusal, ReturnPasses, SEAT_WHEELCHAIR, ShardCommand, TicketAudience,
};

const PASSES_MAX: usize = 1_000;

/// The refund that a return would cause.
pub(crate) struct ReturnQuote {
    pub(crate) amount: Money,
    /// Whether staff would pay it, as after a bank transfer.
    pub(crate) is_manual: bool,
}

/// Parses the ids of an order's passes. Returns their lines in order and without repetitions.
pub(crate) fn parse_pass_ids(order: OrderId, ids: &[impl Deref<Target = str>]) -> Result<Vec<LineId>, ServiceError> {
    if !(1..=PASSES_MAX).contains(&ids.len()) {
        return Err(out_of_bounds("passIds", format!("{} is not between 1 and {PASSES_MAX}", ids.len())));
    }
    let line_id = |id: &str| id.parse::<PassId>().ok().filter(|id| id.order == order).map(|id| id.line_id);
    let line_ids: Option<BTreeSet<_>> = ids.iter().map(|id| line_id(id)).collect();
    Ok(line_ids.ok_or_else(|| refused(PassRefusal::NotFound).for_field("passIds"))?.into_iter().collect())
}

impl PassService {
    /// A dry run of [`return_passes`](Self::return_passes).
    pub(crate) async fn quote_return(
        &self,
        access: &PassAccess,
        line_ids: &[LineId],
    ) -> Result<ReturnQuote, ServiceError> {
        let all = self.order_lines(access.order()).await?;
        for line_id in line_ids {
            let line = all.lines.iter().find(|line| line.line_id == *line_id);
            if let Some(refusal) = line.map_or(Some(PassRefusal::NotFound), |line| line.return_refusal) {
                return Err(refused(refusal));
            }
        }
        self.require_spaces_for_companions(&all, line_ids).await?;
        let view = self.payments.get_order_transactions(all.order).await?;
        let organisation = self.ctx.cache.showtime(all.showtime).await?.info.organisation;
        let asked = ReturnPasses { order: all.order, user: view.order.user, line_ids: line_ids.to_vec() };
        let amount = self.ctx.cluster.quote(GetReturnQuote(asked)).await?;
        Ok(ReturnQuote { amount, is_manual: self.payments.refunds_manually(organisation, &view) })
    }

    /// A companion's ticket must be returned with its wheelchair space.
    async fn require_spaces_for_companions(&self, all: &OrderLines, returned: &[LineId]) -> Result<(), ServiceError> {
        let showtime = self.ctx.cache.showtime(all.showtime).await?;
        let is_space = |it: &&OrderLine| {
            it.line_id.as_seat().is_some_and(|seat| showtime.layout.flags(seat) & SEAT_WHEELCHAIR != 0)
        };
        let (gone, kept): (Vec<_>, Vec<_>) =
            all.lines.iter().filter(|it| it.state.is_valid()).partition(|it| returned.contains(&it.line_id));
        if !gone.iter().any(is_space) {
            return Ok(());
        }
        let pricing = showtime.pricing_options().await?;
        let types = kept.iter().filter_map(|it| it.ticket_type.find_in(&pricing.types));
        if types.filter(|it| it.audience == TicketAudience::Companion).count()
            > kept.iter().copied().filter(is_space).count()
        {
            return Err(Refusal::from(PricingRefusal::CompanionNeedsWheelchairSpace).into());
        }
        Ok(())
    }

    /// Returns the buyer's passes for a refund.
    pub(crate) async fn return_passes(
        &self,
        access: &PassAccess,
        line_ids: &[LineId],
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        if access.received().is_some() {
            return Err(refused(PassRefusal::NotHolder));
        }
        let all = self.order_lines(access.order()).await?;
        self.require_spaces_for_companions(&all, line_ids).await?;
        let command =
            ReturnPasses { order: access.order(), user: access.bought.order.user, line_ids: line_ids.to_vec() };
        let showtime = self.ctx.cache.showtime(access.bought.order.showtime).await?;
        let applied = self.send_as_holder(access, key, ShardCommand::ReturnPasses(command)).await?;
        let name = access.bought.name.clone();
        Ok(self.start_refund(applied)?.map(|order| OrderWithShowtime { order, name, showtime }))
    }

    /// Refunds particular passes of an order of the caller's organisation.
    pub(crate) async fn refund_passes(
        &self,
        caller: Caller,
        id: OrderId,
        (pass_ids, reason): (&[vestibule_api::ids::PassId], String),
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        let OrderWithShowtime { showtime, name, order: before } = self.ctx.get_organisation_order(caller, id).await?.0;
        check_line("reason", &reason)?;
        let command =
            ShardCommand::RefundPasses(RefundPasses { order: id, line_ids: parse_pass_ids(id, pass_ids)?, reason });
        let applied = self.ctx.cluster.shard(id.group(), key.request_id(&*self.ctx.ids, caller.user), command).await?;
        let written = self.start_refund(applied)?;
        audit_notes::refund(&self.ctx.cluster, &before, &written.value).await;
        Ok(written.map(|order| OrderWithShowtime { order, name, showtime }))
    }

    fn start_refund(&self, applied: Applied) -> Result<WriteResult<Box<OrderView>>, ServiceError> {
        let written = applied.into_write_result(None, extract_order)?;
        self.payments.expedite_refund(&written.value);
        Ok(written)
    }
}
