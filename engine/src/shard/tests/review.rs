//! Review: the signals of places and the cards of orders, their groups and their retention.

use super::commands::read_plain;
use super::commands::review::staff_command;
use super::review_scripts::check;
use crate::Needs;
use expect_test::expect;

#[test]
fn signals_are_stored_only_while_review_is_on() {
    check(expect![[r#"
        tour fifo                        => created
        1s ann joinround net=1           => #1 called
        2s org tour review off           => done
        2s bob joinround net=2           => #2 called
        3s org settings round review=yes => done
        3s cat joinround net=3           => #3 called
        4s dan join                      => #4 called
        4s org see networks              => 1, 3
    "#]]);
}

#[test]
fn retry_from_another_network_keeps_the_first_signals() {
    check(expect![[r#"
        tour fifo                    => created
        1s ann joinround net=1 key=a => #1 called
        2s ann joinround net=2 key=a => #1 called (replayed)
        2s ann joinround net=3       => #1 called (as before)
        2s org see networks          => 1
    "#]]);
}

#[test]
fn group_has_all_signals_of_its_filter_across_pages() {
    check(expect![[r#"
        tour fifo room=1                           => created
        1s repeat 20 u{} joinround net={} domain=1 => #20 waiting
        2s ann joinround net=18 domain=2 label=3   => #21 waiting
        2s org see group net=18                    => u18, ann
        2s org see group net=18 domain=1           => u18
        2s org see group net=17 domain=2           => nothing
        2s org see networks label=3                => 18
    "#]]);
}

#[test]
fn group_leaves_out_excluded_people() {
    check(expect![[r#"
        tour fifo               => created
        1s ann joinround net=1  => #1 called
        1s ann buys A1 card=7   => o1 completed: A1, 5000, captured 5000
        2s bob joinround net=1  => #2 called
        3s org tour exclude ann => exclusion 1
        3s org see networks     => 1
        3s org see group net=1  => bob
        3s org see cards        => nothing
    "#]]);
}

#[test]
fn card_forms_a_group_with_the_signals_of_its_places() {
    check(expect![[r#"
        tour fifo                     => created
        1s ann joinround net=1        => #1 called
        1s ann buys A1 card=7         => o1 completed: A1, 5000, captured 5000
        2s bob joinround net=2        => #2 called
        2s bob buys A2 card=7         => o2 completed: A2, 5000, captured 5000
        3s cat joinround net=1        => #3 called
        3s cat buys A3                => o3 completed: A3, 5000, captured 5000
        3s org see group card=7       => ann, bob
        3s org see group card=7 net=1 => ann
        3s org see cards net=1        => ann 7, cat none
    "#]]);
}

#[test]
fn only_the_card_that_buys_is_stored() {
    check(expect![[r#"
        tour fifo                           => created
        1s ann join                         => #1 called
        1s ann orders A1                    => o1 pendingPayment until 601s: A1, 5000
        2s ann paycard o1 p1 no 5000 card=7 => o1 pendingPayment until 601s: A1, 5000
        2s org see group card=7             => nothing
        3s ann paycard o1 p2 ok 5000 card=8 => o1 completed: A1, 5000, captured 5000
        4s ann paycard o1 p3 ok 5000 card=9 => o1 completed: A1, 5000, captured 10000, due 5000
        4s org see cards                    => ann 8
    "#]]);
}

#[test]
fn card_is_not_stored_without_review() {
    check(expect![[r#"
        tour fifo              => created
        0s org tour review off => done
        1s ann join            => #1 called
        1s ann buys A1 card=7  => o1 completed: A1, 5000, captured 5000
        1s org see cards       => ann none
    "#]]);
}

#[test]
fn signals_expire_90_days_after_the_actual_opening() {
    check(expect![[r#"
        tour draw opens=10s       => created
        1s ann joinround net=1    => #1 prequeue
        2s org update opens=20s   => updated
        7776019s org see networks => 1
        7776020s org see networks => nothing
    "#]]);
}

#[test]
fn retention_of_the_first_round_deletes_signals_and_cards() {
    check(expect![[r#"
        tour fifo                => created
        1s ann joinround net=1   => #1 called
        1s ann buys A1 card=7    => o1 completed: A1, 5000, captured 5000
        2s org people forget all => 0 changed
        2s org see networks      => nothing
        2s org see cards         => ann none
    "#]]);
}

#[test]
fn erasure_deletes_the_signals_and_cards_of_one_address() {
    check(expect![[r#"
        tour fifo                            => created
        1s ann joinround net=1               => #1 called
        1s ann buys A1 card=7                => o1 completed: A1, 5000, captured 5000
        2s bob joinround net=2               => #2 called
        2s bob contact email=bob@example.org => done
        3s cat joinround net=3               => #3 called
        4s org people erase ann@example.org  => 1 changed
        4s org see networks                  => 2, 3
        4s org see cards                     => ann none
        5s org people erase bob@example.org  => 1 changed
        5s org see networks                  => 3
    "#]]);
}

#[test]
fn closed_account_loses_the_signals_of_all_its_places() {
    check(expect![[r#"
        tour fifo              => created
        1s ann joinround net=1 => #1 called
        2s ann leave           => done
        3s ann joinround net=2 => #2 called
        4s bob joinround net=3 => #3 called
        5s ann people closed   => done
        5s org see networks    => 3
    "#]]);
}

#[test]
fn purge_of_a_rehearsal_leaves_no_rows() {
    check(expect![[r#"
        0s org tour create fifo on=mock-round1 => done
        0s org rehearse on=mock-date1          => done
        0s org tour review on on=mock-round1   => done
        1s ann joinround net=1 on=mock-round1  => #1 called
        1s ann claim on=mock-round1            => #1 shopping until 601s
        1s ann hold A1 on=mock-date1           => h1 of ann: A1, 5000 until 301s
        1s ann order h1                        => o1 pendingPayment until 601s: A1, 5000
        1s ann paycard o1 p1 ok 5000 card=7    => o1 completed: A1, 5000, captured 5000
        2s ann join on=mock-round1             => #2 called
        3s org tour restore 1 on=mock-round1   => refused: the buyer has a better place in the round
        3s ann leave on=mock-round1            => done
        3s org tour restore 1 on=mock-round1   => done
        4s org tour exclude ann on=mock-round1 => exclusion 1
        4s org see rows                        => true
        5s org purge on=mock-round1            => done
        6s org see rows                        => false
    "#]]);
}

#[test]
fn tour_of_level_6_gets_no_new_rows() {
    check(expect![[r#"
        0s org raise 6            => done
        0s org tour create fifo   => done
        0s org sale fifo on=date1 => created
        0s org tour join on=date1 => applied except []
        1s ann join               => #1 called
        2s ann leave              => done
        3s ann join               => #2 called
        3s org see rows           => false
        4s org raise 7            => done
        4s ann see history        => #2 called
        4s ann see reached        => nothing
    "#]]);
}

#[test]
fn commands_of_review_need_level_7() {
    let joins_and_payments = ["ann joinround net=1", "ann paycard o1 p1 ok 5000 card=7"].map(read_plain);
    let changes = ["review on", "exclude ann", "undo 1", "readmit 1 ann", "bar ann a@b.example", "restore 1"];
    for command in joins_and_payments.into_iter().chain(changes.map(staff_command)) {
        assert_eq!(command.needs(), Needs::level(7), "{command:?}");
    }
}
