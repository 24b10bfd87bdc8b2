//! The readiness check.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{Client, Error, List, ReadinessItem, ShowtimeId, Token};

impl<C: Connector> Client<C> {
    /// What would stop a draft, a sale or a round. Requires an organiser's token.
    pub async fn readiness(&self, token: &Token, showtime: &ShowtimeId) -> Result<Vec<ReadinessItem>, Error> {
        let list: List<_> =
            self.fetch_json(Call::get(segments!["showtimes", showtime, "readiness"]).token(token)).await?;
        Ok(list.items)
    }
}
