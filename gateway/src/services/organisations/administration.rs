//! Organisation management: operators create, rename and close organisations.

use super::service::OrganisationService;
use crate::common::cluster_level::Feature;
use crate::common::error::{ServiceError, unexpected};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::tokens::Caller;
use std::collections::BTreeMap;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Actor, CreateOrganisation, DirectoryCommand, GetOrganisations, GetRooms, GetShowtimeRecord, GetStarts,
    GetSuccession, GetTeamSummaries, OrganisationId, Outcome, Refusal, RequestId, ShowtimeId, TeamChange, TeamSummary,
    Timestamp, UpdateOrganisation,
};

/// An organisation, as operators see it.
#[derive(Debug, Clone)]
pub(crate) struct OrganisationRow {
    pub(crate) id: OrganisationId,
    pub(crate) name: String,
    pub(crate) members: u64,
    pub(crate) is_closed: bool,
}

impl OrganisationService {
    pub(in crate::services) async fn list_team_summaries(
        &self,
    ) -> Result<BTreeMap<OrganisationId, TeamSummary>, ServiceError> {
        Ok(self.ctx.cluster.read(GetTeamSummaries).await?)
    }

    /// All organisations, the oldest first.
    pub(crate) async fn list_organisations(&self) -> Result<Vec<OrganisationRow>, ServiceError> {
        let teams = self.list_team_summaries().await?;
        let all = self.ctx.cluster.read(GetOrganisations).await?;

        let row = |record: vestibule_engine::OrganisationRecord| {
            let (members, is_closed) =
                teams.get(&record.organisation).map_or((0, false), |team| (team.members, team.is_closed));
            OrganisationRow { id: record.organisation, name: record.name, members, is_closed }
        };
        Ok(all.into_iter().map(row).collect())
    }

    pub(crate) async fn get_organisation(&self, id: OrganisationId) -> Result<OrganisationRow, ServiceError> {
        self.list_organisations()
            .await?
            .into_iter()
            .find(|organisation| organisation.id == id)
            .ok_or(Refusal::NoSuchOrganisation.into())
    }

    /// Creates an organisation, or returns the existing one with this name, because `vestibule ctl` looks organisations
    /// up by name.
    pub(crate) async fn create_organisation(
        &self,
        caller: Caller,
        name: &str,
        key: &IdempotencyKey,
    ) -> Result<OrganisationId, ServiceError> {
        validation::check_name("name", name)?;
        if !self.ctx.level.supports(Feature::UniqueOrganisationNames).await?
            && let Some(org) = self.list_organisations().await?.into_iter().find(|org| org.name == name)
        {
            return Ok(org.id);
        }
        let command =
            DirectoryCommand::CreateOrganisation(CreateOrganisation { by: caller.user, name: name.to_owned() });
        match self.ctx.cluster.directory(key.request_id(&*self.ctx.ids, caller.user), command).await?.outcome()? {
            Outcome::OrganisationCreated { organisation } => Ok(organisation),
            other => Err(unexpected(&other)),
        }
    }

    /// Fails with `AlreadyExists` if another organisation has the name.
    pub(crate) async fn rename_organisation(
        &self,
        caller: Caller,
        organisation: OrganisationId,
        name: &str,
    ) -> Result<(), ServiceError> {
        validation::check_name("name", name)?;
        if !self.ctx.level.supports(Feature::UniqueOrganisationNames).await?
            && self.list_organisations().await?.iter().any(|org| org.name == name && org.id != organisation)
        {
            return Err(Refusal::AlreadyExists.into());
        }
        let request =
            UpdateOrganisation { by: caller.user, organisation, expected_version: None, name: name.to_owned() };
        self.ctx
            .cluster
            .directory(RequestId(self.ctx.ids.draw()), DirectoryCommand::UpdateOrganisation(request))
            .await?
            .outcome()?;
        Ok(())
    }

    /// Closes or reopens an organisation. Closing fails while it has an upcoming showtime or a running room, whose
    /// buyers and visitors would be left without support.
    pub(crate) async fn set_organisation_closed(
        &self,
        organisation: OrganisationId,
        is_closed: bool,
    ) -> Result<(), ServiceError> {
        let coming = if is_closed { self.list_showtime_starts(self.ctx.clock.now()).await? } else { BTreeMap::new() };
        for &id in coming.keys() {
            let record = self.ctx.cluster.ask(GetShowtimeRecord(id), Consistency::AppliedMin(0)).await?;
            if record.is_some_and(|record| record.organisation == organisation) {
                let showtime = self.ctx.cache.showtime(id).await?;
                showtime.read_terms(Consistency::Linearizable).await?;
                if showtime.terms().cancellation.is_none()
                    && self.ctx.cluster.read(GetSuccession(id)).await?.successor.is_none()
                {
                    return Err(Refusal::InUse.into());
                }
            }
        }
        if is_closed {
            let rooms = self.ctx.cluster.read(GetRooms(organisation)).await?;
            if rooms.iter().any(|room| room.ends_at() > self.ctx.clock.now()) {
                return Err(Refusal::InUse.into());
            }
        }
        self.send_team_change(organisation, Actor::Operator, TeamChange::SetClosed(is_closed)).await
    }

    /// The start time of each showtime that starts at or after `from`.
    pub(in crate::services) async fn list_showtime_starts(
        &self,
        from: Timestamp,
    ) -> Result<BTreeMap<ShowtimeId, Timestamp>, ServiceError> {
        let mut all = BTreeMap::new();
        let mut after = None;
        loop {
            let page = self.ctx.cluster.ask(GetStarts { from, after }, Consistency::AppliedMin(0)).await?;
            all.extend(page.starts.iter().map(|start| (start.showtime, start.starts_at)));
            let Some(next) = page.next else { return Ok(all) };
            after = Some(next);
        }
    }
}
