//! The suppression list.

use super::*;

fn is_listed(harness: &Harness<Directory>, entry: Suppression) -> bool {
    let answer = harness.machine.query(&DirectoryQuery::Staff(StaffQuery::IsSuppressed(entry)));
    answer == DirectoryAnswer::Staff(StaffAnswer::IsSuppressed(true))
}

#[test]
fn bounce_expires_and_is_evicted() {
    let mut harness = Harness::organisation();
    let [ann, bob] = [1, 2].map(|address| Suppression::Bounced(ExactAddress(address)));
    harness.staff(StaffCommand::SetSuppressed(ann, true)).unwrap();
    harness.wait(179 * DAY);
    assert_eq!([ann, bob].map(|entry| is_listed(&harness, entry)), [true, false]);
    harness.wait(DAY);
    harness.staff(StaffCommand::SetSuppressed(bob, true)).unwrap();
    assert_eq!([ann, bob].map(|entry| is_listed(&harness, entry)), [false, true]);
    assert_eq!(harness.machine.rows().iter().filter(|row| row.key[0] == 0x84).count(), 1);
    harness.staff(StaffCommand::SetSuppressed(bob, false)).unwrap();
    assert!(!is_listed(&harness, bob));
}

#[test]
fn unsubscription_lasts_and_applies_to_one_organisation() {
    let mut harness = Harness::organisation();
    let [own, other] = [1, 2].map(|id| Suppression::Unsubscribed(OrganisationId(id), ExactAddress(1)));
    harness.staff(StaffCommand::SetSuppressed(own, true)).unwrap();
    harness.wait(999 * DAY);
    let entries = [own, other, Suppression::Bounced(ExactAddress(1))];
    assert_eq!(entries.map(|entry| is_listed(&harness, entry)), [true, false, false]);
    harness.staff(StaffCommand::SetSuppressed(own, false)).unwrap();
    assert!(!is_listed(&harness, own));
}
