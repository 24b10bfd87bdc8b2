//! Delivery attempt logs: the recent messages to each receiver, with its responses. `Redeliver` resends one of them.

use super::{Relays, encoded_len};
use crate::bounds::Bounds;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::{DeliveryAttempt, DeliveryFailure, Event, Lane, Outcome, ParkDelivery, Redeliver, Refusal};
use std::collections::BTreeMap;

/// The maximum size of a log, in bytes. The newest attempt is kept regardless of its size.
const LOG_LEN_MAX: usize = 64 << 10;

impl Relays {
    /// Appends attempts to their receivers' logs. At the limits, evicts the oldest attempts and the least recently
    /// updated log.
    pub(super) fn record_attempts(&mut self, sink: u64, attempts: &[DeliveryAttempt], bounds: &Bounds) {
        let mut by_receiver: BTreeMap<u64, Vec<DeliveryAttempt>> = BTreeMap::new();
        attempts.iter().for_each(|attempt| by_receiver.entry(attempt.receiver).or_default().push(attempt.clone()));
        for (receiver, new) in by_receiver {
            let mut log = self.attempts.remove([sink, receiver]).unwrap_or_default();
            log.extend(new);
            let mut len = 0;
            let fitting = log.iter().rev().take(bounds.delivery_attempts_max).take_while(|attempt| {
                len += encoded_len(attempt);
                len <= LOG_LEN_MAX
            });
            log.drain(..log.len() - fitting.count().max(1));
            if self.attempts.len() >= bounds.delivery_logs_max
                && let Some((&quietest, _)) = self.attempts.iter().min_by_key(|(_, log)| log.last().map(|it| it.at))
            {
                self.attempts.remove(quietest);
            }
            self.attempts.insert([sink, receiver], log);
        }
    }

    /// A receiver's delivery attempts, oldest first.
    pub(crate) fn attempts_of(&self, sink: &str, receiver: u64) -> &[DeliveryAttempt] {
        self.number(sink).and_then(|sink| self.attempts.get(&[sink, receiver])).map_or(&[], Vec::as_slice)
    }
}

impl Shard {
    pub(crate) fn redeliver(&mut self, args: &Redeliver, events: &mut Events) -> Result<Outcome, Refusal> {
        let sink = self.relays.number(&args.sink).ok_or(Refusal::NoSuchSink)?;
        let attempt = self
            .relays
            .attempts_of(&args.sink, args.receiver)
            .iter()
            .rfind(|it| it.outbox_message.id() == args.outbox_message);
        let message = attempt.ok_or(Refusal::NoSuchDelivery)?.outbox_message.clone();
        let now = self.state.now;
        let lane = Lane { receiver: args.receiver, showtime: message.record.showtime, key: 0 };
        let failure = DeliveryFailure { next_at: Some(now), why: String::new() };
        if !self.relays.dead_letters.park(
            sink,
            &ParkDelivery { lane, outbox_messages: vec![message], delivery_failure: failure },
            &self.state.bounds,
        ) {
            return Err(Refusal::AtCapacity { what: "parked deliveries".into() });
        }

        self.relays.dead_letters.make_due(sink, lane, now);
        events.push_group(Event::DeadLettersResolved { sink: args.sink.clone() });
        Ok(Outcome::Done)
    }
}
