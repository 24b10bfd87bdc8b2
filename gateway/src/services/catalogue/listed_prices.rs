//! The prices and concessions of a venue's seat list, which the wizard suggests for new sales.

use super::service::CatalogueService;
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use vestibule_engine::{ChangeProfile, DirectoryCommand, PROFILE_TEXT_LEN_MAX, Profile, ProfileOf, VenueId};
use vestibule_seatlist::{CategoryPrice, ListedTicketType, Price};

/// The venue profile fields whose texts, joined, are the JSON of [`StoredPrices`]. One field would be too short.
const FIELDS: [&str; 8] = [
    "listedPrices1",
    "listedPrices2",
    "listedPrices3",
    "listedPrices4",
    "listedPrices5",
    "listedPrices6",
    "listedPrices7",
    "listedPrices8",
];

/// The price columns of a seat list.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct ListedPrices {
    pub(crate) full_prices: Vec<CategoryPrice>,
    pub(crate) ticket_types: Vec<ListedTicketType>,
}

/// Thousandths of the currency unit, and the currency if the list names one.
type StoredPrice = (i64, Option<String>);

/// It is stored as JSON, so no field may be renamed.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct StoredPrices {
    /// By category.
    full: BTreeMap<String, StoredPrice>,
    /// The name of each type, and its prices by category.
    types: Vec<(String, BTreeMap<String, StoredPrice>)>,
}

impl ListedPrices {
    fn from_profile(profile: &Profile) -> Self {
        let json: String = FIELDS.iter().filter_map(|&field| profile.get(field)).map(String::as_str).collect();
        let stored: StoredPrices = serde_json::from_str(&json).unwrap_or_default();
        let price = |(thousandths, currency): StoredPrice| Price { thousandths, currency };
        let full_prices =
            stored.full.into_iter().map(|(category, it)| CategoryPrice { category, price: Some(price(it)) });
        let ticket_types = stored.types.into_iter().map(|(name, prices)| ListedTicketType {
            name,
            prices: prices.into_iter().map(|(category, it)| (category, price(it))).collect(),
        });
        Self { full_prices: full_prices.collect(), ticket_types: ticket_types.collect() }
    }

    /// The text of every field, or `None` if the prices do not fit.
    fn to_profile(&self) -> Option<Profile> {
        let store = |category: &String, it: &Price| (category.clone(), (it.thousandths, it.currency.clone()));
        let full = self.full_prices.iter().filter_map(|it| Some(store(&it.category, it.price.as_ref()?)));
        let types = self
            .ticket_types
            .iter()
            .map(|it| (it.name.clone(), it.prices.iter().map(|(category, price)| store(category, price)).collect()));
        let stored = StoredPrices { full: full.collect(), types: types.collect() };
        let json = if stored.full.is_empty() { String::new() } else { serde_json::to_string(&stored).ok()? };
        let mut letters = json.chars();
        let texts = FIELDS.map(|field| (field.to_owned(), letters.by_ref().take(PROFILE_TEXT_LEN_MAX).collect()));
        letters.next().is_none().then(|| texts.into())
    }
}

impl CatalogueService {
    /// The prices of the seat list that was last uploaded for a venue of the caller's organisation.
    pub(crate) async fn get_listed_prices(&self, caller: Caller, venue: VenueId) -> Result<ListedPrices, ServiceError> {
        Ok(ListedPrices::from_profile(&self.get_own_venue(caller, venue).await?.1))
    }

    /// Replaces a venue's listed prices. If there are too many to store, it has none, and the result is `false`.
    pub(crate) async fn set_listed_prices(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        venue: VenueId,
        prices: &ListedPrices,
    ) -> Result<bool, ServiceError> {
        let by = caller.organiser()?.user;
        let (_, saved) = self.get_own_venue(caller, venue).await?;
        let texts = prices.to_profile();
        let fits = texts.is_some();
        let texts = texts.or_else(|| ListedPrices::default().to_profile()).unwrap_or_default();
        if texts.iter().any(|(field, text)| saved.get(field).map_or("", String::as_str) != text) {
            let change = DirectoryCommand::ChangeProfile(ChangeProfile { by, of: ProfileOf::Venue(venue), texts });
            self.ctx.cluster.directory(key.request_id(&*self.ctx.ids, by), change).await?.outcome()?;
        }
        Ok(fits)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn listed(bands: i64) -> ListedPrices {
        let band = |number: i64| CategoryPrice {
            category: format!("Größe {number:04}"),
            price: Some(Price { thousandths: number * 500, currency: Some("EUR".to_owned()) }),
        };
        ListedPrices { full_prices: (0..bands).map(band).collect(), ticket_types: Vec::new() }
    }

    #[test]
    fn prices_span_several_fields_up_to_a_limit() {
        assert_eq!(ListedPrices::from_profile(&listed(200).to_profile().unwrap()), listed(200));
        assert_eq!(listed(1_000).to_profile(), None);
    }
}
