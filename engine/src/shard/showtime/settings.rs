//! Accessors for a showtime's settings. The setters mark their rows as dirty.

use super::Showtime;
use crate::{EarlierPrices, Money, OrganisationId, Sale};

impl Showtime {
    pub(crate) fn organisation(&self) -> OrganisationId {
        self.settings.organisation
    }

    pub(crate) fn sale(&self) -> &Sale {
        &self.settings.sale
    }

    pub(crate) fn set_sale(&mut self, sale: Sale) {
        self.settings.sale = sale;
        self.settings_dirty = true;
    }

    pub(crate) fn prices(&self) -> &[Money] {
        &self.settings.prices
    }

    pub(crate) fn set_prices(&mut self, prices: Vec<Money>, earlier: Vec<EarlierPrices>) {
        self.settings.prices = prices;
        self.settings_dirty = true;
        self.earlier_prices.set(Some(earlier));
    }

    /// An amount of 0 in the currency of the showtime.
    pub(crate) fn zero_amount(&self) -> Money {
        Money::zero(self.settings.prices.first().map_or(crate::Currency(*b"XXX"), |price| price.currency))
    }

    pub(crate) fn message(&self) -> Option<&String> {
        self.settings.message.as_ref()
    }

    pub(crate) fn set_message(&mut self, message: Option<String>) {
        self.settings.message = message;
        self.settings_dirty = true;
    }

    pub(crate) fn created_by(&self) -> &[u8; 32] {
        &self.settings.created_by
    }

    /// How many hours before the show wheelchair spaces and companion seats go on general sale.
    pub(crate) fn accessible_hours(&self) -> Option<u32> {
        self.accessible_hours.get()
    }

    pub(crate) fn set_accessible_hours(&mut self, hours: Option<u32>) {
        self.accessible_hours.set(hours);
    }

    /// Whether the per-buyer seat limit also applies to each email address.
    pub(crate) fn counts_addresses(&self) -> bool {
        self.counts_addresses.get().is_some()
    }

    pub(crate) fn set_counts_addresses(&mut self, counts: bool) {
        self.counts_addresses.set(counts.then_some(true));
    }
}
