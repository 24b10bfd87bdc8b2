//! Connects the library's exporter to a collector, over gRPC or HTTP, with the operator's proxy and CAs.

use crate::ExporterBuildError;
use opentelemetry_http::{Bytes, HttpClient, HttpError, Request, Response};
use opentelemetry_otlp::{Protocol, SpanExporter, WithExportConfig, WithHttpConfig, WithTonicConfig};
use std::time::Duration;
use tonic::transport::{Certificate, ClientTlsConfig, Endpoint, Identity};
use vestibule_outbound::{Address, Network, Outbound};

/// The deadline for connecting through a proxy.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

fn invalid(why: impl ToString) -> ExporterBuildError {
    ExporterBuildError::InvalidConfiguration(why.to_string())
}

/// Reads the file that the exporter's standard variable with this suffix names.
fn read_file(suffix: &str) -> Result<Option<Vec<u8>>, ExporterBuildError> {
    let mut names = ["TRACES_", ""].into_iter().map(|signal| format!("OTEL_EXPORTER_OTLP_{signal}{suffix}"));
    let found = names.find_map(|name| Some((std::env::var_os(&name).filter(|it| !it.is_empty())?, name)));
    found
        .map(|(path, name)| std::fs::read(path).map_err(|error| invalid(format!("cannot read {name}: {error}"))))
        .transpose()
}

pub(crate) fn grpc(endpoint: &str) -> Result<SpanExporter, ExporterBuildError> {
    let builder = SpanExporter::builder().with_tonic().with_endpoint(endpoint);
    if !endpoint.starts_with("https:") {
        return builder.build();
    }
    let network = Network::current();
    let mut tls = match read_file("CERTIFICATE")? {
        Some(pem) => ClientTlsConfig::new().ca_certificate(Certificate::from_pem(pem)),
        None => ClientTlsConfig::new().trust_anchors(network.trust_anchors()),
    };
    if let Some((certificate, key)) = read_file("CLIENT_CERTIFICATE")?.zip(read_file("CLIENT_KEY")?) {
        tls = tls.identity(Identity::from_pem(certificate, key));
    }
    let Some(connector) = network.proxy_connector() else { return builder.with_tls_config(tls).build() };
    let collector = Endpoint::from_shared(endpoint.to_owned()).and_then(|it| it.tls_config(tls)).map_err(invalid)?;
    builder.with_channel(collector.connect_timeout(CONNECT_TIMEOUT).connect_with_connector_lazy(connector)).build()
}

pub(crate) fn http(url: &str) -> Result<SpanExporter, ExporterBuildError> {
    if read_file("CLIENT_CERTIFICATE")?.is_some() {
        return Err(invalid("a client certificate needs the protocol grpc"));
    }
    let outbound = read_file("CERTIFICATE")?.map_or_else(|| Some(Outbound::new()), |pem| Outbound::with_ca(&pem));
    let outbound = outbound.ok_or_else(|| invalid("the CA file has no certificate"))?;
    let client = Collector { outbound, address: Address::of_operator_allowing_http(url).map_err(invalid)? };
    SpanExporter::builder()
        .with_http()
        .with_protocol(Protocol::HttpBinary)
        .with_endpoint(url)
        .with_http_client(client)
        .build()
}

struct Collector {
    outbound: Outbound,
    address: Address,
}

impl std::fmt::Debug for Collector {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.write_str(self.address.host())
    }
}

#[async_trait::async_trait]
impl HttpClient for Collector {
    async fn send_bytes(&self, request: Request<Bytes>) -> Result<Response<Bytes>, HttpError> {
        let (head, body) = request.into_parts();
        let answer = self.outbound.send(head.method, &self.address, head.headers, body).await?;
        let mut response = Response::builder().status(answer.status).body(answer.body)?;
        *response.headers_mut() = answer.headers;
        Ok(response)
    }
}
