//! Sending a pass to another person, accepting it and taking it back.

use super::access::{PassAccess, refused};
use super::service::PassService;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::parse_email;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::notifications::emails::to_language_code;
use vestibule_engine::{
    AcceptPassTransfer, CancelPassTransfer, LineId, Millis, OrderLines, PassRefusal, ShardCommand, Timestamp,
    TransferPass,
};
use vestibule_web::Language;

/// Within this time, an order can send each of its passes once, and [`SPARE_TRANSFERS`] more.
const RATE_WINDOW: Millis = Millis(60 * 60 * 1_000);
const SPARE_TRANSFERS: usize = 5;

/// Limits the emails that one order can cause. The transfers are counted in the shard, so all gateways agree.
fn check_rate(all: &OrderLines, now: Timestamp) -> Result<(), ServiceError> {
    let oldest_counted = all.transfers.iter().rev().nth(all.lines.len() + SPARE_TRANSFERS - 1);
    match oldest_counted.map(|transfer| transfer.sent_at + RATE_WINDOW).filter(|free_at| *free_at > now) {
        Some(free_at) => Err(ServiceError::TransferRateLimited((free_at - now).0.div_ceil(1_000) as u32)),
        None => Ok(()),
    }
}

impl PassService {
    /// Sends a pass to an email address, which voids its current code.
    pub(crate) async fn transfer_pass(
        &self,
        access: &PassAccess,
        line_id: LineId,
        (email, language): (&str, Language),
        key: &IdempotencyKey,
    ) -> Result<WriteResult<()>, ServiceError> {
        let order = access.order();
        let email = parse_email(email)?;
        self.notifications.require_email_relay(order.group()).await?;
        let all = self.order_lines(order).await?;
        // With a pending transfer the command is a retry or will be refused, so it sends no email.
        if all.lines.iter().any(|line| line.line_id == line_id && line.pending_transfer.is_none()) {
            check_rate(&all, self.ctx.clock.now())?;
        }
        let command =
            TransferPass { order, line_id, from: access.holder(), email, language: to_language_code(language) };
        self.send_as_holder(access, key, ShardCommand::TransferPass(command)).await?.into_write_result(None, |_| Ok(()))
    }

    /// Takes back the holder's latest transfer of a pass, unless it was accepted.
    pub(crate) async fn cancel_pass_transfer(
        &self,
        access: &PassAccess,
        line_id: LineId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<()>, ServiceError> {
        let order = access.order();
        let by = access.holder();
        let latest =
            self.order_lines(order).await?.transfers.into_iter().rfind(|it| it.line_id == line_id && it.from == by);
        let transfer = latest.ok_or_else(|| refused(PassRefusal::NotFound))?.number;
        let command = ShardCommand::CancelPassTransfer(CancelPassTransfer { order, transfer, by });
        self.send_as_holder(access, key, command).await?.into_write_result(None, |_| Ok(()))
    }

    /// Accepts the recipient's transfer.
    pub(crate) async fn accept_pass_transfer(
        &self,
        access: &PassAccess,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<()>, ServiceError> {
        let transfer = access.received().ok_or_else(|| refused(PassRefusal::NotFound))?.number;
        let command = ShardCommand::AcceptPassTransfer(AcceptPassTransfer { order: access.order(), transfer });
        self.send_as_holder(access, key, command).await?.into_write_result(None, |_| Ok(()))
    }
}
