//! Visitors: buyers who use the HTTP API. They queue, view and hold seats, order and pay. They retry unanswered
//! requests and occasionally attempt forbidden actions.

mod hosted_payment;

use super::browser::{Browser, GatewayChoice, ParsedResponse};
use crate::options::Options;
use crate::visits::{HoldSeen, HttpAction, PaymentStatus, Said};
use crate::workload::{Shop, Stage};
use data_encoding::HEXLOWER_PERMISSIVE;
use std::time::Duration;
use vestibule_client::bodies::draw::{DrawBody, ReceiptBody};
use vestibule_client::bodies::holds::HoldInput;
use vestibule_client::bodies::orders::OrderBody;
use vestibule_client::bodies::queue::{AdmissionGrant, TicketBody};
use vestibule_client::{BestSeats, HoldRequest, TicketState, Token, endpoints};
use vestibule_engine::{
    DrawBundle, Entrants, HoldId, Inclusion, Method, OrderId, SeatId, ShowtimeId, TicketId, TicketNumber,
};

/// How long before their order expires slow buyers pay.
const PAY_BEFORE: Duration = Duration::from_millis(500);
/// How many times a visitor checks whether it is their turn.
const POLLS_MAX: usize = 20;

/// Buys until the run closes, then checks that every gateway still serves every showtime.
pub(super) async fn visit(browser: Browser, options: &Options, shop: &Shop) {
    let mut visitor = Visitor { browser, options, shop };
    while shop.stage() < Stage::Closing {
        let think_max = u64::try_from(options.think_max.as_millis()).unwrap_or(u64::MAX);
        visitor.browser.pause(0..=think_max).await;
        visitor.visit_once().await;
    }
    visitor.check_all_gateways().await;
}

struct Visitor<'a> {
    browser: Browser,
    options: &'a Options,
    shop: &'a Shop,
}

fn id(showtime: ShowtimeId) -> vestibule_client::ShowtimeId {
    vestibule_client::ShowtimeId(showtime.to_string())
}

impl Visitor<'_> {
    fn percent(&mut self, percent: u64) -> bool {
        self.browser.dice.percent(percent)
    }

    async fn visit_once(&mut self) {
        let Some(access) = self.browser.become_guest().await else { return };
        let index = self.browser.dice.index(self.browser.catalogue.showtimes.len());
        let showtime = self.browser.catalogue.showtimes[index];
        let via = self.browser.random_gateway_choice();
        self.browser.get_queue(via, showtime).await;
        if self.options.market.methods[index] == Method::Passthrough || self.percent(6) {
            // If there is a queue, this visitor tries to skip it.
            self.shop(&access, &access, showtime).await;
        } else {
            self.queue_and_shop(&access, showtime).await;
            while self.percent(30) && self.shop.stage() < Stage::Closing {
                // The visitor rejoins, whether they bought, missed their turn or gave up.
                self.queue_and_shop(&access, showtime).await;
            }
        }
    }

    async fn queue_and_shop(&mut self, access: &Token, showtime: ShowtimeId) {
        let Some((mut ticket, own)) = self.join(access, showtime).await else { return };
        if self.percent(15) {
            self.join(access, showtime).await;
        }
        // The ticket's own token works too.
        let mut token = if self.percent(50) { own } else { access.clone() };
        // Some visitors fetch the entrants before the result of the draw can be known.
        if ticket.number.0.is_multiple_of(3) {
            self.get_draw(&token, ticket).await;
        }
        let mut has_timeout = self.wait(&token, ticket).await;
        if has_timeout && self.percent(10) {
            // The visitor is idle for too long and misses their turn. Rejoining restores their queue position.
            self.stay_idle(Duration::from_millis(self.options.market.admission.claim_ttl.0)).await;
            let Some((again, own)) = self.join(access, showtime).await else { return };
            ticket = again;
            token = own;
            has_timeout = self.wait(&token, ticket).await;
        }
        if !has_timeout {
            let showtime = id(showtime);
            let ticket_id = vestibule_client::TicketId(ticket.to_string());
            let client = self.browser.client(GatewayChoice::Any);
            let asked = client.call(&endpoints::LEAVE_LINE, (&showtime, &ticket_id)).token(&token);
            self.browser
                .record_call(GatewayChoice::Any, None, HttpAction::Leave(ticket), asked, |()| Some(Said::Done))
                .await;
            return;
        }
        if self.percent(30) {
            self.get_draw(&token, ticket).await;
        }
        let Some(admission) = self.claim(&token, ticket).await else { return };
        if self.percent(12) {
            // The visitor goes idle without leaving the queue. Some return and continue.
            self.stay_idle(self.options.web.away).await;
            if self.percent(50) {
                return;
            }
        }
        for _ in 0..self.browser.dice.within(1..=2) {
            self.shop(access, &admission, showtime).await;
        }
        self.get_ticket(&token, ticket).await;
    }

    /// Does nothing for this long, or until the run closes.
    async fn stay_idle(&mut self, span: Duration) {
        let until = tokio::time::Instant::now() + span;
        while tokio::time::Instant::now() < until && self.shop.stage() < Stage::Closing {
            self.browser.pause(100..=300).await;
        }
    }

    async fn join(&mut self, access: &Token, showtime: ShowtimeId) -> Option<(TicketId, Token)> {
        let via = self.browser.random_gateway_choice();
        let client = self.browser.client(via);
        let browser = &self.browser;
        let id = id(showtime);
        let asked = client.join(access, &id);
        let (said, ticket) = browser
            .record_call(via, None, HttpAction::Join(showtime), asked, |ticket| browser.read_ticket(ticket))
            .await;
        let Said::Ticket(seen) = said else { return None };
        Some((seen.ticket, ticket?.ticket_token?))
    }

    async fn get_ticket(&mut self, token: &Token, ticket: TicketId) -> Option<TicketState> {
        let via = self.browser.random_gateway_choice();
        let client = self.browser.client(via);
        let showtime = id(ticket.queue.showtime());
        let ticket_id = vestibule_client::TicketId(ticket.to_string());
        let browser = &self.browser;
        let asked = client.ticket(token, &showtime, &ticket_id);
        let read = |ticket: &TicketBody| browser.read_ticket(ticket);
        match browser.record_call(via, None, HttpAction::SeeTicket(ticket), asked, read).await.0 {
            Said::Ticket(seen) => Some(seen.state),
            _ => None,
        }
    }

    /// Waits to be called. Some buyers give up, and some try before their turn.
    async fn wait(&mut self, token: &Token, ticket: TicketId) -> bool {
        for _ in 0..POLLS_MAX {
            if self.percent(4) || self.shop.stage() >= Stage::Closing {
                return false;
            }
            if self.percent(5) {
                return true;
            }
            let state = self.get_ticket(token, ticket).await;
            if state.is_some_and(|state| !matches!(state, TicketState::Prequeue | TicketState::Waiting)) {
                return true;
            }
            let via = self.browser.random_gateway_choice();
            self.browser.get_queue(via, ticket.queue.showtime()).await;
            self.browser.pause(100..=500).await;
        }
        false
    }

    async fn claim(&mut self, token: &Token, ticket: TicketId) -> Option<Token> {
        let via = self.browser.random_gateway_choice();
        let client = self.browser.client(via);
        let showtime = id(ticket.queue.showtime());
        let ticket_id = vestibule_client::TicketId(ticket.to_string());
        let asked = client.claim(token, &showtime, &ticket_id);
        let read = |admission: &AdmissionGrant| Some(Said::Admitted(admission.expires_at.into()));
        let (_, admission) = self.browser.record_call(via, None, HttpAction::Claim(ticket), asked, read).await;
        admission.map(|admission| admission.admission_token)
    }

    async fn get_draw(&mut self, token: &Token, ticket: TicketId) {
        let client = self.browser.client(GatewayChoice::Any);
        let showtime = id(ticket.queue.showtime());
        let ticket_id = vestibule_client::TicketId(ticket.to_string());
        let asked = client.call(&endpoints::GET_DRAW, &showtime);
        self.browser
            .record_call(GatewayChoice::Any, None, HttpAction::SeeDraw(ticket.queue.showtime()), asked, read_draw)
            .await;
        let asked = client.call(&endpoints::GET_RECEIPT, (&showtime, &ticket_id)).token(token);
        self.browser.record_call(GatewayChoice::Any, None, HttpAction::SeeReceipt(ticket), asked, read_receipt).await;
    }

    fn random_hold_request(&mut self) -> HoldRequest {
        let quantity = self.browser.dice.within(1..=4) as u32;
        if self.percent(10) {
            let area = self.browser.dice.pick(&self.browser.catalogue.seat_map.areas).name.clone();
            return HoldRequest::Area { area, quantity };
        }
        if self.percent(self.options.market.best) {
            let together = Some(self.percent(50));
            return HoldRequest::Best { best: BestSeats { quantity, together, ..BestSeats::default() } };
        }
        let count = self.browser.catalogue.seat_map.seat_count();
        let wanted = if self.options.market.storm && self.percent(80) { count.min(12) } else { count };
        let seats = (0..quantity).map(|_| SeatId(self.browser.dice.index(wanted) as u32)).collect::<Vec<_>>();
        HoldRequest::Seats { seats: seats.into_iter().map(|seat| self.browser.label(seat)).collect() }
    }

    async fn hold(
        &mut self,
        token: &Token,
        showtime: ShowtimeId,
        wish: &HoldRequest,
        key: &vestibule_client::IdempotencyKey,
    ) -> Said {
        let body = serde_json::to_string(&HoldInput::from(wish)).expect("a hold request serialises");
        let action = HttpAction::Hold(showtime, body);
        let again = self.options.web.again;
        let showtime = id(showtime);
        let request = |client: vestibule_client::Client<_>| {
            let showtime = &showtime;
            async move { client.hold(token, showtime, wish, key).await }
        };
        self.browser.send_with_retries(again, key, action, request, |browser, hold| browser.read_hold(hold)).await
    }

    /// Fetches the seats, holds some and may order them. `token` authorises the hold.
    async fn shop(&mut self, access: &Token, token: &Token, showtime: ShowtimeId) {
        let via = self.browser.random_gateway_choice();
        let afresh = self.percent(30);
        self.browser.get_seats(via, showtime, afresh).await;
        let wish = self.random_hold_request();
        let key = self.browser.client(GatewayChoice::Any).new_key();
        let said = self.hold(token, showtime, &wish, &key).await;
        if self.percent(8) {
            // A used idempotency key must not work for a different request.
            let other = self.random_hold_request();
            self.hold(token, showtime, &other, &key).await;
        }
        let Said::Hold(hold) = said else { return };
        self.browser.get_seats(via, showtime, false).await;
        self.browser.pause(0..=400).await;
        if self.percent(20) {
            self.get_hold(token, hold.hold).await;
        }
        if self.percent(25) {
            self.extend(token, hold.hold).await;
        }
        match self.browser.dice.within(0..=99) {
            0..=69 => self.order(access, token, &hold).await,
            70..=86 => self.release(token, hold.hold).await,
            _ => {}
        }
    }

    async fn get_hold(&mut self, token: &Token, hold: HoldId) {
        let via = self.browser.random_gateway_choice();
        let client = self.browser.client(via);
        let hold_id = vestibule_client::HoldId(hold.to_string());
        let browser = &self.browser;
        let asked = client.call(&endpoints::GET_HOLD, &hold_id).token(token);
        browser.record_call(via, None, HttpAction::SeeHold(hold), asked, |hold| browser.read_hold(hold)).await;
    }

    async fn extend(&mut self, token: &Token, hold: HoldId) {
        let key = self.browser.client(GatewayChoice::Any).new_key();
        let again = self.options.web.again;
        let hold_id = vestibule_client::HoldId(hold.to_string());
        let request = |client: vestibule_client::Client<_>| {
            let hold_id = &hold_id;
            let key = &key;
            async move { client.call(&endpoints::EXTEND_HOLD, hold_id).token(token).key(key).await }
        };
        self.browser
            .send_with_retries(again, &key, HttpAction::Extend(hold), request, |browser, hold| browser.read_hold(hold))
            .await;
    }

    async fn release(&mut self, token: &Token, hold: HoldId) {
        let via = self.browser.random_gateway_choice();
        let client = self.browser.client(via);
        let hold_id = vestibule_client::HoldId(hold.to_string());
        let asked = client.call(&endpoints::RELEASE_HOLD, &hold_id).token(token);
        self.browser.record_call(via, None, HttpAction::Release(hold), asked, |()| Some(Said::Done)).await;
        self.browser.get_seats(via, hold_showtime(self, hold), false).await;
    }

    async fn order(&mut self, access: &Token, token: &Token, hold: &HoldSeen) {
        let key = self.browser.client(GatewayChoice::Any).new_key();
        let again = self.options.web.again;
        let hold_id = vestibule_client::HoldId(hold.hold.to_string());
        let request = |client: vestibule_client::Client<_>| {
            let hold_id = &hold_id;
            let key = &key;
            async move { client.order(token, hold_id, "visitor@example.org", key).await }
        };
        let read = |browser: &Browser, order: &OrderBody| browser.read_order(order);
        let Said::Order(order) =
            self.browser.send_with_retries(again, &key, HttpAction::Order(hold.hold), request, read).await
        else {
            return;
        };
        self.browser.pause(0..=400).await;
        match self.browser.dice.within(0..=99) {
            _ if self.percent(self.options.web.provider.pages.used) || !self.shop.web.books.takes_tokens() => {
                self.pay_on_hosted_page(access, order.order).await
            }
            0..=39 => self.pay(access, order.order, "tok_ok").await,
            40..=54 => self.pay_twice(access, order.order).await,
            55..=59 => {
                // Pay at the last moment, so that the order may expire while the provider processes the charge.
                tokio::time::sleep(self.options.payment_ttl.saturating_sub(PAY_BEFORE)).await;
                self.pay_once(access, order.order, "tok_ok").await;
            }
            60..=74 => {
                self.pay(access, order.order, "tok_declined").await;
                self.pay(access, order.order, "tok_ok").await;
            }
            75..=80 => {
                tokio::time::sleep(self.options.payment_ttl).await;
                self.pay(access, order.order, "tok_ok").await;
            }
            81..=92 => self.cancel(access, order.order).await,
            _ => {}
        }
        self.browser.get_order(access, order.order).await;
        let via = self.browser.random_gateway_choice();
        self.browser.get_seats(via, hold.showtime, false).await;
    }

    /// Pays for an order. If the outcome stays unknown, some visitors pay again, and one of the two payments must be
    /// refunded.
    async fn pay(&mut self, access: &Token, order: OrderId, card: &str) {
        if matches!(self.pay_once(access, order, card).await, Said::Unknown(_)) && self.percent(50) {
            self.pay_once(access, order, card).await;
        }
    }

    async fn pay_once(&mut self, access: &Token, order: OrderId, card: &str) -> Said {
        if !self.shop.web.books.takes_tokens() {
            return Said::NotDone("the provider takes no card tokens".to_owned());
        }
        let key = self.browser.client(GatewayChoice::Any).new_key();
        let again = self.options.web.again;
        let order_id = vestibule_client::OrderId(order.to_string());
        let request = |client: vestibule_client::Client<_>| {
            let order_id = &order_id;
            let key = &key;
            async move { client.pay(access, order_id, card, key).await }
        };
        let action = HttpAction::Pay(order, card.to_owned());
        let said = self
            .browser
            .send_with_retries(again, &key, action, request, |browser, paid| browser.read_payment(paid))
            .await;
        self.record_paid(&said);
        said
    }

    /// Simulates a double click or two tabs: two concurrent payments with different idempotency keys. If neither is
    /// known to have succeeded, some visitors pay again.
    async fn pay_twice(&mut self, access: &Token, order: OrderId) {
        let gateways = [self.browser.random_gateway_choice(), self.browser.random_gateway_choice()];
        let keys = [(); 2].map(|()| self.browser.client(GatewayChoice::Any).new_key());
        let browser = &self.browser;
        let order_id = &vestibule_client::OrderId(order.to_string());
        let pay = |via, key| async move {
            let client = browser.client(via);
            let action = HttpAction::Pay(order, "tok_ok".to_owned());
            let asked = client.pay(access, order_id, "tok_ok", key);
            browser.record_call(via, Some(key), action, asked, |paid| browser.read_payment(paid)).await.0
        };
        let (one, other) = futures::join!(pay(gateways[0], &keys[0]), pay(gateways[1], &keys[1]));
        if !self.record_paid(&one) && !self.record_paid(&other) && self.percent(50) {
            self.pay_once(access, order, "tok_ok").await;
        }
    }

    /// Records a paid order for the organiser to refund. Returns whether the order was paid.
    fn record_paid(&self, said: &Said) -> bool {
        let (Said::Payment(_, status, seen) | Said::Page(_, status, seen)) = said else { return false };
        let is_sold = *status == PaymentStatus::Succeeded && seen.state == vestibule_client::OrderState::Completed;
        if is_sold {
            self.browser.web.record_sold(seen.order);
        }
        is_sold
    }

    async fn cancel(&mut self, access: &Token, order: OrderId) {
        let key = self.browser.client(GatewayChoice::Any).new_key();
        let again = self.options.web.again;
        let order_id = vestibule_client::OrderId(order.to_string());
        let request = |client: vestibule_client::Client<_>| {
            let order_id = &order_id;
            let key = &key;
            async move { client.call(&endpoints::CANCEL_ORDER, order_id).token(access).key(key).await }
        };
        self.browser
            .send_with_retries(again, &key, HttpAction::Cancel(order), request, |browser, order| {
                browser.read_order(order)
            })
            .await;
    }

    /// Checks, after all faults have ended, that every gateway responds for every showtime.
    async fn check_all_gateways(&mut self) {
        for gateway in 1..=self.browser.gateways() {
            let via = GatewayChoice::Gateway(gateway);
            loop {
                let client = self.browser.client(via);
                let asked = client.call(&endpoints::IS_READY, ()).bytes();
                if self.browser.record_call(via, None, HttpAction::SeeHealth, asked, |_| Some(Said::Done)).await.0
                    == Said::Done
                {
                    break;
                }
                self.browser.pause(50..=200).await;
            }
            let access = loop {
                if let Some(access) = self.browser.become_guest().await {
                    break access;
                }
                self.browser.pause(50..=200).await;
            };
            for showtime in self.browser.catalogue.showtimes.clone() {
                while !matches!(self.browser.get_queue(via, showtime).await, Said::Line(_)) {
                    self.browser.pause(50..=200).await;
                }
                while !matches!(self.browser.get_seats(via, showtime, true).await, Said::Seats(_)) {
                    self.browser.pause(50..=200).await;
                }
                let wish = self.random_hold_request();
                let key = self.browser.client(GatewayChoice::Any).new_key();
                while matches!(self.hold(&access, showtime, &wish, &key).await, Said::Unknown(_) | Said::NotDone(_)) {
                    self.browser.pause(50..=200).await;
                }
            }
        }
    }
}

/// Parses the parts of a draw that are published so far.
fn read_draw(draw: &DrawBody) -> ParsedResponse {
    let commitment = hash(&draw.commitment)?;
    let Some(entrants) = &draw.entrants else { return Some(Said::Draw(commitment, None, None)) };
    let entrants = Entrants { count: entrants.entrants, merkle_root: hash(&entrants.merkle_root)? };
    let Some(drawn) = &draw.drawn else { return Some(Said::Draw(commitment, Some(entrants), None)) };
    let beacon = match &drawn.beacon {
        None => None,
        Some(beacon) => Some(bytes(beacon)?),
    };
    let bundle = DrawBundle {
        entrants: entrants.count,
        commitment,
        secret: hash(&drawn.secret)?,
        merkle_root: entrants.merkle_root,
        beacon,
        seed: hash(&drawn.seed)?,
        rounds: drawn.rounds,
    };
    Some(Said::Draw(commitment, Some(entrants), Some(Box::new(bundle))))
}

fn read_receipt(receipt: &ReceiptBody) -> ParsedResponse {
    let inclusion = Inclusion {
        number: TicketNumber(receipt.number),
        subject_hash: hash(&receipt.subject_hash)?,
        leaf: hash(&receipt.leaf)?,
        proof: receipt.proof.iter().map(|sibling| hash(sibling)).collect::<Option<_>>()?,
        merkle_root: hash(&receipt.merkle_root)?,
    };
    Some(Said::Receipt(Box::new(inclusion), receipt.place))
}

fn hash(text: &str) -> Option<[u8; 32]> {
    bytes(text)?.try_into().ok()
}

/// Decodes a hexadecimal string.
fn bytes(text: &str) -> Option<Vec<u8>> {
    HEXLOWER_PERMISSIVE.decode(text.as_bytes()).ok()
}

/// Picks a showtime in the hold's group, to fetch its seats.
fn hold_showtime(visitor: &Visitor<'_>, hold: HoldId) -> ShowtimeId {
    let all = &visitor.browser.catalogue.showtimes;
    all.iter().copied().find(|showtime| showtime.group() == hold.group()).unwrap_or(all[0])
}
