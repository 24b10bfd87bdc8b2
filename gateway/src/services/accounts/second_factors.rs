//! Two-factor authentication (2FA): TOTP authenticator apps, recovery codes and WebAuthn passkeys.

use super::service::AccountService;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::sessions::account_store::{decode_token, encode_token};
use crate::services::sessions::authentication::SignedIn;
use crate::services::sessions::login::{IssuedSession, SignInContext, hash_code};
use crate::tokens::Caller;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use vestibule_auth::{passkey, totp};
use vestibule_engine::{
    Account, AccountChange, Authenticator, Denial, Factor, Fingerprint, Millis, Passkey, Proof, UserId, fingerprint,
};
use vestibule_notifications::links::LETTERS;

/// The lifetime of a passkey challenge.
const CHALLENGE_TTL: Millis = Millis::from_secs(10 * 60);
const RECOVERY_CODES: usize = 10;
/// 80 bits.
const RECOVERY_LEN: usize = 16;

/// A browser's WebAuthn registration response, in base64url.
pub(crate) struct Attestation<'a> {
    pub(crate) challenge: &'a str,
    pub(crate) client_data: &'a str,
    pub(crate) attestation: &'a str,
}

/// A browser's WebAuthn authentication response, in base64url.
pub(crate) struct Assertion<'a> {
    pub(crate) challenge: &'a str,
    pub(crate) id: &'a str,
    pub(crate) client_data: &'a str,
    pub(crate) authenticator_data: &'a str,
    pub(crate) signature: &'a str,
    pub(crate) user: &'a str,
}

/// Identifies one of an account's second factors.
#[derive(Debug, Clone, Copy)]
pub(crate) enum SecondFactorId {
    Authenticator,
    Passkey(Fingerprint),
}

/// Formats bits as a base32 code in groups of four characters, for easy typing.
pub(in crate::services) fn format_code(bits: u128, len: usize) -> String {
    let letter = |at: usize| {
        (at > 0 && at.is_multiple_of(4))
            .then_some('-')
            .into_iter()
            .chain([char::from(LETTERS[(bits >> (5 * at)) as usize % 32])])
    };
    (0..len).flat_map(letter).collect()
}

impl AccountService {
    /// Re-authenticates the caller's session, or completes its sign-in. The input is a code if the account has a second
    /// factor, and the password otherwise.
    pub(crate) async fn reauthenticate(&self, caller: Caller, typed: &str) -> Result<(), ServiceError> {
        let (user, account) = self.get_authenticating_account(caller).await?;
        let factor = match account.has_factor() {
            true => Some(self.sessions.parse_second_factor_code(user, &account, typed).await?),
            false => self.verify_account_password(&account, typed).await.map(|()| None)?,
        };
        self.record_reauthentication(caller, &account, factor).await
    }

    /// Like `reauthenticate`, with a passkey.
    pub(crate) async fn reauthenticate_by_passkey(
        &self,
        caller: Caller,
        answer: &Assertion<'_>,
    ) -> Result<(), ServiceError> {
        let (_, account) = self.get_authenticating_account(caller).await?;
        let factor = self.verify_passkey(&account, Some(caller), answer).await?;
        self.record_reauthentication(caller, &account, Some(factor)).await
    }

    /// The caller's account, even if the session still awaits its second factor.
    pub(crate) async fn get_authenticating_account(
        &self,
        caller: Caller,
    ) -> Result<(UserId, Box<Account>), ServiceError> {
        let (user, id) = caller.session()?;
        let account = self
            .sessions
            .read_account(user)
            .await?
            .filter(|account| account.session(id, self.ctx.clock.now()).is_some());
        Ok((user, account.ok_or(Denial::SessionOver)?))
    }

    async fn record_reauthentication(
        &self,
        caller: Caller,
        account: &Account,
        factor: Option<Factor>,
    ) -> Result<(), ServiceError> {
        let (user, id) = caller.session()?;
        self.sessions.change_account(user, AccountChange::Prove(id, factor)).await?;
        self.sessions.active.evict(&(user, id));
        self.sessions.merge_guests(user, account).await;
        Ok(())
    }

    /// Generates a base32 TOTP secret without storing it.
    pub(crate) fn generate_totp_secret(&self) -> String {
        let bytes = [self.ctx.ids.draw().to_be_bytes(), self.ctx.ids.draw().to_be_bytes()];
        totp::write_secret(&std::array::from_fn(|at| bytes[at / 16][at % 16]))
    }

    /// Enrols a TOTP authenticator after verifying a code from it. Returns recovery codes if the account had no second
    /// factor before.
    pub(crate) async fn set_authenticator(
        &self,
        caller: Caller,
        secret: &str,
        typed: &str,
        key: &IdempotencyKey,
    ) -> Result<Vec<String>, ServiceError> {
        let SignedIn { user, session, account } = self.sessions.require_recent_auth(caller).await?;
        let secret = totp::read_secret(secret).ok_or_else(|| out_of_bounds("secret", "expected 20 bytes in base32"))?;
        let step = totp::step_of(&secret, typed, self.ctx.tokens.now_secs());
        let step = step.ok_or_else(|| out_of_bounds("code", "does not match the authenticator app's current code"))?;
        self.sessions
            .change_account(user, AccountChange::SetAuthenticator(Some(Authenticator { secret, step }), session))
            .await?;
        self.issue_initial_recovery_codes(caller, &account, key).await
    }

    /// Creates a base64url passkey challenge, bound to the caller's session or, without a caller, for signing in.
    pub(crate) async fn create_passkey_challenge(&self, caller: Option<Caller>) -> Result<String, ServiceError> {
        let session = caller.and_then(|caller| caller.session().ok());
        self.ctx.tokens.sign_payload("passkey", (session, self.ctx.ids.draw()), CHALLENGE_TTL).await
    }

    /// A WebAuthn user handle for a new passkey, in base64url. A device overwrites a passkey that has the same handle,
    /// so each gets its own. This also protects the passkeys whose credential ids are not known.
    pub(crate) fn generate_passkey_user_handle(&self, user: UserId) -> String {
        encode_token(&[user.0, self.ctx.ids.draw()])
    }

    /// The known credential ids of an account's passkeys, in base64url. A device that has one makes no second passkey.
    pub(crate) async fn list_credential_ids(&self, user: UserId) -> Result<Vec<String>, ServiceError> {
        let ids = self.sessions.read_account_details(user).await?.credential_ids;
        Ok(ids.iter().map(|id| BASE64_URL_SAFE_NO_PAD.encode(id)).collect())
    }

    async fn check_passkey_challenge(&self, caller: Option<Caller>, challenge: &str) -> Result<(), ServiceError> {
        let (session, _): (Option<(UserId, u64)>, u128) = self.ctx.tokens.verify_payload("passkey", challenge).await?;
        if session == caller.and_then(|caller| caller.session().ok()) {
            Ok(())
        } else {
            Err(ServiceError::SignInLinkExpired)
        }
    }

    /// Adds a passkey to the caller's account. Returns recovery codes if the account had no second factor before.
    pub(crate) async fn add_passkey(
        &self,
        caller: Caller,
        answer: &Attestation<'_>,
        device: String,
        key: &IdempotencyKey,
    ) -> Result<Vec<String>, ServiceError> {
        let SignedIn { user, session, account } = self.sessions.require_recent_auth(caller).await?;
        self.check_passkey_challenge(Some(caller), answer.challenge).await?;
        let made = passkey::Ceremony { origin: &self.ctx.site().origin, challenge: answer.challenge }
            .verify_registration(answer.client_data, answer.attestation);
        let passkey::RegisteredCredential { id, key: public, count } = made.ok_or(Denial::Credentials)?;
        let passkey = Passkey { id: fingerprint(&[&id]), key: public, count, device, added_at: self.ctx.clock.now() };
        self.sessions.change_account(user, AccountChange::AddPasskey(passkey, session)).await?;
        // The passkey works even if this fails, and its user handle prevents an overwrite.
        let _ = self.sessions.change_account(user, AccountChange::SetCredentialId(id)).await;
        self.issue_initial_recovery_codes(caller, &account, key).await
    }

    async fn verify_passkey(
        &self,
        account: &Account,
        caller: Option<Caller>,
        answer: &Assertion<'_>,
    ) -> Result<Factor, ServiceError> {
        self.check_passkey_challenge(caller, answer.challenge).await?;
        let id = fingerprint(&[&passkey::decode(answer.id).unwrap_or_default()]);
        let stored = account.passkeys.iter().find(|passkey| passkey.id == id).ok_or(Denial::Credentials)?;
        let asked = passkey::Ceremony { origin: &self.ctx.site().origin, challenge: answer.challenge };
        let count =
            asked.verify_assertion(&stored.key, answer.client_data, answer.authenticator_data, answer.signature);
        Ok(Factor::Passkey(id, count.ok_or(Denial::Credentials)?))
    }

    /// Signs in with a passkey. Each challenge creates at most one session, even if the response is replayed.
    pub(crate) async fn log_in_by_passkey(
        &self,
        answer: &Assertion<'_>,
        sign_in: SignInContext,
    ) -> Result<IssuedSession, ServiceError> {
        // The handles of older passkeys have no random part.
        let user = decode_token(answer.user).map(|[user, _]| [user]).or_else(|| decode_token(answer.user));
        let [user] = user.ok_or(Denial::Credentials)?.map(UserId);
        let account = self.sessions.read_account(user).await?.ok_or(Denial::Credentials)?;
        let factor = self.verify_passkey(&account, None, answer).await?;
        let sign_in = SignInContext { key: IdempotencyKey::new(Some("passkey".to_owned())), ..sign_in };
        let issued =
            self.sessions.open_session(user, (Proof::Passkey, Some(factor)), answer.challenge, &sign_in).await?;
        self.sessions.reset_login_throttle(&account).await;
        Ok(issued)
    }

    /// Removes a factor of the caller.
    pub(crate) async fn remove_factor(&self, caller: Caller, factor: SecondFactorId) -> Result<(), ServiceError> {
        let SignedIn { user, session, account } = self.sessions.require_recent_auth(caller).await?;
        let change = match factor {
            SecondFactorId::Authenticator => AccountChange::SetAuthenticator(None, session),
            SecondFactorId::Passkey(id) => AccountChange::RemovePasskey(id),
        };
        self.sessions.change_account(user, change).await?;
        self.sessions.evict_cached_sessions(user, &account);
        Ok(())
    }

    async fn issue_initial_recovery_codes(
        &self,
        caller: Caller,
        before: &Account,
        key: &IdempotencyKey,
    ) -> Result<Vec<String>, ServiceError> {
        let (user, _) = caller.session()?;
        self.sessions.evict_cached_sessions(user, before);
        let codes = self.derive_recovery_codes(user, key).await?;
        // A retry shows the same codes again.
        let is_retry =
            codes.first().is_some_and(|code| before.recovery.contains(&hash_code(&user.0.to_be_bytes(), code)));
        if before.recovery.is_empty() || is_retry {
            self.store_recovery_codes(user, codes).await
        } else {
            Ok(Vec::new())
        }
    }

    /// Replaces the caller's recovery codes. Each works once in place of a second factor.
    pub(crate) async fn regenerate_recovery_codes(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
    ) -> Result<Vec<String>, ServiceError> {
        let SignedIn { user, account, .. } = self.sessions.require_recent_auth(caller).await?;
        if !account.has_factor() {
            return Err(ServiceError::SecondFactor);
        }
        self.store_recovery_codes(user, self.derive_recovery_codes(user, key).await?).await
    }

    async fn derive_recovery_codes(&self, user: UserId, key: &IdempotencyKey) -> Result<Vec<String>, ServiceError> {
        let [seed, _] = self.sessions.derive_secrets(key, &[b"recovery", &user.0.to_be_bytes()]).await?;
        Ok((0..RECOVERY_CODES)
            .map(|at| format_code(fingerprint(&[&seed.expose().to_be_bytes(), &[at as u8]]), RECOVERY_LEN))
            .collect())
    }

    async fn store_recovery_codes(&self, user: UserId, codes: Vec<String>) -> Result<Vec<String>, ServiceError> {
        let stored = codes.iter().map(|code| hash_code(&user.0.to_be_bytes(), code)).collect();
        self.sessions.change_account(user, AccountChange::SetRecovery(stored)).await.map(|_| codes)
    }
}
