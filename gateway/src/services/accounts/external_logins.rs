//! Single sign-on (SSO) through external identity providers. Accounts are matched by issuer and subject, never by the
//! email address that a provider reports.

use super::service::AccountService;
use crate::common::error::ServiceError;
use crate::common::validation;
use crate::services::sessions::TeamSubsetKey;
use crate::services::sessions::authentication::SignedIn;
use crate::services::sessions::login::{IssuedSession, SignInContext};
use crate::tokens::Caller;
use serde::{Deserialize, Serialize};
use vestibule_auth::provider::{Attempt, Failure, Identity, Provider};
use vestibule_engine::{AccountChange, AddressKey, Denial, Login, Millis, Origin, Proof, UserId};

/// How long a user may take to sign in at the provider.
const ATTEMPT_TTL: Millis = Millis::from_secs(15 * 60);

/// The signed content of the state cookie. The field order is part of the encoding.
#[derive(Serialize, Deserialize)]
struct LoginCookieState {
    secret: String,
    /// The redirect target.
    next: String,
    /// The session whose account the login is being linked to.
    link_to: Option<(UserId, u64)>,
}

fn login_error(provider: &Provider, failure: &Failure) -> ServiceError {
    tracing::warn!(
        event = "external_sign_in_failed",
        provider = provider.name,
        %failure,
        "sign-in at an external identity provider failed"
    );
    Denial::Credentials.into()
}

impl AccountService {
    fn login_provider(&self, name: &str) -> Result<(&Provider, String), ServiceError> {
        let provider = self
            .sessions
            .providers()
            .iter()
            .find(|provider| provider.name == name)
            .ok_or(ServiceError::NoSuchAccount)?;
        Ok((provider, self.ctx.site().url(&format!("/account/with/{name}/back"))))
    }

    /// Returns the provider's authorisation URL and the value of the state cookie. With `link_to`, the login will be
    /// linked to that caller's account.
    pub(crate) async fn begin_external_login(
        &self,
        name: &str,
        next: &str,
        link_to: Option<Caller>,
    ) -> Result<(String, String), ServiceError> {
        let ((provider, callback_url), secret) =
            (self.login_provider(name)?, format!("{:032x}{:032x}", self.ctx.ids.draw(), self.ctx.ids.draw()));
        let session = match link_to {
            Some(caller) => Some(self.sessions.require_recent_auth(caller).await.map(|own| (own.user, own.session))?),
            None => None,
        };
        let url = provider
            .begin(Attempt { secret: &secret, redirect_uri: &callback_url })
            .await
            .map_err(|failure| login_error(provider, &failure))?;
        let state = LoginCookieState { secret, next: next.to_owned(), link_to: session };
        Ok((url, self.ctx.tokens.sign_payload(&callback_url, state, ATTEMPT_TTL).await?))
    }

    /// Handles the provider's callback, given the state cookie and the `state`, `code` and `iss` parameters. Returns
    /// the new session (`None` when linking a login to an account) and the redirect target.
    pub(crate) async fn finish_external_login(
        &self,
        name: &str,
        cookie: &str,
        answer: [Option<&str>; 3],
        sign_in: &SignInContext,
    ) -> Result<(Option<IssuedSession>, String), ServiceError> {
        let (provider, callback_url) = self.login_provider(name)?;
        let LoginCookieState { secret, next, link_to } = self.ctx.tokens.verify_payload(&callback_url, cookie).await?;
        // A missing code means that the sign-in was declined at the provider.
        answer[1].ok_or(Denial::Credentials)?;
        let identity = provider
            .finish(Attempt { secret: &secret, redirect_uri: &callback_url }, answer, self.ctx.tokens.now_secs())
            .await;
        let Identity { key, email, name } = identity.map_err(|failure| login_error(provider, &failure))?;
        let login = Login { key, provider: provider.name.clone() };
        if let Some(session @ (user, _)) = link_to {
            let caller =
                sign_in.previous_caller.filter(|caller| caller.session() == Ok(session)).ok_or(Denial::SessionOver)?;
            let account = self.sessions.get_own_account(caller).await?.account;
            self.require_provider_membership(provider, user).await?;
            self.sessions
                .change_account(user, AccountChange::AddLogin(login, self.sessions.claim_address(key, user).await?))
                .await?;
            self.sessions.evict_cached_sessions(user, &account);
            return Ok((None, next));
        }
        let email = email.and_then(|email| validation::parse_email(&email).ok());
        let issued = match self.sessions.find_address_owner(key).await? {
            Some((user, _)) => {
                self.require_provider_membership(provider, user).await?;
                self.sessions
                    .open_session(user, (Proof::Login(key, provider.has_two_factors), None), &secret, sign_in)
                    .await?
            }
            None if provider.organisation.is_some() => return Err(ServiceError::WrongOrganisation),
            // The user must sign in to the account with this email address and link the login from there.
            None if self.is_email_taken(email.as_deref()).await? => return Err(Denial::Taken.into()),
            None => {
                self.sessions
                    .create_account(
                        Origin::Login(login),
                        validation::parse_buyer_name(&name).unwrap_or_default(),
                        &secret,
                        sign_in,
                    )
                    .await?
            }
        };
        // An organisation's own provider is not trusted to verify email ownership.
        if let Some(email) = email.filter(|_| issued.account.email.is_none() && provider.organisation.is_none())
            && let Ok(claimed_at) = self.sessions.claim_address(AddressKey::of_mail(&email), issued.user).await
        {
            self.sessions.change_account(issued.user, AccountChange::TakeAddress(email, claimed_at, None)).await?;
        }
        Ok((Some(issued), next))
    }

    async fn is_email_taken(&self, email: Option<&str>) -> Result<bool, ServiceError> {
        let Some(email) = email else { return Ok(false) };
        let key = AddressKey::of_mail(&self.ctx.cluster.account_spelling(email).await?);
        Ok(self.sessions.find_address_owner(key).await?.is_some())
    }

    /// An organisation's own provider may sign in only that organisation's members.
    async fn require_provider_membership(&self, provider: &Provider, user: UserId) -> Result<(), ServiceError> {
        let Some(organisation) = provider.organisation else { return Ok(()) };
        self.sessions
            .get_team_subset(TeamSubsetKey::member(organisation, user), true)
            .await?
            .members
            .get(&user)
            .map(drop)
            .ok_or(ServiceError::WrongOrganisation)
    }

    pub(crate) async fn unlink_external_login(&self, caller: Caller, key: AddressKey) -> Result<(), ServiceError> {
        let SignedIn { user, account, .. } = self.sessions.require_recent_auth(caller).await?;
        self.sessions.change_account(user, AccountChange::RemoveLogin(key)).await?;
        self.sessions.evict_cached_sessions(user, &account);
        self.sessions.release_address(key, user).await;
        Ok(())
    }
}
