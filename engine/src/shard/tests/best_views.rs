//! The best seats and the view: where the stage is, and which seats have a restricted view.

use super::*;

/// One row. `r` is a seat with a restricted view, and `|` one that an aisle follows.
fn row(seats: &str) -> SeatMap {
    let seat = |(kind, at): (char, i32)| {
        let flags = match kind {
            'r' => SEAT_RESTRICTED_VIEW,
            '|' => SEAT_GAP_AFTER,
            _ => 0,
        };
        Seat { number: at.to_string(), guid: at.to_string(), x: at * 1_000, y: 0, category: CategoryId(0), flags }
    };
    let row = SeatRow { name: "A".into(), seats: seats.chars().zip(0..).map(seat).collect() };
    let category = Category { name: "all".into(), color: String::new() };
    SeatMap::new("Row".into(), vec![category], vec![Section { name: "S".into(), rows: vec![row] }], Vec::new()).unwrap()
}

fn shard_with(map: SeatMap) -> Shard {
    let mut shard = new_shard(Bounds::PRODUCTION);
    let command = ShardCommand::CreateShowtime(CreateShowtime {
        showtime: showtime_id(),
        organisation: OrganisationId(1),
        seat_map: Arc::new(map),
        prices: vec![eur(1)],
        sale: Sale { method: Method::Passthrough, opens_at: Some(Timestamp(0)), ..Sale::default() },
        draw_secret: [0; 32],
    });
    shard.apply(Timestamp(1), &[Envelope { request: None, command }]).remove(0).result.unwrap();
    shard
}

fn pair() -> BestSeats {
    BestSeats { quantity: 2, category: None, section: None, accessible: false, companion: false, together: false }
}

/// The seats of one buyer after another, who each ask for the best two.
fn pairs(map: SeatMap) -> Vec<Vec<u32>> {
    let mut shard = shard_with(map);
    let hold = |user| {
        let choice = SeatChoice::Best(pair());
        let hold = HoldSeats { showtime: showtime_id(), user: UserId(user), ticket: None, channel: None, choice };
        let envelope = Envelope { request: None, command: ShardCommand::HoldSeats(hold) };
        let Ok(Outcome::Held { hold }) = shard.apply(Timestamp(1), &[envelope]).remove(0).result else { return None };
        Some(hold.places.seats.iter().map(|seat| seat.0).collect())
    };
    (1..).map_while(hold).collect()
}

#[test]
fn best_seats_are_nearest_the_stage() {
    let mut map = row("......");
    map.shapes.stage = Some(Polygon(vec![[7_000, -1_000], [9_000, -1_000], [9_000, 1_000]]));
    assert_eq!(pairs(map), [[4, 5], [2, 3], [0, 1]]);
}

#[test]
fn restricted_views_are_chosen_last() {
    assert_eq!(pairs(row("..rr..")), [[0, 1], [4, 5], [2, 3]]);
}

#[test]
fn party_sits_together_with_a_restricted_view_rather_than_apart() {
    assert_eq!(pairs(row("||rr")), [[2, 3], [0, 1]]);
}

#[test]
fn restricted_views_rank_like_other_seats_below_level_7() {
    let shard = shard_with(row("..rr.."));
    let seats = shard.showtimes[&showtime_id()].best_seats(&pair(), None, &[], Rules::at(6));
    assert_eq!(seats, Ok(vec![SeatId(2), SeatId(3)]));
}
