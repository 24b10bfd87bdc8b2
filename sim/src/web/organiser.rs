//! The organiser's HTTP workload: changes the sale, pauses the queue, blocks seats and refunds orders.

use super::browser::{Browser, GatewayChoice};
use crate::options::Options;
use crate::options::market::pick_admission_limits;
use crate::visits::{HttpAction, Said};
use crate::workload::{Shop, Stage};
use std::collections::BTreeSet;
use std::time::Duration;
use vestibule_client::bodies::blocked::{BlockInput, UnblockInput};
use vestibule_client::bodies::orders::{PlacesInput, RefundInput, RefundedBody};
use vestibule_client::bodies::queue::MessageInput;
use vestibule_client::bodies::sale::{AdmissionInput, SaleInput};
use vestibule_client::{Client, Error, MoneyInput, Token, endpoints};
use vestibule_engine::{Method, OrderId, SeatId, ShowtimeId};
use vestibule_fakes::Service;

/// Runs the sale until the run closes.
pub(super) async fn run_organiser(browser: Browser, options: &Options, shop: &Shop) {
    let mut promoter = HttpOrganiser { browser, refunded: BTreeSet::new() };
    let token = loop {
        if let Some(token) = shop.web.token() {
            break token;
        }
        if shop.stage() >= Stage::Closing {
            return;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    };
    while shop.stage() < Stage::Closing && !shop.is_organiser_idle {
        promoter.browser.pause(200..=1_500).await;
        let index = promoter.browser.dice.index(promoter.browser.catalogue.showtimes.len());
        let showtime = promoter.browser.catalogue.showtimes[index];
        promoter.act(&token, showtime, options.market.methods[index], shop.has_sold(), options).await;
    }
}

struct HttpOrganiser {
    browser: Browser,
    refunded: BTreeSet<OrderId>,
}

impl HttpOrganiser {
    /// Sends a request. If `is_required` is set, retries until it is answered.
    async fn send_request<T, F: Future<Output = Result<T, Error>>>(
        &mut self,
        showtime: ShowtimeId,
        what: &str,
        is_required: bool,
        request: impl Fn(Client<super::net::HttpConnector>) -> F,
    ) {
        loop {
            let via = self.browser.random_gateway_choice();
            let action = HttpAction::Organise(showtime, what.to_owned());
            let asked = request(self.browser.client(via));
            let (said, _) = self.browser.record_call(via, None, action, asked, |_| Some(Said::Done)).await;
            if !is_required || matches!(said, Said::Done | Said::Refused(..)) {
                return;
            }
            self.browser.pause(50..=200).await;
        }
    }

    async fn act(&mut self, token: &Token, showtime: ShowtimeId, method: Method, has_sold: bool, options: &Options) {
        let id = vestibule_client::ShowtimeId(showtime.to_string());
        let id = &id;
        match self.browser.dice.within(0..=99) {
            0..=29 if options.market.is_steady => {}
            0..=29 => {
                let (rate, active_max) = pick_admission_limits(&mut self.browser.dice, has_sold);
                let rate_per_minute = Some(rate);
                let max_active = Some(active_max);
                let admission = AdmissionInput { rate_per_minute, max_active, ..AdmissionInput::default() };
                let hold_max = options.hold_ttl.as_secs().max(1);
                let hold_seconds = self.browser.dice.percent(30).then(|| self.browser.dice.within(1..=hold_max));
                let change = SaleInput { admission: Some(admission), hold_seconds, ..SaleInput::default() };
                let change = &change;
                let request = |client: Client<_>| async move {
                    client.call(&endpoints::CHANGE_SALE, id).json(change).token(token).await
                };
                self.send_request(showtime, "change the sale", false, request).await;
            }
            30..=49 if method != Method::Passthrough => {
                let key = self.browser.client(GatewayChoice::Any).new_key();
                let key = &key;
                let request = |client: Client<_>| async move {
                    client.call(&endpoints::PAUSE_LINE, id).token(token).key(key).await
                };
                self.send_request(showtime, "pause", false, request).await;
                self.browser.pause(100..=1_000).await;
                let key = self.browser.client(GatewayChoice::Any).new_key();
                let key = &key;
                let request = |client: Client<_>| async move {
                    client.call(&endpoints::RESUME_LINE, id).token(token).key(key).await
                };
                // A queue that stayed paused would end the sale.
                self.send_request(showtime, "resume", true, request).await;
            }
            50..=69 => {
                let count = self.browser.dice.within(1..=4);
                let all = self.browser.catalogue.seat_map.seat_count();
                let chosen: Vec<SeatId> = (0..count).map(|_| SeatId(self.browser.dice.index(all) as u32)).collect();
                let seats: Vec<String> = chosen.into_iter().map(|seat| self.browser.label(seat)).collect();
                let key = &self.browser.client(GatewayChoice::Any).new_key();
                let block =
                    &BlockInput { seats: seats.clone(), reason: "sound desk".to_owned(), ..BlockInput::default() };
                let unblock = &UnblockInput { seats };
                let request = |client: Client<_>| async move {
                    client.call(&endpoints::BLOCK_SEATS, id).json(block).token(token).key(key).await
                };
                self.send_request(showtime, "keep seats back", false, request).await;
                self.browser.pause(100..=1_000).await;
                let request = |client: Client<_>| async move {
                    client.call(&endpoints::UNBLOCK_SEATS, id).json(unblock).token(token).await
                };
                self.send_request(showtime, "put seats on sale again", true, request).await;
            }
            70..=89 => {
                let Some(order) = self.browser.web.take_sold() else { return };
                // Mollie delays a second refund of the same amount by an hour, which outlasts the run.
                if matches!(self.browser.web.books.fake(), Some((Service::Mollie, _))) && !self.refunded.insert(order) {
                    return;
                }
                let key = self.browser.client(GatewayChoice::Any).new_key();
                let order_id = vestibule_client::OrderId(order.to_string());
                // Refund the whole order, one standing place (which the order may not have), or a small amount as
                // compensation.
                let mut refund = RefundInput { reason: "the singer is ill".to_owned(), ..RefundInput::default() };
                match self.browser.dice.within(0..=2) {
                    0 => {}
                    1 => {
                        let area = self.browser.dice.pick(&self.browser.catalogue.seat_map.areas).name.clone();
                        refund.places = Some(PlacesInput { area, quantity: 1 });
                    }
                    _ => refund.amount = Some(MoneyInput { amount: 100, currency: "EUR".to_owned() }),
                }
                let client = self.browser.client(GatewayChoice::Any);
                let key = &key;
                let asked = client.call(&endpoints::REFUND_ORDER, &order_id).json(&refund).token(token).key(key);
                let browser = &self.browser;
                let read = |refunded: &RefundedBody| browser.read_order(&refunded.order);
                browser.record_call(GatewayChoice::Any, Some(key), HttpAction::Refund(order), asked, read).await;
            }
            _ => {
                let key = &self.browser.client(GatewayChoice::Any).new_key();
                let message = &MessageInput { text: Some("soon".to_owned()) };
                let request = |client: Client<_>| async move {
                    client.call(&endpoints::SET_MESSAGE, id).json(message).token(token).key(key).await
                };
                self.send_request(showtime, "say something", false, request).await;
            }
        }
    }
}
