//! Lookups of organisations and their groups.

use super::service::Context;
use crate::common::error::ServiceError;
use vestibule_cluster::Consistency;
use vestibule_engine::{DirectoryAnswer, DirectoryQuery, GroupId, MoneyView, OrganisationId, Refusal};

impl Context {
    /// All shard groups.
    pub(in crate::services) async fn all_groups(&self) -> Result<impl Iterator<Item = GroupId> + use<>, ServiceError> {
        Ok((1..=self.cache.group_count().await?).map(GroupId))
    }

    /// The group that stores an organisation's data that belongs to no showtime.
    pub(crate) async fn organisation_home_group(&self, organisation: OrganisationId) -> Result<GroupId, ServiceError> {
        let groups = u64::from(self.cache.group_count().await?);
        Ok(GroupId(organisation.0.checked_rem(groups).ok_or(Refusal::NoGroups)? as u32 + 1))
    }

    /// An organisation's name, or `None` if it cannot be read from the directory.
    pub(crate) async fn organisation_name(&self, organisation: OrganisationId) -> Option<String> {
        let query = DirectoryQuery::Organisation(organisation);
        match self.cluster.ask_directory(&query, Consistency::AppliedMin(0)).await {
            Ok(DirectoryAnswer::Organisation(organisation)) => organisation.map(|organisation| organisation.name),
            _ => None,
        }
    }

    pub(in crate::services) async fn order_organisation(
        &self,
        view: &MoneyView,
    ) -> Result<OrganisationId, ServiceError> {
        Ok(self.cache.showtime(view.order.showtime).await?.info.organisation)
    }

    /// The time zone of an organisation's first venue.
    pub(crate) async fn organisation_time_zone(
        &self,
        organisation: OrganisationId,
    ) -> Result<Option<String>, ServiceError> {
        Ok(self.cluster.venues(organisation).await?.into_iter().find_map(|venue| venue.time_zone))
    }
}
