//! `CreateOrganisation` and `UpdateOrganisation`.

use super::{Directory, check_capacity, check_version};
use crate::group_state::Events;
use crate::protocol::validation::check_text;
use crate::{CreateOrganisation, Event, OrganisationId, OrganisationRecord, Outcome, Refusal, UpdateOrganisation};

impl Directory {
    /// The organisation that keeps others from getting a name. Data from before the rule may have several.
    fn owner_of_name(&self, name: &str) -> Option<OrganisationId> {
        if !self.state.rules().has_unique_organisation_names {
            return None;
        }
        self.organisations.values().find(|record| record.name == name).map(|record| record.organisation)
    }

    pub(super) fn create_organisation(
        &mut self,
        args: &CreateOrganisation,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        check_text("name", &args.name, 1, 200)?;
        if let Some(organisation) = self.owner_of_name(&args.name) {
            return Ok(Outcome::OrganisationCreated { organisation });
        }
        check_capacity("organisations", self.organisations.len(), self.state.bounds.organisations_max)?;

        self.counters.organisation += 1;
        let organisation = OrganisationId(self.counters.organisation);
        let record = OrganisationRecord { organisation, name: args.name.clone(), version: 1 };
        self.organisations.insert(organisation, record);
        self.cluster_dirty = true;
        events.push_group(Event::OrganisationCreated { organisation });
        Ok(Outcome::OrganisationCreated { organisation })
    }

    pub(super) fn update_organisation(
        &mut self,
        args: &UpdateOrganisation,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        check_text("name", &args.name, 1, 200)?;
        let is_taken = self.owner_of_name(&args.name).is_some();
        let record = self.organisations.get_mut(args.organisation).ok_or(Refusal::NoSuchOrganisation)?;
        if is_taken && record.name != args.name {
            return Err(Refusal::AlreadyExists);
        }
        check_version(args.expected_version, record.version)?;

        if record.name != args.name {
            record.name = args.name.clone();
            record.version += 1;
            events.push_group(Event::OrganisationUpdated { organisation: args.organisation });
        }
        Ok(Outcome::Stored { version: record.version })
    }
}
