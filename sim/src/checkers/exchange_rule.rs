//! Prices the discount of an exchange from level 5, without the engine's pricing code.

use super::price_list::{Lines, PriceList, discount_on, spread, total_of};
use std::collections::BTreeMap;
use vestibule_engine::{LineId, PromoCode, PromoEffect, ShowtimeId};

/// The level from which an exchange applies the order's rule again, instead of inheriting its discount.
pub(super) const REPRICING_LEVEL: u32 = 5;

/// How an order was discounted.
pub(super) struct ExchangeRule {
    pub(super) is_complimentary: bool,
    /// The code as it was at the purchase.
    pub(super) promo: Option<PromoCode>,
    /// Whether the order is from before [`REPRICING_LEVEL`], so that only the code's current effect is known.
    pub(super) is_old: bool,
    /// The code's share of the discount of each line that has not been exchanged.
    pub(super) shares: BTreeMap<LineId, i64>,
}

impl ExchangeRule {
    /// Discounts the lines that replace `old`.
    pub(super) fn apply(&self, prices: &PriceList, showtime: ShowtimeId, old: &Lines, new: &mut Lines) {
        let listed = total_of(new);
        let Some(promo) = &self.promo else { return spread(new, listed * i64::from(self.is_complimentary)) };
        let freed: i64 = old.keys().filter_map(|line| self.shares.get(line)).sum();
        let used = self.shares.values().sum::<i64>() - freed;
        let effect = match prices.code(showtime, &promo.code).filter(|_| self.is_old).unwrap_or(promo).effect {
            PromoEffect::Amount(amount) => PromoEffect::Amount((amount - used).max(0)),
            effect => effect,
        };
        let old_listed: i64 = old.values().map(|line| line.price + line.discount).sum();
        let was_edited = self.is_old && (discount_on(effect, old_listed) - freed).abs() > old.len() as i64;
        let discount_max = if was_edited { listed * freed / old_listed.max(1) } else { listed };
        spread(new, discount_on(effect, listed).min(discount_max));
    }
}
