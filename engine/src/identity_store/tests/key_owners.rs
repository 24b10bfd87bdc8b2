//! What becomes of an API key when its creator leaves or gets another role.

use super::*;
use TeamChange::*;

const ORGANISATION: OrganisationId = OrganisationId(1);
const OPERATOR: u128 = 0;
const SCAN: u16 = 1 << 12;

impl Harness<Directory> {
    /// An organisation whose admins are users 1 and 2.
    fn with_two_admins(level: Level) -> Self {
        let mut harness = Self::organisation();
        harness.add_member(2, MemberRole::Admin);
        harness.raise(level);
        harness
    }

    fn raise(&mut self, to: Level) {
        self.submit(DirectoryCommand::RaiseLevel(RaiseLevel { to, history: 1 })).unwrap();
    }

    fn add_key(&mut self, by: u128, id: u64, name: &str, scopes: u16) -> Result<Outcome, Refusal> {
        self.team(by, AddKey(id, ApiKey { name: name.into(), scopes, ..api_key(Timestamp(DAY)) }))
    }

    fn works(&self, key: u64) -> bool {
        let StaffAnswer::Team(team) = self.query_staff(StaffQuery::Excerpt(ORGANISATION, None, Some(key))) else {
            panic!()
        };
        team.keys.contains_key(&key)
    }

    fn owners(&self) -> Vec<(u64, KeyOwner)> {
        let StaffAnswer::KeyOwners(owners) = self.query_staff(StaffQuery::KeyOwners(ORGANISATION)) else { panic!() };
        owners.into_iter().collect()
    }

    fn reviews(&self) -> Vec<(OrganisationId, Timestamp)> {
        let StaffAnswer::KeyReviews(reviews) = self.query_staff(StaffQuery::KeyReviews) else { panic!() };
        reviews
    }
}

#[test]
fn removing_a_member_removes_only_their_keys() {
    let mut harness = Harness::with_two_admins(7);
    for (by, id) in [(1, 1), (2, 2), (OPERATOR, 3)] {
        harness.add_key(by, id, "shop", 5).unwrap();
    }
    harness.team(1, Remove(UserId(2))).unwrap();
    assert_eq!([1, 2, 3].map(|key| harness.works(key)), [true, false, true]);
    assert_eq!(harness.owners(), [(1, KeyOwner::Member(UserId(1)))]);
    assert_eq!(harness.reviews(), []);
}

#[test]
fn audit_log_marks_scanners_from_level_7() {
    for (level, scanner) in [(6, "North"), (7, "North scanner")] {
        let mut harness = Harness::with_two_admins(level);
        harness.add_key(1, 1, "North", SCAN).unwrap();
        harness.add_key(1, 2, "shop", SCAN | 1).unwrap();
        harness.team(1, RemoveKey(1)).unwrap();
        let query = StaffQuery::AuditEntries { organisation: ORGANISATION, before: u64::MAX, subject: None, limit: 3 };
        let StaffAnswer::AuditEntries(entries) = harness.query_staff(query) else { panic!() };
        let details: Vec<String> = entries.iter().map(|(_, entry)| entry.detail.join(" ")).collect();
        assert_eq!(details, [scanner, "shop", scanner]);
    }
}

#[test]
fn admin_who_keeps_a_key_becomes_its_owner() {
    let mut harness = Harness::with_two_admins(7);
    harness.add_key(2, 7, "shop", 5).unwrap();
    harness.team(1, RemoveKeepingKeys(UserId(2))).unwrap();
    assert!(harness.works(7));
    assert_eq!(harness.owners(), [(7, KeyOwner::Member(UserId(1)))]);
}

#[test]
fn key_of_a_member_who_leaves_waits_for_an_admin() {
    for change in [Remove(UserId(2)), RemoveKeepingKeys(UserId(2)), SetRank(UserId(2), MemberRole::Finance)] {
        let mut harness = Harness::with_two_admins(7);
        harness.add_key(2, 7, "shop", 5).unwrap();
        harness.team(2, change.clone()).unwrap();
        assert!(!harness.works(7), "{change:?}");
        assert_eq!(harness.team(2, ConfirmKey(7)), Err(Refusal::NoSuchUser));
        harness.team(1, ConfirmKey(7)).unwrap();
        assert!(harness.works(7), "{change:?}");
    }
}

#[test]
fn organiser_keeps_scanners_but_no_other_key() {
    let mut harness = Harness::with_two_admins(7);
    harness.add_key(2, 7, "shop", 5).unwrap();
    harness.add_key(2, 8, "north", SCAN).unwrap();
    harness.team(1, SetRank(UserId(2), MemberRole::Organizer)).unwrap();
    assert_eq!([7, 8].map(|key| harness.works(key)), [false, true]);
    assert_eq!(harness.add_key(2, 9, "late", 5), Err(Refusal::NoSuchUser));
}

#[test]
fn review_is_due_until_its_latest_request_is_announced() {
    let mut harness = Harness::with_two_admins(7);
    harness.add_key(2, 7, "shop", 5).unwrap();
    harness.add_key(2, 8, "north", SCAN).unwrap();
    harness.team(1, SetRank(UserId(2), MemberRole::Organizer)).unwrap();
    let [(_, first)] = harness.reviews()[..] else { panic!() };
    harness.wait(MINUTE);
    harness.team(1, SetRank(UserId(2), MemberRole::Door)).unwrap();
    harness.staff(StaffCommand::AnnounceKeyReview(ORGANISATION, first)).unwrap();
    let [(_, second)] = harness.reviews()[..] else { panic!() };
    harness.staff(StaffCommand::AnnounceKeyReview(ORGANISATION, second)).unwrap();
    assert_eq!(harness.reviews(), []);
}

#[test]
fn scanner_keys_have_their_own_limit_from_level_5() {
    let mut harness = Harness::with_two_admins(4);
    for id in 1..=50 {
        harness.add_key(1, id, "shop", 5).unwrap();
    }
    assert!(matches!(harness.add_key(1, 51, "door", SCAN), Err(Refusal::AtCapacity { .. })));
    harness.raise(5);
    harness.add_key(1, 51, "door", SCAN).unwrap();
}

#[test]
fn raise_finds_the_owners_of_older_keys_and_revokes_nothing() {
    let mut harness = Harness::with_two_admins(6);
    harness.add_member(3, MemberRole::Admin);
    let tagged = fingerprint(&[&2_u128.to_be_bytes()]) as u64 >> 40 << 40;
    let keys =
        [(1, 1, "shop"), (3, 2, "gone"), (OPERATOR, 3, "ops"), (1, 4, "twin"), (2, 5, "twin"), (2, tagged, "twin")];
    for (by, id, name) in keys {
        harness.add_key(by, id, name, 5).unwrap();
    }
    harness.team(1, Remove(UserId(3))).unwrap();
    let expected = [
        (1, KeyOwner::Member(UserId(1))),
        (2, KeyOwner::Unknown),
        (4, KeyOwner::Unknown),
        (5, KeyOwner::Unknown),
        (tagged, KeyOwner::Member(UserId(2))),
    ];
    assert_eq!(harness.owners(), expected);
    harness.raise(7);
    assert_eq!(harness.owners(), expected);
    assert!(keys.iter().all(|&(_, id, _)| harness.works(id)));
    assert_eq!(harness.reviews().len(), 1);
}
