//! Organisers and operators sign in by a link that works once.

use super::state::Desk;
use crate::ground::fault::{Fault, unexpected};
use crate::ground::idempotency::IdempotencyKey;
use sha2::{Digest, Sha256};
use std::time::Duration;
use vestibule_api::hex::hex;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    CreateOrganisation, DirectoryAnswer, DirectoryCommand, DirectoryQuery, Millis, OrganisationId, Outcome, PutSignIn,
    RequestId, Role, TakeSignIn, UserId,
};

/// The hash under which the directory stores the secret of a link.
fn hash_of(code: &str) -> u128 {
    let mut first = [0; 16];
    first.copy_from_slice(&Sha256::digest(code)[..16]);
    u128::from_be_bytes(first)
}

/// Somebody who has used their link.
pub(crate) struct SignedIn {
    pub(crate) user: UserId,
    pub(crate) role: Role,
    pub(crate) organisation: Option<OrganisationId>,
}

impl Desk {
    /// The organisation with this name. It is made if there is none.
    pub(crate) async fn organisation_named(&self, name: &str, by: UserId) -> Result<OrganisationId, Fault> {
        let query = DirectoryQuery::Organisations;
        let answer = self.cluster.ask_directory(&query, Consistency::Linearizable).await?;
        if let DirectoryAnswer::Organisations(organisations) = answer
            && let Some(found) = organisations.iter().find(|organisation| organisation.name == name)
        {
            return Ok(found.organisation);
        }
        // Concurrent calls use the same request id, so they make one organisation.
        let command = DirectoryCommand::CreateOrganisation(CreateOrganisation { by, name: name.to_owned() });
        let applied = self.cluster.directory(RequestId(by.0), command).await?;
        match applied.outcome()? {
            Outcome::OrganisationCreated { organisation } => Ok(organisation),
            other => Err(Fault::internal(format!("making an organisation gave {other:?}"))),
        }
    }

    /// The path of a link that signs somebody in once.
    pub(crate) async fn sign_in_path(
        &self,
        user: UserId,
        role: Role,
        organisation: Option<OrganisationId>,
        lives: Duration,
    ) -> Result<String, Fault> {
        let code = hex(&self.ids.draw().to_be_bytes());
        let command = DirectoryCommand::PutSignIn(PutSignIn {
            secret_hash: hash_of(&code),
            user,
            role,
            organisation,
            ends_at: self.clock.now() + Millis::from_secs(lives.as_secs()),
        });
        self.cluster.directory(RequestId(self.ids.draw()), command).await?.outcome()?;
        Ok(format!("/sign-in/{code}"))
    }

    /// Uses up a link. Returns whom it signs in.
    pub(crate) async fn sign_in(&self, code: &str, key: &IdempotencyKey) -> Result<SignedIn, Fault> {
        let secret_hash = hash_of(code);
        let command = DirectoryCommand::TakeSignIn(TakeSignIn { secret_hash });
        // There is no user yet, so the key belongs to the link.
        let request = key.request(&*self.ids, UserId(secret_hash));
        match self.cluster.directory(request, command).await?.outcome()? {
            Outcome::SignedIn { role: Role::Guest | Role::Customer, .. } => Err(Fault::SignInOver),
            Outcome::SignedIn { user, role, organisation } => Ok(SignedIn { user, role, organisation }),
            other => Err(unexpected(&other)),
        }
    }
}
