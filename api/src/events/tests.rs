//! The JSON of events is pinned: receivers rely on it.

use super::*;
use expect_test::expect;
use vestibule_engine::plan::{self, ExtraArea};
use vestibule_engine::{AreaId, Currency, DrawBundle, GroupId, OfferId, ShowtimeId, Timestamp};

const PLAN: &str = r##"{"name": "Hall", "categories": [{"name": "All", "color": "#8b1a1a"}], "zones": [{"name": "Stalls", "position": {"x": 0, "y": 0},
    "rows": [{"row_number": "A", "position": {"x": 0, "y": 0}, "seats": [
        {"seat_guid": "1", "seat_number": "1", "position": {"x": 0, "y": 0}, "category": "All"},
        {"seat_guid": "2", "seat_number": "2", "position": {"x": 50, "y": 0}, "category": "All"}]}]}]}"##;

fn events() -> Vec<Event> {
    let group = GroupId(1);
    let hold = HoldId::new(group, 3);
    let order = OrderId::new(group, 5);
    let entry = OfferId::new(group, 6);
    let user = UserId(7);
    let payment = PaymentId(9);
    let at = Timestamp(1_795_165_500_000);
    let seat = |seat| Places { seats: [SeatId(seat)].into_iter().collect(), areas: Vec::new() };
    let total = Money { amount: 12_050, currency: Currency(*b"EUR") };
    let bundle = DrawBundle {
        entrants: 2,
        commitment: [1; 32],
        secret: [2; 32],
        merkle_root: [3; 32],
        beacon: None,
        seed: [4; 32],
        rounds: 90,
    };
    vec![
        Event::QueueOpened,
        Event::DrawPublished(Box::new(bundle)),
        Event::QueueAdmitted { from: 1, to: 2, claim_by: at },
        Event::SeatsHeld { hold, user, places: Places { areas: vec![(AreaId(0), 2)], ..seat(0) }, expires_at: at },
        Event::HoldChanged { hold, user, added: seat(1), removed: seat(0) },
        Event::HoldExpired { hold, places: seat(1) },
        Event::OrderPlaced { order, user, places: seat(1), total, pay_by: at },
        Event::PaymentSucceeded { order, payment, amount: total },
        Event::SeatsPurchased { order, places: seat(1) },
        Event::SeatsBlocked { seats: vec![SeatId(0)], reason: "Press".to_owned() },
        Event::SeatsReleased { places: seat(1), reason: "Ill".to_owned() },
        Event::WaitlistOffered { entry, user, hold, places: seat(1), expires_at: at },
        Event::TokenKeysInstalled,
    ]
}

fn published_events(audience: Audience) -> Vec<serde_json::Value> {
    let area = ExtraArea { name: "Standing".to_owned(), capacity: 10, category: "All".to_owned() };
    let map = plan::read(PLAN.as_bytes(), &[area]).expect("a plan").map;
    let index = SeatIndex::new(&map);
    let showtime = Some(ShowtimeId::new(GroupId(1), 1));
    let json = |(event, sequence)| {
        let record = EventRecord { sequence, at: Timestamp(1_795_165_200_000), showtime, event, chain: [0xab; 32] };
        EventEnvelope::of(&record, 0x9f2c, &map, &index, audience)
            .map(|event| serde_json::to_value(event).expect("JSON"))
    };
    events().into_iter().zip(1..).filter_map(json).collect()
}

fn lines(audience: Audience) -> String {
    published_events(audience).iter().map(|event| format!("{} {}\n", event["type"], event["data"])).collect()
}

#[test]
fn envelope_identifies_event_and_showtime() {
    expect![[r#"
        {
          "at": "2026-11-20T09:00:00Z",
          "chain": "abababababababababababababababababababababababababababababababab",
          "data": {
            "showtimeId": "showtime_0008000000001"
          },
          "id": "0000000000009f2c-1",
          "sequence": 1,
          "showtimeId": "showtime_0008000000001",
          "type": "queue.opened"
        }"#]]
    .assert_eq(&serde_json::to_string_pretty(&published_events(Audience::Organisation)[0]).expect("JSON"));
}

#[test]
fn organisation_events_include_private_fields() {
    expect![[r#"
        "queue.opened" {"showtimeId":"showtime_0008000000001"}
        "queue.draw.published" {"beacon":null,"commitment":"0101010101010101010101010101010101010101010101010101010101010101","entrants":2,"merkleRoot":"0303030303030303030303030303030303030303030303030303030303030303","rounds":90,"secret":"0202020202020202020202020202020202020202020202020202020202020202","seed":"0404040404040404040404040404040404040404040404040404040404040404","showtimeId":"showtime_0008000000001"}
        "queue.admitted" {"from":1,"showtimeId":"showtime_0008000000001","to":2}
        "inventory.hold.created" {"areas":[{"area":"Standing","quantity":2}],"expiresAt":"2026-11-20T09:05:00Z","holdId":"hold_0008000000003","seatIds":["Stalls-A-1"],"showtimeId":"showtime_0008000000001","userId":"user_00000000000000000000000007"}
        "inventory.hold.changed" {"holdId":"hold_0008000000003","removed":{"seatIds":["Stalls-A-1"]},"seatIds":["Stalls-A-2"],"showtimeId":"showtime_0008000000001","userId":"user_00000000000000000000000007"}
        "inventory.hold.expired" {"holdId":"hold_0008000000003","seatIds":["Stalls-A-2"],"showtimeId":"showtime_0008000000001"}
        "orders.created" {"currency":"EUR","orderId":"order_0008000000005","seatIds":["Stalls-A-2"],"showtimeId":"showtime_0008000000001","total":12050,"userId":"user_00000000000000000000000007"}
        "payments.succeeded" {"amount":12050,"currency":"EUR","orderId":"order_0008000000005","paymentId":"pay_0000000000009","showtimeId":"showtime_0008000000001"}
        "inventory.seats.purchased" {"orderId":"order_0008000000005","seatIds":["Stalls-A-2"],"showtimeId":"showtime_0008000000001"}
        "inventory.seats.blocked" {"reason":"Press","seatIds":["Stalls-A-1"],"showtimeId":"showtime_0008000000001"}
        "inventory.seats.released" {"reason":"Ill","seatIds":["Stalls-A-2"],"showtimeId":"showtime_0008000000001"}
        "waitlist.offered" {"entryId":"offer_0008000000006","expiresAt":"2026-11-20T09:05:00Z","seatIds":["Stalls-A-2"],"showtimeId":"showtime_0008000000001","userId":"user_00000000000000000000000007"}
    "#]].assert_eq(&lines(Audience::Organisation));
}

#[test]
fn public_events_cover_only_seats_and_queues() {
    let lines = lines(Audience::Public);
    for secret in ["user_", "hold_", "order_", "pay_", "offer_", "Ill", "12050"] {
        assert!(!lines.contains(secret), "{secret} in {lines}");
    }
    expect![[r#"
        "queue.opened" {"showtimeId":"showtime_0008000000001"}
        "queue.draw.published" {"beacon":null,"commitment":"0101010101010101010101010101010101010101010101010101010101010101","entrants":2,"merkleRoot":"0303030303030303030303030303030303030303030303030303030303030303","rounds":90,"secret":"0202020202020202020202020202020202020202020202020202020202020202","seed":"0404040404040404040404040404040404040404040404040404040404040404","showtimeId":"showtime_0008000000001"}
        "queue.admitted" {"from":1,"showtimeId":"showtime_0008000000001","to":2}
        "inventory.hold.created" {"areas":[{"area":"Standing","quantity":2}],"expiresAt":"2026-11-20T09:05:00Z","seatIds":["Stalls-A-1"],"showtimeId":"showtime_0008000000001"}
        "inventory.hold.changed" {"removed":{"seatIds":["Stalls-A-1"]},"seatIds":["Stalls-A-2"],"showtimeId":"showtime_0008000000001"}
        "inventory.hold.expired" {"seatIds":["Stalls-A-2"],"showtimeId":"showtime_0008000000001"}
        "inventory.seats.purchased" {"seatIds":["Stalls-A-2"],"showtimeId":"showtime_0008000000001"}
        "inventory.seats.blocked" {"seatIds":["Stalls-A-1"],"showtimeId":"showtime_0008000000001"}
        "inventory.seats.released" {"seatIds":["Stalls-A-2"],"showtimeId":"showtime_0008000000001"}
    "#]].assert_eq(&lines);
}
