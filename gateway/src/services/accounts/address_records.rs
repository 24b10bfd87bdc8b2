//! The personal data that is stored under an email address apart from its orders: waitlist entries, and the tickets
//! that were sent to the address.

use super::service::AccountService;
use crate::cache::Showtime;
use crate::common::error::ServiceError;
use crate::common::validation;
use crate::services::context::waitlist_entries::EntryWithShowtime;
use crate::tokens::Caller;
use futures::stream::{self, StreamExt};
use std::collections::BTreeSet;
use std::sync::Arc;
use vestibule_api::rights::Scope;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    AddressRecords, ExactAddress, GetAddressRecords, GroupId, InGroup, LeaveWaitlist, ReceivedTransfer, RequestId,
    ShardCommand, canonical_email, is_same_email, without_subaddress,
};

/// How many groups are queried concurrently.
const GROUP_CONCURRENCY: usize = 16;
/// The maximum number of related addresses that are listed.
const RELATED_MAX: usize = 50;
/// A group returns at most this many records of each kind.
const RECORDS_MAX: usize = 200;

/// The records of one address, each with its showtime.
#[derive(Default)]
pub(crate) struct PersonalRecords {
    pub(crate) entries: Vec<EntryWithShowtime>,
    pub(crate) transfers: Vec<(ReceivedTransfer, Arc<Showtime>)>,
    /// Whether a group may have more entries or transfers than it returned.
    pub(crate) is_cut: bool,
    /// Whether a group may have more orders with this address than it returns.
    pub(crate) are_orders_cut: bool,
}

impl AccountService {
    /// The records of the caller's confirmed email address. Fails if a group is unavailable.
    pub(crate) async fn list_own_records(&self, caller: Caller) -> Result<PersonalRecords, ServiceError> {
        let account = self.sessions.get_own_account(caller).await?.account;
        let Some(email) = account.confirmed() else { return Ok(PersonalRecords::default()) };
        self.load_records(self.ctx.all_groups().await?.collect(), ExactAddress::of_confirmed(email)).await
    }

    /// The records of an email address in the showtimes of the caller's organisation. Fails if a group is unavailable.
    pub(crate) async fn find_personal_records(
        &self,
        caller: Caller,
        email: &str,
    ) -> Result<PersonalRecords, ServiceError> {
        let organisation = caller.require_scope(Scope::Privacy)?.organisation()?;
        let address = ExactAddress::of(&validation::parse_stored_email(email)?);
        let mut records = self.load_records(self.ctx.organisation_groups(organisation).await?, address).await?;
        records.entries.retain(|it| it.showtime.info.organisation == organisation);
        records.transfers.retain(|(_, showtime)| showtime.info.organisation == organisation);
        Ok(records)
    }

    /// The addresses of the organisation's orders that differ from `email` only by a subaddress. An erasure leaves
    /// them, so staff are told about them. Unavailable groups are skipped.
    pub(crate) async fn find_related_addresses(
        &self,
        caller: Caller,
        email: &str,
    ) -> Result<Vec<String>, ServiceError> {
        let organisation = caller.require_scope(Scope::Privacy)?.organisation()?;
        let email = validation::parse_stored_email(email)?;
        let base = ExactAddress::of(without_subaddress(&email).as_deref().unwrap_or(&email));
        let groups = self.ctx.organisation_groups(organisation).await?;
        let answers = self.query_address_records(groups, base, Consistency::Linearizable).await;
        let found = answers.into_iter().flat_map(|(_, records)| records.unwrap_or_default().subaddresses);
        let related = found.filter(|(owner, other)| *owner == organisation && !is_same_email(other, &email));
        let distinct: BTreeSet<String> =
            related.map(|(_, other)| canonical_email(&other).to_ascii_lowercase()).collect();
        Ok(distinct.into_iter().take(RELATED_MAX).collect())
    }

    async fn load_records(&self, groups: Vec<GroupId>, address: ExactAddress) -> Result<PersonalRecords, ServiceError> {
        let mut all = PersonalRecords::default();
        for (_, records) in self.query_address_records(groups, address, Consistency::Linearizable).await {
            let records = records?;
            all.is_cut |= records.entries.len().max(records.transfers.len()) >= RECORDS_MAX;
            all.are_orders_cut |= records.orders.len() >= RECORDS_MAX;
            for entry in records.entries {
                all.entries.extend(EntryWithShowtime::load(&self.ctx, entry).await?);
            }
            for transfer in records.transfers {
                let showtime = self.ctx.cache.showtime(transfer.showtime).await?;
                all.transfers.push((transfer, showtime));
            }
        }
        Ok(all)
    }

    /// Each group's records of an address, or the reason why the group did not answer.
    pub(super) async fn query_address_records(
        &self,
        groups: Vec<GroupId>,
        address: ExactAddress,
        consistency: Consistency,
    ) -> Vec<(GroupId, Result<AddressRecords, CallError>)> {
        let query = |group| async move {
            (group, self.ctx.cluster.ask(InGroup(group, GetAddressRecords(address)), consistency).await)
        };
        stream::iter(groups).map(query).buffered(GROUP_CONCURRENCY).collect().await
    }

    /// Ends the waitlist entries of an address, so that a closed account gets no offers. An entry in an unavailable
    /// group remains until its sale closes.
    pub(super) async fn end_waitlist_entries(&self, address: ExactAddress) -> Result<(), ServiceError> {
        for (group, records) in
            self.query_address_records(self.ctx.all_groups().await?.collect(), address, Consistency::Linearizable).await
        {
            for entry in records.unwrap_or_default().entries {
                let leave = LeaveWaitlist { entry: entry.view.entry, user: entry.view.user };
                self.ctx
                    .cluster
                    .shard(group, RequestId(self.ctx.ids.draw()), ShardCommand::LeaveWaitlist(leave))
                    .await?;
            }
        }
        Ok(())
    }
}
