//! Who answers for each API key. A key does not outlive its owner's right to create it, unless an admin keeps it.

use super::audit_log::AuditLog;
use crate::identity::{Actor, ApiKey, KeyOwner, MemberRole, Team, TeamChange};
use crate::storage::stored_map::StoredMap;
use crate::{OrganisationId, Timestamp, UserId, fingerprint};
use std::collections::BTreeMap;

/// In the ids of keys from 0.6.0, the bits above these are a hash of the creator's id.
const RANDOM_ID_BITS: u32 = 40;
/// The maximum number of organisations in one answer.
const REVIEWS_MAX: usize = 100;

#[derive(Debug, Clone, Default)]
pub(crate) struct KeyOwners {
    /// By organisation and key id.
    pub(crate) owners: StoredMap<[u64; 2], KeyOwner>,
    /// The organisations whose admins must be asked to review their keys, with the time at which a key last lost its owner.
    pub(crate) reviews: StoredMap<[u64; 1], Timestamp>,
}

impl Team {
    /// Whether a user is a member whose role can create such a key.
    pub(super) fn may_own(&self, user: UserId, key: &ApiKey) -> bool {
        match self.members.get(&user).map(|member| member.rank) {
            Some(MemberRole::Admin) => true,
            Some(MemberRole::Organizer) => key.is_scanner(),
            Some(MemberRole::Door | MemberRole::Staff | MemberRole::Finance) | None => false,
        }
    }
}

fn owner_for(actor: &Actor) -> Option<KeyOwner> {
    match actor {
        Actor::Person(user, _) => Some(KeyOwner::Member(*user)),
        Actor::Key(..) | Actor::Operator => None,
    }
}

impl KeyOwners {
    pub(super) fn of(&self, organisation: OrganisationId) -> BTreeMap<u64, KeyOwner> {
        self.owners.with_prefix(&[organisation.0]).map(|(&[_, key], &owner)| (key, owner)).collect()
    }

    pub(super) fn is_suspended(&self, organisation: OrganisationId, key: u64) -> bool {
        self.owners.get(&[organisation.0, key]) == Some(&KeyOwner::Former)
    }

    pub(super) fn add(&mut self, organisation: OrganisationId, key: u64, creator: &Actor) {
        self.owners.set([organisation.0, key], owner_for(creator));
    }

    /// Makes the actor the owner of a key that has lost its own. Returns whether it had.
    pub(super) fn confirm(&mut self, organisation: OrganisationId, key: u64, by: &Actor) -> bool {
        let is_ownerless =
            matches!(self.owners.get(&[organisation.0, key]), Some(KeyOwner::Unknown | KeyOwner::Former));
        if is_ownerless {
            self.add(organisation, key, by);
        }
        is_ownerless
    }

    /// Deals with the keys whose owner has lost the right to them through `change`, which `team` already reflects.
    /// Returns the keys that it removes.
    pub(super) fn settle(
        &mut self,
        organisation: OrganisationId,
        team: &mut Team,
        by: &Actor,
        change: &TeamChange,
        now: Timestamp,
    ) -> Vec<ApiKey> {
        let mut removed = Vec::new();
        for (id, owner) in self.of(organisation) {
            let row = [organisation.0, id];
            let Some(key) = team.keys.get(&id) else {
                self.owners.remove(row);
                continue;
            };
            if !matches!(owner, KeyOwner::Member(user) if !team.may_own(user, key)) {
                continue;
            }
            let is_by_owner = owner_for(by) == Some(owner);
            match change {
                TeamChange::RemoveKeepingKeys(_) if !is_by_owner => self.add(organisation, id, by),
                TeamChange::Remove(_) if !is_by_owner => {
                    removed.extend(team.keys.remove(&id));
                    self.owners.remove(row);
                }
                _ => {
                    if now < key.ends_at {
                        self.reviews.insert([organisation.0], now);
                    }
                    self.owners.insert(row, KeyOwner::Former);
                }
            }
        }
        removed
    }

    /// Stores the owners of the keys that were created before level 7.
    pub(super) fn adopt(&mut self, organisation: OrganisationId, owners: BTreeMap<u64, KeyOwner>, now: Timestamp) {
        for (key, owner) in owners {
            if owner == KeyOwner::Unknown {
                self.reviews.insert([organisation.0], now);
            }
            self.owners.insert([organisation.0, key], owner);
        }
    }

    pub(super) fn due_reviews(&self) -> Vec<(OrganisationId, Timestamp)> {
        self.reviews.iter().take(REVIEWS_MAX).map(|(&[organisation], &at)| (OrganisationId(organisation), at)).collect()
    }

    /// A key that has lost its owner since `requested_at` needs an email of its own.
    pub(super) fn announce_review(&mut self, organisation: OrganisationId, requested_at: Timestamp) {
        if self.reviews.get(&[organisation.0]) == Some(&requested_at) {
            self.reviews.remove([organisation.0]);
        }
    }
}

/// Works out the owners of unexpired keys for which none was stored, from their ids or else from the audit log.
pub(super) fn infer_owners(
    organisation: OrganisationId,
    team: &Team,
    audit_log: &AuditLog,
    now: Timestamp,
) -> BTreeMap<u64, KeyOwner> {
    let tag_of = |user: UserId| fingerprint(&[&user.0.to_be_bytes()]) as u64 >> RANDOM_ID_BITS;
    let by_tag: BTreeMap<u64, UserId> = team.members.keys().map(|&user| (tag_of(user), user)).collect();
    let mut by_name = None;
    let mut owners = BTreeMap::new();
    for (&id, key) in team.keys.iter().filter(|(_, key)| now < key.ends_at) {
        let creator = match by_tag.get(&(id >> RANDOM_ID_BITS)) {
            Some(&user) => Some(KeyOwner::Member(user)),
            None => {
                let by_name = by_name.get_or_insert_with(|| creators_by_name(organisation, team, audit_log));
                by_name.get(key.name.as_str()).copied().unwrap_or(Some(KeyOwner::Unknown))
            }
        };
        match creator {
            Some(KeyOwner::Member(user)) if !team.may_own(user, key) => owners.insert(id, KeyOwner::Unknown),
            Some(owner) => owners.insert(id, owner),
            None => None,
        };
    }
    owners
}

/// The audit log names a key but not its id. If several keys have one name, that many of the latest entries must agree.
fn creators_by_name<'a>(
    organisation: OrganisationId,
    team: &'a Team,
    audit_log: &AuditLog,
) -> BTreeMap<&'a str, Option<KeyOwner>> {
    let mut missing = BTreeMap::<&str, usize>::new();
    for key in team.keys.values() {
        *missing.entry(&key.name).or_default() += 1;
    }
    let mut creators = BTreeMap::new();
    let entries = audit_log.entries.with_prefix(&[organisation.0]).rev().map(|(_, entry)| entry);
    for entry in entries.filter(|entry| entry.action == "add-key") {
        let found = entry.detail.first().and_then(|name| missing.get_key_value(name.as_str()));
        let Some((&name, &count)) = found.filter(|(_, count)| **count > 0) else { continue };
        missing.insert(name, count - 1);
        let creator = creators.entry(name).or_insert(owner_for(&entry.by));
        if *creator != owner_for(&entry.by) {
            *creator = Some(KeyOwner::Unknown);
        }
    }
    creators.retain(|name, _| missing[name] == 0);
    creators
}
