//! Accessors for a showtime's settings. The setters mark their rows as dirty.

use super::Showtime;
use crate::mailbox::{Mailbox, inbox, mailbox};
use crate::{EarlierPrices, LEVEL_MIN, Level, Money, OrganisationId, Rules, Sale, Timestamp};

/// The bits are inverted, because most addresses have the same mailbox and inbox.
fn unfolded_key(email: &str) -> Mailbox {
    mailbox(email).map(|byte| !byte)
}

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

    /// Whether places are counted by address. A tour's dates and former sales always count them, so that a limit can
    /// change in one step.
    pub(crate) fn tracks_addresses(&self) -> bool {
        self.counts_addresses() || self.id.tour().is_some() || self.is_former_sale
    }

    pub(crate) fn set_counts_addresses(&mut self, counts: bool) {
        self.counts_addresses.set(counts.then_some(true));
    }

    /// The rules from level 6 on that apply only to sales created under them, because a change during a sale would be
    /// unfair. Older rules must be read from the group's state.
    pub(crate) fn rules_at_creation(&self) -> Rules {
        Rules::at(self.created_at_level())
    }

    pub(crate) fn created_at_level(&self) -> Level {
        self.created_at_level.get().unwrap_or(LEVEL_MIN)
    }

    pub(crate) fn set_created_at_level(&mut self, level: Level) {
        self.created_at_level.set(Some(level));
    }

    pub(crate) fn folds_gmail_dots(&self, rules: Rules) -> bool {
        rules.folds_gmail_dots_everywhere || self.rules_at_creation().folds_gmail_dots
    }

    /// The key by which the limit per address looks an email address up under these rules.
    pub(crate) fn address_key(&self, email: &str, rules: Rules) -> Mailbox {
        if self.folds_gmail_dots(rules) { inbox(email) } else { unfolded_key(email) }
    }

    /// The keys under which an address's places are counted. An old sale counts both with and without Gmail's dots, so
    /// that raising the level need not touch it.
    pub(crate) fn counted_keys(&self, email: &str) -> impl Iterator<Item = Mailbox> + use<> {
        let is_old = !self.rules_at_creation().folds_gmail_dots;
        [inbox(email)].into_iter().chain(is_old.then(|| unfolded_key(email)))
    }

    pub(crate) fn next_placing_step(&self) -> Option<Timestamp> {
        let at = self.queue.next_placing_step()?;
        self.rules_at_creation().places_leavers_at_once.then_some(at)
    }
}
