//! A gateway behind a real socket: connections, limits and shutdown.

use crate::support;
use crate::support::World;
use axum::serve::Listener;
use std::io;
use std::net::SocketAddr;
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt, DuplexStream, duplex};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{mpsc, oneshot};
use tokio::task::JoinHandle;
use tokio::time::{Instant, timeout};
use vestibule_gateway::{GatewayConfig, serve};

struct Served {
    world: World,
    address: SocketAddr,
    stop: oneshot::Sender<()>,
    done: JoinHandle<()>,
}

/// Connections in memory.
struct Pipes(mpsc::UnboundedReceiver<DuplexStream>);

impl Listener for Pipes {
    type Io = DuplexStream;
    type Addr = ();

    async fn accept(&mut self) -> (DuplexStream, ()) {
        match self.0.recv().await {
            Some(pipe) => (pipe, ()),
            None => std::future::pending().await,
        }
    }

    fn local_addr(&self) -> io::Result<()> {
        Ok(())
    }
}

async fn served(config: GatewayConfig) -> Served {
    let world = World::with(config);
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let (stop, stopped) = oneshot::channel();
    let done = tokio::spawn(serve(listener, world.gateway.clone(), async {
        let _ = stopped.await;
    }));
    Served { world, address, stop, done }
}

async fn send(address: SocketAddr, text: &str) -> TcpStream {
    let mut stream = TcpStream::connect(address).await.unwrap();
    stream.write_all(text.as_bytes()).await.unwrap();
    stream
}

async fn read_all(mut stream: TcpStream) -> String {
    let mut text = Vec::new();
    // If the connection is reset, keep the text received so far.
    let _ = stream.read_to_end(&mut text).await;
    String::from_utf8_lossy(&text).into_owned()
}

/// Asserts that a raw response is a complete problem details response.
fn expect_problem(answer: &str, status: u16, code: &str) {
    let (head, body) = answer.split_once("\r\n\r\n").unwrap_or((answer, ""));
    assert!(head.starts_with(&format!("HTTP/1.1 {status}")), "{answer}");
    assert!(head.contains("content-type: application/problem+json"), "{answer}");
    assert!(head.contains(&format!("content-length: {}", body.len())), "{answer}");
    let body: serde_json::Value = serde_json::from_str(body).unwrap();
    assert_eq!((&body["status"], &body["code"]), (&status.into(), &code.into()), "{body}");
    assert!(body["requestId"].as_str().is_some_and(|id| head.contains(id)), "{answer}");
}

const GUEST: &str = "POST /api/v1/auth/guest HTTP/1.1\r\nhost: x\r\nconnection: close\r\ncontent-length: 0\r\n\r\n";

/// A proxy may take the bare line feeds for the body's end, and what follows for another request.
#[tokio::test]
async fn chunked_body_with_a_bare_line_feed_in_its_trailers_is_refused() {
    let served = served(support::config()).await;
    let token = served.world.organizer().await;
    for (key, ending, status) in [(1, "A: b\r\nC: d\r\n\r\n", "201"), (2, "A: b\n\nC: d\r\n\r\n", "400")] {
        let request = format!(
            "POST /api/v1/events HTTP/1.1\r\nhost: x\r\nconnection: close\r\nauthorization: Bearer {token}\r\n\
             idempotency-key: {key}\r\ncontent-type: application/json\r\ntransfer-encoding: chunked\r\n\r\n\
             10\r\n{{\"title\":\"Play\"}}\r\n0\r\n{ending}"
        );
        let answer = read_all(send(served.address, &request).await).await;
        assert!(answer.starts_with(&format!("HTTP/1.1 {status}")), "{answer}");
    }
}

#[tokio::test]
async fn metrics_are_served_only_to_direct_private_requests() {
    let world = World::new().with_public_url("https://tickets.example");
    for (peer, header, value, status) in [
        ("127.0.0.1", "host", "127.0.0.1:8080", 200),
        ("10.0.0.7", "host", "gateway1:8080", 200),
        ("fd00::7", "host", "tickets.example:8080", 200),
        ("203.0.113.9", "host", "127.0.0.1:8080", 404),
        ("2001:db8::9", "host", "gateway1:8080", 404),
        ("127.0.0.1", "x-forwarded-for", "10.0.0.7", 404),
        ("10.0.0.7", "forwarded", "for=203.0.113.9", 404),
        ("10.0.0.7", "host", "Tickets.example", 404),
    ] {
        let answer = world.get("/metrics").header(header, value).from(peer).send().await;
        assert_eq!(answer.status, status, "{peer} with {header}: {value}");
    }
    let served = served(support::config()).await;
    let through_nginx = read_all(send(served.address, "GET /metrics HTTP/1.0\r\nhost: 127.0.0.1\r\n\r\n").await).await;
    assert!(through_nginx.starts_with("HTTP/1.0 404"), "{through_nginx}");
}

#[tokio::test]
async fn request_headers_have_time_and_size_limits() {
    let served = served(GatewayConfig { head_timeout: Duration::from_millis(100), ..support::config() }).await;
    assert!(read_all(send(served.address, GUEST).await).await.starts_with("HTTP/1.1 201"));
    // Incomplete request headers time out.
    let slow = send(served.address, "GET /health/live HTTP/1.1\r\nhost: x\r\nx-slow: ").await;
    assert!(!read_all(slow).await.starts_with("HTTP/1.1 200"));
    let many: String = (0..100).map(|n| format!("x-{n}: 1\r\n")).collect();
    let many = format!("GET /health/live HTTP/1.1\r\nhost: x\r\n{many}\r\n");
    // The header is far over the limit. Its unread remainder must not prevent the client from getting the response.
    let long = format!("GET /health/live HTTP/1.1\r\nhost: x\r\nx-long: {}\r\n\r\n", "x".repeat(8 << 20));
    let address = format!("GET /{} HTTP/1.1\r\nhost: x\r\n\r\n", "x".repeat(70_000));
    for (request, status, code) in [
        (many.as_str(), 431, "head_too_large"),
        (&long, 431, "head_too_large"),
        (&address, 431, "head_too_large"),
        ("nonsense\r\n\r\n", 400, "malformed_request"),
    ] {
        let answer = read_all(send(served.address, request).await).await;
        expect_problem(&answer, status, code);
    }
    assert!(read_all(send(served.address, GUEST).await).await.starts_with("HTTP/1.1 201"));
    served.stop.send(()).unwrap();
    served.done.await.unwrap();
}

/// Found by `vestibule-sim run --seed 17`: clients that sent nothing, or only the beginning of HTTP/2's preface, kept
/// their connection.
#[tokio::test]
async fn connection_without_request_times_out() {
    let served = served(GatewayConfig { head_timeout: Duration::from_millis(100), ..support::config() }).await;
    for begin in ["", "P", "PRI * HTTP/2.0\r\n"] {
        let silent = send(served.address, begin).await;
        let closed = tokio::time::timeout(Duration::from_secs(10), read_all(silent)).await;
        assert!(closed.is_ok(), "{begin:?} still keeps its connection");
    }
    assert!(read_all(send(served.address, GUEST).await).await.starts_with("HTTP/1.1 201"));
    served.stop.send(()).unwrap();
    served.done.await.unwrap();
}

#[tokio::test]
async fn graceful_shutdown_completes_in_flight_requests() {
    let served = served(GatewayConfig { first_token_keys: None, ..support::config() }).await;
    // The token keys cannot be loaded yet, so the request waits.
    served.world.cluster.stalled.send_replace(true);
    let waiting = send(served.address, GUEST).await;
    let idle = send(served.address, "GET /health/live HTTP/1.1\r\nhost: x\r\n\r\n").await;
    let metrics = "GET /metrics HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n";
    while !read_all(send(served.address, metrics).await).await.contains("requests_in_flight 2") {
        tokio::task::yield_now().await;
    }
    served.stop.send(()).unwrap();
    while TcpStream::connect(served.address).await.is_ok() {
        tokio::task::yield_now().await;
    }
    assert!(!served.done.is_finished());
    served.world.cluster.stalled.send_replace(false);
    assert!(read_all(waiting).await.starts_with("HTTP/1.1 201"));
    assert!(read_all(idle).await.starts_with("HTTP/1.1 200"));
    served.done.await.unwrap();
}

#[tokio::test]
async fn shutdown_is_bounded_by_drain_timeout() {
    let config = GatewayConfig { drain_timeout: Duration::from_millis(50), ..support::config() };
    let served = served(config).await;
    let silent = TcpStream::connect(served.address).await.unwrap();
    let half = send(served.address, "POST /api/v1/auth/guest HTTP/1.1\r\nhost: x\r\ncontent-length: 9\r\n\r\n{").await;
    assert!(read_all(send(served.address, GUEST).await).await.starts_with("HTTP/1.1 201"));
    let half_answered = read_all(half);
    served.stop.send(()).unwrap();
    served.done.await.unwrap();
    assert!(!half_answered.await.starts_with("HTTP/1.1 2"));
    drop(silent);
}

#[tokio::test(start_paused = true)]
async fn stalled_request_times_out() {
    let world = World::new();
    let guest = world.guest().await;
    let showtime = world.showtime(serde_json::json!({"opensAt": "2026-11-20T09:00:00Z"})).await;
    world.cluster.stalled.send_replace(true);
    let entries = format!("/showtimes/{showtime}/queue/entries");
    world.post(&entries).token(&guest).send().await.expect_problem(503, "outcome_unknown");
}

#[tokio::test]
async fn incomplete_body_times_out() {
    let served = served(GatewayConfig { body_timeout: Duration::from_millis(50), ..support::config() }).await;
    let head = "POST /api/v1/auth/guest HTTP/1.1\r\nhost: x\r\nconnection: close\r\ncontent-length: 9\r\n\r\n{";
    let answer = read_all(send(served.address, head).await).await;
    assert!(answer.starts_with("HTTP/1.1 408") && answer.contains("body_too_slow"), "{answer}");
    served.stop.send(()).unwrap();
    served.done.await.unwrap();
}

#[tokio::test]
async fn client_still_sending_oversized_body_gets_error() {
    let served = served(support::config()).await;
    let body = vec![b'x'; 16 << 20];
    for how in [format!("content-length: {}", body.len()), "transfer-encoding: chunked".to_owned()] {
        let mut stream = TcpStream::connect(served.address).await.unwrap();
        let head = format!("POST /api/v1/auth/guest HTTP/1.1\r\nhost: x\r\nconnection: close\r\n{how}\r\n\r\n");
        stream.write_all(head.as_bytes()).await.unwrap();
        if how.ends_with("chunked") {
            stream.write_all(format!("{:x}\r\n", body.len()).as_bytes()).await.unwrap();
        }
        // Like clients that read nothing before they have sent everything.
        stream.write_all(&body).await.expect("the whole body is accepted");
        if how.ends_with("chunked") {
            stream.write_all(b"\r\n0\r\n\r\n").await.expect("the final chunk is accepted");
        }
        expect_problem(&read_all(stream).await, 413, "body_too_large");
    }
    served.stop.send(()).unwrap();
    served.done.await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn client_that_does_not_read_loses_its_slot() {
    let config = GatewayConfig { connections_max: 1, ..support::config() };
    let write_timeout = config.write_timeout;
    let world = World::with(config);
    let (pipes, listener) = mpsc::unbounded_channel();
    let serving = tokio::spawn(serve(Pipes(listener), world.gateway.clone(), std::future::pending()));
    let connect = async |request: &str| {
        let (near, far) = duplex(1_024);
        pipes.send(far).unwrap();
        let mut near = near;
        near.write_all(request.as_bytes()).await.unwrap();
        near
    };

    // This client reads nothing, so its responses fill the pipe.
    let start = Instant::now();
    let deaf = connect(&"GET /metrics HTTP/1.1\r\nhost: x\r\n\r\n".repeat(2)).await;
    let mut next = connect("GET /health/live HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n").await;
    let mut answer = String::new();
    timeout(write_timeout * 10, next.read_to_string(&mut answer)).await.expect("the connection slot is free").unwrap();
    assert!(answer.starts_with("HTTP/1.1 200"), "{answer}");
    let waited = start.elapsed();
    assert!(waited >= write_timeout && waited < write_timeout + Duration::from_secs(1), "after {waited:?}");
    drop(deaf);
    serving.abort();
}

#[tokio::test(start_paused = true)]
async fn shutdown_waits_for_a_write_whose_client_has_disconnected() {
    let world = World::new();
    let guest = world.guest().await;
    let showtime = world.open_sale("passthrough").await;
    let (pipes, listener) = mpsc::unbounded_channel();
    let (stop, stopped) = oneshot::channel();
    let mut serving = tokio::spawn(serve(Pipes(listener), world.gateway.clone(), async { stopped.await.unwrap() }));
    let moment = Duration::from_millis(100);

    world.cluster.stalled.send_replace(true);
    let (mut client, server) = duplex(4_096);
    pipes.send(server).unwrap();
    let body = r#"{"seats": ["Stalls-A-1"]}"#;
    let request = format!(
        "POST /api/v1/showtimes/{showtime}/holds HTTP/1.1\r\nhost: x\r\nauthorization: Bearer {guest}\r\n\
         idempotency-key: hold\r\ncontent-type: application/json\r\ncontent-length: {}\r\n\r\n{body}",
        body.len()
    );
    client.write_all(request.as_bytes()).await.unwrap();
    tokio::time::sleep(moment).await;
    // Once the server has closed its side too, only the write can delay the shutdown.
    client.shutdown().await.unwrap();
    assert_eq!(timeout(moment, client.read_to_end(&mut Vec::new())).await.unwrap().unwrap(), 0);
    drop(client);

    stop.send(()).unwrap();
    assert!(timeout(moment, &mut serving).await.is_err(), "the write is still running");
    world.cluster.stalled.send_replace(false);
    timeout(moment, serving).await.unwrap().unwrap();
    assert_eq!(world.actual_seats(&showtime)["states"]["Stalls-A-1"], "held");
}
