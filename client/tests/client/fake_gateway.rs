//! An in-memory fake gateway that follows the API, or violates it with one injected fault.

use crate::samples;
use axum::Router;
use axum::body::{Body, to_bytes};
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, Method, StatusCode};
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant, SystemTime};
use vestibule_client::Time;

/// How the server violates the API.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fault {
    None,
    /// Every second hold is made without checking whether its seats are free.
    SellsTwice,
    /// Queue positions do not follow ticket numbers.
    ShufflesPositions,
    /// Ticket numbers do not follow join order.
    ShufflesNumbers,
    /// Two tickets get the same number.
    RepeatsNumbers,
    /// Any token allows holding seats.
    AcceptsAnyToken,
    /// The ticket token allows holding seats.
    AcceptsTicketTokens,
    /// Tickets far back in the queue are called.
    CallsOutOfTurn,
    /// The queue cursor sometimes moves backwards.
    RewindsCursor,
    /// A waiting ticket's position changes.
    MovesPositions,
    /// Some paid seats are on sale again.
    LosesSales,
    /// Some paid orders are not found.
    LosesOrders,
    /// Some paid orders lose a seat.
    ShrinksOrders,
    /// An order is completed although the card was declined.
    SellsUnpaid,
    /// Holds never expire.
    NeverExpires,
    /// Released seats stay held.
    KeepsReleased,
    /// A hold contains different seats from those requested.
    GivesOtherSeats,
    /// `counts` is off by one.
    Miscounts,
    /// Some payments get status 500.
    FailsPayments,
    /// A change is missing from `?since=`.
    DropsDeltas,
    /// The queue status has a number in `method`.
    SendsMalformedStatus,
    /// A buyer who missed their turn rejoins at the back of the queue.
    LosesPositions,
    /// A buyer who missed their turn and rejoined keeps waiting while others are called.
    SkipsRejoinedBuyers,
}

/// The venue and the settings of the sale.
#[derive(Debug, Clone)]
pub(crate) struct Settings {
    pub fault: Fault,
    pub seats: usize,
    pub method: &'static str,
    /// Queue positions called per millisecond.
    pub calls_per_ms: f64,
    pub active_max: u64,
    pub hold_ttl: Duration,
    /// How much longer than first announced each hold lasts, as after an outage.
    pub hold_extension: Duration,
    /// How long a buyer has to claim a called ticket.
    pub claim_ttl: Duration,
    /// The idle time after which a buyer without a hold stops counting against capacity.
    pub idle_timeout: Duration,
    /// Fails one in this many requests, with a truncated response or with a 503 before or after execution. 0 disables
    /// these failures.
    pub fail_every: u64,
    /// Why the queue has nothing open, as its tickets report.
    pub shortage: Option<&'static str>,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            fault: Fault::None,
            seats: 100,
            method: "fifo",
            calls_per_ms: 1.0,
            active_max: 50,
            hold_ttl: Duration::from_secs(2),
            hold_extension: Duration::ZERO,
            claim_ttl: Duration::from_secs(600),
            idle_timeout: Duration::from_secs(600),
            fail_every: 0,
            shortage: None,
        }
    }
}

/// A running server.
pub(crate) struct FakeGateway {
    pub(crate) url: String,
    world: Arc<Mutex<GatewayState>>,
    server: tokio::task::JoinHandle<()>,
}

impl FakeGateway {
    pub(crate) async fn start(settings: Settings) -> Self {
        let world = Arc::new(Mutex::new(GatewayState::new(settings)));
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let router = Router::new().fallback(handle).with_state(world.clone());
        let server = tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
        Self { url, world, server }
    }

    /// The number of requests per route, such as `POST holds`.
    pub(crate) fn requests(&self) -> BTreeMap<String, u64> {
        self.world.lock().unwrap().requests.clone()
    }

    /// The peak queue length.
    pub(crate) fn peak_queue_len(&self) -> u64 {
        self.world.lock().unwrap().peak_queue_len
    }
}

impl Drop for FakeGateway {
    fn drop(&mut self) {
        self.server.abort();
    }
}

struct GatewayState {
    settings: Settings,
    started: Instant,
    next_tick: Instant,
    users: u64,
    tickets: Vec<Ticket>,
    by_user: HashMap<u64, usize>,
    cursor: u64,
    peak_queue_len: u64,
    sequence: u64,
    seats: BTreeMap<String, Seat>,
    /// The number of seats in each state.
    counts: BTreeMap<&'static str, usize>,
    /// The seat that changed at each sequence number.
    changes: BTreeMap<u64, String>,
    holds: Vec<Hold>,
    orders: Vec<Order>,
    answers: HashMap<(String, String), (String, Answer)>,
    requests: BTreeMap<String, u64>,
    count: u64,
}

type Answer = (u16, Value);

struct Ticket {
    user: u64,
    number: u64,
    place: u64,
    state: &'static str,
    polls: u64,
    heard_at: Instant,
    called_at: Instant,
    /// When the buyer rejoined after missing their turn.
    rejoined_at: Option<Instant>,
}

struct Seat {
    state: &'static str,
    changed_at: u64,
    hold: Option<usize>,
}

struct Hold {
    user: u64,
    seats: Vec<String>,
    expires_at: Instant,
    extension: Duration,
    state: &'static str,
}

struct Order {
    user: u64,
    hold: usize,
    state: &'static str,
}

async fn handle(State(world): State<Arc<Mutex<GatewayState>>>, request: Request) -> Response {
    let (head, body) = request.into_parts();
    let body = to_bytes(body, 1 << 20).await.unwrap();
    let path = head.uri.path().to_owned();
    let query = head.uri.query().unwrap_or_default().to_owned();
    let (status, value, trouble) = {
        let mut world = world.lock().unwrap();
        world.count += 1;
        let every = world.settings.fail_every;
        let count = world.count;
        let trouble = if every > 0 && count % every == 0 { (count / every) % 3 + 1 } else { 0 };
        if trouble == 1 {
            (503, problem(503, "no_leader"), trouble)
        } else {
            let (status, value) = world.handle_request(&head.method, &path, &query, &head.headers, &body);
            (status, value, trouble)
        }
    };
    match trouble {
        2 => respond(503, &problem(503, "outcome_unknown")),
        3 => {
            // Declare a content length, then drop the connection in the middle of the body.
            let half = futures::stream::iter([Ok(bytes::Bytes::from("{")), Err(std::io::Error::other("cut off"))]);
            Response::builder().header("content-length", 1_000).body(Body::from_stream(half)).unwrap()
        }
        _ => respond(status, &value),
    }
}

fn respond(status: u16, value: &Value) -> Response {
    let kind = if status >= 400 { "application/problem+json" } else { "application/json" };
    let retry_after = if status == 503 { "0" } else { "" };
    let body = if status == 204 { String::new() } else { value.to_string() };
    let headers = [("content-type", kind), ("retry-after", retry_after)];
    let headers = headers.into_iter().filter(|(_, value)| !value.is_empty());
    let mut response = (StatusCode::from_u16(status).unwrap(), body).into_response();
    for (name, value) in headers {
        response.headers_mut().insert(name, value.parse().unwrap());
    }
    response
}

fn problem(status: u16, code: &str) -> Value {
    json!({"type": "about:blank", "title": code, "status": status, "detail": code, "code": code, "requestId": "r"})
}

fn refuse(status: u16, code: &str) -> Answer {
    (status, problem(status, code))
}

fn price() -> Value {
    json!({"amount": 1_000, "currency": "EUR"})
}

impl GatewayState {
    fn new(settings: Settings) -> Self {
        let label = |seat: usize| format!("Stalls-{}-{}", seat / 20 + 1, seat % 20 + 1);
        let free = || Seat { state: "available", changed_at: 0, hold: None };
        let mut seats: BTreeMap<_, _> = (0..settings.seats).map(|seat| (label(seat), free())).collect();
        // Some seats are sold from the beginning, and some are blocked.
        seats.insert("Box-1-1".to_owned(), Seat { state: "sold", ..free() });
        seats.insert("Box-1-2".to_owned(), Seat { state: "blocked", ..free() });
        Self {
            counts: [("available", settings.seats), ("held", 0), ("sold", 1), ("blocked", 1)].into(),
            changes: BTreeMap::new(),
            settings,
            started: Instant::now(),
            next_tick: Instant::now(),
            users: 0,
            tickets: Vec::new(),
            by_user: HashMap::new(),
            cursor: 0,
            peak_queue_len: 0,
            sequence: 1,
            seats,
            holds: Vec::new(),
            orders: Vec::new(),
            answers: HashMap::new(),
            requests: BTreeMap::new(),
            count: 0,
        }
    }

    fn has_fault(&self, fault: Fault) -> bool {
        self.settings.fault == fault
    }

    fn set_seat(&mut self, seat: &str, state: &'static str, hold: Option<usize>) {
        self.sequence += 1;
        let changed_at = self.sequence;
        let old = std::mem::replace(self.seats.get_mut(seat).unwrap(), Seat { state, changed_at, hold });
        *self.counts.get_mut(old.state).unwrap() -= 1;
        *self.counts.get_mut(state).unwrap() += 1;
        self.changes.insert(changed_at, seat.to_owned());
    }

    /// Expires due holds and advances the queue.
    fn tick(&mut self) {
        let begun = Instant::now();
        if begun < self.next_tick {
            return;
        }
        for hold in 0..self.holds.len() {
            let due = self.holds[hold].state == "live" && self.holds[hold].expires_at <= Instant::now();
            if due && !self.holds[hold].extension.is_zero() {
                let Hold { expires_at, extension, .. } = &mut self.holds[hold];
                *expires_at += std::mem::take(extension);
            } else if due && !self.has_fault(Fault::NeverExpires) {
                self.end_hold(hold, "expired");
            }
        }
        let Settings { claim_ttl, idle_timeout: silence_max, .. } = self.settings;
        let holds = self.holds.iter().filter(|hold| matches!(hold.state, "live" | "ordered"));
        let holders: BTreeSet<u64> = holds.map(|hold| hold.user).collect();
        for ticket in &mut self.tickets {
            if ticket.state == "called" && ticket.called_at.elapsed() > claim_ttl {
                ticket.state = "expired";
            }
        }
        let takes_room = |ticket: &&Ticket| {
            let is_here =
                ticket.heard_at.max(ticket.called_at).elapsed() < silence_max || holders.contains(&ticket.user);
            matches!(ticket.state, "called" | "shopping") && is_here
        };
        let active = self.tickets.iter().filter(takes_room).count() as u64;
        let rate_allows = (self.started.elapsed().as_millis() as f64 * self.settings.calls_per_ms) as u64;
        let joined = self.tickets.len() as u64;
        let room = self.settings.active_max.saturating_sub(active);
        let target = joined.min(self.cursor + room).min(rate_allows).max(self.cursor);
        if target > self.cursor {
            self.sequence += 1;
        }
        let cursor = self.cursor;
        let out_of_turn = self.has_fault(Fault::CallsOutOfTurn);
        let passes_over = self.has_fault(Fault::SkipsRejoinedBuyers);
        for ticket in &mut self.tickets {
            let far_behind = out_of_turn && ticket.number % 17 == 0 && ticket.place > cursor + 30;
            let is_passed_over =
                passes_over && ticket.rejoined_at.is_some_and(|since| since.elapsed() < Duration::from_secs(4));
            if ticket.state == "waiting" && (ticket.place <= target || far_behind) && !is_passed_over {
                ticket.state = "called";
                ticket.called_at = Instant::now();
            }
        }
        self.cursor = target;
        self.peak_queue_len = self.peak_queue_len.max(joined - self.cursor);
        // A tick scans all tickets and holds. In a large sale, it must leave most of the time to the requests.
        self.next_tick = begun + Duration::from_millis(3 + joined / 100);
    }

    fn end_hold(&mut self, hold: usize, state: &'static str) {
        self.holds[hold].state = state;
        for seat in self.holds[hold].seats.clone() {
            if self.seats[&seat].hold == Some(hold) && self.seats[&seat].state == "held" {
                self.set_seat(&seat, "available", None);
            }
        }
    }

    fn handle_request(&mut self, method: &Method, path: &str, query: &str, headers: &HeaderMap, body: &[u8]) -> Answer {
        self.tick();
        let Some(path) = path.strip_prefix("/api/v1/") else { return refuse(404, "no_such_path") };
        let parts: Vec<&str> = path.split('/').collect();
        let name = parts.iter().filter(|part| !part.contains('_')).copied().collect::<Vec<_>>().join(" ");
        *self.requests.entry(format!("{method} {name}")).or_default() += 1;

        let header = |name: &str| headers.get(name).map(|value| value.to_str().unwrap().to_owned());
        let token = header("authorization").unwrap_or_default().trim_start_matches("Bearer ").to_owned();
        let key = header("idempotency-key");
        let body: Value = serde_json::from_slice(body).unwrap_or(Value::Null);
        let holds_or_orders = matches!(parts[0], "orders" | "holds") || parts.last() == Some(&"holds");
        let keyed = *method == Method::POST && holds_or_orders;
        let user = token.rsplit_once('_').and_then(|(kind, id)| {
            let id: u64 = id.parse().ok()?;
            if kind == "access" { Some(id) } else { Some(self.tickets.get(id as usize)?.user) }
        });
        if let Some(&ticket) = user.and_then(|user| self.by_user.get(&user)) {
            self.tickets[ticket].heard_at = Instant::now();
        }
        if !keyed {
            return self.execute(method, &parts, query, &token, &body);
        }
        let Some(key) = key else { return refuse(400, "idempotency_key_required") };
        let asked = format!("{path} {body}");
        let name = (token.clone(), key);
        if let Some((before, answer)) = self.answers.get(&name) {
            return if *before == asked { answer.clone() } else { refuse(422, "idempotency_key_reused") };
        }
        let answer = self.execute(method, &parts, query, &token, &body);
        self.answers.insert(name, (asked, answer.clone()));
        answer
    }

    fn execute(&mut self, method: &Method, parts: &[&str], query: &str, token: &str, body: &Value) -> Answer {
        let user = token.strip_prefix("access_").and_then(|user| user.parse::<u64>().ok());
        let index = |id: &str| id.rsplit('_').next().and_then(|id| id.parse::<usize>().ok()).unwrap_or(usize::MAX);
        match (method.as_str(), parts) {
            ("POST", ["auth", "guest"]) => {
                self.users += 1;
                (201, json!({"accessToken": format!("access_{}", self.users), "expiresIn": 3600}))
            }
            ("GET", ["showtimes", _, "queue"]) => self.status(),
            ("GET", ["showtimes", _, "seats"]) => self.seats_response(query),
            ("POST", ["showtimes", _, "holds"]) => self.hold_seats(token, body),
            (_, _) => {
                let admitted = token.strip_prefix("admission_").and_then(|ticket| ticket.parse::<usize>().ok());
                let admitted = admitted.map(|ticket| self.tickets[ticket].user);
                let Some(user) = user.or(admitted) else { return refuse(401, "token_invalid") };
                match (method.as_str(), parts) {
                    ("POST", ["showtimes", _, "queue", "entries"]) => self.join(user),
                    ("GET", ["showtimes", _, "queue", "entries", id]) => {
                        let ticket = index(id);
                        self.tickets[ticket].polls += 1;
                        self.ticket_response(200, ticket)
                    }
                    ("POST", ["showtimes", _, "queue", "entries", id, "claim"]) => self.claim(index(id)),
                    ("DELETE", ["showtimes", _, "queue", "entries", id]) => {
                        let ticket = &mut self.tickets[index(id)];
                        if matches!(ticket.state, "left" | "done") {
                            return refuse(410, "ticket_over");
                        }
                        ticket.state = "left";
                        (204, Value::Null)
                    }
                    (_, ["holds", id]) => self.on_hold(method, user, index(id)),
                    ("POST", ["orders"]) => self.place_order(user, body),
                    (_, ["orders", id, rest @ ..]) => self.on_order(user, index(id), rest, body),
                    _ => refuse(404, "no_such_path"),
                }
            }
        }
    }

    fn status(&mut self) -> Answer {
        let active = self.tickets.iter().filter(|ticket| matches!(ticket.state, "called" | "shopping")).count();
        let mut cursor = self.cursor;
        if self.has_fault(Fault::RewindsCursor) && self.requests["GET showtimes queue"].is_multiple_of(2) {
            cursor = cursor.saturating_sub(20);
        }
        let available = self.counts["available"];
        let method = if self.has_fault(Fault::SendsMalformedStatus) { json!(7) } else { json!(self.settings.method) };
        let status = json!({
            "method": method, "joined": self.tickets.len(), "cursor": cursor, "active": active,
            "availability": [{"category": "Stalls", "available": available, "price": price()}],
            "sequence": self.sequence
        });
        (200, samples::with(samples::queue_status(), status))
    }

    fn join(&mut self, user: u64) -> Answer {
        if let Some(&ticket) = self.by_user.get(&user)
            && !(self.tickets[ticket].state == "expired" && self.has_fault(Fault::LosesPositions))
        {
            let found = &mut self.tickets[ticket];
            if found.state == "expired" {
                found.state = "waiting";
                found.rejoined_at = Some(Instant::now());
            }
            return self.ticket_response(200, ticket);
        }
        let ticket = self.tickets.len();
        let place = ticket as u64 + 1;
        let number = match self.settings.fault {
            Fault::ShufflesNumbers => (ticket as u64 ^ 63) + 1,
            Fault::RepeatsNumbers if ticket % 50 == 49 => place - 1,
            _ => place,
        };
        let place = if self.has_fault(Fault::ShufflesPositions) { (ticket as u64 ^ 1) + 1 } else { place };
        let now = Instant::now();
        self.tickets.push(Ticket {
            user,
            number,
            place,
            state: "waiting",
            polls: 0,
            heard_at: now,
            called_at: now,
            rejoined_at: None,
        });
        self.by_user.insert(user, ticket);
        self.sequence += 1;
        self.tick();
        self.ticket_response(201, ticket)
    }

    fn ticket_response(&self, status: u16, ticket: usize) -> Answer {
        let Some(Ticket { number, place, state, polls, called_at, .. }) = self.tickets.get(ticket) else {
            return refuse(404, "no_such_ticket");
        };
        let place = if self.has_fault(Fault::MovesPositions) { place + polls % 2 } else { *place };
        let left = self.settings.claim_ttl.saturating_sub(called_at.elapsed());
        let claim_by = (*state == "called").then(|| time_text(SystemTime::now() + left));
        let ahead = place.saturating_sub(self.cursor);
        // As with the real gateway, buyers far back in a long queue poll less often.
        let poll_after = 0.3 + (ahead / 500) as f64 * 2.0;
        let supply = |shortage| json!({"open": 0, "held": 0, "promised": 0, "reserved": 0, "shortage": shortage});
        let ticket = json!({
            "supply": self.settings.shortage.map(supply),
            "ticketId": format!("ticket_{ticket}"), "showtimeId": "showtime_1", "number": number, "state": state,
            "place": place, "ahead": ahead, "etaSeconds": 1, "claimBy": claim_by,
            "pollAfterSeconds": poll_after, "ticketToken": format!("line_{ticket}")
        });
        (status, ticket)
    }

    fn claim(&mut self, ticket: usize) -> Answer {
        match self.tickets.get_mut(ticket) {
            None => refuse(404, "no_such_ticket"),
            Some(found) if matches!(found.state, "called" | "shopping") => {
                found.state = "shopping";
                let expires_at = time_text(SystemTime::now() + Duration::from_secs(600));
                (200, json!({"admissionToken": format!("admission_{ticket}"), "expiresAt": expires_at}))
            }
            Some(found) if found.state == "waiting" => refuse(409, "not_called_yet"),
            Some(_) => refuse(410, "ticket_over"),
        }
    }

    fn seats_response(&self, query: &str) -> Answer {
        let since: u64 = query.strip_prefix("since=").and_then(|since| since.parse().ok()).unwrap_or(0);
        let mut counts = self.counts.clone();
        let mut states = Map::new();
        let labels: Vec<_> = match query {
            "" => self.seats.keys().collect(),
            _ => self.changes.range(since + 1..).map(|(_, label)| label).collect(),
        };
        for label in labels {
            let seat = &self.seats[label];
            let swallowed = self.has_fault(Fault::DropsDeltas) && since > 0 && seat.changed_at.is_multiple_of(13);
            if !swallowed {
                states.insert(label.clone(), json!(seat.state));
            }
        }
        if self.has_fault(Fault::Miscounts) {
            *counts.get_mut("sold").unwrap() += 1;
        }
        (200, json!({"sequence": self.sequence, "counts": counts, "states": states, "areas": {}}))
    }

    fn hold_seats(&mut self, token: &str, body: &Value) -> Answer {
        let line = self.settings.method != "passthrough";
        let ticket = |prefix: &str| token.strip_prefix(prefix).and_then(|ticket| ticket.parse::<usize>().ok());
        let access = token.strip_prefix("access_").and_then(|user| user.parse::<u64>().ok());
        let user = match (ticket("admission_"), ticket("line_"), access) {
            (Some(ticket), ..) if self.tickets[ticket].state == "shopping" => self.tickets[ticket].user,
            (Some(_), ..) => return refuse(403, "not_admitted"),
            (_, _, Some(user)) if !line || self.has_fault(Fault::AcceptsAnyToken) => user,
            (_, Some(ticket), _) if self.has_fault(Fault::AcceptsTicketTokens) => self.tickets[ticket].user,
            (_, Some(_), _) | (_, _, Some(_)) => return refuse(403, "admission_token_required"),
            _ => return refuse(401, "token_invalid"),
        };
        let mut seats: Vec<String> = serde_json::from_value(body["seats"].clone()).unwrap();
        if self.has_fault(Fault::GivesOtherSeats)
            && self.holds.len().is_multiple_of(5)
            && let Some((other, _)) = self.seats.iter().find(|(_, seat)| seat.state == "available")
        {
            seats = vec![other.clone()];
        }
        let taken: Vec<_> = seats.iter().filter(|seat| self.seats[*seat].state != "available").cloned().collect();
        let blind = self.has_fault(Fault::SellsTwice) && self.count.is_multiple_of(2);
        if !taken.is_empty() && !blind {
            let mut answer = problem(409, "seats_unavailable");
            answer["seats"] = json!(taken);
            return (409, answer);
        }
        let hold = self.holds.len();
        for seat in &seats {
            self.set_seat(seat, "held", Some(hold));
        }
        let expires_at = Instant::now() + self.settings.hold_ttl;
        let extension = self.settings.hold_extension;
        self.holds.push(Hold { user, seats, expires_at, extension, state: "live" });
        self.hold_response(201, hold)
    }

    fn priced(&self, seats: &[String]) -> Vec<Value> {
        seats.iter().map(|seat| json!({"id": seat, "category": "Stalls", "price": price()})).collect()
    }

    fn total(&self, seats: &[String]) -> Value {
        json!({"amount": 1_000 * seats.len(), "currency": "EUR"})
    }

    fn hold_response(&self, status: u16, hold: usize) -> Answer {
        let Hold { seats, expires_at, .. } = &self.holds[hold];
        let left = expires_at.saturating_duration_since(Instant::now());
        let late = Instant::now().saturating_duration_since(*expires_at);
        let hold = json!({
            "holdId": format!("hold_{hold}"), "showtimeId": "showtime_1", "seats": self.priced(seats), "areas": [],
            "total": self.total(seats), "expiresAt": time_text(SystemTime::now() + left - late)
        });
        (status, hold)
    }

    fn on_hold(&mut self, method: &Method, user: u64, hold: usize) -> Answer {
        match self.holds.get(hold) {
            Some(found) if found.user != user => refuse(404, "no_such_hold"),
            None => refuse(404, "no_such_hold"),
            Some(found) if found.state != "live" => refuse(410, "hold_gone"),
            Some(_) if *method == Method::GET => self.hold_response(200, hold),
            Some(_) if self.has_fault(Fault::KeepsReleased) => {
                self.holds[hold].state = "released";
                (204, Value::Null)
            }
            Some(_) => {
                self.end_hold(hold, "released");
                (204, Value::Null)
            }
        }
    }

    fn place_order(&mut self, user: u64, body: &Value) -> Answer {
        let hold: usize = body["holdId"].as_str().unwrap().strip_prefix("hold_").unwrap().parse().unwrap();
        match self.holds.get(hold) {
            Some(found) if found.user == user && found.state == "live" => {
                self.holds[hold].state = "ordered";
                self.orders.push(Order { user, hold, state: "pendingPayment" });
                self.order_response(201, self.orders.len() - 1)
            }
            Some(found) if found.user == user => refuse(410, "hold_gone"),
            _ => refuse(404, "no_such_hold"),
        }
    }

    fn order_response(&self, status: u16, order: usize) -> Answer {
        let Order { hold, state, .. } = self.orders[order];
        let mut seats = self.holds[hold].seats.clone();
        if self.has_fault(Fault::ShrinksOrders) && order % 10 == 3 && state == "completed" {
            seats.pop();
        }
        let order = json!({
            "orderId": format!("order_{order}"), "holdId": format!("hold_{hold}"),
            "state": state, "seats": self.priced(&seats), "total": self.total(&seats)
        });
        (status, samples::with(samples::order(), order))
    }

    fn on_order(&mut self, user: u64, order: usize, rest: &[&str], body: &Value) -> Answer {
        let forgotten = self.has_fault(Fault::LosesOrders) && order % 10 == 5;
        let found = self.orders.get(order).filter(|found| found.user == user);
        let Some(&Order { hold, state, .. }) = found.filter(|found| !forgotten || found.state == "pendingPayment")
        else {
            return refuse(404, "no_such_order");
        };
        match (rest, state) {
            ([], _) => self.order_response(200, order),
            (["cancel"], "pendingPayment") => {
                self.orders[order].state = "canceled";
                self.end_hold(hold, "released");
                self.order_response(200, order)
            }
            (["payments"], _) if self.has_fault(Fault::FailsPayments) && order % 10 == 2 => refuse(500, "internal"),
            (["payments"], "pendingPayment") => {
                let good = body["method"]["token"] == json!("tok_ok");
                if good || self.has_fault(Fault::SellsUnpaid) {
                    let owner = good.then_some(hold);
                    for (position, seat) in self.holds[hold].seats.clone().iter().enumerate() {
                        if self.has_fault(Fault::LosesSales) && order % 10 == 4 && position == 0 {
                            self.set_seat(seat, "available", None);
                        } else {
                            self.set_seat(seat, "sold", owner);
                        }
                    }
                }
                if good {
                    self.orders[order].state = "completed";
                    if let Some(&ticket) = self.by_user.get(&user) {
                        self.tickets[ticket].state = "done";
                    }
                }
                let status = if good { "succeeded" } else { "failed" };
                let (_, updated) = self.order_response(200, order);
                let paid = json!({
                    "paymentId": format!("pay_{order}"), "orderId": updated["orderId"], "status": status,
                    "amount": updated["total"], "order": updated
                });
                (200, paid)
            }
            _ => refuse(409, "wrong_order_state"),
        }
    }
}

fn time_text(at: SystemTime) -> String {
    let since_epoch = at.duration_since(SystemTime::UNIX_EPOCH).unwrap();
    Time::from_unix_millis(since_epoch.as_millis() as u64).to_string()
}
