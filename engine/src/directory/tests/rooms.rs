//! Rooms: their settings, secrets and runs.

use super::script::check_bounds;
use expect_test::expect;

#[test]
fn room_keeps_its_id_across_runs_and_secrets() {
    check_bounds(expect![[r#"
        0s raise 4 => done
        0s found Opera => org1
        0s found Circus => org2
        0s room create org1 r1 => x
        0s groups 2 => done
        0s room create org9 r1 => x
        0s room create org1 r1 name= => x
        0s room create org1 r1 => x
        0s room create org2 r1 => x
        0s show rooms org1 => x
        1s room update org1 r1 name=Sale version=2 => x
        1s room update org1 r1 name=Sale version=1 => x
        1s room rotate org2 r1 secret=2 => x
        1s room rotate org1 r1 secret=2 => x
        1s room run org1 r1 => x
        1s show rooms org1 => x
        2s room revoke org1 r1 secret=3 => x
        2s show rooms org1 => x
        2s show events org1 => x
        2s show groups => x
        3s room delete org2 r1 => x
        3s room delete org1 r1 => x
        3s show rooms org1 => x
    "#]]);
}

#[test]
fn rooms_are_limited_per_organisation_and_in_total() {
    check_bounds(expect![[r#"
        0s raise 4 => done
        0s found Opera => org1
        0s found Circus => org2
        0s groups 1 => done
        0s repeat 2 room create org1 r{} => x
        0s room create org1 r3 => x
        0s room create org2 r3 => x
        0s room create org2 r4 => x
    "#]]);
}
