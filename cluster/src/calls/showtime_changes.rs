//! Queries about changes to a showtime that is on sale, and about the information shown to buyers. Older nodes do not
//! support these queries, so their results are treated as empty.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::{
    Directory, DirectoryAnswer, DirectoryQuery, EventId, GroupId, Job, Level, Money, OrderId, OrganisationId, Picture,
    Profile, ProfileOf, RefundProgress, SalesView, Shard, ShardAnswer, ShardQuery, ShowtimeId, ShowtimeSchedule,
    ShowtimeTerms, Timestamp,
};
use vestibule_engine::{TourId, TourListing};

impl ClusterCalls {
    /// A tour's event and dates. `None` if there is no such tour.
    pub async fn tour_listing(
        &self,
        id: TourId,
        consistency: Consistency,
    ) -> Result<Option<Box<TourListing>>, CallError> {
        let answer =
            self.query_if_supported::<Directory>(GroupId::DIRECTORY, &DirectoryQuery::Tour(id), consistency).await?;
        Ok(if let Some(DirectoryAnswer::Tour(listing)) = answer { listing } else { None })
    }

    /// An event's tours, oldest first.
    pub async fn tours_of_event(&self, id: EventId) -> Result<Vec<TourId>, CallError> {
        let query = DirectoryQuery::Tours(id);
        let answer =
            self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable).await?;
        Ok(if let Some(DirectoryAnswer::Tours(tours)) = answer { tours } else { Vec::new() })
    }

    /// When and where a showtime takes place.
    pub async fn showtime_schedule(
        &self,
        id: ShowtimeId,
        consistency: Consistency,
    ) -> Result<Option<Box<ShowtimeSchedule>>, CallError> {
        let answer =
            self.query_if_supported::<Directory>(GroupId::DIRECTORY, &DirectoryQuery::Billing(id), consistency).await?;
        Ok(if let Some(DirectoryAnswer::Billing(billing)) = answer { billing } else { None })
    }

    /// The directory's level, read from any replica. Every gateway in use supports this level. `None` if the node is
    /// too old to report it.
    pub async fn level(&self) -> Result<Option<Level>, CallError> {
        let asked = self.query_if_supported::<Directory>(
            GroupId::DIRECTORY,
            &DirectoryQuery::Level,
            Consistency::AppliedMin(0),
        );
        Ok(if let Some(DirectoryAnswer::Level(level)) = asked.await? { Some(level) } else { None })
    }

    /// The jobs of the first organisation from this one on that has any. Older nodes have none.
    pub async fn jobs_from(&self, from: OrganisationId, consistency: Consistency) -> Result<Vec<Job>, CallError> {
        let answer = self
            .query_if_supported::<Directory>(GroupId::DIRECTORY, &DirectoryQuery::JobsFrom(from), consistency)
            .await?;
        Ok(if let Some(DirectoryAnswer::Jobs(jobs)) = answer { jobs } else { Vec::new() })
    }

    /// The requested profiles, omitting empty ones.
    pub async fn profiles(
        &self,
        wanted: Vec<ProfileOf>,
        consistency: Consistency,
    ) -> Result<BTreeMap<ProfileOf, Profile>, CallError> {
        let query = DirectoryQuery::Profiles(wanted);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, consistency).await?;
        Ok(if let Some(DirectoryAnswer::Profiles(profiles)) = answer { profiles } else { BTreeMap::new() })
    }

    /// A showtime's price history, and whether it is cancelled.
    pub async fn showtime_terms(
        &self,
        id: ShowtimeId,
        consistency: Consistency,
    ) -> Result<Option<Box<ShowtimeTerms>>, CallError> {
        let answer = self.query_if_supported::<Shard>(id.group(), &ShardQuery::Particulars(id), consistency).await?;
        Ok(if let Some(ShardAnswer::Particulars(terms)) = answer { terms } else { None })
    }

    /// The progress of refunds to a showtime's buyers (linearizable read).
    pub async fn repayment(&self, id: ShowtimeId) -> Result<Option<Box<RefundProgress>>, CallError> {
        match self
            .query_if_supported::<Shard>(id.group(), &ShardQuery::Repayment(id), Consistency::Linearizable)
            .await?
        {
            Some(ShardAnswer::Repayment(repayment)) => Ok(repayment),
            _ => Err(CallError::Upgrading),
        }
    }

    /// A showtime's sales per day, given the start of each day, and the value of each sales line.
    pub async fn takings(
        &self,
        showtime: ShowtimeId,
        days: Vec<Timestamp>,
    ) -> Result<Option<(SalesView, Vec<Money>)>, CallError> {
        let query = ShardQuery::Takings { showtime, days };
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await?;
        Ok(if let Some(ShardAnswer::Takings(takings)) = answer { takings } else { None })
    }

    /// The generation of an order's access link (linearizable read). `None` if there is no such order.
    pub async fn link_generation(&self, order: OrderId) -> Result<Option<u8>, CallError> {
        match self
            .query_if_supported::<Shard>(order.group(), &ShardQuery::Link(order), Consistency::Linearizable)
            .await?
        {
            Some(ShardAnswer::Link(generation)) => Ok(generation),
            _ => Ok(Some(0)),
        }
    }

    /// The event image stored in a group (linearizable read).
    pub async fn picture(
        &self,
        group: GroupId,
        organisation: OrganisationId,
        event: EventId,
    ) -> Result<Option<Arc<Picture>>, CallError> {
        let answer = self
            .query_if_supported::<Shard>(group, &ShardQuery::Picture(organisation, event), Consistency::Linearizable)
            .await?;
        Ok(if let Some(ShardAnswer::Picture(picture)) = answer { picture } else { None })
    }
}
