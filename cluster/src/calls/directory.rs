//! Queries to the directory (the metadata group).

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::GroupReservation;
use vestibule_engine::{
    CataloguePart, Directory, DirectoryAnswer, DirectoryQuery, DraftRecord, GroupId, OrganisationId, PassKey,
    ShowtimeId, ShowtimeRecord, Timestamp, VenueDetails, VenueId,
};

impl ClusterCalls {
    /// A part of the catalogue from any replica that has applied `index`: see [`DirectoryAnswer::Catalogue`]. The outer
    /// `None` means that the node is too old for the query.
    pub async fn catalogue(
        &self,
        query: &DirectoryQuery,
        index: u64,
    ) -> Result<Option<Option<Box<CataloguePart>>>, CallError> {
        match self.query_if_supported::<Directory>(GroupId::DIRECTORY, query, Consistency::AppliedMin(index)).await? {
            Some(DirectoryAnswer::Catalogue(part)) => Ok(Some(part)),
            Some(_) => Err(CallError::Bug("unexpected response to the catalogue query".to_owned())),
            None => Ok(None),
        }
    }

    /// The record of a showtime in any state (linearizable read).
    pub async fn showtime_record(&self, id: ShowtimeId) -> Result<Option<Box<ShowtimeRecord>>, CallError> {
        let answer = self.ask_directory(&DirectoryQuery::Showtime(id), Consistency::Linearizable).await?;
        Ok(if let DirectoryAnswer::Showtime(record) = answer { record } else { None })
    }

    /// The answer to a query for rooms. Empty if the node is too old for the query.
    pub async fn rooms(
        &self,
        query: &DirectoryQuery,
        consistency: Consistency,
    ) -> Result<Vec<vestibule_engine::RoomRecord>, CallError> {
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, query, consistency).await?;
        Ok(if let Some(DirectoryAnswer::Rooms(rooms)) = answer { rooms } else { Vec::new() })
    }

    /// The draft with this id (linearizable read). `None` if the node is too old for the query.
    pub async fn draft(&self, id: ShowtimeId) -> Result<Option<Box<DraftRecord>>, CallError> {
        let query = DirectoryQuery::Draft(id);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable);
        Ok(if let Some(DirectoryAnswer::Draft(draft)) = answer.await? { draft } else { None })
    }

    /// The initial number of hours before a showtime at which its accessible seats go on general sale. Read while the
    /// showtime is being published: see `ScheduleAccessible`.
    pub async fn scheduled_hours(&self, id: ShowtimeId) -> Result<Option<u32>, CallError> {
        let query = DirectoryQuery::AccessibleHours(id);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable);
        Ok(if let Some(DirectoryAnswer::AccessibleHours(hours)) = answer.await? { hours } else { None })
    }

    /// A venue's showtimes near these start times (linearizable read). Empty if the node is too old for the query, so
    /// overlaps are then allowed.
    pub async fn overlapping(&self, venue: VenueId, starts: Vec<Timestamp>) -> Result<Vec<ShowtimeRecord>, CallError> {
        let query = DirectoryQuery::Overlapping { venue, starts };
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable);
        Ok(if let Some(DirectoryAnswer::Showtimes(found)) = answer.await? { found } else { Vec::new() })
    }

    /// How many other showtimes share this showtime's group. `None` if there is no such showtime, or the node is too
    /// old for the query.
    pub async fn group_occupancy(&self, id: ShowtimeId) -> Result<Option<vestibule_engine::GroupOccupancy>, CallError> {
        let query = DirectoryQuery::Company(id);
        let answer =
            self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable).await?;
        Ok(if let Some(DirectoryAnswer::Company(company)) = answer { company } else { None })
    }

    /// The reservation of a group, if it has one (linearizable read).
    pub async fn group_reservation(&self, group: GroupId) -> Result<Option<GroupReservation>, CallError> {
        let query = DirectoryQuery::GroupPlan;
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable);
        Ok(if let Some(DirectoryAnswer::GroupPlan(plan)) = answer.await? {
            plan.kept.get(&group).copied()
        } else {
            None
        })
    }

    /// The showtimes that this one replaced, and the one that replaced it. Both are empty if the node is too old for
    /// the query.
    pub async fn succession(&self, id: ShowtimeId) -> Result<(Vec<ShowtimeId>, Option<ShowtimeId>), CallError> {
        let query = DirectoryQuery::Succession(id);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable);
        Ok(match answer.await? {
            Some(DirectoryAnswer::Succession { replaced, successor, .. }) => (replaced, successor),
            _ => (Vec::new(), None),
        })
    }

    /// All drafts of an organisation (linearizable read).
    pub async fn drafts(&self, organisation: OrganisationId) -> Result<Vec<DraftRecord>, CallError> {
        let query = DirectoryQuery::Drafts(organisation);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable);
        Ok(if let Some(DirectoryAnswer::Drafts(drafts)) = answer.await? { drafts } else { Vec::new() })
    }

    /// An organisation's venues (linearizable read). Older nodes do not support the query.
    pub async fn venues(&self, organisation: OrganisationId) -> Result<Vec<VenueDetails>, CallError> {
        let query = DirectoryQuery::Venues(organisation);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable);
        Ok(if let Some(DirectoryAnswer::Venues(venues)) = answer.await? { venues } else { Vec::new() })
    }

    /// The keys that sign passes. Empty if the node is too old for the query, since the cluster then has none.
    pub async fn pass_keys(&self, consistency: Consistency) -> Result<Vec<PassKey>, CallError> {
        match self.query_if_supported::<Directory>(GroupId::DIRECTORY, &DirectoryQuery::PassKeys, consistency).await? {
            Some(DirectoryAnswer::PassKeys(keys)) => Ok(keys),
            // The error omits the response, which may contain private keys.
            Some(_) => Err(CallError::Bug("unexpected response to the pass keys query".to_owned())),
            None => Err(CallError::Upgrading),
        }
    }
}
