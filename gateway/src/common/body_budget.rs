//! One memory budget for all large request bodies of a gateway.
//!
//! A body costs more than its length, because it is copied and parsed. Its sender's share is charged that cost from the
//! start. The budget is charged only the length until the body has arrived, so slow senders occupy little of it.

use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::OrganisationId;

/// A body of at most this length is not charged. The limit on requests in flight bounds their sum.
pub(crate) const SMALL_BODY_LEN_MAX: usize = 64 << 10;
const BUDGET: usize = 256 << 20;
/// Enough for two bodies of the largest size.
const STAFF_SHARE: usize = 160 << 20;
/// Enough for two JSON bodies of the largest size. Buyers' requests are small.
const PUBLIC_SHARE: usize = 32 << 20;

/// Whose share of the budget a body uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Sender {
    Organisation(OrganisationId),
    Operators,
    /// Everybody else, together.
    Public,
}

/// Why a body cannot be read now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Exhausted {
    Share,
    Budget,
}

/// The budget. Cheap to clone.
#[derive(Clone, Default)]
pub(crate) struct BodyBudget(Arc<Mutex<Charges>>);

#[derive(Default)]
struct Charges {
    total: usize,
    by_sender: BTreeMap<Sender, usize>,
}

/// The charges for one body, which end when this is dropped.
pub(crate) struct BodyLease {
    budget: BodyBudget,
    sender: Sender,
    of_share: usize,
    of_budget: usize,
}

/// The memory that a body takes with its copies and the values that are parsed from it. JSON of up to 1 MiB is parsed
/// at once, into up to 16 times its length. Longer bodies are files, which are parsed one at a time.
fn cost(len: usize) -> usize {
    len.saturating_mul(4).saturating_add(len.min(1 << 20) * 12)
}

impl BodyBudget {
    /// Makes room to receive a body of at most `len` bytes.
    pub(crate) fn reserve(&self, sender: Sender, len: usize) -> Result<BodyLease, Exhausted> {
        let mut lease = BodyLease { budget: self.clone(), sender, of_share: 0, of_budget: 0 };
        lease.charge(cost(len), len)?;
        Ok(lease)
    }
}

impl BodyLease {
    /// Makes room to process the body, which has arrived with this length.
    pub(crate) fn start_processing(&mut self, len: usize) -> Result<(), Exhausted> {
        self.charge(cost(len), cost(len))
    }

    /// Replaces this body's charges.
    fn charge(&mut self, of_share: usize, of_budget: usize) -> Result<(), Exhausted> {
        let mut charges = self.budget.0.lock();
        let share = (charges.by_sender.get(&self.sender).unwrap_or(&0) - self.of_share).saturating_add(of_share);
        let total = (charges.total - self.of_budget).saturating_add(of_budget);
        if share > if self.sender == Sender::Public { PUBLIC_SHARE } else { STAFF_SHARE } {
            return Err(Exhausted::Share);
        }
        if total > BUDGET {
            return Err(Exhausted::Budget);
        }
        charges.total = total;
        if share == 0 {
            charges.by_sender.remove(&self.sender);
        } else {
            charges.by_sender.insert(self.sender, share);
        }
        self.of_share = of_share;
        self.of_budget = of_budget;
        Ok(())
    }
}

impl Drop for BodyLease {
    fn drop(&mut self) {
        // Lowering the charges cannot fail.
        let _ = self.charge(0, 0);
    }
}
