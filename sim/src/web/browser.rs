//! Wraps the real HTTP client and records its requests and responses.

use super::net::{HttpConnector, PORT};
use super::provider::page_reference;
use super::raw_http::Request;
use crate::dice::Dice;
use crate::names::gateway_name;
use crate::options::Options;
use crate::trace::Trace;
use crate::visits::{
    HoldSeen, HttpAction, LineSeen, ON_PAGE, OrderSeen, PaymentStatus, Said, SeatsSeen, TicketSeen, Visit,
};
use crate::web_state::Web;
use crate::workload::{SaleCatalogue, Shop};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use vestibule_client::bodies::auth::GuestToken;
use vestibule_client::bodies::holds::HoldBody;
use vestibule_client::bodies::money::{PaymentProgress, PaymentResult};
use vestibule_client::bodies::orders::{OrderBody, PaidBody};
use vestibule_client::bodies::queue::TicketBody;
use vestibule_client::bodies::queue_status::QueueStatusBody;
use vestibule_client::bodies::seating::SeatBody;
use vestibule_client::bodies::seats::SeatsBody;
use vestibule_client::{Client, Error, IdempotencyKey, SeatState, Token, endpoints};
use vestibule_engine::{HoldId, OrderId, SeatId, ShowtimeId, TicketId, Timestamp, UserId};

/// The maximum number of retries, with the same idempotency key, of a command whose outcome is unknown.
const RETRIES_MAX: usize = 4;

/// The gateway to which a request is sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum GatewayChoice {
    /// Any gateway that responds.
    Any,
    /// The gateway with this number, starting at 1.
    Gateway(usize),
}

/// A parsed response, or `None` if it violates the API contract.
pub(super) type ParsedResponse = Option<Said>;

/// One person's client.
pub(super) struct Browser {
    name: String,
    pub(super) web: Web,
    trace: Trace,
    /// A client that may use any gateway.
    roaming: Client<HttpConnector>,
    /// One client per gateway.
    pinned: Vec<Client<HttpConnector>>,
    pub(super) catalogue: Arc<SaleCatalogue>,
    seats: BTreeMap<String, SeatId>,
    /// This person's user id.
    pub(super) user: Option<UserId>,
    /// The seat states that this client last received, with their sequence number.
    seen: BTreeMap<ShowtimeId, (u64, BTreeMap<SeatId, SeatState>)>,
    pub(super) dice: Dice,
}

impl Browser {
    /// A client that has made no call yet.
    pub(super) fn new(
        name: String,
        options: &Options,
        shop: &Shop,
        catalogue: Arc<SaleCatalogue>,
        trace: &Trace,
        mut dice: Dice,
    ) -> Self {
        let urls: Vec<String> =
            (1..=options.gateways).map(|number| format!("http://{}:{PORT}", gateway_name(number))).collect();
        let mut client = |urls: &[String]| {
            let connector = HttpConnector::new(trace.clone());
            Client::with_connector(connector, urls, options.web.client.clone(), dice.number())
                .expect("the generated URLs are valid")
        };
        let mut around = urls.clone();
        around.rotate_left(name.len() % urls.len());
        let roaming = client(&around);
        let pinned = urls.iter().map(|url| client(std::slice::from_ref(url))).collect();
        let map = &catalogue.seat_map;
        let ids = (0..map.seat_count() as u32).map(SeatId);
        let seats = ids.filter_map(|seat| Some((map.label(seat)?, seat))).collect();
        Self {
            name,
            web: shop.web.clone(),
            trace: trace.clone(),
            roaming,
            pinned,
            catalogue,
            seats,
            user: None,
            seen: BTreeMap::new(),
            dice,
        }
    }

    pub(super) fn client(&self, via: GatewayChoice) -> Client<HttpConnector> {
        match via {
            GatewayChoice::Any => self.roaming.clone(),
            GatewayChoice::Gateway(number) => self.pinned[number - 1].clone(),
        }
    }

    /// How many gateways there are.
    pub(super) fn gateways(&self) -> usize {
        self.pinned.len()
    }

    /// Randomly chooses between a specific gateway and any gateway.
    pub(super) fn random_gateway_choice(&mut self) -> GatewayChoice {
        if self.dice.percent(50) { GatewayChoice::Any } else { GatewayChoice::Gateway(self.random_gateway()) }
    }

    /// Picks a random gateway number.
    pub(super) fn random_gateway(&mut self) -> usize {
        1 + self.dice.index(self.pinned.len())
    }

    pub(super) async fn pause(&mut self, millis: std::ops::RangeInclusive<u64>) {
        tokio::time::sleep(self.dice.millis(millis)).await;
    }

    /// A seat's display label.
    pub(super) fn label(&self, seat: SeatId) -> String {
        self.catalogue.seat_map.label(seat).unwrap_or_default()
    }

    /// Makes a call and records it.
    pub(super) async fn record_call<T>(
        &self,
        via: GatewayChoice,
        key: Option<&IdempotencyKey>,
        action: HttpAction,
        asked: impl IntoFuture<Output = Result<T, Error>>,
        read: impl FnOnce(&T) -> ParsedResponse,
    ) -> (Said, Option<T>) {
        let visit = self.begin(via, key, action);
        let answered = asked.await;
        let said = match &answered {
            Ok(answer) => read(answer).unwrap_or_else(|| Said::Unfit("it cannot be read".to_owned())),
            Err(error) => said(error),
        };
        (self.end(&visit, said), answered.ok())
    }

    /// Sends a raw HTTP request and records it.
    pub(super) async fn send(
        &self,
        gateway: usize,
        key: Option<&IdempotencyKey>,
        action: HttpAction,
        request: Request,
        read: impl FnOnce(&Value) -> ParsedResponse,
    ) -> Said {
        let visit = self.begin(GatewayChoice::Gateway(gateway), key, action);
        self.end(&visit, request.send(gateway, &self.trace, read).await)
    }

    fn begin(&self, via: GatewayChoice, key: Option<&IdempotencyKey>, action: HttpAction) -> Arc<Visit> {
        let through = match via {
            GatewayChoice::Any => None,
            GatewayChoice::Gateway(number) => self.web.life(number).map(|life| (number, life)),
        };
        self.web.visits.begin(Visit {
            number: 0,
            by: self.name.clone(),
            user: self.user,
            key: key.map(|key| key.as_str().to_owned()),
            through,
            action,
            at: Duration::ZERO,
        })
    }

    fn end(&self, visit: &Arc<Visit>, said: Said) -> Said {
        let life = visit.through.and_then(|(gateway, _)| self.web.life(gateway));
        self.web.visits.end(visit, life, said.clone());
        said
    }

    /// Sends a request with an idempotency key and retries while its outcome is unknown. Occasionally repeats an
    /// answered request too, possibly through another gateway. Returns the first response.
    pub(super) async fn send_with_retries<T, F: Future<Output = Result<T, Error>>>(
        &mut self,
        again: u64,
        key: &IdempotencyKey,
        action: HttpAction,
        request: impl Fn(Client<HttpConnector>) -> F,
        read: impl Fn(&Self, &T) -> ParsedResponse,
    ) -> Said {
        let mut via = GatewayChoice::Any;
        for _ in 0..=RETRIES_MAX {
            let (first, _) = self
                .record_call(via, Some(key), action.clone(), request(self.client(via)), |answer| read(self, answer))
                .await;
            via = self.random_gateway_choice();
            if matches!(first, Said::Unknown(_)) {
                self.pause(10..=300).await;
                continue;
            }
            if self.dice.percent(again) {
                self.record_call(via, Some(key), action, request(self.client(via)), |answer| read(self, answer)).await;
            }
            return first;
        }
        Said::Unknown("it stays unknown".to_owned())
    }

    /// Signs in as a new guest.
    pub(super) async fn become_guest(&mut self) -> Option<Token> {
        self.user = None;
        let client = self.client(GatewayChoice::Any);
        let subject = |token: &Token| subject(token.as_str());
        let read = |guest: &GuestToken| subject(&guest.access_token).map(Said::Guest);
        let (said, guest) = self.record_call(GatewayChoice::Any, None, HttpAction::Guest, client.guest(), read).await;
        if let Said::Guest(user) = said {
            self.user = Some(user);
        }
        guest.filter(|_| self.user.is_some()).map(|guest| guest.access_token)
    }

    /// Fetches all seats, or the changes since the last fetch.
    pub(super) async fn get_seats(&mut self, via: GatewayChoice, showtime: ShowtimeId, afresh: bool) -> Said {
        let known = self.seen.get(&showtime).filter(|_| !afresh).cloned();
        let since = known.as_ref().map(|(sequence, _)| *sequence);
        let mut states = known.map(|(_, states)| states).unwrap_or_default();
        let client = self.client(via);
        let id = vestibule_client::ShowtimeId(showtime.to_string());
        let read = |seats: &SeatsBody| {
            for (label, state) in &seats.states {
                states.insert(*self.seats.get(label)?, *state);
            }
            let counts = [seats.counts.available, seats.counts.held, seats.counts.sold, seats.counts.blocked];
            let counts = (seats.states.len() == self.seats.len()).then_some(counts.map(u64::from));
            Some(Said::Seats(SeatsSeen { showtime, sequence: seats.sequence, states, counts }))
        };
        let action = HttpAction::SeeSeats(showtime, since);
        let (said, _) = self.record_call(via, None, action, client.seats(&id, since), read).await;
        if let Said::Seats(seen) = &said {
            self.seen.insert(showtime, (seen.sequence, seen.states.clone()));
        }
        said
    }

    /// Fetches the queue's status.
    pub(super) async fn get_queue(&mut self, via: GatewayChoice, showtime: ShowtimeId) -> Said {
        let client = self.client(via);
        let id = vestibule_client::ShowtimeId(showtime.to_string());
        let read = |line: &QueueStatusBody| {
            let sequence = line.sequence;
            let cursor = line.cursor;
            let showtime = line.showtime_id.0.parse().ok()?;
            Some(Said::Line(LineSeen { showtime, sequence, cursor, joined: line.joined, entrants: line.entrants }))
        };
        let asked = client.call(&endpoints::GET_LINE, &id);
        self.record_call(via, None, HttpAction::SeeLine(showtime), asked, read).await.0
    }

    pub(super) fn read_ticket(&self, ticket: &TicketBody) -> ParsedResponse {
        let id: TicketId = ticket.ticket_id.0.parse().ok()?;
        Some(Said::Ticket(TicketSeen { ticket: id, number: ticket.number, state: ticket.state, place: ticket.place }))
    }

    pub(super) fn read_hold(&self, hold: &HoldBody) -> ParsedResponse {
        let id: HoldId = hold.hold_id.0.parse().ok()?;
        let seats = self.read_seats(&hold.seats)?;
        let expires_at = Timestamp::from(hold.expires_at);
        let showtime = hold.showtime_id.0.parse().ok()?;
        Some(Said::Hold(HoldSeen { hold: id, showtime, seats, total: hold.total.amount, expires_at }))
    }

    pub(super) fn read_order(&self, order: &OrderBody) -> ParsedResponse {
        self.order_seen(order).map(Said::Order)
    }

    fn order_seen(&self, order: &OrderBody) -> Option<OrderSeen> {
        Some(OrderSeen {
            order: order.order_id.0.parse().ok()?,
            hold: order.hold_id.parse().ok()?,
            showtime: order.showtime_id.parse().ok()?,
            state: order.state,
            seats: self.read_seats(&order.places.seats)?,
            total: order.total.amount,
        })
    }

    pub(super) fn read_payment(&self, payment: &PaidBody) -> ParsedResponse {
        let status = match payment.status {
            vestibule_client::PaymentStatus::Succeeded => PaymentStatus::Succeeded,
            vestibule_client::PaymentStatus::Failed => PaymentStatus::Failed,
            vestibule_client::PaymentStatus::Unknown => PaymentStatus::Unknown,
        };
        Some(Said::Payment(payment.payment_id.parse().ok()?, status, self.order_seen(&payment.order)?))
    }

    fn read_seats(&self, seats: &[SeatBody]) -> Option<Vec<SeatId>> {
        let mut seats: Vec<SeatId> =
            seats.iter().map(|seat| self.seats.get(&seat.id).copied()).collect::<Option<_>>()?;
        seats.sort_unstable();
        Some(seats)
    }

    /// Starts a hosted payment, or fetches the status of the one with this idempotency key. Also returns the reference
    /// of its page, if that is still payable.
    pub(super) async fn request_payment_page(
        &mut self,
        access: &Token,
        order: OrderId,
        key: &IdempotencyKey,
    ) -> (Said, Option<String>) {
        let headers = vec![
            ("authorization", format!("Bearer {}", access.as_str())),
            ("idempotency-key", key.as_str().to_owned()),
            ("content-type", "application/json".to_owned()),
        ];
        let body = json!({"method": {"type": "card"}}).to_string();
        let request = Request { method: "POST", path: format!("/orders/{order}/payments"), headers, body };
        let gateway = self.random_gateway();
        let mut page = None;
        let read = |body: &Value| match serde_json::from_value(body.clone()).ok()? {
            PaymentResult::Paid(paid) => {
                let Said::Payment(id, status, order) = self.read_payment(&paid)? else { return None };
                Some(Said::Page(id, status, order))
            }
            PaymentResult::UnderWay(payment) => {
                let id = payment.payment_id?.parse().ok()?;
                let order = self.order_seen(&payment.order)?;
                if payment.status != PaymentProgress::RequiresAction {
                    return Some(Said::Page(id, PaymentStatus::Unknown, order));
                }
                page = Some(page_reference(&payment.redirect_url?)?.to_owned());
                Some(Said::Page(id, PaymentStatus::RequiresAction, order))
            }
        };
        let said = self.send(gateway, Some(key), HttpAction::Pay(order, ON_PAGE.to_owned()), request, read).await;
        (said, page)
    }

    /// Fetches an order.
    pub(super) async fn get_order(&mut self, token: &Token, order: OrderId) -> Said {
        let via = self.random_gateway_choice();
        let client = self.client(via);
        let id = vestibule_client::OrderId(order.to_string());
        let asked = client.get_order(token, &id);
        self.record_call(via, None, HttpAction::SeeOrder(order), asked, |order| self.read_order(order)).await.0
    }
}

/// The user that a token names.
fn subject(token: &str) -> Option<UserId> {
    let claims = BASE64_URL_SAFE_NO_PAD.decode(token.split('.').nth(1)?).ok()?;
    let claims: Value = serde_json::from_slice(&claims).ok()?;
    claims.get("sub")?.as_str()?.parse().ok()
}

/// Maps a client error to the request's outcome.
fn said(error: &Error) -> Said {
    if let Some(problem) = error.problem()
        && (problem.status == 500 || problem.code.is_empty())
    {
        return Said::Unfit(problem.to_string());
    }
    match error {
        Error::Refused(problem) if problem.status < 500 && problem.status != 429 => {
            Said::Refused(problem.status, problem.code.clone())
        }
        Error::Malformed { .. } | Error::TooLarge { .. } | Error::BadCall(_) => Said::Unfit(error.to_string()),
        error if error.is_outcome_unknown() => Said::Unknown(error.to_string()),
        error => Said::NotDone(error.to_string()),
    }
}
