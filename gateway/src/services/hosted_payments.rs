//! Payments on a provider's page: the buyer is sent there, and may come back.

use super::orders::OrderHere;
use super::payments::payment_id;
use super::payment_polling::Aim;
use super::provider_state::Prompt;
use super::poll_schedule;
use super::state::Desk;
use crate::common::error::{Fault, no_such_order, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation::order_number;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_engine::{
    BoughtView, MoneyView, NoteTransaction, OrderId, OrderView, PaymentId, PaymentOutcome, Refusal, Transaction,
    TransactionKind, TransactionState,
};
use vestibule_payments::{Account, Begin, Begun, ProviderError};

/// Where providers send their notices. The name of the account follows.
pub(crate) const NOTICES: &str = "/api/v1/webhooks/payments/";
/// The most characters of a title on a provider's page.
const TITLE_LEN_MAX: usize = 100;

/// How a payment stands for its buyer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Stage {
    /// It can be paid at this address.
    Away(String),
    /// Nothing is to be done but to wait.
    Pending,
    Over(PaymentOutcome),
}

impl Stage {
    pub(crate) fn of(payment: &Transaction) -> Self {
        match payment.state {
            TransactionState::Open if !payment.url.is_empty() => Self::Away(payment.url.clone()),
            TransactionState::Open | TransactionState::Pending => Self::Pending,
            TransactionState::Done => Self::Over(PaymentOutcome::Succeeded),
            TransactionState::Failed | TransactionState::Ended => Self::Over(PaymentOutcome::Failed),
        }
    }
}

/// A payment on a provider's page, and its order.
pub(crate) struct Sent {
    pub(crate) payment: PaymentId,
    pub(crate) stage: Stage,
    pub(crate) here: OrderHere,
}

/// Where a buyer comes back to. Whoever has the address learns how this payment stands, and nothing else.
pub(crate) fn return_path(order: OrderId, payment: PaymentId) -> String {
    format!("/paid/{order}/{payment}")
}

impl Desk {
    /// Opens a payment on the page of the house's provider. Under the same key it tells how that one stands. If another one
    /// can still be paid, that is the answer, so two tabs lead to one payment.
    pub(crate) async fn pay_away(
        self: &Arc<Self>,
        caller: Caller,
        id: OrderId,
        key: &IdempotencyKey,
    ) -> Result<Sent, Fault> {
        let payment = payment_id(id, key.step("away").required()?);
        let BoughtView { order, name, .. } = *self.own_order(caller, id).await?;
        if order.total.amount == 0 {
            let paid = self.pay(caller, id, "", key).await?.value;
            return Ok(Sent { payment: paid.payment, stage: Stage::Over(paid.outcome), here: paid.here });
        }
        let here = self.here(Box::new(order), name).await?;
        let account = self.account_of(here.showtime.info.organisation).ok_or(Fault::NoPaymentProvider)?;
        if !account.provider.abilities().has_page {
            return Err(out_of_bounds(
                "method.token",
                "this payment provider has no page, and needs the token of a card",
            ));
        }

        let mut opened = self.open_payment(&here.order, payment, &account).await;
        if let Err(Fault::Refused { refusal: Refusal::PaymentInProgress { payment: other, .. }, .. }) = opened {
            let (view, _) = self.look_for_buyer(self.money_of(id).await?).await?;
            match view.dealings.get(other).map(Stage::of) {
                Some(stage @ Stage::Away(_)) => return Ok(Sent { payment: other, stage, here }),
                _ => opened = self.open_payment(&here.order, payment, &account).await,
            }
        }
        match opened {
            Ok(Some(open)) if open.is_under_way() && open.reference.is_empty() => {
                let stage = self.send_away(&here, &open).await?;
                return Ok(Sent { payment, stage, here });
            }
            Ok(_) => {}
            // The order has ended since this request was first made.
            Err(fault)
                if !fault.is_accident()
                    && self.money_of(id).await?.dealings.get(payment).is_some_and(|it| it.is_under_way()) => {}
            Err(fault) => return Err(fault),
        }
        let (view, _) = self.look_for_buyer(self.money_of(id).await?).await?;
        let stage = view.dealings.get(payment).map_or(Stage::Over(PaymentOutcome::Failed), Stage::of);
        Ok(Sent { payment, stage, here: OrderHere { order: Box::new(view.order), ..here } })
    }

    /// Begins a payment at its provider, and notes the reference. Only then may the buyer learn the address.
    async fn send_away(&self, here: &OrderHere, open: &Transaction) -> Result<Stage, Fault> {
        let (order, id) = (here.order.order, open.id);
        let account = self.account_named(&open.way).ok_or(Fault::ProviderUnavailable)?;
        let bill = self.on_the_bill(here.showtime.info.event).await?;
        let begin = self.begin_of(&here.order, open, &bill.event.details.title, &account);
        let fault = match self.hear(&account, self.config.provider_patience(), account.provider.begin(&begin)).await {
            Ok(Begun::Away { reference, url }) => {
                let now = self.clock.now();
                let look_at = Some(poll_schedule::payment(&here.order, Some(open), open.begun_at, now));
                let note = NoteTransaction { order, id, reference, url, look_at, ..NoteTransaction::default() };
                let noted = self.note(note).await?;
                // Another request has given it up meanwhile.
                return if noted.reference.is_empty() {
                    Err(Fault::ProviderUnavailable)
                } else {
                    Ok(Stage::of(&noted))
                };
            }
            Err(ProviderError::Refused(_) | ProviderError::BadAmount(_)) => Fault::PaymentRefused,
            Ok(Begun::Over(_)) | Err(_) => Fault::ProviderUnavailable,
        };
        // Whatever the provider has made, nobody has its address. The next try has another key, which no stored error spoils.
        self.give_up_payment(order, id).await?;
        Err(fault)
    }

    fn begin_of(&self, order: &OrderView, open: &Transaction, title: &str, account: &Account) -> Begin {
        let (site, title) = (self.site(), title.chars().take(TITLE_LEN_MAX).collect::<String>());
        Begin {
            order: order.order,
            payment: open.id,
            begun_at: open.begun_at,
            amount: open.amount,
            token: None,
            title: format!("{title} ({})", order_number(order.order)),
            email: order.email.clone(),
            return_url: site.url(&return_path(order.order, open.id)),
            notice_url: site.url(&format!("{NOTICES}{}", account.name)),
        }
    }

    /// Asks about the payment under way, for a buyer who may be faster than its notice. Gives the order as it is then, and
    /// whether the provider has answered.
    pub(super) async fn look_for_buyer(&self, view: MoneyView) -> Result<(MoneyView, bool), Fault> {
        let order = view.order.order;
        let Some((payment, _)) = view.payment else { return Ok((view, true)) };
        if !self.providers.await_turn(order, Prompt::Buyer).await {
            return Ok((view, false));
        }
        match self.poll_payment(&view, payment, Aim::Learn, self.config.provider_patience() / 3).await {
            Err(Fault::ProviderUnavailable) => Ok((view, false)),
            polled => polled.map(drop).and(self.money_of(order).await).map(|view| (view, true)),
        }
    }

    /// How a payment stands, for whoever comes back from its page. A bank's app may open another browser than the buyer's.
    pub(crate) async fn come_back(&self, order: OrderId, payment: PaymentId) -> Result<Stage, Fault> {
        let view = self.money_of(order).await?;
        view.dealings.get(payment).filter(|it| it.kind == TransactionKind::Payment).ok_or_else(no_such_order)?;
        let (view, has_answered) = self.look_for_buyer(view).await?;
        Ok(match view.dealings.get(payment).map(Stage::of).ok_or_else(no_such_order)? {
            Stage::Away(_) if !has_answered => Stage::Pending,
            stage => stage,
        })
    }
}
