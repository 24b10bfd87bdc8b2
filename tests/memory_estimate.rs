//! Compares a shard's estimate of its memory with what the allocator counts, for each thing that can grow large.
//!
//! This program has only one test, because another would disturb the measurement.

use cap::Cap;
use std::alloc::System;
use std::sync::Arc;
use vestibule_engine::*;

#[global_allocator]
static ALLOCATOR: Cap<System> = Cap::new(System, usize::MAX);

const GROUP: GroupId = GroupId(1);
const SHOWTIME: ShowtimeId = ShowtimeId::new(GROUP, 1);
const START: Timestamp = Timestamp(1_800_000_000_000);
const MONTH: Millis = Millis::from_secs(30 * 24 * 3_600);
const PRICE: Money = Money { amount: 5_000, currency: Currency(*b"EUR") };
/// The estimate includes what a real allocator adds to small blocks, and this count does not.
const SLACK_BYTES: u64 = 256 << 10;

fn allocated_bytes() -> u64 {
    ALLOCATOR.allocated() as u64
}

fn random(number: u64) -> u128 {
    (u128::from(number) + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835)
}

fn user(number: u64) -> UserId {
    UserId(random(number) >> 8)
}

fn email(number: u64) -> String {
    format!("{:012x}@example.org", random(number) as u64 >> 16)
}

fn identity(command: IdentityCommand) -> ShardCommand {
    ShardCommand::Identity(Box::new(command))
}

/// A shard, and the allocated bytes before it existed.
struct Measured {
    shard: Shard,
    requests: u64,
    allocated_before: u64,
}

impl Measured {
    fn new() -> Self {
        let mut measured = Self { allocated_before: allocated_bytes(), shard: Shard::new(GROUP), requests: 0 };
        measured.send([ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 })]);
        measured
    }

    fn send(&mut self, commands: impl IntoIterator<Item = ShardCommand>) {
        for command in commands {
            self.requests += 1;
            let envelope = Envelope { request: Some(RequestId(random(self.requests))), command };
            let reply = self.shard.apply(self.shard.now().max(START), &[envelope]).remove(0);
            reply.result.expect("the test sends valid commands");
            if self.requests.is_multiple_of(1_000) {
                self.shard.drain_dirty();
            }
        }
    }

    fn create(&mut self, number: u64, seat_map: &Arc<SeatMap>, sale: Sale) {
        self.send([ShardCommand::CreateShowtime(CreateShowtime {
            showtime: ShowtimeId::new(GROUP, number),
            organisation: OrganisationId(1),
            seat_map: Arc::clone(seat_map),
            prices: vec![PRICE],
            sale,
            draw_secret: [7; 32],
        })]);
    }

    /// Lets a month pass, after which no reply or event is left.
    fn wait(&mut self) {
        let later = self.shard.now() + MONTH;
        while self.shard.now() < later || self.shard.has_expired(later) {
            let at = self.shard.next_due().map_or(later, |due| due.min(later));
            self.shard.apply(at, &[Envelope { request: None, command: ShardCommand::Tick }]);
        }
        self.shard.drain_dirty();
        // This compresses nothing, but shrinks the index of replies.
        while self.shard.tidy(Timestamp(0)) {}
    }

    fn compress(&mut self) {
        while self.shard.tidy(self.shard.now()) {}
    }

    /// Describes the estimate if it is more than 30% off.
    fn check(&mut self, what: &str) -> Option<String> {
        self.shard.drain_dirty();
        let estimate = self.shard.memory_bytes();
        let allocated = allocated_bytes().saturating_sub(self.allocated_before);
        let line = format!("{what}: estimated {} KiB, allocated {} KiB", estimate >> 10, allocated >> 10);
        println!("{line}");
        (estimate.abs_diff(allocated) > allocated * 3 / 10 + SLACK_BYTES).then_some(line)
    }
}

fn seat_map(rows: i32) -> Arc<SeatMap> {
    let seat = |row: i32, number: i32| Seat {
        number: number.to_string(),
        guid: format!("{row}-{number}"),
        x: number * 500,
        y: row * 900,
        category: CategoryId(0),
        flags: 0,
    };
    let row = |row: i32| SeatRow { name: row.to_string(), seats: (1..=50).map(|number| seat(row, number)).collect() };
    let section = Section { name: "Stalls".into(), rows: (1..=rows).map(row).collect() };
    let category = Category { name: "Stalls".into(), color: String::new() };
    Arc::new(SeatMap::new("Hall".into(), vec![category], vec![section], Vec::new()).expect("a sound plan"))
}

fn open_sale() -> Sale {
    Sale { method: Method::Passthrough, opens_at: Some(Timestamp(0)), waitlist: true, ..Sale::default() }
}

/// A queue that stays uncompressed, because it awaits its opening.
fn prequeue() -> Sale {
    let opens_at = Some(START + MONTH + MONTH);
    Sale { method: Method::Fifo, prequeue_at: Some(Timestamp(0)), opens_at, ..Sale::default() }
}

fn showtimes(measured: &mut Measured) {
    let map = seat_map(10);
    (1..=600).for_each(|number| measured.create(number, &map, open_sale()));
}

fn seats(measured: &mut Measured) {
    measured.create(1, &seat_map(800), open_sale());
}

fn codes(measured: &mut Measured) {
    measured.create(1, &seat_map(1), prequeue());
    let codes = |batch: u64| (0..1_000).map(|number| random(batch * 1_000 + number)).collect();
    for batch in 0..100 {
        measured.send([identity(IdentityCommand::AddCodes(SHOWTIME, codes(batch)))]);
        measured.shard.drain_dirty();
    }
    assert!(measured.shard.memory_bytes() < 30 * 100_000, "a code takes more than 30 bytes");
}

fn queue(measured: &mut Measured) {
    measured.create(1, &seat_map(1), prequeue());
    let join = |number| ShardCommand::JoinQueue(JoinQueue { showtime: SHOWTIME, user: user(number) });
    measured.send((0..30_000).map(join));
    measured.send((0..10_000).map(|number| {
        let email = Some(email(number));
        let contact =
            Contact { language: LanguageCode::USUAL, email, phone: None, push: None, place_code: String::new() };
        ShardCommand::PutContact(PutContact { showtime: SHOWTIME, user: user(number), contact: Some(contact) })
    }));
}

fn orders(measured: &mut Measured) {
    measured.create(1, &seat_map(160), open_sale());
    for number in 1..=4_000 {
        let user = user(number);
        let choice = SeatChoice::Named([2, 1].map(|back| SeatId((2 * number - back) as u32)).into());
        let order = OrderId::new(GROUP, number);
        let payment = PaymentId(random(number) as u64);
        let amount = Money { amount: 2 * PRICE.amount, ..PRICE };
        measured.send([
            ShardCommand::HoldSeats(HoldSeats { showtime: SHOWTIME, user, ticket: None, channel: None, choice }),
            ShardCommand::PlaceOrder(PlaceOrder { hold: HoldId::new(GROUP, number), user, email: email(number) }),
            ShardCommand::RecordPayment(RecordPayment { order, payment, outcome: PaymentOutcome::Succeeded, amount }),
        ]);
    }
}

fn waitlist(measured: &mut Measured) {
    measured.create(1, &seat_map(1), open_sale());
    let seats = (0..50).map(SeatId).collect();
    let block = BlockSeats { showtime: SHOWTIME, seats, reason: "Press".into(), channel: None };
    measured.send([ShardCommand::BlockSeats(block)]);
    measured.send((0..12_000).map(|number| {
        let join = JoinWaitlist { showtime: SHOWTIME, user: user(number), quantity: 2, category: None, together: true };
        ShardCommand::JoinWaitlist(join)
    }));
}

fn accounts(measured: &mut Measured) {
    for number in 0..8_000 {
        let secret = random(number);
        let user = UserId::of_account(GROUP, secret);
        let link = AccountChange::PutLink(Purpose::Confirm, secret, AddressKey::of_mail(&email(number)));
        let hash = PasswordHash { memory: 19_456, passes: 2, salt: [1; 16], hash: [2; 32] };
        let origin = Origin::Typed(email(number), hash);
        let wishes =
            AccountPreferences { name: "Ann".into(), language: LanguageCode::USUAL, reminders: true, messages: true };
        let session = NewSession { id: number, secret, device: "Firefox on Windows".into(), former: None };
        measured.send([
            identity(IdentityCommand::Register(Registration { user, wishes, origin, session })),
            identity(IdentityCommand::Change(user, link)),
            identity(IdentityCommand::Change(user, AccountChange::Confirm(secret))),
        ]);
    }
}

#[test]
fn estimate_is_within_30_percent_of_the_allocated_memory() {
    type Fill = fn(&mut Measured);
    let cases: [(&str, Fill); 7] = [
        ("codes", codes),
        ("seats", seats),
        ("showtimes", showtimes),
        ("queue", queue),
        ("waitlist", waitlist),
        ("accounts", accounts),
        ("orders", orders),
    ];
    let mut wrong = Vec::new();
    for (what, fill) in cases {
        let mut measured = Measured::new();
        fill(&mut measured);
        wrong.extend(measured.check(&format!("{what} on the first day")));
        measured.wait();
        wrong.extend(measured.check(&format!("{what} after a month")));
        measured.compress();
        wrong.extend(measured.check(&format!("{what} after compression")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
