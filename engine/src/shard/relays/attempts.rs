//! The logs of receivers: what was sent to each lately, and what came back. `Redeliver` sends one of those again.

use super::{Relays, len_of};
use crate::bounds::Bounds;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::{Event, Lane, Outcome, ParkDelivery, Redeliver, Refusal, Setback, Try};
use std::collections::BTreeMap;

/// The most bytes of a log. Its newest try stays, however long it is.
const LOG_LEN_MAX: usize = 64 << 10;

impl Relays {
    /// Adds tries to the logs of their receivers. The oldest make room, and so does the log that has been quiet longest.
    pub(super) fn log(&mut self, sink: u64, tries: &[Try], bounds: &Bounds) {
        let mut by_receiver: BTreeMap<u64, Vec<Try>> = BTreeMap::new();
        tries.iter().for_each(|tried| by_receiver.entry(tried.receiver).or_default().push(tried.clone()));
        for (receiver, new) in by_receiver {
            let mut log = self.tries.remove([sink, receiver]).unwrap_or_default();
            log.extend(new);
            let mut len = 0;
            let fitting = log.iter().rev().take(bounds.tries_max).take_while(|tried| {
                len += len_of(tried);
                len <= LOG_LEN_MAX
            });
            log.drain(..log.len() - fitting.count().max(1));
            if self.tries.len() >= bounds.logs_max
                && let Some((&quietest, _)) = self.tries.iter().min_by_key(|(_, log)| log.last().map(|it| it.at))
            {
                self.tries.remove(quietest);
            }
            self.tries.insert([sink, receiver], log);
        }
    }

    /// The log of a receiver, the oldest first.
    pub(crate) fn tries_of(&self, sink: &str, receiver: u64) -> &[Try] {
        self.number(sink).and_then(|sink| self.tries.get(&[sink, receiver])).map_or(&[], Vec::as_slice)
    }
}

impl Shard {
    pub(crate) fn redeliver(&mut self, ask: &Redeliver, events: &mut Events) -> Result<Outcome, Refusal> {
        let sink = self.relays.number(&ask.sink).ok_or(Refusal::NoSuchSink)?;
        let tried = self.relays.tries_of(&ask.sink, ask.receiver).iter().rfind(|it| it.parcel.id() == ask.parcel);
        let parcel = tried.ok_or(Refusal::NoSuchDelivery)?.parcel.clone();
        let (now, lane) = (self.state.now, Lane { receiver: ask.receiver, showtime: parcel.record.showtime, key: 0 });
        let setback = Setback { next_at: Some(now), why: String::new() };
        if !self.relays.parking.park(sink, &ParkDelivery { lane, parcels: vec![parcel], setback }, &self.state.bounds) {
            return Err(Refusal::AtCapacity { what: "parked deliveries".into() });
        }

        self.relays.parking.make_due(sink, lane, now);
        events.push_group(Event::LanesMended { sink: ask.sink.clone() });
        Ok(Outcome::Done)
    }
}
