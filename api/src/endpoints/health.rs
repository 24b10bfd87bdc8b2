//! The endpoints for health.

use crate::bodies::free_form::AnyObject;
use crate::bodies::health::HealthBody;
use crate::code::Code;
use crate::endpoint::{Endpoint, Raw, Tag, endpoints, header};

pub(super) const TAG: Tag = Tag { name: "Health", about: "Health checks and metrics for monitoring a gateway." };

endpoints!(
    /// Liveness check: the process is running.
    pub static IS_LIVE: Endpoint<(), (), HealthBody> = Endpoint::get("/health/live").for_anybody().returns(200, "Live");

    /// Readiness check: the gateway and the metadata group can serve.
    pub static IS_READY: Endpoint<(), (), HealthBody> =
        Endpoint::get("/health/ready").for_anybody().returns(200, "Ready").errors(&[Code::NotReady]);

    /// Load balancer check: the gateway should receive traffic.
    ///
    /// Fails only for problems that another gateway may not have: this gateway has not loaded the token keys yet, or
    /// cannot reach any node.
    pub static IS_SERVING: Endpoint<(), (), HealthBody> =
        Endpoint::get("/health/serving").for_anybody().returns(200, "Serving").errors(&[Code::NotReady]);

    /// Kubernetes check: the gateway has started and is not stopping.
    ///
    /// Passes while no node answers, so that buyers get the outage page and rooms can fail open.
    pub static IS_ACCEPTING: Endpoint<(), (), HealthBody> =
        Endpoint::get("/health/accepting").for_anybody().returns(200, "Accepting").errors(&[Code::NotReady]);

    /// Returns metrics in the OpenMetrics text format, for Prometheus.
    ///
    /// Only direct requests from loopback and private addresses get them. All others get 404.
    pub static GET_METRICS: Endpoint<(), (), Raw> = Endpoint::get("/metrics")
        .for_anybody()
        .returns_file("application/openmetrics-text", "The metrics")
        .errors(&[Code::NotFound]);

    /// Returns this OpenAPI 3.1 document.
    ///
    /// A human-readable version is at `/api/docs`.
    pub static GET_DESCRIPTION: Endpoint<(), (), AnyObject> = Endpoint::get("/api/v1/openapi.json")
        .for_anybody()
        .parameters(&[header("If-None-Match", "Your cached `ETag`. The response is 304 if it still matches.")])
        .returns(200, "The document")
        .returns_empty(304, "Not modified");
);
