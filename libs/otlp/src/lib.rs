//! Exports the spans of [`vestibule_trace`] by OTLP over gRPC. Only the binary depends on this crate, behind its `otlp`
//! feature. Spans wait in a bounded queue, so a slow or dead collector loses spans and never delays a request.

mod convert;

use opentelemetry::KeyValue;
use opentelemetry_otlp::{SpanExporter, WithExportConfig, WithTonicConfig};
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::trace::{IdGenerator, RandomIdGenerator, SpanExporter as _};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, SystemTime};
use tokio::sync::{mpsc, oneshot};
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep, timeout};
use tonic::transport::{ClientTlsConfig, Endpoint};
use vestibule_outbound::Network;
use vestibule_trace::{Backend, Sampling, SpanRecord};

pub use opentelemetry_otlp::ExporterBuildError;

const QUEUE_LEN_MAX: usize = 16_384;
const BATCH_LEN_MAX: usize = 512;
/// How long spans are collected before a batch that is not full is sent.
const BATCH_DELAY: Duration = Duration::from_millis(500);
/// The deadline of one batch, including the library's retries.
const EXPORT_TIMEOUT: Duration = Duration::from_secs(15);
/// The deadline for connecting through a proxy.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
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
    /// Checks the settings. `OTEL_SERVICE_NAME`, `OTEL_RESOURCE_ATTRIBUTES` and `OTEL_EXPORTER_OTLP_HEADERS` apply.
    pub fn new(endpoint: &str, service: &'static str, version: &'static str) -> Result<Self, ExporterBuildError> {
        let mut builder = SpanExporter::builder().with_tonic().with_endpoint(endpoint);
        if endpoint.starts_with("https:") {
            let network = Network::current();
            let tls = ClientTlsConfig::new().trust_anchors(network.trust_anchors());
            builder = match network.proxy_connector() {
                None => builder.with_tls_config(tls),
                Some(connector) => {
                    let collector = Endpoint::from_shared(endpoint.to_owned()).and_then(|it| it.tls_config(tls));
                    let collector =
                        collector.map_err(|error| ExporterBuildError::InvalidConfiguration(error.to_string()))?;
                    builder
                        .with_channel(collector.connect_timeout(CONNECT_TIMEOUT).connect_with_connector_lazy(connector))
                }
            };
        }
        let mut resource = Resource::builder().with_attribute(KeyValue::new("service.version", version));
        if std::env::var_os("OTEL_SERVICE_NAME").is_none_or(|name| name.is_empty()) {
            resource = resource.with_service_name(service);
        }
        let mut exporter = builder.build()?;
        exporter.set_resource(&resource.build());
        Ok(Self(exporter))
    }

    /// Turns tracing on for this process.
    pub fn start(self, sampling: Sampling) -> RunningExporter {
        let ((sender, receiver), (stop, stopped)) = (mpsc::channel(QUEUE_LEN_MAX), oneshot::channel());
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
        let (mut batch, mut warn_at) = (Vec::new(), Instant::now());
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
            let sent = timeout(EXPORT_TIMEOUT, self.0.export(batch.drain(..).map(convert::span).collect())).await;
            let error = match sent {
                Ok(sent) => sent.err().map(|error| error.to_string()),
                Err(_) => Some("the collector timed out".to_owned()),
            };
            let lost = if error.is_some() { count } else { 0 };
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
