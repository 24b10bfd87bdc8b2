//! The parts that all requests and responses have in common.

use crate::types::NodeId;
use std::time::Duration;
use vestibule_engine::{GroupId, Level};
use vestibule_proto::v1;
use vestibule_proto::v1::failure::Kind;
use vestibule_trace::Span;

/// The longest time that a request may take, whatever its sender allows.
const TIMEOUT_MAX: Duration = Duration::from_secs(30);
/// The longest request id that is logged.
const REQUEST_ID_LEN_MAX: usize = 64;

/// The encoded reply or answer, with its position in the log.
pub(super) type RequestResult = Result<(Vec<u8>, v1::Position), v1::Failure>;

/// The permissions and the version of a request's sender.
#[derive(Clone, Copy)]
pub(super) struct Caller {
    /// The highest level that the caller's program supports.
    pub(super) level: Level,
    pub(super) may_change_cluster: bool,
}

impl Caller {
    /// The original sender of a forwarded request. Forwarding never increases permissions.
    pub(super) fn on_behalf_of(self, sender: &v1::Sender) -> Self {
        let may_change_cluster = self.may_change_cluster && sender.may_change_cluster;
        Self { level: self.level.min(sender.level_max), may_change_cluster }
    }

    pub(super) fn as_sender(self) -> v1::Sender {
        v1::Sender { may_change_cluster: self.may_change_cluster, level_max: self.level }
    }
}

/// The fields of a request that its response and its logs need.
pub(super) struct RequestInfo {
    id: u64,
    pub(super) group: GroupId,
    pub(super) timeout: Duration,
    /// The gateway's HTTP request id. In a sampled trace, a space and the caller's span follow.
    correlation: String,
}

impl RequestInfo {
    pub(super) fn take_from(request: &mut v1::Request) -> Self {
        let timeout = Duration::from_millis(request.timeout_ms.into()).min(TIMEOUT_MAX);
        Self {
            id: request.id,
            group: GroupId(request.group),
            timeout,
            correlation: std::mem::take(&mut request.request_id),
        }
    }

    /// The gateway's request id. It is empty unless it is safe to log.
    pub(super) fn request_id(&self) -> &str {
        let id = self.correlation.split_once(' ').map_or(&*self.correlation, |(id, _)| id);
        if id.len() <= REQUEST_ID_LEN_MAX && id.chars().all(|c| c.is_ascii_graphic()) { id } else { "" }
    }

    pub(super) fn span(&self, name: &str) -> Span {
        let Some((_, traceparent)) = self.correlation.split_once(' ') else { return Span::default() };
        let mut span = Span::remote_child(traceparent, name);
        span.set_number("vestibule.raft.group", self.group.0.into());
        span
    }

    pub(super) fn into_response(self, result: RequestResult) -> v1::Response {
        let (body, position) = match result {
            Ok((answer, position)) => (v1::response::Body::Answer(answer.into()), Some(position)),
            Err(failure) => {
                let kind = failure.kind().as_str_name();
                let reason = &failure.detail;
                tracing::debug!(request = self.request_id(), group = self.group.0, kind, reason, "a request failed");
                (v1::response::Body::Failure(failure), None)
            }
        };
        v1::Response { id: self.id, body: Some(body), position, forwarded_to: String::new() }
    }
}

pub(super) fn failure(kind: Kind, detail: impl Into<String>) -> v1::Failure {
    v1::Failure { kind: kind.into(), detail: detail.into(), ..v1::Failure::default() }
}

pub(super) fn not_leader(leader: Option<(NodeId, String)>) -> v1::Failure {
    let (leader, leader_address) = leader.unwrap_or_default();
    v1::Failure { leader, leader_address, ..failure(Kind::NotLeader, "this node does not lead the group") }
}

/// A redirect to the leader is no error.
pub(super) fn record_failure(span: &mut Span, failure: &v1::Failure) {
    if failure.kind() != Kind::NotLeader {
        span.fail(failure.kind().as_str_name());
    }
}
