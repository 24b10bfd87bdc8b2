//! Incoming webhooks from payment providers. They are untrusted and only trigger a status query, so forged, stale or
//! duplicate webhooks are harmless.
//!
//! A webhook usually names its order, in its body or its URL. Otherwise this gateway may remember the reference. Only if
//! both fail are all groups searched, as for a dispute at Stripe after a restart.

use super::card_payments::payment_id;
use super::payment_polling::PollAction;
use super::provider_state::PollTrigger;
use super::providers::find_payment;
use super::service::PaymentService;
use super::unmatched_payments::UnmatchedPayments;
use crate::common::error::ServiceError;
use futures::stream::{self, StreamExt};
use vestibule_engine::{GetReferenced, GroupId, InGroup, OrderId, TransactionState};
use vestibule_payments::{Account, ReturnState, WebhookDetails, WebhookEvent};

/// How many groups are queried concurrently.
const CONCURRENCY: usize = 8;

impl PaymentService {
    /// Handles a webhook for the named payment account. The provider retries after a transient error.
    pub(crate) async fn handle_provider_webhook(
        &self,
        name: &str,
        order_in_url: Option<OrderId>,
        headers: &[(&str, &str)],
        body: &[u8],
    ) -> Result<(), ServiceError> {
        let account = self.providers.accounts.read().named(name).cloned().ok_or(ServiceError::NoSuchAccount)?;
        let event = account.provider.notice(headers, body, self.ctx.clock.now());
        self.ctx.metrics.record_provider_webhook(name, event.is_ok());
        match event.map_err(ServiceError::InvalidWebhook)? {
            Some(event) => {
                let mut details = account.provider.webhook_details(body);
                details.order = details.order.or(order_in_url);
                Box::pin(self.poll_after_webhook(&account, event, details)).await
            }
            None => Ok(()),
        }
    }

    pub(super) async fn poll_after_webhook(
        &self,
        account: &Account,
        event: WebhookEvent,
        details: WebhookDetails,
    ) -> Result<(), ServiceError> {
        let WebhookEvent { reference, of_returns } = event;
        let WebhookDetails { order, refund, .. } = details;
        let order = match self.providers.order_of_reference(&reference).or(order) {
            Some(order) => Some(order),
            None => self.find_order_by_reference(&reference).await?,
        };
        let unknown = || Box::pin(UnmatchedPayments(self).check_webhook(account, &reference));
        let Some(order) = order else { return unknown().await };
        let hash = payment_id(order, &format!("{} {reference}", account.name));
        let trigger = PollTrigger::Webhook { reference: hash, of_returns, refund };
        if !self.providers.await_poll_slot(order, trigger).await {
            return Ok(());
        }
        let (view, timeout) = match self.get_order_transactions(order).await {
            Err(error) if !error.is_server_error() => return unknown().await,
            view => (view?, self.ctx.config.provider_timeout()),
        };
        let Some(payment) = find_payment(&view, account, &reference) else { return unknown().await };
        if payment.state != TransactionState::Done {
            return self.poll_payment(&view, payment.id, PollAction::Check, timeout).await.map(drop);
        }
        let is_recorded = refund.is_some_and(|(refund, state)| {
            let wanted = match state {
                ReturnState::Pending => TransactionState::Pending,
                ReturnState::Done => TransactionState::Done,
                ReturnState::Failed => TransactionState::Failed,
            };
            view.payment_history.get(refund).is_some_and(|it| it.state == wanted)
        });
        if !of_returns || is_recorded {
            return Ok(());
        }
        // Sharing the reconciler's turns slows a mass refund to the rate at which its webhooks can be handled.
        let limits = self.providers.limits(&account.name);
        let turn = tokio::time::timeout(timeout / 2, limits.acquire(true)).await;
        let _permit = turn.map_err(|_| ServiceError::ProviderUnavailable)?;
        self.poll_refunds_and_disputes(&view, (account, payment.id), timeout / 2).await.map(drop)
    }

    /// Searches all groups for a provider reference. A group's error is returned only if no other group has a match.
    async fn find_order_by_reference(&self, reference: &str) -> Result<Option<OrderId>, ServiceError> {
        let groups = stream::iter(1..=self.ctx.cache.group_count().await?);
        let answers = groups
            .map(|group| self.ctx.cluster.read(InGroup(GroupId(group), GetReferenced(vec![reference.to_owned()]))));
        let mut answers = answers.buffer_unordered(CONCURRENCY);
        let mut nothing = Ok(None);
        while let Some(answer) = answers.next().await {
            match answer.map(|found| found.into_iter().flatten().next()) {
                Ok(Some((order, _))) => return Ok(Some(order)),
                Ok(None) => {}
                Err(error) => nothing = Err(error.into()),
            }
        }
        nothing
    }
}
