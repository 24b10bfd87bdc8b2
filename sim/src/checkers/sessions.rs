//! An acknowledged session is never lost or duplicated, and an ended session never returns. Each has one valid refresh
//! token. Retrying the last refresh succeeds; reusing any older token ends the session.

use super::{Checker, Observation};
use crate::history::{Answer, Ask, Happening};
use crate::moment::Moment;
use crate::player::CommandResult;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{AccountChange, GetAccount, IdentityCommand, NewSession, Outcome, ShardCommand, UserId};

/// Checks that an acknowledged session is never lost or duplicated, and an ended session never returns.
#[derive(Default)]
pub struct Sessions {
    /// Each account's sessions according to the log, with the valid refresh token. The token is `None` once the session
    /// has ended.
    accounts: BTreeMap<UserId, BTreeMap<u64, Option<u128>>>,
    /// The sessions acknowledged to clients.
    acknowledged: BTreeSet<(UserId, u64)>,
    moments: Vec<Moment>,
}

/// Extracts the identity command, if the request is one.
pub(super) fn identity_command(request: &Ask) -> Option<&IdentityCommand> {
    let Ask::Shard(command) = request else { return None };
    if let ShardCommand::Identity(request) = &**command { Some(request) } else { None }
}

fn begun(request: &Ask) -> Option<(UserId, &NewSession)> {
    match identity_command(request)? {
        IdentityCommand::Register(request) => Some((request.user, &request.session)),
        IdentityCommand::Change(user, AccountChange::SignIn(.., session)) => Some((*user, session)),
        _ => None,
    }
}

impl Sessions {
    fn follow(&mut self, reported: &CommandResult) -> Result<(), String> {
        let result = &reported.reply.result;
        if let Some((user, new)) = begun(&reported.ask).filter(|_| result.is_ok()) {
            let token = self.accounts.entry(user).or_default().entry(new.id).or_insert(Some(new.secret));
            // A request may be applied again after its id was evicted.
            if token.is_none() && !reported.is_anew {
                return Err(format!("session {} of {user} was recreated after ending", new.id));
            }
            token.get_or_insert(new.secret);
        }
        let Some(IdentityCommand::Change(user, change)) = identity_command(&reported.ask) else { return Ok(()) };
        let sessions = self.accounts.entry(*user).or_default();
        match *change {
            AccountChange::SignOut(id) if result.is_ok() => _ = sessions.insert(id, None),
            AccountChange::Refresh { session, used, next } => {
                let token = sessions.entry(session).or_default();
                let goes_on = token.map(|token| token == used || token == next);
                if result.as_ref().ok() != goes_on.map(|it| Outcome::Stored { version: it.into() }).as_ref() {
                    return Err(format!(
                        "session {session} of {user} has token {token:?}, but a refresh with {used} returned \
                         {result:?}"
                    ));
                }
                self.moments.extend((goes_on == Some(false)).then_some(Moment::TokenReused));
                *token = (goes_on == Some(true)).then_some(next);
            }
            _ => {}
        }
        Ok(())
    }
}

impl Checker for Sessions {
    fn name(&self) -> &'static str {
        "sessions"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for happening in &observation.happenings {
            if let Happening::Answered { call, answer: Answer::Reply(reply, _), .. } = happening {
                self.acknowledged
                    .extend(begun(&call.ask).filter(|_| reply.result.is_ok()).map(|(user, new)| (user, new.id)));
            }
        }
        let commands = observation.played.iter().flat_map(|played| &played.commands);
        commands.filter(|reported| !reported.reply.replayed).try_for_each(|reported| self.follow(reported))
    }

    fn take_moments(&mut self) -> Vec<Moment> {
        std::mem::take(&mut self.moments)
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        let is_lost = |(user, id): &&(UserId, u64)| self.accounts.get(user).is_none_or(|all| !all.contains_key(id));
        if let Some((user, id)) = self.acknowledged.iter().find(is_lost) {
            return Err(format!("session {id} of {user} was acknowledged, but is not in the log"));
        }
        for (&user, sessions) in &self.accounts {
            let wanted: Vec<_> = sessions.iter().filter_map(|(id, token)| Some((*id, (*token)?))).collect();
            for ((node, _), replica) in last.replicas.iter().filter(|((_, group), _)| Some(*group) == user.home()) {
                let account = replica.ask(GetAccount(user))?;
                let stored = account.iter().flat_map(|account| &account.sessions);
                let mut found: Vec<_> = stored.map(|session| (session.id, session.secret)).collect();
                found.sort_unstable();
                if found != wanted {
                    return Err(format!("node {node} has the sessions {found:?} of {user}, not {wanted:?}"));
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{Stage, joined};
    use super::*;
    use vestibule_engine::{AccountPreferences, LanguageCode, Origin, PasswordHash, Proof, Registration};

    #[test]
    fn detects_lost_or_revived_session_and_token_reuse() {
        let mut stage = Stage::without_queue();
        let user = UserId::of_account(stage.group(), 1);
        let session = NewSession { id: 1, secret: 10, device: String::new(), former: None };
        let wishes =
            AccountPreferences { name: String::new(), language: LanguageCode::USUAL, reminders: true, messages: true };
        let origin =
            Origin::Typed("a@b".to_owned(), PasswordHash { memory: 1, passes: 1, salt: [1; 16], hash: [1; 32] });
        let change = |change| IdentityCommand::Change(user, change);
        let refresh = |next| change(AccountChange::Refresh { session: 1, used: 10, next });
        let [registered, first, retried, reused, again] = [
            IdentityCommand::Register(Registration { user, wishes, origin, session: session.clone() }),
            refresh(11),
            refresh(11),
            refresh(12),
            change(AccountChange::SignIn(Proof::Password([1; 16]), None, session)),
        ]
        .map(|command| stage.run(ShardCommand::Identity(Box::new(command))));
        let check =
            |observations: &[&Observation]| Sessions::default().observe(&joined(observations.iter().copied().cloned()));
        check(&[&registered, &first, &retried, &reused]).expect("token reuse ends the session");
        check(&[&registered, &first, &reused, &again]).expect_err("an ended session must not return");
        let mut granted = reused;
        granted.played[0].commands[0].reply = first.played[0].commands[0].reply.clone();
        check(&[&registered, &first, &granted]).expect_err("a token must not have two successors");
        let mut sessions = Sessions::default();
        sessions.observe(&Observation { played: Vec::new(), ..registered }).expect("the log may lag the reply");
        sessions.finish(&Observation::default()).expect_err("a session must be in the log by the end");
    }
}
