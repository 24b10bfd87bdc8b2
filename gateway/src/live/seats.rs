//! `GET /showtimes/{id}/live`: the seats of a showtime over a WebSocket, first all of them and then the changes.

use crate::cache::{RenderedSeats, Showtime};
use crate::common::metrics::StreamEnd;
use crate::common::streams::{HEARTBEAT, OpenStream};
use crate::http::connection::Connection;
use crate::http::extract::{Id, Query};
use crate::http::optional_caller::StreamCaller;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply};
use crate::services::AppState;
use axum::Extension;
use axum::extract::State;
use axum::extract::ws::rejection::WebSocketUpgradeRejection;
use axum::extract::ws::{CloseFrame, Message, Utf8Bytes, WebSocket, WebSocketUpgrade};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::broadcast::{Receiver, Sender};
use tokio::time::{Instant, sleep, sleep_until, timeout};
use vestibule_api::Code;
use vestibule_api::media::Media;
use vestibule_api::since::Since;
use vestibule_engine::ShowtimeId;

/// The minimum interval between messages. The interval grows with the number of clients, so that more changes are
/// batched.
const INTERVAL_MIN: Duration = Duration::from_millis(100);
const INTERVAL_PER_CLIENT: Duration = Duration::from_micros(100);
/// How often the stream looks for new prices.
const TERMS_INTERVAL: Duration = Duration::from_secs(2);
/// How long a client has to receive the close frame.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(2);
/// Clients send no messages; this is for the control frames of the protocol.
const INPUT_LEN_MAX: usize = 256;

/// The gateway restarts: reconnect (IANA registry of close codes).
const CLOSE_RESTART: u16 = 1012;
/// The client broke a rule: it sent a message.
const CLOSE_POLICY: u16 = 1008;
/// The client was too slow. A private close code, modelled on HTTP 408.
const CLOSE_SLOW: u16 = 4408;

/// Sends the seats in the compact form of `GET /showtimes/{id}/seats`: all of them, or what changed after `?since=`,
/// and from then on every change.
pub(crate) async fn watch(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    query: Query,
    watcher: StreamCaller,
    connection: Option<Extension<Connection>>,
    upgrade: Result<WebSocketUpgrade, WebSocketUpgradeRejection>,
) -> ApiResult<()> {
    let since: Option<Since> = query.parsed("since")?;
    let upgrade = upgrade.map_err(|rejection| {
        let detail = format!("this route requires a WebSocket upgrade: {}", rejection.body_text());
        Problem::new(Code::UpgradeRequired, detail)
    })?;
    let open = app.streams.try_open("seats")?;
    let showtime = app.ctx.cache.seats(id).await?;
    let changes = showtime.seat_broadcaster.subscribe(|readers| {
        showtime.begin_live();
        tokio::spawn(publish(Arc::clone(&showtime), readers));
    });
    showtime.wait_for_feed(since).await;
    let first = showtime.render_seats(Media::CompactSeats, since);
    let first = first.ok_or_else(|| Problem::new(Code::Unavailable, "the seats are not loaded yet"))?;
    let upgrade = upgrade.read_buffer_size(INPUT_LEN_MAX).write_buffer_size(0).max_message_size(INPUT_LEN_MAX);
    let presence = watcher.track_presence(&app, id);
    Ok(Reply::encoded(upgrade.on_upgrade(async move |socket| {
        Subscriber { app, socket, showtime, open, changes }.run(first).await;
        // The connection and the client's presence count until the socket closes.
        drop((connection, presence));
    })))
}

/// Writes changes for all clients, while there are any.
async fn publish(showtime: Arc<Showtime>, readers: Sender<RenderedSeats>) {
    tokio::select! {
        biased;
        () = follow_terms(&showtime) => {}
        () = publish_seats(&showtime, readers) => {}
    }
}

/// Reads the status once for all clients, because prices change without a seat changing, and some without any event.
async fn follow_terms(showtime: &Arc<Showtime>) {
    loop {
        showtime.refresh_live_terms().await;
        sleep(TERMS_INTERVAL).await;
    }
}

async fn publish_seats(showtime: &Showtime, readers: Sender<RenderedSeats>) {
    while showtime.seat_broadcaster.has_subscribers(&readers) {
        if let Some(message) = showtime.next_live(Instant::now() + HEARTBEAT).await {
            // Sending fails only if all clients have left.
            let _ = readers.send(message);
        }
        sleep(INTERVAL_MIN.max(INTERVAL_PER_CLIENT * readers.receiver_count() as u32)).await;
    }
}

struct Subscriber {
    app: Arc<AppState>,
    socket: WebSocket,
    open: OpenStream,
    changes: Receiver<RenderedSeats>,
    showtime: Arc<Showtime>,
}

/// Why a stream ends.
enum End {
    /// The client disconnected or stopped reading.
    Gone,
    /// The gateway closes the stream with this code and reason.
    Closed(u16, Utf8Bytes),
}

impl Subscriber {
    async fn run(mut self, first: RenderedSeats) {
        let end = match self.send_seats(&first).await {
            Ok(()) => self.forward(&first).await,
            Err(end) => end,
        };
        if let End::Closed(code, reason) = end {
            self.open.end = match code {
                CLOSE_RESTART => StreamEnd::Stopped,
                CLOSE_SLOW => StreamEnd::Slow,
                _ => StreamEnd::Left,
            };
            let close = Message::Close(Some(CloseFrame { code, reason }));
            // Read until the client closes too: otherwise the system would reset the connection, and the client would
            // not get the reason.
            let closed = async {
                if self.socket.send(close).await.is_ok() {
                    while let Some(Ok(_)) = self.socket.recv().await {}
                }
            };
            let _ = timeout(CLOSE_TIMEOUT, closed).await;
        }
    }

    /// Sends changes until there is a reason to end.
    async fn forward(&mut self, first: &RenderedSeats) -> End {
        let mut check_at = Instant::now() + HEARTBEAT;
        let mut is_alive = true;
        loop {
            tokio::select! {
                            () = self.open.stopped() => {
                                let within = self.app.streams.reconnect_window().as_secs();
                                let reason = format!("this gateway stops: come again within {within} s");
                                return End::Closed(CLOSE_RESTART, reason.into());
                            }
                            changes = self.changes.recv() => match changes {
                                Ok(_) if self.showtime.is_outdated() => return End::Closed(CLOSE_RESTART, Utf8Bytes::from_static("the seat map has changed")),
            // The initial message already includes these changes.
                                Ok(changes) if first.history == changes.history && first.sequence > changes.sequence => {}
                                Ok(changes) => {
                                    if let Err(end) = self.send_seats(&changes).await {
                                        return end;
                                    }
                                }
                                Err(RecvError::Lagged(_)) => {
                                    return End::Closed(CLOSE_SLOW, Utf8Bytes::from_static("too slow: come again with ?since="));
                                }
                                Err(RecvError::Closed) => return End::Closed(CLOSE_RESTART, Utf8Bytes::from_static("come again")),
                            },
                            received = self.socket.recv() => match received {
                                Some(Ok(Message::Ping(_) | Message::Pong(_))) => is_alive = true,
                                Some(Ok(Message::Text(_) | Message::Binary(_))) => {
                                    return End::Closed(CLOSE_POLICY, Utf8Bytes::from_static("this stream takes no messages"));
                                }
                                Some(Ok(Message::Close(_)) | Err(_)) | None => return End::Gone,
                            },
                            () = sleep_until(check_at) => {
                                if !std::mem::take(&mut is_alive) {
                                    return End::Gone;
                                }
                                check_at = Instant::now() + HEARTBEAT;
                                if let Err(end) = self.send(Message::Ping(Default::default())).await {
                                    return end;
                                }
                            }
                        }
        }
    }

    async fn send_seats(&mut self, seats: &RenderedSeats) -> Result<(), End> {
        // JSON is UTF-8.
        let text = Utf8Bytes::try_from(seats.body.plain().clone()).map_err(|_| End::Gone)?;
        self.send(Message::Text(text)).await
    }

    /// Sends a message. If the client is not reading, the write timeout or gateway shutdown ends the wait.
    async fn send(&mut self, message: Message) -> Result<(), End> {
        let Self { socket, open, .. } = self;
        let stopped = async {
            open.stopped().await;
            sleep(CLOSE_TIMEOUT).await;
        };
        tokio::select! {
            sent = socket.send(message) => sent.map_err(|_| End::Gone),
            () = stopped => Err(End::Gone),
        }
    }
}
