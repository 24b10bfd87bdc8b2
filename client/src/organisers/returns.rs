//! Return terms, pass terms, and refunds of particular passes.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    Client, Error, IdempotencyKey, OrderId, PassId, PassTerms, PassTermsChange, Refund, ReturnTerms, ReturnTermsChange,
    ShowtimeId, Token,
};
use http::Method;
use serde_json::json;

/// Returns. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// The conditions on which buyers may return a showtime's passes.
    pub async fn return_terms(&self, token: &Token, showtime: &ShowtimeId) -> Result<ReturnTerms, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "returns"]).token(token)).await
    }

    /// Allows or forbids returns.
    pub async fn change_return_terms(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        change: &ReturnTermsChange,
        key: &IdempotencyKey,
    ) -> Result<ReturnTerms, Error> {
        let call = Call::new(Method::PATCH, segments!["showtimes", showtime, "returns"]);
        self.fetch_json(call.token(token).key(key).json(change)).await
    }

    /// The terms that limit the resale of a showtime's passes.
    pub async fn pass_terms(&self, token: &Token, showtime: &ShowtimeId) -> Result<PassTerms, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "pass-terms"]).token(token)).await
    }

    /// Limits transfers, withholds codes or checks names. After the first order, the terms can only be relaxed.
    pub async fn change_pass_terms(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        change: &PassTermsChange,
        key: &IdempotencyKey,
    ) -> Result<PassTerms, Error> {
        let call = Call::new(Method::PATCH, segments!["showtimes", showtime, "pass-terms"]);
        self.fetch_json(call.token(token).key(key).json(change)).await
    }

    /// Refunds particular passes, even used or transferred ones, and puts their seats on sale again.
    pub async fn refund_passes(
        &self,
        token: &Token,
        order: &OrderId,
        passes: &[PassId],
        reason: &str,
        key: &IdempotencyKey,
    ) -> Result<Refund, Error> {
        let body = json!({"passIds": passes, "reason": reason});
        self.fetch_json(Call::post(segments!["orders", order, "pass-refunds"]).token(token).key(key).json(&body)).await
    }
}
