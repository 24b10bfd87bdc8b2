//! Compares the best-available search with an exhaustive search, on small random venues.

use super::*;
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};

/// A seat in the exhaustive search. Adjacent seats are consecutive in the list.
struct OracleSeat {
    seat: SeatId,
    section: usize,
    row: usize,
    /// Consecutive seats are adjacent if they have the same value here.
    part: usize,
    category: usize,
    flags: u8,
    distance: u64,
    free: bool,
    through_channel: bool,
}

type RandomSource<'a> = dyn FnMut(u64) -> u64 + 'a;

/// Shuffles a list so that the first element stays before the last.
fn shuffle<T>(things: &mut [T], dice: &mut RandomSource<'_>) {
    let mut order: Vec<usize> = (0..things.len()).collect();
    for last in (1..things.len()).rev() {
        let other = dice(last as u64 + 1) as usize;
        things.swap(last, other);
        order.swap(last, other);
    }
    let place_of = |thing: usize| order.iter().position(|&other| other == thing).unwrap();
    let first = place_of(0);
    let last = place_of(things.len() - 1);
    if first > last {
        things.swap(first, last);
    }
}

/// A random seat map, and its seats in physical order. If adjacency follows plan order, the coordinates sometimes
/// contradict it. If it follows coordinates, the plan shuffles some rows and seats and marks no aisles there.
fn random_venue(by_place: bool, dice: &mut RandomSource<'_>) -> (SeatMap, Vec<OracleSeat>) {
    let category = |name: &str| Category { name: name.into(), color: String::new() };
    let mut places = Vec::new();
    let mut guid = 0;
    let mut part = 0;
    let mut sections = Vec::new();
    for section in 0..1 + dice(2) as usize {
        let mut rows = Vec::new();
        for row in 0..1 + dice(4) as usize {
            // Sometimes a row is longer than a word of the bit map.
            let is_long = dice(40) == 0;
            let len = if is_long { 60 + dice(80) } else { 1 + dice(9) };
            // Long rows rarely have gaps.
            let gap_one_in = if is_long { 150 } else { 6 };
            let whole = (dice(2) == 0).then(|| dice(2));
            let reserved_one_in = 3 + dice(12);
            let is_shuffled = len > 4 && dice(3) == 0;
            let mut seats = Vec::new();
            let mut x = 0;
            let mut had_gap = true;
            part += 1;
            for number in 1..=len {
                guid += 1;
                let mut flags = 0;
                if dice(reserved_one_in) == 0 {
                    flags |= [SEAT_WHEELCHAIR, SEAT_COMPANION, SEAT_WHEELCHAIR | SEAT_COMPANION][dice(3) as usize];
                }
                let category = whole.unwrap_or_else(|| dice(2)) as u16;
                places.push(OracleSeat {
                    seat: SeatId(0),
                    section,
                    row,
                    part,
                    category: usize::from(category),
                    flags,
                    distance: 0,
                    free: true,
                    through_channel: false,
                });
                let has_gap = dice(gap_one_in) == 0;
                let is_wide = has_gap && by_place && is_shuffled && !had_gap;
                part += usize::from(is_wide);
                if has_gap && !(by_place && is_shuffled) {
                    flags |= SEAT_GAP_AFTER;
                    part += 1;
                }
                let category = CategoryId(category);
                let number = number.to_string();
                let guid = guid.to_string();
                seats.push(Seat { number, guid, x, y: 1_000 * row as i32, category, flags });
                // Positions are coarse, so that many candidates are equally far away.
                x += if is_wide { 2_000 } else { 1_000 };
                had_gap = is_wide;
            }
            let middle = seats[seats.len() - 1].x / 2 - 5_000 * section as i32;
            seats.iter_mut().for_each(|seat| seat.x -= middle);
            if is_shuffled && by_place {
                shuffle(&mut seats, dice);
            } else if is_shuffled {
                let mut positions: Vec<i32> = seats.iter().map(|seat| seat.x).collect();
                shuffle(&mut positions, dice);
                seats.iter_mut().zip(positions).for_each(|(seat, x)| seat.x = x);
            }
            rows.push(SeatRow { name: row.to_string(), seats });
        }
        if by_place && rows.iter().any(|row| row.seats.len() > 1) && dice(2) == 0 {
            shuffle(&mut rows, dice);
        }
        sections.push(Section { name: format!("S{section}"), rows });
    }
    let map = SeatMap::new("Drawn".into(), vec![category("C0"), category("C1")], sections, Vec::new()).unwrap();

    let xs = || map.seats().map(|seat| seat.x);
    let min = xs().min().unwrap();
    let max = xs().max().unwrap();
    let focus = (i64::from(min) + i64::from(max - min) / 2, i64::from(map.seats().map(|seat| seat.y).min().unwrap()));
    for (seat, id) in map.seats().zip(0..) {
        // The GUIDs number the seats in physical order.
        let place = &mut places[seat.guid.parse::<usize>().unwrap() - 1];
        let dx = i64::from(seat.x) - focus.0;
        let dy = i64::from(seat.y) - focus.1;
        place.seat = SeatId(id);
        place.distance = ((dx * dx + dy * dy) as u64).isqrt();
    }
    (map, places)
}

/// The documented rules, applied to every candidate.
fn exhaustive_best(places: &[OracleSeat], best: &BestSeats, with_channel: bool) -> Option<Vec<usize>> {
    let quantity = best.quantity as usize;
    let asks = best.accessible || best.companion;
    let is_free = |seat: usize| places[seat].free || with_channel && places[seat].through_channel;
    let fits = |seat: usize| {
        let place = &places[seat];
        is_free(seat)
            && best.category.as_ref().is_none_or(|name| *name == format!("C{}", place.category))
            && best.section.as_ref().is_none_or(|name| *name == format!("S{}", place.section))
            && (asks || place.flags & (SEAT_WHEELCHAIR | SEAT_COMPANION) == 0)
    };
    let has = |seat: usize, flag: u8| places[seat].flags & flag != 0;
    let side_by_side = |a: usize, b: usize| b == a + 1 && b < places.len() && places[a].part == places[b].part;
    let has_need = |seats: &[usize]| {
        let pair = |a: usize, b: usize| {
            (side_by_side(a, b) || side_by_side(b, a)) && has(a, SEAT_WHEELCHAIR) && has(b, SEAT_COMPANION)
        };
        if best.companion {
            seats.iter().any(|&a| seats.iter().any(|&b| pair(a, b)))
        } else {
            !best.accessible || seats.iter().any(|&seat| has(seat, SEAT_WHEELCHAIR))
        }
    };
    let distance = |seats: &[usize]| seats.iter().map(|&seat| places[seat].distance).sum::<u64>();
    let runs = |quantity: usize| {
        let firsts = 0..=places.len().saturating_sub(quantity);
        let runs = firsts.map(|first| (first..first + quantity).collect::<Vec<_>>());
        let is_run = |run: &Vec<usize>| {
            run.iter().all(|&seat| seat < places.len() && fits(seat))
                && run.windows(2).all(|pair| side_by_side(pair[0], pair[1]))
        };
        runs.filter(is_run).collect::<Vec<_>>()
    };
    let leaves_none_alone = |run: &Vec<usize>| {
        let first = run[0];
        let last = run[run.len() - 1];
        let open = |from: usize, to: Option<usize>| {
            to.is_some_and(|to| to < places.len() && places[to].part == places[from].part && is_free(to))
        };
        let before = open(first, first.checked_sub(1)) && !open(first, first.checked_sub(2));
        let after = open(last, Some(last + 1)) && !open(last, Some(last + 2));
        !before && !after
    };
    let nearest =
        |candidates: Vec<Vec<usize>>| candidates.into_iter().min_by_key(|seats| (distance(seats), seats.clone()));

    let together: Vec<_> = runs(quantity).into_iter().filter(|run| has_need(run)).collect();
    let tidy = together.iter().filter(|run| leaves_none_alone(run)).cloned().collect();
    if let Some(found) = nearest(tidy).or_else(|| nearest(together)) {
        return Some(found);
    }
    if best.together {
        return None;
    }
    for larger in (quantity.div_ceil(2)..quantity).rev() {
        let mut splits = Vec::new();
        for large in runs(larger) {
            for small in runs(quantity - larger) {
                let a = &places[large[0]];
                let b = &places[small[0]];
                if a.section == b.section && a.row.abs_diff(b.row) == 1 && (has_need(&large) || has_need(&small)) {
                    let mut seats = [large.clone(), small].concat();
                    seats.sort_unstable();
                    splits.push(seats);
                }
            }
        }
        if let Some(found) = nearest(splits) {
            return Some(found);
        }
    }
    let must = if best.companion { 2 } else { usize::from(best.accessible) };
    let mut found = match must {
        0 => Vec::new(),
        _ => nearest(runs(must).into_iter().filter(|run| has_need(run)).collect())?,
    };
    let mut rest: Vec<usize> = (0..places.len()).filter(|seat| fits(*seat) && !found.contains(seat)).collect();
    rest.sort_by_key(|&seat| (places[seat].distance, seat));
    found.extend(rest.into_iter().take(quantity - found.len()));
    found.sort_unstable();
    (found.len() == quantity).then_some(found)
}

/// A sale in which some seats are held, some blocked, and some blocked for all but one channel.
fn random_sale(map: &SeatMap, places: &mut [OracleSeat], by_place: bool, dice: &mut RandomSource<'_>) -> Shard {
    // At level 1, neighbours follow the order in the plan.
    let mut shard = if by_place { new_shard(Bounds::PRODUCTION) } else { Shard::new(GROUP) };
    let showtime = showtime_id();
    let taken_of_ten = dice(7);
    let mut held = Vec::new();
    let mut blocked = Vec::new();
    let mut kept = Vec::new();
    for place in places {
        if dice(10) >= taken_of_ten {
            continue;
        }
        place.free = false;
        let seats = match dice(4) {
            0 => &mut blocked,
            1 => {
                place.through_channel = true;
                &mut kept
            }
            _ => &mut held,
        };
        seats.push(place.seat);
    }
    let mut commands = vec![ShardCommand::CreateShowtime(CreateShowtime {
        showtime,
        organisation: OrganisationId(1),
        seat_map: Arc::new(map.clone()),
        prices: vec![eur(1), eur(1)],
        sale: Sale {
            method: Method::Passthrough,
            opens_at: Some(Timestamp(0)),
            seats_per_hold_max: 100,
            seats_per_buyer_max: 10_000,
            ..Sale::default()
        },
        draw_secret: [0; 32],
    })];
    for (seats, channel) in [(blocked, None), (kept, Some("press".to_owned()))] {
        if !seats.is_empty() {
            commands.push(ShardCommand::BlockSeats(BlockSeats { showtime, seats, reason: "kept".into(), channel }));
        }
    }
    for seats in held.chunks(100) {
        let choice = SeatChoice::Named(seats.to_vec());
        let hold = HoldSeats { showtime, user: UserId(1), ticket: None, channel: None, choice };
        commands.push(ShardCommand::HoldSeats(hold));
    }
    for command in commands {
        shard.apply(Timestamp(1), &[Envelope { request: None, command }]).remove(0).result.unwrap();
    }
    shard
}

#[test]
fn best_seats_match_exhaustive_search() {
    let mut random = ChaCha8Rng::seed_from_u64(0x6265_7374);
    let mut dice = |bound: u64| random.next_u64() % bound;
    let mut found = 0;
    let mut refused = 0;
    let mut scattered = 0;
    let mut reserved = 0;
    for venue in 0..400 {
        let by_place = venue % 2 == 0;
        let (map, mut places) = random_venue(by_place, &mut dice);
        let shard = random_sale(&map, &mut places, by_place, &mut dice);
        let showtime = &shard.showtimes[&showtime_id()];
        for quantity in [1, 2, 3, 4, 5, 6, 9, 14] {
            for wishes in 0..12 {
                let of = |letter: char, number: u64| (number < 2).then(|| format!("{letter}{number}"));
                let best = BestSeats {
                    quantity,
                    category: of('C', dice(5)),
                    section: of('S', dice(5)).filter(|_| map.sections.len() == 2),
                    accessible: wishes % 4 == 1 || wishes % 4 == 3 && dice(2) == 0,
                    companion: wishes % 4 >= 2,
                    together: wishes >= 8,
                };
                if best.companion && quantity == 1 {
                    // This request is refused before any search.
                    continue;
                }
                // The second channel has no block.
                let channel = [Some("press"), Some("club"), None][dice(3) as usize];
                let got = showtime.best_seats(&best, channel, &[], Rules::at(LEVEL_MAX)).ok();
                let found_seats = exhaustive_best(&places, &best, channel == Some("press"));
                let wanted = found_seats.as_ref().map(|found| {
                    let mut seats: Vec<SeatId> = found.iter().map(|&place| places[place].seat).collect();
                    seats.sort();
                    seats
                });
                assert_eq!(got, wanted, "venue {venue}, {best:?}, channel {channel:?}\n{map:?}");
                let Some(seats) = found_seats else {
                    refused += 1;
                    continue;
                };
                found += 1;
                let is_reserved = |seat: &usize| places[*seat].flags & (SEAT_WHEELCHAIR | SEAT_COMPANION) != 0;
                let has_reserved = seats.iter().any(is_reserved);
                assert!(best.accessible || best.companion || !has_reserved, "{best:?} got {seats:?}");
                reserved += u32::from(has_reserved);
                scattered += u32::from(seats.windows(2).filter(|pair| pair[1] != pair[0] + 1).count() > 1);
            }
        }
    }
    assert!(found > 8_000 && refused > 5_000, "{found} found, {refused} refused");
    assert!(scattered > 500 && reserved > 1_000, "{scattered} scattered, {reserved} with reserved seats");
}

/// One row: a wheelchair space, two ordinary seats, and after the aisle a companion seat, a wheelchair space, a
/// companion seat.
fn accessible_venue() -> SeatMap {
    let seat = |number: i32, flags| Seat {
        number: number.to_string(),
        guid: number.to_string(),
        x: number * 1_000,
        y: 0,
        category: CategoryId(0),
        flags,
    };
    let flags = [SEAT_WHEELCHAIR, 0, SEAT_GAP_AFTER, SEAT_COMPANION, SEAT_WHEELCHAIR, SEAT_COMPANION];
    let seats = flags.into_iter().zip(1..).map(|(flags, number)| seat(number, flags)).collect();
    let category = Category { name: "all".into(), color: String::new() };
    let section = Section { name: "S0".into(), rows: vec![SeatRow { name: "A".into(), seats }] };
    SeatMap::new("Row".into(), vec![category], vec![section], Vec::new()).unwrap()
}

#[test]
fn accessible_seats_must_be_requested_or_selected() {
    let mut shard = new_shard(Bounds::PRODUCTION);
    let showtime = showtime_id();
    let mut args = |command| shard.apply(Timestamp(1), &[Envelope { request: None, command }]).remove(0).result;
    args(ShardCommand::CreateShowtime(CreateShowtime {
        showtime,
        organisation: OrganisationId(1),
        seat_map: Arc::new(accessible_venue()),
        prices: vec![eur(1)],
        sale: Sale {
            method: Method::Passthrough,
            opens_at: Some(Timestamp(0)),
            seats_per_buyer_max: 100,
            ..Sale::default()
        },
        draw_secret: [0; 32],
    }))
    .unwrap();
    let mut hold = |choice| {
        let hold = HoldSeats { showtime, user: UserId(1), ticket: None, channel: None, choice };
        match args(ShardCommand::HoldSeats(hold)) {
            Ok(Outcome::Held { hold }) => {
                let seats: Vec<u32> = hold.places.seats.iter().map(|seat| seat.0).collect();
                args(ShardCommand::ReleaseHold(ReleaseHold { hold: hold.hold, user: UserId(1) })).unwrap();
                Ok(seats)
            }
            Ok(other) => panic!("{other:?}"),
            Err(refusal) => Err(refusal),
        }
    };
    let best = |quantity, accessible, companion| {
        SeatChoice::Best(BestSeats { quantity, category: None, section: None, accessible, companion, together: false })
    };
    assert_eq!(hold(best(2, false, false)), Ok(vec![1, 2]));
    assert_eq!(hold(best(3, false, false)), Err(Refusal::NoSeatsFit), "only two seats are unrestricted");
    assert_eq!(hold(SeatChoice::Named(vec![SeatId(0), SeatId(3)])), Ok(vec![0, 3]), "any seat can be held by name");
    assert_eq!(hold(best(1, true, false)), Ok(vec![0]), "the other choice would leave isolated seats");
    assert_eq!(hold(best(2, true, false)), Ok(vec![3, 4]));
    assert_eq!(hold(best(2, true, true)), Ok(vec![3, 4]));
    assert_eq!(hold(best(2, false, true)), Ok(vec![3, 4]), "a companion seat comes with a wheelchair space");
    assert_eq!(hold(best(4, false, true)), Ok(vec![1, 2, 3, 4]), "the accessible pair and nearest seats are chosen");
    let too_few = Refusal::out_of_bounds("best.quantity", "a wheelchair space and its companion seat are two");
    assert_eq!(hold(best(1, false, true)), Err(too_few));
}
