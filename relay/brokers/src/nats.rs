//! NATS JetStream: one message at a time, each acknowledged by its stream.
//!
//! A JetStream publish is a plain request with a JSON reply. The client's `jetstream` feature is not used, because it would
//! enable tokio's `test-util` in the shipped binary.

use crate::client::{Client, Failure, PUBLISH_TIMEOUT};
use crate::endpoint::{Endpoint, Tls, tls};
use crate::error::BrokerError;
use crate::message::{CONTENT_TYPE, Message, is_dotted_name};
use crate::settings::NatsSettings;
use async_nats::{ConnectOptions, HeaderMap, HeaderValue, Request, RequestError, RequestErrorKind};
use serde::Deserialize;

/// JetStream's error code for a message that exceeds the stream's `max_msg_size`.
const MESSAGE_TOO_LARGE: u64 = 10054;

pub(crate) struct Nats {
    settings: NatsSettings,
    endpoint: Endpoint,
    tls: Tls,
}

impl Nats {
    pub(crate) fn new(settings: &NatsSettings) -> Result<Self, BrokerError> {
        let (endpoint, is_tls) = Endpoint::from_url(&settings.url, ("nats", 4222), ("tls", 4222))?;
        if !is_dotted_name(&settings.subject) {
            return Err(BrokerError::bad("subject", "must be words of letters, digits, - and _, with dots between"));
        }
        if settings.user.is_some() != settings.password.is_some() {
            return Err(BrokerError::bad("user", "and `password` must be set together"));
        }
        if settings.user.is_some() && settings.token.is_some() {
            return Err(BrokerError::bad("token", "cannot be used with `user`"));
        }
        Ok(Self { settings: settings.clone(), endpoint, tls: tls(is_tls, settings.ca_file.as_deref())? })
    }
}

impl Client for Nats {
    type Link = async_nats::Client;

    async fn connect(&self) -> Result<Self::Link, Failure> {
        // The pool handles reconnection. By default the client would retry forever, even after being dropped. The limit
        // is 1 because 0 means unlimited.
        let mut options = ConnectOptions::new().name("vestibule").max_reconnects(1).ignore_discovered_servers();
        if let (Some(user), Some(password)) = (&self.settings.user, &self.settings.password) {
            options = options.user_and_password(user.clone(), password.0.clone());
        }
        if let Some(token) = &self.settings.token {
            options = options.token(token.0.clone());
        }
        if let Some(tls) = &self.tls {
            options = options.require_tls(true).tls_client_config((**tls).clone());
        }
        let unreachable = |error| Failure::Broken(format!("cannot connect to {}: {error}", self.endpoint));
        options.connect(format!("nats://{}", self.endpoint)).await.map_err(unreachable)
    }

    async fn send(&self, link: &mut Self::Link, message: &Message, _: &[Message]) -> Result<usize, Failure> {
        let subject = format!("{}.{}", self.settings.subject, message.name);
        let mut headers = HeaderMap::new();
        for (name, value) in [("Nats-Msg-Id", &*message.id), ("Content-Type", CONTENT_TYPE)] {
            headers.insert(name, value.parse::<HeaderValue>().map_err(|error| Failure::Final(error.to_string()))?);
        }
        // Use half the timeout, which leaves time to reconnect if the connection has died silently.
        let request =
            Request::new().headers(headers).payload(message.body.clone().into()).timeout(Some(PUBLISH_TIMEOUT / 2));
        let reply = link.send_request(subject.clone(), request).await.map_err(|error| failure(&error, &subject))?;
        match serde_json::from_slice(&reply.payload) {
            Ok(PublishReply::Error { error }) if error.err_code == MESSAGE_TOO_LARGE => {
                Err(Failure::Final("the message is too large for the stream's max_msg_size".to_owned()))
            }
            Ok(PublishReply::Error { error: ApiError { err_code, description } }) => {
                Err(Failure::Refused(format!("the stream refuses the message: {description} (error code {err_code})")))
            }
            // A NATS cluster can report a duplicate before the original has reached the stream.
            Ok(PublishReply::Ack { seq: 0 }) => {
                Err(Failure::Refused("the stream has not stored the message yet".to_owned()))
            }
            Ok(PublishReply::Ack { .. }) => Ok(1),
            Err(_) => Err(Failure::Broken(format!("the reply on {subject} is not a JetStream acknowledgement"))),
        }
    }
}

/// JetStream's reply to a publish. An error reply has a `seq` too, so it is tried first.
#[derive(Deserialize)]
#[serde(untagged)]
enum PublishReply {
    Error { error: ApiError },
    Ack { seq: u64 },
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct ApiError {
    err_code: u64,
    description: String,
}

fn failure(error: &RequestError, subject: &str) -> Failure {
    match error.kind() {
        RequestErrorKind::NoResponders => Failure::Refused(format!(
            "no stream takes the subject {subject}: create one, or wait until it has a leader"
        )),
        RequestErrorKind::MaxPayloadExceeded => {
            Failure::Final("the message is too large for the server's max_payload".to_owned())
        }
        RequestErrorKind::TimedOut => {
            Failure::Broken(format!("no acknowledgement came: NATS is slow, or we may not publish to {subject}"))
        }
        RequestErrorKind::InvalidSubject | RequestErrorKind::Other => {
            Failure::Broken(format!("the connection broke: {error}"))
        }
    }
}
