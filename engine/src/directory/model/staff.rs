//! Model of teams and key rotation. It delegates to the production `Roster`.

use super::Model;
use crate::identity_store::roster::DirectoryContext;
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_staff(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        let DirectoryCommand::Staff(args) = command else { return Ok(None) };
        let has_organisation =
            &|organisation| self.organisations.iter().any(|record| record.organisation == organisation);
        let now = self.now;
        let groups = self.groups;
        let keys_version = self.keys_version;
        let outcome = self.roster.execute(
            args,
            &DirectoryContext {
                now,
                rules: crate::Rules::at(self.level),
                groups,
                keys: &self.keys,
                keys_version,
                has_organisation,
                has_job: &|organisation, job| {
                    self.jobs.iter().any(|it| it.organisation == organisation && it.number == job)
                },
            },
        )?;
        if let StaffCommand::RotateKeys(args) = &**args {
            self.keys = args.keys.clone();
            self.keys_version = keys_version + 1;
            self.emit(Event::TokenKeysInstalled);
        }
        Ok(Some(outcome))
    }

    pub(super) fn answer_staff(&self, query: &StaffQuery) -> StaffAnswer {
        let around = DirectoryContext {
            now: self.now,
            rules: crate::Rules::at(self.level),
            groups: self.groups,
            keys: &self.keys,
            keys_version: self.keys_version,
            has_organisation: &|_| true,
            has_job: &|_, _| true,
        };
        let name_of = |organisation: OrganisationId| self.organisations[organisation.0 as usize - 1].name.clone();
        let is_operator = |it: &&PutSignIn| it.role == Role::Admin && it.organisation.is_none();
        self.roster.answer(query, &around, name_of, |hash| Some(self.sign_ins.get(&hash).filter(is_operator)?.ends_at))
    }
}
