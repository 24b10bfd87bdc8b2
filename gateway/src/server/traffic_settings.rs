//! The settings of a gateway that concern who asks, and how often.

use super::cors::Cors;
use super::gateway::{Gateway, GatewayError};

impl Gateway {
    /// Limits the requests of each buyer, so many a minute, whichever token or cookie of theirs they show. A request that
    /// changes something counts as ten. The first call counts; without any there is no limit.
    pub fn with_subject_limit(self, per_minute: u32) -> Self {
        self.edge.subjects.limit_buyers(per_minute, self.app.ids.draw() as u64);
        self
    }

    /// The same for all staff of a house together, and for each API key.
    pub fn with_organisation_limit(self, per_minute: u32) -> Self {
        self.edge.subjects.limit_organisations(per_minute, self.app.ids.draw() as u64);
        self
    }

    /// Lets the scripts of these origins, such as `https://shop.example`, use `/api` and `/.well-known`, by tokens and never by
    /// cookies. The first call that names any counts.
    pub fn with_cors_origins<S: AsRef<str>>(self, origins: &[S]) -> Result<Self, GatewayError> {
        let cors =
            Cors::new(origins).map_err(|detail| GatewayError { code: "invalid_cors_origin".to_owned(), detail })?;
        if !origins.is_empty() {
            self.edge.cors.get_or_init(|| cors);
        }
        Ok(self)
    }
}
