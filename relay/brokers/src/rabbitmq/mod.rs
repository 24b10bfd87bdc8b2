//! RabbitMQ: one message at a time, each confirmed and routed to a queue. `frames`: how AMQP 0-9-1 is cut up.

mod frames;

use crate::broker::BrokerError;
use crate::client::{Client, Failure};
use crate::endpoint::{Endpoint, Tls, tls};
use crate::message::{CONTENT_TYPE, Message, NAME_LEN_MAX};
use crate::settings::RabbitmqSettings;
use crate::wire::{Reader, Writer};
use frames::{Frames, Method};

/// Which properties a message has: a content type, a delivery mode and an id.
const PROPERTIES: u16 = 0x8000 | 0x1000 | 0x0080;
/// The delivery mode of a message that is written to disk.
const PERSISTENT: u8 = 2;
/// The flag that asks to be told of a message that no queue takes. Such a message is confirmed like any other.
const MANDATORY: u8 = 1;

pub(crate) struct Rabbitmq {
    settings: RabbitmqSettings,
    endpoint: Endpoint,
    tls: Tls,
}

pub(crate) struct Link {
    frames: Frames,
    /// How many messages were sent. Confirmations count them too.
    sent_count: u64,
    /// Why the broker has stopped reading, if it has. The link is kept: the broker would not notice that it is closed,
    /// and every new try would leave it one more connection.
    blocked: Option<String>,
}

impl Rabbitmq {
    pub(crate) fn new(settings: &RabbitmqSettings) -> Result<Self, BrokerError> {
        let (endpoint, is_tls) = Endpoint::from_url(&settings.url, ("amqp", 5672), ("amqps", 5671))?;
        let RabbitmqSettings { virtual_host, exchange, user, .. } = settings;
        for (key, value) in [("virtual_host", virtual_host), ("exchange", exchange), ("user", user)] {
            if !(1..=NAME_LEN_MAX).contains(&value.len()) {
                return Err(BrokerError::bad(key, format!("must have 1 to {NAME_LEN_MAX} bytes")));
            }
        }
        Ok(Self { settings: settings.clone(), endpoint, tls: tls(is_tls, settings.ca_file.as_deref())? })
    }
}

impl Client for Rabbitmq {
    type Link = Link;

    async fn connect(&self) -> Result<Link, Failure> {
        let RabbitmqSettings { virtual_host, user, password, .. } = &self.settings;
        let new = Writer::default;
        let mut frames = Frames::open(self.endpoint.connect(&self.tls).await?).await?;

        // Without these, a wrong password is a closed socket, and a full disk is silence.
        let wishes =
            new().text8("authentication_failure_close").raw(b"t\x01").text8("connection.blocked").raw(b"t\x01");
        let about_us =
            new().text8("product").u8(b'S').bytes32("vestibule").text8("capabilities").u8(b'F').bytes32(wishes);
        let login = new().bytes32(about_us).text8("PLAIN").bytes32(format!("\0{user}\0{}", password.0)).text8("en_US");
        frames.tune(login).await?;

        frames.call(Method::OPEN, new().text8(virtual_host).text8("").u8(0), Method::OPEN_OK).await?;
        frames.call(Method::CHANNEL_OPEN, new().text8(""), Method::CHANNEL_OPEN_OK).await?;
        frames.call(Method::CONFIRM_SELECT, new().u8(0), Method::CONFIRM_SELECT_OK).await?;
        Ok(Link { frames, sent_count: 0, blocked: None })
    }

    async fn send(&self, link: &mut Link, message: &Message, _: &[Message]) -> Result<usize, Failure> {
        if let Some(why) = link.blocked.clone() {
            return Err(if link.frames.has_news() { Failure::Broken(why) } else { Failure::Refused(why) });
        }
        let (exchange, name) = (&self.settings.exchange, &message.name);
        let route = Writer::default().u16(0).text8(exchange).text8(name).u8(MANDATORY);
        let properties = Writer::default().u16(PROPERTIES).text8(CONTENT_TYPE).u8(PERSISTENT).text8(&message.id);
        link.frames.publish(route, properties, &message.body).await?;
        link.sent_count += 1;

        let mut answer = link.frames.next_method().await?;
        let is_returned = answer.0 == Method::RETURN;
        if is_returned {
            answer = link.frames.next_method().await?;
        }
        let mut arguments = Reader(&answer.1);
        match answer.0 {
            Method::ACK | Method::NACK if arguments.u64()? != link.sent_count => Err(Failure::rubbish()),
            Method::ACK if is_returned => {
                Err(Failure::Refused(format!("no queue is bound to the exchange {exchange} for {name}")))
            }
            Method::ACK => Ok(1),
            Method::NACK => Err(Failure::Refused("a queue refuses the message: it is full or unwell".to_owned())),
            Method::BLOCKED => {
                let why = format!("RabbitMQ takes no messages for now: {}", arguments.text8()?);
                Err(Failure::Refused(link.blocked.insert(why).clone()))
            }
            _ => Err(Failure::rubbish()),
        }
    }
}
