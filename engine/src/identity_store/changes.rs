//! Applies each [`AccountChange`] to a copy of the account, which is discarded if the change is refused.
//!
//! A session that still awaits its second factor lasts ten minutes, and cannot change a password or a factor. A new
//! password ends the account's other sessions and links.
//!
//! A sign-in must be retried under the same request id. Otherwise a delayed attempt could restart a session that has
//! ended.

use crate::identity::*;
use crate::protocol::identity::account_details::CREDENTIAL_ID_LEN_MAX;
use crate::protocol::validation::{check_capacity, check_email, check_text};
use crate::{Denial, Fingerprint, Millis, Outcome, Refusal, Rules, Timestamp};

const SESSIONS_MAX: usize = 20;
const LINKS_MAX: usize = 8;
pub(crate) const LOGINS_MAX: usize = 8;
const MERGED_GUESTS_MAX: usize = 8;
pub(crate) const RECOVERY_MAX: usize = 10;
/// The maximum size of a passkey's public key, in bytes.
pub(crate) const PASSKEY_LEN_MAX: usize = 2_048;

pub(super) fn check_preferences(preferences: &AccountPreferences) -> Result<(), Refusal> {
    check_text("name", &preferences.name, 0, 400)?;
    if preferences.language.is_valid() {
        Ok(())
    } else {
        Err(Refusal::out_of_bounds("language", "it is not two small letters"))
    }
}

pub(super) fn check_login(login: &Login) -> Result<(), Refusal> {
    check_text("provider", &login.provider, 1, 40)
}

/// Appends an item and evicts the oldest beyond `max`.
fn push_bounded<T>(list: &mut Vec<T>, item: T, max: usize) {
    list.push(item);
    list.drain(..list.len().saturating_sub(max));
}

pub(super) fn begin_session(
    account: &mut Account,
    new: &NewSession,
    strength: AuthLevel,
    now: Timestamp,
) -> Result<(), Refusal> {
    let NewSession { id, secret, device, former } = new.clone();
    check_text("device", &device, 0, 60)?;
    let sessions = &mut account.sessions;
    // An attacker who has only the password must not be able to evict fully authenticated sessions.
    while sessions.len() >= SESSIONS_MAX + usize::from(strength == AuthLevel::Half) {
        let weight = |at: &usize| (sessions[*at].strength != AuthLevel::Half, sessions[*at].used_at);
        sessions.remove((0..sessions.len()).min_by_key(weight).unwrap_or(0));
    }
    sessions.push(Session { id, secret, strength, device, began_at: now, proved_at: now, used_at: now });
    if let Some(former) = former.filter(|former| !account.formers.contains(former)) {
        push_bounded(&mut account.formers, former, MERGED_GUESTS_MAX);
    }
    Ok(())
}

fn check_claim(claimed_at: Timestamp, now: Timestamp) -> Result<(), Refusal> {
    if now <= claimed_at + ADDRESS_CLAIM_TTL { Ok(()) } else { Err(Refusal::NoSuchSignIn) }
}

impl Account {
    pub(super) fn change(
        &mut self,
        change: &AccountChange,
        now: Timestamp,
        rules: Rules,
    ) -> Result<(Outcome, Option<AccountMail>), Refusal> {
        self.sessions.retain(|session| now < session.ends_at());
        self.links.retain(|link| now < link.ends_at);
        let mut mail = None;
        match change {
            AccountChange::SignIn(proof, factor, new) => self.sign_in(proof, factor.as_ref(), new, now)?,
            AccountChange::Prove(session, factor) => self.reauthenticate(*session, factor.as_ref(), now)?,
            AccountChange::TryCode => self.code_tries.record_attempt(now)?,
            &AccountChange::Refresh { session, used, next } => {
                return Ok((Outcome::Stored { version: self.refresh(session, used, next, now)?.into() }, None));
            }
            AccountChange::SignOut(id) => self.sessions.retain(|session| session.id != *id),
            AccountChange::SignOutOthers(kept) => self.sessions.retain(|session| Some(session.id) == *kept),
            AccountChange::Wish(preferences) => {
                self.wishes = check_preferences(preferences).map(|()| preferences.clone())?
            }
            AccountChange::PatchPreferences(patch) => {
                let preferences = patch.apply(&self.wishes)?;
                check_preferences(&preferences)?;
                self.wishes = preferences;
            }
            &AccountChange::PutLink(purpose, secret, to) => self.put_link(purpose, secret, to, now)?,
            &AccountChange::UseGrant(secret) => self.use_link(Purpose::Grant, secret)?,
            &AccountChange::Confirm(link) => {
                self.is_confirmed = self.use_link(Purpose::Confirm, link).map(|()| true)?
            }
            AccountChange::Reset(link, password) => {
                self.use_link(Purpose::Reset, *link)?;
                mail = self.set_password(password, None);
                self.is_confirmed = true;
            }
            AccountChange::SetPassword(password, kept) => {
                self.check_session(*kept)?;
                mail = self.set_password(password, Some(*kept));
            }
            AccountChange::WantAddress(email) => {
                if !rules.corrects_unconfirmed_addresses {
                    self.require_verified()?;
                }
                self.new_email = Some(check_email(email).map(|()| email.clone())?);
                self.links.retain(|link| link.purpose != Purpose::Move);
                // A mistyped address may be a stranger's, who must not take the account over with a reset link.
                if self.corrected_email().is_some() {
                    self.links.clear();
                }
            }
            AccountChange::TakeAddress(email, claimed_at, link) => {
                check_claim(*claimed_at, now)?;
                mail = self.take_address(email, *link)?;
            }
            AccountChange::AddLogin(login, claimed_at) => {
                check_login(login).and(check_claim(*claimed_at, now)).and(self.require_verified())?;
                self.logins.retain(|other| other.key != login.key);
                check_capacity("sign-ins of the account", self.logins.len(), LOGINS_MAX)?;
                self.logins.push(login.clone());
                mail = Some(AccountMail::Changed);
            }
            AccountChange::RemoveLogin(key) => {
                self.logins.retain(|login| login.key != *key);
                self.require_verified().map_err(|_| Denial::LastSignInMethod)?;
            }
            AccountChange::SetAuthenticator(authenticator, session) => {
                self.check_session(*session)?;
                self.authenticator.clone_from(authenticator);
                mail = self.factors_changed(authenticator.as_ref().map(|_| *session), now)?;
            }
            AccountChange::AddPasskey(passkey, session) => {
                check_text("device", &passkey.device, 0, 60)?;
                check_capacity("bytes of a passkey", passkey.key.len(), PASSKEY_LEN_MAX + 1)?;
                self.check_session(*session)?;
                self.passkeys.retain(|other| other.id != passkey.id);
                check_capacity("passkeys of the account", self.passkeys.len(), PASSKEYS_MAX)?;
                self.passkeys.push(Passkey { added_at: now, ..passkey.clone() });
                mail = self.factors_changed(Some(*session), now)?;
            }
            AccountChange::RemovePasskey(id) => {
                self.passkeys.retain(|passkey| passkey.id != *id);
                mail = self.factors_changed(None, now)?;
            }
            AccountChange::SetRecovery(codes) => {
                check_capacity("recovery codes", codes.len(), RECOVERY_MAX + 1).and(self.require_verified())?;
                self.recovery.clone_from(codes);
            }
            AccountChange::Adopted(former) => self.formers.retain(|other| other != former),
            AccountChange::SetCredentialId(id) if id.len() > CREDENTIAL_ID_LEN_MAX => {
                return Err(Refusal::out_of_bounds("id", "a credential id has at most 1023 bytes"));
            }
            AccountChange::ResetFactors => {
                self.authenticator = None;
                self.code_tries = AttemptThrottle::default();
                self.passkeys.clear();
                self.sessions.clear();
                self.links.clear();
                mail = self.factors_changed(None, now)?;
            }
            AccountChange::SetCredentialId(_) | AccountChange::Close => {}
        }
        Ok((Outcome::Done, mail))
    }

    /// Refuses to add credentials to an unverified account, which the real owner of the address may still take over.
    fn require_verified(&self) -> Result<(), Refusal> {
        self.ends_at().map_or(Ok(()), |_| Err(Refusal::out_of_bounds("email", "it is not confirmed yet")))
    }

    fn session_mut(&mut self, id: u64) -> Result<&mut Session, Denial> {
        self.sessions.iter_mut().find(|session| session.id == id).ok_or(Denial::SessionOver)
    }

    /// Refuses a session that has ended or still needs its second factor.
    fn check_session(&mut self, id: u64) -> Result<(), Denial> {
        if self.session_mut(id)?.strength == AuthLevel::Half { Err(Denial::Credentials) } else { Ok(()) }
    }

    fn sign_in(
        &mut self,
        proof: &Proof,
        factor: Option<&Factor>,
        new: &NewSession,
        now: Timestamp,
    ) -> Result<(), Refusal> {
        // A retry cannot be verified again, because its link or code is consumed. It must present the same secret
        // instead.
        if let Ok(session) = self.session_mut(new.id) {
            return if session.secret == new.secret { Ok(()) } else { Err(Denial::Credentials.into()) };
        }
        let holds = match *proof {
            Proof::Password(salt) => self.password.as_ref().is_some_and(|password| password.salt == salt),
            Proof::Link(secret) => self.use_link(Purpose::SignIn, secret).map(|()| true)?,
            Proof::Login(key, _) => self.logins.iter().any(|login| login.key == key),
            Proof::Passkey => matches!(factor, Some(Factor::Passkey(..))),
        };
        let strength = match factor {
            _ if !holds => return Err(Denial::Credentials.into()),
            Some(factor) => self.use_factor(factor).map(|()| AuthLevel::Double)?,
            None if matches!(proof, Proof::Login(_, true)) => AuthLevel::Double,
            None if self.authenticator.is_some() => AuthLevel::Half,
            None => AuthLevel::Single,
        };
        begin_session(self, new, strength, now)
    }

    fn reauthenticate(&mut self, id: u64, factor: Option<&Factor>, now: Timestamp) -> Result<(), Denial> {
        match factor {
            Some(factor) => self.use_factor(factor)?,
            None if self.has_factor() => return Err(Denial::Credentials),
            None => {}
        }
        let session = self.session_mut(id)?;
        session.proved_at = now;
        session.used_at = now;
        session.strength = if factor.is_some() { AuthLevel::Double } else { AuthLevel::Single };
        Ok(())
    }

    /// Prevents replay: each code and each passkey counter value is accepted once.
    fn use_factor(&mut self, factor: &Factor) -> Result<(), Denial> {
        let may_guess = self.code_tries.is_unlocked();
        match *factor {
            Factor::Code(step) => {
                let authenticator = self.authenticator.as_mut().filter(|it| it.step < step && may_guess);
                authenticator.ok_or(Denial::Credentials)?.step = step;
            }
            Factor::Recovery(code) => {
                let at = self.recovery.iter().position(|other| *other == code).ok_or(Denial::Credentials)?;
                self.recovery.remove(at);
            }
            Factor::Passkey(id, count) => {
                let is_it = |it: &&mut Passkey| it.id == id && (it.count < count || it.count == 0);
                self.passkeys.iter_mut().find(is_it).ok_or(Denial::Credentials)?.count = count;
            }
        }
        self.code_tries = AttemptThrottle::default();
        Ok(())
    }

    /// Rotates the refresh token. Returns whether the session is still valid.
    fn refresh(&mut self, id: u64, used: Fingerprint, next: Fingerprint, now: Timestamp) -> Result<bool, Denial> {
        let session = self.session_mut(id)?;
        let goes_on = [used, next].contains(&session.secret) && session.strength != AuthLevel::Half;
        session.secret = next;
        session.used_at = now;
        self.sessions.retain(|session| goes_on || session.id != id);
        Ok(goes_on)
    }

    fn put_link(
        &mut self,
        purpose: Purpose,
        secret: Fingerprint,
        to: AddressKey,
        now: Timestamp,
    ) -> Result<(), Refusal> {
        let (minutes, address) = match purpose {
            Purpose::Confirm if self.is_confirmed => (24 * 60, None),
            Purpose::Confirm | Purpose::Reset if self.corrected_email().is_some() => (0, None),
            Purpose::Confirm => (24 * 60, self.email.as_deref()),
            Purpose::SignIn => (10, self.confirmed()),
            Purpose::Reset => (30, self.email.as_deref()),
            Purpose::Move => (24 * 60, self.new_email.as_deref()),
            Purpose::Grant => (1, None),
        };
        if purpose != Purpose::Grant && address.map(AddressKey::of_mail) != Some(to) {
            return Err(Denial::OtherAddress.into());
        }
        push_bounded(
            &mut self.links,
            Link { purpose, secret, ends_at: now + Millis::from_secs(60 * minutes) },
            LINKS_MAX,
        );
        Ok(())
    }

    /// Consumes a link and invalidates the others with the same purpose, except for OAuth grants.
    fn use_link(&mut self, purpose: Purpose, secret: Fingerprint) -> Result<(), Refusal> {
        self.links.iter().find(|link| (link.purpose, link.secret) == (purpose, secret)).ok_or(Refusal::NoSuchSignIn)?;
        self.links.retain(|link| link.purpose != purpose || (purpose == Purpose::Grant && link.secret != secret));
        Ok(())
    }

    fn set_password(&mut self, password: &PasswordHash, kept: Option<u64>) -> Option<AccountMail> {
        self.password = Some(password.clone());
        self.sessions.retain(|session| Some(session.id) == kept);
        self.links.retain(|link| link.purpose == Purpose::Confirm);
        self.new_email = None;
        Some(AccountMail::Changed)
    }

    fn take_address(&mut self, email: &str, link: Option<Fingerprint>) -> Result<Option<AccountMail>, Refusal> {
        check_email(email)?;
        let is_allowed = match link {
            Some(link) => self.use_link(Purpose::Move, link).map(|()| self.new_email.as_deref() == Some(email))?,
            None => self.email.is_none(),
        };
        if !is_allowed {
            return Err(Denial::OtherAddress.into());
        }
        self.is_confirmed = true;
        self.new_email = None;
        // Outstanding links were sent to the old address.
        self.links.clear();
        Ok(self.email.replace(email.to_owned()).map(AccountMail::Moved))
    }

    /// Updates the account after its second factors change. `verified_session` is the session that added a factor, and
    /// thereby verified it.
    fn factors_changed(
        &mut self,
        verified_session: Option<u64>,
        now: Timestamp,
    ) -> Result<Option<AccountMail>, Refusal> {
        self.require_verified()?;
        if let Some(id) = verified_session {
            let session = self.session_mut(id)?;
            session.strength = AuthLevel::Double;
            session.proved_at = now;
            session.used_at = now;
        }
        if !self.has_factor() {
            self.recovery.clear();
            self.sessions.iter_mut().for_each(|session| session.strength = session.strength.min(AuthLevel::Single));
        }
        Ok(Some(AccountMail::Changed))
    }
}
