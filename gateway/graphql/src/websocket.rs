//! Subscriptions over the protocol `graphql-transport-ws`.
//!
//! async-graphql's own loop bounds neither a socket's subscriptions nor its messages, and has no `error` message.

use crate::errors::{malformed, refusal, with_codes};
use crate::limits;
use crate::schema::ApiSchema;
use async_graphql::http::ClientMessage;
use async_graphql::parser::types::OperationType;
use async_graphql::{Request, Response};
use axum::extract::ws::{CloseFrame, Message, WebSocket, WebSocketUpgrade};
use axum::http::{Extensions, HeaderValue};
use futures::stream::BoxStream;
use futures::{StreamExt, future};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::task::Poll;
use std::time::Duration;
use tokio::time::{Instant, sleep_until, timeout};
use vestibule_api::Code;
use vestibule_dispatch::{ApiError, Caller, StreamPermit};

const PROTOCOL: &str = "graphql-transport-ws";
const MESSAGE_LEN_MAX: usize = 32 << 10;
const READ_BUFFER_LEN: usize = 1 << 10;
const SUBSCRIPTIONS_MAX: usize = 8;
/// The deadline for `connection_init`, and for the client to accept a message.
const CLIENT_TIMEOUT: Duration = Duration::from_secs(10);
const CLOSE_TIMEOUT: Duration = Duration::from_secs(2);
/// The interval between pings. A client that sends nothing for a whole interval is disconnected.
const HEARTBEAT: Duration = Duration::from_secs(20);
/// The maximum number of messages from the client between two pings.
const MESSAGES_MAX: u32 = 64;

/// A close code and its reason.
type Close = (u16, &'static str);

const GONE: Close = (1001, "the client does not respond");
const TOO_MANY_MESSAGES: Close = (1008, "too many messages");
const RESTART: Close = (1012, "the gateway is stopping: reconnect");
const INVALID_MESSAGE: Close = (4400, "invalid message");
const NOT_INITIALISED: Close = (4401, "send connection_init first");
const WRONG_PROTOCOL: Close = (4406, "the subprotocol must be graphql-transport-ws");
const INIT_TIMEOUT: Close = (4408, "connection_init did not arrive in time");
const DUPLICATE_ID: Close = (4409, "a subscription with this id already exists");
const INITIALISED_TWICE: Close = (4429, "too many initialisation requests");

/// Accepts a socket, which counts as one stream. The request's `extensions` keep its connection counted.
pub(crate) fn accept(
    upgrade: WebSocketUpgrade,
    schema: ApiSchema,
    caller: Caller,
    extensions: Extensions,
) -> Result<axum::response::Response, ApiError> {
    let permit = caller.open_stream()?;
    let upgrade = upgrade.protocols([PROTOCOL]).read_buffer_size(READ_BUFFER_LEN).write_buffer_size(0);
    let upgrade = upgrade.max_message_size(MESSAGE_LEN_MAX).max_frame_size(MESSAGE_LEN_MAX);
    Ok(upgrade.on_upgrade(async move |socket| {
        let mut session =
            Session { socket, permit, schema, caller, subscriptions: BTreeMap::new(), is_initialised: false };
        let Err(close) = session.run().await;
        session.close(close).await;
        drop(extensions);
    }))
}

struct Session {
    socket: WebSocket,
    permit: StreamPermit,
    schema: ApiSchema,
    caller: Caller,
    subscriptions: BTreeMap<String, BoxStream<'static, Response>>,
    is_initialised: bool,
}

impl Session {
    async fn run(&mut self) -> Result<std::convert::Infallible, Close> {
        if self.socket.protocol().is_none() {
            return Err(WRONG_PROTOCOL);
        }
        let mut check_at = Instant::now() + CLIENT_TIMEOUT;
        let mut received = 0;
        loop {
            tokio::select! {
                // Subscriptions also end when the gateway stops, but clients reconnect only after a close.
                biased;
                _ = self.permit.next() => return Err(RESTART),
                () = sleep_until(check_at) => {
                    if !self.is_initialised {
                        return Err(INIT_TIMEOUT);
                    }
                    if std::mem::take(&mut received) == 0 {
                        return Err(GONE);
                    }
                    check_at = Instant::now() + HEARTBEAT;
                    self.send(Message::Ping(Default::default())).await?;
                }
                message = self.socket.recv() => {
                    received += 1;
                    match message {
                        _ if received > MESSAGES_MAX => return Err(TOO_MANY_MESSAGES),
                        Some(Ok(Message::Text(text))) => self.receive(text.as_str()).await?,
                        Some(Ok(Message::Ping(_) | Message::Pong(_))) => {}
                        Some(Ok(Message::Binary(_)) | Err(_)) => return Err(INVALID_MESSAGE),
                        Some(Ok(Message::Close(_))) | None => return Err(GONE),
                    }
                }
                (id, result) = next_result(&mut self.subscriptions) => self.forward(&id, result).await?,
            }
        }
    }

    async fn receive(&mut self, text: &str) -> Result<(), Close> {
        match serde_json::from_str::<ClientMessage>(text).map_err(|_| INVALID_MESSAGE)? {
            ClientMessage::ConnectionInit { .. } if self.is_initialised => Err(INITIALISED_TWICE),
            ClientMessage::ConnectionInit { payload } => {
                self.is_initialised = true;
                if let Some(value) = payload.as_ref().and_then(authorization) {
                    self.caller.set_authorization(value);
                }
                self.send_json(json!({"type": "connection_ack"})).await
            }
            ClientMessage::Start { .. } if !self.is_initialised => Err(NOT_INITIALISED),
            ClientMessage::Start { id, .. } if self.subscriptions.contains_key(&id) => Err(DUPLICATE_ID),
            ClientMessage::Start { id, payload } => match self.subscribe(payload) {
                Ok(results) => {
                    self.subscriptions.insert(id, results);
                    Ok(())
                }
                Err(error) => self.forward(&id, Some(refusal(error))).await,
            },
            ClientMessage::Stop { id } => {
                self.subscriptions.remove(&id);
                Ok(())
            }
            ClientMessage::Ping { .. } => self.send_json(json!({"type": "pong"})).await,
            ClientMessage::Pong { .. } => Ok(()),
            ClientMessage::ConnectionTerminate => Err(INVALID_MESSAGE),
        }
    }

    fn subscribe(&self, mut request: Request) -> Result<BoxStream<'static, Response>, ApiError> {
        if self.subscriptions.len() >= SUBSCRIPTIONS_MAX {
            let detail = format!("a socket can have at most {SUBSCRIPTIONS_MAX} subscriptions");
            return Err(ApiError::new(Code::TooManyStreams, detail));
        }
        // Only an HTTP request has a deadline and a slot.
        if limits::check(&mut request)?.operations.iter().any(|(_, it)| it.node.ty != OperationType::Subscription) {
            return Err(malformed("a socket serves only subscriptions: send queries and mutations with POST"));
        }
        Ok(self.schema.execute_stream(request.data(self.caller.clone())))
    }

    /// Sends a subscription's result. An error or `None` ends the subscription.
    async fn forward(&mut self, id: &str, result: Option<Response>) -> Result<(), Close> {
        if result.as_ref().is_none_or(Response::is_err) {
            self.subscriptions.remove(id);
        }
        let message = match result.map(with_codes) {
            Some(result) if result.is_ok() => json!({"type": "next", "id": id, "payload": result}),
            Some(result) => json!({"type": "error", "id": id, "payload": result.errors}),
            None => json!({"type": "complete", "id": id}),
        };
        self.send_json(message).await
    }

    async fn send_json(&mut self, message: Value) -> Result<(), Close> {
        self.send(Message::text(message.to_string())).await
    }

    async fn send(&mut self, message: Message) -> Result<(), Close> {
        timeout(CLIENT_TIMEOUT, self.socket.send(message)).await.ok().and_then(Result::ok).ok_or(GONE)
    }

    /// Reads until the client closes too. Otherwise the connection would be reset, and the reason could be lost.
    async fn close(&mut self, (code, reason): Close) {
        self.subscriptions.clear();
        let closed = async {
            // Sending fails if the client has closed first. Reading then sends the reply.
            let _ = self.socket.send(Message::Close(Some(CloseFrame { code, reason: reason.into() }))).await;
            while let Some(Ok(_)) = self.socket.recv().await {}
        };
        let _ = timeout(CLOSE_TIMEOUT, closed).await;
    }
}

/// The next result of any subscription, or `None` at its end.
async fn next_result(subscriptions: &mut BTreeMap<String, BoxStream<'static, Response>>) -> (String, Option<Response>) {
    future::poll_fn(|context| {
        for (id, results) in &mut *subscriptions {
            if let Poll::Ready(result) = results.poll_next_unpin(context) {
                return Poll::Ready((id.clone(), result));
            }
        }
        Poll::Pending
    })
    .await
}

/// The field `authorization` of the connection parameters, in any case.
fn authorization(parameters: &Value) -> Option<HeaderValue> {
    let (_, value) = parameters.as_object()?.iter().find(|(name, _)| name.eq_ignore_ascii_case("authorization"))?;
    value.as_str()?.parse().ok()
}
