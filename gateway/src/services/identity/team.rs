//! The members of a house, and how they come, work and go.

use super::sessions::{Arrival, Entered, language_code};
use super::account_store::{read_token, stored};
use crate::services::state::Desk;
use crate::common::error::Fault;
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::tokens::{Caller, Grant, Via};
use vestibule_api::rights::Scope;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Actor, AddressKey, AskErrand, Denial, Errand, Invitation, Millis, OrganisationId, Origin, Rank, Role, ShardCommand,
    StaffAnswer, StaffCommand, StaffQuery, Strength, Team, TeamChange, UserId,
};
use vestibule_web::Language;

/// Staff show their factors again after a day, and after an hour without a request.
const WORK_MAX: Millis = Millis::from_secs(24 * 60 * 60);
const IDLE_MAX: Millis = Millis::from_secs(60 * 60);

/// What the link of an invitation offers.
pub(crate) struct Invited {
    pub(crate) house: OrganisationId,
    pub(crate) house_name: String,
    pub(crate) invitation: Invitation,
    /// Whether an account has its address.
    pub(crate) has_account: bool,
    id: u64,
    secret: u128,
}

impl Desk {
    /// The caller as the log of their house names them.
    pub(crate) async fn actor(&self, caller: Caller) -> Result<(Actor, Option<Rank>), Fault> {
        let Grant::Access { organisation: Some(house), .. } = caller.grant else { return Ok((Actor::Operator, None)) };
        let found = match caller.via {
            Via::Session(user, _) => {
                let team = self.excerpt((house, Some(user), None), false).await?;
                team.members.get(&user).map(|member| (Actor::Person(user, member.name.clone()), Some(member.rank)))
            }
            Via::Key(id) => self
                .excerpt((house, None, Some(id)), false)
                .await?
                .keys
                .get(&id)
                .map(|key| (Actor::Key(id, key.name.clone()), None)),
            _ => Some((Actor::Operator, None)),
        };
        found.ok_or(crate::common::error::TokenFault::Withdrawn.into())
    }

    /// The team of the caller's house, without what has ended.
    pub(crate) async fn see_team(&self, caller: Caller) -> Result<Box<Team>, Fault> {
        let (mut team, now) = (self.cluster.team(caller.organiser()?.organisation()?).await?, self.clock.now());
        team.invitations.retain(|_, invitation| now < invitation.ends_at);
        team.keys.retain(|_, key| now < key.ends_at);
        Ok(team)
    }

    /// Changes the team of the caller's house: the role of a member, or who and what belongs to it.
    pub(crate) async fn change_team(&self, caller: Caller, change: TeamChange) -> Result<(), Fault> {
        let scope = if matches!(change, TeamChange::SetRetention(_)) { Scope::Privacy } else { Scope::Team };
        self.tell_team(caller.may(scope)?.organisation()?, self.actor(caller).await?.0, change).await
    }

    pub(super) async fn tell_team(&self, house: OrganisationId, by: Actor, change: TeamChange) -> Result<(), Fault> {
        let told = self.send_staff(StaffCommand::Team(house, by, change)).await;
        self.people.teams.clear();
        told.map(drop)
    }

    /// Invites somebody by mail: to the caller's house, or if they are an operator to this one. Gives the id.
    pub(crate) async fn invite(
        &self,
        caller: Caller,
        house: OrganisationId,
        (email, rank): (&str, Rank),
        language: Language,
        key: &IdempotencyKey,
    ) -> Result<u64, Fault> {
        caller.may(Scope::Team)?.must_own(house)?;
        let (email, group) = (validation::address(email)?, self.group_of_house(house).await?);
        self.must_mail(group).await?;
        let request = key.step(&format!("{house} {email} {}", rank.as_str())).request(&*self.ids, caller.user);
        let id = stored(request.0) as u64;
        self.tell_team(
            house,
            self.actor(caller).await?.0,
            TeamChange::Invite(id, email, rank, language_code(language)),
        )
        .await?;
        let errand = ShardCommand::AskErrand(AskErrand { organisation: house, errand: Errand::Invitation(id) });
        self.cluster.shard(group, request, errand).await?.outcome()?;
        Ok(id)
    }

    /// What the link of an invitation offers, while it works.
    pub(crate) async fn see_invitation(&self, token: &str) -> Result<Invited, Fault> {
        let [ids, secret] = read_token(token).ok_or(Fault::SignInOver)?;
        let (house, id, secret) = (OrganisationId((ids >> 64) as u64), ids as u64, stored(secret));
        let invitation = self.cluster.team(house).await?.invitations.remove(&id);
        let invitation = invitation
            .filter(|it| it.secrets.contains(&secret) && self.clock.now() < it.ends_at)
            .ok_or(Fault::SignInOver)?;
        let has_account = self.owner_of(AddressKey::of_mail(&invitation.email)).await?.is_some();
        Ok(Invited {
            house,
            house_name: self.house_name(house).await.unwrap_or_default(),
            invitation,
            has_account,
            id,
            secret,
        })
    }

    /// Makes the caller a member. Their account must have confirmed the address that was invited.
    pub(crate) async fn accept_invitation(&self, caller: Caller, token: &str) -> Result<Invited, Fault> {
        let (invited, (user, _, account)) = (self.see_invitation(token).await?, self.own_account(caller).await?);
        let email = account.confirmed().ok_or(Denial::OtherAddress)?.to_owned();
        let name = Some(account.wishes.name).filter(|name| !name.is_empty()).unwrap_or_else(|| email.clone());
        self.tell_team(invited.house, Actor::Person(user, name), TeamChange::Accept(invited.id, invited.secret, email))
            .await?;
        Ok(invited)
    }

    /// The same for somebody who has no account: the link shows that the address is theirs.
    pub(crate) async fn accept_as_newcomer(
        &self,
        token: &str,
        name: &str,
        password: &str,
        arrival: &Arrival,
    ) -> Result<Entered, Fault> {
        let (invited, name) = (self.see_invitation(token).await?, validation::buyer(name)?);
        let email = invited.invitation.email;
        self.check_password(password, &[&email, &name, &invited.house_name])?;
        let entered = self
            .make_account(Origin::Invited(email, self.hash_password(password).await?), name, password, arrival)
            .await?;
        self.accept_invitation(entered.caller(), token).await.map(|_| entered)
    }

    /// The houses for which an account works, with their names.
    pub(crate) async fn memberships(&self, user: UserId) -> Result<Vec<(OrganisationId, String, Rank)>, Fault> {
        match self.cluster.ask_staff(StaffQuery::Memberships(user), Consistency::Linearizable).await? {
            StaffAnswer::Memberships(houses) => Ok(houses),
            _ => Ok(Vec::new()),
        }
    }

    /// The caller as a member of a house, and when they have shown their two factors, in seconds since 1970.
    pub(crate) async fn begin_work(&self, caller: Caller, house: OrganisationId) -> Result<(Caller, u64), Fault> {
        let ((user, id, account), now) = (self.own_account(caller).await?, self.clock.now());
        let team = self.excerpt((house, Some(user), None), true).await?;
        let member = team.members.get(&user).ok_or(Fault::WrongOrganisation)?;
        let session =
            account.session(id, now).filter(|it| it.strength == Strength::Double).ok_or(Fault::SecondFactor)?;
        if now >= session.proved_at + WORK_MAX
            || now >= session.used_at + IDLE_MAX
            || session.proved_at <= member.signed_out_at
        {
            return Err(Fault::SignInAgain);
        }
        let grant = Grant::Access { role: Role::Staff, organisation: Some(house) };
        Ok((self.look_up(Caller { user, grant, ..caller }, true).await?, session.proved_at.0 / 1_000))
    }

    /// Ends the caller's own membership.
    pub(crate) async fn leave_house(&self, caller: Caller, house: OrganisationId) -> Result<(), Fault> {
        let (user, ..) = self.fresh_account(caller).await?;
        self.end_membership(user, house).await
    }

    pub(super) async fn end_membership(&self, user: UserId, house: OrganisationId) -> Result<(), Fault> {
        let team = self.excerpt((house, Some(user), None), true).await?;
        let name = team.members.get(&user).ok_or(vestibule_engine::Refusal::NoSuchOrganisation)?.name.clone();
        self.tell_team(house, Actor::Person(user, name), TeamChange::Remove(user)).await
    }
}
