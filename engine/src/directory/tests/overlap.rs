//! Overlapping showtimes at one venue.

use super::script::{check, check_bounds};
use expect_test::expect;

#[test]
fn duplicate_showtime_is_refused() {
    check(expect![[r#"
        0s found Opera                                       => org1
        0s groups 2                                          => done
        0s build org1                                        => venue1 map 1
        0s build org1                                        => venue2 map 1
        0s announce org1 title=Aida                          => event1 v1
        0s announce org1 title=Tosca                         => event2 v1
        0s schedule event1 venue1 price=1 starts=100000s     => g1/1 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s schedule event1 venue1 price=1 starts=100000s     => g2/2 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s raise 3                                           => done
        0s overlap event2 venue1 price=1 starts=100000s      => refused: the venue has another show at that time
        0s overlap event1 venue1 price=1 starts=103599s      => refused: the venue has another show at that time
        0s overlap event1 venue1 price=1 starts=96401s       => refused: the venue has another show at that time
        0s reserve event1 venue1 price=1 starts=100000s      => refused: the venue has another show at that time
        0s overlap event1 venue1 price=1 starts=103600s      => g1/3 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s overlap event1 venue1 price=1 starts=96400s       => g2/4 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s schedule event1 venue2 price=1 starts=100000s     => g1/5 of event1 in venue2 as of 1, secret 1, provisioning v1
        0s show overlapping venue1 at=100000s at=200000s     => g1/1 of event1 in venue1 as of 1, secret 1, provisioning v1; g2/2 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show overlapping venue2 at=200000s                => none
        0s draft org1 event2                                 => g2/6 v1
        0s overlap g2/6 venue1 price=1 at=200000s at=100000s => refused: the venue has another show at that time
        0s schedule event2 venue2 price=1 starts=100000s     => g1/7 of event2 in venue2 as of 1, secret 1, provisioning v1
        0s draft org1 event2                                 => g2/8 v1
        0s publish g2/8 venue2 price=1 at=100000s            => refused: the venue has another show at that time
        0s publish g2/6 venue1 price=1 at=200000s            => g2/6 of event2 in venue1 as of 1, secret 1, provisioning v1
    "#]]);
}

#[test]
fn overlap_or_replacement_must_be_declared() {
    check(expect![[r#"
        0s raise 6                                                                                     => done
        0s found Opera                                                                                 => org1
        0s groups 2                                                                                    => done
        0s build org1                                                                                  => venue1 map 1
        0s announce org1 title=Aida                                                                    => event1 v1
        0s schedule event1 venue1 price=1 starts=100000s                                               => g1/1 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s overlap event1 venue1 price=2 starts=100000s hours=9000                                     => refused: accessibleOpensHours is out of bounds: 9000 is not between 0 and 8760
        0s overlap event1 venue1 price=2 starts=100000s                                                => refused: the venue has another show at that time
        0s overlap event1 venue1 price=2 starts=100000s replaces=g1/1                                  => refused: the venue has another show at that time
        0s activate g1/1                                                                               => g1/1 of event1 in venue1 as of 1, secret 1, active v2
        0s overlap event1 venue1 price=2 starts=100000s replaces=g1/1 hours=24 key=a                   => g1/2 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s overlap event1 venue1 price=2 starts=100000s replaces=g1/1 hours=24 key=a                   => g1/2 of event1 in venue1 as of 1, secret 1, provisioning v1 (replayed)
        0s overlap event1 venue1 price=2 starts=100000s beside=g1/1 key=a                              => refused: the request id was already used with a different body
        0s show g1/1                                                                                   => g1/1 of event1 in venue1 as of 1, secret 1, archived v3
        0s show hours g1/2                                                                             => 24 hours
        0s show succession g1/1                                                                        => replaced none, then g1/2
        0s show succession g1/2                                                                        => replaced g1/1, then nothing
        0s schedule event1 venue1 price=2 starts=100000s                                               => refused: the venue has another show at that time
        0s activate g1/2                                                                               => g1/2 of event1 in venue1 as of 1, secret 1, active v2
        0s overlap event1 venue1 price=3 starts=100900s beside=g1/2                                    => g2/3 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s activate g2/3                                                                               => g2/3 of event1 in venue1 as of 1, secret 1, active v2
        0s draft org1 event1                                                                           => g1/4 v1
        0s overlap g1/4 venue1 price=3 at=100800s at=300000s replaces=g1/2                             => refused: the venue has another show at that time
        0s overlap g1/4 venue1 price=3 at=300000s at=100800s replaces=g1/2 replaces=g2/3 replaces=g9/9 => g1/4 of event1 in venue1 as of 1, secret 1, provisioning v1; g1/5 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show succession g1/2                                                                        => replaced g1/1, then g1/5
        0s show succession g2/3                                                                        => replaced none, then g1/5
        0s show succession g1/4                                                                        => replaced none, then nothing
        0s restart                                                                                     => restarted
        0s show succession g1/4                                                                        => replaced none, then nothing
        0s show showtimes event1                                                                       => g1/1 of event1 in venue1 as of 1, secret 1, archived v3; g1/2 of event1 in venue1 as of 1, secret 1, archived v3; g1/5 of event1 in venue1 as of 1, secret 1, provisioning v1; g2/3 of event1 in venue1 as of 1, secret 1, archived v3; g1/4 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s rebuild venue1 map=hall5                                                                    => v2
        0s activate g1/5                                                                               => g1/5 of event1 in venue1 as of 1, secret 1, active v2
        0s overlap event1 venue1 price=1 starts=100800s replaces=g1/5                                  => refused: the venue has another show at that time
        0s overlap event1 venue1 price=1 starts=100800s beside=g1/5                                    => g2/6 of event1 in venue1 as of 2, secret 1, provisioning v1
        0s show facts                                                                                  => organisations.created groups.changed venues.created events.created showtimes.scheduled showtimes.activated showtimes.scheduled showtimes.archived showtimes.activated showtimes.scheduled showtimes.activated showtimes.scheduled showtimes.scheduled showtimes.archived showtimes.archived venues.updated showtimes.activated showtimes.scheduled
    "#]]);
}

#[test]
fn overlapping_showtime_is_validated_as_usual() {
    check_bounds(expect![[r#"
        0s found Opera                                             => org1
        0s build org1                                              => venue1 map 1
        0s overlap event1 venue9 price=1                           => refused: there is no such venue
        0s overlap event1 venue1 price=1                           => refused: there is no such event
        0s announce org1 title=Aida                                => event1 v1
        0s overlap event1 venue1 price=1                           => refused: no group is available to host the showtime
        0s groups 2                                                => done
        0s overlap event1 venue1 price=1 map=2                     => refused: version mismatch: the current version is 1, not 2
        0s overlap g1/9 venue1 price=1 at=5s                       => refused: there is no such showtime
        0s repeat 13 overlap event1 venue1 price=1 starts={}00000s => refused: showtimes are at their limit
    "#]]);
}

#[test]
fn replacement_stays_in_its_group_unless_it_is_a_relocation() {
    check(expect![[r#"
        0s found Opera                                                                      => org1
        0s groups 4                                                                         => done
        0s build org1                                                                       => venue1 map 1
        0s announce org1 title=Aida                                                         => event1 v1
        0s schedule event1 venue1 price=1 starts=100000s                                    => g1/1 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s activate g1/1                                                                    => g1/1 of event1 in venue1 as of 1, secret 1, active v2
        0s overlap event1 venue1 price=1 starts=100000s replaces=g1/1 hot=yes               => g1/2 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show plan                                                                        => 4 of 4, kept: none
        0s activate g1/2                                                                    => g1/2 of event1 in venue1 as of 1, secret 1, active v2
        0s overlap event1 venue1 price=1 starts=100000s replaces=g1/2 hot=yes relocates=yes => g4/3 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s activate g4/3                                                                    => g4/3 of event1 in venue1 as of 1, secret 1, active v2
        0s overlap event1 venue1 price=1 starts=100000s replaces=g4/3 hot=yes               => g4/4 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show plan                                                                        => 4 of 4, kept: g4/4 until 100000s
    "#]]);
}

#[test]
fn dedicated_replacement_leaves_its_group_below_level_7() {
    check(expect![[r#"
        0s raise 6                                                            => done
        0s found Opera                                                        => org1
        0s groups 4                                                           => done
        0s build org1                                                         => venue1 map 1
        0s announce org1 title=Aida                                           => event1 v1
        0s schedule event1 venue1 price=1 starts=100000s                      => g1/1 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s activate g1/1                                                      => g1/1 of event1 in venue1 as of 1, secret 1, active v2
        0s overlap event1 venue1 price=1 starts=100000s replaces=g1/1 hot=yes => g4/2 of event1 in venue1 as of 1, secret 1, provisioning v1
    "#]]);
}

#[test]
fn one_showtime_cannot_replace_sales_of_two_groups() {
    check(expect![[r#"
        0s found Opera                                                                   => org1
        0s groups 4                                                                      => done
        0s build org1                                                                    => venue1 map 1
        0s announce org1 title=Aida                                                      => event1 v1
        0s schedule event1 venue1 price=1 starts=100000s                                 => g1/1 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s activate g1/1                                                                 => g1/1 of event1 in venue1 as of 1, secret 1, active v2
        0s schedule event1 venue1 price=1 starts=101800s                                 => g2/2 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s activate g2/2                                                                 => g2/2 of event1 in venue1 as of 1, secret 1, active v2
        0s overlap event1 venue1 price=1 starts=100000s replaces=g1/1 replaces=g2/2      => refused: replaces is out of bounds: these sales are in different groups, so one showtime cannot replace them all
        0s draft org1 event1                                                             => g3/3 v1
        0s overlap g3/3 venue1 price=1 at=100000s at=101800s replaces=g1/1 replaces=g2/2 => g1/4 of event1 in venue1 as of 1, secret 1, provisioning v1; g2/5 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show succession g1/1                                                          => replaced none, then g1/4
        0s show succession g2/2                                                          => replaced none, then g2/5
    "#]]);
}

#[test]
fn new_tour_stays_in_the_group_of_the_sale_that_it_replaces() {
    check(expect![[r#"
        0s found Opera                                                      => org1
        0s groups 4                                                         => done
        0s build org1                                                       => venue1 map 1
        0s announce org1 title=Aida                                         => event1 v1
        0s schedule event1 venue1 price=1 starts=100000s                    => g1/1 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s activate g1/1                                                    => g1/1 of event1 in venue1 as of 1, secret 1, active v2
        0s date event1 venue1 price=1 starts=100000s replaces=g1/1 until=9s => g1/1d1 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show plan                                                        => 4 of 4, kept: none
    "#]]);
}

#[test]
fn replacement_is_refused_if_its_group_is_full() {
    check_bounds(expect![[r#"
        0s found Opera                                                => org1
        0s groups 1                                                   => done
        0s build org1                                                 => venue1 map 1
        0s announce org1 title=Aida                                   => event1 v1
        0s repeat 6 schedule event1 venue1 price=1 starts={}00000s    => g1/6 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s draft org1 event1                                          => g1/7 v1
        0s activate g1/1                                              => g1/1 of event1 in venue1 as of 1, secret 1, active v2
        0s groups 2                                                   => done
        0s overlap event1 venue1 price=1 starts=100000s replaces=g1/1 => refused: showtimes of the replaced sale's group are at their limit
        0s overlap g1/7 venue1 price=1 at=100000s replaces=g1/1       => g1/7 of event1 in venue1 as of 1, secret 1, provisioning v1
    "#]]);
}
