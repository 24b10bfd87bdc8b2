//! The sale that the browsers visit, and their shared connections.

use crate::crowd::Crowd;
use crate::gateway::{Gateway, capture_output};
use crate::http::{Connection, Request};
use crate::processes::Nodes;
use bytes::Bytes;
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

pub(super) const CALLS_PER_MINUTE: usize = 5_000;
const STREAMS_PER_CONNECTION: usize = 250;
const STATUSES_KEPT: usize = 32;

type Http2 = OnceCell<SendRequest<Empty<Bytes>>>;

pub(super) struct Site {
    pub(super) crowd: Arc<Crowd>,
    pub(super) showtime: ShowtimeId,
    pub(super) token: String,
    /// The showtime's paths.
    pub(super) page: String,
    pub(super) api: String,
    pub(super) opens_at: Instant,
    pub(super) joined: AtomicUsize,
    pub(super) sold: AtomicUsize,
    connections: Vec<(SocketAddr, Http2)>,
    /// Real browsers have their own processors, so these share the work of parsing.
    statuses: Mutex<VecDeque<(Vec<u8>, Arc<Value>)>>,
    shuffle: OnceLock<Shuffle>,
    /// The status that a CDN would have, and when it expires.
    pub(super) cached: tokio::sync::Mutex<Option<(Instant, Arc<Value>)>>,
}

pub(super) async fn call(gateway: &Gateway, method: &str, path: &str, token: &str, body: Value) -> Value {
    let headers = format!("authorization: Bearer {token}\r\ncontent-type: application/json\r\n");
    let mut connection = Connection::open(gateway.address).await.expect("a connection");
    let body = body.to_string();
    let answer = connection.send(Request { method, ..Request::post(path, &headers, &body) }).await.expect("an answer");
    assert!(answer.status < 300, "{path}: {}", answer.body());
    answer.json()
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

impl Site {
    /// Creates a sale with a draw after `draw_in`, or else an open queue that admits one buyer.
    pub(super) async fn new(
        nodes: &Nodes,
        gateways: &[Gateway],
        seats: usize,
        draw_in: Option<Duration>,
        streams: usize,
    ) -> Arc<Self> {
        let token = capture_output(nodes.command().args(["ctl", "token", "--nodes", &nodes.addresses()]));
        let create =
            async |path: &str, body| call(&gateways[0], "POST", &format!("/api/v1/{path}"), &token, body).await;
        let venue =
            create("venues", json!({"name": "Arena", "city": "Vienna", "country": "AT", "plan": plan(seats)})).await;
        let event = create("events", json!({"title": "First Light"})).await;
        let opens_at = Instant::now() + draw_in.unwrap_or_default();
        let now = jiff::Timestamp::now();
        let sale = json!({
            "method": if draw_in.is_some() { "draw" } else { "fifo" },
            "opensAt": (now + draw_in.unwrap_or_default()).to_string(),
            "admission": {"ratePerMinute": CALLS_PER_MINUTE, "maxActive": draw_in.map_or(1, |_| CALLS_PER_MINUTE)},
        });
        let price = json!({"amount": 8_900, "currency": "EUR"});
        let showtime = json!({
            "eventId": event["eventId"], "venueId": venue["venueId"], "sale": sale,
            "startsAt": (now + Duration::from_secs(30 * 86_400)).to_string(),
            "prices": {"Floor": price, "Lower tier": price, "Upper tier": price},
        });
        let showtime =
            create("showtimes", showtime).await["showtimeId"].as_str().and_then(|id| id.parse().ok()).expect("an id");
        let connections = gateways
            .iter()
            .cycle()
            .take(streams / STREAMS_PER_CONNECTION)
            .map(|it| (it.address, OnceCell::new()))
            .collect();
        let page = format!("/showtimes/{showtime}");
        let api = format!("/api/v1/showtimes/{showtime}");
        Arc::new(Self {
            crowd: Crowd::new(gateways),
            showtime,
            token,
            page,
            api,
            opens_at,
            joined: Default::default(),
            sold: Default::default(),
            connections,
            statuses: Default::default(),
            shuffle: Default::default(),
            cached: Default::default(),
        })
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

    /// The place of a ticket, once the status has the seed.
    pub(super) fn place(&self, number: u64, status: &Value) -> Option<u64> {
        let seed = status["drawSeed"].as_str()?;
        let entrants = status["entrants"].as_u64()?;
        let byte = |at: usize| u8::from_str_radix(&seed[2 * at..2 * at + 2], 16).expect("hexadecimal");
        let shuffle = self.shuffle.get_or_init(|| Shuffle::new(std::array::from_fn(byte), entrants));
        Some(shuffle.position_of(number - 1).expect("everybody joined before the draw") + 1)
    }
}
