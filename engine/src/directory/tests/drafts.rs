//! Drafts: planned showtimes that are not on sale yet.

use super::script::check_bounds;
use expect_test::expect;

#[test]
fn drafts_are_private() {
    check_bounds(expect![[r#"
        0s draft org1                       => refused: there is no such organisation
        0s found Opera                      => org1
        0s found Circus                     => org2
        0s draft org1                       => refused: no group is available to host the showtime
        0s groups 2                         => done
        0s draft org1 plan=x*0              => refused: plan is out of bounds: 0 bytes are not between 1 and 65536
        0s draft org1 plan=x*65537          => refused: plan is out of bounds: 65537 bytes are not between 1 and 65536
        0s draft org1 event1                => refused: there is no such event
        0s draft org1 plan=a                => g1/1 v1
        0s draft org1 plan=b                => g2/2 v1
        0s draft org1 g1/1 plan=c version=1 => g1/1 v2
        0s draft org1 g1/1 plan=d version=1 => refused: version mismatch: the current version is 2, not 1
        0s draft org1 plan=d version=1      => refused: version mismatch: the current version is 0, not 1
        0s draft org2 g1/1 plan=theirs      => refused: there is no such showtime
        0s draft org1 g1/9                  => refused: there is no such showtime
        0s show draft g1/1                  => g1/1 of org1 c v2
        0s show drafts org1                 => g1/1 of org1 c v2; g2/2 of org1 b v1
        0s show drafts org2                 => none
        0s show g1/1                        => none
        0s show provisioning                => none
        0s show facts                       => organisations.created organisations.created groups.changed
        0s announce org1 title=Aida         => event1 v1
        0s show events                      => Aida
        0s draft org2 event1                => refused: there is no such event
        0s draft org1 event1                => g1/3 v1
        0s show events                      => none
        0s show events org1                 => Aida
        0s delete event1                    => refused: the resource is still in use
        0s build org1                       => venue1 map 1
        0s show venues org1                 => venue1 Hall
        0s show venues org2                 => none
        0s schedule event1 venue1 price=1   => g2/4 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show events                      => Aida
        0s drop g1/1                        => done
        0s drop g1/1                        => refused: there is no such showtime
        0s restart                          => restarted
        0s show drafts org1                 => g1/3 of event1 of org1 a v1; g2/2 of org1 b v1
        0s repeat 3 draft org1              => refused: drafts are at their limit
    "#]]);
}

#[test]
fn publishing_is_atomic() {
    check_bounds(expect![[r#"
        0s found Opera                                                             => org1
        0s found Circus                                                            => org2
        0s groups 2                                                                => done
        0s build org1                                                              => venue1 map 1
        0s build org2                                                              => venue2 map 1
        0s draft org1                                                              => g1/1 v1
        0s publish g1/1 venue1 price=1 title=Aida                                  => refused: dates is out of bounds: 0 is not between 1 and 100
        0s publish g1/1 venue1 price=-1 title=Aida at=5s                           => refused: prices is out of bounds: -1 is not between 0 and 1000000000000
        0s publish g1/1 venue1 price=1 title=x*0 at=5s                             => refused: title is out of bounds: 0 characters are not between 1 and 300
        0s publish g1/9 venue1 price=1 title=Aida at=5s                            => refused: there is no such showtime
        0s publish g1/1 venue2 price=1 title=Aida at=5s                            => refused: there is no such venue
        0s publish g1/1 venue1 price=1 at=5s                                       => refused: there is no such event
        0s publish g1/1 venue1 price=1 price=2 title=Aida at=5s                    => refused: prices is out of bounds: 2 prices for 1 categories
        0s publish g1/1 venue1 price=1 title=Aida at=5s version=2                  => refused: version mismatch: the current version is 1, not 2
        0s publish g1/1 venue1 price=1 title=Aida at=5s map=2                      => refused: version mismatch: the current version is 1, not 2
        0s show events                                                             => none
        0s publish g1/1 venue1 price=1 title=Aida at=5s at=9s at=7s secret=3 key=a => g1/1 of event1 in venue1 as of 1, secret 3, provisioning v1; g2/2 of event1 in venue1 as of 1, secret 3, provisioning v1; g1/3 of event1 in venue1 as of 1, secret 3, provisioning v1
        0s publish g1/1 venue1 price=2 title=Aida at=6s secret=4 key=a             => g1/1 of event1 in venue1 as of 1, secret 3, provisioning v1; g2/2 of event1 in venue1 as of 1, secret 3, provisioning v1; g1/3 of event1 in venue1 as of 1, secret 3, provisioning v1 (replayed)
        0s publish g1/1 venue1 price=1 title=Aida at=5s                            => refused: there is no such showtime
        0s show drafts org1                                                        => none
        0s show events                                                             => Aida
        0s show showtimes event1                                                   => g1/1 of event1 in venue1 as of 1, secret 3, provisioning v1; g1/3 of event1 in venue1 as of 1, secret 3, provisioning v1; g2/2 of event1 in venue1 as of 1, secret 3, provisioning v1
        0s activate g1/1                                                           => g1/1 of event1 in venue1 as of 1, secret 3, active v2
        0s draft org1 event1                                                       => g2/4 v1
        0s publish g2/4 venue1 price=1 at=500000s                                  => g2/4 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s repeat 7 announce org1 title={}                                         => event8 v1
        0s draft org1                                                              => g1/5 v1
        0s publish g1/5 venue1 price=1 title=Norma at=5s                           => refused: events are at their limit
        0s show facts                                                              => organisations.created organisations.created groups.changed venues.created venues.created events.created showtimes.scheduled showtimes.scheduled showtimes.scheduled showtimes.activated showtimes.scheduled events.created events.created events.created events.created events.created events.created events.created
    "#]]);
}

/// A gateway that resumes provisioning a showtime must pass the accessible-seating hours to the showtime's group.
#[test]
fn accessible_hours_are_stored_until_activation() {
    check_bounds(expect![[r#"
        0s found Opera                                                => org1
        0s found Circus                                               => org2
        0s reserve event1 venue1 price=1 hours=24                     => refused: there is no such venue
        0s build org1                                                 => venue1 map 1
        0s reserve event1 venue1 price=1 hours=24                     => refused: there is no such event
        0s announce org1 title=Aida                                   => event1 v1
        0s reserve event1 venue1 price=1 hours=24                     => refused: no group is available to host the showtime
        0s groups 2                                                   => done
        0s reserve event1 venue1 price=1 hours=8761                   => refused: accessibleOpensHours is out of bounds: 8761 is not between 0 and 8760
        0s reserve event1 venue1 price=1 hours=24 map=2               => refused: version mismatch: the current version is 1, not 2
        0s reserve event1 venue1 price=1 hours=24 key=a               => g1/1 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s schedule event1 venue1 price=1 key=a                       => g1/1 of event1 in venue1 as of 1, secret 1, provisioning v1 (replayed)
        0s reserve g1/9 venue1 price=1 at=5s                          => refused: there is no such showtime
        0s draft org1 event1                                          => g2/2 v1
        0s reserve g2/2 venue1 price=1 at=500000s at=600000s hours=48 => g2/2 of event1 in venue1 as of 1, secret 1, provisioning v1; g1/3 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s schedule event1 venue1 price=1 starts=1100000s             => g2/4 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s show hours g1/1                                            => 24 hours
        0s show hours g2/2                                            => 48 hours
        0s show hours g1/3                                            => 48 hours
        0s show hours g2/4                                            => none
        0s restart                                                    => restarted
        0s activate g1/1                                              => g1/1 of event1 in venue1 as of 1, secret 1, active v2
        0s show hours g1/1                                            => none
        0s show hours g2/2                                            => 48 hours
        0s repeat 9 reserve event1 venue1 price=1 starts={}1200000s   => refused: showtimes are at their limit
    "#]]);
}
