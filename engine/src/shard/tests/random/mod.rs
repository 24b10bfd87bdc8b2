//! Model-based tests: applies random commands to the state machine and its model, and shrinks a failing run.
//!
//! Runs are small, so that replies, events, query results and invariants can be compared after every command. At random
//! points the changes are drained into a store, as in a checkpoint, or the machine is rebuilt from that store and the
//! later commands. The rebuilt machine must be byte-identical, and the run continues with it.

mod box_office;
mod exclusions;
mod identity;
mod kinds;
mod notifications;
mod order_records;
mod queries;
mod rare;
mod rehearsal;
mod review;
mod settings;
mod shop_data;
mod tours;

use super::commands::{self, ENTRIES, any};
use super::{GROUP, load, precedence, seat_names, time};
use crate::bounds::Bounds;
use crate::shard::model::{Model, ModelTicketState};
use crate::testing::precedence::name_of;
use crate::testing::rng::SeededRng;
use crate::*;
use kinds::{EventKind, RefusalKind};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

/// A command of a log, with its time.
pub(super) type Step = (Timestamp, Envelope<ShardCommand>);

/// One step of a run.
#[derive(Debug, Clone)]
enum RunStep {
    Apply(Timestamp, Box<Envelope<ShardCommand>>),
    /// The changes are written to the store.
    Drain,
    /// The machine is rebuilt from the store and the commands applied since it was written.
    Restart,
}

/// Coverage counters for commands, refusals and events. A case that never occurred was not tested.
#[derive(Debug, Default)]
struct Coverage {
    commands: BTreeMap<String, u64>,
    done: BTreeMap<String, u64>,
    refusals: BTreeMap<RefusalKind, u64>,
    /// The refusals of each command, by name.
    reasons: BTreeSet<(String, String)>,
    events: BTreeMap<EventKind, u64>,
    /// The outcomes of identity commands, and eligibility refusals.
    identity_outcomes: BTreeSet<String>,
    /// See [`box_office::details`] and [`review::details`].
    details: BTreeSet<String>,
    replayed: u64,
    restarts: u64,
    forgotten: u64,
}

/// A machine and a model side by side.
struct MachineAndModel {
    shard: Shard,
    model: Model,
    /// The drained rows, and the commands since the last drain.
    stored: DirtyRows,
    since: Vec<Step>,
    /// Whether an identity command has been applied.
    has_identity: bool,
    /// Whether a command of the box office has been applied.
    has_box_office: bool,
    /// Whether a sale counts the places of others. Those go on selling in random runs, which can raise a tour's totals.
    has_former_sales: bool,
    /// Whether the tour has ever had review on.
    has_review: bool,
    /// A copy of the orders that is kept up to date only through the list of changes.
    replica: shop_data::OrderReplica,
}

fn require_equal<T: PartialEq + Debug>(what: &str, machine: &T, model: &T) -> Result<(), String> {
    if machine == model { Ok(()) } else { Err(format!("{what}\n  machine {machine:?}\n  model   {model:?}")) }
}

impl MachineAndModel {
    fn new(bounds: Bounds) -> Self {
        let shard = Shard::with_bounds(GROUP, bounds);
        let model = Model::with_bounds(GROUP, bounds);
        Self {
            shard,
            model,
            stored: DirtyRows::default(),
            since: Vec::new(),
            has_identity: false,
            has_box_office: false,
            has_former_sales: false,
            has_review: false,
            replica: Default::default(),
        }
    }

    fn run_step(&mut self, step: &RunStep, tally: &mut Coverage) -> Result<(), String> {
        match step {
            RunStep::Apply(at, envelope) => self.apply(*at, envelope, tally),
            RunStep::Drain => {
                self.stored.merge(self.shard.drain_dirty());
                self.since.clear();
                super::compression::compress_all(&mut self.shard);
                Ok(())
            }
            RunStep::Restart => {
                tally.restarts += 1;
                self.restart()
            }
        }
    }

    fn apply(&mut self, at: Timestamp, envelope: &Envelope<ShardCommand>, tally: &mut Coverage) -> Result<(), String> {
        let from = self.model.last_sequence() + 1;
        let kind = name_of(&envelope.command);
        self.has_box_office |= box_office::OWN.iter().any(|it| it.0 == kind);
        if self.has_box_office {
            self.compare_quote(&envelope.command)?;
        }
        let refund = self.predict_refund(at, &envelope.command);
        let reply = self.shard.apply(at, std::slice::from_ref(envelope)).remove(0);
        self.has_former_sales |= matches!(&envelope.command, ShardCommand::ApplyChanges(args)
            if matches!(args.changes[..], [ShowtimeChange::FormerSales(_)]));
        let before = (!self.model.tours.is_empty() && !self.has_former_sales).then(|| self.model.clone());
        let wanted = self.model.apply(at, envelope);
        self.has_review |= !self.model.review.tours.is_empty();
        if let Some(before) = before {
            tours::check_invariants(&before, &self.model, &envelope.command)?;
            if self.has_review {
                exclusions::check_invariants(&before, &self.model, &envelope.command)?;
            }
        }
        if let (Some(reported), false, false) = (refund, reply.replayed, reply.result == Err(Refusal::RequestIdReused))
        {
            let due = |order: &OrderView| order.refund_due.amount;
            let done = reply.result.clone().map(|outcome| match outcome {
                Outcome::Ordered { order } => due(&order),
                other => panic!("a refund gave {other:?}"),
            });
            require_equal("refund", &done, &reported)?;
        }
        self.since.push((at, envelope.clone()));
        require_equal("reply", &reply, &wanted)?;
        require_equal(
            "facts",
            &self.shard.events(from, usize::MAX).as_deref(),
            &self.model.events(from).as_ref().map(|e| *e),
        )?;
        require_equal("oldest fact", &self.shard.events(1, 1).err(), &self.model.events(1).err())?;
        self.shard.audit()?;
        self.compare_state()?;
        self.check_patch_is_stored(&envelope.command, &reply)?;
        self.compare_tours()?;
        self.compare_shop_data()?;
        if self.has_review {
            self.compare_review()?;
            tally.details.extend(review::details(&self.model, self.model.events(from).unwrap_or_default()));
        }
        if self.has_box_office {
            self.compare_box_office()?;
            tally.details.extend(box_office::details(&reply, self.model.events(from).unwrap_or_default()));
        }

        self.compare_identity(&envelope.command, &reply, tally)?;

        *tally.commands.entry(kind.clone()).or_default() += 1;
        match &reply.result {
            Ok(_) => *tally.done.entry(kind).or_default() += 1,
            Err(refusal) => {
                *tally.refusals.entry(RefusalKind::of(refusal)).or_default() += 1;
                tally.reasons.insert((kind, name_of(refusal)));
            }
        }
        for record in self.model.events(from).unwrap_or_default() {
            *tally.events.entry(EventKind::of(&record.event)).or_default() += 1;
        }
        tally.replayed += u64::from(reply.replayed);
        tally.forgotten += u64::from(self.model.events(1).is_err());
        Ok(())
    }

    /// The query's prediction for this refund: the amount owed afterwards, or the refusal.
    fn predict_refund(&mut self, at: Timestamp, command: &ShardCommand) -> Option<Result<i64, Refusal>> {
        let ShardCommand::RefundPart(args) = command else { return None };
        // Everything that is due happens first. Applying an empty batch changes nothing else.
        self.shard.apply(at, &[]);
        let ShardAnswer::RefundOf(reported) = self.shard.query(&ShardQuery::RefundOf(args.clone())) else {
            return None;
        };
        let due = self.shard.orders.get(args.order.counter()).map_or(0, |order| order.refund_due.amount);
        Some(reported.map(|amount| due + amount.amount))
    }

    /// Replaces the machine by one that is rebuilt from the stored rows and the commands since.
    fn restart(&mut self) -> Result<(), String> {
        let rows = self.stored.0.iter();
        let rows = rows.filter_map(|(key, value)| Some(Row { key: key.clone(), value: value.clone()? }));
        let mut rebuilt = load(self.shard.state.bounds, rows).map_err(|error| error.to_string())?;
        for (at, envelope) in &self.since {
            rebuilt.apply(*at, std::slice::from_ref(envelope));
        }
        rebuilt.audit()?;
        if rebuilt.digest() != self.shard.digest() || rebuilt.rows() != self.shard.rows() {
            return Err("the rebuilt machine is another".into());
        }
        self.shard = rebuilt;
        Ok(())
    }
}

/// Runs a list of steps. Returns the index of the first one that fails.
fn run_steps(moves: &[RunStep], bounds: Bounds) -> Result<(), (usize, String)> {
    let mut pair = MachineAndModel::new(bounds);
    for (index, step) in moves.iter().enumerate() {
        pair.run_step(step, &mut Coverage::default()).map_err(|reason| (index, reason))?;
    }
    Ok(())
}

/// Shrinks a failing run by removing steps while it still fails.
fn shrink(mut moves: Vec<RunStep>, mut reason: String, bounds: Bounds) -> (Vec<RunStep>, String) {
    let is_raise =
        |step: &RunStep| matches!(step, RunStep::Apply(_, it) if matches!(it.command, ShardCommand::RaiseLevel(_)));
    let mut chunk = moves.len().div_ceil(2);
    loop {
        let mut from = 0;
        while from < moves.len() {
            let mut fewer = moves.clone();
            // Without its level, a run could fail for another reason.
            let keeps_level = !fewer.drain(from..(from + chunk).min(moves.len())).any(|step| is_raise(&step));
            match keeps_level.then(|| run_steps(&fewer, bounds)) {
                Some(Err((index, why))) => {
                    fewer.truncate(index + 1);
                    moves = fewer;
                    reason = why;
                }
                _ => from += chunk,
            }
        }
        if chunk == 1 {
            return (moves, reason);
        }
        chunk = chunk.div_ceil(2);
    }
}

/// Formats a step briefly for a failure report.
fn describe(step: &RunStep) -> String {
    let RunStep::Apply(at, envelope) = step else { return format!("{step:?}") };
    let command = match &envelope.command {
        ShardCommand::HoldSeats(HoldSeats { user, showtime, choice: SeatChoice::Named(seats), .. }) => {
            format!("{user} holds {} of {}", seat_names(seats), showtime.counter())
        }
        ShardCommand::CreateShowtime(args) => {
            format!("creates {} in the venue {:?}: {:?}", args.showtime, args.seat_map.name, args.sale)
        }
        other => format!("{other:?}"),
    };
    format!("{} {:?} {command}", time(*at), envelope.request.map(|id| id.0))
}

/// Generates the commands of a run.
struct CommandGenerator {
    dice: SeededRng,
    at: u64,
    made: Vec<Envelope<ShardCommand>>,
    /// Commands that come next, before any random ones.
    planned: Vec<ShardCommand>,
    /// Biases the run towards a topic that would otherwise get few commands: `true` for relays, `false` for
    /// notifications.
    favours_relays: Option<bool>,
    /// Identity commands are generated only if this is set.
    favours_identity: bool,
    /// The commands of the box office are generated only if this is set.
    favours_box_office: bool,
    favours_options: bool,
    favours_rare: bool,
    /// The decisions of a tour's staff about exclusions and turns are generated only if this is set.
    favours_review: bool,
    /// The commands that make up most of the run, with their weights.
    mix: Option<Vec<(&'static str, usize)>>,
}

impl CommandGenerator {
    fn new(seed: u64) -> Self {
        let mut dice = SeededRng::new(seed);
        // The model knows no older rules.
        let mut planned = vec![ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_SERVED_MIN, history: 1 })];
        // Scarce seats exercise orphans, waitlists and splits.
        let is_scarce = dice.one_in(2);
        let creations = [1, 2].map(|number| any::create(&mut dice, number));
        // Outlines need the latest level, so the first venue decides whether the run begins there.
        let has_shapes = !creations[0].seat_map.shapes.is_empty();
        if has_shapes {
            planned.push(ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 }));
        }
        for mut args in creations {
            if !has_shapes {
                std::sync::Arc::make_mut(&mut args.seat_map).shapes = Shapes::default();
            }
            let showtime = args.showtime;
            let seats = args.seat_map.seat_count() as u64;
            planned.push(ShardCommand::CreateShowtime(args));
            if is_scarce {
                let seats = (0..dice.pick(&[12, 40])).map(|_| SeatId(dice.below(seats) as u32)).collect();
                let reason = "scarce".into();
                let channel = None;
                planned.push(ShardCommand::BlockSeats(BlockSeats { showtime, seats, reason, channel }));
            }
        }
        if dice.one_in(2) {
            planned.push(ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 }));
            if seed % 60 >= 58 {
                // The other identity commands have runs of their own.
                let notice = AccountNotice::Changed(UserId(1), SecurityChange::Password);
                planned.push(ShardCommand::Identity(Box::new(IdentityCommand::Notify(AddressKey(1), notice))));
            }
        }
        if dice.one_in(20) {
            // Prune events as soon as a page is full.
            let limits = SetLimits { event_age_min: Some(Millis(0)), ..SetLimits::default() };
            planned.push(ShardCommand::SetLimits(limits));
        }
        if seed % 1_000 >= 998 {
            // Exceed the sink limit.
            planned.extend((0..150).map(|n| ShardCommand::RegisterSink(RegisterSink { sink: format!("sink {n}") })));
        }
        if seed % 200 < 2 {
            // Exceed the event limit, with sinks that never acknowledge.
            let limits = SetLimits { events_max: Some(1_000), ..SetLimits::default() };
            planned.push(ShardCommand::SetLimits(limits));
            planned.extend(["lazy", "idle"].map(|sink| ShardCommand::RegisterSink(RegisterSink { sink: sink.into() })));
            let lease = ShardCommand::LeaseSink(LeaseSink { sink: "mail".into(), owner: 1, seconds: 0 });
            planned.push(lease);
            let message = |n: u64| SetQueueMessage { showtime: super::showtime_id(), text: Some(n.to_string()) };
            planned.extend((0..1_000).map(|n| ShardCommand::SetQueueMessage(message(n))));
            let acknowledge = AcknowledgeEvents { sink: "lazy".into(), sequence: 1 };
            planned.push(ShardCommand::AcknowledgeEvents(acknowledge));
        }
        planned.reverse();
        let favours_relays = match seed % 14 {
            _ if seed % 200 < 2 => Some(true),
            0 | 1 => Some(false),
            2 | 3 => Some(true),
            _ => None,
        };
        Self {
            dice,
            at: 0,
            made: Vec::new(),
            planned,
            favours_relays,
            favours_identity: false,
            favours_box_office: false,
            favours_options: false,
            favours_rare: false,
            favours_review: false,
            mix: None,
        }
    }

    fn next(&mut self, model: &Model) -> Step {
        let dice = &mut self.dice;
        if let Some(command) = self.planned.pop() {
            let envelope = Envelope { request: None, command };
            self.made.push(envelope.clone());
            return (Timestamp(self.at), envelope);
        }
        self.at += match dice.below(10) {
            0..5 => 0,
            5..8 => dice.below(200),
            8 => dice.below(2_000),
            _ => dice.below(30_000) * u64::from(dice.one_in(8)),
        };
        if self.favours_relays == Some(false) && dice.one_in(80) {
            // Contacts expire a day after the start.
            self.at += 86_400_000;
        }
        if self.favours_rare && dice.one_in(8) {
            // A bank transfer's reminder comes after days.
            self.at += 86_400_000;
        }
        if self.favours_review && dice.one_in(2_000) {
            self.at += SIGNAL_RETENTION.0;
        }
        if self.favours_box_office && dice.one_in(200) {
            self.at += VOID_PERIOD.0;
        }
        let request = dice.one_in(2).then(|| RequestId(u128::from(dice.below(1 << 40))));
        let command = match self.favours_relays.filter(|_| dice.one_in(3)) {
            Some(is_of_relays) => commands::random_of_topic(dice, model, is_of_relays),
            None if self.favours_review && dice.one_in(7) => commands::review::random(dice, model),
            None if self.favours_options && dice.one_in(4) => {
                commands::random_of_mix(dice, model, &[("ApplyChanges", 2), ("RecordScans", 1)])
            }
            None if self.favours_rare && !dice.one_in(4) => commands::random_of_mix(dice, model, rare::MIX),
            None if self.favours_identity && dice.one_in(4) => commands::identity::random(dice, model),
            None if self.mix.is_some() && !dice.one_in(4) => {
                commands::random_of_mix(dice, model, self.mix.as_deref().unwrap())
            }
            None if self.favours_box_office && !dice.one_in(4) => {
                commands::random_of_mix(dice, model, &[box_office::OWN, box_office::RELATED].concat())
            }
            None => commands::random(dice, model),
        };
        let fresh = Envelope { request, command };
        // Sometimes a request is retried, occasionally with another body.
        let earlier = dice.below(self.made.len() as u64) as usize;
        let envelope = match dice.below(30) {
            0 => self.made[earlier].clone(),
            1 if dice.one_in(4) => Envelope { request: self.made[earlier].request, ..fresh },
            2 if dice.one_in(50) => {
                // Pay one order repeatedly: failures beyond the limit are dropped, but successes never are.
                if let ShardCommand::RecordPayment(pay) = &fresh.command {
                    let again = |n| ShardCommand::RecordPayment(RecordPayment { payment: PaymentId(n), ..pay.clone() });
                    self.planned.extend((100..210).map(again));
                }
                fresh
            }
            _ => fresh,
        };
        self.made.push(envelope.clone());
        // The clock of a leader may be behind, which must not matter.
        let stamped = if self.dice.one_in(50) { self.at / 2 } else { self.at };
        (Timestamp(stamped), envelope)
    }
}

/// A log of random commands from one seed, for a machine with small bounds.
pub(super) fn random_log(seed: u64, count: usize) -> Vec<Step> {
    let mut generator = CommandGenerator::new(seed);
    let mut model = Model::with_bounds(GROUP, Bounds::SMALL);
    let step = |_| {
        let (at, envelope) = generator.next(&model);
        model.apply(at, &envelope);
        (at, envelope)
    };
    (0..count).map(step).collect()
}

/// Runs random commands from one seed. On failure, panics with the shortest failing sequence.
fn run(mut generator: CommandGenerator, seed: u64, count: u64, tally: &mut Coverage) {
    // Some runs use the production bounds. The others use bounds small enough to reach.
    let bounds = if seed % 50 >= 48 { Bounds::PRODUCTION } else { Bounds::SMALL };
    let mut pair = MachineAndModel::new(bounds);
    let mut moves = Vec::new();
    for _ in 0..count {
        let (at, envelope) = generator.next(&pair.model);
        let from = moves.len();
        moves.push(RunStep::Apply(at, Box::new(envelope)));
        if generator.dice.one_in(9) {
            moves.push(RunStep::Drain);
        }
        if generator.dice.one_in(25) {
            moves.push(RunStep::Restart);
        }
        for index in from..moves.len() {
            if let Err(reason) = pair.run_step(&moves[index], tally) {
                moves.truncate(index + 1);
                let (moves, reason) = shrink(moves, reason, bounds);
                let list: Vec<String> = moves.iter().map(describe).collect();
                panic!("seed {seed}: {reason}\n{}", list.join("\n"));
            }
        }
    }
}

/// The total number of commands. `VESTIBULE_RANDOM_COMMANDS` overrides it.
#[expect(clippy::disallowed_methods, reason = "how long the test plays is no matter of the engine")]
fn command_count(usual: u64) -> u64 {
    let wanted = std::env::var("VESTIBULE_RANDOM_COMMANDS").ok();
    wanted.map_or(usual, |wanted| wanted.parse().expect("VESTIBULE_RANDOM_COMMANDS is a number"))
}

/// The command count for `cargo test`.
const SHORT: u64 = 20_000;
/// The command count for `just nightly`: enough to cover every command, refusal and event.
const LONG: u64 = 1_000_000;

/// Runs half of the seeds, so that two tests can run in parallel.
fn run_half_of_seeds(number: u64, usual: u64) {
    let mut tally = Coverage::default();
    let wanted = command_count(usual) / 2;
    let mut seed = number;
    let mut played = 0;
    while played < wanted {
        // Some runs are long enough to fill pages.
        let count = match seed {
            _ if seed % 200 < 2 => 1_100,
            _ if seed % 40 < 2 => 500,
            _ => 110,
        };
        run(CommandGenerator::new(seed), seed, count, &mut tally);
        played += count;
        seed += 2;
    }
    // Every observed refusal is in the precedence table, which is tested separately.
    let unknown = crate::testing::precedence::unknown(&tally.reasons, &precedence::reasons());
    assert!(unknown.is_empty(), "refusals that the table of precedence lacks: {unknown:?}");
    if wanted < LONG / 2 {
        // Too few commands for full coverage.
        return;
    }
    assert_eq!(played, tally.commands.values().sum::<u64>(), "{tally:?}");
    rare::run_seeds(&mut tally);
    let count = |counts: &BTreeMap<String, u64>, kind: &str| counts.get(kind).copied().unwrap_or(0);
    for (kind, _) in ENTRIES.iter().filter(|(_, entry)| entry.weight > 0) {
        assert!(count(&tally.commands, kind) >= 500, "{kind:?} was hardly tried: {tally:?}");
        assert!(count(&tally.done, kind) >= 50, "{kind:?} hardly succeeded: {tally:?}");
    }
    for &kind in RefusalKind::ALL {
        assert!(tally.refusals.get(&kind).is_some_and(|&count| count >= 20), "{kind:?} was hardly given: {tally:?}");
    }
    for &kind in EventKind::ALL {
        assert!(tally.events.get(&kind).is_some_and(|&count| count >= 20), "{kind:?} hardly happened: {tally:?}");
    }
    assert!(tally.replayed >= 1_000 && tally.restarts >= 1_000 && tally.forgotten >= 100, "{tally:?}");
}

#[test]
fn machine_and_model_agree_1() {
    run_half_of_seeds(0, SHORT);
}

#[test]
fn machine_and_model_agree_2() {
    run_half_of_seeds(1, SHORT);
}

#[test]
#[ignore = "long: just long"]
fn long_machine_and_model_agree_1() {
    run_half_of_seeds(0, LONG);
}

#[test]
#[ignore = "long: just long"]
fn long_machine_and_model_agree_2() {
    run_half_of_seeds(1, LONG);
}
