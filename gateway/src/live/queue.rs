//! `GET /showtimes/{id}/queue/live`: the public queue status, as server-sent events (SSE).
//!
//! Waking every stream at once would delay all other requests. Streams therefore form cohorts, each with its own publisher.

use crate::cache::{Queue, Status, StatusEvent};
use crate::common::metrics::StreamEnd;
use crate::common::streams::{HEARTBEAT, OpenStream};
use crate::http::cache_control;
use crate::http::extract::Id;
use crate::http::optional_caller::StreamCaller;
use crate::http::responses::{ApiResult, Reply};
use crate::presence::PresenceGuard;
use crate::services::AppState;
use axum::body::Body;
use axum::extract::State;
use axum::response::IntoResponse;
use bytes::Bytes;
use futures::stream;
use http::{HeaderMap, HeaderName, HeaderValue, header};
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::broadcast::{Receiver, Sender};
use tokio::time::{Instant, sleep_until};
use vestibule_api::endpoint::Raw;
use vestibule_api::since::Since;
use vestibule_engine::ShowtimeId;

/// How often the status is polled. At most one event is sent per interval.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Cohorts are filled in steps of this many streams.
const COHORT_STEP: usize = 250;
/// Each cohort gets a new state this much later than the one before, and the last after 2.5 seconds.
const COHORT_DELAY: Duration = Duration::from_millis(40);
/// While only numbers change, a showtime's streams get about this many events a second together.
const EVENTS_PER_SECOND: u32 = 5_000;
/// A buyer still hears of their turn within this fraction of the time to claim it.
const EVENTS_PER_CLAIM_TIME: u64 = 12;
/// The minimum reconnect delay, in milliseconds.
const RETRY_MS: u128 = 1_000;

/// Sends a `status` event immediately, unless it matches `Last-Event-ID`, and again after every change.
pub(crate) async fn watch(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    watcher: StreamCaller,
    headers: HeaderMap,
) -> ApiResult<Raw> {
    let open = app.streams.try_open("queue")?;
    let queue = app.ctx.cache.queue(id.own_queue()).await?;
    let cohorts = queue.broadcasters();
    let cohort = (0..cohorts.len()).min_by_key(|&at| cohorts[at].subscriber_count() / COHORT_STEP).unwrap_or(0);
    let updates = cohorts[cohort].subscribe(|readers| drop(tokio::spawn(publish(queue.clone(), cohort, readers))));
    let status = queue.status().await?;
    let last_id = headers.get("last-event-id").and_then(|id| id.to_str().ok()?.parse().ok());
    let has_seen = status.history != 0 && last_id == Some(last_event(&status));
    let seen = event_of(&status);
    let mut first = retry(&app).to_vec();
    // A page takes a stream without a first event for one that a proxy buffers.
    first.extend_from_slice(if has_seen { ALIVE } else { &seen.event });
    let presence = watcher.track_presence(&app, id);
    let reader =
        Subscriber { app, open, updates, seen, first: Some(first.into()), is_over: false, _presence: presence };
    let body = Body::from_stream(stream::unfold(reader, |mut reader| async {
        let bytes = reader.next().await?;
        Some((Ok::<_, Infallible>(bytes), reader))
    }));
    let headers = [
        (header::CONTENT_TYPE, HeaderValue::from_static("text/event-stream")),
        (header::CACHE_CONTROL, HeaderValue::from_static(cache_control::PRIVATE)),
        // Otherwise nginx would buffer the events.
        (HeaderName::from_static("x-accel-buffering"), HeaderValue::from_static("no")),
    ];
    Ok(Reply::encoded((headers, body).into_response()))
}

/// The SSE `retry` field, with jitter because all clients may lose their streams at once.
fn retry(app: &AppState) -> Bytes {
    let millis = RETRY_MS + app.ctx.ids.draw() % app.streams.reconnect_window().as_millis();
    format!("retry: {millis}\n\n").into()
}

/// Watches the status for one cohort, while it has clients.
async fn publish(queue: Queue, cohort: usize, readers: Sender<StatusEvent>) {
    let cohorts = queue.broadcasters();
    let mut last = None;
    let mut last_state = None;
    let mut next_at = Instant::now();
    while cohorts[cohort].has_subscribers(&readers) {
        queue.refresh_schedule_if_stale().await;
        let mut status = queue.status().await;
        if let Ok(now) = &status
            && last_state.replace(now.view.state).is_some_and(|state| state != now.view.state)
        {
            next_at = Instant::now();
            if cohort > 0 {
                sleep_until(next_at + COHORT_DELAY * cohort as u32).await;
                status = queue.status().await;
            }
        }
        match status.map(|status| (event_of(&status), status.view.sale.admission.claim_ttl)) {
            Ok((event, _)) if Instant::now() < next_at || last.as_ref() == Some(&event) => {}
            Ok((event, claim_ttl)) => {
                // Sending fails only if all clients have left.
                let _ = readers.send(event.clone());
                let streams: usize = cohorts.iter().map(|it| it.subscriber_count()).sum();
                let interval = (Duration::from_secs(streams as u64) / EVENTS_PER_SECOND)
                    .min(Duration::from_millis(claim_ttl.0 / EVENTS_PER_CLAIM_TIME));
                // The intervals differ, so that the cohorts drift apart.
                last = Some(event);
                next_at = Instant::now() + interval - interval * cohort as u32 / (3 * cohorts.len() as u32);
            }
            Err(problem) => tracing::debug!(showtime = %queue.id(), code = %problem.code(), "no status to send"),
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

fn last_event(status: &Status) -> Since {
    Since::new(status.history, status.view.sequence)
}

fn event_of(status: &Status) -> StatusEvent {
    let id = last_event(status);
    let body = status.body.plain();
    let mut event = Vec::with_capacity(body.len() + 80);
    event.extend_from_slice(format!("event: status\nid: {id}\ndata: ").as_bytes());
    // JSON without white space has no line breaks, so one `data:` line holds it.
    event.extend_from_slice(body);
    event.extend_from_slice(b"\n\n");
    let view = &status.view;
    StatusEvent {
        history: status.history,
        chain: view.chain,
        sequence: status.tour().map(|_| view.sequence),
        rate_achieved: view.rate_achieved,
        details_version: status.details_version,
        terms_version: status.terms_version,
        event: event.into(),
    }
}

/// The heartbeat lets scripts distinguish a quiet queue from a dead connection. It is an event because scripts cannot
/// see SSE comments.
const ALIVE: &[u8] = b"event: alive\ndata: {}\n\n";

struct Subscriber {
    app: Arc<AppState>,
    open: OpenStream,
    updates: Receiver<StatusEvent>,
    seen: StatusEvent,
    first: Option<Bytes>,
    /// Whether the last bytes were sent.
    is_over: bool,
    /// Marks the client as present while the stream is open.
    _presence: Option<PresenceGuard>,
}

impl Subscriber {
    /// The next bytes; `None` ends the stream.
    async fn next(&mut self) -> Option<Bytes> {
        if let Some(first) = self.first.take() {
            return Some(first);
        }
        if self.is_over {
            return None;
        }
        let silent_until = Instant::now() + HEARTBEAT;
        loop {
            tokio::select! {
                () = self.open.stopped() => {
                    self.open.end = StreamEnd::Stopped;
                    self.is_over = true;
                    return Some(retry(&self.app));
                }
                event = self.updates.recv() => match event {
                    Ok(event) if event == self.seen => {}
                    Ok(event) => {
                        self.seen = event;
                        return Some(self.seen.event.clone());
                    }
                    // A newer status replaced the buffered one. The next iteration receives it.
                    Err(RecvError::Lagged(_)) => {}
                    Err(RecvError::Closed) => return None,
                },
                // Resend `retry`, because the reconnect window depends on the number of clients.
                () = sleep_until(silent_until) => return Some([&retry(&self.app), ALIVE].concat().into()),
            }
        }
    }
}
