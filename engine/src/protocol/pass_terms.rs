//! Terms that make passes hard to resell. They need level 6, and `docs/engine/passes.md` has the rules.

use crate::{Millis, OrderId, Refusal, Timestamp};
use serde::{Deserialize, Serialize};

/// The most hours before the start that a term can name: one year.
pub const PASS_TERM_HOURS_MAX: u32 = 8_760;

/// When holders may send a pass to somebody else.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransferPolicy {
    /// At any time.
    #[default]
    Always,
    /// From this many hours before the start.
    FromHours(u32),
    /// Not at all.
    Never,
}

impl TransferPolicy {
    /// For how many hours before the start transfers are allowed.
    const fn hours(self) -> u32 {
        match self {
            Self::Always => u32::MAX,
            Self::FromHours(hours) => hours,
            Self::Never => 0,
        }
    }
}

/// A showtime's terms. The default restricts nothing.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassTerms {
    /// When passes can be transferred.
    pub transfers: TransferPolicy,
    /// How many hours before the start the entry codes of online orders appear. `None` if they appear at once.
    pub code_hours: Option<u32>,
    /// Whether the door checks the lead booker's name. Online orders then need a name.
    pub checks_names: bool,
}

impl PassTerms {
    /// Checks the terms against their bounds, and against each other.
    pub fn validate(&self) -> Result<(), Refusal> {
        let transfer_hours = if let TransferPolicy::FromHours(hours) = self.transfers { Some(hours) } else { None };
        for (field, hours) in [("transferHours", transfer_hours), ("codeHours", self.code_hours)] {
            if hours.is_some_and(|hours| !(1..=PASS_TERM_HOURS_MAX).contains(&hours)) {
                return Err(Refusal::out_of_bounds(field, format!("must be 1 to {PASS_TERM_HOURS_MAX}")));
            }
        }
        if self.checks_names && self.transfers != TransferPolicy::Never {
            return Err(Refusal::out_of_bounds(
                "checkNames",
                "the door can check names only if transfers are never allowed",
            ));
        }
        Ok(())
    }

    /// The field of the first term that is stricter than in `before`.
    pub fn stricter_than(&self, before: &Self) -> Option<&'static str> {
        if self.checks_names && !before.checks_names {
            Some("checkNames")
        } else if self.transfers.hours() < before.transfers.hours() {
            Some("transfers")
        } else if self.code_hours.unwrap_or(u32::MAX) < before.code_hours.unwrap_or(u32::MAX) {
            Some("codeHours")
        } else {
            None
        }
    }
}

/// What the terms mean now, for a showtime or for one of its orders.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassRules {
    /// The terms.
    pub terms: PassTerms,
    /// The showtime's start, once the shard knows it. `None` also if the terms restrict nothing.
    pub starts_at: Option<Timestamp>,
    /// Whether nobody may see the entry codes yet.
    pub withholds_codes: bool,
}

impl PassRules {
    fn before_start(&self, hours: u32) -> Option<Timestamp> {
        let lead = Millis::from_secs(u64::from(hours) * 3_600);
        Some(Timestamp(self.starts_at?.0.saturating_sub(lead.0)))
    }

    /// When withheld codes appear.
    pub fn codes_at(&self) -> Option<Timestamp> {
        if self.withholds_codes { self.before_start(self.terms.code_hours?) } else { None }
    }

    /// When transfers begin, unless they are always or never allowed.
    pub(crate) fn transfers_at(&self) -> Option<Timestamp> {
        if let TransferPolicy::FromHours(hours) = self.terms.transfers { self.before_start(hours) } else { None }
    }

    /// Whether a transfer can begin at this time.
    pub fn allows_transfers(&self, now: Timestamp) -> bool {
        self.terms.transfers == TransferPolicy::Always || self.transfers_at().is_some_and(|at| at <= now)
    }
}

/// One page of the names that a showtime's doors check.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeadBookerPage {
    /// The paid orders that have a name, oldest first.
    pub bookers: Vec<LeadBooker>,
    /// The `from` of the next page.
    pub next: Option<u64>,
}

/// The name on an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeadBooker {
    /// The order.
    pub order: OrderId,
    /// Its buyer's name.
    pub name: String,
}
