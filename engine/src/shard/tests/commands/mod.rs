//! Test specifications of a shard's commands: one [`Entry`] per command, in one file per topic. Transcripts, golden
//! tests, command mutation tests, refusal precedence tests and random runs all use this list.

/// A refusal case: a setup script and a modification of the command.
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
mod corrections;
pub(super) mod counter;
mod group;
mod holds;
pub(super) mod identity;
mod jobs;
mod money;
mod notifications;
mod passes;
pub(super) mod pricing;
mod queue;
mod relays;
pub(super) mod review;
pub(super) mod rooms;
mod sale;
mod settings;
mod shop_data;
pub(super) mod tours;
mod transactions;

use super::*;
use crate::shard::model::{Model, ModelShowtime, ModelTicketState};
use crate::testing::precedence::{Case, Row, in_order, sorted_samples};
use crate::testing::rng::SeededRng;
use any::Targets;
pub(super) use passes::{create_with_wheelchair_space, reserve_accessible_seats};
use std::sync::LazyLock;

/// The test specification of one command.
pub(super) struct Entry {
    /// The command's verb in transcripts.
    pub(super) verb: &'static str,
    /// Parses the command from a transcript line.
    read: fn(Line<'_>) -> ShardCommand,
    /// Golden samples, whose bytes must never change. The samples of all commands are applied in order of their
    /// numbers, and most are valid at that point.
    samples: Vec<(u32, ShardCommand)>,
    /// Instances that succeed in the state of [`base_state`], each with its extra setup.
    valid_cases: Vec<(ShardCommand, Prepare)>,
    /// Every refusal case for one of those instances.
    refusal_cases: fn(&ShardCommand) -> Vec<ShardRow>,
    /// The command's relative frequency in random runs. A command with weight 0 is tested in separate runs.
    pub(super) weight: u64,
    /// Whether the command could have an effect now. If not, it is rarely generated.
    may_have_effect: fn(&Model, &ModelShowtime) -> bool,
    /// Generates a random instance.
    generate: fn(&mut SeededRng, &Model, &Targets) -> ShardCommand,
}

/// A line of a transcript, without its time and verb.
pub(super) struct Line<'a> {
    /// The arguments other than the options below.
    pub(super) words: &'a [&'a str],
    pub(super) who: &'a str,
    pub(super) user: UserId,
    pub(super) showtime: ShowtimeId,
    /// The ticket that the line names, or else the user's.
    pub(super) ticket: Option<TicketNumber>,
    /// Like `ticket`, but defaults to a nonexistent ticket.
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
        shop_data::entries(),
        amend::entries(),
        transactions::entries(),
        corrections::entries(),
        passes::entries(),
        pricing::entries(),
        counter::entries(),
        notifications::entries(),
        relays::entries(),
        identity::entries(),
        rooms::entries(),
        jobs::entries(),
        tours::entries(),
        settings::entries(),
        review::entries(),
    ];
    in_order(topics.into_iter().flatten(), |entry| &entry.samples[0].1)
});

/// Parses a command from a transcript line.
pub(super) fn read(verb: &str, line: Line<'_>) -> ShardCommand {
    let (_, entry) =
        ENTRIES.iter().find(|(_, entry)| entry.verb == verb).unwrap_or_else(|| panic!("no such verb: {verb}"));
    (entry.read)(line)
}

/// Parses `who verb words…`, without options, for the first showtime.
pub(super) fn read_plain(text: &str) -> ShardCommand {
    let words: Vec<&str> = text.split(' ').collect();
    let who = words[0];
    let user = user_id(words[0]);
    let verb = words[1];
    let words = &words[2..];
    let showtime = SHOWTIME;
    let known = TICKET;
    let area = AreaId(0);
    read(
        verb,
        Line {
            words,
            who,
            user,
            showtime,
            ticket: Default::default(),
            known,
            channel: Default::default(),
            area,
            price: Default::default(),
            capacity: Default::default(),
            blocked: Default::default(),
        },
    )
}

/// The samples of all commands, in application order.
pub(super) fn samples() -> Vec<ShardCommand> {
    sorted_samples(ENTRIES.iter().flat_map(|(_, entry)| &entry.samples))
}

/// Valid instances of every command, with all their refusal cases.
pub(super) fn cases() -> Vec<Case<World, ShardCommand>> {
    let forms = ENTRIES.iter().flat_map(|(_, entry)| entry.valid_cases.iter().cloned().map(move |form| (entry, form)));
    forms.map(|(entry, (command, prepare))| Case { rows: (entry.refusal_cases)(&command), command, prepare }).collect()
}

/// A random command, usually one that can have an effect on an existing showtime.
pub(super) fn random(dice: &mut SeededRng, model: &Model) -> ShardCommand {
    random_among(dice, model, any_entry)
}

/// Like [`random`], for the commands with these names and weights.
pub(super) fn random_of_mix(dice: &mut SeededRng, model: &Model, mix: &[(&str, usize)]) -> ShardCommand {
    let names: Vec<&str> = mix.iter().flat_map(|&(name, weight)| vec![name; weight]).collect();
    random_among(dice, model, |dice| {
        let name = dice.pick(&names);
        ENTRIES.iter().find(|entry| entry.0 == name).unwrap()
    })
}

fn random_among(
    dice: &mut SeededRng,
    model: &Model,
    any_entry: impl Fn(&mut SeededRng) -> &'static (&'static str, Entry),
) -> ShardCommand {
    let known: Vec<ShowtimeId> = model.shows.keys().copied().collect();
    let unknown = ShowtimeId::new(GROUP, 9);
    loop {
        let showtime = if known.is_empty() || dice.one_in(100) { unknown } else { dice.pick(&known) };
        let (name, entry) = any_entry(dice);
        let may_have_effect = |id| model.shows.get(&id).is_some_and(|show| (entry.may_have_effect)(model, show));
        if may_have_effect(showtime) || may_have_effect(model.queue_of(showtime)) || dice.one_in(12) {
            let of = Targets::pick(dice, model, name, showtime);
            return (entry.generate)(dice, model, &of);
        }
    }
}

/// A random relay or notification command.
pub(super) fn random_of_topic(dice: &mut SeededRng, model: &Model, is_of_relays: bool) -> ShardCommand {
    static TOPICS: LazyLock<[Vec<Entry>; 2]> = LazyLock::new(|| [notifications::entries(), relays::entries()]);
    let topic = &TOPICS[usize::from(is_of_relays)];
    let entry = dice.pick(&Vec::from_iter(topic.iter().flat_map(|entry| vec![entry; entry.weight as usize])));
    let showtime = ShowtimeId::new(GROUP, 1 + dice.below(2));
    let of = Targets::pick(dice, model, "", showtime);
    (entry.generate)(dice, model, &of)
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

pub(super) fn create_showtime_command(sale: Sale) -> ShardCommand {
    ShardCommand::CreateShowtime(CreateShowtime {
        showtime: showtime_id(),
        organisation: OrganisationId(1),
        seat_map: small_venue(),
        prices: vec![eur(5_000), eur(3_000), eur(1_000)],
        sale,
        draw_secret: [9; 32],
    })
}

/// A queue with a waitlist. Ann is admitted and holds A1; Bob is waiting; Dan's ticket has ended; Eve is admitted and
/// has ordered A3 and A4.
pub(super) fn base_state() -> World {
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

fn exclusive_with(row: ShardRow, incompatible_with: &'static [&'static str]) -> ShardRow {
    ShardRow { incompatible_with, ..row }
}

/// A refusal case that needs a setup function as well as a script.
fn with_setup(row: ShardRow, setup: fn(&mut World)) -> ShardRow {
    ShardRow { setup, ..row }
}

pub(super) fn script(world: &mut World, lines: &str) {
    for line in lines.split(';').map(str::trim).filter(|line| !line.is_empty()) {
        let right = world.run(line);
        assert!(!right.starts_with("refused"), "{line} => {right}");
    }
}

pub(super) fn apply_request(
    world: &mut World,
    request: Option<RequestId>,
    command: ShardCommand,
) -> Result<Outcome, Refusal> {
    world.shard.apply(world.shard.now(), &[Envelope { request, command }]).remove(0).result
}

/// Cancels the showtime, and leaves it as it is until a step reaches its baskets.
fn cancel_but_keep_baskets(world: &mut World) {
    let showtime = showtime_id();
    let args = CancelShowtime { showtime, reason: "Storm".into() };
    world.shard.cancel_showtime(&args, &mut crate::group_state::Events::default()).unwrap();
    for (at, due) in Vec::from_iter(world.shard.basket_release_deadlines()) {
        world.shard.deadlines.remove(at, due);
    }
}

fn unknown_showtime() -> ShowtimeId {
    ShowtimeId::new(GROUP, 9)
}

fn seats(labels: &[&str]) -> Vec<SeatId> {
    labels.iter().map(|label| seat_id(label)).collect()
}

fn text_of_len(len: usize) -> String {
    "x".repeat(len)
}

fn set_method(world: &mut World, method: Method) {
    let showtime = world.shard.showtimes.get_mut(&showtime_id()).unwrap();
    let sale = Sale { method, ..showtime.sale().clone() };
    showtime.set_sale(sale);
}

fn no_setup(_: &mut World) {}

fn text() -> String {
    "some text".to_owned()
}

/// The hold that a line names first, such as `h1`.
fn parse_hold(words: &[&str]) -> HoldId {
    HoldId::new(GROUP, words[0][1..].parse().unwrap())
}

/// The value of a word like `name=value`.
fn value_of<'a>(words: &[&'a str], name: &str) -> Option<&'a str> {
    words.iter().find_map(|word| word.strip_prefix(name)?.strip_prefix('='))
}

fn has_ticket(show: &ModelShowtime, is_wanted: fn(&ModelTicketState) -> bool) -> bool {
    show.tickets.iter().any(|ticket| is_wanted(&ticket.at))
}

fn has_shopper(show: &ModelShowtime) -> bool {
    has_ticket(show, |at| matches!(at, ModelTicketState::Shopping(_)))
}

/// Whether the showtime's queue has yet to open.
fn is_before_opening(show: &ModelShowtime) -> bool {
    matches!(show.state, QueueState::Scheduled | QueueState::Prequeue)
}
