//! Jobs.

use super::script::{check, check_bounds};
use expect_test::expect;

#[test]
fn job_is_stored_only_if_its_first_command_succeeds() {
    check(expect![[r#"
        0s found Opera            => org1
        1s begin org1 a version=9 => refused: version mismatch: the current version is 0, not 9
        1s show jobs org1         => none
        1s begin org1 b version=0 => v1
        1s begin org1 c           => v1001
        1s show jobs org1         => 1000 b; 1001 c
        2s finish org1 1000       => done
        2s show jobs org1         => 1001 c
    "#]]);
}

#[test]
fn organisation_has_one_exclusive_job() {
    check(expect![[r#"
        0s found Opera                => org1
        0s found Circus               => org2
        1s begin org1 a exclusive=yes => v1000
        2s begin org1 b exclusive=yes => refused: the resource is still in use
        2s begin org2 c exclusive=yes => v2000
        3s finish org1 1000           => done
        3s begin org1 d exclusive=yes => v3000
    "#]]);
}

#[test]
fn jobs_are_bounded() {
    check_bounds(expect![[r#"
        0s found Opera              => org1
        1s begin org2 a             => refused: there is no such organisation
        1s begin org1 a big=x*32769 => refused: payload is out of bounds: 32769 bytes are not between 1 and 32768
        1s repeat 3 begin org1 a    => v1002
        1s begin org1 a             => refused: unfinished jobs are at their limit
    "#]]);
}
