//! Misbehaving clients: slow senders, clients that never read, and request floods. The gateway must disconnect them in
//! time, shed excess load, and then serve others normally.

use super::net::{PORT, connect};
use crate::dice::Dice;
use crate::names::gateway_name;
use crate::net::Connection;
use crate::options::Options;
use crate::trace::Trace;
use crate::visits::{Endured, HttpAction, Offence, Said, Visit};
use crate::web_state::Web;
use crate::workload::{SaleCatalogue, Shop, Stage};
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::time::{Instant, sleep, timeout};

/// The allowance for network latency, added to the gateway's timeouts.
const SLACK: Duration = Duration::from_millis(1_000);
/// How soon the gateway must serve other clients after the misbehaviour ends.
const SERVED_MAX: Duration = Duration::from_millis(2_000);

/// Performs the requested misbehaviour until the run closes.
pub(super) async fn run_misbehaving_client(
    options: &Options,
    shop: &Shop,
    catalogue: Arc<SaleCatalogue>,
    trace: &Trace,
) {
    let dice = Dice::new(options.seed, "offender");
    let mut offender = Offender { options, web: shop.web.clone(), catalogue, trace: trace.clone(), dice };
    while shop.stage() < Stage::Closing {
        match shop.web.take_queued_offence() {
            Some((offence, gateway)) => offender.commit(offence, gateway).await,
            None => sleep(Duration::from_millis(50)).await,
        }
    }
}

struct Offender<'a> {
    options: &'a Options,
    web: Web,
    catalogue: Arc<SaleCatalogue>,
    trace: Trace,
    dice: Dice,
}

impl Offender<'_> {
    async fn commit(&mut self, offence: Offence, gateway: usize) {
        let Some(life) = self.web.life(gateway) else { return };
        let visit = self.web.visits.begin(Visit {
            number: 0,
            by: "offender".to_owned(),
            user: None,
            key: None,
            through: Some((gateway, life)),
            action: HttpAction::Offend(offence),
            at: Duration::ZERO,
        });
        let host = gateway_name(gateway);
        let endured = match offence {
            Offence::SlowHead => self.slow_heads(&host).await,
            Offence::SlowBody => self.slow_bodies(&host).await,
            Offence::DeafEar => self.never_read(&host).await,
            Offence::Rush => self.flood(&host).await,
        };
        let served_after = self.is_served(&host).await;
        let said = match endured {
            _ if self.web.life(gateway) != Some(life) => Said::NotDone("the gateway died meanwhile".to_owned()),
            Ok((borne, turned_away)) => {
                Said::Endured(Endured { borne, turned_away, served_after, served_max: SERVED_MAX })
            }
            Err(error) => Said::Unfit(format!("the gateway is running but accepts no connections: {error}")),
        };
        self.web.visits.end(&visit, self.web.life(gateway), said);
    }

    async fn connect(&self, host: &str) -> io::Result<Connection> {
        timeout(SERVED_MAX, connect(host, PORT, self.trace.clone())).await?
    }

    /// Opens connections that send either nothing or incomplete request headers.
    async fn slow_heads(&mut self, host: &str) -> io::Result<Outcome> {
        let limit = self.options.web.gateway.head_timeout + SLACK;
        let mut all = Vec::new();
        for _ in 0..self.dice.within(2..=6) {
            let connection = self.connect(host).await?;
            let text = *self.dice.pick(&["", "P", "PRI * HTTP/2.0\r\n", "GET /api/v1/events HTTP/1.1\r\nx-slow: "]);
            let gap = self.dice.millis(20..=200);
            all.push(drip(connection, Vec::new(), text.as_bytes().to_vec(), gap, limit));
        }
        let borne = futures::future::join_all(all).await.into_iter().map(|(borne, _)| borne).max();
        Ok((borne.map(|borne| (borne, limit)), (0, 0)))
    }

    /// Announces a request body and sends it a byte at a time.
    async fn slow_bodies(&mut self, host: &str) -> io::Result<Outcome> {
        let limit = self.options.web.gateway.body_timeout + SLACK;
        let mut all = Vec::new();
        for _ in 0..self.dice.within(1..=4) {
            let connection = self.connect(host).await?;
            let gap = self.dice.millis(20..=200);
            all.push(drip(connection, announce(host), b"{".to_vec(), gap, limit));
        }
        let borne = futures::future::join_all(all).await.into_iter().map(|(borne, _)| borne).max();
        Ok((borne.map(|borne| (borne, limit)), (0, 0)))
    }

    /// Repeatedly requests all seats and never reads the responses.
    async fn never_read(&mut self, host: &str) -> io::Result<Outcome> {
        let mut connection = self.connect(host).await?;
        let showtime = *self.dice.pick(&self.catalogue.showtimes);
        let request = format!("GET /api/v1/showtimes/{showtime}/seats HTTP/1.1\r\nhost: {host}\r\n\r\n");
        for _ in 0..self.dice.within(16..=64) {
            if connection.write_all(request.as_bytes()).await.is_err() {
                break;
            }
        }
        sleep(self.dice.millis(200..=2_000)).await;
        Ok((None, (0, 0)))
    }

    /// Sends more concurrent requests than the gateway's limit allows.
    async fn flood(&mut self, host: &str) -> io::Result<Outcome> {
        let room = self.options.web.gateway.requests_max as u64;
        let extra = self.dice.within(4..=16);
        let limit = self.options.web.gateway.body_timeout + SLACK;
        let mut all = Vec::new();
        for _ in 0..room + extra {
            let connection = self.connect(host).await?;
            all.push(drip(connection, announce(host), Vec::new(), limit, limit));
        }
        let ended = futures::future::join_all(all).await;
        let turned_away = ended.iter().filter(|(_, answer)| answer.starts_with(b"HTTP/1.1 503")).count() as u64;
        let borne = ended.into_iter().map(|(borne, _)| borne).max();
        Ok((borne.map(|borne| (borne, limit)), (turned_away, extra)))
    }

    /// How long it takes until another client is served.
    async fn is_served(&self, host: &str) -> Option<Duration> {
        let start = Instant::now();
        while start.elapsed() <= SERVED_MAX {
            let left = SERVED_MAX.saturating_sub(start.elapsed()) + Duration::from_millis(1);
            if timeout(left, self.probe(host)).await.is_ok_and(|probed| probed.is_ok_and(|is_served| is_served)) {
                return Some(start.elapsed());
            }
            sleep(Duration::from_millis(20)).await;
        }
        None
    }

    async fn probe(&self, host: &str) -> io::Result<bool> {
        let mut connection = self.connect(host).await?;
        let request = format!("GET /health/live HTTP/1.1\r\nhost: {host}\r\nconnection: close\r\n\r\n");
        connection.write_all(request.as_bytes()).await?;
        let mut answer = Vec::new();
        connection.read_to_end(&mut answer).await?;
        Ok(answer.starts_with(b"HTTP/1.1 200"))
    }
}

/// How long the gateway tolerated the client and the allowed maximum, then the number of requests shed and the required
/// minimum.
type Outcome = (Option<(Duration, Duration)>, (u64, u64));

/// The head of a request that has a body.
fn announce(host: &str) -> Vec<u8> {
    format!("POST /api/v1/auth/guest HTTP/1.1\r\nhost: {host}\r\ncontent-length: 4096\r\n\r\n").into_bytes()
}

/// Sends `at_once`, then sends `slowly` a byte at a time, repeating its last byte. Stops when a response arrives, the
/// connection closes or twice the limit has passed. Returns the elapsed time and the response.
async fn drip(
    mut connection: Connection,
    at_once: Vec<u8>,
    slowly: Vec<u8>,
    gap: Duration,
    limit: Duration,
) -> (Duration, Vec<u8>) {
    let start = Instant::now();
    let mut answer = vec![0; 64];
    if connection.write_all(&at_once).await.is_err() {
        return (start.elapsed(), Vec::new());
    }
    let mut next = 0;
    while start.elapsed() < limit * 2 {
        if let Some(&byte) = slowly.get(next).or(slowly.last().filter(|_| !slowly.ends_with(b"\n")))
            && connection.write_all(&[byte]).await.is_err()
        {
            break;
        }
        next += 1;
        match timeout(gap, connection.read(&mut answer)).await {
            Ok(Ok(len)) => {
                answer.truncate(len);
                return (start.elapsed(), answer);
            }
            Ok(Err(_)) => break,
            Err(_) => {}
        }
    }
    (start.elapsed(), Vec::new())
}
