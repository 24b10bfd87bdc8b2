//! The transcript test harness: runs a script and records the replies.
//!
//! A line is `time who verb words…`; [`check`] replays the left side of every line and compares the right, or rewrites
//! it under `UPDATE_EXPECT=1`. After every line the machine is audited and rebuilt from its rows, and its drained rows
//! are compared with all its rows. Then all eligible data is compressed.

mod access_codes;
mod accounting;
mod admission;
mod amend;
mod audits;
mod ballot_entrants;
mod ballots;
mod best;
mod best_oracle;
mod best_views;
mod bounds;
mod chances;
mod commands;
mod compression;
mod corrections;
mod counter;
mod coverage;
mod determinism;
mod drawing;
mod exclusions;
mod former_sales;
mod golden;
mod growth;
mod holds;
mod hostile;
mod idempotency;
mod identity;
mod incremental;
mod jobs;
mod money;
mod notifications;
mod old_rules;
mod on_sale;
mod order_records;
mod outage;
mod pass_terms;
mod passes;
mod payments;
mod precedence;
mod presence;
mod pricing;
mod random;
mod receipts;
mod refusals;
mod reissue;
mod relays;
mod restore;
mod restore_pause;
mod review;
mod review_scripts;
mod rooms;
mod rounds;
mod settings;
mod shop_data;
mod show;
mod sinks;
mod storage;
mod sums;
mod supply;
mod support;
mod tours;
mod transactions;
mod visits;
mod wait_estimate;
mod waitlist;
mod waitlist_order;

use super::rows::ShardLoader;
use crate::bounds::Bounds;
use crate::machine::load_all;
use crate::testing::transcript::tests_an_upgrade;
use crate::*;
use commands::Line;
use expect_test::Expect;
use std::collections::BTreeMap;
use std::sync::Arc;

const GROUP: GroupId = GroupId(7);

/// A venue with two rows of eight seats and a floor of ten places: A costs 50.00, B 30.00, the floor 10.00. The aisle
/// is after A4.
pub(super) fn small_venue() -> Arc<SeatMap> {
    let category = |name: &str| Category { name: name.into(), color: String::new() };
    let row = |name: &str, y: i32, category: u16, gap: usize| SeatRow {
        name: name.into(),
        seats: (1..=8)
            .map(|number| Seat {
                number: number.to_string(),
                guid: format!("{name}{number}"),
                x: number * 1_000,
                y,
                category: CategoryId(category),
                flags: if number as usize == gap { SEAT_GAP_AFTER } else { 0 },
            })
            .collect(),
    };
    let stalls = Section { name: "Stalls".into(), rows: vec![row("A", 0, 0, 4), row("B", 1_000, 1, 0)] };
    let floor = Area { name: "floor".into(), capacity: 10, category: CategoryId(2) };
    let categories = vec![category("front"), category("back"), category("floor")];
    Arc::new(SeatMap::new("Small".into(), categories, vec![stalls], vec![floor]).unwrap())
}

pub(super) fn eur(amount: i64) -> Money {
    Money { amount, currency: Currency(*b"EUR") }
}

pub(super) fn showtime_id() -> ShowtimeId {
    ShowtimeId::new(GROUP, 1)
}

/// `round1` and `date1` belong to a tour, and with the prefix `mock-` to its rehearsal.
fn parse_showtime(name: &str) -> ShowtimeId {
    let tour = if name.starts_with("mock-") { TourId::rehearsal(GROUP, 1) } else { commands::tours::TOUR };
    let number = || name.trim_start_matches(|it: char| !it.is_ascii_digit()).parse::<u64>().unwrap();
    match name {
        "rehearsal" => ShowtimeId::rehearsal(GROUP, 1),
        _ if name.contains("round") => tour.round(number() as u8 - 1),
        _ if name.contains("date") => tour.date(number() as u16 - 1),
        _ => ShowtimeId::new(GROUP, number()),
    }
}

/// `@1` is a customer at the counter.
fn user_id(name: &str) -> UserId {
    if let Some(number) = name.strip_prefix('@') {
        return UserId::counter_customer(number.parse().unwrap());
    }
    UserId(name.bytes().fold(0, |id, byte| id << 8 | u128::from(byte)))
}

fn user_name(user: UserId) -> String {
    if user.is_counter_customer() {
        return format!("@{}", user.0 as u64);
    }
    let bytes = user.0.to_be_bytes();
    String::from_utf8(bytes.into_iter().skip_while(|&byte| byte == 0).collect()).unwrap()
}

fn seat_id(label: &str) -> SeatId {
    let row = label.as_bytes()[0] - b'A';
    SeatId(u32::from(row) * 8 + label[1..].parse::<u32>().unwrap() - 1)
}

fn seat_name(seat: SeatId) -> String {
    format!("{}{}", char::from(b'A' + (seat.0 / 8) as u8), seat.0 % 8 + 1)
}

fn seat_names(seats: &[SeatId]) -> String {
    seats.iter().map(|&seat| seat_name(seat)).collect::<Vec<_>>().join(" ")
}

fn places_name(places: &Places) -> String {
    let areas = places.areas.iter().map(|(_, count)| format!("floor x{count}"));
    let seats = places.seats.iter().map(|&seat| seat_name(seat));
    seats.chain(areas).collect::<Vec<_>>().join(" ")
}

fn time(at: Timestamp) -> String {
    if at.0.is_multiple_of(1_000) { format!("{}s", at.0 / 1_000) } else { format!("{}ms", at.0) }
}

fn list(texts: impl Iterator<Item = String>, between: &str) -> String {
    let texts: Vec<String> = texts.collect();
    if texts.is_empty() { "nothing".into() } else { texts.join(between) }
}

fn parse_time(text: &str) -> u64 {
    match text.strip_suffix("ms") {
        Some(millis) => millis.parse().unwrap(),
        None => text.strip_suffix('s').unwrap_or(text).parse::<u64>().unwrap() * 1_000,
    }
}

/// A shard under test, its stored rows, and the names that a script uses.
struct World {
    shard: Shard,
    stored: BTreeMap<Vec<u8>, Vec<u8>>,
    seen: Sequence,
    /// Whether more repetitions of a line follow: audit and storage are checked after the last one.
    is_repeating: bool,
    /// Whether audit and storage are checked after every step. False if a test builds the state by hand.
    is_checked: bool,
    /// Whether a leader ticks at every deadline. A script's own `tick` then ends an outage.
    has_leader: bool,
}

/// An empty shard at the newest level.
fn new_shard(bounds: Bounds) -> Shard {
    let mut shard = Shard::with_bounds(GROUP, bounds);
    let command = ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 7 });
    shard.apply(Timestamp(0), &[Envelope { request: None, command }]).remove(0).result.unwrap();
    shard
}

/// Loads rows of [`GROUP`] into a machine with these bounds.
fn load(bounds: Bounds, rows: impl IntoIterator<Item = Row>) -> Result<Shard, CorruptRow> {
    load_all(ShardLoader::new(GROUP, bounds), rows.into_iter())
}

impl World {
    fn new() -> Self {
        Self::with_bounds(Bounds::PRODUCTION)
    }

    /// A shard at the newest level, with a leader.
    fn with_bounds(bounds: Bounds) -> Self {
        Self { shard: new_shard(bounds), has_leader: true, ..Self::at_level_1(bounds) }
    }

    /// A shard for tests of old rules and of released bytes. It has no leader, and the test raises its level.
    fn at_level_1(bounds: Bounds) -> Self {
        let shard = Shard::with_bounds(GROUP, bounds);
        Self { shard, stored: BTreeMap::new(), seen: 0, is_repeating: false, is_checked: true, has_leader: false }
    }

    fn for_transcript(expect: &Expect, bounds: Bounds) -> Self {
        if tests_an_upgrade(expect) { Self::at_level_1(bounds) } else { Self::with_bounds(bounds) }
    }

    fn tick_before(&mut self, at: u64) {
        while let Some(due) = self.shard.next_due().filter(|due| due.0 < at) {
            self.shard.apply(due, &[Envelope { request: None, command: ShardCommand::Tick }]);
            assert_ne!(self.shard.next_due(), Some(due), "something is always due");
        }
    }

    fn apply(&mut self, at: u64, request: Option<RequestId>, command: ShardCommand) -> String {
        let replies = self.shard.apply(Timestamp(at), &[Envelope { request, command }]);
        let reply = &replies[0];
        let text = match &reply.result {
            Ok(outcome) => outcome_text(outcome),
            Err(Refusal::SeatsUnavailable { seats }) => format!("refused: {} not available", seat_names(seats)),
            Err(Refusal::LeavesOrphan { seats }) => format!("refused: would leave {} alone", seat_names(seats)),
            Err(refusal) => format!("refused: {refusal}"),
        };
        if self.is_checked && !self.is_repeating {
            self.check_storage();
        }
        if reply.replayed { format!("{text} (replayed)") } else { text }
    }

    /// Checks every invariant, and that the machine can be rebuilt from its rows.
    fn check_storage(&mut self) {
        self.shard.audit().unwrap();
        for (key, value) in self.shard.drain_dirty().0 {
            match value {
                Some(value) => self.stored.insert(key, value),
                None => self.stored.remove(&key),
            };
        }
        let rows = self.shard.rows();
        let stored: Vec<Row> =
            self.stored.iter().map(|(key, value)| Row { key: key.clone(), value: value.clone() }).collect();
        assert_eq!(stored, rows, "the drained rows are not the rows");
        let loaded = load(self.shard.state.bounds, rows).unwrap();
        assert_eq!(loaded.digest(), self.shard.digest());
        assert_eq!(loaded.next_due(), self.shard.next_due());
        compression::compress_all(&mut self.shard);
    }

    /// Replaces the machine by one that is rebuilt from its rows.
    fn restart(&mut self) -> String {
        if self.is_checked {
            // The ticks since the last command have changed rows too.
            self.check_storage();
        }
        self.shard = load(self.shard.state.bounds, self.shard.rows()).unwrap();
        "restarted".into()
    }

    /// Runs a line many times, with each number from 1 in place of `{}`. Returns the last answer.
    fn repeat(&mut self, left: &str) -> String {
        let (head, rest) = left.split_once(" repeat ").unwrap();
        let (count, rest) = rest.split_once(' ').unwrap();
        let count: u64 = count.parse().unwrap();
        let mut answer = String::new();
        for number in 1..=count {
            self.is_repeating = number < count;
            answer = self.run(&format!("{head} {rest}").replace("{}", &number.to_string()));
        }
        answer
    }

    fn run(&mut self, left: &str) -> String {
        if left.contains(" repeat ") {
            return self.repeat(left);
        }
        // `planned` stands for the id of the refund that is planned for the first order.
        let planned = self.shard.due_refunds.get(1).map(|due| format!("r{}", due.refund.0)).unwrap_or_default();
        let words: Vec<&str> =
            left.split_whitespace().map(|word| if word == "planned" { &planned } else { word }).collect();
        let at = parse_time(words[0]);
        let who = words[1];
        let verb = words[2];
        if self.has_leader && verb != "tick" {
            self.tick_before(at);
        }
        let mut words = words[3..].to_vec();
        let mut request = None;
        if let Some(index) = words.iter().position(|word| word.starts_with("key=")) {
            let key = words.remove(index);
            request = Some(RequestId(user_id(key.strip_prefix("key=").unwrap()).0));
        }
        let mut option = |name: &str| {
            let prefix = format!("{name}=");
            let index = words.iter().position(|word| word.starts_with(&prefix))?;
            Some(words.remove(index)[prefix.len()..].to_owned())
        };
        let channel = option("via");
        let [capacity, blocked] = ["capacity", "kept"].map(|name| option(name).map(|count| count.parse().unwrap()));
        let price = option("price").map(|price| eur(price.parse().unwrap()));
        let area = option("area").map_or(AreaId(0), |number| AreaId(number.parse().unwrap()));
        let mut ticket = option("ticket").map(|number| TicketNumber(number.parse().unwrap()));
        let showtime = match option("showtime").or_else(|| option("on")) {
            Some(name) => parse_showtime(&name),
            None => showtime_id(),
        };
        let user = user_id(who);
        if ticket.is_none()
            && let ShardAnswer::Ticket(Some(view)) = self.shard.query(&ShardQuery::TicketOf { showtime, user })
        {
            ticket = Some(view.number);
        }
        let known = ticket.unwrap_or(TicketNumber(99));
        match verb {
            "restart" => self.restart(),
            "show" => {
                self.apply(at, None, ShardCommand::Tick);
                self.show(words[0], showtime, user)
            }
            "ask" => {
                self.apply(at, None, ShardCommand::Tick);
                self.ask(&words, showtime, user)
            }
            "find" => self.find(&words),
            _ => {
                let words = &words[..];
                let line = Line { words, who, user, showtime, ticket, known, channel, area, price, capacity, blocked };
                self.apply(at, request, commands::read(verb, line))
            }
        }
    }

    /// `find b.example A1`: a box office search text, and a seat that the text may refer to.
    fn find(&self, words: &[&str]) -> String {
        let seats = words.get(1).map(|label| (showtime_id(), seat_id(label)));
        let filter = OrderFilter {
            organisation: OrganisationId(1),
            text: words.first().map(|&text| text.to_owned()),
            seats: seats.into_iter().collect(),
            limit: 2,
            ..OrderFilter::default()
        };
        let ShardAnswer::Orders { orders, next } = self.shard.query(&ShardQuery::Orders(filter)) else { panic!() };
        let orders = orders.iter().map(|BoughtView { order, name, .. }| {
            let name = name.as_ref().map(|name| format!(" {name},")).unwrap_or_default();
            format!("o{} of{name} {}", order.order.counter(), order.email)
        });
        let next = next.map(|next| format!("more before o{}", next.counter()));
        orders.chain(next).collect::<Vec<_>>().join(", ")
    }
}

/// Parses a seat choice: `A1 A2`, `floor x2` or `best 2 together`.
fn choice(words: &[&str], area: AreaId) -> SeatChoice {
    match words.first().copied() {
        Some("floor") => SeatChoice::Area { area, quantity: words[1][1..].parse().unwrap() },
        Some("best") => {
            let value = |name: &str| {
                let prefix = format!("{name}=");
                words.iter().find_map(|word| word.strip_prefix(&prefix)).map(str::to_owned)
            };
            SeatChoice::Best(BestSeats {
                quantity: words[1].parse().unwrap(),
                category: value("category"),
                section: value("section"),
                accessible: words.contains(&"accessible"),
                companion: words.contains(&"companion"),
                together: words.contains(&"together"),
            })
        }
        _ => SeatChoice::Named(words.iter().map(|label| seat_id(label)).collect()),
    }
}

fn method(text: &str) -> Method {
    match text {
        "draw" => Method::Draw,
        "fifo" => Method::Fifo,
        "passthrough" => Method::Passthrough,
        "reject" => Method::Reject,
        other => panic!("no such method: {other}"),
    }
}

fn patch(words: &[&str]) -> SalePatch {
    let mut patch = SalePatch::default();
    for word in words {
        let (name, value) = word.split_once('=').unwrap();
        let number = || value.parse::<u32>().unwrap();
        let span = || Some(Millis(parse_time(value)));
        let at = || Some((value != "never").then(|| Timestamp(parse_time(value))));
        match name {
            "method" => patch.method = Some(method(value)),
            "rate" => patch.rate_per_minute = Some(number()),
            "room" => patch.active_max = Some(number()),
            "claim" => patch.claim_ttl = span(),
            "session" => patch.session_ttl = span(),
            "hold" => patch.hold_ttl = span(),
            "total" => patch.hold_total_max = span(),
            "payment" => patch.payment_ttl = span(),
            "perhold" => patch.seats_per_hold_max = Some(number()),
            "perbuyer" => patch.seats_per_buyer_max = Some(number()),
            "orphans" => patch.prevent_orphans = Some(value == "refused"),
            "waitlist" => patch.waitlist = Some(value == "yes"),
            "beacon" => {
                let plan = |round| BeaconPlan { source: "drand".into(), round };
                patch.beacon = Some((value != "none").then(|| plan(value.parse().unwrap())));
            }
            "prequeue" => patch.prequeue_at = at(),
            "opens" => patch.opens_at = at(),
            "closes" => patch.closes_at = at(),
            other => panic!("no such setting: {other}"),
        }
    }
    patch
}

fn ticket_text(view: &TicketView) -> String {
    let place = match (view.place, view.ahead) {
        (Some(place), Some(ahead)) => format!(", place {place}, {ahead} ahead"),
        _ => String::new(),
    };
    let eta = view.eta_secs.map_or(String::new(), |secs| format!(", eta {secs}s"));
    let claim = view.claim_by.map_or(String::new(), |at| format!(", claim by {}", time(at)));
    let session = view.session_expires_at.map_or(String::new(), |at| format!(" until {}", time(at)));
    format!("{} {}{session}{place}{eta}{claim}", view.number, view.state)
}

fn hold_text(view: &HoldView) -> String {
    let order = view.order.map_or(String::new(), |order| format!(" for o{}", order.counter()));
    let hold = view.hold.counter();
    let places = places_name(&view.places);
    format!(
        "h{hold} of {}: {places}, {} until {}{order}",
        user_name(view.user),
        view.total.amount,
        time(view.expires_at)
    )
}

fn order_text(view: &OrderView) -> String {
    let due =
        if view.state == OrderState::PendingPayment { format!(" until {}", time(view.pay_by)) } else { String::new() };
    let mut text =
        format!("o{} {}{due}: {}, {}", view.order.counter(), view.state, places_name(&view.places), view.total.amount);
    for (name, money) in [("captured", view.captured), ("due", view.refund_due), ("refunded", view.refunded)] {
        if money.amount != 0 {
            text += &format!(", {name} {}", money.amount);
        }
    }
    for foreign in &view.foreign {
        text += &format!(", foreign {} refunded {}", foreign.captured, foreign.refunded.amount);
    }
    text
}

fn blocks_text(blocks: &[BlockView]) -> String {
    let of = |block: &BlockView| {
        let channel = block.channel.as_ref().map(|channel| format!(" for {channel}")).unwrap_or_default();
        format!("{}{channel}: {}", block.reason, seat_names(&block.seats))
    };
    blocks.iter().map(of).collect::<Vec<_>>().join(", ")
}

fn outcome_text(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Done => "done".into(),
        Outcome::ShowtimeCreated { showtime, .. } if showtime.tour().is_some() => "created".into(),
        Outcome::ShowtimeCreated { showtime, .. } => format!("created {}", showtime.counter()),
        Outcome::SaleUpdated { .. } => "updated".into(),
        Outcome::Queued { ticket, joined } => {
            format!("{}{}", ticket_text(ticket), if *joined { "" } else { " (as before)" })
        }
        Outcome::Claimed { ticket, .. } => ticket_text(ticket),
        Outcome::Held { hold } => hold_text(hold),
        Outcome::Waitlisted { entry, ahead } => format!("w{} with {ahead} ahead", entry.counter()),
        Outcome::Ordered { order } => order_text(order),
        Outcome::SeatsBlocked { taken } if taken.is_empty() => "blocked".into(),
        Outcome::SeatsBlocked { taken } => format!("blocked but {}", seat_names(taken)),
        Outcome::SeatsUnblocked { blocks } => format!("unblocked {}", blocks_text(blocks)),
        Outcome::PaymentKnown { payment, order } => format!("p{} known, {}", payment.0, order_text(order)),
        Outcome::Transacted { transaction } => transactions::text(transaction),
        Outcome::Leased { lease } => relays::lease_text(lease),
        Outcome::Busy { until } => format!("busy until {}", time(*until)),
        Outcome::Parked { parked } => list(parked.iter().map(|it| if *it { "parked" } else { "no room" }.into()), ", "),
        Outcome::DeadLettersResolved { count, has_more } => {
            format!("{count} changed{}", if *has_more { ", more to do" } else { "" })
        }
        Outcome::ChangesApplied { refused } => {
            format!("applied except {:?}", Vec::from_iter(refused.iter().map(|it| it.0)))
        }
        Outcome::Scanned { results } => list(results.iter().map(passes::result_text), ", "),
        Outcome::PassTransfer { transfer } => format!("t{} {:?}", transfer.number, transfer.state),
        Outcome::ExclusionBegun { exclusion } => format!("exclusion {}", exclusion.0),
        other => format!("{other:?}"),
    }
}

/// Replays the left side of a transcript and compares the right, or rewrites it under `UPDATE_EXPECT=1`. The production
/// bounds and the small bounds must give the same answers.
#[track_caller]
fn check(expect: Expect) {
    let mut world = World::for_transcript(&expect, Bounds::PRODUCTION);
    let mut small = World::for_transcript(&expect, Bounds::SMALL);
    crate::testing::transcript::check(expect, |left| {
        let answer = world.run(left);
        assert_eq!(small.run(left), answer, "small bounds give another answer to {left}");
        answer
    });
}

/// Like `check`, for a transcript that reaches the small bounds.
#[track_caller]
fn check_bounds(expect: Expect) {
    let mut world = World::for_transcript(&expect, Bounds::SMALL);
    crate::testing::transcript::check(expect, |left| world.run(left));
}
