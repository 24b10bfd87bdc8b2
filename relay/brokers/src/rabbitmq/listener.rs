//! Converts `amqprs` callbacks into an ordered channel of broker events.

use amqprs::callbacks::{ChannelCallback, ConnectionCallback};
use amqprs::channel::Channel;
use amqprs::connection::Connection;
use amqprs::error::Error;
use amqprs::{Ack, BasicProperties, Cancel, Close, CloseChannel, Nack, Return};
use async_trait::async_trait;
use tokio::sync::mpsc;

/// The channel's capacity. Only one message is in flight at a time, and excess events get backpressure.
const EVENTS_MAX: usize = 16;

#[derive(Clone)]
pub(super) struct Listener(mpsc::Sender<BrokerEvent>);

pub(super) enum BrokerEvent {
    /// An ack for the message with this delivery tag.
    Confirmed(u64),
    /// A nack: a queue rejected the message.
    Refused,
    /// The message is routed to no queue.
    Returned,
    /// The broker has stopped reading, for this reason.
    Blocked(String),
    /// The broker closes the channel or the connection, for this reason.
    Closed(String),
}

impl Listener {
    pub(super) fn new() -> (Self, mpsc::Receiver<BrokerEvent>) {
        let (sender, news) = mpsc::channel(EVENTS_MAX);
        (Self(sender), news)
    }

    async fn emit(&self, news: BrokerEvent) {
        // Sending fails only if the session has ended.
        let _ = self.0.send(news).await;
    }
}

#[async_trait]
impl ConnectionCallback for Listener {
    async fn close(&mut self, _: &Connection, close: Close) -> Result<(), Error> {
        self.emit(BrokerEvent::Closed(close.reply_text().clone())).await;
        Ok(())
    }

    async fn blocked(&mut self, _: &Connection, reason: String) {
        self.emit(BrokerEvent::Blocked(reason)).await;
    }

    async fn unblocked(&mut self, _: &Connection) {}

    async fn secret_updated(&mut self, _: &Connection) {}
}

#[async_trait]
impl ChannelCallback for Listener {
    async fn close(&mut self, _: &Channel, close: CloseChannel) -> Result<(), Error> {
        self.emit(BrokerEvent::Closed(close.reply_text().clone())).await;
        Ok(())
    }

    async fn cancel(&mut self, _: &Channel, _: Cancel) -> Result<(), Error> {
        Ok(())
    }

    async fn flow(&mut self, _: &Channel, is_active: bool) -> Result<bool, Error> {
        Ok(is_active)
    }

    async fn publish_ack(&mut self, _: &Channel, ack: Ack) {
        self.emit(BrokerEvent::Confirmed(ack.delivery_tag())).await;
    }

    async fn publish_nack(&mut self, _: &Channel, _: Nack) {
        self.emit(BrokerEvent::Refused).await;
    }

    async fn publish_return(&mut self, _: &Channel, _: Return, _: BasicProperties, _: Vec<u8>) {
        self.emit(BrokerEvent::Returned).await;
    }
}
