//! Blocking seats and standing places, and reserving seats for channels.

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

/// Blocked seats. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Lists blocked seats, grouped by reason.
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

    /// Like [`block_seats`](Self::block_seats), with support for channels.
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

    /// Like [`unblock_seats`](Self::unblock_seats), but works behind proxies that drop the body of a `DELETE`.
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

    /// Creates an access code for a channel. By default the code expires when the showtime starts.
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

    /// Lists a showtime's standing areas with their inventory.
    pub async fn areas(&self, token: &Token, showtime: &ShowtimeId) -> Result<Vec<AreaPlaces>, Error> {
        let list: List<_> = self.fetch_json(Call::get(segments!["showtimes", showtime, "areas"]).token(token)).await?;
        Ok(list.items)
    }

    /// Sets an area's capacity or blocked places. Returns all areas.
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

    /// A page of [`blocks`](Self::blocks).
    pub async fn blocks_page(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        limit: Option<u32>,
        cursor: Option<&str>,
    ) -> Result<List<Block>, Error> {
        self.fetch_json(Call::get(segments!["showtimes", showtime, "blocks"]).token(token).page(limit, cursor)).await
    }
}
