//! The order list and the order page of the back office.

use crate::payments::payment_pages::upload;
use crate::support::browser::{Page, signed_in};
use crate::support::eur;
use crate::support::shop::{ORGANISATION, Shop, text};
use serde_json::json;
use vestibule_fakes::Service;

/// The order numbers in the rows of the list.
fn listed(page: &Page) -> Vec<String> {
    let cells = page.html.split("class=\"order-number\"").skip(1);
    cells.map(|rest| rest.split(['>', '<']).nth(1).unwrap().to_owned()).collect()
}

#[track_caller]
fn assert_text(page: &Page, text: &str) {
    assert!(page.contains(text), "no {text:?} in {}", page.html);
}

/// A shop with a paid order for €100, and then one for €50 that awaits a transfer.
async fn shop_with_orders() -> (Shop, vestibule_fakes::Fake, [crate::support::shop::Order; 2]) {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    shop.offer_transfers(7).await;
    let paid = shop.order_of(json!({"seats": ["Stalls-B-1", "Stalls-B-2"]})).await;
    shop.buy(&fake, &paid).await;
    let unpaid = shop.order("A-2").await;
    shop.choose_transfer(&unpaid).await;
    (shop, fake, [paid, unpaid])
}

#[tokio::test(start_paused = true)]
async fn order_list_is_counted_filtered_sorted_and_exported() {
    let (shop, _fake, _) = shop_with_orders().await;
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let page = staff.open("/organiser/orders").await;
    assert_text(page, "2 orders");
    assert_text(page, "Bank transfer");
    let [unpaid, paid] = <[String; 2]>::try_from(listed(page)).unwrap();
    assert!(paid.ends_with("-0001") && unpaid.ends_with("-0002"), "{paid} {unpaid}");
    for (query, expected) in [
        ("sort=oldest", vec![&paid, &unpaid]),
        ("sort=highest", vec![&paid, &unpaid]),
        ("sort=lowest", vec![&unpaid, &paid]),
        ("from=2026-11-20&to=2026-11-20", vec![&unpaid, &paid]),
        ("from=2026-11-21", vec![]),
        ("to=2026-11-19", vec![]),
    ] {
        let found = listed(staff.open(&format!("/organiser/orders?{query}")).await);
        assert_eq!(found.iter().collect::<Vec<_>>(), expected, "{query}");
    }
    for query in ["from=soon", "from=2026-11-21&to=2026-11-20"] {
        assert_eq!(staff.open(&format!("/organiser/orders?{query}")).await.status, 422, "{query}");
    }

    let file = &staff.open("/organiser/orders?state=completed&format=csv").await.html;
    assert!(file.lines().count() == 2 && file.contains(&format!("\"{paid}\",\"2026-11-20\"")), "{file}");
    assert!(file.contains(r#""Stalls B 1, 2",100.00,100.00,0.00,"EUR""#), "{file}");
    let mut stranger = signed_in(&shop.world, "Opera").await;
    assert_eq!(stranger.open("/organiser/orders?format=csv").await.html.lines().count(), 1);
}

#[tokio::test(start_paused = true)]
async fn orders_are_found_by_seat_reference_and_ticket_link() {
    let (shop, _fake, [paid, unpaid]) = shop_with_orders().await;
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let html = &staff.open(&format!("/organiser/orders/{}?link=1", paid.id)).await.html.replace("&#x2f;", "/");
    let code = html.split_once("/t/").unwrap().1.split('"').next().unwrap().to_owned();
    let reference = text(&shop.read(&format!("/orders/{}/transactions", unpaid.id)).await["transfer"]["reference"]);
    let mut stranger = signed_in(&shop.world, "Opera").await;
    for (query, number) in [("B2", "-0001"), ("stalls+b2", "-0001"), (&code, "-0001"), (&reference, "-0002")] {
        let path = format!("/organiser/orders?q={query}");
        let found = listed(staff.open(&path).await);
        assert!(found.len() == 1 && found[0].ends_with(number), "{query}: {found:?}");
        assert!(listed(stranger.open(&path).await).is_empty(), "{query}");
    }
}

#[tokio::test(start_paused = true)]
async fn amount_is_refunded_once_and_appears_once_in_the_timeline() {
    let (shop, _fake, [paid, _]) = shop_with_orders().await;
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let path = format!("/organiser/orders/{}", paid.id);
    let refund = format!("{path}/refund");
    let mut colleague = staff.at(&shop.world);
    staff.open(&path).await;
    for amount in ["", "0", "-5", "ten", "100.01"] {
        assert_eq!(
            staff.submit(&refund, &[("part", "amount"), ("refundAmount", amount)]).await.status,
            422,
            "{amount}"
        );
    }
    let typed = [("part", "amount"), ("refundAmount", "12.50"), ("reason", "Restricted view")];
    colleague.open(&path).await;
    colleague.submit(&refund, &typed).await;
    assert_text(staff.submit(&refund, &typed).await, "The tickets will stay valid");
    let page = staff.submit(&refund, &[]).await;
    let timeline = page.html.split_once("class=\"activity\"").unwrap().1.split_once("</ol>").unwrap().0;
    let staff_entries: Vec<&str> = timeline.split("<li").filter(|entry| entry.contains("class=\"actor\"")).collect();
    assert!(staff_entries.len() == 1 && staff_entries[0].contains("Refund of €12.50 issued"), "{timeline}");
    assert_text(colleague.submit(&refund, &[]).await, "Nothing was refunded twice");

    let order = shop.until(&paid, "refunded", eur(1_250)).await;
    assert_eq!((order["seats"].as_array().unwrap().len(), &order["refundDue"]), (2, &eur(0)));
}

#[tokio::test(start_paused = true)]
async fn staff_see_payment_instructions_and_extend_the_deadline() {
    let (shop, _fake, [_, unpaid]) = shop_with_orders().await;
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let path = format!("/organiser/orders/{}", unpaid.id);
    assert_text(staff.open(&path).await, "DE89 3704 0044 0532 0130 00");
    let extend = format!("{path}/deadline");
    let before = shop.get_order(&unpaid).await["payBy"].clone();
    for day in ["", "2026-11-21", "2099-01-01"] {
        assert_eq!(staff.submit(&extend, &[("payBy", day)]).await.status, 422, "{day}");
    }
    assert_eq!(shop.get_order(&unpaid).await["payBy"], before);
    assert_text(staff.submit(&extend, &[("payBy", "2026-12-03")]).await, "extended the payment deadline");
    assert!(text(&shop.get_order(&unpaid).await["payBy"]).starts_with("2026-12-03T"));
}

#[tokio::test(start_paused = true)]
async fn order_number_in_a_statement_line_is_suggested_but_not_recorded() {
    let (shop, _fake, [_, unpaid]) = shop_with_orders().await;
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let number = listed(staff.open("/organiser/orders").await).remove(0);
    let file = format!("Date;Name;Reference;Amount\n20.11.2026;Ann Byrne;Tickets {number}, thanks;50,00\n");
    staff.page = upload(&shop, "statement", &file).await;
    let page = staff.submit("/organiser/money/statement", &[("action", "book")]).await;
    assert_text(page, &format!("name=\"order-0\" value=\"{number}\""));
    assert_eq!(shop.get_order(&unpaid).await["state"], "pendingPayment");
}
