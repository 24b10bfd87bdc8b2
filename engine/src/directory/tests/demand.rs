//! Expected buyers, and the choice of a group by its coming demand. `show buyers` lists them in order of id.

use super::script::{check, check_bounds};
use super::*;
use expect_test::expect;

#[test]
fn sale_expects_its_estimate_or_half_of_its_places() {
    check(expect![[r#"
        0s found Opera                                                              => org1
        0s groups 2                                                                 => done
        0s build org1                                                               => venue1 map 1
        0s announce org1 title=Aida                                                 => event1 v1
        0s schedule event1 venue1 price=1 starts=100000s                            => g1/1 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s begin event1 venue1 price=1 starts=200000s org1 first=overlap buyers=700 => g2/2 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show buyers g1/1 g2/2 g2/9 g1/9r1                                        => 5; 700
        0s keep g1/1 until=9s                                                       => done
        0s show buyers g1/1 g2/2                                                    => 10000; 700
        300000s tick                                                                => done
        300000s show buyers g1/1 g2/2                                               => 5; 700
    "#]]);
}

#[test]
fn round_expects_the_buyers_of_its_whole_tour() {
    check(expect![[r#"
        0s found Opera                                                   => org1
        0s groups 2                                                      => done
        0s build org1                                                    => venue1 map 1
        0s announce org1 title=Aida                                      => event1 v1
        0s tour event1                                                   => tour g1/1
        0s show buyers g1/1r1                                            => 0
        0s repeat 3 date event1 venue1 price=1 starts={}00000s tour=g1/1 => g1/1d3 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show buyers g1/1r1 g1/1r2 g1/1d1                              => 15; 15; 5
        0s begin event1 org1 first=tour buyers=9000                      => tour g2/2
        0s show buyers g2/2r2                                            => 9000
        0s keep g1/1r1 until=9s                                          => done
        0s show buyers g1/1r2 g1/1d1                                     => 10000; 5
    "#]]);
}

#[test]
fn replacement_keeps_the_estimate_unless_it_has_its_own() {
    check(expect![[r#"
        0s found Opera                                                            => org1
        0s groups 2                                                               => done
        0s build org1                                                             => venue1 map 1
        0s announce org1 title=Aida                                               => event1 v1
        0s begin event1 venue1 price=1 org1 first=overlap buyers=700              => g1/1 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s activate g1/1                                                          => g1/1 of event1 in venue1 as of 1, secret 1, active v2
        0s overlap event1 venue1 price=1 replaces=g1/1                            => g1/2 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s activate g1/2                                                          => g1/2 of event1 in venue1 as of 1, secret 1, active v2
        0s begin event1 venue1 price=1 replaces=g1/2 org1 first=overlap buyers=30 => g1/3 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show buyers g1/2 g1/3                                                  => 700; 30
    "#]]);
}

#[test]
fn sales_avoid_a_large_one_until_it_starts() {
    check(expect![[r#"
        0s found Opera                                             => org1
        0s groups 2                                                => done
        0s build org1                                              => venue1 map 1
        0s announce org1 title=Aida                                => event1 v1
        0s build org1 map=hall5000                                 => venue2 map 1
        0s schedule event1 venue2 price=1 starts=50s               => g1/1 of event1 in venue2 as of 1, secret 1, provisioning v1
        0s repeat 3 schedule event1 venue1 price=1 starts={}00000s => g2/4 of event1 in venue1 as of 1, secret 1, provisioning v1
        50s schedule event1 venue1 price=1 starts=900000s          => g1/5 of event1 in venue1 as of 1, secret 1, provisioning v1
    "#]]);
}

#[test]
fn new_group_gets_only_its_share_after_past_showtimes() {
    check(expect![[r#"
        0s found Opera                                             => org1
        0s groups 1                                                => done
        0s build org1                                              => venue1 map 1
        0s announce org1 title=Aida                                => event1 v1
        0s repeat 4 schedule event1 venue1 price=1 starts={}s      => g1/4 of event1 in venue1 as of 1, secret 1, provisioning v1
        9s groups 2                                                => done
        9s repeat 4 schedule event1 venue1 price=1 starts={}00000s => g1/8 of event1 in venue1 as of 1, secret 1, provisioning v1
        9s show groups                                             => g1 has 6; g2 has 2
    "#]]);
}

#[test]
fn each_date_of_a_series_counts_with_the_estimate() {
    check(expect![[r#"
        0s found Opera                                                                           => org1
        0s groups 2                                                                              => done
        0s build org1                                                                            => venue1 map 1
        0s announce org1 title=Aida                                                              => event1 v1
        0s estimate org1 buyers=1000                                                             => g1/1 v1
        0s draft org1 event1                                                                     => g2/2 v1
        0s begin g2/2 venue1 price=1 at=10000s at=20000s at=30000s org1 first=overlap buyers=600 => g2/2 of event1 in venue1 as of 1, secret 1, provisioning v1; g2/3 of event1 in venue1 as of 1, secret 1, provisioning v1; g1/4 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show buyers g2/2 g2/3 g1/4                                                            => 600; 600; 600
    "#]]);
}

#[test]
fn draft_counts_with_its_estimate_or_its_venue() {
    check(expect![[r#"
        0s found Opera                         => org1
        0s groups 2                            => done
        0s build org1                          => venue1 map 1
        0s announce org1 title=Aida            => event1 v1
        0s build org1 map=hall5000             => venue2 map 1
        0s estimate org1 venue2 key=a          => g1/1 v1
        0s draft org1 key=a                    => g1/1 v1 (replayed)
        0s show buyers g1/1                    => 2505
        0s repeat 2 draft org1                 => g2/3 v1
        0s estimate org1 g1/1 venue2 buyers=20 => g1/1 v2
        0s show buyers g1/1                    => 20
        0s draft org1                          => g1/4 v1
        0s drop g1/1                           => done
        0s show buyers g1/1                    => none
    "#]]);
}

#[test]
fn draft_with_demand_is_validated_as_usual() {
    check_bounds(expect![[r#"
        0s estimate org1                                      => refused: there is no such organisation
        0s found Opera                                        => org1
        0s estimate org1                                      => refused: no group is available to host the showtime
        0s groups 2                                           => done
        0s estimate org1 plan=x*0                             => refused: plan is out of bounds: 0 bytes are not between 1 and 65536
        0s estimate org1 event1                               => refused: there is no such event
        0s estimate org1 g1/9                                 => refused: there is no such showtime
        0s estimate org1 version=1                            => refused: version mismatch: the current version is 0, not 1
        0s repeat 5 estimate org1 buyers=18446744073709551615 => refused: drafts are at their limit
        0s show buyers g1/1                                   => 100000000
    "#]]);
}

#[test]
fn tours_without_dates_spread_from_level_7() {
    check(expect![[r#"
        0s raise 6                  => done
        0s found Opera              => org1
        0s groups 3                 => done
        0s build org1               => venue1 map 1
        0s announce org1 title=Aida => event1 v1
        0s repeat 2 tour event1     => tour g1/2
        0s raise 7                  => done
        0s tour event1              => tour g2/3
        0s tour event1              => tour g3/4
        0s tour event1              => tour g2/5
    "#]]);
}

#[test]
fn hot_sale_avoids_a_tour_without_dates() {
    check(expect![[r#"
        0s found Opera                                          => org1
        0s groups 3                                             => done
        0s build org1                                           => venue1 map 1
        0s announce org1 title=Aida                             => event1 v1
        0s tour event1 until=9s                                 => tour g3/1
        9s overlap event1 venue1 price=1 starts=100000s hot=yes => g2/1 of event1 in venue1 as of 1, secret 1, provisioning v1
    "#]]);
}

/// With small bounds, a group has room for seven showtimes, and a tour reserves two.
#[test]
fn tour_keeps_room_for_later_dates_until_it_is_over() {
    check_bounds(expect![[r#"
        0s found Opera                                             => org1
        0s groups 1                                                => done
        0s build org1                                              => venue1 map 1
        0s announce org1 title=Aida                                => event1 v1
        0s tour event1                                             => tour g1/1
        0s repeat 5 schedule event1 venue1 price=1 starts={}00000s => g1/5 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show usage                                              => g1 uses 7, full
        0s schedule event1 venue1 price=1 starts=900000s           => refused: showtimes of all groups are at their limit
        0s begin event1 org1 first=tour                            => refused: showtimes of all groups are at their limit
        0s show jobs org1                                          => none
        0s date event1 venue1 price=1 starts=10s tour=g1/1         => g1/1d1 of event1 in venue1 as of 1, secret 1, provisioning v1
        10s tick                                                   => done
        10s show usage                                             => g1 uses 6
        10s date event1 venue1 price=1 starts=20000s tour=g1/1     => g1/1d2 of event1 in venue1 as of 1, secret 1, provisioning v1
        10s date event1 venue1 price=1 starts=30000s tour=g1/1     => refused: showtimes of the tour's group are at their limit
    "#]]);
}

#[test]
fn group_that_tours_filled_at_level_6_is_not_chosen() {
    check_bounds(expect![[r#"
        0s raise 6                                             => done
        0s found Opera                                         => org1
        0s groups 2                                            => done
        0s build org1                                          => venue1 map 1
        0s announce org1 title=Aida                            => event1 v1
        0s repeat 9 tour event1                                => tour g1/9
        0s raise 7                                             => done
        0s estimate org1 buyers=9000                           => g2/1 v1
        0s schedule event1 venue1 price=1                      => g2/2 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show usage                                          => g1 uses 9, full; g2 uses 2
        0s date event1 venue1 price=1 starts=100000s tour=g1/1 => g1/1d1 of event1 in venue1 as of 1, secret 1, provisioning v1
    "#]]);
}

#[test]
fn new_tour_gets_a_group_with_room_for_all_its_dates() {
    check_bounds(expect![[r#"
        0s found Opera                                        => org1
        0s groups 1                                           => done
        0s build org1                                         => venue1 map 1
        0s announce org1 title=Aida                           => event1 v1
        0s repeat 4 schedule event1 venue1 price=1 starts={}s => g1/4 of event1 in venue1 as of 1, secret 1, provisioning v1
        9s draft org1 event1                                  => g1/5 v1
        9s groups 2                                           => done
        9s estimate org1 buyers=9000                          => g2/6 v1
        9s date g1/5 venue1 price=1 at=100000s at=200000s     => g2/1d1 of event1 in venue1 as of 1, secret 1, provisioning v1; g2/1d2 of event1 in venue1 as of 1, secret 1, provisioning v1
    "#]]);
}

#[test]
fn many_sales_are_read_in_short_steps() {
    let mut directory = commands::base_state();
    directory.state.bounds.query_step_cost_max = 40;
    let ids = Vec::from_iter((1..=100).rev().map(|number| ShowtimeId::new(GroupId(1), number)));
    let first_step = directory.begin_query(&DirectoryQuery::ExpectedBuyers(ids));
    assert!(matches!(first_step, QueryStep::More(_)));
    let known = BTreeMap::from([(ShowtimeId::new(GroupId(1), 1), 5)]);
    assert_eq!(first_step.finish(&directory), DirectoryAnswer::ExpectedBuyers(known));
}
