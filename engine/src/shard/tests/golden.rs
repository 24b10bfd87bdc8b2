//! Golden tests of the stored encoding: released bytes must stay readable.

use super::commands::{create_showtime_command, samples};
use super::*;
use crate::testing::golden;
use crate::testing::golden::{command_line, row_line, rows_of, short_row_line};
use std::collections::BTreeSet;

/// The rows of a state with full pages.
const ROWS: &str = include_str!("../../../tests/fixtures/shard-rows-v1.txt");
/// The complete rows of a small state with every kind of data.
const STATE: &str = include_str!("../../../tests/fixtures/shard-state-v1.txt");

/// The rows of a state with offers still to be made.
const OFFERS: &str = include_str!("../../../tests/fixtures/shard-offers-v1.txt");

/// A shard in which every table has rows.
fn populated_shard() -> Shard {
    let sale = Sale { method: Method::Draw, prequeue_at: Some(Timestamp(0)), waitlist: true, ..Sale::default() };
    let mut shard = Shard::with_bounds(GROUP, Bounds::SMALL);
    let mut commands = vec![create_showtime_command(sale)];
    let showtime = showtime_id();
    commands.extend((2..6).map(|user| ShardCommand::JoinQueue(JoinQueue { showtime, user: UserId(user) })));
    commands.extend((1..1_030).map(|user| ShardCommand::JoinQueue(JoinQueue { showtime, user: UserId(user + 10) })));
    commands.push(ShardCommand::OpenQueue(OpenQueue { showtime }));
    let blocked = BlockSeats { showtime, seats: vec![SeatId(7)], reason: "camera".into(), channel: None };
    commands.push(ShardCommand::BlockSeats(blocked));
    // Block all other seats, so that a buyer can join the waitlist.
    let others = BlockSeats { showtime, seats: (0..16).map(SeatId).collect(), reason: "closed".into(), channel: None };
    commands.push(ShardCommand::BlockSeats(others));
    let wait = |user| JoinWaitlist {
        showtime,
        user: UserId(user),
        quantity: 1,
        category: Some("back".into()),
        together: false,
    };
    commands.extend([7, 8].map(|user| ShardCommand::JoinWaitlist(wait(user))));
    commands.push(ShardCommand::UnblockSeats(UnblockSeats { showtime, seats: vec![SeatId(12)] }));
    commands.push(ShardCommand::PlaceOrder(PlaceOrder {
        hold: HoldId::new(GROUP, 1),
        user: UserId(7),
        email: "a@b.example".into(),
    }));
    commands.push(ShardCommand::UnblockSeats(UnblockSeats { showtime, seats: vec![SeatId(13)] }));
    for (command, at) in commands.into_iter().zip(1_u64..) {
        shard.apply(Timestamp(at * 10), &[Envelope { request: Some(RequestId(at.into())), command }]);
    }
    shard.audit().unwrap();
    shard
}

/// A shard in which every table has a row, except for the roots over full pages of entrants: those need 1,024 entrants.
fn small_shard() -> Shard {
    let mut world = World::at_level_1(Bounds::SMALL);
    for line in [
        "0s org register broker key=q1",
        "0s org limits age=7200s events=60s eventsmax=2000 tickets=5000 key=q2",
        "0s org sale draw prequeue=0s opens=10s closes=9000s rate=6000 room=7 claim=20s session=300s waitlist=yes beacon=7 perhold=8 perbuyer=9",
        "0s org message soon",
        "1s ann join key=a1",
        "1s bob join",
        "1s cat join",
        "1s dan join",
        "1s eve join",
        "1s fay join",
        "1s gus join",
        "1s hal join",
        "2s hal leave",
        "3s org block A7 A8 via=press",
        "3s org block B8",
        "10s org beacon 7 abcd",
        "11s ann claim",
        "11s bob claim",
        "11s cat claim",
        "11s dan claim",
        "11s eve claim",
        "11s fay claim",
        // An order that is overpaid, partly refunded and completed.
        "12s ann hold A1 A2 key=a2",
        "12s ann order h1",
        "12s ann pay o1 p1 ok 10000 key=a3",
        "12s ann pay o1 p2 no 10000",
        "12s ann pay o1 p3 ok 10000",
        "12s ann pay o1 p4 ok 10000",
        "12s ann pay o1 p5 ok 10000",
        "12s ann repay o1 r6 ok 9000",
        "12s org refund o1 A2",
        // A pending order that received a payment in another currency.
        "13s bob hold A7 via=press",
        "13s bob order h2",
        "13s bob pay o2 p1 no 5000",
        "13s bob pay o2 p2 ok 5000 USD",
        "13s bob repay o2 r3 ok 1000 USD",
        // A cancelled order with a refund due.
        "14s cat hold A3",
        "14s cat order h3",
        "14s cat pay o3 p1 ok 4999",
        "14s cat cancel o3",
        // A refunded order.
        "15s dan hold floor x3",
        "15s dan order h4",
        "15s dan pay o4 p1 ok 3000",
        "15s org refund o4",
        "15s org repay o4 r2 ok 3000",
        // A hold. One buyer has left, some are waiting, and one has an offer.
        "16s eve hold B1",
        "16s eve hold floor x2",
        "16s fay leave",
        "16s ivy join",
        "17s ivy waitlist 5 category=front together",
        "17s jon waitlist 7 category=back together",
        "17s kim waitlist 8 category=front",
        "18s eve release h5",
        "18s org acknowledge broker 12",
    ] {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
    }
    assert!(world.run("19s ann hold A1 key=a4").starts_with("refused"));
    world.shard
}

/// A shard with more pending waitlist offers than one step can make.
fn shard_with_pending_offers() -> Shard {
    let mut world = World::at_level_1(Bounds::SMALL);
    for line in [
        "0s org sale passthrough waitlist=yes",
        "1s org block A1 A2 A3 A4 A5 A6 A7 A8",
        "2s ann waitlist 1 category=front",
        "3s bob waitlist 1 category=front",
        "4s cat waitlist 1 category=front",
        "5s dan waitlist 1 category=front",
        "6s eve waitlist 1 category=front",
        "7s org unblock A1 A2 A3 A4 A5 A6 A7 A8",
    ] {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
    }
    world.shard
}

#[test]
fn row_encoding_matches_version_1() {
    let tables = |shard: &Shard| -> BTreeSet<u8> { shard.rows().iter().map(|row| row.key[0]).collect() };
    let full = populated_shard();
    let small = small_shard();
    let offering = shard_with_pending_offers();
    let wanted =
        [0x01, 0x02, 0x10, 0x11, 0x12, 0x13, 0x14, 0x15, 0x16, 0x20, 0x21, 0x22, 0x30, 0x31, 0x32, 0x33, 0x70, 0x71];
    let all: BTreeSet<u8> = [&full, &small, &offering].into_iter().flat_map(tables).collect();
    assert_eq!(Vec::from_iter(all), wanted, "a table without a row is a table untested");
    assert_eq!(wanted.len() - tables(&small).len(), 2, "the small state lacks only tables 16 and 22");
    let lines = |shard: &Shard, line: fn(&Row) -> String| -> Vec<String> { shard.rows().iter().map(line).collect() };
    golden::check("shard-rows-v1.txt", ROWS, &lines(&full, short_row_line));
    golden::check("shard-state-v1.txt", STATE, &lines(&small, row_line));
    golden::check("shard-offers-v1.txt", OFFERS, &lines(&offering, row_line));
}

#[test]
fn version_1_rows_load() {
    for (rows, written) in [(STATE, small_shard()), (OFFERS, shard_with_pending_offers())] {
        let shard = load(Bounds::SMALL, rows_of(rows)).unwrap();
        shard.audit().unwrap();
        assert_eq!(shard.digest(), written.digest());
    }
}

/// The first 28 commands belong to version 1.
#[test]
fn commands_report_their_minimum_level() {
    for command in samples() {
        let number = codec::encode(&command)[0];
        let needs = Shard::needs(&command);
        assert_eq!(number >= 28, needs.program >= 2, "{command:?} needs {needs:?}");
    }
}

#[test]
fn level_encoding_matches_level_2() {
    let mut world = World { is_checked: false, ..World::at_level_1(Bounds::PRODUCTION) };
    assert!(world.shard.rows().iter().all(|row| row.key != [0x03]));
    world.run("1s org raise 2 300");
    let row = Row { key: vec![0x03], value: vec![1, 2, 1, 1, 251, 44, 1] };
    assert!(world.shard.rows().contains(&row) && world.shard.drain_dirty().0.contains_key(&row.key));
    // A group restored from a backup starts a new history, which gets its id from the next `RaiseLevel`.
    let row = begin_history(row, 5).unwrap();
    assert_eq!(row.value, [1, 2, 2, 1, 251, 44, 1, 5, 0]);
}

#[test]
fn refund_encoding_matches_level_2() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    for line in [
        "0s org sale passthrough",
        "1s ann hold A1 A2 A3",
        "1s ann order h1",
        "1s ann pay o1 p1 ok 15000",
        // Places refunded before level 2 are not recorded.
        "2s org refund o1 A3",
        "3s org raise 2",
        "4s org refund o1 A2",
        "5s org refund o1 A1",
    ] {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
    }
    let row = Row { key: vec![0x35, 0, 0, 0, 0, 0, 0, 0, 0], value: vec![1, 1, 1, 2, 0, 1, 0] };
    assert!(world.shard.rows().contains(&row), "{:?}", world.shard.rows().iter().find(|other| other.key == row.key));
    let ShardAnswer::Bought(Some(bought)) = world.shard.query(&ShardQuery::Bought(OrderId::new(GROUP, 1))) else {
        panic!()
    };
    assert_eq!((places_name(&bought.refunded), bought.order.places), ("A1 A2".to_owned(), Places::default()));
}

#[test]
fn buyer_name_encoding_matches_level_2() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    for line in ["0s org sale passthrough", "1s org raise 2", "2s ann hold A1", "2s ann buy h1 Ann"] {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
    }
    let row = Row { key: vec![0x39, 0, 0, 0, 0, 0, 0, 0, 0], value: vec![1, 1, 1, 3, b'A', b'n', b'n'] };
    assert!(world.shard.rows().contains(&row), "{:?}", world.shard.rows().iter().find(|other| other.key == row.key));
}

#[test]
fn accessible_hours_encoding_matches_level_2() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    for line in ["0s org sale passthrough", "1s org raise 2", "2s org accessible 24"] {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
    }
    let key = [vec![0x17], showtime_id().0.to_be_bytes().to_vec()].concat();
    assert!(world.shard.rows().contains(&Row { key, value: vec![1, 24] }));
}

#[test]
fn pending_payment_encoding_matches_level_2() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    for line in ["0s org sale passthrough", "1s ann hold A1", "1s ann order h1", "2s org raise 2", "3s ann begin o1 p9"]
    {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
    }
    let row = Row { key: vec![0x34, 0, 0, 0, 0, 0, 0, 0, 0], value: vec![1, 1, 1, 9, 251, 184, 11] };
    assert!(world.shard.rows().contains(&row), "{:?}", world.shard.rows().iter().find(|other| other.key == row.key));
}

#[test]
fn planned_refund_encoding_matches_level_2() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    for line in
        ["0s org sale passthrough", "1s ann hold A1", "1s ann order h1", "2s org raise 2", "3s ann pay o1 p9 ok 7"]
    {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
    }
    let value = vec![1, 1, 1, 253, 23, 75, 110, 145, 196, 80, 46, 143, 14, 69, 85, 82, 251, 184, 11, 0];
    let row = Row { key: vec![0x36, 0, 0, 0, 0, 0, 0, 0, 0], value };
    assert!(world.shard.rows().contains(&row), "{:?}", world.shard.rows().iter().find(|other| other.key == row.key));
}

#[test]
fn on_sale_encoding_matches_level_3() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    for line in [
        "0s org raise 3",
        "0s org sale fifo prequeue=1s opens=9s session=10s",
        "1s ann join",
        "2s org update opens=5s",
        "5s ann claim",
        "6s ann stay",
        "6s org addresses count",
        "7s org close",
    ] {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
    }
    let id = showtime_id().0.to_be_bytes();
    let row =
        |table: u8, page: &[u8], value: &[u8]| Row { key: [&[table], &id[..], page].concat(), value: value.to_vec() };
    let expected = [
        row(0x18, &[], &[1, 1, 251, 136, 19, 1, 251, 40, 35, 251, 208, 7]),
        row(0x19, &[], &[1, 1]),
        row(0x1a, &[0; 8], &[1, 1, 1, 251, 232, 3]),
        row(0x1b, &[], &[1, 0, 1, 251, 88, 27]),
    ];
    let rows = world.shard.rows().into_iter().filter(|row| (0x18..=0x1b).contains(&row.key[0]));
    assert_eq!(rows.collect::<Vec<_>>(), expected);
}

#[test]
fn presence_encoding_matches_level_3() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    for line in [
        "0s org sale fifo rate=6000 room=1 claim=20s",
        "0s org raise 3",
        "0s ann join",
        "0s bob join",
        "20s org tick",
        "21s ann join",
        "22s gw hear 2",
    ] {
        let answer = world.run(line);
        assert!(!answer.starts_with("refused"), "{line}: {answer}");
    }
    let id = showtime_id().0.to_be_bytes();
    let row =
        |table: u8, page: &[u8], value: &[u8]| Row { key: [&[table], &id[..], page].concat(), value: value.to_vec() };
    let rows = world.shard.rows();
    let tables = rows.iter().filter(|row| (0x24..=0x26).contains(&row.key[0]));
    let expected = [
        row(0x24, &[], &[1, 251, 240, 85, 1, 251, 240, 85, 2, 0, 1, 1]),
        row(0x25, &[0; 8], &[1, 1, 2, 251, 240, 85, 0]),
        row(0x26, &[0; 8], &[1, 1, 1, 0]),
    ];
    assert!(
        tables.eq(&expected),
        "{:?}",
        rows.iter().filter(|row| (0x24..=0x26).contains(&row.key[0])).collect::<Vec<_>>()
    );
}

#[test]
fn relay_and_notification_encoding_matches_level_3() {
    let mut world = World::at_level_1(Bounds::SMALL);
    commands::script(
        &mut world,
        "0s org raise 3; 0s org sale fifo rate=6000; 0s ann join; 1s ann claim; 1s repeat 3 ann hold A{}; \
         1s repeat 3 ann order h{}; 1s ann pay o1 p1 ok 5000; 1s ann language o1 de; 1s org resend o1; \
         1s org undelivered o1 full; 1s ann contact email=a@b.example phone=1 push=abc; 2s org start 90000s v2; \
         2s org write Doors at six; 2s org start 99000s v3; 2s one lease mail 30s; 2s one park mail r1/5:7 again=9s; \
         2s one reached mail 3 tried=r1:6",
    );
    let tables = |row: &Row| (0x42..=0x49).contains(&row.key[0]) || row.key[0] == 0x3f;
    let rows: Vec<Row> = world.shard.rows().into_iter().filter(tables).collect();
    assert_eq!(rows.len(), 9, "a table without a row is a table untested");
    let fixture = include_str!("../../../tests/fixtures/shard-post-v3.txt");
    golden::check("shard-post-v3.txt", fixture, &rows.iter().map(row_line).collect::<Vec<_>>());
}

#[test]
fn identity_encoding_matches_level_3() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    commands::script(
        &mut world,
        "0s org raise 3; 0s org sale fifo; 0s org sale fifo showtime=2; 1s ann people register; 1s org people gate invited; \
         1s org people codes 1 2; 1s bob people qualify code=1; 2s ann people adopt bob; 3s org people forget all showtime=2",
    );
    let rows: Vec<Row> = world.shard.rows().into_iter().filter(|row| (0x4a..=0x50).contains(&row.key[0])).collect();
    assert_eq!(
        BTreeSet::from_iter(rows.iter().map(|row| row.key[0])).len(),
        7,
        "a table without a row is a table untested"
    );
    let fixture = include_str!("../../../tests/fixtures/shard-people-v3.txt");
    golden::check("shard-people-v3.txt", fixture, &rows.iter().map(row_line).collect::<Vec<_>>());
}

#[test]
fn pass_and_waitlist_encoding_matches_level_4() {
    let mut world = World::at_level_1(Bounds::PRODUCTION);
    commands::script(
        &mut world,
        "0s org raise 4; 0s org sale passthrough waitlist=yes; 1s ann hold A1 A2; 1s ann order h1; \
         1s ann pay o1 p1 ok 10000; 2s ann give o1 A1 a@b.example; 2s north scan o1 A2 n1; \
         3s south scan o1 A2 n2 offline=2s; 3s org returns 60s; 3s org offers 600s open; \
         3s org block A3 A4 A5 A6 A7 A8; 3s bob enter 1 category=front",
    );
    let rows: Vec<Row> = world.shard.rows().into_iter().filter(|row| (0x61..=0x66).contains(&row.key[0])).collect();
    assert_eq!(rows.len(), 6, "every table needs a row");
    let fixture = include_str!("../../../tests/fixtures/shard-passes-v4.txt");
    golden::check("shard-passes-v4.txt", fixture, &rows.iter().map(row_line).collect::<Vec<_>>());
}

#[test]
fn command_encoding_matches_version_1() {
    let lines: Vec<String> = samples().into_iter().map(command_line).collect();
    golden::check_complete::<ShardCommand>("shard-commands-v1.txt", &lines);
    golden::check("shard-commands-v1.txt", include_str!("../../../tests/fixtures/shard-commands-v1.txt"), &lines);
}
