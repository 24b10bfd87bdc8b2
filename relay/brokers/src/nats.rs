//! NATS JetStream: one message at a time, each acknowledged by its stream.

use crate::broker::BrokerError;
use crate::client::{Client, Failure};
use crate::endpoint::{Endpoint, Tls, tls};
use crate::message::{CONTENT_TYPE, Message, is_dotted_name};
use crate::pool::PATIENCE;
use crate::settings::NatsSettings;
use async_nats::jetstream::context::{PublishError, PublishErrorKind};
use async_nats::jetstream::{self, Context, ErrorCode};
use async_nats::{ConnectOptions, HeaderMap, HeaderValue};
use std::error::Error;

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
            return Err(BrokerError::bad("user", "and `password` go together"));
        }
        if settings.user.is_some() && settings.token.is_some() {
            return Err(BrokerError::bad("token", "cannot be used with `user`"));
        }
        Ok(Self { settings: settings.clone(), endpoint, tls: tls(is_tls, settings.ca_file.as_deref())? })
    }
}

impl Client for Nats {
    type Link = Context;

    async fn connect(&self) -> Result<Context, Failure> {
        // The pool connects again. Left alone, the client would try for ever, even after it is dropped. To it, 0 means no limit.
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
        let client = options.connect(format!("nats://{}", self.endpoint)).await.map_err(unreachable)?;
        // Half, so that a link that died unnoticed leaves time for a new one.
        Ok(jetstream::ContextBuilder::new().timeout(PATIENCE / 2).build(client))
    }

    async fn send(&self, link: &mut Context, message: &Message, _: &[Message]) -> Result<usize, Failure> {
        let subject = format!("{}.{}", self.settings.subject, message.name);
        let mut headers = HeaderMap::new();
        for (name, value) in [("Nats-Msg-Id", &*message.id), ("Content-Type", CONTENT_TYPE)] {
            headers.insert(name, value.parse::<HeaderValue>().map_err(|error| Failure::Final(error.to_string()))?);
        }
        let acknowledged =
            async { link.publish_with_headers(subject.clone(), headers, message.body.clone().into()).await?.await };
        match acknowledged.await.map_err(|error| failure(&error, &subject))?.sequence {
            // A cluster can call a message a duplicate while the first copy is still on its way to the stream.
            0 => Err(Failure::Refused("the stream has not stored the message yet".to_owned())),
            _ => Ok(1),
        }
    }
}

fn failure(error: &PublishError, subject: &str) -> Failure {
    let refusal = error.source().and_then(|source| source.downcast_ref::<jetstream::Error>());
    match (error.kind(), refusal) {
        (PublishErrorKind::StreamNotFound, _) => Failure::Refused(format!(
            "no stream takes the subject {subject}: create one, or wait until it has a leader"
        )),
        (PublishErrorKind::MaxPayloadExceeded, _) => {
            Failure::Final("the message is too large for the server's max_payload".to_owned())
        }
        (PublishErrorKind::TimedOut, _) => {
            Failure::Broken(format!("no acknowledgement came: NATS is slow, or we may not publish to {subject}"))
        }
        (_, Some(refusal)) if refusal.error_code() == ErrorCode::STREAM_MESSAGE_EXCEEDS_MAXIMUM => {
            Failure::Final("the message is too large for the stream's max_msg_size".to_owned())
        }
        (_, Some(refusal)) => Failure::Refused(format!("the stream refuses the message: {refusal}")),
        (_, None) => Failure::Broken(format!("the connection broke: {error}")),
    }
}
