//! Reading settings, and changing them in part or only if nobody else has.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Error, EventFacts, EventId, FactsChange, IdempotencyKey, Money, NewStart, Picture, PriceList, SaleSettings,
    SellerSettings, Showtime, ShowtimeId, Token, TransferTerms, TransferTermsChange, VenueChange, VenueId,
    VenueSettings, Versioned, Wording, WordingChange,
};
use http::Method;
use serde_json::json;
use std::collections::BTreeMap;

/// Settings. These calls require an organiser's token. A call with `version` fails with `version_mismatch` if the resource
/// has changed. One version covers a showtime's start, prices and sale settings.
impl<C: Connector> Client<C> {
    /// A venue without its seats.
    pub async fn venue_settings(&self, token: &Token, venue: &VenueId) -> Result<Versioned<VenueSettings>, Error> {
        self.fetch_versioned(Call::get(segments!["venues", venue]).token(token)).await
    }

    /// Like [`change_venue`](Self::change_venue), but only at this version.
    pub async fn change_venue_if(
        &self,
        token: &Token,
        venue: &VenueId,
        change: &VenueChange,
        version: u64,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send_no_content(
            Call::new(Method::PATCH, segments!["venues", venue])
                .token(token)
                .key(key)
                .version(Some(version))
                .json(change),
        )
        .await
    }

    /// The organisation's contact details, terms and bank account.
    pub async fn seller_settings(&self, token: &Token) -> Result<SellerSettings, Error> {
        self.fetch_json(Call::get("/seller").token(token)).await
    }

    /// The sale settings of a showtime or draft.
    pub async fn sale_settings(&self, token: &Token, showtime: &ShowtimeId) -> Result<Versioned<SaleSettings>, Error> {
        self.fetch_versioned(Call::get(segments!["showtimes", showtime, "sale"]).token(token)).await
    }

    /// The prices of a published showtime.
    pub async fn prices(&self, token: &Token, showtime: &ShowtimeId) -> Result<Versioned<PriceList>, Error> {
        self.fetch_versioned(Call::get(segments!["showtimes", showtime, "prices"]).token(token)).await
    }

    /// Like [`change_prices`](Self::change_prices), but only at this version.
    pub async fn change_prices_if(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        prices: &BTreeMap<String, Money>,
        version: u64,
        key: &IdempotencyKey,
    ) -> Result<Versioned<Showtime>, Error> {
        self.fetch_versioned(
            Call::new(Method::PATCH, segments!["showtimes", showtime, "prices"])
                .token(token)
                .key(key)
                .version(Some(version))
                .json(&json!({"prices": prices})),
        )
        .await
    }

    /// Like [`move_showtime`](Self::move_showtime), but only at this version.
    pub async fn move_showtime_if(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        start: &NewStart,
        version: u64,
        key: &IdempotencyKey,
    ) -> Result<Versioned<Showtime>, Error> {
        self.fetch_versioned(
            Call::post(segments!["showtimes", showtime, "move"])
                .token(token)
                .key(key)
                .version(Some(version))
                .json(start),
        )
        .await
    }

    /// An event's practical information.
    pub async fn facts(&self, token: &Token, event: &EventId) -> Result<EventFacts, Error> {
        self.fetch_json(Call::get(segments!["events", event, "facts"]).token(token)).await
    }

    /// Updates parts of an event's practical information.
    pub async fn change_facts(
        &self,
        token: &Token,
        event: &EventId,
        change: &FactsChange,
        key: &IdempotencyKey,
    ) -> Result<EventFacts, Error> {
        self.fetch_json(
            Call::new(Method::PATCH, segments!["events", event, "facts"]).token(token).key(key).json(change),
        )
        .await
    }

    /// An event's picture, if it has one.
    pub async fn picture(&self, token: &Token, event: &EventId) -> Result<Option<Picture>, Error> {
        let answer = self.send(Call::get(segments!["events", event, "picture"]).token(token)).await?;
        (answer.status != http::StatusCode::NO_CONTENT).then(|| answer.json()).transpose()
    }

    /// Updates a sale's bank transfer terms.
    pub async fn change_transfer_terms(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        change: &TransferTermsChange,
        key: &IdempotencyKey,
    ) -> Result<TransferTerms, Error> {
        self.fetch_json(
            Call::new(Method::PATCH, segments!["showtimes", showtime, "transfer"]).token(token).key(key).json(change),
        )
        .await
    }

    /// An email template.
    pub async fn wording(&self, token: &Token, kind: &str, language: &str) -> Result<Wording, Error> {
        self.fetch_json(Call::get(segments!["mails", kind, language]).token(token)).await
    }

    /// Updates an email's subject or opening text.
    pub async fn change_wording(
        &self,
        token: &Token,
        kind: &str,
        language: &str,
        change: &WordingChange,
        key: &IdempotencyKey,
    ) -> Result<Wording, Error> {
        self.fetch_json(Call::new(Method::PATCH, segments!["mails", kind, language]).token(token).key(key).json(change))
            .await
    }
}
