//! A waitlist's settings and demand.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{Client, Error, IdempotencyKey, ShowtimeId, Token, Waitlist, WaitlistChange};
use http::Method;

/// Waitlist management. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Fetches a waitlist's settings and demand.
    pub async fn waitlist(&self, token: &Token, showtime: &ShowtimeId) -> Result<Waitlist, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "waitlist"]).token(token)).await
    }

    /// Changes a waitlist's settings. The sale's `waitlist` setting switches the waitlist on or off.
    pub async fn change_waitlist(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        change: &WaitlistChange,
        key: &IdempotencyKey,
    ) -> Result<Waitlist, Error> {
        let call = Call::new(Method::PATCH, segments!["showtimes", showtime, "waitlist"]);
        self.fetch_json(call.token(token).key(key).json(change)).await
    }
}
