//! Single-use sign-in links for organisers and operators.

use super::service::SessionService;
use crate::common::error::{ServiceError, unexpected};
use crate::common::idempotency::IdempotencyKey;
use crate::common::secret::RawSecret;
use crate::tokens::{AuthSource, Caller, Grant};
use sha2::{Digest, Sha256};
use std::time::Duration;
use vestibule_api::hex::hex;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    CreateOrganisation, DirectoryCommand, Fingerprint, GetOperatorSession, GetOrganisations, Millis, OrganisationId,
    Outcome, PutSignIn, RequestId, Role, TakeSignIn, UserId,
};

/// The hash under which the directory stores the secret of a link.
fn link_hash(code: &str) -> Fingerprint {
    let mut first = [0; 16];
    first.copy_from_slice(&Sha256::digest(code)[..16]);
    u128::from_be_bytes(first)
}

/// The hash under which the directory stores an operator's session. Only operators can store one, so a compromised
/// gateway cannot create an operator. The input is invalid UTF-8, so the hash cannot equal a link's hash.
fn session_hash(secret: RawSecret) -> Fingerprint {
    vestibule_engine::fingerprint(&[&[0xff], &secret.expose().to_be_bytes()])
}

/// How long an operator's session outlasts its link, and the longest time that the directory stores either.
const OPERATOR_SESSION_TTL: Duration = Duration::from_secs(24 * 60 * 60);
const STORED_TTL_MAX: Duration = Duration::from_secs(7 * 24 * 60 * 60 - 60);

impl SessionService {
    pub(crate) async fn find_organisation(&self, name: &str) -> Result<Option<OrganisationId>, ServiceError> {
        let organisations = self.ctx.cluster.read(GetOrganisations).await?;
        Ok(organisations.iter().find(|organisation| organisation.name == name).map(|found| found.organisation))
    }

    pub(crate) async fn find_or_create_organisation(
        &self,
        name: &str,
        by: UserId,
    ) -> Result<OrganisationId, ServiceError> {
        if let Some(found) = self.find_organisation(name).await? {
            return Ok(found);
        }
        // Concurrent calls use the same request id, so they make one organisation.
        let command = DirectoryCommand::CreateOrganisation(CreateOrganisation { by, name: name.to_owned() });
        let applied = self.ctx.cluster.directory(RequestId(by.0), command).await?;
        match applied.outcome()? {
            Outcome::OrganisationCreated { organisation } => Ok(organisation),
            other => Err(ServiceError::internal(format!("unexpected outcome of creating an organisation: {other:?}"))),
        }
    }

    /// Creates a single-use sign-in link and returns its path.
    pub(crate) async fn create_sign_in_link(
        &self,
        user: UserId,
        role: Role,
        organisation: Option<OrganisationId>,
        ttl: Duration,
    ) -> Result<String, ServiceError> {
        let secret = RawSecret::new(self.ctx.ids.draw());
        let code = hex(&secret.expose().to_be_bytes());
        let session = (role == Role::Admin)
            .then(|| (session_hash(secret), ttl.saturating_add(OPERATOR_SESSION_TTL).min(STORED_TTL_MAX)));
        for (secret_hash, ttl) in [(link_hash(&code), ttl)].into_iter().chain(session) {
            let ends_at = self.ctx.clock.now() + Millis::from_secs(ttl.as_secs());
            let command = DirectoryCommand::PutSignIn(PutSignIn { secret_hash, user, role, organisation, ends_at });
            self.ctx.cluster.directory(RequestId(self.ctx.ids.draw()), command).await?.outcome()?;
        }
        Ok(format!("/sign-in/{code}"))
    }

    /// Consumes a link and returns the signed-in caller.
    pub(crate) async fn redeem_sign_in_link(&self, code: &str, key: &IdempotencyKey) -> Result<Caller, ServiceError> {
        let secret_hash = link_hash(code);
        let command = DirectoryCommand::TakeSignIn(TakeSignIn { secret_hash });
        // There is no user yet, so the idempotency key is scoped to the link.
        let request = key.request_id(&*self.ctx.ids, UserId(secret_hash));
        match self.ctx.cluster.directory(request, command).await?.outcome()? {
            Outcome::SignedIn { role: Role::Guest | Role::Customer, .. } => Err(ServiceError::SignInLinkExpired),
            Outcome::SignedIn { user, role, organisation } => {
                let mut caller = Caller::without_staff_role(user, Grant::Access { role, organisation }, false);
                // Links from older versions of `vestibule ctl` have no session. They work until operators have their
                // own key.
                if let (Ok(()), Some(secret)) = (caller.admin(), RawSecret::from_hex(code))
                    && self.require_operator_session(secret).await.is_ok()
                {
                    caller.via = AuthSource::Link(secret);
                }
                Ok(caller)
            }
            other => Err(unexpected(&other)),
        }
    }

    /// Fails if an operator's session has ended. A cached session stays valid while the directory is unavailable,
    /// because that is when operators need the console most.
    pub(super) async fn require_operator_session(&self, secret: RawSecret) -> Result<(), ServiceError> {
        let request = async |consistency| {
            Ok::<_, ServiceError>(self.ctx.cluster.ask(GetOperatorSession(session_hash(secret)), consistency).await?)
        };
        let known = self.operator_sessions.get_stale(&secret).flatten();
        let read = self.operator_sessions.get(
            secret,
            Option::is_some,
            request(known.map_or(Consistency::Linearizable, |_| Consistency::AppliedMin(0))),
        );
        let ends_at = match known {
            Some(_) => tokio::time::timeout(self.ctx.config.read_timeout / 8, read)
                .await
                .ok()
                .and_then(Result::ok)
                .unwrap_or(known),
            None => read.await?,
        };
        ends_at
            .filter(|ends_at| self.ctx.clock.now() < *ends_at)
            .map(drop)
            .ok_or(vestibule_engine::Denial::SessionOver.into())
    }

    /// Revokes the session behind an organiser's or operator's cookie.
    pub(crate) async fn sign_out(&self, caller: Caller) -> Result<(), ServiceError> {
        match caller.via {
            AuthSource::Session(..) => self.end_session(caller, None).await,
            AuthSource::Link(secret) => {
                let command = DirectoryCommand::TakeSignIn(TakeSignIn { secret_hash: session_hash(secret) });
                self.ctx.cluster.directory(RequestId(self.ctx.ids.draw()), command).await?;
                self.operator_sessions.evict(&secret);
                Ok(())
            }
            _ => Ok(()),
        }
    }
}
