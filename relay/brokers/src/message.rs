//! Broker messages and publish errors.

/// The maximum body size, in bytes. Most brokers have a lower limit.
pub const BODY_LEN_MAX: usize = 8 << 20;
/// The maximum length of an id, name or key, in bytes. This is AMQP's limit.
pub(crate) const NAME_LEN_MAX: usize = 255;
pub(crate) const CONTENT_TYPE: &str = "application/cloudevents+json";

/// One event.
#[derive(Debug, Clone)]
pub struct Message {
    /// The event's unique id, stable across retries.
    pub id: String,
    /// The event type, such as `orders.completed`. Used as the subject suffix or routing key.
    pub name: String,
    /// The showtime's id. Messages of one key keep their order.
    pub key: String,
    /// A whole CloudEvent in structured mode.
    pub body: Vec<u8>,
}

/// Some messages were not confirmed. They may still have arrived.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{why}")]
pub struct Unpublished {
    /// The number of leading messages that were durably stored.
    pub published: usize,
    /// Why the next message failed, for operators.
    pub why: String,
    /// Whether that message is permanently rejected, for example because it is too large.
    pub is_final: bool,
}

impl Message {
    /// Returns why the message is invalid for every broker, if it is.
    pub(crate) fn validation_error(&self) -> Option<&'static str> {
        if self.body.len() > BODY_LEN_MAX {
            Some("the message is too large for any broker")
        } else if !is_dotted_name(&self.name) {
            Some("the message's name is not words with dots between them")
        } else if self.id.is_empty() || self.id.len() > NAME_LEN_MAX || self.id.contains(char::is_control) {
            Some("the message's id is empty, too long or not printable")
        } else if self.key.len() > NAME_LEN_MAX {
            Some("the message's key is too long")
        } else {
            None
        }
    }
}

/// Whether the name consists of dot-separated words, without spaces or wildcards that a broker would interpret.
pub(crate) fn is_dotted_name(name: &str) -> bool {
    let is_word =
        |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    name.len() <= NAME_LEN_MAX && name.split('.').all(is_word)
}
