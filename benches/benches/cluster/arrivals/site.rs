//! The sale that the browsers visit, and their shared connections.

use super::status_cache::StatusCache;
use crate::crowd::Crowd;
use crate::gateway::Gateway;
use crate::http::{Connection, Request};
use crate::processes::{Nodes, capture_output};
use bytes::Bytes;
use data_encoding::HEXLOWER;
use http_body_util::Empty;
use hyper::body::Incoming;
use hyper::client::conn::http2::{SendRequest, handshake};
use hyper_util::rt::{TokioExecutor, TokioIo};
use serde_json::{Value, json};
use std::collections::VecDeque;
use std::net::SocketAddr;
use std::sync::atomic::AtomicUsize;
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;
use tokio::sync::OnceCell;
use tokio::time::Instant;
use vestibule_engine::ShowtimeId;
use vestibule_engine::draw::Shuffle;

/// The seats that one person may buy on a tour.
pub(super) const LIMIT: usize = 4;
const STREAMS_PER_CONNECTION: usize = 250;
const STATUSES_KEPT: usize = 32;

type Http2 = OnceCell<SendRequest<Empty<Bytes>>>;

pub(super) struct Site {
    pub(super) crowd: Arc<Crowd>,
    /// The path of the queue's showtime or round in the API.
    pub(super) api: String,
    /// The pages on which browsers arrive.
    landing_pages: Vec<String>,
    pub(super) opens_at: Instant,
    pub(super) joined: Arc<AtomicUsize>,
    /// Without it, polls go to the gateways.
    pub(super) status_cache: Option<StatusCache>,
    connections: Vec<(SocketAddr, Http2)>,
    /// Real browsers have their own processors, so these share the work of parsing.
    statuses: Mutex<VecDeque<(Vec<u8>, Arc<Value>)>>,
    shuffle: OnceLock<Shuffle>,
}

/// An organiser with one venue and one event.
pub(super) struct Organiser {
    gateway: SocketAddr,
    token: String,
    venue: Value,
    event: Value,
}

/// Blocks of a thousand seats, none of them reserved for wheelchairs, so that all can sell.
fn plan(seats: usize) -> Value {
    let category = |block: usize| ["Floor", "Lower tier", "Upper tier"][block % 3];
    let seat = |block, row, seat: usize| {
        let guid = format!("{block}-{row}-{seat}");
        let position = json!({"x": 25 * seat, "y": 0});
        json!({"seat_guid": guid, "seat_number": seat.to_string(), "position": position, "category": category(block)})
    };
    let row = |block, row: usize| {
        let seats: Value = (1..=40).map(|number| seat(block, row, number)).collect();
        json!({"row_number": row.to_string(), "position": {"x": 0, "y": 30 * row}, "seats": seats})
    };
    let block = |block: usize| {
        let rows: Value = (1..=25).map(|number| row(block, number)).collect();
        json!({"name": format!("Block {block}"), "position": {"x": block % 5 * 1_100, "y": block / 5 * 800}, "rows": rows})
    };
    let categories: Value = (0..3).map(|block| json!({"name": category(block)})).collect();
    json!({"name": "Arena", "categories": categories, "zones": (0..seats / 1_000).map(block).collect::<Value>()})
}

fn time_in(span: Duration) -> String {
    (jiff::Timestamp::now() + span).to_string()
}

fn id_in(body: &Value, name: &str) -> ShowtimeId {
    body[name].as_str().and_then(|id| id.parse().ok()).expect("an id")
}

impl Organiser {
    pub(super) async fn new(nodes: &Nodes, gateway: &Gateway, seats: usize) -> Self {
        let token = capture_output(nodes.command().args(["ctl", "token", "--nodes", &nodes.addresses()]));
        let mut it = Self { gateway: gateway.address, token, venue: Value::Null, event: Value::Null };
        let venue = json!({"name": "Arena", "city": "Vienna", "country": "AT", "plan": plan(seats)});
        it.venue = it.call("POST", "/venues", venue).await["venueId"].take();
        it.event = it.call("POST", "/events", json!({"title": "First Light"})).await["eventId"].take();
        it
    }

    pub(super) async fn call(&self, method: &str, path: &str, body: Value) -> Value {
        let headers = format!("authorization: Bearer {}\r\ncontent-type: application/json\r\n", self.token);
        let path = format!("/api/v1{path}");
        let body = body.to_string();
        let mut connection = Connection::open(self.gateway).await.expect("a connection");
        let answer = connection.send(Request { method, ..Request::post(&path, &headers, &body) }).await;
        let answer = answer.expect("an answer");
        assert!(answer.status < 300, "{path}: {}", answer.body());
        answer.json()
    }

    fn date(&self, day: usize) -> Value {
        let price = json!({"amount": 8_900, "currency": "EUR"});
        json!({
            "eventId": self.event, "venueId": self.venue,
            "startsAt": time_in(Duration::from_secs((30 + day as u64) * 86_400)),
            "prices": {"Floor": price, "Lower tier": price, "Upper tier": price},
        })
    }

    /// Creates a sale with a draw after `draw_in`, or else an open queue that admits one buyer.
    pub(super) async fn create_showtime(&self, draw_in: Option<Duration>) -> ShowtimeId {
        let mut showtime = self.date(0);
        showtime["sale"] = json!({
            "method": if draw_in.is_some() { "draw" } else { "fifo" },
            "opensAt": time_in(draw_in.unwrap_or_default()),
            "admission": {"ratePerMinute": 5_000, "maxActive": draw_in.map_or(1, |_| 5_000)},
        });
        id_in(&self.call("POST", "/showtimes", showtime).await, "showtimeId")
    }

    /// Creates a tour whose only round takes entries for a draw. Returns the round and the dates.
    pub(super) async fn create_tour(&self, count: usize, admission: &Value) -> (ShowtimeId, Vec<ShowtimeId>) {
        let sale = json!({"prequeueAt": time_in(Duration::ZERO), "admission": admission});
        let tour = json!({"eventId": self.event, "maxSeatsPerBuyer": LIMIT, "rounds": [{"sale": sale}]});
        let round = id_in(&self.call("POST", "/tours", tour).await, "currentRoundId");
        let mut dates = Vec::new();
        for day in 0..count {
            dates.push(self.add_date(round, day).await);
        }
        (round, dates)
    }

    pub(super) async fn add_date(&self, round: ShowtimeId, day: usize) -> ShowtimeId {
        let path = format!("/tours/{}/showtimes", round.tour().expect("a round has a tour"));
        id_in(&self.call("POST", &path, self.date(day)).await, "showtimeId")
    }

    pub(super) async fn schedule_draw(&self, round: ShowtimeId, draw_in: Duration) {
        self.call("PATCH", &format!("/showtimes/{round}/sale"), json!({"opensAt": time_in(draw_in)})).await;
    }
}

impl Site {
    pub(super) fn new(gateways: &[Gateway], queue: ShowtimeId, opens_at: Instant, streams: usize) -> Self {
        let connections = gateways.iter().cycle().take(streams.div_ceil(STREAMS_PER_CONNECTION));
        Self {
            crowd: Crowd::new(gateways),
            api: format!("/api/v1/showtimes/{queue}"),
            landing_pages: vec![format!("/showtimes/{queue}")],
            opens_at,
            joined: Arc::default(),
            status_cache: None,
            connections: connections.map(|it| (it.address, OnceCell::new())).collect(),
            statuses: Default::default(),
            shuffle: Default::default(),
        }
    }

    /// Lets browsers arrive on the pages of a tour's dates.
    pub(super) fn with_dates(self, dates: &[ShowtimeId]) -> Self {
        Self { landing_pages: dates.iter().map(|date| format!("/showtimes/{date}")).collect(), ..self }
    }

    pub(super) fn landing_page(&self, browser: usize) -> &str {
        // A browser's language depends on its remainder by three.
        &self.landing_pages[browser / 3 % self.landing_pages.len()]
    }

    /// Opens the stream of this browser, if it is one of those that get one.
    pub(super) async fn stream(&self, browser: usize, headers: String) -> Option<Incoming> {
        let (address, connection) = self.connections.get(browser / STREAMS_PER_CONNECTION)?;
        let connect = async || {
            let socket = tokio::net::TcpStream::connect(address).await.expect("a connection");
            socket.set_nodelay(true).expect("the socket is open");
            let (sender, connection) =
                handshake(TokioExecutor::new(), TokioIo::new(socket)).await.expect("a handshake");
            tokio::spawn(connection);
            sender
        };
        let mut request = hyper::Request::get(format!("http://bench{}/queue/live", self.api));
        for (name, value) in headers.lines().filter_map(|line| line.split_once(": ")) {
            request = request.header(name, value);
        }
        let mut sender = connection.get_or_init(connect).await.clone();
        let answer = sender.send_request(request.body(Empty::new()).expect("a request")).await.expect("an answer");
        // A browser whose stream is refused polls instead. The result says how many did.
        (answer.status() == 200).then(|| answer.into_body())
    }

    /// Parses a status, which may be compressed.
    pub(super) fn parse(&self, bytes: &[u8]) -> Arc<Value> {
        let mut known = self.statuses.lock().expect("no holder of this lock panics");
        if let Some((_, status)) = known.iter().find(|it| it.0 == bytes) {
            return status.clone();
        }
        let status = serde_json::from_slice(bytes)
            .or_else(|_| serde_json::from_reader(std::io::BufReader::new(flate2::read::GzDecoder::new(bytes))));
        known.truncate(STATUSES_KEPT);
        known.push_front((bytes.to_vec(), Arc::new(status.expect("a status"))));
        known[0].1.clone()
    }

    /// The order of the draw, once a status has had the seed.
    pub(super) fn shuffle(&self, status: &Value) -> Option<&Shuffle> {
        let seed = status["drawSeed"].as_str()?;
        let entrants = status["entrants"].as_u64()?;
        Some(self.shuffle.get_or_init(|| {
            let seed = HEXLOWER.decode(seed.as_bytes()).expect("hexadecimal");
            Shuffle::new(seed.try_into().expect("a seed has 32 bytes"), entrants)
        }))
    }
}

pub(super) fn place_of(shuffle: &Shuffle, number: u64) -> u64 {
    shuffle.position_of(number - 1).expect("everybody joined before the draw") + 1
}
