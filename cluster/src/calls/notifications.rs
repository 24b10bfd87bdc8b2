//! Queries about the outbox and notification recipients.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use std::collections::BTreeMap;
use vestibule_engine::{
    Addressee, Contact, DeliveryAttempt, DirectoryAnswer, DirectoryQuery, GroupId, HolderMessage, Lane, LaneFilter,
    LaneView, OrderId, OrganisationId, ParkedView, Reachable, Setting, ShardAnswer, ShardQuery, ShowtimeId, SinksView,
    StaffAnswer, StaffQuery, Starts, Suppression, TicketId, TicketView, Timestamp, UserId,
};

impl ClusterCalls {
    /// A group's outboxes (sinks) that relays deliver from, optionally filtered by name.
    pub async fn sinks(
        &self,
        group: GroupId,
        only: Option<&str>,
        consistency: Consistency,
    ) -> Result<SinksView, CallError> {
        let answer = self.read_shard_at(group, ShardQuery::Sinks(only.map(str::to_owned)), consistency).await?;
        expect_answer!(answer, ShardAnswer::Sinks(view) => view)
    }

    /// The dead-lettered lanes (linearizable read).
    pub async fn lanes(&self, group: GroupId, filter: LaneFilter) -> Result<Vec<LaneView>, CallError> {
        let answer = self.read_shard(group, ShardQuery::Lanes(filter)).await?;
        expect_answer!(answer, ShardAnswer::Lanes(lanes) => lanes)
    }

    /// The first messages of a dead-lettered lane (linearizable read).
    pub async fn parked(&self, group: GroupId, sink: &str, lane: Lane, limit: u32) -> Result<ParkedView, CallError> {
        let answer = self.read_shard(group, ShardQuery::Parked { sink: sink.to_owned(), lane, limit }).await?;
        expect_answer!(answer, ShardAnswer::Parked(view) => view)
    }

    /// A receiver's delivery attempts in one group, oldest first, from any replica.
    pub async fn tries(&self, group: GroupId, sink: &str, receiver: u64) -> Result<Vec<DeliveryAttempt>, CallError> {
        let answer = self
            .read_shard_at(
                group,
                ShardQuery::DeliveryAttempts { sink: sink.to_owned(), receiver },
                Consistency::AppliedMin(0),
            )
            .await?;
        expect_answer!(answer, ShardAnswer::DeliveryAttempts(attempts) => attempts)
    }

    /// The buyers in this range of queue positions who left contact details (linearizable read).
    pub async fn reachable(&self, showtime: ShowtimeId, from: u64, to: u64) -> Result<Reachable, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::Reachable { showtime, from, to }).await?;
        expect_answer!(answer, ShardAnswer::Reachable(found) => found)
    }

    /// A queue ticket with its buyer's contact details.
    pub async fn contact(
        &self,
        TicketId { showtime, number }: TicketId,
        consistency: Consistency,
    ) -> Result<Option<Box<(TicketView, Contact)>>, CallError> {
        let answer =
            self.read_shard_at(showtime.group(), ShardQuery::Contact { showtime, number }, consistency).await?;
        expect_answer!(answer, ShardAnswer::Contact(found) => found)
    }

    /// An order with the data needed to email its buyer (linearizable read).
    pub async fn addressee(&self, order: OrderId) -> Result<Option<Box<Addressee>>, CallError> {
        let answer = self.read_shard(order.group(), ShardQuery::Addressee(order)).await?;
        expect_answer!(answer, ShardAnswer::Addressee(found) => found)
    }

    /// The messages to a showtime's ticket holders, oldest first (linearizable read).
    pub async fn messages(&self, showtime: ShowtimeId) -> Result<Vec<HolderMessage>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::Messages(showtime)).await?;
        expect_answer!(answer, ShardAnswer::Messages(messages) => messages)
    }

    /// The number of recipients of each of those messages.
    pub async fn message_recipients(&self, showtime: ShowtimeId) -> Result<Vec<Option<u64>>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::MessageRecipients(showtime)).await?;
        expect_answer!(answer, ShardAnswer::MessageRecipients(counts) => counts)
    }

    /// An organisation's settings by name (linearizable read).
    pub async fn settings(&self, organisation: OrganisationId) -> Result<BTreeMap<String, Setting>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Settings(organisation), Consistency::Linearizable).await?;
        expect_answer!(answer, DirectoryAnswer::Settings(settings) => settings)
    }

    /// The contact of a buyer who is queued, or was on a cancelled showtime's waitlist.
    pub async fn buyer_contact(&self, id: ShowtimeId, user: UserId) -> Result<Option<Contact>, CallError> {
        let answer = self.read_shard(id.group(), ShardQuery::BuyerContact(id, user)).await?;
        expect_answer!(answer, ShardAnswer::BuyerContact(contact) => contact.map(|it| *it))
    }

    /// Whether the suppression list has this entry.
    pub async fn is_suppressed(&self, entry: Suppression, consistency: Consistency) -> Result<bool, CallError> {
        let answer = self.ask_staff(StaffQuery::IsSuppressed(entry), consistency).await?;
        expect_answer!(answer, StaffAnswer::IsSuppressed(is_suppressed) => is_suppressed)
    }

    /// A page of the showtimes that begin at this time or later, from any replica.
    pub async fn starts(&self, from: Timestamp, after: Option<ShowtimeId>) -> Result<Starts, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Starts { from, after }, Consistency::AppliedMin(0)).await?;
        expect_answer!(answer, DirectoryAnswer::Starts(starts) => starts)
    }
}
