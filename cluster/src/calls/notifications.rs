//! Queries about relays, and about those whom they write to. If a node of an older version answers, the error is
//! [`CallError::Upgrading`], unless the query says otherwise.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use std::collections::BTreeMap;
use vestibule_engine::{
    Addressee, Contact, Directory, DirectoryAnswer, DirectoryQuery, GroupId, HolderMessage, Lane, LaneFilter, LaneView,
    OrderId, OrganisationId, ParkedView, Reachable, Setting, Shard, ShardAnswer, ShardQuery, ShowtimeId, SinksView,
    Starts, TicketId, TicketView, Timestamp, DeliveryAttempt,
};

impl ClusterCalls {
    /// The sinks of a group that relays serve, or only the one with this name.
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

    /// Parked lanes, as of now.
    pub async fn lanes(&self, group: GroupId, filter: LaneFilter) -> Result<Vec<LaneView>, CallError> {
        match self.query_without_fallback(group, ShardQuery::Lanes(filter)).await? {
            ShardAnswer::Lanes(lanes) => Ok(lanes),
            _ => Err(CallError::Upgrading),
        }
    }

    /// The front of a parked lane, as of now.
    pub async fn parked(&self, group: GroupId, sink: &str, lane: Lane, limit: u32) -> Result<ParkedView, CallError> {
        match self.query_without_fallback(group, ShardQuery::Parked { sink: sink.to_owned(), lane, limit }).await? {
            ShardAnswer::Parked(view) => Ok(view),
            _ => Err(CallError::Upgrading),
        }
    }

    /// The log of a receiver in one group, the oldest first, from any replica.
    pub async fn tries(&self, group: GroupId, sink: &str, receiver: u64) -> Result<Vec<DeliveryAttempt>, CallError> {
        let query = ShardQuery::Tries { sink: sink.to_owned(), receiver };
        match self.query_if_supported::<Shard>(group, &query, Consistency::AppliedMin(0)).await? {
            Some(ShardAnswer::Tries(tries)) => Ok(tries),
            _ => Err(CallError::Upgrading),
        }
    }

    /// Who of these places in line has left a contact, as of now.
    pub async fn reachable(&self, showtime: ShowtimeId, from: u64, to: u64) -> Result<Reachable, CallError> {
        match self.query_without_fallback(showtime.group(), ShardQuery::Reachable { showtime, from, to }).await? {
            ShardAnswer::Reachable(found) => Ok(found),
            _ => Err(CallError::Upgrading),
        }
    }

    /// A ticket with the contact of its buyer. A node of an older version knows none.
    pub async fn contact(
        &self,
        TicketId { showtime, number }: TicketId,
        consistency: Consistency,
    ) -> Result<Option<Box<(TicketView, Contact)>>, CallError> {
        let query = ShardQuery::Contact { showtime, number };
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, consistency).await?;
        Ok(if let Some(ShardAnswer::Contact(found)) = answer { found } else { None })
    }

    /// An order with what a mail about it needs, as of now.
    pub async fn addressee(&self, order: OrderId) -> Result<Option<Box<Addressee>>, CallError> {
        match self.query_without_fallback(order.group(), ShardQuery::Addressee(order)).await? {
            ShardAnswer::Addressee(found) => Ok(found),
            _ => Err(CallError::Upgrading),
        }
    }

    /// The messages to the ticket holders of a showtime, the oldest first, as of now.
    pub async fn messages(&self, showtime: ShowtimeId) -> Result<Vec<HolderMessage>, CallError> {
        match self.query_without_fallback(showtime.group(), ShardQuery::Messages(showtime)).await? {
            ShardAnswer::Messages(messages) => Ok(messages),
            _ => Err(CallError::Upgrading),
        }
    }

    /// The settings of a house by name, as of now. A node of an older version knows none.
    pub async fn settings(&self, organisation: OrganisationId) -> Result<BTreeMap<String, Setting>, CallError> {
        let query = DirectoryQuery::Settings(organisation);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable).await?;
        Ok(if let Some(DirectoryAnswer::Settings(settings)) = answer { settings } else { BTreeMap::new() })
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
