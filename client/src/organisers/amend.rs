//! Amending published showtimes and their public information.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    About, Client, Error, EventId, Facts, IdempotencyKey, JobList, Money, NewStart, OrderId, Repayment, SellerChange,
    ShortLink, Showtime, ShowtimeId, Token, VenueChange, VenueId,
};
use bytes::Bytes;
use http::Method;
use serde_json::json;
use std::collections::BTreeMap;

/// Amendments. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Reschedules a showtime. Tickets stay valid.
    pub async fn move_showtime(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        start: &NewStart,
        key: &IdempotencyKey,
    ) -> Result<Showtime, Error> {
        self.fetch_json(Call::post(segments!["showtimes", showtime, "move"]).token(token).key(key).json(start)).await
    }

    /// Lists the changes that were interrupted or are in progress. They finish automatically.
    pub async fn jobs(&self, token: &Token) -> Result<JobList, Error> {
        self.fetch_json(Call::get("/jobs").token(token)).await
    }

    /// Changes the prices of these categories. Existing holds and orders keep their original prices.
    pub async fn change_prices(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        prices: &BTreeMap<String, Money>,
        key: &IdempotencyKey,
    ) -> Result<Showtime, Error> {
        let call = Call::new(Method::PATCH, segments!["showtimes", showtime, "prices"]);
        self.fetch_json(call.token(token).key(key).json(&json!({ "prices": prices }))).await
    }

    /// Cancels a showtime permanently. All buyers are refunded and shown the reason.
    pub async fn cancel_showtime(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        reason: &str,
        key: &IdempotencyKey,
    ) -> Result<Repayment, Error> {
        let call = Call::post(segments!["showtimes", showtime, "cancel"]);
        self.fetch_json(call.token(token).key(key).json(&json!({ "reason": reason }))).await
    }

    /// The refund progress of a showtime.
    pub async fn repayment(&self, token: &Token, showtime: &ShowtimeId) -> Result<Repayment, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "repayment"]).token(token)).await
    }

    /// Replaces an event's practical information, such as its running time and minimum age.
    pub async fn set_facts(
        &self,
        token: &Token,
        event: &EventId,
        facts: &Facts,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send_no_content(Call::post(segments!["events", event, "facts"]).token(token).key(key).json(facts)).await
    }

    /// Uploads an event's picture as JPEG, PNG or WebP.
    pub async fn set_picture(
        &self,
        token: &Token,
        event: &EventId,
        file: Bytes,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send_no_content(Call::post(segments!["events", event, "picture"]).token(token).key(key).file(file)).await
    }

    /// Deletes an event's picture.
    pub async fn remove_picture(&self, token: &Token, event: &EventId, key: &IdempotencyKey) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["events", event, "picture"]).token(token).key(key))
            .await
    }

    /// Updates a venue, excluding its seats.
    pub async fn change_venue(
        &self,
        token: &Token,
        venue: &VenueId,
        change: &VenueChange,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::PATCH, segments!["venues", venue]).token(token).key(key).json(change))
            .await
    }

    /// Updates the organisation's contact details and terms.
    pub async fn change_seller(&self, token: &Token, change: &SellerChange, key: &IdempotencyKey) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::PATCH, "/seller").token(token).key(key).json(change)).await
    }

    /// The public information about an event. Needs no token.
    pub async fn about(&self, event: &EventId) -> Result<About, Error> {
        self.fetch_json(Call::get(segments!["events", event, "about"])).await
    }

    /// The short link to an order's tickets. Also accepts the buyer's token.
    pub async fn short_link(&self, token: &Token, order: &OrderId) -> Result<ShortLink, Error> {
        self.fetch_json(Call::get(segments!["orders", order, "short-link"]).token(token)).await
    }

    /// Replaces only an order's short link. The entry codes that the old link showed stay valid.
    pub async fn renew_short_link(
        &self,
        token: &Token,
        order: &OrderId,
        key: &IdempotencyKey,
    ) -> Result<ShortLink, Error> {
        self.fetch_json(Call::post(segments!["orders", order, "short-link"]).token(token).key(key)).await
    }

    /// Replaces an order's short link, and the entry codes of the unused passes that its buyer holds.
    pub async fn reissue_passes(
        &self,
        token: &Token,
        order: &OrderId,
        key: &IdempotencyKey,
    ) -> Result<ShortLink, Error> {
        self.fetch_json(Call::post(segments!["orders", order, "reissue"]).token(token).key(key)).await
    }

    /// Revokes all codes of a sales channel.
    pub async fn revoke_channel_codes(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        channel: &str,
        key: &IdempotencyKey,
    ) -> Result<(), Error> {
        self.send(
            Call::new(Method::DELETE, segments!["showtimes", showtime, "channels", channel, "codes"])
                .token(token)
                .key(key),
        )
        .await
        .map(drop)
    }

    /// Exports one person's data for an access request.
    pub async fn export_person(&self, token: &Token, email: &str) -> Result<crate::PersonExport, Error> {
        self.fetch_json(Call::post("/address-records/export").token(token).json(&serde_json::json!({"email": email})))
            .await
    }
}
