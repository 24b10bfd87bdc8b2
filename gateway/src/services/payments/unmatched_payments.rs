//! Payments that a provider took although no order has a record of them, because a restore has lost it.

use super::card_payments::payment_id;
use super::payment_polling::PollAction;
use super::providers::find_payment;
use super::service::PaymentService;
use crate::common::error::ServiceError;
use std::time::Duration;
use vestibule_cluster::CallError;
use vestibule_engine::{
    GetUnmatchedPayments, MoneyView, NoteTransaction, OrderId, OrderState, OrganisationId, Outcome, Refusal, RequestId,
    StaffCommand, UnmatchedPayment,
};
use vestibule_payments::{Account, Payment, TakenPayment};

/// How many unmatched payments the directory lists. A full list may lack some.
const LISTED_MAX: usize = 200;

pub(super) struct UnmatchedPayments<'a>(pub(super) &'a PaymentService);

/// The result of recording an unmatched payment.
pub(super) struct Recorded {
    /// The organisation whose finance page shows it.
    pub(super) seller: Option<OrganisationId>,
    pub(super) is_resolved: bool,
}

impl UnmatchedPayments<'_> {
    /// Handles a webhook about a payment that was not found. Unless the cluster was restored, the payment belongs to
    /// another system that uses the same account.
    pub(super) async fn check_webhook(self, account: &Account, reference: &str) -> Result<(), ServiceError> {
        let payments = self.0;
        if payments.restore.cached().await?.is_none() {
            return Ok(());
        }
        if !payments.providers.limits(&account.name).await_lookup_slot().await {
            return Err(ServiceError::ProviderUnavailable);
        }
        let timeout = payments.ctx.config.provider_timeout() / 2;
        let call = account.provider.find_taken(reference);
        let found = payments.await_provider(account, timeout, call).await;
        let Some(taken) = found.map_err(|_| ServiceError::ProviderUnavailable)? else { return Ok(()) };
        // Only the provider's answer is trusted to name the order.
        let view = self.find_order(taken.order).await?;
        if let Some(view) = &view
            && (find_payment(view, account, &taken.reference).is_some()
                || self.pay_waiting_order(account, &taken, view, timeout).await?)
        {
            return Ok(());
        }
        self.record(account, &taken, view.as_ref()).await.map(drop)
    }

    /// Adds the payment to the order that it names, if that still holds its seats and waits for exactly this amount.
    /// A payment that was partly returned, or that the seller has been asked to refund, is left alone.
    /// Returns whether the order has the payment now.
    pub(super) async fn pay_waiting_order(
        &self,
        account: &Account,
        taken: &TakenPayment,
        view: &MoneyView,
        timeout: Duration,
    ) -> Result<bool, ServiceError> {
        let payments = self.0;
        let order = &view.order;
        if order.state != OrderState::PendingPayment || order.total != taken.amount {
            return Ok(false);
        }
        // The owner of an account can write any metadata, and must not pay another organisation's order with it.
        let seller = payments.ctx.order_organisation(view).await?;
        if payments.payment_account_name(seller).as_ref() != Some(&account.name) {
            return Ok(false);
        }
        let id = payment_id(order.order, &format!("restored {}", taken.reference));
        let listed = payments.ctx.cluster.read(GetUnmatchedPayments(seller)).await?;
        if listed.len() >= LISTED_MAX || listed.iter().any(|it| it.reference == taken.reference) {
            return Ok(false);
        }
        let TakenPayment { reference, charge, amount, .. } = taken.clone();
        let payment = Payment { order: order.order, id, amount, reference, charge };
        let returns = payments.await_provider(account, timeout, account.provider.returns(&payment)).await;
        if !returns.map_err(|_| ServiceError::ProviderUnavailable)?.is_empty() {
            return Ok(false);
        }

        match payments.open_payment(order, id, account).await {
            Ok(_) => {}
            // The order has ended meanwhile, or its buyer has begun to pay again.
            Err(ServiceError::Refused { .. }) => return Ok(false),
            Err(error) => return Err(error),
        }
        let reference = payment.reference;
        payments
            .update_transaction(NoteTransaction { order: order.order, id, reference, ..NoteTransaction::default() })
            .await?;
        let view = payments.get_order_transactions(order.order).await?;
        Box::pin(payments.poll_payment(&view, id, PollAction::Check, timeout)).await?;
        Ok(true)
    }

    pub(super) async fn find_order(&self, id: OrderId) -> Result<Option<MoneyView>, ServiceError> {
        match self.0.get_order_transactions(id).await {
            Err(error) if error.is_not_found() => Ok(None),
            view => view.map(Some),
        }
    }

    /// Logs a payment and stores it for its seller. `order` is the order that it names, if that exists.
    pub(super) async fn record(
        &self,
        account: &Account,
        taken: &TakenPayment,
        order: Option<&MoneyView>,
    ) -> Result<Recorded, ServiceError> {
        let ctx = &self.0.ctx;
        let named = match (taken.organisation, order) {
            (None, Some(view)) => Some(ctx.order_organisation(view).await?),
            (named, _) => named,
        };
        // The owner of an account can write any metadata, and must not reach another organisation's page with it.
        let seller = named.filter(|&seller| self.0.payment_account_name(seller).as_ref() == Some(&account.name));
        let mut recorded = Recorded { seller: None, is_resolved: false };
        let mut is_new = true;
        if let Some(organisation) = seller {
            let TakenPayment { reference, order, amount, begun_at, .. } = taken.clone();
            let payment = UnmatchedPayment { account: account.name.clone(), reference, order, amount, begun_at };
            let command = StaffCommand::RecordUnmatchedPayment(organisation, payment);
            match ctx.cluster.staff(RequestId(ctx.ids.draw()), command).await {
                Ok(Outcome::Stored { version }) => {
                    is_new = version == UnmatchedPayment::NEW;
                    recorded = Recorded { seller, is_resolved: version == UnmatchedPayment::RESOLVED };
                }
                Ok(other) => return Err(crate::common::error::unexpected(&other)),
                // The organisation was created after the backup.
                Err(CallError::Refused { refusal: Refusal::NoSuchOrganisation, .. }) => {}
                Err(error) => return Err(error.into()),
            }
        }
        if is_new {
            ctx.metrics.record_unmatched_payment(&account.name);
            let account = &account.name;
            let reference = &taken.reference;
            let order = taken.order;
            let amount = format!("{} {}", vestibule_payments::decimal(taken.amount), taken.amount.currency);
            tracing::warn!(
                event = "payment_unmatched",
                account,
                reference,
                %order,
                amount,
                "unmatched payment: no order has a record of it"
            );
        }
        Ok(recorded)
    }
}
