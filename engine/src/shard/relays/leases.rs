//! Sink leases: `LeaseSink` and `AcknowledgeLeased`. One relay at a time serves a sink, and its successor resumes from
//! the last acknowledged event.

use super::{check_count, check_response_text};
use crate::protocol::validation::check_text;
use crate::shard::Shard;
use crate::{
    AcknowledgeEvents, AcknowledgeLeased, Gap, LEASE_SECS_MAX, Lease, LeaseSink, Millis, Outcome, Refusal,
    RegisterSink, RemoveSink, SinkView, SinksView, Timestamp,
};
use serde::{Deserialize, Serialize};

/// How far back a new sink starts. An idle group may still have events that are months old, which must not trigger
/// emails.
const LOOK_BACK: Millis = Millis::from_secs(60 * 60);

/// The lease on a sink that relays serve.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(in crate::shard) struct SinkLease {
    pub(super) sink: String,
    /// The relay that holds the lease, or held it last.
    owner: u128,
    until: Timestamp,
    /// A lower bound on the timestamps of the sink's unacknowledged events.
    reached: Timestamp,
    gap: Option<Gap>,
}

fn check_lease(sink: &str, seconds: u32) -> Result<(), Refusal> {
    check_text("sink", sink, 1, 100)?;
    match seconds {
        0..=LEASE_SECS_MAX => Ok(()),
        _ => Err(Refusal::out_of_bounds("seconds", format!("{seconds} are more than {LEASE_SECS_MAX}"))),
    }
}

impl Shard {
    pub(crate) fn lease_sink(&mut self, args: &LeaseSink) -> Result<Outcome, Refusal> {
        check_lease(&args.sink, args.seconds)?;
        let now = self.state.now;
        let number = self.relays.number(&args.sink);
        let before = number.map(|number| self.relays.leases[&[number]].clone());
        if let Some(other) = before.as_ref().filter(|before| before.owner != args.owner && before.until > now) {
            return Ok(Outcome::Busy { until: other.until });
        }
        let known = self.state.journal.sinks.get(&args.sink).cloned();
        self.state.register_sink(&RegisterSink { sink: args.sink.clone() })?;

        let journal = &mut self.state.journal;
        let (mut reached, mut gap) = before.map_or((Timestamp::default(), None), |it| (it.reached, it.gap));
        match known {
            None => {
                reached = Timestamp(now.0.saturating_sub(LOOK_BACK.0));
                let acknowledged = journal.last_before(reached);
                journal.sinks.get_mut(&args.sink).expect("the sink was just registered").acknowledged = acknowledged;
            }
            Some(sink) if sink.is_lapsed => {
                let to = journal.time_of(journal.records().first() + 1).unwrap_or(now);
                gap = Some(Gap { to, ..gap.unwrap_or(Gap { sequence: sink.acknowledged + 1, from: reached, to }) });
            }
            Some(_) => {}
        }
        let until = now + Millis::from_secs(args.seconds.into());
        let acknowledged = journal.sinks[&args.sink].acknowledged;
        let free = || (0..).find(|number| !self.relays.leases.contains_key(&[*number]));
        let number = number.or_else(free).expect("the number of sinks is bounded");
        self.relays
            .leases
            .insert([number], SinkLease { sink: args.sink.clone(), owner: args.owner, until, reached, gap });
        Ok(Outcome::Leased { lease: Box::new(Lease { until, acknowledged, gap, histories: self.state.histories() }) })
    }

    pub(crate) fn acknowledge_leased(&mut self, args: &AcknowledgeLeased) -> Result<Outcome, Refusal> {
        check_lease(&args.sink, args.seconds)?;
        check_count("progress", args.progress.iter().map(|progress| progress.delivered.len().max(1)).sum())?;
        check_count("tries", args.tries.len())?;
        let mut failures = args.progress.iter().filter_map(|progress| progress.delivery_failure.as_ref());
        failures.try_for_each(|it| check_response_text("why", &it.why))?;
        args.tries.iter().try_for_each(|it| check_response_text("said", &it.said))?;
        self.state.check_sequence(args.sequence)?;
        let number = self.leased_by(&args.sink, args.owner)?;
        self.state.acknowledge_events(&AcknowledgeEvents { sink: args.sink.clone(), sequence: args.sequence })?;

        let now = self.state.now;
        let journal = &self.state.journal;
        let leased = self.relays.leases.get_mut([number]).expect("the sink has a lease");
        leased.until = now + Millis::from_secs(args.seconds.into());
        leased.reached = journal.time_of(journal.sinks[&args.sink].acknowledged + 1).unwrap_or(now);
        if args.closes_gap {
            leased.gap = None;
        }
        args.progress.iter().for_each(|progress| self.relays.dead_letters.record_progress(number, progress, now));
        self.relays.record_attempts(number, &args.tries, &self.state.bounds);
        Ok(Outcome::Done)
    }

    /// Returns a sink's number if `owner` is its latest leaseholder. An expired lease stays valid until another relay
    /// takes it.
    pub(super) fn leased_by(&self, sink: &str, owner: u128) -> Result<u64, Refusal> {
        let number = self.relays.number(sink).ok_or(Refusal::NoSuchSink)?;
        if self.relays.leases[&[number]].owner == owner { Ok(number) } else { Err(Refusal::NotLeased) }
    }

    /// Acknowledges events for a sink that no relay serves.
    pub(crate) fn acknowledge_unleased(&mut self, args: &AcknowledgeEvents) -> Result<Outcome, Refusal> {
        self.require_unleased(&args.sink)
            .or_else(|refusal| self.state.check_sequence(args.sequence).and(Err(refusal)))?;
        self.state.acknowledge_events(args)
    }

    /// Refuses a sink that relays serve.
    pub(crate) fn require_unleased(&self, sink: &str) -> Result<(), Refusal> {
        self.relays.number(sink).map_or(Ok(()), |_| Err(Refusal::NotLeased))
    }

    /// Removes a sink, unless it has dead letters.
    pub(crate) fn remove_sink(&mut self, args: &RemoveSink) -> Result<Outcome, Refusal> {
        let number = self.relays.number(&args.sink);
        if number.is_some_and(|number| self.relays.dead_letters.lanes.with_prefix(&[number]).next().is_some()) {
            return Err(Refusal::InUse);
        }
        let outcome = self.state.remove_sink(args)?;

        if let Some(number) = number {
            self.relays.leases.remove([number]);
            let logs: Vec<_> = self.relays.attempts.with_prefix(&[number]).map(|(key, _)| *key).collect();
            logs.into_iter().for_each(|key| _ = self.relays.attempts.remove(key));
        }
        Ok(outcome)
    }

    /// All sinks that relays serve, or only the one with this name.
    pub(crate) fn sinks_view(&self, only: Option<&str>) -> SinksView {
        let journal = &self.state.journal;
        let view = |(&[number], leased): (&[u64; 1], &SinkLease)| {
            let sink = &journal.sinks[&leased.sink];
            let missed = leased.gap.map(|gap| gap.from).or(sink.is_lapsed.then_some(leased.reached));
            let (parked, given_up, next_at) = self.relays.dead_letters.stats(number);
            SinkView {
                sink: leased.sink.clone(),
                acknowledged: sink.acknowledged,
                waits_since: missed.or_else(|| journal.time_of(sink.acknowledged + 1)),
                leased_until: leased.until,
                parked,
                given_up,
                next_at,
            }
        };
        let wanted = self.relays.leases.iter().filter(|(_, leased)| only.is_none_or(|only| only == leased.sink));
        let mut sinks: Vec<SinkView> = wanted.map(view).collect();
        sinks.sort_by(|one, other| one.sink.cmp(&other.sink));
        SinksView { sequence: journal.last_sequence(), sinks }
    }
}
