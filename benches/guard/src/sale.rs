//! Fixtures: an in-process gateway, with a venue, showtimes and buyers created through its HTTP API.

use crate::Result;
use crate::keys::token_keys;
use crate::local_cluster::LocalCluster;
use axum::Router;
use axum::body::{Body, Bytes, to_bytes};
use axum::http::request::Builder;
use axum::http::{Request, StatusCode};
use serde_json::{Value, json};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tower::ServiceExt;
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_gateway::{Gateway, GatewayConfig, HeavyWork};

const ROWS: usize = 30;
const SEATS_PER_ROW: usize = 40;

/// A gateway, and an organiser who sells there.
pub(crate) struct Sale {
    cluster: Arc<LocalCluster>,
    pub(crate) gateway: Gateway,
    router: Router,
    organiser_token: String,
}

/// A guest.
pub(crate) struct Buyer {
    /// The access token.
    pub(crate) token: String,
}

/// A response, read to its end.
pub(crate) struct Answer {
    status: StatusCode,
    body: Bytes,
}

/// Deterministic ids, spread over all 128 bits like random ones.
struct FixedIds(AtomicU64);

impl Sale {
    pub(crate) async fn new() -> Result<Self> {
        let cluster = Arc::new(LocalCluster::new()?);
        let first_token_keys = Some(token_keys(cluster.now()));
        let config = GatewayConfig { heavy_work: HeavyWork::Inline, first_token_keys, ..GatewayConfig::default() };
        let gateway = Gateway::new(config, cluster.clone(), cluster.clone(), Arc::new(FixedIds(AtomicU64::new(1))))
            .with_public_url("https://tickets.example")?;
        let organiser_token = gateway.organizer_token("Theatre Royal").await?.token;
        Ok(Self { cluster, router: gateway.router(), gateway, organiser_token })
    }

    /// Creates a showtime with its own venue and an open queue that admits `active_max` buyers at a time. Returns its
    /// id.
    pub(crate) async fn showtime(&self, active_max: usize) -> Result<String> {
        let venue = self.create("/api/v1/venues", venue()).await?;
        let event = self.create("/api/v1/events", json!({"title": "Hamlet"})).await?;
        let showtime = json!({
            "eventId": event["eventId"],
            "venueId": venue["venueId"],
            "startsAt": "2026-12-24T19:30:00+01:00",
            "prices": {"Front": {"amount": 5_000, "currency": "EUR"}, "Back": {"amount": 2_500, "currency": "EUR"}},
            "sale": {"method": "fifo", "admission": {"maxActive": active_max}},
        });
        let showtime = text_of(&self.create("/api/v1/showtimes", showtime).await?, "showtimeId")?;
        self.call(&format!("/api/v1/showtimes/{showtime}/queue/open"), &self.organiser_token, StatusCode::OK).await?;
        Ok(showtime)
    }

    pub(crate) async fn buyer(&self) -> Result<Buyer> {
        let answer = self.send(Request::post("/api/v1/auth/guest").body(Body::empty())?).await?;
        Ok(Buyer { token: text_of(&answer.json(StatusCode::CREATED)?, "accessToken")? })
    }

    /// Takes a buyer through an empty queue. Returns the admission token.
    pub(crate) async fn admit(&self, showtime: &str, buyer: &Buyer) -> Result<String> {
        let entries = format!("/api/v1/showtimes/{showtime}/queue/entries");
        let ticket = text_of(&self.call(&entries, &buyer.token, StatusCode::CREATED).await?, "ticketId")?;
        self.cluster.advance(Duration::from_secs(1));
        let claim = format!("{entries}/{ticket}/claim");
        text_of(&self.call(&claim, &buyer.token, StatusCode::OK).await?, "admissionToken")
    }

    /// Waits until every cached queue status has expired.
    pub(crate) async fn let_caches_expire(&self) {
        tokio::time::sleep(Duration::from_secs(10)).await;
    }

    /// Sends a request, then lets the gateway's background tasks apply the resulting events.
    pub(crate) async fn send(&self, request: Request<Body>) -> Result<Answer> {
        let (head, body) = self.router.clone().oneshot(request).await?.into_parts();
        let body = to_bytes(body, usize::MAX).await?;
        tokio::task::yield_now().await;
        Ok(Answer { status: head.status, body })
    }

    pub(crate) async fn create(&self, path: &str, body: Value) -> Result<Value> {
        let request = post(path, &self.organiser_token).header("content-type", "application/json");
        self.send(request.body(body.to_string().into())?).await?.json(StatusCode::CREATED)
    }

    async fn call(&self, path: &str, token: &str, status: StatusCode) -> Result<Value> {
        self.send(post(path, token).body(Body::empty())?).await?.json(status)
    }
}

impl Answer {
    /// Returns the body as text. Fails if the status differs.
    pub(crate) fn text(&self, status: StatusCode) -> Result<&str> {
        self.require(self.status == status, status.as_str())?;
        Ok(std::str::from_utf8(&self.body)?)
    }

    /// Returns the body as JSON. Fails if the status differs.
    pub(crate) fn json(&self, status: StatusCode) -> Result<Value> {
        Ok(serde_json::from_str(self.text(status)?)?)
    }

    /// Fails on an unexpected response: errors are cheap and would look like a speed-up.
    pub(crate) fn require(&self, is_so: bool, expected: &str) -> Result<()> {
        if is_so {
            return Ok(());
        }
        Err(format!("expected {expected}, got {}: {}", self.status, String::from_utf8_lossy(&self.body)).into())
    }
}

impl IdSource for FixedIds {
    fn draw(&self) -> u128 {
        // The factor is odd, so no id repeats.
        u128::from(self.0.fetch_add(1, Ordering::Relaxed)).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835)
    }
}

pub(crate) fn post(path: &str, token: &str) -> Builder {
    Request::post(path).header("authorization", format!("Bearer {token}"))
}

/// The name of a seat of the hall. Seats are counted from 0, row by row.
pub(crate) fn seat_name(seat: usize) -> String {
    format!("Stalls-{}-{}", seat / SEATS_PER_ROW + 1, seat % SEATS_PER_ROW + 1)
}

/// A hall with straight rows and two price categories.
fn venue() -> Value {
    let seat = |row: usize, number: usize| {
        json!({
            "seat_guid": seat_name(row * SEATS_PER_ROW + number),
            "seat_number": (number + 1).to_string(),
            "position": {"x": number * 10, "y": 0},
            "category": if row < ROWS / 2 { "Front" } else { "Back" },
        })
    };
    let row = |row: usize| {
        let seats: Vec<Value> = (0..SEATS_PER_ROW).map(|number| seat(row, number)).collect();
        json!({"row_number": (row + 1).to_string(), "position": {"x": 0, "y": row * 10}, "seats": seats})
    };
    let rows: Vec<Value> = (0..ROWS).map(row).collect();
    json!({
        "name": "Theatre Royal",
        "city": "London",
        "country": "GB",
        "plan": {
            "name": "Hall",
            "categories": [{"name": "Front", "color": "#8b1a1a"}, {"name": "Back", "color": "#1f4e79"}],
            "zones": [{"name": "Stalls", "position": {"x": 0, "y": 0}, "rows": rows}],
            "size": {"width": SEATS_PER_ROW * 10, "height": ROWS * 10},
        },
    })
}

pub(crate) fn text_of(body: &Value, member: &str) -> Result<String> {
    Ok(body[member].as_str().ok_or_else(|| format!("{body} has no {member}"))?.to_owned())
}
