//! The audit logs of all organisations.

use crate::identity::*;
use crate::protocol::validation::{check_capacity, check_text};
use crate::storage::stored_map::StoredMap;
use crate::{OrganisationId, Refusal, Rules, fingerprint};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of entries plus subjects per organisation.
const WEIGHT_MAX: usize = 200_000;
/// In a full log, entries about reading entry codes replace each other once there are this many. Each has one subject.
const READS_MAX: usize = WEIGHT_MAX / 4;

#[derive(Debug, Clone, Default)]
pub(crate) struct AuditLog {
    /// Entries by organisation and entry number.
    pub(crate) entries: StoredMap<[u64; 2], AuditEntry>,
    /// The last entry number of each organisation.
    pub(crate) last: StoredMap<[u64; 1], u64>,
    /// An index of entries by organisation, subject hash and entry number. Derived.
    by_subject: BTreeSet<[u64; 3]>,
    /// The number of entries plus subjects per organisation. Derived.
    weights: BTreeMap<u64, usize>,
    /// The numbers of each organisation's entries about reading entry codes. Derived.
    reads: BTreeMap<u64, BTreeSet<u64>>,
}

fn hash_of(subject: &str) -> u64 {
    fingerprint(&[subject.as_bytes()]) as u64
}

fn check_subjects(subjects: &[String]) -> Result<(), Refusal> {
    check_capacity("subjects", subjects.len(), SUBJECTS_MAX + 1)?;
    subjects.iter().try_for_each(|subject| check_text("subject", subject, 1, 60))
}

impl AuditLog {
    /// Adds an entry, and returns its number.
    pub(super) fn add(
        &mut self,
        organisation: OrganisationId,
        entry: AuditEntry,
        rules: Rules,
    ) -> Result<u64, Refusal> {
        check_text("action", &entry.action, 1, 40).and(check_subjects(&entry.subjects))?;
        let number = self.last.get(&[organisation.0]).map_or(1, |last| last.saturating_add(1));
        self.last.insert([organisation.0], number);
        self.put([organisation.0, number], entry, rules);
        Ok(number)
    }

    pub(super) fn conclude(
        &mut self,
        organisation: OrganisationId,
        number: u64,
        more: Option<&[String]>,
        rules: Rules,
    ) -> Result<(), Refusal> {
        check_subjects(more.unwrap_or_default())?;
        let key = [organisation.0, number];
        if self.entries.get(&key).is_some_and(|entry| !entry.is_done)
            && let Some((mut entry, more)) = self.take(key).zip(more)
        {
            let new: Vec<_> = more.iter().filter(|subject| !entry.subjects.contains(subject)).cloned().collect();
            entry.subjects.extend(new);
            self.put(key, AuditEntry { is_done: true, ..entry }, rules);
        }
        Ok(())
    }

    pub(super) fn page(
        &self,
        organisation: OrganisationId,
        before: u64,
        subject: Option<&str>,
        limit: u32,
    ) -> Vec<(u64, AuditEntry)> {
        let numbers: Box<dyn Iterator<Item = u64>> = match subject.map(hash_of) {
            Some(hash) => Box::new(
                self.by_subject.range([organisation.0, hash, 0]..[organisation.0, hash, before]).rev().map(|it| it[2]),
            ),
            None => {
                Box::new(self.entries.range([organisation.0, 0]..[organisation.0, before]).rev().map(|(key, _)| key[1]))
            }
        };
        numbers
            .take(limit.min(200) as usize)
            .map(|number| (number, self.entries[&[organisation.0, number]].clone()))
            .collect()
    }

    fn put(&mut self, key: [u64; 2], entry: AuditEntry, rules: Rules) {
        self.take(key);
        self.index(key, &entry);
        self.entries.insert(key, entry);
        while self.weights[&key[0]] > WEIGHT_MAX
            && let Some(evicted) = self.next_to_evict(key[0], rules)
        {
            self.take(evicted);
        }
    }

    /// A program that reads the codes of every order must not push the changes out of the log.
    fn next_to_evict(&self, organisation: u64, rules: Rules) -> Option<[u64; 2]> {
        if rules.limits_logged_reads
            && let Some(reads) = self.reads.get(&organisation).filter(|reads| reads.len() > READS_MAX)
        {
            return reads.first().map(|&number| [organisation, number]);
        }
        self.entries.with_prefix(&[organisation]).next().map(|(&oldest, _)| oldest)
    }

    fn index(&mut self, [organisation, number]: [u64; 2], entry: &AuditEntry) {
        self.by_subject.extend(entry.subjects.iter().map(|subject| [organisation, hash_of(subject), number]));
        *self.weights.entry(organisation).or_default() += 1 + entry.subjects.len();
        if entry.action == READ_CODES_ACTION {
            self.reads.entry(organisation).or_default().insert(number);
        }
    }

    fn take(&mut self, key @ [organisation, number]: [u64; 2]) -> Option<AuditEntry> {
        let entry = self.entries.remove(key)?;
        entry.subjects.iter().for_each(|subject| _ = self.by_subject.remove(&[organisation, hash_of(subject), number]));
        *self.weights.entry(organisation).or_default() -= 1 + entry.subjects.len();
        if let Some(reads) = self.reads.get_mut(&organisation) {
            reads.remove(&number);
        }
        Some(entry)
    }

    pub(super) fn finish_load(&mut self) {
        let entries = std::mem::take(&mut self.entries);
        entries.iter().for_each(|(&key, entry)| self.index(key, entry));
        self.entries = entries;
    }
}
