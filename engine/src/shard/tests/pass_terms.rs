//! Pass terms: transfers, withheld codes and names. An hour is 3600s.

use super::*;
use expect_test::expect;

/// The line `codes` says whether the codes of the first order are withheld.
#[track_caller]
fn check(expect: Expect) {
    let mut world = World::with_bounds(Bounds::SMALL);
    commands::script(&mut world, "0s org sale passthrough; 0s org start 10000s v1");
    crate::testing::transcript::check(expect, |line| {
        if line != "codes" {
            return world.run(line);
        }
        let rules = world.read_order(order_part::Lines).rules;
        rules.codes_at().map_or("shown".to_owned(), |at| format!("withheld until {}", time(at)))
    });
}

#[test]
fn codes_appear_before_the_start_and_stay_when_it_moves() {
    check(expect![[r#"
        0s org apply 1 terms=codes1       => applied except []
        1s ann hold A1 A2                 => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                   => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000         => o1 completed: A1 A2, 10000, captured 10000
        2s ann give o1 A1 bob@example.org => t0 Pending
        2s bob accept o1 t0               => t0 Accepted
        codes                             => withheld until 6400s
        3s org start 11000s v2            => done
        codes                             => withheld until 7400s
        4s org show news                  => 10000s to 11000s, o1 Moved
        7400s org tick                    => done
        codes                             => shown
        7400s org show news               => o1 released, o1 transfer 0 released
        7401s org start 50000s v3         => done
        codes                             => shown
    "#]]);
}

#[test]
fn transfers_begin_at_their_time_and_returns_do_not_depend_on_them() {
    check(expect![[r#"
        0s org apply 1 terms=from2           => applied except []
        0s org returns 9000s                 => done
        1s ann hold A1 A2                    => h1 of ann: A1 A2, 10000 until 301s
        1s ann order h1                      => o1 pendingPayment until 601s: A1 A2, 10000
        1s ann pay o1 p1 ok 10000            => o1 completed: A1 A2, 10000, captured 10000
        2s ann giveback o1 A2                => o1 completed: A1, 10000, captured 10000, due 5000
        2799s ann give o1 A1 bob@example.org => refused: the organiser does not allow transfers at this time
        2800s ann give o1 A1 bob@example.org => t0 Pending
    "#]]);
}

#[test]
fn terms_can_only_be_relaxed_after_the_first_order() {
    check(expect![[r#"
        0s org apply 1 terms=names        => applied except [0]
        0s org apply 2 terms=from1,codes1 => applied except []
        1s ann hold A1                    => h1 of ann: A1, 5000 until 301s
        1s ann order h1                   => o1 pendingPayment until 601s: A1, 5000
        1s ann pay o1 p1 ok 5000          => o1 completed: A1, 5000, captured 5000
        2s org apply 3 terms=never,codes1 => applied except [0]
        2s org apply 4 terms=from2,codes2 => applied except []
        2s org apply 5 terms=from2,codes1 => applied except [0]
        3s org apply 6 terms=from2        => applied except []
        codes                             => shown
        3s org show news                  => o1 released
        4s org apply 7 terms=from2,codes2 => applied except [0]
    "#]]);
}

#[test]
fn checked_name_is_required_and_outlasts_an_erasure_until_the_date_is_over() {
    check(expect![[r#"
        0s org apply 1 terms=never,names        => applied except []
        1s ann hold A1                          => h1 of ann: A1, 5000 until 301s
        1s ann order h1 ann@example.org         => refused: name is out of bounds: the door checks the lead booker's name, so it is required
        1s ann buy h1 Ann                       => o1 pendingPayment until 601s: A1, 5000
        1s ann pay o1 p1 ok 5000                => o1 completed: A1, 5000, captured 5000
        2s org people erase ann@example.org     => 0 changed, more to do
        96400s org people erase ann@example.org => 1 changed
    "#]]);
}
