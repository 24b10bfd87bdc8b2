//! Fallbacks for a cluster that has not been upgraded yet.

use crate::common::error::ServiceError;
use crate::services::context::Context;
use crate::services::context::write_result::IntoWriteResult;
use vestibule_cluster::CallError;
use vestibule_engine::{BeginPayment, OrderView, PaymentId, RequestId, ShardCommand};

/// Blocks concurrent payments on a cluster that does not know `OpenPayment`.
pub(super) async fn begin_payment_without_transaction(
    ctx: &Context,
    order: &OrderView,
    payment: PaymentId,
) -> Result<(), ServiceError> {
    let command = ShardCommand::BeginPayment(BeginPayment { order: order.order, user: order.user, payment });
    let request = RequestId(ctx.ids.draw());
    match ctx.cluster.shard(order.order.group(), request, command).await {
        // An even older cluster cannot prevent concurrent payments. Accept the payment anyway.
        Err(CallError::Upgrading) => Ok(()),
        applied => applied?.into_write_result(None, |_| Ok(())).map(drop),
    }
}
