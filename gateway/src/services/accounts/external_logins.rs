//! Single sign-on (SSO) through external identity providers. Accounts are matched by issuer and subject, never by the
//! email address that a provider reports.

use crate::common::error::ServiceError;
use crate::common::validation;
use crate::services::context::Context;
use crate::services::notifications::NotificationService;
use crate::services::sessions::authentication::SignedIn;
use crate::services::sessions::login::{IssuedSession, SignInContext};
use crate::services::sessions::{SessionService, TeamSubsetKey};
use crate::tokens::Caller;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use vestibule_auth::provider::{Attempt, Failure, Identity, Profile, Provider};
use vestibule_engine::{AccountChange, AddressKey, AddressStep, Denial, Login, Millis, Origin, Proof, Purpose, UserId};

/// How long a user may take to sign in at the provider.
const ATTEMPT_TTL: Millis = Millis::from_secs(15 * 60);

/// Signs users in through identity providers, and links those logins to accounts.
pub(crate) struct SsoService {
    ctx: Arc<Context>,
    notifications: Arc<NotificationService>,
    sessions: Arc<SessionService>,
}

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

impl SsoService {
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        notifications: &Arc<NotificationService>,
        sessions: &Arc<SessionService>,
    ) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            notifications: Arc::clone(notifications),
            sessions: Arc::clone(sessions),
        })
    }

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
        let (provider, callback_url) = self.login_provider(name)?;
        let secret = format!("{:032x}{:032x}", self.ctx.ids.draw(), self.ctx.ids.draw());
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

    /// Handles the provider's callback, given the state cookie and a lookup of the callback's parameters. Returns the
    /// new session (`None` when linking a login to an account) and the redirect target.
    pub(crate) async fn finish_external_login<'a>(
        &self,
        name: &str,
        cookie: &str,
        parameter: impl Fn(&str) -> Option<&'a str>,
        sign_in: &SignInContext,
    ) -> Result<(Option<IssuedSession>, String), ServiceError> {
        let (provider, callback_url) = self.login_provider(name)?;
        let LoginCookieState { secret, next, link_to } = self.ctx.tokens.verify_payload(&callback_url, cookie).await?;
        if let Some(error) = parameter("error") {
            return Err(login_error(provider, &provider.callback_failure(error, parameter("error_description"))));
        }
        let attempt = Attempt { secret: &secret, redirect_uri: &callback_url };
        let answer = [parameter("state"), parameter("code"), parameter("iss")];
        let profile = provider.finish_with_profile(attempt, answer, self.ctx.tokens.now_secs()).await;
        let Profile { identity: Identity { key, email, name }, unverified_email, .. } =
            profile.map_err(|failure| login_error(provider, &failure))?;
        let name = if name.is_empty() { parameter("name").unwrap_or_default().to_owned() } else { name };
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
        let email = email.filter(|email| validation::parse_email(email).is_ok());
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
        if issued.account.email.is_some() || provider.organisation.is_some() {
            return Ok((Some(issued), next));
        }
        if let Some(email) = email {
            let email = self.ctx.cluster.account_spelling(&email).await?;
            if let Ok(claimed_at) = self.sessions.claim_address(AddressKey::of_mail(&email), issued.user).await {
                self.sessions.change_account(issued.user, AccountChange::TakeAddress(email, claimed_at, None)).await?;
            }
        } else if let Err(reason) = self.confirm_reported_email(&issued, unverified_email).await {
            tracing::warn!(
                event = "external_account_without_email",
                provider = provider.name,
                reason,
                "an account from an identity provider has no email address"
            );
        }
        Ok((Some(issued), next))
    }

    /// Sends a confirmation link to an address that the provider has not verified. If another account has the address,
    /// only its owner is told, so that a sign-in does not reveal who is registered. An error is the reason for the log.
    async fn confirm_reported_email(&self, issued: &IssuedSession, email: Option<String>) -> Result<(), &'static str> {
        let email = email.filter(|email| validation::parse_email(email).is_ok());
        // An address that the user has entered takes precedence, and a link is sent only once.
        if issued.account.new_email.is_some() {
            return Ok(());
        }
        let email = email.ok_or("the provider sent no valid address")?;
        let send = async {
            let email = self.ctx.cluster.account_spelling(&email).await?;
            let key = AddressKey::of_mail(&email);
            self.notifications.require_email_relay(self.sessions.address_home_group(key).await?).await?;
            self.sessions.change_account(issued.user, AccountChange::WantAddress(email)).await?;
            self.sessions.find_address_owner(key).await?;
            self.sessions.send_address_step(key, AddressStep::MailFor(issued.user, Purpose::Move)).await
        };
        let sent: Result<_, ServiceError> = send.await;
        sent.map(drop).map_err(|_| "the address is unverified, and no confirmation link could be sent")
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
