//! Model of group-wide state: idempotency records, sinks, limits and retained events.

use super::layout::Layout;
use super::{Model, bounds, check_len};
use crate::*;

/// An idempotency record.
#[derive(Debug, Clone)]
pub(super) struct Answered {
    id: RequestId,
    at: Timestamp,
    command: ShardCommand,
    result: Result<Outcome, Refusal>,
    /// The record's size in bytes.
    len: u64,
}

/// An event consumer.
#[derive(Debug, Clone)]
pub(crate) struct ModelSink {
    pub(super) acknowledged: Sequence,
    /// Whether events were pruned before the sink acknowledged them.
    pub(super) is_lapsed: bool,
}

/// Events are pruned in pages of this size.
const PAGE: u64 = 256;

/// The mean size in bytes of a request or an event. The byte limit is this size times the count limit.
const MEAN: u64 = 512;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_group(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::Tick => Ok(Outcome::Done),
            ShardCommand::SetLimits(ask) => self.set_limits(ask),
            ShardCommand::RegisterSink(ask) if self.leases.contains_key(&ask.sink) => Err(Refusal::NotLeased),
            ShardCommand::AcknowledgeEvents(ask) if self.leases.contains_key(&ask.sink) => {
                self.check_sequence(ask.sequence).and(Err(Refusal::NotLeased))
            }
            ShardCommand::RegisterSink(ask) => self.register_sink(ask),
            ShardCommand::AcknowledgeEvents(ask) => self.acknowledge(ask),
            ShardCommand::RaiseLevel(ask) => self.raise_level(ask),
            ShardCommand::RemoveSink(ask) => {
                check_len("sink", &ask.sink, 1, 100)?;
                if self.lanes.iter().any(|parked| parked.sink == ask.sink) {
                    return Err(Refusal::InUse);
                }
                self.sinks.remove(&ask.sink);
                self.leases.remove(&ask.sink);
                self.logs.retain(|log| log.sink != ask.sink);
                Ok(Outcome::Done)
            }
            _ => return Ok(None),
        };
        result.map(Some)
    }

    /// The stored reply, if the request is a retry.
    pub(super) fn replay_reply(&self, envelope: &Envelope<ShardCommand>) -> Option<Reply> {
        let id = envelope.request?;
        let index = self.answered.iter().rposition(|known| known.id == id).filter(|&index| self.is_known(index))?;
        let known = &self.answered[index];
        if known.command != envelope.command {
            return Some(Reply { result: Err(Refusal::RequestIdReused), replayed: false });
        }
        Some(Reply { result: known.result.clone(), replayed: true })
    }

    pub(super) fn remember(&mut self, envelope: &Envelope<ShardCommand>, reply: &Reply) {
        if let Some(id) = envelope.request {
            let (command, result) = (envelope.command.clone(), reply.result.clone());
            // Id and body take 16 bytes each, the time 8.
            let len = 16 + 16 + 8 + codec::encode(&result).len() as u64;
            self.answered.push(Answered { id, at: self.now, command, result, len });
        }
    }

    /// Whether an idempotency record is still valid: neither expired nor beyond the limits.
    fn is_known(&self, index: usize) -> bool {
        let rest = &self.answered[index..];
        rest.len() as u64 <= self.requests_max
            && rest.iter().map(|known| known.len).sum::<u64>() <= self.requests_max * MEAN
            && rest[0].at + self.request_age_max > self.now
    }

    /// Evicts a few idempotency records that have expired or exceed the limits.
    pub(super) fn forget_requests(&mut self) {
        for _ in 0..self.bounds.requests_evicted_max {
            if self.answered.is_empty() || self.is_known(0) {
                return;
            }
            self.answered.remove(0);
        }
    }

    /// Prunes all events that are too old or exceed the limits.
    pub(super) fn forget(&mut self) {
        loop {
            let end = (self.forgotten / PAGE + 1) * PAGE;
            let is_full = end <= self.last_sequence();
            // A partial page is retained, whatever its size.
            let is_over = self.last_sequence() - self.forgotten > self.events_max
                || (self.kept_bytes() > self.events_max * MEAN && is_full);
            let is_wanted = self.sinks.values().any(|sink| !sink.is_lapsed && sink.acknowledged < end);
            let is_old = is_full && self.records[end as usize - 1].at + self.event_age_min <= self.now;
            if !is_over && (is_wanted || !is_old) {
                return;
            }
            self.forgotten = end;
            for sink in self.sinks.keys().cloned().collect::<Vec<_>>() {
                let of = self.sinks.get_mut(&sink).unwrap();
                if !of.is_lapsed && of.acknowledged < self.forgotten {
                    of.is_lapsed = true;
                    let acknowledged = of.acknowledged;
                    self.emit(None, Event::SinkLapsed { sink, acknowledged });
                }
            }
        }
    }

    pub(super) fn set_limits(&mut self, ask: &SetLimits) -> Result<Outcome, Refusal> {
        let requests_max = ask.requests_max.unwrap_or(self.requests_max);
        let request_age_max = ask.request_age_max.unwrap_or(self.request_age_max);
        let event_age_min = ask.event_age_min.unwrap_or(self.event_age_min);
        let events_max = ask.events_max.unwrap_or(self.events_max);
        let tickets_max = ask.tickets_max.unwrap_or(self.tickets_max);
        let day = 86_400_000;
        for (field, value, min, max) in [
            ("requestsMax", requests_max, 1_000, 100_000_000),
            ("requestAgeMax", request_age_max.0, 1_000, 30 * day),
            ("eventAgeMin", event_age_min.0, 0, 365 * day),
            ("eventsMax", events_max, 1_000, 100_000_000),
            ("ticketsMax", tickets_max, 1, 100_000_000),
        ] {
            if value < min || value > max {
                return Err(bounds(field, format!("{value} is not between {min} and {max}")));
            }
        }
        let told = Event::LimitsChanged { requests_max, request_age_max, event_age_min, events_max, tickets_max };
        let before = (self.requests_max, self.request_age_max, self.event_age_min, self.events_max, self.tickets_max);
        if before != (requests_max, request_age_max, event_age_min, events_max, tickets_max) {
            (self.requests_max, self.request_age_max, self.event_age_min) =
                (requests_max, request_age_max, event_age_min);
            (self.events_max, self.tickets_max) = (events_max, tickets_max);
            self.emit(None, told);
        }
        Ok(Outcome::Done)
    }

    pub(super) fn raise_level(&mut self, ask: &RaiseLevel) -> Result<Outcome, Refusal> {
        if ask.to == 0 || ask.to > 4 {
            return Err(bounds("level", format!("{} is not between 1 and 4", ask.to)));
        }
        if ask.history == 0 {
            return Err(bounds("history", "0 is no name"));
        }
        let is_raised = self.level < 2 && ask.to >= 2;
        if self.level < ask.to.min(3) {
            for show in self.shows.values_mut() {
                if is_raised {
                    show.skips_leavers = true;
                    show.layout = Layout::new(&show.created.seat_map, true);
                }
                if show.counted_since.is_some() {
                    show.count_anew(self.now);
                }
            }
        }
        self.level = self.level.max(ask.to);
        if is_raised {
            for order in self.orders.iter().map(|order| order.order).collect::<Vec<_>>() {
                self.plan_refund(order, None);
            }
        }
        if self.history == 0 {
            self.history = ask.history;
        }
        Ok(Outcome::Done)
    }

    pub(super) fn register_sink(&mut self, ask: &RegisterSink) -> Result<Outcome, Refusal> {
        check_len("sink", &ask.sink, 1, 100)?;
        if !self.sinks.contains_key(&ask.sink) && self.sinks.len() == 100 {
            return Err(Refusal::AtCapacity { what: "sinks".into() });
        }
        // An existing sink keeps its position, and a lapsed sink restarts.
        if self.sinks.get(&ask.sink).is_none_or(|sink| sink.is_lapsed) {
            self.sinks.insert(ask.sink.clone(), ModelSink { acknowledged: self.forgotten, is_lapsed: false });
        }
        Ok(Outcome::Done)
    }

    pub(super) fn acknowledge(&mut self, ask: &AcknowledgeEvents) -> Result<Outcome, Refusal> {
        check_len("sink", &ask.sink, 1, 100)?;
        self.check_sequence(ask.sequence)?;
        match self.sinks.get_mut(&ask.sink) {
            Some(sink) if sink.is_lapsed => return Err(Refusal::SinkLapsed { oldest: self.forgotten + 1 }),
            Some(sink) => sink.acknowledged = ask.sequence.max(sink.acknowledged),
            None => return Err(Refusal::NoSuchSink),
        }
        Ok(Outcome::Done)
    }

    pub(super) fn check_sequence(&self, sequence: Sequence) -> Result<(), Refusal> {
        let last = self.last_sequence();
        if sequence > last { Err(bounds("sequence", format!("the last event is {last}"))) } else { Ok(()) }
    }

    fn kept_bytes(&self) -> u64 {
        self.record_lens[self.forgotten as usize..].iter().sum()
    }

    pub(crate) fn last_sequence(&self) -> Sequence {
        self.records.len() as u64
    }

    /// The events starting at `from`. If they were pruned, fails with the oldest retained sequence number.
    pub(crate) fn events(&self, from: Sequence) -> Result<&[EventRecord], Sequence> {
        if from.saturating_sub(1) < self.forgotten {
            return Err(self.forgotten + 1);
        }
        Ok(&self.records[(from.saturating_sub(1) as usize).min(self.records.len())..])
    }
}
