//! A ticket type whose prices are keyed by category name, so that it does not depend on one seat map.

use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::validation::{check_line, check_name};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_api::bodies::pricing::{TicketAudienceName, TicketTypeInput};
use vestibule_api::convert::money::amounts;
use vestibule_engine::{
    Currency, Money, PRICE_MAX, SeatMap, TICKET_TYPE_CONDITION_LEN_MAX, TICKET_TYPE_NAME_LEN_MAX, TICKET_TYPES_MAX,
    TaxRate, TicketAudience, TicketType, Timestamp, TypeLimits, TypeSettings,
};

/// See [`TicketType`]. Drafts store it as JSON, so no field may be renamed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct TicketTypeSpec {
    pub(crate) name: String,
    pub(crate) condition: String,
    pub(crate) prices: BTreeMap<String, Money>,
    pub(crate) per_order_max: Option<u32>,
    pub(crate) audience: TicketAudienceName,
    pub(crate) tax_rate: Option<TaxRate>,
    pub(crate) is_retired: bool,
    pub(crate) quota: Option<u32>,
    pub(crate) until: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) is_tier: Option<bool>,
}

impl From<TicketTypeInput> for TicketTypeSpec {
    fn from(input: TicketTypeInput) -> Self {
        Self {
            name: input.name,
            condition: input.condition,
            prices: amounts(input.prices),
            per_order_max: input.max_per_order,
            audience: input.audience,
            tax_rate: input.tax_rate.map(Into::into),
            is_retired: input.retired,
            quota: input.quota,
            until: input.ends_at.map(Into::into),
            is_tier: input.tier,
        }
    }
}

impl TicketTypeSpec {
    /// All types of a showtime.
    pub(crate) fn list(types: &[TypeSettings], map: &SeatMap, currency: Currency) -> Vec<Self> {
        types.iter().map(|it| Self::of(it, map, currency)).collect()
    }

    /// Adds the other settings to the type that [`Self::resolve`] has returned.
    pub(crate) fn settings(&self, resolved: TicketType) -> TypeSettings {
        TypeSettings { ticket_type: resolved, limits: self.limits(), is_tier: self.is_tier }
    }

    /// Whether buyers get this type without choosing it.
    pub(crate) fn is_sold_as_tier(&self) -> bool {
        self.settings(self.with_prices(Vec::new())).is_tier()
    }

    /// Whether buyers would get this type without choosing it, if the sale opened at this time.
    pub(crate) fn is_tier_on_sale(&self, at: Timestamp) -> bool {
        self.is_sold_as_tier() && !self.is_retired && self.until.is_none_or(|until| at < until)
    }

    pub(crate) fn limits(&self) -> TypeLimits {
        TypeLimits { quota: self.quota, until: self.until }
    }

    fn of(settings: &TypeSettings, map: &SeatMap, currency: Currency) -> Self {
        let it = &settings.ticket_type;
        let prices = (map.categories.iter().zip(&it.prices))
            .filter_map(|(category, &amount)| Some((category.name.clone(), Money { amount: amount?, currency })));
        Self {
            name: it.name.clone(),
            condition: it.condition.clone(),
            prices: prices.collect(),
            per_order_max: it.per_order_max,
            audience: it.audience.into(),
            tax_rate: it.tax_rate,
            is_retired: it.is_retired,
            quota: settings.limits.quota,
            until: settings.limits.until,
            is_tier: settings.is_tier,
        }
    }

    /// Validates the type for a seat map and a currency. The engine's checks come too late for a draft.
    pub(crate) fn resolve(&self, map: &SeatMap, currency: Currency) -> Result<TicketType, ServiceError> {
        let name = self.name.trim();
        let condition = self.condition.trim();
        check_name("name", name)?;
        check_line("condition", condition)?;
        if !(1..=TICKET_TYPE_NAME_LEN_MAX).contains(&name.chars().count()) {
            return Err(out_of_bounds("name", format!("expected 1 to {TICKET_TYPE_NAME_LEN_MAX} characters")));
        }
        if condition.chars().count() > TICKET_TYPE_CONDITION_LEN_MAX {
            let reason = format!("expected at most {TICKET_TYPE_CONDITION_LEN_MAX} characters");
            return Err(out_of_bounds("condition", reason));
        }
        if self.per_order_max == Some(0) {
            return Err(out_of_bounds("maxPerOrder", "expected at least 1"));
        }
        if self.is_tier == Some(true) && TicketAudience::from(self.audience) != TicketAudience::Anybody {
            return Err(out_of_bounds("tier", "a tier must be available to anybody"));
        }
        for (category, price) in &self.prices {
            if !map.categories.iter().any(|known| known.name == *category) {
                return Err(ServiceError::UnknownCategory { category: category.clone() });
            }
            if price.currency != currency || !(0..=PRICE_MAX).contains(&price.amount) {
                let reason =
                    format!("expected 0 to {PRICE_MAX} minor units of {currency} for the ticket type “{name}”");
                return Err(out_of_bounds("prices", reason));
            }
        }
        let prices = map.categories.iter().map(|category| Some(self.prices.get(&category.name)?.amount));
        Ok(self.with_prices(prices.collect()))
    }

    fn with_prices(&self, prices: Vec<Option<i64>>) -> TicketType {
        TicketType {
            name: self.name.trim().to_owned(),
            condition: self.condition.trim().to_owned(),
            prices,
            per_order_max: self.per_order_max,
            audience: self.audience.into(),
            tax_rate: self.tax_rate,
            is_retired: self.is_retired,
        }
    }

    /// Validates all types of a showtime.
    pub(crate) fn resolve_all(
        specs: &[Self],
        map: &SeatMap,
        currency: Currency,
    ) -> Result<Vec<TicketType>, ServiceError> {
        if specs.len() > TICKET_TYPES_MAX {
            let reason = format!("expected at most {TICKET_TYPES_MAX} ticket types, including retired ones");
            return Err(out_of_bounds("items", reason));
        }
        let mut names = BTreeSet::new();
        if !specs.iter().filter(|it| !it.is_retired).all(|it| names.insert(it.name.trim().to_ascii_lowercase())) {
            return Err(out_of_bounds("name", "two ticket types have this name"));
        }
        specs.iter().map(|spec| spec.resolve(map, currency)).collect()
    }
}
