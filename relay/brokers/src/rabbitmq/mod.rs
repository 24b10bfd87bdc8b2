//! RabbitMQ, using `amqprs`: sends one message at a time, each confirmed and routed to a queue.
//!
//! `amqprs` can panic when one of its futures is dropped, and callers may cancel at any time. Each connection is
//! therefore owned by a task that runs every round trip to completion or timeout. The in-flight message may still
//! arrive after its caller has cancelled. The task closes the connection after any error, and when its `Link` is
//! dropped.
//!
//! `amqprs` does not ask RabbitMQ to report authentication failures or memory and disk alarms. A failed login appears
//! as a closed connection. An alarm appears as a timeout, and RabbitMQ keeps every attempt's connection open until the
//! alarm clears.
//!
//! Modules: `session` (one connection's round trips) and `listener` (broker callbacks).

mod listener;
mod session;

use crate::client::{Client, Failure, PUBLISH_TIMEOUT};
use crate::endpoint::{Endpoint, tls};
use crate::error::BrokerError;
use crate::message::{Message, NAME_LEN_MAX};
use crate::settings::{BrokerCredentials, RabbitmqSettings};
use amqprs::connection::OpenConnectionArguments;
use amqprs::tls::TlsAdaptor;
use session::Session;
use std::sync::Arc;
use tokio::sync::{mpsc, oneshot};
use tokio::time::timeout;

pub(crate) struct Rabbitmq(Arc<Target>);

/// A handle to the task that owns a connection.
pub(crate) struct Link(mpsc::Sender<(Message, Reply)>);

/// Where to connect and publish.
struct Target {
    endpoint: Endpoint,
    arguments: OpenConnectionArguments,
    exchange: String,
}

/// Reports the outcome of a round trip. The receiver may already have been dropped.
type Reply = oneshot::Sender<Result<(), Failure>>;

impl Rabbitmq {
    pub(crate) fn new(settings: &RabbitmqSettings, credentials: &BrokerCredentials) -> Result<Self, BrokerError> {
        let (endpoint, is_tls) = Endpoint::from_url(&settings.url, ("amqp", 5672), ("amqps", 5671))?;
        let RabbitmqSettings { virtual_host, exchange, user, password, .. } = settings;
        for (key, value) in [("virtual_host", virtual_host), ("exchange", exchange), ("user", user)] {
            if !(1..=NAME_LEN_MAX).contains(&value.len()) {
                return Err(BrokerError::bad(key, format!("must have 1 to {NAME_LEN_MAX} bytes")));
            }
        }
        let mut arguments = OpenConnectionArguments::new(&endpoint.host, endpoint.port, user, &password.0);
        arguments.virtual_host(virtual_host).connection_name("vestibule");
        if let Some(tls) = tls(is_tls, settings.ca_file.as_deref(), credentials)? {
            arguments.tls_adaptor(TlsAdaptor::new(tls.into(), endpoint.host.clone()));
        }
        Ok(Self(Arc::new(Target { endpoint, arguments, exchange: exchange.clone() })))
    }
}

impl Client for Rabbitmq {
    type Link = Link;

    async fn connect(&self) -> Result<Link, Failure> {
        let (link, requests) = mpsc::channel(1);
        let (reply, opened) = oneshot::channel();
        tokio::spawn(serve(self.0.clone(), reply, requests));
        opened.await.map_err(|_| Failure::closed())??;
        Ok(Link(link))
    }

    async fn send(&self, link: &mut Link, message: &Message, _: &[Message]) -> Result<usize, Failure> {
        let (reply, confirmed) = oneshot::channel();
        link.0.send((message.clone(), reply)).await.map_err(|_| Failure::closed())?;
        confirmed.await.map_err(|_| Failure::closed())??;
        Ok(1)
    }
}

/// The task that owns one connection.
async fn serve(target: Arc<Target>, opened: Reply, mut requests: mpsc::Receiver<(Message, Reply)>) {
    let mut session = match with_timeout(Session::open(&target)).await {
        Ok(session) => session,
        Err(failure) => return drop(opened.send(Err(failure))),
    };
    let _ = opened.send(Ok(()));
    while let Some((message, reply)) = requests.recv().await {
        let outcome = with_timeout(session.publish(&target.exchange, message)).await;
        let has_failed = outcome.is_err();
        let _ = reply.send(outcome);
        if has_failed {
            break;
        }
    }
    // From here on, sends on this `Link` fail immediately and the pool reconnects.
    drop(requests);
    let _ = timeout(PUBLISH_TIMEOUT, session.close()).await;
}

async fn with_timeout<T>(round_trip: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
    timeout(PUBLISH_TIMEOUT, round_trip).await.unwrap_or_else(|_| Err(Failure::timed_out()))
}
