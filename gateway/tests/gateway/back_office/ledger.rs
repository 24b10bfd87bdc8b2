//! An organisation's ledger, and payout reconciliation.

use crate::support::browser::{ORIGIN, signed_in};
use crate::support::eur;
use crate::support::shop::{DAY, ORGANISATION, SERVICES, Shop, lines};
use calamine::DataType;
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_fakes::{Fake, Service};

/// Two showtimes of one organisation. On 20 November, three seats are sold by card and one by bank transfer. A day
/// later, one order is partly refunded, one is disputed, and the transfer is refunded in cash.
async fn two_days(service: Service) -> ([Shop; 2], Fake) {
    let (shop, fake) = Shop::at(service).await;
    let other = Shop::open(shop.world.another_gateway_with_account(&fake), ORGANISATION).await;
    shop.offer_transfers(7).await;
    let refunded = shop.order("A-1").await;
    let by_transfer = shop.order("A-2").await;
    shop.buy(&fake, &refunded).await;
    let disputed = other.buy(&fake, &other.order("A-1").await).await;
    other.buy(&fake, &other.order("A-2").await).await;
    shop.choose_transfer(&by_transfer).await;
    shop.book(&by_transfer, "transfers", json!({"amount": eur(5_000), "note": "=1+1"})).await.expect(StatusCode::OK);

    shop.world.advance(DAY).await;
    shop.refund(&refunded, json!({"amount": eur(1_000)})).await;
    shop.until(&refunded, "refunded", eur(1_000)).await;
    fake.dispute(&disputed);
    shop.deliver_webhooks(&fake).await;
    shop.refund(&by_transfer, json!({})).await;
    shop.book(&by_transfer, "own-refunds", json!({"amount": eur(5_000), "way": "cash"})).await.expect(StatusCode::OK);
    ([shop, other], fake)
}

fn sums(ledger: &Value) -> Vec<String> {
    lines(&ledger["sums"], &["/way", "/paid/amount", "/refunded/amount", "/withdrawn/amount", "/net/amount"])
}

#[tokio::test(start_paused = true)]
async fn ledger_totals_match_reports() {
    for service in SERVICES {
        let (shops, fake) = two_days(service).await;
        let ledger = shops[0].read("/ledger").await;
        let wanted =
            ["null 20000 6000 5000 9000", "cash 0 5000 0 -5000", "main 15000 1000 5000 9000", "transfer 5000 0 0 5000"];
        assert_eq!((sums(&ledger), fake.kept()), (wanted.map(String::from).to_vec(), 9_000));
        let mut reported = [0, 0];
        for shop in &shops {
            let report = shop.read(&format!("/showtimes/{}/report", shop.showtime)).await;
            reported[0] += report["captured"]["amount"].as_i64().unwrap();
            reported[1] += report["refunded"]["amount"].as_i64().unwrap();
        }
        assert_eq!(reported, [20_000, 6_000]);
    }
}

#[tokio::test(start_paused = true)]
async fn ledger_filters_by_day_and_method_and_is_private() {
    let ([shop, _], fake) = two_days(Service::Stripe).await;
    for (query, wanted) in [
        ("to=2026-11-20", "null 20000 0 0 20000"),
        ("from=2026-11-21", "null 0 6000 5000 -11000"),
        ("to=2026-11-20&timeZone=Pacific/Honolulu", "null 20000 6000 5000 9000"),
        ("way=transfer", "null 5000 0 0 5000"),
    ] {
        assert_eq!(sums(&shop.read(&format!("/ledger?{query}")).await)[0], wanted, "{query}");
    }
    assert_eq!(sums(&shop.read("/ledger?from=0001-01-01&to=9999-12-31").await)[0], "null 20000 6000 5000 9000");
    for query in ["from=2026-11-22&to=2026-11-21", "from=yesterday", "timeZone=Mars", "format=pdf"] {
        assert!(shop.staff("GET", &format!("/ledger?{query}"), Value::Null).await.status.is_client_error(), "{query}");
    }

    let opera = Shop::open(shop.world.another_gateway_with_account(&fake), "Opera").await;
    assert_eq!(opera.read("/ledger").await["items"], json!([]));
    let compared = opera.staff("POST", "/payouts", fake.payout_csv().into()).await.expect(StatusCode::OK);
    assert_eq!(lines(&compared["items"], &["/result", "/ours"]), ["unknown null"; 5]);
}

#[tokio::test(start_paused = true)]
async fn ledger_exports_match_entries_and_totals() {
    let ([shop, _], _) = two_days(Service::Mollie).await;
    let file = async |format: &str| shop.staff("GET", &format!("/ledger?format={format}"), Value::Null).await.body;
    // The columns for the paid, refunded, withdrawn and net amounts.
    let columns = [4, 5, 6, 7];
    let wanted = [200.0, 60.0, 50.0, 90.0];

    let csv = String::from_utf8(file("csv").await.to_vec()).unwrap();
    let rows: Vec<_> = csv::Reader::from_reader(csv.as_bytes()).into_records().map(Result::unwrap).collect();
    let sums = columns.map(|column| rows.iter().map(|row| row[column].parse::<f64>().unwrap()).sum::<f64>());
    assert_eq!((rows.len(), sums), (7, wanted), "{csv}");
    assert!(csv.contains("Hamlet, 2026-12-24") && csv.contains("'=1+1"), "{csv}");

    let mut book: calamine::Xlsx<_> =
        calamine::open_workbook_from_rs(std::io::Cursor::new(file("xlsx").await)).unwrap();
    let sheet = calamine::Reader::worksheet_range_at(&mut book, 0).unwrap().unwrap();
    let sums = columns.map(|column| sheet.rows().skip(1).map(|row| row[column].as_f64().unwrap()).sum::<f64>());
    assert_eq!((sheet.height(), sums), (8, wanted));
}

#[tokio::test(start_paused = true)]
async fn a_payout_list_is_compared_line_by_line_with_its_fees() {
    for service in SERVICES {
        let ([shop, _], fake) = two_days(service).await;
        let compare = async |file: String| shop.staff("POST", "/payouts", file.into()).await;
        let list = fake.payout_csv();
        let compared = compare(list.clone()).await.expect(StatusCode::OK);
        let mut found = lines(&compared["items"], &["/result", "/ours/kind", "/gross/amount"]);
        found.retain(|line| !line.starts_with("account"));
        found.sort();
        let payment = "same payment 5000";
        assert_eq!(found, ["same dispute -5000", payment, payment, payment, "same refund -1000"], "{list}");
        assert_eq!(lines(&compared["sums"], &["/gross/amount", "/fees/amount", "/net/amount"]), ["9000 2300 6700"]);
        assert_eq!(compared["missing"], json!([]));

        // One payment is left out, and the refund has another amount.
        let kept = list.lines().enumerate().filter(|(number, _)| *number != 3);
        let changed: String = kept.map(|(_, line)| line.replace("-10.00", "-11.00") + "\n").collect();
        let compared = compare(changed).await.expect(StatusCode::OK);
        assert!(lines(&compared["items"], &["/result", "/ours/kind"]).contains(&"differs refund".to_owned()));
        assert_eq!(lines(&compared["missing"], &["/kind", "/amount/amount"]), ["payment 5000"]);
        compare("Dear customer".to_owned()).await.expect_problem(422, "unreadable_file");
    }
}

#[tokio::test(start_paused = true)]
async fn ledger_uses_the_time_zone_of_the_organisation() {
    let ([shop, _], _) = two_days(Service::Stripe).await;
    for (field, value) in [("timeZone", "Mars"), ("currency", "XYZ")] {
        let refused = shop.staff("PATCH", "/seller", json!({field: value})).await;
        assert_eq!(refused.expect_problem(422, "out_of_bounds")["field"], field);
    }
    let settings = json!({"timeZone": "pacific/honolulu", "currency": "USD"});
    shop.staff("PATCH", "/seller", settings).await.expect(StatusCode::NO_CONTENT);
    let ledger = shop.read("/ledger?to=2026-11-20").await;
    assert_eq!((&ledger["timeZone"], &*sums(&ledger)[0]), (&json!("Pacific/Honolulu"), "null 20000 6000 5000 9000"));

    let world = shop.world.another_gateway().with_public_url(ORIGIN);
    let mut staff = signed_in(&world, ORGANISATION).await;
    assert!(staff.open("/organiser/settings").await.contains("<option selected>USD</option>"));
    let form = "/organiser/money/settings#accounting";
    assert_eq!(staff.submit(form, &[("timeZone", "Mars")]).await.status, 422);
    assert!(staff.submit(form, &[("timeZone", "Europe/London")]).await.contains("notice done"));
    assert_eq!(shop.read("/ledger").await["timeZone"], "Europe/London");
}
