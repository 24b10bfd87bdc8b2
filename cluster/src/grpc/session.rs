//! The session with one node: one stream carries all requests to it in batches, and answers come back in any order.

use crate::pending::PendingRequests;
use crate::wire::{MESSAGE_LEN_MAX, pack_requests, take_batch, with_level};
use futures::stream::BoxStream;
use futures::{StreamExt, TryStreamExt};
use std::collections::VecDeque;
use std::pin::pin;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};
use tokio::time::Instant;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Status;
use tonic::transport::Channel;
use vestibule_proto::v1;
use vestibule_proto::v1::batch_access_client::BatchAccessClient;

/// The maximum number of queued requests per session, and of requests in flight.
const SESSION_LEN_MAX: usize = 8_192;
const _: () = assert!(SESSION_LEN_MAX <= PendingRequests::<()>::LEN_MAX);
/// How long a node may take to accept a session.
pub(crate) const SESSION_TIMEOUT: Duration = Duration::from_millis(1_000);
/// How long to wait before a session that could not be opened is tried again.
const SESSION_RETRY: Duration = Duration::from_millis(50);

/// Why a request on a session got no answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SessionError {
    /// The request was not sent: the session cannot be opened.
    NotSent,
    /// The request was not sent: too many requests are in flight.
    Full,
    /// The request was sent, but the connection broke or the response timed out.
    Lost,
}

/// Where a request's response goes. Dropping it reports [`SessionError::Lost`].
type ReplyTo = oneshot::Sender<Result<v1::Response, SessionError>>;

struct Outgoing {
    request: v1::Request,
    deadline: Instant,
    reply_to: ReplyTo,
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
        Self::start_with(channel, || ())
    }

    /// Like [`Self::start`], and calls `on_responses` before each batch of responses is delivered.
    pub(super) fn start_with(channel: Channel, on_responses: impl Fn() + Send + 'static) -> Self {
        let (outgoing, queue) = mpsc::channel(SESSION_LEN_MAX);
        tokio::spawn(
            Task {
                queue,
                pending: Default::default(),
                unsent: Default::default(),
                on_responses: Box::new(on_responses),
            }
            .run(channel),
        );
        Self { outgoing }
    }

    /// Sends a request, and waits for its answer.
    pub async fn ask(&self, request: v1::Request, timeout: Duration) -> Result<v1::Response, SessionError> {
        let now = Instant::now();
        // Nodes limit the timeout to far less than a day.
        self.send(request, now + timeout.min(Duration::from_secs(86_400))).await
    }

    pub(super) fn send(
        &self,
        request: v1::Request,
        deadline: Instant,
    ) -> impl Future<Output = Result<v1::Response, SessionError>> + use<> {
        let (reply_to, response) = oneshot::channel();
        let is_queued = self.outgoing.try_send(Outgoing { request, deadline, reply_to }).is_ok();
        async move { if is_queued { response.await.unwrap_or(Err(SessionError::Lost)) } else { Err(SessionError::Full) } }
    }
}

/// The two directions of an open session.
struct Streams {
    requests: mpsc::Sender<Vec<v1::Request>>,
    responses: BoxStream<'static, Result<Vec<v1::Response>, Status>>,
}

async fn open(channel: Channel) -> Result<Streams, Status> {
    let (requests, batches) = mpsc::channel(1);
    let mut client = BatchAccessClient::new(channel)
        .max_decoding_message_size(MESSAGE_LEN_MAX)
        .max_encoding_message_size(MESSAGE_LEN_MAX);
    let packed = ReceiverStream::new(batches).map(|batch: Vec<_>| pack_requests(&batch));
    let responses = client.session(with_level(packed)).await?.into_inner();
    Ok(Streams { requests, responses: responses.map_ok(|it| it.responses).boxed() })
}

/// The state of a session. Its methods return `None` once no handle is left.
struct Task {
    queue: mpsc::Receiver<Outgoing>,
    /// The callers that wait, by request id.
    pending: PendingRequests<ReplyTo>,
    /// The pending requests that wait for the network.
    unsent: VecDeque<v1::Request>,
    on_responses: Box<dyn Fn() + Send>,
}

impl Task {
    async fn run(mut self, channel: Channel) -> Option<()> {
        loop {
            // Connect only when there is a first request: an address that is never used costs nothing.
            let first = self.queue.recv().await?;
            self.accept(first);
            let streams = self.connect(channel.clone()).await?;
            let is_open = streams.is_some();
            if let Some(streams) = streams {
                self.exchange(streams).await?;
            }
            for request in self.unsent.drain(..) {
                self.pending.remove(request.id).map(|reply_to| reply_to.send(Err(SessionError::NotSent)));
            }
            self.pending.retain(|_| false);
            if !is_open {
                self.reject_until_retry().await?;
            }
        }
    }

    /// Opens the session, while requests arrive and expire.
    async fn connect(&mut self, channel: Channel) -> Option<Option<Streams>> {
        let mut opened = pin!(tokio::time::timeout(SESSION_TIMEOUT, open(channel)));
        loop {
            tokio::select! {
                opened = &mut opened => return Some(opened.ok().and_then(Result::ok)),
                outgoing = self.queue.recv() => self.accept(outgoing?),
                _ = self.pending.expired() => self.drop_abandoned(),
            }
        }
    }

    /// Fails all requests for a moment, so that they go to another node.
    async fn reject_until_retry(&mut self) -> Option<()> {
        let mut retry_due = pin!(tokio::time::sleep(SESSION_RETRY));
        loop {
            tokio::select! {
                () = &mut retry_due => return Some(()),
                outgoing = self.queue.recv() => drop(outgoing?.reply_to.send(Err(SessionError::NotSent))),
            }
        }
    }

    /// Sends requests and delivers responses until the session breaks.
    async fn exchange(&mut self, Streams { requests, mut responses }: Streams) -> Option<()> {
        loop {
            tokio::select! {
                room = requests.reserve(), if !self.unsent.is_empty() => match room {
                    Ok(room) => room.send(take_batch(&mut self.unsent)),
                    Err(_) => return Some(()),
                },
                batch = responses.next() => {
                    let Some(Ok(batch)) = batch else { return Some(()) };
                    (self.on_responses)();
                    for response in batch {
                        // The caller may have stopped waiting.
                        self.pending.remove(response.id).map(|reply_to| reply_to.send(Ok(response)));
                    }
                }
                outgoing = self.queue.recv() => {
                    // tokio runs this task right after the caller that woke it. Under load, the other callers go first,
                    // so that their requests share the batch.
                    if !self.pending.is_empty() {
                        tokio::task::yield_now().await;
                    }
                    self.accept(outgoing?);
                }
                _ = self.pending.expired() => self.drop_abandoned(),
            }
        }
    }

    /// Registers a request, and all others that are queued by now.
    fn accept(&mut self, first: Outgoing) {
        let queued = self.queue.len();
        if self.pending.len() + queued >= SESSION_LEN_MAX {
            self.drop_abandoned();
        }
        let others = std::iter::from_fn(|| self.queue.try_recv().ok()).take(queued);
        for Outgoing { request, deadline, reply_to } in std::iter::once(first).chain(others) {
            if self.pending.len() >= SESSION_LEN_MAX {
                let _ = reply_to.send(Err(SessionError::Full));
            } else {
                self.unsent.push_back(v1::Request { id: self.pending.insert(deadline, reply_to), ..request });
            }
        }
    }

    /// Forgets the requests that have expired, or whose callers have given up.
    fn drop_abandoned(&mut self) {
        self.pending.retain(|reply_to| !reply_to.is_closed());
        self.unsent.retain(|request| self.pending.contains(request.id));
    }
}
