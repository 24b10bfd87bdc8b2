//! A browser's whole visit to a tour: it waits for its turn and buys, or it checks its place at the end.

use super::super::browser::{Browser, Entrant, attribute};
use super::super::site::LIMIT;
use super::sale::{Purchase, Sale, preferred_dates};
use crate::http::Answer;
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::{Instant, sleep};

/// Limits the last page loads, which real browsers would not make.
static LAST_PAGE_SLOTS: Semaphore = Semaphore::const_new(256);

pub(super) async fn visit(mut browser: Browser, due: Instant, sale: Arc<Sale>) -> Entrant {
    let entrant = browser.enter_draw(due).await;
    let called = tokio::select! {
        status = browser.wait_for_turn(entrant.place) => Some(status),
        () = sale.ended() => None,
    };
    browser.close_stream();
    // The boxes keep a waiting browser's task small.
    match called {
        Some(status) => Box::pin(take_turn(browser, &status, &sale)).await,
        None => {
            let _slot = LAST_PAGE_SLOTS.acquire().await;
            Box::pin(check_place(browser, entrant.place, &sale)).await;
        }
    }
    entrant
}

fn ticket_on(page: &Answer) -> &str {
    attribute(page, r#"name="ticket" value="#)
}

async fn check_place(mut browser: Browser, place: u64, sale: &Sale) {
    let page = browser.open_page("last page", Instant::now()).await;
    if attribute(&page, "data-stand=") == "called" {
        // The call came too shortly before the end for a poll to show it.
        return browser.submit("leave", &format!("ticket={}", ticket_on(&page))).await;
    }
    assert_eq!(attribute(&page, "data-place=").parse(), Ok(place));
    if sale.receipt.get().is_none() {
        let path = format!("{}/queue/entries/{}/receipt", browser.site.api, ticket_on(&page));
        let receipt = browser.send("receipt", path, "", Instant::now()).await;
        sale.receipt.get_or_init(|| receipt.body().to_owned());
    }
}

/// Claims the turn on the page, and buys with the API, as the seat map's script does.
async fn take_turn(mut browser: Browser, status: &Value, sale: &Sale) {
    let mut page = browser.open_page("called page", Instant::now()).await;
    // This gateway's cached status may be older than the other's.
    while ["before", "waiting"].contains(&attribute(&page, "data-stand=")) {
        sleep(Duration::from_secs(2)).await;
        page = browser.open_page("called page", Instant::now()).await;
    }
    assert_eq!(attribute(&page, "data-stand="), "called");
    let ticket = format!("ticket={}", ticket_on(&page));
    browser.submit("claim", &ticket).await;
    browser.open_page("dates page", Instant::now()).await;
    for date in preferred_dates(status, browser.id) {
        browser.send("seats", format!("/api/v1/showtimes/{date}/seats"), "", Instant::now()).await;
        let best = json!({"best": {"quantity": LIMIT}});
        let held = post(&mut browser, "hold", &format!("showtimes/{date}/holds"), best).await;
        if held.status == 409 {
            continue;
        }
        let order = json!({"holdId": held.text("holdId"), "email": format!("{}@example.org", browser.id)});
        let order = post(&mut browser, "order", "orders", order).await;
        let id = order.text("orderId");
        let card = json!({"method": {"type": "card", "token": "tok_ok"}});
        post(&mut browser, "pay", &format!("orders/{id}/payments"), card).await;
        let amount = order.json()["total"]["amount"].as_i64().expect("an order has a total");
        return sale.record(Purchase { order: id.parse().expect("an id"), date, amount });
    }
    browser.submit("leave", &ticket).await;
}

async fn post(browser: &mut Browser, step: &'static str, path: &str, body: Value) -> Answer {
    browser.send(step, format!("/api/v1/{path}"), &body.to_string(), Instant::now()).await
}
