//! Unmatched credits: their list, staff's decisions, reversals, concurrent requests and crashes.

use super::statements::{HEAD, PAGE, assert_text, import, preview, results, shop, shop_in, state};
use crate::support::browser::signed_in;
use crate::support::shop::{ORGANISATION, Order, Shop, lines, text};
use crate::support::{InjectedFault, TestResponse, World, eur};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;

const LIST: &str = "/organiser/money/credits";
const MATCH: &str = "/organiser/money/lines";
const UNDO: &str = "/organiser/money/undo";
const NONE: [&str; 0] = [];

fn unknown(euros: u32) -> String {
    format!("Date;Name;IBAN;Text;Amount\n19.11.2026;Cy Doe;DE02120300000000202051;Saturday;{euros}\n")
}

/// The unbooked amount and the payer of each open credit.
async fn open(shop: &Shop) -> Vec<String> {
    lines(&shop.read("/unmatched-credits").await["items"], &["/unbookedAmount/amount", "/payer"])
}

async fn closed(shop: &Shop) -> Vec<String> {
    let fields = ["/status", "/returnedAmount/amount", "/dismissedAmount/amount", "/payer", "/payerIban", "/text"];
    lines(&shop.read("/unmatched-credits?status=closed").await["items"], &fields)
}

async fn first(shop: &Shop) -> Value {
    shop.read("/unmatched-credits").await["items"][0].take()
}

async fn act(shop: &Shop, action: &str, credit: &Value) -> TestResponse {
    let credits = [json!({"lineId": credit["lineId"], "unbookedAmount": credit["unbookedAmount"]})];
    shop.staff("POST", "/unmatched-credits/actions", json!({"action": action, "credits": credits})).await
}

async fn done(shop: &Shop, action: &str, credit: &Value) {
    assert_eq!(act(shop, action, credit).await.status, StatusCode::NO_CONTENT, "{action}");
}

async fn assign(shop: &Shop, order: &Order, credit: &Value, cents: i64) -> TestResponse {
    let body = json!({"amount": eur(cents), "lineId": credit["unbookedId"]});
    shop.book(order, "transfers", body).await
}

async fn reverse_last(shop: &Shop, order: &Order, is_recall: bool) -> TestResponse {
    let history = shop.read(&format!("/orders/{}/transactions", order.id)).await;
    let last = history["items"].as_array().unwrap().iter().rfind(|it| it["kind"] == "payment").unwrap();
    shop.book(order, "reversals", json!({"paymentId": last["paymentId"], "recalled": is_recall})).await
}

#[tokio::test(start_paused = true)]
async fn unmatched_credit_is_listed_once_and_only_for_its_organisation() {
    let (shop, _) = shop().await;
    import(&shop, "?dryRun=true", &unknown(75)).await;
    assert_eq!(open(&shop).await, NONE);
    for _ in 0..2 {
        import(&shop, "", &unknown(75)).await;
        assert_eq!(open(&shop).await, ["7500 Cy Doe"]);
    }
    let credit = first(&shop).await;
    assert_eq!([&credit["day"], &credit["text"]], ["2026-11-19", "Saturday"]);
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    for words in ["Cy Doe", "€75", "DE02120300000000202051"] {
        assert_text(staff.open("/organiser/money").await, words);
    }

    let other = Shop::open(shop.world.another_gateway(), "Opera").await;
    assert_eq!(open(&other).await, NONE);
    act(&other, "dismiss", &credit).await.expect_problem(422, "out_of_bounds");
}

#[tokio::test(start_paused = true)]
async fn rest_of_a_credit_stays_listed_until_it_is_matched() {
    let (shop, [(ann, _), (bob, _)]) = shop().await;
    import(&shop, "", &unknown(100)).await;
    assign(&shop, &ann, &first(&shop).await, 5_000).await.expect(StatusCode::OK);
    assert_eq!(open(&shop).await, ["5000 Cy Doe"]);

    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    assert_text(staff.open("/organiser/money").await, "€50 of this transfer of €100");
    assert_text(staff.submit(MATCH, &[]).await, "Please enter an order number");
    staff.submit(MATCH, &[("order-0", &bob.id)]).await;
    assert_text(staff.submit(MATCH, &[("order-0", &bob.id)]).await, "recorded 1 transfer");
    assert_eq!([state(&shop, &ann).await, state(&shop, &bob).await], ["completed"; 2]);
    assert_eq!([open(&shop).await, closed(&shop).await], [NONE; 2]);

    assert_text(staff.submit(UNDO, &[]).await, "reversed 1 transfer");
    assert_eq!(open(&shop).await, ["5000 Cy Doe"]);
}

#[tokio::test(start_paused = true)]
async fn returned_or_dismissed_credit_loses_its_payer_and_is_not_revived() {
    for (action, status, amounts) in [("return", "returned", "2500 0"), ("dismiss", "dismissed", "0 2500")] {
        let (shop, [(ann, _), (bob, _)]) = shop().await;
        import(&shop, "", &unknown(75)).await;
        assign(&shop, &ann, &first(&shop).await, 5_000).await.expect(StatusCode::OK);
        let credit = first(&shop).await;
        for _ in 0..2 {
            done(&shop, action, &credit).await;
            assert_eq!(import(&shop, "", &unknown(75)).await["items"][0]["resolution"], status);
            assert_eq!(open(&shop).await, NONE);
            assert_eq!(closed(&shop).await, [format!("{status} {amounts} null null null")]);
        }
        assign(&shop, &bob, &credit, 2_500).await.expect_problem(422, "out_of_bounds");

        // Only the reversed part comes back.
        reverse_last(&shop, &ann, false).await.expect(StatusCode::OK);
        assert_eq!(first(&shop).await["unbookedAmount"], eur(5_000));
    }
}

#[tokio::test(start_paused = true)]
async fn returned_duplicate_is_not_booked_by_a_later_import() {
    let (shop, [(order, reference), _]) = shop().await;
    shop.book(&order, "transfers", json!({"amount": eur(2_500), "day": "2026-11-14"})).await.expect(StatusCode::OK);
    let file = format!("{HEAD}20.11.2026;Ann;{reference};25\n");
    import(&shop, "", &file).await;
    done(&shop, "return", &first(&shop).await).await;
    import(&shop, "", &format!("{file}14.11.2026;Ann;{reference};25\n")).await;
    import(&shop, "", &file).await;
    assert_eq!(shop.get_order(&order).await["captured"], eur(2_500));
}

#[tokio::test(start_paused = true)]
async fn listed_duplicate_leaves_the_list_when_a_later_import_books_it() {
    let (shop, [(order, reference), _]) = shop().await;
    shop.book(&order, "transfers", json!({"amount": eur(2_500), "day": "2026-11-14"})).await.expect(StatusCode::OK);
    let file = format!("{HEAD}20.11.2026;Ann;{reference};25\n");
    import(&shop, "", &file).await;
    let mut staff = preview(&shop, &format!("{file}14.11.2026;Ann;{reference};25\n")).await;
    staff.submit(PAGE, &[("action", "book")]).await;
    assert_eq!(shop.read("/unmatched-credits?limit=1").await["total"], 0);
    staff.submit(UNDO, &[]).await;
    assert_eq!(open(&shop).await, ["2500 Ann"], "it was listed before that import");
}

#[tokio::test(start_paused = true)]
async fn erased_credit_keeps_its_amount_and_deleted_one_can_be_imported_again() {
    let (shop, _) = shop().await;
    import(&shop, "", &unknown(75)).await;
    let credit = first(&shop).await;
    done(&shop, "erase", &credit).await;
    import(&shop, "", &unknown(75)).await;
    assert_eq!(open(&shop).await, ["7500 null"]);
    for _ in 0..2 {
        done(&shop, "delete", &credit).await;
    }
    assert_eq!([open(&shop).await, closed(&shop).await], [NONE; 2]);
    import(&shop, "", &unknown(75)).await;
    assert_eq!(open(&shop).await, ["7500 Cy Doe"]);
}

#[tokio::test(start_paused = true)]
async fn erasure_by_address_reaches_the_credits_of_its_orders() {
    let (shop, [(order, one), (_, other)]) = shop().await;
    import(&shop, "", &unknown(75)).await;
    // This credit names two orders. It is not booked, because it does not pay both.
    import(&shop, "", &format!("{HEAD}20.11.2026;Ann Doe;{one} {other};60\n")).await;
    assign(&shop, &order, &first(&shop).await, 5_000).await.expect(StatusCode::OK);
    import(&shop, "", &format!("{HEAD}18.11.2026;Di Roe;Rent;10\n")).await;
    assert_eq!(open(&shop).await, ["1000 Di Roe", "2500 Cy Doe", "6000 Ann Doe"]);

    let admin = shop.world.organizer().await;
    shop.world.ok(&admin, "POST /erasures", json!({"email": "ann@example.org"})).await;
    import(&shop, "", &unknown(75)).await;
    assert_eq!(open(&shop).await, ["1000 Di Roe", "2500 null", "6000 null"]);
}

#[tokio::test(start_paused = true)]
async fn retention_period_erases_the_payers_of_old_credits() {
    let (shop, _) = shop().await;
    import(&shop, "", &format!("{HEAD}19.08.2026;Cy Doe;Rent;10\n20.08.2026;Di Roe;Rent;20\n")).await;
    shop.world.gateway.forget_due().await.unwrap();
    assert_eq!(open(&shop).await, ["1000 Cy Doe", "2000 Di Roe"], "the organisation has set no retention period");

    shop.world.ok(&shop.world.organizer().await, "POST /retention", json!({"months": 3})).await;
    shop.world.gateway.forget_due().await.unwrap();
    assert_eq!(open(&shop).await, ["1000 null", "2000 Di Roe"]);
}

#[tokio::test(start_paused = true)]
async fn page_dismisses_and_reopens_the_selected_credits() {
    let (shop, _) = shop().await;
    import(&shop, "", &unknown(75)).await;
    let line = text(&first(&shop).await["lineId"]);
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let selection = format!("{line} 7500 EUR");
    assert_text(staff.open(LIST).await, &selection);
    assert_text(staff.submit(LIST, &[("action", "dismiss")]).await, "Please select at least one");
    let outdated = format!("{line} 9900 EUR");
    assert_text(staff.submit(LIST, &[("action", "return"), ("credits", &outdated)]).await, "Nothing was saved");
    assert_text(staff.submit(LIST, &[("action", "dismiss"), ("credits", &selection)]).await, "no credits in this list");
    let mut importer = preview(&shop, &unknown(75)).await;
    let result = importer.submit(PAGE, &[("action", "book")]).await;
    assert!(result.contains("Dismissed") && !result.contains("name=\"order-0\""), "{}", result.html);

    let page = staff.open(&format!("{LIST}?status=closed")).await;
    assert!(page.contains("€75") && !page.contains("Cy Doe"), "{}", page.html);
    assert_text(staff.submit(LIST, &[("action", "reopen"), ("credits", &selection)]).await, "Unknown payer");
    assert_text(staff.open("/organiser/log").await, "Dismissed unmatched credits");
}

#[tokio::test(start_paused = true)]
async fn credits_are_paged_oldest_first() {
    let (shop, _) = shop().await;
    let rows: String = (1..=250).map(|euros| format!("{:02}.10.2026;Cy;Rent;{euros}\n", 28 - euros % 14)).collect();
    import(&shop, "", &format!("{HEAD}{rows}")).await;
    let page = shop.read("/unmatched-credits?limit=200").await;
    let rest = shop.read(&format!("/unmatched-credits?cursor={}", text(&page["nextCursor"]))).await;
    assert_eq!((&page["total"], &rest["nextCursor"]), (&json!(250), &Value::Null));
    let days = [lines(&page["items"], &["/day"]), lines(&rest["items"], &["/day"])].concat();
    assert!(days.len() == 250 && days.is_sorted(), "{days:?}");
    for query in ["limit=0", "limit=201", "cursor=x"] {
        shop.staff("GET", &format!("/unmatched-credits?{query}"), Value::Null)
            .await
            .expect_problem(422, "out_of_bounds");
    }
}

#[tokio::test(start_paused = true)]
async fn undoing_an_import_removes_only_its_own_untouched_credits() {
    let (shop, [(ann, reference), (bob, _)]) = shop().await;
    let earlier = format!("{HEAD}18.11.2026;Old;Rent;9\n");
    import(&shop, "", &earlier).await;
    let file = format!("{earlier}20.11.2026;Ann;{reference};50\n19.11.2026;Bob;Tickets;80\n20.11.2026;Cy;Gift;7\n");
    let mut staff = preview(&shop, &file).await;
    staff.submit(PAGE, &[("action", "book")]).await;
    assert_eq!(open(&shop).await, ["900 Old", "8000 Bob", "700 Cy"]);
    assign(&shop, &bob, &shop.read("/unmatched-credits").await["items"][1], 5_000).await.expect(StatusCode::OK);

    assert_text(staff.submit(UNDO, &[]).await, "reversed 1 transfer");
    assert_eq!(state(&shop, &ann).await, "pendingPayment");
    assert_eq!(open(&shop).await, ["900 Old", "3000 Bob"]);
    import(&shop, "", &file).await;
    assert_eq!(open(&shop).await.len(), 4);
}

#[tokio::test(start_paused = true)]
async fn reversed_transfer_is_listed_unless_the_bank_recalled_it() {
    let (shop, [(ann, first_reference), (bob, second_reference)]) = shop().await;
    let file = format!("{HEAD}20.11.2026;Ann;{first_reference};50\n20.11.2026;Bob;{second_reference};50\n");
    import(&shop, "", &file).await;
    reverse_last(&shop, &ann, false).await.expect(StatusCode::OK);
    reverse_last(&shop, &bob, true).await.expect(StatusCode::OK);
    for _ in 0..2 {
        assert_eq!(open(&shop).await, ["5000 Ann"]);
        assert_eq!(closed(&shop).await, ["recalled 0 0 null null null"]);
        import(&shop, "", &file).await;
    }
}

#[tokio::test(start_paused = true)]
async fn refused_reversal_lists_nothing() {
    let (shop, [(order, reference), _]) = shop().await;
    import(&shop, "", &format!("{HEAD}20.11.2026;Ann;{reference};50\n")).await;
    shop.refund(&order, json!({})).await;
    shop.book(&order, "own-refunds", json!({"amount": eur(5_000), "way": "transfer"})).await.expect(StatusCode::OK);
    assert!(reverse_last(&shop, &order, false).await.status.is_client_error());
    assert_not_stored(&shop, &format!("{HEAD}20.11.2026;Ann;{reference};50\n")).await;
}

/// Asserts that the file's first line has no stored credit, not even a hidden one.
async fn assert_not_stored(shop: &Shop, file: &str) {
    let line = import(shop, "?dryRun=true", file).await["items"][0].take();
    act(shop, "erase", &line).await.expect_problem(422, "out_of_bounds");
}

#[tokio::test(start_paused = true)]
async fn credit_is_either_matched_or_returned_when_two_people_act_at_once() {
    for is_match_first in [false, true] {
        let (shop, [(order, _), _]) = shop().await;
        import(&shop, "", &unknown(50)).await;
        let credit = first(&shop).await;
        *shop.world.cluster.latency.lock() = Duration::from_millis(20);
        let other = shop.through(shop.world.another_gateway());
        let give_back = async {
            tokio::time::sleep(Duration::from_millis(if is_match_first { 150 } else { 0 })).await;
            act(&other, "return", &credit).await
        };
        let (matched, returned) = tokio::join!(assign(&shop, &order, &credit, 3_000), give_back);
        assert_ne!(matched.status.is_success(), returned.status.is_success());
        assert_eq!(open(&shop).await.len(), usize::from(matched.status.is_success()));
    }
}

#[tokio::test(start_paused = true)]
async fn crash_leaves_the_money_either_booked_or_listed() {
    for is_reversal in [false, true] {
        for commands in 0..5 {
            let (shop, [(order, _), _]) = shop().await;
            import(&shop, "", &unknown(50)).await;
            let credit = first(&shop).await;
            if is_reversal {
                assign(&shop, &order, &credit, 5_000).await.expect(StatusCode::OK);
            }
            *shop.world.cluster.injected_fault.lock() = Some((commands, InjectedFault::Crash));
            match is_reversal {
                true => reverse_last(&shop, &order, false).await,
                false => assign(&shop, &order, &credit, 5_000).await,
            };
            *shop.world.cluster.injected_fault.lock() = None;
            crate::jobs::recover(&shop.world).await;

            let is_booked = state(&shop, &order).await == "completed";
            assert_eq!(open(&shop).await.len(), usize::from(!is_booked), "{is_reversal} after {commands}");
            if is_booked {
                assert_not_stored(&shop, &unknown(50)).await;
            }
        }
    }
}

#[tokio::test(start_paused = true)]
async fn order_that_is_paid_in_full_takes_a_second_equal_line() {
    let (shop, [(order, reference), _]) = shop().await;
    shop.book(&order, "transfers", json!({"amount": eur(5_000), "day": "2026-11-14"})).await.expect(StatusCode::OK);
    assert_eq!(results(&shop, "", &format!("{HEAD}20.11.2026;Ann;{reference};50\n")).await, ["doubtful duplicate"]);
    let paid = assign(&shop, &order, &first(&shop).await, 5_000).await.expect(StatusCode::OK);
    assert_eq!([&paid["captured"], &paid["refundDue"]], [&eur(10_000), &eur(5_000)]);
}

#[tokio::test(start_paused = true)]
async fn unreferenced_line_is_a_further_payment_after_a_warning() {
    let (shop, [(order, _), _]) = shop().await;
    shop.book(&order, "transfers", json!({"amount": eur(2_500), "day": "2026-11-14"})).await.expect(StatusCode::OK);
    import(&shop, "", &unknown(25)).await;
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    staff.open(LIST).await;
    assert_text(staff.submit(MATCH, &[("order-0", &order.id)]).await, "recorded by hand");
    assert_text(staff.submit(MATCH, &[("order-0", &order.id)]).await, "recorded 1 transfer");
    assert_eq!(state(&shop, &order).await, "completed");
}

#[tokio::test(start_paused = true)]
async fn second_instalment_hides_no_third_one_and_pays_no_other_order() {
    let (shop, [(ann, reference), (bob, _)]) = shop().await;
    shop.book(&ann, "transfers", json!({"amount": eur(1_000), "day": "2026-11-14"})).await.expect(StatusCode::OK);
    for day in [18, 17] {
        let line = import(&shop, "", &format!("{HEAD}{day}.11.2026;Ann;{reference};10\n")).await["items"][0].take();
        assert_eq!(line["reason"], "duplicate");
        assign(&shop, &ann, &line, 1_000).await.expect(StatusCode::OK);
        let again = json!({"amount": eur(1_000), "lineId": line["splitId"]});
        shop.book(&bob, "transfers", again).await.expect_problem(422, "out_of_bounds");
    }
    assert_eq!(shop.get_order(&ann).await["captured"], eur(3_000));
}

/// When the order's first payment was made.
async fn paid_at(shop: &Shop, order: &Order) -> String {
    text(&shop.read(&format!("/orders/{}/transactions", order.id)).await["items"][0]["movedAt"])
}

#[tokio::test(start_paused = true)]
async fn credit_is_matched_on_the_banks_day() {
    let (shop, [(ann, _), (bob, _)]) = shop().await;
    import(&shop, "", &unknown(100)).await;
    let credit = first(&shop).await;
    for _ in 0..2 {
        assert_eq!(assign(&shop, &ann, &credit, 5_000).await.expect(StatusCode::OK)["captured"], eur(5_000));
    }
    assert!(paid_at(&shop, &ann).await.starts_with("2026-11-19"));

    // It is already tomorrow there, but not in UTC.
    shop.set_venue_time_zone("Pacific/Kiritimati").await;
    import(&shop, "", &format!("{HEAD}20.11.2026;Bob;Tickets;50\n")).await;
    tokio::time::sleep(Duration::from_secs(3_600)).await;
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    staff.open(LIST).await;
    staff.submit(MATCH, &[("order-1", &bob.id)]).await;
    staff.submit(MATCH, &[("order-0", &bob.id)]).await;
    assert!(paid_at(&shop, &bob).await.starts_with("2026-11-19T22:00"), "noon on 20 November there");
}

#[tokio::test(start_paused = true)]
async fn confirmation_corrects_a_doubtful_date_and_names_the_rest() {
    let (shop, [(order, reference), _]) = shop().await;
    import(&shop, "", &format!("{HEAD}2025-11-19;Ann;{reference};75\n")).await;
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    assert_text(staff.open(LIST).await, "19 November 2025");
    assert_text(staff.submit(MATCH, &[("order-0", &order.id)]).await, "name=\"day-0\" value=\"2025-11-19\"");
    let typed = [("order-0", &*order.id), ("share-0", "50"), ("day-0", "2026-11-19")];
    assert_text(staff.submit(MATCH, &typed).await, "€25 is still unmatched");
    assert!(paid_at(&shop, &order).await.starts_with("2026-11-19"));
}

#[tokio::test(start_paused = true)]
async fn level_6_matches_lines_without_listing_them() {
    let (shop, [(ann, _), (bob, _)]) = shop_in(World::at_level(6)).await;
    let line = import(&shop, "", &unknown(75)).await["items"][0].take();
    assert_eq!(open(&shop).await, NONE);
    assign(&shop, &ann, &line, 5_000).await.expect(StatusCode::OK);
    shop.book(&bob, "transfers", json!({"amount": eur(2_500)})).await.expect(StatusCode::OK);
    assign(&shop, &bob, &line, 2_500).await.expect_problem(503, "upgrading");
    reverse_last(&shop, &ann, false).await.expect(StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn credit_that_a_later_statement_pays_back_gets_a_warning() {
    let (shop, _) = shop().await;
    import(&shop, "", &unknown(75)).await;
    import(&shop, "", &format!("{HEAD}20.11.2026;Printers Ltd;Posters;-75\n")).await;
    assert_ne!(first(&shop).await["reason"], "reversed");
    import(&shop, "", &format!("{HEAD}20.11.2026;Cy Doe;Saturday;-75\n")).await;
    import(&shop, "", &unknown(75)).await;
    assert_eq!(first(&shop).await["reason"], "reversed");
    assert_text(signed_in(&shop.world, ORGANISATION).await.open(LIST).await, "seems to take this transfer back");
}

#[tokio::test(start_paused = true)]
async fn match_names_an_overpayment_before_it_is_confirmed() {
    let (shop, [(ann, _), _]) = shop().await;
    import(&shop, "", &unknown(79)).await;
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    staff.open(LIST).await;
    assert_text(staff.submit(MATCH, &[("order-0", &ann.id)]).await, "€29 more than the order awaits");
}
