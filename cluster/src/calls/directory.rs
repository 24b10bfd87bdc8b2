//! Queries to the directory (the metadata group).

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::GroupReservation;
use vestibule_engine::{
    CataloguePart, DirectoryAnswer, DirectoryQuery, DraftRecord, GroupId, OrganisationId, PassKey, ShowtimeId,
    ShowtimeRecord, Timestamp, VenueDetails, VenueId,
};

impl ClusterCalls {
    /// A part of the catalogue from any replica that has applied `index`: see [`DirectoryAnswer::Catalogue`].
    pub async fn catalogue(&self, query: &DirectoryQuery, index: u64) -> Result<Option<Box<CataloguePart>>, CallError> {
        let answer = self.ask_directory(query, Consistency::AppliedMin(index)).await?;
        expect_answer!(answer, DirectoryAnswer::Catalogue(part) => part)
    }

    /// The record of a showtime in any state (linearizable read).
    pub async fn showtime_record(&self, id: ShowtimeId) -> Result<Option<Box<ShowtimeRecord>>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Showtime(id), Consistency::Linearizable).await?;
        expect_answer!(answer, DirectoryAnswer::Showtime(record) => record)
    }

    /// The answer to a query for rooms.
    pub async fn rooms(
        &self,
        query: &DirectoryQuery,
        consistency: Consistency,
    ) -> Result<Vec<vestibule_engine::RoomRecord>, CallError> {
        let answer = self.ask_directory(query, consistency).await?;
        expect_answer!(answer, DirectoryAnswer::Rooms(rooms) => rooms)
    }

    /// The draft with this id (linearizable read).
    pub async fn draft(&self, id: ShowtimeId) -> Result<Option<Box<DraftRecord>>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Draft(id), Consistency::Linearizable).await?;
        expect_answer!(answer, DirectoryAnswer::Draft(draft) => draft)
    }

    /// The initial number of hours before a showtime at which its accessible seats go on general sale. Read while the
    /// showtime is being published: see `ScheduleAccessible`.
    pub async fn scheduled_hours(&self, id: ShowtimeId) -> Result<Option<u32>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::AccessibleHours(id), Consistency::Linearizable).await?;
        expect_answer!(answer, DirectoryAnswer::AccessibleHours(hours) => hours)
    }

    /// A venue's showtimes near these start times (linearizable read).
    pub async fn overlapping(&self, venue: VenueId, starts: Vec<Timestamp>) -> Result<Vec<ShowtimeRecord>, CallError> {
        let answer =
            self.ask_directory(&DirectoryQuery::Overlapping { venue, starts }, Consistency::Linearizable).await?;
        expect_answer!(answer, DirectoryAnswer::Showtimes(found) => found)
    }

    /// How many other showtimes share this showtime's group. `None` if there is no such showtime.
    pub async fn group_occupancy(&self, id: ShowtimeId) -> Result<Option<vestibule_engine::GroupOccupancy>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::GroupOccupancy(id), Consistency::Linearizable).await?;
        expect_answer!(answer, DirectoryAnswer::GroupOccupancy(occupancy) => occupancy)
    }

    /// The reservation of a group, if it has one (linearizable read).
    pub async fn group_reservation(&self, group: GroupId) -> Result<Option<GroupReservation>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::GroupPlan, Consistency::Linearizable).await?;
        expect_answer!(answer, DirectoryAnswer::GroupPlan(plan) => plan.kept.get(&group).copied())
    }

    /// The showtimes that this one replaced, and the one that replaced it.
    pub async fn succession(&self, id: ShowtimeId) -> Result<(Vec<ShowtimeId>, Option<ShowtimeId>), CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Succession(id), Consistency::Linearizable).await?;
        expect_answer!(answer, DirectoryAnswer::Succession { replaced, successor, .. } => (replaced, successor))
    }

    /// All drafts of an organisation (linearizable read).
    pub async fn drafts(&self, organisation: OrganisationId) -> Result<Vec<DraftRecord>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Drafts(organisation), Consistency::Linearizable).await?;
        expect_answer!(answer, DirectoryAnswer::Drafts(drafts) => drafts)
    }

    /// An organisation's venues (linearizable read).
    pub async fn venues(&self, organisation: OrganisationId) -> Result<Vec<VenueDetails>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Venues(organisation), Consistency::Linearizable).await?;
        expect_answer!(answer, DirectoryAnswer::Venues(venues) => venues)
    }

    /// The keys that sign passes.
    pub async fn pass_keys(&self, consistency: Consistency) -> Result<Vec<PassKey>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::PassKeys, consistency).await?;
        expect_answer!(answer, DirectoryAnswer::PassKeys(keys) => keys)
    }
}
