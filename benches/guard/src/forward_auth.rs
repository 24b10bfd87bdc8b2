//! Times `/guard` for admitted visitors over loopback, as a ratio to a bare axum that answers the same requests.
//!
//! Each server has one thread. The client has another, and does less per request than a server. The servers take turns,
//! so that a noisy machine disturbs both sides of a ratio alike.

use crate::Result;
use crate::sale::{Sale, text_of};
use axum::Router;
use axum::routing::get;
use axum::serve::ListenerExt;
use serde_json::json;
use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::{Duration, Instant};
use tokio::net::TcpListener;
use tokio::runtime::{Builder, Runtime};
use vestibule_engine::{TicketId, TicketNumber};
use vestibule_room_guard::{Session, Signer};

const GOAL: f64 = 0.8;
const CONNECTIONS: usize = 64;
const VISITORS: u64 = 1_000;
const ROUNDS: usize = 11;
const SPAN: Duration = Duration::from_secs(1);
const READ_TIMEOUT: Duration = Duration::from_secs(5);
/// The year 2100, in Unix seconds.
const SESSION_END: u64 = 4_102_444_800;

/// Prints the rates of each round, and the median ratio.
pub(crate) fn run() -> Result<()> {
    let ours = one_thread()?;
    let theirs = one_thread()?;
    let (gateway, requests) = ours.block_on(start_gateway())?;
    let bare = theirs.block_on(start_bare())?;
    let mut ratios = Vec::new();
    println!("   /guard  bare axum  ratio");
    for _ in 0..ROUNDS {
        let guarded = requests_per_second(gateway, &requests)?;
        let unguarded = requests_per_second(bare, &requests)?;
        println!("{guarded:7.0}/s  {unguarded:7.0}/s   {:.2}", guarded / unguarded);
        ratios.push(guarded / unguarded);
    }
    ratios.sort_by(f64::total_cmp);
    let median = ratios[ROUNDS / 2];
    println!(
        "The median ratio is {median:.2}: the goal of {GOAL} is {}.",
        if median >= GOAL { "met" } else { "MISSED" }
    );
    Ok(())
}

fn one_thread() -> Result<Runtime> {
    Ok(Builder::new_multi_thread().worker_threads(1).enable_all().build()?)
}

/// Starts a gateway with a room. Returns its address, and one request for each visitor as nginx would send it.
async fn start_gateway() -> Result<(SocketAddr, Vec<String>)> {
    let sale = Sale::new().await?;
    let room = sale.create("/api/v1/rooms", json!({"name": "Shop", "returnUrls": ["https://shop.example/"]})).await?;
    let id = text_of(&room, "roomId")?;
    let secret = text_of(&room, "secret")?;
    let queue = text_of(&room, "showtimeId")?.parse()?;
    let request = |number| {
        let session = Session::new(TicketId { queue, number: TicketNumber(number) }.to_string(), SESSION_END, false);
        let cookie = session.sign(Signer::new(&id, &secret, None), None);
        format!(
            "GET /guard/{id}?mode=status HTTP/1.1\r\nhost: gateway\r\nx-forwarded-for: 203.0.113.9\r\n\
             x-forwarded-method: GET\r\naccept: text/html\r\n\
             cookie: basket=0123456789abcdef; vestibule-nonce={number:032x}; vestibule-{id}={cookie}\r\n\r\n"
        )
    };
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let address = listener.local_addr()?;
    let listener = listener.tap_io(|stream| drop(stream.set_nodelay(true)));
    tokio::spawn(vestibule_gateway::serve(listener, sale.gateway, std::future::pending()));
    Ok((address, (1..=VISITORS).map(request).collect()))
}

async fn start_bare() -> Result<SocketAddr> {
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let address = listener.local_addr()?;
    let listener = listener.tap_io(|stream| drop(stream.set_nodelay(true)));
    tokio::spawn(axum::serve(listener, Router::new().route("/guard/{room}", get(async || ()))).into_future());
    Ok(address)
}

/// Keeps one request in flight on each connection. Fails on any status but 200.
fn requests_per_second(address: SocketAddr, requests: &[String]) -> Result<f64> {
    let mut requests = requests.iter().cycle();
    let mut send = |stream: &mut TcpStream| stream.write_all(requests.next().map_or("", String::as_str).as_bytes());
    let mut streams = Vec::new();
    for _ in 0..CONNECTIONS {
        let mut stream = TcpStream::connect(address)?;
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(READ_TIMEOUT))?;
        send(&mut stream)?;
        streams.push(stream);
    }
    let started = Instant::now();
    let mut count = 0_u32;
    let mut buffer = [0; 4_096];
    while started.elapsed() < SPAN {
        for stream in &mut streams {
            // A response without a body arrives in one piece over loopback.
            let len = stream.read(&mut buffer)?;
            if !buffer[..len].starts_with(b"HTTP/1.1 200") || !buffer[..len].ends_with(b"\r\n\r\n") {
                return Err(format!("unexpected response: {}", String::from_utf8_lossy(&buffer[..len])).into());
            }
            send(stream)?;
            count += 1;
        }
    }
    Ok(f64::from(count) / started.elapsed().as_secs_f64())
}
