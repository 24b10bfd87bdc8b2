//! Idempotency keys, and the answers that are stored under them.

use crate::Service;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_payments::Reply;

#[derive(Default)]
pub(crate) struct Keys(BTreeMap<String, Stored>);

/// The state of an idempotency key.
pub(crate) enum KeyState {
    New,
    InUse,
    OtherCall,
    Answered(Reply),
}

struct Stored {
    call: String,
    reply: Reply,
    at_millis: u64,
    in_use_until: Instant,
}

impl Keys {
    pub(crate) fn look_up(&self, service: Service, key: &str, call: &str, now_millis: u64) -> KeyState {
        let hours = if service == Service::Stripe { 24 } else { 1 };
        match self.0.get(key).filter(|stored| now_millis < stored.at_millis + hours * 3_600_000) {
            None => KeyState::New,
            Some(stored) if Instant::now() < stored.in_use_until => KeyState::InUse,
            Some(stored) if stored.call != call => KeyState::OtherCall,
            Some(stored) => KeyState::Answered(stored.reply.clone()),
        }
    }

    pub(crate) fn store(&mut self, key: &str, call: String, reply: Reply, at_millis: u64, in_use_for: Duration) {
        self.0.insert(key.to_owned(), Stored { call, reply, at_millis, in_use_until: Instant::now() + in_use_for });
    }
}
