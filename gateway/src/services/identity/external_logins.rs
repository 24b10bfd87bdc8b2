//! Signing in at other services. An account is found by issuer and subject, never by the address that a service names.

use super::sessions::{Arrival, Entered};
use crate::services::state::Desk;
use crate::common::error::Fault;
use crate::common::validation;
use crate::tokens::Caller;
use vestibule_engine::{AccountChange, AddressKey, Denial, Login, Millis, Origin, Proof, UserId};
use vestibule_auth::provider::{Attempt, Failure, Identity, Provider};

/// How long somebody may take at the other service.
const ATTEMPT_LIFE: Millis = Millis::from_secs(15 * 60);

/// The secret of an attempt, where it leads afterwards, and the session that joins the login to its account.
type Kept = (String, String, Option<(UserId, u64)>);

fn failed(provider: &Provider, failure: &Failure) -> Fault {
    tracing::warn!(provider = provider.name, %failure, "a sign-in at another service has failed");
    Denial::Credentials.into()
}

impl Desk {
    fn login_provider(&self, name: &str) -> Result<(&Provider, String), Fault> {
        let provider =
            self.people.providers().iter().find(|provider| provider.name == name).ok_or(Fault::NoSuchAccount)?;
        Ok((provider, self.site().url(&format!("/account/with/{name}/back"))))
    }

    /// Where to send a browser, and what it has to keep in a cookie meanwhile. With `joining`, the login is added to that
    /// caller's account.
    pub(crate) async fn begin_login(
        &self,
        name: &str,
        next: &str,
        joining: Option<Caller>,
    ) -> Result<(String, String), Fault> {
        let ((provider, back), secret) =
            (self.login_provider(name)?, format!("{:032x}{:032x}", self.ids.draw(), self.ids.draw()));
        let session = match joining {
            Some(caller) => Some(self.fresh_account(caller).await.map(|(user, id, _)| (user, id))?),
            None => None,
        };
        let url = provider
            .begin(Attempt { secret: &secret, redirect_uri: &back })
            .await
            .map_err(|failure| failed(provider, &failure))?;
        Ok((url, self.tokens.seal(&back, (secret, next, session), ATTEMPT_LIFE).await?))
    }

    /// Takes a browser back that has this cookie, and these `state`, `code` and `iss`. Gives its new session, unless the login was
    /// joined to an account, and where it wanted to go.
    pub(crate) async fn finish_login(
        &self,
        name: &str,
        kept: &str,
        answer: [Option<&str>; 3],
        arrival: &Arrival,
    ) -> Result<(Option<Entered>, String), Fault> {
        let (provider, back) = self.login_provider(name)?;
        let (secret, next, joining): Kept = self.tokens.open(&back, kept).await?;
        // Somebody has said no at the other service.
        answer[1].ok_or(Denial::Credentials)?;
        let identity =
            provider.finish(Attempt { secret: &secret, redirect_uri: &back }, answer, self.tokens.now_secs()).await;
        let Identity { key, email, name } = identity.map_err(|failure| failed(provider, &failure))?;
        let login = Login { key, provider: provider.name.clone() };
        if let Some(session @ (user, _)) = joining {
            let caller = arrival.before.filter(|caller| caller.session() == Ok(session)).ok_or(Denial::SessionOver)?;
            let (.., account) = self.own_account(caller).await?;
            self.check_member(provider, user).await?;
            self.change_account(user, AccountChange::AddLogin(login, self.claim_address(key, user).await?)).await?;
            self.forget_sessions(user, &account);
            return Ok((None, next));
        }
        let email = email.and_then(|email| validation::address(&email).ok());
        let entered = match self.owner_of(key).await? {
            Some((user, _)) => {
                self.check_member(provider, user).await?;
                self.open_session(user, (Proof::Login(key, provider.has_two_factors), None), &secret, arrival).await?
            }
            None if provider.organisation.is_some() => return Err(Fault::WrongOrganisation),
            // Its owner has to sign in to that account, and join the login there.
            None if self.is_taken(email.as_deref()).await? => return Err(Denial::Taken.into()),
            None => {
                self.make_account(Origin::Login(login), validation::buyer(&name).unwrap_or_default(), &secret, arrival)
                    .await?
            }
        };
        // The provider of one house does not say whose an address is.
        if let Some(email) = email.filter(|_| entered.account.email.is_none() && provider.organisation.is_none())
            && let Ok(claimed_at) = self.claim_address(AddressKey::of_mail(&email), entered.user).await
        {
            self.change_account(entered.user, AccountChange::TakeAddress(email, claimed_at, None)).await?;
        }
        Ok((Some(entered), next))
    }

    async fn is_taken(&self, email: Option<&str>) -> Result<bool, Fault> {
        let Some(email) = email else { return Ok(false) };
        Ok(self.owner_of(AddressKey::of_mail(email)).await?.is_some())
    }

    /// The provider of a house signs in only its members.
    async fn check_member(&self, provider: &Provider, user: UserId) -> Result<(), Fault> {
        let Some(house) = provider.organisation else { return Ok(()) };
        self.excerpt((house, Some(user), None), true)
            .await?
            .members
            .get(&user)
            .map(drop)
            .ok_or(Fault::WrongOrganisation)
    }

    /// Removes a login of the caller.
    pub(crate) async fn remove_login(&self, caller: Caller, key: AddressKey) -> Result<(), Fault> {
        let (user, _, account) = self.fresh_account(caller).await?;
        self.change_account(user, AccountChange::RemoveLogin(key)).await?;
        self.forget_sessions(user, &account);
        self.release_address(key, user).await;
        Ok(())
    }
}
