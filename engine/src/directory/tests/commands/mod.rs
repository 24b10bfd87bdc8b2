//! The list of the directory's commands, with all that tests need to know about each: one [`Entry`] a command, in the
//! file of its topic. Transcripts, golden bytes, the order of refusals and random runs all read this list.

/// A row whose reason is in the command: `row!(CreateVenue, "OutOfBounds", |ask| ask.name.clear())`, with a change to
/// the state before it if one is needed.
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
mod catalogue;
mod cluster;
mod group;
mod scaling;
mod identity;
mod settings;
mod showtimes;
mod staff;

use super::script::{self, Words};
use super::*;
use crate::test_rng::SeededRng;
use crate::directory::model::Model;
use crate::precedence::{Case, Row, in_order, sorted_samples};
use std::mem::discriminant;
use std::sync::LazyLock;

/// What tests know about one command.
pub(super) struct Entry {
    /// Its word in transcripts.
    pub(super) verb: &'static str,
    /// Makes it from a line with that word.
    read: fn(&Words) -> DirectoryCommand,
    /// Examples whose bytes are pinned, so they never change. Each has its turn: the samples of all commands are applied
    /// in that order, and all succeed. The hundreds of a turn are the level that the sample came with.
    samples: Vec<(u32, DirectoryCommand)>,
    /// Forms that succeed in the state of [`base`], each with what it needs besides.
    granted: Vec<(DirectoryCommand, Prepare)>,
    /// Every reason to refuse those forms.
    refused: fn() -> Vec<DirectoryRow>,
    /// Makes a random one.
    draw: fn(&mut SeededRng, &Model) -> DirectoryCommand,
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
        scaling::entries(),
        staff::entries(),
    ];
    in_order(topics.into_iter().flatten(), |entry| &entry.samples[0].1)
});

/// The command of a line of a transcript.
pub(super) fn read(verb: &str, words: &Words) -> DirectoryCommand {
    let (_, entry) =
        ENTRIES.iter().find(|(_, entry)| entry.verb == verb).unwrap_or_else(|| panic!("no such verb: {verb}"));
    (entry.read)(words)
}

/// The samples of all commands, each in its turn.
pub(in crate::directory) fn samples() -> Vec<DirectoryCommand> {
    sorted_samples(ENTRIES.iter().flat_map(|(_, entry)| &entry.samples))
}

/// The samples that came with a level.
pub(super) fn samples_of_level(level: u32) -> Vec<DirectoryCommand> {
    sorted_samples(ENTRIES.iter().flat_map(|(_, entry)| &entry.samples).filter(|(turn, _)| turn / 100 == level))
}

/// Every command in forms that succeed, with every reason to refuse them.
pub(super) fn cases() -> Vec<Case<Directory, DirectoryCommand>> {
    let forms = ENTRIES.iter().flat_map(|(_, entry)| entry.granted.iter().cloned().map(move |form| (entry, form)));
    forms.map(|(entry, (command, prepare))| Case { rows: (entry.refused)(), command, prepare }).collect()
}

/// A random command of the same kind as this one.
pub(in crate::directory) fn random(like: &DirectoryCommand, dice: &mut SeededRng, model: &Model) -> DirectoryCommand {
    let is_like = |(_, entry): &&(&str, Entry)| discriminant(&entry.samples[0].1) == discriminant(like);
    let (_, entry) = ENTRIES.iter().find(is_like).expect("every command has an entry");
    (entry.draw)(dice, model)
}

/// Two organisations, the first with a venue, two events and a showtime; two users; three nodes.
pub(super) fn base() -> Directory {
    let mut directory = Directory::with_bounds(GroupId::DIRECTORY, Bounds::SMALL);
    let groups = DirectoryCommand::SetGroups(SetGroups { expected_version: Some(0), count: 2 });
    let (first, second) = (OrganisationId(1), OrganisationId(2));
    let commands = [groups, organisation(), organisation(), create_venue(first), create_venue(second)];
    let events = [create_event(first, "Aida"), create_event(first, "Tosca"), schedule(1, 100, 1)];
    let rest = [user(10), user(11), node(1), node(2), node(3), place(1, &[1]), sink("broker")];
    for command in commands.into_iter().chain(events).chain(rest) {
        run(&mut directory, command).unwrap();
    }
    directory
}

fn dependent(row: DirectoryRow) -> DirectoryRow {
    DirectoryRow { is_dependent: true, ..row }
}

fn apart(row: DirectoryRow, incompatible_with: &'static [&'static str]) -> DirectoryRow {
    DirectoryRow { incompatible_with: apart, ..row }
}

pub(super) fn ask(
    directory: &mut Directory,
    request: Option<RequestId>,
    command: DirectoryCommand,
) -> Result<Outcome, Refusal> {
    directory.apply(Timestamp(1_000), &[Envelope { request, command }]).remove(0).result
}

fn run(directory: &mut Directory, command: DirectoryCommand) -> Result<Outcome, Refusal> {
    ask(directory, None, command)
}

fn organisation() -> DirectoryCommand {
    DirectoryCommand::CreateOrganisation(CreateOrganisation { by: ADMIN, name: "Opera".into() })
}

fn user(id: u128) -> DirectoryCommand {
    let (email, password_hash, name) = (format!("u{id}@example.org"), String::new(), String::new());
    DirectoryCommand::CreateUser(CreateUser { user: UserId(id), email, password_hash, name })
}

fn node(id: u64) -> DirectoryCommand {
    let node = NodeNumber(id);
    DirectoryCommand::RegisterNode(RegisterNode { node, expected_version: None, address: "a:1".into(), incarnation: 1 })
}

fn place(group: u32, voters: &[u64]) -> DirectoryCommand {
    let voters = voters.iter().copied().map(NodeNumber).collect();
    DirectoryCommand::SetPlacement(SetPlacement { group: GroupId(group), expected_version: None, voters })
}

fn sink(name: &str) -> DirectoryCommand {
    DirectoryCommand::RegisterSink(RegisterSink { sink: name.into() })
}

/// Runs commands until one is refused because there is no room.
fn fill(directory: &mut Directory, command: impl Fn(u64) -> DirectoryCommand) {
    for number in 1_000..1_200 {
        if let Err(refusal) = run(directory, command(number)) {
            assert!(matches!(refusal, Refusal::AtCapacity { .. }), "{refusal:?}");
            return;
        }
    }
    panic!("there is no end to {:?}", command(0));
}

fn long(len: usize) -> String {
    "x".repeat(len)
}

fn nothing(_: &mut Directory) {}
