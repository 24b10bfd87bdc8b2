//! Users and their roles.

use super::{Model, bounds, check_capacity, check_len, check_optional_len, check_version};
use crate::*;
use std::collections::BTreeMap;

fn check_email(email: &str) -> Result<(), Refusal> {
    check_len("email", email, 3, 254)?;
    // Requires an `@` with text on both sides, and no invisible characters.
    let is_inside = email.char_indices().any(|(index, letter)| {
        let before = &email[..index];
        let after = &email[index + letter.len_utf8()..];
        letter == '@' && before.chars().any(|c| c != '@') && after.chars().any(|c| c != '@')
    });
    if !is_inside || email.chars().any(|letter| letter.is_whitespace() || letter.is_control()) {
        return Err(bounds("email", "it is no address"));
    }
    Ok(())
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_identity(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            DirectoryCommand::CreateUser(args) => self.create_user(args),
            DirectoryCommand::UpdateUser(args) => self.update_user(args),
            DirectoryCommand::GrantRole(args) => self.grant_role(args),
            DirectoryCommand::RevokeRole(args) => self.revoke_role(args),
            DirectoryCommand::PutSignIn(args) => self.put_sign_in(args),
            DirectoryCommand::TakeSignIn(args) => self.take_sign_in(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    fn find_user(&self, id: UserId) -> Result<usize, Refusal> {
        self.users.iter().position(|user| user.user == id).ok_or(Refusal::NoSuchUser)
    }

    pub(super) fn user_by_email(&self, email: &str) -> Option<&UserRecord> {
        self.users.iter().find(|user| user.email.to_lowercase() == email.to_lowercase())
    }

    pub(super) fn create_user(&mut self, args: &CreateUser) -> Result<Outcome, Refusal> {
        check_email(&args.email)?;
        check_len("passwordHash", &args.password_hash, 0, 500)?;
        check_len("name", &args.name, 0, 200)?;
        if self.find_user(args.user).is_ok() || self.user_by_email(&args.email).is_some() {
            return Err(Refusal::AlreadyExists);
        }
        check_capacity("users", self.users.len(), self.bounds.users_max)?;
        self.users.push(UserRecord {
            user: args.user,
            email: args.email.clone(),
            password_hash: args.password_hash.clone(),
            name: args.name.clone(),
            roles: BTreeMap::new(),
            is_active: true,
            created_at: self.now,
            version: 1,
        });
        self.emit(Event::UserCreated { user: args.user });
        Ok(Outcome::UserCreated { user: args.user })
    }

    /// Replaces a user.
    fn replace_user(&mut self, index: usize, mut new: UserRecord) -> Outcome {
        if new != self.users[index] {
            new.version += 1;
            self.emit(Event::UserUpdated { user: new.user });
        }
        let version = new.version;
        self.users[index] = new;
        Outcome::Stored { version }
    }

    pub(super) fn update_user(&mut self, args: &UpdateUser) -> Result<Outcome, Refusal> {
        args.email.as_ref().map_or(Ok(()), |email| check_email(email))?;
        check_optional_len("passwordHash", args.password_hash.as_ref(), 0, 500)?;
        check_optional_len("name", args.name.as_ref(), 0, 200)?;
        let index = self.find_user(args.user)?;
        let is_other = |email| self.user_by_email(email).is_some_and(|other| other.user != args.user);
        if args.email.as_ref().is_some_and(|email| is_other(email)) {
            return Err(Refusal::AlreadyExists);
        }
        let mut user = self.users[index].clone();
        check_version(args.expected_version, user.version)?;
        args.email.iter().for_each(|email| user.email = email.clone());
        args.password_hash.iter().for_each(|hash| user.password_hash = hash.clone());
        args.name.iter().for_each(|name| user.name = name.clone());
        args.is_active.iter().for_each(|is_active| user.is_active = *is_active);
        Ok(self.replace_user(index, user))
    }

    pub(super) fn grant_role(&mut self, args: &GrantRole) -> Result<Outcome, Refusal> {
        if args.role == Role::Guest || args.role == Role::Customer {
            return Err(bounds("role", "staff, organizer or admin"));
        }
        let is_known = |wanted| self.organisations.iter().any(|organisation| organisation.organisation == wanted);
        if args.organisation.is_some_and(|organisation| !is_known(organisation)) {
            return Err(Refusal::NoSuchOrganisation);
        }
        let index = self.find_user(args.user)?;
        let mut user = self.users[index].clone();
        check_version(args.expected_version, user.version)?;
        user.roles.insert(args.organisation, args.role);
        if user.roles.len() > self.bounds.roles_max {
            return Err(Refusal::AtCapacity { what: "roles of the user".into() });
        }
        Ok(self.replace_user(index, user))
    }

    pub(super) fn revoke_role(&mut self, args: &RevokeRole) -> Result<Outcome, Refusal> {
        let index = self.find_user(args.user)?;
        let mut user = self.users[index].clone();
        check_version(args.expected_version, user.version)?;
        user.roles.remove(&args.organisation);
        Ok(self.replace_user(index, user))
    }

    pub(super) fn put_sign_in(&mut self, args: &PutSignIn) -> Result<Outcome, Refusal> {
        if matches!(args.role, Role::Guest | Role::Customer) {
            return Err(bounds("role", "staff, organizer or admin"));
        }
        if args.organisation.is_none() && args.role != Role::Admin {
            return Err(bounds("organisation", "only admins need none"));
        }
        if args.ends_at <= self.now || args.ends_at.0 - self.now.0 > 7 * 86_400_000 {
            return Err(bounds("endsAt", "it has to end within a week"));
        }
        if args.organisation.is_some_and(|id| self.organisations.iter().all(|other| other.organisation != id)) {
            return Err(Refusal::NoSuchOrganisation);
        }
        match self.sign_ins.get(&args.secret_hash) {
            Some(other) if other != args => return Err(Refusal::AlreadyExists),
            Some(_) => {}
            None => {
                let waiting = self.sign_ins.values().filter(|other| other.ends_at > self.now);
                check_capacity("ways to sign in", waiting.count(), self.bounds.sign_ins_max)?;
            }
        }
        let now = self.now;
        self.sign_ins.retain(|_, other| other.ends_at > now);
        self.sign_ins.insert(args.secret_hash, args.clone());
        Ok(Outcome::Done)
    }

    pub(super) fn take_sign_in(&mut self, args: &TakeSignIn) -> Result<Outcome, Refusal> {
        match self.sign_ins.get(&args.secret_hash) {
            Some(found) if found.ends_at > self.now => {
                let PutSignIn { user, role, organisation, .. } = found.clone();
                self.sign_ins.remove(&args.secret_hash);
                Ok(Outcome::SignedIn { user, role, organisation })
            }
            _ => Err(Refusal::NoSuchSignIn),
        }
    }
}
