//! Model-based tests: applies random commands to the state machine and its model, and shrinks a failing run.
//!
//! Runs are small, so that replies, events, query results and invariants can be compared after every command. At random
//! points the changes are drained into a store, as in a checkpoint, or the machine is rebuilt from that store and the
//! later commands. The rebuilt machine must be byte-identical, and the run continues with it.

use super::Model;
use crate::bounds::Bounds;
use crate::directory::tests::{commands, load, precedence};
use crate::testing::precedence::{name_of, variants};
use crate::testing::rng::SeededRng;
use crate::*;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

/// This command is tested in separate runs, with the seeds below.
const STAFF: &str = "Staff";
const STAFF_SEEDS: std::ops::Range<u64> = 10_000..10_040;
/// The last seeds of the long tests aim at limits that the others rarely reach.
const CAPACITY_SEEDS: std::ops::Range<u64> = 2_200..2_600;

/// One step of a run.
#[derive(Debug, Clone)]
enum RunStep {
    Apply(Timestamp, Box<Envelope<DirectoryCommand>>),
    /// The cluster is restored from a backup.
    Refound(u64),
    /// The changes are written to the store.
    Drain,
    /// The machine is rebuilt from the store and the commands since.
    Restart,
}

/// Coverage counters for commands, refusals and events. A case that never occurred was not tested.
#[derive(Debug, Default)]
struct Coverage {
    commands: u64,
    granted: BTreeMap<String, u64>,
    refused: BTreeMap<(String, String), u64>,
    events: BTreeMap<&'static str, u64>,
    questions: BTreeSet<String>,
    replayed: u64,
    restarts: u64,
    forgotten: u64,
}

/// A machine and a model side by side.
struct MachineAndModel {
    directory: Directory,
    model: Model,
    /// The drained rows, and the steps since the last drain.
    stored: DirtyRows,
    since: Vec<RunStep>,
    /// A catalogue cache like a gateway's.
    copy: CatalogueCache,
    /// The source of randomness for queries.
    dice: SeededRng,
}

#[derive(Debug, Default)]
struct CatalogueCache {
    history: u64,
    sequence: Sequence,
    events: BTreeMap<EventId, CatalogueEvent>,
    planned: Vec<EventId>,
}

impl CatalogueCache {
    /// Applies the changes, or reloads everything if they are no longer available.
    fn refresh(&mut self, directory: &Directory) {
        loop {
            let query = DirectoryQuery::CatalogueSince { history: self.history, sequence: self.sequence };
            let DirectoryAnswer::Catalogue(part) = directory.query(&query) else { panic!("another answer") };
            let Some(part) = part else { return self.reload(directory) };
            part.deleted.iter().for_each(|event| drop(self.events.remove(event)));
            self.sequence = part.sequence;
            if !self.add(*part) {
                return;
            }
        }
    }

    fn reload(&mut self, directory: &Directory) {
        *self = Self { sequence: Sequence::MAX, ..Self::default() };
        loop {
            let after = self.events.keys().next_back().copied();
            let answer = directory.query(&DirectoryQuery::Catalogue { after });
            let DirectoryAnswer::Catalogue(Some(part)) = answer else { panic!("another answer") };
            self.sequence = self.sequence.min(part.sequence);
            if !self.add(*part) {
                return;
            }
        }
    }

    fn add(&mut self, part: CataloguePart) -> bool {
        self.history = part.history;
        self.planned = part.planned;
        self.events.extend(part.events.into_iter().map(|event| (event.entry.event, event)));
        part.has_more
    }
}

fn require_equal<T: PartialEq + Debug>(what: &str, machine: &T, model: &T) -> Result<(), String> {
    if machine == model { Ok(()) } else { Err(format!("{what}\n  machine {machine:?}\n  model   {model:?}")) }
}

impl MachineAndModel {
    fn new(bounds: Bounds) -> Self {
        Self {
            directory: Directory::with_bounds(GroupId::DIRECTORY, bounds),
            model: Model::with_bounds(bounds),
            stored: DirtyRows::default(),
            since: Vec::new(),
            copy: CatalogueCache::default(),
            dice: SeededRng::new(0),
        }
    }

    fn run_step(&mut self, step: &RunStep, tally: &mut Coverage) -> Result<(), String> {
        match step {
            RunStep::Apply(at, envelope) => {
                self.since.push(step.clone());
                self.apply(*at, envelope, tally)?;
            }
            RunStep::Refound(last_showtime) => {
                self.since.push(step.clone());
                self.directory.refound(*last_showtime);
                self.model.refound(*last_showtime);
            }
            RunStep::Drain => {
                self.stored.merge(self.directory.drain_dirty());
                self.since.clear();
                return require_equal("drained rows", &self.stored_rows(), &self.directory.rows());
            }
            RunStep::Restart => {
                tally.restarts += 1;
                self.restart()?;
            }
        }
        self.directory.audit()?;
        self.compare_answers(tally)
    }

    fn stored_rows(&self) -> Vec<Row> {
        let rows = self.stored.0.iter();
        rows.filter_map(|(key, value)| Some(Row { key: key.clone(), value: value.clone()? })).collect()
    }

    fn restart(&mut self) -> Result<(), String> {
        let mut again = load(self.directory.state.bounds, self.stored_rows()).map_err(|error| error.to_string())?;
        for step in &self.since {
            match step {
                RunStep::Apply(at, envelope) => drop(again.apply(*at, std::slice::from_ref(&**envelope))),
                RunStep::Refound(last_showtime) => again.refound(*last_showtime),
                RunStep::Drain | RunStep::Restart => {}
            }
        }
        require_equal("rows after a restart", &again.rows(), &self.directory.rows())?;
        require_equal("digest after a restart", &again.digest(), &self.directory.digest())?;
        self.directory = again;
        Ok(())
    }

    fn apply(
        &mut self,
        at: Timestamp,
        envelope: &Envelope<DirectoryCommand>,
        tally: &mut Coverage,
    ) -> Result<(), String> {
        let from = self.model.last_sequence() + 1;
        let reply = self.directory.apply(at, std::slice::from_ref(envelope)).remove(0);
        require_equal("reply", &reply, &self.model.apply(at, envelope))?;
        let records = self.directory.events(from, usize::MAX);
        require_equal("facts", &records.as_deref(), &self.model.events(from).as_ref().map(|records| *records))?;
        require_equal("oldest fact", &self.directory.events(1, 1).err(), &self.model.events(1).err())?;
        require_equal("time", &self.directory.now(), &self.model.now)?;
        require_equal("due", &self.directory.next_due(), &None)?;
        require_equal("level", &self.directory.level(), &self.model.level)?;
        require_equal("history", &self.directory.history(), &self.model.history)?;

        tally.commands += 1;
        tally.replayed += u64::from(reply.replayed);
        tally.forgotten += u64::from(self.model.events(1).is_err());
        let name = name_of(&envelope.command);
        match &reply.result {
            _ if reply.replayed => {}
            Ok(_) => *tally.granted.entry(name).or_default() += 1,
            Err(refusal) => *tally.refused.entry((name, name_of(refusal))).or_default() += 1,
        }
        for record in records.unwrap_or_default() {
            *tally.events.entry(record.event.kind()).or_default() += 1;
        }
        Ok(())
    }

    /// Compares all query results, and the catalogue cache, which must never miss a change.
    fn compare_answers(&mut self, tally: &mut Coverage) -> Result<(), String> {
        self.copy.refresh(&self.directory);
        let (events, planned) = self.model.catalogue();
        require_equal("copied events", &self.copy.events.values().cloned().collect(), &events)?;
        require_equal("copied plans", &self.copy.planned, &planned)?;
        for question in self.model.all_queries(&mut self.dice) {
            let answer = self.directory.query(&question);
            let wanted = self.model.answer(&question);
            if answer != wanted {
                return require_equal(&format!("{question:?}"), &answer, &wanted);
            }
            if tally.commands < 100 {
                tally.questions.insert(name_of(&question));
            }
        }
        Ok(())
    }
}

/// Shrinks a failing run by removing steps while it still fails.
fn shrink(mut moves: Vec<RunStep>, mut reason: String, bounds: Bounds) -> (Vec<RunStep>, String) {
    let fails = |moves: &[RunStep]| {
        let mut pair = MachineAndModel::new(bounds);
        let mut tally = Coverage::default();
        let play = |(index, step)| pair.run_step(step, &mut tally).err().map(|reason| (index, reason));
        moves.iter().enumerate().find_map(play)
    };
    let mut chunk = moves.len().div_ceil(2);
    loop {
        let mut from = 0;
        while from < moves.len() {
            let mut fewer = moves.clone();
            fewer.drain(from..(from + chunk).min(moves.len()));
            match fails(&fewer) {
                Some((index, why)) => {
                    fewer.truncate(index + 1);
                    moves = fewer;
                    reason = why;
                }
                None => from += chunk,
            }
        }
        if chunk == 1 {
            return (moves, reason);
        }
        chunk = chunk.div_ceil(2);
    }
}

/// Formats a step for a failure report. Includes users' private data, which `Debug` omits.
fn describe(step: &RunStep) -> String {
    let RunStep::Apply(at, envelope) = step else { return format!("{step:?}") };
    let private = match &envelope.command {
        DirectoryCommand::CreateUser(args) => format!(" {:?} {:?} {:?}", args.email, args.password_hash, args.name),
        DirectoryCommand::UpdateUser(args) => {
            format!(" {:?} {:?} {:?} {:?}", args.email, args.password_hash, args.name, args.is_active)
        }
        _ => String::new(),
    };
    format!("{at} {:?} {:?}{private}", envelope.request.map(|id| id.0), envelope.command)
}

/// A key whose algorithm alternates with `number`.
fn numbered_key(number: usize) -> TokenKey {
    let algorithm = [KeyAlgorithm::Rs256, KeyAlgorithm::Ed25519][number % 2];
    TokenKey { kid: format!("k{number}"), algorithm, der: vec![1], created_at: Timestamp(1) }
}

/// Generates the commands of a run.
struct CommandGenerator {
    dice: SeededRng,
    at: u64,
    made: Vec<Envelope<DirectoryCommand>>,
    /// A stack of commands to issue next.
    planned: Vec<Envelope<DirectoryCommand>>,
    /// The command kinds to pick from. Kinds that this run favours are listed several times.
    kinds: Vec<DirectoryCommand>,
}

impl CommandGenerator {
    fn new(seed: u64, is_long: bool) -> Self {
        let mut dice = SeededRng::new(seed);
        let (staff, samples): (Vec<_>, Vec<_>) = commands::samples().into_iter().partition(|it| name_of(it) == STAFF);
        let mut kinds = samples.clone();
        for _ in 0..dice.below(5) {
            let liked = dice.pick(&samples);
            kinds.extend(vec![liked; 15]);
        }
        if seed >= STAFF_SEEDS.start {
            kinds.extend(vec![staff[0].clone(); 60]);
        }
        // The model knows no older rules.
        let mut planned = vec![DirectoryCommand::RaiseLevel(RaiseLevel { to: LEVEL_SERVED_MIN, history: 1 })];
        if is_long {
            // More events and requests than the limits allow, and a sink that stops acknowledging.
            let limits = SetLimits { events_max: Some(1_000), requests_max: Some(1_000), ..SetLimits::default() };
            planned.push(DirectoryCommand::SetLimits(limits));
            planned.push(DirectoryCommand::RegisterSink(RegisterSink { sink: "sink 1".into() }));
            let count = |count| DirectoryCommand::SetGroups(SetGroups { expected_version: None, count });
            planned.extend((1..=1_024).map(count));
            let acknowledge = |sequence| AcknowledgeEvents { sink: "sink 1".into(), sequence };
            planned.extend((1..=5).map(acknowledge).map(DirectoryCommand::AcknowledgeEvents));
        } else if !dice.one_in(4) {
            // Most runs begin with an organisation, a venue and an event; occasionally without groups.
            let has_groups = !dice.one_in(12);
            let furniture = samples.iter().filter(|command| match command {
                DirectoryCommand::SetGroups(_) => has_groups,
                DirectoryCommand::CreateOrganisation(_)
                | DirectoryCommand::CreateVenue(_)
                | DirectoryCommand::CreateEvent(_)
                | DirectoryCommand::CreateUser(_)
                | DirectoryCommand::RegisterNode(_) => true,
                _ => false,
            });
            planned.extend(furniture.cloned());
        }
        let mut like = |liked: fn(&DirectoryCommand) -> bool| {
            let liked: Vec<_> = samples.iter().filter(|command| liked(command)).cloned().collect();
            (0..20).for_each(|_| kinds.extend(liked.clone()));
        };
        if is_long {
            like(|command| matches!(command, DirectoryCommand::AcknowledgeEvents(_)));
        } else if CAPACITY_SEEDS.contains(&seed) {
            // Create many users and publish many drafts, to reach the limits on users, events and showtimes.
            like(|command| matches!(command, DirectoryCommand::CreateUser(_) | DirectoryCommand::CreateEvent(_)));
            like(|command| matches!(command, DirectoryCommand::PutDraft(_) | DirectoryCommand::PublishDraft(_)));
        } else if seed % 20 < 2 {
            // Fill sinks and keys almost to their limits.
            let sink = |number| DirectoryCommand::RegisterSink(RegisterSink { sink: format!("full {number}") });
            planned.extend((0..98).map(sink));
            planned.push(DirectoryCommand::PutTokenKeys(PutTokenKeys { keys: (0..16).map(numbered_key).collect() }));
            like(|command| matches!(command, DirectoryCommand::RegisterSink(_) | DirectoryCommand::RotateTokenKey(_)));
        } else if seed % 20 < 4 {
            // Register many nodes, to reach their limit too.
            like(|command| matches!(command, DirectoryCommand::RegisterNode(_)));
            like(|command| matches!(command, DirectoryCommand::RegisterNamedNode(_)));
        } else if seed % 20 >= 18 {
            // Schedule high-demand sales, which compete for the few groups.
            like(|command| {
                matches!(command, DirectoryCommand::KeepGroup(_) | DirectoryCommand::ScheduleOverlapping(_))
            });
        } else if seed % 40 / 2 == 7 {
            // Replace sales under the newest rules.
            planned.push(DirectoryCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 }));
            like(|command| {
                matches!(command, DirectoryCommand::ScheduleOverlapping(_) | DirectoryCommand::ScheduleInTour(_))
            });
            like(|command| matches!(command, DirectoryCommand::ActivateShowtime(_) | DirectoryCommand::PutDraft(_)));
        } else if seed % 20 / 2 == 6 {
            // Spread sales by their demand, which tours and drafts add to.
            planned.push(DirectoryCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 }));
            like(|command| matches!(command, DirectoryCommand::CreateTour(_) | DirectoryCommand::ScheduleInTour(_)));
            like(|command| matches!(command, DirectoryCommand::PutDraftWithDemand(_)));
            like(|command| matches!(command, DirectoryCommand::BeginJob(_) | DirectoryCommand::FinishJob(_)));
        } else if seed % 80 < 6 {
            // Store many settings.
            like(|command| matches!(command, DirectoryCommand::PutSetting(_)));
        } else if seed % 40 / 2 == 8 {
            // Grant many roles, to reach their limit.
            like(|command| matches!(command, DirectoryCommand::GrantRole(_)));
            like(|command| matches!(command, DirectoryCommand::CreateOrganisation(_)));
        }
        let envelope = |(command, number)| Envelope { request: is_long.then_some(RequestId(number)), command };
        let mut planned: Vec<_> = planned.into_iter().zip(1 << 50..).map(envelope).collect();
        planned.reverse();
        Self { dice, at: 0, made: Vec::new(), planned, kinds }
    }

    fn next(&mut self, model: &Model) -> (Timestamp, Envelope<DirectoryCommand>) {
        let dice = &mut self.dice;
        if let Some(envelope) = self.planned.pop() {
            self.made.push(envelope.clone());
            return (Timestamp(self.at), envelope);
        }
        self.at += match dice.below(10) {
            0..5 => 0,
            5..8 => dice.below(200),
            8 => dice.below(2_000),
            _ => dice.below(100_000_000) * u64::from(dice.one_in(8)),
        };
        let like = &self.kinds[dice.below(self.kinds.len() as u64) as usize];
        let fresh = commands::random(like, dice, model);
        let request = dice.one_in(2).then(|| RequestId(u128::from(dice.below(1 << 40))));
        // Sometimes a request is retried: unchanged, with new random values, or with another body.
        let earlier = dice.below(self.made.len().max(1) as u64) as usize;
        let envelope = match self.made.get(earlier) {
            Some(earlier) if dice.one_in(20) => {
                let mut again = earlier.clone();
                match &mut again.command {
                    DirectoryCommand::CreateUser(args) => {
                        args.user = UserId(dice.below(9).into());
                        args.password_hash = "drawn anew".into();
                        args.name.extend(dice.one_in(9).then_some('!'));
                    }
                    DirectoryCommand::ScheduleShowtime(args) => {
                        args.draw_secret = [77; 32];
                        args.seat_map_version = dice.one_in(2).then_some(1);
                        args.starts_at.0 += u64::from(dice.one_in(9));
                    }
                    DirectoryCommand::PublishDraft(args) => args.dates.clear(),
                    _ => {}
                }
                again
            }
            Some(earlier) if dice.one_in(60) => Envelope { request: earlier.request, command: fresh },
            _ => Envelope { request, command: fresh },
        };
        self.made.push(envelope.clone());
        // The clock of a leader may be behind, which must not matter.
        let stamped = if self.dice.one_in(50) { self.at / 2 } else { self.at };
        (Timestamp(stamped), envelope)
    }
}

/// Runs random commands from one seed. On failure, panics with the shortest failing sequence.
fn run(seed: u64, count: u64, tally: &mut Coverage) {
    let mut maker = CommandGenerator::new(seed, count > 1_000);
    // Some runs use the production bounds. The others use bounds small enough to reach.
    let bounds = if seed % 50 >= 48 { Bounds::PRODUCTION } else { Bounds::SMALL };
    let mut pair = MachineAndModel::new(bounds);
    let mut moves = Vec::new();
    for _ in 0..count {
        let from = moves.len();
        let (at, envelope) = maker.next(&pair.model);
        moves.push(RunStep::Apply(at, Box::new(envelope)));
        let dice = &mut maker.dice;
        if dice.one_in(400) {
            moves.push(RunStep::Refound(dice.below(20)));
        }
        if dice.one_in(9) {
            moves.push(RunStep::Drain);
        }
        if dice.one_in(25) {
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

fn run_seeds(seeds: impl Iterator<Item = u64>) -> Coverage {
    let mut tally = Coverage::default();
    for seed in seeds {
        let count = match seed {
            0 | 1 => 1_150,
            _ if seed % 20 < 2 => 200,
            _ => 95,
        };
        run(seed, count, &mut tally);
    }
    tally
}

/// Runs half of the seeds, so that two tests can run in parallel. Together they apply over 100,000 commands.
fn run_half_of_seeds(number: u64) {
    let tally = run_seeds((number..CAPACITY_SEEDS.end).step_by(2));
    assert!(tally.commands >= 50_000, "{} commands", tally.commands);
    assert_eq!(tally.granted.len() + 1, variants::<DirectoryCommand>().len(), "commands granted: {:?}", tally.granted);
    assert!(tally.granted.values().all(|&count| count >= 100), "some were hardly granted: {:?}", tally.granted);
    // Every query was used, except the two that feed catalogue caches.
    assert_eq!(tally.questions.len() + 2, variants::<DirectoryQuery>().len(), "questions: {:?}", tally.questions);
    // Every observed refusal is in the precedence table.
    let refused: BTreeSet<_> = tally.refused.keys().cloned().collect();
    let mut unknown = crate::testing::precedence::unknown(&refused, &precedence::reasons());
    // A job passes on the refusal of its first command. If it is sent again, the venue may be taken or the showtime gone.
    unknown
        .retain(|(command, refusal)| command != "BeginJob" || (refusal != "VenueTaken" && refusal != "NoSuchShowtime"));
    assert!(unknown.is_empty(), "refusals that the table of precedence lacks: {unknown:?}");
    // Every refusal in the precedence table was observed.
    let reused = tally.refused.iter().filter(|((_, refusal), _)| refusal == "RequestIdReused");
    assert!(reused.map(|(_, count)| count).sum::<u64>() >= 50, "{:?}", tally.refused);
    let hardly: Vec<_> = precedence::reasons()
        .into_iter()
        .filter(|reason| reason.0 != STAFF && tally.refused.get(reason).is_none_or(|&count| count < 5))
        .collect();
    assert!(hardly.is_empty(), "hardly refused: {hardly:?} of {:?}", tally.refused);
    assert_eq!(tally.events.len(), 19, "facts: {:?}", tally.events);
    assert!(tally.replayed >= 500 && tally.restarts >= 500 && tally.forgotten >= 50, "{tally:?}");
}

#[test]
fn machine_and_model_agree() {
    let tally = run_seeds(2..202);
    assert!(tally.commands >= 5_000 && tally.restarts >= 50, "{tally:?}");
}

#[test]
#[ignore = "long: just long"]
fn long_machine_and_model_agree_1() {
    run_half_of_seeds(0);
}

#[test]
#[ignore = "long: just long"]
fn long_machine_and_model_agree_2() {
    run_half_of_seeds(1);
}

#[test]
fn machine_and_model_agree_on_staff() {
    let mut tally = Coverage::default();
    STAFF_SEEDS.for_each(|seed| run(seed, 150, &mut tally));
    assert!(tally.granted[STAFF] >= 500 && tally.restarts >= 100, "{tally:?}");
    for refusal in ["Denied", "InUse", "NoSuchOrganisation", "NoSuchSignIn", "NoSuchUser", "VersionMismatch"] {
        assert!(tally.refused.contains_key(&(STAFF.into(), refusal.into())), "never {refusal}: {:?}", tally.refused);
    }
}
