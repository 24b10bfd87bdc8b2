//! Authentication and authorisation of callers by their mTLS certificates.

use crate::peers::metadata::{FROM_KEY, FROM_NAME_KEY};
use crate::peers::roster::Roster;
use crate::types::NodeId;
use std::sync::Arc;
use tonic::service::Interceptor;
use tonic::{Request, Status};
use vestibule_cluster::tls::{GATEWAY, NODE, OPERATOR, Tls, bears, named_node, node_name};

/// Checks the certificates of callers.
#[derive(Debug, Clone, Copy)]
pub(crate) struct CertificateGuard {
    /// Whether connections use TLS. Without TLS, callers are unauthenticated and everything is allowed.
    uses_tls: bool,
}

impl CertificateGuard {
    pub(crate) fn new(tls: Option<&Tls>) -> Self {
        Self { uses_tls: tls.is_some() }
    }

    /// Fails unless the caller's certificate has one of `names`.
    fn require_name<T>(self, request: &Request<T>, names: &[&str]) -> Result<(), Status> {
        if !self.uses_tls {
            return Ok(());
        }
        let certificates = request.peer_certs();
        let certificate = certificates.as_ref().and_then(|certificates| certificates.first());
        match certificate {
            Some(certificate) if names.iter().any(|name| bears(certificate, name)) => Ok(()),
            Some(_) => {
                Err(Status::permission_denied(format!("the caller's certificate does not name {}", names.join(" or "))))
            }
            None => Err(Status::permission_denied("the caller presented no certificate")),
        }
    }

    /// Fails unless the caller is an operator.
    pub(crate) fn require_operator<T>(self, request: &Request<T>) -> Result<(), Status> {
        self.require_name(request, &[OPERATOR])
    }

    /// Whether a caller's commands may change the cluster itself.
    pub(crate) fn may_change_cluster<T>(self, request: &Request<T>) -> bool {
        self.require_name(request, &[OPERATOR, NODE]).is_ok()
    }

    /// Describes the caller, if it has a gateway or operator certificate.
    pub(crate) fn describe_caller<T>(self, request: &Request<T>) -> Option<String> {
        let roles = [(GATEWAY, "gateway"), (OPERATOR, "operator")];
        let (_, role) =
            roles.into_iter().find(|(name, _)| self.uses_tls && self.require_name(request, &[name]).is_ok())?;
        Some(request.remote_addr().map_or_else(|| format!("the {role}"), |from| format!("the {role} at {}", from.ip())))
    }

    /// The interceptor for calls between nodes. The certificate must match the caller's claimed node id, or the name
    /// of that node.
    pub(crate) fn peer_interceptor(self, roster: Arc<Roster>) -> impl Interceptor + Clone + Send + Sync + 'static {
        move |request: Request<()>| {
            let from = request.metadata().get(FROM_KEY).and_then(|from| from.to_str().ok()).unwrap_or_default();
            let from: NodeId =
                from.parse().map_err(|_| Status::permission_denied("the call does not name the calling node"))?;
            let name = request.metadata().get(FROM_NAME_KEY).and_then(|name| name.to_str().ok());
            let is_certified = |name: &str| self.require_name(&request, &[&named_node(name)]).is_ok();
            if !name.is_some_and(|name| is_certified(name) && roster.accepts_name(from, name)) {
                self.require_name(&request, &[&node_name(from)])?;
            }
            Ok(request)
        }
    }

    /// The interceptor for calls from gateways, tools and other clients.
    pub(crate) fn client_interceptor(self) -> impl Interceptor + Clone + Send + Sync + 'static {
        move |request: Request<()>| {
            self.require_name(&request, &[GATEWAY, OPERATOR, NODE])?;
            Ok(request)
        }
    }
}
