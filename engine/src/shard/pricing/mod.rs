//! `SetTicketTypes` and `PlacePricedOrder`. `promo_codes` counts the uses of codes, and `quote` prices a selection.

mod former_types;
mod promo_codes;
mod quotas;
mod quote;
mod tiers;

use super::Shard;
use super::orders::place_named_order::check_name;
use super::shops::check_line;
use crate::group_state::Events;
use crate::storage::stored_map::StoredMap;
use crate::{
    EXTERNAL_REFERENCE_LEN_MAX, Event, Money, Outcome, PRICE_MAX, PlacePricedOrder, PricingDetails, PricingOptions,
    PricingRefusal, PromoCodeView, Refusal, Rules, SetTicketTypes, ShowtimeId, TICKET_TYPE_CONDITION_LEN_MAX,
    TICKET_TYPE_NAME_LEN_MAX, TICKET_TYPES_MAX, TaxRate, TicketType,
};
pub(super) use quote::{PricedFor, apply_promo, check_selection, set_discount};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Debug, Default)]
pub(super) struct Pricing {
    pub(super) types: StoredMap<[u64; 1], TicketTypes>,
    /// By showtime and hash of the code.
    pub(super) promo_codes: StoredMap<[u64; 2], PromoCodeView>,
    /// The counters of the orders that the current step has changed.
    pub(super) changed_orders: Vec<u64>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct TicketTypes {
    version: u64,
    types: Vec<TicketType>,
}

impl Pricing {
    pub(super) fn types_of(&self, id: ShowtimeId) -> &[TicketType] {
        self.types.get(&[id.0]).map_or(&[], |stored| &stored.types)
    }

    pub(super) fn version_of(&self, id: ShowtimeId) -> u64 {
        self.types.get(&[id.0]).map_or(0, |stored| stored.version)
    }
}

pub(super) fn check_tax_rate(field: &str, rate: TaxRate) -> Result<(), Refusal> {
    if rate > TaxRate::MAX { Err(Refusal::out_of_bounds(field, "it is more than 100 %")) } else { Ok(()) }
}

/// Refuses an amount other than the one that the caller saw.
pub(super) fn require_amount(expected: Money, actual: Money) -> Result<(), PricingRefusal> {
    if expected == actual { Ok(()) } else { Err(PricingRefusal::AmountChanged(actual)) }
}

/// Checks the bounds that do not depend on the showtime.
fn check_types(rules: Rules, types: &[TicketType]) -> Result<(), Refusal> {
    if types.len() > TICKET_TYPES_MAX {
        return Err(Refusal::out_of_bounds("types", format!("{} are more than {TICKET_TYPES_MAX}", types.len())));
    }
    let mut names = BTreeSet::new();
    for it in types {
        check_line(rules, "name", &it.name, TICKET_TYPE_NAME_LEN_MAX)?;
        if !it.condition.is_empty() {
            check_line(rules, "condition", &it.condition, TICKET_TYPE_CONDITION_LEN_MAX)?;
        }
        if !it.is_retired && !names.insert(it.name.to_ascii_lowercase()) {
            return Err(Refusal::out_of_bounds("name", "two ticket types have this name"));
        }
        if let Some(price) = it.prices.iter().flatten().find(|price| !(0..=PRICE_MAX).contains(*price)) {
            return Err(Refusal::out_of_bounds("prices", format!("{price} is not between 0 and {PRICE_MAX}")));
        }
        if it.per_order_max == Some(0) {
            return Err(Refusal::out_of_bounds("maxPerOrder", "it is 0"));
        }
        it.tax_rate.into_iter().try_for_each(|rate| check_tax_rate("taxRate", rate))?;
    }
    Ok(())
}

impl Shard {
    pub(super) fn set_ticket_types(&mut self, args: &SetTicketTypes, events: &mut Events) -> Result<Outcome, Refusal> {
        let id = args.showtime;
        self.check_ticket_types(id, args.version, &args.types)?;
        if self.pricing.types_of(id) == args.types {
            return Ok(Outcome::Done);
        }

        if let Some(all) = self.former_types_after(id, &args.types)? {
            self.attributes.get_or_default(id).former_types = all;
        }
        let version = self.pricing.version_of(id);
        self.pricing.types.insert([id.0], TicketTypes { version: version + 1, types: args.types.clone() });
        events.push(id, Event::PricingChanged);
        Ok(Outcome::Done)
    }

    pub(super) fn check_ticket_types(
        &self,
        id: ShowtimeId,
        expected: u64,
        types: &[TicketType],
    ) -> Result<(), Refusal> {
        check_types(self.state.rules(), types)?;
        let categories = self.seated_showtime(id)?.prices().len();
        if types.iter().any(|it| it.prices.len() != categories) {
            return Err(Refusal::out_of_bounds("prices", format!("the seat map has {categories} categories")));
        }
        let before = self.pricing.types_of(id);
        let actual = self.pricing.version_of(id);
        if before == types {
            return Ok(());
        }
        if expected != actual {
            return Err(Refusal::VersionMismatch { expected, actual });
        }
        if types.len() < before.len() {
            return Err(Refusal::InUse);
        }
        self.former_types_after(id, types).map(drop)
    }

    pub(super) fn place_priced_order(
        &mut self,
        args: &PlacePricedOrder,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let rules = self.state.rules();
        args.name.iter().try_for_each(|name| check_name(rules, name))?;
        args.reference
            .iter()
            .try_for_each(|it| check_line(rules, "externalReference", it, EXTERNAL_REFERENCE_LEN_MAX))?;
        check_selection(&args.selection.types, args.selection.promo_code.as_deref())?;
        let hold = self.check_order(&args.order)?;
        let quote = self.quote(args.order.hold, hold, &args.selection, PricedFor::Buyer)?;
        self.check_type_limits(hold.showtime, &quote, &[])?;
        require_amount(args.expected_total, quote.total)?;

        let id = self.insert_order(&args.order, quote.total, events)?;
        self.store_quote(id, &quote);
        args.name.iter().for_each(|name| self.names.insert(id.counter(), name.clone()));
        args.reference.iter().for_each(|reference| self.shops.set_reference(id, reference));
        Ok(self.ordered(id))
    }

    pub(super) fn pricing_options(&self, id: ShowtimeId) -> Option<PricingOptions> {
        self.showtimes.contains_key(&id).then(|| PricingOptions {
            version: self.pricing.version_of(id),
            types: self.pricing.types_of(id).to_vec(),
            has_promo_codes: self.has_promo_codes(id),
            tax: self.receipts.terms_of(id).cloned(),
        })
    }

    pub(super) fn has_promo_codes(&self, id: ShowtimeId) -> bool {
        self.pricing.promo_codes.with_prefix(&[id.0]).next().is_some()
    }

    pub(super) fn tax_gaps(&self, filter: &crate::TaxGapFilter) -> Vec<ShowtimeId> {
        let is_exempt = |it: &TicketType| !it.is_retired && it.tax_rate == Some(TaxRate(0));
        let has_gap = |&id: &ShowtimeId| {
            self.receipts.terms_of(id) != Some(&filter.terms)
                || filter.includes_exempt && self.pricing.types_of(id).iter().any(is_exempt)
        };
        self.showtimes.of_organisation(filter.organisation).filter(has_gap).collect()
    }

    pub(super) fn pricing_details(&self, id: ShowtimeId) -> PricingDetails {
        let Some(it) = self.attributes.get(&id) else { return PricingDetails::default() };
        PricingDetails {
            promo_limits: it.promo_limits.clone(),
            own_tax: it.own_tax.as_ref().map(|tax| (tax.rate, tax.exemption_note.clone())),
            options: self.shared_options(id).into_owned(),
            presence_since: it.options.windows.iter().map(|it| it.until).rfind(|until| *until <= self.state.now),
            documents: it.documents.clone(),
            former_types: it.former_types.iter().map(|it| (it.name.clone(), it.condition.clone())).collect(),
        }
    }

    pub(super) fn audit_pricing(&self) -> Result<(), String> {
        for (&[id], stored) in self.pricing.types.iter() {
            let id = ShowtimeId(id);
            let categories = self.seated_showtime(id).map_err(|_| format!("{id} has ticket types and is missing"))?;
            let fits = stored.types.iter().all(|it| it.prices.len() == categories.prices().len());
            if !fits || stored.version == u64::MAX || check_types(self.state.rules(), &stored.types).is_err() {
                return Err(format!("the ticket types of {id} are invalid"));
            }
        }
        self.audit_quotas()?;
        self.audit_promo_codes()
    }
}
