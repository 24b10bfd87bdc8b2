//! Operators make, rename and close the organisations of a cluster.

use crate::services::state::Desk;
use crate::common::error::{Fault, out_of_bounds, unexpected};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::tokens::Caller;
use std::collections::BTreeMap;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Actor, CreateOrganisation, DirectoryAnswer, DirectoryCommand, DirectoryQuery, OrganisationId, Outcome, Refusal,
    RequestId, StaffAnswer, StaffQuery, TeamChange, TeamSummary, UpdateOrganisation,
};

/// An organisation, as operators see it.
#[derive(Debug, Clone)]
pub(crate) struct HouseRow {
    pub(crate) id: OrganisationId,
    pub(crate) name: String,
    pub(crate) members: u64,
    pub(crate) is_closed: bool,
}

impl Desk {
    pub(super) async fn teams(&self) -> Result<BTreeMap<OrganisationId, TeamSummary>, Fault> {
        match self.cluster.ask_staff(StaffQuery::Houses, Consistency::Linearizable).await? {
            StaffAnswer::Houses(teams) => Ok(teams),
            _ => Ok(BTreeMap::new()),
        }
    }

    /// All organisations, the oldest first.
    pub(crate) async fn see_houses(&self) -> Result<Vec<HouseRow>, Fault> {
        let (teams, all) = (
            self.teams().await?,
            self.cluster.ask_directory(&DirectoryQuery::Organisations, Consistency::Linearizable).await?,
        );
        let DirectoryAnswer::Organisations(all) = all else { return Ok(Vec::new()) };
        let row = |record: vestibule_engine::OrganisationRecord| {
            let (members, is_closed) =
                teams.get(&record.organisation).map_or((0, false), |team| (team.members, team.is_closed));
            HouseRow { id: record.organisation, name: record.name, members, is_closed }
        };
        Ok(all.into_iter().map(row).collect())
    }

    /// One of them.
    pub(crate) async fn see_house(&self, id: OrganisationId) -> Result<HouseRow, Fault> {
        self.see_houses().await?.into_iter().find(|house| house.id == id).ok_or(Refusal::NoSuchOrganisation.into())
    }

    /// Makes an organisation. If one has the name, that is the answer: `vestibule ctl` finds them by name.
    pub(crate) async fn make_house(
        &self,
        caller: Caller,
        name: &str,
        key: &IdempotencyKey,
    ) -> Result<OrganisationId, Fault> {
        validation::check_name("name", name)?;
        if let Some(house) = self.see_houses().await?.into_iter().find(|house| house.name == name) {
            return Ok(house.id);
        }
        let command =
            DirectoryCommand::CreateOrganisation(CreateOrganisation { by: caller.user, name: name.to_owned() });
        match self.cluster.directory(key.request(&*self.ids, caller.user), command).await?.outcome()? {
            Outcome::OrganisationCreated { organisation } => Ok(organisation),
            other => Err(unexpected(&other)),
        }
    }

    /// Renames one.
    pub(crate) async fn rename_house(
        &self,
        caller: Caller,
        organisation: OrganisationId,
        name: &str,
    ) -> Result<(), Fault> {
        validation::check_name("name", name)?;
        if self.see_houses().await?.iter().any(|house| house.name == name && house.id != organisation) {
            return Err(out_of_bounds("name", "another organisation has it"));
        }
        let ask = UpdateOrganisation { by: caller.user, organisation, expected_version: None, name: name.to_owned() };
        self.cluster
            .directory(RequestId(self.ids.draw()), DirectoryCommand::UpdateOrganisation(ask))
            .await?
            .outcome()?;
        Ok(())
    }

    /// Closes one, or opens it again. One with a show still to come is not closed: nobody could look after its buyers.
    pub(crate) async fn close_house(&self, house: OrganisationId, is_closed: bool) -> Result<(), Fault> {
        let coming = if is_closed { self.all_starts(self.clock.now()).await? } else { BTreeMap::new() };
        for &id in coming.keys() {
            let record = self.cluster.ask_directory(&DirectoryQuery::Showtime(id), Consistency::AppliedMin(0)).await?;
            if matches!(&record, DirectoryAnswer::Showtime(Some(record)) if record.organisation == house) {
                let showtime = self.mirror.showtime(id).await?;
                showtime.read_particulars(Consistency::Linearizable).await?;
                if showtime.particulars().cancellation.is_none() && self.cluster.succession(id).await?.1.is_none() {
                    return Err(Refusal::InUse.into());
                }
            }
        }
        self.tell_team(house, Actor::Operator, TeamChange::SetClosed(is_closed)).await
    }
}
