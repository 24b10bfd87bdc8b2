//! HAProxy with `deploy/haproxy.cfg` in front of two gateways.

use crate::support::{Cluster, Process, TIMEOUT, eventually, free_addresses, http_request};
use serde_json::Value;
use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::process::Command;

const UPGRADE: &str = "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n\
                       Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";

#[test]
#[ignore = "needs HAProxy: just integration"]
fn proxy_forwards_streams_and_fails_over_between_gateways() {
    let Some(program) = vestibule_servers::find_program("haproxy", "run `apt-get install haproxy`") else { return };
    let cluster = Cluster::start(1, 1);
    let addresses = free_addresses(2);
    let proxy = addresses[0];
    let gateways = [cluster.http_address(), addresses[1]];
    let http = gateways[1].to_string();
    let nodes = cluster.node_list();
    let mut second = Process::start("gateway", &["gateway", "--http", &http, "--nodes", &nodes, "--sandbox-payments"]);
    let token = cluster.token();
    for gateway in gateways {
        wait_until_serving(gateway);
    }
    let showtime = cluster.sell(&token, &[]);

    let directory = tempfile::tempdir().expect("a temporary directory");
    let file = directory.path().join("haproxy.cfg");
    std::fs::write(&file, configuration(proxy, gateways)).expect("a file");
    let mut command = Command::new(program);
    command.args(["-db", "-f"]).arg(&file);
    let _haproxy = Process::spawn("haproxy", command);
    wait_until_serving(proxy);

    // A stream never ends, so a buffering proxy would forward no events.
    let mut events = open(proxy, &format!("/api/v1/showtimes/{showtime}/queue/live"), "");
    read_until(&mut events, "event: status");
    cluster.call(&new_guest(proxy), "POST", &format!("/showtimes/{showtime}/queue/entries"), &Value::Null);
    read_until(&mut events, "event: status");

    let mut seats = open(proxy, &format!("/api/v1/showtimes/{showtime}/live"), UPGRADE);
    read_until(&mut seats, "HTTP/1.1 101");
    read_until(&mut seats, "\"sequence\"");
    drop((events, seats));

    // These requests arrive before the health check detects the failure.
    second.kill();
    for _ in 0..10 {
        new_guest(proxy);
    }
}

/// `deploy/haproxy.cfg` with other addresses.
fn configuration(proxy: SocketAddr, gateways: [SocketAddr; 2]) -> String {
    let adapt = |line: &str| {
        if line.trim() == "bind :8080" {
            return format!("bind {proxy}\n");
        }
        match line.trim().strip_prefix("server-template gateway 16 gateways:8080") {
            Some(options) => gateways.map(|at| format!("server gateway-{} {at}{options}\n", at.port())).concat(),
            None => format!("{line}\n"),
        }
    };
    let text: String = include_str!("../../deploy/haproxy.cfg").lines().map(adapt).collect();
    assert!(!text.contains(":8080"), "an address was not replaced:\n{text}");
    text
}

fn wait_until_serving(address: SocketAddr) {
    eventually("the server answers requests", || {
        TcpStream::connect(address).ok()?;
        http_request(address, "GET /health/serving HTTP/1.1", "").starts_with("HTTP/1.1 200").then_some(())
    });
}

/// The token of a new guest. The first attempt must succeed.
fn new_guest(address: SocketAddr) -> String {
    let answer = http_request(address, "POST /api/v1/auth/guest HTTP/1.1", "");
    assert!(answer.starts_with("HTTP/1.1 201"), "{answer}");
    let (_, body) = answer.split_once("\r\n\r\n").expect("the response has a header section");
    let body: Value = serde_json::from_str(body).expect("JSON");
    body["accessToken"].as_str().expect("a token").to_owned()
}

/// Sends a request, and leaves the connection open.
fn open(address: SocketAddr, path: &str, headers: &str) -> TcpStream {
    let mut stream = TcpStream::connect(address).expect("the server accepts the connection");
    stream.set_read_timeout(Some(TIMEOUT)).expect("a time limit");
    write!(stream, "GET {path} HTTP/1.1\r\nHost: test\r\n{headers}\r\n").expect("the request is sent");
    stream
}

/// Reads up to the end of `wanted`, and no further.
fn read_until(stream: &mut TcpStream, wanted: &str) {
    let mut seen = Vec::new();
    while !seen.ends_with(wanted.as_bytes()) {
        let mut byte = [0];
        if let Err(error) = stream.read_exact(&mut byte) {
            panic!("no {wanted:?} ({error}) in: {}", String::from_utf8_lossy(&seen));
        }
        seen.extend(byte);
    }
}
