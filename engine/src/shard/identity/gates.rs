//! Sale eligibility (gates): `SetGate` and `Qualify`.

use super::CodeMark;
use crate::group_state::Events;
use crate::protocol::validation::{check_capacity, check_text};
use crate::row::split_u128;
use crate::shard::Shard;
use crate::{Credentials, Denial, Fingerprint, Gate, GateView, Outcome, QueueId, Refusal, SaleAudience, UserId};

/// The maximum number of invitation codes per sale.
pub(crate) const CODES_MAX: usize = 2_000_000;
pub(super) const CODES_MAX_BELOW_LEVEL_6: usize = 200_000;
/// The maximum number of buyer qualifications stored per group. Each is kept until `Forget` purges its showtime.
pub(crate) const PASSED_MAX: usize = 30_000_000;
const PASSED_MAX_BELOW_LEVEL_6: usize = 10_000_000;

pub(super) fn key(queue: QueueId, id: u128) -> [u64; 3] {
    let [high, low] = split_u128(id);
    [queue.row_key(), high, low]
}

impl Shard {
    pub(super) fn set_gate(&mut self, id: QueueId, gate: &Gate) -> Result<Outcome, Refusal> {
        self.check_new_gate(id, gate)?;

        let mut view = self.identity.gates.get(&[id.row_key()]).cloned().unwrap_or_default();
        if view.gate != *gate {
            view.gate = gate.clone();
            view.version = view.version.saturating_add(1);
            self.identity.gates.insert([id.row_key()], view);
        }
        Ok(Outcome::Done)
    }

    pub(in crate::shard) fn check_new_gate(&self, id: QueueId, gate: &Gate) -> Result<(), Refusal> {
        if let SaleAudience::Provider(name) = &gate.admits {
            check_text("provider", name, 1, 40)?;
        }
        self.permanent_showtime(id.showtime())?;
        if self.ballot(id.showtime()).is_some() {
            crate::protocol::tours::check_ballot_gate(gate)?;
        }
        Ok(())
    }

    pub(crate) fn gate_of(&self, id: QueueId) -> Gate {
        self.identity.gates.get(&[id.row_key()]).map(|view| view.gate.clone()).unwrap_or_default()
    }

    /// Keeps the gate's version, so that buyers who have passed it stay eligible.
    pub(crate) fn set_gate_of_phase(&mut self, id: QueueId, gate: Gate) {
        self.identity.gates.get_or_default([id.row_key()]).gate = gate;
    }

    pub(in crate::shard) fn gate_view(&self, id: QueueId) -> GateView {
        let stored = |id: QueueId| self.identity.gates.get(&[id.row_key()]).cloned().unwrap_or_default();
        let GateView { codes, codes_used, .. } = stored(self.code_owner(id));
        GateView { codes, codes_used, ..stored(id) }
    }

    pub(super) fn qualify(
        &mut self,
        queue: QueueId,
        user: UserId,
        shown: &Credentials,
        joins: bool,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let organisation = self.showtime(queue.showtime())?.organisation();
        self.check_bars_at_gate(queue, user, shown)?;
        let join = |shard: &mut Self, events: &mut Events| match joins {
            true => shard.enqueue_buyer(queue, user, true, events),
            false => Ok(Outcome::Done),
        };
        let has_ticket = joins && self.queue(queue).has_active_ticket(user);
        if has_ticket || self.check_gate(queue, user).is_ok() {
            return join(self, events);
        }
        let view = self.identity.gates[&[queue.row_key()]].clone();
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
        let is_invited = view.gate.admits == SaleAudience::Invited;
        let is_shared = is_invited && self.is_shared_code(queue, claim);
        let owner = if is_invited { self.code_owner(queue) } else { queue };
        let released = claim.filter(|&code| self.identity.released_orders.contains_key(&key(owner, code)));
        let mark = if is_shared { Some(CodeMark::Shared) } else { released.map(CodeMark::Released) };
        let claim = if is_shared { None } else { claim.map(|claim| key(owner, claim)) };
        let before = claim.and_then(|claim| self.identity.claims.get(&claim));
        let holder = before.flatten();
        let other = holder.filter(|&other| self.identity.canonical_id(other) != self.identity.canonical_id(user));
        if is_shared {
            self.require_shared_code_available(queue)?;
        } else if is_invited && before.is_none() {
            return Err(Denial::NoSuchCode.into());
        }
        if let Some(other) = other {
            let may_move = is_invited && self.state.rules().moves_unused_codes;
            // An account's withdrawal removes its record, but cannot find the claim of an address that it has changed.
            let is_freed = self.state.rules().frees_entrants_addresses
                && self.ballot(queue.showtime()).is_some()
                && !self.has_gate_record(queue, other);
            if !is_freed && (!may_move || self.use_by_holder(queue, other).is_in_use()) {
                return Err(Denial::Used.into());
            }
        }
        let passed_max = if self.state.rules().has_tours { PASSED_MAX } else { PASSED_MAX_BELOW_LEVEL_6 };
        check_capacity("people who have passed a gate", self.identity.passed.len(), passed_max)?;

        let outcome = join(self, events)?;
        if let Some(other) = other {
            self.disqualify(queue, other);
        }
        claim.into_iter().for_each(|claim| self.identity.claims.insert(claim, &Some(user)));
        self.identity.passed.insert(key(queue, user.0), &view.version);
        self.identity.code_marks.set(key(queue, user.0), mark.as_ref());
        if before == Some(None) {
            let counts = self.identity.gates.get_or_default([owner.row_key()]);
            counts.codes_used = counts.codes_used.saturating_add(1);
        }
        Ok(outcome)
    }

    /// Refuses a barred person, and anybody who shows the address, a login or the access code of one, in any round. A buyer
    /// who has a place keeps it, whatever they show.
    fn check_bars_at_gate(&self, queue: QueueId, user: UserId, shown: &Credentials) -> Result<(), Refusal> {
        let Some(tour) = self.tour_to_check_for_bars(queue.showtime()) else { return Ok(()) };
        self.require_not_barred(queue.showtime(), user)?;
        let has_barred_holder = |credential: Fingerprint| {
            let rounds = self.showtimes.range(tour.round_ids());
            let mut holders =
                rounds.filter_map(|round| self.identity.claims.get(&key(round.queue_id(), credential))?);
            holders.any(|holder| self.is_barred(tour, holder))
        };
        let shows_barred = shown.address.is_some_and(|it| self.is_inbox_barred(tour, it) || has_barred_holder(it.0))
            || shown.logins.iter().any(|login| has_barred_holder(login.key.0))
            || shown.code.is_some_and(has_barred_holder);
        if shows_barred && !self.queue(queue).has_active_ticket(user) { Err(Refusal::Excluded) } else { Ok(()) }
    }

    /// Refuses a user who has not passed the sale's gate under any of their ids, or only with a used-up shared code.
    pub(crate) fn check_gate(&self, id: QueueId, user: UserId) -> Result<(), Denial> {
        if self.identity.gates.get(&[id.row_key()]).is_none_or(|view| view.gate == Gate::default()) {
            return Ok(());
        }
        let has_passed = self.identity.linked_ids(user).any(|one| self.has_passed(id, one));
        let is_used_up = self.depends_on_shared_code(id, user) && self.require_shared_code_available(id).is_err();
        if has_passed && !is_used_up { Ok(()) } else { Err(Denial::NotEligible) }
    }

    /// Whether this one id has passed any version of the gate.
    pub(in crate::shard) fn has_gate_record(&self, id: QueueId, user: UserId) -> bool {
        self.identity.passed.contains_key(&key(id, user.0))
    }

    /// Whether this one id has passed the current version of the gate.
    pub(super) fn has_passed(&self, id: QueueId, user: UserId) -> bool {
        let version = self.identity.gates.get(&[id.row_key()]).map(|view| view.version);
        version.is_some() && self.identity.passed.get(&key(id, user.0)) == version
    }
}
