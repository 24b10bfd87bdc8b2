//! State common to both state machines: log time, the idempotency cache, the event log and the limits.
//!
//! Cached replies and events are limited by count, and to 512 bytes each on average. `SetLimits` changes their limits,
//! but nothing in the product sends it yet. Both expire only when an entry is applied, so the leader of an idle group
//! proposes one when they are an hour overdue.

pub(crate) mod idempotency;
pub(crate) mod journal;
mod rows;

pub(crate) use rows::TABLES;
pub use rows::{begin_history, is_of_raised_groups, level_in};

use crate::bounds::Bounds;
use crate::protocol::validation::check_text;
use crate::row::CorruptRow;
use crate::storage::record_log::RecordLog;
use crate::{
    AcknowledgeEvents, Event, GroupId, LEVEL_MAX, Level, Millis, Outcome, RaiseLevel, Refusal, RegisterSink,
    RemoveSink, Reply, RequestId, Rules, Sequence, SetLimits, ShowtimeId, Timestamp,
};
use idempotency::{IdempotencyCache, RequestFingerprint, Retention};
use journal::{Journal, Sink};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

/// The limits of a group, see [`SetLimits`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Limits {
    pub(crate) requests_max: u64,
    pub(crate) request_age_max: Millis,
    pub(crate) event_age_min: Millis,
    pub(crate) events_max: u64,
    pub(crate) tickets_max: u64,
}

/// The assumed mean size of a cached reply or event, in bytes. Each byte limit is the count limit times this size.
const RECORD_LEN_MEAN: u64 = 512;

/// The maximum number of tickets of any queue.
pub(crate) const TICKETS_MAX: u64 = 100_000_000;

impl Default for Limits {
    fn default() -> Self {
        Self {
            requests_max: 1_000_000,
            request_age_max: Millis::from_secs(24 * 60 * 60),
            event_age_min: Millis::from_secs(60 * 60),
            events_max: 4_000_000,
            tickets_max: TICKETS_MAX,
        }
    }
}

impl Limits {
    /// The maximum size of the idempotency cache, in bytes.
    fn request_bytes_max(&self) -> u64 {
        self.requests_max * RECORD_LEN_MEAN
    }

    /// The maximum size of the event log, in bytes. A page that is not full yet may exceed this limit.
    fn event_bytes_max(&self) -> u64 {
        self.events_max * RECORD_LEN_MEAN
    }

    /// Refuses limits outside the bounds that [`SetLimits`] documents.
    fn check(&self) -> Result<(), Refusal> {
        const DAY: u64 = 24 * 60 * 60 * 1_000;
        for (field, value, min, max) in [
            ("requestsMax", self.requests_max, 1_000, 100_000_000),
            ("requestAgeMax", self.request_age_max.0, 1_000, 30 * DAY),
            ("eventAgeMin", self.event_age_min.0, 0, 365 * DAY),
            ("eventsMax", self.events_max, 1_000, 100_000_000),
            ("ticketsMax", self.tickets_max, 1, TICKETS_MAX),
        ] {
            if !(min..=max).contains(&value) {
                return Err(Refusal::out_of_bounds(field, format!("{value} is not between {min} and {max}")));
            }
        }
        Ok(())
    }
}

/// The upper limit on log time, about two million years from now. It keeps deadlines from overflowing even if a
/// leader's clock is badly wrong.
const TIME_MAX: Timestamp = Timestamp(1 << 56);

/// The maximum number of sinks per group.
pub(crate) const SINKS_MAX: usize = 100;

/// Events of one command, before they are numbered.
#[derive(Debug, Default)]
pub(crate) struct Events(pub(crate) Vec<(Option<ShowtimeId>, Event)>);

impl Events {
    /// Adds an event of a showtime.
    pub(crate) fn push(&mut self, showtime: ShowtimeId, event: Event) {
        self.0.push((Some(showtime), event));
    }

    /// Adds an event of the group.
    pub(crate) fn push_group(&mut self, event: Event) {
        self.0.push((None, event));
    }
}

/// A stretch of the event stream. Each restore begins a new one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct History {
    /// Its first event.
    from: Sequence,
    /// 0 until one is assigned.
    id: u64,
}

/// The rules level and event history ids of a group that has applied `RaiseLevel`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct LevelRecord {
    level: Level,
    /// The first event and id of each history, oldest first. After a restore, the last id is 0 until one is assigned.
    histories: Vec<History>,
}

/// The maximum number of histories that a group remembers. Each restore adds one.
const HISTORIES_MAX: usize = 100;

/// The result of an idempotency cache lookup.
pub(crate) enum ReplyLookup {
    /// The request was answered before, or its id was used with a different body.
    Answered(Reply),
    /// The request is new. If it has an id, its reply must be cached under this key.
    New(Option<(RequestId, RequestFingerprint)>),
}

/// State common to both state machines.
#[derive(Debug)]
pub(crate) struct GroupState {
    pub(crate) group: GroupId,
    /// Fixed at construction.
    pub(crate) bounds: Bounds,
    pub(crate) now: Timestamp,
    pub(crate) limits: Limits,
    /// Whether anything was ever applied; the empty state has no rows.
    started: bool,
    /// The hash chain of events that belong to no showtime.
    pub(crate) chain: [u8; 32],
    pub(crate) journal: Journal,
    pub(crate) idempotency: IdempotencyCache,
    header_dirty: bool,
    raised: Option<LevelRecord>,
    raised_dirty: bool,
    scratch: Vec<u8>,
}

impl GroupState {
    pub(crate) fn new(group: GroupId, bounds: Bounds) -> Self {
        Self {
            group,
            bounds,
            now: Timestamp::default(),
            limits: Limits::default(),
            started: false,
            chain: [0; 32],
            journal: Journal::new(RecordLog::default(), BTreeMap::new()),
            idempotency: IdempotencyCache::new(RecordLog::default(), &bounds),
            header_dirty: false,
            raised: None,
            raised_dirty: false,
            scratch: Vec::new(),
        }
    }

    /// Advances log time monotonically.
    pub(crate) fn advance(&mut self, at: Timestamp) {
        self.now = self.now.max(at.min(TIME_MAX));
        self.started = true;
        self.header_dirty = true;
    }

    /// The group's rules level.
    pub(crate) fn level(&self) -> Level {
        self.raised.as_ref().map_or(1, |raised| raised.level)
    }

    /// The rules in force.
    pub(crate) fn rules(&self) -> Rules {
        Rules::at(self.level())
    }

    /// The id of the current event history, or 0 if none is assigned.
    pub(crate) fn history(&self) -> u64 {
        self.raised.as_ref().and_then(|raised| raised.histories.last()).map_or(0, |history| history.id)
    }

    /// The first event and id of each history, oldest first.
    pub(crate) fn histories(&self) -> Vec<(Sequence, u64)> {
        self.raised.iter().flat_map(|raised| &raised.histories).map(|history| (history.from, history.id)).collect()
    }

    /// The first event after the latest restore, if there was one.
    pub(crate) fn restored_at(&self) -> Option<Sequence> {
        let histories = &self.raised.as_ref()?.histories;
        let from = histories.last()?.from;
        let is_restored = from > 1 || histories.len() > 1 && self.rules().skips_in_unused_groups;
        is_restored.then_some(from)
    }

    /// The retention limits of the idempotency cache at the current time.
    fn request_retention(&self) -> Retention {
        let limits = &self.limits;
        let count_max = limits.requests_max;
        let bytes_max = limits.request_bytes_max();
        Retention { now: self.now, age_max: limits.request_age_max, count_max, bytes_max }
    }

    /// Estimates the heap of the retained events, which the outboxes read, and of the cached replies.
    pub(crate) fn memory_bytes(&self) -> usize {
        self.journal.records.memory_bytes() + self.idempotency.memory_bytes()
    }

    /// See [`StateMachine::has_expired`](crate::StateMachine::has_expired).
    pub(crate) fn has_expired(&self, at: Timestamp) -> bool {
        self.idempotency.has_any_expired(Retention { now: at, ..self.request_retention() })
            || self.journal.has_expired(at, self.limits.event_age_min)
    }

    /// Evicts a bounded number of expired replies. Call this exactly once per command, so that the result does not
    /// depend on batching.
    pub(crate) fn evict_requests(&mut self) {
        self.idempotency.evict(self.request_retention());
    }

    /// Evicts events beyond the age and size limits. Call this after all due work has run and again after each command,
    /// so that the retained events and lapsed sinks do not depend on batching. A lapsing sink may release further
    /// events, so eviction repeats until nothing more can be dropped.
    pub(crate) fn evict_events(&mut self) {
        loop {
            let limits = &self.limits;
            self.journal.evict(self.now, limits.event_age_min);
            if !self.journal.exceeds_limits(limits.events_max, limits.event_bytes_max()) {
                return;
            }
            for (sink, acknowledged) in self.journal.drop_oldest_page() {
                let event = Event::SinkLapsed { sink, acknowledged };
                self.journal.append(self.now, None, &event, &mut self.chain);
            }
        }
    }

    /// Looks up a request in the idempotency cache. `write_body` encodes the fields that must match the first attempt.
    pub(crate) fn look_up_reply(
        &mut self,
        id: Option<RequestId>,
        write_body: impl FnOnce(&mut Vec<u8>),
    ) -> ReplyLookup {
        let Some(id) = id else { return ReplyLookup::New(None) };
        self.scratch.clear();
        write_body(&mut self.scratch);
        let hash: [u8; 32] = Sha256::digest(&self.scratch).into();
        let fingerprint = RequestFingerprint(*hash.first_chunk().expect("16 is less than 32"));
        match self.idempotency.find(id, fingerprint, self.request_retention()) {
            Some(reply) => ReplyLookup::Answered(reply),
            None => ReplyLookup::New(Some((id, fingerprint))),
        }
    }

    /// Whether the reply to a request is cached.
    pub(crate) fn has_cached_reply(&self, id: RequestId) -> bool {
        self.idempotency.contains(id, self.request_retention())
    }

    /// Builds the reply to a command, and caches it if the request has an id.
    pub(crate) fn reply(
        &mut self,
        request: Option<(RequestId, RequestFingerprint)>,
        result: Result<Outcome, Refusal>,
    ) -> Reply {
        let reply = Reply { result, replayed: false };
        if let Some((id, fingerprint)) = request {
            self.idempotency.insert(id, fingerprint, self.now, &reply);
        }
        reply
    }

    pub(crate) fn set_limits(&mut self, args: &SetLimits, events: &mut Events) -> Result<Outcome, Refusal> {
        let limits = Limits {
            requests_max: args.requests_max.unwrap_or(self.limits.requests_max),
            request_age_max: args.request_age_max.unwrap_or(self.limits.request_age_max),
            event_age_min: args.event_age_min.unwrap_or(self.limits.event_age_min),
            events_max: args.events_max.unwrap_or(self.limits.events_max),
            tickets_max: args.tickets_max.unwrap_or(self.limits.tickets_max),
        };
        limits.check()?;

        if self.limits != limits {
            self.limits = limits;
            let Limits { requests_max, request_age_max, event_age_min, events_max, tickets_max } = self.limits;
            events.push_group(Event::LimitsChanged {
                requests_max,
                request_age_max,
                event_age_min,
                events_max,
                tickets_max,
            });
        }
        Ok(Outcome::Done)
    }

    pub(crate) fn raise_level(&mut self, args: &RaiseLevel) -> Result<Outcome, Refusal> {
        if !(1..=LEVEL_MAX).contains(&args.to) {
            return Err(Refusal::out_of_bounds("level", format!("{} is not between 1 and {LEVEL_MAX}", args.to)));
        }
        if args.history == 0 {
            return Err(Refusal::out_of_bounds("history", "0 is no name"));
        }

        let before = self.raised.clone();
        let raised = self.raised.get_or_insert(LevelRecord { level: 1, histories: vec![History { from: 1, id: 0 }] });
        raised.level = raised.level.max(args.to);
        if let Some(history) = raised.histories.last_mut()
            && history.id == 0
        {
            history.id = args.history;
        }
        self.raised_dirty |= self.raised != before;
        Ok(Outcome::Done)
    }

    /// Raises the level of a restored group, whose history id is assigned later: see [`begin_history`].
    pub(crate) fn raise_restored(&mut self, to: Level) {
        // The level row is valid only after a header.
        self.advance(self.now);
        let raised = self.raised.get_or_insert(LevelRecord { level: 1, histories: vec![History { from: 1, id: 0 }] });
        raised.level = raised.level.max(to);
        self.raised_dirty = true;
    }

    pub(crate) fn register_sink(&mut self, args: &RegisterSink) -> Result<Outcome, Refusal> {
        check_sink(&args.sink)?;
        if !self.journal.sinks.contains_key(&args.sink) && self.journal.sinks.len() >= SINKS_MAX {
            return Err(Refusal::AtCapacity { what: "sinks".into() });
        }

        let anew = Sink { acknowledged: self.journal.records().first(), is_lapsed: false };
        let sink = self.journal.sinks.entry(args.sink.clone()).or_insert_with(|| anew.clone());
        if sink.is_lapsed {
            *sink = anew;
        }
        Ok(Outcome::Done)
    }

    pub(crate) fn acknowledge_events(&mut self, args: &AcknowledgeEvents) -> Result<Outcome, Refusal> {
        check_sink(&args.sink)?;
        self.check_sequence(args.sequence)?;
        let oldest = self.journal.records().first() + 1;
        let Some(sink) = self.journal.sinks.get_mut(&args.sink) else {
            return Err(Refusal::NoSuchSink);
        };
        if sink.is_lapsed {
            return Err(Refusal::SinkLapsed { oldest });
        }

        sink.acknowledged = args.sequence.max(sink.acknowledged);
        Ok(Outcome::Done)
    }

    /// Refuses the number of an event that has not happened yet.
    pub(crate) fn check_sequence(&self, sequence: Sequence) -> Result<(), Refusal> {
        match self.journal.last_sequence() {
            last if sequence > last => Err(Refusal::out_of_bounds("sequence", format!("the last event is {last}"))),
            _ => Ok(()),
        }
    }

    pub(crate) fn remove_sink(&mut self, args: &RemoveSink) -> Result<Outcome, Refusal> {
        check_sink(&args.sink)?;

        self.journal.sinks.remove(&args.sink);
        Ok(Outcome::Done)
    }

    pub(crate) fn finish_load(&mut self) -> Result<(), CorruptRow> {
        let whole = |reason| CorruptRow { key: String::new(), reason };
        self.journal.finish_load(self.now).map_err(whole)?;
        self.idempotency.finish_load().map_err(whole)
    }

    /// Checks the event log and the idempotency cache. Returns the last link of each hash chain that has retained
    /// events.
    pub(crate) fn audit(&self) -> Result<BTreeMap<Option<ShowtimeId>, [u8; 32]>, String> {
        self.idempotency.audit()?;
        if self.journal.exceeds_limits(self.limits.events_max, self.limits.event_bytes_max()) {
            return Err("more events are kept than the limit allows".into());
        }
        self.journal.audit(self.now)
    }
}

fn check_sink(sink: &str) -> Result<(), Refusal> {
    check_text("sink", sink, 1, 100)
}
