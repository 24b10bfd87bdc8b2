//! Organisation settings, and the start times that relays forward to shards.

use super::script::{check, check_bounds};
use expect_test::expect;

#[test]
fn setting_is_versioned_until_removed() {
    check(expect![[r#"
        0s found Opera                         => org1
        0s set org2 sender to=Opera            => refused: there is no such organisation
        0s set org1 x*41 to=Opera              => refused: name is out of bounds: 41 bytes are not between 1 and 40
        0s set org1 sender to=Opera version=0  => v1
        0s set org1 sender to=Circus version=0 => refused: version mismatch: the current version is 1, not 0
        0s set org1 sender to=Circus version=1 => v2
        0s restart                             => restarted
        0s show settings org1                  => sender=Circus v2
        0s set org1 sender                     => v0
        0s show settings org1                  => none
        0s set org1 sender to=Opera            => v1
    "#]]);
}

#[test]
fn settings_are_limited_in_count_and_bytes() {
    check(expect![[r#"
        0s found Opera                      => org1
        0s found Circus                     => org2
        0s repeat 64 set org1 s{} to=a      => v1
        0s set org1 more to=a               => refused: settings of the organisation are at their limit
        0s set org1 s1 to=b                 => v2
        0s set org2 s1 to=x*16385           => refused: value is out of bounds: 16385 bytes are not between 1 and 16384
        0s repeat 8 set org2 s{} to=x*16384 => v1
        0s set org2 more to=a               => refused: settings of the organisation are at their limit
        0s set org2 s1                      => v0
        0s set org2 more to=a               => v1
    "#]]);
}

#[test]
fn start_times_are_paginated_and_omit_past_or_inactive_showtimes() {
    check_bounds(expect![[r#"
        0s found Opera                                             => org1
        0s groups 1                                                => done
        0s build org1                                              => venue1 map 1
        0s announce org1 title=Aida                                => event1 v1
        0s repeat 4 schedule event1 venue1 price=1 starts={}00000s => g1/4 of event1 in venue1 as of 1, secret 1, provisioning v1
        0s activate g1/1                                           => g1/1 of event1 in venue1 as of 1, secret 1, active v2
        0s activate g1/2                                           => g1/2 of event1 in venue1 as of 1, secret 1, active v2
        0s activate g1/4                                           => g1/4 of event1 in venue1 as of 1, secret 1, active v2
        0s move g1/4 to=500000s                                    => g1/4 of event1 in venue1 as of 1, secret 1, active v3
        0s show starts from=200000s                                => g1/2 at 200000s v2, more after g1/3
        0s show starts from=200000s after=g1/3                     => g1/4 at 500000s v3
    "#]]);
}
