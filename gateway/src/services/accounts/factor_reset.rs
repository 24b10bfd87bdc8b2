//! Resets of lost second factors, by an operator or by an admin of the person's organisation.

use super::service::AccountService;
use crate::common::error::ServiceError;
use crate::common::validation;
use crate::services::organisations::team::Membership;
use crate::services::sessions::account_store::extract_number;
use crate::tokens::Caller;
use vestibule_api::rights::Scope;
use vestibule_engine::{Account, AccountChange, Actor, AddressKey, Refusal, StaffCommand, TeamChange, UserId};

const AUDIT_ACTION: &str = "reset-factors";

impl AccountService {
    /// Resets the second factors of the account with this address. For operators.
    pub(crate) async fn reset_factors_by_email(&self, email: &str) -> Result<(), ServiceError> {
        validation::parse_stored_email(email)?;
        let key = AddressKey::of_mail(&self.ctx.cluster.account_spelling(email).await?);
        let (user, account) = self.sessions.find_address_owner(key).await?.ok_or(Refusal::NoSuchUser)?;
        let memberships = self.organisations.list_memberships(user).await?;
        self.reset_factors(user, &account, &Actor::Operator, &memberships).await
    }

    /// Resets the second factors of a colleague. They also protect the person's other organisations, so only an
    /// operator can reset those of a person who has several.
    pub(crate) async fn reset_member_factors(&self, caller: Caller, user: UserId) -> Result<(), ServiceError> {
        let organisation = caller.require_scope(Scope::Team)?.organisation()?;
        let memberships = self.organisations.list_memberships(user).await?;
        if memberships.iter().all(|membership| membership.organisation != organisation) {
            return Err(Refusal::NoSuchUser.into());
        }
        if caller.user == user {
            return Err(ServiceError::WrongRole("only another admin can reset a member's second factors"));
        }
        if memberships.len() > 1 {
            return Err(ServiceError::WrongRole("this member also belongs to another organisation: ask the operator"));
        }
        let account = self.sessions.read_account(user).await?.ok_or(Refusal::NoSuchUser)?;
        self.reset_factors(user, &account, &self.organisations.audit_actor(caller).await?.0, &memberships).await
    }

    /// Writes an audit entry in each of the person's organisations, and only then resets the factors. If the reset
    /// fails, the entries keep an unknown outcome.
    async fn reset_factors(
        &self,
        user: UserId,
        account: &Account,
        by: &Actor,
        memberships: &[Membership],
    ) -> Result<(), ServiceError> {
        // A repeated reset must not sign the person out or email them again.
        if !account.has_factor() {
            return Ok(());
        }
        let mut entries = Vec::new();
        for &Membership { organisation, .. } in memberships {
            let begin = TeamChange::Begin(AUDIT_ACTION.to_owned(), vec![user.to_string()]);
            let begun = self.sessions.send_staff_command(StaffCommand::Team(organisation, by.clone(), begin)).await?;
            entries.push((organisation, extract_number(begun)?));
        }
        self.sessions.change_account(user, AccountChange::ResetFactors).await?;
        self.sessions.evict_cached_sessions(user, account);
        let by_operator = matches!(by, Actor::Operator);
        tracing::info!(event = "second_factors_reset", %user, by_operator, "reset the second factors of an account");
        for (organisation, number) in entries {
            let conclude = TeamChange::Conclude(number, Some(Vec::new()));
            let _ = self.sessions.send_staff_command(StaffCommand::Team(organisation, Actor::Operator, conclude)).await;
        }
        Ok(())
    }
}
