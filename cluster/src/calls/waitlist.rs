//! Queries about waitlists.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::{
    AddressRecords, ExactAddress, GroupId, OfferId, ShardAnswer, ShardQuery, ShowtimeId, UserId, WaitlistEntry,
    WaitlistOffers, WaitlistStatus,
};

impl ClusterCalls {
    /// A waitlist's settings and demand. `None` if the showtime does not exist.
    pub async fn waitlist_status(
        &self,
        showtime: ShowtimeId,
        consistency: Consistency,
    ) -> Result<Option<WaitlistStatus>, CallError> {
        let answer = self.read_shard_at(showtime.group(), ShardQuery::WaitlistStatus(showtime), consistency).await?;
        expect_answer!(answer, ShardAnswer::WaitlistStatus(status) => status)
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
        let (answer, position) = self.ask_shard(group, &query, consistency).await?;
        expect_answer!(answer, ShardAnswer::WaitlistEntry(entry) => entry.map(|entry| (*entry, position.index)))
    }

    /// One page of a group's standing offers (linearizable read).
    pub async fn waitlist_offers(&self, group: GroupId, after: Option<OfferId>) -> Result<WaitlistOffers, CallError> {
        let answer = self.read_shard(group, ShardQuery::WaitlistOffers(after)).await?;
        expect_answer!(answer, ShardAnswer::WaitlistOffers(offers) => offers)
    }

    /// The orders, waitlist entries and received transfers of an email address in one group.
    pub async fn address_records(
        &self,
        group: GroupId,
        address: ExactAddress,
        consistency: Consistency,
    ) -> Result<AddressRecords, CallError> {
        let answer = self.read_shard_at(group, ShardQuery::AddressRecords(address), consistency).await?;
        expect_answer!(answer, ShardAnswer::AddressRecords(records) => records)
    }
}
