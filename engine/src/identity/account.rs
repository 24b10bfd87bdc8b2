//! An account, and what can happen to it.

use super::{Denial, fingerprint};
use crate::{GroupId, LanguageCode, Millis, Timestamp, UserId};
use serde::{Deserialize, Serialize};

/// How long a session lasts at most, and an account whose address is never confirmed.
pub const ACCOUNT_SESSION_TTL: Millis = Millis::from_secs(30 * 24 * 60 * 60);
/// For how long a claim of an address can be used.
pub const ADDRESS_CLAIM_TTL: Millis = Millis::from_secs(5 * 60);
/// The most passkeys of an account.
pub const PASSKEYS_MAX: usize = 10;

/// Bits that the id of a guest, which is random, has once in a million millions.
const ACCOUNT_ID_MARKER: u128 = 0xac_c0de_5eed;

impl UserId {
    /// The id of an account: its home in the top 16 bits, a mark, and 72 of the random bits.
    pub const fn of_account(home: GroupId, random: u128) -> Self {
        Self((home.0 as u128 & 0xffff) << 112 | ACCOUNT_ID_MARKER << 72 | random & ((1 << 72) - 1))
    }

    /// The group that keeps the account, if this is the id of one.
    pub const fn home(self) -> Option<GroupId> {
        let is_marked = self.0 >> 72 & ((1 << 40) - 1) == ACCOUNT_ID_MARKER && self.0 >> 112 > 0;
        if is_marked { Some(GroupId((self.0 >> 112) as u32)) } else { None }
    }
}

/// By what an account is found: a mailbox, or a sign-in at another service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct AddressKey(pub u128);

impl AddressKey {
    /// That of a mailbox, however it is [spelled](crate::CountAddresses).
    pub fn of_mail(email: &str) -> Self {
        Self(u128::from_be_bytes(crate::shard::mailbox(email)))
    }

    /// That of a subject of an issuer.
    pub fn of_login(issuer: &str, subject: &str) -> Self {
        Self(fingerprint(&[b"login", issuer.as_bytes(), subject.as_bytes()]))
    }

    /// The group that knows whose it is, when so many groups keep accounts.
    pub fn home(self, groups: u32) -> GroupId {
        GroupId(1 + (self.0 % u128::from(groups.max(1))) as u32)
    }
}

/// What is stored about a person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Account {
    /// Their address. One who came from another service may have none.
    pub email: Option<String>,
    /// Whether they have shown that it is theirs. Only then the account is found by it.
    pub is_confirmed: bool,
    /// The address that they want instead, until they confirm it.
    pub new_email: Option<String>,
    /// Name, language and mails.
    pub wishes: AccountPreferences,
    /// When it was made.
    pub created_at: Timestamp,
    /// `None` for one who signs in only in other ways.
    pub password: Option<PasswordHash>,
    /// The app that makes their codes.
    pub authenticator: Option<Authenticator>,
    /// The oldest first.
    pub passkeys: Vec<Passkey>,
    /// The fingerprints of the recovery codes that are left.
    pub recovery: Vec<u128>,
    /// The tries of codes.
    pub code_tries: AttemptThrottle,
    /// Their sign-ins at other services.
    pub logins: Vec<Login>,
    /// The oldest first. Some may have ended.
    pub sessions: Vec<Session>,
    /// The links that were mailed and not used.
    pub links: Vec<Link>,
    /// Who they were before they signed in, until every group has [adopted](crate::PeopleCommand::Adopt) that.
    pub formers: Vec<UserId>,
}

impl Account {
    /// When it ends by itself: nothing but a password leads to it, and nobody has confirmed its address.
    pub fn ends_at(&self) -> Option<Timestamp> {
        (!self.is_confirmed && self.logins.is_empty()).then(|| self.created_at + ACCOUNT_SESSION_TTL)
    }

    /// Its address, if that is confirmed.
    pub fn confirmed(&self) -> Option<&str> {
        self.email.as_deref().filter(|_| self.is_confirmed)
    }

    /// All by which it is found.
    pub fn keys(&self) -> impl Iterator<Item = AddressKey> {
        self.confirmed().map(AddressKey::of_mail).into_iter().chain(self.logins.iter().map(|login| login.key))
    }

    /// Whether it has a second factor.
    pub fn has_factor(&self) -> bool {
        self.authenticator.is_some() || !self.passkeys.is_empty()
    }

    /// A session that has not ended.
    pub fn session(&self, id: u64, now: Timestamp) -> Option<&Session> {
        self.sessions.iter().find(|session| session.id == id && now < session.ends_at())
    }

    /// Whether a link works.
    pub fn has_link(&self, purpose: Purpose, secret: u128, now: Timestamp) -> bool {
        self.links.iter().any(|link| (link.purpose, link.secret) == (purpose, secret) && now < link.ends_at)
    }
}

/// How somebody wants to be addressed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountPreferences {
    /// At most 400 bytes.
    pub name: String,
    /// That of their mails.
    pub language: LanguageCode,
    /// Whether they are reminded on the day before a show.
    pub reminders: bool,
    /// Whether they get the messages of organisers.
    pub messages: bool,
}

/// The result of argon2id, with one lane.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PasswordHash {
    /// Its memory in KiB.
    pub memory: u32,
    /// Its passes.
    pub passes: u32,
    /// Random.
    pub salt: [u8; 16],
    /// The result.
    pub hash: [u8; 32],
}

/// An app that makes codes (RFC 6238).
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Authenticator {
    /// What it shares with us.
    pub secret: [u8; 20],
    /// The step of the last code that was used.
    pub step: u64,
}

impl std::fmt::Debug for PasswordHash {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("PasswordHash")
    }
}

impl std::fmt::Debug for Authenticator {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Authenticator")
    }
}

/// The public half of a passkey.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Passkey {
    /// The fingerprint of its credential id.
    pub id: u128,
    /// As COSE, at most 2 KiB.
    pub key: Vec<u8>,
    /// How often it has signed; 0 if it does not count.
    pub count: u32,
    /// The device on which it was made, at most 60 bytes.
    pub device: String,
    /// When.
    pub added_at: Timestamp,
}

/// A sign-in at another service.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Login {
    /// Issuer and subject.
    pub key: AddressKey,
    /// The name of the service in the settings of gateways, 1 to 40 bytes.
    pub provider: String,
}

/// How much somebody has shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum AuthLevel {
    /// One factor of an account that asks for a code. It opens nothing yet.
    Half,
    /// One factor.
    Single,
    /// Two.
    Double,
}

/// One sign-in, and the family of its refresh tokens.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Session {
    /// It follows from a secret that all tokens of the family have.
    pub id: u64,
    /// The fingerprint of the one refresh token that counts.
    pub secret: u128,
    /// How much was shown.
    pub strength: AuthLevel,
    /// Browser and system.
    pub device: String,
    /// When it began.
    pub began_at: Timestamp,
    /// When its owner last showed a factor.
    pub proved_at: Timestamp,
    /// When that was, or the last refresh.
    pub used_at: Timestamp,
}

impl Session {
    /// When it ends by itself.
    pub fn ends_at(&self) -> Timestamp {
        self.began_at + if self.strength == AuthLevel::Half { Millis::from_secs(10 * 60) } else { ACCOUNT_SESSION_TTL }
    }
}

/// A session that is to begin. Of more than 20 the one ends that was not used for longest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewSession {
    /// See [`Session::id`].
    pub id: u64,
    /// See [`Session::secret`].
    pub secret: u128,
    /// At most 60 bytes.
    pub device: String,
    /// See [`Account::formers`].
    pub former: Option<UserId>,
}

/// What a link is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Purpose {
    /// Confirms the address of a new account, within a day.
    Confirm,
    /// Signs in, within ten minutes.
    SignIn,
    /// Sets a new password, within half an hour.
    Reset,
    /// Confirms a new address, within a day.
    Move,
    /// The code of OAuth's code flow, for a minute.
    Grant,
}

/// A secret that works once.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Link {
    /// For what.
    pub purpose: Purpose,
    /// Its fingerprint.
    pub secret: u128,
    /// Until when.
    pub ends_at: Timestamp,
}

/// Tries that have failed. Ten may be made at once, and then one every six minutes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AttemptThrottle {
    pub(super) whole_at: Timestamp,
    in_row: u8,
}

impl AttemptThrottle {
    /// Counts a try before its result is known, so that many at once count too. After 100 in a row every guess is wrong, until
    /// the owner has come in by another way.
    pub(super) fn record_attempt(&mut self, now: Timestamp) -> Result<(), Denial> {
        let whole_at = consume_quota(self.whole_at, now, 10)?;
        *self = Self { whole_at, in_row: self.in_row.saturating_add(1) };
        Ok(())
    }

    pub(super) fn is_unlocked(self) -> bool {
        self.in_row <= 100
    }
}

/// Takes one from a quota of so many an hour, which is whole again at `whole_at`. Gives when it is whole again then.
pub(super) fn consume_quota(whole_at: Timestamp, now: Timestamp, per_hour: u64) -> Result<Timestamp, Denial> {
    const HOUR: u64 = 3_600_000;
    let after = whole_at.max(now) + Millis(HOUR / per_hour);
    if (after - now).0 > HOUR { Err(Denial::TooOften(Timestamp(after.0 - HOUR))) } else { Ok(after) }
}

/// What a group knows of an address.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct AddressRecord {
    /// Who has claimed it, and when. Whether they have it, their account says.
    pub owner: Option<(UserId, Timestamp)>,
    /// The last account that registered with it and has not confirmed it, and when that ends.
    pub newcomer: Option<(UserId, Timestamp)>,
    /// The tries of passwords, also if nobody has the address.
    pub tries: AttemptThrottle,
    pub(super) mails_whole_at: Timestamp,
}

/// Makes an account. Repeated, it changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Registration {
    /// Its id, whose home is that of the address or login.
    pub user: UserId,
    /// Name, language and mails.
    pub wishes: AccountPreferences,
    /// By what it is found.
    pub origin: Origin,
    /// Its first session.
    pub session: NewSession,
}

/// How an account begins.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Origin {
    /// With an address that a mail is to confirm. It is made whether or not somebody has the address.
    Typed(String, PasswordHash),
    /// With an address that an invitation has reached.
    Invited(String, PasswordHash),
    /// At another service.
    Login(Login),
}

/// A step in the home of an address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum AddressStep {
    /// Counts a try of a password. Answers [`Stored`](crate::Outcome::Stored) with 1 if it may be right, and else with 0.
    Try,
    /// Its owner has come in: the tries are forgotten.
    Passed,
    /// Has a link mailed to its account, three an hour at most. The answer is the same if there is none.
    Mail(Purpose),
    /// The same to this account, which wants to confirm the address or move to it.
    MailFor(UserId, Purpose),
    /// Keeps it for this account. Answers [`Stored`](crate::Outcome::Stored) with the time of the claim.
    Claim(UserId),
    /// Frees it, if it still has this claim.
    Release(UserId, Timestamp),
}

/// The first factor, which a gateway has checked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Proof {
    /// The password with this salt.
    Password([u8; 16]),
    /// A link for signing in.
    Link(u128),
    /// Another service, and whether that has asked for two factors.
    Login(AddressKey, bool),
    /// None: the factor is a passkey, which is two by itself.
    Passkey,
}

/// The second factor, which a gateway has checked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Factor {
    /// The code of this step.
    Code(u64),
    /// The recovery code with this fingerprint.
    Recovery(u128),
    /// The passkey with this id, and its count.
    Passkey(u128, u32),
}

/// A change of an account.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccountChange {
    /// Begins a session. Repeated, it changes nothing.
    SignIn(Proof, Option<Factor>, NewSession),
    /// The owner of a session has shown their password again, or a second factor.
    Prove(u64, Option<Factor>),
    /// Counts a try of a code.
    TryCode,
    /// Replaces a refresh token. If `used` is an older one, the session ends. Answers [`Stored`](crate::Outcome::Stored) with 1
    /// if `next` counts now, and else with 0.
    Refresh {
        /// Of which session.
        session: u64,
        /// The fingerprint of the token that was shown.
        used: u128,
        /// That of its successor. A retry has the same.
        next: u128,
    },
    /// Ends a session.
    SignOut(u64),
    /// Ends all sessions but this one.
    SignOutOthers(Option<u64>),
    /// Sets name, language and mails.
    Wish(AccountPreferences),
    /// Stores the fingerprint of a link that is about to be mailed to this address.
    PutLink(Purpose, u128, AddressKey),
    /// Uses a link of [`Purpose::Grant`].
    UseGrant(u128),
    /// Confirms its address by this link.
    Confirm(u128),
    /// Sets a password by this link, and ends all sessions. It confirms the address too.
    Reset(u128, PasswordHash),
    /// Sets a password, and ends all sessions but this one.
    SetPassword(PasswordHash, u64),
    /// Notes the address that its owner wants instead.
    WantAddress(String),
    /// Gives it an address that was claimed at this time, by the link that was mailed there. Without a link the account
    /// must have no address yet.
    TakeAddress(String, Timestamp, Option<u128>),
    /// Adds a login that was claimed at this time.
    AddLogin(Login, Timestamp),
    /// Removes one.
    RemoveLogin(AddressKey),
    /// Sets or removes its authenticator, from this session.
    SetAuthenticator(Option<Authenticator>, u64),
    /// Adds a passkey, from this session.
    AddPasskey(Passkey, u64),
    /// Removes one.
    RemovePasskey(u128),
    /// Replaces its recovery codes, 10 at most.
    SetRecovery(Vec<u128>),
    /// Every group has adopted this former self.
    Adopted(UserId),
    /// Removes it. Repeated, it changes nothing.
    Close,
}

/// A mail to the owner of an account. A relay makes the secret of its link, so that none enters the log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccountMail {
    /// With a link.
    Link(Purpose),
    /// Somebody has registered with the address of this account.
    Known,
    /// The account no longer has this address.
    Moved(String),
    /// Its password, or a second factor, has changed.
    Changed,
}
