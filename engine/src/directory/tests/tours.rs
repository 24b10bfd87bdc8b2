//! Tours and their dates. `g1/1d2` is the second date of tour 1, which is in group 1.

use super::script::{check, check_bounds};
use crate::*;
use expect_test::expect;

#[test]
fn dates_stay_in_the_group_of_their_tour() {
    check(expect![[r#"
        0s found Opera                                                         => org1
        0s groups 2                                                            => done
        0s build org1                                                          => venue1 map 1
        0s announce org1 title=Aida                                            => event1 v1
        0s announce org1 title=Tosca                                           => event2 v1
        0s tour event1 until=500s                                              => tour g2/1
        0s date event1 venue1 price=1 starts=100000s tour=g2/1                 => g2/1d1 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s date event1 venue1 price=1 starts=200000s tour=g2/1                 => g2/1d2 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s date event2 venue1 price=1 starts=300000s tour=g2/1                 => refused: tourId is out of bounds: the event has no such tour
        0s date event1 venue1 price=1 starts=200000s tour=g2/1                 => refused: the venue has another show at that time
        0s activate g2/1d2                                                     => g2/1d2 of event1 in venue1 as of 1, secret 1, active v2
        0s overlap event1 venue1 price=2 starts=200000s replaces=g2/1d2        => refused: replaces is out of bounds: only a date of the same tour can replace a tour's date
        0s date event1 venue1 price=2 starts=200000s replaces=g2/1d2 tour=g2/1 => g2/1d3 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s date event2 venue1 price=1 starts=300000s                           => g1/2d1 of event2 in venue1 as of 1, secret 1, provisioning v1
    "#]]);
}

#[test]
fn refusals_name_their_cause() {
    check_bounds(expect![[r#"
        0s found Opera                                            => org1
        0s build org1                                             => venue1 map 1
        0s tour event1                                            => refused: there is no such event
        0s date event1 venue9 price=1                             => refused: there is no such venue
        0s date event1 venue1 price=1                             => refused: there is no such event
        0s announce org1 title=Aida                               => event1 v1
        0s tour event1                                            => refused: no group is available to host the showtime
        0s date event1 venue1 price=1                             => refused: no group is available to host the showtime
        0s groups 2                                               => done
        0s date event1 venue1 price=1 map=2                       => refused: version mismatch: the current version is 1, not 2
        0s date g1/9 venue1 price=1 at=5s                         => refused: there is no such showtime
        0s repeat 13 date event1 venue1 price=1 starts={}1100000s => refused: showtimes of all groups are at their limit
        0s tour event1                                            => refused: showtimes of all groups are at their limit
    "#]]);
}

#[test]
fn restore_skips_tour_numbers_from_level_6() {
    for (level, skipped) in [(5, None), (6, Some(64))] {
        let mut directory = Directory::new(GroupId::DIRECTORY);
        let command = DirectoryCommand::RaiseLevel(RaiseLevel { to: level, history: 1 });
        directory.apply(Timestamp(0), &[Envelope { request: None, command }]).remove(0).result.unwrap();
        directory.skip_ids(1 << 20);
        assert_eq!(directory.tours.last_number.get(), skipped, "level {level}");
    }
}
