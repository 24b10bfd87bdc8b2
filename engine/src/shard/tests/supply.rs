//! Supply: caps, the seats that a ballot has promised, reserved wheelchair spaces and cancelled dates.

use super::*;
use expect_test::expect;

/// `seats NAME 6 2` puts a row of six seats on sale, of which the last two are wheelchair spaces. `supply NAME` shows what a
/// sale, a round or a date has left.
#[track_caller]
fn check(setup: &str, expect: Expect) {
    let mut world = World::with_bounds(Bounds::SMALL);
    let mut run = |line: &str| match line.split(' ').collect::<Vec<_>>()[..] {
        ["seats", name, count, spaces] => {
            put_on_sale(&mut world, name, count.parse().unwrap(), spaces.parse().unwrap())
        }
        ["supply", name] => supply_text(world.shard.supply(&world.shard.showtimes[&parse_showtime(name)])),
        _ => world.run(line),
    };
    for line in setup.split("; ") {
        let reply = run(line);
        assert!(!reply.starts_with("refused"), "{line}: {reply}");
    }
    crate::testing::transcript::check(expect, run);
}

fn put_on_sale(world: &mut World, name: &str, count: usize, spaces: usize) -> String {
    let showtime = parse_showtime(name);
    let small = small_venue();
    let mut stalls = small.sections[0].clone();
    stalls.rows.truncate(1);
    stalls.rows[0].seats.truncate(count);
    for (index, seat) in stalls.rows[0].seats.iter_mut().enumerate() {
        seat.flags = if index + spaces >= count { SEAT_WHEELCHAIR } else { 0 };
    }
    let map = SeatMap::new("Row".into(), small.categories[..1].to_vec(), vec![stalls], Vec::new()).unwrap();
    let sale = Sale { method: Method::Fifo, opens_at: Some(Timestamp(0)), waitlist: true, ..Sale::default() };
    let creation = CreateShowtime {
        showtime,
        organisation: OrganisationId(1),
        seat_map: Arc::new(map),
        prices: vec![eur(5_000)],
        sale: Sale { prevent_orphans: false, ..sale },
        draw_secret: [9; 32],
    };
    let created = world.apply(0, None, ShardCommand::CreateShowtime(creation));
    if showtime.tour().is_some() {
        world.apply(0, None, commands::tours::join_command(showtime));
    }
    created
}

fn supply_text(supply: Supply) -> String {
    let Supply { open, held, promised, reserved, for_codes, sold, shortfall, shortage } = supply;
    let counts = [
        (open, "open"),
        (held, "held"),
        (promised, "promised"),
        (reserved, "reserved"),
        (for_codes, "for codes"),
        (sold, "sold"),
        (shortfall, "missing"),
    ];
    let counts = counts.into_iter().filter(|(count, _)| *count > 0).map(|(count, name)| format!("{count} {name}"));
    list(counts.chain(shortage.map(|it| format!("{it:?}"))), ", ")
}

/// Ann has won two of four seats, and may buy them until 110 s. A general sale has opened at 20 s.
const BALLOT: &str = "0s org tour create draw opens=10s ballot=100s limit=2; seats date1 4 0; \
    1s ann people qualify mail=ann@example.org on=round1; 1s org tour round fifo opens=20s; \
    11s org tour stop on=round1; 20s org tick";

#[test]
fn general_sale_leaves_a_winner_their_seats() {
    check(
        BALLOT,
        expect![[r#"
        supply round2                 => 2 open, 2 promised
        21s bob join on=round2        => #1 called, place 1, 0 ahead, claim by 141s
        21s bob claim on=round2       => #1 shopping until 621s, place 1, 0 ahead
        21s bob hold A1 on=date1      => h1 of bob: A1, 5000 until 321s
        22s cat join on=round2        => #2 called, place 2, 0 ahead, claim by 142s
        22s cat claim on=round2       => #2 shopping until 622s, place 2, 0 ahead
        22s cat hold A2 A3 on=date1   => refused: the winners of a ballot leave only 1 more places
        22s cat hold A2 on=date1      => h2 of cat: A2, 5000 until 322s
        23s bob change h1 add A3      => refused: the winners of a ballot leave only 0 more places
        23s dan join on=round2        => #3 waiting, place 3, 1 ahead
        supply round2                 => 2 held, 2 promised, Promised
        24s ann claim on=round1       => #1 shopping until 624s, place 1, 0 ahead
        24s ann hold A3 A4 on=date1   => h3 of ann: A3 A4, 10000 until 324s
        supply round2                 => 4 held, InBaskets
        25s ann release h3            => done
        25s dan show ticket on=round2 => #3 waiting, place 3, 1 ahead
    "#]],
    );
}

#[test]
fn unused_invitation_goes_to_the_next_round() {
    check(
        BALLOT,
        expect![[r#"
        21s org block A1 A2 on=date1   => done
        22s bob join on=round2         => #1 waiting, place 1, 1 ahead
        110s bob show ticket on=round2 => #1 called, place 1, 0 ahead, claim by 230s
        supply round2                  => 2 open
    "#]],
    );
}

#[test]
fn staff_can_break_a_promise_and_the_supply_shows_it() {
    check(
        BALLOT,
        expect![[r#"
        21s org block A1 A2 A3 on=date1 => done
        supply round2                   => 1 promised, Promised
        22s @1 pick A4 on=date1         => h1 of @1: A4, 5000 until 922s
        supply round2                   => 1 held, 2 missing, InBaskets
    "#]],
    );
}

#[test]
fn late_payment_takes_no_seat_from_a_winner() {
    let setup = "0s org tour create fifo limit=2; seats date1 2 0; 0s org update payment=10s on=date1; \
        0s org tour round draw opens=20s ballot=100s; 1s ann people qualify mail=ann@example.org on=round2; \
        1s bob join on=round1; 1s bob claim on=round1; 1s bob hold A1 on=date1; 1s bob order h1";
    check(
        setup,
        expect![[r#"
        20s ann show ticket on=round2 => #1 called, place 1, 0 ahead, claim by 120s
        21s bob pay o1 p1 ok 5000     => o1 refundDue: A1, 5000, captured 5000, due 5000
        supply round2                 => 2 open
    "#]],
    );
}

#[test]
fn capped_ballot_keeps_seats_on_the_date_where_it_has_room() {
    let setup = "0s org tour create draw opens=10s ballot=100s limit=2; seats date1 2 0; seats date2 4 0; \
        0s org tour cap 50% on=round1; 1s ann people qualify mail=ann@example.org on=round1; \
        1s org tour round fifo opens=20s; 21s bob join on=round2; 21s bob claim on=round2";
    check(
        setup,
        expect![[r#"
        supply date2                => 3 open, 1 promised
        21s bob hold A1 A2 on=date1 => h1 of bob: A1 A2, 10000 until 321s
        supply date2                => 2 open, 2 promised
    "#]],
    );
}

/// Ann is choosing seats in a presale for two dates with four seats each.
const PRESALE: &str = "0s org tour create fifo; seats date1 4 0; seats date2 4 0; 0s org tour round fifo opens=60s; \
    1s ann join on=round1; 1s ann claim on=round1";

#[test]
fn cap_leaves_the_rest_for_the_next_round() {
    check(
        PRESALE,
        expect![[r#"
        1s org tour cap 0 on=round1  => refused: cap.tickets is out of bounds: 0 is not between 1 and 100000000
        1s org tour cap 3 on=round1  => done
        2s ann hold A1 A2 on=date1   => h1 of ann: A1 A2, 10000 until 302s
        2s ann hold A1 A2 on=date2   => refused: the round's cap leaves only 1 more places
        2s ann change h1 add A3      => h1 of ann: A1 A2 A3, 15000 until 302s
        2s ann change h1 add A4      => refused: the round's cap leaves only 0 more places
        supply round1                => 3 held, InBaskets
        3s ann order h1              => o1 pendingPayment until 603s: A1 A2 A3, 15000
        3s ann pay o1 p1 ok 15000    => o1 completed: A1 A2 A3, 15000, captured 15000
        4s bob join on=round1        => #2 waiting, place 2, 1 ahead
        supply round1                => 3 sold, CapReached
        supply round2                => 5 open
        5s org tour cap 5 on=round1  => done
        5s bob show ticket on=round1 => #2 called, place 2, 0 ahead, claim by 125s
    "#]],
    );
}

#[test]
fn percentage_applies_to_the_unblocked_seats_of_each_date() {
    check(
        PRESALE,
        expect![[r#"
            1s org tour cap 50% on=round1     => done
            1s org block A4 on=date1          => done
            supply round1                     => 3 open
            2s ann hold A1 A2 on=date1        => refused: the round's cap leaves only 1 more places
            2s ann hold A1 A2 on=date2        => h1 of ann: A1 A2, 10000 until 302s
            3s org tour cap 25% on=round1     => done
            3s ann change h1 add A3 remove A1 => h1 of ann: A2 A3, 10000 until 302s
            supply date1                      => CapReached
        "#]],
    );
}

#[test]
fn late_payment_stays_within_the_cap() {
    let setup = format!(
        "{PRESALE}; 1s org tour cap 2 on=round1; 1s org update payment=10s on=date1; 1s ann hold A1 A2 on=date1; \
         1s ann order h1"
    );
    check(
        &setup,
        expect![[r#"
        12s ann hold A1 on=date2   => h2 of ann: A1, 5000 until 312s
        13s ann pay o1 p1 ok 10000 => o1 refundDue: A1 A2, 10000, captured 10000, due 10000
    "#]],
    );
}

#[test]
fn cancelled_date_frees_the_limit_the_cap_and_its_baskets() {
    let setup = format!(
        "{PRESALE}; 1s org tour limit limit=4; 1s org tour cap 4 on=round1; 1s ann hold A1 on=date2; 1s ann order h1; \
         1s ann pay o1 p1 ok 5000; 1s repeat 3 ann hold A{{}} on=date1"
    );
    // A step releases two baskets, so the third is still there when Ann chooses again.
    check(
        &setup,
        expect![[r#"
        2s org calloff Storm on=date1 => done
        supply date1                  => 3 open, 1 held
        supply round1                 => 3 open, 1 sold
        2s ann hold A2 A3 A4 on=date2 => h5 of ann: A2 A3 A4, 15000 until 302s
        3s ann release h5             => done
        supply date1                  => 4 open
    "#]],
    );
}

#[test]
fn buyer_keeps_their_turn_when_a_cancellation_releases_their_basket() {
    let setup = format!(
        "{PRESALE}; 1s ann hold A1 on=date2; 1s ann order h1; 1s ann pay o1 p1 ok 5000; 1s ann hold A1 on=date1"
    );
    check(
        &setup,
        expect![[r#"
        2s org calloff Storm on=date1 => done
        3s ann hold A2 on=date2       => h3 of ann: A2, 5000 until 303s
    "#]],
    );
}

#[test]
fn reserved_wheelchair_spaces_call_nobody_until_their_release() {
    let setup = "0s org tour create fifo; seats date1 4 2; 0s org accessible 1 on=date1; 0s org start 3700s v1 on=date1; \
        1s ann join on=date1; 1s ann claim on=round1; 1s ann hold A1 A2 on=date1; 1s ann order h1; 1s ann pay o1 p1 ok 10000";
    check(
        setup,
        expect![[r#"
            2s bob join on=date1           => #2 waiting, place 2, 1 ahead
            supply round1                  => 2 reserved, 2 sold, OnlyAccessible
            3s org start 3800s v2 on=date1 => done
            199s bob show ticket on=round1 => #2 waiting, place 2, 1 ahead
            200s bob show ticket on=round1 => #2 called, place 2, 0 ahead, claim by 320s
            supply round1                  => 2 open, 2 sold
        "#]],
    );
}

#[test]
fn ballot_invites_nobody_for_reserved_wheelchair_spaces() {
    let setup = "0s org tour create draw opens=10s ballot=100s limit=2; seats date1 6 4; 0s org accessible 1 on=date1; \
        0s org start 9000s v1 on=date1; 1s repeat 5 u{} people qualify mail=u{}@example.org on=round1";
    check(
        setup,
        expect![[r#"
        11s u1 show ticket on=round1 => #1 called, place 1, 0 ahead, claim by 110s
        11s u5 show ticket on=round1 => #5 waiting, place 2, 1 ahead
    "#]],
    );
}

#[test]
fn wheelchair_space_is_requested_and_offered_while_the_waitlist_is_off() {
    let setup = "seats 1 4 2; 0s org accessible 1; 0s org start 9000s v1; 1s ann join; 1s ann claim; 1s ann hold A1 A2; \
        1s cat join; 1s dan join; 1s eve join; 1s org offers 600s open; 1s dan enter 1; 1s org update waitlist=no";
    check(
        setup,
        expect![[r#"
            2s eve enter 1      => refused: the sale has no waitlist
            2s cat wheelchair 1 => w2 with 0 ahead
            supply 1            => 2 held, 1 reserved, InBaskets
            3s ann release h1   => done
            3s eve wheelchair 1 => w3 with 0 ahead
            supply 1            => 2 open, 1 reserved
            4s ann hold A1 A2   => h3 of ann: A1 A2, 10000 until 304s
            supply 1            => 2 held, InBaskets
        "#]],
    );
}
