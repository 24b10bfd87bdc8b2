//! The state of a restored cluster: retired keys, suspended API keys, pauses and unmatched payments.

use super::*;
use TeamChange::{AddKey, ConfirmKey, RemoveKey};

const ORGANISATION: OrganisationId = OrganisationId(1);
const BACKED_UP_AT: Timestamp = Timestamp(MINUTE);

/// A restored organisation with an open invitation and the API keys 1 to 3.
fn restored() -> Harness<Directory> {
    let mut harness = Harness::organisation();
    harness.send_invitation(1, 2, MemberRole::Staff);
    (1..=3).for_each(|id| _ = harness.team(1, AddKey(id, api_key(Timestamp(DAY)))).unwrap());
    (0..2).for_each(|it| _ = harness.staff(StaffCommand::RotateKeys(key_rotation(it, Some(Millis(DAY))))).unwrap());
    harness.machine.secure_restored(RestoreStatus::new(BACKED_UP_AT, BACKED_UP_AT));
    harness.submit(DirectoryCommand::Tick).unwrap();
    harness
}

fn ask(harness: &Harness<Directory>, query: StaffQuery) -> StaffAnswer {
    let DirectoryAnswer::Staff(answer) = harness.machine.query(&DirectoryQuery::Staff(query)) else { panic!() };
    answer
}

#[test]
fn restore_retires_all_keys_and_withdraws_invitations() {
    let harness = restored();
    let StaffAnswer::Keys(set) = ask(&harness, StaffQuery::Keys) else { panic!() };
    assert_eq!((set.keys.len(), set.former.len(), set.operators.len()), (0, 4, 2));
    assert!(set.former.iter().all(|key| key.trusted_until == BACKED_UP_AT));
    assert!(set.operators.iter().all(|key| key.trusted_until == Some(BACKED_UP_AT)));
    assert_eq!(ask(&harness, StaffQuery::OperatorKey), StaffAnswer::OperatorKey(None));
    let StaffAnswer::Team(team) = ask(&harness, StaffQuery::Team(ORGANISATION)) else { panic!() };
    assert_eq!((team.members.len(), team.invitations.len(), harness.machine.level()), (1, 0, 4));
}

#[test]
fn api_key_is_suspended_until_it_is_confirmed_or_removed() {
    let mut harness = restored();
    let is_active = |harness: &Harness<Directory>, key| {
        ask(harness, StaffQuery::Excerpt(ORGANISATION, None, Some(key))) != StaffAnswer::Team(Box::default())
    };
    assert!(!is_active(&harness, 1));
    assert_eq!(harness.team(9, ConfirmKey(1)), Err(Refusal::NoSuchUser), "a stranger confirms nothing");
    assert_eq!(harness.team(1, ConfirmKey(9)), Err(Refusal::NoSuchUser));
    for change in [ConfirmKey(1), ConfirmKey(1), RemoveKey(2), AddKey(4, api_key(Timestamp(DAY)))] {
        harness.team(1, change).unwrap();
    }
    assert_eq!([1, 2, 3, 4].map(|key| is_active(&harness, key)), [true, false, false, true]);
    assert_eq!(ask(&harness, StaffQuery::SuspendedKeys(ORGANISATION)), StaffAnswer::SuspendedKeys(vec![3]));
    let query = StaffQuery::AuditEntries { organisation: ORGANISATION, before: u64::MAX, subject: None, limit: 4 };
    let StaffAnswer::AuditEntries(entries) = ask(&harness, query) else { panic!() };
    let actions: Vec<&str> = entries.iter().map(|(_, entry)| &*entry.action).collect();
    assert_eq!(actions, ["add-key", "remove-key", "confirm-key", "add-key"]);
}

#[test]
fn refunds_and_email_resume_separately() {
    let mut harness = restored();
    harness.staff(StaffCommand::Resume(PausedActivity::Email)).unwrap();
    let StaffAnswer::Restore(Some(status)) = ask(&harness, StaffQuery::Restore) else { panic!() };
    assert_eq!((status.are_refunds_paused, status.is_email_paused), (true, false));
}

#[test]
fn resolved_payment_is_not_reopened() {
    let mut harness = Harness::organisation();
    let record = |organisation| StaffCommand::RecordUnmatchedPayment(organisation, unmatched_payment());
    let resolve = |organisation| StaffCommand::ResolveUnmatchedPayment(organisation, unmatched_payment().id());
    assert_eq!(harness.staff(record(OrganisationId(2))), Err(Refusal::NoSuchOrganisation));
    assert_eq!(harness.staff(record(ORGANISATION)), stored(UnmatchedPayment::NEW));
    assert_eq!(harness.staff(record(ORGANISATION)), stored(UnmatchedPayment::STILL_OPEN));
    assert_eq!(harness.staff(resolve(OrganisationId(2))), Err(Refusal::NoSuchOrder));
    let query = StaffQuery::UnmatchedPayments(ORGANISATION);
    assert_eq!(ask(&harness, query.clone()), StaffAnswer::UnmatchedPayments(vec![unmatched_payment()]));
    harness.staff(resolve(ORGANISATION)).unwrap();
    assert_eq!(harness.staff(record(ORGANISATION)), stored(UnmatchedPayment::RESOLVED));
    assert_eq!(ask(&harness, query), StaffAnswer::UnmatchedPayments(Vec::new()));
}
