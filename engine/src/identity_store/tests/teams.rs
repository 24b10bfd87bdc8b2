//! Members, invitations, the audit log, erasures and key rotation.

use super::*;
use crate::identity_store::audit_log::AuditLog;
use TeamChange::*;

const ORGANISATION: OrganisationId = OrganisationId(1);
const OPERATOR: u128 = 0;

fn email_of(number: u128) -> String {
    format!("u{number}@example.org")
}

fn invite(number: u128, rank: MemberRole) -> TeamChange {
    Invite(number as u64, email_of(number), rank, LanguageCode::USUAL)
}

impl Harness<Directory> {
    /// An organisation whose admin is user 1.
    pub(super) fn organisation() -> Self {
        let mut bench = Self::of(GroupId::DIRECTORY);
        bench
            .submit(DirectoryCommand::CreateOrganisation(CreateOrganisation { by: UserId(1), name: "Opera".into() }))
            .unwrap();
        bench.add_member(1, MemberRole::Admin);
        bench
    }

    pub(super) fn staff(&mut self, command: StaffCommand) -> Result<Outcome, Refusal> {
        self.submit(DirectoryCommand::Staff(Box::new(command)))
    }

    pub(super) fn team(&mut self, by: u128, change: TeamChange) -> Result<Outcome, Refusal> {
        let by = if by == OPERATOR { Actor::Operator } else { Actor::Person(UserId(by), format!("u{by}")) };
        self.staff(StaffCommand::Team(ORGANISATION, by, change))
    }

    pub(super) fn send_invitation(&mut self, by: u128, number: u128, rank: MemberRole) {
        self.team(by, invite(number, rank)).and(self.team(OPERATOR, Seal(number as u64, 7))).unwrap();
    }

    fn accept(&mut self, number: u128) -> Result<Outcome, Refusal> {
        self.team(number, Accept(number as u64, 7, email_of(number)))
    }

    pub(super) fn add_member(&mut self, number: u128, rank: MemberRole) {
        self.send_invitation(OPERATOR, number, rank);
        self.accept(number).unwrap();
    }

    pub(super) fn query_staff(&self, query: StaffQuery) -> StaffAnswer {
        let DirectoryAnswer::Staff(answer) = self.machine.query(&DirectoryQuery::Staff(query)) else { panic!() };
        answer
    }

    fn audit_log(&self, subject: Option<&str>) -> Vec<String> {
        let query = StaffQuery::AuditEntries {
            organisation: ORGANISATION,
            before: u64::MAX,
            subject: subject.map(Into::into),
            limit: 9,
        };
        let StaffAnswer::AuditEntries(audit_entries) = self.query_staff(query) else { panic!() };
        audit_entries
            .into_iter()
            .map(|(_, audit_entry)| [vec![audit_entry.action], audit_entry.subjects].concat().join(" "))
            .collect()
    }

    /// The ids of retired keys and operator keys, each with the minute until which it is trusted.
    fn trusted_keys(&self) -> String {
        let StaffAnswer::Keys(set) = self.query_staff(StaffQuery::Keys) else { panic!() };
        let former = set.former.iter().map(|it| (&it.key.kid, Some(it.trusted_until)));
        let all = former.chain(set.operators.iter().map(|it| (&it.kid, it.trusted_until)));
        Vec::from_iter(all.map(|(kid, until)| until.map_or(kid.clone(), |at| format!("{kid}:{}", at.0 / MINUTE))))
            .join(" ")
    }
}

#[test]
fn last_admin_cannot_leave_an_open_organisation() {
    let mut bench = Harness::organisation();
    assert_eq!(bench.team(1, Remove(UserId(1))), denied(Denial::LastAdmin));
    assert_eq!(bench.team(OPERATOR, SetRank(UserId(1), MemberRole::Door)), denied(Denial::LastAdmin));
    bench.add_member(2, MemberRole::Door);
    bench.team(1, SetRank(UserId(2), MemberRole::Admin)).and(bench.team(1, Remove(UserId(1)))).unwrap();
    let works = |bench: &Harness<_>, user| bench.query_staff(StaffQuery::Memberships(UserId(user)));
    assert_eq!(works(&bench, 1), StaffAnswer::Memberships(vec![]));
    assert_eq!(works(&bench, 2), StaffAnswer::Memberships(vec![(ORGANISATION, "Opera".into(), MemberRole::Admin)]));
    bench.team(OPERATOR, SetClosed(true)).unwrap();
    assert_eq!(works(&bench, 2), StaffAnswer::Memberships(vec![]));
    assert_eq!(bench.team(OPERATOR, invite(3, MemberRole::Admin)), denied(Denial::Closed));
    assert_eq!(bench.audit_log(None), ["close", "leave", "role", "join", "invite", "join", "invite"]);
}

#[test]
fn invitation_is_single_use_for_one_address_and_expires() {
    let mut bench = Harness::organisation();
    (2..=3).for_each(|number| bench.send_invitation(1, number, MemberRole::Door));
    assert_eq!(bench.team(9, Accept(2, 7, email_of(9))), denied(Denial::OtherAddress));
    assert_eq!(bench.team(2, Accept(2, 8, email_of(2))), Err(Refusal::NoSuchSignIn));
    bench.wait(7 * DAY - 1);
    assert_eq!([bench.accept(2), bench.accept(2)], [Ok(Outcome::Done), Err(Refusal::NoSuchSignIn)]);
    assert_eq!(bench.team(1, invite(2, MemberRole::Admin)), Err(Refusal::AlreadyExists));
    bench.wait(1);
    assert_eq!(bench.accept(3), Err(Refusal::NoSuchSignIn));
}

#[test]
fn removed_member_cannot_regain_access() {
    let mut bench = Harness::organisation();
    bench.add_member(2, MemberRole::Admin);
    bench.add_member(3, MemberRole::Door);
    bench.send_invitation(2, 4, MemberRole::Admin);
    bench.team(1, Remove(UserId(2))).unwrap();
    assert_eq!(bench.accept(4), Err(Refusal::NoSuchSignIn));
    for change in [
        invite(5, MemberRole::Admin),
        SetRank(UserId(3), MemberRole::Admin),
        Remove(UserId(3)),
        AddKey(1, api_key(Timestamp(DAY))),
    ] {
        assert_eq!(bench.team(2, change), Err(Refusal::NoSuchUser));
    }
    assert_eq!(bench.team(3, SetRank(UserId(3), MemberRole::Admin)), Err(Refusal::NoSuchUser));
    assert_eq!(bench.team(3, Remove(UserId(3))), Ok(Outcome::Done));
}

#[test]
fn completed_audit_entry_is_immutable() {
    let mut bench = Harness::organisation();
    let begin = || Begin("refund".into(), vec!["o1".into()]);
    assert_eq!([bench.team(1, begin()), bench.team(1, begin())], [stored(3), stored(4)]);
    let more = |subject: &str| Some(vec![subject.into()]);
    for (number, end) in [(3, more("A1")), (4, None), (3, None), (3, more("A2")), (4, more("A3")), (2, None)] {
        bench.team(1, Conclude(number, end)).unwrap();
    }
    assert_eq!(bench.audit_log(None), ["refund o1 A1", "join", "invite"]);
    assert_eq!(
        (bench.audit_log(Some("A1")).len(), bench.audit_log(Some("o1")).len(), bench.audit_log(Some("A2")).len()),
        (1, 1, 0)
    );
    assert_eq!(bench.team(1, begin()), stored(5), "no number is given twice");
}

#[test]
fn oldest_audit_entries_are_evicted() {
    let mut audit_entries = AuditLog::default();
    let other = OrganisationId(2);
    let subjects: Vec<String> = (0..499).map(|number| number.to_string()).collect();
    let audit_entry = AuditEntry {
        at: Timestamp(1),
        by: Actor::Operator,
        action: "block".into(),
        subjects,
        detail: vec![],
        is_done: true,
    };
    for organisation in [other].into_iter().chain([ORGANISATION; 402]) {
        audit_entries.add(organisation, audit_entry.clone(), crate::Rules::at(crate::LEVEL_MAX)).unwrap();
    }
    let numbers = |organisation, subject| {
        Vec::from_iter(audit_entries.page(organisation, 5, subject, 9).into_iter().map(|it| it.0))
    };
    assert_eq!(
        [numbers(ORGANISATION, None), numbers(ORGANISATION, Some("7")), numbers(other, None)],
        [vec![4, 3], vec![4, 3], vec![1]]
    );
}

/// The numbers of the oldest entries that remain when reads of codes have overfilled the log after one change.
fn oldest_entries_after_many_reads(level: Level) -> Vec<u64> {
    let mut log = AuditLog::default();
    let entry = |action: &str| AuditEntry {
        at: Timestamp(1),
        by: Actor::Operator,
        action: action.into(),
        subjects: vec!["order_1".into()],
        detail: vec![],
        is_done: true,
    };
    let rules = crate::Rules::at(level);
    for action in ["refund"].into_iter().chain(std::iter::repeat_n(crate::READ_CODES_ACTION, 100_001)) {
        log.add(ORGANISATION, entry(action), rules).expect("the entry is valid");
    }
    Vec::from_iter(log.page(ORGANISATION, 5, None, 9).into_iter().map(|it| it.0))
}

#[test]
fn reads_of_codes_do_not_push_changes_out_of_the_audit_log() {
    assert_eq!(oldest_entries_after_many_reads(LEVEL_MAX), [4, 1]);
}

#[test]
fn reads_of_codes_push_changes_out_of_the_audit_log_below_level_6() {
    assert_eq!(oldest_entries_after_many_reads(5), [4, 3]);
}

#[test]
fn erasure_tombstone_is_retained_for_400_days() {
    let mut bench = Harness::organisation();
    let [first, second] = [1, 2].map(|user| (Timestamp(user), Erasure::Account(UserId(user.into()))));
    let note = |(at, erasure), is_done| StaffCommand::NoteErasure(erasure, at, is_done);
    bench.staff(note(first, false)).and(bench.staff(note(second, false))).and(bench.staff(note(first, true))).unwrap();
    assert_eq!(bench.query_staff(StaffQuery::Erasures(None, true)), StaffAnswer::Erasures(vec![second]));
    assert_eq!(bench.query_staff(StaffQuery::Erasures(None, false)), StaffAnswer::Erasures(vec![first, second]));
    bench.wait(400 * DAY - MINUTE + 2);
    bench.staff(note(second, true)).unwrap();
    assert_eq!(bench.query_staff(StaffQuery::Erasures(None, false)), StaffAnswer::Erasures(vec![second]));
}

#[test]
fn key_rotation_overlap_only_shrinks() {
    let mut bench = Harness::organisation();
    let mut turn_to = |args| bench.staff(StaffCommand::RotateKeys(args)).map(|_| bench.trusted_keys());
    let minutes = |count| Some(Millis(count * MINUTE));
    assert_eq!(turn_to(key_rotation(0, minutes(9))).unwrap(), "o0");
    assert_eq!(turn_to(key_rotation(1, minutes(9))).unwrap(), "r0:10 e0:10 o0:10 o1");
    assert_eq!(turn_to(key_rotation(1, minutes(9))), Err(Refusal::VersionMismatch { expected: 1, actual: 2 }));
    assert_eq!(turn_to(RotateKeys { expected_version: 2, ..key_rotation(0, None) }), Err(Refusal::InUse));
    let mut empty = key_rotation(2, None);
    empty.keys[0].der.clear();
    assert!(matches!(turn_to(empty), Err(Refusal::OutOfBounds { .. })));
    assert_eq!(turn_to(key_rotation(2, minutes(99))).unwrap(), "r0:10 e0:10 r1:100 e1:100 o0:10 o1:100 o2");
    // A gateway was compromised: queue positions and codes remain valid.
    assert_eq!(turn_to(key_rotation(3, minutes(0))).unwrap(), "r0:1 e0:1 r1:1 e1:1 r2:1 e2:1 o3");
    assert_eq!(turn_to(key_rotation(4, None)).unwrap(), "o4");
    let (private, public) = key_rotation(9, None).operator;
    bench.staff(StaffCommand::PutOperatorKey(private, public)).unwrap();
    assert_eq!(
        bench.query_staff(StaffQuery::OperatorKey),
        StaffAnswer::OperatorKey(Some(key_rotation(4, None).operator.0))
    );
}
