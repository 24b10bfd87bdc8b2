//! Who sends a request. A valid token is not enough: its session, membership or key must not have ended.
//!
//! What the cluster has said is believed for two seconds, and for a change to a house not at all. If it does not answer, a
//! buyer is believed, so that a dead group stops only its own shows. A member or program is not.

use crate::services::identity_state::{Excerpt, Live};
use crate::services::state::Desk;
use crate::common::error::{Fault, TokenFault};
use crate::tokens::{Caller, Grant, Staff, Verified, Via};
use std::sync::Arc;
use vestibule_api::rights::{Scope, Scopes};
use vestibule_cluster::Consistency;
use vestibule_engine::{
    AddressKey, Credentials, Denial, GroupId, Millis, OrganisationId, PeopleAnswer, PeopleQuery, Role, ShowtimeId,
    StaffAnswer, StaffQuery, Strength, Team, Thing, UserId,
};

/// With this the text of an API key begins, so that scanners find one that has leaked.
pub(super) const KEY_PREFIX: &str = "vst_";
/// For so long after a sign-in, a replica may not know yet who its owner was before.
const YOUNG: Millis = Millis::from_secs(15);

impl Desk {
    /// Checks a token or an API key.
    pub(crate) async fn identify(&self, token: &str, is_change: bool) -> Result<Verified, Fault> {
        let mut verified = match token.starts_with(KEY_PREFIX) {
            true => self.verify_key(token, is_change).await?,
            false => self.tokens.verify(token).await?,
        };
        if !verified.caller.is_guest {
            verified.caller = Box::pin(self.look_up(verified.caller, is_change)).await?;
        }
        Ok(verified)
    }

    /// The caller with the rights that they have now.
    pub(super) async fn look_up(&self, caller: Caller, is_change: bool) -> Result<Caller, Fault> {
        let Grant::Access { organisation, .. } = caller.grant else { return Ok(caller) };
        let (house, scopes) = match (caller.via, organisation) {
            (Via::Session(user, id), None) => {
                return match self.live(user, id, false).await {
                    Ok(live) if live.strength == Strength::Half => Err(Fault::SecondFactor),
                    Err(fault) if !fault.is_accident() => Err(fault),
                    _ => Ok(caller),
                };
            }
            (Via::Session(user, id), Some(house)) => {
                let (live, team) =
                    (self.live(user, id, is_change).await?, self.excerpt((house, Some(user), None), is_change).await?);
                let member = team.members.get(&user).ok_or(TokenFault::Withdrawn)?;
                if live.strength != Strength::Double || live.proved_at <= member.signed_out_at {
                    return Err(Denial::SessionOver.into());
                }
                (house, Scopes::of(member.rank))
            }
            (Via::Key(id), Some(house)) => {
                (house, Scopes(self.key_scopes(house, id, is_change).await?.0 & caller.scopes.0))
            }
            (Via::Link(secret), _) => return self.check_operator(secret).await.map(|()| caller),
            (Via::Token, Some(house)) if self.is_closed(house).await => return Err(Denial::Closed.into()),
            _ => return Ok(caller),
        };
        let grant = Grant::Access { role: Role::Organizer, organisation: Some(house) };
        Ok(Caller { grant, staff: scopes.has(Scope::Orders).then_some(Staff::Of(house)), scopes, ..caller })
    }

    /// A session that has not ended; with `is_exact` as of now.
    pub(super) async fn live(&self, user: UserId, id: u64, is_exact: bool) -> Result<Live, Fault> {
        let read = async |consistency| {
            let account = self.cluster.account(user, consistency).await?;
            Ok::<_, Fault>(account.and_then(|account| {
                let (session, address) =
                    (account.session(id, self.clock.now())?, account.confirmed().map(AddressKey::of_mail));
                Some(Live {
                    strength: session.strength,
                    began_at: session.began_at,
                    proved_at: session.proved_at,
                    is_provisional: account.ends_at().is_some(),
                    credentials: Credentials { address, logins: account.logins.clone(), ..Credentials::default() },
                })
            }))
        };
        let is_open = |live: &Option<Live>| live.as_ref().is_some_and(|live| live.strength != Strength::Half);
        let read = async {
            // A replica may lag behind a sign-in.
            let seen = if is_exact { None } else { read(Consistency::AppliedMin(0)).await? };
            if is_open(&seen) { Ok(seen) } else { read(Consistency::Linearizable).await }
        };
        self.people
            .sessions
            .get((user, id), |live| !is_exact && is_open(live), read)
            .await?
            .ok_or(Denial::SessionOver.into())
    }

    /// A team with only this member or key; with `is_exact` as of now.
    pub(super) async fn excerpt(&self, of @ (house, user, key): Excerpt, is_exact: bool) -> Result<Arc<Team>, Fault> {
        let consistency =
            if user.is_some() || key.is_some() { Consistency::Linearizable } else { Consistency::AppliedMin(0) };
        let read = async {
            match self.cluster.ask_staff(StaffQuery::Excerpt(house, user, key), consistency).await? {
                StaffAnswer::Team(team) => Ok(Arc::from(team)),
                _ => Err(Fault::internal("asking for a team gave something else")),
            }
        };
        let has_them = |team: &Arc<Team>| team.members.len() + team.keys.len() > 0 || (user, key) == (None, None);
        self.people.teams.get(of, |team| !is_exact && has_them(team), read).await
    }

    /// For tokens from `vestibule ctl`, which go on working while the directory does not answer.
    async fn is_closed(&self, house: OrganisationId) -> bool {
        if self.cluster.is_silent(GroupId::DIRECTORY) {
            return false;
        }
        let team = tokio::time::timeout(self.config.read_patience / 8, self.excerpt((house, None, None), false)).await;
        matches!(team, Ok(Ok(team)) if team.is_closed)
    }

    /// The caller under the id by which they have this thing: that of their account, or of a guest who they were.
    pub(crate) async fn acting(&self, caller: Caller, thing: Thing) -> Result<Caller, Fault> {
        let (Via::Session(user, id), Err(_)) = (caller.via, caller.organiser()) else { return Ok(caller) };
        let group = match thing {
            Thing::Showtime(id) => id.group(),
            Thing::Ticket(id) => id.showtime.group(),
            Thing::Hold(id) => id.group(),
            Thing::Order(id) => id.group(),
        };
        if self.mirror.check_group(group, || Fault::HoldGone).await.is_err() {
            return Ok(caller);
        }
        let live = self.people.sessions.last(&(user, id)).flatten();
        if !self.config.guests && live.as_ref().is_some_and(|live| live.is_provisional) {
            return Err(TokenFault::Guest.into());
        }
        let is_young = live.is_none_or(|live| self.clock.now() < live.began_at.max(live.proved_at) + YOUNG);
        let consistency = if is_young { Consistency::Linearizable } else { Consistency::AppliedMin(0) };
        match self.cluster.ask_people(group, PeopleQuery::Acting(user, thing), consistency).await? {
            PeopleAnswer::Acting(user) => Ok(Caller { user, ..caller }),
            _ => Ok(caller),
        }
    }

    /// Refuses a key that is only for other showtimes than this one.
    pub(crate) async fn check_reach(
        &self,
        caller: Caller,
        showtime: impl Future<Output = Result<Option<ShowtimeId>, Fault>>,
    ) -> Result<(), Fault> {
        let Via::Key(id) = caller.via else { return Ok(()) };
        let team = self.excerpt((caller.organiser()?.organisation()?, None, Some(id)), false).await?;
        let only = &team.keys.get(&id).ok_or(TokenFault::Withdrawn)?.showtimes;
        match only.is_empty() || showtime.await?.is_some_and(|showtime| only.contains(&showtime)) {
            true => Ok(()),
            false => Err(Fault::WrongRole("this key is only for the showtimes that it names")),
        }
    }
}
