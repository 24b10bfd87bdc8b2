//! Bank statement imports: lines that need review, split lines, mappings, the preview and undo.

use crate::support::browser::{Browser, Page, signed_in};
use crate::support::shop::{ORGANISATION, Order, Shop, lines, text};
use crate::support::{InjectedFault, World, eur};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;

pub(super) const PAGE: &str = "/organiser/money/statement";
pub(super) const HEAD: &str = "Date;Name;Text;Amount\n";

/// A shop on 20 November 2026, with two orders of €50 that await a transfer, and their references.
pub(super) async fn shop() -> (Shop, [(Order, String); 2]) {
    shop_in(World::new()).await
}

pub(super) async fn shop_in(world: World) -> (Shop, [(Order, String); 2]) {
    let shop = Shop::open(world.another_gateway_with_sandbox(), ORGANISATION).await;
    shop.offer_transfers(14).await;
    let reserve = async |seat| {
        let order = shop.order(seat).await;
        let reference = text(&shop.choose_transfer(&order).await["reference"]);
        (order, reference)
    };
    let orders = [reserve("A-1").await, reserve("B-1").await];
    (shop, orders)
}

pub(super) async fn import(shop: &Shop, query: &str, file: &str) -> Value {
    shop.staff("POST", &format!("/statements{query}"), file.into()).await.expect(StatusCode::OK)
}

pub(super) async fn results(shop: &Shop, query: &str, file: &str) -> Vec<String> {
    lines(&import(shop, query, file).await["items"], &["/result", "/reason"])
}

pub(super) async fn state(shop: &Shop, order: &Order) -> String {
    text(&shop.get_order(order).await["state"])
}

/// Uploads a file, and returns the browser with its preview.
pub(super) async fn preview<'a>(shop: &'a Shop, file: &str) -> Browser<'a> {
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    staff.page = crate::payments::payment_pages::upload(shop, "statement", file).await;
    staff
}

#[track_caller]
pub(super) fn assert_text(page: &Page, words: &str) {
    assert!(page.contains(words), "no {words:?} in {}", page.html);
}

#[tokio::test(start_paused = true)]
async fn dry_run_predicts_the_import_and_books_nothing() {
    let (shop, [(order, first), (_, second)]) = shop().await;
    let rows = [(&first, 20), (&first, 30), (&first, 5), (&second, 60)];
    let file = rows.iter().fold(HEAD.to_owned(), |file, (text, sum)| format!("{file}20.11.2026;Ann;{text};{sum}\n"));
    let predicted = results(&shop, "?dryRun=true", &file).await;
    assert_eq!(predicted, ["part null", "paid null", "toReturn null", "overpaid null"]);
    assert_eq!(shop.transaction_summary(&order).await, "");
    assert_eq!(results(&shop, "", &file).await, predicted);
}

#[tokio::test(start_paused = true)]
async fn credit_reversed_in_the_same_file_is_listed_but_not_booked() {
    let (shop, [(order, reference), _]) = shop().await;
    let file = format!("{HEAD}20.11.2026;Ann;{reference};50\n20.11.2026;Ann;Storno {reference};-50\n");
    let imported = import(&shop, "", &file).await;
    assert_eq!(lines(&imported["items"], &["/result", "/reason"]), ["doubtful reversed"]);
    assert_eq!(lines(&imported["debits"], &["/result", "/orderId"]), [format!("unmatched {}", order.id)]);
    assert_eq!(shop.transaction_summary(&order).await, "");
}

#[tokio::test(start_paused = true)]
async fn staff_reverse_a_transfer_that_a_later_statement_takes_back() {
    let (shop, [(order, reference), _]) = shop().await;
    let credit = import(&shop, "", &format!("{HEAD}20.11.2026;Ann;{reference};50\n")).await;
    let file = format!("{HEAD}20.11.2026;Ann;{reference};-50\n");
    let payment = text(&import(&shop, "", &file).await["debits"][0]["paymentId"]);
    assert_eq!(credit["items"][0]["transfers"][0]["paymentId"], *payment);

    let mut staff = preview(&shop, &file).await;
    let entry = format!("{}:{payment}", order.id);
    assert_text(staff.submit(PAGE, &[("action", "book")]).await, &entry);
    assert_text(staff.submit("/organiser/money/undo#debits", &[("entries", &entry)]).await, "reversed 1 transfer");
    assert_eq!(state(&shop, &order).await, "pendingPayment");
}

#[tokio::test(start_paused = true)]
async fn own_refund_is_not_offered_for_reversal() {
    let (shop, [(order, reference), _]) = shop().await;
    let file = format!("Date;Type;Text;Amount\n20.11.2026;Incoming;{reference};50\n");
    import(&shop, "", &file).await;
    shop.refund(&order, json!({})).await;
    let imported = import(&shop, "", &format!("{file}20.11.2026;Outgoing;{reference};50\n")).await;
    assert_eq!(
        (&imported["items"][0]["result"], &imported["debits"][0]["result"]),
        (&json!("bookedBefore"), &json!("refund"))
    );
}

#[tokio::test(start_paused = true)]
async fn line_that_fits_several_orders_is_split_once() {
    let (shop, [(ann, first), (bob, second)]) = shop().await;
    let file = format!("{HEAD}20.11.2026;Ann;{first} {second};100\n");
    assert_eq!(results(&shop, "", &file).await, ["paid null"]);
    assert_eq!(results(&shop, "", &file).await, ["bookedBefore null"]);
    for order in [&ann, &bob] {
        assert_eq!(shop.transaction_summary(order).await, "payment done 5000");
    }
}

#[tokio::test(start_paused = true)]
async fn staff_split_a_line_up_to_its_amount() {
    let (shop, [(ann, first), (bob, second)]) = shop().await;
    let file = format!("{HEAD}20.11.2026;Ann;{first} {second};90\n");
    let line = import(&shop, "", &file).await["items"][0].clone();
    assert_eq!((&line["reason"], &line["orderIds"]), (&json!("split"), &json!([ann.id, bob.id])));
    let share = |cents| json!({"amount": eur(cents), "lineId": line["lineId"]});
    shop.book(&ann, "transfers", share(5_000)).await.expect(StatusCode::OK);
    assert_eq!(results(&shop, "", &file).await, ["unknown split"]);
    shop.book(&bob, "transfers", share(5_000)).await.expect_problem(422, "out_of_bounds");
    shop.book(&bob, "transfers", share(4_000)).await.expect(StatusCode::OK);
    assert_eq!(results(&shop, "", &file).await, ["bookedBefore null"]);
}

#[tokio::test(start_paused = true)]
async fn page_splits_a_line_between_typed_orders() {
    let (shop, [(ann, _), (bob, _)]) = shop().await;
    let mut staff = preview(&shop, &format!("{HEAD}20.11.2026;Ann;Tickets;100\n")).await;
    staff.submit(PAGE, &[("action", "book")]).await;
    let both = format!("{}, {}", ann.id, bob.id);
    assert_text(staff.submit("/organiser/money/lines", &[("order-0", &both)]).await, "name=\"share-1\" value=\"50");
    let typed = [("order-0", &*ann.id), ("share-0", "50"), ("order-1", &bob.id), ("share-1", "50")];
    assert_text(staff.submit("/organiser/money/lines", &typed).await, "recorded 2 transfers");
    assert_eq!([state(&shop, &ann).await, state(&shop, &bob).await], ["completed", "completed"]);
}

#[tokio::test(start_paused = true)]
async fn line_left_unassigned_keeps_its_warning() {
    let (shop, [(_, reference), _]) = shop().await;
    let mut staff =
        preview(&shop, &format!("{HEAD}20.11.2026;Ann;{reference};50\n20.11.2026;Ann;{reference};-50\n")).await;
    staff.submit(PAGE, &[("action", "book")]).await;
    assert_text(staff.submit("/organiser/money/lines", &[]).await, "seems to take this transfer back");
}

#[tokio::test(start_paused = true)]
async fn assumed_currency_must_be_the_orders() {
    let (shop, [(order, reference), _]) = shop().await;
    let file = format!("{HEAD}20.11.2026;Ann;{reference};50\n");
    assert_eq!(results(&shop, "?currency=GBP", &file).await, ["doubtful currency"]);
    assert_eq!(shop.transaction_summary(&order).await, "");
    assert_eq!(results(&shop, "", &file).await, ["paid null"]);
    assert_eq!(results(&shop, "", &file.replace(";50", ";50 GBP")).await, ["doubtful duplicate"]);
}

#[tokio::test(start_paused = true)]
async fn impossible_date_needs_review() {
    let (shop, [(_, reference), _]) = shop().await;
    let file = |day: &str| format!("{HEAD}{day};Ann;{reference};50\n");
    for day in ["11/01/2026", "10/11/2026", "2026-01-20", "22.11.2026"] {
        assert_eq!(results(&shop, "", &file(day)).await, ["doubtful date"], "{day}");
    }
    let refused =
        shop.staff("POST", "/statements", file("11/20/2026").into()).await.expect_problem(422, "unreadable_file");
    assert!(text(&refused["detail"]).contains("line 2, column 1 (Date)"), "{refused}");
    assert_eq!(results(&shop, "?dateFormat=mdy", &file("11/20/2026")).await, ["paid null"]);
}

#[tokio::test(start_paused = true)]
async fn confirmed_mapping_is_remembered() {
    let (shop, [(ann, first), (_, second)]) = shop().await;
    let file = |reference: &str| format!("Date;Text;Amount;<b>Smer\n20.11.2026;{reference};50;Prijem\n");
    shop.staff("POST", "/statements", file(&second).into()).await.expect_problem(422, "unreadable_file");
    let mut staff = preview(&shop, &file(&first)).await;
    assert!(staff.page.status == 422 && staff.page.contains("4: <bdi>&lt;b&gt;Smer"), "{}", staff.page.html);

    // The first confirmation has a mapping that was not previewed.
    let typed = [("signColumn", "4"), ("creditValues", "Prijem"), ("action", "book")];
    assert_text(staff.submit(PAGE, &typed).await, "Import 1 transfer");
    assert_eq!(state(&shop, &ann).await, "pendingPayment");
    assert_text(staff.submit(PAGE, &typed).await, "recorded 1 transfer");
    assert_eq!(results(&shop, "", &file(&second)).await, ["paid null"]);
}

#[tokio::test(start_paused = true)]
async fn undone_line_is_booked_again_only_by_staff() {
    let (shop, [(order, reference), _]) = shop().await;
    let file = format!("{HEAD}20.11.2026;Ann;{reference};50\n");
    let mut staff = preview(&shop, &file).await;
    staff.submit(PAGE, &[("action", "book")]).await;
    assert_eq!(state(&shop, &order).await, "completed");
    assert_text(staff.submit("/organiser/money/undo", &[]).await, "reversed 1 transfer");

    let line = import(&shop, "", &file).await["items"][0].clone();
    assert_eq!((&line["reason"], &*state(&shop, &order).await), (&json!("undone"), "pendingPayment"));
    let again = json!({"amount": eur(5_000), "lineId": line["lineId"]});
    assert_eq!(shop.book(&order, "transfers", again).await.expect(StatusCode::OK)["state"], "completed");
    assert_eq!(results(&shop, "", &file).await, ["bookedBefore null"]);
}

#[tokio::test(start_paused = true)]
async fn line_booked_before_its_reference_was_found_is_not_booked_again() {
    let (shop, [(order, reference), _]) = shop().await;
    let file = |field: &str| format!("Date;Text;End-to-end;Amount\n20.11.2026;Tickets;{field};50\n");
    let line = json!({"amount": eur(5_000), "lineId": import(&shop, "", &file("")).await["items"][0]["lineId"]});
    shop.book(&order, "transfers", line).await.expect(StatusCode::OK);
    assert_eq!(results(&shop, "", &file(&reference)).await, ["bookedBefore null"]);
}

#[tokio::test(start_paused = true)]
async fn order_page_names_the_payers_iban_for_a_refund() {
    let (shop, [(order, reference), _]) = shop().await;
    import(&shop, "", &format!("Date;Name;IBAN;Text;Amount\n20.11.2026;Ann;DE02120300000000202051;{reference};60\n"))
        .await;
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    assert_text(staff.open(&format!("/organiser/orders/{}", order.id)).await, "DE02 1203 0000 0000 2020 51");
}

#[tokio::test(start_paused = true)]
async fn line_pays_once_when_two_people_assign_it_at_the_same_time() {
    let (shop, [(ann, _), (bob, _)]) = shop().await;
    let line = import(&shop, "", &format!("{HEAD}20.11.2026;Ann;Tickets;50,00\n")).await["items"][0]["lineId"].take();
    *shop.world.cluster.latency.lock() = Duration::from_millis(20);
    let other = shop.through(shop.world.another_gateway());
    let body = json!({"amount": eur(5_000), "lineId": line});
    let (first, second) = tokio::join!(shop.book(&ann, "transfers", body.clone()), other.book(&bob, "transfers", body));
    assert_eq!([first.status.is_success(), second.status.is_success()].iter().filter(|it| **it).count(), 1);
    assert_eq!(shop.read("/ledger").await["sums"][0]["net"], eur(5_000));
}

#[tokio::test(start_paused = true)]
async fn undo_covers_every_attempt_of_an_interrupted_import() {
    for commands in 0..4 {
        let (shop, [(ann, first), (bob, second)]) = shop().await;
        let file = format!("{HEAD}20.11.2026;Ann;{first};50,00\n20.11.2026;Bob;{second};50,00\n");
        *shop.world.cluster.injected_fault.lock() = Some((commands, InjectedFault::Crash));
        shop.staff("POST", "/statements", file.clone().into()).await;
        assert!(shop.world.cluster.injected_fault.lock().is_none());
        crate::jobs::recover(&shop.world).await;

        let mut staff = preview(&shop, &file).await;
        staff.submit(PAGE, &[("action", "book")]).await;
        assert_eq!([state(&shop, &ann).await, state(&shop, &bob).await], ["completed"; 2]);
        let overlapping = import(&shop, "", &format!("{file}20.11.2026;Cy;Rent;9,00\n")).await;
        assert_eq!(overlapping["items"][0]["earlierTransfers"], json!([]), "another statement's undo leaves them");
        staff.submit("/organiser/money/undo", &[]).await;
        assert_eq!([state(&shop, &ann).await, state(&shop, &bob).await], ["pendingPayment"; 2], "after {commands}");
    }
}

#[tokio::test(start_paused = true)]
async fn every_line_is_counted_and_skipped_ones_name_their_orders() {
    let (shop, [(_, first), (bob, second)]) = shop().await;
    let file = format!("{HEAD}20.11.2026;Ann;{first};50\n\n20.11.2026;<b>Bob;{second};\n20.11.2026;Cy;Rent;-9\n");
    let imported = import(&shop, "?dryRun=true", &file).await;
    let text = format!("2026-11-20 <b>Bob {second}");
    let skipped = json!({"file": null, "line": 4, "reason": "noAmount", "text": text, "orderIds": [bob.id]});
    let counts = json!({"header": 1, "incoming": 1, "blank": 1, "noAmount": 1, "outgoing": 1});
    assert_eq!(
        imported["lines"],
        json!({
            "unit": "lines", "total": 5, "counts": counts, "skipped": [skipped], "moreSkipped": 0, "skippedFiles": [],
        })
    );
    assert_eq!(imported["others"], 1);

    let mut staff = preview(&shop, &file).await;
    assert_text(&staff.page, "&lt;b&gt;Bob");
    let page = staff.submit(PAGE, &[("action", "book")]).await;
    for words in ["The file has 5 lines.", "Line 4", "No amount: 1.", &format!("/organiser/orders/{}", bob.id)] {
        assert_text(page, words);
    }
}

#[tokio::test(start_paused = true)]
async fn list_of_skipped_lines_is_bounded_and_starts_with_orders() {
    let (shop, [(_, reference), _]) = shop().await;
    let file = format!("{HEAD}{}20.11.2026;Ann;{reference};\n", "20.11.2026;Bob;Rent;\n".repeat(310));
    let report = import(&shop, "?dryRun=true", &file).await["lines"].take();
    assert_eq!([&report["skipped"][0]["line"], &report["moreSkipped"]], [312, 11]);
}

#[tokio::test(start_paused = true)]
async fn page_names_the_cause_of_a_refusal() {
    let (shop, _) = shop().await;
    let quote = format!("{HEAD}20.11.2026;\"Ann;a;5\n20.11.2026;Bob;b;5\n");
    for (what, file, words) in [
        ("statement", &*quote, "A quotation mark in line 2"),
        ("statement", "<Document><BkToCstmrStmt>\n<Stmt>", "incomplete: it ends in line 2"),
        ("payout", "id,currency,gross,fee,net\nch_1,eur,50.00,1.00,48.00", "The net amount in line 2"),
        ("payout", "type,id,currency,gross\ncharge,ch_1,eur,50.00", "no column for fees"),
    ] {
        assert_text(&crate::payments::payment_pages::upload(&shop, what, file).await, words);
    }
}

#[tokio::test(start_paused = true)]
async fn rest_of_a_partly_matched_line_is_offered_again() {
    let (shop, [(ann, _), (bob, _)]) = shop().await;
    let file = format!("{HEAD}20.11.2026;Ann;Tickets;100\n");
    let line = import(&shop, "", &file).await["items"][0].take();
    shop.book(&ann, "transfers", json!({"amount": eur(5_000), "lineId": line["splitId"]})).await.expect(StatusCode::OK);
    assert_eq!(
        lines(&import(&shop, "", &file).await["items"], &["/result", "/unbookedAmount/amount"]),
        ["unknown 5000"]
    );

    let mut staff = preview(&shop, &file).await;
    assert_text(staff.submit(PAGE, &[("action", "book")]).await, "€50 of this transfer of €100");
    staff.submit("/organiser/money/lines", &[("order-0", &bob.id)]).await;
    assert_text(staff.submit("/organiser/money/lines", &[("order-0", &bob.id)]).await, "recorded 1 transfer");
    assert_eq!(shop.transaction_summary(&bob).await, "payment done 5000");
    assert_eq!(results(&shop, "", &file).await, ["bookedBefore null"]);
}

#[tokio::test(start_paused = true)]
async fn rest_of_a_line_pays_the_same_order_once() {
    let (shop, [(ann, _), (bob, _)]) = shop().await;
    let file = format!("{HEAD}20.11.2026;Ann;Tickets;50\n");
    for _ in 0..2 {
        let line = import(&shop, "", &file).await["items"][0].take();
        let half = json!({"amount": eur(2_500), "lineId": line["unbookedId"]});
        for _ in 0..2 {
            shop.book(&ann, "transfers", half.clone()).await.expect(StatusCode::OK);
        }
        let too_much = json!({"amount": eur(2_501), "lineId": line["unbookedId"]});
        shop.book(&bob, "transfers", too_much).await.expect_problem(422, "out_of_bounds");
    }
    assert_eq!(shop.get_order(&ann).await["captured"], eur(5_000));
    assert_eq!(results(&shop, "", &file).await, ["bookedBefore null"]);
}

/// Records half of an order's price by hand, as received on 14 November.
async fn record_first_instalment(shop: &Shop, order: &Order) {
    shop.book(order, "transfers", json!({"amount": eur(2_500), "day": "2026-11-14"})).await.expect(StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn second_equal_instalment_is_offered_as_a_possible_duplicate() {
    let (shop, [(order, reference), _]) = shop().await;
    record_first_instalment(&shop, &order).await;
    let file = format!("{HEAD}20.11.2026;Ann;{reference};25\n");
    let mut staff = preview(&shop, &file).await;
    assert_text(staff.submit(PAGE, &[("action", "book")]).await, "Possible duplicate");
    staff.submit("/organiser/money/lines", &[("order-0", &order.id)]).await;
    assert_text(staff.submit("/organiser/money/lines", &[("order-0", &order.id)]).await, "recorded 1 transfer");
    assert_eq!(state(&shop, &order).await, "completed");
    assert_eq!(results(&shop, "", &file).await, ["bookedBefore null"]);

    // After an undo, the line is offered again, and neither a repeated request nor a full statement books it twice.
    assert_text(staff.submit("/organiser/money/undo", &[]).await, "reversed 1 transfer");
    let line = import(&shop, "", &file).await["items"][0].take();
    assert_eq!(line["reason"], "undone");
    for id in ["unbookedId", "unbookedId", "lineId"] {
        let again = json!({"amount": eur(2_500), "lineId": line[id]});
        assert_eq!(shop.book(&order, "transfers", again).await.expect(StatusCode::OK)["state"], "completed");
    }
    let both = format!("{file}14.11.2026;Ann;{reference};25\n");
    assert_eq!(results(&shop, "", &both).await, ["bookedBefore null"; 2]);
    assert_eq!(shop.read("/ledger?from=2026-11-01").await["sums"][0]["net"], eur(5_000));
}

#[tokio::test(start_paused = true)]
async fn line_that_was_booked_as_a_second_instalment_pays_no_other_order() {
    let (shop, [(ann, reference), (bob, _)]) = shop().await;
    record_first_instalment(&shop, &ann).await;
    let line = import(&shop, "", &format!("{HEAD}20.11.2026;Ann;{reference};25\n")).await["items"][0].take();
    let booking = json!({"amount": eur(2_500), "lineId": line["unbookedId"]});
    shop.book(&ann, "transfers", booking.clone()).await.expect(StatusCode::OK);
    shop.book(&bob, "transfers", booking).await.expect_problem(422, "out_of_bounds");
}

#[tokio::test(start_paused = true)]
async fn statement_with_both_instalments_books_the_one_that_staff_did_not_record() {
    let (shop, [(order, reference), _]) = shop().await;
    record_first_instalment(&shop, &order).await;
    let file = format!("{HEAD}20.11.2026;Ann;{reference};25\n14.11.2026;Ann;{reference};25\n");
    for query in ["?dryRun=true", ""] {
        assert_eq!(results(&shop, query, &file).await, ["paid null", "bookedBefore null"]);
    }
}
