//! User accounts: credentials, sessions, and the commands that change them.

use crate::email_address::{is_plain, keeps_domain};
use crate::mailbox::{inbox, mailbox};
use crate::protocol::patch::patchable;
use crate::{
    Denial, Fingerprint, GroupId, LanguageCode, Millis, Patch, Timestamp, UserId, canonical_email, fingerprint,
};
use serde::{Deserialize, Serialize};

/// The maximum lifetime of a session. An account whose email address is never confirmed expires after the same time.
pub const ACCOUNT_SESSION_TTL: Millis = Millis::from_secs(30 * 24 * 60 * 60);
/// How long an account's claim (reservation) of an email address or login stays valid.
pub(crate) const ADDRESS_CLAIM_TTL: Millis = Millis::from_secs(5 * 60);
/// The maximum number of passkeys per account.
pub(crate) const PASSKEYS_MAX: usize = 10;

/// Marks an id as an account's. A random guest id matches with a probability of about 10^-12.
const ACCOUNT_ID_MARKER: u128 = 0xac_c0de_5eed;

impl UserId {
    /// Builds an account id: the home group in the top 16 bits, a marker, and 72 random bits.
    pub const fn of_account(home: GroupId, random: u128) -> Self {
        Self((home.0 as u128 & 0xffff) << 112 | ACCOUNT_ID_MARKER << 72 | random & ((1 << 72) - 1))
    }

    /// The group that stores the account, or `None` if this is not an account id.
    pub const fn home(self) -> Option<GroupId> {
        let is_marked = self.0 >> 72 & ((1 << 40) - 1) == ACCOUNT_ID_MARKER && self.0 >> 112 > 0;
        if is_marked { Some(GroupId((self.0 >> 112) as u32)) } else { None }
    }
}

/// The lookup key of an account: a hash of an email address or of an external login.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct AddressKey(pub u128);

impl AddressKey {
    /// The key of a [normalised](crate::CountAddresses) email address.
    pub fn of_mail(email: &str) -> Self {
        Self(u128::from_be_bytes(mailbox(email)))
    }

    /// Like [`of_mail`](Self::of_mail), but equal for all spellings of one Gmail address. It tells people apart in a
    /// sale, and never finds an account.
    pub fn of_inbox(email: &str) -> Self {
        Self(u128::from_be_bytes(inbox(email)))
    }

    /// The key of an identity provider's issuer and subject.
    pub fn of_login(issuer: &str, subject: &str) -> Self {
        Self(fingerprint(&[b"login", issuer.as_bytes(), subject.as_bytes()]))
    }

    /// The group that stores this key's owner, given the number of account groups.
    pub fn home(self, groups: u32) -> GroupId {
        GroupId(1 + (self.0 % u128::from(groups.max(1))) as u32)
    }
}

/// A user account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Account {
    /// The email address. Accounts created through an identity provider may have none.
    pub email: Option<String>,
    /// Whether the address is verified. Only then can the account be looked up by it.
    pub is_confirmed: bool,
    /// A requested new address that awaits confirmation.
    pub new_email: Option<String>,
    /// Name, language and email preferences.
    pub wishes: AccountPreferences,
    /// The creation time.
    pub created_at: Timestamp,
    /// `None` for a passwordless account.
    pub password: Option<PasswordHash>,
    /// The TOTP authenticator.
    pub authenticator: Option<Authenticator>,
    /// Passkeys, oldest first.
    pub passkeys: Vec<Passkey>,
    /// The fingerprints of the recovery codes that are left.
    pub recovery: Vec<Fingerprint>,
    /// The rate limit on second-factor code attempts.
    pub code_tries: AttemptThrottle,
    /// Linked logins at identity providers.
    pub logins: Vec<Login>,
    /// Sessions, oldest first. Some may have expired.
    pub sessions: Vec<Session>,
    /// Unused single-use links.
    pub links: Vec<Link>,
    /// The user's earlier guest ids, until every group has [merged](crate::IdentityCommand::Adopt) them into this
    /// account.
    pub formers: Vec<UserId>,
}

impl Account {
    /// The expiry time. Only accounts with neither a confirmed address nor an external login expire.
    pub fn ends_at(&self) -> Option<Timestamp> {
        (!self.is_confirmed && self.logins.is_empty()).then(|| self.created_at + ACCOUNT_SESSION_TTL)
    }

    /// The email address, if confirmed.
    pub fn confirmed(&self) -> Option<&str> {
        if self.is_confirmed { self.email.as_deref() } else { None }
    }

    /// The address that is to replace one that was never confirmed, such as a mistyped one.
    pub fn corrected_email(&self) -> Option<&str> {
        if self.is_confirmed || self.email.is_none() { None } else { self.new_email.as_deref() }
    }

    /// All lookup keys of the account.
    pub fn keys(&self) -> impl Iterator<Item = AddressKey> {
        self.confirmed().map(AddressKey::of_mail).into_iter().chain(self.logins.iter().map(|login| login.key))
    }

    /// Whether the account has a second factor.
    pub fn has_factor(&self) -> bool {
        self.authenticator.is_some() || !self.passkeys.is_empty()
    }

    /// A session that has not ended.
    pub fn session(&self, id: u64, now: Timestamp) -> Option<&Session> {
        self.sessions.iter().find(|session| session.id == id && now < session.ends_at())
    }

    /// Whether a matching, unexpired link exists.
    pub fn has_link(&self, purpose: Purpose, secret: Fingerprint, now: Timestamp) -> bool {
        self.links.iter().any(|link| (link.purpose, link.secret) == (purpose, secret) && now < link.ends_at)
    }
}

patchable! {
    /// A user's name, language and email preferences. Accounts store it, so it cannot get another field.
    pub struct AccountPreferences => PreferenceValue {
        /// At most 400 bytes.
        name: String => Name;
        /// The language of emails.
        language: LanguageCode => Language;
        /// Whether to send a reminder the day before a showtime.
        reminders: bool => Reminders;
        /// Whether to send organisers' announcements.
        messages: bool => Messages;
    }
}

/// An Argon2id password hash, with a parallelism of 1.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PasswordHash {
    /// The memory cost in KiB.
    pub memory: u32,
    /// The number of iterations.
    pub passes: u32,
    /// The random salt.
    pub salt: [u8; 16],
    /// The hash.
    pub hash: [u8; 32],
}

/// A TOTP authenticator (RFC 6238).
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Authenticator {
    /// The shared secret.
    pub secret: [u8; 20],
    /// The time step of the last code used, to prevent replay.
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

/// The public part of a WebAuthn passkey.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Passkey {
    /// The fingerprint of its credential id.
    pub id: u128,
    /// The public key in COSE format, at most 2 KiB.
    pub key: Vec<u8>,
    /// The signature counter; 0 if the authenticator has none.
    pub count: u32,
    /// The device on which the passkey was created, at most 60 bytes.
    pub device: String,
    /// When the passkey was added.
    pub added_at: Timestamp,
}

/// A login at an external identity provider.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Login {
    /// Issuer and subject.
    pub key: AddressKey,
    /// The provider's name in the gateway settings, 1 to 40 bytes.
    pub provider: String,
}

/// The authentication level of a session.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum AuthLevel {
    /// The first factor is verified, but a required code is still pending. Grants no access.
    Half,
    /// One factor.
    Single,
    /// Two factors.
    Double,
}

/// A login session and its refresh token family.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Session {
    /// The session id, derived from a secret that all of its refresh tokens share.
    pub id: u64,
    /// The fingerprint of the only valid refresh token.
    pub secret: Fingerprint,
    /// The authentication level.
    pub strength: AuthLevel,
    /// The browser and operating system.
    pub device: String,
    /// When the session began.
    pub began_at: Timestamp,
    /// When the user last authenticated.
    pub proved_at: Timestamp,
    /// The time of the last authentication or refresh.
    pub used_at: Timestamp,
}

impl Session {
    /// The expiry time.
    pub fn ends_at(&self) -> Timestamp {
        self.began_at + if self.strength == AuthLevel::Half { Millis::from_secs(10 * 60) } else { ACCOUNT_SESSION_TTL }
    }
}

/// A session to create. Beyond 20 sessions, the least recently used is evicted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewSession {
    /// See [`Session::id`].
    pub id: u64,
    /// See [`Session::secret`].
    pub secret: Fingerprint,
    /// At most 60 bytes.
    pub device: String,
    /// See [`Account::formers`].
    pub former: Option<UserId>,
}

/// The purpose of a single-use link.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Purpose {
    /// Confirms the address of a new account. Valid for a day.
    Confirm,
    /// A magic link for signing in. Valid for ten minutes.
    SignIn,
    /// Resets the password. Valid for half an hour.
    Reset,
    /// Confirms a change of address. Valid for a day.
    Move,
    /// An OAuth authorisation code. Valid for a minute.
    Grant,
}

/// The secret of a single-use link.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    /// The purpose.
    pub purpose: Purpose,
    /// The fingerprint of the secret.
    pub secret: Fingerprint,
    /// The expiry time.
    pub ends_at: Timestamp,
}

/// A rate limit on failed attempts: a burst of ten, then one every six minutes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AttemptThrottle {
    pub(crate) whole_at: Timestamp,
    in_row: u8,
}

impl AttemptThrottle {
    /// Counts an attempt before its result is known, so that concurrent attempts count too. After 100 consecutive
    /// failures, every attempt is rejected until the owner signs in by another method.
    pub(crate) fn record_attempt(&mut self, now: Timestamp) -> Result<(), Denial> {
        let full_at = consume_quota(self.whole_at, now, 10)?;
        *self = Self { whole_at: full_at, in_row: self.in_row.saturating_add(1) };
        Ok(())
    }

    pub(crate) fn is_unlocked(self) -> bool {
        self.in_row <= 100
    }
}

/// Takes one token from an hourly token bucket. `full_at` is when the bucket will be full again, and the result is its
/// new value.
pub(crate) fn consume_quota(full_at: Timestamp, now: Timestamp, per_hour: u64) -> Result<Timestamp, Denial> {
    const HOUR: u64 = 3_600_000;
    let after = full_at.max(now) + Millis(HOUR / per_hour);
    if (after - now).0 > HOUR { Err(Denial::TooOften(Timestamp(after.0 - HOUR))) } else { Ok(after) }
}

/// The ownership and rate limits of an address.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddressRecord {
    /// The account that claimed the address, and when. The account itself records whether the claim was completed.
    pub owner: Option<(UserId, Timestamp)>,
    /// The latest unconfirmed account registered with the address, and its expiry time. If there is none, an account
    /// that asks to change to the address takes this place.
    pub newcomer: Option<(UserId, Timestamp)>,
    /// The rate limit on password attempts. It applies even if no account has the address.
    pub tries: AttemptThrottle,
    pub(crate) mails_whole_at: Timestamp,
}

/// Creates an account. Idempotent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Registration {
    /// The account id, which must have the same home group as the address or login.
    pub user: UserId,
    /// Name, language and email preferences.
    pub wishes: AccountPreferences,
    /// The initial credentials.
    pub origin: Origin,
    /// Its first session.
    pub session: NewSession,
}

/// The registration method of an account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Origin {
    /// An address that still needs confirming by email. The account is created even if the address is already taken.
    Typed(String, PasswordHash),
    /// An address verified by an invitation.
    Invited(String, PasswordHash),
    /// A login at an identity provider.
    Login(Login),
}

/// An operation on an address, applied in its home group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum AddressStep {
    /// Counts a password attempt. Returns [`Stored`](crate::Outcome::Stored) with 1 if the attempt is allowed to
    /// succeed, or 0 if the address is locked out.
    Try,
    /// Resets the attempt counter after a successful sign-in.
    Passed,
    /// Emails a link to the address's account, at most three per hour. The reply does not reveal whether an account
    /// exists.
    Mail(Purpose),
    /// Like `Mail`, but for a given account that is confirming the address or changing to it. These emails share a
    /// second quota with registrations.
    MailFor(UserId, Purpose),
    /// Reserves the address for this account. Returns [`Stored`](crate::Outcome::Stored) with the time of the claim.
    Claim(UserId),
    /// Releases the address, if this claim is still current.
    Release(UserId, Timestamp),
}

/// The first factor, which a gateway has checked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Proof {
    /// The password with this salt.
    Password([u8; 16]),
    /// A magic link.
    Link(Fingerprint),
    /// An external login, and whether the identity provider required two factors.
    Login(AddressKey, bool),
    /// No separate first factor: a passkey counts as two factors.
    Passkey,
}

/// The second factor, which a gateway has checked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Factor {
    /// The TOTP code of this time step.
    Code(u64),
    /// The recovery code with this fingerprint.
    Recovery(Fingerprint),
    /// The passkey with this id, and its signature counter.
    Passkey(u128, u32),
}

/// A change of an account.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccountChange {
    /// Begins a session. Idempotent.
    SignIn(Proof, Option<Factor>, NewSession),
    /// Re-authenticates a session, by password or with a second factor.
    Prove(u64, Option<Factor>),
    /// Counts a second-factor code attempt.
    TryCode,
    /// Rotates a refresh token. Reusing an old token revokes the session. Returns [`Stored`](crate::Outcome::Stored)
    /// with 1 if `next` is now valid, otherwise 0.
    Refresh {
        /// The session.
        session: u64,
        /// The fingerprint of the presented token.
        used: Fingerprint,
        /// The fingerprint of the new token. A retry carries the same value.
        next: Fingerprint,
    },
    /// Ends a session.
    SignOut(u64),
    /// Ends all sessions but this one.
    SignOutOthers(Option<u64>),
    /// Sets the name, language and email preferences.
    Wish(AccountPreferences),
    /// Stores the fingerprint of a link that is about to be emailed to this address.
    PutLink(Purpose, Fingerprint, AddressKey),
    /// Uses a link of [`Purpose::Grant`].
    UseGrant(Fingerprint),
    /// Confirms the account's address with this link.
    Confirm(Fingerprint),
    /// Sets a new password using a reset link. This also ends all sessions and confirms the email address.
    Reset(Fingerprint, PasswordHash),
    /// Sets a password, and ends all sessions but this one.
    SetPassword(PasswordHash, u64),
    /// Records a requested change of address.
    WantAddress(String),
    /// Sets the email address, given the time at which it was claimed and its confirmation link. The link may be
    /// omitted only if the account has no address yet.
    TakeAddress(String, Timestamp, Option<Fingerprint>),
    /// Adds a login that was claimed at this time.
    AddLogin(Login, Timestamp),
    /// Removes an external login.
    RemoveLogin(AddressKey),
    /// Sets or removes the TOTP authenticator, on behalf of this session.
    SetAuthenticator(Option<Authenticator>, u64),
    /// Adds a passkey, on behalf of this session.
    AddPasskey(Passkey, u64),
    /// Removes a passkey.
    RemovePasskey(u128),
    /// Replaces the account's recovery codes with up to 10 new ones.
    SetRecovery(Vec<Fingerprint>),
    /// Records that every group has merged this guest into the account.
    Adopted(UserId),
    /// Deletes the account. Idempotent.
    Close,
    /// Stores the credential id of one of the account's passkeys. Ignored if no passkey has it. Requires level 4.
    SetCredentialId(Vec<u8>),
    /// Removes the authenticator, passkeys and recovery codes, and ends all sessions and links. Requires level 4.
    ResetFactors,
    /// Changes some of the preferences. Requires level 7.
    PatchPreferences(Patch<PreferenceValue>),
}

/// An email to an account's owner. The relay generates any link secret, so that secrets never enter the log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccountMail {
    /// A single-use link.
    Link(Purpose),
    /// A warning that somebody tried to register with this account's address.
    Known,
    /// A notification that this address was removed from the account.
    Moved(String),
    /// The password or a second factor has changed.
    Changed,
    /// Like `Link`, but only to the address with this key, whose quota has paid for the email. An account can ask for
    /// another address before the email is composed. If the account is changing to this address, the link confirms
    /// that change, whatever its purpose. Emitted from level 7 on.
    LinkTo(Purpose, AddressKey),
}

/// A hash of an order's email address, ignoring ASCII case. Unlike [`AddressKey`], it distinguishes `ann+a@` from
/// `ann@`, because some hosts assign those to different people.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ExactAddress(pub u128);

impl ExactAddress {
    /// Hashes the [canonical form](crate::canonical_email) of an email address.
    pub fn of(email: &str) -> Self {
        if is_plain(email) { Self::of_spelling(email) } else { Self::of_spelling(&canonical_email(email)) }
    }

    /// Hashes the address that an account has confirmed. If its canonical form has another domain, the account has not
    /// proved that it owns that form, so the address is hashed as it is spelt.
    pub fn of_confirmed(email: &str) -> Self {
        if is_plain(email) || !keeps_domain(email) { Self::of_spelling(email) } else { Self::of(email) }
    }

    /// Hashes an email address as it is spelt. Erasures below level 4 find only this spelling.
    pub(crate) fn of_spelling(email: &str) -> Self {
        Self(fingerprint(&[b"address", email.to_ascii_lowercase().as_bytes()]))
    }
}
