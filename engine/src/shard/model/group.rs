//! Model of group-wide state: idempotency records, sinks, limits and retained events.

use super::Model;
use super::validation::{bounds, check_len};
use crate::*;

/// An idempotency record.
#[derive(Debug, Clone)]
pub(super) struct IdempotencyRecord {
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
const EVENTS_PER_PAGE: u64 = 256;

/// The mean size in bytes of a request or an event. The byte limit is this size times the count limit.
const MEAN_LEN: u64 = 512;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_group(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::Tick => Ok(Outcome::Done),
            ShardCommand::SetLimits(args) => self.set_limits(args),
            ShardCommand::RegisterSink(args) if self.leases.contains_key(&args.sink) => Err(Refusal::NotLeased),
            ShardCommand::AcknowledgeEvents(args) if self.leases.contains_key(&args.sink) => {
                self.check_sequence(args.sequence).and(Err(Refusal::NotLeased))
            }
            ShardCommand::RegisterSink(args) => self.register_sink(args),
            ShardCommand::AcknowledgeEvents(args) => self.acknowledge(args),
            ShardCommand::RaiseLevel(args) => self.raise_level(args),
            ShardCommand::RemoveSink(args) => {
                check_len("sink", &args.sink, 1, 100)?;
                if self.lanes.iter().any(|parked| parked.sink == args.sink) {
                    return Err(Refusal::InUse);
                }
                self.sinks.remove(&args.sink);
                self.leases.remove(&args.sink);
                self.logs.retain(|log| log.sink != args.sink);
                Ok(Outcome::Done)
            }
            _ => return Ok(None),
        };
        result.map(Some)
    }

    /// The stored reply, if the request is a retry.
    pub(super) fn replay_reply(&self, envelope: &Envelope<ShardCommand>) -> Option<Reply> {
        let id = envelope.request?;
        let index = self
            .idempotency_records
            .iter()
            .rposition(|known| known.id == id)
            .filter(|&index| self.is_record_valid(index))?;
        let known = &self.idempotency_records[index];
        let compared = |command: &ShardCommand| command.fingerprinted_part().unwrap_or(command.clone());
        if compared(&known.command) != compared(&envelope.command) {
            return Some(Reply { result: Err(Refusal::RequestIdReused), replayed: false });
        }
        Some(Reply { result: known.result.clone(), replayed: true })
    }

    pub(super) fn store_reply(&mut self, envelope: &Envelope<ShardCommand>, reply: &Reply) {
        if let Some(id) = envelope.request {
            let command = envelope.command.clone();
            let result = reply.result.clone();
            // Id and body take 16 bytes each, the time 8.
            let len = 16 + 16 + 8 + codec::encode(&result).len() as u64;
            self.idempotency_records.push(IdempotencyRecord { id, at: self.now, command, result, len });
        }
    }

    /// Whether an idempotency record is still valid: neither expired nor beyond the limits.
    fn is_record_valid(&self, index: usize) -> bool {
        let rest = &self.idempotency_records[index..];
        rest.len() as u64 <= self.requests_max
            && rest.iter().map(|known| known.len).sum::<u64>() <= self.requests_max * MEAN_LEN
            && rest[0].at + self.request_age_max > self.now
    }

    /// Evicts a few idempotency records that have expired or exceed the limits.
    pub(super) fn evict_requests(&mut self) {
        for _ in 0..self.bounds.requests_evicted_max {
            if self.idempotency_records.is_empty() || self.is_record_valid(0) {
                return;
            }
            self.idempotency_records.remove(0);
        }
    }

    /// Prunes all events that are too old or exceed the limits.
    pub(super) fn prune_events(&mut self) {
        loop {
            let end = (self.forgotten / EVENTS_PER_PAGE + 1) * EVENTS_PER_PAGE;
            let is_full = end <= self.last_sequence();
            // A partial page is retained, whatever its size.
            let is_over = self.last_sequence() - self.forgotten > self.events_max
                || (self.retained_bytes() > self.events_max * MEAN_LEN && is_full);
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

    pub(super) fn set_limits(&mut self, args: &SetLimits) -> Result<Outcome, Refusal> {
        let requests_max = args.requests_max.unwrap_or(self.requests_max);
        let request_age_max = args.request_age_max.unwrap_or(self.request_age_max);
        let event_age_min = args.event_age_min.unwrap_or(self.event_age_min);
        let events_max = args.events_max.unwrap_or(self.events_max);
        let tickets_max = args.tickets_max.unwrap_or(self.tickets_max);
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
        let reported = Event::LimitsChanged { requests_max, request_age_max, event_age_min, events_max, tickets_max };
        let before = (self.requests_max, self.request_age_max, self.event_age_min, self.events_max, self.tickets_max);
        if before != (requests_max, request_age_max, event_age_min, events_max, tickets_max) {
            self.requests_max = requests_max;
            self.request_age_max = request_age_max;
            self.event_age_min = event_age_min;
            self.events_max = events_max;
            self.tickets_max = tickets_max;
            self.emit(None, reported);
        }
        Ok(Outcome::Done)
    }

    pub(super) fn raise_level(&mut self, args: &RaiseLevel) -> Result<Outcome, Refusal> {
        if args.to == 0 || args.to > 7 {
            return Err(bounds("level", format!("{} is not between 1 and 7", args.to)));
        }
        if args.history == 0 {
            return Err(bounds("history", "0 is no name"));
        }
        let starts_checking_supply = self.level < 7 && args.to >= 7;
        let before = self.level;
        self.level = self.level.max(args.to);
        if before < 7 {
            self.update_ballot_ends(None);
        }
        for id in Vec::from_iter(self.tours.keys().flat_map(|&tour| self.dates(tour))) {
            if starts_checking_supply && self.shows[&id].state != QueueState::Closed {
                self.update_accessible_release(id);
            }
        }
        if self.history == 0 {
            self.history = args.history;
        }
        Ok(Outcome::Done)
    }

    pub(super) fn register_sink(&mut self, args: &RegisterSink) -> Result<Outcome, Refusal> {
        check_len("sink", &args.sink, 1, 100)?;
        if !self.sinks.contains_key(&args.sink) && self.sinks.len() == 100 {
            return Err(Refusal::AtCapacity { what: "sinks".into() });
        }
        // An existing sink keeps its position, and a lapsed sink restarts.
        if self.sinks.get(&args.sink).is_none_or(|sink| sink.is_lapsed) {
            self.sinks.insert(args.sink.clone(), ModelSink { acknowledged: self.forgotten, is_lapsed: false });
        }
        Ok(Outcome::Done)
    }

    pub(super) fn acknowledge(&mut self, args: &AcknowledgeEvents) -> Result<Outcome, Refusal> {
        check_len("sink", &args.sink, 1, 100)?;
        self.check_sequence(args.sequence)?;
        match self.sinks.get_mut(&args.sink) {
            Some(sink) if sink.is_lapsed => return Err(Refusal::SinkLapsed { oldest: self.forgotten + 1 }),
            Some(sink) => sink.acknowledged = args.sequence.max(sink.acknowledged),
            None => return Err(Refusal::NoSuchSink),
        }
        Ok(Outcome::Done)
    }

    pub(super) fn check_sequence(&self, sequence: Sequence) -> Result<(), Refusal> {
        let last = self.last_sequence();
        if sequence > last { Err(bounds("sequence", format!("the last event is {last}"))) } else { Ok(()) }
    }

    fn retained_bytes(&self) -> u64 {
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
