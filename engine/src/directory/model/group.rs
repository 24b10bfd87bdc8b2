//! Model of the state that every group has: idempotency records, limits, sinks and retained events.

use super::{Model, bounds, check_capacity, check_len};
use crate::*;

/// An idempotency record.
#[derive(Debug, Clone)]
pub(super) struct IdempotencyRecord {
    id: RequestId,
    at: Timestamp,
    command: DirectoryCommand,
    result: Result<Outcome, Refusal>,
    /// The size in bytes of the id, body, time and result.
    len: u64,
}

/// An event consumer.
#[derive(Debug, Clone)]
pub(super) struct ModelSink {
    acknowledged: Sequence,
    /// Whether events were pruned before the sink acknowledged them.
    is_lapsed: bool,
}

/// Events are pruned in pages of this size.
const EVENTS_PER_PAGE: u64 = 256;

/// The mean size in bytes of a request or an event. The byte limit is this size times the count limit.
const MEAN_LEN: u64 = 512;

/// Indexes into [`Model::limits`].
const REQUESTS_MAX: usize = 0;
const REQUEST_AGE_MAX: usize = 1;
const EVENT_AGE_MIN: usize = 2;
const EVENTS_MAX: usize = 3;

/// Unwraps the planned command.
fn unwrap_planned(planned: &Planned) -> DirectoryCommand {
    match planned.clone() {
        Planned::Showtime(args) => DirectoryCommand::ScheduleShowtime(args),
        Planned::Draft(args) => DirectoryCommand::PublishDraft(args),
    }
}

/// Whether two commands count as the same request: random values, and versions that were read, may differ.
fn is_same_request(one: &DirectoryCommand, other: &DirectoryCommand) -> bool {
    let first = |command: &DirectoryCommand| match command {
        DirectoryCommand::BeginJob(args) => args.first.as_ref().map_or(command.clone(), FirstCommand::to_command),
        DirectoryCommand::PutDraftWithDemand(args) => DirectoryCommand::PutDraft(args.draft.clone()),
        _ => command.clone(),
    };
    match (&first(one), &first(other)) {
        (DirectoryCommand::ScheduleShowtime(one), DirectoryCommand::ScheduleShowtime(other)) => {
            let ScheduleShowtime { seat_map_version, draw_secret, .. } = other.clone();
            ScheduleShowtime { seat_map_version, draw_secret, ..one.clone() } == *other
        }
        (DirectoryCommand::CreateUser(one), DirectoryCommand::CreateUser(other)) => {
            one.email == other.email && one.name == other.name
        }
        (DirectoryCommand::PutTokenKeys(_), DirectoryCommand::PutTokenKeys(_)) => true,
        (DirectoryCommand::PutPassKeys(_), DirectoryCommand::PutPassKeys(_)) => true,
        (DirectoryCommand::PutDraft(one), DirectoryCommand::PutDraft(other)) => {
            PutDraft { expected_version: other.expected_version, ..one.clone() } == *other
        }
        (DirectoryCommand::PublishDraft(one), DirectoryCommand::PublishDraft(other)) => one.draft == other.draft,
        (DirectoryCommand::ScheduleAccessible(one), other) => is_same_request(&unwrap_planned(&one.planned), other),
        (one, DirectoryCommand::ScheduleAccessible(other)) => is_same_request(one, &unwrap_planned(&other.planned)),
        (DirectoryCommand::CreateTour(one), DirectoryCommand::CreateTour(other)) => one.event == other.event,
        (DirectoryCommand::ScheduleInTour(one), other) => {
            is_same_request(&DirectoryCommand::ScheduleOverlapping(one.schedule.clone()), other)
        }
        (one, DirectoryCommand::ScheduleInTour(other)) => {
            is_same_request(one, &DirectoryCommand::ScheduleOverlapping(other.schedule.clone()))
        }
        (DirectoryCommand::ScheduleOverlapping(one), DirectoryCommand::ScheduleOverlapping(other)) => {
            (&one.beside, &one.replaced) == (&other.beside, &other.replaced)
                && is_same_request(&unwrap_planned(&one.planned), &unwrap_planned(&other.planned))
        }
        (DirectoryCommand::AmendProfile(one), other) => {
            is_same_request(&DirectoryCommand::ChangeProfile(one.change.clone()), other)
        }
        (one, DirectoryCommand::AmendProfile(other)) => *one == DirectoryCommand::ChangeProfile(other.change.clone()),
        (one, other) => one == other,
    }
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_group(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            DirectoryCommand::Tick => Ok(Outcome::Done),
            DirectoryCommand::SetLimits(args) => self.set_limits(args),
            DirectoryCommand::RegisterSink(args) => self.register_sink(args),
            DirectoryCommand::AcknowledgeEvents(args) => self.acknowledge_events(args),
            DirectoryCommand::RemoveSink(args) => self.remove_sink(args),
            DirectoryCommand::RaiseLevel(args) => self.raise_level(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    /// The stored reply, if the request is a retry.
    pub(super) fn replay_reply(&self, envelope: &Envelope<DirectoryCommand>) -> Option<Reply> {
        let index = self.idempotency_records.iter().rposition(|known| Some(known.id) == envelope.request)?;
        let known = self.idempotency_records.get(index)?;
        if !self.is_record_valid(index) {
            return None;
        }
        if !is_same_request(&known.command, &envelope.command) {
            return Some(Reply { result: Err(Refusal::RequestIdReused), replayed: false });
        }
        Some(Reply { result: known.result.clone(), replayed: true })
    }

    pub(super) fn store_reply(&mut self, envelope: &Envelope<DirectoryCommand>, reply: &Reply) {
        if let Some(id) = envelope.request {
            let command = envelope.command.clone();
            let result = reply.result.clone();
            let len = (16 + 16 + 8 + codec::encode(&result).len()) as u64;
            self.idempotency_records.push(IdempotencyRecord { id, at: self.now, command, result, len });
        }
    }

    /// Whether an idempotency record is still valid: neither expired nor beyond the limits.
    fn is_record_valid(&self, index: usize) -> bool {
        let rest = &self.idempotency_records[index..];
        let is_old = rest[0].at.0 + self.limits[REQUEST_AGE_MAX] <= self.now.0;
        let len: u64 = rest.iter().map(|known| known.len).sum();
        let max = self.limits[REQUESTS_MAX];
        !(is_old || rest.len() as u64 > max || len > max * MEAN_LEN)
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

    /// Prunes events that are too old or exceed the limits.
    pub(super) fn prune_events(&mut self) {
        // Drop the oldest page while it is expired and no sink needs it, or while the limits are exceeded.
        loop {
            let end = (self.forgotten / EVENTS_PER_PAGE + 1) * EVENTS_PER_PAGE;
            let last = self.records.get(end as usize - 1);
            let is_wanted = self.sinks.values().any(|sink| !sink.is_lapsed && sink.acknowledged < end);
            let is_old = last.is_some_and(|last| last.at.0 + self.limits[EVENT_AGE_MIN] <= self.now.0);
            let len: u64 = self.record_lens[self.forgotten as usize..].iter().sum();
            let is_large = len > self.limits[EVENTS_MAX] * MEAN_LEN && last.is_some();
            let is_over = is_large || self.last_sequence() - self.forgotten > self.limits[EVENTS_MAX];
            if !is_over && (is_wanted || !is_old) {
                return;
            }
            self.forgotten = end;
            let mut lapsed = Vec::new();
            for (name, sink) in &mut self.sinks {
                if !sink.is_lapsed && sink.acknowledged < end {
                    sink.is_lapsed = true;
                    lapsed.push(Event::SinkLapsed { sink: name.clone(), acknowledged: sink.acknowledged });
                }
            }
            lapsed.into_iter().for_each(|event| self.emit(event));
        }
    }

    pub(super) fn set_limits(&mut self, args: &SetLimits) -> Result<Outcome, Refusal> {
        const DAY: u64 = 86_400_000;
        let age_max = args.request_age_max.map(|age| age.0);
        let age_min = args.event_age_min.map(|age| age.0);
        let mut limits = self.limits;
        for (index, (field, given, min, max)) in [
            ("requestsMax", args.requests_max, 1_000, 100_000_000),
            ("requestAgeMax", age_max, 1_000, 30 * DAY),
            ("eventAgeMin", age_min, 0, 365 * DAY),
            ("eventsMax", args.events_max, 1_000, 100_000_000),
            ("ticketsMax", args.tickets_max, 1, 100_000_000),
        ]
        .into_iter()
        .enumerate()
        {
            let Some(value) = given else { continue };
            if value < min || value > max {
                return Err(bounds(field, format!("{value} is not between {min} and {max}")));
            }
            limits[index] = value;
        }
        if limits != self.limits {
            self.limits = limits;
            let [requests_max, request_age_max, event_age_min, events_max, tickets_max] = limits;
            let request_age_max = Millis(request_age_max);
            let event_age_min = Millis(event_age_min);
            self.emit(Event::LimitsChanged { requests_max, request_age_max, event_age_min, events_max, tickets_max });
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
        if self.level < 7 && args.to >= 7 {
            self.roster.start_tying_keys(self.now);
        }
        self.level = self.level.max(args.to);
        if self.history == 0 {
            self.history = args.history;
        }
        Ok(Outcome::Done)
    }

    pub(super) fn register_sink(&mut self, args: &RegisterSink) -> Result<Outcome, Refusal> {
        check_len("sink", &args.sink, 1, 100)?;
        match self.sinks.get(&args.sink) {
            Some(sink) if !sink.is_lapsed => return Ok(Outcome::Done),
            Some(_) => {}
            None => check_capacity("sinks", self.sinks.len(), 100)?,
        }
        self.sinks.insert(args.sink.clone(), ModelSink { acknowledged: self.forgotten, is_lapsed: false });
        Ok(Outcome::Done)
    }

    pub(super) fn acknowledge_events(&mut self, args: &AcknowledgeEvents) -> Result<Outcome, Refusal> {
        check_len("sink", &args.sink, 1, 100)?;
        let last = self.last_sequence();
        if args.sequence > last {
            return Err(bounds("sequence", format!("the last event is {last}")));
        }
        let sink = self.sinks.get_mut(&args.sink).ok_or(Refusal::NoSuchSink)?;
        if sink.is_lapsed {
            return Err(Refusal::SinkLapsed { oldest: self.forgotten + 1 });
        }
        sink.acknowledged = sink.acknowledged.max(args.sequence);
        Ok(Outcome::Done)
    }

    pub(super) fn remove_sink(&mut self, args: &RemoveSink) -> Result<Outcome, Refusal> {
        check_len("sink", &args.sink, 1, 100)?;
        self.sinks.remove(&args.sink);
        Ok(Outcome::Done)
    }

    pub(in crate::directory) fn last_sequence(&self) -> Sequence {
        self.records.len() as u64
    }

    /// The events starting at `from`. If they were pruned, fails with the oldest retained sequence number.
    pub(super) fn events(&self, from: Sequence) -> Result<&[EventRecord], Sequence> {
        let skipped = from.saturating_sub(1);
        if skipped < self.forgotten {
            return Err(self.forgotten + 1);
        }
        Ok(self.records.get(skipped as usize..).unwrap_or_default())
    }
}
