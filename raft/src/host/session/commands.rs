//! Checks a session's commands before they are proposed, and records their results.

use super::request::{Caller, RequestInfo, RequestResult, failure, not_leader, record_failure};
use super::{Sessions, outdated_client_error};
use crate::group::{Group, Proposal, ProposalError};
use crate::peers::clock_watch::ClockError;
use crate::state::{Progress, machine};
use crate::types::{LogId, NodeId, to_log_id};
use crate::wal::LogPosition;
use std::sync::Arc;
use vestibule_cluster::wire::encode_message;
use vestibule_engine::{Growth, LEVEL_SERVED_MIN, Level, Refusal, Reply};
use vestibule_proto::v1;
use vestibule_proto::v1::failure::Kind;
use vestibule_trace::Span;

/// A command's reply, and the entry that contained it.
pub(super) type CommandResult = Result<(Reply, LogId), v1::Failure>;

/// One group's commands from one batch of requests. The group's state is read once for all of them. Raft checks the
/// leadership again, and a level never decreases.
pub(super) struct GroupCommands {
    pub(super) group: Arc<Group>,
    level: Level,
    is_leader: bool,
    pub(super) proposals: Vec<Proposal>,
}

impl GroupCommands {
    pub(super) fn new(group: Arc<Group>) -> Self {
        Self { level: group.state.progress().level, is_leader: group.is_leader(), proposals: Vec::new(), group }
    }

    /// Checks a command. Returns `None` if it may be proposed, or else its refusal.
    pub(super) fn check(
        &self,
        node: &Sessions,
        caller: Caller,
        command: &[u8],
    ) -> Result<Option<Refusal>, v1::Failure> {
        let Self { group, level, is_leader, .. } = self;
        if command.len() > node.command_len_max {
            let len = command.len();
            let len_max = node.command_len_max;
            let detail = format!("the command has {len} bytes, and the log takes {len_max} at most");
            return Err(failure(Kind::TooLarge, detail));
        }
        let checked = machine::check_envelope(group.id, command, node.program_level)
            .map_err(|error| failure(Kind::Malformed, error.to_string()))?;
        if checked.is_for_operators && !caller.may_change_cluster {
            return Err(failure(Kind::Forbidden, "only nodes and operators may change the cluster itself"));
        }
        if let Some(reason) = outdated_client_error(caller.level, *level) {
            // Of the errors possible here, an older node reports only this kind of refusal to its operator.
            if checked.registers_node {
                let refusal = Refusal::out_of_bounds("level", reason);
                return if *is_leader { Ok(Some(refusal)) } else { Err(not_leader(group.leader())) };
            }
            // An older gateway does not retry after an overload, and reports that it is not available.
            let kind = if checked.is_for_operators { Kind::Forbidden } else { Kind::Overloaded };
            return Err(failure(kind, reason));
        }
        if !is_leader {
            return Err(not_leader(group.leader()));
        }
        if *level < LEVEL_SERVED_MIN && !checked.is_for_operators {
            // The caller retries, and the controller raises the group within moments.
            return Err(failure(Kind::Unavailable, format!("{} is at level {level}, and is being raised", group.id)));
        }
        if checked.level > *level {
            let detail =
                format!("the command needs level {}, but {} is still at level {level}", checked.level, group.id);
            return Err(failure(Kind::Malformed, detail));
        }
        let Some(growth) = checked.growth else { return Ok(None) };
        let Some(lacking) = node.memory.blocking_node(group, command, growth, &node.peers.health) else {
            return Ok(None);
        };
        let what = match growth {
            Growth::Catalogue => "venues, drafts and performances",
            Growth::Line => "places in line",
        };
        let detail = format!("node {lacking} has too little memory for new {what}: add a node, or give it more memory");
        Err(failure(Kind::ShortOfMemory, detail))
    }

    /// The reply to a command that is refused without being proposed.
    pub(super) fn local_reply(&self, refusal: Refusal) -> (Reply, LogId) {
        let Progress { term, next_index, .. } = self.group.state.progress();
        let position = LogPosition { term, node: self.group.node, index: next_index.saturating_sub(1) };
        (Reply { result: Err(refusal), replayed: false }, to_log_id(position))
    }
}

pub(super) fn start_span(info: &RequestInfo, command: &[u8]) -> Span {
    let mut span = info.span("raft propose");
    if span.is_active() {
        span.set_text("vestibule.command", machine::command_name(info.group, command));
    }
    span
}

/// Converts the error of a proposal on `node`.
pub(super) fn to_failure(error: ProposalError, node: NodeId) -> v1::Failure {
    match error {
        ProposalError::NotLeader(leader) => not_leader(leader),
        ProposalError::UntrustedClock(ClockError::Skewed) => {
            failure(Kind::Unavailable, "the clock of this node is off")
        }
        ProposalError::UntrustedClock(ClockError::Unchecked) => {
            failure(Kind::Unavailable, "the clock of this node has not been compared with those of the other nodes yet")
        }
        ProposalError::DiskFull => failure(Kind::DiskFull, format!("the disk of node {node} is full")),
        ProposalError::Overloaded => failure(Kind::Overloaded, "the group's queue is full"),
        ProposalError::Unknown(detail) => failure(Kind::UnknownOutcome, detail),
    }
}

/// Records a command's result in metrics, logs and its span, and encodes the reply.
pub(super) fn record_result(
    node: &Sessions,
    info: &RequestInfo,
    mut span: Span,
    proposed: CommandResult,
) -> RequestResult {
    let outcome = proposed.as_ref().map(|(reply, _)| &reply.result).map_err(v1::Failure::kind);
    let result = node.instruments.record_proposal(outcome);
    let group = info.group;
    span.set_text("vestibule.result", result);
    match proposed {
        Ok((reply, at)) => {
            let term = at.leader_id.term;
            let index = at.index;
            let replayed = reply.replayed;
            span.set_number("vestibule.raft.term", term);
            span.set_number("vestibule.raft.index", index);
            tracing::debug!(request = info.request_id(), %group, result, term, index, replayed, "a command was applied");
            Ok((encode_message(&reply), v1::Position { term, index }))
        }
        Err(failure) => {
            record_failure(&mut span, &failure);
            let reason = &failure.detail;
            tracing::debug!(request = info.request_id(), %group, result, reason, "a command was not applied");
            Err(failure)
        }
    }
}
