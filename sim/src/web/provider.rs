//! The payment provider of a run. All gateways share it, and it outlives them. It can be slow, take money without an
//! answer, or lose a charge. Later it sends the cluster a notice of everything that it decided, as webhooks do, because
//! the gateway that got the answer may have died. Gateways have no webhooks yet, so the notices go through a client of
//! the cluster. It makes refunds too, and some of them fail at first. Once a run closes, it answers at once and loses
//! nothing.
//!
//! ```text
//!   gateway ──charge──▶ SimProvider ──▶ Books ──▶ notify ──RecordPayment──▶ cluster
//! ```

pub use crate::names::PROVIDER as NAME;
pub use crate::options::web::ProviderOptions;

use crate::dice::Dice;
use crate::visits::{Charged, Refunded};
use crate::workload::{Client, Shop, Stage};
use futures::future::BoxFuture;
use std::sync::Mutex;
use std::time::Duration;
use vestibule_engine::{PaymentId, PaymentOutcome, RecordPayment, ShardCommand};
use vestibule_gateway::{Charge, ChargeError, PaymentProvider, Refund, RefundError, Sandbox};

/// The most milliseconds that a charge takes each way when it is not slow.
const USUAL_MAX: u64 = 50;

/// The provider as one gateway reaches it.
pub(super) struct SimProvider {
    options: ProviderOptions,
    shop: Shop,
    dice: Mutex<Dice>,
}

/// What becomes of one charge.
struct Fate {
    way_there: Duration,
    way_back: Duration,
    is_missed: bool,
    is_lost: bool,
    notice_after: Duration,
    is_bounced: bool,
}

impl SimProvider {
    /// A provider that uses the books of this shop.
    pub(super) fn new(options: ProviderOptions, shop: Shop, dice: Dice) -> Self {
        Self { options, shop, dice: Mutex::new(dice) }
    }

    fn draw(&self) -> Fate {
        let reliable = ProviderOptions::default();
        let options = if self.shop.stage() >= Stage::Closing { &reliable } else { &self.options };
        let mut dice = self.dice.lock().expect("no holder of this lock panics");
        let way_max = if dice.percent(options.slow) { options.slow_max } else { USUAL_MAX };
        Fate {
            way_there: dice.millis(0..=way_max),
            way_back: dice.millis(0..=way_max),
            is_missed: dice.percent(options.missed),
            is_lost: dice.percent(options.lost),
            notice_after: dice.millis(0..=options.notice_max),
            is_bounced: dice.percent(options.bounced),
        }
    }
}

impl PaymentProvider for SimProvider {
    fn charge<'a>(&'a self, charge: Charge<'a>) -> BoxFuture<'a, Result<PaymentOutcome, ChargeError>> {
        Box::pin(async move {
            let fate = self.draw();
            // Test cards mean the same as in the sandbox.
            let outcome = Sandbox.charge(charge).await?;
            tokio::time::sleep(fate.way_there).await;
            let Charge { payment, order, amount, .. } = charge;
            let decided = if fate.is_missed {
                None
            } else {
                self.shop.web.books.decide(Charged { payment, order, amount, outcome }, fate.notice_after)
            };
            tokio::time::sleep(fate.way_back).await;
            decided.filter(|_| !fate.is_lost).ok_or(ChargeError::NoAnswer)
        })
    }

    fn status(&self, payment: PaymentId) -> BoxFuture<'_, Result<Option<PaymentOutcome>, ChargeError>> {
        Box::pin(async move {
            let fate = self.draw();
            tokio::time::sleep(fate.way_there).await;
            let outcome = self.shop.web.books.outcome_of(payment);
            tokio::time::sleep(fate.way_back).await;
            if fate.is_lost || fate.is_missed { Err(ChargeError::NoAnswer) } else { Ok(outcome) }
        })
    }

    fn refund<'a>(&'a self, refund: Refund<'a>) -> BoxFuture<'a, Result<PaymentOutcome, RefundError>> {
        Box::pin(async move {
            let books = &self.shop.web.books;
            let Refund { refund, order, amount, .. } = refund;
            if !books.has_charged(order) {
                // Buyers without a gateway record their refunds themselves.
                return Err(RefundError::ByHand);
            }
            let fate = self.draw();
            tokio::time::sleep(fate.way_there).await;
            let outcome = if fate.is_bounced { PaymentOutcome::Failed } else { PaymentOutcome::Succeeded };
            let decided = (!fate.is_missed).then(|| books.refund(Refunded { refund, order, amount, outcome }));
            tokio::time::sleep(fate.way_back).await;
            decided.filter(|_| !fate.is_lost).ok_or(RefundError::NoAnswer)
        })
    }

    fn can_refund(&self) -> bool {
        true
    }
}

/// Sends the cluster a notice of every charge that was decided, until visitors have finished and no notice is left.
pub(super) async fn notify(client: &Client, options: &ProviderOptions, shop: &Shop, mut dice: Dice) {
    let books = &shop.web.books;
    loop {
        // Refunds that are due are made once everybody has finished, so all notices must be sent before that.
        let is_closing = shop.stage() >= Stage::Closing;
        let due = books.take_due(is_closing);
        if due.is_empty() && is_closing && shop.web.is_last() && books.close() {
            return;
        }
        futures::future::join_all(due.iter().map(|charged| tell(client, *charged))).await;
        if !is_closing {
            for charged in due {
                if dice.percent(options.again) {
                    books.add_notice(charged, dice.millis(0..=options.notice_max));
                }
            }
        }
        pause().await;
    }
}

async fn tell(client: &Client, charged: Charged) {
    let Charged { payment, order, amount, outcome } = charged;
    let notice = ShardCommand::RecordPayment(RecordPayment { order, payment, outcome, amount });
    while client.shard(order.group(), notice.clone()).await.is_none() {
        pause().await;
    }
}

async fn pause() {
    tokio::time::sleep(Duration::from_millis(50)).await;
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::Books;
    use crate::history::History;
    use crate::trace::Trace;
    use crate::visits::Event;
    use vestibule_engine::{Currency, GroupId, Money, OrderId};

    const ORDER: OrderId = OrderId::new(GroupId(1), 1);
    const AMOUNT: Money = Money { amount: 2_500, currency: Currency(*b"EUR") };

    fn shop() -> Shop {
        Shop::new(History::new(Trace::default()))
    }

    fn seen(books: &Books) -> Vec<Charged> {
        let charged = |event| match event {
            Event::Charged(charged) => Some(charged),
            _ => None,
        };
        books.visits.since(0).into_iter().filter_map(charged).collect()
    }

    fn provider(shop: &Shop, options: ProviderOptions, name: &str) -> SimProvider {
        SimProvider::new(options, shop.clone(), Dice::new(1, name))
    }

    fn charge(card: &str) -> Charge<'_> {
        Charge { payment: PaymentId(7), order: ORDER, amount: AMOUNT, card }
    }

    #[tokio::test(start_paused = true)]
    async fn a_charge_is_made_once_whichever_gateway_asks() {
        let shop = shop();
        let books = &shop.web.books;
        let (one, other) = (provider(&shop, ProviderOptions::default(), "1"), provider(&shop, Default::default(), "2"));
        assert_eq!(one.charge(charge("tok_ok")).await, Ok(PaymentOutcome::Succeeded));
        drop(one);
        assert_eq!(other.charge(charge("tok_ok")).await, Ok(PaymentOutcome::Succeeded));
        assert_eq!(
            other.charge(charge("tok_declined")).await,
            Ok(PaymentOutcome::Succeeded),
            "it gives the first answer"
        );
        assert_eq!(seen(books).len(), 1);
        assert_eq!(books.take_due(true).len(), 1, "it is told once");
        let more = Charge { amount: Money { amount: 1, ..AMOUNT }, ..charge("tok_ok") };
        assert_eq!(other.charge(more).await, Ok(PaymentOutcome::Succeeded));
        assert_eq!(seen(books).len(), 2, "another sum under the same id is shown");
        assert_eq!(books.take_due(true), [], "but is not taken");
    }

    #[tokio::test(start_paused = true)]
    async fn money_goes_back_once_whichever_gateway_asks() {
        let shop = shop();
        let bounced = ProviderOptions { bounced: 100, ..Default::default() };
        let (one, other) = (provider(&shop, bounced, "1"), provider(&shop, Default::default(), "2"));
        let refund = |refund| Refund { refund: PaymentId(refund), order: ORDER, amount: AMOUNT, payments: &[] };
        assert_eq!(one.refund(refund(8)).await, Err(RefundError::ByHand), "nothing was taken");
        one.charge(charge("tok_ok")).await.expect("it pays");
        assert_eq!(one.refund(refund(8)).await, Ok(PaymentOutcome::Failed));
        assert_eq!(other.refund(refund(8)).await, Ok(PaymentOutcome::Failed), "it gives the first answer");
        assert_eq!(one.refund(refund(9)).await, Ok(PaymentOutcome::Succeeded), "one fails, no more");
        assert_eq!(other.refund(refund(9)).await, Ok(PaymentOutcome::Succeeded));
        let refunds = shop.web.visits.since(0).into_iter().filter(|event| matches!(event, Event::Refunded(_)));
        assert_eq!(refunds.count(), 2);
    }

    #[tokio::test(start_paused = true)]
    async fn cards_mean_what_they_mean_in_the_sandbox() {
        let shop = shop();
        let provider = provider(&shop, ProviderOptions::default(), "1");
        assert_eq!(provider.charge(charge("tok_other")).await, Err(ChargeError::UnknownCard));
        assert_eq!(seen(&shop.web.books), []);
        assert_eq!(provider.charge(charge("tok_declined")).await, Ok(PaymentOutcome::Failed));
    }

    #[tokio::test(start_paused = true)]
    async fn no_answer_says_nothing_about_the_money() {
        let shop = shop();
        let books = &shop.web.books;
        let missed = provider(&shop, ProviderOptions { missed: 100, ..Default::default() }, "1");
        assert_eq!(missed.charge(charge("tok_ok")).await, Err(ChargeError::NoAnswer));
        assert_eq!(seen(books), []);
        let lost = provider(&shop, ProviderOptions { lost: 100, ..Default::default() }, "2");
        assert_eq!(lost.charge(charge("tok_ok")).await, Err(ChargeError::NoAnswer));
        assert_eq!(seen(books).len(), 1);
        assert!(!books.close(), "it has to be told");
        assert_eq!(books.take_due(true), seen(books));
        assert!(books.close());
        let other = Charge { payment: PaymentId(8), ..charge("tok_ok") };
        assert_eq!(missed.charge(other).await, Err(ChargeError::NoAnswer));
        assert_eq!(seen(books).len(), 1, "nothing is taken any more");
    }

    #[tokio::test(start_paused = true)]
    async fn once_a_run_closes_every_charge_is_answered_at_once() {
        let shop = shop();
        let bad = ProviderOptions { lost: 100, missed: 100, slow: 100, slow_max: 12_000, ..Default::default() };
        let provider = provider(&shop, bad, "1");
        assert_eq!(provider.charge(charge("tok_ok")).await, Err(ChargeError::NoAnswer));
        shop.set_stage(Stage::Closing);
        let asked = tokio::time::Instant::now();
        assert_eq!(provider.charge(charge("tok_ok")).await, Ok(PaymentOutcome::Succeeded));
        assert!(asked.elapsed() <= Duration::from_millis(2 * USUAL_MAX), "{:?}", asked.elapsed());
    }
}
