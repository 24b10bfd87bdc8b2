//! Collects statement entries from all formats, and gives each credit a checksum for deduplication.

use super::{BadFile, Credit, LINES_MAX, Statement};
use crate::bank::reference::orders_in;
use crate::bank::table::{normalise, one_line};
use jiff::civil::Date;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use vestibule_engine::Money;

const PAYER_LEN_MAX: usize = 70;
const TEXT_LEN_MAX: usize = 300;

/// A statement under construction.
#[derive(Default)]
pub(super) struct Entries {
    pub(super) statement: Statement,
    /// How many credits so far had the same checksum input.
    occurrences: BTreeMap<String, usize>,
}

impl Entries {
    /// Adds a booked line. It is a credit only if its amount is above 0.
    pub(super) fn add_booked(&mut self, day: Date, amount: Money, payer: &str, text: &str) -> Result<(), BadFile> {
        if amount.amount <= 0 {
            return self.count_other();
        }
        self.check_line_limit()?;
        let orders = orders_in(text);
        // Checksums are stored. Changing this input format would book old statements a second time.
        let about = if orders.is_empty() {
            format!("text {}{}", normalise(payer), normalise(text))
        } else {
            format!("orders {}", orders.iter().map(ToString::to_string).collect::<Vec<_>>().join(" "))
        };
        let facts = format!("{day}\n{}\n{}\n{about}\n", amount.amount, amount.currency);
        let hash = Sha256::new_with_prefix(&facts);
        let before = self.occurrences.entry(facts).or_default();
        let mut checksum = format!("{:x}", hash.chain_update(before.to_string()).finalize());
        checksum.truncate(32);
        *before += 1;
        let (payer, text) = (one_line(payer, PAYER_LEN_MAX), one_line(text, TEXT_LEN_MAX));
        self.statement.credits.push(Credit { day, amount, payer, text, orders, checksum });
        Ok(())
    }

    /// Counts a line that is not a credit.
    pub(super) fn count_other(&mut self) -> Result<(), BadFile> {
        self.check_line_limit()?;
        self.statement.others += 1;
        Ok(())
    }

    fn check_line_limit(&self) -> Result<(), BadFile> {
        if self.statement.credits.len() + self.statement.others < LINES_MAX { Ok(()) } else { Err(BadFile::TooLong) }
    }
}

/// Appends a technical field to the text, but only if the field contains an order reference that the text lacks.
pub(super) fn with_references(text: String, field: &str) -> String {
    let known = orders_in(&text);
    let has_more = orders_in(field).iter().any(|order| known.binary_search(order).is_err());
    if has_more { format!("{text} {field}") } else { text }
}
