//! What ticket types and promo codes take off the prices at the counter.

use crate::shard::Shard;
use crate::{HoldId, OrderId, QuotedLine, ShowtimeId, TypeSettings};

impl Shard {
    /// How much less these lines cost than a buyer pays without choosing anything: the full price of the hold, or the
    /// price of a tier. Free lines are left out, because they count as given away.
    pub(super) fn reduction_of(&self, id: ShowtimeId, hold: HoldId, lines: &[QuotedLine]) -> i64 {
        let full_prices = self.showtimes[&id].prices_of(hold);
        let tiers = self.attributes.get(&id).map(|it| it.tier_choices.clone()).unwrap_or_default();
        let types = TypeSettings::list(self.pricing.types_of(id), &self.shared_options(id), &tiers);
        let reduction = |line: &QuotedLine| {
            let settings = usize::from(line.ticket_type.0).checked_sub(1).and_then(|index| types.get(index));
            if settings.is_none_or(TypeSettings::is_tier) {
                return line.discount;
            }
            let full_price = full_prices[usize::from(line.category.0)].amount;
            (full_price - line.price).max(line.discount)
        };
        lines.iter().filter(|line| line.price > 0).map(reduction).sum()
    }

    /// The reductions of all of an order's entries.
    pub(super) fn reduced_so_far(&self, id: OrderId) -> i64 {
        self.counter_account(id).map_or(0, |account| account.reduced())
    }

    /// Records the reduction of the entry that the order gets next.
    pub(super) fn record_reduction(&mut self, id: OrderId, reduced: i64) {
        if reduced != 0 && self.state.rules().details_counter_entries {
            let index = self.counter.entries_of(id).len() as u32;
            self.attributes_mut(id).entry_details.entry(index).or_default().reduced = reduced;
        }
    }
}
