//! Queries about changes to a showtime that is on sale, and about the information shown to buyers.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::{
    DirectoryAnswer, DirectoryQuery, EventId, GroupId, Job, Level, Money, OrderId, OrganisationId, Picture, Profile,
    ProfileOf, RefundProgress, SalesView, ShardAnswer, ShardQuery, ShowtimeId, ShowtimeSchedule, ShowtimeTerms,
    Timestamp,
};
use vestibule_engine::{TourId, TourListing};

impl ClusterCalls {
    /// A tour's event and dates. `None` if there is no such tour.
    pub async fn tour_listing(
        &self,
        id: TourId,
        consistency: Consistency,
    ) -> Result<Option<Box<TourListing>>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Tour(id), consistency).await?;
        expect_answer!(answer, DirectoryAnswer::Tour(listing) => listing)
    }

    /// An event's tours, oldest first.
    pub async fn tours_of_event(&self, id: EventId) -> Result<Vec<TourId>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Tours(id), Consistency::Linearizable).await?;
        expect_answer!(answer, DirectoryAnswer::Tours(tours) => tours)
    }

    /// When and where a showtime takes place.
    pub async fn showtime_schedule(
        &self,
        id: ShowtimeId,
        consistency: Consistency,
    ) -> Result<Option<Box<ShowtimeSchedule>>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Schedule(id), consistency).await?;
        expect_answer!(answer, DirectoryAnswer::Schedule(schedule) => schedule)
    }

    /// The directory's level. Every gateway in use supports this level.
    pub async fn level(&self, consistency: Consistency) -> Result<Level, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Level, consistency).await?;
        expect_answer!(answer, DirectoryAnswer::Level(level) => level)
    }

    /// The jobs of the first organisation from this one on that has any.
    pub async fn jobs_from(&self, from: OrganisationId, consistency: Consistency) -> Result<Vec<Job>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::JobsFrom(from), consistency).await?;
        expect_answer!(answer, DirectoryAnswer::Jobs(jobs) => jobs)
    }

    /// The requested profiles, omitting empty ones.
    pub async fn profiles(
        &self,
        wanted: Vec<ProfileOf>,
        consistency: Consistency,
    ) -> Result<BTreeMap<ProfileOf, Profile>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Profiles(wanted), consistency).await?;
        expect_answer!(answer, DirectoryAnswer::Profiles(profiles) => profiles)
    }

    /// A showtime's price history, and whether it is cancelled.
    pub async fn showtime_terms(
        &self,
        id: ShowtimeId,
        consistency: Consistency,
    ) -> Result<Option<Box<ShowtimeTerms>>, CallError> {
        let answer = self.read_shard_at(id.group(), ShardQuery::Terms(id), consistency).await?;
        expect_answer!(answer, ShardAnswer::Terms(terms) => terms)
    }

    /// The progress of refunds to a showtime's buyers (linearizable read).
    pub async fn repayment(&self, id: ShowtimeId) -> Result<Option<Box<RefundProgress>>, CallError> {
        let answer = self.read_shard(id.group(), ShardQuery::Repayment(id)).await?;
        expect_answer!(answer, ShardAnswer::Repayment(progress) => progress)
    }

    /// A showtime's sales per day, given the start of each day, and the value of each sales line.
    pub async fn sales_values(
        &self,
        showtime: ShowtimeId,
        days: Vec<Timestamp>,
    ) -> Result<Option<(SalesView, Vec<Money>)>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::SalesValues { showtime, days }).await?;
        expect_answer!(answer, ShardAnswer::SalesValues(sales) => sales)
    }

    /// The generation of an order's access link (linearizable read). `None` if there is no such order.
    pub async fn link_generation(&self, order: OrderId) -> Result<Option<u8>, CallError> {
        let answer = self.read_shard(order.group(), ShardQuery::Link(order)).await?;
        expect_answer!(answer, ShardAnswer::Link(generation) => generation)
    }

    /// The event image stored in a group (linearizable read).
    pub async fn picture(
        &self,
        group: GroupId,
        organisation: OrganisationId,
        event: EventId,
    ) -> Result<Option<Arc<Picture>>, CallError> {
        let answer = self.read_shard(group, ShardQuery::Picture(organisation, event)).await?;
        expect_answer!(answer, ShardAnswer::Picture(picture) => picture)
    }
}
