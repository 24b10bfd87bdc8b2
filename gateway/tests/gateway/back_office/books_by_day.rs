//! A seeded test of sales, exchanges, refunds, imports and undos over several days.
//!
//! For each day, the sales report, the ledger, the VAT list, the cash-up and their files must agree with each other and with
//! the test's own bank account. A row that a file has once shown never changes.

use crate::payments::random_money::Dice;
use crate::support::eur;
use crate::support::shop::{DAY, SECOND, Shop, text};
use calamine::{Data, Reader};
use jiff::civil::{Date, date};
use serde_json::{Value, Value::Null, json};
use std::collections::BTreeMap;
use std::io::Cursor;
use vestibule_fakes::{Fake, Service};

const FIRST_DAY: i8 = 20;
const DAYS: i8 = 6;
const SEATS: [&str; 8] =
    ["Stalls-A-1", "Stalls-A-2", "Stalls-B-1", "Stalls-B-2", "Circle-A-1", "Circle-A-2", "Circle-A-3", "Circle-A-4"];
const OPERATIONS: [&str; 14] = [
    "card",
    "counter",
    "reserve",
    "import",
    "import",
    "import",
    "undo",
    "recall",
    "exchange",
    "refund",
    "goodwill",
    "pay out",
    "dispute",
    "write off",
];

type Row = BTreeMap<String, String>;

fn november(day: i8) -> Date {
    date(2026, 11, day)
}

fn amount(money: &Value) -> i64 {
    money["amount"].as_i64().unwrap_or_default()
}

fn items(list: &Value) -> Vec<Value> {
    list.as_array().unwrap().clone()
}

fn cents(cell: &str) -> i64 {
    (cell.parse::<f64>().unwrap() * 100.0).round() as i64
}

fn sum<'a>(rows: impl IntoIterator<Item = &'a Row>, heading: &str) -> i64 {
    rows.into_iter().map(|row| cents(&row[heading])).sum()
}

struct Books {
    shop: Shop,
    fake: Fake,
    dice: Dice,
    today: i8,
    orders: Vec<String>,
    /// The payment references of the orders by transfer, and the provider's references of those by card.
    references: Vec<String>,
    cards: Vec<(String, String)>,
    /// What the bank's statements say, by day. An undone line never happened, and a recall is a debit of its own.
    bank: BTreeMap<String, i64>,
    lines: u32,
    /// The rows of the three files at the end of the previous day.
    exported: [Vec<Row>; 3],
}

impl Books {
    async fn open(seed: u64) -> Self {
        let (shop, fake) = Shop::at(Service::Stripe).await;
        let tax = json!({"seller": "Royal", "address": "Cork", "prefix": "R", "rate": "19"});
        assert!(shop.staff("POST", "/tax", tax).await.status.is_success());
        shop.offer_transfers(3).await;
        Self {
            shop,
            fake,
            dice: Dice(seed),
            today: FIRST_DAY,
            orders: Vec::new(),
            references: Vec::new(),
            cards: Vec::new(),
            bank: BTreeMap::new(),
            lines: 0,
            exported: Default::default(),
        }
    }

    fn pick<T: Clone>(&mut self, all: &[T]) -> Option<T> {
        all.get(self.dice.below(all.len().max(1))).cloned()
    }

    fn recent_day(&mut self) -> Date {
        november(FIRST_DAY.max(self.today - self.dice.below(3) as i8))
    }

    /// `None` if the request is refused.
    async fn post(&self, path: String, body: Value) -> Option<Value> {
        let response = self.shop.staff("POST", &path, body).await;
        assert!(matches!(response.status.as_u16(), 200..=202 | 404 | 409 | 422), "{path}: {:?}", response.body);
        response.status.is_success().then(|| serde_json::from_slice(&response.body).unwrap())
    }

    async fn hold(&mut self) -> Option<Value> {
        let seat = self.pick(&SEATS)?;
        let path = format!("/showtimes/{}/counter-holds", self.shop.showtime);
        self.post(path, json!({"seats": [seat]})).await
    }

    async fn sell(&mut self, operation: &str) -> Option<()> {
        if operation == "counter" {
            let hold = self.hold().await?;
            let method = self.pick(&["cash", "terminal"])?;
            let sale = json!({"holdId": hold["holdId"], "method": method, "expectedTotal": hold["total"]});
            let sold = self.post(format!("/showtimes/{}/counter-sales", self.shop.showtime), sale).await?;
            self.orders.push(text(sold.pointer("/order/orderId").unwrap_or(&sold["orderId"])));
            return Some(());
        }
        let order = self.shop.order_of(json!({"area": "Standing", "quantity": 2})).await;
        if operation == "card" {
            self.cards.push((order.id.clone(), self.shop.buy(&self.fake, &order).await));
        } else {
            self.references.push(text(&self.shop.choose_transfer(&order).await["reference"]));
        }
        self.orders.push(order.id);
        Some(())
    }

    async fn import(&mut self) -> Option<()> {
        let reference = self.pick(&self.references.clone())?;
        let euros = self.pick(&[20, 30, 50, 50, 57])?;
        let day = self.recent_day();
        self.lines += 1;
        let file = format!("Date;Name;Text;Amount\n{day};Payer {};{reference};{euros}\n", self.lines);
        let imported = self.post("/statements".to_owned(), file.into()).await?;
        let is_booked = ["paid", "part", "overpaid", "toReturn"].contains(&&*text(&imported["items"][0]["result"]));
        is_booked.then(|| *self.bank.entry(day.to_string()).or_default() += euros * 100)
    }

    async fn reverse(&mut self, recalled: bool) -> Option<()> {
        let all = items(&self.shop.read("/ledger").await["items"]);
        let stands = |it: &&Value| all.iter().filter(|other| other["paymentId"] == it["paymentId"]).count() == 1;
        let manual: Vec<_> =
            all.iter().filter(stands).filter(|it| it["way"] == "transfer" || it["way"] == "cash").collect();
        let line = self.pick(&manual)?;
        let body = json!({"paymentId": line["paymentId"], "recalled": recalled});
        self.post(format!("/orders/{}/reversals", text(&line["orderId"])), body).await?;
        if line["way"] == "transfer" {
            let day = if recalled { november(self.today).to_string() } else { text(&line["at"])[..10].to_owned() };
            *self.bank.entry(day).or_default() -= amount(&line["amount"]);
        }
        Some(())
    }

    async fn exchange(&mut self, order: &str, pass: &Value, hold: &Value) -> Option<()> {
        let mut body = json!({"passIds": [pass["passId"]], "holdId": hold});
        body["expectedDifference"] =
            self.post(format!("{order}/exchange-quotes"), body.clone()).await?["difference"].take();
        body["settlement"] = self.pick(&["cash", "cash", "refund", "waive"])?.into();
        self.post(format!("{order}/exchanges"), body).await.map(drop)
    }

    /// Tries an operation on one order after another, until one allows it.
    async fn change_any_order(&mut self, operation: &str) -> Option<()> {
        let first = self.dice.below(self.orders.len().max(1));
        for index in 0..self.orders.len() {
            let order = format!("/orders/{}", self.orders[(first + index) % self.orders.len()]);
            if self.change_order(&order, operation).await.is_some() {
                return Some(());
            }
        }
        None
    }

    async fn change_order(&mut self, order: &str, operation: &str) -> Option<()> {
        match operation {
            "exchange" => {
                let response = self.shop.staff("GET", &format!("{order}/passes"), Null).await;
                let passes: Value = serde_json::from_slice(&response.body).unwrap();
                let pass = passes["items"].as_array()?.iter().find(|it| it["lineState"] == "valid")?;
                let hold = self.hold().await?["holdId"].take();
                let done = self.exchange(order, pass, &hold).await;
                self.shop.staff("DELETE", &format!("/counter-holds/{}", text(&hold)), Null).await;
                done?;
            }
            "refund" => {
                let one = json!({"places": {"area": "Standing", "quantity": 1}, "reason": ""});
                let part = self.pick(&[one, json!({"reason": ""})])?;
                self.post(format!("{order}/refunds"), part).await?;
            }
            "goodwill" => drop(self.post(format!("{order}/refunds"), json!({"amount": eur(101), "reason": ""})).await?),
            "pay out" => {
                let due = amount(&self.shop.read(order).await["refundDue"]);
                let paid = self.pick(&[due, due, due / 2]).filter(|&paid| paid > 0)?;
                let way = self.pick(&["cash", "transfer"])?;
                let day = self.recent_day().to_string();
                self.post(format!("{order}/own-refunds"), json!({"amount": eur(paid), "way": way, "day": day})).await?;
                *self.bank.entry(day).or_default() -= if way == "transfer" { paid } else { 0 };
            }
            _ => {
                let owed = amount(&self.shop.read(&format!("{order}/balance")).await["shortfall"]);
                let body = json!({"amount": eur(Some(owed).filter(|&it| it > 0)?), "reason": "Untraceable"});
                self.post(format!("{order}/write-offs"), body).await?;
            }
        }
        Some(())
    }

    async fn act(&mut self, operation: &str) -> Option<()> {
        match operation {
            "card" | "counter" | "reserve" if self.orders.len() < 20 => self.sell(operation).await,
            "card" | "counter" | "reserve" => None,
            "import" => self.import().await,
            "undo" | "recall" => self.reverse(operation == "recall").await,
            "dispute" => {
                let (order, card) = self.cards.pop().filter(|(_, card)| self.fake.kept_of(card) > 0)?;
                self.fake.dispute(&card);
                self.post(format!("/orders/{order}/sync"), Null).await.map(drop)
            }
            _ => self.change_any_order(operation).await,
        }
    }

    /// The rows of a CSV export, after checking that the workbook has the same days and amounts.
    async fn export(&self, path: &str, amounts: &str) -> Vec<Row> {
        let file = self.shop.staff("GET", &format!("{path}format=csv"), Null).await.body;
        let rows: Vec<Row> = csv::Reader::from_reader(&file[..]).deserialize().map(Result::unwrap).collect();
        let file = self.shop.staff("GET", &format!("{path}format=xlsx"), Null).await.body;
        let sheet = calamine::Xlsx::new(Cursor::new(file)).unwrap().worksheet_range_at(0).unwrap().unwrap();
        let headings = sheet.headers().unwrap();
        let column = headings.iter().position(|it| it == amounts).unwrap();
        let shown = sheet.rows().skip(1).map(|cells| {
            let Data::DateTime(day) = &cells[0] else { panic!("{cells:?} has no day") };
            let day = date(1899, 12, 30) + jiff::Span::new().days(day.as_f64() as i64);
            (day.to_string(), cents(&cells[column].to_string()))
        });
        let listed = rows.iter().map(|row| (row[&headings[0]].clone(), cents(&row[amounts])));
        assert_eq!(shown.collect::<Vec<_>>(), listed.collect::<Vec<_>>(), "{path}");
        rows
    }

    async fn check(&mut self, story: &str) {
        let sales_path = format!("/showtimes/{}/sales?", self.shop.showtime);
        let files = [
            self.export(&sales_path, "Net sales").await,
            self.export("/ledger?", "Balance").await,
            self.export("/receipts?", "Gross").await,
        ];
        for (before, now) in self.exported.iter().zip(&files) {
            let count = |rows: &[Row], row| rows.iter().filter(|it| is_same_movement(it, row)).count();
            for row in before {
                assert!(count(now, row) >= count(before, row), "{row:?} has changed: {story}");
            }
        }
        let days = items(&self.shop.read(&sales_path).await["days"]);
        for day in (FIRST_DAY..=self.today).map(|day| november(day).to_string()) {
            let sales = days.iter().find(|it| it["day"] == day).unwrap_or(&Null);
            self.check_day(&day, sales, &files, &format!("on {day}, {story}")).await;
        }
        let totals = self.shop.read(&format!("/showtimes/{}/report", self.shop.showtime)).await["totals"].take();
        let headings =
            ["Gross sales", "Refunded", "Refund due", "Unallocated", "Written off", "Net sales", "Chargebacks"];
        let fields = ["gross", "refunded", "refundDue", "unallocated", "writtenOff", "net", "chargebacks"];
        assert_eq!(headings.map(|it| sum(&files[0], it)), fields.map(|it| amount(&totals[it])), "{story}");
        self.exported = files;
    }

    async fn check_day(&self, day: &str, sales: &Value, files: &[Vec<Row>; 3], story: &str) {
        let of_day =
            |file: usize, heading: &str| -> Vec<&Row> { files[file].iter().filter(|it| it[heading] == day).collect() };
        let sold = of_day(0, "Day");
        let moved = of_day(1, "Day");
        let taxed = of_day(2, "Date");
        let ledger = self.shop.read(&format!("/ledger?from={day}&to={day}")).await;
        let sums = items(&ledger["sums"]);
        let of_way =
            |way: Value, field: &str| sums.iter().find(|it| it["way"] == way).map_or(0, |it| amount(&it[field]));
        let agree = |what: &str, all: &[i64]| assert!(all.iter().all(|it| *it == all[0]), "{what} {all:?} {story}");

        // Gross sales differ from the ledger only by the rows of shortfalls.
        let received = sum(sold.iter().copied().filter(|it| it["Type"] != "Shortfall"), "Gross sales");
        let gross = amount(&sales["gross"]) - amount(&sales["shortfall"]);
        agree("received", &[of_way(Null, "received"), sum(moved.clone(), "Paid"), received, gross]);
        for (field, in_ledger, in_sales) in
            [("refunded", "Refunded", "Refunded"), ("chargebacks", "Taken back", "Chargebacks")]
        {
            let files = [sum(moved.clone(), in_ledger), sum(sold.clone(), in_sales)];
            agree(field, &[of_way(Null, field), amount(&sales[field]), files[0], files[1]]);
        }
        agree("bank", &[self.bank.get(day).copied().unwrap_or(0), of_way("transfer".into(), "net")]);

        // The VAT list differs from net sales only by the rows of write-offs.
        let written_off = sum(sold.clone(), "Written off");
        agree("written off", &[written_off, sum(moved.clone(), "Written off")]);
        let documented = items(&ledger["taxes"]).iter().map(|it| amount(&it["gross"])).sum();
        let net = [sum(sold.clone(), "Net sales"), amount(&sales["net"])].map(|it| it + written_off);
        agree("net sales", &[documented, sum(taxed.clone(), "Gross"), net[0], net[1]]);
        agree("VAT", &[items(&ledger["taxes"]).iter().map(|it| amount(&it["tax"])).sum(), sum(taxed, "VAT")]);

        let at_counter = moved.into_iter().filter(|it| {
            ["cash", "card terminal"].contains(&&*it["Way of payment"]) && !it["What"].contains("not in the cash-up")
        });
        let path = format!("/cash-up?day={day}&");
        let cash_up = items(&self.shop.read(&path).await["items"]).iter().map(|it| amount(&it["amount"])).sum();
        agree("cash-up", &[sum(at_counter, "Balance"), cash_up, sum(&self.export(&path, "Amount").await, "Amount")]);
    }
}

/// A reversal adds its reason to the entry's reference, and changes nothing else.
fn is_same_movement(one: &Row, other: &Row) -> bool {
    one.iter().all(|(heading, cell)| heading == "Reference" || other[heading] == *cell)
}

async fn run(seeds: std::ops::Range<u64>) {
    let mut done = BTreeMap::<&str, u32>::new();
    for seed in seeds {
        let mut books = Books::open(seed).await;
        let mut story = format!("seed {seed}:");
        for _ in 0..DAYS {
            story = format!("{story}\nday {}:", books.today);
            for _ in 0..16 {
                let operation = OPERATIONS[books.dice.below(OPERATIONS.len())];
                // A shortfall needs a payout and a recall, which hardly ever follow each other by chance.
                let causes: &[&str] = if operation == "write off" { &["refund", "pay out", "recall"] } else { &[] };
                for &operation in causes.iter().chain([&operation]) {
                    if books.act(operation).await.is_some() {
                        *done.entry(operation).or_default() += 1;
                        story = format!("{story} {operation},");
                    }
                    books.shop.run(SECOND, SECOND).await;
                }
            }
            books.shop.run(10 * SECOND, SECOND).await;
            books.check(&story).await;
            books.shop.run(DAY, DAY).await;
            books.today += 1;
        }
    }
    assert!(OPERATIONS.iter().all(|it| done.contains_key(it)), "an operation never succeeded: {done:?}");
}

#[tokio::test(start_paused = true)]
async fn reports_agree_on_every_day() {
    run(0..6).await;
}

#[tokio::test(start_paused = true)]
#[ignore = "long: just nightly"]
async fn nightly_reports_agree_on_every_day() {
    run(6..100).await;
}
