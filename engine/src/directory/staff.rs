//! Forwards `StaffCommand` and `StaffQuery` to the roster, with the directory state that it needs.

use super::Directory;
use crate::group_state::Events;
use crate::identity_store::roster::DirectoryContext;
use crate::{Outcome, RaiseLevel, Refusal, StaffAnswer, StaffCommand, StaffQuery};

impl Directory {
    pub(super) fn change_staff(&mut self, command: &StaffCommand, events: &mut Events) -> Result<Outcome, Refusal> {
        let has_organisation = &|organisation| self.organisations.contains_key(&organisation);
        let now = self.state.now;
        let groups = self.group_count;
        let keys_version = self.keys_version;
        let outcome = self.roster.execute(
            command,
            &DirectoryContext {
                now,
                rules: self.state.rules(),
                groups,
                keys: &self.keys,
                keys_version,
                has_organisation,
                has_job: &|organisation, job| self.jobs.contains_key(&[organisation.0, job]),
            },
        )?;
        if let StaffCommand::RotateKeys(args) = command {
            self.store_keys(args.keys.clone(), events);
        }
        Ok(outcome)
    }

    /// The roster is the only part of the directory that a new level migrates.
    pub(super) fn raise_level(&mut self, args: &RaiseLevel) -> Result<Outcome, Refusal> {
        let before = self.state.rules();
        let outcome = self.state.raise_level(args)?;
        if self.state.rules().ties_keys_to_members && !before.ties_keys_to_members {
            self.roster.start_tying_keys(self.state.now);
        }
        Ok(outcome)
    }

    pub(super) fn answer_staff(&self, query: &StaffQuery) -> StaffAnswer {
        let groups = self.group_count;
        let keys_version = self.keys_version;
        let around = DirectoryContext {
            now: self.state.now,
            rules: self.state.rules(),
            groups,
            keys: &self.keys,
            keys_version,
            has_organisation: &|_| true,
            has_job: &|_, _| true,
        };
        let name_of =
            |organisation| self.organisations.get(&organisation).map(|it| it.name.clone()).unwrap_or_default();
        self.roster.answer(query, &around, name_of, |hash| self.sign_ins.get(&hash)?.operator_expiry())
    }
}
