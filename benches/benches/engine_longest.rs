//! Worst-case latency of single commands, by wall time. A command that affects many waiting users, or a search that
//! finds nothing, must not block its group.
//!
//! Run `cargo bench -p vestibule-benches --bench engine_longest [-- waitlist | joins | wheelchair | requests]`. Without
//! a name, all cases run. Each prints one line. Other processes inflate the results, so use real-time priority (`chrt
//! -f 1`).

use std::sync::Arc;
use std::time::{Duration, Instant};
use vestibule_engine::*;

/// The production allocator, so that the results apply to the real binary.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const GROUP: GroupId = GroupId(1);
const SHOWTIME: ShowtimeId = ShowtimeId::new(GROUP, 1);
const CATEGORIES: u16 = 4;
const SEATS_A_ROW: u32 = 40;
const ROWS_A_SECTION: u32 = 75;
const SEATS: u32 = 60_000;
/// Seats that one command blocks or unblocks.
const SEATS_A_COMMAND: usize = 10_000;
const JOINS: u128 = 4_000_000;
const REQUESTS: u128 = 1_000_000;

/// A grid of sections, each with 75 rows of 40 seats. The first seat of each row has `flags`.
fn layout(seats: u32, flags: u8) -> Arc<SeatMap> {
    let seat = |section: u32, row: u32, number: u32| Seat {
        number: number.to_string(),
        guid: format!("{section}-{row}-{number}"),
        x: (number * 1_000 + 50_000 * (section % 5)) as i32,
        y: (row * 1_000 + 80_000 * (section / 5)) as i32,
        category: CategoryId(section as u16 % CATEGORIES),
        flags: if number == 1 { flags } else { 0 },
    };
    let row = |section: u32, row: u32| SeatRow {
        name: row.to_string(),
        seats: (1..=SEATS_A_ROW).map(|number| seat(section, row, number)).collect(),
    };
    let section = |section: u32| Section {
        name: format!("S{section}"),
        rows: (1..=ROWS_A_SECTION).map(|number| row(section, number)).collect(),
    };
    let sections = (0..seats.div_ceil(SEATS_A_ROW * ROWS_A_SECTION)).map(section).collect();
    let category = |number: u16| Category { name: format!("C{number}"), color: String::new() };
    let categories = (0..CATEGORIES).map(category).collect();
    Arc::new(SeatMap::new("Bench".into(), categories, sections, Vec::new()).expect("a sound plan"))
}

/// A public sale with a waitlist.
fn sale() -> Sale {
    Sale {
        method: Method::Passthrough,
        opens_at: Some(Timestamp(0)),
        waitlist: true,
        seats_per_hold_max: 100,
        seats_per_buyer_max: 100,
        ..Sale::default()
    }
}

struct Group {
    shard: Shard,
    now: Timestamp,
}

impl Group {
    fn new(seat_map: Arc<SeatMap>, sale: Sale) -> Self {
        let mut group = Self { shard: Shard::new(GROUP), now: Timestamp(1_000) };
        group.time_command(ShardCommand::CreateShowtime(CreateShowtime {
            showtime: SHOWTIME,
            organisation: OrganisationId(1),
            seat_map,
            prices: vec![Money { amount: 5_000, currency: Currency(*b"EUR") }; usize::from(CATEGORIES)],
            sale,
            draw_secret: [7; 32],
        }));
        group
    }

    fn apply(&mut self, request: Option<RequestId>, command: ShardCommand) -> (Duration, Result<Outcome, Refusal>) {
        let begun = Instant::now();
        let reply = self.shard.apply(self.now, &[Envelope { request, command }]).remove(0);
        (begun.elapsed(), reply.result)
    }

    fn time_command(&mut self, command: ShardCommand) -> Duration {
        let (took, result) = self.apply(None, command);
        result.expect("the benchmark sends valid commands");
        took
    }

    /// Processes deadlines step by step until none is due within a second of log time. Returns the timings as text.
    fn process_deadlines(&mut self) -> String {
        let mut steps = Vec::new();
        while let Some(due) = self.shard.next_due().filter(|due| due.0 <= self.now.0 + 1_000) {
            self.now = due;
            steps.push(self.time_command(ShardCommand::Tick));
        }
        let mean = steps.iter().sum::<Duration>() / (steps.len() as u32).max(1);
        format!(
            "then {} steps, mean {mean:.2?}, longest {:.2?}",
            steps.len(),
            steps.iter().max().copied().unwrap_or_default()
        )
    }
}

/// Blocks seats in batches of the maximum command size.
fn block(group: &mut Group, seats: impl Iterator<Item = u32>) {
    let seats: Vec<SeatId> = seats.map(SeatId).collect();
    for some in seats.chunks(SEATS_A_COMMAND) {
        let seats = some.to_vec();
        let reason = "kept".to_owned();
        group.time_command(ShardCommand::BlockSeats(BlockSeats { showtime: SHOWTIME, seats, reason, channel: None }));
    }
}

fn unblock(seats: impl Iterator<Item = u32>) -> ShardCommand {
    ShardCommand::UnblockSeats(UnblockSeats { showtime: SHOWTIME, seats: seats.map(SeatId).collect() })
}

/// A showtime without free seats, and as many waiting users as there are seats.
fn sold_out(quantity: u32, is_by_category: bool) -> Group {
    let mut group = Group::new(layout(SEATS, 0), sale());
    block(&mut group, 0..SEATS);
    for user in 1..=u128::from(SEATS) {
        let category = is_by_category.then(|| format!("C{}", user % u128::from(CATEGORIES)));
        let user = UserId(user);
        group.time_command(ShardCommand::JoinWaitlist(JoinWaitlist {
            showtime: SHOWTIME,
            user,
            quantity,
            category,
            together: false,
        }));
    }
    group
}

fn waitlist() {
    let mut group = sold_out(1, false);
    let took = group.time_command(unblock(0..SEATS_A_COMMAND as u32));
    println!("{SEATS_A_COMMAND} seats come free, {SEATS} wait for one: {took:.2?}, {}", group.process_deadlines());
    group.now.0 += 400_000;
    let took = group.time_command(ShardCommand::Tick);
    println!("all those offers expire: {took:.2?}, {}", group.process_deadlines());

    let mut group = sold_out(2, true);
    let took = group.time_command(unblock((0..SEATS_A_COMMAND as u32).map(|seat| 2 * seat)));
    println!(
        "every other seat of {} comes free, two wanted: {took:.2?}, {}",
        2 * SEATS_A_COMMAND,
        group.process_deadlines()
    );

    let mut group = sold_out(1, false);
    let offers = |waitlist| {
        let patch = SalePatch { waitlist: Some(waitlist), ..SalePatch::default() };
        ShardCommand::UpdateSale(UpdateSale { showtime: SHOWTIME, patch })
    };
    group.time_command(offers(false));
    for from in (0..SEATS).step_by(SEATS_A_COMMAND) {
        group.time_command(unblock(from..from + SEATS_A_COMMAND as u32));
    }
    let took = group.time_command(offers(true));
    println!("the waitlist begins, {SEATS} wait and all is free: {took:.2?}, {}", group.process_deadlines());
}

fn joins() {
    let sale = Sale { method: Method::Draw, prequeue_at: Some(Timestamp(0)), opens_at: None, ..Sale::default() };
    let mut group = Group::new(layout(3_000, 0), sale);
    let mut all = Duration::ZERO;
    let mut longest = (Duration::ZERO, 0);
    for number in 1..=JOINS {
        let id = number.wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835);
        let join = ShardCommand::JoinQueue(JoinQueue { showtime: SHOWTIME, user: UserId(id) });
        let (took, result) = group.apply(Some(RequestId(id)), join);
        result.expect("the join is accepted");
        all += took;
        longest = longest.max((took, number));
        // Rows are written now and then, as a checkpoint would.
        if number % 100_000 == 0 {
            group.shard.drain_dirty();
        }
    }
    println!("{JOINS} join: mean {:.2?}, longest {:.2?}, number {}", all / JOINS as u32, longest.0, longest.1);
}

fn wheelchair() {
    let wish = |quantity| {
        let best =
            BestSeats { quantity, category: None, section: None, accessible: true, companion: false, together: false };
        let user = UserId(5);
        let choice = SeatChoice::Best(best);
        ShardCommand::HoldSeats(HoldSeats { showtime: SHOWTIME, user, ticket: None, channel: None, choice })
    };
    let cases = [
        ("half taken, no wheelchair space", SEATS, 0, true, 2),
        ("half taken, all wheelchair spaces taken", SEATS, SEAT_WHEELCHAIR, true, 2),
        ("all free, no wheelchair space", 198_000, 0, false, 100),
    ];
    for (what, seats, flags, is_half_taken, quantity) in cases {
        let mut group = Group::new(layout(seats, flags), sale());
        if is_half_taken {
            block(&mut group, (0..seats).step_by(2));
        }
        // The group is new, so that the search cannot reuse an earlier result.
        let (took, result) = group.apply(None, wish(quantity));
        assert!(matches!(result, Err(Refusal::NoSeatsFit)), "{result:?}");
        println!("best {quantity} of {seats} with a wheelchair space, {what}: {took:.2?}");
    }
}

fn requests() {
    let mut group = Group::new(layout(3_000, 0), sale());
    for number in 1..=REQUESTS {
        group.apply(Some(RequestId(number)), ShardCommand::Tick).1.expect("a tick is never refused");
    }
    group.now.0 += 25 * 3_600_000;
    let took: Vec<Duration> = (0..600).map(|_| group.time_command(ShardCommand::Tick)).collect();
    let longest = took.iter().max().copied().unwrap_or_default();
    println!("a tick 25 h after {REQUESTS} remembered requests: {:.2?}; longest of 600: {longest:.2?}", took[0]);
}

fn main() {
    let wanted = std::env::args().skip(1).find(|arg| !arg.starts_with("--"));
    let benches: [(&str, fn()); 4] =
        [("waitlist", waitlist), ("joins", joins), ("wheelchair", wheelchair), ("requests", requests)];
    let chosen: Vec<_> =
        benches.iter().filter(|(name, _)| wanted.as_deref().is_none_or(|wanted| wanted == *name)).collect();
    assert!(!chosen.is_empty(), "there is no {wanted:?}");
    chosen.into_iter().for_each(|(_, bench)| bench());
}
