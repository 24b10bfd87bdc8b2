//! The connection pool. Each publish call gets an exclusive connection and a timeout.
//!
//! A connection returns to the pool only when no response is outstanding. A cancelled or timed-out call closes its
//! connection, so a stale confirmation is never attributed to another message.

use crate::client::{Client, Failure, PUBLISH_TIMEOUT};
use crate::message::{Message, Unpublished};
use futures::future::BoxFuture;
use parking_lot::Mutex;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::{Instant, timeout};

/// The maximum number of concurrent calls to the broker. Others wait.
const CONNECTIONS_MAX: usize = 16;
/// Connections idle for longer are discarded, because routers drop idle connections silently.
const IDLE_MAX: Duration = Duration::from_secs(180);
/// The maximum length of an error message, in characters. It may include text from the broker.
const REASON_LEN_MAX: usize = 400;

/// A type-erased pool.
pub(crate) trait Publish: Send + Sync {
    fn publish<'a>(&'a self, messages: &'a [Message]) -> BoxFuture<'a, Result<(), Unpublished>>;
}

pub(crate) struct Pool<C: Client> {
    client: C,
    permits: Semaphore,
    /// Idle connections, each with the time of its last confirmation.
    idle: Mutex<Vec<(C::Link, Instant)>>,
}

impl<C: Client> Publish for Pool<C> {
    fn publish<'a>(&'a self, messages: &'a [Message]) -> BoxFuture<'a, Result<(), Unpublished>> {
        Box::pin(async move {
            let mut published = 0;
            let sent = timeout(PUBLISH_TIMEOUT, self.send_all(messages, &mut published)).await;
            sent.unwrap_or_else(|_| Err(Failure::timed_out())).map_err(|failure| {
                let is_final = matches!(failure, Failure::Final(_));
                let (Failure::Broken(why) | Failure::Refused(why) | Failure::Final(why)) = failure;
                let why = why.chars().filter(|letter| !letter.is_control()).take(REASON_LEN_MAX).collect();
                Unpublished { published, why, is_final }
            })
        })
    }
}

impl<C: Client> Pool<C> {
    pub(crate) fn boxed(client: C) -> Box<dyn Publish> {
        Box::new(Self { client, permits: Semaphore::new(CONNECTIONS_MAX), idle: Mutex::default() })
    }

    async fn send_all(&self, messages: &[Message], published: &mut usize) -> Result<(), Failure> {
        let invalid =
            messages.iter().enumerate().find_map(|(index, message)| Some((index, message.validation_error()?)));
        let valid = &messages[..invalid.map_or(messages.len(), |(index, _)| index)];
        if !valid.is_empty() {
            let _permit = self.permits.acquire().await;
            let sent = match self.take_idle() {
                Some((link, used_at)) => Some(self.send_on(link, used_at, valid, published).await),
                None => None,
            };
            match sent {
                // The broker may have closed the idle connection, so retry on a new one before reporting an error.
                None | Some(Err(Failure::Broken(_))) => {
                    self.send_on(self.client.connect().await?, Instant::now(), valid, published).await?;
                }
                Some(sent) => sent?,
            }
        }
        invalid.map_or(Ok(()), |(_, why)| Err(Failure::Final(why.to_owned())))
    }

    async fn send_on(
        &self,
        mut link: C::Link,
        mut used_at: Instant,
        messages: &[Message],
        published: &mut usize,
    ) -> Result<(), Failure> {
        let sent = loop {
            let Some([first, rest @ ..]) = messages.get(*published..) else { break Ok(()) };
            match self.client.send(&mut link, first, rest).await {
                Ok(count) => {
                    *published += count;
                    used_at = Instant::now();
                }
                Err(failure) => break Err(failure),
            }
        };
        if matches!(sent, Ok(()) | Err(Failure::Refused(_))) {
            self.idle.lock().push((link, used_at));
        }
        sent
    }

    fn take_idle(&self) -> Option<(C::Link, Instant)> {
        let mut idle = self.idle.lock();
        idle.retain(|(_, used_at)| used_at.elapsed() < IDLE_MAX);
        idle.pop()
    }
}
