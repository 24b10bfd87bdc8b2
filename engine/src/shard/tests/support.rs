//! Support: what happened to a place, and giving its turn back.

use super::review_scripts::check;
use expect_test::expect;

#[test]
fn history_says_how_each_place_ended() {
    check(expect![[r#"
        tour fifo claim=5s session=10s => created
        1s ann join                    => #1 called
        2s ann leave                   => done
        3s ann join                    => #2 called
        3s ann claim                   => #2 shopping until 13s
        20s ann join                   => #3 called
        20s ann buys A1                => o1 completed: A1, 5000, captured 5000
        21s ann join                   => #4 called
        30s ann see history            => #1 left (TurnGivenUp); #2 expired (TimedOut); #3 done (Bought), chose seats; #4 expired (MissedCall)
    "#]]);
}

#[test]
fn history_has_the_minute_in_which_the_queue_reached_a_place() {
    check(expect![[r#"
        tour fifo room=1 claim=100s => created
        1s ann join                 => #1 called
        2s bob join                 => #2 waiting
        100s bob see reached        => nothing
        101s bob see reached        => 60s
        101s ann see reached        => 0s
    "#]]);
}

#[test]
fn person_is_found_by_id_place_order_and_address() {
    check(expect![[r#"
        tour fifo                            => created
        1s ann join                          => #1 called
        1s ann buys A1                       => o1 completed: A1, 5000, captured 5000
        2s bob join                          => #2 called
        2s bob contact email=ann@example.org => done
        3s org see people bob cat #1 #3      => bob; nothing; ann; nothing
        3s org see people o1 ann@example.org => ann; ann, bob
        4s eve people adopt ann              => done
        4s org see people ann #1 o1          => eve; eve; eve
    "#]]);
}

#[test]
fn ballot_lists_its_entrants_page_by_page() {
    check(expect![[r#"
        tour draw opens=10s ballot=100s limit=2        => created
        1s repeat 3 u{} joinround mail=u{}@example.org => #3 prequeue
        2s org tour exclude u2                         => exclusion 1
        2s org see entrants 0                          => #1 u1 prequeue, #2 u2 left (excluded)
        2s org see entrants 2                          => #3 u3 prequeue
    "#]]);
}

#[test]
fn place_that_the_queue_has_not_reached_waits_at_its_position() {
    check(expect![[r#"
        tour fifo room=1      => created
        1s repeat 4 u{} join  => #4 waiting
        2s u3 leave           => done
        2s u3 see history     => #3 left (GivenUp)
        3s org tour restore 3 => done
        3s org tour restore 3 => refused: the place has not ended
        3s org tour restore 9 => refused: there is no such ticket
        4s u1 leave           => done
        4s org see queue      => u1 left, u2 called, u3 waiting, u4 waiting
        4s u3 see history     => #3 waiting
    "#]]);
}

#[test]
fn passed_place_is_called_before_those_behind_it() {
    check(expect![[r#"
        tour fifo room=1      => created
        1s repeat 4 u{} join  => #4 waiting
        2s u2 leave           => done
        3s u1 leave           => done
        4s org tour restore 2 => done
        4s org see queue      => u1 left, u2 waiting, u3 called, u4 waiting
        5s u3 leave           => done
        5s org see queue      => u1 left, u2 called, u3 left, u4 waiting
        5s u2 see history     => #2 called, restored at 4s
    "#]]);
}

#[test]
fn earlier_place_replaces_a_later_one() {
    check(expect![[r#"
        tour fifo room=1      => created
        1s repeat 3 u{} join  => #3 waiting
        2s u2 leave           => done
        2s u2 join            => #4 waiting
        3s org tour restore 2 => done
        3s u2 see history     => #2 waiting; #4 left (GivenUp)
        3s u2 join            => #2 waiting (as before)
        3s org tour restore 4 => refused: the buyer has a better place in the round
        4s u2 leave           => done
        4s u2 join            => #5 waiting
        4s u2 see history     => #2 left (GivenUp); #4 left (GivenUp); #5 waiting
    "#]]);
}

#[test]
fn restored_place_does_not_share_the_call_of_its_neighbours() {
    check(expect![[r#"
        tour draw opens=10s room=2 claim=20s => created
        1s repeat 5 u{} join                 => #5 prequeue
        11s u1 leave                         => done
        12s org tour restore 1               => done
        12s org see queue                    => u1 waiting, u5 called, u4 called, u2 waiting, u3 waiting
        13s u5 leave                         => done
        30s u1 see deadline                  => 33s
        33s u1 see history                   => #1 expired (MissedCall), restored at 12s
    "#]]);
}

#[test]
fn restored_turn_that_expires_before_its_first_call_stays_ended() {
    check(expect![[r#"
        tour draw opens=10s claim=20s => created
        1s repeat 5 u{} join          => #5 prequeue
        11s org update claim=5s       => updated
        11s u1 leave                  => done
        12s org tour restore 1        => done
        16s u1 see deadline           => 17s
        17s org see queue             => u1 left, u5 called, u4 called, u2 called, u3 called
    "#]]);
}

#[test]
fn restored_turn_continues_with_its_unpaid_order() {
    check(expect![[r#"
        tour fifo session=10s     => created
        1s ann join               => #1 called
        1s ann orders A1          => o1 pendingPayment until 601s: A1, 5000
        20s org tour restore 1    => done
        20s ann claim             => #1 shopping until 30s
        21s ann pay o1 p1 ok 5000 => o1 completed: A1, 5000, captured 5000
        21s ann see history       => #1 done (Bought), chose seats, restored at 20s
    "#]]);
}

#[test]
fn restored_winner_waits_for_a_new_invitation_and_then_has_half_a_turn() {
    check(expect![[r#"
        tour draw opens=10s ballot=100s limit=2 => created
        1s ann joinround mail=ann@example.org   => #1 prequeue
        11s org tour sent 1                     => done
        111s org tour restore 1                 => done
        111s ann see deadline                   => 211s
        212s ann see deadline                   => 311s
        300s org tour sent 1                    => done
        300s ann see deadline                   => 400s
        400s ann see history                    => #1 expired (MissedCall), restored at 111s
    "#]]);
}

#[test]
fn restored_winner_is_promised_only_what_the_limit_leaves() {
    check(expect![[r#"
        tour draw opens=10s ballot=100s limit=2 => created
        0s org tour round fifo opens=20s        => created
        open 3                                  => done
        1s ann joinround mail=ann@example.org   => #1 prequeue
        11s ann buys A1                         => o1 completed: A1, 5000, captured 5000
        12s org tour restore 1                  => done
        21s bob join on=round2                  => #1 waiting
        22s ann claim                           => #1 shopping until 622s
        22s bob show ticket on=round2           => #1 called
    "#]]);
}

#[test]
fn place_of_an_ended_round_is_not_restored() {
    check(expect![[r#"
        tour fifo room=1                 => created
        0s org tour round fifo opens=60s => created
        1s repeat 2 u{} join             => #2 waiting
        61s u2 see history               => #2 closed (RoundEnded)
        61s u1 leave                     => done
        61s org tour restore 1           => refused: the round has ended
    "#]]);
}

#[test]
fn place_of_a_barred_person_is_not_restored() {
    check(expect![[r#"
        tour fifo               => created
        1s ann join             => #1 called
        2s org tour exclude ann => exclusion 1
        3s org tour restore 1   => refused: the buyer is excluded: readmit them instead
    "#]]);
}

#[test]
fn place_is_not_restored_without_its_access_code() {
    check(expect![[r#"
        tour fifo invited       => created
        0s org people codes 1   => done
        1s ann joinround code=1 => #1 called
        2s org people revoke 1  => done
        3s org tour restore 1   => refused: the buyer may no longer take part in the round
    "#]]);
}

#[test]
fn buyer_cannot_choose_the_better_of_two_draws() {
    check(expect![[r#"
        tour draw opens=10s    => created
        1s ann join            => #1 prequeue
        2s ann leave           => done
        3s ann join            => #2 prequeue
        11s ann leave          => done
        12s org tour restore 1 => refused: the buyer gave this place up, and had another entry in the draw
        12s org tour restore 2 => done
    "#]]);
}

#[test]
fn turn_is_not_restored_at_the_limit() {
    check(expect![[r#"
        tour fifo limit=1     => created
        1s ann join           => #1 called
        1s ann buys A1        => o1 completed: A1, 5000, captured 5000
        2s org tour restore 1 => refused: the buyer has reached the ticket limit
    "#]]);
}

#[test]
fn turn_is_restored_at_most_ten_times() {
    check(expect![[r#"
        tour fifo claim=5s                => created
        1s ann join                       => #1 called
        {}0s org repeat 10 tour restore 1 => done
        110s org tour restore 1           => refused: the turn was given back too often
    "#]]);
}
