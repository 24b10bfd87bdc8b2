//! Sale eligibility (gates) and invitation codes: `SetGate`, `AddCodes`, `WithdrawCodes` and `Qualify`.

use crate::group_state::Events;
use crate::protocol::validation::{check_capacity, check_text};
use crate::row::{join_u128, split_u128};
use crate::shard::Shard;
use crate::{
    CODES_AT_ONCE_MAX, Credentials, Denial, Fingerprint, Gate, GateView, IdentityAnswer, JoinQueue, Outcome, Refusal,
    SaleAudience, ShowtimeId, UserId,
};

/// The maximum number of invitation codes per sale.
pub(crate) const CODES_MAX: usize = 200_000;
/// The maximum number of buyer qualifications stored per group. Each is kept until `Forget` purges its showtime.
pub(crate) const PASSED_MAX: usize = 10_000_000;

fn key(showtime: ShowtimeId, id: u128) -> [u64; 3] {
    let [high, low] = split_u128(id);
    [showtime.0, high, low]
}

fn check_code_count(codes: &[Fingerprint]) -> Result<(), Refusal> {
    if codes.len() > CODES_AT_ONCE_MAX {
        return Err(Refusal::out_of_bounds("codes", format!("there are more than {CODES_AT_ONCE_MAX}")));
    }
    Ok(())
}

impl Shard {
    pub(super) fn set_gate(&mut self, id: ShowtimeId, gate: &Gate) -> Result<Outcome, Refusal> {
        if let SaleAudience::Provider(name) = &gate.admits {
            check_text("provider", name, 1, 40)?;
        }
        self.seated_showtime(id)?;

        let mut view = self.identity.gates.get(&[id.0]).cloned().unwrap_or_default();
        if view.gate != *gate {
            view.gate = gate.clone();
            view.version = view.version.saturating_add(1);
            self.identity.gates.insert([id.0], view);
        }
        Ok(Outcome::Done)
    }

    pub(crate) fn gate_of(&self, id: ShowtimeId) -> Gate {
        self.identity.gates.get(&[id.0]).map(|view| view.gate.clone()).unwrap_or_default()
    }

    /// Keeps the gate's version, so that buyers who have passed it stay eligible.
    pub(crate) fn set_gate_of_phase(&mut self, id: ShowtimeId, gate: Gate) {
        self.identity.gates.get_or_default([id.0]).gate = gate;
    }

    /// The sale under whose id a sale's access codes are stored and counted.
    fn code_owner(&self, id: ShowtimeId) -> ShowtimeId {
        self.attributes.get(&id).and_then(|it| it.code_owner).unwrap_or(id)
    }

    /// The codes stay where they are, because there can be too many to move in one step.
    pub(crate) fn share_codes(&mut self, id: ShowtimeId, former: ShowtimeId) -> Result<(), Refusal> {
        self.seated_showtime(former)?;
        let owner = self.code_owner(former);
        if owner == self.code_owner(id) {
            return Ok(());
        }
        if self.gate_view(id).codes > 0 {
            return Err(Refusal::InUse);
        }
        self.attributes.get_or_default(id).code_owner = Some(owner);
        Ok(())
    }

    pub(super) fn gate_view(&self, id: ShowtimeId) -> GateView {
        let stored = |id: ShowtimeId| self.identity.gates.get(&[id.0]).cloned().unwrap_or_default();
        let GateView { codes, codes_used, .. } = stored(self.code_owner(id));
        GateView { codes, codes_used, ..stored(id) }
    }

    pub(super) fn add_codes(&mut self, id: ShowtimeId, codes: &[Fingerprint]) -> Result<Outcome, Refusal> {
        check_code_count(codes)?;
        self.seated_showtime(id)?;
        let id = self.code_owner(id);
        let mut view = self.identity.gates.get(&[id.0]).cloned().unwrap_or_default();
        check_capacity("invitation codes", (view.codes as usize).saturating_add(codes.len()), CODES_MAX + 1)?;

        for &code in codes {
            if !self.identity.claims.contains_key(&key(id, code)) {
                self.identity.claims.insert(key(id, code), None);
                view.codes += 1;
            }
        }
        self.identity.gates.insert([id.0], view);
        Ok(Outcome::Done)
    }

    pub(super) fn withdraw_codes(&mut self, id: ShowtimeId, codes: &[Fingerprint]) -> Result<Outcome, Refusal> {
        check_code_count(codes)?;
        self.showtime(id)?;
        let id = self.code_owner(id);

        for &code in codes {
            if self.identity.claims.get(&key(id, code)) == Some(&None) {
                self.identity.claims.remove(key(id, code));
                self.identity.gates.get_mut([id.0]).into_iter().for_each(|view| view.codes -= 1);
            }
        }
        Ok(Outcome::Done)
    }

    pub(super) fn unused_codes(&self, id: ShowtimeId, from: Fingerprint, count: u32) -> IdentityAnswer {
        let id = self.code_owner(id);
        let claims = self.identity.claims.range(key(id, from)..=key(id, Fingerprint::MAX));
        let mut rest = claims.map(|(&[_, high, low], user)| (join_u128([high, low]), user.is_none()));
        let scanned = rest.by_ref().take((count as usize).min(CODES_AT_ONCE_MAX));
        let unused = scanned.filter_map(|(code, is_unused)| is_unused.then_some(code)).collect();
        IdentityAnswer::UnusedCodes(unused, rest.next().map(|(code, _)| code))
    }

    pub(super) fn qualify(
        &mut self,
        showtime: ShowtimeId,
        user: UserId,
        shown: &Credentials,
        joins: bool,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let organisation = self.showtime(showtime)?.organisation();
        let join = |shard: &mut Self, events: &mut Events| match joins {
            true => shard.enqueue_buyer(&JoinQueue { showtime, user }, true, events),
            false => Ok(Outcome::Done),
        };
        let has_ticket = joins && self.showtimes[&showtime].has_active_ticket(user);
        if has_ticket || self.check_gate(showtime, user).is_ok() {
            return join(self, events);
        }
        let view = self.identity.gates[&[showtime.0]].clone();
        let claim = match &view.gate.admits {
            SaleAudience::Anybody => Some(None),
            SaleAudience::Confirmed => shown.address.map(|address| Some(address.0)),
            SaleAudience::Invited => shown.code.map(Some),
            SaleAudience::Provider(name) => {
                shown.logins.iter().find(|it| it.provider == *name).map(|it| Some(it.key.0))
            }
            SaleAudience::Shop => (shown.shop == Some(organisation)).then_some(None),
        };
        if view.gate.needs_work && !shown.has_worked {
            return Err(Denial::NotEligible.into());
        }
        let claim = claim.ok_or(Denial::NotEligible)?;
        let owner = if view.gate.admits == SaleAudience::Invited { self.code_owner(showtime) } else { showtime };
        let claim = claim.map(|claim| key(owner, claim));
        let before = claim.and_then(|claim| self.identity.claims.get(&claim).copied());
        match before {
            None if view.gate.admits == SaleAudience::Invited => return Err(Denial::NoSuchCode.into()),
            Some(Some(other)) if self.identity.canonical_id(other) != self.identity.canonical_id(user) => {
                return Err(Denial::Used.into());
            }
            _ => check_capacity("people who have passed a gate", self.identity.passed.len(), PASSED_MAX)?,
        }

        let outcome = join(self, events)?;
        claim.into_iter().for_each(|claim| self.identity.claims.insert(claim, Some(user)));
        self.identity.passed.insert(key(showtime, user.0), view.version);
        if before == Some(None) {
            let counts = self.identity.gates.get_or_default([owner.0]);
            counts.codes_used = counts.codes_used.saturating_add(1);
        }
        Ok(outcome)
    }

    /// Refuses a user who has not passed the sale's gate under any of their ids.
    pub(crate) fn check_gate(&self, id: ShowtimeId, user: UserId) -> Result<(), Denial> {
        let Some(view) = self.identity.gates.get(&[id.0]).filter(|view| view.gate != Gate::default()) else {
            return Ok(());
        };
        let has_passed = |one: UserId| self.identity.passed.get(&key(id, one.0)) == Some(&view.version);
        if self.identity.linked_ids(user).any(has_passed) { Ok(()) } else { Err(Denial::NotEligible) }
    }
}
