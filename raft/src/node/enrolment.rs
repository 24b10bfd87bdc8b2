//! How a named node without data gets its id. It runs no Raft group until then, so it can never found a cluster by itself.
//!
//! ```text
//! empty ── a plan from `ctl init` names this node ──▶ founder, with the plan's id
//!   └───── a seed belongs to a cluster ─────────────▶ member under a new id, replacing the name's former holder
//! ```

use crate::config::NodeConfig;
use crate::host::operations_service::{OperationsService, id_in_plan};
use crate::node::incoming::{Incoming, erase_type};
use crate::peers::guard::CertificateGuard;
use crate::seams::{Connector, IdSource};
use crate::types::NodeId;
use futures::Stream;
use futures::future::BoxFuture;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::sync::{mpsc, oneshot};
use tonic::service::interceptor::InterceptedService;
use tonic::transport::server::Connected;
use vestibule_cluster::GrpcCluster;
use vestibule_cluster::admin::Admin;
use vestibule_cluster::tls::accept;
use vestibule_proto::v1;
use vestibule_proto::v1::operations_server::OperationsServer;

/// How often an empty node asks its seeds.
const POLL_INTERVAL: Duration = Duration::from_millis(300);
/// How long open calls may take to finish once the node has its id.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(1);

/// A named node without data.
#[derive(Clone)]
pub struct Applicant {
    /// Its settings, with the seeds in `join`. The id is ignored.
    pub config: NodeConfig,
    /// Its name.
    pub name: String,
    /// The incarnation that its data will have. It must survive a restart, because a plan may name it.
    pub incarnation: u128,
    /// How long a former holder of the name at another address must be silent before it is replaced.
    pub grace: Duration,
    /// Connections to the seeds.
    pub connector: Arc<dyn Connector>,
    /// The source of request ids.
    pub ids: Arc<dyn IdSource>,
}

/// A node's place in its cluster.
#[derive(Debug, Clone, PartialEq)]
pub struct Enrolment {
    /// Its id.
    pub id: NodeId,
    /// The plan of the new cluster, if the node is a founder.
    pub plan: Option<v1::InitPlan>,
}

pub(super) fn describe(config: &NodeConfig, name: &str, incarnation: u128) -> v1::NodeDescription {
    v1::NodeDescription {
        cluster: config.cluster.clone(),
        name: name.to_owned(),
        incarnation: format!("{incarnation:032x}"),
        address: config.address.clone(),
        seeds: config.join.clone(),
        groups: config.groups,
        ..v1::NodeDescription::default()
    }
}

impl Applicant {
    /// Serves `incoming` until the node has an id. The caller must store the result before it starts the node.
    pub fn enrol<I, S>(self, incoming: I) -> BoxFuture<'static, Enrolment>
    where
        I: Stream<Item = io::Result<S>> + Send + 'static,
        S: AsyncRead + AsyncWrite + Connected + Unpin + Send + 'static,
    {
        self.enrol_boxed(erase_type(incoming))
    }

    /// Boxing the future compiles it once, in this crate.
    fn enrol_boxed(self, incoming: Incoming) -> BoxFuture<'static, Enrolment> {
        Box::pin(async move {
            let own = describe(&self.config, &self.name, self.incarnation);
            let (plans, mut planned) = mpsc::channel(1);
            let (stop, stopped) = oneshot::channel();
            let guard = CertificateGuard::new(self.config.tls.as_ref());
            let operations = OperationsService { description: own.clone(), guard, clients: None, plans: Some(plans) };
            let mut server = tokio::spawn(serve(operations, self.config.clone(), incoming, stopped));
            let enrolment = tokio::select! {
                biased;
                Some(plan) = planned.recv() => Enrolment { id: id_in_plan(&plan, &own).unwrap_or_default(), plan: Some(plan) },
                enrolment = self.follow_seeds(&own) => enrolment,
            };
            drop((planned, stop));
            if tokio::time::timeout(CLOSE_TIMEOUT, &mut server).await.is_err() {
                server.abort();
            }
            enrolment
        })
    }

    /// Waits until a seed has a plan that names this node, or the seeds' cluster admits it.
    async fn follow_seeds(&self, own: &v1::NodeDescription) -> Enrolment {
        let admin_of = |seeds| Admin::new(GrpcCluster::new(seeds, self.connector.clone()), self.ids.clone());
        let admin = admin_of(Vec::new());
        let seeds = own.seeds.iter().cloned().collect();
        let mut logged = String::new();
        let mut heard_at = tokio::time::Instant::now();
        loop {
            let found = admin.describe(&seeds).await;
            let members =
                found.iter().filter_map(|(seed, it)| Some((seed, it.as_ref().ok().filter(|it| it.node != 0)?)));
            let (members, strangers): (Vec<_>, Vec<_>) = members.partition(|(_, it)| it.cluster == own.cluster);
            for plan in members.iter().filter_map(|(_, it)| it.plan.as_ref()) {
                if let Some(id) = id_in_plan(plan, own) {
                    return Enrolment { id, plan: Some(plan.clone()) };
                }
            }
            let reason = if let Some((seed, stranger)) = strangers.first() {
                format!("{seed} belongs to the cluster {:?}, not to {:?}", stranger.cluster, own.cluster)
            } else if members.is_empty() {
                let silent = found.iter().filter_map(|(seed, it)| Some(format!("; {seed}: {}", it.as_ref().err()?)));
                format!(
                    "no seed belongs to a cluster: for a new one, run `vestibule ctl init`{}",
                    silent.collect::<String>()
                )
            } else {
                let cluster = admin_of(members.iter().map(|(seed, _)| (*seed).clone()).collect());
                match cluster.join(&own.name, &own.address, self.incarnation, self.grace, &mut heard_at).await {
                    Ok(id) => return Enrolment { id, plan: None },
                    Err(error) => error.to_string(),
                }
            };
            if reason != logged {
                tracing::warn!(
                    event = "node_awaiting_data",
                    name = own.name,
                    reason,
                    "the node has no data yet, and is waiting"
                );
                logged = reason;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
}

async fn serve(operations: OperationsService, config: NodeConfig, incoming: Incoming, stopped: oneshot::Receiver<()>) {
    let interceptor = operations.guard.client_interceptor();
    let server = tonic::transport::Server::builder()
        .add_service(InterceptedService::new(OperationsServer::new(operations), interceptor));
    let until = async move { drop(stopped.await) };
    let served = match config.tls {
        Some(tls) => server.serve_with_incoming_shutdown(accept(tls, incoming), until).await,
        None => server.serve_with_incoming_shutdown(incoming, until).await,
    };
    if let Err(error) = served {
        tracing::info!(event = "enrolment_server_stopped", %error, "the server of the empty node has stopped");
    }
}
