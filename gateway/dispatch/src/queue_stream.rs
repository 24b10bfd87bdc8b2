//! Reads the queue's server-sent events, so that all protocols share one publisher for each showtime.

use crate::call::Call;
use crate::caller::Caller;
use crate::error::ApiError;
use axum::body::BodyDataStream;
use futures::StreamExt;
use futures::stream::{self, BoxStream};
use serde_json::Value;
use std::time::Duration;

impl Caller {
    /// Yields the status of a queue, now and after each change. The last item is an error that says when to reconnect.
    pub async fn watch_queue(&self, showtime: &str) -> Result<BoxStream<'static, Result<Value, ApiError>>, ApiError> {
        let body = self.open(Call::get("/showtimes/{}/queue/live", &[showtime])).await?;
        let reader = EventReader { body: body.into_data_stream(), unread: Vec::new(), end: ApiError::stopping() };
        let statuses = stream::unfold(Some(reader), |reader| async move {
            let mut reader = reader?;
            let status = reader.next_status().await;
            let reader = status.is_ok().then_some(reader);
            Some((status, reader))
        });
        Ok(statuses.boxed())
    }
}

struct EventReader {
    body: BodyDataStream,
    unread: Vec<u8>,
    /// The error at the end of the stream, with the latest `retry` field.
    end: ApiError,
}

impl EventReader {
    async fn next_status(&mut self) -> Result<Value, ApiError> {
        let mut is_status = false;
        while let Some(line) = self.next_line().await {
            match line.trim_end().split_once(": ") {
                Some(("event", name)) => is_status = name == "status",
                Some(("retry", millis)) => self.end.retry_after = millis.parse().ok().map(Duration::from_millis),
                Some(("data", json)) if is_status => {
                    return serde_json::from_str(json).map_err(|error| ApiError::unreadable(&error));
                }
                _ => {}
            }
        }
        Err(self.end.clone())
    }

    async fn next_line(&mut self) -> Option<String> {
        loop {
            if let Some(end) = self.unread.iter().position(|&byte| byte == b'\n') {
                return String::from_utf8(self.unread.drain(..=end).collect()).ok();
            }
            let bytes = self.body.next().await?.ok()?;
            self.unread.extend_from_slice(&bytes);
        }
    }
}
