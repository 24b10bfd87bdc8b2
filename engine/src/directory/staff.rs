//! `StaffCommand` and `StaffQuery`: the roster, and what it needs of the rest.

use super::Directory;
use crate::group_state::Events;
use crate::identity::roster::Around;
use crate::{Outcome, Refusal, StaffAnswer, StaffCommand, StaffQuery};

impl Directory {
    pub(super) fn change_staff(&mut self, command: &StaffCommand, events: &mut Events) -> Result<Outcome, Refusal> {
        let has_house = &|house| self.organisations.contains_key(&house);
        let (now, groups, keys_version) = (self.state.now, self.group_count, self.keys_version);
        let outcome =
            self.roster.execute(command, &Around { now, groups, keys: &self.keys, keys_version, has_house })?;
        if let StaffCommand::TurnKeys(ask) = command {
            self.store_keys(ask.keys.clone(), events);
        }
        Ok(outcome)
    }

    pub(super) fn answer_staff(&self, query: &StaffQuery) -> StaffAnswer {
        let (now, groups, keys_version) = (self.state.now, self.group_count, self.keys_version);
        let around = Around { now, groups, keys: &self.keys, keys_version, has_house: &|_| true };
        let name_of = |house| self.organisations.get(&house).map(|it| it.name.clone()).unwrap_or_default();
        self.roster.answer(query, &around, name_of, |hash| self.sign_ins.get(&hash)?.of_operator())
    }
}
