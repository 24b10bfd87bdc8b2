//! Prices the discount of an exchange, without the engine's pricing code.

use super::price_list::{Lines, discount_on, spread, total_of};
use std::collections::BTreeMap;
use vestibule_engine::{LineId, PromoCode, PromoEffect};

/// How an order was discounted.
pub(super) struct ExchangeRule {
    pub(super) is_complimentary: bool,
    /// The code as it was at the purchase.
    pub(super) promo: Option<PromoCode>,
    /// The code's share of the discount of each line that has not been exchanged.
    pub(super) shares: BTreeMap<LineId, i64>,
}

impl ExchangeRule {
    /// Discounts the lines that replace `old`.
    pub(super) fn apply(&self, old: &Lines, new: &mut Lines) {
        let listed = total_of(new);
        let Some(promo) = &self.promo else { return spread(new, listed * i64::from(self.is_complimentary)) };
        let freed: i64 = old.keys().filter_map(|line| self.shares.get(line)).sum();
        let used = self.shares.values().sum::<i64>() - freed;
        let effect = match promo.effect {
            PromoEffect::Amount(amount) => PromoEffect::Amount((amount - used).max(0)),
            effect => effect,
        };
        spread(new, discount_on(effect, listed).min(listed));
    }
}
