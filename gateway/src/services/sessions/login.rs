//! Registration, sign-in, sessions and refresh token rotation.
//!
//! A refresh token consists of the account id, a family secret and a per-token secret. The session id is derived from
//! the family secret, so only a past holder of one of the session's tokens can trigger reuse detection and revoke it.

use super::account_store::{ShardResponses, decode_token, encode_token, extract_number, is_refusal, parse_link_token};
use super::authentication::SignedIn;
use super::service::SessionService;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::common::secret::RawSecret;
use crate::common::validation;
use crate::tokens::{AuthSource, Caller, Grant};
use std::time::Duration;
use vestibule_auth::{password, totp};
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Account, AccountChange, AccountPreferences, AddressKey, AddressStep, AuthLevel, Denial, Factor, Fingerprint,
    GetTraces, IdentityCommand, LanguageCode, NewSession, Origin, PasswordHash, Proof, Purpose, Refusal, Registration,
    Role, UserId, fingerprint,
};
use vestibule_notifications::links::{LETTERS, digit};
use vestibule_web::Language;

/// How long a sign-in waits for all groups to merge guests into the account. Unfinished merges resume later.
const GUEST_MERGE_TIMEOUT: Duration = Duration::from_secs(3);

/// The request details that accompany a sign-in.
pub(crate) struct SignInContext {
    pub(crate) key: IdempotencyKey,
    /// The browser and operating system.
    pub(crate) device: String,
    pub(crate) language: Language,
    /// The caller's identity before this sign-in.
    pub(crate) previous_caller: Option<Caller>,
    /// Whether the session may start with its second factor pending. Otherwise the request must include the code.
    pub(crate) allows_pending_factor: bool,
}

/// A new or refreshed session.
pub(crate) struct IssuedSession {
    pub(crate) user: UserId,
    pub(crate) session: u64,
    pub(crate) refresh_token: String,
    pub(crate) account: Box<Account>,
    pub(crate) strength: AuthLevel,
}

impl IssuedSession {
    /// The session's user, with a buyer's permissions.
    pub(crate) fn caller(&self) -> Caller {
        let grant = Grant::Access { role: Role::Customer, organisation: None };
        Caller {
            via: AuthSource::Session(self.user, self.session),
            ..Caller::without_staff_role(self.user, grant, false)
        }
    }
}

pub(in crate::services) fn language_code(language: Language) -> LanguageCode {
    LanguageCode::new(language.code()).unwrap_or(LanguageCode::USUAL)
}

fn session_id_of_family(family: RawSecret) -> u64 {
    family.fingerprint() as u64
}

/// Hashes a code for storage, ignoring case, dashes and spaces, and treating O as 0.
pub(in crate::services) fn hash_code(salt: &[u8], typed: &str) -> Fingerprint {
    let plain = |letter: char| {
        digit(letter).map_or(letter.to_ascii_uppercase(), |digit| char::from(LETTERS[usize::from(digit)]))
    };
    let letters: String = typed.chars().filter(|letter| *letter != '-' && !letter.is_whitespace()).map(plain).collect();
    fingerprint(&[salt, letters.as_bytes()])
}

impl SessionService {
    /// Creates an account with an unconfirmed email address. The response does not reveal whether the address is taken.
    pub(crate) async fn register_account(
        &self,
        email: &str,
        password: &str,
        name: &str,
        sign_in: &SignInContext,
    ) -> Result<IssuedSession, ServiceError> {
        validation::parse_email(email)?;
        let name = validation::parse_buyer_name(name)?;
        let email = self.ctx.cluster.account_spelling(email).await?;
        self.check_password_policy(password, &[&email, &name])?;
        self.notifications.require_email_relay(self.address_home_group(AddressKey::of_mail(&email)).await?).await?;
        let hash = self.hash_password(password).await?;
        self.create_account(Origin::Typed(email, hash), name, password, sign_in).await
    }

    /// Creates an account and its first session. `credential` is a secret that the user presented; a retry with it
    /// yields the same account.
    pub(in crate::services) async fn create_account(
        &self,
        origin: Origin,
        name: String,
        credential: &str,
        sign_in: &SignInContext,
    ) -> Result<IssuedSession, ServiceError> {
        let key = match &origin {
            Origin::Typed(email, _) | Origin::Invited(email, _) => AddressKey::of_mail(email),
            Origin::Login(login) => login.key,
        };
        let parts: &[&[u8]] = &[b"register", &key.0.to_be_bytes(), credential.as_bytes()];
        let home = self.address_home_group(key).await?;
        let [random, _] = self.derive_secrets(&sign_in.key.step("user"), parts).await?;
        let user = UserId::of_account(home, random.expose());
        let (session, token) = self.prepare_session(user, parts, sign_in).await?;
        let id = session.id;
        let wishes =
            AccountPreferences { name, language: language_code(sign_in.language), reminders: true, messages: true };
        self.send_identity_command(home, IdentityCommand::Register(Registration { user, wishes, origin, session }))
            .await?;
        self.load_issued_session(user, id, token).await
    }

    /// Signs in with a password, and with the code if the account has an authenticator.
    pub(crate) async fn log_in_by_password(
        &self,
        email: &str,
        password: &str,
        code: Option<&str>,
        sign_in: &SignInContext,
    ) -> Result<IssuedSession, ServiceError> {
        validation::parse_stored_email(email).map_err(|_| Denial::Credentials)?;
        let key = AddressKey::of_mail(&self.ctx.cluster.account_spelling(email).await?);
        let turn = self.password_pool().turn()?;
        let is_attempt_allowed = extract_number(self.send_address_step(key, AddressStep::Try).await?)? == 1;
        let record = self.ctx.cluster.address(key).await?;
        // Always look up and hash for both accounts, so that timing does not reveal whether the address is registered.
        let nobody = UserId::of_account(self.address_home_group(key).await?, 0);
        let [owner, newcomer] = [record.owner, record.newcomer].map(|it| it.map_or(nobody, |(user, _)| user));
        let (of_owner, of_newcomer) = futures::try_join!(self.read_account(owner), self.read_account(newcomer))?;
        let has_it =
            |account: &Account| is_attempt_allowed && account.email.as_deref().map(AddressKey::of_mail) == Some(key);
        let mut found =
            [(owner, of_owner), (newcomer, of_newcomer)].map(|(user, it)| Some((user, it.filter(|it| has_it(it))?)));
        let hashes = [0, 1].map(|at| found[at].as_ref().and_then(|(_, account)| account.password.clone()));
        let at = turn.find(password, hashes).await?.ok_or(Denial::Credentials)?;
        let (user, account) = found[at].take().ok_or(Denial::Credentials)?;
        // Anyone can register with an address, so signing in to such an account must not reset the login throttle of
        // the real owner.
        if at == 0 || record.owner.is_none() {
            self.send_address_step(key, AddressStep::Passed).await?;
        }
        let proof = Proof::Password(account.password.as_ref().ok_or(Denial::Credentials)?.salt);
        let factor = self.sign_in_second_factor(user, &account, code, sign_in).await?;
        self.open_session(user, (proof, factor), password, sign_in).await
    }

    /// Emails a magic link or password reset link if an account has this address.
    pub(crate) async fn request_email_link(&self, email: &str, purpose: Purpose) -> Result<(), ServiceError> {
        validation::parse_stored_email(email)?;
        let _permit = self.link_requests.try_acquire().map_err(|_| password::Busy)?;
        let key = AddressKey::of_mail(&self.ctx.cluster.account_spelling(email).await?);
        self.notifications.require_email_relay(self.address_home_group(key).await?).await?;
        self.send_address_step(key, AddressStep::Mail(purpose)).await.map(drop)
    }

    /// Returns the account of an emailed link that is still valid.
    pub(crate) async fn verify_email_link(
        &self,
        token: &str,
        purpose: Purpose,
    ) -> Result<(UserId, Box<Account>), ServiceError> {
        let (user, secret) = parse_link_token(token)?;
        let account =
            self.read_account(user).await?.filter(|account| account.has_link(purpose, secret, self.ctx.clock.now()));
        Ok((user, account.ok_or(ServiceError::SignInLinkExpired)?))
    }

    pub(crate) async fn log_in_by_magic_link(
        &self,
        token: &str,
        code: Option<&str>,
        sign_in: &SignInContext,
    ) -> Result<IssuedSession, ServiceError> {
        let (user, secret) = parse_link_token(token)?;
        let account = self.read_account(user).await?.ok_or(ServiceError::SignInLinkExpired)?;
        let works = account.has_link(Purpose::SignIn, secret, self.ctx.clock.now());
        // An invalid link may mean that this is a retry, so let the engine decide.
        let factor = if works { self.sign_in_second_factor(user, &account, code, sign_in).await? } else { None };
        let issued = self.open_session(user, (Proof::Link(secret), factor), token, sign_in).await?;
        self.reset_login_throttle(&account).await;
        Ok(issued)
    }

    /// The second factor that comes with a sign-in.
    async fn sign_in_second_factor(
        &self,
        user: UserId,
        account: &Account,
        code: Option<&str>,
        sign_in: &SignInContext,
    ) -> Result<Option<Factor>, ServiceError> {
        match code.filter(|_| account.has_factor()) {
            Some(code) => self.parse_second_factor_code(user, account, code).await.map(Some),
            None if account.authenticator.is_some() && !sign_in.allows_pending_factor => {
                Err(ServiceError::SecondFactor)
            }
            None => Ok(None),
        }
    }

    /// Resets the count of failed password attempts after the user has authenticated.
    pub(in crate::services) async fn reset_login_throttle(&self, account: &Account) {
        if let Some(email) = account.email.as_deref() {
            let _ = self.send_address_step(AddressKey::of_mail(email), AddressStep::Passed).await;
        }
    }

    pub(in crate::services) async fn open_session(
        &self,
        user: UserId,
        (proof, factor): (Proof, Option<Factor>),
        credential: &str,
        sign_in: &SignInContext,
    ) -> Result<IssuedSession, ServiceError> {
        let (session, token) =
            self.prepare_session(user, &[b"sign-in", &user.0.to_be_bytes(), credential.as_bytes()], sign_in).await?;
        let id = session.id;
        self.change_account(user, AccountChange::SignIn(proof, factor, session)).await?;
        self.load_issued_session(user, id, token).await
    }

    async fn prepare_session(
        &self,
        user: UserId,
        parts: &[&[u8]],
        sign_in: &SignInContext,
    ) -> Result<(NewSession, String), ServiceError> {
        let [family, secret] = self.derive_secrets(&sign_in.key, parts).await?;
        let former = match sign_in.previous_caller.filter(|before| matches!(before.grant, Grant::Access { .. })) {
            Some(Caller { user, is_guest: true, .. }) => Some(user),
            // An unconfirmed account is merged like a guest.
            Some(Caller { via: AuthSource::Session(other, id), .. }) if other != user => {
                self.get_active_session(other, id, true).await.is_ok_and(|live| live.is_provisional).then_some(other)
            }
            _ => None,
        };
        let session = NewSession {
            id: session_id_of_family(family),
            secret: secret.fingerprint(),
            device: sign_in.device.clone(),
            former,
        };
        Ok((session, encode_token(&[user.0, family.expose(), secret.expose()])))
    }

    async fn load_issued_session(
        &self,
        user: UserId,
        session: u64,
        refresh_token: String,
    ) -> Result<IssuedSession, ServiceError> {
        let account = self.read_account(user).await?.ok_or(Denial::SessionOver)?;
        let strength = account.session(session, self.ctx.clock.now()).ok_or(Denial::SessionOver)?.strength;
        if strength != AuthLevel::Half {
            self.merge_guests(user, &account).await;
        }
        Ok(IssuedSession { user, session, refresh_token, account, strength })
    }

    /// Merges the account's former guests into it in every group. Failed merges stay listed in the account and are
    /// retried on the next call.
    pub(in crate::services) async fn merge_guests(&self, heir: UserId, account: &Account) {
        let one = async |former: UserId| {
            let ShardResponses { answers, mut is_complete } =
                self.query_identity_shards(GetTraces(former), Consistency::Linearizable).await?;
            for (group, showtimes) in answers {
                if !showtimes.is_empty() {
                    let adopted =
                        self.send_identity_command(group, IdentityCommand::Adopt { former, heir, showtimes }).await;
                    is_complete &= !adopted.is_err_and(|error| !matches!(error, ServiceError::Refused { .. }));
                }
            }
            if is_complete { self.change_account(heir, AccountChange::Adopted(former)).await.map(drop) } else { Ok(()) }
        };
        let all = futures::future::join_all(account.formers.iter().map(|former| one(*former)));
        let _ = tokio::time::timeout(GUEST_MERGE_TIMEOUT + self.ctx.config.read_timeout, all).await;
    }

    /// Returns a refresh token's session without consuming the token.
    pub(crate) async fn peek_refresh_token(&self, token: &str) -> Result<Caller, ServiceError> {
        let [user, family, _] = decode_token(token).ok_or(Denial::SessionOver)?;
        let user = UserId(user);
        let grant = Grant::Access { role: Role::Customer, organisation: None };
        let account = self.read_account(user).await?.ok_or(Denial::SessionOver)?;
        let id = session_id_of_family(RawSecret::new(family));
        let session = account.session(id, self.ctx.clock.now()).ok_or(Denial::SessionOver)?;
        Ok(Caller { via: AuthSource::Session(user, session.id), ..Caller::without_staff_role(user, grant, false) })
    }

    /// Exchanges a refresh token for a new one. Reusing a token revokes its session, unless the idempotency key is the
    /// same.
    pub(crate) async fn rotate_refresh_token(
        &self,
        token: &str,
        key: &IdempotencyKey,
    ) -> Result<IssuedSession, ServiceError> {
        let (user, session) = self.peek_refresh_token(token).await?.session()?;
        let [_, family, used] = decode_token::<3>(token).ok_or(Denial::SessionOver)?.map(RawSecret::new);
        // Not derived from the token signing keys, which may be rotated before a retry.
        let next = RawSecret::new(
            key.required().map_or_else(|_| self.ctx.ids.draw(), |key| fingerprint(&[token.as_bytes(), key.as_bytes()])),
        );
        let change = AccountChange::Refresh { session, used: used.fingerprint(), next: next.fingerprint() };
        if extract_number(self.change_account(user, change).await?)? == 0 {
            self.active.evict(&(user, session));
            tracing::info!(event = "refresh_token_reused", %user, "refresh token reuse detected; session revoked");
            return Err(Denial::SessionOver.into());
        }
        self.load_issued_session(user, session, encode_token(&[user.0, family.expose(), next.expose()])).await
    }

    /// Ends the given session of the caller's account, or the current session if `which` is `None`.
    pub(crate) async fn end_session(&self, caller: Caller, which: Option<u64>) -> Result<(), ServiceError> {
        let (user, own) = caller.session()?;
        if which.is_some() {
            self.get_own_account(caller).await?;
        }
        let id = which.unwrap_or(own);
        match self.change_account(user, AccountChange::SignOut(id)).await {
            Err(error) if !is_refusal(&error, Denial::SessionOver) => return Err(error),
            _ => self.active.evict(&(user, id)),
        }
        Ok(())
    }

    /// Ends all other sessions of the caller's account.
    pub(crate) async fn end_other_sessions(&self, caller: Caller) -> Result<(), ServiceError> {
        let SignedIn { user, session: own, account } = self.get_own_account(caller).await?;
        self.change_account(user, AccountChange::SignOutOthers(Some(own))).await?;
        self.evict_cached_sessions(user, &account);
        Ok(())
    }

    /// Ends all sessions of the account with this email address. For operators.
    pub(crate) async fn end_sessions_by_email(&self, email: &str) -> Result<(), ServiceError> {
        validation::parse_stored_email(email)?;
        let key = AddressKey::of_mail(&self.ctx.cluster.account_spelling(email).await?);
        let (user, account) = self.find_address_owner(key).await?.ok_or(Refusal::NoSuchUser)?;
        self.change_account(user, AccountChange::SignOutOthers(None)).await?;
        self.evict_cached_sessions(user, &account);
        Ok(())
    }

    pub(in crate::services) fn evict_cached_sessions(&self, user: UserId, account: &Account) {
        account.sessions.iter().for_each(|session| self.active.evict(&(user, session.id)));
    }

    pub(in crate::services) fn check_password_policy(
        &self,
        password: &str,
        names: &[&str],
    ) -> Result<(), ServiceError> {
        let site = self.ctx.site();
        let host = site.origin.split(['/', ':']).nth(3).unwrap_or_default();
        Ok(password::check(password, &[names, &[host], &host.split('.').collect::<Vec<_>>()].concat())?)
    }

    pub(in crate::services) async fn hash_password(&self, password: &str) -> Result<PasswordHash, ServiceError> {
        Ok(self.password_pool().turn()?.hash(password, self.ctx.ids.draw().to_be_bytes()).await?)
    }

    /// Interprets the input as a TOTP code, or failing that as a recovery code. Counts towards the attempt limit.
    pub(in crate::services) async fn parse_second_factor_code(
        &self,
        user: UserId,
        account: &Account,
        typed: &str,
    ) -> Result<Factor, ServiceError> {
        self.change_account(user, AccountChange::TryCode).await?;
        let step =
            account.authenticator.as_ref().and_then(|it| totp::step_of(&it.secret, typed, self.ctx.tokens.now_secs()));
        Ok(step.map_or_else(|| Factor::Recovery(hash_code(&user.0.to_be_bytes(), typed)), Factor::Code))
    }
}
