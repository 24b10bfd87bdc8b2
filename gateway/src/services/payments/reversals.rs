//! Counter-entries: staff reverse a bank transfer or a manual refund.

use super::card_payments::extract_recorded_order;
use super::refund_routing::is_staff_entry;
use super::service::PaymentService;
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::validation::check_line;
use crate::services::context::orders::OrderWithShowtime;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use vestibule_engine::{
    AmendOrder, MEMO_LEN_MAX, OrderAmendment, OrderId, PaymentId, RequestId, ReverseEntry, ShardCommand,
    TransactionKind,
};

/// The maximum length of a reason, in characters.
const REASON_LEN_MAX: usize = 100;

impl PaymentService {
    /// Reverses an entry. Idempotent. An order that is no longer paid gets its old deadline back, or a new one if that
    /// has passed. It expires if the sale takes no more transfers.
    pub(crate) async fn reverse_entry(
        &self,
        caller: Caller,
        order: OrderId,
        id: PaymentId,
        reason: &str,
        is_recall: bool,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        check_line("reason", reason)?;
        let reason_len = reason.chars().count();
        if reason_len > REASON_LEN_MAX {
            return Err(out_of_bounds("reason", format!("must have at most {REASON_LEN_MAX} characters")));
        }
        let (loaded, _) = self.ctx.get_organisation_order(caller, order).await?;
        let view = self.get_order_transactions(order).await?;
        let entry = view.payment_history.get(id).filter(|it| is_staff_entry(it));
        let entry = entry
            .ok_or_else(|| out_of_bounds("paymentId", "must be a bank transfer or manual refund of this order"))?;
        let old: String = entry.memo.chars().take(MEMO_LEN_MAX - reason_len - 3).collect();
        let memo = [&*old, reason].into_iter().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" · ");
        let now = self.ctx.clock.now();
        let pay_by = match view.order.pay_by.min(loaded.showtime.starts_at()) {
            old if old > now => old,
            _ => self.bank_transfer_deadline(&loaded.showtime).await?.unwrap_or(now),
        };

        let reverse = match is_recall {
            true => ShardCommand::AmendOrder(Box::new(AmendOrder {
                order,
                amendment: OrderAmendment::Recall(id, memo, pay_by),
            })),
            false => ShardCommand::ReverseEntry(ReverseEntry { order, id, memo, pay_by }),
        };
        audit_notes::amount(if entry.kind == TransactionKind::Refund { "refund" } else { "payment" }, entry.amount);
        let applied = self.ctx.cluster.shard(order.group(), RequestId(self.ctx.ids.draw()), reverse).await?;
        let written = applied.into_write_result(None, extract_recorded_order)?;
        tracing::info!(event = "ledger_entry_reversed", %order, entry = %id, by = %caller.user, "entry reversed");
        self.expedite_refund(&written.value);
        Ok(written.map(|order| OrderWithShowtime { order, ..loaded }))
    }
}
