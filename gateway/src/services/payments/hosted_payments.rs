//! Hosted payment pages: the buyer is redirected to the provider and may or may not return.

use super::card_payments::payment_id;
use super::payment_polling::PollAction;
use super::poll_schedule;
use super::provider_state::PollTrigger;
use super::service::PaymentService;
use crate::common::error::{ServiceError, no_such_order, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::order_number;
use crate::services::context::Context;
use crate::services::context::orders::OrderWithShowtime;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_engine::{
    BoughtView, MoneyView, NoteTransaction, OrderId, OrderView, PaymentId, PaymentOutcome, Refusal, Transaction,
    TransactionKind, TransactionState,
};
use vestibule_payments::{Account, BeginOutcome, BeginRequest, ProviderError};

/// The path prefix for provider webhooks, followed by the payment account's name.
pub(crate) const PROVIDER_WEBHOOK_PATH: &str = "/api/v1/webhooks/payments/";
/// The maximum length of the title on a hosted page, in characters.
const TITLE_LEN_MAX: usize = 100;

/// A payment's status from the buyer's point of view.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum PaymentStage {
    /// The buyer can pay at this URL.
    Redirect(String),
    /// The payment is processing and needs no action from the buyer.
    Pending,
    Finished(PaymentOutcome),
}

impl PaymentStage {
    pub(crate) fn of(payment: &Transaction) -> Self {
        match payment.state {
            TransactionState::Open if !payment.url.is_empty() => Self::Redirect(payment.url.clone()),
            TransactionState::Open | TransactionState::Pending => Self::Pending,
            TransactionState::Done => Self::Finished(PaymentOutcome::Succeeded),
            TransactionState::Failed | TransactionState::Ended => Self::Finished(PaymentOutcome::Failed),
        }
    }
}

/// A payment on a provider's page, and its order.
pub(crate) struct HostedPayment {
    pub(crate) payment: PaymentId,
    pub(crate) stage: PaymentStage,
    pub(crate) loaded: OrderWithShowtime,
}

/// The path that the provider redirects the buyer back to. It reveals only this payment's status.
pub(crate) fn return_path(order: OrderId, payment: PaymentId) -> String {
    format!("/paid/{order}/{payment}")
}

fn hosted_page_request(
    ctx: &Context,
    order: &OrderView,
    open: &Transaction,
    title: &str,
    account: &Account,
) -> BeginRequest {
    let site = ctx.site();
    let title = title.chars().take(TITLE_LEN_MAX).collect::<String>();
    BeginRequest {
        order: order.order,
        payment: open.id,
        begun_at: open.begun_at,
        amount: open.amount,
        token: None,
        title: format!("{title} ({})", order_number(order.order)),
        email: order.email.clone(),
        return_url: site.url(&return_path(order.order, open.id)),
        notice_url: site.url(&format!("{PROVIDER_WEBHOOK_PATH}{}?order={}", account.name, order.order)),
    }
}

impl PaymentService {
    /// Starts a payment on the provider's hosted page. A retry with the same idempotency key returns its current
    /// status. If another payment is still payable, that one is returned instead, so two tabs share one payment.
    pub(crate) async fn start_hosted_payment(
        self: &Arc<Self>,
        caller: Caller,
        id: OrderId,
        key: &IdempotencyKey,
    ) -> Result<HostedPayment, ServiceError> {
        let payment = payment_id(id, key.step("away").required()?);
        let BoughtView { order, name, .. } = *self.ctx.get_own_order(caller, id).await?;
        if order.total.amount == 0 {
            let paid = self.pay_by_card(caller, id, "", key).await?.value;
            return Ok(HostedPayment {
                payment: paid.payment,
                stage: PaymentStage::Finished(paid.outcome),
                loaded: paid.order_with_showtime,
            });
        }
        let loaded = self.ctx.with_showtime(Box::new(order), name).await?;
        let account = self.payment_account(loaded.showtime.info.organisation).ok_or(ServiceError::NoPaymentProvider)?;
        if !account.provider.abilities().has_page {
            return Err(out_of_bounds(
                "method.token",
                "a card token is required because this payment provider has no hosted page",
            ));
        }

        let mut opened = self.open_payment(&loaded.order, payment, &account).await;
        if let Err(ServiceError::Refused { refusal: Refusal::PaymentInProgress { payment: other, .. }, .. }) = opened {
            let (view, _) = self.poll_payment_for_buyer(self.get_order_transactions(id).await?).await?;
            match view.payment_history.get(other).map(PaymentStage::of) {
                Some(stage @ PaymentStage::Redirect(_)) => return Ok(HostedPayment { payment: other, stage, loaded }),
                _ => opened = self.open_payment(&loaded.order, payment, &account).await,
            }
        }
        match opened {
            Ok(Some(open)) if open.is_under_way() && open.reference.is_empty() => {
                let stage = self.create_hosted_page(&loaded, &open).await?;
                return Ok(HostedPayment { payment, stage, loaded });
            }
            Ok(_) => {}
            // The order has ended since this request was first made, and its payment may have too.
            Err(error)
                if !error.is_server_error()
                    && self
                        .get_order_transactions(id)
                        .await?
                        .payment_history
                        .get(payment)
                        .is_some_and(|it| it.state != TransactionState::Ended || !it.reference.is_empty()) => {}
            Err(error) => return Err(error),
        }
        let (view, _) = self.poll_payment_for_buyer(self.get_order_transactions(id).await?).await?;
        let stage =
            view.payment_history.get(payment).map_or(PaymentStage::Finished(PaymentOutcome::Failed), PaymentStage::of);
        Ok(HostedPayment { payment, stage, loaded: OrderWithShowtime { order: Box::new(view.order), ..loaded } })
    }

    /// Creates the payment at the provider and stores its reference. The buyer must not get the URL before the
    /// reference is stored.
    async fn create_hosted_page(
        &self,
        loaded: &OrderWithShowtime,
        open: &Transaction,
    ) -> Result<PaymentStage, ServiceError> {
        let order = loaded.order.order;
        let id = open.id;
        let account = self.payment_account_by_name(&open.payment_method).ok_or(ServiceError::ProviderUnavailable)?;
        let cached_event = self.ctx.cached_event(loaded.showtime.info.event).await?;
        let begin = hosted_page_request(&self.ctx, &loaded.order, open, &cached_event.event.details.title, &account);
        let seller = loaded.showtime.info.organisation;
        let error = match self
            .await_provider(&account, self.ctx.config.provider_timeout(), account.provider.begin_for(seller, &begin))
            .await
        {
            Ok(BeginOutcome::Away { reference, url }) => {
                self.providers.remember_references(order, [&reference]);
                let now = self.ctx.clock.now();
                let poll_at = Some(poll_schedule::next_payment_poll(&loaded.order, Some(open), open.begun_at, now));
                let note = NoteTransaction { order, id, reference, url, poll_at, ..NoteTransaction::default() };
                let noted = self.update_transaction(note).await?;
                // A concurrent request has abandoned the payment.
                return if noted.reference.is_empty() {
                    Err(ServiceError::ProviderUnavailable)
                } else {
                    Ok(PaymentStage::of(&noted))
                };
            }
            Err(ProviderError::Refused(_) | ProviderError::BadAmount(_)) => ServiceError::PaymentRefused,
            Ok(BeginOutcome::Over(_)) | Err(_) => ServiceError::ProviderUnavailable,
        };
        // Abandoning is safe because no buyer has the payment's URL. The next attempt uses a new idempotency key, so
        // the provider does not replay the error.
        self.give_up_payment(order, id).await?;
        Err(error)
    }

    /// Polls the payment in progress, since the buyer may return before the webhook arrives. Returns the updated order
    /// and whether the provider responded.
    pub(in crate::services) async fn poll_payment_for_buyer(
        &self,
        view: MoneyView,
    ) -> Result<(MoneyView, bool), ServiceError> {
        let order = view.order.order;
        let Some((payment, _)) = view.payment else { return Ok((view, true)) };
        if !self.providers.await_poll_slot(order, PollTrigger::Buyer).await {
            return Ok((view, false));
        }
        match self.poll_payment(&view, payment, PollAction::Check, self.ctx.config.provider_timeout() / 3).await {
            Err(ServiceError::ProviderUnavailable) => Ok((view, false)),
            polled => polled.map(drop).and(self.get_order_transactions(order).await).map(|view| (view, true)),
        }
    }

    /// Returns a payment's status after the redirect back from the provider. Needs no session, because a banking app
    /// may open a different browser.
    pub(crate) async fn handle_payment_return(
        &self,
        order: OrderId,
        payment: PaymentId,
    ) -> Result<PaymentStage, ServiceError> {
        let view = self.get_order_transactions(order).await?;
        view.payment_history.get(payment).filter(|it| it.kind == TransactionKind::Payment).ok_or_else(no_such_order)?;
        let (view, has_answered) = self.poll_payment_for_buyer(view).await?;
        Ok(match view.payment_history.get(payment).map(PaymentStage::of).ok_or_else(no_such_order)? {
            PaymentStage::Redirect(_) if !has_answered => PaymentStage::Pending,
            stage => stage,
        })
    }
}
