//! A transfer's deadline is the end of a working day at the venue, and moves with the show.

use crate::support::shop::{DAY, HOUR, ORGANISATION, Order, Shop, text};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::json;

/// It is Friday, 20 November. The show is in Vienna on 24 December, and transfers end on Sunday, 20 December.
async fn shop(days: u32) -> Shop {
    let shop = Shop::open(World::new().another_gateway_with_sandbox(), ORGANISATION).await;
    shop.set_venue_time_zone("Europe/Vienna").await;
    shop.offer_transfers(days).await;
    shop
}

async fn reserve(shop: &Shop, seat: &str) -> Order {
    let order = shop.order(seat).await;
    shop.choose_transfer(&order).await;
    order
}

/// In UTC, to the minute.
async fn deadline(shop: &Shop, order: &Order) -> String {
    text(&shop.get_order(order).await["payBy"])[..16].to_owned()
}

async fn move_to(shop: &Shop, start: &str) {
    let path = format!("/showtimes/{}/move", shop.showtime);
    assert!(shop.staff("POST", &path, json!({"startsAt": start})).await.status.is_success());
}

#[tokio::test(start_paused = true)]
async fn deadline_is_the_end_of_a_working_day_at_the_venue() {
    for (days, wanted) in [(1, "2026-11-23T22:59"), (7, "2026-11-27T22:59"), (90, "2026-12-18T22:59")] {
        let shop = shop(days).await;
        assert_eq!(deadline(&shop, &reserve(&shop, "A-1").await).await, wanted, "{days} days");
    }
}

#[tokio::test(start_paused = true)]
async fn deadline_and_last_date_move_with_the_show() {
    let shop = shop(35).await;
    let order = reserve(&shop, "A-1").await;
    let by_card = shop.order("A-2").await;
    let card_deadline = deadline(&shop, &by_card).await;
    for (start, until, wanted) in [
        ("2026-12-10T18:30:00Z", "2026-12-06", "2026-12-04T22:59"),
        ("2026-12-10T18:30:00Z", "2026-12-06", "2026-12-04T22:59"),
        // The 35 days end on Christmas Day.
        ("2027-01-14T18:30:00Z", "2027-01-10", "2026-12-28T22:59"),
        // The last date has passed, but the buyer still gets a working day.
        ("2026-11-24T18:30:00Z", "2026-11-20", "2026-11-23T22:59"),
    ] {
        move_to(&shop, start).await;
        let terms = shop.read(&format!("/showtimes/{}/transfer", shop.showtime)).await;
        assert_eq!((&text(&terms["until"])[..10], &*deadline(&shop, &order).await), (until, wanted), "{start}");
    }
    assert_eq!(deadline(&shop, &by_card).await, card_deadline);
}

#[tokio::test(start_paused = true)]
async fn transfer_after_an_earlier_start_buys_no_tickets() {
    let shop = shop(14).await;
    let order = reserve(&shop, "A-1").await;
    move_to(&shop, "2026-11-20T10:00:00Z").await;
    assert_eq!(deadline(&shop, &order).await, "2026-11-20T09:59");
    shop.run(DAY, HOUR).await;
    let late = shop.book(&order, "transfers", json!({"amount": eur(5_000)})).await.expect(StatusCode::OK);
    assert_eq!(late["state"], "refundDue");
}
