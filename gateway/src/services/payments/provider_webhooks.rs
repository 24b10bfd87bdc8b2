//! Incoming webhooks from payment providers. They are untrusted and only trigger a status query, so forged, stale or
//! duplicate webhooks are harmless.

use super::payment_polling::PollAction;
use super::provider_state::PollTrigger;
use super::service::PaymentService;
use crate::common::error::ServiceError;
use futures::stream::{self, StreamExt};
use vestibule_engine::{GroupId, OrderId, PaymentId, TransactionKind, TransactionState};
use vestibule_payments::{Account, WebhookEvent};

/// How many groups are queried concurrently.
const CONCURRENCY: usize = 8;

impl PaymentService {
    /// Handles a webhook for the named payment account. The provider retries after a transient error.
    pub(crate) async fn handle_provider_webhook(
        &self,
        name: &str,
        headers: &[(&str, &str)],
        body: &[u8],
    ) -> Result<(), ServiceError> {
        let account = self.payment_account_by_name(name).ok_or(ServiceError::NoSuchAccount)?;
        let event = account.provider.notice(headers, body, self.ctx.clock.now());
        self.ctx.metrics.record_provider_webhook(name, event.is_ok());
        match event.map_err(ServiceError::InvalidWebhook)? {
            Some(event) => self.poll_after_webhook(&account, event).await,
            None => Ok(()),
        }
    }

    pub(super) async fn poll_after_webhook(&self, account: &Account, event: WebhookEvent) -> Result<(), ServiceError> {
        let WebhookEvent { reference, of_returns } = event;
        // The account may also receive payments unrelated to Vestibule.
        let Some((order, id)) = self.find_transaction_by_reference(&reference).await? else { return Ok(()) };
        if !self.providers.await_poll_slot(order, PollTrigger::Webhook { payment: id, of_returns }).await {
            return Ok(());
        }
        let (view, timeout) = (self.get_order_transactions(order).await?, self.ctx.config.provider_timeout());
        let payment = view.dealings.get(id).filter(|it| it.kind == TransactionKind::Payment && it.way == account.name);
        match payment.map(|payment| payment.state) {
            Some(TransactionState::Done) if of_returns => {
                self.poll_refunds_and_disputes(&view, (account, id), timeout).await
            }
            Some(TransactionState::Done) | None => Ok(()),
            Some(_) => self.poll_payment(&view, id, PollAction::Check, timeout).await.map(drop),
        }
    }

    /// Searches all groups for a provider reference. A group's error is returned only if no other group has a match.
    async fn find_transaction_by_reference(
        &self,
        reference: &str,
    ) -> Result<Option<(OrderId, PaymentId)>, ServiceError> {
        let groups = stream::iter(1..=self.ctx.cache.group_count().await?);
        let answers = groups.map(|group| self.ctx.cluster.referenced(GroupId(group), vec![reference.to_owned()]));
        let (mut answers, mut nothing) = (answers.buffer_unordered(CONCURRENCY), Ok(None));
        while let Some(answer) = answers.next().await {
            match answer.map(|found| found.into_iter().flatten().next()) {
                Ok(Some(found)) => return Ok(Some(found)),
                Ok(None) => {}
                Err(error) => nothing = Err(error.into()),
            }
        }
        nothing
    }
}
