//! Reads request bodies, within limits on their length, their time and the gateway's memory.

use super::problem::Problem;
use crate::common::body_budget::{BodyLease, Exhausted, SMALL_BODY_LEN_MAX, Sender};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::body::{Body, HttpBody};
use axum::extract::Request;
use bytes::Bytes;
use http::header;
use http::request::Parts;
use http_body_util::BodyExt;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::time::{Instant, timeout_at};
use vestibule_api::Code;

/// How long a large body may keep its part of the budget while nothing arrives.
const STALL_TIMEOUT: Duration = Duration::from_secs(5);

/// A request extension that keeps a large body charged after it has been parsed, for as long as a clone exists.
#[derive(Clone, Default)]
pub(crate) struct LeaseKeeper(Arc<OnceLock<Arc<BodyLease>>>);

impl LeaseKeeper {
    /// Adds a keeper to a request whose body may be large. The caller holds the result until it has the response.
    pub(crate) fn attach(parts: &mut Parts, body: &Body) -> Option<Self> {
        if body.size_hint().upper().is_some_and(|len| len <= SMALL_BODY_LEN_MAX as u64) {
            return None;
        }
        let keeper = Self::default();
        parts.extensions.insert(keeper.clone());
        Some(keeper)
    }
}

/// A large body stays charged while a background job still reads it after its request has timed out.
struct LeasedBytes {
    bytes: Vec<u8>,
    _lease: Arc<BodyLease>,
}

impl AsRef<[u8]> for LeasedBytes {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

/// The whole body, unless it is longer than `len_max`, does not arrive in time, or does not fit into the budget.
pub(crate) async fn read_body(request: Request, app: &AppState, len_max: usize) -> Result<Bytes, Problem> {
    let (parts, mut body) = request.into_parts();
    let too_large = || Problem::new(Code::BodyTooLarge, format!("the body is longer than {len_max} bytes"));
    let reserve = |len| app.ctx.body_budget.reserve(sender(&parts), len).map_err(no_room);
    let announced: Option<usize> =
        parts.headers.get(header::CONTENT_LENGTH).and_then(|len| len.to_str().ok()?.parse().ok());
    let mut lease = match announced {
        Some(len) if len > len_max => return Err(too_large()),
        Some(len) if len > SMALL_BODY_LEN_MAX => Some(reserve(len)?),
        _ => None,
    };

    let mut bytes = Vec::with_capacity(announced.unwrap_or(0));
    let end = Instant::now() + app.ctx.config.body_timeout;
    loop {
        let deadline = if lease.is_some() { end.min(Instant::now() + STALL_TIMEOUT) } else { end };
        let Some(data) = next_data(&mut body, deadline).await? else { break };
        let len = bytes.len() + data.len();
        if len > len_max {
            return Err(too_large());
        }
        if len > SMALL_BODY_LEN_MAX && lease.is_none() {
            lease = Some(reserve(len_max)?);
        }
        bytes.extend_from_slice(&data);
    }

    let Some(mut lease) = lease else { return Ok(bytes.into()) };
    lease.start_processing(bytes.len()).map_err(no_room)?;
    let lease = Arc::new(lease);
    if let Some(keeper) = parts.extensions.get::<LeaseKeeper>() {
        keeper.0.get_or_init(|| Arc::clone(&lease));
    }
    Ok(Bytes::from_owner(LeasedBytes { bytes, _lease: lease }))
}

/// The next part of a body, which is empty for trailers. `None` at its end.
async fn next_data(body: &mut Body, deadline: Instant) -> Result<Option<Bytes>, Problem> {
    match timeout_at(deadline, body.frame()).await {
        Ok(None) => Ok(None),
        Ok(Some(Ok(frame))) => Ok(Some(frame.into_data().unwrap_or_default())),
        Ok(Some(Err(error))) => Err(Problem::malformed(format!("the body was interrupted: {error}"))),
        Err(_) => Err(Problem::new(Code::BodyTooSlow, "the body did not arrive in time; nothing was done")),
    }
}

/// The guard of a staff route has added the caller to the request.
fn sender(parts: &Parts) -> Sender {
    match parts.extensions.get::<Caller>().and_then(|caller| caller.organiser().ok()) {
        Some(organiser) => organiser.organisation().map_or(Sender::Operators, Sender::Organisation),
        None => Sender::Public,
    }
}

fn no_room(exhausted: Exhausted) -> Problem {
    match exhausted {
        Exhausted::Share => {
            Problem::new(Code::TooManyRequests, "too many large bodies at once: send them one after another")
        }
        Exhausted::Budget => Problem::new(Code::Overloaded, "the gateway is busy with other large bodies"),
    }
}
