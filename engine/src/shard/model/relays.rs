//! Model of relay sinks: leases, dead-lettered lanes and delivery logs.

use super::Model;
use super::validation::{bounds, check_len};
use crate::*;

/// A sink that was leased at least once.
#[derive(Debug, Clone)]
pub(crate) struct ModelLease {
    pub(crate) owner: u128,
    until: Timestamp,
    /// If the sink lapses, its gap of missed events starts at this time.
    reached: Timestamp,
    gap: Option<Gap>,
    /// Breaks ties in eviction: of two equally idle logs, the one with the lower sink number is evicted.
    number: usize,
}

/// A dead-lettered lane.
#[derive(Debug, Clone)]
pub(crate) struct ModelLane {
    pub(crate) sink: String,
    pub(crate) lane: Lane,
    /// The messages in delivery order.
    pub(crate) messages: Vec<OutboxMessage>,
    failures: u32,
    failure: DeliveryFailure,
}

/// A receiver's delivery log.
#[derive(Debug, Clone)]
pub(crate) struct ModelLog {
    pub(crate) sink: String,
    pub(crate) receiver: u64,
    /// The delivery attempts, oldest first.
    pub(crate) attempts: Vec<DeliveryAttempt>,
}

impl ModelLane {
    fn is_selected(&self, sink: &str, lanes: Lanes) -> bool {
        self.sink == sink
            && match lanes {
                Lanes::All => true,
                Lanes::Of(receiver) => self.lane.receiver == receiver,
                Lanes::One(lane) => self.lane == lane,
            }
    }

    fn schedule_now(&mut self, now: Timestamp) {
        self.failures = 0;
        self.failure.next_at = Some(now);
    }

    /// The total size of the lane's messages.
    fn size(&self) -> usize {
        self.messages.iter().map(|message| codec::encode(message).len().max(256)).sum()
    }
}

fn check_lease(sink: &str, seconds: u32) -> Result<(), Refusal> {
    check_len("sink", sink, 1, 100)?;
    if seconds > 300 { Err(bounds("seconds", format!("{seconds} are more than 300"))) } else { Ok(()) }
}

fn check_count(field: &str, count: usize) -> Result<(), Refusal> {
    if count > 1_000 { Err(bounds(field, format!("{count} are more than 1000"))) } else { Ok(()) }
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_relays(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            ShardCommand::LeaseSink(args) => self.lease(args),
            ShardCommand::AcknowledgeLeased(args) => self.acknowledge_leased(args),
            ShardCommand::ParkDeliveries(args) => self.park_all(args),
            ShardCommand::ResolveDeadLetters(args) => self.resolve_dead_letters(args),
            ShardCommand::Redeliver(args) => self.redeliver(args),
            _ => return Ok(None),
        };
        self.lanes.retain(|parked| !parked.messages.is_empty());
        result.map(Some)
    }

    fn lease(&mut self, args: &LeaseSink) -> Result<Outcome, Refusal> {
        check_lease(&args.sink, args.seconds)?;
        let number = (0..100).find(|number| self.leases.values().all(|other| other.number != *number));
        let until = Timestamp(0);
        let reached = Timestamp(0);
        let first = ModelLease { owner: args.owner, until, reached, gap: None, number: number.unwrap_or(100) };
        let mut lease = self.leases.get(&args.sink).cloned().unwrap_or(first);
        if lease.owner != args.owner && self.now < lease.until {
            return Ok(Outcome::Busy { until: lease.until });
        }
        let before = self.sinks.get(&args.sink).cloned();
        self.register_sink(&RegisterSink { sink: args.sink.clone() })?;
        if before.is_none() {
            lease.reached = Timestamp(self.now.0.saturating_sub(3_600_000));
            let old = self.records.iter().filter(|record| record.at < lease.reached).count() as u64;
            self.sinks.get_mut(&args.sink).unwrap().acknowledged = old.max(self.forgotten);
        }
        if let Some(lapsed) = before.filter(|sink| sink.is_lapsed) {
            // Extend the gap if one is still open.
            let (sequence, from) =
                lease.gap.map_or((lapsed.acknowledged + 1, lease.reached), |it| (it.sequence, it.from));
            lease.gap = Some(Gap { sequence, from, to: self.time_after(self.forgotten).unwrap_or(self.now) });
        }
        lease.owner = args.owner;
        lease.until = self.now + Millis(u64::from(args.seconds) * 1_000);
        let histories = if self.history == 0 { Vec::new() } else { vec![(1, self.history)] };
        let acknowledged = self.sinks[&args.sink].acknowledged;
        let reported = Lease { until: lease.until, acknowledged, gap: lease.gap, histories };
        self.leases.insert(args.sink.clone(), lease);
        Ok(Outcome::Leased { lease: Box::new(reported) })
    }

    /// The time of the event that follows `sequence`.
    fn time_after(&self, sequence: Sequence) -> Option<Timestamp> {
        self.records.get(sequence as usize).map(|record| record.at)
    }

    fn require_lease_owner(&self, sink: &str, owner: u128) -> Result<(), Refusal> {
        if self.leases.get(sink).ok_or(Refusal::NoSuchSink)?.owner == owner { Ok(()) } else { Err(Refusal::NotLeased) }
    }

    fn acknowledge_leased(&mut self, args: &AcknowledgeLeased) -> Result<Outcome, Refusal> {
        check_lease(&args.sink, args.seconds)?;
        let idle = args.progress.iter().filter(|progress| progress.delivered.is_empty()).count();
        check_count("progress", idle + args.progress.iter().flat_map(|progress| &progress.delivered).count())?;
        check_count("tries", args.tries.len())?;
        for failure in args.progress.iter().flat_map(|progress| &progress.delivery_failure) {
            check_len("why", &failure.why, 0, 300)?;
        }
        for tried in &args.tries {
            check_len("said", &tried.said, 0, 300)?;
        }
        self.check_sequence(args.sequence)?;
        self.require_lease_owner(&args.sink, args.owner)?;
        self.acknowledge(&AcknowledgeEvents { sink: args.sink.clone(), sequence: args.sequence })?;
        let now = self.now;
        let next = self.time_after(self.sinks[&args.sink].acknowledged);
        let lease = self.leases.get_mut(&args.sink).unwrap();
        lease.until = now + Millis(u64::from(args.seconds) * 1_000);
        lease.reached = next.unwrap_or(now);
        if args.closes_gap {
            lease.gap = None;
        }
        for progress in &args.progress {
            for parked in self.lanes.iter_mut().filter(|it| it.is_selected(&args.sink, Lanes::One(progress.lane))) {
                parked.messages.retain(|message| !progress.delivered.contains(&message.id()));
                if !progress.delivered.is_empty() {
                    parked.schedule_now(now);
                }
                if let Some(failure) = &progress.delivery_failure {
                    parked.failures += 1;
                    parked.failure = failure.clone();
                }
            }
        }
        let receivers: std::collections::BTreeSet<u64> = args.tries.iter().map(|tried| tried.receiver).collect();
        for receiver in receivers {
            let mut tries = self.attempts_of(&args.sink, receiver);
            tries.extend(args.tries.iter().filter(|tried| tried.receiver == receiver).cloned());
            self.store_log(ModelLog { sink: args.sink.clone(), receiver, attempts: tries });
        }
        Ok(Outcome::Done)
    }

    fn store_log(&mut self, mut log: ModelLog) {
        let len = |tries: &[DeliveryAttempt]| tries.iter().map(|tried| codec::encode(tried).len()).sum::<usize>();
        while log.attempts.len() > self.bounds.delivery_attempts_max
            || log.attempts.len() > 1 && len(&log.attempts) > 65_536
        {
            log.attempts.remove(0);
        }
        self.logs.retain(|other| (&other.sink, other.receiver) != (&log.sink, log.receiver));
        self.logs.sort_by_key(|log| (log.attempts.last().unwrap().at, self.leases[&log.sink].number, log.receiver));
        if self.logs.len() == self.bounds.delivery_logs_max {
            self.logs.remove(0);
        }
        self.logs.push(log);
    }

    fn park_all(&mut self, args: &ParkDeliveries) -> Result<Outcome, Refusal> {
        check_count("parcels", args.lanes.iter().flat_map(|lane| &lane.outbox_messages).count())?;
        for lane in &args.lanes {
            check_len("why", &lane.delivery_failure.why, 0, 300)?;
            if lane.outbox_messages.is_empty() || lane.lane.showtime == Some(ShowtimeId(0)) {
                return Err(bounds("lanes", "one has no parcels, or an impossible showtime"));
            }
        }
        self.require_lease_owner(&args.sink, args.owner)?;
        Ok(Outcome::Parked { parked: args.lanes.iter().map(|lane| self.park(&args.sink, lane)).collect() })
    }

    /// Dead-letters all the messages. Rolls back if the receiver then uses more than half of the bytes or lanes left by
    /// other receivers.
    fn park(&mut self, sink: &str, args: &ParkDelivery) -> bool {
        let before = self.lanes.clone();
        let is_it = |parked: &ModelLane| parked.is_selected(sink, Lanes::One(args.lane));
        if !self.lanes.iter().any(is_it) {
            let sink = sink.to_owned();
            let failure = args.delivery_failure.clone();
            self.lanes.push(ModelLane { sink, lane: args.lane, messages: Vec::new(), failures: 0, failure });
            self.lanes.sort_by_key(|parked| parked.lane);
        }
        let parked = self.lanes.iter_mut().find(|parked| is_it(parked)).unwrap();
        for message in &args.outbox_messages {
            if parked.messages.iter().all(|other| other.id() != message.id()) {
                parked.messages.push(message.clone());
            }
        }
        parked.messages.sort_by_key(OutboxMessage::id);
        let takes_too_much = |size: fn(&ModelLane) -> usize, max: usize| {
            let own = self.lanes.iter().filter(|parked| parked.is_selected(sink, Lanes::Of(args.lane.receiver)));
            let own = own.map(size).sum::<usize>();
            let all = self.lanes.iter().map(size).sum::<usize>();
            all > before.iter().map(size).sum() && own > (max - (all - own)) / 2
        };
        if takes_too_much(ModelLane::size, self.bounds.parked_len_max) || takes_too_much(|_| 1, self.bounds.lanes_max) {
            self.lanes = before;
            return false;
        }
        true
    }

    fn resolve_dead_letters(&mut self, args: &ResolveDeadLetters) -> Result<Outcome, Refusal> {
        self.leases.get(&args.sink).ok_or(Refusal::NoSuchSink)?;
        let now = self.now;
        let max = self.bounds.dead_letters_per_step as u64;
        let mut found = 0;
        let mut is_in_time = || {
            found += 1;
            found <= max
        };
        for parked in self.lanes.iter_mut().filter(|parked| parked.is_selected(&args.sink, args.lanes)) {
            let is_fresh = parked.failures == 0 && parked.failure.next_at.is_some_and(|at| at <= now);
            match args.remedy {
                DeadLetterAction::Retry if !is_fresh && is_in_time() => parked.schedule_now(now),
                DeadLetterAction::Skip(id)
                    if parked.messages.iter().any(|message| message.id() == id) && is_in_time() =>
                {
                    parked.messages.retain(|message| message.id() != id);
                    parked.schedule_now(now);
                }
                DeadLetterAction::Drop => parked.messages.retain(|_| !is_in_time()),
                DeadLetterAction::Retry | DeadLetterAction::Skip(_) => {}
            }
        }
        if found > 0 {
            self.emit(None, Event::DeadLettersResolved { sink: args.sink.clone() });
        }
        Ok(Outcome::DeadLettersResolved { count: found.min(max), has_more: found > max })
    }

    fn redeliver(&mut self, args: &Redeliver) -> Result<Outcome, Refusal> {
        self.leases.get(&args.sink).ok_or(Refusal::NoSuchSink)?;
        let tried = self
            .attempts_of(&args.sink, args.receiver)
            .into_iter()
            .rfind(|tried| tried.outbox_message.id() == args.outbox_message);
        let message = tried.ok_or(Refusal::NoSuchDelivery)?.outbox_message;
        let lane = Lane { receiver: args.receiver, showtime: message.record.showtime, key: 0 };
        let failure = DeliveryFailure { next_at: None, why: String::new() };
        if !self.park(&args.sink, &ParkDelivery { lane, outbox_messages: vec![message], delivery_failure: failure }) {
            return Err(Refusal::AtCapacity { what: "parked deliveries".into() });
        }
        self.lanes
            .iter_mut()
            .find(|parked| parked.is_selected(&args.sink, Lanes::One(lane)))
            .unwrap()
            .schedule_now(self.now);
        self.emit(None, Event::DeadLettersResolved { sink: args.sink.clone() });
        Ok(Outcome::Done)
    }

    pub(crate) fn attempts_of(&self, sink: &str, receiver: u64) -> Vec<DeliveryAttempt> {
        let log = self.logs.iter().filter(|log| log.sink == sink && log.receiver == receiver);
        log.flat_map(|log| log.attempts.clone()).collect()
    }

    pub(crate) fn sinks_view(&self, only: Option<&str>) -> SinksView {
        let view = |(name, lease): (&String, &ModelLease)| {
            let sink = &self.sinks[name];
            let lanes = || self.lanes.iter().filter(|parked| parked.sink == *name);
            let given_up = lanes().filter(|parked| parked.failure.next_at.is_none());
            SinkView {
                sink: name.clone(),
                acknowledged: sink.acknowledged,
                waits_since: match lease.gap {
                    Some(gap) => Some(gap.from),
                    None if sink.is_lapsed => Some(lease.reached),
                    None => self.time_after(sink.acknowledged),
                },
                leased_until: lease.until,
                parked: lanes().flat_map(|parked| &parked.messages).count() as u64,
                given_up: given_up.flat_map(|parked| &parked.messages).count() as u64,
                next_at: lanes().filter_map(|parked| parked.failure.next_at).min(),
            }
        };
        let wanted = self.leases.iter().filter(|(name, _)| only.is_none_or(|only| only == *name));
        SinksView { sequence: self.last_sequence(), sinks: wanted.map(view).collect() }
    }

    pub(crate) fn lane_views(&self, filter: &LaneFilter) -> Vec<LaneView> {
        let is_wanted = |it: &&ModelLane| it.is_selected(&filter.sink, filter.lanes) && Some(it.lane) > filter.after;
        let view = |parked: &ModelLane| LaneView {
            lane: parked.lane,
            len: parked.messages.len() as u64,
            first: parked.messages[0].id(),
            kind: parked.messages[0].record.event.kind().into(),
            since: parked.messages[0].record.at,
            failures: parked.failures,
            delivery_failure: parked.failure.clone(),
        };
        self.lanes.iter().filter(is_wanted).take(filter.limit.min(500) as usize).map(view).collect()
    }

    /// The first messages of a lane. Test messages are too small for the answer to be truncated.
    pub(crate) fn parked_view(&self, sink: &str, lane: Lane, limit: u32) -> ParkedView {
        let parked = self.lanes.iter().find(|parked| parked.is_selected(sink, Lanes::One(lane)));
        parked.map_or_else(ParkedView::default, |parked| ParkedView {
            outbox_messages: parked.messages.iter().take(limit.min(500) as usize).cloned().collect(),
            failures: parked.failures,
        })
    }
}
