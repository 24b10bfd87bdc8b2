//! Detects and logs that a client of the cluster can reach no node at all.

use crate::grpc::{GrpcCluster, lock};
use crate::reach::Isolation;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::Instant;

/// How long all nodes must be unreachable before the outage is logged. The nodes may still be starting.
const LOG_DELAY: Duration = Duration::from_secs(3);
/// The minimum interval before an outage is logged again with different errors.
const LOG_REPEAT_INTERVAL: Duration = Duration::from_secs(60);

/// When all nodes became unreachable, and what was logged about it.
#[derive(Debug, Default)]
pub(crate) struct IsolationLog {
    since: Option<Instant>,
    last_logged: Option<(String, Instant)>,
}

impl GrpcCluster {
    /// Enables logging when nodes become unreachable or reachable again.
    pub fn enable_reachability_log(&self) {
        self.logs_reachability.store(true, Ordering::Relaxed);
    }

    /// Logs when the whole cluster becomes unreachable or reachable again.
    pub(crate) fn log_isolation(&self) {
        let isolation = self.known_isolation();
        let mut silence = lock(&self.isolation_log);
        let Some(isolation) = isolation else {
            if std::mem::take(&mut *silence).last_logged.is_some() {
                tracing::info!(event = "cluster_reachable", "the cluster can be reached again");
            }
            return;
        };
        let now = Instant::now();
        let since = *silence.since.get_or_insert(now);
        if !self.logs_reachability.load(Ordering::Relaxed) || now.duration_since(since) < LOG_DELAY {
            return;
        }
        let text = isolation.errors();
        let is_news = silence
            .last_logged
            .as_ref()
            .is_none_or(|(reported, at)| *reported != text && now.duration_since(*at) >= LOG_REPEAT_INTERVAL);
        if is_news {
            tracing::error!(
                event = "cluster_unreachable",
                errors = text,
                "none of the cluster's nodes can be reached from here"
            );
            silence.last_logged = Some((text, now));
        }
    }

    /// Each node's connection error. `None` if any known node responded to its last call or has not been called yet.
    pub(crate) fn known_isolation(&self) -> Option<Isolation> {
        self.all_failures(self.seeds()).map(Isolation)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::seams::TcpConnector;
    use crate::unreached::Unreached;
    use std::sync::Arc;

    #[tokio::test(start_paused = true)]
    async fn isolation_is_reported_once_all_nodes_fail() {
        let seeds = vec!["127.0.0.1:1".to_owned(), "127.0.0.1:2".to_owned()];
        let cluster = GrpcCluster::new(seeds.clone(), Arc::new(TcpConnector));
        // The client's background task does not run during this test, so it calls no node.
        cluster.record_failure(&seeds[0], Unreached::Refused, Instant::now());
        assert_eq!(cluster.known_isolation(), None);
        cluster.record_failure(&seeds[1], Unreached::AsksForCertificates, Instant::now());
        let isolation = cluster.known_isolation().expect("the isolation is detected");
        assert_eq!(
            isolation.without_addresses(),
            "none of the cluster's nodes can be reached from here: the TLS settings do not match, or the \
             connection is refused"
        );
        let text = isolation.to_string();
        assert!(text.contains("127.0.0.1:1: the connection is refused") && text.contains("--tls-ca"), "{text}");
        crate::grpc::reachability::record_response(&cluster.contacts, &seeds[1]);
        assert_eq!(cluster.known_isolation(), None);
    }
}
