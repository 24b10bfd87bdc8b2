//! Queries run incrementally in short steps, because commands wait during each step.

use super::*;
use crate::storage::table::READS;

/// The number of orders in each of two showtimes.
const ORDERS: u64 = 1_500;
/// The cost limit of one step, which also limits the values that it reads.
const COST_MAX: usize = 200;

/// Two showtimes with many orders each.
fn busy_shard() -> Shard {
    let mut world = World::with_bounds(Bounds { query_step_cost_max: COST_MAX, ..Bounds::PRODUCTION });
    world.is_checked = false;
    for showtime in 1..=2 {
        assert!(!world.run(&format!("0s box sale passthrough showtime={showtime}")).starts_with("refused"));
    }
    for number in 1..=2 * ORDERS {
        let showtime = number % 2 + 1;
        for what in
            [format!("hold floor x1 showtime={showtime}"), format!("buy h{number} Ann"), format!("cancel o{number}")]
        {
            let answer = world.run(&format!("0s u{number} {what}"));
            assert!(!answer.starts_with("refused"), "{what}: {answer}");
        }
    }
    world.shard
}

/// Runs a query. Returns the number of steps and the answer.
fn run_query(shard: &Shard, query: &ShardQuery) -> (usize, ShardAnswer) {
    READS.set(0);
    let mut step = shard.begin_query(query);
    for step_count in 1.. {
        let reads = READS.replace(0);
        assert!(reads <= COST_MAX, "one look of {query:?} read {reads} values");
        match step {
            QueryStep::Answer(answer) => return (step_count, answer),
            QueryStep::More(rest) => step = rest(shard),
        }
    }
    unreachable!("there is an answer");
}

#[test]
fn no_query_reads_many_orders_at_once() {
    let shard = busy_shard();
    let showtime = showtime_id();
    let organisation = OrganisationId(1);
    let filter = OrderFilter { organisation, limit: 1_000, ..OrderFilter::default() };
    let long = [
        ShardQuery::Report(showtime),
        ShardQuery::Demand(showtime),
        ShardQuery::Sales { showtime, days: vec![Timestamp(0)] },
        ShardQuery::Orders(filter.clone()),
        ShardQuery::Orders(OrderFilter { showtime: Some(showtime), ..filter.clone() }),
        ShardQuery::Orders(OrderFilter { text: Some("nobody".into()), ..filter }),
    ];
    for query in long {
        assert!(run_query(&shard, &query).0 > 10, "{query:?}");
    }
    let short = [
        ShardQuery::Showtime(showtime),
        ShardQuery::Seats(showtime),
        ShardQuery::Buyer { showtime, user: UserId(1) },
        ShardQuery::Holdings(UserId(1)),
        ShardQuery::PaymentsUnderWay { after: None, limit: 100 },
        ShardQuery::Blocks(showtime),
        ShardQuery::Openings(Timestamp(u64::MAX)),
        ShardQuery::Beacons,
    ];
    for query in short {
        assert_eq!(run_query(&shard, &query).0, 1, "{query:?}");
    }
}

#[test]
fn orders_placed_during_a_query_are_counted_once() {
    let mut shard = busy_shard();
    let QueryStep::More(rest) = shard.begin_query(&ShardQuery::Report(showtime_id())) else { panic!("it is short") };
    let user = UserId(1);
    let choice = SeatChoice::Area { area: AreaId(0), quantity: 1 };
    let hold = HoldSeats { showtime: showtime_id(), user, ticket: None, channel: None, choice };
    let order = PlaceOrder { hold: HoldId::new(GROUP, 2 * ORDERS + 1), user, email: "ann@example.org".into() };
    for command in [ShardCommand::HoldSeats(hold), ShardCommand::PlaceOrder(order)] {
        shard.apply(Timestamp(0), &[Envelope { request: None, command }])[0].result.as_ref().unwrap();
    }
    let ShardAnswer::Report(Some(report)) = rest(&shard).finish(&shard) else { panic!("another answer") };
    let orders = [(OrderState::PendingPayment, 1), (OrderState::Canceled, ORDERS)];
    assert_eq!((report.orders, report.holds), (orders.into(), 1));
}

#[test]
fn growing_queue_of_a_million_is_counted_incrementally() {
    let mut world = World::new();
    world.is_checked = false;
    assert!(!world.run("0s box sale fifo").starts_with("refused"));
    let mut shard = world.shard;
    let join = |shard: &mut Shard, users: std::ops::Range<u128>| {
        let join = |user| ShardCommand::JoinQueue(JoinQueue { showtime: showtime_id(), user: UserId(user) });
        let batch: Vec<_> = users.map(|user| Envelope { request: None, command: join(user) }).collect();
        assert!(shard.apply(Timestamp(0), &batch).iter().all(|reply| reply.result.is_ok()));
    };
    (0..1_000).for_each(|batch| join(&mut shard, batch * 1_000..(batch + 1) * 1_000));
    let mut step = shard.begin_query(&ShardQuery::Demand(showtime_id()));
    let mut step_count = 0;
    while let QueryStep::More(rest) = step {
        join(&mut shard, 1_000_000 + step_count..1_000_001 + step_count);
        step = rest(&shard);
        step_count += 1;
    }
    let QueryStep::Answer(ShardAnswer::Demand(Some(demand))) = step else { panic!("another answer") };
    let line = demand.line.unwrap();
    assert!((10..100).contains(&step_count), "{step_count} looks");
    assert_eq!(u128::from(line.queued.still + line.called.still), 1_000_000 + step_count);
}
