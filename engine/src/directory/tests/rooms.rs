//! Rooms: their settings, secrets and runs.

use super::script::check_bounds;
use expect_test::expect;

#[test]
fn room_keeps_its_id_across_runs_and_secrets() {
    check_bounds(expect![[r#"
        0s found Opera                             => org1
        0s found Circus                            => org2
        0s room create org1 r1                     => refused: no group is available to host the showtime
        0s groups 2                                => done
        0s room create org9 r1                     => refused: there is no such organisation
        0s room create org1 r1 name=               => refused: name is out of bounds: must have 1 to 200 characters
        0s room create org1 r1                     => v1
        0s room create org2 r1                     => refused: the resource already exists with different content
        0s show rooms org1                         => Shop in g1/1, secret 1 v1
        1s room update org1 r1 name=Sale version=2 => refused: version mismatch: the current version is 1, not 2
        1s room update org1 r1 name=Sale version=1 => v2
        1s room rotate org2 r1 secret=2            => refused: there is no such showtime
        1s room rotate org1 r1 secret=2            => v3
        1s room run org1 r1                        => v4
        1s show rooms org1                         => Sale in g2/2, secret 2 after 1 v4
        2s room revoke org1 r1 secret=3            => v5
        2s show rooms org1                         => Sale in g2/2, secret 3 v5
        2s show events org1                        => none
        2s show groups                             => g1 has 0; g2 has 0
        3s room delete org2 r1                     => refused: there is no such showtime
        3s room delete org1 r1                     => v0
        3s show rooms org1                         => none
    "#]]);
}

#[test]
fn rooms_are_limited_per_organisation_and_in_total() {
    check_bounds(expect![[r#"
        0s found Opera                   => org1
        0s found Circus                  => org2
        0s groups 1                      => done
        0s repeat 2 room create org1 r{} => v1
        0s room create org1 r3           => refused: rooms of the organisation are at their limit
        0s room create org2 r3           => v1
        0s room create org2 r4           => refused: rooms are at their limit
    "#]]);
}
