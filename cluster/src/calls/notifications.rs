//! Queries about the outbox and notification recipients. Unless documented otherwise, they fail with
//! [`CallError::Upgrading`] if the node is too old.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use std::collections::BTreeMap;
use vestibule_engine::{
    Addressee, Contact, DeliveryAttempt, Directory, DirectoryAnswer, DirectoryQuery, GroupId, HolderMessage, Lane,
    LaneFilter, LaneView, OrderId, OrganisationId, ParkedView, Reachable, Setting, Shard, ShardAnswer, ShardQuery,
    ShowtimeId, SinksView, StaffAnswer, StaffQuery, Starts, Suppression, TicketId, TicketView, Timestamp, UserId,
};

impl ClusterCalls {
    /// A group's outboxes (sinks) that relays deliver from, optionally filtered by name.
    pub async fn sinks(
        &self,
        group: GroupId,
        only: Option<&str>,
        consistency: Consistency,
    ) -> Result<SinksView, CallError> {
        match self.query_if_supported::<Shard>(group, &ShardQuery::Sinks(only.map(str::to_owned)), consistency).await? {
            Some(ShardAnswer::Sinks(view)) => Ok(view),
            _ => Err(CallError::Upgrading),
        }
    }

    /// The dead-lettered lanes (linearizable read).
    pub async fn lanes(&self, group: GroupId, filter: LaneFilter) -> Result<Vec<LaneView>, CallError> {
        match self.query_without_fallback(group, ShardQuery::Lanes(filter)).await? {
            ShardAnswer::Lanes(lanes) => Ok(lanes),
            _ => Err(CallError::Upgrading),
        }
    }

    /// The first messages of a dead-lettered lane (linearizable read).
    pub async fn parked(&self, group: GroupId, sink: &str, lane: Lane, limit: u32) -> Result<ParkedView, CallError> {
        match self.query_without_fallback(group, ShardQuery::Parked { sink: sink.to_owned(), lane, limit }).await? {
            ShardAnswer::Parked(view) => Ok(view),
            _ => Err(CallError::Upgrading),
        }
    }

    /// A receiver's delivery attempts in one group, oldest first, from any replica.
    pub async fn tries(&self, group: GroupId, sink: &str, receiver: u64) -> Result<Vec<DeliveryAttempt>, CallError> {
        let query = ShardQuery::Tries { sink: sink.to_owned(), receiver };
        match self.query_if_supported::<Shard>(group, &query, Consistency::AppliedMin(0)).await? {
            Some(ShardAnswer::Tries(tries)) => Ok(tries),
            _ => Err(CallError::Upgrading),
        }
    }

    /// The buyers in this range of queue positions who left contact details (linearizable read).
    pub async fn reachable(&self, showtime: ShowtimeId, from: u64, to: u64) -> Result<Reachable, CallError> {
        match self.query_without_fallback(showtime.group(), ShardQuery::Reachable { showtime, from, to }).await? {
            ShardAnswer::Reachable(found) => Ok(found),
            _ => Err(CallError::Upgrading),
        }
    }

    /// A queue ticket with its buyer's contact details. Older nodes store no contact details.
    pub async fn contact(
        &self,
        TicketId { showtime, number }: TicketId,
        consistency: Consistency,
    ) -> Result<Option<Box<(TicketView, Contact)>>, CallError> {
        let query = ShardQuery::Contact { showtime, number };
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, consistency).await?;
        Ok(if let Some(ShardAnswer::Contact(found)) = answer { found } else { None })
    }

    /// An order with the data needed to email its buyer (linearizable read).
    pub async fn addressee(&self, order: OrderId) -> Result<Option<Box<Addressee>>, CallError> {
        match self.query_without_fallback(order.group(), ShardQuery::Addressee(order)).await? {
            ShardAnswer::Addressee(found) => Ok(found),
            _ => Err(CallError::Upgrading),
        }
    }

    /// The messages to a showtime's ticket holders, oldest first (linearizable read).
    pub async fn messages(&self, showtime: ShowtimeId) -> Result<Vec<HolderMessage>, CallError> {
        match self.query_without_fallback(showtime.group(), ShardQuery::Messages(showtime)).await? {
            ShardAnswer::Messages(messages) => Ok(messages),
            _ => Err(CallError::Upgrading),
        }
    }

    /// The number of recipients of each of those messages. Empty if the node is too old for the query.
    pub async fn message_recipients(&self, showtime: ShowtimeId) -> Result<Vec<Option<u64>>, CallError> {
        let query = ShardQuery::MessageRecipients(showtime);
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await?;
        Ok(if let Some(ShardAnswer::MessageRecipients(counts)) = answer { counts } else { Vec::new() })
    }

    /// An organisation's settings by name (linearizable read). Older nodes store no settings.
    pub async fn settings(&self, organisation: OrganisationId) -> Result<BTreeMap<String, Setting>, CallError> {
        let query = DirectoryQuery::Settings(organisation);
        let answer =
            self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable).await?;
        Ok(if let Some(DirectoryAnswer::Settings(settings)) = answer { settings } else { BTreeMap::new() })
    }

    /// The contact of a buyer who is queued, or was on a cancelled showtime's waitlist.
    pub async fn buyer_contact(&self, id: ShowtimeId, user: UserId) -> Result<Option<Contact>, CallError> {
        let answer = self
            .query_if_supported::<Shard>(id.group(), &ShardQuery::BuyerContact(id, user), Consistency::Linearizable)
            .await?;
        Ok(if let Some(ShardAnswer::BuyerContact(Some(contact))) = answer { Some(*contact) } else { None })
    }

    /// Whether the suppression list has this entry. Older nodes have no such list.
    pub async fn is_suppressed(&self, entry: Suppression, consistency: Consistency) -> Result<bool, CallError> {
        let query = DirectoryQuery::Staff(StaffQuery::IsSuppressed(entry));
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, consistency).await?;
        Ok(matches!(answer, Some(DirectoryAnswer::Staff(StaffAnswer::IsSuppressed(true)))))
    }

    /// A page of the showtimes that begin at this time or later, from any replica.
    pub async fn starts(&self, from: Timestamp, after: Option<ShowtimeId>) -> Result<Starts, CallError> {
        let query = DirectoryQuery::Starts { from, after };
        match self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::AppliedMin(0)).await? {
            Some(DirectoryAnswer::Starts(starts)) => Ok(starts),
            _ => Err(CallError::Upgrading),
        }
    }
}
