//! The gateway's Prometheus metrics. Labels have low cardinality: routes are patterns, never paths.

use super::error::code_of_call;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::encoding::text::encode;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::{Histogram, exponential_buckets};
use prometheus_client::registry::{Registry, Unit};
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::time::Duration;
use vestibule_cluster::calls::CallCounter;
use vestibule_cluster::ids::NodeId;
use vestibule_cluster::seams::Clock;
use vestibule_cluster::tls::CertificateMetrics;
use vestibule_cluster::{Applied, CallError};
use vestibule_engine::PaymentOutcome;

/// A cheap handle on all metrics.
#[derive(Clone)]
pub(crate) struct Metrics(Arc<Counters>);

struct Counters {
    registry: Registry,
    requests: Family<RequestLabels, Counter>,
    seconds: Family<RouteLabels, Histogram>,
    in_flight: Gauge,
    connections: Gauge,
    shed: Counter,
    limited: Counter,
    shed_from_share: Counter,
    groups_silent: Gauge,
    nodes_unreached: Family<NodeLabels, Gauge>,
    clock_ahead: Gauge,
    proposals: Family<ResultLabels, Counter>,
    queries: Family<ResultLabels, Counter>,
    cache_age: Gauge<f64, AtomicU64>,
    cache_showtimes: Gauge,
    cache_snapshots: Counter,
    streams: Family<StreamLabels, Gauge>,
    streams_ended: Family<StreamEndLabels, Counter>,
    reconciled: Family<ReconciledLabels, Counter>,
    refunds_due: Gauge,
    jobs_unfinished: Gauge,
    oldest_job_age: Gauge,
    missing_accounts: Gauge,
    sales_unready: Gauge,
    draws_overdue: Gauge,
    provider_errors: Family<AccountLabels, Counter>,
    provider_webhooks: Family<AccountLabels, Counter>,
    unmatched_payments: Family<[(&'static str, String); 1], Counter>,
    certificates: CertificateMetrics,
}

/// The kinds of streams.
const STREAMS: [&str; 3] = ["queue", "seats", "protocol"];

/// Why a stream ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum StreamEnd {
    /// The client has left.
    Left,
    /// The client did not keep up.
    Slow,
    /// The gateway stopped.
    Stopped,
    /// The stream limit was reached.
    Refused,
}

impl StreamEnd {
    fn as_str(self) -> &'static str {
        match self {
            Self::Left => "left",
            Self::Slow => "slow",
            Self::Stopped => "stopped",
            Self::Refused => "refused",
        }
    }
}

#[derive(Debug, Clone, Hash, PartialEq, Eq, EncodeLabelSet)]
struct ReconciledLabels {
    outcome: &'static str,
}

#[derive(Debug, Clone, Hash, PartialEq, Eq, EncodeLabelSet)]
struct AccountLabels {
    account: String,
    outcome: &'static str,
}

#[derive(Debug, Clone, Hash, PartialEq, Eq, EncodeLabelSet)]
struct StreamLabels {
    stream: &'static str,
}

#[derive(Debug, Clone, Hash, PartialEq, Eq, EncodeLabelSet)]
struct StreamEndLabels {
    stream: &'static str,
    reason: &'static str,
}

#[derive(Debug, Clone, Hash, PartialEq, Eq, EncodeLabelSet)]
struct NodeLabels {
    node: NodeId,
}

#[derive(Debug, Clone, Hash, PartialEq, Eq, EncodeLabelSet)]
struct RequestLabels {
    method: &'static str,
    route: Arc<str>,
    status: u16,
}

#[derive(Debug, Clone, Hash, PartialEq, Eq, EncodeLabelSet)]
struct RouteLabels {
    method: &'static str,
    route: Arc<str>,
}

#[derive(Debug, Clone, Hash, PartialEq, Eq, EncodeLabelSet)]
struct ResultLabels {
    result: &'static str,
}

impl Metrics {
    pub(crate) fn new(clock: Arc<dyn Clock>) -> Self {
        let mut registry = Registry::with_prefix("vestibule_gateway");
        let requests = Family::default();
        registry.register("requests", "Requests answered, by `method`, `route` and `status`", requests.clone());
        // 250 µs to 16 s.
        let seconds = Family::<RouteLabels, Histogram>::new_with_constructor(|| {
            Histogram::new(exponential_buckets(0.000_25, 2.0, 17))
        });
        registry.register_with_unit(
            "request_duration",
            "Request duration, by `method` and `route`",
            Unit::Seconds,
            seconds.clone(),
        );
        let in_flight = Gauge::default();
        registry.register("requests_in_flight", "Requests in flight", in_flight.clone());
        let connections = Gauge::default();
        registry.register("connections", "Connections open", connections.clone());
        let shed = Counter::default();
        registry.register("requests_shed", "Requests rejected by load shedding", shed.clone());
        let limited = Counter::default();
        registry.register(
            "requests_limited",
            "Requests over the rate limit of their address, buyer, organisation or API key",
            limited.clone(),
        );
        let shed_from_share = Counter::default();
        let help = "Requests shed because their showtime or group had used its share: three slots for each free one";
        registry.register("requests_shed_from_share", help, shed_from_share.clone());
        let groups_silent = Gauge::default();
        let help = "Unresponsive groups, whose requests fail fast";
        registry.register("groups_silent", help, groups_silent.clone());
        let nodes_unreached = Family::<NodeLabels, Gauge>::default();
        registry.register(
            "node_unreached",
            "Whether a node cannot be reached from here, by `node`. Other nodes forward its requests",
            nodes_unreached.clone(),
        );
        let clock_ahead = Gauge::default();
        let help = "Clock skew relative to the median of the nodes, in milliseconds";
        registry.register("clock_ahead_milliseconds", help, clock_ahead.clone());
        let proposals = Family::default();
        registry.register(
            "proposals",
            "Commands sent to the cluster, by `result`: `done`, `refused` or an error code",
            proposals.clone(),
        );
        let queries = Family::default();
        registry.register(
            "queries",
            "Queries sent to the cluster, by `result`: `answered` or `failed`",
            queries.clone(),
        );
        let mirror_age = Gauge::default();
        registry.register_with_unit(
            "mirror_age",
            "Longest time since a cache feed was known to be up to date",
            Unit::Seconds,
            mirror_age.clone(),
        );
        let mirror_showtimes = Gauge::default();
        registry.register("mirror_showtimes", "Showtimes kept in memory", mirror_showtimes.clone());
        let mirror_snapshots = Counter::default();
        registry.register("mirror_snapshots", "Times the seats of a showtime were loaded", mirror_snapshots.clone());
        let streams = Family::<StreamLabels, Gauge>::default();
        registry.register(
            "streams",
            "Open live streams, by `stream`: `queue`, `seats`, or `protocol` for GraphQL and gRPC",
            streams.clone(),
        );
        let streams_ended = Family::<StreamEndLabels, Counter>::default();
        registry.register(
            "streams_ended",
            "Streams that ended, by `stream` and `reason`: `left`, `slow`, `stopped` or `refused`",
            streams_ended.clone(),
        );
        // Created at zero before the first stream, so that alerts have a value to compare with.
        for stream in STREAMS {
            drop(streams.get_or_create(&StreamLabels { stream }));
            for end in [StreamEnd::Left, StreamEnd::Slow, StreamEnd::Stopped, StreamEnd::Refused] {
                drop(streams_ended.get_or_create(&StreamEndLabels { stream, reason: end.as_str() }));
            }
        }
        let reconciled = Family::<ReconciledLabels, Counter>::default();
        registry.register(
            "money_settled",
            "Pending charges and refunds that were reconciled, by `outcome`",
            reconciled.clone(),
        );
        for outcome in ReconcileOutcome::ALL {
            drop(reconciled.get_or_create(&ReconciledLabels { outcome: outcome.as_str() }));
        }
        let refunds_due = Gauge::default();
        registry.register("refunds_due", "Orders with a due refund, at the last check", refunds_due.clone());
        let [provider_errors, notices] = [(); 2].map(|()| Family::<AccountLabels, Counter>::default());
        registry.register(
            "provider_errors",
            "Failed calls to payment providers, by `account` and `outcome`: `silent`, `limited`, `key` or `refused`",
            provider_errors.clone(),
        );
        registry.register(
            "payment_notices",
            "Payment provider webhooks, by `account` and `outcome`. `refused` may mean a wrong secret",
            notices.clone(),
        );
        let jobs_unfinished = Gauge::default();
        let oldest_job_age = Gauge::default();
        registry.register(
            "jobs_unfinished",
            "Unfinished jobs and erasures in the whole cluster",
            jobs_unfinished.clone(),
        );
        registry.register(
            "oldest_job_age_seconds",
            "Age of the oldest unfinished job or erasure",
            oldest_job_age.clone(),
        );
        let sales_unready = Gauge::default();
        let help = "Sales and rounds that open within two days, and fail the readiness check";
        registry.register("sales_unready", help, sales_unready.clone());
        let draws_overdue = Gauge::default();
        registry.register("draws_overdue", "Draws that still wait for their public randomness", draws_overdue.clone());
        let missing_accounts = Gauge::default();
        registry.register(
            "payment_accounts_missing",
            "Payment accounts that unrefunded orders need and the configuration lacks",
            missing_accounts.clone(),
        );
        let unmatched_payments = Family::default();
        let help = "Payments that a provider took although no order has a record of them, by `account`";
        registry.register("unmatched_payments", help, unmatched_payments.clone());
        let certificates = CertificateMetrics::new(clock);
        registry.register_collector(Box::new(certificates.clone()));
        Self(Arc::new(Counters {
            registry,
            requests,
            seconds,
            in_flight,
            connections,
            shed,
            limited,
            shed_from_share,
            groups_silent,
            nodes_unreached,
            clock_ahead,
            proposals,
            queries,
            cache_age: mirror_age,
            cache_showtimes: mirror_showtimes,
            cache_snapshots: mirror_snapshots,
            streams,
            streams_ended,
            reconciled,
            refunds_due,
            provider_errors,
            provider_webhooks: notices,
            jobs_unfinished,
            oldest_job_age,
            unmatched_payments,
            missing_accounts,
            sales_unready,
            draws_overdue,
            certificates,
        }))
    }

    /// The metrics of the certificates that this gateway presents.
    pub(crate) fn certificates(&self) -> &CertificateMetrics {
        &self.0.certificates
    }

    /// Counts an answered request.
    pub(crate) fn record_response(&self, method: &str, route: &Arc<str>, status: u16, took: Duration) {
        let method = method_label(method);
        let labels = RequestLabels { method, route: Arc::clone(route), status };
        self.0.requests.get_or_create(&labels).inc();
        let labels = RouteLabels { method, route: labels.route };
        self.0.seconds.get_or_create(&labels).observe(took.as_secs_f64());
    }

    /// Resolves the metrics for one route and status in advance, so that hot paths avoid the label lookup.
    pub(crate) fn for_route(&self, method: &'static str, route: &str, status: u16) -> RouteMetrics {
        let requests = self.0.requests.get_or_create(&RequestLabels { method, route: route.into(), status }).clone();
        let seconds = self.0.seconds.get_or_create(&RouteLabels { method, route: route.into() }).clone();
        RouteMetrics { requests, seconds }
    }

    /// Counts a request as in flight until the guard is dropped.
    pub(crate) fn in_flight(&self) -> GaugeGuard {
        self.0.in_flight.inc();
        GaugeGuard(self.0.in_flight.clone())
    }

    /// Counts a connection as open until the guard is dropped.
    pub(crate) fn connected(&self) -> GaugeGuard {
        self.0.connections.inc();
        GaugeGuard(self.0.connections.clone())
    }

    /// Counts a stream as open until the guard is dropped.
    pub(crate) fn stream_opened(&self, stream: &'static str) -> GaugeGuard {
        let streams = self.0.streams.get_or_create(&StreamLabels { stream }).clone();
        streams.inc();
        GaugeGuard(streams)
    }

    /// A stream ended, or was refused.
    pub(crate) fn stream_ended(&self, stream: &'static str, end: StreamEnd) {
        self.0.streams_ended.get_or_create(&StreamEndLabels { stream, reason: end.as_str() }).inc();
    }

    /// A payment or refund was reconciled, or an attempt failed.
    pub(crate) fn reconciled(&self, outcome: ReconcileOutcome) {
        self.0.reconciled.get_or_create(&ReconciledLabels { outcome: outcome.as_str() }).inc();
    }

    /// Initialises a payment account's counters to zero.
    pub(crate) fn add_account(&self, account: &str) {
        let labels = |outcome| AccountLabels { account: account.to_owned(), outcome };
        for outcome in ["silent", "limited", "key", "refused"] {
            drop(self.0.provider_errors.get_or_create(&labels(outcome)));
        }
        for outcome in ["accepted", "refused"] {
            drop(self.0.provider_webhooks.get_or_create(&labels(outcome)));
        }
        drop(self.0.unmatched_payments.get_or_create(&[("account", account.to_owned())]));
    }

    pub(crate) fn set_readiness(&self, sales_unready: usize, draws_overdue: usize) {
        self.0.sales_unready.set(sales_unready as i64);
        self.0.draws_overdue.set(draws_overdue as i64);
    }

    pub(crate) fn set_missing_accounts(&self, count: usize) {
        self.0.missing_accounts.set(count as i64);
    }

    pub(crate) fn set_unfinished_jobs(&self, count: usize, oldest_age: Duration) {
        self.0.jobs_unfinished.set(count as i64);
        self.0.oldest_job_age.set(oldest_age.as_secs() as i64);
    }

    pub(crate) fn record_unmatched_payment(&self, account: &str) {
        self.0.unmatched_payments.get_or_create(&[("account", account.to_owned())]).inc();
    }

    pub(crate) fn provider_error(&self, account: &str, outcome: &'static str) {
        self.0.provider_errors.get_or_create(&AccountLabels { account: account.to_owned(), outcome }).inc();
    }

    pub(crate) fn record_provider_webhook(&self, account: &str, is_accepted: bool) {
        let outcome = if is_accepted { "accepted" } else { "refused" };
        self.0.provider_webhooks.get_or_create(&AccountLabels { account: account.to_owned(), outcome }).inc();
    }

    pub(crate) fn refunds_due(&self, orders: u64) {
        self.0.refunds_due.set(i64::try_from(orders).unwrap_or(i64::MAX));
    }

    /// Counts a request rejected by load shedding.
    pub(crate) fn shed(&self, full: ShedReason) {
        self.0.shed.inc();
        if full == ShedReason::Share {
            self.0.shed_from_share.inc();
        }
    }

    pub(crate) fn groups_silent(&self, groups: usize) {
        self.0.groups_silent.set(i64::try_from(groups).unwrap_or(i64::MAX));
    }

    /// Sets the unreachable flag of every node.
    pub(crate) fn set_unreachable_nodes(&self, nodes: impl Iterator<Item = (NodeId, bool)>) {
        // Drop the series of removed nodes.
        self.0.nodes_unreached.clear();
        for (node, is_unreached) in nodes {
            self.0.nodes_unreached.get_or_create(&NodeLabels { node }).set(i64::from(is_unreached));
        }
    }

    pub(crate) fn clock_ahead(&self, millis: i64) {
        self.0.clock_ahead.set(millis);
    }

    pub(crate) fn record_rate_limited(&self) {
        self.0.limited.inc();
    }

    pub(crate) fn snapshot_loaded(&self) {
        self.0.cache_snapshots.inc();
    }

    pub(crate) fn set_cache_stats(&self, age: Duration, showtimes: usize) {
        self.0.cache_age.set(age.as_secs_f64());
        self.0.cache_showtimes.set(i64::try_from(showtimes).unwrap_or(i64::MAX));
    }

    /// Encodes all metrics in the Prometheus text format.
    pub(crate) fn render(&self) -> String {
        let mut text = String::new();
        match encode(&mut text, &self.0.registry) {
            Ok(()) => text,
            Err(error) => {
                tracing::error!(event = "metrics_encoding_failed", %error, "failed to encode metrics");
                String::new()
            }
        }
    }
}

/// The metrics for one route and status.
pub(crate) struct RouteMetrics {
    requests: Counter,
    seconds: Histogram,
}

impl RouteMetrics {
    pub(crate) fn record(&self, took: Duration) {
        self.requests.inc();
        self.seconds.observe(took.as_secs_f64());
    }
}

/// Decrements a gauge on drop.
pub(crate) struct GaugeGuard(Gauge);

impl Drop for GaugeGuard {
    fn drop(&mut self) {
        self.0.dec();
    }
}

fn method_label(method: &str) -> &'static str {
    match method {
        "GET" => "GET",
        "HEAD" => "HEAD",
        "POST" => "POST",
        "PUT" => "PUT",
        "PATCH" => "PATCH",
        "DELETE" => "DELETE",
        "OPTIONS" => "OPTIONS",
        _ => "other",
    }
}

impl CallCounter for Metrics {
    fn proposed(&self, result: Result<&Applied, &CallError>) {
        super::effects::record(result);
        let result = match result {
            Ok(Applied { result: Ok(_), .. }) => "done",
            Ok(_) => "refused",
            Err(error) => code_of_call(error).as_str(),
        };
        self.0.proposals.get_or_create(&ResultLabels { result }).inc();
    }

    fn queried(&self, answered: bool) {
        let result = if answered { "answered" } else { "failed" };
        self.0.queries.get_or_create(&ResultLabels { result }).inc();
    }
}

/// Why a request was shed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ShedReason {
    /// All slots are taken.
    Gateway,
    /// The showtime or its group has used its share of slots.
    Share,
}

/// The result of reconciling a pending payment or refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReconcileOutcome {
    /// The card had been charged.
    Charged,
    /// The card had been declined.
    Declined,
    /// The charge never reached the provider, or its outcome will never be known.
    GivenUp,
    /// The refund succeeded.
    Refunded,
    /// The refund failed, and will be retried later.
    RefundFailed,
    /// The provider or the cluster did not respond.
    Unanswered,
}

impl ReconcileOutcome {
    pub(crate) const ALL: [Self; 6] =
        [Self::Charged, Self::Declined, Self::GivenUp, Self::Refunded, Self::RefundFailed, Self::Unanswered];

    pub(crate) fn of_charge(outcome: PaymentOutcome) -> Self {
        match outcome {
            PaymentOutcome::Succeeded => Self::Charged,
            PaymentOutcome::Failed => Self::Declined,
        }
    }

    /// The metric label.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Charged => "charged",
            Self::Declined => "declined",
            Self::GivenUp => "given_up",
            Self::Refunded => "refunded",
            Self::RefundFailed => "refund_failed",
            Self::Unanswered => "unanswered",
        }
    }
}
