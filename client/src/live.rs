//! Live streams of a queue's status and of seat availability.

use crate::bodies::queue_status::QueueStatusBody;
use crate::bodies::seats::CompactSeats;
use crate::{Client, Connector, Error, ShowtimeId, Token, endpoints};
use futures::stream::{self, BoxStream, Stream, StreamExt};
use http::StatusCode;
use http_body_util::BodyExt;
use hyper_util::rt::TokioIo;
use serde::de::DeserializeOwned;
use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::protocol::{Message, Role, WebSocketConfig};

/// A gateway sends something at least every 20 seconds.
const SILENCE_MAX: Duration = Duration::from_secs(45);

/// A stream of updates. It ends after an error, or when the gateway closes it. Open a new one then.
pub struct Updates<T>(BoxStream<'static, Result<T, Error>>);

impl<T> Stream for Updates<T> {
    type Item = Result<T, Error>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        self.0.poll_next_unpin(context)
    }
}

impl<T> fmt::Debug for Updates<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Updates")
    }
}

/// Live streams. With a token, the buyer counts as present while the stream is open. Opening a stream is not retried.
impl<C: Connector> Client<C> {
    /// Streams the status of a queue, starting with the current one.
    pub async fn watch_queue(
        &self,
        showtime: &ShowtimeId,
        token: Option<&Token>,
    ) -> Result<Updates<QueueStatusBody>, Error> {
        let call = self.call(&endpoints::WATCH_LINE, showtime).optional_token(token);
        let body =
            self.open(call.into_request(), &[("accept", "text/event-stream")], StatusCode::OK).await?.into_body();
        let limit = self.response_len_max();
        let events = stream::try_unfold((body, Vec::<u8>::new()), move |(mut body, mut buffer)| async move {
            loop {
                if let Some(end) = buffer.windows(2).position(|pair| pair == b"\n\n") {
                    let event: Vec<u8> = buffer.drain(..end + 2).collect();
                    match status_data(&event) {
                        Some(data) => return Ok(Some((parse(data)?, (body, buffer)))),
                        None => continue,
                    }
                }
                if buffer.len() > limit {
                    return Err(Error::TooLarge { limit });
                }
                let Some(frame) = receive(body.frame()).await? else { return Ok(None) };
                buffer.extend_from_slice(&frame.into_data().unwrap_or_default());
            }
        });
        Ok(Updates(events.boxed()))
    }

    /// Streams seat availability. `since` is `{history}-{sequence}` of the last update of an earlier stream. Without it,
    /// the first update is a snapshot.
    pub async fn watch_seats(
        &self,
        showtime: &ShowtimeId,
        since: Option<&str>,
        token: Option<&Token>,
    ) -> Result<Updates<CompactSeats>, Error> {
        let call = self.call(&endpoints::WATCH_SEATS, showtime).optional_query("since", since).optional_token(token);
        // These 24 characters are base64 of 16 bytes.
        let nonce = format!("{:.21}A==", self.new_key().as_str());
        let headers = [
            ("connection", "upgrade"),
            ("upgrade", "websocket"),
            ("sec-websocket-version", "13"),
            ("sec-websocket-key", nonce.as_str()),
        ];
        let response = self.open(call.into_request(), &headers, StatusCode::SWITCHING_PROTOCOLS).await?;
        let connection = TokioIo::new(hyper::upgrade::on(response).await.map_err(lost)?);
        let config = WebSocketConfig::default().max_message_size(Some(self.response_len_max()));
        let socket = WebSocketStream::from_raw_socket(connection, Role::Client, Some(config)).await;
        let updates = stream::try_unfold(socket, |mut socket| async move {
            loop {
                match receive(socket.next()).await? {
                    Some(Message::Text(text)) => return Ok(Some((parse(text.as_bytes())?, socket))),
                    Some(Message::Close(_)) | None => return Ok::<_, Error>(None),
                    Some(_) => {}
                }
            }
        });
        Ok(Updates(updates.boxed()))
    }
}

/// Waits for the next part of a stream.
async fn receive<T, E: fmt::Display>(next: impl Future<Output = Option<Result<T, E>>>) -> Result<Option<T>, Error> {
    let received = tokio::time::timeout(SILENCE_MAX, next).await.map_err(|_| Error::TimedOut { after: SILENCE_MAX })?;
    received.transpose().map_err(lost)
}

fn lost(error: impl fmt::Display) -> Error {
    Error::Lost { gateway: "the gateway".to_owned(), reason: error.to_string() }
}

/// The data of a server-sent event, if its type is `status`.
fn status_data(event: &[u8]) -> Option<&[u8]> {
    let mut lines = event.split(|byte| *byte == b'\n');
    lines.find(|line| *line == b"event: status")?;
    lines.find_map(|line| line.strip_prefix(b"data: "))
}

fn parse<T: DeserializeOwned>(data: &[u8]) -> Result<T, Error> {
    serde_json::from_slice(data).map_err(|error| Error::Malformed { status: 200, reason: error.to_string() })
}
