//! Engine throughput, tail latency and memory: commands per CPU second, the p99 of finding the best four seats, and the
//! cost of 10,000,000 waiting buyers (memory per position, opening the draw, calling 100,000 at once).
//!
//! Also measures memory per venue seat, showtime seat and order, per past showtime (`old-shows`), per account
//! (`accounts`) and for an entrant's signals (`signals [ENTRANTS]`). Prints one line each. Linux only, because it reads the
//! resident set size and CPU time.

use std::num::NonZeroU64;
use std::sync::Arc;
use std::time::{Duration, Instant};
use vestibule_engine::*;

/// The production allocator, so that the results apply to the real binary.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const GROUP: GroupId = GroupId(1);
const SHOWTIME: ShowtimeId = ShowtimeId::new(GROUP, 1);
const BUYERS: u64 = 10_000_000;

fn resident() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find(|line| line.starts_with("VmRSS:")).unwrap_or_default();
    line.split_whitespace().nth(1).and_then(|kib| kib.parse::<u64>().ok()).unwrap_or(0) * 1_024
}

fn layout(rows: usize, across: usize) -> Arc<SeatMap> {
    let seat = |row: usize, number: usize| Seat {
        number: number.to_string(),
        guid: format!("{row}-{number}"),
        x: number as i32 * 500,
        y: row as i32 * 900,
        category: CategoryId(0),
        flags: if number == across / 2 { SEAT_GAP_AFTER } else { 0 },
    };
    let row =
        |row: usize| SeatRow { name: row.to_string(), seats: (1..=across).map(|number| seat(row, number)).collect() };
    let section = Section { name: "Stalls".into(), rows: (1..=rows).map(row).collect() };
    let category = Category { name: "Stalls".into(), color: String::new() };
    Arc::new(SeatMap::new("Bench".into(), vec![category], vec![section], Vec::new()).expect("a sound plan"))
}

fn apply_commands(shard: &mut Shard, at: u64, commands: Vec<ShardCommand>) {
    let batch: Vec<_> = commands.into_iter().map(|command| Envelope { request: None, command }).collect();
    for reply in shard.apply(Timestamp(at), &batch) {
        reply.result.expect("the benchmark sends valid commands");
    }
}

fn create(seat_map: Arc<SeatMap>, sale: Sale) -> Shard {
    let mut shard = Shard::new(GROUP);
    let command = ShardCommand::CreateShowtime(CreateShowtime {
        showtime: SHOWTIME,
        organisation: OrganisationId(1),
        seat_map,
        prices: vec![Money { amount: 5_000, currency: Currency(*b"EUR") }],
        sale,
        draw_secret: [7; 32],
    });
    // Evict events immediately, to measure the queue without its history.
    let limits = SetLimits { event_age_min: Some(Millis(0)), ..SetLimits::default() };
    apply_commands(&mut shard, 0, vec![command, ShardCommand::SetLimits(limits)]);
    shard
}

fn measure_queue() {
    let admission = Admission { rate_per_minute: 60_000_000, active_max: 100_000, ..Admission::default() };
    let prequeue_at = Some(Timestamp(0));
    let opens_at = Some(Timestamp(1_000_000_000));
    let sale = Sale { method: Method::Draw, prequeue_at, opens_at, admission, ..Sale::default() };
    let mut shard = create(layout(10, 10), sale);
    let before = resident();
    let started = Instant::now();
    for batch in 0..BUYERS / 1_000 {
        let user =
            |n: u64| UserId(u128::from(batch * 1_000 + n + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835));
        let joins = (0..1_000).map(|n| ShardCommand::JoinQueue(JoinQueue { showtime: SHOWTIME, user: user(n) }));
        apply_commands(&mut shard, 1 + batch, joins.collect());
        // Rows are written now and then, as a checkpoint would.
        if batch % 100 == 99 {
            shard.drain_dirty();
        }
    }
    let joined = started.elapsed();
    shard.drain_dirty();
    println!("joined: {BUYERS} in {joined:?}, {:.0} ns each", joined.as_nanos() as f64 / BUYERS as f64);
    println!("memory: {:.1} bytes a place, all told", (resident() - before) as f64 / BUYERS as f64);

    // Opening and admission are measured separately. In between, the concurrency limit is raised for the first burst.
    let update = |active_max: u32| {
        let patch = SalePatch { active_max: Some(active_max), ..SalePatch::default() };
        ShardCommand::UpdateSale(UpdateSale { showtime: SHOWTIME, patch })
    };
    let cursor =
        |shard: &Shard| shard.ask(GetShowtime(SHOWTIME)).expect("an answer").expect("the showtime exists").cursor;
    apply_commands(&mut shard, 1_999_998, vec![update(1)]);
    let started = (Instant::now(), thread_cpu_nanos());
    apply_commands(&mut shard, 1_999_999, vec![ShardCommand::OpenQueue(OpenQueue { showtime: SHOWTIME })]);
    let opened = (started.0.elapsed(), thread_cpu_nanos() - started.1);
    assert_eq!(cursor(&shard), 1);
    println!("opened the draw of {BUYERS} and called 1: {:?}, {} ns on the processor", opened.0, opened.1);
    let started = (Instant::now(), thread_cpu_nanos());
    apply_commands(&mut shard, 2_000_100, vec![update(100_000)]);
    let called = (started.0.elapsed(), thread_cpu_nanos() - started.1);
    assert_eq!(cursor(&shard), 100_000);
    println!("made room and called 99,999 at once: {:?}, {} ns on the processor", called.0, called.1);
    for step in 1..=3 {
        // All called buyers miss their claim deadline, and the next 100,000 are called.
        let started = Instant::now();
        apply_commands(&mut shard, 2_000_000 + step * 120_000, vec![ShardCommand::Tick]);
        println!("ended 100,000 claims and called 100,000: {:?}", started.elapsed());
    }
    let rows = Instant::now();
    let all = shard.rows();
    println!("rows: {} in {:?}", all.len(), rows.elapsed());
    drop(shard);
    let loading = Instant::now();
    let shard = Shard::load(GROUP, all.into_iter()).expect("the shard loads its own rows");
    println!("loaded: {:?}, {} joined", loading.elapsed(), BUYERS);
    drop(shard);
}

fn best() {
    let sale = Sale {
        method: Method::Passthrough,
        opens_at: Some(Timestamp(0)),
        seats_per_buyer_max: 10_000,
        ..Sale::default()
    };
    let mut shard = create(layout(600, 100), sale);
    let mut state = 1_u64;
    let mut coin = || {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        state >> 63 == 1
    };
    let hold = |user: u64, choice: SeatChoice| {
        ShardCommand::HoldSeats(HoldSeats {
            showtime: SHOWTIME,
            user: UserId(user.into()),
            ticket: None,
            channel: None,
            choice,
        })
    };
    for seat in (0..60_000).filter(|_| coin()) {
        apply_commands(&mut shard, 1, vec![hold(1 + u64::from(seat), SeatChoice::Named(vec![SeatId(seat)]))]);
    }
    // Each request takes the nearest seats, so later searches have to go further.
    let mut times: Vec<Duration> = Vec::new();
    for user in 0..2_500 {
        let wish = BestSeats {
            quantity: 4,
            category: None,
            section: None,
            accessible: false,
            companion: false,
            together: true,
        };
        let envelope = Envelope { request: None, command: hold(100_000 + user, SeatChoice::Best(wish)) };
        let started = Instant::now();
        let reply = shard.apply(Timestamp(2), std::slice::from_ref(&envelope)).remove(0);
        times.push(started.elapsed());
        if reply.result.is_err() {
            break;
        }
    }
    times.sort_unstable();
    let at = |share: f64| times[((times.len() - 1) as f64 * share) as usize];
    println!(
        "best 4 of 60,000 half sold: p50 {:?}, p99 {:?}, max {:?} over {} wishes",
        at(0.5),
        at(0.99),
        at(1.0),
        times.len()
    );
}

/// This thread's CPU time in nanoseconds, which excludes other processes.
fn thread_cpu_nanos() -> u64 {
    let text = std::fs::read_to_string("/proc/thread-self/schedstat").unwrap_or_default();
    text.split_whitespace().next().and_then(|nanos| nanos.parse().ok()).unwrap_or(0)
}

fn commands() {
    const COUNT: u64 = 60_000;
    let map = layout(600, 100);
    let kinds: [(&str, &dyn Fn(u64) -> ShardCommand); 2] = [
        ("hold", &|n| {
            let choice = SeatChoice::Named(vec![SeatId(n as u32)]);
            let user = UserId(u128::from(n) + 1);
            ShardCommand::HoldSeats(HoldSeats { showtime: SHOWTIME, user, ticket: None, channel: None, choice })
        }),
        ("hold, order, pay", &|n| {
            let user = UserId(u128::from(n / 3) + 1);
            let number = n / 3 + 1;
            match n % 3 {
                0 => {
                    let choice = SeatChoice::Named(vec![SeatId(n as u32 / 3)]);
                    ShardCommand::HoldSeats(HoldSeats { showtime: SHOWTIME, user, ticket: None, channel: None, choice })
                }
                1 => {
                    let email = "someone@example.org".to_owned();
                    ShardCommand::PlaceOrder(PlaceOrder { hold: HoldId::new(GROUP, number), user, email })
                }
                _ => ShardCommand::RecordPayment(RecordPayment {
                    order: OrderId::new(GROUP, number),
                    payment: PaymentId(number),
                    outcome: PaymentOutcome::Succeeded,
                    amount: Money { amount: 5_000, currency: Currency(*b"EUR") },
                }),
            }
        }),
    ];
    for (name, command) in kinds {
        let envelopes: Vec<_> = (0..COUNT)
            .map(|n| Envelope {
                request: Some(RequestId(u128::from(n + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835))),
                command: command(n),
            })
            .collect();
        let mut fastest = u64::MAX;
        for _ in 0..10 {
            let sale = Sale { method: Method::Passthrough, opens_at: Some(Timestamp(0)), ..Sale::default() };
            let mut shard = create(map.clone(), sale);
            shard.drain_dirty();
            let started = thread_cpu_nanos();
            for (batch, at) in envelopes.chunks(64).zip(2..) {
                let replies = shard.apply(Timestamp(at), batch);
                assert!(replies.iter().all(|reply| reply.result.is_ok()));
            }
            let rows = shard.drain_dirty();
            fastest = fastest.min(thread_cpu_nanos() - started);
            drop(rows);
        }
        let each = fastest as f64 / COUNT as f64;
        println!("{name}: {each:.0} ns a command on the processor, {:.2} M/s", 1_000.0 / each);
    }
}

/// Measures the memory used by venues, showtimes and orders.
fn venue_memory() {
    const SHOWS: u64 = 20;
    const SEATS: u64 = 20_000;
    let layout = codec::encode(&*layout(200, 100));
    // A node decodes the layout from each command, so commands never share one.
    let map = || Arc::new(codec::decode::<SeatMap>(&layout).expect("the encoded layout decodes"));
    // Use distinct names, because identical seat maps are deduplicated.
    let map_of = |show: u64| Arc::new(SeatMap { name: format!("Odeon {show}"), ..Arc::unwrap_or_clone(map()) });
    let tell = |of: &str, count: u64, before: u64| {
        println!("memory: {:.0} bytes {of}", (resident() - before) as f64 / count as f64);
    };

    let mut directory = Directory::new(GroupId::DIRECTORY);
    let by = UserId(1);
    let found = DirectoryCommand::CreateOrganisation(CreateOrganisation { by, name: "Odeon".into() });
    let venue = || {
        let organisation = OrganisationId(1);
        let map = map();
        DirectoryCommand::CreateVenue(CreateVenue {
            by,
            organisation,
            name: "Arena".into(),
            city: String::new(),
            country: String::new(),
            map,
        })
    };
    let mut send_to_directory = |command| {
        let reply = directory.apply(Timestamp(1), &[Envelope { request: None, command }]).remove(0);
        reply.result.expect("the benchmark sends valid commands");
    };
    send_to_directory(found);
    let before = resident();
    (0..SHOWS).for_each(|_| send_to_directory(venue()));
    tell("a seat of a venue", SHOWS * SEATS, before);

    for (of, has_history) in [("an order of two seats", false), ("the same on its first day", true)] {
        let mut shard = Shard::new(GROUP);
        if !has_history {
            let limits = SetLimits { event_age_min: Some(Millis(0)), ..SetLimits::default() };
            apply_commands(&mut shard, 0, vec![ShardCommand::SetLimits(limits)]);
        }
        let before = resident();
        let sale = Sale { method: Method::Passthrough, opens_at: Some(Timestamp(0)), ..Sale::default() };
        let create = |show| {
            ShardCommand::CreateShowtime(CreateShowtime {
                showtime: ShowtimeId::new(GROUP, show),
                organisation: OrganisationId(1),
                seat_map: map_of(show),
                prices: vec![Money { amount: 5_000, currency: Currency(*b"EUR") }],
                sale: sale.clone(),
                draw_secret: [7; 32],
            })
        };
        (1..=SHOWS).for_each(|show| apply_commands(&mut shard, 0, vec![create(show)]));
        shard.drain_dirty();
        if !has_history {
            tell("a seat of a venue's first performance", SHOWS * SEATS, before);
        }

        let before = resident();
        let mut requests = 0_u128;
        for order in 0..SHOWS * SEATS / 2 {
            let show = order / (SEATS / 2);
            let pair = (order % (SEATS / 2)) as u32;
            let showtime = ShowtimeId::new(GROUP, show + 1);
            let user = UserId(u128::from(order) + 1);
            let choice = SeatChoice::Named(vec![SeatId(2 * pair), SeatId(2 * pair + 1)]);
            let email = "someone@example.org".to_owned();
            let commands = [
                ShardCommand::HoldSeats(HoldSeats { showtime, user, ticket: None, channel: None, choice }),
                ShardCommand::PlaceOrder(PlaceOrder { hold: HoldId::new(GROUP, order + 1), user, email }),
                ShardCommand::RecordPayment(RecordPayment {
                    order: OrderId::new(GROUP, order + 1),
                    payment: PaymentId(order + 1),
                    outcome: PaymentOutcome::Succeeded,
                    amount: Money { amount: 10_000, currency: Currency(*b"EUR") },
                }),
            ];
            let batch = commands.map(|command| {
                requests += 1;
                Envelope { request: has_history.then_some(RequestId(requests)), command }
            });
            let replies = shard.apply(Timestamp(1 + order), &batch);
            replies.into_iter().for_each(|reply| drop(reply.result.expect("the benchmark sends valid commands")));
            // Rows are written now and then, as a checkpoint would.
            if order % 1_000 == 999 {
                shard.drain_dirty();
            }
        }
        tell(of, SHOWS * SEATS / 2, before);
    }
}

/// A day in milliseconds.
const DAY: u64 = 86_400_000;

/// Sells out a theatre of 1,204 seats on this day: 1,500 people join, and the first 602 buy two seats each.
fn sell_out(shard: &mut Shard, map: &Arc<SeatMap>, show: u64, day: u64) {
    const ORDERS: u64 = 602;
    let showtime = ShowtimeId::new(GROUP, show);
    let opens = day * DAY;
    let mix = |number: u64| u128::from(show << 32 | number).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835);
    let mut sent = 0;
    let mut send = |shard: &mut Shard, command| {
        sent += 1;
        let at = shard.now().max(Timestamp(opens)) + Millis(2);
        let reply = shard.apply(at, &[Envelope { request: Some(RequestId(mix(sent))), command }]).remove(0);
        reply.result.expect("the benchmark sends valid commands")
    };
    let admission = Admission { rate_per_minute: 60_000_000, active_max: 2_000, ..Admission::default() };
    let sale = Sale { method: Method::Fifo, opens_at: Some(Timestamp(opens)), admission, ..Sale::default() };
    let amount = |amount| Money { amount, currency: Currency(*b"EUR") };
    let organisation = OrganisationId(1);
    let seat_map = Arc::clone(map);
    let prices = vec![amount(5_000)];
    send(
        shard,
        ShardCommand::CreateShowtime(CreateShowtime {
            showtime,
            organisation,
            seat_map,
            prices,
            sale,
            draw_secret: [7; 32],
        }),
    );
    for number in 1..=1_500 {
        send(shard, ShardCommand::JoinQueue(JoinQueue { showtime, user: UserId(mix(number)) }));
    }
    // Queue positions are drawn after the first minute, and all buyers are called.
    let called = shard.now() + Millis(70_000);
    advance_time(shard, called);
    for number in 1..=ORDERS {
        let user = UserId(mix(number));
        let ticket = TicketNumber(number);
        send(shard, ShardCommand::ClaimAdmission(ClaimAdmission { showtime, user, ticket }));
        let choice = SeatChoice::Named([2, 1].map(|back| SeatId((2 * number - back) as u32)).into());
        let hold = HoldSeats { showtime, user, ticket: Some(ticket), channel: None, choice };
        let Outcome::Held { hold } = send(shard, ShardCommand::HoldSeats(hold)) else { unreachable!("it was granted") };
        let email = format!("{:012x}@example.org", mix(number) as u64 >> 16);
        send(shard, ShardCommand::PlaceOrder(PlaceOrder { hold: hold.hold, user, email }));
        let order = OrderId::new(GROUP, (show - 1) * ORDERS + number);
        let payment = PaymentId(mix(number) as u64);
        let paid = RecordPayment { order, payment, outcome: PaymentOutcome::Succeeded, amount: amount(10_000) };
        send(shard, ShardCommand::RecordPayment(paid));
    }
    send(shard, ShardCommand::CloseQueue(CloseQueue { showtime }));
}

/// Advances time as a leader does, by applying an entry at each deadline.
fn advance_time(shard: &mut Shard, until: Timestamp) {
    while let Some(due) = shard.next_due().filter(|due| *due <= until) {
        apply_commands(shard, due.0, vec![ShardCommand::Tick]);
    }
    apply_commands(shard, until.0, vec![ShardCommand::Tick]);
}

/// Measures the memory that each past showtime retains permanently. The smallest case runs first and no shard is
/// dropped, because reuse of freed memory would hide the growth.
fn old_shows() {
    const SHOWS: u64 = 200;
    const FIRST: u64 = 20;
    let map = layout(43, 28);
    let mut shards = Vec::new();
    for (when, is_over, is_compressed) in [
        ("compressed", true, true),
        ("once replies and events have expired", true, false),
        ("on the day of its sale", false, false),
    ] {
        let mut shard = Shard::new(GROUP);
        let mut before = 0;
        apply_commands(&mut shard, 0, vec![ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 })]);
        for show in 1..=FIRST + SHOWS {
            sell_out(&mut shard, &map, show, if is_over { 10 * show } else { 0 });
            if is_over {
                let later = Timestamp((10 * show + 9) * DAY);
                advance_time(&mut shard, later);
                while shard.has_expired(later) {
                    apply_commands(&mut shard, later.0, vec![ShardCommand::Tick]);
                }
            }
            shard.drain_dirty();
            while is_compressed && shard.tidy(shard.now()) {}
            before = if show == FIRST { resident() } else { before };
        }
        println!("memory: {:.0} KB a sold-out theatre, {when}", (resident() - before) as f64 / 1e3 / SHOWS as f64);
        if is_compressed {
            let started = Instant::now();
            (1..=SHOWS).for_each(|show| drop(shard.ask(GetReport(ShowtimeId::new(GROUP, show)))));
            println!("the report of a compressed one: {:?}", started.elapsed() / SHOWS as u32);
        }
        shards.push(shard);
    }
}

/// Measures the memory and rows of a confirmed account with a password and one session.
fn accounts() {
    let mut shard = create(layout(1, 1), Sale::default());
    let before = resident();
    let mut made = 0;
    let of = |number: u64| {
        let random = fingerprint(&[&number.to_be_bytes()]);
        let user = UserId::of_account(GROUP, random);
        let email = format!("{:012x}@example.org", random as u64 >> 16);
        let link = AccountChange::PutLink(Purpose::Confirm, random, AddressKey::of_mail(&email));
        let origin = Origin::Typed(email, PasswordHash { memory: 19_456, passes: 2, salt: [1; 16], hash: [2; 32] });
        let wishes = AccountPreferences {
            name: "Annika Andersson".into(),
            language: LanguageCode::USUAL,
            reminders: true,
            messages: true,
        };
        let session =
            NewSession { id: random as u64, secret: random, device: "Firefox on Windows".into(), former: None };
        let [link, confirm] =
            [link, AccountChange::Confirm(random)].map(|change| IdentityCommand::Change(user, change));
        [IdentityCommand::Register(Registration { user, wishes, origin, session }), link, confirm]
    };
    for count in [100_000, 1_000_000] {
        while made < count {
            let commands = (made..made + 1_000).flat_map(of).map(|command| ShardCommand::Identity(Box::new(command)));
            // Use realistic timestamps, because small ones encode to fewer bytes.
            apply_commands(&mut shard, 20_000 * DAY + made, commands.collect());
            shard.drain_dirty();
            made += 1_000;
        }
        println!("memory: {:.0} bytes an account, with {count}", (resident() - before) as f64 / count as f64);
    }
    let bytes: usize = shard.rows().iter().map(|row| row.key.len() + row.value.len()).sum();
    println!("rows: {:.0} bytes an account", bytes as f64 / made as f64);
}

const TOUR: TourId = TourId::new(GROUP, 1);

/// A tour whose draw has this many entrants. They all send signals, which it stores only if it has review.
fn tour_with_entrants(entrants: u64, has_review: bool) -> Shard {
    let mut shard = create(layout(1, 1), Sale::default());
    let change = |change| ShardCommand::ChangeTour(Box::new(ChangeTour { tour: TOUR, change }));
    let round =
        NewRound::new(String::new(), Sale { method: Method::Draw, ..Sale::default() }, Gate::default(), [7; 32]);
    let setup = vec![
        ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 }),
        change(TourChange::Create(OrganisationId(1), TourLimit::default(), vec![round])),
        change(TourChange::SetReview(has_review)),
    ];
    apply_commands(&mut shard, 0, setup);
    let join = |entrant: u64| {
        let user = UserId(fingerprint(&[&entrant.to_be_bytes()]));
        let network = *user.0.to_be_bytes().first_chunk().expect("6 is less than 16");
        let signals = Signals { network, mail_domain: [1; 6], label: *b"good" };
        ShardCommand::JoinRound(Box::new(JoinRound { showtime: TOUR.first_round(), user, credentials: None, signals }))
    };
    for first in (0..entrants).step_by(1_000) {
        apply_commands(&mut shard, 1 + first / 1_000, (first..entrants.min(first + 1_000)).map(join).collect());
        shard.drain_dirty();
    }
    shard
}

/// Measures what review adds to each entrant's memory, and how long the engine needs to page out one signal of them all.
fn signals(entrants: u64) {
    const ADDED_BYTES_MAX: f64 = 20.0;
    // No shard is dropped, because reuse of freed memory would hide the growth. The first only warms the allocator up.
    let _first = tour_with_entrants(100_000, true);
    let measure = |has_review| {
        let before = resident();
        let shard = tour_with_entrants(entrants, has_review);
        (shard, resident().saturating_sub(before) as f64 / entrants as f64)
    };
    let (shard, with) = measure(true);
    let (_last, without) = measure(false);
    let added = with - without;
    println!("memory: {without:.1} bytes for each of {entrants} entrants, and {added:.1} more with signals");

    let started = Instant::now();
    let mut next = Some(ScanCursor::default());
    let mut values = 0;
    while let Some(from) = next {
        let query = GetSignals { tour: TOUR, kind: SignalKind::Network, filter: SignalFilter::default(), from };
        let page = shard.ask(query).expect("an answer");
        values += page.values.len() as u64;
        next = page.next;
    }
    println!("scanned: {values} networks in {:.0?}", started.elapsed());
    assert_eq!(values, entrants, "every entrant has signals");
    assert!(added <= ADDED_BYTES_MAX, "signals may add at most {ADDED_BYTES_MAX} bytes");
}

fn main() {
    let mut rest = std::env::args().skip_while(|arg| arg != "signals").filter(|arg| arg != "--bench");
    if rest.next().is_some() {
        let entrants = rest.next().map(|text| text.parse::<NonZeroU64>().expect("a number of entrants"));
        return signals(entrants.map_or(14_000_000, NonZeroU64::get));
    }
    if std::env::args().any(|arg| arg == "accounts") {
        return accounts();
    }
    if std::env::args().any(|arg| arg == "old-shows") {
        return old_shows();
    }
    venue_memory();
    commands();
    best();
    measure_queue();
}
