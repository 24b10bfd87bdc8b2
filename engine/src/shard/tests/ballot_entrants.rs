//! How a ballot follows its dates, and what it tells its entrants.

use super::*;
use expect_test::expect;

/// The line `tour` creates a ballot with turns of 100 s and a draw at 10 s, whose two dates start at 500 s and 600 s. Then
/// `end` shows when the ballot ends, and `message ID` shows the queue message of a round or a date.
#[track_caller]
fn check(expect: Expect) {
    let mut world = World::for_transcript(&expect, Bounds::SMALL);
    let view = |world: &World, name: &str| match world.shard.query(&ShardQuery::Showtime(parse_showtime(name))) {
        ShardAnswer::Showtime(Some(view)) => view,
        other => panic!("{other:?}"),
    };
    crate::testing::transcript::check(expect, |line| match line.split_once(' ').unwrap_or((line, "")) {
        ("tour", _) => {
            commands::script(
                &mut world,
                "0s org tour create draw opens=10s ballot=100s limit=2; 0s org repeat 2 sale fifo on=date{}; \
                 0s org start 500s v1 on=date1; 0s org start 600s v1 on=date2; 0s org repeat 2 tour join on=date{}",
            );
            "created".to_owned()
        }
        ("end", _) => view(&world, "round1").sale.closes_at.map_or("never".to_owned(), time),
        ("message", name) => view(&world, name).message.unwrap_or_else(|| "none".to_owned()),
        _ => world.run(line),
    });
}

#[test]
fn ballot_ends_when_its_last_date_starts() {
    check(expect![[r#"
        tour                                                 => created
        1s ann people qualify mail=ann@example.org on=round1 => #1 prequeue
        end                                                  => 600s
        599s org show news                                   => Entered for #1 to #1
        600s org tick                                        => done
        600s org show news                                   => ballot over for #1 to #1
    "#]]);
}

#[test]
fn end_follows_a_postponement_and_a_cancellation() {
    check(expect![[r#"
        tour                          => created
        1s org start 900s v2 on=date1 => done
        end                           => 900s
        2s org calloff Ill on=date1   => done
        end                           => 600s
        3s org calloff Ill on=date2   => done
        end                           => 600s
    "#]]);
}

#[test]
fn chosen_end_stays_until_it_is_removed() {
    check(expect![[r#"
        tour                                 => created
        1s org update closes=300s on=round1  => updated
        2s org start 900s v2 on=date2        => done
        end                                  => 300s
        3s org update closes=never on=round1 => updated
        end                                  => 900s
    "#]]);
}

#[test]
fn ballot_of_level_6_gets_an_end() {
    check(expect![[r#"
        0s org raise 6 => done
        tour           => created
        end            => never
        1s org raise 7 => done
        end            => 600s
    "#]]);
}

#[test]
fn end_that_a_page_of_level_6_chose_follows_a_postponement() {
    check(expect![[r#"
        0s org raise 6                      => done
        tour                                => created
        1s org update closes=600s on=round1 => updated
        2s org raise 7                      => done
        3s org start 900s v2 on=date2       => done
        end                                 => 900s
    "#]]);
}

#[test]
fn entrants_hear_of_a_moved_draw_a_message_and_a_cancelled_date() {
    check(expect![[r#"
        tour                                                          => created
        1s repeat 4 u{} people qualify mail=u{}@example.org on=round1 => #4 prequeue
        1s org show news                                              => Entered for #1 to #1, Entered for #2 to #2, Entered for #3 to #3, Entered for #4 to #4
        2s org update opens=20s on=round1                             => updated
        2s org show news                                              => draw at 20s for #1 to #3, draw at 20s for #4 to #4
        3s org tour write Hello on=round1                             => done
        3s org show news                                              => Message(0, Everybody) for #1 to #3, Message(0, Everybody) for #4 to #4
        4s org calloff Ill on=date1                                   => done
        4s org show news                                              => date cancelled for #1 to #3, date cancelled for #4 to #4
    "#]]);
}

#[test]
fn ballot_without_dates_takes_no_entries() {
    check(expect![[r#"
        tour                                                 => created
        1s org repeat 2 calloff Ill on=date{}                => done
        2s ann people qualify mail=ann@example.org on=round1 => refused: the ballot has no date on sale, and takes no entries
        3s org sale fifo on=date3                            => created
        3s org tour join on=date3                            => applied except []
        4s ann people qualify mail=ann@example.org on=round1 => #1 prequeue
    "#]]);
}

#[test]
fn invitation_shows_the_end_of_the_sale_if_that_is_earlier() {
    check(expect![[r#"
        tour                                                 => created
        1s ann people qualify mail=ann@example.org on=round1 => #1 prequeue
        2s org update closes=50s on=date1                    => updated
        11s ann show ticket on=round1                        => #1 called, place 1, 0 ahead, claim by 110s
        12s org update closes=70s on=date2                   => updated
        12s ann show ticket on=round1                        => #1 called, place 1, 0 ahead, claim by 70s
        13s org update closes=200s on=date2                  => updated
        13s ann show ticket on=round1                        => #1 called, place 1, 0 ahead, claim by 110s
    "#]]);
}

#[test]
fn closed_account_loses_its_entry_and_frees_its_address() {
    check(expect![[r#"
        tour                                                 => created
        1s ann people qualify mail=ann@example.org on=round1 => #1 prequeue
        2s bob people qualify mail=ann@example.org on=round1 => refused: somebody else has used this for this sale
        3s ann people closed                                 => done
        3s ann people closed                                 => done
        3s ann show ticket on=round1                         => #1 left
        4s bob people qualify mail=ann@example.org on=round1 => #2 prequeue
        5s eve people qualify mail=ann@example.org on=round1 => refused: somebody else has used this for this sale
    "#]]);
}

#[test]
fn message_of_a_ballot_does_not_reach_the_next_round() {
    check(expect![[r#"
        tour                              => created
        0s org tour round fifo opens=200s => created
        1s org message Hello on=round1    => done
        message round1                    => Hello
        message date1                     => Hello
        message round2                    => none
        200s org tick                     => done
        message date1                     => none
    "#]]);
}
