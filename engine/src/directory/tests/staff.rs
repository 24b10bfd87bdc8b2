//! Integration of teams and keys with the directory. `identity/tests` covers their own rules.

use super::script::check;
use expect_test::expect;

#[test]
fn team_needs_an_organisation_and_accounts_stay_in_the_first_groups() {
    check(expect![[r#"
        0s staff fix           => refused: no group is available to host the showtime
        0s groups 2            => done
        0s staff fix           => v2
        0s groups 5            => done
        0s restart             => restarted
        0s staff fix           => v2
        0s staff org1 months=6 => refused: there is no such organisation
        0s found Opera         => org1
        0s staff org1 months=0 => refused: months is out of bounds: not between 1 and 120
        0s staff org1 months=6 => done
    "#]]);
}
