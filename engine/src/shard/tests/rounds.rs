//! A round's times and removal, and the limits that the dates of a new tour share.

use super::*;
use expect_test::expect;

/// The line `rounds` lists the rounds by number, and marks the current one.
#[track_caller]
fn check(expect: Expect) {
    let mut world = World::for_transcript(&expect, Bounds::PRODUCTION);
    crate::testing::transcript::check(expect, |line| match line {
        "rounds" => rounds(&world.shard),
        "limits" => limits(&world.shard),
        _ => world.run(line).replace(&parse_showtime("round2").to_string(), "round2"),
    });
}

fn rounds(shard: &Shard) -> String {
    let tour = commands::tours::TOUR;
    let describe = |round: &crate::shard::showtime::Showtime| {
        let mark = if round.id == shard.current_round(tour) { "*" } else { "" };
        format!("{}{mark} {}", round.id.0 - tour.first_round().0 + 1, round.queue.head.state.as_str())
    };
    list(shard.listed_rounds(tour).map(describe), ", ")
}

/// Each date's limits per buyer and per hold.
fn limits(shard: &Shard) -> String {
    let sales = shard.sales_of_tour(commands::tours::TOUR).map(|date| date.sale());
    list(sales.map(|it| format!("{}/{}", it.seats_per_buyer_max, it.seats_per_hold_max)), ", ")
}

#[test]
fn no_command_lets_two_rounds_open_together() {
    check(expect![[r#"
        0s org tour create fifo opens=50s => done
        0s org sale fifo on=date1         => created
        0s org tour round fifo opens=90s  => created
        0s org tour rename Fans on=round2 => done
        1s org tour round fifo opens=90s  => refused: opensAt is out of bounds: another round opens at the same time: "Fans", round2
        1s org update opens=90s on=round1 => refused: opensAt is out of bounds: another round opens at the same time: "Fans", round2
        1s org update opens=90s on=date1  => refused: opensAt is out of bounds: another round opens at the same time: "Fans", round2
        2s org close on=round2            => done
        2s org tour round fifo opens=90s  => refused: opensAt is out of bounds: another round opens at the same time: "Fans", round2
        3s org tour remove on=round2      => done
        3s org tour round fifo opens=90s  => created
    "#]]);
}

#[test]
fn new_tour_cannot_have_two_rounds_that_open_together() {
    let sale = Sale { method: Method::Fifo, opens_at: Some(Timestamp(9_000)), ..Sale::default() };
    let round = NewRound::new("Fans".into(), sale, Gate::default(), [1; 32]);
    let change = TourChange::Create(OrganisationId(1), TourLimit::default(), vec![round.clone(), round]);
    let command = ShardCommand::ChangeTour(Box::new(ChangeTour { tour: commands::tours::TOUR, change }));
    let answer = World::with_bounds(Bounds::PRODUCTION).apply(0, None, command);
    assert!(answer.ends_with(r#"at the same time: "Fans", number 1 in the list"#), "{answer}");
}

#[test]
fn repeated_creation_keeps_a_changed_cap() {
    let tour = commands::tours::TOUR;
    let id = tour.first_round().own_queue();
    let round =
        NewRound::new(String::new(), Sale { method: Method::Fifo, ..Sale::default() }, Gate::default(), [1; 32]);
    let rounds = vec![CappedRound { round, cap: Some(RoundCap::Percent(20)) }];
    let create = TourChange::create(OrganisationId(1), TourLimit::default(), rounds);
    let mut world = World::with_bounds(Bounds::PRODUCTION);
    let caps = [create.clone(), TourChange::SetCap(id, None), create].map(|change| {
        assert_eq!(world.apply(0, None, ShardCommand::ChangeTour(Box::new(ChangeTour { tour, change }))), "done");
        world.shard.cap_of(id)
    });
    assert_eq!(caps, [Some(RoundCap::Percent(20)), None, None]);
}

#[test]
fn round_must_open_before_the_last_date() {
    check(expect![[r#"
        0s org tour create fifo opens=50s   => done
        0s org repeat 2 sale fifo on=date{} => created
        0s org start 500s v1 on=date1       => done
        0s org start 900s v1 on=date2       => done
        1s org tour round fifo opens=900s   => refused: opensAt is out of bounds: the round must open before the tour's last date starts
        1s org update opens=901s on=round1  => refused: opensAt is out of bounds: the round must open before the tour's last date starts
        1s org tour round fifo opens=899s   => created
    "#]]);
}

#[test]
fn round_that_nobody_has_joined_can_be_removed() {
    check(expect![[r#"
        0s org tour create fifo opens=50s  => done
        0s org tour remove on=round1       => refused: roundId is out of bounds: a tour needs a round, so add another first
        0s org tour round draw opens=90s   => created
        0s org tour round fifo opens=99s   => created
        1s ann join on=round2              => #1 prequeue
        1s org tour remove on=round2       => refused: the resource is still in use
        1s org tour remove on=round1       => done
        1s org tour remove on=round1       => refused: there is no such showtime
        2s org restart                     => restarted
        2s org open on=round1              => refused: the queue is closed
        60s bob join on=round1             => refused: the queue is closed
        rounds                             => 2* prequeue, 3 scheduled
        60s org tour remove on=round3      => done
        60s org tour round fifo opens=999s => created
        100s org tick                      => done
        rounds                             => 2* open, 4 scheduled
    "#]]);
}

#[test]
fn superseded_round_stays_current_when_its_successor_is_removed() {
    check(expect![[r#"
        0s org tour create fifo opens=5s => done
        0s org tour round fifo opens=10s => created
        0s org tour round fifo opens=20s => created
        0s org tour remove on=round1     => done
        30s org tour remove on=round3    => done
        30s org restart                  => restarted
        rounds                           => 2* closed
        30s org open on=round2           => refused: the queue is closed
    "#]]);
}

#[test]
fn dates_follow_the_limit_unless_their_own_is_lower() {
    check(expect![[r#"
        0s org tour create fifo limit=4                => done
        0s org sale fifo perbuyer=4 perhold=4 on=date1 => created
        0s org sale fifo perbuyer=2 perhold=2 on=date2 => created
        0s org sale fifo perbuyer=6 perhold=2 on=date3 => created
        1s org tour limit limit=8                      => done
        limits                                         => 8/8, 2/2, 8/2
        2s org tour limit limit=3                      => done
        limits                                         => 8/8, 2/2, 8/2
        3s org settings round limit=9 on=round1        => done
        limits                                         => 9/9, 2/2, 9/2
    "#]]);
}

#[test]
fn promo_code_counts_its_uses_on_all_dates() {
    check(expect![[r#"
        0s org tour create fifo                         => done
        0s org repeat 2 sale fifo on=date{}             => created
        0s org repeat 2 tour join on=date{}             => applied except []
        0s org repeat 2 promo ONCE 10% uses=1 on=date{} => done
        1s ann join on=date1                            => #1 called, place 1, 0 ahead, claim by 121s
        1s ann claim on=round1                          => #1 shopping until 601s, place 1, 0 ahead
        1s ann hold A1 on=date1                         => h1 of ann: A1, 5000 until 301s
        1s ann hold A1 on=date2                         => h2 of ann: A1, 5000 until 301s
        1s ann checkout h1 4500 code=ONCE               => o1 pendingPayment until 601s: A1, 4500
        1s ann checkout h2 4500 code=ONCE               => refused: the promo code has been used up
        1s org ask codes on=date2                       => ONCE used 1
        2s ann cancel o1                                => o1 canceled: A1, 4500
        2s ann checkout h2 4500 code=ONCE               => o2 pendingPayment until 602s: A1, 4500
    "#]]);
}

#[test]
fn tour_from_before_the_upgrade_keeps_its_limits_counts_and_ended_rounds() {
    check(expect![[r#"
        0s org raise 6                                           => done
        0s org tour create fifo limit=4                          => done
        0s org tour round fifo opens=1s                          => created
        0s org repeat 2 sale fifo perbuyer=4 perhold=4 on=date{} => created
        0s org repeat 2 tour join on=date{}                      => applied except []
        0s org repeat 2 promo ONCE 10% uses=1 on=date{}          => done
        2s org raise 7                                           => done
        2s org tour limit limit=8                                => done
        limits                                                   => 4/4, 4/4
        3s ann join on=date1                                     => #1 called, place 1, 0 ahead, claim by 123s
        3s ann claim on=round2                                   => #1 shopping until 603s, place 1, 0 ahead
        3s ann hold A1 on=date1                                  => h1 of ann: A1, 5000 until 303s
        3s ann hold A1 on=date2                                  => h2 of ann: A1, 5000 until 303s
        3s ann checkout h1 4500 code=ONCE                        => o1 pendingPayment until 603s: A1, 4500
        3s ann checkout h2 4500 code=ONCE                        => o2 pendingPayment until 603s: A1, 4500
        4s org close on=round2                                   => done
        4s org open on=round1                                    => refused: the queue is closed
    "#]]);
}

#[test]
fn superseded_round_is_not_compressed_while_its_buyer_has_a_basket() {
    let mut world = World::new();
    commands::script(
        &mut world,
        "0s org tour create fifo; 0s org sale fifo on=date1; 0s org tour join on=date1; 0s org tour round fifo opens=9s; \
         1s ann join on=round1; 1s ann claim on=round1; 1s ann hold A1 on=date1; 10s org close on=date1",
    );
    world.shard.drain_dirty();
    compression::compress_all(&mut world.shard);
    world.shard.audit().unwrap();
}
