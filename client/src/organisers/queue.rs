//! Queue control: opening, pausing and closing a queue.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{Client, Error, IdempotencyKey, QueueDetails, QueueOrder, QueueStatus, ShowtimeId, Token};
use data_encoding::HEXLOWER;
use serde_json::json;

/// Queue control. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Pauses, resumes, opens or closes a queue.
    pub async fn order_queue(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        order: QueueOrder,
        key: &IdempotencyKey,
    ) -> Result<QueueStatus, Error> {
        let word = match order {
            QueueOrder::Pause => "pause",
            QueueOrder::Resume => "resume",
            QueueOrder::Open => "open",
            QueueOrder::Close => "close",
        };
        self.fetch_json(Call::post(segments!["showtimes", showtime, "queue", word]).token(token).key(key)).await
    }

    /// Undoes an early opening, so that the queue opens at its scheduled time.
    pub async fn await_opening(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        key: &IdempotencyKey,
    ) -> Result<QueueDetails, Error> {
        self.fetch_json(Call::post(segments!["showtimes", showtime, "queue", "wait"]).token(token).key(key)).await
    }

    /// Shows a message to everyone in the queue.
    pub async fn queue_message(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        text: &str,
        key: &IdempotencyKey,
    ) -> Result<QueueStatus, Error> {
        let path = segments!["showtimes", showtime, "queue", "message"];
        self.fetch_json(Call::post(path).token(token).key(key).json(&json!({"text": text}))).await
    }

    /// Clears the queue's message.
    pub async fn clear_queue_message(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        key: &IdempotencyKey,
    ) -> Result<QueueDetails, Error> {
        let path = segments!["showtimes", showtime, "queue", "message"];
        self.fetch_json(Call::post(path).token(token).key(key).json(&json!({"text": null}))).await
    }

    /// Submits the public randomness for a draw. For drand, this is the round's signature, followed by the previous
    /// signature if the round is chained.
    pub async fn record_beacon(
        &self,
        token: &Token,
        showtime: &ShowtimeId,
        round: u64,
        randomness: &[u8],
        key: &IdempotencyKey,
    ) -> Result<QueueStatus, Error> {
        let path = segments!["showtimes", showtime, "queue", "beacon"];
        let body = json!({"round": round, "randomness": HEXLOWER.encode(randomness)});
        self.fetch_json(Call::post(path).token(token).key(key).json(&body)).await
    }
}
