//! Finds the id of a node that was started with `--name`: in its data, or else from its cluster.

use crate::security::Security;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tonic::transport::server::TcpIncoming;
use vestibule_proto::v1::InitPlan;
use vestibule_raft::data::named::{self, NamedData};
use vestibule_raft::node::NodeConfig;
use vestibule_raft::node::enrolment::Applicant;
use vestibule_raft::seams::SystemIds;

/// The connections to a socket. The socket stays open when they are dropped, so that the next server can use it.
pub(crate) fn incoming(listener: &std::net::TcpListener) -> std::io::Result<TcpIncoming> {
    // The server's settings do not apply to sockets that it is given, so they are set here. With Nagle's algorithm, a
    // response may wait 40 ms for the acknowledgement of the one before.
    Ok(TcpIncoming::from(TcpListener::from_std(listener.try_clone()?)?).with_nodelay(Some(true)))
}

/// Completes `config`, and returns the cluster's plan if the node is a founder. An empty node waits for its cluster.
pub(crate) async fn identify(
    name: &str,
    grace: Duration,
    config: &mut NodeConfig,
    directory: &Path,
    listener: &std::net::TcpListener,
    security: &Security,
) -> anyhow::Result<Option<InitPlan>> {
    let (id, plan) = match named::open(directory, &config.cluster, name, &SystemIds)? {
        NamedData::Enrolled { id, plan } => (id, plan),
        NamedData::Empty(empty) => {
            let connector = security.connector();
            let ids = Arc::new(SystemIds);
            let incarnation = empty.incarnation();
            let applicant =
                Applicant { config: config.clone(), name: name.to_owned(), incarnation, grace, connector, ids };
            // The operator can run `ctl init` only after `systemctl start` has returned.
            crate::process::systemd::notify_ready();
            let enrolment = applicant.enrol(incoming(listener)?).await;
            empty.enrol(&config.cluster, name, &enrolment)?;
            tracing::info!(
                event = "node_enrolled",
                name,
                node = enrolment.id,
                is_founder = enrolment.plan.is_some(),
                "the node has got its id"
            );
            (enrolment.id, enrolment.plan)
        }
    };
    config.id = id;
    if let Some(plan) = &plan {
        config.peers = plan.founders.iter().map(|founder| (founder.node, founder.address.clone())).collect();
        config.groups = plan.groups;
    }
    Ok(plan)
}
