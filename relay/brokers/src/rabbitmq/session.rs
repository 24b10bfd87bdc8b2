//! A connection with one channel, on which one message is in flight at most.

use super::Target;
use super::listener::{BrokerEvent, Listener};
use crate::client::Failure;
use crate::endpoint::Endpoint;
use crate::message::{CONTENT_TYPE, Message};
use amqprs::BasicProperties;
use amqprs::channel::{BasicPublishArguments, Channel, ConfirmSelectArguments};
use amqprs::connection::Connection;
use amqprs::error::Error;
use tokio::sync::mpsc;

pub(super) struct Session {
    connection: Connection,
    channel: Channel,
    /// Closes when the connection closes.
    events: mpsc::Receiver<BrokerEvent>,
    /// The number of messages sent, which is the delivery tag of the latest one.
    sent_count: u64,
}

impl Session {
    pub(super) async fn open(target: &Target) -> Result<Self, Failure> {
        let opening = async {
            let (listener, events) = Listener::new();
            let connection = Connection::open(&target.arguments).await?;
            connection.register_callback(listener.clone()).await?;
            let channel = connection.open_channel(None).await?;
            channel.register_callback(listener).await?;
            channel.confirm_select(ConfirmSelectArguments::default()).await?;
            Ok(Self { connection, channel, events, sent_count: 0 })
        };
        opening.await.map_err(|error| connect_failure(error, &target.endpoint))
    }

    pub(super) async fn publish(&mut self, exchange: &str, message: Message) -> Result<(), Failure> {
        let Message { id, name, body, .. } = message;
        let properties = BasicProperties::default()
            .with_content_type(CONTENT_TYPE)
            .with_persistence(true)
            .with_message_id(&id)
            .finish();
        // RabbitMQ also confirms unroutable messages. With `mandatory`, it returns them first.
        let route = BasicPublishArguments::new(exchange, &name).mandatory(true).finish();
        self.channel.basic_publish(properties, body, route).await.map_err(|_| Failure::closed())?;
        self.sent_count += 1;

        Err(match self.events.recv().await.ok_or_else(Failure::closed)? {
            BrokerEvent::Confirmed(count) if count == self.sent_count => return Ok(()),
            BrokerEvent::Confirmed(_) => Failure::protocol_error(),
            BrokerEvent::Returned => {
                Failure::Refused(format!("no queue is bound to the exchange {exchange} for {name}"))
            }
            BrokerEvent::Refused => Failure::Refused("a queue refuses the message: it is full or unwell".to_owned()),
            BrokerEvent::Blocked(reason) => Failure::Refused(format!("RabbitMQ takes no messages for now: {reason}")),
            // Match on the text, because the "precondition failed" code has other causes too.
            BrokerEvent::Closed(reason) if reason.starts_with("PRECONDITION_FAILED - message size") => {
                Failure::Final(format!("the message is too large: {reason}"))
            }
            BrokerEvent::Closed(reason) => Failure::Broken(format!("RabbitMQ says: {reason}")),
        })
    }

    pub(super) async fn close(self) {
        // This also closes the channel. An error means that the connection is already closed.
        let _ = self.connection.close().await;
    }
}

/// The library gives its reasons only as text.
fn connect_failure(error: Error, endpoint: &Endpoint) -> Failure {
    match error {
        Error::NetworkError(text)
            if text == "peer shutdown" || text.contains("reset") || text.contains("close_notify") =>
        {
            Failure::Broken(format!(
                "{endpoint} closed the connection during the login: check the user and the password, and whether it needs TLS"
            ))
        }
        Error::NetworkError(text) => match text.strip_prefix("network io error: ") {
            Some(cause) => Failure::Broken(format!("cannot connect to {endpoint}: {cause}")),
            None => Failure::protocol_error(),
        },
        // The text contains the broker's whole response. The reason is the quoted part.
        Error::ConnectionOpenError(text) => Failure::Broken(match text.split('"').nth(1) {
            Some(reason) => format!("RabbitMQ says: {reason}"),
            None => format!("cannot connect to {endpoint}: {text}"),
        }),
        _ => Failure::closed(),
    }
}
