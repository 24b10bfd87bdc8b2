//! The price changes that sale phases make.

use vestibule_engine::{CategoryCounts, Money, SalePhase};

/// A change of one full price at the start of a phase.
pub(crate) struct PhasePrice {
    /// The names of the phase and the price band.
    pub(crate) name: String,
    pub(crate) before: Money,
    pub(crate) after: Money,
}

/// The price changes that `phases`, earliest first, make and that the `saved` phases do not make already.
pub(crate) fn price_changes(bands: &[CategoryCounts], saved: &[SalePhase], phases: &[SalePhase]) -> Vec<PhasePrice> {
    let mut current: Vec<Money> = bands.iter().map(|it| it.price).collect();
    let mut changes = Vec::new();
    for phase in phases {
        for ((band, price), new) in bands.iter().zip(&mut current).zip(phase.prices_by_category(bands)) {
            let Some(after) = new else { continue };
            let before = std::mem::replace(price, after);
            let is_saved =
                |it: &SalePhase| it.name == phase.name && it.prices.get(&band.category) == Some(&after.amount);
            if before != after && !saved.iter().any(is_saved) {
                changes.push(PhasePrice { name: format!("{}, {}", phase.name, band.name), before, after });
            }
        }
    }
    changes
}
