//! A movement has one booking day, which every report shows and which never changes.

use crate::support::browser::signed_in;
use crate::support::notifications::assert_contains_all;
use crate::support::shop::{DAY, ORGANISATION, Order, SECOND, Shop, lines, text};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_fakes::Service;

/// A shop on 20 November 2026 with VAT of 25%, and an order of €50 that awaits its transfer.
struct Case {
    shop: Shop,
    order: Order,
    reference: String,
}

impl Case {
    async fn open() -> Self {
        let shop = Shop::open(World::new().another_gateway_with_sandbox(), ORGANISATION).await;
        let tax = json!({"seller": "Royal", "address": "Cork", "prefix": "R", "rate": "25"});
        assert!(shop.staff("POST", "/tax", tax).await.status.is_success());
        shop.offer_transfers(14).await;
        let order = shop.order("A-1").await;
        let reference = text(&shop.choose_transfer(&order).await["reference"]);
        Self { shop, order, reference }
    }

    async fn wait(&self, days: u32) {
        self.shop.run(days * DAY, DAY).await;
    }

    async fn import(&self, day: u8, euros: u32) {
        let file = format!("Date;Name;Text;Amount\n{day}.11.2026;Ann;{};{euros}\n", self.reference);
        self.shop.staff("POST", "/statements", file.into()).await.expect(StatusCode::OK);
    }

    /// Reverses the first transfer that still stands.
    async fn reverse(&self, recalled: bool) {
        let all = self.shop.read(&format!("/orders/{}/transactions", self.order.id)).await;
        let entry = all["items"].as_array().unwrap().iter().find(|it| it["state"] == "done").unwrap();
        let body = json!({"paymentId": entry["paymentId"], "recalled": recalled});
        self.shop.book(&self.order, "reversals", body).await.expect(StatusCode::OK);
    }

    /// Each day with its gross sales, refunds paid and net sales.
    async fn days(&self) -> Vec<String> {
        let sales = self.shop.read(&format!("/showtimes/{}/sales", self.shop.showtime)).await;
        lines(&sales["days"], &["/day", "/gross/amount", "/refunded/amount", "/net/amount"])
    }

    /// The money received and the VAT of one day.
    async fn books(&self, day: u8) -> [Value; 2] {
        let ledger = self.shop.read(&format!("/ledger?from=2026-11-{day}&to=2026-11-{day}")).await;
        [ledger["sums"][0]["received"]["amount"].clone(), ledger["taxes"][0]["tax"]["amount"].clone()]
    }

    /// The first and the last cell of each row of an export.
    async fn exported_days(&self, path: &str) -> Vec<String> {
        let file = self.shop.staff("GET", path, Value::Null).await.body;
        let rows = csv::Reader::from_reader(&file[..]).into_records().map(Result::unwrap);
        rows.map(|row| format!("{} {}", &row[0], &row[row.len() - 1])).collect()
    }
}

#[tokio::test(start_paused = true)]
async fn transfer_counts_on_the_banks_day_in_every_report() {
    let it = Case::open().await;
    it.wait(3).await;
    it.import(21, 50).await;
    assert_eq!(it.days().await, ["2026-11-21 5000 0 5000"]);
    assert_eq!(it.books(21).await, [5_000, 1_000]);
    let sales = format!("/showtimes/{}/sales?format=csv", it.shop.showtime);
    for path in [&sales, "/ledger?format=csv", "/receipts?from=2026-11-21&to=2026-11-21&format=csv"] {
        assert_eq!(it.exported_days(path).await, ["2026-11-21 2026-11-23"], "{path}");
    }
    let mut staff = signed_in(&it.shop.world, ORGANISATION).await;
    assert_contains_all(&staff.open("/organiser/money").await.html, &["Recorded on", "Issued on"]);
}

#[tokio::test(start_paused = true)]
async fn undone_and_repeated_transfer_counts_once_on_its_day() {
    let it = Case::open().await;
    it.wait(3).await;
    it.import(22, 50).await;
    it.reverse(false).await;
    assert_eq!(it.books(22).await, [0, 0]);
    it.wait(1).await;
    let again = json!({"amount": eur(5_000), "day": "2026-11-22"});
    it.shop.book(&it.order, "transfers", again).await.expect(StatusCode::OK);
    assert_eq!(it.books(22).await, [5_000, 1_000]);
    assert_eq!(it.days().await, ["2026-11-22 5000 0 5000"]);
    let ledger = it.exported_days("/ledger?format=csv").await;
    assert_eq!(ledger, ["2026-11-22 2026-11-23", "2026-11-22 2026-11-23", "2026-11-22 2026-11-24"]);
}

#[tokio::test(start_paused = true)]
async fn recall_counts_on_its_own_day() {
    let it = Case::open().await;
    it.import(20, 50).await;
    it.wait(2).await;
    it.reverse(true).await;
    assert_eq!(it.days().await, ["2026-11-20 5000 0 5000", "2026-11-22 -5000 0 -5000"]);
    assert_eq!(it.books(22).await, [-5_000, -1_000]);
}

#[tokio::test(start_paused = true)]
async fn sale_counts_on_the_day_of_its_last_instalment_in_any_order_of_imports() {
    let it = Case::open().await;
    it.wait(4).await;
    it.import(23, 20).await;
    it.import(21, 30).await;
    assert_eq!(it.days().await, ["2026-11-21 3000 0 0", "2026-11-23 2000 0 5000"]);
    assert_eq!(it.books(23).await, [2_000, 1_000]);
}

#[tokio::test(start_paused = true)]
async fn refund_that_is_due_stays_on_the_day_on_which_it_was_granted() {
    let it = Case::open().await;
    it.import(20, 50).await;
    it.wait(1).await;
    it.shop.refund(&it.order, json!({})).await;
    it.wait(2).await;
    assert_eq!(it.days().await, ["2026-11-20 5000 0 5000", "2026-11-21 0 0 -5000"]);
    let payout = json!({"amount": eur(5_000), "way": "transfer"});
    it.shop.book(&it.order, "own-refunds", payout).await.expect(StatusCode::OK);
    assert_eq!(it.days().await, ["2026-11-20 5000 0 5000", "2026-11-21 0 0 -5000", "2026-11-23 0 5000 0"]);
}

#[tokio::test(start_paused = true)]
async fn chargebacks_stand_beside_net_sales() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    let disputed = shop.order("A-1").await;
    let refunded = shop.order("A-2").await;
    fake.dispute(&shop.buy(&fake, &disputed).await);
    fake.refund_outside(&shop.buy(&fake, &refunded).await, 1_000);
    for order in [&disputed, &refunded] {
        shop.book(order, "sync", Value::Null).await.expect(StatusCode::OK);
    }
    shop.run(5 * SECOND, SECOND).await;

    let path = format!("/showtimes/{}", shop.showtime);
    let totals = shop.read(&format!("{path}/report")).await["totals"].take();
    let day = shop.read(&format!("{path}/sales")).await["days"][0].take();
    for sums in [totals, day] {
        assert_eq!([&sums["net"], &sums["chargebacks"]], [&eur(10_000), &eur(6_000)]);
    }
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    assert_contains_all(&staff.open(&format!("/organiser{path}/report")).await.html, &["Chargebacks", "€60.00"]);
    assert_contains_all(&staff.open(&format!("/organiser{path}")).await.html, &["in chargebacks"]);
}
