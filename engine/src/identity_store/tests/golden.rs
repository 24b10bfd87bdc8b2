//! Golden tests of every identity command, query and answer variant, and of rows with every field set.

use super::*;
use crate::testing::golden::{check, check_complete, row_line, value_line};
use serde::{Serialize, de::DeserializeOwned};

/// Formats one line per value, and asserts that every variant is covered.
fn format_all_variants<T: Serialize + DeserializeOwned + std::fmt::Debug + PartialEq>(
    values: impl IntoIterator<Item = T>,
) -> Vec<String> {
    let name = std::any::type_name::<T>().rsplit("::").next().unwrap_or_default();
    let lines: Vec<String> = values.into_iter().map(value_line).collect();
    check_complete::<T>(name, &lines);
    lines.iter().map(|line| format!("{name} {line}")).collect()
}

#[test]
#[rustfmt::skip]
fn identity_encoding_matches_level_3() {
    let user = UserId(1);
let key = AddressKey(2);
let at = Timestamp(3);
let show = ShowtimeId(4);
let organisation = OrganisationId(5);
    let text = || "t".to_owned();
let exact = ExactAddress(6);
let why = Purpose::Reset;
let rank = MemberRole::Staff;
    let login = || Login { key, provider: text() };
let hash = || password(1);
    let app = Some(Authenticator { secret: [1; 20], step: 7 });
let args = registration(1, "a@b");
    let passkey = Passkey { id: 7, key: vec![8], count: 9, device: text(), added_at: at };
    let new = NewSession { former: Some(user), ..session(7) };
    let gate = Gate { admits: SaleAudience::Shop, needs_work: true };
let erasure = Erasure::Account(user);
    let shown = Credentials { address: Some(key), logins: vec![login()], shop: Some(organisation), code: Some(7), has_worked: true };
    let tries = { let mut tries = AttemptThrottle::default(); tries.record_attempt(at).unwrap(); tries };
    let address = AddressRecord { owner: Some((user, at)), newcomer: Some((UserId(7), at)), tries, mails_whole_at: Timestamp(8) };
    let account = Account {
        email: Some("a@b".into()), is_confirmed: true, new_email: Some(text()), wishes: args.wishes.clone(), created_at: at,
        password: Some(hash()), authenticator: app.clone(), passkeys: vec![passkey.clone()], recovery: vec![7], code_tries: tries,
        logins: vec![login()], links: vec![Link { purpose: why, secret: 7, ends_at: at }], formers: vec![user],
        sessions: vec![Session { id: 7, secret: 8, strength: AuthLevel::Double, device: text(), began_at: at, proved_at: Timestamp(4), used_at: Timestamp(5) }],
    };
    let (private, public) = key_rotation(0, None).operator;
    let summary = TeamSummary { members: 7, retention_months: Some(8), is_closed: true };
    let keys = KeySet { version: 7, keys: vec![private.clone()], former: vec![], operators: vec![public.clone()], issuers: vec![text()] };
    let mut bench = Harness::organisation();
    bench.send_invitation(1, 2, rank);
    bench.team(1, TeamChange::AddKey(7, api_key(Timestamp(DAY)))).unwrap();
    (0..2).for_each(|version| _ = bench.staff(StaffCommand::RotateKeys(key_rotation(version, Some(Millis(7))))).unwrap());
    let lines = [
        bench.machine.rows().iter().filter(|row| (0x27..=0x2b).contains(&row.key[0])).map(row_line).collect(),
        { use Denial::*; format_all_variants([Credentials, SessionOver, TooOften(at), Taken, LastSignInMethod, LastAdmin, OtherAddress, Closed, NotEligible, NoSuchCode, Used, HasPlace, SharedCodeUsedUp, BallotDrawn, BallotWithoutDates]) },
        { use Purpose::*; format_all_variants([Confirm, SignIn, Reset, Move, Grant]) },
        format_all_variants([AuthLevel::Half, AuthLevel::Single, AuthLevel::Double]),
        format_all_variants([Origin::Typed(text(), hash()), Origin::Invited(text(), hash()), Origin::Login(login())]),
        { use AddressStep::*; format_all_variants([Try, Passed, Mail(why), MailFor(user, why), Claim(user), Release(user, at)]) },
        format_all_variants([Proof::Password([1; 16]), Proof::Link(7), Proof::Login(key, true), Proof::Passkey]),
        format_all_variants([Factor::Code(7), Factor::Recovery(7), Factor::Passkey(7, 8)]),
        { use AccountChange::*; format_all_variants([
            SignIn(Proof::Passkey, Some(Factor::Code(8)), new), Prove(7, None), TryCode, Refresh { session: 7, used: 8, next: 9 }, SignOut(7),
            SignOutOthers(Some(7)), Wish(args.wishes.clone()), PutLink(why, 7, key), UseGrant(7), Confirm(7), Reset(7, hash()), SetPassword(hash(), 7),
            WantAddress(text()), TakeAddress(text(), at, Some(7)), AddLogin(login(), at), RemoveLogin(key), SetAuthenticator(app, 8),
            AddPasskey(passkey, 8), RemovePasskey(7), SetRecovery(vec![7]), Adopted(user), Close, SetCredentialId(vec![7]), ResetFactors,
            PatchPreferences(Patch::new(args.wishes.values())),
        ]) },
        format_all_variants([AccountMail::Link(why), AccountMail::Known, AccountMail::Moved(text()), AccountMail::Changed, AccountMail::LinkTo(why, key)]),
        { use RelayJob::*; [Invitation(7), AccountMail(user, crate::AccountMail::Known)].map(|it| format!("Errand {}", value_line(it))).into() },
        { use AccountNotice::*; format_all_variants([Changed(user, SecurityChange::Password), TicketLinks(LanguageCode::USUAL, vec![]), Closed(text(), LanguageCode::USUAL, vec![]), BankAccountChanged(crate::OrganisationId(1), *b"3000"), KeysNeedReview(organisation), RoomEnded(organisation, crate::RoomId(7))]) },
        format_all_variants([TicketRef::Order(OrderId(7)), TicketRef::Transfer(OrderId(7), 8)]),
        { use SecurityChange::*; format_all_variants([Password, LoginAdded, AuthenticatorAdded, AuthenticatorRemoved, PasskeyAdded, PasskeyRemoved, FactorsReset]) },
        { use SaleAudience::*; format_all_variants([Anybody, Confirmed, Invited, Provider(text()), Shop]) },
        format_all_variants([ErasureLevel::Entries, ErasureLevel::Unpaid, ErasureLevel::All]),
        format_all_variants([ResourceId::Showtime(show), ResourceId::Ticket(TicketId { queue: show.own_queue(), number: TicketNumber(7) }), ResourceId::Hold(HoldId(7)), ResourceId::Order(OrderId(7))]),
        { use IdentityCommand::*; format_all_variants([
            Register(args), Change(user, AccountChange::Close), Address(key, AddressStep::Try), SetGate(show, gate.clone()), AddCodes(show, vec![7]),
            Qualify { showtime: show, user, credentials: shown, joins: false }, Adopt { former: user, heir: UserId(7), showtimes: vec![show] },
            Erase(organisation, exact, at), Forget(show, ErasureLevel::All, 7), WithdrawCodes(show, vec![7]), Notify(key, AccountNotice::Changed(user, SecurityChange::Password)),
            ReleaseCode(show, 7), RevokeCode(show, 7), SetSharedCode(show, Some(crate::SharedCode { text: text(), fingerprint: 7, orders_max: Some(8) })), WithdrawEntries(user),
        ]) },
        { use IdentityQuery::*; format_all_variants([Account(user), Address(key), Gate(show), Acting(user, ResourceId::Showtime(show)), Traces(user), Orders(exact), Unforgotten(vec![organisation]), UnusedCodes(show, 7, 8), AccountDetails(user), AccessCode(show, 7), SharedCode(show), ConfirmedAddresses(vec![user])]) },
        { use IdentityAnswer::*; format_all_variants([
            Account(Some(Box::new(account))), Address(address), Gate(GateView { gate, codes: 7, codes_used: 8, version: 9 }), Acting(user),
            Traces(vec![show]), Orders(vec![]), Unforgotten(vec![(show, Some(organisation), Some(ErasureLevel::All))]), UnusedCodes(vec![7], Some(8)),
            AccountDetails(crate::AccountDetails { credential_ids: vec![vec![7]], former_addresses: vec![(exact, at)] }),
            AccessCode(Some(Box::default())), SharedCode(SharedCodeView::default()), ConfirmedAddresses(vec![Some(text()), None]),
        ]) },
        format_all_variants(MemberRole::ALL),
        format_all_variants([Actor::Person(user, text()), Actor::Key(7, text()), Actor::Operator]),
        format_all_variants([Erasure::Orders(organisation, exact), erasure]),
        { use TeamChange::*; format_all_variants([
            Invite(7, text(), rank, LanguageCode::USUAL), Seal(7, 8), Withdraw(7), Accept(7, 8, text()), SetRank(user, rank), Remove(user), SignOut(user),
            AddKey(7, api_key(at)), RemoveKey(7), UseKey(7), SetRetention(Some(7)), SetClosed(true), Begin(text(), vec![text()]), Conclude(7, Some(vec![text()])),
            ConfirmKey(7), RemoveKeepingKeys(user),
        ]) },
        format_all_variants([KeyOwner::Member(user), KeyOwner::Unknown, KeyOwner::Former]),
        { use StaffCommand::*; format_all_variants([
            FixAccountGroups, NoteIssuer(text()), NoteErasure(erasure, at, true), Team(organisation, Actor::Operator, TeamChange::UseKey(7)),
            PutOperatorKey(private.clone(), public), RotateKeys(key_rotation(7, Some(Millis(8)))),
            Resume(PausedActivity::Email), RecordUnmatchedPayment(organisation, unmatched_payment()), ResolveUnmatchedPayment(organisation, 7),
            SetSuppressed(Suppression::Bounced(exact), true), AnnounceKeyReview(organisation, at),
            SaveCredits(organisation, 7, vec![unmatched_credit(8)]), DeleteCredits(organisation, 7, vec![8]), EraseCredits(organisation, vec![8]),
        ]) },
        { use StaffQuery::*; format_all_variants([
            AccountGroups, Keys, OperatorKey, OperatorSession(7), Team(organisation), Excerpt(organisation, Some(user), Some(7)), Memberships(user),
            AuditEntries { organisation, before: 7, subject: Some(text()), limit: 8 }, TeamSummaries, Erasures(Some((at, erasure)), true),
            Restore, SuspendedKeys(organisation), UnmatchedPayments(organisation), IsSuppressed(Suppression::Unsubscribed(organisation, exact)),
            KeyOwners(organisation), KeyReviews,
            Credits(organisation, vec![8]), CreditPage { organisation, is_open: true, after: Some((7, 8)), limit: 9 },
        ]) },
        { use StaffAnswer::*; format_all_variants([
            AccountGroups(7), Keys(Box::new(keys)), OperatorKey(Some(private)), OperatorSession(Some(at)), Team(Box::default()),
            Memberships(vec![(organisation, text(), rank)]), AuditEntries(vec![]), TeamSummaries([(organisation, summary)].into()), Erasures(vec![(at, erasure)]),
            Restore(Some(RestoreStatus::new(at, Timestamp(4)))), SuspendedKeys(vec![7]), UnmatchedPayments(vec![]), IsSuppressed(true),
            KeyOwners([(7, KeyOwner::Former)].into()), KeyReviews(vec![(organisation, at)]),
            Credits(vec![]), CreditPage(crate::CreditPage { credits: vec![], has_more: true, total: 7 }),
        ]) },
        // These values are the lookup keys of stored data.
        vec![format!("{:x} {:x} {:x} {:x}", AddressKey::of_mail("A+x@b").0, AddressKey::of_login("i", "s").0, ExactAddress::of("A+x@b").0, account_id(1).0)],
    ];
    check("people-v3.txt", include_str!("../../../tests/fixtures/people-v3.txt"), &lines.concat());
}
