//! Asks a provider how a payment stands, and records what it says. Buyers who come back, notices and the reconciler all end
//! here, so their order and number do not matter.

use super::orders::OrderHere;
use super::provider_state::Prompt;
use super::providers::payment_of;
use super::state::Desk;
use crate::common::config::PROVIDER_CALL_MAX;
use crate::common::error::Fault;
use crate::common::metrics::Reconciled;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::CallError;
use vestibule_engine::{
    Dealings, Millis, MoneyView, NoteTransaction, OrderState, OrderView, PaymentId, PaymentOutcome, Refusal, RequestId,
    TransactionState,
};
use vestibule_payments::{Cancel, ProviderError, Status};

/// If the provider does not know a charge this long after it began, it counts as never made: the request that wanted to
/// make it is over.
const UNHEARD_AFTER: Duration = Duration::from_secs(60);
/// A payment that is found this late may have been disputed or refunded already. Notices of that had nothing to refer to.
const FOUND_LATE_AFTER: Millis = Millis(10 * 60 * 1_000);
/// If the provider does not answer for this long about a charge of an order that has ended, it is given up.
const SILENCE_MAX: Duration = Duration::from_secs(24 * 60 * 60);

/// What a look at a payment is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Aim {
    /// To learn how it stands.
    Learn,
    /// To end it, if it can still be paid.
    End,
}

impl Desk {
    /// Asks the provider about a payment, and records the answer. Returns how the payment ended; `None` while that is open.
    pub(super) async fn poll_payment(
        &self,
        view: &MoneyView,
        id: PaymentId,
        aim: Aim,
        patience: Duration,
    ) -> Result<Option<Reconciled>, Fault> {
        let (order, known, payment) = (view.order.order, view.dealings.get(id), payment_of(view, id));
        let account = self.account_for(self.house_of(view).await?, known);
        let has_page = !payment.reference.is_empty();
        let ends = aim == Aim::End && has_page && known.is_some_and(|it| it.state == TransactionState::Open);
        let status = match &account {
            Some(account) => {
                let asked = Box::pin(async {
                    if ends && account.provider.cancel(&payment).await? == Cancel::Canceled {
                        return Ok(Status::Expired);
                    }
                    account.provider.status(&payment).await
                });
                self.hear(account, patience, asked).await
            }
            None => Err(ProviderError::NoAnswer("this gateway does not have its account".to_owned())),
        };

        let note = NoteTransaction { order, id, reference: payment.reference.clone(), ..NoteTransaction::default() };
        let record = async |outcome, amount| {
            self.record_payment(order, id, (outcome, amount), RequestId(self.ids.draw())).await?;
            Ok::<_, Fault>(Some(Reconciled::of_charge(outcome)))
        };
        let state = match status {
            Ok(Status::Paid { amount, charge }) => {
                // First, because nobody asks again once the payment is recorded.
                if known.is_some() && charge != payment.charge {
                    self.note(NoteTransaction { charge, ..note }).await?;
                }
                let recorded = record(PaymentOutcome::Succeeded, amount).await?;
                let is_late = has_page && known.is_some_and(|it| self.clock.now() >= it.begun_at + FOUND_LATE_AFTER);
                if let Some(account) = account.filter(|_| is_late)
                    && let Ok(view) = self.money_of(order).await
                {
                    // If this fails, the next notice about the payment finds the same.
                    let _ = self.poll_returns(&view, (&account, id), patience).await;
                }
                return Ok(recorded);
            }
            Ok(Status::Failed) => return record(PaymentOutcome::Failed, payment.amount).await,
            Ok(Status::Expired) => TransactionState::Ended,
            Ok(Status::Open) => TransactionState::Open,
            Ok(Status::Pending) => TransactionState::Pending,
            Ok(Status::Unknown) | Err(_) if has_page => return Err(Fault::ProviderUnavailable),
            unanswered => {
                let begun_at = view.payment.map_or(self.clock.now(), |(_, begun_at)| begun_at);
                let age = Duration::from_millis((self.clock.now() - begun_at).0);
                let is_over = match unanswered {
                    // Nobody is sent to a page before its reference is noted, so only the request has to be over.
                    Ok(_) if account.is_some_and(|it| !it.provider.abilities().takes_tokens) => {
                        age >= self.config.provider_patience()
                    }
                    Ok(_) => age >= UNHEARD_AFTER,
                    Err(_) => view.order.state != OrderState::PendingPayment && age >= SILENCE_MAX,
                };
                if is_over {
                    self.give_up_payment(order, id).await?;
                }
                return Ok(is_over.then_some(Reconciled::GivenUp));
            }
        };
        if known.is_some_and(|it| it.is_under_way() && it.state != state) {
            // A bank may answer at any moment, so the first look comes soon.
            let look_at = (state == TransactionState::Pending).then(|| self.clock.now());
            self.note(NoteTransaction { state: Some(state), look_at, ..note }).await?;
        }
        Ok((state == TransactionState::Ended).then_some(Reconciled::GivenUp))
    }

    /// If a command was refused for another payment, tries to end that. Returns whether it is over.
    pub(super) async fn makes_way(&self, order: &OrderView, fault: &Fault) -> Result<bool, Fault> {
        let &Fault::Refused { refusal: Refusal::PaymentInProgress { payment, begun_at }, .. } = fault else {
            return Ok(false);
        };
        let view = match self.money_of(order.order).await {
            Err(Fault::Cluster(CallError::Upgrading)) => {
                let (order, dealings) = (order.clone(), Dealings::default());
                MoneyView { order, dealings, payment: Some((payment, begun_at)), refund: None }
            }
            view => view?,
        };
        let Some((payment, _)) = view.payment else { return Ok(true) };
        let has_page = view.dealings.get(payment).is_some_and(|it| !it.reference.is_empty());
        if has_page && !self.providers.await_turn(order.order, Prompt::Buyer).await {
            return Ok(false);
        }
        match self.poll_payment(&view, payment, Aim::End, self.config.provider_patience() / 2).await {
            Err(Fault::ProviderUnavailable) => Ok(false),
            polled => Ok(polled?.is_some()),
        }
    }

    /// Ends the payment of an order that was cancelled, if its buyer is at a provider's page.
    pub(super) fn end_payment_soon(self: &Arc<Self>, here: &OrderHere) {
        if !self.abilities_of(here.showtime.info.organisation).has_page {
            return;
        }
        let (desk, order) = (Arc::clone(self), here.order.order);
        self.follow_up(async move {
            if let Ok(view @ MoneyView { payment: Some((payment, _)), .. }) = desk.money_of(order).await {
                // If this fails, the reconciler ends it.
                let _ = desk.poll_payment(&view, payment, Aim::End, PROVIDER_CALL_MAX).await;
            }
        });
    }
}
