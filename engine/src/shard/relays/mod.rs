//! Outbox delivery state that relays store in a group: sink `leases`, the dead-letter queue (`dead_letters`) and the
//! logs of delivery `attempts`.

mod attempts;
mod dead_letters;
mod leases;

use super::Shard;
use crate::protocol::validation::check_text;
use crate::storage::stored_map::StoredMap;
use crate::{DeliveryAttempt, RESPONSE_TEXT_LEN_MAX, Refusal};
use dead_letters::DeadLetterQueue;
use leases::SinkLease;

/// A group's outbox delivery state. Each sink has a number, which prefixes the keys of its rows.
#[derive(Debug, Default)]
pub(super) struct Relays {
    pub(super) leases: StoredMap<[u64; 1], SinkLease>,
    pub(super) dead_letters: DeadLetterQueue,
    /// Delivery attempts by sink and receiver, oldest first.
    pub(super) attempts: StoredMap<[u64; 2], Vec<DeliveryAttempt>>,
}

impl Relays {
    /// The number of a sink that was leased at least once.
    fn number(&self, sink: &str) -> Option<u64> {
        self.leases.iter().find(|(_, leased)| leased.sink == sink).map(|([number], _)| *number)
    }

    pub(super) fn finish_load(&mut self) {
        self.dead_letters.finish_load();
    }
}

impl Shard {
    /// Verifies that all relay state belongs to a sink and that its counters are correct.
    pub(super) fn audit_relays(&self) -> Result<(), String> {
        let Relays { leases, dead_letters, attempts } = &self.relays;
        for (&[number], leased) in leases.iter() {
            if !self.state.journal.sinks.contains_key(&leased.sink) || self.relays.number(&leased.sink) != Some(number)
            {
                return Err(format!("lease {number} has no sink of its own"));
            }
        }
        let mut numbers = dead_letters.lanes.keys().map(|key| key[0]).chain(attempts.keys().map(|key| key[0]));
        if let Some(number) = numbers.find(|number| !leases.contains_key(&[*number])) {
            return Err(format!("there is no lease {number}"));
        }
        dead_letters.audit()
    }
}

/// Refuses a receiver's response text if it is too long.
pub(super) fn check_response_text(field: &str, said: &str) -> Result<(), Refusal> {
    check_text(field, said, 0, RESPONSE_TEXT_LEN_MAX)
}

/// Refuses a command with too many outbox messages.
fn check_count(field: &str, count: usize) -> Result<(), Refusal> {
    match crate::MESSAGES_PER_COMMAND_MAX {
        max if count > max => Err(Refusal::out_of_bounds(field, format!("{count} are more than {max}"))),
        _ => Ok(()),
    }
}

/// The encoded size of a value, in bytes.
fn encoded_len(value: &impl serde::Serialize) -> usize {
    crate::codec::encode(value).len()
}
