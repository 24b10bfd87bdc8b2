//! The unmatched credits of each organisation: `SaveCredits`, `DeleteCredits` and `EraseCredits`.
//!
//! A closed credit is kept without its personal data, so that importing its statement again does not reopen it.

use crate::protocol::validation::{check_capacity, check_text};
use crate::row::split_u128;
use crate::storage::stored_map::StoredMap;
use crate::{CREDIT_ORDERS_MAX, CREDITS_BATCH_MAX, CreditPage, OrganisationId, Outcome, Refusal, UnmatchedCredit};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

/// The maximum number of an organisation's open credits.
pub(crate) const OPEN_CREDITS_MAX: usize = 20_000;
/// The number of closed credits that an organisation keeps. Beyond it, the oldest are deleted.
pub(crate) const CLOSED_CREDITS_MAX: usize = 20_000;
/// The maximum number of credits of all organisations, open or closed.
pub(crate) const CREDITS_MAX: usize = 500_000;

#[derive(Debug, Clone, Default)]
pub(crate) struct Credits {
    /// Keyed by organisation and line.
    pub(crate) all: StoredMap<[u64; 3], UnmatchedCredit>,
    /// The day and line of each credit, by organisation and whether it is open. Derived.
    by_day: BTreeMap<(OrganisationId, bool), BTreeSet<(u32, u128)>>,
}

fn key(organisation: OrganisationId, line: u128) -> [u64; 3] {
    let [high, low] = split_u128(line);
    [organisation.0, high, low]
}

fn check_count(field: &str, len: usize, max: usize) -> Result<(), Refusal> {
    if len <= max { Ok(()) } else { Err(Refusal::out_of_bounds(field, format!("there are more than {max}"))) }
}

fn check_credit(credit: &UnmatchedCredit) -> Result<(), Refusal> {
    let whole = credit.amount.amount;
    if whole < 1 || !(0..=whole).contains(&credit.returned) || !(0..=whole).contains(&credit.dismissed) {
        return Err(Refusal::out_of_bounds("amount", "not positive, or less than a part of it"));
    }
    check_count("orders", credit.orders.len(), CREDIT_ORDERS_MAX)?;
    check_count("recalled", credit.recalled.len(), CREDIT_ORDERS_MAX)?;
    check_text("reason", &credit.reason, 0, 40)?;
    let Some(details) = &credit.details else { return Ok(()) };
    check_text("payer", &details.payer, 0, 800)?;
    check_text("iban", details.iban.as_deref().unwrap_or_default(), 0, 40)?;
    check_text("text", &details.text, 0, 1_200)
}

impl Credits {
    pub(super) fn save(
        &mut self,
        organisation: OrganisationId,
        credits: &[UnmatchedCredit],
    ) -> Result<Outcome, Refusal> {
        check_count("credits", credits.len(), CREDITS_BATCH_MAX)?;
        credits.iter().try_for_each(check_credit)?;
        let stored = |credit: &UnmatchedCredit| self.all.get(&key(organisation, credit.line));
        let opened = credits.iter().filter(|it| it.is_open && !stored(it).is_some_and(|old| old.is_open)).count();
        let added = credits.iter().filter(|it| stored(it).is_none()).count();
        let open_len = self.count(organisation, true) + opened;
        check_capacity("unmatched credits of the organisation", open_len, OPEN_CREDITS_MAX + 1)?;
        check_capacity("unmatched credits", self.all.len() + added, CREDITS_MAX + 1)?;

        for credit in credits {
            let mut credit = credit.clone();
            credit.is_erased |= self.remove(organisation, credit.line).is_some_and(|old| old.is_erased);
            if credit.is_erased || !credit.is_open {
                credit.details = None;
            }
            if !credit.is_open && self.count(organisation, false) >= CLOSED_CREDITS_MAX {
                self.remove_oldest_closed(organisation);
            }
            self.by_day.entry((organisation, credit.is_open)).or_default().insert((credit.day, credit.line));
            self.all.insert(key(organisation, credit.line), credit);
        }
        Ok(Outcome::Done)
    }

    pub(super) fn delete(&mut self, organisation: OrganisationId, lines: &[u128]) -> Result<Outcome, Refusal> {
        check_count("lines", lines.len(), CREDITS_BATCH_MAX)?;

        for &line in lines {
            self.remove(organisation, line);
        }
        Ok(Outcome::Done)
    }

    pub(super) fn erase(&mut self, organisation: OrganisationId, lines: &[u128]) -> Result<Outcome, Refusal> {
        check_count("lines", lines.len(), CREDITS_BATCH_MAX)?;

        for &line in lines {
            if let Some(credit) = self.all.get_mut(key(organisation, line)) {
                credit.is_erased = true;
                credit.details = None;
            }
        }
        Ok(Outcome::Done)
    }

    fn count(&self, organisation: OrganisationId, is_open: bool) -> usize {
        self.by_day.get(&(organisation, is_open)).map_or(0, BTreeSet::len)
    }

    fn remove(&mut self, organisation: OrganisationId, line: u128) -> Option<UnmatchedCredit> {
        let credit = self.all.remove(key(organisation, line))?;
        self.by_day.entry((organisation, credit.is_open)).or_default().remove(&(credit.day, line));
        Some(credit)
    }

    fn remove_oldest_closed(&mut self, organisation: OrganisationId) {
        if let Some(&(_, line)) = self.by_day.get(&(organisation, false)).and_then(BTreeSet::first) {
            self.remove(organisation, line);
        }
    }

    pub(super) fn find(&self, organisation: OrganisationId, lines: &[u128]) -> Vec<UnmatchedCredit> {
        let lines = lines.iter().take(CREDITS_BATCH_MAX);
        lines.filter_map(|&line| self.all.get(&key(organisation, line))).cloned().collect()
    }

    pub(super) fn page(
        &self,
        organisation: OrganisationId,
        is_open: bool,
        after: Option<(u32, u128)>,
        limit: u32,
    ) -> CreditPage {
        let Some(index) = self.by_day.get(&(organisation, is_open)) else { return CreditPage::default() };
        let mut rest = index.range((after.map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded));
        let page = rest.by_ref().take(CREDITS_BATCH_MAX.min(limit as usize));
        let credits = page.map(|&(_, line)| self.all[&key(organisation, line)].clone()).collect();
        CreditPage { credits, has_more: rest.next().is_some(), total: index.len() as u64 }
    }

    pub(super) fn finish_load(&mut self) {
        for (&[organisation, ..], credit) in self.all.iter() {
            let index = self.by_day.entry((OrganisationId(organisation), credit.is_open)).or_default();
            index.insert((credit.day, credit.line));
        }
    }
}
