//! The gRPC service that describes a node, and initialises an empty one.

use crate::host::clients::Clients;
use crate::peers::guard::CertificateGuard;
use std::sync::Arc;
use tokio::sync::mpsc;
use tonic::{Request, Response, Status};
use vestibule_proto::v1;
use vestibule_proto::v1::operations_server::Operations;

pub(crate) struct OperationsService {
    /// The fields of the description that never change.
    pub(crate) description: v1::NodeDescription,
    pub(crate) guard: CertificateGuard,
    /// The node's clients, once it has an id.
    pub(crate) clients: Option<Arc<Clients>>,
    /// Receives the plan of `Init`, while the node is empty.
    pub(crate) plans: Option<mpsc::Sender<v1::InitPlan>>,
}

/// The id that a plan gives to the described node, if any.
pub(crate) fn id_in_plan(plan: &v1::InitPlan, own: &v1::NodeDescription) -> Option<u64> {
    let founder = plan.founders.iter().find(|it| it.name == own.name && it.incarnation == own.incarnation);
    founder.map(|founder| founder.node)
}

#[tonic::async_trait]
impl Operations for OperationsService {
    async fn describe(&self, _: Request<v1::DescribeRequest>) -> Result<Response<v1::NodeDescription>, Status> {
        let mut description = self.description.clone();
        if let Some(clients) = &self.clients {
            description.clients_level = clients.level().unwrap_or_default();
            description.clients = clients.processes();
        }
        Ok(Response::new(description))
    }

    async fn init(&self, request: Request<v1::InitPlan>) -> Result<Response<v1::InitResponse>, Status> {
        self.guard.require_operator(&request)?;
        let plan = request.into_inner();
        if id_in_plan(&plan, &self.description).is_none() {
            return Err(Status::failed_precondition("the plan is for another node or other data"));
        }
        match self.plans.as_ref().map(|plans| plans.try_send(plan)) {
            Some(Ok(())) => Ok(Response::new(v1::InitResponse {})),
            _ => Err(Status::failed_precondition("the node is already initialised")),
        }
    }
}
