//! NATS JetStream: one message at a time, each acknowledged by its stream.
//!
//! A JetStream publish is a plain request with a JSON reply. The client's `jetstream` feature is not used, because it would
//! enable tokio's `test-util` in the shipped binary.

use crate::client::{Client, Failure, PUBLISH_TIMEOUT};
use crate::endpoint::{Endpoint, Tls, read_file, tls};
use crate::error::BrokerError;
use crate::message::{CONTENT_TYPE, Message, is_dotted_name};
use crate::settings::{BrokerCredentials, NatsSettings};
use async_nats::{ConnectOptions, HeaderMap, HeaderValue, Request, RequestError, RequestErrorKind};
use futures::future::select_ok;
use parking_lot::Mutex;
use serde::Deserialize;

const PORT: u16 = 4222;
/// The maximum number of configured servers, and of announced ones.
const SERVERS_MAX: usize = 16;
/// JetStream's error code for a message that exceeds the stream's `max_msg_size`.
const MESSAGE_TOO_LARGE: u64 = 10054;

pub(crate) struct Nats {
    settings: NatsSettings,
    credentials: BrokerCredentials,
    servers: Vec<Endpoint>,
    /// The cluster's servers, as announced on the last connection.
    announced: Mutex<Vec<Endpoint>>,
    tls: Tls,
}

impl Nats {
    pub(crate) fn new(settings: &NatsSettings, credentials: &BrokerCredentials) -> Result<Self, BrokerError> {
        let parse = |url: &str| Endpoint::from_url(url.trim(), ("nats", PORT), ("tls", PORT));
        let servers = settings.url.split(',').map(parse).collect::<Result<Vec<_>, _>>()?;
        let is_tls = servers.iter().any(|server| server.1);
        if servers.len() > SERVERS_MAX || servers.iter().any(|server| server.1 != is_tls) {
            return Err(BrokerError::bad("url", format!("must list up to {SERVERS_MAX} servers with the same scheme")));
        }
        if !is_dotted_name(&settings.subject) {
            return Err(BrokerError::bad("subject", "must be words of letters, digits, - and _, with dots between"));
        }
        if settings.user.is_some() != settings.password.is_some() {
            return Err(BrokerError::bad("user", "and `password` must be set together"));
        }
        if settings.user.is_some() && settings.token.is_some() {
            return Err(BrokerError::bad("token", "cannot be used with `user`"));
        }
        let has_password = settings.user.is_some() || settings.token.is_some();
        if let Some(seed) = &credentials.nkey {
            if has_password || credentials.credentials_file.is_some() {
                return Err(BrokerError::bad("nkey", "cannot be used with `user`, `token` or `credentials_file`"));
            }
            nkeys::KeyPair::from_seed(&seed.0).map_err(|_| BrokerError::bad("nkey", "must be a seed, like SU…"))?;
        }
        let nats = Self {
            settings: settings.clone(),
            credentials: credentials.clone(),
            servers: servers.into_iter().map(|server| server.0).collect(),
            announced: Mutex::default(),
            tls: tls(is_tls, settings.ca_file.as_deref(), credentials)?,
        };
        nats.options()?;
        Ok(nats)
    }

    fn options(&self) -> Result<ConnectOptions, BrokerError> {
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
        if let Some(seed) = &self.credentials.nkey {
            options = options.nkey(seed.0.clone());
        }
        if let Some(path) = &self.credentials.credentials_file {
            // The parser needs the last line's end, which secret stores often trim.
            options = options
                .credentials(&format!("{}\n", read_file("credentials_file", path)?))
                .map_err(|_| BrokerError::bad("credentials_file", "must hold a user JWT and an NKey seed"))?;
        }
        Ok(options)
    }

    async fn open(&self, server: &Endpoint) -> Result<async_nats::Client, Failure> {
        let options = self.options().map_err(|error| Failure::Broken(error.to_string()))?;
        let unreachable = |error| Failure::Broken(format!("cannot connect to {server}: {error}"));
        options.connect(format!("nats://{server}")).await.map_err(unreachable)
    }

    /// Connects concurrently, so that one unresponsive server does not use up the timeout. `servers` is not empty.
    async fn open_any(&self, servers: &[Endpoint]) -> Result<async_nats::Client, Failure> {
        let attempts: Vec<_> = servers.iter().map(|server| Box::pin(self.open(server))).collect();
        select_ok(attempts).await.map(|(link, _)| link)
    }
}

impl Client for Nats {
    type Link = async_nats::Client;

    async fn connect(&self) -> Result<Self::Link, Failure> {
        let announced = self.announced.lock().clone();
        let link = match self.open_any(&self.servers).await {
            Err(failure) if !announced.is_empty() => self.open_any(&announced).await.map_err(|_| failure)?,
            opened => opened?,
        };
        let urls = link.server_info().connect_urls;
        if !urls.is_empty() {
            *self.announced.lock() =
                urls.iter().filter_map(|url| Endpoint::parse(url, PORT)).take(SERVERS_MAX).collect();
        }
        Ok(link)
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
