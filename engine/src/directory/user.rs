//! `CreateUser`, `UpdateUser`, `GrantRole`, `RevokeRole`.

use super::{Directory, check_capacity, check_version};
use crate::group_state::Events;
use crate::protocol::validation::{check_email, check_text};
use crate::{CreateUser, Event, GrantRole, Outcome, Refusal, RevokeRole, Role, UpdateUser, UserId, UserRecord};
use std::collections::BTreeMap;

impl Directory {
    pub(super) fn create_user(&mut self, args: &CreateUser, events: &mut Events) -> Result<Outcome, Refusal> {
        check_email(&args.email)?;
        check_text("passwordHash", &args.password_hash, 0, 500)?;
        check_text("name", &args.name, 0, 200)?;
        let email = args.email.to_lowercase();
        if self.users_by_email.contains_key(&email) || self.users.contains_key(&args.user) {
            return Err(Refusal::AlreadyExists);
        }
        check_capacity("users", self.users.len(), self.state.bounds.users_max)?;

        let record = UserRecord {
            user: args.user,
            email: args.email.clone(),
            password_hash: args.password_hash.clone(),
            name: args.name.clone(),
            roles: BTreeMap::new(),
            is_active: true,
            created_at: self.state.now,
            version: 1,
        };
        self.users_by_email.insert(email, args.user);
        self.users.insert(args.user, record);
        events.push_group(Event::UserCreated { user: args.user });
        Ok(Outcome::UserCreated { user: args.user })
    }

    pub(super) fn update_user(&mut self, args: &UpdateUser, events: &mut Events) -> Result<Outcome, Refusal> {
        if let Some(email) = &args.email {
            check_email(email)?;
        }
        check_text("passwordHash", args.password_hash.as_deref().unwrap_or_default(), 0, 500)?;
        check_text("name", args.name.as_deref().unwrap_or_default(), 0, 200)?;
        let before = self.users.get(&args.user).ok_or(Refusal::NoSuchUser)?;
        let mut user = before.clone();
        user.email = args.email.clone().unwrap_or(user.email);
        user.password_hash = args.password_hash.clone().unwrap_or(user.password_hash);
        user.name = args.name.clone().unwrap_or(user.name);
        user.is_active = args.is_active.unwrap_or(user.is_active);
        let email = user.email.to_lowercase();
        if self.users_by_email.get(&email).is_some_and(|&other| other != args.user) {
            return Err(Refusal::AlreadyExists);
        }
        check_version(args.expected_version, before.version)?;

        self.users_by_email.remove(&before.email.to_lowercase());
        self.users_by_email.insert(email, args.user);
        Ok(self.store_user(user, events))
    }

    pub(super) fn grant_role(&mut self, args: &GrantRole, events: &mut Events) -> Result<Outcome, Refusal> {
        if matches!(args.role, Role::Guest | Role::Customer) {
            return Err(Refusal::out_of_bounds("role", "staff, organizer or admin"));
        }
        if args.organisation.is_some_and(|organisation| !self.organisations.contains_key(&organisation)) {
            return Err(Refusal::NoSuchOrganisation);
        }
        let mut user = self.users.get(&args.user).cloned().ok_or(Refusal::NoSuchUser)?;
        check_version(args.expected_version, user.version)?;
        if !user.roles.contains_key(&args.organisation) {
            check_capacity("roles of the user", user.roles.len(), self.state.bounds.roles_max)?;
        }

        user.roles.insert(args.organisation, args.role);
        Ok(self.store_user(user, events))
    }

    pub(super) fn revoke_role(&mut self, args: &RevokeRole, events: &mut Events) -> Result<Outcome, Refusal> {
        let mut user = self.users.get(&args.user).cloned().ok_or(Refusal::NoSuchUser)?;
        check_version(args.expected_version, user.version)?;

        user.roles.remove(&args.organisation);
        Ok(self.store_user(user, events))
    }

    /// Stores a user, incrementing the version if anything changed.
    fn store_user(&mut self, mut user: UserRecord, events: &mut Events) -> Outcome {
        let id: UserId = user.user;
        if self.users.get(&id) != Some(&user) {
            user.version += 1;
            events.push_group(Event::UserUpdated { user: id });
        }
        let version = user.version;
        self.users.insert(id, user);
        Outcome::Stored { version }
    }
}
