//! The dashboard, the reports, the ledger and the exports agree on every sum.

use crate::support::browser::{ORIGIN, signed_in};
use crate::support::shop::{ORGANISATION, Order, Shop, lines, text};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::{Value, json};

async fn shop() -> Shop {
    let shop = Shop::open(World::new().another_gateway_with_sandbox(), ORGANISATION).await;
    shop.offer_transfers(7).await;
    shop
}

/// An order for these seats, towards which `cents` have been transferred.
async fn transferred(shop: &Shop, seats: &[&str], cents: i64) -> Order {
    let order = shop.order_of(json!({"seats": seats})).await;
    shop.choose_transfer(&order).await;
    shop.book(&order, "transfers", json!({"amount": eur(cents)})).await.expect(StatusCode::OK);
    order
}

async fn pay_back(shop: &Shop, order: &Order, cents: i64) {
    shop.book(order, "own-refunds", json!({"amount": eur(cents), "way": "cash"})).await.expect(StatusCode::OK);
}

/// The named columns of a CSV export, one line per row.
async fn export(shop: &Shop, path: &str, columns: &[&str]) -> Vec<String> {
    let file = shop.staff("GET", &format!("{path}?format=csv"), Value::Null).await.body;
    let mut reader = csv::Reader::from_reader(&file[..]);
    let heads = reader.headers().unwrap().clone();
    let columns: Vec<_> = columns.iter().map(|name| heads.iter().position(|head| head == *name).unwrap()).collect();
    let line = |row: csv::StringRecord| columns.iter().map(|&at| &row[at]).collect::<Vec<_>>().join(" ");
    reader.into_records().map(|row| line(row.unwrap())).collect()
}

#[tokio::test(start_paused = true)]
async fn refunded_refund_due_and_unallocated_are_separate_everywhere() {
    let shop = shop().await;
    let refunded = transferred(&shop, &["Stalls-A-1"], 5_000).await;
    shop.refund(&refunded, json!({})).await;
    pay_back(&shop, &refunded, 5_000).await;
    transferred(&shop, &["Stalls-A-2"], 2_000).await;
    transferred(&shop, &["Stalls-A-3"], 6_200).await;

    let path = format!("/showtimes/{}", shop.showtime);
    let totals = json!({
        "gross": eur(13_200), "refunded": eur(5_000), "refundDue": eur(1_200), "unallocated": eur(2_000),
        "writtenOff": eur(0), "net": eur(5_000), "chargebacks": eur(0)
    });
    assert_eq!(shop.read(&format!("{path}/report")).await["totals"], totals);
    let figures = shop.read(&format!("{path}/figures")).await;
    let sales = shop.read(&format!("{path}/sales")).await;
    for sums in [&figures, &sales["days"][0]] {
        assert_eq!([&sums["gross"], &sums["returned"], &sums["net"]], [&eur(13_200), &eur(6_200), &eur(5_000)]);
    }
    assert_eq!(lines(&sales["returned"], &["/amount/amount"]), ["6200"]);
    let balance = shop.read("/ledger/balance").await;
    assert_eq!([&balance["refundDue"], &balance["unallocated"]], [&json!([eur(1_200)]), &json!([eur(2_000)])]);

    let columns = ["Gross sales", "Refunded", "Refund due", "Unallocated", "Net sales"];
    assert_eq!(export(&shop, &format!("{path}/figures"), &columns).await, ["132.00 50.00 12.00 20.00 50.00"]);
    let rows = [
        "50.00 0.00 0.00 0.00 50.00",
        "0.00 50.00 0.00 0.00 -50.00",
        "20.00 0.00 0.00 20.00 0.00",
        "50.00 0.00 0.00 0.00 50.00",
        "12.00 0.00 0.00 0.00 12.00",
        "0.00 0.00 12.00 0.00 -12.00",
    ];
    assert_eq!(export(&shop, &format!("{path}/sales"), &columns).await, rows);

    let world = shop.world.another_gateway().with_public_url(ORIGIN);
    let mut staff = signed_in(&world, ORGANISATION).await;
    assert!(staff.open(&format!("/organiser{path}")).await.contains("Net sales</dt><dd>€50.00<"));
    let report = staff.open(&format!("/organiser{path}/report")).await;
    for (name, amount) in [("Refunded", 50), ("Refunds due", 12), ("Unallocated", 20), ("Net sales", 50)] {
        assert!(report.contains(&format!("{name}</dt><dd>€{amount}.00<")), "{name}: {}", report.html);
    }
}

#[tokio::test(start_paused = true)]
async fn refund_rows_have_their_own_seats_and_price_band() {
    let shop = shop().await;
    let order = transferred(&shop, &["Stalls-A-1", "Stalls-A-2", "Circle-A-1", "Circle-A-2"], 15_000).await;
    for (seat, cents) in [("Circle-A-1", 2_500), ("Stalls-A-1", 5_000)] {
        shop.refund(&order, json!({"seats": [seat]})).await;
        pay_back(&shop, &order, cents).await;
    }
    shop.refund(&order, json!({"seats": ["Circle-A-2"]})).await;

    let path = format!("/showtimes/{}", shop.showtime);
    let mut rows = export(&shop, &format!("{path}/sales"), &["Price band", "Type", "Seats", "Net sales"]).await;
    rows[..2].sort();
    let wanted = [
        "Circle Sale 2 50.00",
        "Stalls Sale 2 100.00",
        "Circle Refund -1 -25.00",
        "Stalls Refund -1 -50.00",
        "Circle Refund pending -1 -25.00",
    ];
    assert_eq!(rows, wanted);
    let number = export(&shop, "/ledger", &["Order"]).await.remove(0);
    for file in ["sales", "guests"] {
        assert_eq!(export(&shop, &format!("{path}/{file}"), &["Order number"]).await[0], number);
    }
}

#[tokio::test(start_paused = true)]
async fn every_debt_of_an_order_is_listed() {
    let shop = shop().await;
    let order = shop.order("A-1").await;
    shop.choose_transfer(&order).await;
    for amount in [json!({"amount": 6_000, "currency": "GBP"}), eur(6_200)] {
        shop.book(&order, "transfers", json!({"amount": amount})).await.expect(StatusCode::OK);
    }

    let balance = shop.read("/ledger/balance").await;
    let debts = lines(&balance["debts"], &["/amount/amount", "/amount/currency", "/status"]);
    assert_eq!(debts, ["1200 EUR manual", "6000 GBP manual"]);
    assert_eq!(balance["currency"], "EUR");
    let world = shop.world.another_gateway().with_public_url(ORIGIN);
    let mut staff = signed_in(&world, ORGANISATION).await;
    let page = staff.open("/organiser/money").await;
    assert!(page.contains(">€12.00<") && page.contains(">£60.00<"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn imported_transfer_has_its_reference_in_the_ledger() {
    let shop = shop().await;
    let reference = text(&shop.choose_transfer(&shop.order("A-1").await).await["reference"]);
    let file = format!("Date,Reference,Amount,Currency\n2026-11-20,{reference},50.00,EUR\n");
    shop.staff("POST", "/statements", file.into()).await.expect(StatusCode::OK);
    assert_eq!(export(&shop, "/ledger", &["Reference"]).await, [reference]);
}
