//! Test specifications of the directory's commands: one [`Entry`] per command, in one file per topic. Transcripts,
//! golden tests, refusal precedence tests and random runs all use this list.

/// A refusal case that modifies the command, as in `row!(CreateVenue, "OutOfBounds", |ask| ask.name.clear())`. An
/// optional state setup precedes the modification.
macro_rules! row {
    ($command:ident, $wanted:literal, |$ask:ident| $bend:expr) => {
        row!($command, $wanted, |_world| {}, |$ask| $bend)
    };
    ($command:ident, $wanted:literal, |$world:ident| $setup:expr, |$ask:ident| $bend:expr) => {
        DirectoryRow {
            wanted: $wanted,
            setup: |$world: &mut Directory| {
                let _ = $setup;
            },
            mutate: |command: &mut DirectoryCommand| {
                let DirectoryCommand::$command($ask) = command else { unreachable!("another command") };
                let _ = $bend;
            },
            is_dependent: false,
            incompatible_with: &[],
        }
    };
}

mod amend;
mod any;
mod backup;
mod catalogue;
mod cluster;
mod demand;
mod group;
mod identity;
mod jobs;
mod rooms;
mod scaling;
mod settings;
mod showtimes;
mod staff;
mod tours;

use super::script::{self, LineArgs};
use super::*;
use crate::directory::model::Model;
use crate::testing::precedence::{Case, Row, in_order, sorted_samples};
use crate::testing::rng::SeededRng;
use std::mem::discriminant;
use std::sync::LazyLock;

/// The test specification of one command.
pub(super) struct Entry {
    /// The command's verb in transcripts.
    pub(super) verb: &'static str,
    /// Parses the command from a transcript line.
    read: fn(&LineArgs) -> DirectoryCommand,
    /// Golden samples, whose bytes must never change. The samples of all commands are applied in order of their
    /// numbers, and all succeed. The hundreds digit is the level that introduced the sample.
    samples: Vec<(u32, DirectoryCommand)>,
    /// Instances that succeed in the state of [`base_state`], each with its extra setup.
    valid_cases: Vec<(DirectoryCommand, Prepare)>,
    /// Every refusal case for those instances.
    refusal_cases: fn() -> Vec<DirectoryRow>,
    /// Generates a random instance.
    generate: fn(&mut SeededRng, &Model) -> DirectoryCommand,
}

type Prepare = fn(&mut Directory);
type DirectoryRow = Row<Directory, DirectoryCommand>;

/// Every command by its name, in the order of [`DirectoryCommand`].
pub(super) static ENTRIES: LazyLock<Vec<(&str, Entry)>> = LazyLock::new(|| {
    let topics = [
        group::entries(),
        cluster::entries(),
        catalogue::entries(),
        showtimes::entries(),
        identity::entries(),
        amend::entries(),
        settings::entries(),
        backup::entries(),
        scaling::entries(),
        staff::entries(),
        rooms::entries(),
        jobs::entries(),
        tours::entries(),
        demand::entries(),
    ];
    in_order(topics.into_iter().flatten(), |entry| &entry.samples[0].1)
});

/// Parses a command from a transcript line.
pub(super) fn read(verb: &str, words: &LineArgs) -> DirectoryCommand {
    let (_, entry) =
        ENTRIES.iter().find(|(_, entry)| entry.verb == verb).unwrap_or_else(|| panic!("no such verb: {verb}"));
    (entry.read)(words)
}

/// The samples of all commands, in application order.
pub(in crate::directory) fn samples() -> Vec<DirectoryCommand> {
    sorted_samples(ENTRIES.iter().flat_map(|(_, entry)| &entry.samples))
}

/// The samples introduced at a level.
pub(super) fn samples_of_level(level: u32) -> Vec<DirectoryCommand> {
    sorted_samples(ENTRIES.iter().flat_map(|(_, entry)| &entry.samples).filter(|(turn, _)| turn / 100 == level))
}

/// Valid instances of every command, with all their refusal cases.
pub(super) fn cases() -> Vec<Case<Directory, DirectoryCommand>> {
    let forms = ENTRIES.iter().flat_map(|(_, entry)| entry.valid_cases.iter().cloned().map(move |form| (entry, form)));
    forms.map(|(entry, (command, prepare))| Case { rows: (entry.refusal_cases)(), command, prepare }).collect()
}

/// A random command of the same kind as this one.
pub(in crate::directory) fn random(like: &DirectoryCommand, dice: &mut SeededRng, model: &Model) -> DirectoryCommand {
    let is_like = |(_, entry): &&(&str, Entry)| discriminant(&entry.samples[0].1) == discriminant(like);
    let (_, entry) = ENTRIES.iter().find(is_like).expect("every command has an entry");
    (entry.generate)(dice, model)
}

/// Two organisations, the first with a venue, two events and a showtime; two users; three nodes.
pub(super) fn base_state() -> Directory {
    let mut directory = new_directory(Bounds::SMALL);
    let groups = DirectoryCommand::SetGroups(SetGroups { expected_version: Some(0), count: 2 });
    let first = OrganisationId(1);
    let second = OrganisationId(2);
    let commands = [groups, organisation("Opera"), organisation("Circus"), create_venue(first), create_venue(second)];
    let events = [create_event(first, "Aida"), create_event(first, "Tosca"), schedule(1, 100, 1)];
    let rest = [user(10), user(11), node(1), node(2), node(3), placement_command(1, &[1]), sink("broker")];
    for command in commands.into_iter().chain(events).chain(rest) {
        run(&mut directory, command).unwrap();
    }
    directory
}

fn dependent(row: DirectoryRow) -> DirectoryRow {
    DirectoryRow { is_dependent: true, ..row }
}

fn exclusive_with(row: DirectoryRow, incompatible_with: &'static [&'static str]) -> DirectoryRow {
    DirectoryRow { incompatible_with, ..row }
}

pub(super) fn apply_request(
    directory: &mut Directory,
    request: Option<RequestId>,
    command: DirectoryCommand,
) -> Result<Outcome, Refusal> {
    directory.apply(Timestamp(1_000), &[Envelope { request, command }]).remove(0).result
}

fn run(directory: &mut Directory, command: DirectoryCommand) -> Result<Outcome, Refusal> {
    apply_request(directory, None, command)
}

fn organisation(name: &str) -> DirectoryCommand {
    DirectoryCommand::CreateOrganisation(CreateOrganisation { by: ADMIN, name: name.into() })
}

fn user(id: u128) -> DirectoryCommand {
    let email = format!("u{id}@example.org");
    let password_hash = String::new();
    let name = String::new();
    DirectoryCommand::CreateUser(CreateUser { user: UserId(id), email, password_hash, name })
}

fn node(id: u64) -> DirectoryCommand {
    let node = NodeNumber(id);
    DirectoryCommand::RegisterNode(RegisterNode { node, expected_version: None, address: "a:1".into(), incarnation: 1 })
}

fn placement_command(group: u32, voters: &[u64]) -> DirectoryCommand {
    let voters = voters.iter().copied().map(NodeNumber).collect();
    DirectoryCommand::SetPlacement(SetPlacement { group: GroupId(group), expected_version: None, voters })
}

fn sink(name: &str) -> DirectoryCommand {
    DirectoryCommand::RegisterSink(RegisterSink { sink: name.into() })
}

/// Runs commands until one is refused because a limit is reached.
fn fill_to_limit(directory: &mut Directory, command: impl Fn(u64) -> DirectoryCommand) {
    for number in 1_000..1_200 {
        if let Err(refusal) = run(directory, command(number)) {
            assert!(matches!(refusal, Refusal::AtCapacity { .. }), "{refusal:?}");
            return;
        }
    }
    panic!("there is no end to {:?}", command(0));
}

fn text_of_len(len: usize) -> String {
    "x".repeat(len)
}

fn no_setup(_: &mut Directory) {}
