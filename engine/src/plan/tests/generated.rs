//! The generated theatre and arena.

use super::*;

#[test]
fn committed_theatre_plan_matches_the_generator() {
    expect_file!["../../../../plans/theatre.json"].assert_eq(&theatre());
}

#[test]
fn generated_theatre_has_the_expected_layout() {
    let map = import(theatre().as_bytes()).unwrap();
    let mut transcript = String::new();
    for section in &map.sections {
        let seats: usize = section.rows.iter().map(|row| row.seats.len()).sum();
        transcript += &format!("{}: {} rows, {seats} seats\n", section.name, section.rows.len());
    }
    for (id, category) in map.categories.iter().enumerate() {
        let seats = map.seats().filter(|seat| usize::from(seat.category.0) == id).count();
        transcript += &format!("{}: {seats} seats\n", category.name);
    }
    for (flag, name) in ["wheelchair", "companion", "restricted view", "step-free", "gap after"].iter().enumerate() {
        let seats = map.seats().filter(|seat| seat.flags & (1 << flag) != 0).count();
        transcript += &format!("{name}: {seats} seats\n");
    }
    let row = &map.sections[1].rows[0];
    for seat in &row.seats {
        transcript += &seat.number;
        transcript += if seat.flags & SEAT_GAP_AFTER != 0 { " | " } else { " " };
    }
    expect![[r#"
        Stalls: 20 rows, 580 seats
        Circle: 12 rows, 384 seats
        Balcony: 8 rows, 240 seats
        Premium: 154 seats
        Stalls: 454 seats
        Circle: 356 seats
        Balcony: 240 seats
        wheelchair: 6 seats
        companion: 6 seats
        restricted view: 54 seats
        step-free: 58 seats
        gap after: 80 seats
        27 25 23 21 19 | 17 15 13 11 9 7 5 3 1 | 2 4 6 8 10 12 14 16 18 | 20 22 24 26 28 "#]]
    .assert_eq(&transcript);
}

#[test]
fn arena_has_the_requested_seat_count() {
    for seats in [1, 2, 7, 99, 1_000, 20_000, ARENA_SEATS_MAX] {
        let json = arena(seats).unwrap();
        assert!(json.len() < PLAN_LEN_MAX / 10 * 9, "{seats} seats make {} bytes", json.len());
        let map = import(json.as_bytes()).unwrap();
        assert_eq!(map.seat_count(), seats);
        assert_eq!(json, arena(seats).unwrap());
    }
    let refused = [0, ARENA_SEATS_MAX + 1].map(|seats| arena(seats).unwrap_err().to_string());
    expect![[r#"
        seats: 0 is not between 1 and 120000
        seats: 120001 is not between 1 and 120000"#]]
    .assert_eq(&refused.join("\n"));
}

/// Row and seat can be read off the right end of a label, even if the section's name has hyphens.
#[test]
fn labels_of_an_arena_are_unambiguous() {
    let map = import(arena(20_000).unwrap().as_bytes()).unwrap();
    for row in map.rows() {
        for (id, seat) in row.ids.clone().zip(&row.row.seats) {
            let label = map.label(SeatId(id)).unwrap();
            let parts: Vec<_> = label.rsplitn(3, '-').collect();
            assert_eq!(parts, [&seat.number, &row.row.name, &row.section.name]);
        }
        if row.ids.start > 600 {
            break;
        }
    }
    let names: Vec<_> = map.sections.iter().map(|section| section.name.as_str()).collect();
    expect!["Floor-A Floor-B Floor-C Floor-D Floor-E Floor-F Floor-G Floor-H 101 102 103 104 105 106 107 108 109 110 111 112 201 202 203 204 205 206 207 208 209 210 211 212 213 214 215 216 217 218"].assert_eq(&names.join(" "));
    let flagged = |flag| map.seats().filter(|seat| seat.flags & flag != 0).count();
    assert!(flagged(SEAT_WHEELCHAIR) > 30 && flagged(SEAT_STEP_FREE) > 500);
}

#[test]
fn seats_of_generated_plans_do_not_overlap() {
    for json in [theatre(), arena(20_000).unwrap(), arena(500).unwrap()] {
        let map = import(json.as_bytes()).unwrap();
        let mut places: Vec<_> = map.seats().map(|seat| (seat.x, seat.y)).collect();
        places.sort_unstable();
        places.dedup();
        assert_eq!(places.len(), map.seat_count(), "two seats of {} in one place", map.name);
    }
}
