//! Scaling: planned, spare and reserved groups.

use super::script::{check, check_bounds};
use expect_test::expect;

#[test]
fn planned_group_is_placed_but_unused_until_activated() {
    check(expect![[r#"
        0s found Opera                                               => org1
        0s groups 1                                                  => done
        0s build org1                                                => venue1 map 1
        0s announce org1 title=Aida                                  => event1 v1
        0s register n1                                               => v1
        0s place g3 n1                                               => refused: there is no such group
        0s grow 3                                                    => done
        0s grow 2                                                    => refused: count is out of bounds: there are 3 groups already
        0s grow 1025                                                 => refused: count is out of bounds: 1025 is not between 1 and 1024
        0s place g3 n1                                               => v1
        0s repeat 2 schedule event1 venue1 price=1 starts={}1100000s => g1/2 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s groups 2                                                  => done
        0s show plan                                                 => 2 of 3, kept: none
        0s repeat 2 schedule event1 venue1 price=1 starts={}1200000s => g2/4 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show groups                                               => g1 has 2; g2 has 2
        0s groups 3                                                  => done
        0s show plan                                                 => 3 of 3, kept: none
        0s schedule event1 venue1 price=1 starts=1300000s            => g3/5 of event1 in venue1 as of 1, secret 1, provisioning v1
    "#]]);
}

#[test]
fn hot_showtime_reserves_a_spare_group() {
    // Small bounds leave a quarter of the groups free.
    check_bounds(expect![[r#"
        0s found Opera                                            => org1
        0s groups 8                                               => done
        0s build org1                                             => venue1 map 1
        0s announce org1 title=Aida                               => event1 v1
        0s repeat 9 schedule event1 venue1 price=1 starts={}0000s => g3/9 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show company g1/1                                      => 1 others, elsewhere Some(0), kept: none
        0s overlap event1 venue1 price=1 starts=500000s hot=yes   => g8/10 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s overlap event1 venue1 price=1 starts=600000s hot=yes   => g7/11 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show plan                                              => 8 of 8, kept: g7/11 until 600000s; g8/10 until 500000s
        0s show company g7/11                                     => 0 others, elsewhere Some(1), kept: g7/11 until 600000s
        0s schedule event1 venue1 price=1 starts=95000s           => g4/12 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show groups                                            => g1 has 2; g2 has 2; g3 has 2; g4 has 2; g5 has 1; g6 has 1; g7 has 1; g8 has 1
        500000s tick                                              => done
        500000s show plan                                         => 8 of 8, kept: g7/11 until 600000s
    "#]]);
}

#[test]
fn reservations_are_exclusive_and_limited_to_half_the_groups() {
    check(expect![[r#"
        0s found Opera                                               => org1
        0s groups 2                                                  => done
        0s build org1                                                => venue1 map 1
        0s announce org1 title=Aida                                  => event1 v1
        0s repeat 3 schedule event1 venue1 price=1 starts={}1400000s => g1/3 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s keep g1/9 until=9s                                        => refused: there is no such showtime
        0s keep g1/1 until=9s                                        => done
        0s keep g1/3 until=9s                                        => refused: the resource is still in use
        0s keep g2/2 until=9s                                        => refused: groups for hot sales are at their limit
        0s keep g1/3                                                 => done
        0s overlap event1 venue1 price=1 starts=90000s hot=yes       => g2/4 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show plan                                                 => 2 of 2, kept: g1/1 until 9s
        0s keep g1/1                                                 => done
        0s keep g2/2 until=9s                                        => done
    "#]]);
}
