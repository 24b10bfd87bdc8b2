//! Closed-loop load generator: each client sends its next request as soon as it has a response.

use crate::buyers::{Buyer, next_request};
use crate::gateway::{Gateway, OnSale};
use crate::http::{Connection, Request};
use crate::quantile;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};
use vestibule_cluster::{Cluster, GrpcCluster};
use vestibule_engine::ShowtimeId;

/// One client.
pub(crate) trait Client: Send + 'static {
    /// Runs one iteration and appends each request's latency to `times`.
    fn round(&mut self, times: &mut Vec<Duration>) -> impl Future<Output = ()> + Send;
}

/// The results of a load run.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Measured {
    pub(crate) count: usize,
    pub(crate) per_second: f64,
    pub(crate) p50: Duration,
    pub(crate) p99: Duration,
}

/// Runs all clients concurrently for `span`, and until each has received a response.
pub(crate) async fn measure(clients: Vec<impl Client>, span: Duration) -> Measured {
    let begun = Instant::now();
    let run = |mut client| {
        tokio::spawn(async move {
            let mut times = Vec::new();
            while times.is_empty() || begun.elapsed() < span {
                Client::round(&mut client, &mut times).await;
            }
            times
        })
    };
    let tasks: Vec<_> = clients.into_iter().map(run).collect();
    let mut times = Vec::new();
    for task in tasks {
        times.extend(task.await.expect("a client does not panic"));
    }
    let (count, took) = (times.len(), begun.elapsed());
    times.sort_unstable();
    let (p50, p99) = (quantile(&times, 0.5), quantile(&times, 0.99));
    Measured { count, per_second: count as f64 / took.as_secs_f64(), p50, p99 }
}

/// Runs `work` and appends its duration to `times`.
pub(crate) async fn timed<T>(times: &mut Vec<Duration>, work: impl Future<Output = T>) -> T {
    let begun = Instant::now();
    let done = work.await;
    times.push(begun.elapsed());
    done
}

/// Creates buyers who hold and release seats over gRPC, spread over these showtimes.
pub(crate) fn grpc_buyers(cluster: &Arc<GrpcCluster>, showtimes: &[ShowtimeId], count: u32) -> Vec<Buyer> {
    let cluster: Arc<dyn Cluster> = cluster.clone();
    let buyers = (0..count).zip(showtimes.iter().cycle());
    buyers.map(|(number, showtime)| Buyer::new(cluster.clone(), *showtime, number)).collect()
}

impl Client for Buyer {
    async fn round(&mut self, times: &mut Vec<Duration>) {
        // A hold that is refused is not counted.
        if let Ok((hold, took)) = self.hold().await {
            times.extend([took, self.release(hold).await.expect("the hold is given back")]);
        }
    }
}

/// A guest who holds and releases a seat over HTTP.
pub(crate) struct HttpBuyer {
    connection: Connection,
    authorization: String,
    holds: String,
    wish: String,
    key: u64,
}

impl HttpBuyer {
    /// Creates `count` buyers, each with their own connection, token and seat.
    pub(crate) async fn many(gateway: &Gateway, sale: &OnSale, count: u32) -> Vec<Self> {
        assert!(count as usize <= sale.seats.len(), "there is a seat for everybody");
        let mut buyers = Vec::new();
        for seat in &sale.seats[..count as usize] {
            let mut connection = Connection::open(gateway.address).await.expect("the gateway accepts the connection");
            let guest = connection.send(Request::post("/api/v1/auth/guest", "", "")).await.expect("an answer");
            let authorization = format!("authorization: Bearer {}\r\n", guest.text("accessToken"));
            let (holds, wish) = (sale.path("holds"), serde_json::json!({"seats": [seat]}).to_string());
            buyers.push(Self { connection, authorization, holds, wish, key: next_request().0 as u64 >> 1 });
        }
        buyers
    }
}

impl Client for HttpBuyer {
    async fn round(&mut self, times: &mut Vec<Duration>) {
        self.key += 1;
        let hold = Request { key: Some(self.key), ..Request::post(&self.holds, &self.authorization, &self.wish) };
        let held = timed(times, self.connection.send(hold)).await.expect("an answer");
        assert_eq!(held.status, 201, "{}", held.body());
        let path = format!("/api/v1/holds/{}", held.text("holdId"));
        let release = Request { method: "DELETE", ..Request::post(&path, &self.authorization, "") };
        let released = timed(times, self.connection.send(release)).await.expect("an answer");
        assert_eq!(released.status, 204, "{}", released.body());
    }
}

/// Sends the same request again and again: a GET, or a POST if it has a body.
pub(crate) struct FixedRequestClient {
    connection: Connection,
    path: String,
    body: &'static str,
}

impl FixedRequestClient {
    pub(crate) async fn many(address: SocketAddr, path: &str, body: &'static str, count: u32) -> Vec<Self> {
        let mut clients = Vec::new();
        for _ in 0..count {
            let connection = Connection::open(address).await.expect("the server accepts the connection");
            clients.push(Self { connection, path: path.to_owned(), body });
        }
        clients
    }
}

impl Client for FixedRequestClient {
    async fn round(&mut self, times: &mut Vec<Duration>) {
        let request =
            if self.body.is_empty() { Request::get(&self.path) } else { Request::post(&self.path, "", self.body) };
        let answer = timed(times, self.connection.send(request)).await.expect("an answer");
        assert_eq!(answer.status, 200, "{}", answer.body());
    }
}
