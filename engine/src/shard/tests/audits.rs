//! The invariant audit detects corruption: each test case corrupts one counter.

use super::*;
use crate::shard::payments::begin_payment::PaymentUnderWay;
use crate::shard::showtime::Showtime;
use crate::shard::showtime::rows::PROGRESS;

/// A drawn queue with waiting, called, missed, shopping, done and expired tickets, and tickets abandoned at each stage.
fn busy_world() -> World {
    let mut world = World::with_bounds(Bounds::SMALL);
    for line in [
        "0s org sale draw opens=10s prequeue=0s room=100 rate=6000 claim=20s session=30s beacon=7",
        "1s a join",
        "1s b join",
        "1s c join",
        "1s d join",
        "1s e join",
        "1s f join",
        "1s g join",
        "2s g leave",
        "10s org beacon 7 abc",
        "11s a claim",
        "11s b claim",
        "11s c claim",
        "11s d leave",
        "12s a leave",
        "12s b hold A1",
        "12s b order h1",
        "12s b pay o1 p1 ok 5000",
        "31s x join",
        "42s y join",
        "42s y claim",
        "42s z join",
        "42s org pause",
        "42s late join",
    ] {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
    }
    world
}

const LATER: Timestamp = Timestamp(1 << 40);

type Corruption = fn(&mut Shard);

/// Applies each corruption to a shard, and asserts that the audit detects it.
fn assert_audit_detects(shard: &Shard, corruptions: &[(&str, Corruption)]) {
    let mut unseen = Vec::new();
    for (name, corrupt) in corruptions {
        let mut shard = load(Bounds::SMALL, shard.rows()).unwrap();
        shard.audit().unwrap();
        corrupt(&mut shard);
        if shard.audit().is_ok() {
            unseen.push(name);
        }
    }
    assert!(unseen.is_empty(), "the audit missed these corruptions: {unseen:?}");
}

#[test]
fn audit_checks_queue_and_draw() {
    let world = busy_world();
    let report = world.shard.showtimes[&showtime_id()].queue.head.report;
    let QueueReport { joined, called, claimed, done, left, missed, expired } = report;
    let counts = [joined, called, claimed, done, left, missed, expired];
    assert!(counts.iter().all(|count| *count > 0), "a count that is 0 is not tested: {report:?}");
    type Corruption = fn(&mut Showtime);
    let corruptions: [(&str, Corruption); 15] = [
        ("joined", |showtime| showtime.queue.head.report.joined += 1),
        ("called", |showtime| showtime.queue.head.report.called += 1),
        ("claimed", |showtime| showtime.queue.head.report.claimed += 1),
        ("done", |showtime| showtime.queue.head.report.done += 1),
        ("left", |showtime| showtime.queue.head.report.left += 1),
        ("missed", |showtime| showtime.queue.head.report.missed += 1),
        ("expired", |showtime| showtime.queue.head.report.expired += 1),
        ("tickets", |showtime| {
            showtime.queue.head.joined += 1;
            showtime.queue.head.report.joined += 1;
        }),
        ("entrants", |showtime| showtime.queue.head.entrants += 1),
        ("active", |showtime| showtime.queue.head.active += 1),
        ("seed", |showtime| showtime.queue.head.draw.as_mut().unwrap().seed[0] ^= 1),
        ("root", |showtime| showtime.queue.head.draw.as_mut().unwrap().merkle_root[0] ^= 1),
        ("the draw's beacon", |showtime| showtime.queue.head.draw.as_mut().unwrap().beacon = None),
        ("beacon", |showtime| showtime.set_beacon(b"abd".to_vec())),
        ("draw", |showtime| showtime.queue.head.draw = None),
    ];
    for (name, corrupt) in corruptions {
        let mut shard = load(Bounds::SMALL, world.shard.rows()).unwrap();
        shard.audit().unwrap();
        corrupt(shard.showtimes.get_mut(&showtime_id()).unwrap());
        assert!(shard.audit().is_err(), "the audit missed the corruption of {name}");
    }
}

/// A showtime with a channel hold, a paid order with a foreign-currency payment, a pending order, standing places and a
/// waiting buyer.
pub(super) fn world_with_sales() -> World {
    let mut world = World::with_bounds(Bounds::SMALL);
    for line in [
        "0s org sale passthrough waitlist=yes perhold=8 perbuyer=100",
        "0s org block A7 A8 via=press",
        "0s org block B7 B8 via=club",
        "1s a hold A7 via=press",
        "1s b hold A1 key=one",
        "1s b order h2",
        "1s b pay o1 p1 ok 5000 key=two",
        "1s b pay o1 p2 ok 700",
        "1s b pay o1 p3 ok 300 USD",
        "1s b repay o1 r4 ok 200",
        "1s c hold A2",
        "1s c order h3",
        "1s d hold floor x3",
        "1s e hold floor x7",
        "1s f waitlist 1 category=floor",
    ] {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
    }
    world
}

#[test]
fn audit_checks_holdings_and_payments() {
    fn order(shard: &mut Shard) -> &mut OrderView {
        shard.orders.get_mut(1).unwrap()
    }
    fn showtime(shard: &mut Shard) -> &mut Showtime {
        shard.showtimes.get_mut(&showtime_id()).unwrap()
    }
    let corruptions: [(&str, Corruption); 20] = [
        ("captured and owed", |shard| {
            order(shard).captured.amount += 1;
            order(shard).refund_due.amount += 1;
        }),
        ("refunded and owed", |shard| {
            order(shard).refunded.amount += 1;
            order(shard).refund_due.amount -= 1;
        }),
        ("owed", |shard| order(shard).refund_due.amount -= 1),
        ("foreign captured", |shard| order(shard).foreign[0].captured.amount += 1),
        ("foreign refunded", |shard| order(shard).foreign[0].refunded.amount = 301),
        ("more back than taken", |shard| {
            // Both totals match their payments, so that only the comparison between the totals can fail.
            let order = order(shard);
            let mut refund = order.payments.iter().find(|payment| payment.refund).unwrap().clone();
            refund.payment = PaymentId(5);
            refund.amount = Money { amount: 301, currency: Currency(*b"USD") };
            order.payments.push(refund);
            order.foreign[0].refunded.amount = 301;
        }),
        ("foreign refunded in another currency", |shard| {
            order(shard).foreign[0].refunded.currency = Currency(*b"CHF");
        }),
        ("foreign", |shard| order(shard).foreign.clear()),
        ("payments", |shard| order(shard).payments.clear()),
        ("order's state", |shard| order(shard).state = OrderState::Refunded),
        ("hold's channel", |shard| shard.holds.get_mut(1).unwrap().channel = Some("club".into())),
        ("no channel", |shard| shard.holds.get_mut(1).unwrap().channel = None),
        ("hold's price", |shard| shard.holds.get_mut(1).unwrap().total.amount += 1),
        ("block's channel", |shard| showtime(shard).blocks.get_mut(&1).unwrap().channel = None),
        ("seat", |shard| showtime(shard).seats.hold(SeatId(3))),
        ("area", |shard| showtime(shard).areas[0].held += 1),
        ("buyer", |shard| showtime(shard).buyers.get_mut(&user_id("a")).unwrap().taken += 1),
        ("waitlist", |shard| showtime(shard).waitlist = Default::default()),
        ("deadlines", |shard| shard.deadlines = Default::default()),
        ("limits", |shard| shard.state.limits.events_max = 1),
    ];
    let world = world_with_sales();
    assert_audit_detects(&world.shard, &corruptions);
}

#[test]
fn audit_checks_totals_and_timestamps() {
    fn order(shard: &mut Shard, counter: u64) -> &mut OrderView {
        shard.orders.get_mut(counter).unwrap()
    }
    fn showtime(shard: &mut Shard) -> &mut Showtime {
        shard.showtimes.get_mut(&showtime_id()).unwrap()
    }
    let mut world = world_with_sales();
    for line in [
        "1s g hold A4 A5",
        "1s g order h6",
        "1s g cancel o3",
        "1s h hold B1 B2",
        "1s h order h7",
        "1s h pay o4 p9 ok 6000",
        "1s org refund o4 B1",
        "1s i hold B4",
        "1s i order h8",
        "1s i pay o5 p10 ok 3000",
        "1s org refund o5",
        "1s i repay o5 r11 ok 3000",
    ] {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
    }
    let corruptions: [(&str, Corruption); 20] = [
        ("a pending order's total", |shard| order(shard, 2).total.amount += 1),
        ("a pending order's currency", |shard| order(shard, 2).total.currency = Currency(*b"USD")),
        ("a pending order's total and its hold's", |shard| {
            order(shard, 2).total.amount += 1;
            shard.holds.get_mut(3).unwrap().total.amount += 1;
        }),
        ("a completed order's total", |shard| order(shard, 1).total.amount -= 1),
        ("a canceled order's total", |shard| order(shard, 3).total.amount += 1),
        ("a payment begun for no order", |shard| {
            let payment = PaymentId(1);
            let begun_at = Timestamp(0);
            shard.pending_payments.insert(99, PaymentUnderWay { payment, begun_at });
        }),
        ("what no order was refunded", |shard| shard.refunded.insert(99, Places::default())),
        ("money back for what an order has not", |shard| {
            shard.refunded_but_kept.insert(1, Places { seats: vec![SeatId(99)].into(), areas: Vec::new() });
        }),
        ("a canceled order's places", |shard| order(shard, 3).places.seats.push(SeatId(9))),
        ("a partly refunded order's total", |shard| order(shard, 4).total.amount -= 1),
        ("a refunded order's total", |shard| order(shard, 5).total.amount += 1),
        ("a payment twice", |shard| {
            // This order lists few payments, so that the payment count cannot cause the failure.
            let order = order(shard, 4);
            order.captured.amount += 6_000;
            order.refund_due.amount += 6_000;
            order.payments.push(order.payments[0].clone());
        }),
        ("when it was held", |shard| shard.holds.get_mut(4).unwrap().held_at = LATER),
        ("when it was placed", |shard| order(shard, 1).placed_at = LATER),
        ("when the credit was counted", |shard| showtime(shard).queue.accrue_credit(LATER, &Sale::default())),
        ("when the last step was", |shard| {
            showtime(shard).queue.record_step(LATER);
            shard.schedule_step(showtime_id());
        }),
        ("when the line was measured", |shard| showtime(shard).queue.reset_rate_samples(LATER)),
        ("when it changed", |shard| showtime(shard).updated_at = LATER),
        ("when the last event was", |shard| shard.state.now = Timestamp(999)),
        ("offers", |shard| {
            let at = Some(Timestamp(99_000));
            let due = crate::shard::Due::Offers(showtime_id());
            showtime(shard).set_offers_due(at);
            shard.deadlines.replace(None, at, due);
        }),
    ];
    assert_audit_detects(&world.shard, &corruptions);
}

#[test]
fn spurious_or_missing_planned_refunds_are_detected() {
    let mut world = World::with_bounds(Bounds::SMALL);
    for line in [
        "0s org sale passthrough",
        "1s a hold A1",
        "1s a order h1",
        "1s a pay o1 p1 ok 5000",
        "1s a pay o1 p2 ok 700",
        "1s b hold A5",
        "1s b order h2",
        "1s b begin o2 p3",
    ] {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
    }
    let corruptions: [(&str, Corruption); 5] = [
        ("owed, and not planned", |shard| assert!(shard.due_refunds.remove(1).is_some())),
        ("planned, and not owed", |shard| {
            let planned = *shard.due_refunds.get(1).unwrap();
            shard.due_refunds.insert(2, planned);
        }),
        ("more than is owed", |shard| shard.due_refunds.get_mut(1).unwrap().amount.amount = 701),
        ("another currency", |shard| shard.due_refunds.get_mut(1).unwrap().amount.currency = Currency(*b"USD")),
        ("begun in a time to come", |shard| shard.pending_payments.get_mut(2).unwrap().begun_at = LATER),
    ];
    assert_audit_detects(&world.shard, &corruptions);
}

#[test]
fn offers_cannot_be_due_before_the_queue_opens() {
    let mut world = World::with_bounds(Bounds::SMALL);
    world.run("0s org sale fifo opens=60s waitlist=yes");
    let at = Some(Timestamp(10));
    let due = crate::shard::Due::Offers(showtime_id());
    world.shard.showtimes.get_mut(&showtime_id()).unwrap().set_offers_due(at);
    world.shard.deadlines.replace(None, at, due);
    assert!(world.shard.audit().is_err());
}

#[test]
fn waitlist_entry_inconsistent_with_a_hold_fails_to_load() {
    let mut world = world_with_sales();
    world.shard.entries.get_mut(1).unwrap().hold = Some(HoldId::new(GROUP, 1));
    let error = load(Bounds::SMALL, world.shard.rows()).unwrap_err();
    assert_eq!(error.reason, format!("{} and its hold contradict each other", OfferId::new(GROUP, 1)));
}

#[test]
fn order_with_two_holds_fails_to_load() {
    let mut world = World::with_bounds(Bounds::SMALL);
    for line in ["0s org sale passthrough", "1s ann hold A1", "1s ann order h1", "1s ann hold A3"] {
        assert!(!world.run(line).starts_with("refused"), "{line}");
    }
    let mut shard = world.shard;
    let first = shard.holds.get(1).unwrap().clone();
    let second = shard.holds.get_mut(2).unwrap();
    second.order = first.order;
    second.expires_at = first.expires_at;
    let error = load(Bounds::SMALL, shard.rows()).unwrap_err();
    assert!(error.reason.ends_with("contradict each other"), "{error}");
}

#[test]
fn out_of_range_hold_number_fails_to_load() {
    let mut shard = world_with_sales().shard;
    let hold = shard.holds.iter().next().unwrap().1.clone();
    shard.holds.insert(1 << 48 | 1, hold);
    let error = load(Bounds::SMALL, shard.rows()).unwrap_err();
    assert_eq!(error.reason, format!("there is no hold of number {}", 1_u64 << 48 | 1));
}

#[test]
fn invalid_waitlist_request_fails_to_load() {
    let world = world_with_sales();
    type SeatRequest = (u32, Option<u16>);
    let wishes: [SeatRequest; 6] =
        [(0, None), (0, Some(2)), (101, None), (u32::MAX, None), (5, Some(3)), (0, Some(60_000))];
    for ((quantity, category), together) in wishes.into_iter().flat_map(|wish| [(wish, true), (wish, false)]) {
        let mut shard = load(Bounds::SMALL, world.shard.rows()).unwrap();
        let wish = (quantity, category, together);
        let entry = codec::encode(&(showtime_id(), user_id("z"), wish, None::<HoldId>));
        shard.counters.offer += 1;
        shard.entries.insert(shard.counters.offer, codec::decode(&entry).unwrap());
        let error = load(Bounds::SMALL, shard.rows()).unwrap_err();
        assert!(error.reason.starts_with("entry 2 of the waitlist: "), "{wish:?}: {error}");
    }
}

#[test]
fn draw_with_more_entrants_than_tickets_fails_to_load() {
    let mut world = busy_world();
    world.shard.showtimes.get_mut(&showtime_id()).unwrap().queue.head.entrants = 1 << 41;
    let error = load(Bounds::SMALL, world.shard.rows()).unwrap_err();
    assert!(error.reason.ends_with("there are more entrants than tickets"), "{error}");
}

#[test]
fn corrupt_queue_header_never_panics() {
    let mut world = busy_world();
    // Once all claims are over no segment is left, and only the count of segments shows the damage.
    world.run("200s org tick");
    let rows = world.shard.rows();
    let heads: Vec<usize> = (0..rows.len()).filter(|&row| rows[row].key[0] == PROGRESS.id).collect();
    assert_eq!(heads.len(), 1);
    for byte in 1..rows[heads[0]].value.len() {
        for corrupt in [0, 1, 7, 249, rows[heads[0]].value[byte] ^ 0x40] {
            let mut corrupted = rows.clone();
            corrupted[heads[0]].value[byte] = corrupt;
            // Corruption that still loads is detected by the storage layer's per-row checksum.
            let _ = load(Bounds::SMALL, corrupted);
        }
    }
}

#[test]
fn orphaned_relay_and_notification_rows_fail_to_load() {
    let mut world = World::with_bounds(Bounds::SMALL);
    commands::script(&mut world, "0s one lease mail 30s; 0s one park mail r1:1,2; 0s one reached mail 0 tried=r1:1");
    let rows = world.shard.rows();
    // The lease, the lane and each of its messages.
    let needed: Vec<&Row> = rows.iter().filter(|row| (0x42..=0x44).contains(&row.key[0])).collect();
    assert_eq!(needed.len(), 4);
    for lost in needed {
        assert!(load(Bounds::SMALL, rows.iter().filter(|row| *row != lost).cloned()).is_err(), "{lost:?}");
    }
    let mut other = World::with_bounds(Bounds::SMALL);
    commands::script(
        &mut other,
        "0s org sale fifo rate=6000; 0s ann join; 1s ann claim; 1s ann hold A1; 1s ann order h1; 1s ann language o1 de; \
         1s ann contact phone=1; 1s org write Doors at six",
    );
    let strays: Vec<Row> = other.shard.rows().into_iter().filter(|row| (0x46..=0x49).contains(&row.key[0])).collect();
    assert_eq!(strays.len(), 4);
    for stray in strays {
        let mut rows = [&rows[..], std::slice::from_ref(&stray)].concat();
        rows.sort_by(|one, other| one.key.cmp(&other.key));
        assert!(load(Bounds::SMALL, rows).is_err(), "{stray:?}");
    }
}
