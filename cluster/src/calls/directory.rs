//! Queries to the directory.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::{
    CataloguePart, Directory, DirectoryAnswer, DirectoryQuery, DraftRecord, GroupId, OrganisationId, PassKey,
    ShowtimeId, ShowtimeRecord, Timestamp, VenueDetails, VenueId,
};

impl ClusterCalls {
    /// A part of the catalogue from any replica that has applied `index`: see [`DirectoryAnswer::Catalogue`]. The outer
    /// `None`: a node of an older version answered, which does not know the query.
    pub async fn catalogue(
        &self,
        query: &DirectoryQuery,
        index: u64,
    ) -> Result<Option<Option<Box<CataloguePart>>>, CallError> {
        match self.query_if_supported::<Directory>(GroupId::DIRECTORY, query, Consistency::AppliedMin(index)).await? {
            Some(DirectoryAnswer::Catalogue(part)) => Ok(Some(part)),
            Some(_) => Err(CallError::Bug("asking for the catalogue gave something else".to_owned())),
            None => Ok(None),
        }
    }

    /// The draft with this id, as of now. A node of an older version does not know the query: then there are no drafts.
    pub async fn draft(&self, id: ShowtimeId) -> Result<Option<Box<DraftRecord>>, CallError> {
        let query = DirectoryQuery::Draft(id);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable);
        Ok(if let Some(DirectoryAnswer::Draft(draft)) = answer.await? { draft } else { None })
    }

    /// The accessible hours with which a showtime starts that is being published: see `ScheduleAccessible`.
    pub async fn scheduled_hours(&self, id: ShowtimeId) -> Result<Option<u32>, CallError> {
        let query = DirectoryQuery::AccessibleHours(id);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable);
        Ok(if let Some(DirectoryAnswer::AccessibleHours(hours)) = answer.await? { hours } else { None })
    }

    /// The showtimes that a venue has at about these times, as of now. A node of an older version does not know the
    /// query: then showtimes may overlap.
    pub async fn overlapping(&self, venue: VenueId, starts: Vec<Timestamp>) -> Result<Vec<ShowtimeRecord>, CallError> {
        let query = DirectoryQuery::Overlapping { venue, starts };
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable);
        Ok(if let Some(DirectoryAnswer::Showtimes(found)) = answer.await? { found } else { Vec::new() })
    }

    /// With how many others a showtime shares its group. `None` if there is no such showtime, and from a node that is too
    /// old to tell.
    pub async fn company(&self, id: ShowtimeId) -> Result<Option<vestibule_engine::GroupOccupancy>, CallError> {
        let query = DirectoryQuery::Company(id);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable).await?;
        Ok(if let Some(DirectoryAnswer::Company(company)) = answer { company } else { None })
    }

    /// Which showtimes one has replaced, and which has replaced it. A node of an older version does not know the query:
    /// then none was.
    pub async fn succession(&self, id: ShowtimeId) -> Result<(Vec<ShowtimeId>, Option<ShowtimeId>), CallError> {
        let query = DirectoryQuery::Succession(id);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable);
        Ok(match answer.await? {
            Some(DirectoryAnswer::Succession { replaced, successor, .. }) => (replaced, successor),
            _ => (Vec::new(), None),
        })
    }

    /// All drafts of a house, as of now.
    pub async fn drafts(&self, organisation: OrganisationId) -> Result<Vec<DraftRecord>, CallError> {
        let query = DirectoryQuery::Drafts(organisation);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable);
        Ok(if let Some(DirectoryAnswer::Drafts(drafts)) = answer.await? { drafts } else { Vec::new() })
    }

    /// The venues of a house, as of now. A node of an older version does not know the query.
    pub async fn venues(&self, organisation: OrganisationId) -> Result<Vec<VenueDetails>, CallError> {
        let query = DirectoryQuery::Venues(organisation);
        let answer = self.query_if_supported::<Directory>(GroupId::DIRECTORY, &query, Consistency::Linearizable);
        Ok(if let Some(DirectoryAnswer::Venues(venues)) = answer.await? { venues } else { Vec::new() })
    }

    /// The pass keys. A node of an older version does not know the query: then the cluster cannot have any yet.
    pub async fn pass_keys(&self, consistency: Consistency) -> Result<Vec<PassKey>, CallError> {
        match self.query_if_supported::<Directory>(GroupId::DIRECTORY, &DirectoryQuery::PassKeys, consistency).await? {
            Some(DirectoryAnswer::PassKeys(keys)) => Ok(keys),
            // Not logged, since it holds private keys.
            Some(_) => Err(CallError::Bug("asking for the pass keys gave something else".to_owned())),
            None => Err(CallError::Upgrading),
        }
    }
}
