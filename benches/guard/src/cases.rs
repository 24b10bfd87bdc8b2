//! The requests that are counted.

use crate::sale::{Answer, Buyer, Sale, post, seat_name};
use crate::{Result, marker};
use axum::body::Body;
use axum::http::{Request, StatusCode};
use serde_json::json;
use tokio::time::Instant;

/// One kind of request.
#[derive(Clone, Copy)]
pub(crate) struct Case {
    pub(crate) name: &'static str,
    /// The number of measured requests.
    pub(crate) counted: usize,
}

/// The cases, in the order in which [`run_cases`] runs them.
pub(crate) const CASES: [Case; 5] = [HOLD, JOIN, STATUS, PAGE, FORM];
const HOLD: Case = Case { name: "hold", counted: BUYERS - UNCOUNTED };
const JOIN: Case = Case { name: "join", counted: BUYERS - UNCOUNTED };
/// Status requests are so cheap that occasional allocator work would distort a small sample.
const STATUS: Case = Case { name: "status", counted: 2_000 };
const FORM: Case = Case { name: "form", counted: BUYERS - UNCOUNTED };
const PAGE: Case = Case { name: "page", counted: BUYERS - UNCOUNTED };

/// The first requests of a case are not counted: they fill caches and load templates.
const UNCOUNTED: usize = 20;
/// The number of buyers. Issuing their tokens dominates the run time.
const BUYERS: usize = 120;

/// Runs all cases on one thread. Time is paused, so no cache expires and no timer fires, however slow the run is.
pub(crate) fn run_cases() -> Result<()> {
    tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build()?.block_on(async {
        let sale = Sale::new().await?;
        let mut buyers = Vec::new();
        for _ in 0..BUYERS {
            buyers.push(sale.buyer().await?);
        }
        hold(&sale, &buyers).await?;

        // One buyer fills the concurrency limit, so that the others wait.
        let showtime = sale.showtime(1).await?;
        sale.admit(&showtime, &sale.buyer().await?).await?;
        join(&sale, &showtime, &buyers).await?;
        sale.let_caches_expire().await;
        status(&sale, &showtime).await?;
        page(&sale, &showtime, &buyers).await?;
        form(&sale, &showtime).await
    })
}

/// A buyer with an admission token holds two named seats.
async fn hold(sale: &Sale, buyers: &[Buyer]) -> Result<()> {
    let showtime = sale.showtime(BUYERS).await?;
    let seats = |buyer: usize| [seat_name(2 * buyer), seat_name(2 * buyer + 1)];
    let mut requests = Vec::new();
    for (number, buyer) in buyers.iter().enumerate() {
        let admission = sale.admit(&showtime, buyer).await?;
        let request = post(&format!("/api/v1/showtimes/{showtime}/holds"), &admission)
            .header("idempotency-key", format!("hold-{number}"))
            .header("content-type", "application/json");
        requests.push(request.body(json!({"seats": seats(number)}).to_string().into())?);
    }
    // After the first seat request, the gateway keeps its seat cache up to date, which adds to the cost of every hold.
    let seats_path = format!("/api/v1/showtimes/{showtime}/seats");
    sale.send(Request::get(seats_path).body(Body::empty())?).await?.text(StatusCode::OK)?;
    for (number, answer) in count(sale, HOLD, requests).await?.iter().enumerate() {
        let hold = answer.json(StatusCode::CREATED)?;
        let has_both = seats(number).iter().enumerate().all(|(at, seat)| hold["seats"][at]["id"] == *seat);
        answer.require(has_both, "a hold of the two seats")?;
    }
    Ok(())
}

/// A buyer with an access token joins an open queue and has to wait.
async fn join(sale: &Sale, showtime: &str, buyers: &[Buyer]) -> Result<()> {
    let path = format!("/api/v1/showtimes/{showtime}/queue/entries");
    let requests = buyers.iter().map(|buyer| Ok(post(&path, &buyer.token).body(Body::empty())?));
    for (answer, place) in count(sale, JOIN, requests.collect::<Result<_>>()?).await?.iter().zip(2..) {
        let ticket = answer.json(StatusCode::CREATED)?;
        let waits = ticket["state"] == "waiting" && ticket["place"] == place && ticket["ticketToken"].is_string();
        answer.require(waits, "a ticket that waits at the next place")?;
    }
    Ok(())
}

/// An anonymous client requests the queue status. The gateway serves it from the cache, as it nearly always does under
/// load.
async fn status(sale: &Sale, showtime: &str) -> Result<()> {
    let path = format!("/api/v1/showtimes/{showtime}/queue");
    let requests = (0..UNCOUNTED + STATUS.counted).map(|_| Ok(Request::get(&path).body(Body::empty())?));
    for answer in count(sale, STATUS, requests.collect::<Result<_>>()?).await? {
        answer.require(answer.json(StatusCode::OK)?["joined"] == BUYERS + 1, "a status that counts everybody")?;
    }
    Ok(())
}

/// A buyer with a cookie reloads the waiting page.
async fn page(sale: &Sale, showtime: &str, buyers: &[Buyer]) -> Result<()> {
    let request = |buyer: &Buyer| -> Result<_> {
        let request = Request::get(format!("/showtimes/{showtime}"))
            .header("accept", "text/html,application/xhtml+xml,*/*;q=0.8")
            .header("accept-language", "en-GB,en;q=0.9")
            .header("cookie", format!("__Host-session={}", buyer.token));
        Ok(request.body(Body::empty())?)
    };
    for buyer in buyers {
        sale.send(request(buyer)?).await?.text(StatusCode::OK)?;
    }
    let requests = buyers.iter().map(request).collect::<Result<_>>()?;
    for (answer, place) in count(sale, PAGE, requests).await?.iter().zip(2..) {
        let facts = format!(r#"data-stand="waiting" data-place="{place}""#);
        answer.require(answer.text(StatusCode::OK)?.contains(&facts), "the waiting page with the buyer's place")?;
    }
    Ok(())
}

/// A new visitor submits the join form, and gets a guest's cookie.
async fn form(sale: &Sale, showtime: &str) -> Result<()> {
    let request = |visitor: usize| {
        let request = Request::post(format!("/showtimes/{showtime}/join"))
            .header("accept", "text/html,application/xhtml+xml,*/*;q=0.8")
            .header("accept-language", "en-GB,en;q=0.9")
            .header("origin", "https://tickets.example")
            .header("content-type", "application/x-www-form-urlencoded");
        Ok(request.body(format!("key={visitor:032x}&enter=1").into())?)
    };
    for answer in count(sale, FORM, (0..BUYERS).map(request).collect::<Result<_>>()?).await? {
        answer.text(StatusCode::SEE_OTHER)?;
    }
    sale.let_caches_expire().await;
    let status = sale.send(Request::get(format!("/api/v1/showtimes/{showtime}/queue")).body(Body::empty())?).await?;
    status.require(status.json(StatusCode::OK)?["joined"] == 2 * BUYERS + 1, "a status that counts the new visitors")
}

/// Sends the requests sequentially, with a marker before and after the measured ones. Returns all responses.
async fn count(sale: &Sale, case: Case, requests: Vec<Request<Body>>) -> Result<Vec<Answer>> {
    assert_eq!(requests.len(), UNCOUNTED + case.counted, "the number of requests for {}", case.name);
    let mut answers = Vec::with_capacity(requests.len());
    let began = Instant::now();
    for request in requests {
        if answers.len() == UNCOUNTED {
            marker::mark();
        }
        answers.push(sale.send(request).await?);
    }
    marker::mark();
    // The paused clock advances when all tasks are idle. Instruction counts would not reveal such a wait.
    if began.elapsed().is_zero() { Ok(answers) } else { Err("a request has waited for a timer".into()) }
}
