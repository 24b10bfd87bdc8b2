//! A seeded property test that mixes refunds, disputes, bounces, lost webhooks, reversals and manual entries.
//!
//! The test keeps its own books. Money returned never exceeds money received, staff can never record more than a buyer
//! is still owed, and after a re-sync the ledger equals the provider's books plus the manual entries.

use crate::support::eur;
use crate::support::shop::{HOUR, Order, SECOND, SERVICES, Shop, text};
use http::StatusCode;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use vestibule_fakes::{Fake, RefundFate, Service, Trouble};

const PRICE: i64 = 10_000;

/// SplitMix64.
pub(crate) struct Dice(pub(crate) u64);

impl Dice {
    pub(crate) fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ self.0 >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ mixed >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ mixed >> 31) % bound as u64) as usize
    }

    fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }
}

/// What the test knows about one order, independently of the product.
struct Books {
    order: Order,
    /// The provider's reference, unless the order is paid by transfer.
    card: Option<String>,
    transferred: i64,
    /// What staff have granted as refunds of a card payment.
    granted: i64,
    paid_manually: i64,
}

impl Books {
    fn received(&self) -> i64 {
        if self.card.is_some() { PRICE } else { self.transferred }
    }

    fn returned(&self, fake: &Fake) -> i64 {
        self.paid_manually + self.card.as_ref().map_or(0, |card| PRICE - fake.kept_of(card))
    }

    /// Takes a random step. Returns its name if it had an effect.
    async fn step(&mut self, shop: &Shop, fake: &Fake, dice: &mut Dice) -> Option<&'static str> {
        let order = &self.order;
        let amount = dice.pick(&[1_000, 2_500, 5_000, PRICE]);
        let book = async |what, body| shop.book(order, what, body).await.status.is_success().then_some(());
        // Nothing can stop a bank or a dashboard user from returning what staff have already paid by hand.
        let card = self.card.as_deref().filter(|card| self.paid_manually == 0 && fake.kept_of(card) >= amount);
        Some(match dice.below(16) {
            0..3 => {
                book("refunds", json!({"amount": eur(amount), "reason": "goodwill"})).await?;
                self.granted += amount;
                "refund"
            }
            3..5 => {
                book("own-refunds", json!({"amount": eur(amount), "way": "cash"})).await?;
                self.paid_manually += amount;
                assert!(self.card.is_none() || self.returned(fake) <= self.granted, "staff paid twice");
                "manual refund"
            }
            5 => {
                fake.refund_outside(card?, amount);
                "dashboard refund"
            }
            6 => {
                fake.dispute(card?);
                "dispute"
            }
            7 => {
                fake.end_dispute(self.card.as_ref()?, dice.pick(&[true, false]));
                "verdict"
            }
            8 => {
                fake.next_refunds(dice.pick(&[RefundFate::Arrives, RefundFate::Hangs, RefundFate::Fails]));
                fake.end_refunds(dice.pick(&[true, false]));
                "settlement"
            }
            9 => {
                fake.bounce_refunds();
                "bounce"
            }
            10 => {
                fake.trouble_of_refunds(dice.pick(&[Trouble::LosesAnswer, Trouble::Down, Trouble::Status(400)]), 4);
                "fault"
            }
            11 => fake.take_notices().first().map(|_| "lost webhook")?,
            12 => {
                shop.deliver_webhooks(fake).await;
                "webhook"
            }
            13 if self.card.is_none() => {
                book("transfers", json!({"amount": eur(amount)})).await?;
                self.transferred += amount;
                "transfer"
            }
            _ => {
                let all = shop.read(&format!("/orders/{}/transactions", order.id)).await;
                let is_manual = |it: &&Value| it["state"] == "done" && (it["way"] == "cash" || it["way"] == "transfer");
                let entries: Vec<&Value> = all["items"].as_array().unwrap().iter().filter(is_manual).collect();
                let entry = entries.get(dice.below(entries.len().max(1)))?;
                book("reversals", json!({"paymentId": entry["paymentId"]})).await?;
                let total = if entry["kind"] == "payment" { &mut self.transferred } else { &mut self.paid_manually };
                *total -= entry["amount"]["amount"].as_i64().unwrap();
                "reversal"
            }
        })
    }
}

async fn run(service: Service, seed: u64, seen: &mut BTreeSet<&'static str>) {
    println!("seed {seed}");
    let (shop, fake) = Shop::at(service).await;
    let mut dice = Dice(seed);
    let mut all = Vec::new();
    shop.offer_transfers(20).await;
    for by_card in [true, true, false] {
        let order = shop.order_of(json!({"area": "Standing", "quantity": 4})).await;
        let card = if by_card { Some(shop.buy(&fake, &order).await) } else { None };
        if !by_card {
            shop.choose_transfer(&order).await;
        }
        all.push(Books { order, card, transferred: 0, granted: 0, paid_manually: 0 });
    }
    for _ in 0..60 {
        let index = dice.below(all.len());
        let step = all[index].step(&shop, &fake, &mut dice).await;
        step.inspect(|step| println!("order {index}: {step}")).into_iter().for_each(|step| _ = seen.insert(step));
        let before: Vec<i64> = all.iter().map(|books| books.returned(&fake)).collect();
        shop.run(dice.pick(&[0, 1, 5]) * SECOND, SECOND).await;
        for (books, before) in all.iter().zip(before) {
            let returned = books.returned(&fake);
            assert!(returned <= books.received(), "{}", shop.transaction_summary(&books.order).await);
            let is_paid_twice = returned > before && returned > books.granted && step == Some("refund");
            assert!(!is_paid_twice, "{}", shop.transaction_summary(&books.order).await);
        }
    }

    fake.recover();
    fake.next_refunds(RefundFate::Arrives);
    fake.end_refunds(true);
    all.iter().flat_map(|books| &books.card).for_each(|card| fake.end_dispute(card, dice.pick(&[true, false])));
    for _ in 0..2 {
        for books in &all {
            shop.book(&books.order, "sync", Value::Null).await.expect(StatusCode::OK);
        }
        shop.run(3 * HOUR, HOUR).await;
        shop.run(10 * SECOND, SECOND).await;
    }
    let sums = shop.read("/ledger").await["sums"].clone();
    let net = |payment_method: &str| {
        let found = sums.as_array().unwrap().iter().find(|sum| text(&sum["way"]) == payment_method);
        found.map_or(0, |sum| sum["net"]["amount"].as_i64().unwrap())
    };
    let sum = |of: fn(&Books) -> i64| all.iter().map(of).sum::<i64>();
    let wanted = [fake.kept(), sum(|it| it.transferred), -sum(|it| it.paid_manually)];
    assert_eq!(["main", "transfer", "cash"].map(net), wanted, "{sums}");
    for books in all.iter().filter(|books| books.card.is_some()) {
        let due = (books.granted - books.returned(&fake)).max(0);
        let summary = shop.transaction_summary(&books.order).await;
        assert_eq!(shop.get_order(&books.order).await["refundDue"], eur(due), "{summary}");
    }
}

/// `MONEY_SEEDS=500` tries more seeds.
#[tokio::test(start_paused = true)]
async fn money_is_never_returned_twice_and_the_ledger_matches_the_provider() {
    let seeds = std::env::var("MONEY_SEEDS").map_or(12, |it| it.parse().unwrap());
    let mut seen = BTreeSet::new();
    for (seed, service) in (0..seeds).zip(SERVICES.into_iter().cycle()) {
        run(service, seed, &mut seen).await;
    }
    assert_eq!(seen.len(), 12, "some kinds of step never had an effect: {seen:?}");
}
