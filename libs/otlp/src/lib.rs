//! Exports the spans of [`vestibule_trace`] by OTLP over gRPC or HTTP. Only the binary depends on this crate, behind its `otlp`
//! feature. Spans wait in a bounded queue, so a slow or dead collector loses spans and never delays a request.

mod convert;
mod rejections;
mod transport;

use opentelemetry::KeyValue;
use opentelemetry_otlp::SpanExporter;
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::resource::{EnvResourceDetector, TelemetryResourceDetector};
use opentelemetry_sdk::trace::{IdGenerator, RandomIdGenerator, SpanExporter as _};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, SystemTime};
use tokio::sync::{mpsc, oneshot};
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep, timeout};
use tracing::instrument::WithSubscriber;
use vestibule_trace::{Backend, Sampling, SpanRecord};

pub use opentelemetry_otlp::ExporterBuildError;

const QUEUE_LEN_MAX: usize = 16_384;
const BATCH_LEN_MAX: usize = 512;
/// How long spans are collected before a batch that is not full is sent.
const BATCH_DELAY: Duration = Duration::from_millis(500);
/// The deadline of one batch, including the library's retries.
const EXPORT_TIMEOUT: Duration = Duration::from_secs(15);
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(2);
const WARNING_INTERVAL: Duration = Duration::from_secs(60);

/// An exporter that has not connected yet.
#[derive(Debug)]
pub struct Exporter(SpanExporter);

/// The task that sends spans.
#[derive(Debug)]
pub struct RunningExporter {
    stop: oneshot::Sender<()>,
    task: JoinHandle<()>,
}

impl Exporter {
    /// An exporter over gRPC. The standard `OTEL_` variables for the resource, headers, compression and certificates apply.
    pub fn new(endpoint: &str, service: &'static str, version: &'static str) -> Result<Self, ExporterBuildError> {
        Ok(Self::grpc(endpoint)?.with_resource([("service.name", service), ("service.version", version)]))
    }

    /// An exporter over gRPC, without a resource.
    pub fn grpc(endpoint: &str) -> Result<Self, ExporterBuildError> {
        transport::grpc(endpoint).map(Self)
    }

    /// An exporter that posts Protocol Buffers to this URL, without a resource.
    pub fn http(url: &str) -> Result<Self, ExporterBuildError> {
        transport::http(url).map(Self)
    }

    /// Describes the process. `OTEL_RESOURCE_ATTRIBUTES` and `OTEL_SERVICE_NAME` override these attributes.
    #[must_use]
    pub fn with_resource<'a>(mut self, defaults: impl IntoIterator<Item = (&'static str, &'a str)>) -> Self {
        let name = std::env::var("OTEL_SERVICE_NAME").ok().filter(|name| !name.is_empty());
        let resource = Resource::builder_empty()
            .with_attributes(defaults.into_iter().map(|(key, value)| KeyValue::new(key, value.to_owned())))
            .with_detectors(&[Box::new(TelemetryResourceDetector), Box::new(EnvResourceDetector::new())])
            .with_attributes(name.map(|name| KeyValue::new("service.name", name)));
        self.0.set_resource(&resource.build());
        self
    }

    /// Turns tracing on for this process.
    pub fn start(self, sampling: Sampling) -> RunningExporter {
        let (sender, receiver) = mpsc::channel(QUEUE_LEN_MAX);
        let (stop, stopped) = oneshot::channel();
        let dropped = Arc::new(AtomicU64::new(0));
        vestibule_trace::install(Box::new(Queue { sender, dropped: Arc::clone(&dropped) }), sampling);
        RunningExporter { stop, task: tokio::spawn(self.run(receiver, dropped, stopped)) }
    }

    async fn run(
        self,
        mut queue: mpsc::Receiver<SpanRecord>,
        dropped: Arc<AtomicU64>,
        mut stop: oneshot::Receiver<()>,
    ) {
        let (subscriber, rejections) = rejections::capture();
        let mut batch = Vec::new();
        let mut warn_at = Instant::now();
        loop {
            if queue.len() < BATCH_LEN_MAX && !queue.is_closed() {
                tokio::select! {
                    () = sleep(BATCH_DELAY) => if queue.is_empty() { continue },
                    _ = &mut stop => queue.close(),
                }
            }
            let count = queue.recv_many(&mut batch, BATCH_LEN_MAX).await as u64;
            if count == 0 {
                return;
            }
            let export =
                self.0.export(batch.drain(..).map(convert::span).collect()).with_subscriber(subscriber.clone());
            let (lost, error) = match timeout(EXPORT_TIMEOUT, export).await {
                Ok(Ok(())) => rejections.try_recv().map_or((0, None), |it| (it.spans.min(count), Some(it.reason))),
                Ok(Err(error)) => (count, Some(error.to_string())),
                Err(_) => (count, Some("the collector timed out".to_owned())),
            };
            if dropped.fetch_add(lost, Ordering::Relaxed) + lost > 0 && Instant::now() >= warn_at {
                let spans = dropped.swap(0, Ordering::Relaxed);
                let error = error.as_deref().unwrap_or("the queue was full, or an earlier export failed");
                tracing::warn!(event = "trace_export_failed", spans, error, "spans were dropped");
                warn_at = Instant::now() + WARNING_INTERVAL;
            }
        }
    }
}

impl RunningExporter {
    /// Sends the remaining spans, for two seconds at most.
    pub async fn shutdown(self) {
        drop(self.stop);
        let _ = timeout(SHUTDOWN_TIMEOUT, self.task).await;
    }
}

struct Queue {
    sender: mpsc::Sender<SpanRecord>,
    dropped: Arc<AtomicU64>,
}

impl Backend for Queue {
    fn now(&self) -> SystemTime {
        SystemTime::now()
    }

    fn random(&self) -> u128 {
        u128::from_be_bytes(RandomIdGenerator::default().new_trace_id().to_bytes())
    }

    fn export(&self, span: SpanRecord) {
        if self.sender.try_send(span).is_err() {
            self.dropped.fetch_add(1, Ordering::Relaxed);
        }
    }
}
