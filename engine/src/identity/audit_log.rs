//! The logs of all houses.

use super::*;
use crate::OrganisationId;
use crate::group_state::check_text;
use crate::row::{CorruptRow, Row, RowWriter};
use crate::stored_map::StoredMap;
use std::collections::{BTreeMap, BTreeSet};

pub(super) const TABLE_DEEDS: u8 = 0x29;
pub(super) const TABLE_LAST_DEEDS: u8 = 0x2a;
/// The most entries and subjects of one house together.
const WEIGHT_MAX: usize = 200_000;

#[derive(Debug, Clone, Default)]
pub(super) struct Deeds {
    /// By house and number.
    entries: StoredMap<2, Deed>,
    /// The last number of each house.
    last: StoredMap<1, u64>,
    /// House, a hash of the subject, and number. Derived.
    by_subject: BTreeSet<[u64; 3]>,
    /// Derived.
    weights: BTreeMap<u64, usize>,
}

fn hash_of(subject: &str) -> u64 {
    fingerprint(&[subject.as_bytes()]) as u64
}

fn check_subjects(subjects: &[String]) -> Result<(), Refusal> {
    check_room("subjects", subjects.len(), SUBJECTS_MAX + 1)?;
    subjects.iter().try_for_each(|subject| check_text("subject", subject, 1, 60))
}

impl Deeds {
    /// Adds an entry, and gives its number.
    pub(super) fn add(&mut self, house: OrganisationId, deed: Deed) -> Result<u64, Refusal> {
        check_text("action", &deed.action, 1, 40).and(check_subjects(&deed.subjects))?;
        let number = self.last.get(&[house.0]).map_or(1, |last| last.saturating_add(1));
        self.last.insert([house.0], number);
        self.put([house.0, number], deed);
        Ok(number)
    }

    pub(super) fn conclude(
        &mut self,
        house: OrganisationId,
        number: u64,
        more: Option<&[String]>,
    ) -> Result<(), Refusal> {
        check_subjects(more.unwrap_or_default())?;
        let key = [house.0, number];
        if self.entries.get(&key).is_some_and(|deed| !deed.is_done)
            && let Some((mut deed, more)) = self.take(key).zip(more)
        {
            let new: Vec<_> = more.iter().filter(|subject| !deed.subjects.contains(subject)).cloned().collect();
            deed.subjects.extend(new);
            self.put(key, Deed { is_done: true, ..deed });
        }
        Ok(())
    }

    pub(super) fn page(
        &self,
        house: OrganisationId,
        before: u64,
        subject: Option<&str>,
        limit: u32,
    ) -> Vec<(u64, Deed)> {
        let numbers: Box<dyn Iterator<Item = u64>> = match subject.map(hash_of) {
            Some(hash) => {
                Box::new(self.by_subject.range([house.0, hash, 0]..[house.0, hash, before]).rev().map(|it| it[2]))
            }
            None => Box::new(self.entries.range([house.0, 0]..[house.0, before]).rev().map(|(key, _)| key[1])),
        };
        numbers.take(limit.min(200) as usize).map(|number| (number, self.entries[&[house.0, number]].clone())).collect()
    }

    fn put(&mut self, key: [u64; 2], deed: Deed) {
        self.take(key);
        self.index(key, &deed);
        self.entries.insert(key, deed);
        while self.weights[&key[0]] > WEIGHT_MAX
            && let Some((&oldest, _)) = self.entries.under(&key[..1]).next()
        {
            self.take(oldest);
        }
    }

    fn index(&mut self, [house, number]: [u64; 2], deed: &Deed) {
        self.by_subject.extend(deed.subjects.iter().map(|subject| [house, hash_of(subject), number]));
        *self.weights.entry(house).or_default() += 1 + deed.subjects.len();
    }

    fn take(&mut self, key @ [house, number]: [u64; 2]) -> Option<Deed> {
        let deed = self.entries.remove(key)?;
        deed.subjects.iter().for_each(|subject| _ = self.by_subject.remove(&[house, hash_of(subject), number]));
        *self.weights.entry(house).or_default() -= 1 + deed.subjects.len();
        Some(deed)
    }

    pub(super) fn write_all(&self, rows: &mut RowWriter) {
        self.entries.write_all(TABLE_DEEDS, rows);
        self.last.write_all(TABLE_LAST_DEEDS, rows);
    }

    pub(super) fn write_dirty(&mut self, rows: &mut RowWriter) {
        self.entries.write_dirty(TABLE_DEEDS, rows);
        self.last.write_dirty(TABLE_LAST_DEEDS, rows);
    }

    pub(super) fn load(&mut self, table: u8, row: &Row) -> Result<(), CorruptRow> {
        if table == TABLE_LAST_DEEDS {
            return self.last.load(row);
        }
        self.index(row.key_parts()?, &row.decode()?);
        self.entries.load(row)
    }
}
