//! Exclusions: barring people from a tour, refunding them after a delay, and readmitting them.

use super::review_scripts::check;
use expect_test::expect;

#[test]
fn group_loses_its_places_to_the_next_in_line() {
    check(expect![[r#"
        tour fifo room=1                => created
        1s ann joinround net=1          => #1 called
        2s bob joinround net=1          => #2 waiting
        3s cat joinround net=2          => #3 waiting
        3s org see impact ann bob       => people 2, places 2
        4s org tour exclude net=1 max=9 => exclusion 1
        5s org see queue                => ann left, bob left, cat called
        5s org see exclusions           => Waiting: people 2, places 2
        5s ann see history              => #1 left (Excluded)
        5s ann see notice               => exclusion 1, barred: nothing; no address
        5s cat see notice               => nothing
    "#]]);
}

#[test]
fn group_ends_at_the_cutoff_of_its_preview() {
    check(expect![[r#"
        tour fifo room=1                         => created
        1s repeat 3 u{} joinround net=1          => #3 waiting
        2s org tour exclude net=1 max=9 joined=2 => exclusion 1
        3s org see queue                         => u1 left, u2 left, u3 called
    "#]]);
}

#[test]
fn group_of_a_card_ends_at_the_cutoff_of_its_preview() {
    check(expect![[r#"
        tour fifo                                 => created
        1s ann join                               => #1 called
        1s ann buys A1 card=7                     => o1 completed: A1, 5000, captured 5000
        2s bob join                               => #2 called
        2s bob buys A2 card=7                     => o2 completed: A2, 5000, captured 5000
        3s org tour exclude card=7 max=9 orders=1 => exclusion 1
        4s org see group card=7                   => bob
    "#]]);
}

#[test]
fn group_has_no_more_people_than_its_preview() {
    check(expect![[r#"
        tour fifo room=1                => created
        1s repeat 3 u{} joinround net=1 => #3 waiting
        2s org tour exclude net=1 max=1 => exclusion 1
        3s org see queue                => u1 left, u2 called, u3 waiting
    "#]]);
}

#[test]
fn large_group_is_barred_in_steps_that_survive_a_restart() {
    check(expect![[r#"
        tour fifo room=1                         => created
        1s repeat 17 f{} joinround net=2         => #17 waiting
        1s repeat 5 u{} joinround net=1          => #22 waiting
        2s org tour exclude net=1 max=9 delay=0s => exclusion 1
        2s org see exclusions                    => Barring: nothing
        2020ms org see exclusions                => Barring: people 2, places 2
        2020ms org restart                       => restarted
        2060ms org see exclusions                => Waiting: people 5, places 5
        2080ms org see exclusions                => Refunding: people 5, places 5
        2120ms org see exclusions                => Finished: people 5, places 5
    "#]]);
}

#[test]
fn invalid_exclusion_is_refused() {
    check(expect![[r#"
        tour fifo                             => created
        1s org tour exclude                   => refused: people is out of bounds: 0 is not between 1 and 10000
        1s org tour exclude max=1             => refused: group is out of bounds: it names no signal
        1s org tour exclude net=1 max=0       => refused: group is out of bounds: 0 is not between 1 and 250000
        1s org tour exclude ann delay=604801s => refused: refundDelaySeconds is out of bounds: it is longer than seven days
        1s org see exclusions                 => nothing
    "#]]);
}

#[test]
fn counter_customers_and_barred_people_are_skipped() {
    check(expect![[r#"
        tour fifo                   => created
        1s org tour exclude ann ann => exclusion 1
        2s org see impact ann @1    => excluded 1
        2s org tour exclude ann @1  => exclusion 2
        3s org see exclusions       => Waiting: people 1; Waiting: nothing
    "#]]);
}

#[test]
fn person_belongs_only_to_the_first_of_overlapping_exclusions() {
    check(expect![[r#"
        tour fifo                       => created
        1s u1 joinround net=1           => #1 called
        2s u2 joinround net=1           => #2 called
        2s org tour exclude u1          => exclusion 1
        3s org see group net=1          => u2
        3s org see impact u1 u2         => people 1, excluded 1, places 1
        3s org tour exclude net=1 max=1 => exclusion 2
        4s org tour undo 1              => done
        5s org see queue                => u1 called, u2 left
    "#]]);
}

#[test]
fn baskets_and_unpaid_orders_end_at_once() {
    check(expect![[r#"
        tour fifo               => created
        1s ann join             => #1 called
        1s ann orders A1        => o1 pendingPayment until 601s: A1, 5000
        1s ann hold A2 on=date1 => h2 of ann: A2, 5000 until 301s
        1s org see impact ann   => people 1, places 1, unpaid 1
        2s org tour exclude ann => exclusion 1
        2s org show h2          => gone
        2s org show o1          => o1 canceled: A1, 5000
    "#]]);
}

#[test]
fn missed_call_ends_too() {
    check(expect![[r#"
        tour fifo claim=5s         => created
        1s ann join                => #1 called
        9s org tour exclude ann    => exclusion 1
        9s ann see history         => #1 left (Excluded)
        10s org tour readmit 1 ann => done
        10s ann see history        => #1 called, readmitted at 10s
    "#]]);
}

#[test]
fn waitlist_entry_ends() {
    check(expect![[r#"
        tour fifo               => created
        open 1                  => done
        1s ann join             => #1 called
        1s ann buys A1          => o1 completed: A1, 5000, captured 5000
        2s bob enter 1 on=date1 => w1 with 0 ahead
        3s org tour exclude bob => exclusion 1
        3s org show w1          => no entry
        3s org see ending w1    => Excluded
    "#]]);
}

#[test]
fn refund_waits_for_the_delay_and_then_frees_the_seats_for_the_next_in_line() {
    check(expect![[r#"
        tour fifo                          => created
        open 2                             => done
        1s ann join                        => #1 called
        1s ann buys A1 A2                  => o1 completed: A1 A2, 10000, captured 10000
        2s repeat 3 u{} join               => #4 waiting
        4s org tour exclude ann delay=100s => exclusion 1
        103s org show o1                   => o1 completed: A1 A2, 10000, captured 10000
        103s ann see notice                => exclusion 1, barred: tickets 2; ann@example.org
        104s org show o1                   => o1 refundDue: , 10000, captured 10000, due 10000
        104s org see queue                 => ann done, u1 called, u2 called, u3 waiting
        104s org see exclusions            => Finished: people 1, orders 1, tickets 2
    "#]]);
}

#[test]
fn refund_spares_used_tickets_but_not_transferred_ones() {
    check(expect![[r#"
        tour fifo                        => created
        1s ann join                      => #1 called
        1s ann buys A1 A2 A3             => o1 completed: A1 A2 A3, 15000, captured 15000
        2s north scan o1 A1 n1 on=date1  => Valid
        2s ann give o1 A2 bob@b.example  => t0 Pending
        2s bob accept o1 t0              => t0 Accepted
        2s org see impact ann            => people 1, orders 1, tickets 2, transferred 1, used 1, amount 10000
        3s org tour exclude ann delay=0s => exclusion 1
        4s org show o1                   => o1 completed: A1, 15000, captured 15000, due 10000
    "#]]);
}

#[test]
fn order_of_a_cancelled_date_is_refunded_once() {
    check(expect![[r#"
        tour fifo                         => created
        1s ann join                       => #1 called
        1s ann buys A1                    => o1 completed: A1, 5000, captured 5000
        2s org tour exclude ann delay=10s => exclusion 1
        3s org calloff Storm on=date1     => done
        20s org show o1                   => o1 refundDue: , 5000, captured 5000, due 5000
        20s org see exclusions            => Finished: people 1
    "#]]);
}

#[test]
fn refund_waits_while_a_restore_pauses_the_sale() {
    check(expect![[r#"
        tour fifo                         => created
        1s ann join                       => #1 called
        1s ann buys A1                    => o1 completed: A1, 5000, captured 5000
        2s org tour exclude ann delay=10s => exclusion 1
        restore                           => paused
        100s org resume                   => done
        131s org show o1                  => o1 completed: A1, 5000, captured 5000
        132s org show o1                  => o1 refundDue: , 5000, captured 5000, due 5000
    "#]]);
}

#[test]
fn barred_person_is_refused_in_the_whole_tour_but_not_elsewhere() {
    check(expect![[r#"
        tour fifo                         => created
        0s org tour round draw opens=900s => created
        0s org sale fifo on=1             => created 1
        1s org tour exclude ann           => exclusion 1
        2s ann join                       => refused: the organiser has excluded this buyer from the sale
        2s ann joinround net=1 on=round2  => refused: the organiser has excluded this buyer from the sale
        2s ann people qualify only        => refused: the organiser has excluded this buyer from the sale
        2s ann hold A1 on=date1           => refused: the organiser has excluded this buyer from the sale
        2s ann enter 1 on=date1           => refused: the organiser has excluded this buyer from the sale
        2s ann join on=1                  => #1 called
    "#]]);
}

#[test]
fn access_code_of_a_barred_person_does_not_move() {
    check(expect![[r#"
        tour fifo invited       => created
        0s org people codes 1 2 => done
        1s ann joinround code=1 => #1 called
        2s org tour exclude ann => exclusion 1
        3s bob joinround code=1 => refused: the organiser has excluded this buyer from the sale
        3s bob joinround code=2 => #2 called
    "#]]);
}

#[test]
fn closing_the_account_does_not_free_a_barred_address() {
    check(expect![[r#"
        tour draw opens=10s ballot=100s limit=2 => created
        1s ann joinround mail=ann@example.org   => #1 prequeue
        2s org tour exclude ann                 => exclusion 1
        3s ann people closed                    => done
        4s bob joinround mail=ann@example.org   => refused: the organiser has excluded this buyer from the sale
    "#]]);
}

#[test]
fn undo_frees_the_address_of_a_closed_account_and_leaves_its_entry_withdrawn() {
    check(expect![[r#"
        tour draw opens=10s ballot=100s limit=2 => created
        1s ann joinround mail=ann@example.org   => #1 prequeue
        2s org tour exclude ann                 => exclusion 1
        3s ann people closed                    => done
        4s org tour undo 1                      => done
        5s bob joinround mail=ann@example.org   => #2 prequeue
        5s org see entrants 0                   => #1 ann left, #2 bob prequeue
    "#]]);
}

#[test]
fn address_of_an_account_is_barred_only_with_its_owner() {
    check(expect![[r#"
        tour fifo                           => created
        1s org tour bar ann ann@b.example   => done
        1s bob joinround mail=ann@b.example => #1 called
        2s org tour exclude ann             => exclusion 1
        2s org tour bar ann ann@b.example   => done
        3s bob joinround mail=ann@b.example => #1 called (as before)
        3s cat joinround mail=ann@b.example => refused: the organiser has excluded this buyer from the sale
        3s cat enter 1 mail=ann on=date1    => refused: the organiser has excluded this buyer from the sale
    "#]]);
}

#[test]
fn inbox_of_a_barred_order_cannot_order_again() {
    check(expect![[r#"
        tour fifo                               => created
        1s ann join                             => #1 called
        1s ann buys A1                          => o1 completed: A1, 5000, captured 5000
        2s org tour exclude ann                 => exclusion 1
        3s bob join                             => #2 called
        3s bob orders A2 mail=Ann+x@example.org => refused: the organiser has excluded this buyer from the sale
        3s bob order h2                         => o2 pendingPayment until 603s: A2, 5000
    "#]]);
}

#[test]
fn address_of_an_unpaid_order_is_not_barred() {
    check(expect![[r#"
        tour fifo                             => created
        1s ann join                           => #1 called
        1s ann orders A1 mail=bob@example.org => o1 pendingPayment until 601s: A1, 5000
        2s org tour exclude ann               => exclusion 1
        3s bob join                           => #2 called
        3s bob buys A1 mail=bob@example.org   => o2 completed: A1, 5000, captured 5000
    "#]]);
}

#[test]
fn address_of_a_refunded_order_is_barred() {
    check(expect![[r#"
        tour fifo                             => created
        1s ann join                           => #1 called
        1s ann buys A1                        => o1 completed: A1, 5000, captured 5000
        2s org tour exclude ann delay=0s      => exclusion 1
        3s org tour readmit 1 ann             => done
        4s org tour exclude ann               => exclusion 2
        5s bob joinround mail=ann@example.org => refused: the organiser has excluded this buyer from the sale
    "#]]);
}

#[test]
fn barred_card_loses_its_order_but_excludes_nobody() {
    check(expect![[r#"
        tour fifo               => created
        1s ann join             => #1 called
        1s ann buys A1 card=7   => o1 completed: A1, 5000, captured 5000
        2s org tour exclude ann => exclusion 1
        3s bob join             => #2 called
        3s bob buys A2 card=7   => o2 refundDue: A2, 5000, captured 5000, due 5000
        4s bob buys A2 card=8   => o3 completed: A2, 5000, captured 5000
    "#]]);
}

#[test]
fn late_payment_of_a_barred_person_is_refunded() {
    check(expect![[r#"
        tour fifo                  => created
        1s ann join                => #1 called
        1s ann orders A1           => o1 pendingPayment until 601s: A1, 5000
        700s org tour exclude ann  => exclusion 1
        701s ann pay o1 p1 ok 5000 => o1 refundDue: A1, 5000, captured 5000, due 5000
    "#]]);
}

#[test]
fn reopened_order_of_a_barred_person_cannot_be_paid() {
    check(expect![[r#"
        tour fifo                           => created
        0s org transfers 7 500000s on=date1 => done
        1s ann join                         => #1 called
        1s ann orders A1                    => o1 pendingPayment until 601s: A1, 5000
        1s org transfer o1 p1 5000          => o1 completed: A1, 5000, captured 5000
        2s org tour exclude ann             => exclusion 1
        3s org reverse o1 p1 900s           => o1 pendingPayment until 900s: A1, 5000
        4s ann pay o1 p2 ok 5000            => o1 refundDue: A1, 5000, captured 5000, due 5000
    "#]]);
}

#[test]
fn tickets_of_a_barred_person_cannot_be_transferred() {
    check(expect![[r#"
        tour fifo                       => created
        1s ann join                     => #1 called
        1s ann buys A1 A2               => o1 completed: A1 A2, 10000, captured 10000
        2s ann give o1 A1 bob@b.example => t0 Pending
        3s org tour exclude ann         => exclusion 1
        4s bob accept o1 t0             => refused: the organiser does not allow transfers at this time
        4s ann give o1 A2 bob@b.example => refused: the organiser does not allow transfers at this time
    "#]]);
}

#[test]
fn account_that_adopts_a_barred_guest_loses_its_place() {
    check(expect![[r#"
        tour fifo                 => created
        1s bob join               => #1 called
        2s org tour exclude ann   => exclusion 1
        3s bob people adopt ann   => done
        3s bob see history        => #1 left (Excluded)
        3s bob join               => refused: the organiser has excluded this buyer from the sale
        4s org tour readmit 1 bob => done
        4s org see queue          => bob called
    "#]]);
}

#[test]
fn account_that_adopts_barred_guests_is_excluded_and_readmitted_once() {
    check(expect![[r#"
        tour fifo                   => created
        1s org tour exclude ann cat => exclusion 1
        2s bob people adopt ann     => done
        2s bob people adopt ann     => done
        2s bob people adopt cat     => done
        3s org tour undo 1          => done
        4s org see announcements    => ann excluded, cat excluded, bob excluded, bob readmitted
    "#]]);
}

#[test]
fn account_that_adopts_a_barred_guest_has_its_card_barred() {
    check(expect![[r#"
        tour fifo                => created
        1s bob join              => #1 called
        1s bob buys A1 card=7    => o1 completed: A1, 5000, captured 5000
        2s org tour exclude ann  => exclusion 1
        3s bob people adopt ann  => done
        4s cat join              => #2 called
        4s cat buys A2 card=7    => o2 refundDue: A2, 5000, captured 5000, due 5000
        4s org see objections o2 => 5000 at help@example.org
    "#]]);
}

#[test]
fn account_gets_back_the_better_place_of_a_barred_guest() {
    check(expect![[r#"
        tour fifo room=1         => created
        1s repeat 4 u{} join     => #4 waiting
        2s org tour exclude u2   => exclusion 1
        3s u4 people adopt u2    => done
        4s org tour readmit 1 u4 => done
        4s org see queue         => u1 called, u2 waiting, u3 waiting, u4 left
    "#]]);
}

#[test]
fn ids_that_were_merged_after_their_exclusion_get_back_the_better_place() {
    check(expect![[r#"
        tour fifo room=1          => created
        1s repeat 4 u{} join      => #4 waiting
        2s org tour exclude u2 u4 => exclusion 1
        3s u2 people adopt u4     => done
        4s org tour readmit 1 u2  => done
        4s org see queue          => u1 called, u2 waiting, u3 waiting, u4 left
    "#]]);
}

#[test]
fn undo_gives_merged_ids_the_better_place() {
    check(expect![[r#"
        tour fifo room=1          => created
        1s repeat 4 u{} join      => #4 waiting
        2s org tour exclude u2 u4 => exclusion 1
        3s u4 people adopt u2     => done
        4s org tour undo 1        => done
        4s org see queue          => u1 called, u2 waiting, u3 waiting, u4 left
    "#]]);
}

#[test]
fn place_returns_when_the_last_bar_of_its_person_is_lifted() {
    check(expect![[r#"
        tour fifo room=1       => created
        1s repeat 4 u{} join   => #4 waiting
        2s org tour exclude u2 => exclusion 1
        2s org tour exclude u4 => exclusion 2
        3s u4 people adopt u2  => done
        4s org tour undo 1     => done
        4s u2 see history      => #2 left (Excluded); #4 left (Excluded)
        5s org tour undo 2     => done
        5s org see queue       => u1 called, u2 waiting, u3 waiting, u4 left
    "#]]);
}

#[test]
fn notice_counts_a_turn_in_a_superseded_round_but_no_waiting_place() {
    check(expect![[r#"
        tour fifo room=1                 => created
        0s org tour round fifo opens=60s => created
        1s repeat 2 u{} join             => #2 waiting
        2s org tour exclude u1 u2        => exclusion 1
        3s org tour undo 1               => done
        59s u2 see notice                => exclusion 1, readmitted at 3s: places 1; no address
        61s u2 see notice                => exclusion 1, readmitted at 3s: nothing; no address
        61s u1 see notice                => exclusion 1, readmitted at 3s: places 1; no address
    "#]]);
}

#[test]
fn undo_returns_places_to_their_positions() {
    check(expect![[r#"
        tour fifo room=1          => created
        1s repeat 4 u{} join      => #4 waiting
        2s org tour exclude u2 u3 => exclusion 1
        3s org tour undo 1        => done
        4s org see queue          => u1 called, u2 waiting, u3 waiting, u4 waiting
        4s org see exclusions     => Undone: people 2, places 2, readmitted 2
        4s org tour undo 1        => done
        4s org tour undo 2        => refused: there is no such exclusion
    "#]]);
}

#[test]
fn undo_stops_the_barring() {
    check(expect![[r#"
        tour fifo room=1                => created
        1s repeat 5 u{} joinround net=1 => #5 waiting
        2s org tour exclude net=1 max=9 => exclusion 1
        2s org tour undo 1              => done
        3s org see exclusions           => Undone: people 2, places 2, readmitted 2
    "#]]);
}

#[test]
fn entry_that_is_readmitted_before_the_draw_gets_the_same_position() {
    check(expect![[r#"
        tour draw opens=10s room=1 => created
        1s repeat 5 u{} join       => #5 prequeue
        2s org tour exclude u1 u4  => exclusion 1
        3s org tour readmit 1 u4   => done
        11s org see queue          => u1 left, u5 called, u4 waiting, u2 waiting, u3 waiting
    "#]]);
}

#[test]
fn readmitted_person_keeps_their_tickets() {
    check(expect![[r#"
        tour fifo                              => created
        1s ann join                            => #1 called
        1s ann buys A1                         => o1 completed: A1, 5000, captured 5000
        2s bob join                            => #2 called
        2s bob buys A2                         => o2 completed: A2, 5000, captured 5000
        3s org tour exclude ann bob delay=100s => exclusion 1
        4s org tour readmit 1 ann              => done
        5s org tour readmit 1 ann              => done
        5s org tour readmit 1 cat              => refused: there is no such user
        200s ann see notice                    => exclusion 1, readmitted at 4s: tickets 1; ann@example.org
        200s bob see notice                    => exclusion 1, barred: refunded 1; bob@example.org
    "#]]);
}

#[test]
fn readmission_after_the_refund_gives_the_turn_back() {
    check(expect![[r#"
        tour fifo                        => created
        1s ann join                      => #1 called
        1s ann buys A1                   => o1 completed: A1, 5000, captured 5000
        2s org tour exclude ann delay=0s => exclusion 1
        3s org tour readmit 1 ann        => done
        3s ann see history               => #1 called, chose seats, readmitted at 3s
        3s ann see notice                => exclusion 1, readmitted at 3s: places 1, refunded 1; ann@example.org
        4s ann buys A1                   => o2 completed: A1, 5000, captured 5000
    "#]]);
}

#[test]
fn refunded_buyer_gets_a_long_turn_in_a_superseded_round_within_its_cap() {
    check(expect![[r#"
        tour fifo                        => created
        0s org tour round fifo opens=60s => created
        1s ann join                      => #1 called
        1s ann buys A1 A2                => o1 completed: A1 A2, 10000, captured 10000
        2s org tour exclude ann delay=0s => exclusion 1
        3s org tour cap 1                => done
        70s org tour readmit 1 ann       => done
        70s org restart                  => restarted
        70s ann see deadline             => 172870s
        70s ann see notice               => exclusion 1, readmitted at 70s: places 1, refunded 2; ann@example.org
        900s ann claim                   => #1 shopping until 1500s
        900s ann hold A1 A2 on=date1     => refused: the round's cap leaves only 1 more places
        900s ann buys A1                 => o2 completed: A1, 5000, captured 5000
    "#]]);
}

#[test]
fn superseded_round_calls_only_the_places_that_it_has_passed() {
    check(expect![[r#"
        tour fifo room=1 claim=100s      => created
        0s org tour round fifo opens=60s => created
        1s repeat 4 u{} join             => #4 waiting
        2s org tour exclude u2 u4        => exclusion 1
        3s u1 leave                      => done
        70s org tour undo 1              => done
        71s org see queue                => u1 left, u2 called, u3 called, u4 left
        71s org tour restore 4           => refused: the round has ended
    "#]]);
}

#[test]
fn call_that_was_missed_for_good_does_not_return() {
    check(expect![[r#"
        tour fifo claim=5s               => created
        0s org tour round fifo opens=60s => created
        1s ann join                      => #1 called
        70s org tour exclude ann         => exclusion 1
        71s org tour readmit 1 ann       => done
        71s org see queue                => ann left
    "#]]);
}

#[test]
fn closed_round_gives_a_turn_back_while_a_later_one_calls() {
    check(expect![[r#"
        tour fifo                        => created
        0s org tour round fifo opens=60s => created
        1s ann join                      => #1 called
        2s org tour exclude ann          => exclusion 1
        3s org close                     => done
        70s org tour readmit 1 ann       => done
        70s ann buys A1                  => o1 completed: A1, 5000, captured 5000
    "#]]);
}

#[test]
fn turn_of_an_ended_round_returns_only_while_the_tour_sells() {
    check(expect![[r#"
        tour fifo                        => created
        0s org tour round fifo opens=60s => created
        1s ann join                      => #1 called
        2s org tour exclude ann          => exclusion 1
        70s org close on=round2          => done
        71s org tour readmit 1 ann       => done
        71s ann see history              => #1 left (Excluded)
        72s org open on=round2           => done
        73s org tour restore 1           => done
        73s ann see history              => #1 called, restored at 73s
    "#]]);
}

#[test]
fn winner_of_a_superseded_ballot_is_invited_and_promised_seats_again() {
    check(expect![[r#"
        tour draw opens=10s ballot=100s limit=2 => created
        0s org tour round fifo opens=60s        => created
        open 2                                  => done
        1s ann joinround mail=ann@example.org   => #1 prequeue
        11s org tour exclude ann                => exclusion 1
        70s org tour readmit 1 ann              => done
        70s ann see deadline                    => 170s
        71s bob join on=round2                  => #1 waiting
        170s ann see deadline                   => 270s
        171s ann buys A1 A2                     => o1 completed: A1 A2, 10000, captured 10000
    "#]]);
}

#[test]
fn readmitted_winner_takes_no_seats_that_are_promised_to_another() {
    check(expect![[r#"
        tour draw opens=10s ballot=100s limit=2        => created
        0s org tour round fifo opens=60s               => created
        open 3                                         => done
        1s repeat 5 u{} joinround mail=u{}@example.org => #5 prequeue
        11s org tour exclude u1                        => exclusion 1
        70s org tour readmit 1 u1                      => done
        70s org see queue                              => u1 left, u5 called, u4 closed, u2 closed, u3 closed
        70s org tour restore 1                         => refused: the round has ended
        71s u5 leave                                   => done
        72s org tour restore 1                         => done
        72s u1 see history                             => #1 called, restored at 72s
    "#]]);
}

#[test]
fn shared_card_stays_barred_until_all_its_people_are_readmitted() {
    check(expect![[r#"
        tour fifo                        => created
        1s ann join                      => #1 called
        1s ann buys A1 card=7            => o1 completed: A1, 5000, captured 5000
        2s bob join                      => #2 called
        2s bob buys A2 card=7            => o2 completed: A2, 5000, captured 5000
        3s org tour exclude card=7 max=2 => exclusion 1
        4s org tour readmit 1 ann        => done
        5s cat join                      => #3 called
        5s cat buys A3 card=7            => o3 refundDue: A3, 5000, captured 5000, due 5000
        6s org tour readmit 1 bob        => done
        6s cat buys A3 card=7            => o4 completed: A3, 5000, captured 5000
    "#]]);
}

#[test]
fn retention_waits_for_the_refunds_and_then_keeps_only_the_counts() {
    check(expect![[r#"
        tour fifo                          => created
        1s ann join                        => #1 called
        2s org tour exclude ann delay=100s => exclusion 1
        3s org people forget all           => 0 changed
        3s ann join                        => refused: the organiser has excluded this buyer from the sale
        200s org people forget all         => 0 changed
        200s org see exclusions            => Finished and erased: people 1, places 1
        200s ann see notice                => nothing
        200s org tour undo 1               => refused: there is no such exclusion
        200s ann join                      => #2 called
    "#]]);
}

#[test]
fn erasure_keeps_the_bars() {
    check(expect![[r#"
        tour fifo                             => created
        1s ann join                           => #1 called
        1s ann buys A1                        => o1 completed: A1, 5000, captured 5000
        2s org tour exclude ann               => exclusion 1
        3s org people erase ann@example.org   => 1 changed
        4s ann join                           => refused: the organiser has excluded this buyer from the sale
        4s bob joinround mail=ann@example.org => refused: the organiser has excluded this buyer from the sale
    "#]]);
}
