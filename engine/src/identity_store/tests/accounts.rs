//! Sessions, magic links, email addresses, login throttling and second factors.

use super::*;
use AccountChange::*;

const ANN: &str = "ann@example.org";
const DONE: Result<Outcome, Refusal> = Ok(Outcome::Done);
const NO_LINK: Result<Outcome, Refusal> = Err(Refusal::NoSuchSignIn);

impl Harness<Shard> {
    /// A shard on which account 1 has registered.
    fn registered() -> Self {
        let mut bench = Self::of(HOME);
        bench.submit_identity(IdentityCommand::Register(registration(1, ANN))).unwrap();
        bench
    }

    fn confirmed() -> Self {
        let mut bench = Self::registered();
        bench.link(1, Purpose::Confirm, 7).and(bench.change(Confirm(7))).unwrap();
        bench
    }

    fn submit_identity(&mut self, command: IdentityCommand) -> Result<Outcome, Refusal> {
        self.submit(ShardCommand::Identity(Box::new(command)))
    }

    fn change_account(&mut self, number: u128, change: AccountChange) -> Result<Outcome, Refusal> {
        self.submit_identity(IdentityCommand::Change(account_id(number), change))
    }

    fn change(&mut self, change: AccountChange) -> Result<Outcome, Refusal> {
        self.change_account(1, change)
    }

    fn link(&mut self, number: u128, purpose: Purpose, secret: u128) -> Result<Outcome, Refusal> {
        self.change_account(number, PutLink(purpose, secret, AddressKey::of_mail(ANN)))
    }

    fn step(&mut self, step: AddressStep) -> Result<Outcome, Refusal> {
        self.submit_identity(IdentityCommand::Address(AddressKey::of_mail(ANN), step))
    }

    fn sign_in(&mut self, id: u64, factor: Option<Factor>) -> Result<Outcome, Refusal> {
        self.change(SignIn(Proof::Password([1; 16]), factor, session(id)))
    }

    fn account(&self) -> Option<Box<Account>> {
        let answer = self.machine.query(&ShardQuery::Identity(IdentityQuery::Account(account_id(1))));
        let ShardAnswer::Identity(IdentityAnswer::Account(account)) = answer else { panic!() };
        account
    }

    fn sessions(&self) -> Vec<u64> {
        self.account().unwrap().sessions.iter().map(|session| session.id).collect()
    }

    fn queued_emails(&self) -> Vec<(UserId, AccountMail)> {
        let mail = |record: EventRecord| match record.event {
            Event::JobRequested { relay_job: job, .. } => match *job {
                RelayJob::AccountMail(user, mail) => Some((user, mail)),
                _ => None,
            },
            _ => None,
        };
        self.machine.events(1, 100).unwrap().into_iter().filter_map(mail).collect()
    }
}

#[test]
fn refresh_token_is_single_use_except_for_retries() {
    let mut bench = Harness::confirmed();
    bench.sign_in(2, None).unwrap();
    let mut refresh = |session, used, next| bench.change(Refresh { session, used, next });
    assert_eq!([refresh(1, 100, 101), refresh(1, 100, 101), refresh(1, 101, 102)], [stored(1), stored(1), stored(1)]);
    assert_eq!(refresh(1, 101, 555), stored(0), "reuse of the previous refresh token is detected");
    assert_eq!(refresh(1, 102, 103), denied(Denial::SessionOver), "token reuse revokes the token family");
    assert_eq!(refresh(2, 100, 101), stored(1), "other token families stay valid");
    bench.wait(30 * DAY - 1);
    assert_eq!(bench.change(Refresh { session: 2, used: 101, next: 102 }), stored(1));
    bench.wait(1);
    assert_eq!(bench.change(Refresh { session: 2, used: 102, next: 103 }), denied(Denial::SessionOver));
}

#[test]
fn only_an_exact_retry_skips_validation() {
    let mut bench = Harness::confirmed();
    assert_eq!(bench.submit_identity(IdentityCommand::Register(registration(1, ANN))), DONE);
    let stranger = NewSession { secret: 5, ..session(1) };
    let again = Registration { session: stranger.clone(), ..registration(1, "eve@example.org") };
    assert_eq!(bench.submit_identity(IdentityCommand::Register(again)), Err(Refusal::AlreadyExists));
    assert_eq!(bench.change(SignIn(Proof::Link(0), None, stranger)), denied(Denial::Credentials));
    assert_eq!((bench.sign_in(1, None), bench.sessions(), bench.queued_emails().len()), (DONE, vec![1], 1));
}

#[test]
fn link_is_single_use_expiring_and_bound_to_its_purpose() {
    let mut bench = Harness::registered();
    assert_eq!(bench.link(1, Purpose::SignIn, 7), denied(Denial::OtherAddress), "the address is not confirmed");
    let mut bench = Harness::confirmed();
    let sign_in = |id| SignIn(Proof::Link(7), None, session(id));
    bench.link(1, Purpose::SignIn, 7).unwrap();
    assert_eq!(bench.change(Reset(7, password(2))), NO_LINK);
    bench.wait(10 * MINUTE - 1);
    assert_eq!([bench.change(sign_in(2)), bench.change(sign_in(3))], [DONE, NO_LINK]);
    bench.link(1, Purpose::SignIn, 7).unwrap();
    bench.wait(10 * MINUTE);
    assert_eq!(bench.change(sign_in(3)), NO_LINK);

    bench.link(1, Purpose::Reset, 8).and(bench.link(1, Purpose::SignIn, 7)).unwrap();
    assert_eq!([bench.change(Reset(8, password(2))), bench.change(Reset(8, password(3)))], [DONE, NO_LINK]);
    assert_eq!((bench.sessions(), bench.change(sign_in(4))), (vec![], NO_LINK));
    assert_eq!(bench.sign_in(4, None), denied(Denial::Credentials), "the password was checked before the reset");
}

#[test]
fn unconfirmed_account_is_restricted_and_expires() {
    let mut bench = Harness::registered();
    let login = Login { key: AddressKey(1), provider: "uni".into() };
    let app = Some(Authenticator { secret: [1; 20], step: 0 });
    for change in
        [AddLogin(login, Timestamp(MINUTE)), SetAuthenticator(app, 1), SetRecovery(vec![1]), WantAddress(ANN.into())]
    {
        assert!(bench.change(change.clone()).is_err(), "{change:?}");
    }
    bench.wait(30 * DAY - 1);
    assert!(bench.account().is_some());
    bench.wait(1);
    assert_eq!(bench.sign_in(2, None), Err(Refusal::NoSuchUser));
    bench.step(AddressStep::Passed).unwrap();
    assert!(bench.machine.rows().iter().all(|row| ![0x4a, 0x4b].contains(&row.key[0])), "the step stores no rows");
}

#[test]
fn only_one_registration_gets_an_email_address() {
    let mut bench = Harness::registered();
    assert_eq!(bench.submit_identity(IdentityCommand::Register(registration(2, "Ann+x@example.org"))), DONE);
    bench
        .link(1, Purpose::Confirm, 7)
        .and(bench.link(2, Purpose::Confirm, 8))
        .and(bench.link(2, Purpose::Reset, 9))
        .unwrap();
    assert_eq!([bench.change(Confirm(8)), bench.change(Confirm(7))], [NO_LINK, DONE]);
    assert_eq!(bench.change_account(2, Confirm(8)), denied(Denial::Taken));
    assert_eq!(bench.change_account(2, Reset(9, password(2))), denied(Denial::Taken));
    assert_eq!(bench.submit_identity(IdentityCommand::Register(registration(3, ANN))), DONE);
    let confirm = |number| (account_id(number), AccountMail::Link(Purpose::Confirm));
    assert_eq!(bench.queued_emails(), [confirm(1), confirm(2), (account_id(1), AccountMail::Known)]);
}

#[test]
fn login_attempts_are_throttled() {
    for mut bench in [Harness::of(HOME), Harness::confirmed()] {
        (0..10).for_each(|_| assert_eq!(bench.step(AddressStep::Try), stored(1)));
        bench.wait(6 * MINUTE - 1);
        assert_eq!(bench.step(AddressStep::Try), denied(Denial::TooOften(Timestamp(7 * MINUTE))));
        bench.wait(1);
        for _ in 10..100 {
            assert_eq!(bench.step(AddressStep::Try), stored(1));
            assert!(bench.step(AddressStep::Try).is_err());
            bench.wait(6 * MINUTE);
        }
        assert_eq!(bench.step(AddressStep::Try), stored(0));
        assert_eq!(bench.step(AddressStep::Passed).and(bench.step(AddressStep::Try)), stored(1));
    }
}

#[test]
fn emails_are_rate_limited_per_address() {
    for (mut bench, mails) in [(Harness::of(HOME), 0), (Harness::confirmed(), 5)] {
        bench.wait(20 * MINUTE);
        (0..3).for_each(|_| assert_eq!(bench.step(AddressStep::Mail(Purpose::Reset)), DONE));
        assert_eq!(bench.step(AddressStep::Mail(Purpose::SignIn)), denied(Denial::TooOften(Timestamp(41 * MINUTE))));
        bench.wait(20 * MINUTE);
        assert_eq!(bench.step(AddressStep::Mail(Purpose::SignIn)), DONE);
        assert_eq!(bench.submit_identity(IdentityCommand::Register(registration(2, ANN))), DONE);
        assert_eq!(bench.queued_emails().len(), mails);
    }
}

#[test]
fn second_factor_is_required_and_codes_are_single_use() {
    let mut bench = Harness::confirmed();
    let app = Some(Authenticator { secret: [1; 20], step: 5 });
    let wrong = denied(Denial::Credentials);
    let passkey = Passkey { id: 1, key: vec![1], count: 3, device: String::new(), added_at: Timestamp(0) };
    for change in [SetAuthenticator(app.clone(), 1), SetRecovery(vec![1, 2]), AddPasskey(passkey.clone(), 1)] {
        bench.change(change).unwrap();
    }
    assert_eq!(bench.sign_in(2, Some(Factor::Code(5))), wrong);
    for (id, factor) in [(2, Factor::Code(6)), (3, Factor::Recovery(1)), (4, Factor::Passkey(1, 4))] {
        assert_eq!([bench.sign_in(id, Some(factor.clone())), bench.sign_in(9, Some(factor))], [DONE, wrong.clone()]);
    }
    (5..=20).for_each(|id| _ = bench.sign_in(id, Some(Factor::Code(10 + id))));
    (50..60).for_each(|id| _ = bench.sign_in(id, None));
    assert_eq!(bench.sessions(), Vec::from_iter((1..=20).chain([59])), "no existing session was evicted");
    for change in
        [SetAuthenticator(app, 59), SetAuthenticator(None, 59), AddPasskey(passkey, 59), SetPassword(password(2), 59)]
    {
        assert_eq!(bench.change(change), wrong);
    }
    assert_eq!(bench.change(Prove(59, None)), wrong);
    assert_eq!(bench.change(Refresh { session: 59, used: 100, next: 101 }), stored(0));
}

#[test]
fn email_address_claim_is_exclusive_and_expires() {
    let mut bench = Harness::confirmed();
    let new = "new@example.org";
    let now = Timestamp(MINUTE);
    let key = AddressKey::of_mail(new);
    let step = |step| IdentityCommand::Address(key, step);
    assert_eq!(bench.submit_identity(step(AddressStep::Claim(account_id(1)))), stored(MINUTE));
    bench.submit_identity(step(AddressStep::Release(account_id(1), Timestamp(1)))).unwrap();
    assert_eq!(bench.submit_identity(step(AddressStep::Claim(account_id(2)))), denied(Denial::Taken));
    assert_eq!(bench.change(TakeAddress(new.into(), now, None)), denied(Denial::OtherAddress));
    bench.change(WantAddress(new.into())).and(bench.change(PutLink(Purpose::Move, 7, key))).unwrap();
    assert_eq!(bench.change(TakeAddress("eve@example.org".into(), now, Some(7))), denied(Denial::OtherAddress));
    bench.wait(5 * MINUTE + 1);
    assert_eq!(bench.change(TakeAddress(new.into(), now, Some(7))), NO_LINK);
    assert_eq!(bench.change(TakeAddress(new.into(), now + Millis(1), Some(7))), DONE);
    assert_eq!(bench.queued_emails().pop(), Some((account_id(1), AccountMail::Moved(ANN.into()))));
    bench.submit_identity(step(AddressStep::Release(account_id(1), now))).unwrap();
    assert!(bench.submit_identity(step(AddressStep::Claim(account_id(2)))).is_ok());
}

impl Harness<Shard> {
    /// A shard at the newest level, on which account 1 is confirmed and has the passkey with credential id `[1]`.
    fn with_passkey() -> Self {
        let mut bench = Self::confirmed();
        bench.submit(ShardCommand::RaiseLevel(RaiseLevel { to: LEVEL_MAX, history: 1 })).unwrap();
        let id = fingerprint(&[&[1]]);
        let passkey = Passkey { id, key: vec![1], count: 0, device: String::new(), added_at: Timestamp(0) };
        bench.change(AddPasskey(passkey, 1)).and(bench.change(SetCredentialId(vec![1]))).unwrap();
        bench
    }

    fn details(&self) -> AccountDetails {
        let answer = self.machine.query(&ShardQuery::Identity(IdentityQuery::AccountDetails(account_id(1))));
        let ShardAnswer::Identity(IdentityAnswer::AccountDetails(details)) = answer else { panic!() };
        details
    }

    fn notices(&self) -> Vec<AccountNotice> {
        let notice =
            |it: EventRecord| if let Event::AccountNotified { notice } = it.event { Some(*notice) } else { None };
        self.machine.events(1, 100).unwrap().into_iter().filter_map(notice).collect()
    }

    fn move_to(&mut self, email: &str) {
        self.change(WantAddress(email.into())).unwrap();
        self.change(PutLink(Purpose::Move, 7, AddressKey::of_mail(email))).unwrap();
        self.change(TakeAddress(email.into(), Timestamp(self.now), Some(7))).unwrap();
    }
}

#[test]
fn account_has_no_details_and_no_named_changes_below_level_4() {
    let mut bench = Harness::confirmed();
    bench.submit(ShardCommand::RaiseLevel(RaiseLevel { to: 3, history: 1 })).unwrap();
    bench.change(SetPassword(password(2), 1)).unwrap();
    assert_eq!(bench.queued_emails().pop(), Some((account_id(1), AccountMail::Changed)));
    bench.move_to("0@example.org");
    assert_eq!(bench.details(), AccountDetails::default());
}

#[test]
fn credential_id_is_kept_only_as_long_as_its_passkey() {
    let mut bench = Harness::with_passkey();
    assert_eq!([bench.change(SetCredentialId(vec![1])), bench.change(SetCredentialId(vec![2]))], [DONE, DONE]);
    assert!(bench.change(SetCredentialId(vec![1; 1_024])).is_err());
    assert_eq!(bench.details().credential_ids, [[1]]);
    bench.change(RemovePasskey(fingerprint(&[&[1]]))).unwrap();
    assert_eq!(bench.details(), AccountDetails::default());
    let changes = [SecurityChange::PasskeyAdded, SecurityChange::PasskeyRemoved];
    assert_eq!(bench.notices(), changes.map(|what| AccountNotice::Changed(account_id(1), what)));
}

#[test]
fn account_remembers_ten_former_addresses_until_it_is_closed() {
    let mut bench = Harness::with_passkey();
    bench.move_to("0@example.org");
    assert_eq!(bench.details().former_addresses, [(ExactAddress::of(ANN), Timestamp(MINUTE))]);
    (1..=10).for_each(|number| bench.move_to(&format!("{number}@example.org")));
    let former = bench.details().former_addresses;
    assert_eq!((former.len(), former[0].0), (10, ExactAddress::of("0@example.org")));
    bench.change(Close).unwrap();
    assert_eq!(bench.details(), AccountDetails::default());
}

#[test]
fn resetting_factors_ends_sessions_and_lets_the_password_in() {
    let mut bench = Harness::with_passkey();
    let app = Some(Authenticator { secret: [1; 20], step: 5 });
    for change in [SetAuthenticator(app, 1), SetRecovery(vec![1]), ResetFactors] {
        bench.change(change).unwrap();
    }
    let account = bench.account().unwrap();
    assert!(!account.has_factor() && account.recovery.is_empty() && account.sessions.is_empty());
    assert_eq!(bench.notices().pop(), Some(AccountNotice::Changed(account_id(1), SecurityChange::FactorsReset)));
    bench.sign_in(2, None).unwrap();
    assert_eq!(bench.account().unwrap().sessions[0].strength, AuthLevel::Single);
}

#[test]
fn ticket_links_are_rate_limited_whether_or_not_any_are_sent() {
    let mut bench = Harness::with_passkey();
    let links = |count| AccountNotice::TicketLinks(LanguageCode::USUAL, vec![TicketRef::Order(OrderId(7)); count]);
    let mut notify = |notice| bench.submit_identity(IdentityCommand::Notify(AddressKey(5), notice));
    assert!(notify(links(51)).is_err());
    assert!(notify(AccountNotice::Closed("no address".into(), LanguageCode::USUAL, Vec::new())).is_err());
    assert_eq!([notify(links(0)), notify(links(0)), notify(links(1))], [DONE, DONE, DONE]);
    assert_eq!(notify(links(1)), denied(Denial::TooOften(Timestamp(21 * MINUTE))));
    assert_eq!(bench.notices()[1..], [links(1)]);
}

#[test]
fn patches_to_different_preferences_both_hold() {
    let mut bench = Harness::registered();
    let read = bench.account().unwrap().wishes;
    let mut patch = |value| bench.change(PatchPreferences(Patch::new([value]).unless_changed_since(&read)));
    assert_eq!(patch(PreferenceValue::Name("Anne".into())), DONE);
    assert_eq!(patch(PreferenceValue::Messages(true)), DONE);
    assert_eq!(patch(PreferenceValue::Name("Anna".into())), Err(Refusal::EditConflict));
    assert!(matches!(patch(PreferenceValue::Language(LanguageCode(*b"D1"))), Err(Refusal::OutOfBounds { .. })));
    assert_eq!(bench.account().unwrap().wishes, AccountPreferences { name: "Anne".into(), messages: true, ..read });
}

impl Harness<Shard> {
    /// A shard at this level, on which account 1 has just registered.
    fn registered_at(level: Level) -> Self {
        let mut bench = Self::of(HOME);
        bench.submit(ShardCommand::RaiseLevel(RaiseLevel { to: level, history: 1 })).unwrap();
        bench.submit_identity(IdentityCommand::Register(registration(1, ANN))).unwrap();
        bench
    }
}

#[test]
fn magic_link_request_repeats_the_confirmation_of_an_unconfirmed_account() {
    let again = (account_id(1), AccountMail::LinkTo(Purpose::Confirm, AddressKey::of_mail(ANN)));
    for (level, mails) in [(6, vec![]), (7, vec![again])] {
        let mut bench = Harness::registered_at(level);
        assert_eq!(bench.step(AddressStep::Mail(Purpose::SignIn)), DONE);
        assert_eq!(bench.queued_emails()[1..], mails);
        assert_eq!(bench.link(1, Purpose::SignIn, 7), denied(Denial::OtherAddress));
    }
}

#[test]
fn correcting_an_unconfirmed_address_shuts_out_the_mistyped_one() {
    let right = "ann.right@example.org";
    assert!(Harness::registered_at(6).change(WantAddress(right.into())).is_err());
    let mut bench = Harness::registered_at(7);
    bench.link(1, Purpose::Reset, 8).and(bench.link(1, Purpose::Confirm, 9)).unwrap();
    assert_eq!(bench.change(WantAddress(right.into())), DONE);
    assert_eq!([bench.change(Reset(8, password(2))), bench.change(Confirm(9))], [NO_LINK, NO_LINK]);
    for purpose in [Purpose::Reset, Purpose::Confirm, Purpose::SignIn] {
        assert_eq!(bench.link(1, purpose, 8), denied(Denial::OtherAddress));
    }
    bench.move_to(right);
    let account = bench.account().unwrap();
    assert_eq!((account.confirmed(), account.ends_at()), (Some(right), None));
    assert_eq!(bench.queued_emails().len(), 1, "the mistyped address is not told");
    assert_eq!(bench.details(), AccountDetails::default(), "the mistyped address's tickets are not the account's");
}

#[test]
fn other_accounts_cannot_use_up_the_owners_links_or_flood_the_address() {
    for (level, links) in [(6, 0), (7, 3)] {
        let mut bench = Harness::registered_at(level);
        bench.link(1, Purpose::Confirm, 7).and(bench.change(Confirm(7))).unwrap();
        for number in 2..10 {
            assert_eq!(bench.submit_identity(IdentityCommand::Register(registration(number, ANN))), DONE);
            _ = bench.step(AddressStep::MailFor(account_id(number), Purpose::Move));
            _ = bench.step(AddressStep::MailFor(account_id(number), Purpose::Confirm));
        }
        assert_eq!(bench.queued_emails().len(), 3);
        let sent = (0..10).filter(|_| bench.step(AddressStep::Mail(Purpose::SignIn)).is_ok()).count();
        assert_eq!((sent, bench.queued_emails().len()), (links, 3 + links));
    }
}

#[test]
fn change_of_address_does_not_displace_an_unconfirmed_account() {
    let mut bench = Harness::registered_at(7);
    bench.step(AddressStep::MailFor(account_id(2), Purpose::Move)).unwrap();
    bench.step(AddressStep::Mail(Purpose::Reset)).unwrap();
    let mail = |number, purpose| (account_id(number), AccountMail::LinkTo(purpose, AddressKey::of_mail(ANN)));
    assert_eq!(bench.queued_emails()[1..], [mail(2, Purpose::Move), mail(1, Purpose::Reset)]);
}
