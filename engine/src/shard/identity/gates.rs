//! `SetGate`, `AddCodes` and `Qualify`: who may take part in a sale.

use crate::group_state::{Events, check_text};
use crate::identity::{check_room, halves};
use crate::shard::Shard;
use crate::{Admits, CODES_AT_ONCE_MAX, Credentials, Denial, Gate, JoinQueue, Outcome, Refusal, ShowtimeId, UserId};

/// The most invitation codes of a sale.
const CODES_MAX: usize = 200_000;
/// The most people who have passed gates in a group, until their shows are forgotten.
const PASSED_MAX: usize = 10_000_000;

fn key(showtime: ShowtimeId, id: u128) -> [u64; 3] {
    let [high, low] = halves(id);
    [showtime.0, high, low]
}

impl Shard {
    pub(super) fn set_gate(&mut self, id: ShowtimeId, gate: &Gate) -> Result<Outcome, Refusal> {
        if let Admits::Provider(name) = &gate.admits {
            check_text("provider", name, 1, 40)?;
        }
        self.showtime(id)?;

        let mut view = self.people.gates.get(&[id.0]).cloned().unwrap_or_default();
        if view.gate != *gate {
            (view.gate, view.version) = (gate.clone(), view.version.saturating_add(1));
            self.people.gates.insert([id.0], view);
        }
        Ok(Outcome::Done)
    }

    pub(super) fn add_codes(&mut self, id: ShowtimeId, codes: &[u128]) -> Result<Outcome, Refusal> {
        if codes.len() > CODES_AT_ONCE_MAX {
            return Err(Refusal::out_of_bounds("codes", format!("there are more than {CODES_AT_ONCE_MAX}")));
        }
        self.showtime(id)?;
        let mut view = self.people.gates.get(&[id.0]).cloned().unwrap_or_default();
        check_room("invitation codes", (view.codes as usize).saturating_add(codes.len()), CODES_MAX + 1)?;

        for &code in codes {
            if !self.people.claims.contains_key(&key(id, code)) {
                self.people.claims.insert(key(id, code), None);
                view.codes += 1;
            }
        }
        self.people.gates.insert([id.0], view);
        Ok(Outcome::Done)
    }

    pub(super) fn qualify(
        &mut self,
        showtime: ShowtimeId,
        user: UserId,
        shown: &Credentials,
        joins: bool,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let house = self.showtime(showtime)?.organisation();
        let join = |shard: &mut Self, events: &mut Events| match joins {
            true => shard.join_line(&JoinQueue { showtime, user }, true, events),
            false => Ok(Outcome::Done),
        };
        let has_ticket = joins && self.showtimes[&showtime].has_place(user);
        if has_ticket || self.check_gate(showtime, user).is_ok() {
            return join(self, events);
        }
        let mut view = self.people.gates[&[showtime.0]].clone();
        let claim = match &view.gate.admits {
            Admits::Anybody => Some(None),
            Admits::Confirmed => shown.address.map(|address| Some(address.0)),
            Admits::Invited => shown.code.map(Some),
            Admits::Provider(name) => shown.logins.iter().find(|it| it.provider == *name).map(|it| Some(it.key.0)),
            Admits::Shop => (shown.shop == Some(house)).then_some(None),
        };
        let claim = claim.filter(|_| shown.has_worked || !view.gate.needs_work).ok_or(Denial::NotEligible)?;
        let claim = claim.map(|claim| key(showtime, claim));
        let before = claim.and_then(|claim| self.people.claims.get(&claim).copied());
        match before {
            None if view.gate.admits == Admits::Invited => return Err(Denial::NoSuchCode.into()),
            Some(Some(other)) if self.people.head(other) != self.people.head(user) => return Err(Denial::Used.into()),
            _ => check_room("people who have passed a gate", self.people.passed.len(), PASSED_MAX)?,
        }

        let outcome = join(self, events)?;
        claim.into_iter().for_each(|claim| self.people.claims.insert(claim, Some(user)));
        self.people.passed.insert(key(showtime, user.0), view.version);
        if before == Some(None) {
            view.codes_used = view.codes_used.saturating_add(1);
            self.people.gates.insert([showtime.0], view);
        }
        Ok(outcome)
    }

    /// Refuses somebody who has not passed the gate of a sale, under any of their ids.
    pub(crate) fn check_gate(&self, id: ShowtimeId, user: UserId) -> Result<(), Denial> {
        let Some(view) = self.people.gates.get(&[id.0]).filter(|view| view.gate != Gate::default()) else {
            return Ok(());
        };
        let has_passed = |one: UserId| self.people.passed.get(&key(id, one.0)) == Some(&view.version);
        if self.people.family(user).any(has_passed) { Ok(()) } else { Err(Denial::NotEligible) }
    }
}
