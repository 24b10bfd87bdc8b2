//! Keeping seats and places from the sale, or for those who have a code.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    AreaChange, AreaPlaces, Block, ChangedSeats, ChannelCode, Client, Error, IdempotencyKey, List, NewBlock,
    ShowtimeId, Token,
};
use http::Method;
use serde::Serialize;
use serde_json::{Value, json};
use time::OffsetDateTime;

/// Seats that are kept back; `token` is that of an organiser.
impl<C: Connector> Client<C> {
    /// The seats that are kept back, by reason.
    pub async fn blocks(&self, token: &Token, showtime: &ShowtimeId) -> Result<Vec<Block>, Error> {
        let list: List<_> = self.fetch_json(Call::get(segments!["showtimes", showtime, "blocks"]).token(token)).await?;
        Ok(list.items)
    }

    /// Takes seats off sale.
    pub async fn block_seats(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        seats: &[String],
        reason: &str,
        key: &IdempotencyKey,
    ) -> Result<Value, Error> {
        let body = json!({"seats": seats, "reason": reason});
        self.fetch_json(Call::post(segments!["showtimes", showtime, "blocks"]).token(token).key(key).json(&body)).await
    }

    /// The same as [`block_seats`](Self::block_seats), also for a channel.
    pub async fn create_block(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        block: &NewBlock,
        key: &IdempotencyKey,
    ) -> Result<ChangedSeats, Error> {
        self.fetch_json(Call::post(segments!["showtimes", showtime, "blocks"]).token(token).key(key).json(block)).await
    }

    /// Puts blocked seats on sale again.
    pub async fn unblock_seats(&self, token: &Token, showtime: &ShowtimeId, seats: &[String]) -> Result<Value, Error> {
        let call = Call::new(Method::DELETE, segments!["showtimes", showtime, "blocks"]);
        self.fetch_json(call.token(token).json(&json!({"seats": seats}))).await
    }

    /// The same as [`unblock_seats`](Self::unblock_seats), and works behind proxies that drop the body of a `DELETE`.
    pub async fn release_seats(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        seats: &[String],
        key: &IdempotencyKey,
    ) -> Result<ChangedSeats, Error> {
        let path = segments!["showtimes", showtime, "blocks", "release"];
        self.fetch_json(Call::post(path).token(token).key(key).json(&json!({"seats": seats}))).await
    }

    /// Makes a code for the seats of a channel. Without `expires_at` it expires when the show begins.
    pub async fn create_code(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        channel: &str,
        expires_at: Option<OffsetDateTime>,
    ) -> Result<ChannelCode, Error> {
        #[derive(Serialize)]
        #[serde(rename_all = "camelCase")]
        struct Body {
            #[serde(with = "time::serde::rfc3339::option")]
            expires_at: Option<OffsetDateTime>,
        }
        let path = segments!["showtimes", showtime, "channels", channel, "codes"];
        self.fetch_json(Call::post(path).token(token).json(&Body { expires_at })).await
    }

    /// The areas of a showtime, with their places.
    pub async fn areas(&self, token: &Token, showtime: &ShowtimeId) -> Result<Vec<AreaPlaces>, Error> {
        let list: List<_> = self.fetch_json(Call::get(segments!["showtimes", showtime, "areas"]).token(token)).await?;
        Ok(list.items)
    }

    /// Changes the places of an area, or keeps some back. Returns all areas.
    pub async fn change_area(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        change: &AreaChange,
        key: &IdempotencyKey,
    ) -> Result<Vec<AreaPlaces>, Error> {
        let call = Call::new(Method::PATCH, segments!["showtimes", showtime, "areas"]);
        let list: List<_> = self.fetch_json(call.token(token).key(key).json(change)).await?;
        Ok(list.items)
    }
}
