//! WebSocket and SSE streams over real sockets: messages, reconnection and shutdown.

use crate::support;
use crate::support::World;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use futures::{SinkExt, StreamExt};
use http::StatusCode;
use serde_json::{Value, json};
use std::net::SocketAddr;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, DuplexStream, duplex};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{mpsc, oneshot};
use tokio::task::JoinHandle;
use tokio::time::timeout;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::protocol::frame::coding::CloseCode;
use tokio_tungstenite::{WebSocketStream, client_async};
use vestibule_gateway::{GatewayConfig, serve};

const COMPACT: &str = "application/vnd.vestibule.seats.compact+json";
/// The timeout for waits that could otherwise hang.
const TEST_TIMEOUT: Duration = Duration::from_secs(60);

struct Served {
    world: World,
    address: SocketAddr,
    showtime: String,
    stop: oneshot::Sender<()>,
    done: JoinHandle<()>,
}

async fn served(config: GatewayConfig) -> Served {
    let world = World::with(config);
    let showtime = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let (stop, stopped) = oneshot::channel();
    let done = tokio::spawn(serve(listener, world.gateway.clone(), async {
        let _ = stopped.await;
    }));
    Served { world, address, showtime, stop, done }
}

impl Served {
    async fn watch(&self, since: &str) -> Watcher<TcpStream> {
        let path = format!("/api/v1/showtimes/{}/live?since={since}", self.showtime);
        Watcher::new(TcpStream::connect(self.address).await.unwrap(), &path).await.unwrap()
    }

    /// Opens the queue's SSE stream.
    async fn listen(&self, last_id: &str) -> Listener {
        let mut stream = TcpStream::connect(self.address).await.unwrap();
        let path = format!("/api/v1/showtimes/{}/queue/live", self.showtime);
        let head = format!("GET {path} HTTP/1.1\r\nhost: x\r\nlast-event-id: {last_id}\r\n\r\n");
        stream.write_all(head.as_bytes()).await.unwrap();
        Listener { stream, text: String::new() }
    }

    async fn hold(&self, token: &str, key: &str, seats: Value) -> String {
        let holds = format!("/showtimes/{}/holds", self.showtime);
        let answer = self.world.post(&holds).token(token).key(key).json(json!({"seats": seats})).send().await;
        answer.expect(StatusCode::CREATED)["holdId"].as_str().unwrap().to_owned()
    }

    async fn seats(&self, query: &str) -> Value {
        let path = format!("/showtimes/{}/seats{query}", self.showtime);
        self.world.get(&path).header("accept", COMPACT).send().await.expect(StatusCode::OK)
    }

    async fn metrics(&self) -> String {
        String::from_utf8(self.world.get("/metrics").send().await.body.to_vec()).unwrap()
    }
}

/// A WebSocket client of the seat stream, with the state that it has received.
struct Watcher<Io> {
    socket: WebSocketStream<Io>,
    states: Vec<u8>,
    counts: Value,
    areas: Value,
}

impl<Io: AsyncRead + AsyncWrite + Unpin> Watcher<Io> {
    async fn new(io: Io, path: &str) -> Result<Self, tokio_tungstenite::tungstenite::Error> {
        let (socket, _) = client_async(format!("ws://gateway{path}"), io).await?;
        Ok(Self { socket, states: Vec::new(), counts: Value::Null, areas: json!({}) })
    }

    async fn next(&mut self) -> Message {
        loop {
            match timeout(TEST_TIMEOUT, self.socket.next()).await.expect("a message comes").unwrap().unwrap() {
                Message::Ping(_) => {}
                message => return message,
            }
        }
    }

    /// The next message.
    async fn read(&mut self) -> Value {
        let Message::Text(text) = self.next().await else { panic!("no text") };
        for private in ["user", "hold_", "order", "email"] {
            assert!(!text.contains(private), "{text}");
        }
        serde_json::from_str(&text).unwrap()
    }

    /// The next message, applied to the known state as the API describes it.
    async fn apply_next(&mut self) -> Value {
        let message = self.read().await;
        if let Some(states) = message["states"].as_str() {
            assert_eq!(message["since"], Value::Null);
            let bytes = STANDARD.decode(states).unwrap();
            let count: u64 = message["counts"].as_object().unwrap().values().map(|count| count.as_u64().unwrap()).sum();
            self.states = (0..count as usize).map(|seat| bytes[seat / 4] >> (seat % 4 * 2) & 3).collect();
        } else {
            for (state, seats) in message["changes"].as_object().unwrap() {
                let state = ["available", "held", "sold", "blocked"].iter().position(|name| name == state).unwrap();
                for seat in seats.as_array().unwrap() {
                    self.states[seat.as_u64().unwrap() as usize] = state as u8;
                }
            }
        }
        self.counts = message["counts"].clone();
        for (area, counts) in message["areas"].as_object().unwrap() {
            self.areas[area] = counts.clone();
        }
        message
    }

    async fn apply_until(&mut self, done: impl Fn(&Self) -> bool) {
        while !done(self) {
            self.apply_next().await;
        }
    }

    /// The code and reason with which the gateway closes the stream.
    async fn end(&mut self) -> (u16, String) {
        loop {
            if let Message::Close(close) = self.next().await {
                let close = close.unwrap();
                return (close.code.into(), close.reason.to_string());
            }
        }
    }
}

/// An SSE client of the queue stream.
struct Listener {
    stream: TcpStream,
    text: String,
}

impl Listener {
    /// Reads until `wanted` appears, and consumes and returns the text up to that point.
    async fn until(&mut self, wanted: &str) -> String {
        loop {
            if let Some(end) = self.text.find(wanted).map(|at| at + wanted.len()) {
                return self.text.drain(..end).collect();
            }
            let mut bytes = [0; 4_096];
            let len = timeout(TEST_TIMEOUT, self.stream.read(&mut bytes)).await.expect("a message comes").unwrap();
            assert!(len > 0, "the stream ended after {:?}", self.text);
            self.text.push_str(std::str::from_utf8(&bytes[..len]).unwrap());
        }
    }

    /// The next event: its id and data.
    async fn event(&mut self) -> (String, Value) {
        self.until("event: status\nid: ").await;
        let id = self.until("\n").await.trim().to_owned();
        self.until("data: ").await;
        let data = self.until("\n\n").await;
        (id, serde_json::from_str(&data).unwrap())
    }
}

/// Holds, a release and a purchase: the stream leads to the same state as polling, and as that of the group.
#[tokio::test]
async fn snapshot_plus_deltas_matches_polling() {
    let served = served(support::config()).await;
    let ann = served.world.guest().await;
    served.hold(&ann, "0", json!(["Circle-A-4"])).await;
    let mut early = served.watch("").await;
    let first = early.apply_next().await;
    assert_eq!((first["history"].as_str(), &first["since"]), (Some("0000000000009f2c"), &Value::Null));

    let first = served.hold(&ann, "1", json!(["Stalls-A-1", "Stalls-A-2"])).await;
    early.apply_until(|early| early.counts["held"] == 3).await;
    let mut late = served.watch("").await;
    late.apply_next().await;
    served.world.call("DELETE", &format!("/holds/{first}")).token(&ann).send().await.expect(StatusCode::NO_CONTENT);
    served.hold(&ann, "2", json!(["Stalls-B-3"])).await;
    let holds = format!("/showtimes/{}/holds", served.showtime);
    let standing = json!({"area": "Standing", "quantity": 2});
    served.world.post(&holds).token(&ann).key("3").json(standing).send().await.expect(StatusCode::CREATED);

    let truth = served.world.actual_seats(&served.showtime);
    for watcher in [&mut early, &mut late] {
        watcher.apply_until(|it| it.counts == truth["counts"] && it.areas == truth["areas"]).await;
        let names = ["available", "held", "sold", "blocked"];
        // Seats are numbered as in the plan: the stalls first.
        let labels = ["Stalls-A-1", "Stalls-A-2", "Stalls-A-3", "Stalls-B-1", "Stalls-B-2", "Stalls-B-3"];
        let labels = labels.into_iter().chain(["Circle-A-1", "Circle-A-2", "Circle-A-3", "Circle-A-4"]);
        let states =
            labels.zip(&watcher.states).map(|(label, &state)| (label.to_owned(), names[state as usize].into()));
        assert_eq!(Value::Object(states.collect()), truth["states"]);
    }
}

#[tokio::test]
async fn seat_stream_announces_new_prices() {
    let served = served(support::config()).await;
    let world = &served.world;
    let path = format!("/showtimes/{}", served.showtime);
    let status = format!("{path}/queue");
    let before = world.get(&status).send().await.expect(StatusCode::OK);
    let mut watcher = served.watch("").await;
    watcher.apply_next().await;
    served.hold(&world.guest().await, "1", json!(["Stalls-A-2"])).await;
    assert_eq!(watcher.apply_next().await["termsVersion"], before["termsVersion"]);

    let early = json!({"name": "Early bird", "prices": {"Stalls": support::eur(1_100)}, "quota": 5});
    let types = json!({"version": 0, "items": [early]});
    world.ok(&world.organizer().await, &format!("POST {path}/ticket-types"), types).await;
    // Sooner than the next heartbeat, although no seat has changed.
    let message = timeout(Duration::from_secs(15), watcher.apply_next()).await.expect("the change is announced");
    assert_ne!(message["termsVersion"], before["termsVersion"]);
    assert_eq!(message["termsVersion"], world.get(&status).send().await.expect(StatusCode::OK)["termsVersion"]);
}

#[tokio::test]
async fn reconnecting_client_gets_missed_changes_or_snapshot() {
    let served = served(support::config()).await;
    let ann = served.world.guest().await;
    let mut first = served.watch("").await;
    let seen = first.apply_next().await;
    let id = format!("{}-{}", seen["history"].as_str().unwrap(), seen["sequence"]);
    drop(first);
    let backup = served.world.cluster.back_up();
    served.hold(&ann, "1", json!(["Stalls-A-2"])).await;

    // Resume with history and sequence, and with the sequence alone, as old clients do.
    for since in [id.clone(), seen["sequence"].to_string()] {
        let again = served.watch(&since).await.read().await;
        assert_eq!((&again["since"], &again["changes"]), (&seen["sequence"], &json!({"held": [1]})), "{since}");
        let polled = served.seats(&format!("?since={since}")).await;
        assert_eq!(polled, again);
    }
    // Another history, or a sequence later than the group's last event.
    let ahead = format!("0000000000009f2c-{}", seen["sequence"].as_u64().unwrap() + 1_000);
    for since in ["000000000000beef-3".to_owned(), ahead, "999999".to_owned(), "0000000000000000-3".to_owned()] {
        let everything = served.watch(&since).await.apply_next().await;
        assert_eq!(everything["since"], Value::Null, "{since}");
        assert!(everything["states"].is_string() && everything.get("changes").is_none(), "{everything}");
        assert_eq!(served.seats(&format!("?since={since}")).await, everything);
    }

    // The cluster is restored from a backup without the hold. Connected clients get the restored state, and so do those
    // who reconnect.
    let mut watcher = served.watch("").await;
    watcher.apply_next().await;
    let id = format!("0000000000009f2c-{}", served.seats("").await["sequence"]);
    served.world.cluster.restore(backup, 0xbeef);
    watcher.apply_until(|it| it.counts["held"] == 0).await;
    assert_eq!(watcher.states, [0; 10]);
    let everything = served.seats(&format!("?since={id}")).await;
    assert_eq!((&everything["since"], &everything["history"]), (&Value::Null, &json!("000000000000beef")));
}

#[tokio::test]
async fn shutdown_asks_clients_to_reconnect() {
    let config = GatewayConfig { request_timeout: Duration::from_millis(200), ..support::config() };
    let served = served(config).await;
    let mut watcher = served.watch("").await;
    let mut listener = served.listen("").await;
    watcher.apply_next().await;
    listener.event().await;
    // The time limit for requests does not apply to streams.
    tokio::time::sleep(Duration::from_millis(400)).await;
    let ann = served.world.guest().await;
    served.hold(&ann, "1", json!(["Stalls-A-1"])).await;
    watcher.apply_until(|it| it.counts["held"] == 1).await;
    assert_eq!(listener.event().await.1["availability"][0]["available"], 5);
    let metrics = served.metrics().await;
    for line in [r#"streams{stream="queue"} 1"#, r#"streams{stream="seats"} 1"#, "requests_in_flight 1"] {
        assert!(metrics.contains(line), "{line} is missing in {metrics}");
    }

    served.stop.send(()).unwrap();
    assert_eq!(watcher.end().await, (1012, "this gateway stops: come again within 5 s".to_owned()));
    drop(watcher);
    // Each client gets a different retry delay (jitter), so that they do not all reconnect at once.
    listener.until("retry: ").await;
    // The regular end of a chunked body, and not a broken connection.
    listener.until("\r\n0\r\n\r\n").await;
    timeout(TEST_TIMEOUT, served.done).await.expect("the gateway does not wait for streams").unwrap();
    let metrics = served.world.get("/metrics").send().await;
    let metrics = String::from_utf8_lossy(&metrics.body).into_owned();
    for line in [r#"streams{stream="seats"} 0"#, r#"streams_ended_total{stream="seats",reason="stopped"} 1"#] {
        assert!(metrics.contains(line), "{line} is missing in {metrics}");
    }
}

#[tokio::test]
async fn streams_are_bounded_and_leave_room_for_requests() {
    let served = served(GatewayConfig { connections_max: 5, ..support::config() }).await;
    let mut streams = Vec::new();
    for _ in 0..3 {
        streams.push(served.watch("").await);
    }
    let mut listener = served.listen("").await;
    listener.event().await;
    let path = format!("/api/v1/showtimes/{}/live", served.showtime);
    let refused = Watcher::new(TcpStream::connect(served.address).await.unwrap(), &path).await.err().unwrap();
    let tokio_tungstenite::tungstenite::Error::Http(refused) = refused else { panic!("{refused}") };
    assert_eq!(refused.status(), StatusCode::SERVICE_UNAVAILABLE);
    assert!(refused.headers().contains_key("retry-after"));
    let mut request = TcpStream::connect(served.address).await.unwrap();
    request.write_all(b"GET /health/live HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n").await.unwrap();
    let mut answer = String::new();
    timeout(TEST_TIMEOUT, request.read_to_string(&mut answer)).await.expect("there is room").unwrap();
    assert!(answer.starts_with("HTTP/1.1 200"), "{answer}");

    // After one has left, another can connect.
    drop(streams.pop());
    while served.metrics().await.contains(r#"streams{stream="seats"} 3"#) {
        tokio::task::yield_now().await;
    }
    served.watch("").await.apply_next().await;
}

#[tokio::test]
async fn streams_reject_invalid_requests_and_client_messages() {
    let served = served(support::config()).await;
    let path = format!("/showtimes/{}/live", served.showtime);
    served.world.get(&path).send().await.expect_problem(426, "upgrade_required");
    served.world.get(&format!("{path}?since=yesterday")).send().await.expect_problem(400, "malformed_request");
    served.world.get("/showtimes/nonsense/live").send().await.expect_problem(404, "no_such_showtime");
    served.world.get("/showtimes/nonsense/queue/live").send().await.expect_problem(404, "no_such_showtime");
    let mut talker = served.watch("").await;
    talker.apply_next().await;
    talker.socket.send(Message::text("hello")).await.unwrap();
    assert_eq!(talker.end().await.0, u16::from(CloseCode::Policy));
    let mut shouter = served.watch("").await;
    shouter.apply_next().await;
    let _ = shouter.socket.send(Message::binary(vec![0; 1 << 20])).await;
    let ended = timeout(TEST_TIMEOUT, async { while let Some(Ok(_)) = shouter.socket.next().await {} }).await;
    assert!(ended.is_ok(), "the gateway accepted a megabyte");
}

#[tokio::test]
async fn queue_stream_sends_status_then_changes() {
    let served = served(support::config()).await;
    let path = format!("/showtimes/{}/queue", served.showtime);
    let mut listener = served.listen("").await;
    let (id, status) = listener.event().await;
    assert_eq!(status, served.world.get(&path).send().await.expect(StatusCode::OK));
    assert_eq!(id, format!("0000000000009f2c-{}", status["sequence"]));

    // A client that has this event already gets only the next one.
    let mut again = served.listen(&id).await;
    again.until("retry: ").await;
    let organizer = served.world.organizer().await;
    let message = json!({"text": "Doors open at seven"});
    served.world.post(&format!("{path}/message")).token(&organizer).json(message).send().await.expect(StatusCode::OK);
    for listener in [&mut listener, &mut again] {
        let (next, status) = listener.event().await;
        assert_eq!(status["message"], "Doors open at seven");
        assert_ne!(next, id);
    }
    // A client with an id of another history gets the status at once.
    served.listen("000000000000beef-1").await.event().await;
}

/// Connections in memory.
struct Pipes(mpsc::UnboundedReceiver<DuplexStream>);

impl axum::serve::Listener for Pipes {
    type Io = DuplexStream;
    type Addr = ();

    async fn accept(&mut self) -> (DuplexStream, ()) {
        match self.0.recv().await {
            Some(pipe) => (pipe, ()),
            None => std::future::pending().await,
        }
    }

    fn local_addr(&self) -> std::io::Result<()> {
        Ok(())
    }
}

#[tokio::test(start_paused = true)]
async fn slow_client_is_disconnected_with_reason() {
    let world = World::new();
    let showtime = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let (pipes, listener) = mpsc::unbounded_channel();
    let serving = tokio::spawn(serve(Pipes(listener), world.gateway.clone(), std::future::pending()));
    let connect = async || {
        let (near, far) = duplex(2_048);
        pipes.send(far).unwrap();
        Watcher::new(near, &format!("/api/v1/showtimes/{showtime}/live")).await.unwrap()
    };
    let mut slow = connect().await;
    let deaf = connect().await;
    let mut quick = connect().await;
    slow.apply_next().await;
    quick.apply_next().await;

    // A hundred changes within ten seconds, which only one of the clients reads.
    let ann = world.guest().await;
    let holds = format!("/showtimes/{showtime}/holds");
    for n in 0..50 {
        let key = n.to_string();
        let body = json!({"seats": ["Stalls-A-1"]});
        let hold = world.post(&holds).token(&ann).key(&key).json(body).send().await.expect(StatusCode::CREATED);
        quick.apply_until(|it| it.states[0] == 1).await;
        let hold = hold["holdId"].as_str().unwrap().to_owned();
        world.call("DELETE", &format!("/holds/{hold}")).token(&ann).send().await.expect(StatusCode::NO_CONTENT);
        quick.apply_until(|it| it.states[0] == 0).await;
    }
    assert_eq!(slow.end().await, (4408, "too slow: come again with ?since=".to_owned()));
    // Silent streams get heartbeats. A client that reads nothing is disconnected.
    for _ in 0..4 {
        assert_eq!(quick.apply_next().await["changes"], json!({}));
    }
    let metrics = String::from_utf8(world.get("/metrics").send().await.body.to_vec()).unwrap();
    for line in [r#"streams{stream="seats"} 1"#, r#"streams_ended_total{stream="seats",reason="slow"} 1"#] {
        assert!(metrics.contains(line), "{line} is missing in {metrics}");
    }
    drop(deaf);

    // A client that reads everything but never answers pings is disconnected too.
    tokio::time::sleep(Duration::from_secs(60)).await;
    let metrics = String::from_utf8(world.get("/metrics").send().await.body.to_vec()).unwrap();
    assert!(metrics.contains(r#"streams{stream="seats"} 0"#), "{metrics}");
    serving.abort();
}
