//! The standard health service, which follows the gateway's `/health/ready`, or `/health/serving` for the service `serving`.

use crate::Api;
use crate::proto::ticketing_server::SERVICE_NAME;
use crate::status::to_status;
use futures::StreamExt;
use futures::stream::{self, BoxStream};
use std::time::Duration;
use tonic::{Request, Response, Status};
use tonic_health::pb::health_check_response::ServingStatus;
use tonic_health::pb::health_server::Health;
use tonic_health::pb::{HealthCheckRequest, HealthCheckResponse};
use vestibule_dispatch::{ApiError, Call, Caller};

const POLL_INTERVAL: Duration = Duration::from_secs(2);

#[tonic::async_trait]
impl Health for Api {
    type WatchStream = BoxStream<'static, Result<HealthCheckResponse, Status>>;

    async fn check(&self, request: Request<HealthCheckRequest>) -> Result<Response<HealthCheckResponse>, Status> {
        let (caller, request) = self.split(request);
        match probe(&caller, &request.service).await {
            ServingStatus::ServiceUnknown => Err(Status::not_found("there is no such service")),
            status => Ok(Response::new(HealthCheckResponse { status: status.into() })),
        }
    }

    async fn watch(&self, request: Request<HealthCheckRequest>) -> Result<Response<Self::WatchStream>, Status> {
        let (caller, request) = self.split(request);
        let permit = caller.open_stream().map_err(to_status)?;
        let changes = stream::unfold((caller, request.service, None), |(caller, service, sent)| async move {
            loop {
                if sent.is_some() {
                    tokio::time::sleep(POLL_INTERVAL).await;
                }
                let status = probe(&caller, &service).await;
                if sent != Some(status) {
                    return Some((Ok(HealthCheckResponse { status: status.into() }), (caller, service, Some(status))));
                }
            }
        });
        let end = stream::iter([Err(to_status(ApiError::stopping()))]);
        Ok(Response::new(changes.take_until(permit.into_future()).chain(end).boxed()))
    }
}

/// The empty name stands for the whole server.
async fn probe(caller: &Caller, service: &str) -> ServingStatus {
    let call = match service {
        "" | SERVICE_NAME => Call::readiness(),
        "serving" => Call::serving(),
        _ => return ServingStatus::ServiceUnknown,
    };
    caller.send(call).await.map_or(ServingStatus::NotServing, |_| ServingStatus::Serving)
}
