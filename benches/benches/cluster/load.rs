//! Closed-loop load generator: each client sends its next request as soon as it has a response.

use crate::buyers::{Buyer, next_request};
use crate::crowd::FROM_A_PAGE;
use crate::gateway::{Gateway, OnSale};
use crate::http::{Connection, Request};
use crate::quantile;
use crate::streams::read_seat_streams;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::task::JoinSet;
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
    let count = times.len();
    let took = begun.elapsed();
    times.sort_unstable();
    let p50 = quantile(&times, 0.5);
    let p99 = quantile(&times, 0.99);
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
    /// The headers that authenticate the buyer.
    authorization: String,
    holds: String,
    wish: String,
    key: u64,
}

impl HttpBuyer {
    /// Creates `count` buyers, each with their own connection, token and seat.
    pub(crate) async fn many(gateway: &Gateway, sale: &OnSale, count: u32) -> Vec<Self> {
        Self::with_headers(gateway, sale, count, |token| format!("authorization: Bearer {token}\r\n")).await
    }

    /// Like [`Self::many`], for browsers: they send a session cookie, and each has the seat stream open until the
    /// returned tasks are dropped.
    pub(crate) async fn browsers(gateway: &Gateway, sale: &OnSale, count: u32) -> (Vec<Self>, JoinSet<()>) {
        let headers = |token: &str| format!("{FROM_A_PAGE}cookie: session={token}\r\n");
        (Self::with_headers(gateway, sale, count, headers).await, read_seat_streams(gateway, sale, count).await)
    }

    async fn with_headers(gateway: &Gateway, sale: &OnSale, count: u32, headers: fn(&str) -> String) -> Vec<Self> {
        assert!(count as usize <= sale.seats.len(), "there is a seat for everybody");
        let mut buyers = Vec::new();
        for seat in &sale.seats[..count as usize] {
            let mut connection = Connection::open(gateway.address).await.expect("the gateway accepts the connection");
            let guest = connection.send(Request::post("/api/v1/auth/guest", "", "")).await.expect("an answer");
            let authorization = headers(guest.text("accessToken"));
            let holds = sale.path("holds");
            let wish = serde_json::json!({"seats": [seat]}).to_string();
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

/// Submits a queue's join form, each time as a new user.
pub(crate) struct Joiner {
    connection: Connection,
    path: String,
    headers: String,
}

impl Joiner {
    pub(crate) async fn many(gateway: &Gateway, sale: &OnSale, count: u32) -> Vec<Self> {
        let mut joiners = Vec::new();
        for _ in 0..count {
            let connection = Connection::open(gateway.address).await.expect("the gateway accepts the connection");
            let headers = format!("{FROM_A_PAGE}content-type: application/x-www-form-urlencoded\r\n");
            joiners.push(Self { connection, path: format!("/showtimes/{}/join", sale.showtime), headers });
        }
        joiners
    }
}

impl Client for Joiner {
    async fn round(&mut self, times: &mut Vec<Duration>) {
        let form = format!("key={:032x}", next_request().0);
        let joined = timed(times, self.connection.send(Request::post(&self.path, &self.headers, &form))).await;
        assert_eq!(joined.expect("an answer").status, 303);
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
