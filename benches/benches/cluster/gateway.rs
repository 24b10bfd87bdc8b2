//! Starts a gateway process and sets up a sale.

use crate::processes::{Nodes, TIMEOUT, capture_output, memory, target_directory};
use crate::servers::free_address;
use serde_json::Value;
use std::fs;
use std::net::SocketAddr;
use std::process::{Child, Stdio};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use vestibule_cluster::{Cluster, Consistency};
use vestibule_engine::{GetSeatMap, SEAT_COMPANION, SEAT_WHEELCHAIR, SeatIndex, ShowtimeId};

/// A gateway process, killed on drop.
pub(crate) struct Gateway {
    process: Child,
    pub(crate) address: SocketAddr,
}

impl Drop for Gateway {
    fn drop(&mut self) {
        self.process.kill().expect("the process can be killed");
        self.process.wait().expect("the process exits");
    }
}

impl Gateway {
    pub(crate) async fn start(nodes: &Nodes) -> Self {
        Self::with_options(nodes, &[]).await
    }

    pub(crate) async fn with_options(nodes: &Nodes, options: &[&str]) -> Self {
        let address = free_address();
        let mut command = nodes.command();
        command.args(["gateway", "--http", &address.to_string(), "--nodes", &nodes.addresses()]).args(options);
        if !options.contains(&"--payments") {
            command.arg("--sandbox-payments");
        }
        // One guest holds seats at full speed. Rate limiting stays on so that its cost is measured, but never rejects.
        command.envs(["VESTIBULE_SUBJECT_LIMIT", "VESTIBULE_HOUSE_LIMIT"].map(|name| (name, "1000000000")));
        // Log as in production, so that the cost of logging is measured.
        let log = fs::File::create(target_directory().join("bench-gateway.log")).expect("a file");
        command.env_remove("VESTIBULE_LOG").stderr(log);
        let process = command.stdout(Stdio::null()).spawn().expect("the binary starts");
        let gateway = Self { process, address };
        let deadline = Instant::now() + TIMEOUT;
        while gateway.send("GET", "/health/ready", "", "").await.is_none_or(|(status, _)| status != 200) {
            assert!(Instant::now() < deadline, "the gateway is not ready");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        gateway
    }

    /// Sends one request on a new connection. Returns the status and body, or `None` if there is no response.
    pub(crate) async fn send(&self, method: &str, path: &str, token: &str, body: &str) -> Option<(u16, String)> {
        let mut stream = TcpStream::connect(self.address).await.ok()?;
        let key = vestibule_engine::fingerprint(&[path.as_bytes(), body.as_bytes()]);
        let head = format!(
            "{method} {path} HTTP/1.1\r\nhost: bench\r\nconnection: close\r\nauthorization: Bearer {token}\r\n\
             idempotency-key: {key}\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        );
        stream.write_all(head.as_bytes()).await.ok()?;
        let mut answer = String::new();
        stream.read_to_string(&mut answer).await.ok()?;
        let (head, body) = answer.split_once("\r\n\r\n")?;
        Some((head.get(9..12)?.parse().ok()?, body.to_owned()))
    }

    /// The id of the process.
    pub(crate) fn id(&self) -> u32 {
        self.process.id()
    }

    /// The memory usage of the process, in bytes.
    pub(crate) fn memory(&self) -> f64 {
        memory(self.id())
    }
}

/// An arena that is on sale.
pub(crate) struct OnSale {
    pub(crate) showtime: ShowtimeId,
    /// The token of its organiser.
    pub(crate) token: String,
    /// Seat names, excluding wheelchair spaces and companion seats.
    pub(crate) seats: Vec<String>,
}

impl OnSale {
    /// Creates a sale without a queue.
    pub(crate) async fn without_queue(nodes: &Nodes, gateway: &Gateway, seats: usize) -> Self {
        Self::new(nodes, gateway, seats, &["--method", "passthrough"]).await
    }

    /// Creates a sale with an open queue that admits `inside` buyers at a time.
    pub(crate) async fn with_queue(nodes: &Nodes, gateway: &Gateway, seats: usize, inside: usize) -> Self {
        Self::new(nodes, gateway, seats, &["--rate-per-minute", "600000", "--max-active", &inside.to_string()]).await
    }

    async fn new(nodes: &Nodes, gateway: &Gateway, seats: usize, options: &[&str]) -> Self {
        let plan = nodes.beside().join("arena.json");
        let text = capture_output(nodes.command().args(["plan", "arena", "--seats", &seats.to_string()]));
        fs::write(&plan, text).expect("a file");
        let token = capture_output(nodes.command().args(["ctl", "token", "--nodes", &nodes.addresses()]));
        let url = format!("http://{}", gateway.address);
        let mut command = nodes.command();
        command.args(["ctl", "sell", "--url", &url, "--token", &token, "--json"]).args(options);
        command.args(["--hold-seconds", "3600", "--plan"]).arg(&plan);
        let sold: Value = serde_json::from_str(&capture_output(&mut command)).expect("a line of JSON");
        let showtime: ShowtimeId = sold["showtimeId"].as_str().and_then(|id| id.parse().ok()).expect("an id");

        let cluster: Arc<dyn Cluster> = nodes.client();
        let Ok(Some(map)) = cluster.ask(GetSeatMap(showtime), Consistency::Linearizable, TIMEOUT).await else {
            panic!("it has no seats")
        };
        let index = SeatIndex::new(&map);
        let plain =
            index.labels().zip(map.seats()).filter(|(_, seat)| seat.flags & (SEAT_WHEELCHAIR | SEAT_COMPANION) == 0);
        Self { showtime, token, seats: plain.map(|(label, _)| label.to_owned()).collect() }
    }

    /// The path of an API endpoint for this showtime.
    pub(crate) fn path(&self, call: &str) -> String {
        format!("/api/v1/showtimes/{}/{call}", self.showtime)
    }
}
