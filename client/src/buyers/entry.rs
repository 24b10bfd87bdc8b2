//! Meeting the entry rules of a sale.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{Client, EntryRules, Error, ShowtimeId, Token};
use serde_json::{Map, Value, json};

/// Entry rules, for buyers.
impl<C: Connector> Client<C> {
    /// The entry rules of a sale. Needs no token.
    pub async fn entry_rules(&self, showtime: &ShowtimeId) -> Result<EntryRules, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "entry"])).await
    }

    /// A proof-of-work challenge, for an ALTCHA library to solve.
    pub async fn entry_challenge(&self, token: &Token, showtime: &ShowtimeId) -> Result<Map<String, Value>, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "challenge"]).token(token)).await
    }

    /// Submits an invitation code, a solved challenge or both, before joining the queue.
    pub async fn pass_entry(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        code: Option<&str>,
        altcha: Option<&str>,
    ) -> Result<(), Error> {
        self.send_no_content(
            Call::post(segments!["showtimes", showtime, "entry"])
                .token(token)
                .json(&json!({"code": code, "altcha": altcha})),
        )
        .await
    }
}
