//! Checks at the end of a run that every gateway shows the last event of every showtime. Then reads the ledger for a
//! checker to compare.

use super::browser::{Browser, GatewayChoice};
use super::raw_http::Request;
use crate::visits::{HttpAction, Said};
use crate::workload::{Shop, Stage};
use serde_json::Value;
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_engine::Currency;

/// Waits until the cluster is idle, and then until every gateway has caught up.
pub(super) async fn inspect(mut browser: Browser, shop: &Shop) {
    while shop.stage() < Stage::Still {
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    let catalogue = browser.catalogue.clone();
    for via in (1..=browser.gateways()).map(GatewayChoice::Gateway) {
        for &showtime in &catalogue.showtimes {
            let last = shop.web.last_event(showtime);
            while !matches!(browser.get_seats(via, showtime, true).await, Said::Seats(seen) if seen.sequence >= last) {
                browser.pause(50..=200).await;
            }
            while !matches!(browser.get_queue(via, showtime).await, Said::Line(seen) if seen.sequence >= last) {
                browser.pause(50..=200).await;
            }
        }
    }
    if let Some(token) = shop.web.token() {
        loop {
            let headers = vec![("authorization", format!("Bearer {}", token.as_str()))];
            let request = Request { method: "GET", path: "/ledger".to_owned(), headers, body: String::new() };
            let gateway = browser.random_gateway();
            if !matches!(
                browser.send(gateway, None, HttpAction::SeeLedger, request, read_ledger).await,
                Said::Unknown(_)
            ) {
                break;
            }
            browser.pause(50..=200).await;
        }
    }
    shop.web.mark_inspected();
}

fn read_ledger(ledger: &Value) -> Option<Said> {
    let mut sums = BTreeMap::new();
    for line in ledger["items"].as_array()? {
        let order = line["orderId"].as_str()?.parse().ok()?;
        let money = &line["amount"];
        *sums.entry((order, Currency::new(money["currency"].as_str()?)?)).or_default() += money["amount"].as_i64()?;
    }
    Some(Said::Ledger(sums))
}
