//! What is published, and what comes back when it is not.

/// The longest body that is offered to a broker, in bytes. Most brokers take less.
pub const BODY_LEN_MAX: usize = 8 << 20;
/// The longest id, name or key, in bytes. AMQP has no room for more.
pub(crate) const NAME_LEN_MAX: usize = 255;
pub(crate) const CONTENT_TYPE: &str = "application/cloudevents+json";

/// One event.
#[derive(Debug, Clone)]
pub struct Message {
    /// The same each time that the event is sent, and no other event's.
    pub id: String,
    /// Such as `orders.completed`: the end of the subject, or the routing key.
    pub name: String,
    /// The showtime's id. Messages of one key keep their order.
    pub key: String,
    /// A whole CloudEvent in structured mode.
    pub body: Vec<u8>,
}

/// Not all messages are confirmed. Those that are not may have arrived all the same.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{why}")]
pub struct Unpublished {
    /// The first so many are stored for good.
    pub published: usize,
    /// What happened to the next one, for operators.
    pub why: String,
    /// Whether the next one itself can never go, for example because it is too large.
    pub is_final: bool,
}

impl Message {
    /// Why no broker could take it.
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

/// Whether this is words with dots between them, and so has no space or wildcard that a broker would act on.
pub(crate) fn is_dotted_name(name: &str) -> bool {
    let is_word =
        |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    name.len() <= NAME_LEN_MAX && name.split('.').all(is_word)
}
