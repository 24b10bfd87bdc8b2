//! Streaming benchmark. Compares gateway memory per open stream with that of an idle connection, and the fan-out
//! latency of a change with the latency of the change itself.

use crate::gateway::{Gateway, OnSale};
use crate::processes::{Nodes, TIMEOUT, cpu_time};
use crate::{millis, quantile};
use clap::Args;
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use serde_json::{Value, json};
use std::net::SocketAddr;
use std::time::{Duration, Instant};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::task::JoinSet;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::protocol::WebSocketConfig;
use tokio_tungstenite::{WebSocketStream, client_async_with_config};

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Number of streams of each kind. Kinds are measured in turn. Both processes need an open file limit somewhat
    /// above this number.
    #[arg(long, default_value_t = 500)]
    count: usize,
    /// Number of seats in the watched arena.
    #[arg(long, default_value_t = 60_000)]
    seats: usize,
    /// Number of seats to hold, one at a time, while the streams are open.
    #[arg(long, default_value_t = 20)]
    changes: usize,
}

/// Streams that are being opened at once.
const OPENING_MAX: usize = 100;

/// An open connection or stream.
enum Open {
    Plain(#[expect(dead_code, reason = "it is closed when it is dropped")] TcpStream),
    Seats(Box<WebSocketStream<TcpStream>>),
}

/// Opens a connection and reads the first message.
async fn open(address: SocketAddr, path: &str, is_seats: bool) -> Open {
    let mut stream = TcpStream::connect(address).await.expect("the gateway accepts the connection: raise `ulimit -n`");
    if is_seats {
        let config = WebSocketConfig::default().read_buffer_size(1 << 10);
        let opened = client_async_with_config(format!("ws://bench{path}"), stream, Some(config)).await;
        let (mut socket, _) = opened.expect("the WebSocket handshake succeeds");
        let first = socket.next().await.expect("all seats come first").expect("the first message is readable");
        assert!(first.is_text());
        return Open::Seats(Box::new(socket));
    }
    stream
        .write_all(format!("GET {path} HTTP/1.1\r\nhost: bench\r\n\r\n").as_bytes())
        .await
        .expect("the request is sent");
    let mut bytes = [0; 4_096];
    let len = stream.read(&mut bytes).await.expect("the response can be read");
    assert!(bytes[..len].starts_with(b"HTTP/1.1 200"), "{}", String::from_utf8_lossy(&bytes[..len]));
    Open::Plain(stream)
}

/// Opens `count` connections, a few at a time, so that connection set-up barely affects the results.
async fn open_all(address: SocketAddr, path: &str, is_seats: bool, count: usize) -> Vec<Open> {
    futures::stream::iter(0..count).map(|_| open(address, path, is_seats)).buffer_unordered(OPENING_MAX).collect().await
}

/// Opens seat streams, and reads them until the tasks are dropped.
pub(crate) async fn read_seat_streams(gateway: &Gateway, sale: &OnSale, count: u32) -> JoinSet<()> {
    let mut readers = JoinSet::new();
    for open in open_all(gateway.address, &sale.path("live"), true, count as usize).await {
        let Open::Seats(reader) = open else { unreachable!("a seat stream was opened") };
        readers.spawn(reader.for_each(async |_| ()));
    }
    readers
}

/// Runs the benchmark and prints the results.
pub(crate) async fn run(args: &Sizes) {
    let nodes = Nodes::start(1);
    nodes.settle(&nodes.client()).await;
    let showtime = OnSale::without_queue(&nodes, &Gateway::start(&nodes).await, args.seats).await.showtime.to_string();
    let path = |rest: &str| format!("/api/v1/showtimes/{showtime}/{rest}");
    println!("{:>28} {:>10} {:>12} {:>16}", "kept open", "count", "KiB each", "beside a waiting");
    let mut waiting = None;
    for (what, path, is_seats) in [
        ("a connection that waits", "/health/live".to_owned(), false),
        ("the line (events)", path("queue/live"), false),
        ("the seats (WebSocket)", path("live"), true),
    ] {
        // A new gateway, which has so far only allocated what all streams share.
        let gateway = Gateway::start(&nodes).await;
        drop(open_all(gateway.address, &path, is_seats, OPENING_MAX).await);
        let before = gateway.memory();
        let open = open_all(gateway.address, &path, is_seats, args.count).await;
        let each = (gateway.memory() - before) / args.count as f64 / 1_024.0;
        let beside = each / *waiting.get_or_insert(each);
        println!("{what:>28} {:>10} {each:>12.1} {beside:>16.2}", args.count);
        if is_seats {
            measure_fan_out(&gateway, &showtime, open, args).await;
        }
    }
}

/// Holds seats and measures how long each change takes to reach all streams.
async fn measure_fan_out(gateway: &Gateway, showtime: &str, open: Vec<Open>, args: &Sizes) {
    let readers = open.into_iter().filter_map(|it| if let Open::Seats(reader) = it { Some(reader) } else { None });
    let mut readers: Vec<_> = readers.collect();
    let holds = format!("/api/v1/showtimes/{showtime}/holds");
    let mut held = Vec::new();
    let mut reported = Vec::new();
    let mut used = Duration::ZERO;
    for row in 1..=args.changes {
        let (_, guest) = gateway.send("POST", "/api/v1/auth/guest", "", "").await.expect("an answer");
        let guest: Value = serde_json::from_str(&guest).expect("JSON");
        let token = guest["accessToken"].as_str().expect("a token");
        let seats = json!({"seats": [format!("101-{row}-1")]}).to_string();
        let begun = Instant::now();
        let cpu = cpu_time(gateway.id());
        let (status, answer) = gateway.send("POST", &holds, token, &seats).await.expect("an answer");
        assert_eq!(status, 201, "{answer}");
        held.push(begun.elapsed());
        let hearing: FuturesUnordered<_> = readers.iter_mut().map(|reader| wait_for_change(reader)).collect();
        hearing.collect::<()>().await;
        reported.push(begun.elapsed());
        used += cpu_time(gateway.id()) - cpu;
    }
    held.sort_unstable();
    reported.sort_unstable();
    let held = millis(quantile(&held, 0.5));
    let reported = millis(quantile(&reported, 0.5));
    let each = used.as_secs_f64() * 1e6 / (args.changes * readers.len()) as f64;
    println!("a seat is held after {held:.1} ms, and all {} readers know after {reported:.1} ms (p50)", readers.len());
    println!("{each:.1} µs of the gateway's CPU for each reader that is told");
}

async fn wait_for_change(reader: &mut WebSocketStream<TcpStream>) {
    loop {
        let message = tokio::time::timeout(TIMEOUT, reader.next())
            .await
            .expect("a message arrives in time")
            .expect("the stream is open");
        // A message without changes only keeps the stream alive.
        if let Message::Text(text) = message.expect("the message is read without error")
            && !text.contains(r#""changes":{}"#)
        {
            return;
        }
    }
}
