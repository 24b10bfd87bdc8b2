//! A command on its way into the log, and the route of its result.

use crate::peers::clock_watch::ClockError;
use crate::types::{LogId, NodeId};
use bytes::Bytes;
use tokio::sync::{mpsc, oneshot};
use tokio::time::Instant;
use vestibule_engine::Reply;
use vestibule_sync::proposal_queue::Waiting;

/// Why a proposal had no effect, or may have had none.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ProposalError {
    /// Nothing was done: this node does not lead. Holds the leader, if known.
    NotLeader(Option<(NodeId, String)>),
    /// Nothing was done: the queue is full.
    Overloaded,
    /// Nothing was done: the disk of this node is full.
    DiskFull,
    /// Nothing was done: this node cannot trust its clock, so it must not set log time.
    UntrustedClock(ClockError),
    /// The outcome is unknown: the command may still take effect.
    Unknown(String),
}

/// The result of a proposal: its reply, and the entry that contained it.
pub(crate) type ProposalResult = Result<(Reply, LogId), ProposalError>;

/// Receives the results of all proposals of a session, each with its key. Each proposal sends exactly one result, and
/// the session limits its requests and always drains this channel.
pub(crate) type SessionResults = mpsc::UnboundedSender<(u64, ProposalResult)>;

/// A command that waits for its entry. Dropping it reports an unknown outcome.
pub(crate) struct Proposal {
    pub(super) command: Bytes,
    reply_to: Option<ReplyTo>,
}

enum ReplyTo {
    Node(oneshot::Sender<ProposalResult>),
    Session { results: SessionResults, key: u64, deadline: Instant },
}

impl Proposal {
    /// A command of this node itself.
    pub(super) fn of_node(command: Bytes) -> (Self, oneshot::Receiver<ProposalResult>) {
        let (reply_to, result) = oneshot::channel();
        (Self { command, reply_to: Some(ReplyTo::Node(reply_to)) }, result)
    }

    /// A session's command. It is skipped if it is still queued at the deadline, or when the session has ended.
    pub(crate) fn of_session(command: Bytes, results: SessionResults, key: u64, deadline: Instant) -> Self {
        Self { command, reply_to: Some(ReplyTo::Session { results, key, deadline }) }
    }

    pub(super) fn finish(mut self, result: ProposalResult) {
        self.send(result);
    }

    fn send(&mut self, result: ProposalResult) {
        // The caller may have stopped waiting.
        match self.reply_to.take() {
            Some(ReplyTo::Node(reply_to)) => drop(reply_to.send(result)),
            Some(ReplyTo::Session { results, key, .. }) => drop(results.send((key, result))),
            None => {}
        }
    }
}

impl Drop for Proposal {
    fn drop(&mut self) {
        if self.reply_to.is_some() {
            let reason = if self.is_abandoned() { "timed out waiting for the reply" } else { "the node is stopping" };
            self.send(Err(ProposalError::Unknown(reason.to_owned())));
        }
    }
}

impl Waiting for Proposal {
    fn bytes(&self) -> usize {
        self.command.len()
    }

    fn is_abandoned(&self) -> bool {
        match &self.reply_to {
            Some(ReplyTo::Node(reply_to)) => reply_to.is_closed(),
            Some(ReplyTo::Session { results, deadline, .. }) => results.is_closed() || *deadline <= Instant::now(),
            None => true,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    #[tokio::test(start_paused = true)]
    async fn session_proposal_is_abandoned_at_its_deadline_or_with_its_session() {
        let (results, mut received) = mpsc::unbounded_channel();
        let [short, long, dropped] = [1, 2, 3].map(|key| {
            Proposal::of_session(Bytes::new(), results.clone(), key, Instant::now() + Duration::from_secs(key))
        });
        tokio::time::advance(Duration::from_secs(1)).await;
        assert_eq!((short.is_abandoned(), long.is_abandoned()), (true, false));
        drop(dropped);
        short.finish(Err(ProposalError::Overloaded));
        assert_eq!(received.try_recv(), Ok((3, Err(ProposalError::Unknown("the node is stopping".to_owned())))));
        assert_eq!(received.try_recv(), Ok((1, Err(ProposalError::Overloaded))));
        assert!(received.is_empty(), "a finished proposal sends no second result");
        drop(received);
        assert!(long.is_abandoned());
    }
}
