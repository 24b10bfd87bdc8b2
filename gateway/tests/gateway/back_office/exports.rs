//! The cells of exports agree with the pages, and a spreadsheet can display them.

use crate::support::browser::{ORIGIN, signed_in};
use crate::support::performance::{Performance, seat};
use crate::support::shop::ORGANISATION;
use crate::support::tour::Tour;
use crate::support::{World, eur};
use calamine::{Data, Reader};
use serde_json::{Value::Null, json};
use std::io::{Cursor, Read};

/// The cells below a heading of a CSV file.
fn column(file: &[u8], heading: &str) -> Vec<String> {
    let mut reader = csv::Reader::from_reader(file);
    let index = reader.headers().unwrap().iter().position(|it| it == heading).unwrap();
    reader.into_records().map(|row| row.unwrap()[index].to_owned()).collect()
}

async fn orders_column(it: &Performance, heading: &str) -> Vec<String> {
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    column(staff.open("/organiser/orders?format=csv").await.html.as_bytes(), heading)
}

#[tokio::test(start_paused = true)]
async fn order_total_follows_an_exchange() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let (order, pass) = it.sell(json!({"seats": ["Circle-A-1"]})).await;
    let hold = it.ok("POST ~/counter-holds", seat(1)).await["holdId"].take();
    let exchange =
        json!({"passIds": [pass["passId"]], "holdId": hold, "expectedDifference": eur(2_500), "settlement": "cash"});
    it.ok(&format!("POST /orders/{order}/exchanges"), exchange).await;
    for heading in ["Total", "Received"] {
        assert_eq!(orders_column(&it, heading).await, ["50.00"], "{heading}");
    }
}

#[tokio::test(start_paused = true)]
async fn ticket_types_of_an_order_include_the_full_price() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    it.sell(json!({"seats": ["Circle-A-1", "Circle-A-2"]})).await;
    let student = json!({"name": "Student", "prices": {"Stalls": eur(1_000)}});
    it.ok("POST ~/ticket-types", json!({"version": 0, "items": [student]})).await;
    let hold = it.ok("POST ~/counter-holds", json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await["holdId"].take();
    let tickets = json!([{"seat": "Stalls-A-1", "ticketType": 1}]);
    let sale = json!({"holdId": hold, "tickets": tickets, "method": "cash", "expectedTotal": eur(6_000)});
    it.ok("POST ~/counter-sales", sale).await;
    assert_eq!(orders_column(&it, "Ticket types").await, ["1 × Full price; 1 × Student", "2 × Full price"]);
}

#[tokio::test(start_paused = true)]
async fn column_is_wide_enough_for_a_round_amount_with_its_decimals() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    it.ok("PATCH ~/prices", json!({"prices": {"Stalls": eur(198_000)}})).await;
    it.sell(seat(1)).await;
    let file = it.send("GET /ledger?format=xlsx", Null).await.body;
    let mut sheet = String::new();
    let mut archive = zip::ZipArchive::new(Cursor::new(file)).unwrap();
    archive.by_name("xl/worksheets/sheet1.xml").unwrap().read_to_string(&mut sheet).unwrap();
    let number = |tag: &str, name: &str| -> f64 {
        tag.split_once(&format!("{name}=\"")).unwrap().1.split('"').next().unwrap().parse().unwrap()
    };
    // A width counts digits. The fifth column is "Paid".
    for (position, shown) in [(1.0, "2026-11-20"), (5.0, "1980.00")] {
        let tag = sheet.split("<col ").skip(1).find(|tag| number(tag, "max") >= position).unwrap();
        assert!(number(tag, "width") >= shown.len() as f64 + 2.0, "{shown} in {tag:.60}");
    }
}

#[tokio::test(start_paused = true)]
async fn tax_rate_is_a_number() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    it.ok("POST /tax", json!({"seller": "Royal", "address": "Cork", "prefix": "R", "rate": "8.875"})).await;
    it.sell(seat(1)).await;
    let file = it.send("GET /receipts?format=xlsx", Null).await.body;
    let mut book: calamine::Xlsx<_> = calamine::open_workbook_from_rs(Cursor::new(file)).unwrap();
    assert_eq!(book.worksheet_range_at(0).unwrap().unwrap()[(1, 4)], Data::Float(8.875));
    assert_eq!(column(&it.send("GET /receipts?format=csv", Null).await.body, "VAT rate (%)"), ["8.875"]);
}

#[tokio::test(start_paused = true)]
async fn ledger_page_names_the_headings_of_its_export() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    it.sell(seat(1)).await;
    let file = it.send("GET /ledger?format=csv", Null).await.body;
    let heads = csv::Reader::from_reader(&file[..]).headers().unwrap().clone();
    let sentence = format!("headed {}, {}, {} and {}.", &heads[4], &heads[5], &heads[6], &heads[7]);
    assert!(signed_in(&it.world, ORGANISATION).await.open("/organiser/money").await.contains(&sentence));
}

#[tokio::test(start_paused = true)]
async fn presale_order_is_not_exported_as_general_sale() {
    let world = World::new();
    let tour = Tour::with_presale(&world).await;
    tour.buy(&tour.admit_with_code().await, 0, 1, "ann@example.org").await;
    let file = world.get(&format!("/showtimes/{}/sales?format=csv", tour.dates[0])).token(&tour.staff).send().await;
    assert_eq!(column(&file.body, "Allocation"), ["No allocation"]);

    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    it.ok("POST ~/phases", json!({"upcoming": [{"name": "General sale", "startsAt": "2026-12-03T09:00:00Z"}]})).await;
    it.sell(seat(1)).await;
    assert_eq!(column(&it.send("GET ~/sales?format=csv", Null).await.body, "Allocation"), ["No allocation"]);
}
