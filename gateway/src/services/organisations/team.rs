//! Team management: an organisation's members, invitations and staff sessions.

use super::service::OrganisationService;
use crate::common::audit_values::{AuditValues, Item};
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::common::secret::RawSecret;
use crate::common::validation;
use crate::services::sessions::TeamSubsetKey;
use crate::services::sessions::account_store::{decode_token, encode_token};
use crate::services::sessions::authentication::SignedIn;
use crate::services::sessions::login::{IssuedSession, SignInContext, language_code};
use crate::tokens::{AuthSource, Caller, Grant};
use serde::{Deserialize, Serialize};
use vestibule_api::rights::Scope;
use vestibule_cluster::seams::IdSource;
use vestibule_engine::{
    Actor, AddressKey, AuthLevel, Denial, Fingerprint, GetMemberships, GetTeam, Invitation, MemberRole, Millis,
    OrganisationId, Origin, RelayJob, RequestJob, Role, ShardCommand, StaffCommand, Team, TeamChange, UserId,
    email_spellings, fingerprint, is_same_email,
};
use vestibule_web::Language;

/// Staff must re-authenticate after a day, or after an idle hour.
const STAFF_SESSION_TTL: Millis = Millis::from_secs(24 * 60 * 60);
const STAFF_IDLE_TIMEOUT: Millis = Millis::from_secs(60 * 60);

/// The random part of an invitation's link. An operator draws it, and so can print the link before the cluster exists.
/// It has no `Debug`, because it is a secret.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct InvitationKey {
    id: u64,
    secret: u128,
}

impl InvitationKey {
    /// Draws a new key.
    pub fn draw(ids: &dyn IdSource) -> Self {
        Self { id: ids.draw() as u64, secret: ids.draw() }
    }

    /// The path of the link that has this key.
    pub fn path(self, organisation: OrganisationId) -> String {
        let token = encode_token(&[u128::from(organisation.0) << 64 | u128::from(self.id), self.secret]);
        format!("/invitations/{token}")
    }
}

/// The invitation behind a valid invitation link.
pub(crate) struct VerifiedInvitation {
    pub(crate) organisation: OrganisationId,
    pub(crate) organisation_name: String,
    pub(crate) invitation: Invitation,
    /// Whether an account exists for the invited email address.
    pub(crate) has_account: bool,
    id: u64,
    secret_hash: Fingerprint,
}

/// An account's role in one organisation.
pub(crate) struct Membership {
    pub(crate) organisation: OrganisationId,
    pub(crate) organisation_name: String,
    pub(crate) role: MemberRole,
}

/// The engine's audit entry for a role or the retention period has only the new value. This second entry has both.
struct ChangeEntry {
    action: &'static str,
    subjects: Vec<String>,
    before: AuditValues,
    after: AuditValues,
}

impl ChangeEntry {
    /// `None` unless `change` gives a member another role, or the team another retention period.
    fn of(team: &Team, change: &TeamChange) -> Option<Self> {
        let mut before = AuditValues::default();
        let mut after = AuditValues::default();
        match *change {
            TeamChange::SetRank(user, role) => {
                let member = team.members.get(&user).filter(|member| member.rank != role)?;
                let item = Item::named(&member.name);
                before.add_for(&item, "role", member.rank.as_str());
                after.add_for(&item, "role", role.as_str());
                Some(Self { action: "role-change", subjects: vec![user.to_string()], before, after })
            }
            TeamChange::SetRetention(months) if months != team.retention_months => {
                before.add("retention", team.retention_months);
                after.add("retention", months);
                Some(Self { action: "retention-change", subjects: Vec::new(), before, after })
            }
            _ => None,
        }
    }
}

impl OrganisationService {
    /// The caller as recorded in the audit log, and their role if they are a member.
    pub(crate) async fn audit_actor(&self, caller: Caller) -> Result<(Actor, Option<MemberRole>), ServiceError> {
        let Grant::Access { organisation: Some(organisation), .. } = caller.grant else {
            return Ok((Actor::Operator, None));
        };
        let found = match caller.via {
            AuthSource::Session(user, _) => {
                let team = self.sessions.get_team_subset(TeamSubsetKey::member(organisation, user), false).await?;
                team.members.get(&user).map(|member| (Actor::Person(user, member.name.clone()), Some(member.rank)))
            }
            AuthSource::Key(id) => self
                .sessions
                .get_team_subset(TeamSubsetKey::api_key(organisation, id), false)
                .await?
                .keys
                .get(&id)
                .map(|key| (Actor::Key(id, key.name.clone()), None)),
            _ => Some((Actor::Operator, None)),
        };
        found.ok_or(crate::common::error::TokenError::Revoked.into())
    }

    /// The team of the caller's organisation, without expired invitations and API keys.
    pub(crate) async fn get_team(&self, caller: Caller) -> Result<Box<Team>, ServiceError> {
        let mut team = self.ctx.cluster.read(GetTeam(caller.organiser()?.organisation()?)).await?;
        let now = self.ctx.clock.now();
        team.invitations.retain(|_, invitation| now < invitation.ends_at);
        team.keys.retain(|_, key| now < key.ends_at);
        Ok(team)
    }

    /// Changes the members, roles, API keys or retention period of the caller's organisation.
    pub(crate) async fn change_team(&self, caller: Caller, change: TeamChange) -> Result<(), ServiceError> {
        let scope = if matches!(change, TeamChange::SetRetention(_)) { Scope::Privacy } else { Scope::Team };
        let organisation = caller.require_scope(scope)?.organisation()?;
        let by = self.audit_actor(caller).await?.0;
        let mut entry = None;
        if matches!(change, TeamChange::SetRank(..) | TeamChange::SetRetention(_)) {
            entry = ChangeEntry::of(&*self.ctx.cluster.read(GetTeam(organisation)).await?, &change);
        }
        let send = self.send_team_change(organisation, by, change);
        let Some(ChangeEntry { action, subjects, before, after }) = entry else { return send.await };
        let send_and_note = async move {
            before.note_changes_to(&after);
            send.await
        };
        self.audited(caller, organisation, (action, subjects), Box::pin(send_and_note)).await
    }

    pub(in crate::services) async fn send_team_change(
        &self,
        organisation: OrganisationId,
        by: Actor,
        change: TeamChange,
    ) -> Result<(), ServiceError> {
        let result = self.sessions.send_staff_command(StaffCommand::Team(organisation, by, change)).await;
        self.sessions.teams.clear();
        result.map(drop)
    }

    /// Emails an invitation and returns its id. Members may invite only to their own organisation, operators to any.
    pub(crate) async fn invite_member(
        &self,
        caller: Caller,
        organisation: OrganisationId,
        (email, rank): (&str, MemberRole),
        language: Language,
        key: &IdempotencyKey,
    ) -> Result<u64, ServiceError> {
        caller.require_scope(Scope::Team)?.require_owner(organisation)?;
        let email = validation::parse_email(email)?;
        let group = self.ctx.organisation_home_group(organisation).await?;
        self.notifications.require_email_relay(group).await?;
        // The engine compares addresses as they are stored, and an earlier release may have stored another spelling.
        let email = if email_spellings(&email).len() > 1 {
            let team = self.ctx.cluster.read(GetTeam(organisation)).await?;
            let mut known =
                team.members.values().map(|it| &it.email).chain(team.invitations.values().map(|it| &it.email));
            known.find(|known| is_same_email(known, &email)).cloned().unwrap_or(email)
        } else {
            email
        };
        let request =
            key.step(&format!("{organisation} {email} {}", rank.as_str())).request_id(&*self.ctx.ids, caller.user);
        let id = fingerprint(&[&request.0.to_be_bytes()]) as u64;
        self.send_team_change(
            organisation,
            self.audit_actor(caller).await?.0,
            TeamChange::Invite(id, email, rank, language_code(language)),
        )
        .await?;
        let job = ShardCommand::RequestJob(RequestJob { organisation, relay_job: RelayJob::Invitation(id) });
        self.ctx.cluster.shard(group, request, job).await?.outcome()?;
        Ok(id)
    }

    /// Invites an admin without an email, and returns the link's path. Returns `None` if the address is a member's.
    pub(crate) async fn create_admin_invitation(
        &self,
        organisation: OrganisationId,
        email: String,
        key: InvitationKey,
    ) -> Result<Option<String>, ServiceError> {
        let team = self.ctx.cluster.read(GetTeam(organisation)).await?;
        if team.members.values().any(|it| is_same_email(&it.email, &email)) {
            return Ok(None);
        }
        let InvitationKey { id, secret } = key;
        let invite = TeamChange::Invite(id, email, MemberRole::Admin, language_code(Language::English));
        for change in [invite, TeamChange::Seal(id, RawSecret::new(secret).fingerprint())] {
            self.send_team_change(organisation, Actor::Operator, change).await?;
        }
        Ok(Some(key.path(organisation)))
    }

    /// Returns the invitation for a link that is still valid.
    pub(crate) async fn get_invitation(&self, token: &str) -> Result<VerifiedInvitation, ServiceError> {
        let [ids, secret] = decode_token(token).ok_or(ServiceError::SignInLinkExpired)?;
        let organisation = OrganisationId((ids >> 64) as u64);
        let id = ids as u64;
        let secret_hash = RawSecret::new(secret).fingerprint();
        let invitation = self.ctx.cluster.read(GetTeam(organisation)).await?.invitations.remove(&id);
        let invitation = invitation
            .filter(|it| it.secrets.contains(&secret_hash) && self.ctx.clock.now() < it.ends_at)
            .ok_or(ServiceError::SignInLinkExpired)?;
        let key = AddressKey::of_mail(&self.ctx.cluster.account_spelling(&invitation.email).await?);
        let has_account = self.sessions.find_address_owner(key).await?.is_some();
        Ok(VerifiedInvitation {
            organisation,
            organisation_name: self.ctx.organisation_name(organisation).await.unwrap_or_default(),
            invitation,
            has_account,
            id,
            secret_hash,
        })
    }

    /// Makes the caller a member. Their account must have confirmed the address that was invited.
    pub(crate) async fn accept_invitation(
        &self,
        caller: Caller,
        token: &str,
    ) -> Result<VerifiedInvitation, ServiceError> {
        let invited = self.get_invitation(token).await?;
        let SignedIn { user, account, .. } = self.sessions.get_own_account(caller).await?;
        let email = account.confirmed().ok_or(Denial::OtherAddress)?.to_owned();
        let name = Some(account.wishes.name).filter(|name| !name.is_empty()).unwrap_or_else(|| email.clone());
        // The engine requires the spelling of the invitation.
        let is_invited = validation::is_same_mailbox(&email, &invited.invitation.email);
        let email = if is_invited { invited.invitation.email.clone() } else { email };
        self.send_team_change(
            invited.organisation,
            Actor::Person(user, name),
            TeamChange::Accept(invited.id, invited.secret_hash, email),
        )
        .await?;
        Ok(invited)
    }

    /// Creates an account and accepts the invitation. The link proves ownership of the email address.
    pub(crate) async fn accept_invitation_with_new_account(
        &self,
        token: &str,
        name: &str,
        password: &str,
        sign_in: &SignInContext,
    ) -> Result<IssuedSession, ServiceError> {
        let invited = self.get_invitation(token).await?;
        let name = validation::parse_buyer_name(name)?;
        let email = self.ctx.cluster.account_spelling(&invited.invitation.email).await?;
        self.sessions.check_password_policy(password, &[&email, &name, &invited.organisation_name])?;
        let issued = self
            .sessions
            .create_account(
                Origin::Invited(email, self.sessions.hash_password(password).await?),
                name,
                password,
                sign_in,
            )
            .await?;
        self.accept_invitation(issued.caller(), token).await.map(|_| issued)
    }

    /// The organisations that an account belongs to.
    pub(crate) async fn list_memberships(&self, user: UserId) -> Result<Vec<Membership>, ServiceError> {
        let all = self.ctx.cluster.read(GetMemberships(user)).await?.into_iter();
        Ok(all
            .map(|(organisation, organisation_name, role)| Membership { organisation, organisation_name, role })
            .collect())
    }

    /// Returns the caller as a member of the organisation, and the time of their two-factor authentication in Unix
    /// seconds.
    pub(crate) async fn begin_staff_session(
        &self,
        caller: Caller,
        organisation: OrganisationId,
    ) -> Result<(Caller, u64), ServiceError> {
        let SignedIn { user, session: id, account } = self.sessions.get_own_account(caller).await?;
        let now = self.ctx.clock.now();
        let team = self.sessions.get_team_subset(TeamSubsetKey::member(organisation, user), true).await?;
        let member = team.members.get(&user).ok_or(ServiceError::WrongOrganisation)?;
        let session =
            account.session(id, now).filter(|it| it.strength == AuthLevel::Double).ok_or(ServiceError::SecondFactor)?;
        if now >= session.proved_at + STAFF_SESSION_TTL
            || now >= session.used_at + STAFF_IDLE_TIMEOUT
            || session.proved_at <= member.signed_out_at
        {
            return Err(ServiceError::SignInAgain);
        }
        let grant = Grant::Access { role: Role::Staff, organisation: Some(organisation) };
        Ok((
            self.sessions.resolve_permissions(Caller { user, grant, ..caller }, true).await?,
            session.proved_at.0 / 1_000,
        ))
    }

    /// Ends the caller's own membership.
    pub(crate) async fn leave_organisation(
        &self,
        caller: Caller,
        organisation: OrganisationId,
    ) -> Result<(), ServiceError> {
        let SignedIn { user, .. } = self.sessions.require_recent_auth(caller).await?;
        self.end_membership(user, organisation).await
    }

    pub(in crate::services) async fn end_membership(
        &self,
        user: UserId,
        organisation: OrganisationId,
    ) -> Result<(), ServiceError> {
        let team = self.sessions.get_team_subset(TeamSubsetKey::member(organisation, user), true).await?;
        let name = team.members.get(&user).ok_or(vestibule_engine::Refusal::NoSuchOrganisation)?.name.clone();
        self.send_team_change(organisation, Actor::Person(user, name), TeamChange::Remove(user)).await
    }
}
