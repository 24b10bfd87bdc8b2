//! Holding seats.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{Client, Error, Hold, HoldChoice, HoldDetails, HoldId, HoldRequest, IdempotencyKey, ShowtimeId, Token};
use http::Method;
use serde_json::json;

/// Seat hold operations for buyers.
impl<C: Connector> Client<C> {
    /// Holds seats atomically. `token` is the admission token, or the access token if the sale has no queue.
    pub async fn hold(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        request: &HoldRequest,
        key: &IdempotencyKey,
    ) -> Result<Hold, Error> {
        self.fetch_json(Call::post(segments!["showtimes", showtime, "holds"]).token(token).key(key).json(request)).await
    }

    /// Like [`hold`](Self::hold), with support for channels and wheelchair spaces.
    pub async fn hold_with(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        choice: &HoldChoice,
        key: &IdempotencyKey,
    ) -> Result<HoldDetails, Error> {
        self.fetch_json(Call::post(segments!["showtimes", showtime, "holds"]).token(token).key(key).json(choice)).await
    }

    /// Fetches an active hold.
    pub async fn get_hold(&self, token: &Token, hold: &HoldId) -> Result<Hold, Error> {
        self.fetch_json(Call::get(segments!["holds", hold]).token(token)).await
    }

    /// Like [`get_hold`](Self::get_hold), with a fully typed response.
    pub async fn hold_details(&self, token: &Token, hold: &HoldId) -> Result<HoldDetails, Error> {
        self.fetch_json(Call::get(segments!["holds", hold]).token(token)).await
    }

    /// Extends a hold.
    pub async fn extend_hold(&self, token: &Token, hold: &HoldId, key: &IdempotencyKey) -> Result<Hold, Error> {
        self.fetch_json(Call::post(segments!["holds", hold, "extend"]).token(token).key(key)).await
    }

    /// Adds and removes seats atomically. `remove` names specific seats, or places in an area.
    pub async fn change_hold(
        &self,
        token: &Token,
        hold: &HoldId,
        add: Option<&HoldRequest>,
        remove: Option<&HoldRequest>,
        key: &IdempotencyKey,
    ) -> Result<Hold, Error> {
        let body = json!({"add": add, "remove": remove});
        self.fetch_json(Call::new(Method::PATCH, segments!["holds", hold]).token(token).key(key).json(&body)).await
    }

    /// Like [`change_hold`](Self::change_hold), with support for channels and wheelchair spaces.
    pub async fn change_hold_with(
        &self,
        token: &Token,
        hold: &HoldId,
        add: Option<&HoldChoice>,
        remove: Option<&HoldRequest>,
        key: &IdempotencyKey,
    ) -> Result<HoldDetails, Error> {
        let body = json!({"add": add, "remove": remove});
        self.fetch_json(Call::new(Method::PATCH, segments!["holds", hold]).token(token).key(key).json(&body)).await
    }

    /// Releases a hold.
    pub async fn release_hold(&self, token: &Token, hold: &HoldId) -> Result<(), Error> {
        self.send_no_content(Call::new(Method::DELETE, segments!["holds", hold]).token(token)).await
    }
}
