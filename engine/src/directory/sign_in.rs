//! `PutSignIn` and `TakeSignIn`: single-use sign-in secrets, valid at any gateway.

use super::{Directory, check_capacity};
use crate::{Millis, OrganisationId, Outcome, PutSignIn, Refusal, Role, TakeSignIn, Timestamp, UserId};
use serde::{Deserialize, Serialize};

/// The longest lifetime of a sign-in.
pub(super) const SIGN_IN_TTL_MAX: Millis = Millis::from_secs(7 * 24 * 60 * 60);

/// A single-use sign-in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct SignIn {
    user: UserId,
    role: Role,
    pub(super) organisation: Option<OrganisationId>,
    ends_at: Timestamp,
}

impl SignIn {
    /// The expiry time, if this is an operator's sign-in.
    pub(super) fn operator_expiry(&self) -> Option<Timestamp> {
        (self.role == Role::Admin && self.organisation.is_none()).then_some(self.ends_at)
    }
}

impl Directory {
    pub(super) fn put_sign_in(&mut self, args: &PutSignIn) -> Result<Outcome, Refusal> {
        let now = self.state.now;
        match (args.role, args.organisation) {
            (Role::Guest | Role::Customer, _) => {
                return Err(Refusal::out_of_bounds("role", "staff, organizer or admin"));
            }
            (Role::Staff | Role::Organizer, None) => {
                return Err(Refusal::out_of_bounds("organisation", "only admins need none"));
            }
            _ => {}
        }
        if args.ends_at <= now || args.ends_at > now + SIGN_IN_TTL_MAX {
            return Err(Refusal::out_of_bounds("endsAt", "it has to end within a week"));
        }
        if args.organisation.is_some_and(|organisation| !self.organisations.contains_key(&organisation)) {
            return Err(Refusal::NoSuchOrganisation);
        }
        let &PutSignIn { secret_hash, user, role, organisation, ends_at } = args;
        let sign_in = SignIn { user, role, organisation, ends_at };
        if self.sign_ins.get(&secret_hash).is_some_and(|other| *other != sign_in) {
            return Err(Refusal::AlreadyExists);
        }
        let ended = |sign_in: &SignIn| sign_in.ends_at <= now;
        let waiting = self.sign_ins.values().filter(|sign_in| !ended(sign_in)).count();
        if !self.sign_ins.contains_key(&secret_hash) {
            check_capacity("ways to sign in", waiting, self.state.bounds.sign_ins_max)?;
        }

        self.sign_ins.retain(|sign_in| !ended(sign_in));
        self.sign_ins.insert(secret_hash, sign_in);
        Ok(Outcome::Done)
    }

    pub(super) fn take_sign_in(&mut self, args: &TakeSignIn) -> Result<Outcome, Refusal> {
        let now = self.state.now;
        let sign_in = self.sign_ins.get(&args.secret_hash).filter(|sign_in| sign_in.ends_at > now);
        let &SignIn { user, role, organisation, .. } = sign_in.ok_or(Refusal::NoSuchSignIn)?;

        self.sign_ins.remove(args.secret_hash);
        Ok(Outcome::SignedIn { user, role, organisation })
    }
}
