//! Commands and queries about accounts, teams and keys.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use vestibule_engine::{
    Account, AddressKey, AddressRecord, DirectoryAnswer, DirectoryCommand, DirectoryQuery, GroupId, IdentityAnswer,
    IdentityCommand, IdentityQuery, KeyOwner, OrganisationId, Outcome, RequestId, ShardAnswer, ShardCommand,
    ShardQuery, StaffAnswer, StaffCommand, StaffQuery, Team, Timestamp, UserId, canonical_email, email_spellings,
};

impl ClusterCalls {
    /// Sends an identity command to a shard.
    pub async fn identity(
        &self,
        group: GroupId,
        request: RequestId,
        command: IdentityCommand,
    ) -> Result<Outcome, CallError> {
        self.shard(group, request, ShardCommand::Identity(Box::new(command))).await?.outcome()
    }

    /// Sends an identity or key command to the directory.
    pub async fn staff(&self, request: RequestId, command: StaffCommand) -> Result<Outcome, CallError> {
        self.directory(request, DirectoryCommand::Staff(Box::new(command))).await?.outcome()
    }

    /// Sends an identity query to a shard.
    pub async fn ask_identity(
        &self,
        group: GroupId,
        query: IdentityQuery,
        consistency: Consistency,
    ) -> Result<IdentityAnswer, CallError> {
        let answer = self.read_shard_at(group, ShardQuery::Identity(query), consistency).await?;
        expect_answer!(answer, ShardAnswer::Identity(answer) => answer)
    }

    /// Sends an identity or key query to the directory.
    pub async fn ask_staff(&self, query: StaffQuery, consistency: Consistency) -> Result<StaffAnswer, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Staff(query), consistency).await?;
        expect_answer!(answer, DirectoryAnswer::Staff(answer) => answer)
    }

    /// The number of groups that store accounts; 0 before the first account. It never changes afterwards.
    pub async fn account_groups(&self) -> Result<u32, CallError> {
        if self.account_groups.load(Ordering::Relaxed) == 0
            && let StaffAnswer::AccountGroups(groups) =
                self.ask_staff(StaffQuery::AccountGroups, Consistency::Linearizable).await?
        {
            self.account_groups.fetch_max(groups, Ordering::Relaxed);
        }
        Ok(self.account_groups.load(Ordering::Relaxed))
    }

    /// Reads an account. The caller must have checked that the account's home group exists.
    pub async fn account(&self, user: UserId, consistency: Consistency) -> Result<Option<Box<Account>>, CallError> {
        let Some(home) = user.home() else { return Ok(None) };
        let answer = self.ask_identity(home, IdentityQuery::Account(user), consistency).await?;
        expect_answer!(answer, IdentityAnswer::Account(account) => account)
    }

    /// The record of an email address (linearizable read).
    pub async fn address(&self, key: AddressKey) -> Result<AddressRecord, CallError> {
        let groups @ 1.. = self.account_groups().await? else { return Ok(AddressRecord::default()) };
        let answer =
            self.ask_identity(key.home(groups), IdentityQuery::Address(key), Consistency::Linearizable).await?;
        expect_answer!(answer, IdentityAnswer::Address(record) => record)
    }

    /// The spelling of an email address from which its [`AddressKey`] is derived. This is the canonical form, unless a
    /// release before 0.4.0 stored an account under another spelling. A plain address takes no query.
    pub async fn account_spelling(&self, email: &str) -> Result<String, CallError> {
        let canonical = canonical_email(email);
        let spellings = email_spellings(email);
        let is_former = |spelling: &String| AddressKey::of_mail(spelling) != AddressKey::of_mail(&canonical);
        let mut found = None;
        if spellings.iter().any(is_former) {
            for spelling in spellings {
                let record = self.address(AddressKey::of_mail(&spelling)).await?;
                // An account that has confirmed the address comes before one that has not.
                if record.owner.is_some() {
                    found = Some(spelling);
                    break;
                }
                found = found.or(record.newcomer.map(|_| spelling));
            }
        }
        Ok(found.filter(is_former).unwrap_or(canonical))
    }

    /// The account that owns an email address (linearizable read). A claim to the address alone is not ownership.
    pub async fn owner(
        &self,
        key: AddressKey,
        record: &AddressRecord,
    ) -> Result<Option<(UserId, Box<Account>)>, CallError> {
        let Some((user, _)) = record.owner else { return Ok(None) };
        let account = self.account(user, Consistency::Linearizable).await?;
        Ok(account.filter(|account| account.keys().any(|own| own == key)).map(|account| (user, account)))
    }

    /// An organisation's team (linearizable read).
    pub async fn team(&self, organisation: OrganisationId) -> Result<Box<Team>, CallError> {
        let answer = self.ask_staff(StaffQuery::Team(organisation), Consistency::Linearizable).await?;
        expect_answer!(answer, StaffAnswer::Team(team) => team)
    }

    /// The owners of an organisation's API keys, by key id (linearizable read).
    pub async fn key_owners(&self, organisation: OrganisationId) -> Result<BTreeMap<u64, KeyOwner>, CallError> {
        let answer = self.ask_staff(StaffQuery::KeyOwners(organisation), Consistency::Linearizable).await?;
        expect_answer!(answer, StaffAnswer::KeyOwners(owners) => owners)
    }

    /// The organisations whose admins must be asked to review their keys. Any replica may answer.
    pub async fn key_reviews(&self) -> Result<Vec<(OrganisationId, Timestamp)>, CallError> {
        let answer = self.ask_staff(StaffQuery::KeyReviews, Consistency::AppliedMin(0)).await?;
        expect_answer!(answer, StaffAnswer::KeyReviews(reviews) => reviews)
    }
}
