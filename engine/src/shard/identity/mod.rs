//! Identity data in a shard: accounts, sale eligibility (`gates`, `access_codes`, `released_codes`, `shared_code`), merged guests
//! (`guest_merge`) and data erasure (`privacy`).

mod access_codes;
mod address_index;
pub(crate) mod gates;
pub(crate) mod guest_merge;
mod privacy;
mod released_codes;
mod shared_code;

use super::Shard;
use crate::group_state::Events;
use crate::identity_store::account_store::AccountStore;
use crate::incremental::{QueryBudget, cost};
use crate::storage::packed_map::PackedMap;
use crate::storage::stored_map::StoredMap;
use crate::{
    ErasureLevel, GateView, IdentityAnswer, IdentityCommand, IdentityQuery, Outcome, PEOPLE_PER_QUERY_MAX, QueryStep,
    Refusal, ShardAnswer, ShowtimeId, UserId,
};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug, Default)]
pub(super) struct IdentityState {
    pub(super) register: AccountStore,
    /// The gate of each showtime.
    pub(super) gates: StoredMap<[u64; 1], GateView>,
    /// The user who claimed each invitation code, mailbox or login; `None` for an unused code. Keyed by showtime and
    /// the credential's two 64-bit halves.
    pub(super) claims: PackedMap<Option<UserId>>,
    /// The gate version that each user has passed, keyed by showtime and user id.
    pub(super) passed: PackedMap<u64>,
    /// What an access code still says about a user, keyed like `passed`.
    pub(super) code_marks: PackedMap<CodeMark>,
    /// The orders of the former holders of each released access code, keyed like `claims`.
    pub(super) released_orders: StoredMap<[u64; 3], Vec<crate::OrderId>>,
    /// The guests merged into each account.
    pub(super) merged_guests: StoredMap<[u64; 2], Vec<UserId>>,
    /// The account into which each guest was merged. Derived.
    merged_into: BTreeMap<UserId, UserId>,
    /// The erasure level that each showtime has reached.
    pub(super) erasure_levels: StoredMap<[u64; 1], ErasureLevel>,
    addresses: address_index::AddressIndex,
    /// The number of orders per showtime that still have an email address. Derived.
    orders_with_email: BTreeMap<ShowtimeId, u64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub(super) enum CodeMark {
    /// The user passed the gate with the shared code.
    Shared,
    /// Staff took the user's code away after a missed call, so that the kept position needs a new qualification.
    Revoked,
    /// The user passed the gate with this code, which was released after it had been used for orders.
    Released(crate::Fingerprint),
}

impl IdentityState {
    pub(super) fn remove_showtime(&mut self, id: ShowtimeId) {
        self.erasure_levels.remove([id.0]);
        self.orders_with_email.remove(&id);
    }

    pub(super) fn finish_load(&mut self) {
        for (&account, guests) in self.merged_guests.iter() {
            self.merged_into.extend(guests.iter().map(|guest| (*guest, UserId(crate::row::join_u128(account)))));
        }
    }
}

impl Shard {
    /// Ends all sessions and single-use links in a group restored from a backup, because any of them may have ended
    /// since. This is not a replicated command.
    pub fn end_all_sessions(&mut self) {
        self.identity.register.end_all_sessions();
    }

    pub(super) fn execute_identity_command(
        &mut self,
        command: &IdentityCommand,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        if let Some(result) = self.identity.register.execute(command, self.state.now, self.state.rules()) {
            let (outcome, mail) = result?;
            if let Some(event) = mail {
                events.push_group(event);
            }
            return Ok(outcome);
        }
        match *command {
            IdentityCommand::SetGate(showtime, ref gate) => self.set_gate(self.queue_of(showtime), gate),
            IdentityCommand::AddCodes(showtime, ref codes) => self.add_codes(self.queue_of(showtime), codes),
            IdentityCommand::WithdrawCodes(showtime, ref codes) => self.withdraw_codes(self.queue_of(showtime), codes),
            IdentityCommand::ReleaseCode(showtime, code) => self.release_code(self.queue_of(showtime), code, events),
            IdentityCommand::RevokeCode(showtime, code) => self.revoke_code(self.queue_of(showtime), code, events),
            IdentityCommand::SetSharedCode(showtime, ref code) => {
                self.set_shared_code(self.queue_of(showtime), code.as_ref())
            }
            IdentityCommand::Qualify { showtime, user, ref credentials, joins } => {
                self.qualify(self.queue_of(showtime), user, credentials, joins, events)
            }
            IdentityCommand::Adopt { former, heir, ref showtimes } => self.adopt(former, heir, showtimes, events),
            IdentityCommand::Erase(organisation, address, until) => {
                Ok(self.erase(organisation, address, until, events))
            }
            IdentityCommand::WithdrawEntries(user) => Ok(self.withdraw_entries(user, events)),
            IdentityCommand::Forget(showtime, what, from) => self.forget(showtime, what, from),
            IdentityCommand::Register(_)
            | IdentityCommand::Change(..)
            | IdentityCommand::Address(..)
            | IdentityCommand::Notify(..) => Ok(Outcome::Done),
        }
    }

    pub(super) fn query_identity(&self, query: &IdentityQuery) -> QueryStep<Self> {
        let people = &self.identity;
        let now = self.state.now;
        QueryStep::Answer(ShardAnswer::Identity(match *query {
            IdentityQuery::Account(user) => IdentityAnswer::Account(people.register.account(user, now).map(Box::new)),
            IdentityQuery::Address(key) => IdentityAnswer::Address(people.register.address(key, now)),
            IdentityQuery::AccountDetails(user) => IdentityAnswer::AccountDetails(people.register.details(user)),
            IdentityQuery::ConfirmedAddresses(ref accounts) => return self.confirmed_addresses(accounts),
            IdentityQuery::Gate(id) => IdentityAnswer::Gate(self.gate_view(self.queue_of(id))),
            IdentityQuery::UnusedCodes(id, from, count) => self.unused_codes(self.queue_of(id), from, count),
            IdentityQuery::AccessCode(id, code) => {
                IdentityAnswer::AccessCode(self.access_code(self.queue_of(id), code).map(Box::new))
            }
            IdentityQuery::SharedCode(id) => IdentityAnswer::SharedCode(self.shared_code_view(self.queue_of(id))),
            IdentityQuery::Acting(user, thing) => IdentityAnswer::Acting(self.acting_user(user, thing)),
            IdentityQuery::Traces(user) => {
                return self.find_user_showtimes(people.with_merged_guests(user).collect(), None, BTreeSet::new());
            }
            IdentityQuery::Orders(address) => IdentityAnswer::Orders(self.linked_orders_of(address)),
            IdentityQuery::Unforgotten(ref organisations) => {
                IdentityAnswer::Unforgotten(self.showtimes_pending_erasure(organisations))
            }
        }))
    }

    fn confirmed_addresses(&self, accounts: &[UserId]) -> QueryStep<Self> {
        let accounts = Vec::from_iter(accounts.iter().copied().take(PEOPLE_PER_QUERY_MAX));
        let read = |shard: &Self, user, budget: &mut QueryBudget| {
            budget.spend(cost::READ_COMPRESSED);
            let account = shard.identity.register.account(user, shard.state.now);
            Some(account.and_then(|account| account.confirmed().map(str::to_owned)))
        };
        let answer = |addresses| ShardAnswer::Identity(IdentityAnswer::ConfirmedAddresses(addresses));
        self.collect_in_steps(accounts.into_iter(), read, Vec::new(), answer)
    }

    /// The newest orders of an address, each with its link generation.
    pub(super) fn linked_orders_of(&self, address: crate::ExactAddress) -> Vec<(crate::OrderView, u8)> {
        let orders = self.orders_of_address(address).take(200);
        orders.map(|it| (it.clone(), self.link_generation(it.order).unwrap_or_default())).collect()
    }
}
