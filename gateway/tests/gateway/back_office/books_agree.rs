//! A seeded test that mixes sales, exchanges, waivers, returns, refunds and reversals through HTTP, and keeps its own books.
//!
//! Orders, documents, the ledger, the cash-up and the sales report must agree with those books. No customer may end up with
//! more money plus tickets than staff knowingly gave: the promo code, and each waiver and refund as it was shown to them.

use crate::payments::random_money::Dice;
use crate::support::shop::{ORGANISATION, Order, Shop, text};
use crate::support::{World, eur};
use serde_json::{Value, Value::Null, json};
use std::collections::BTreeMap;

const SEATS: [&str; 8] =
    ["Stalls-A-1", "Stalls-A-2", "Stalls-B-1", "Stalls-B-2", "Circle-A-1", "Circle-A-2", "Circle-A-3", "Circle-A-4"];
/// Each code with its percentage and its amount.
const CODES: [(&str, i64, i64); 3] = [("", 0, 0), ("FORTY", 40, 0), ("THIRTY", 0, 3_000)];
const OPERATIONS: [&str; 10] =
    ["exchange", "waive", "return", "goodwill", "pay out", "reverse", "pay", "readdress", "write off", "void"];

fn amount(money: &Value) -> i64 {
    money["amount"].as_i64().unwrap()
}

fn items(list: &Value) -> Vec<Value> {
    list.as_array().unwrap().clone()
}

struct Books {
    shop: Shop,
    order: Order,
    dice: Dice,
    code: (&'static str, i64, i64),
    /// The net money in the drawer and in the bank.
    cash: i64,
    bank: i64,
    waived: i64,
    goodwill: i64,
    written_off: i64,
    documents: Vec<Value>,
}

impl Books {
    async fn open(seed: u64) -> Self {
        let shop = Shop::open(World::new(), ORGANISATION).await;
        let code = CODES[seed as usize % CODES.len()];
        let world = &shop.world;
        let path = format!("/showtimes/{}", shop.showtime);
        let staff = shop.world.organizer().await;
        world.ok(&staff, "POST /tax", json!({"seller": "Royal", "address": "Cork", "prefix": "R", "rate": "19"})).await;
        world.ok(&staff, &format!("PATCH {path}/returns"), json!({"until": shop.read(&path).await["startsAt"]})).await;
        for body in [json!({"code": "FORTY", "percentOff": 40}), json!({"code": "THIRTY", "amountOff": eur(3_000)})] {
            world.ok(&staff, &format!("POST {path}/promo-codes"), body).await;
        }
        let mut order = shop.order("A-3").await;
        shop.cancel(&order).await;
        let hold = world
            .ok(&order.token, &format!("POST {path}/holds"), json!({"seats": [SEATS[0], SEATS[1], SEATS[4]]}))
            .await;
        let bank = 125 * (100 - code.1) - code.2;
        let body = json!({"holdId": hold["holdId"], "email": "a@b.example", "promoCode": Some(code.0).filter(|it| !it.is_empty()), "expectedTotal": eur(bank)});
        order.id = text(&world.ok(&order.token, "POST /orders", body).await["orderId"]);
        world.ok(&staff, &format!("POST /orders/{}/transfers", order.id), json!({"amount": eur(bank)})).await;
        Self {
            shop,
            order,
            dice: Dice(seed),
            code,
            cash: 0,
            bank,
            waived: 0,
            goodwill: 0,
            written_off: 0,
            documents: Vec::new(),
        }
    }

    async fn read(&self, what: &str) -> Value {
        self.shop.read(&format!("/orders/{}{what}", self.order.id)).await
    }

    /// `None` if the request is refused.
    async fn post(&self, path: String, body: Value) -> Option<Value> {
        let response = self.shop.staff("POST", &path, body).await;
        assert!(matches!(response.status.as_u16(), 200..=202 | 409 | 422), "{path}: {:?}", response.body);
        response.status.is_success().then(|| serde_json::from_slice(&response.body).unwrap())
    }

    async fn book(&self, what: &str, body: Value) -> Option<Value> {
        self.post(format!("/orders/{}/{what}", self.order.id), body).await
    }

    async fn tickets(&self) -> Vec<Value> {
        items(&self.read("/passes").await["items"]).into_iter().filter(|it| it["lineState"] == "valid").collect()
    }

    async fn kept(&self) -> i64 {
        let order = self.read("").await;
        amount(&order["captured"]) - amount(&order["refunded"]) - amount(&order["refundDue"])
    }

    fn pick<T: Clone>(&mut self, all: &[T]) -> Option<T> {
        all.get(self.dice.below(all.len().max(1))).cloned()
    }

    async fn exchange(&mut self, hold: &Value, waives: bool) -> Option<()> {
        let old = self.pick(&self.tickets().await)?;
        let mut body = json!({"passIds": [old["passId"]], "holdId": hold});
        let difference = amount(&self.book("exchange-quotes", body.clone()).await?["difference"]);
        let settlement = if waives { "waive" } else { self.pick(&["cash", "cash", "refund"])? };
        body["expectedDifference"] = eur(difference);
        body["settlement"] = settlement.into();
        self.book("exchanges", body).await?;
        self.cash += difference * i64::from(settlement == "cash");
        self.waived += difference.max(0) * i64::from(waives);
        Some(())
    }

    async fn act(&mut self, operation: &str) -> Option<()> {
        match operation {
            "exchange" | "waive" => {
                let first = self.dice.below(SEATS.len() - 1);
                let count = self.pick(&[1, 1, 2])?;
                let hold = self
                    .post(
                        format!("/showtimes/{}/counter-holds", self.shop.showtime),
                        json!({"seats": SEATS[first..first + count]}),
                    )
                    .await?;
                let done = self.exchange(&hold["holdId"], operation == "waive").await;
                self.shop.staff("DELETE", &format!("/counter-holds/{}", text(&hold["holdId"])), Null).await;
                done?;
            }
            "return" => {
                let pass = text(&self.pick(self.tickets().await.get(1..)?)?["passId"]);
                let before = self.kept().await;
                let world = &self.shop.world;
                let Order { id, token, .. } = &self.order;
                let quote = world.ok(token, &format!("GET /orders/{id}/return-quote?passIds={pass}"), Null).await;
                world.ok(token, &format!("POST /orders/{id}/returns"), json!({"passIds": [pass]})).await;
                assert_eq!(amount(&quote["amount"]), before - self.kept().await, "a return refunds what was quoted");
            }
            "goodwill" => {
                self.book("refunds", json!({"amount": eur(101), "reason": ""})).await?;
                self.goodwill += 101;
            }
            "pay out" => {
                let due = amount(&self.read("").await["refundDue"]);
                self.book("own-refunds", json!({"amount": eur(due), "way": "cash"})).await?;
                self.cash -= due;
            }
            "reverse" => {
                let entry =
                    self.pick(&items(&self.read("/transactions").await["items"])).filter(|it| it["state"] == "done")?;
                self.book("reversals", json!({"paymentId": entry["paymentId"], "recalled": true})).await?;
                let moved = amount(&entry["amount"]).abs();
                if entry["kind"] == "refund" { self.cash += moved } else { self.bank -= moved }
            }
            "write off" => {
                let shortfall = amount(&self.read("/balance").await["shortfall"]);
                self.book("write-offs", json!({"amount": eur(shortfall), "reason": "Untraceable"})).await?;
                self.written_off += shortfall;
            }
            "void" => {
                let owed = amount(&self.read("/balance").await["outstanding"]);
                self.book("counter-payments", json!({"amount": eur(owed), "method": "cash"})).await?;
                self.book("void", Null).await.expect("a payment can be voided at once");
                assert_eq!(amount(&self.read("/balance").await["outstanding"]), owed, "a void restores the debt");
            }
            "pay" => {
                let owed = amount(&self.read("/balance").await["outstanding"]);
                if self.dice.below(2) == 0 {
                    self.book("counter-payments", json!({"amount": eur(owed), "method": "cash"})).await?;
                    self.cash += owed;
                } else {
                    self.book("transfers", json!({"amount": eur(owed + 7)})).await?;
                    self.bank += owed + 7;
                }
            }
            _ => drop(
                self.book(
                    "billing-address",
                    json!({"name": format!("Firm {}", self.documents.len()), "address": "Cork"}),
                )
                .await?,
            ),
        }
        Some(())
    }

    async fn check(&mut self, story: &str) {
        let sum = |list: &Value, field: &str| items(list).iter().map(|it| amount(&it[field])).sum::<i64>();
        let due = amount(&self.read("").await["refundDue"]);
        let shortfall = amount(&self.read("/balance").await["shortfall"]);
        let kept = self.cash + self.bank + shortfall + self.written_off - due;
        let documents = self.read("/receipts").await["receipts"].take();
        let cash_up = self.shop.read("/cash-up").await;
        let sales = self.shop.read(&format!("/showtimes/{}/sales", self.shop.showtime)).await;
        let report = self.shop.read(&format!("/showtimes/{}/report", self.shop.showtime)).await;
        assert_eq!([self.kept().await, sum(&documents, "gross")], [kept; 2], "{story}");
        assert_eq!(
            [amount(&report["totals"]["net"]), sum(&sales["days"], "net")],
            [kept - self.written_off; 2],
            "{story}"
        );
        assert_eq!(sum(&self.shop.read("/ledger").await["items"], "amount"), self.cash + self.bank, "{story}");
        assert_eq!(sum(&cash_up["items"], "amount"), self.cash, "{story}");
        assert!(sum(&cash_up["items"], "givenAway") >= self.waived, "the cash-up hides a waiver: {story}");
        assert!(items(&documents).starts_with(&self.documents), "a document changed: {story}");
        self.documents = items(&documents);

        let listed: i64 = self
            .tickets()
            .await
            .iter()
            .map(|it| if text(&it["seat"]["id"]).starts_with("Stalls") { 5_000 } else { 2_500 })
            .sum();
        let given = listed * self.code.1 / 100 + self.code.2 + self.waived + self.goodwill;
        assert!(listed - kept <= given, "tickets worth {listed} for {kept}, but staff gave only {given}: {story}");
    }
}

async fn run(seeds: std::ops::Range<u64>) {
    let mut done = BTreeMap::<&str, u32>::new();
    for seed in seeds {
        let mut books = Books::open(seed).await;
        let mut story = format!("seed {seed}:");
        for _ in 0..60 {
            let operation = OPERATIONS[books.dice.below(OPERATIONS.len() + 3).saturating_sub(3)];
            // A shortfall needs a payout and a reversal, which hardly ever follow each other by chance.
            let causes: &[&str] = match operation {
                "write off" => &["goodwill", "pay out", "reverse"],
                "void" => &["reverse"],
                _ => &[],
            };
            for &operation in causes.iter().chain([&operation]) {
                if books.act(operation).await.is_some() {
                    *done.entry(operation).or_default() += 1;
                    story = format!("{story} {operation},");
                    books.check(&story).await;
                }
            }
        }
    }
    assert!(OPERATIONS.iter().all(|it| done.get(it) >= Some(&5)), "an operation hardly succeeded: {done:?}");
}

#[tokio::test(start_paused = true)]
async fn books_agree() {
    run(0..10).await;
}

#[tokio::test(start_paused = true)]
#[ignore = "long: just nightly"]
async fn nightly_books_agree() {
    run(9..300).await;
}
