//! Gateway settings for per-subject rate limits and CORS.

use super::cors::Cors;
use super::gateway::{Gateway, GatewayError};

impl Gateway {
    /// Sets the rate limit per buyer, across all their tokens and cookies. A mutating request counts as ten. Only the
    /// first call takes effect; by default there is no limit.
    pub fn with_subject_limit(self, per_minute: u32) -> Self {
        self.edge.subjects.limit_buyers(per_minute, self.app.ctx.ids.draw() as u64);
        self
    }

    /// Like [`with_subject_limit`](Self::with_subject_limit), but for all staff of an organisation together, and for
    /// each API key.
    pub fn with_organisation_limit(self, per_minute: u32) -> Self {
        self.edge.subjects.limit_organisations(per_minute, self.app.ctx.ids.draw() as u64);
        self
    }

    /// Enables CORS on `/api` and `/.well-known` for these origins, such as `https://shop.example`. Cross-origin
    /// requests authenticate with tokens, never cookies. Only the first call with a non-empty list takes effect.
    pub fn with_cors_origins<S: AsRef<str>>(self, origins: &[S]) -> Result<Self, GatewayError> {
        let cors =
            Cors::new(origins).map_err(|detail| GatewayError { code: "invalid_cors_origin".to_owned(), detail })?;
        if !origins.is_empty() {
            self.edge.cors.get_or_init(|| cors);
        }
        Ok(self)
    }
}
