//! The directory's identity state: teams, audit logs, signing keys and erasure tombstones.

use super::audit_log::AuditLog;
use super::credits::Credits;
use super::key_owners::{KeyOwners, infer_owners};
use super::restore::RestoreRecords;
use super::suppression::SuppressionList;
use crate::identity::*;
use crate::protocol::validation::{check_capacity, check_email, check_text};
use crate::row::split_u128;
use crate::storage::stored_map::StoredMap;
use crate::{
    Denial, Fingerprint, KeyAlgorithm, Millis, OrganisationId, Outcome, Refusal, StaffQuery, Timestamp, TokenKey,
    UserId, fingerprint,
};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

/// How long an erasure tombstone is retained.
const ERASURE_TTL: Millis = Millis::from_secs(400 * 24 * 60 * 60);
const ERASURES_MAX: usize = 1_000_000;
/// The limit on the number of retired keys. Issuers have the same limit.
pub(crate) const RETAINED_MAX: usize = 64;
pub(crate) const INVITATIONS_MAX: usize = 100;
pub(crate) const MEMBERS_MAX: usize = 500;
pub(crate) const API_KEYS_MAX: usize = 50;
pub(crate) const SCANNERS_MAX: usize = 500;
/// The maximum size of a public key, in bytes.
pub(crate) const PUBLIC_KEY_LEN_MAX: usize = 2_048;

/// The directory state that roster commands need.
pub(crate) struct DirectoryContext<'a> {
    pub(crate) now: Timestamp,
    pub(crate) groups: u32,
    pub(crate) keys: &'a [TokenKey],
    pub(crate) keys_version: u64,
    pub(crate) has_organisation: &'a dyn Fn(OrganisationId) -> bool,
    /// Whether the organisation has an unfinished job with this number.
    pub(crate) has_job: &'a dyn Fn(OrganisationId, u64) -> bool,
    pub(crate) rules: crate::Rules,
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Common {
    account_groups: u32,
    issuers: Vec<String>,
    former: Vec<FormerKey>,
    operators: Vec<OperatorKey>,
    operator: Option<TokenKey>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredErasure {
    pub(crate) erasure: Erasure,
    pub(crate) is_done: bool,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Roster {
    pub(crate) common: StoredMap<[u64; 0], Common>,
    pub(crate) teams: StoredMap<[u64; 1], Team>,
    pub(crate) audit_log: AuditLog,
    pub(crate) key_owners: KeyOwners,
    /// Erasure tombstones, keyed by [`erasure_key`].
    pub(crate) erasures: StoredMap<[u64; 3], StoredErasure>,
    /// The keys of unfinished erasures. Derived.
    pending_erasures: BTreeSet<[u64; 3]>,
    /// An index of team memberships by user. Derived.
    memberships: BTreeSet<(UserId, OrganisationId)>,
    pub(crate) restore: RestoreRecords,
    pub(crate) suppressions: SuppressionList,
    pub(crate) credits: Credits,
}

/// The action and detail that a change writes to the audit log.
type AuditAction = Option<(&'static str, Vec<String>)>;

fn erasure_key(at: Timestamp, erasure: Erasure) -> [u64; 3] {
    let [high, low] = split_u128(fingerprint(&[&crate::codec::encode(&erasure)]));
    [at.0, high, low]
}

fn check_key(key: &TokenKey) -> Result<(), Refusal> {
    check_text("kid", &key.kid, 1, 64)?;
    if (1..=8_192).contains(&key.der.len()) {
        Ok(())
    } else {
        Err(Refusal::out_of_bounds("der", "not 1 to 8192 bytes"))
    }
}

fn check_operator(private: &TokenKey, public: &OperatorKey) -> Result<(), Refusal> {
    check_key(private).and(check_text("kid", &public.kid, 1, 64))?;
    check_capacity("bytes of a key", public.modulus.len() + public.exponent.len(), PUBLIC_KEY_LEN_MAX + 1)
}

impl Roster {
    /// Sets when an API key expires, unless it has expired or is gone.
    pub(crate) fn set_key_expiry(
        &mut self,
        organisation: OrganisationId,
        key: u64,
        ends_at: Timestamp,
        now: Timestamp,
    ) {
        let key = self.teams.get_mut([organisation.0]).and_then(|team| team.keys.get_mut(&key));
        if let Some(key) = key.filter(|key| now < key.ends_at) {
            key.ends_at = ends_at;
        }
    }

    /// Stores the owners of all keys when the directory reaches the level that ties keys to members.
    pub(crate) fn start_tying_keys(&mut self, now: Timestamp) {
        for (&[organisation], team) in self.teams.iter() {
            let organisation = OrganisationId(organisation);
            self.key_owners.adopt(organisation, infer_owners(organisation, team, &self.audit_log, now), now);
        }
    }

    fn common(&self) -> Common {
        self.common.get(&[]).cloned().unwrap_or_default()
    }

    /// Distrusts the credentials of a backup: retires the token `keys` and the operator keys, withdraws invitations and
    /// suspends API keys.
    pub(crate) fn secure_restored(&mut self, keys: Vec<TokenKey>, status: RestoreStatus) {
        let mut common = self.common();
        let until = status.complete_until;
        common.former.extend(keys.into_iter().map(|key| FormerKey { key, trusted_until: until }));
        common.former.iter_mut().for_each(|former| former.trusted_until = former.trusted_until.min(until));
        common.former.drain(..common.former.len().saturating_sub(RETAINED_MAX));
        // The expired operator keys stay listed, because without any the gateways' keys could sign operator tokens.
        for key in &mut common.operators {
            key.trusted_until = Some(key.trusted_until.unwrap_or(until).min(until));
        }
        self.common.insert([], Common { operator: None, ..common });
        for organisation in self.teams.keys().copied().collect::<Vec<_>>() {
            self.teams.get_mut(organisation).into_iter().for_each(|team| team.invitations.clear());
        }
        let teams = self.teams.iter();
        let keys = teams.flat_map(|(&[organisation], team)| team.keys.keys().map(move |&key| [organisation, key]));
        self.restore.begin(status, keys);
    }

    /// Executes a command. After [`RotateKeys`] the caller installs the new keys.
    pub(crate) fn execute(
        &mut self,
        command: &StaffCommand,
        context: &DirectoryContext<'_>,
    ) -> Result<Outcome, Refusal> {
        let now = context.now;
        let (common, version) = match command {
            StaffCommand::Team(organisation, ..) | StaffCommand::RecordUnmatchedPayment(organisation, _)
                if !(context.has_organisation)(*organisation) =>
            {
                return Err(Refusal::NoSuchOrganisation);
            }
            StaffCommand::Team(organisation, by, change) => {
                return self.change_team(*organisation, by, change, now, context.rules);
            }
            &StaffCommand::NoteErasure(erasure, at, is_done) => return self.record_erasure(erasure, at, is_done, now),
            &StaffCommand::Resume(activity) => {
                self.restore.resume(activity);
                return Ok(Outcome::Done);
            }
            StaffCommand::RecordUnmatchedPayment(organisation, payment) => {
                return self.restore.record_payment(*organisation, payment);
            }
            &StaffCommand::ResolveUnmatchedPayment(organisation, id) => {
                return self.restore.resolve_payment(organisation, id);
            }
            &StaffCommand::SetSuppressed(entry, is_listed) => return self.suppressions.set(entry, is_listed, now),
            &StaffCommand::AnnounceKeyReview(organisation, requested_at) => {
                self.key_owners.announce_review(organisation, requested_at);
                return Ok(Outcome::Done);
            }
            &StaffCommand::SaveCredits(organisation, job, _) | &StaffCommand::DeleteCredits(organisation, job, _)
                if !(context.has_job)(organisation, job) =>
            {
                return Err(Refusal::VersionMismatch { expected: job, actual: 0 });
            }
            StaffCommand::SaveCredits(organisation, _, credits) => return self.credits.save(*organisation, credits),
            StaffCommand::DeleteCredits(organisation, _, lines) => return self.credits.delete(*organisation, lines),
            StaffCommand::EraseCredits(organisation, lines) => return self.credits.erase(*organisation, lines),
            StaffCommand::FixAccountGroups => {
                let common = self.common();
                let groups = [common.account_groups, context.groups].into_iter().find(|groups| *groups > 0);
                let account_groups = groups.ok_or(Refusal::NoGroups)?;
                (Common { account_groups, ..common }, account_groups.into())
            }
            StaffCommand::NoteIssuer(issuer) => {
                check_text("issuer", issuer, 1, 300)?;
                let mut common = self.common();
                common.issuers.retain(|other| other != issuer);
                check_capacity("issuers", common.issuers.len(), RETAINED_MAX)?;
                common.issuers.push(issuer.clone());
                (common, 0)
            }
            StaffCommand::PutOperatorKey(private, public) => {
                check_operator(private, public)?;
                let mut common = self.common();
                if common.operator.is_none() {
                    common.operator = Some(private.clone());
                    common.operators = vec![public.clone()];
                }
                (common, 0)
            }
            StaffCommand::RotateKeys(args) => (self.with_rotated_keys(args, context)?, context.keys_version + 1),
        };
        self.common.insert([], common);
        Ok(Outcome::Stored { version })
    }

    fn with_rotated_keys(&self, args: &RotateKeys, context: &DirectoryContext<'_>) -> Result<Common, Refusal> {
        let mut common = self.common();
        let now = context.now;
        let (private, public) = &args.operator;
        args.keys.iter().try_for_each(check_key).and(check_operator(private, public))?;
        let kinds: BTreeSet<KeyAlgorithm> = args.keys.iter().map(|key| key.algorithm).collect();
        if kinds.len() != 2 || args.keys.len() != 2 {
            return Err(Refusal::out_of_bounds("keys", "there has to be one of each algorithm"));
        }
        if args.expected_version != context.keys_version {
            return Err(Refusal::VersionMismatch { expected: args.expected_version, actual: context.keys_version });
        }
        // Tokens refer to their key by id, so key ids must be unique.
        let known = context.keys.iter().chain(common.former.iter().map(|former| &former.key)).map(|key| &key.kid);
        let mut kids: BTreeSet<&String> = known.chain(common.operators.iter().map(|key| &key.kid)).collect();
        if !args.keys.iter().map(|key| &key.kid).chain([&public.kid]).all(|kid| kids.insert(kid)) {
            return Err(Refusal::InUse);
        }
        let until = now + args.overlap.unwrap_or_default();
        common.former.extend(context.keys.iter().map(|key| FormerKey { key: key.clone(), trusted_until: until }));
        common.former.iter_mut().for_each(|former| former.trusted_until = former.trusted_until.min(until));
        common.former.retain(|former| args.overlap.is_some() && now < former.trusted_until + RETIRED_FOR);
        common.former.drain(..common.former.len().saturating_sub(RETAINED_MAX));
        common
            .operators
            .iter_mut()
            .for_each(|key| key.trusted_until = Some(key.trusted_until.unwrap_or(until).min(until)));
        common.operators.retain(|key| key.trusted_until > Some(now));
        common.operators.drain(..common.operators.len().saturating_sub(RETAINED_MAX));
        common.operators.push(public.clone());
        Ok(Common { operator: Some(private.clone()), ..common })
    }

    fn record_erasure(
        &mut self,
        erasure: Erasure,
        at: Timestamp,
        is_done: bool,
        now: Timestamp,
    ) -> Result<Outcome, Refusal> {
        let key = erasure_key(at, erasure);
        check_capacity("erasures under way", self.pending_erasures.len() * usize::from(!is_done), ERASURES_MAX / 10)?;
        self.erasures.insert(key, StoredErasure { erasure, is_done });
        _ = if is_done { self.pending_erasures.remove(&key) } else { self.pending_erasures.insert(key) };
        let is_old = |key: &[u64; 3]| Timestamp(key[0]) + ERASURE_TTL < now || self.erasures.len() > ERASURES_MAX;
        for key in self.erasures.keys().copied().take(2).filter(is_old).collect::<Vec<_>>() {
            self.erasures.remove(key);
            self.pending_erasures.remove(&key);
        }
        Ok(Outcome::Done)
    }

    fn change_team(
        &mut self,
        organisation: OrganisationId,
        by: &Actor,
        change: &TeamChange,
        now: Timestamp,
        rules: crate::Rules,
    ) -> Result<Outcome, Refusal> {
        if let Actor::Person(_, name) | Actor::Key(_, name) = by {
            check_text("name", name, 0, 400)?;
        }
        let audit_entry = |action: &str, subjects, detail, is_done| AuditEntry {
            at: now,
            by: by.clone(),
            action: action.into(),
            subjects,
            detail,
            is_done,
        };
        let before = self.teams.get(&[organisation.0]);
        match change {
            TeamChange::Conclude(number, more) => {
                return self.audit_log.conclude(organisation, *number, more.as_deref(), rules).map(|()| Outcome::Done);
            }
            TeamChange::SetClosed(_) => {}
            _ if before.is_some_and(|team| team.is_closed) => return Err(Denial::Closed.into()),
            TeamChange::Begin(action, subjects) => {
                return Ok(Outcome::Stored {
                    version: self.audit_log.add(
                        organisation,
                        audit_entry(action, subjects.clone(), Vec::new(), false),
                        rules,
                    )?,
                });
            }
            _ => {}
        }
        let mut team = before.cloned().unwrap_or_default();
        team.invitations.retain(|_, invitation| now < invitation.ends_at);
        let has_admin = |team: &Team| team.members.values().any(|member| member.rank == MemberRole::Admin);
        team.check_actor(by, change, rules)?;
        let mut logged = team.change(by, change, now, rules)?;
        if before.is_some_and(has_admin) && !has_admin(&team) && !team.is_closed {
            return Err(Denial::LastAdmin.into());
        }

        let mut removed_keys = Vec::new();
        if rules.ties_keys_to_members {
            match *change {
                TeamChange::AddKey(id, _) if logged.is_some() => self.key_owners.add(organisation, id, by),
                // An operator who resumes all keys after a restore has not reviewed their owners.
                TeamChange::ConfirmKey(id) if *by == Actor::Operator && self.restore.is_suspended(organisation, id) => {
                }
                TeamChange::ConfirmKey(id) if self.key_owners.confirm(organisation, id, by) => {
                    logged = Some(("confirm-key", key_detail(&team.keys[&id], rules)));
                }
                _ => {}
            }
            removed_keys = self.key_owners.settle(organisation, &mut team, by, change, now);
        }
        for key in self.restore.suspended_keys(organisation) {
            match team.keys.get(&key) {
                Some(_) if *change != TeamChange::ConfirmKey(key) => continue,
                Some(confirmed) => logged = Some(("confirm-key", key_detail(confirmed, rules))),
                None => {}
            }
            self.restore.lift_suspension(organisation, key);
        }
        before
            .into_iter()
            .flat_map(|team| team.members.keys())
            .for_each(|user| _ = self.memberships.remove(&(*user, organisation)));
        self.memberships.extend(team.members.keys().map(|user| (*user, organisation)));
        self.teams.insert([organisation.0], team);
        for (action, detail) in
            removed_keys.into_iter().map(|key| ("remove-key", key_detail(&key, rules))).chain(logged)
        {
            self.audit_log.add(organisation, audit_entry(action, Vec::new(), detail, true), rules)?;
        }
        Ok(Outcome::Done)
    }

    /// Answers a query. `name_of` returns an organisation's name, and `session` the expiry of an operator's sign-in.
    pub(crate) fn answer(
        &self,
        query: &StaffQuery,
        context: &DirectoryContext<'_>,
        name_of: impl Fn(OrganisationId) -> String,
        session: impl Fn(Fingerprint) -> Option<Timestamp>,
    ) -> StaffAnswer {
        let none = Team::default();
        let common = self.common.get(&[]);
        let team = |organisation: OrganisationId| self.teams.get(&[organisation.0]).unwrap_or(&none);
        match query {
            StaffQuery::AccountGroups => StaffAnswer::AccountGroups(common.map_or(0, |common| common.account_groups)),
            StaffQuery::Keys => {
                let Common { issuers, former, operators, .. } = self.common();
                let version = context.keys_version;
                let keys = context.keys.to_vec();
                StaffAnswer::Keys(Box::new(KeySet { version, keys, former, operators, issuers }))
            }
            StaffQuery::OperatorKey => StaffAnswer::OperatorKey(common.and_then(|common| common.operator.clone())),
            StaffQuery::OperatorSession(hash) => StaffAnswer::OperatorSession(session(*hash)),
            StaffQuery::Team(organisation) => StaffAnswer::Team(Box::new(team(*organisation).clone())),
            &StaffQuery::Excerpt(organisation, user, key) => {
                let Team { members, keys, retention_months, is_closed, .. } = team(organisation);
                let key = key.filter(|&key| {
                    !self.restore.is_suspended(organisation, key) && !self.key_owners.is_suspended(organisation, key)
                });
                StaffAnswer::Team(Box::new(Team {
                    members: user.and_then(|user| Some((user, members.get(&user)?.clone()))).into_iter().collect(),
                    invitations: BTreeMap::new(),
                    keys: key.and_then(|id| Some((id, keys.get(&id)?.clone()))).into_iter().collect(),
                    retention_months: *retention_months,
                    is_closed: *is_closed,
                }))
            }
            &StaffQuery::Memberships(user) => {
                let organisations =
                    self.memberships.range((user, OrganisationId(0))..=(user, OrganisationId(u64::MAX)));
                StaffAnswer::Memberships(
                    organisations
                        .take(200)
                        .map(|&(_, organisation)| {
                            (organisation, name_of(organisation), team(organisation).members[&user].rank)
                        })
                        .collect(),
                )
            }
            StaffQuery::AuditEntries { organisation, before, subject, limit } => {
                StaffAnswer::AuditEntries(self.audit_log.page(*organisation, *before, subject.as_deref(), *limit))
            }
            StaffQuery::TeamSummaries => {
                let short = |Team { members, retention_months, is_closed, .. }: &Team| TeamSummary {
                    members: members.len() as u64,
                    retention_months: *retention_months,
                    is_closed: *is_closed,
                };
                StaffAnswer::TeamSummaries(
                    self.teams
                        .iter()
                        .map(|(&[organisation], team)| (OrganisationId(organisation), short(team)))
                        .collect(),
                )
            }
            &StaffQuery::IsSuppressed(entry) => {
                StaffAnswer::IsSuppressed(self.suppressions.contains(entry, context.now))
            }
            &StaffQuery::KeyOwners(organisation) => StaffAnswer::KeyOwners(match context.rules.ties_keys_to_members {
                true => self.key_owners.of(organisation),
                false => infer_owners(organisation, team(organisation), &self.audit_log, context.now),
            }),
            StaffQuery::KeyReviews => StaffAnswer::KeyReviews(self.key_owners.due_reviews()),
            StaffQuery::Credits(organisation, lines) => StaffAnswer::Credits(self.credits.find(*organisation, lines)),
            &StaffQuery::CreditPage { organisation, is_open, after, limit } => {
                StaffAnswer::CreditPage(self.credits.page(organisation, is_open, after, limit))
            }
            StaffQuery::Restore => StaffAnswer::Restore(self.restore.status()),
            &StaffQuery::SuspendedKeys(organisation) => {
                StaffAnswer::SuspendedKeys(self.restore.suspended_keys(organisation))
            }
            &StaffQuery::UnmatchedPayments(organisation) => {
                StaffAnswer::UnmatchedPayments(self.restore.open_payments(organisation))
            }
            &StaffQuery::Erasures(after, only_undone) => {
                let rest = (
                    after.map_or(Bound::Unbounded, |(at, erasure)| Bound::Excluded(erasure_key(at, erasure))),
                    Bound::Unbounded,
                );
                let keys: Box<dyn Iterator<Item = &[u64; 3]>> = match only_undone {
                    true => Box::new(self.pending_erasures.range(rest)),
                    false => Box::new(self.erasures.range(rest).map(|(key, _)| key)),
                };
                StaffAnswer::Erasures(
                    keys.take(1_000).map(|key| (Timestamp(key[0]), self.erasures[key].erasure)).collect(),
                )
            }
        }
    }

    /// Rebuilds the indexes from the loaded tables.
    pub(crate) fn finish_load(&mut self) {
        for (&[organisation], team) in self.teams.iter() {
            self.memberships.extend(team.members.keys().map(|user| (*user, OrganisationId(organisation))));
        }
        self.pending_erasures.extend(self.erasures.iter().filter(|(_, erasure)| !erasure.is_done).map(|(&key, _)| key));
        self.audit_log.finish_load();
        self.suppressions.finish_load();
        self.credits.finish_load();
    }
}

/// How the audit log describes an API key: its name, and `scanner` for that of a scanner.
fn key_detail(key: &crate::ApiKey, rules: crate::Rules) -> Vec<String> {
    let mut detail = vec![key.name.clone()];
    if rules.audits_scanners && key.is_scanner() {
        detail.push("scanner".to_owned());
    }
    detail
}

impl Team {
    /// Rechecks the actor's role. Gateways see a removal a few seconds late, and a removed member must not use that
    /// window to regain access.
    fn check_actor(&self, by: &Actor, change: &TeamChange, rules: crate::Rules) -> Result<(), Refusal> {
        let Actor::Person(user, _) = by else { return Ok(()) };
        let rank = self.members.get(user).map(|member| member.rank);
        let may = match change {
            TeamChange::Invite(..) | TeamChange::SetRank(..) => rank == Some(MemberRole::Admin),
            TeamChange::Remove(other) if other != user => rank == Some(MemberRole::Admin),
            TeamChange::RemoveKeepingKeys(_) => rank == Some(MemberRole::Admin),
            TeamChange::AddKey(_, key) if rules.ties_keys_to_members => self.may_own(*user, key),
            TeamChange::ConfirmKey(_) if rules.ties_keys_to_members => rank == Some(MemberRole::Admin),
            TeamChange::AddKey(..) | TeamChange::ConfirmKey(_) => rank.is_some(),
            _ => true,
        };
        if may { Ok(()) } else { Err(Refusal::NoSuchUser) }
    }

    fn change(
        &mut self,
        by: &Actor,
        change: &TeamChange,
        now: Timestamp,
        rules: crate::Rules,
    ) -> Result<AuditAction, Refusal> {
        let logged = |action, detail: &[&str]| Some((action, detail.iter().map(|&word| word.to_owned()).collect()));
        Ok(match change {
            TeamChange::Invite(id, ..) if self.invitations.contains_key(id) => None,
            &TeamChange::Invite(id, ref email, rank, language) => {
                check_email(email)?;
                let key = AddressKey::of_mail(email);
                if self.members.values().any(|member| AddressKey::of_mail(&member.email) == key) {
                    return Err(Refusal::AlreadyExists);
                }
                self.invitations.retain(|_, other| AddressKey::of_mail(&other.email) != key);
                check_capacity("invitations", self.invitations.len(), INVITATIONS_MAX)?;
                let email = email.clone();
                let by = by.clone();
                let ends_at = now + INVITATION_TTL;
                self.invitations
                    .insert(id, Invitation { email: email.clone(), rank, language, by, ends_at, secrets: Vec::new() });
                logged("invite", &[&email, rank.as_str()])
            }
            TeamChange::Seal(id, secret) => {
                let secrets = &mut self.invitations.get_mut(id).ok_or(Refusal::NoSuchSignIn)?.secrets;
                secrets.insert(0, *secret);
                secrets.truncate(3);
                None
            }
            TeamChange::Withdraw(id) => {
                logged("withdraw", &[&self.invitations.remove(id).ok_or(Refusal::NoSuchSignIn)?.email])
            }
            TeamChange::Accept(id, secret, confirmed) => {
                let Actor::Person(user, name) = by else { return Err(Refusal::NoSuchUser) };
                let invitation = self.invitations.remove(id).filter(|it| it.secrets.contains(secret));
                let Invitation { email, rank, .. } = invitation.ok_or(Refusal::NoSuchSignIn)?;
                if AddressKey::of_mail(&email) != AddressKey::of_mail(confirmed) {
                    return Err(Denial::OtherAddress.into());
                }
                check_capacity("members", self.members.len(), MEMBERS_MAX)?;
                let logged = logged("join", &[&email, rank.as_str()]);
                self.members
                    .insert(*user, Member { name: name.clone(), email, rank, since: now, signed_out_at: Timestamp(0) });
                logged
            }
            &TeamChange::SetRank(user, rank) => {
                let member = self.members.get_mut(&user).ok_or(Refusal::NoSuchUser)?;
                let before = std::mem::replace(&mut member.rank, rank);
                self.revoke_invitations_by(user, rank != MemberRole::Admin);
                if before != rank { logged("role", &[&self.members[&user].name, rank.as_str()]) } else { None }
            }
            TeamChange::Remove(user) | TeamChange::RemoveKeepingKeys(user) => {
                let member = self.members.remove(user).ok_or(Refusal::NoSuchUser)?;
                self.revoke_invitations_by(*user, true);
                logged(
                    if matches!(by, Actor::Person(own, _) if own == user) { "leave" } else { "remove" },
                    &[&member.name],
                )
            }
            TeamChange::SignOut(user) => {
                let member = self.members.get_mut(user).ok_or(Refusal::NoSuchUser)?;
                member.signed_out_at = now;
                logged("sign-out", &[&member.name])
            }
            TeamChange::AddKey(id, _) if self.keys.contains_key(id) => None,
            TeamChange::AddKey(id, key) => {
                check_text("name", &key.name, 1, 200)?;
                key.redirect_uris.iter().try_for_each(|uri| check_text("redirectUris", uri, 1, 500))?;
                if key.showtimes.len() > 100 || key.redirect_uris.len() > 10 {
                    return Err(Refusal::out_of_bounds(
                        "showtimeIds",
                        "a key names 100 showtimes and 10 addresses at most",
                    ));
                }
                if key.ends_at <= now || key.ends_at > now + API_KEY_TTL_MAX {
                    return Err(Refusal::out_of_bounds("expiresAt", "a key has to end within a year"));
                }
                self.keys.retain(|_, key| now < key.ends_at);
                let is_scanner = |it: &crate::ApiKey| rules.counts_scanners_apart && it.is_scanner();
                let (what, max) = if is_scanner(key) { ("scanners", SCANNERS_MAX) } else { ("API keys", API_KEYS_MAX) };
                check_capacity(what, self.keys.values().filter(|it| is_scanner(it) == is_scanner(key)).count(), max)?;
                self.keys.insert(*id, key.clone());
                Some(("add-key", key_detail(key, rules)))
            }
            TeamChange::RemoveKey(id) => {
                Some(("remove-key", key_detail(&self.keys.remove(id).ok_or(Refusal::NoSuchUser)?, rules)))
            }
            TeamChange::ConfirmKey(id) => self.keys.get(id).map(|_| None).ok_or(Refusal::NoSuchUser)?,
            TeamChange::UseKey(id) => {
                self.keys.get_mut(id).ok_or(Refusal::NoSuchUser)?.used_at = Some(now);
                None
            }
            TeamChange::SetRetention(Some(0 | 121..)) => {
                return Err(Refusal::out_of_bounds("months", "not between 1 and 120"));
            }
            &TeamChange::SetRetention(months) => {
                let is_new = std::mem::replace(&mut self.retention_months, months) != months;
                if is_new { logged("retention", &[&months.unwrap_or(0).to_string()]) } else { None }
            }
            &TeamChange::SetClosed(is_closed) if is_closed != self.is_closed => {
                *self = Self { is_closed, retention_months: self.retention_months, ..Self::default() };
                logged(if is_closed { "close" } else { "reopen" }, &[])
            }
            TeamChange::SetClosed(_) | TeamChange::Begin(..) | TeamChange::Conclude(..) => None,
        })
    }

    /// Revokes the invitations of a member who may no longer invite, so that they cannot use one to regain access.
    fn revoke_invitations_by(&mut self, user: UserId, ends: bool) {
        self.invitations.retain(|_, it| !(ends && matches!(it.by, Actor::Person(by, _) if by == user)));
    }
}
