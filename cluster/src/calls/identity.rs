//! Commands and queries about accounts, teams and keys.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use std::sync::atomic::Ordering;
use vestibule_engine::{
    Account, AddressKey, AddressRecord, DirectoryCommand, GetAccount, GetAccountGroups, GetAddress, GroupId,
    IdentityCommand, InGroup, Outcome, RequestId, ShardCommand, StaffCommand, UserId, canonical_email, email_spellings,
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

    /// The number of groups that store accounts; 0 before the first account. It never changes afterwards.
    pub async fn account_groups(&self) -> Result<u32, CallError> {
        if self.account_groups.load(Ordering::Relaxed) == 0 {
            let groups = self.read(GetAccountGroups).await?;
            self.account_groups.fetch_max(groups, Ordering::Relaxed);
        }
        Ok(self.account_groups.load(Ordering::Relaxed))
    }

    /// Reads an account. The caller must have checked that the account's home group exists.
    pub async fn account(&self, user: UserId, consistency: Consistency) -> Result<Option<Box<Account>>, CallError> {
        let Some(home) = user.home() else { return Ok(None) };
        self.ask(InGroup(home, GetAccount(user)), consistency).await
    }

    /// The record of an email address (linearizable read).
    pub async fn address(&self, key: AddressKey) -> Result<AddressRecord, CallError> {
        let groups @ 1.. = self.account_groups().await? else { return Ok(AddressRecord::default()) };
        self.read(InGroup(key.home(groups), GetAddress(key))).await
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
}
