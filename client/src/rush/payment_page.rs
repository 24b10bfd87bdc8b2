//! A simulated buyer who pays on the provider's page.
//!
//! ```text
//!   open ──▶ page ──▶ return, and poll until the payment finishes
//!     │        └────▶ never return
//!     └──▶ walk away
//! ```
//!
//! The redirect URL is never fetched. The gateway's sandbox endpoint simulates the page.

use super::buyer::{Buyer, Stop};
use super::record::{HoldEnd, PaymentVisit, Vanished};
use super::redirect::{Departure, RedirectBehaviour};
use super::report::{Outcome, Step};
use super::script::Ending;
use crate::bodies::money::{PaymentResult, SandboxInput};
use crate::bodies::orders::{OrderBody, PaymentInput, PaymentMethod};
use crate::client::Connector;
use crate::{Error, IdempotencyKey, OrderState, PaymentStatus, Time, endpoints, sandbox_reference};
use std::collections::BTreeSet;
use std::time::Duration;

/// The maximum number of attempts to start a payment.
const OPEN_ATTEMPTS_MAX: u32 = 3;
/// The polling interval while a payment is pending at the bank.
const PENDING_PAUSE: Duration = Duration::from_secs(3);

/// A payment that is waiting for the buyer's action on the provider's page.
struct OpenPayment {
    key: IdempotencyKey,
    reference: String,
    pay_by: Time,
}

/// The redirect payment flow of one order.
struct RedirectFlow<'a, C> {
    buyer: &'a Buyer<'a, C>,
    order: &'a OrderBody,
    behaviour: RedirectBehaviour,
    /// The index of the order's hold in the record. `visit` is the index of its payment page visit.
    hold: usize,
    visit: usize,
}

/// Runs the buyer's script on the payment page. The `settling` module records the purchases later.
pub(super) async fn visit<C: Connector>(
    buyer: &mut Buyer<'_, C>,
    order: &OrderBody,
    behaviour: RedirectBehaviour,
    hold: usize,
) -> Result<Outcome, Stop> {
    let visit = {
        let mut record = buyer.rush.record();
        record.visits.push(PaymentVisit {
            buyer: buyer.number,
            order: order.order_id.clone(),
            access: buyer.access.clone(),
            total: order.total.clone(),
            hold,
            behaviour,
            declined: false,
            departure: None,
            paid: BTreeSet::new(),
            saw_completed: false,
            fetched: None,
        });
        record.visits.len() - 1
    };
    let ending = buyer.script.ending;
    let flow = RedirectFlow { buyer, order, behaviour, hold, visit };
    if ending == Ending::Pay {
        return flow.pay(Outcome::Bought).await;
    }
    flow.pay_with_declined_card().await?;
    if ending == Ending::DeclinedThenPay {
        return flow.pay(Outcome::BoughtAfterDecline).await;
    }
    buyer.cancel(order, hold).await
}

impl<C: Connector> RedirectFlow<'_, C> {
    async fn pay_with_declined_card(&self) -> Result<(), Stop> {
        let page = self.start_payment().await?;
        self.submit_action(&page, "decline").await?;
        self.update_visit(|visit| visit.declined = true);
        match self.poll_outcome(&page).await? {
            (PaymentStatus::Failed, _) => Ok(()),
            (status, _) => Err(self.buyer.unexpected_status("a declined card", status)),
        }
    }

    async fn pay(&self, bought: Outcome) -> Result<Outcome, Stop> {
        let page = self.start_payment().await?;
        if self.behaviour.departure == Some(Departure::BeforePaying) {
            self.update_visit(|visit| visit.departure = Some(Departure::BeforePaying));
            self.abandon_order(&page);
            return Ok(Outcome::Vanished);
        }
        let second = if self.behaviour.has_two_tabs { Some(self.start_payment().await?) } else { None };
        let action = if self.behaviour.pays_later { "later" } else { "pay" };
        let mut has_paid = false;
        for tab in second.iter().chain([&page]) {
            has_paid |= self.submit_action(tab, action).await?;
        }
        // The payment page expires shortly before the order's deadline.
        if !has_paid {
            self.abandon_order(&page);
            return Ok(Outcome::HoldRanOut);
        }
        if self.behaviour.departure == Some(Departure::AfterPaying) {
            self.update_visit(|visit| visit.departure = Some(Departure::AfterPaying));
            return Ok(bought);
        }
        match self.poll_outcome(&page).await? {
            (PaymentStatus::Succeeded, OrderState::Completed) => {
                self.update_visit(|visit| visit.saw_completed = true);
                Ok(bought)
            }
            (PaymentStatus::Succeeded, _) => Ok(Outcome::HoldRanOut),
            (status, _) => Err(self.buyer.unexpected_status("a good card", status)),
        }
    }

    /// Starts a payment. If the gateway aborts it immediately, retries with a new idempotency key.
    async fn start_payment(&self) -> Result<OpenPayment, Stop> {
        for _ in 0..OPEN_ATTEMPTS_MAX {
            let key = self.buyer.client.new_key();
            let open = match self.request_payment(&key).await {
                Ok(PaymentResult::UnderWay(open)) => open,
                Ok(PaymentResult::Paid(over)) if over.status == PaymentStatus::Failed => continue,
                Ok(PaymentResult::Paid(_)) => return Err(open_failed("the order needs no payment")),
                Err(error) if error.code() == Some("wrong_order_state") => {
                    self.buyer.end_hold(self.hold, HoldEnd::Expired);
                    return Err(Outcome::HoldRanOut.into());
                }
                Err(error) => return self.failed("open the page", error),
            };
            let reference = sandbox_reference(&open).ok_or_else(|| open_failed("the provider is not the sandbox"))?;
            return Ok(OpenPayment { key, reference: reference.to_owned(), pay_by: open.order.pay_by });
        }
        Err(open_failed("every payment attempt failed before the redirect"))
    }

    /// Acts on the sandbox page. Returns whether the charge succeeded or is pending.
    async fn submit_action(&self, page: &OpenPayment, action: &str) -> Result<bool, Stop> {
        let Buyer { rush, client, .. } = self.buyer;
        let notices = Some(self.behaviour.webhooks.as_str().to_owned());
        let input = SandboxInput { action: action.to_owned(), notices, ..Default::default() };
        let submit = || client.call(&endpoints::PLAY_SANDBOX, &page.reference).json(&input);
        let (response, ..) = rush.step_with_retry(Step::Pay, submit).await;
        let status = response.or_else(|error| self.failed("submit the payment page", error))?.status;
        let is_paid = matches!(status.as_str(), "paid" | "pending");
        self.update_visit(|visit| visit.paid.extend(is_paid.then(|| page.reference.clone())));
        Ok(is_paid)
    }

    /// Polls until the payment finishes. Returns its status and the order's state.
    async fn poll_outcome(&self, page: &OpenPayment) -> Result<(PaymentStatus, OrderState), Stop> {
        loop {
            match self.request_payment(&page.key).await.or_else(|error| self.failed("poll the payment", error))? {
                PaymentResult::Paid(over) => return Ok((over.status, over.order.state)),
                PaymentResult::UnderWay(_) if self.buyer.rush.pause(PENDING_PAUSE).await => {}
                PaymentResult::UnderWay(_) => return Err(Outcome::Unfinished.into()),
            }
        }
    }

    async fn request_payment(&self, key: &IdempotencyKey) -> Result<PaymentResult, Error> {
        let Buyer { rush, client, access, .. } = self.buyer;
        let input = PaymentInput { method: PaymentMethod::Card { token: None }, return_url: None };
        let pay = || client.call(&endpoints::PAY_ORDER, &self.order.order_id).json(&input).token(access).key(key);
        rush.step_with_retry(Step::Pay, pay).await.0
    }

    /// Leaves the order to expire.
    fn abandon_order(&self, page: &OpenPayment) {
        let access = self.buyer.access.clone();
        let order = Some(self.order.order_id.clone());
        let vanished = Vanished { access, order, expires_at: page.pay_by, gone: false, overdue: false };
        self.buyer.end_hold(self.hold, HoldEnd::Vanished(vanished));
    }

    fn failed<T>(&self, step: &'static str, error: Error) -> Result<T, Stop> {
        self.buyer.record_end(self.hold, Err(Stop::Failed(step, error)), HoldEnd::Left)
    }

    fn update_visit(&self, change: impl FnOnce(&mut PaymentVisit)) {
        change(&mut self.buyer.rush.record().visits[self.visit]);
    }
}

fn open_failed(reason: &str) -> Stop {
    Stop::Failed("open the page", Error::BadCall(reason.to_owned()))
}
