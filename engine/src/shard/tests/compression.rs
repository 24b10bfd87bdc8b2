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
    assert_eq!(shard.openings(Timestamp(DAY)), []);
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
        assert_eq!([&shard, &loaded].map(|shard| shard.openings(at)), [[opening]; 2]);
    }
    assert_eq!(shard.openings(Timestamp(6 * DAY)), []);
}
