//! Tests of accounts, teams and keys on the real state machines. After every command the rows must reload to the same
//! state, and a refused command must not change any row.

mod accounts;
mod credits;
mod golden;
mod key_owners;
mod restore;
mod suppression;
mod teams;

use crate::*;

const HOME: GroupId = GroupId(7);
const MINUTE: u64 = 60_000;
const DAY: u64 = 24 * 60 * MINUTE;

pub(crate) fn account_id(number: u128) -> UserId {
    UserId::of_account(HOME, number)
}

/// A registration with password 1 and session 1.
pub(crate) fn registration(number: u128, email: &str) -> Registration {
    let wishes =
        AccountPreferences { name: "Ann".into(), language: LanguageCode::USUAL, reminders: true, messages: false };
    Registration {
        user: account_id(number),
        wishes,
        origin: Origin::Typed(email.into(), password(1)),
        session: session(1),
    }
}

pub(crate) fn unmatched_payment() -> UnmatchedPayment {
    let amount = Money { amount: 5, currency: Currency(*b"EUR") };
    UnmatchedPayment { account: "a".into(), reference: "r".into(), order: OrderId(7), amount, begun_at: Timestamp(3) }
}

pub(crate) fn unmatched_credit(line: u128) -> UnmatchedCredit {
    UnmatchedCredit {
        line,
        statement: 4,
        day: 9,
        amount: Money { amount: 5, currency: Currency(*b"EUR") },
        is_open: true,
        returned: 1,
        dismissed: 2,
        recalled: vec![RecalledTransfer { payment: PaymentId(3), amount: 1 }],
        orders: vec![OrderId(7)],
        reason: "r".into(),
        is_currency_assumed: true,
        is_erased: false,
        details: Some(CreditDetails { payer: "p".into(), iban: Some("i".into()), text: "t".into() }),
    }
}

pub(crate) fn api_key(ends_at: Timestamp) -> ApiKey {
    let showtimes = vec![ShowtimeId(3)];
    let redirect_uris = vec!["u".into()];
    ApiKey { name: "shop".into(), hash: [1; 32], scopes: 5, showtimes, redirect_uris, ends_at, used_at: None }
}

/// A key rotation from `version`. The new keys' names are derived from that version.
pub(crate) fn key_rotation(version: u64, overlap: Option<Millis>) -> RotateKeys {
    let key = |name, algorithm| TokenKey {
        kid: format!("{name}{version}"),
        algorithm,
        der: vec![1],
        created_at: Timestamp(2),
    };
    let public = OperatorKey { kid: format!("o{version}"), modulus: vec![3], exponent: vec![4], trusted_until: None };
    let keys = vec![key("r", KeyAlgorithm::Rs256), key("e", KeyAlgorithm::Ed25519)];
    RotateKeys { expected_version: version, keys, operator: (key("o", KeyAlgorithm::Rs256), public), overlap }
}

fn password(salt: u8) -> PasswordHash {
    PasswordHash { memory: 19_456, passes: 2, salt: [salt; 16], hash: [9; 32] }
}

/// A new session whose first token is 100.
fn session(id: u64) -> NewSession {
    NewSession { id, secret: 100, device: "phone".into(), former: None }
}

fn stored(version: u64) -> Result<Outcome, Refusal> {
    Ok(Outcome::Stored { version })
}

fn denied(denial: Denial) -> Result<Outcome, Refusal> {
    Err(denial.into())
}

/// A machine that is rebuilt from its drained rows after every command.
struct Harness<M> {
    machine: M,
    group: GroupId,
    stored: DirtyRows,
    now: u64,
}

impl<M: StateMachine> Harness<M> {
    fn of(group: GroupId) -> Self {
        Self { machine: M::new(group), group, stored: DirtyRows::default(), now: MINUTE }
    }

    fn wait(&mut self, millis: u64) {
        self.now += millis;
        self.machine.apply(Timestamp(self.now), &[]);
    }

    fn submit(&mut self, command: M::Command) -> Result<Outcome, Refusal> {
        self.wait(0);
        let before = self.machine.rows();
        let result = self.machine.apply(Timestamp(self.now), &[Envelope { request: None, command }]).remove(0).result;
        assert!(result.is_ok() || self.machine.rows() == before, "the refusal {result:?} changed the state");
        self.stored.merge(self.machine.drain_dirty());
        let rows =
            self.stored.0.iter().filter_map(|(key, value)| Some(Row { key: key.clone(), value: value.clone()? }));
        let loaded = M::load(self.group, rows).unwrap();
        assert_eq!(loaded.rows(), self.machine.rows());
        loaded.audit().unwrap();
        self.machine = loaded;
        result
    }
}

#[test]
fn global_keys_and_roles_are_operator_only() {
    let staff = |command| DirectoryCommand::Staff(Box::new(command));
    let by = UserId(1);
    let user = UserId(2);
    let expected_version = None;
    let (private, public) = key_rotation(0, None).operator;
    let grant = |organisation| {
        DirectoryCommand::GrantRole(GrantRole { by, user, expected_version, organisation, role: Role::Admin })
    };
    let revoke = |organisation| DirectoryCommand::RevokeRole(RevokeRole { by, user, expected_version, organisation });
    let org = OrganisationId(1);
    for (command, is_for_operators) in [
        (staff(StaffCommand::RotateKeys(key_rotation(0, None))), true),
        (staff(StaffCommand::PutOperatorKey(private, public)), true),
        (DirectoryCommand::RotateTokenKey(RotateTokenKey { expected_version, add: None, retire: None }), true),
        (staff(StaffCommand::Resume(PausedActivity::Refunds)), true),
        (grant(None), true),
        (revoke(None), true),
        (grant(Some(org)), false),
        (revoke(Some(org)), false),
        (staff(StaffCommand::FixAccountGroups), false),
        (staff(StaffCommand::Team(org, Actor::Operator, TeamChange::SetClosed(true))), false),
    ] {
        assert_eq!(command.is_for_operators(), is_for_operators, "{command:?}");
    }
    assert!(DirectoryQuery::Staff(StaffQuery::OperatorKey).is_for_operators());
    assert!(!DirectoryQuery::Staff(StaffQuery::Keys).is_for_operators());
}
