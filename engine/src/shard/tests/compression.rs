//! Compression of old data has no observable effect.

use super::random::random_log;
use super::*;

const DAY: u64 = 86_400_000;
/// The old showtime's order count, which is more than two full pages.
const ORDERS: u64 = 150;

/// Compresses everything eligible, and drops the data that reads decompressed.
pub(super) fn compress_all(shard: &mut Shard) {
    compress_before(shard, Timestamp(u64::MAX));
}

/// Runs two passes, because a recently read showtime is evicted only in the second.
fn compress_before(shard: &mut Shard, before: Timestamp) {
    (0..2).for_each(|_| while shard.tidy(before) {});
}

fn send(shard: &mut Shard, at: u64, command: ShardCommand) -> Result<Outcome, Refusal> {
    let request = Some(RequestId(u128::from(shard.last_sequence()) << 64 | u128::from(at)));
    shard.apply(Timestamp(at), &[Envelope { request, command }]).remove(0).result
}

fn pay(number: u64) -> ShardCommand {
    let order = OrderId::new(GROUP, number);
    let payment = PaymentId(number);
    ShardCommand::RecordPayment(RecordPayment {
        order,
        payment,
        outcome: PaymentOutcome::Succeeded,
        amount: eur(1_000),
    })
}

/// A show that was sold on day 0 and ended on day 1. The first order was never paid.
fn old_show() -> Shard {
    old_show_at(LEVEL_MAX)
}

fn old_show_at(level: crate::Level) -> Shard {
    let mut shard = Shard::new(GROUP);
    let showtime = showtime_id();
    let opens_at = Some(Timestamp(5));
    let closes_at = Some(Timestamp(DAY));
    let mut map = Arc::unwrap_or_clone(small_venue());
    map.areas[0].capacity = 1_000;
    let create = CreateShowtime {
        showtime,
        organisation: OrganisationId(1),
        seat_map: Arc::new(map),
        prices: vec![eur(5_000), eur(3_000), eur(1_000)],
        sale: Sale { method: Method::Passthrough, opens_at, closes_at, ..Sale::default() },
        draw_secret: [1; 32],
    };
    send(&mut shard, 0, ShardCommand::RaiseLevel(RaiseLevel { to: level, history: 1 })).unwrap();
    send(&mut shard, 1, ShardCommand::CreateShowtime(create)).unwrap();
    for number in 1..=ORDERS {
        let user = UserId(number.into());
        let choice = SeatChoice::Area { area: AreaId(0), quantity: 1 };
        let hold = HoldSeats { showtime, user, ticket: None, channel: None, choice };
        send(&mut shard, 10, ShardCommand::HoldSeats(hold)).unwrap();
        let order = PlaceOrder { hold: HoldId::new(GROUP, number), user, email: "ann@example.org".into() };
        send(&mut shard, 10, ShardCommand::PlaceOrder(order)).unwrap();
        if number > 1 {
            send(&mut shard, 10, pay(number)).unwrap();
        }
    }
    while let Some(due) = shard.next_due().filter(|due| due.0 <= DAY) {
        shard.apply(due, &[]);
    }
    assert_eq!(shard.showtimes[&showtime].live_holds, 0);
    shard.drain_dirty();
    shard
}

/// The number of uncompressed showtimes and order pages.
fn uncompressed_counts(shard: &Shard) -> (usize, usize) {
    (shard.showtimes.uncompressed_count(), shard.orders.pages_uncompressed())
}

#[test]
fn old_data_is_compressed_and_decompressed_on_demand() {
    let mut shard = old_show();
    compress_before(&mut shard, Timestamp(9));
    assert_eq!(uncompressed_counts(&shard), (1, 3));
    compress_before(&mut shard, Timestamp(DAY - 1));
    assert_eq!(uncompressed_counts(&shard), (1, 1), "the last page is not full");
    compress_before(&mut shard, Timestamp(DAY));
    assert_eq!(uncompressed_counts(&shard), (0, 1));

    let rows = shard.rows();
    shard.query(&ShardQuery::Holdings(UserId(9_999)));
    shard.query(&ShardQuery::Beacons);
    assert_eq!(uncompressed_counts(&shard), (0, 1));
    assert!(rows == old_show().rows() && shard.drain_dirty().is_empty());
    let theirs = ShardQuery::Holdings(UserId(70));
    assert_eq!(shard.query(&theirs), old_show().query(&theirs));
    assert_eq!(uncompressed_counts(&shard), (1, 2));
    compress_before(&mut shard, Timestamp(DAY));
    assert_eq!(uncompressed_counts(&shard), (0, 1));
    let report = ShardQuery::Report(showtime_id());
    assert_eq!(shard.query(&report), old_show().query(&report));
}

#[test]
fn late_payment_is_independent_of_compression() {
    let mut compressed = old_show();
    let mut plain = old_show();
    compress_all(&mut compressed);
    let replies = [&mut compressed, &mut plain].map(|shard| send(shard, 400 * DAY, pay(1)).unwrap());
    assert_eq!(replies[0], replies[1]);
    assert_eq!(uncompressed_counts(&compressed), (1, 2));
    assert_eq!(compressed.drain_dirty(), plain.drain_dirty());
    compress_all(&mut compressed);
    assert_eq!((uncompressed_counts(&compressed), compressed.digest()), ((0, 1), plain.digest()));
    compressed.audit().unwrap();
}

#[test]
fn raising_the_level_from_3_decompresses_nothing() {
    let raise = |from| {
        let mut shard = old_show_at(from);
        compress_all(&mut shard);
        assert_eq!(uncompressed_counts(&shard), (0, 1));
        send(&mut shard, DAY, ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 })).unwrap();
        assert_eq!(StateMachine::level(&shard), LEVEL_MAX);
        uncompressed_counts(&shard)
    };
    assert_eq!(raise(3), (0, 1));
    assert_eq!(raise(2), (1, 3), "level 3 migrates every showtime and order");
}

#[test]
fn compression_changes_no_reply_or_row() {
    let mut rested = 0;
    for seed in 0..30 {
        let [mut compressed, mut plain] = [(); 2].map(|()| Shard::with_bounds(GROUP, Bounds::SMALL));
        for (at, envelope) in random_log(20_000 + seed, 500) {
            let batch = std::slice::from_ref(&envelope);
            assert_eq!(compressed.apply(at, batch), plain.apply(at, batch), "seed {seed}: {envelope:?}");
            assert!(compressed.drain_dirty() == plain.drain_dirty(), "seed {seed}: other rows after {envelope:?}");
            // Single steps leave showtimes half compressed.
            (0..=seed % 3).for_each(|_| _ = compressed.tidy(Timestamp(u64::MAX)));
            rested += compressed.showtimes.len() - compressed.showtimes.uncompressed_count();
        }
        assert!(compressed.rows() == plain.rows(), "seed {seed}");
        compressed.audit().unwrap();
    }
    assert!(rested >= 1_000, "showtimes were compressed only {rested} times");
}

#[test]
fn idle_group_reports_when_pruning_is_due() {
    let mut shard = old_show();
    assert!(!shard.has_expired(Timestamp(DAY - 1)) && shard.has_expired(Timestamp(2 * DAY)));
    shard.apply(Timestamp(2 * DAY), &[Envelope { request: None, command: ShardCommand::Tick }]);
    assert!(!shard.has_expired(Timestamp(400 * DAY)));
}

#[test]
fn openings_ignore_ended_sales() {
    let mut shard = old_show();
    let showtime = ShowtimeId::new(GROUP, 2);
    assert_eq!(shard.scheduled_openings(Timestamp(DAY)), []);
    let create = CreateShowtime {
        showtime,
        organisation: OrganisationId(1),
        seat_map: small_venue(),
        prices: vec![eur(5_000), eur(3_000), eur(1_000)],
        sale: Sale { opens_at: Some(Timestamp(3 * DAY)), ..Sale::default() },
        draw_secret: [1; 32],
    };
    send(&mut shard, DAY, ShardCommand::CreateShowtime(create)).unwrap();
    let patch = SalePatch { opens_at: Some(Some(Timestamp(4 * DAY))), ..SalePatch::default() };
    send(&mut shard, DAY, ShardCommand::UpdateSale(UpdateSale { showtime, patch })).unwrap();
    let loaded = Shard::load(GROUP, shard.rows().into_iter()).unwrap();
    for at in [0, 3 * DAY, 5 * DAY].map(Timestamp) {
        let opening = crate::ScheduledOpening { showtime, at: Timestamp(4 * DAY), joined: 0 };
        assert_eq!([&shard, &loaded].map(|shard| shard.scheduled_openings(at)), [[opening]; 2]);
    }
    assert_eq!(shard.scheduled_openings(Timestamp(6 * DAY)), []);
}

/// Runs a script, then writes the rows so that every idle showtime can be compressed.
fn world_after(bounds: Bounds, lines: &str) -> World {
    let mut world = World::with_bounds(bounds);
    world.is_checked = false;
    commands::script(&mut world, lines);
    world.shard.drain_dirty();
    world
}

#[test]
fn tour_that_nobody_closed_is_compressed_after_its_last_date() {
    let lines = "0s org tour create fifo; 0s org repeat 2 sale fifo on=date{}; 0s org repeat 2 tour join on=date{}; \
                 1s org start 100s v1 on=date1; 1s org start 900s v1 on=date2; 2s ann join on=round1";
    let [mut compressed, mut plain] = [(); 2].map(|()| world_after(Bounds::PRODUCTION, lines));
    compress_before(&mut compressed.shard, Timestamp(899_000));
    assert_eq!(compressed.shard.showtimes.uncompressed_count(), 3, "a date is still to come");
    compress_before(&mut compressed.shard, Timestamp(900_000));
    assert_eq!(compressed.shard.showtimes.uncompressed_count(), 0);

    for line in ["1000s bob join on=date2", "1000s bob claim on=round1", "1000s bob hold A1 on=date2"] {
        assert_eq!(compressed.run(line), plain.run(line));
    }
    assert_eq!(compressed.shard.digest(), plain.shard.digest());
    compressed.shard.audit().unwrap();
}

#[test]
fn sale_that_nobody_opened_is_compressed_unless_it_is_scheduled() {
    let mut shard = Shard::new(GROUP);
    for (number, opens_at) in [(1, None), (2, Some(Timestamp(DAY)))] {
        let create = CreateShowtime {
            showtime: ShowtimeId::new(GROUP, number),
            organisation: OrganisationId(1),
            seat_map: small_venue(),
            prices: vec![eur(5_000), eur(3_000), eur(1_000)],
            sale: Sale { opens_at, ..Sale::default() },
            draw_secret: [1; 32],
        };
        send(&mut shard, number, ShardCommand::CreateShowtime(create)).unwrap();
    }
    shard.drain_dirty();
    compress_all(&mut shard);
    let active = shard.showtimes.after(None, None).filter_map(|(id, showtime, _)| showtime.map(|_| id));
    assert_eq!(Vec::from_iter(active), [ShowtimeId::new(GROUP, 2)]);
}

#[test]
fn waitlist_of_a_sale_that_nobody_closed_is_compressed() {
    let lines = "0s org sale passthrough waitlist=yes; 1s org block A1 A2 A3 A4 A5 A6 A7 A8; \
                 2s u{} repeat 70 waitlist 1 category=front";
    let [mut compressed, mut plain] = [(); 2].map(|()| world_after(Bounds::PRODUCTION, lines));
    compress_all(&mut compressed.shard);
    assert_eq!(compressed.shard.showtimes.uncompressed_count(), 0);
    assert_eq!(compressed.shard.entries.pages_uncompressed(), 1, "the last page is not full");

    let traces = ShardQuery::Identity(IdentityQuery::Traces(user_id("u7")));
    assert_eq!(compressed.shard.query(&traces), plain.shard.query(&traces));
    let line = "3s org unblock A1 A2";
    assert_eq!(compressed.run(line), plain.run(line));
    assert_eq!(compressed.shard.holds.len(), 2, "two entries have an offer");
    assert_eq!(compressed.shard.digest(), plain.shard.digest());
    compressed.shard.audit().unwrap();
}

#[test]
fn idle_queue_that_cannot_be_compressed_is_packed() {
    let lines = "0s org sale fifo prequeue=0s opens=900s; 1s u{} repeat 2100 join; 2s u7 leave; 2s u1500 leave";
    let [mut packed, mut plain] = [(); 2].map(|()| world_after(Bounds::SMALL, lines));
    let queue_bytes = |world: &World| world.shard.showtimes[&showtime_id()].queue.memory_bytes();
    compress_all(&mut packed.shard);
    assert!(queue_bytes(&packed) < 22 * 2_100 && queue_bytes(&plain) > 28 * 2_100);
    assert!(packed.shard.rows() == plain.shard.rows());

    // A later ticket replaces a packed one, also once it is packed itself.
    for line in ["3s u7 join", "3s u8 join", "3s u9 leave", "3s ann join", "4s u7 show ticket", "901s u1 show ticket"] {
        assert_eq!(packed.run(line), plain.run(line));
        assert!(packed.shard.drain_dirty() == plain.shard.drain_dirty(), "other rows after {line}");
        compress_all(&mut packed.shard);
    }
    packed.shard.audit().unwrap();
}
