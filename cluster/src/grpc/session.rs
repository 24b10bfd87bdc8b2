//! The session with one node: one stream carries all requests to it, and answers come back in any order.

use crate::wire::{MESSAGE_LEN_MAX, with_level};
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};
use tokio_stream::wrappers::ReceiverStream;
use tonic::transport::Channel;
use vestibule_proto::v1;
use vestibule_proto::v1::access_client::AccessClient;

/// The maximum number of queued requests per session, and of requests in flight.
const SESSION_LEN_MAX: usize = 8_192;
/// How long a node may take to accept a session.
pub(crate) const SESSION_TIMEOUT: Duration = Duration::from_millis(1_000);
/// How long to wait before a session that could not be opened is tried again.
const SESSION_RETRY: Duration = Duration::from_millis(50);

/// Why a request on a session got no answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum SessionError {
    /// The request was not sent: the session cannot be opened.
    NotSent,
    /// The request was not sent: too many requests are in flight.
    Full,
    /// The request was sent, but the connection broke or the response timed out.
    Lost,
}

struct Outgoing {
    request: v1::Request,
    answer: oneshot::Sender<Result<v1::Response, SessionError>>,
}

/// A handle to the task that runs the session with one node. The session is opened with the first request, and again
/// after it has broken.
#[derive(Clone)]
pub struct Session {
    outgoing: mpsc::Sender<Outgoing>,
}

impl Session {
    /// Starts a session over this channel.
    pub fn start(channel: Channel) -> Self {
        let (outgoing, queue) = mpsc::channel(SESSION_LEN_MAX);
        tokio::spawn(run_session(channel, queue));
        Self { outgoing }
    }

    /// Sends a request, and waits for its answer.
    pub async fn ask(&self, request: v1::Request, timeout: Duration) -> Result<v1::Response, SessionError> {
        let (answer, answered) = oneshot::channel();
        self.outgoing.try_send(Outgoing { request, answer }).map_err(|_| SessionError::Full)?;
        match tokio::time::timeout(timeout, answered).await {
            Ok(Ok(result)) => result,
            Ok(Err(_)) | Err(_) => Err(SessionError::Lost),
        }
    }
}

/// Runs the session with one node for as long as a handle to it exists.
async fn run_session(channel: Channel, mut queue: mpsc::Receiver<Outgoing>) {
    // Connect only when there is a first request: an address that is never used costs nothing.
    let mut first = queue.recv().await;
    while let Some(outgoing) = first.take() {
        let (send, sent) = mpsc::channel(SESSION_LEN_MAX);
        let mut client = AccessClient::new(channel.clone())
            .max_decoding_message_size(MESSAGE_LEN_MAX)
            .max_encoding_message_size(MESSAGE_LEN_MAX);
        let opened = tokio::time::timeout(SESSION_TIMEOUT, client.session(with_level(ReceiverStream::new(sent)))).await;
        if let Ok(Ok(inbound)) = opened {
            first = drive_stream(outgoing, &mut queue, send, inbound.into_inner()).await;
            continue;
        }
        // Fail the queued requests so that they go to another node, and reconnect a little later.
        let _ = outgoing.answer.send(Err(SessionError::NotSent));
        let retry_due = tokio::time::sleep(SESSION_RETRY);
        tokio::pin!(retry_due);
        loop {
            tokio::select! {
                () = &mut retry_due => break,
                more = queue.recv() => match more {
                    Some(more) => drop(more.answer.send(Err(SessionError::NotSent))),
                    None => return,
                },
            }
        }
        first = queue.recv().await;
    }
}

/// Runs a session until it breaks. Returns the next request to send on a new one, or `None` when no handle is left.
async fn drive_stream(
    first: Outgoing,
    queue: &mut mpsc::Receiver<Outgoing>,
    send: mpsc::Sender<v1::Request>,
    mut inbound: tonic::Streaming<v1::Response>,
) -> Option<Outgoing> {
    let mut waiting: BTreeMap<u64, oneshot::Sender<Result<v1::Response, SessionError>>> = BTreeMap::new();
    let mut next_id = 1;
    let mut outgoing = Some(first);
    let unsent = loop {
        if let Some(Outgoing { mut request, answer }) = outgoing.take() {
            request.id = next_id;
            if waiting.len() >= SESSION_LEN_MAX {
                // Forget requests whose callers have given up.
                waiting.retain(|_, answer| !answer.is_closed());
            }
            if waiting.len() >= SESSION_LEN_MAX {
                let _ = answer.send(Err(SessionError::Full));
            } else {
                match send.try_send(request) {
                    Ok(()) => {
                        waiting.insert(next_id, answer);
                        next_id += 1;
                    }
                    Err(mpsc::error::TrySendError::Full(_)) => drop(answer.send(Err(SessionError::Full))),
                    Err(mpsc::error::TrySendError::Closed(request)) => break Some(Outgoing { request, answer }),
                }
            }
        }
        tokio::select! {
            message = inbound.message() => match message {
                Ok(Some(response)) => {
                    if let Some(answer) = waiting.remove(&response.id) {
                        let _ = answer.send(Ok(response));
                    }
                }
                Ok(None) | Err(_) => break None,
            },
            more = queue.recv() => match more {
                Some(more) => outgoing = Some(more),
                None => return None,
            },
        }
    };
    for (_, answer) in waiting {
        let _ = answer.send(Err(SessionError::Lost));
    }
    match unsent {
        Some(unsent) => Some(unsent),
        None => queue.recv().await,
    }
}
