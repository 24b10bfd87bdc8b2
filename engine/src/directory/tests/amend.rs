//! Rescheduling, and the profiles of organisations, venues and events.

use super::script::check;
use expect_test::expect;

#[test]
fn rescheduling_requires_a_free_venue() {
    check(expect![[r#"
        0s found Opera                                   => org1
        0s groups 1                                      => done
        0s build org1                                    => venue1 map 1
        0s announce org1 title=Aida                      => event1 v1
        0s schedule event1 venue1 price=1 starts=100000s => g1/1 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s schedule event1 venue1 price=1 starts=200000s => g1/2 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s move g1/1 to=300000s                          => refused: the resource is still in use
        0s activate g1/1                                 => g1/1 of event1 in venue1 as of 1, secret 1, active v2
        0s move g1/9 to=300000s                          => refused: there is no such showtime
        0s move g1/1 to=300000s why=x*201                => refused: reason is out of bounds: 201 characters are not between 0 and 200
        0s move g1/1 to=100900s                          => g1/1 of event1 in venue1 as of 1, secret 1, active v3
        0s move g1/1 to=100900s                          => g1/1 of event1 in venue1 as of 1, secret 1, active v3
        0s move g1/1 to=200900s                          => refused: the venue has another show at that time
        0s move g1/1 to=200900s beside=yes               => g1/1 of event1 in venue1 as of 1, secret 1, active v4
        0s show overlapping venue1 at=100000s            => none
    "#]]);
}

#[test]
fn profile_is_bounded_and_deleted_with_its_event() {
    check(expect![[r#"
        0s found Opera                 => org1
        0s announce org1 title=Aida    => event1 v1
        0s tell org2 text=a            => refused: there is no such organisation
        0s tell venue1 text=a          => refused: there is no such venue
        0s tell org1 text=x*1001       => refused: t0 is out of bounds: 1001 characters are not between 0 and 1000
        0s tell org1 text=é*1000       => done
        0s tell event1 text=a count=16 => done
        0s tell event1 text=a count=17 => refused: texts of a profile are at their limit
        0s delete event1               => done
        0s tell event1 text=a          => refused: there is no such event
    "#]]);
}

#[test]
fn conditional_changes_require_the_state_that_was_read() {
    check(expect![[r#"
        0s found Opera                                   => org1
        0s groups 1                                      => done
        0s build org1                                    => venue1 map 1
        0s announce org1 title=Aida                      => event1 v1
        0s schedule event1 venue1 price=1 starts=100000s => g1/1 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s schedule event1 venue1 price=1 starts=500000s => g1/2 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s movefrom g1/1 from=100000 to=200000s          => refused: the resource is still in use
        0s activate g1/1                                 => g1/1 of event1 in venue1 as of 1, secret 1, active v2
        0s movefrom g1/9 to=200000s                      => refused: there is no such showtime
        0s movefrom g1/1 to=200000s why=x*201            => refused: reason is out of bounds: 201 characters are not between 0 and 200
        0s movefrom g1/1 from=100000 to=500000s          => refused: the venue has another show at that time
        0s movefrom g1/1 from=100000 to=200000s          => g1/1 of event1 in venue1 as of 1, secret 1, active v3
        0s movefrom g1/1 from=100000 to=300000s          => refused: version mismatch: the current version is 200000, not 100000
        0s amend venue1 if=7                             => refused: version mismatch: the current version is 3955612515, not 7
        0s amend venue9                                  => refused: there is no such venue
        0s amend venue1 name=x*201                       => refused: name is out of bounds: 201 characters are not between 1 and 200
        0s amend venue1 count=17                         => refused: texts of a profile are at their limit
        0s amend venue1 if=7                             => refused: version mismatch: the current version is 3955612515, not 7
        0s amend venue1                                  => done
        0s amend venue1 if=7                             => refused: version mismatch: the current version is 985706599, not 7
    "#]]);
}

#[test]
fn profile_text_is_not_overwritten_unseen() {
    check(expect![[r#"
        0s found Opera                       => org1
        0s retell org1 text=a                => done
        0s retell org1 text=b key=k was=a    => done
        0s retell org1 text=b key=k was=b    => done (replayed)
        0s tell org1 text=b key=k            => done (replayed)
        0s retell org1 text=c was=a          => refused: somebody else has changed this in the meantime
        0s retell org1 text=c                => refused: somebody else has changed this in the meantime
        0s retell org1 text=b was=a          => done
        0s retell org1 text=c was=x*1001     => refused: t0 is out of bounds: 1001 characters are not between 0 and 1000
        0s retell org1 text=c was=b count=17 => refused: texts of a profile are at their limit
        0s retell org2 text=a                => refused: there is no such organisation
        0s retell venue1 text=a              => refused: there is no such venue
        0s retell event1 text=a              => refused: there is no such event
    "#]]);
}
