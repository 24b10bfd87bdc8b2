//! The list of a shard's commands, with all that tests need to know about each: one [`Entry`] a command, in the file of
//! its topic. Transcripts, golden bytes, bent commands, the order of refusals and random runs all read this list.

/// A row: a script that prepares the state, and a change to the command.
macro_rules! row {
    ($command:ident, $wanted:literal, |$ask:ident| $bend:expr) => {
        row!($command, $wanted, "", |$ask| $bend)
    };
    ($command:ident, $wanted:literal, $script:literal, |$ask:ident| $bend:expr) => {
        ShardRow {
            wanted: $wanted,
            setup: |world: &mut World| script(world, $script),
            mutate: |command: &mut ShardCommand| {
                let ShardCommand::$command($ask) = command else { unreachable!("another command") };
                let _ = $bend;
            },
            is_dependent: false,
            incompatible_with: &[],
        }
    };
}

mod amend;
pub(super) mod any;
mod group;
mod holds;
mod queue;
mod money;
pub(super) mod identity;
mod notifications;
mod relays;
mod sale;
mod transactions;

use super::*;
use crate::test_rng::SeededRng;
use crate::precedence::{Case, Row, in_order, sorted_samples};
use crate::shard::model::{ModelTicketState, Model, Show};
use any::Subject;
use std::sync::LazyLock;

/// What tests know about one command.
pub(super) struct Entry {
    /// Its word in transcripts.
    pub(super) verb: &'static str,
    /// Makes it from a line with that word.
    read: fn(Line<'_>) -> ShardCommand,
    /// Examples whose bytes are pinned, so they never change. Each has its turn: the samples of all commands are applied
    /// in that order, and most make sense then.
    samples: Vec<(u32, ShardCommand)>,
    /// Forms that succeed in the state of [`base`], each with what it needs besides.
    granted: Vec<(ShardCommand, Prepare)>,
    /// Every reason to refuse one of those forms.
    refused: fn(&ShardCommand) -> Vec<ShardRow>,
    /// How often a random run draws it. With 0 it has runs of its own.
    pub(super) weight: u64,
    /// Whether it could do anything now. If not, it is seldom drawn.
    may_matter: fn(&Model, &Show) -> bool,
    /// Makes a random one.
    draw: fn(&mut SeededRng, &Model, &Subject) -> ShardCommand,
}

/// A line of a transcript, without its time and verb.
pub(super) struct Line<'a> {
    /// The words that are none of the options below.
    pub(super) words: &'a [&'a str],
    pub(super) who: &'a str,
    pub(super) user: UserId,
    pub(super) showtime: ShowtimeId,
    /// The ticket that the line names, or else the user's.
    pub(super) ticket: Option<TicketNumber>,
    /// The same, or else one that does not exist.
    pub(super) known: TicketNumber,
    pub(super) channel: Option<String>,
    pub(super) area: AreaId,
    pub(super) price: Option<Money>,
    pub(super) capacity: Option<u32>,
    pub(super) blocked: Option<u32>,
}

type ShardRow = Row<World, ShardCommand>;
type Prepare = fn(&mut World);

const SHOWTIME: ShowtimeId = ShowtimeId::new(GROUP, 1);
const USER: UserId = UserId(1);
const TICKET: TicketNumber = TicketNumber(1);
const HOLD: HoldId = HoldId::new(GROUP, 1);
const ORDER: OrderId = OrderId::new(GROUP, 1);

/// Every command by its name, in the order of [`ShardCommand`].
pub(super) static ENTRIES: LazyLock<Vec<(&str, Entry)>> = LazyLock::new(|| {
    let topics = [
        group::entries(),
        sale::entries(),
        queue::entries(),
        holds::entries(),
        money::entries(),
        amend::entries(),
        transactions::entries(),
        notifications::entries(),
        relays::entries(),
        identity::entries(),
    ];
    in_order(topics.into_iter().flatten(), |entry| &entry.samples[0].1)
});

/// The command of a line of a transcript.
pub(super) fn read(verb: &str, line: Line<'_>) -> ShardCommand {
    let (_, entry) =
        ENTRIES.iter().find(|(_, entry)| entry.verb == verb).unwrap_or_else(|| panic!("no such verb: {verb}"));
    (entry.read)(line)
}

/// The samples of all commands, each in its turn.
pub(super) fn samples() -> Vec<ShardCommand> {
    sorted_samples(ENTRIES.iter().flat_map(|(_, entry)| &entry.samples))
}

/// Every command in forms that succeed, with every reason to refuse them.
pub(super) fn cases() -> Vec<Case<World, ShardCommand>> {
    let forms = ENTRIES.iter().flat_map(|(_, entry)| entry.granted.iter().cloned().map(move |form| (entry, form)));
    forms.map(|(entry, (command, prepare))| Case { rows: (entry.refused)(&command), command, prepare }).collect()
}

/// A random command: mostly one that can do something, for a showtime that exists.
pub(super) fn random(dice: &mut SeededRng, model: &Model) -> ShardCommand {
    let known: Vec<ShowtimeId> = model.shows.keys().copied().collect();
    let unknown = ShowtimeId::new(GROUP, 9);
    loop {
        let showtime = if known.is_empty() || dice.one_in(100) { unknown } else { dice.pick(&known) };
        let (name, entry) = any_entry(dice);
        if model.shows.get(&showtime).is_some_and(|show| (entry.may_matter)(model, show)) || dice.one_in(12) {
            let of = Subject::draw(dice, model, name, showtime);
            return (entry.draw)(dice, model, &of);
        }
    }
}

/// A random command of relays, or else of the post.
pub(super) fn random_of_topic(dice: &mut SeededRng, model: &Model, is_of_relays: bool) -> ShardCommand {
    static TOPICS: LazyLock<[Vec<Entry>; 2]> = LazyLock::new(|| [notifications::entries(), relays::entries()]);
    let topic = &TOPICS[usize::from(is_of_relays)];
    let entry = dice.pick(&Vec::from_iter(topic.iter().flat_map(|entry| vec![entry; entry.weight as usize])));
    let showtime = ShowtimeId::new(GROUP, 1 + dice.below(2));
    let of = Subject::draw(dice, model, "", showtime);
    (entry.draw)(dice, model, &of)
}

fn any_entry(dice: &mut SeededRng) -> &'static (&'static str, Entry) {
    let mut drawn = dice.below(ENTRIES.iter().map(|(_, entry)| entry.weight).sum());
    for named in ENTRIES.iter() {
        match drawn.checked_sub(named.1.weight) {
            Some(rest) => drawn = rest,
            None => return named,
        }
    }
    unreachable!("what was drawn is below the sum of the weights")
}

pub(super) fn created(sale: Sale) -> ShardCommand {
    ShardCommand::CreateShowtime(CreateShowtime {
        showtime: showtime_id(),
        organisation: OrganisationId(1),
        seat_map: small_venue(),
        prices: vec![eur(5_000), eur(3_000), eur(1_000)],
        sale,
        draw_secret: [9; 32],
    })
}

/// A line with a waitlist. Ann shops, with a hold of A1; Bob waits; Dan has a ticket that is over; Eve shops, and has
/// ordered her hold of A3 and A4.
pub(super) fn base() -> World {
    let mut world = World { is_checked: false, ..World::with_bounds(Bounds::SMALL) };
    script(
        &mut world,
        "0s org sale fifo waitlist=yes room=3 perhold=4 perbuyer=6 rate=6000; 0s ann join; 1s ann claim; 1s dan join; \
         1s dan leave; 2s eve join; 3s eve claim; 3s fay join; 3s bob join; 4s ann hold A1; 4s eve hold A3 A4; \
         4s eve order h2; 5s org tick",
    );
    world
}

fn dependent(row: ShardRow) -> ShardRow {
    ShardRow { is_dependent: true, ..row }
}

fn apart(row: ShardRow, incompatible_with: &'static [&'static str]) -> ShardRow {
    ShardRow { incompatible_with: apart, ..row }
}

/// A row whose state needs more than a script.
fn prepared(row: ShardRow, setup: fn(&mut World)) -> ShardRow {
    ShardRow { setup, ..row }
}

pub(super) fn script(world: &mut World, lines: &str) {
    for line in lines.split(';').map(str::trim).filter(|line| !line.is_empty()) {
        let right = world.run(line);
        assert!(!right.starts_with("refused"), "{line} => {right}");
    }
}

pub(super) fn ask(world: &mut World, request: Option<RequestId>, command: ShardCommand) -> Result<Outcome, Refusal> {
    world.shard.apply(world.shard.now(), &[Envelope { request, command }]).remove(0).result
}

fn another() -> ShowtimeId {
    ShowtimeId::new(GROUP, 9)
}

fn seats(labels: &[&str]) -> Vec<SeatId> {
    labels.iter().map(|label| seat_id(label)).collect()
}

fn long(len: usize) -> String {
    "x".repeat(len)
}

fn set_method(world: &mut World, method: Method) {
    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
    let sale = Sale { method, ..showtime.sale().clone() };
    showtime.set_sale(sale);
}

fn nothing(_: &mut World) {}

fn text() -> String {
    "some text".to_owned()
}

/// The hold that a line names first, such as `h1`.
fn hold_in(words: &[&str]) -> HoldId {
    HoldId::new(GROUP, words[0][1..].parse().unwrap())
}

/// The value of a word like `name=value`.
fn value_of<'a>(words: &[&'a str], name: &str) -> Option<&'a str> {
    words.iter().find_map(|word| word.strip_prefix(name)?.strip_prefix('='))
}

fn has_ticket(show: &Show, is_wanted: fn(&ModelTicketState) -> bool) -> bool {
    show.tickets.iter().any(|ticket| is_wanted(&ticket.at))
}

fn has_shopper(show: &Show) -> bool {
    has_ticket(show, |at| matches!(at, ModelTicketState::Shopping(_)))
}

/// Whether the opening of its line is still to come.
fn is_ahead(show: &Show) -> bool {
    matches!(show.state, QueueState::Scheduled | QueueState::Prequeue)
}
