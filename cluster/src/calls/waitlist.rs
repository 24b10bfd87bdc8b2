//! Queries about waitlists. A node that is too old for a query has no entries that the query could find.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::{Consistency, QueryError};
use vestibule_engine::{
    AddressRecords, ExactAddress, GroupId, IdentityAnswer, IdentityQuery, OfferId, Shard, ShardAnswer, ShardQuery,
    ShowtimeId, UserId, WaitlistEntry, WaitlistOffers, WaitlistStatus,
};

impl ClusterCalls {
    /// A waitlist's settings and demand. `None` if the showtime does not exist. Fails with [`CallError::Upgrading`] if
    /// the node is too old.
    pub async fn waitlist_status(
        &self,
        showtime: ShowtimeId,
        consistency: Consistency,
    ) -> Result<Option<WaitlistStatus>, CallError> {
        let query = ShardQuery::WaitlistStatus(showtime);
        match self.query_if_supported::<Shard>(showtime.group(), &query, consistency).await? {
            Some(ShardAnswer::WaitlistStatus(status)) => Ok(status),
            _ => Err(CallError::Upgrading),
        }
    }

    /// An entry that waits or has an offer, with the log index at which it was read (linearizable read).
    pub async fn waitlist_entry(&self, id: OfferId) -> Result<Option<(WaitlistEntry, u64)>, CallError> {
        self.read_waitlist_entry(id.group(), ShardQuery::WaitlistEntry(id), Consistency::Linearizable).await
    }

    /// A buyer's entry, with the log index at which it was read.
    pub async fn waitlist_entry_of(
        &self,
        showtime: ShowtimeId,
        user: UserId,
        consistency: Consistency,
    ) -> Result<Option<(WaitlistEntry, u64)>, CallError> {
        self.read_waitlist_entry(showtime.group(), ShardQuery::WaitlistEntryOf { showtime, user }, consistency).await
    }

    async fn read_waitlist_entry(
        &self,
        group: GroupId,
        query: ShardQuery,
        consistency: Consistency,
    ) -> Result<Option<(WaitlistEntry, u64)>, CallError> {
        match self.query::<Shard>(group, &query, consistency).await? {
            Ok((ShardAnswer::WaitlistEntry(Some(entry)), position)) => Ok(Some((*entry, position.index))),
            Ok(_) | Err(QueryError::Malformed(_)) => Ok(None),
            Err(error) => Err(self.with_connection_errors(error.into())),
        }
    }

    /// One page of a group's standing offers (linearizable read).
    pub async fn waitlist_offers(&self, group: GroupId, after: Option<OfferId>) -> Result<WaitlistOffers, CallError> {
        let query = ShardQuery::WaitlistOffers(after);
        let answer = self.query_if_supported::<Shard>(group, &query, Consistency::Linearizable).await?;
        Ok(if let Some(ShardAnswer::WaitlistOffers(offers)) = answer { offers } else { WaitlistOffers::default() })
    }

    /// The orders, waitlist entries and received transfers of an email address in one group.
    pub async fn address_records(
        &self,
        group: GroupId,
        address: ExactAddress,
        consistency: Consistency,
    ) -> Result<AddressRecords, CallError> {
        let query = ShardQuery::AddressRecords(address);
        if let Some(ShardAnswer::AddressRecords(records)) =
            self.query_if_supported::<Shard>(group, &query, consistency).await?
        {
            return Ok(records);
        }
        let mut records = AddressRecords::default();
        match self.ask_people(group, IdentityQuery::Orders(address), consistency).await {
            Ok(IdentityAnswer::Orders(orders)) => records.orders = orders,
            Ok(_) | Err(CallError::Upgrading) => {}
            Err(error) => return Err(error),
        }
        Ok(records)
    }
}
