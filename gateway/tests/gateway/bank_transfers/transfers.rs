//! Bank transfers: deadlines, manual confirmation and statement imports.

use crate::support::shop::{DAY, HOUR, MINUTE, ORGANISATION, Shop, lines, text};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::{Value, json};

/// A shop without a payment provider.
async fn shop_without_provider(world: &World, name: &'static str) -> Shop {
    let accounts = vestibule_payments::Accounts::default();
    Shop::open(world.another_gateway_configured(|gateway| gateway.with_accounts(accounts).unwrap()), name).await
}

/// A shop with a transfer deadline of two weeks.
async fn shop() -> Shop {
    let shop = shop_without_provider(&World::new(), ORGANISATION).await;
    shop.offer_transfers(14).await;
    shop
}

/// Bank statements for 20 November with these credits (euros and text), as CAMT.053, MT940 and CSV.
fn statements(credits: &[(u32, &str)]) -> [String; 3] {
    let all =
        |line: fn(u32, &str) -> String| credits.iter().map(|&(euros, text)| line(euros, text)).collect::<String>();
    let camt = all(|euros, text| {
        format!(
            "<Ntry><Amt Ccy='EUR'>{euros}.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts>\
             <BookgDt><Dt>2026-11-20</Dt></BookgDt><NtryDtls><TxDtls><RltdPties><Dbtr><Nm>Ann</Nm></Dbtr></RltdPties>\
             <RmtInf><Ustrd>{text}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>"
        )
    });
    let mt940 = all(|euros, text| format!(":61:261120C{euros},00NTRFNONREF\r\n:86:166?20SVWZ+{text}?32Ann\r\n"));
    [
        format!("<?xml version='1.0'?><Document><BkToCstmrStmt><Stmt>{camt}</Stmt></BkToCstmrStmt></Document>"),
        format!(":20:1\r\n:60F:C261119EUR0,\r\n{mt940}:62F:C261120EUR1,\r\n-"),
        format!("Date;Name;Text;Amount\n{}", all(|euros, text| format!("20.11.2026;Ann;{text};{euros},00\n"))),
    ]
}

async fn load(shop: &Shop, file: &str) -> Value {
    shop.staff("POST", "/statements", file.into()).await.expect(StatusCode::OK)["items"].clone()
}

#[tokio::test(start_paused = true)]
async fn a_sale_takes_transfers_on_its_terms() {
    let shop = Shop::open(World::new().another_gateway_with_sandbox(), ORGANISATION).await;
    let path = format!("/showtimes/{}/transfer", shop.showtime);
    let order = shop.order("A-1").await;
    let offer = async |days: u32, until: &str| shop.staff("POST", &path, json!({"days": days, "until": until})).await;
    let is_refused = async |order| {
        shop.pay_by(order, "transfer", json!({"type": "transfer"})).await.expect_problem(422, "out_of_bounds");
    };
    assert_eq!(shop.read(&path).await, json!({"days": null, "until": null}));
    is_refused(&order).await;
    assert_eq!(offer(7, "2026-12-01T00:00:00Z").await.expect_problem(422, "out_of_bounds")["field"], "iban");
    shop.staff("PATCH", "/seller", json!({"iban": "DE88370400440532013000"}))
        .await
        .expect_problem(422, "out_of_bounds");

    shop.offer_transfers(7).await;
    assert_eq!(shop.read(&path).await["days"], 7);
    assert_eq!(offer(91, "2026-12-01T00:00:00Z").await.expect_problem(422, "out_of_bounds")["field"], "days");
    assert_eq!(offer(7, "2026-11-01T00:00:00Z").await.expect_problem(422, "out_of_bounds")["field"], "until");
    offer(7, "2026-11-21T08:00:00Z").await.expect(StatusCode::NO_CONTENT);
    is_refused(&order).await;

    // No order waits beyond the start of its show.
    offer(90, "2027-03-01T00:00:00Z").await.expect(StatusCode::NO_CONTENT);
    shop.choose_transfer(&order).await;
    shop.staff("DELETE", &path, Value::Null).await.expect(StatusCode::NO_CONTENT);
    shop.choose_transfer(&order).await;
    assert!(text(&shop.get_order(&order).await["payBy"]).starts_with("2026-12-23T23:59:00"));
    let other = shop.order("B-1").await;
    is_refused(&other).await;
}

#[tokio::test(start_paused = true)]
async fn buyer_gets_instructions_and_staff_confirm_transfer() {
    let shop = shop().await;
    let order = shop.order("A-1").await;
    shop.pay(&order, "card").await.expect_problem(403, "no_payment_provider");
    let reported = shop.choose_transfer(&order).await;
    let reference = text(&reported["reference"]);
    assert!(reference.starts_with("RF") && reported["amount"] == eur(5_000), "{reported}");
    let code = format!("BCD\n002\n1\nSCT\n\nTheatre Royal Ltd\nDE89370400440532013000\nEUR50.00\n\n{reference}");
    assert_eq!(reported["code"], code);

    shop.run(10 * DAY, DAY).await;
    shop.world.cluster.restore(shop.world.cluster.back_up(), 1);
    assert_eq!(shop.seat("A-1"), "held");
    let part = json!({"amount": eur(2_000), "day": "2026-11-28", "note": "Page 3"});
    assert_eq!(shop.book(&order, "transfers", part).await.expect(StatusCode::OK)["state"], "pendingPayment");
    assert_eq!(shop.choose_transfer(&order).await["amount"], eur(3_000));
    let paid = shop.book(&order, "transfers", json!({"amount": eur(3_000)})).await.expect(StatusCode::OK);
    assert_eq!((&paid["state"], &paid["refundDue"], &*shop.seat("A-1")), (&json!("completed"), &eur(0), "sold"));
    shop.book(&order, "transfers", json!({"amount": eur(3_000)})).await.expect_problem(409, "wrong_order_state");

    assert_eq!(shop.refund(&order, json!({})).await["paidBackBy"], "organizer");
    let back = json!({"amount": eur(5_000), "way": "transfer"});
    assert_eq!(shop.book(&order, "own-refunds", back).await.expect(StatusCode::OK)["state"], "refunded");
}

#[tokio::test(start_paused = true)]
async fn a_transfer_after_the_deadline_buys_free_seats_or_is_owed() {
    let shop = shop().await;
    let lucky = shop.order("A-1").await;
    let late = shop.order("B-1").await;
    let references = [shop.choose_transfer(&lucky).await, shop.choose_transfer(&late).await];
    // The deadline is at 23:59 on the last day.
    shop.world.advance(14 * DAY + 15 * HOUR - 2 * MINUTE).await;
    assert_eq!(shop.get_order(&late).await["state"], "pendingPayment");
    shop.until(&late, "state", "expired").await;
    shop.order("B-1").await;
    let [first, second] = references.map(|reported| text(&reported["reference"]));
    let loaded = load(&shop, &statements(&[(50, &first), (50, &second)])[2]).await;
    assert_eq!(lines(&loaded, &["/result"]), ["paid", "toReturn"]);
    assert_eq!(
        [&shop.get_order(&lucky).await["state"], &shop.get_order(&late).await["state"]],
        ["completed", "refundDue"]
    );
}

#[tokio::test(start_paused = true)]
async fn every_line_of_a_statement_is_booked_once() {
    for format in 0..3 {
        let shop = shop().await;
        let mut references = Vec::new();
        for seat in ["A-1", "A-2", "A-3", "B-1"] {
            references.push(text(&shop.choose_transfer(&shop.order(seat).await).await["reference"]));
        }
        let [exact, part, over, halves] = &references[..] else { unreachable!() };
        let typed = format!("{} {}", &exact[..4], &exact[4..]).to_lowercase();
        let credits = [(50, &*typed), (20, part), (60, over), (25, halves), (25, halves), (50, "Tickets"), (50, exact)];
        let files = statements(&credits);
        let first = lines(&load(&shop, &files[format]).await, &["/result"]);
        assert_eq!(first, ["paid", "part", "overpaid", "part", "paid", "unknown", "toReturn"], "{}", files[format]);
        for file in &files {
            let again = lines(&load(&shop, file).await, &["/result"]);
            assert_eq!(again.iter().filter(|result| *result == "bookedBefore").count(), 6, "{again:?} of {file}");
        }
        let report = shop.read(&format!("/showtimes/{}/report", shop.showtime)).await;
        assert_eq!((&report["captured"], &report["refundDue"]), (&eur(23_000), &eur(8_000)));
        assert_eq!(["A-1", "A-2", "A-3", "B-1"].map(|seat| shop.seat(seat)), ["sold", "held", "sold", "sold"]);
    }
}

#[tokio::test(start_paused = true)]
async fn staff_assign_unmatched_line_to_one_order() {
    let shop = shop().await;
    let order = shop.order("A-1").await;
    let other = shop.order("B-1").await;
    shop.choose_transfer(&order).await;
    let [file, ..] = statements(&[(50, "For Hamlet")]);
    let line = json!({"amount": eur(5_000), "lineId": load(&shop, &file).await[0]["lineId"]});
    for _ in 0..2 {
        assert_eq!(shop.book(&order, "transfers", line.clone()).await.expect(StatusCode::OK)["captured"], eur(5_000));
    }
    assert_eq!(shop.book(&other, "transfers", line).await.expect_problem(422, "out_of_bounds")["field"], "lineId");
    assert_eq!(lines(&load(&shop, &file).await, &["/result", "/orderId"]), [format!("bookedBefore {}", order.id)]);
}

#[tokio::test(start_paused = true)]
async fn a_transfer_that_staff_have_confirmed_is_not_booked_again_from_a_statement() {
    let shop = shop().await;
    let order = shop.order("A-1").await;
    let [file, ..] = statements(&[(50, &text(&shop.choose_transfer(&order).await["reference"]))]);
    shop.book(&order, "transfers", json!({"amount": eur(5_000)})).await.expect(StatusCode::OK);
    assert_eq!(lines(&load(&shop, &file).await, &["/result"]), ["bookedBefore"]);
    assert_eq!(shop.transaction_summary(&order).await, "payment done 5000");
}

#[tokio::test(start_paused = true)]
async fn a_statement_of_another_organisation_or_a_bad_file_books_nothing() {
    let shop = shop().await;
    let order = shop.order("A-1").await;
    let opera = shop_without_provider(&shop.world, "Opera").await;
    let [file, ..] = statements(&[(50, &text(&shop.choose_transfer(&order).await["reference"]))]);
    assert_eq!(lines(&load(&opera, &file).await, &["/result", "/orderId"]), ["unknown null"]);
    for bad in ["%PDF-1.7", &file[..file.len() - 20]] {
        shop.staff("POST", "/statements", bad.into()).await.expect_problem(422, "unreadable_file");
    }
    assert_eq!(shop.transaction_summary(&order).await, "");
    assert_eq!(lines(&load(&shop, &file).await, &["/result"]), ["paid"]);
    assert_eq!(lines(&load(&opera, &file).await, &["/result", "/orderId"]), ["unknown null"]);
}
