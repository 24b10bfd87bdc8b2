//! Sale phases, limits of ticket types and entry windows. [`ApplyChanges`](crate::ApplyChanges) sets them.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::{CategoryCounts, CategoryId, Gate, Money, ShowtimeId, TicketType, TicketTypeId, Timestamp};

/// The maximum number of upcoming phases of a sale.
pub const PHASES_MAX: usize = 10;
/// The maximum length of a phase's name, in characters.
pub const PHASE_NAME_LEN_MAX: usize = 60;
/// The maximum number of entry windows of a showtime.
pub const ENTRY_WINDOWS_MAX: usize = 31;
/// The reason of the block on seats whose last entry day has ended.
pub const ENDED_BLOCK_REASON: &str = "its entry day has ended";
/// The reason of the `OutOfBounds` refusal to hold, order or pay for such places.
pub const ENTRY_ENDED_REASON: &str = "the last entry day of one of its places has ended";

/// A scheduled change of a sale. Settings that are `None` stay as they are.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SalePhase {
    /// The name that buyers see.
    pub name: String,
    /// When it begins. An outage does not postpone it.
    pub starts_at: Timestamp,
    /// Who may buy. Buyers who qualified in an earlier phase stay eligible.
    pub gate: Option<Gate>,
    /// The full prices that change, in minor units.
    pub prices: BTreeMap<CategoryId, i64>,
    /// The limit per buyer, which also becomes the limit per hold as far as a hold allows.
    pub seats_per_buyer_max: Option<u32>,
    /// The admission rate.
    pub rate_per_minute: Option<u32>,
}

impl SalePhase {
    /// Whether it changes who may join, or the admission rate. In a tour, only rounds do.
    pub(crate) const fn changes_queue(&self) -> bool {
        self.gate.is_some() || self.rate_per_minute.is_some()
    }

    /// The new full price of each category. `None` where it stays as it is.
    pub fn prices_by_category(&self, categories: &[CategoryCounts]) -> Vec<Option<Money>> {
        let price_of = |it: &CategoryCounts| self.prices.get(&it.category).map(|&amount| Money { amount, ..it.price });
        categories.iter().map(price_of).collect()
    }
}

/// When a ticket type stops selling, online and at the counter.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TypeLimits {
    /// How many tickets of the type paid and pending orders may have together.
    pub quota: Option<u32>,
    /// When its sale ends.
    pub until: Option<Timestamp>,
}

/// Whether a type is a [tier](crate::Tier), for the types whose organiser has said so.
pub type TierChoices = BTreeMap<TicketTypeId, bool>;

/// A ticket type with all its settings.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TypeSettings {
    /// The type.
    pub ticket_type: TicketType,
    /// When it stops selling.
    pub limits: TypeLimits,
    /// Whether every buyer gets it by default. If `None`, that is so for a type with limits and without a condition.
    pub is_tier: Option<bool>,
}

impl TypeSettings {
    /// The settings of all stored types, in order.
    pub fn list(types: &[TicketType], options: &ShowtimeOptions, tiers: &TierChoices) -> Vec<Self> {
        let settings_of = |(id, ticket_type): (TicketTypeId, &TicketType)| {
            let limits = options.type_limits.get(&id).copied().unwrap_or_default();
            Self { ticket_type: ticket_type.clone(), limits, is_tier: tiers.get(&id).copied() }
        };
        (1..=u8::MAX).map(TicketTypeId).zip(types).map(settings_of).collect()
    }

    /// Whether the type is a tier if its organiser has not said.
    pub(crate) fn is_tier_by_default(&self) -> bool {
        self.limits != TypeLimits::default() && self.ticket_type.condition.is_empty()
    }

    /// Whether buyers get the type without choosing it.
    pub fn is_tier(&self) -> bool {
        self.ticket_type.audience == crate::TicketAudience::Anybody && self.is_tier.unwrap_or(self.is_tier_by_default())
    }
}

/// The tickets of a replaced sale stay valid, so they count towards a quota of its replacement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct InheritedQuota {
    /// The replacement's type.
    pub ticket_type: TicketTypeId,
    /// The replaced sale.
    pub former_sale: ShowtimeId,
    /// Its type.
    pub former_type: TicketTypeId,
    /// Its tickets when it was replaced. If both sales are in one group, the current number counts instead.
    pub used: u32,
}

/// A period in which tickets of some categories admit their holders, such as one day of a festival. Each window admits
/// a ticket anew. A category that is in no window is valid at any time.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EntryWindow {
    /// The first instant.
    pub from: Timestamp,
    /// The end, which is excluded.
    pub until: Timestamp,
    /// At least one category.
    pub categories: BTreeSet<CategoryId>,
}

/// The settings of a showtime that exist from level 5.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowtimeOptions {
    /// The name of the current phase. It may be empty.
    pub phase_name: String,
    /// The upcoming phases, earliest first.
    pub phases: Vec<SalePhase>,
    /// The limits of the ticket types that have any.
    pub type_limits: BTreeMap<TicketTypeId, TypeLimits>,
    /// The tickets in paid and pending orders, for each type that has a quota. Queries include those of replaced sales.
    pub quota_used: BTreeMap<TicketTypeId, u32>,
    /// The entry windows, earliest first. They do not overlap.
    pub windows: Vec<EntryWindow>,
    /// How often the codes of each sales channel were revoked.
    pub code_generations: BTreeMap<String, u32>,
    /// The indexes of the messages that also reach holders who have unsubscribed.
    pub essential_messages: BTreeSet<u32>,
    /// The version of the seat map if it was corrected, and otherwise 0.
    pub corrected_version: u32,
}

impl ShowtimeOptions {
    /// How many more tickets of a type can be ordered. `None` if there is no limit now.
    pub fn tickets_left(&self, id: TicketTypeId, now: Timestamp) -> Option<u32> {
        let limits = self.type_limits.get(&id)?;
        if limits.until.is_some_and(|until| until <= now) {
            return Some(0);
        }
        Some(limits.quota?.saturating_sub(self.quota_used.get(&id).copied().unwrap_or(0)))
    }

    /// The windows in which a category is valid. There are none if it is valid at any time.
    pub fn windows_of(&self, category: CategoryId) -> impl Iterator<Item = &EntryWindow> {
        self.windows.iter().filter(move |it| it.categories.contains(&category))
    }

    /// When the last window of each category ends. A category that is valid at any time has no entry.
    pub(crate) fn entry_ends(&self) -> BTreeMap<CategoryId, Timestamp> {
        self.windows.iter().flat_map(|it| it.categories.iter().map(|&category| (category, it.until))).collect()
    }
}
