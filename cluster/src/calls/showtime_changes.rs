//! Queries about what changes while a showtime sells, and about what buyers are told of it. Nodes of an older version know
//! none of them: then nothing has changed, and nothing is told.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::{
    ShowtimeSchedule, Directory, DirectoryAnswer, DirectoryQuery, EventId, GroupId, Level, Money, OrderId, OrganisationId,
    ShowtimeTerms, Picture, Profile, ProfileOf, RefundProgress, SalesView, Shard, ShardAnswer, ShardQuery, ShowtimeId,
    Timestamp,
};

impl ClusterCalls {
    /// When and where a showtime takes place.
    pub async fn showtime_schedule(&self, id: ShowtimeId, consistency: Consistency) -> Result<Option<Box<ShowtimeSchedule>>, CallError> {
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &DirectoryQuery::Billing(id), consistency).await?;
        Ok(if let Some(DirectoryAnswer::Billing(billing)) = answer { billing } else { None })
    }

    /// The level of the directory, as far as any replica knows it. Every gateway in use supports it. `None` from a node
    /// that is too old to tell.
    pub async fn level(&self) -> Result<Option<Level>, CallError> {
        let asked = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &DirectoryQuery::Level, Consistency::AppliedMin(0));
        Ok(if let Some(DirectoryAnswer::Level(level)) = asked.await? { Some(level) } else { None })
    }

    /// Those of these profiles that are not empty.
    pub async fn profiles(
        &self,
        wanted: Vec<ProfileOf>,
        consistency: Consistency,
    ) -> Result<BTreeMap<ProfileOf, Profile>, CallError> {
        let query = DirectoryQuery::Profiles(wanted);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, consistency).await?;
        Ok(if let Some(DirectoryAnswer::Profiles(profiles)) = answer { profiles } else { BTreeMap::new() })
    }

    /// The prices of a showtime over time, and whether it takes place.
    pub async fn showtime_terms(
        &self,
        id: ShowtimeId,
        consistency: Consistency,
    ) -> Result<Option<Box<ShowtimeTerms>>, CallError> {
        let answer = self.query_if_supported::<Shard>(id.group(), &ShardQuery::Particulars(id), consistency).await?;
        Ok(if let Some(ShardAnswer::Particulars(terms)) = answer { terms } else { None })
    }

    /// How far the buyers of a showtime have got their money back, as of now.
    pub async fn repayment(&self, id: ShowtimeId) -> Result<Option<Box<RefundProgress>>, CallError> {
        match self.query_if_supported::<Shard>(id.group(), &ShardQuery::Repayment(id), Consistency::Linearizable).await? {
            Some(ShardAnswer::Repayment(repayment)) => Ok(repayment),
            _ => Err(CallError::Upgrading),
        }
    }

    /// The sales of a showtime by days that begin at these times, and what each line of what is sold is worth.
    pub async fn takings(
        &self,
        showtime: ShowtimeId,
        days: Vec<Timestamp>,
    ) -> Result<Option<(SalesView, Vec<Money>)>, CallError> {
        let query = ShardQuery::Takings { showtime, days };
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await?;
        Ok(if let Some(ShardAnswer::Takings(takings)) = answer { takings } else { None })
    }

    /// The generation of the link that opens an order, as of now. `None` if there is no such order.
    pub async fn link_generation(&self, order: OrderId) -> Result<Option<u8>, CallError> {
        match self.query_if_supported::<Shard>(order.group(), &ShardQuery::Link(order), Consistency::Linearizable).await? {
            Some(ShardAnswer::Link(generation)) => Ok(generation),
            _ => Ok(Some(0)),
        }
    }

    /// The picture of an event that a group has, as of now.
    pub async fn picture(
        &self,
        group: GroupId,
        organisation: OrganisationId,
        event: EventId,
    ) -> Result<Option<Arc<Picture>>, CallError> {
        let answer =
            self.query_if_supported::<Shard>(group, &ShardQuery::Picture(organisation, event), Consistency::Linearizable).await?;
        Ok(if let Some(ShardAnswer::Picture(picture)) = answer { picture } else { None })
    }
}
