//! Classifies connection errors into actionable messages.

use std::error::Error;
use std::fmt;
use std::io;
use tonic::{Code, Status};

/// Why a call did not reach a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Unreached {
    /// No process listens at the address.
    Refused,
    /// The host name cannot be looked up.
    NoSuchHost,
    /// There is no route to the address.
    NoRoute,
    /// No answer came in time.
    Silent,
    /// The connection closed before an answer came.
    Closed,
    /// The node requires certificates, and this side has none.
    AsksForCertificates,
    /// The node speaks plain text, and this side requires TLS.
    SpeaksPlainText,
    /// One side does not accept the other's certificate, for this reason.
    Certificate(String),
    /// The other side answered with this error.
    Other(String),
}

impl Unreached {
    /// Classifies a gRPC status, using its chain of source errors.
    pub fn of(status: &Status) -> Self {
        let mut texts = Vec::new();
        let mut cause = status.source();
        while let Some(error) = cause {
            let known = error.downcast_ref::<io::Error>().and_then(Self::from_io_error);
            if let Some(known) = known.or_else(|| Self::from_error_text(&error.to_string())) {
                return known;
            }
            texts.push(error.to_string());
            cause = error.source();
        }
        match (status.code(), texts.pop()) {
            (Code::DeadlineExceeded, _) => Self::Silent,
            (Code::Cancelled, _) => Self::Closed,
            // Such a node serves only the operations service.
            (Code::Unimplemented, None) if status.message().is_empty() => Self::Other(
                "the node has no data and waits for its cluster: check its volume. Only a new cluster needs `ctl init`"
                    .to_owned(),
            ),
            // The last cause is the most precise.
            (_, Some(text)) => Self::Other(text),
            (_, None) => Self::Other(status.message().to_owned()),
        }
    }

    fn from_io_error(error: &io::Error) -> Option<Self> {
        match error.kind() {
            io::ErrorKind::ConnectionRefused => Some(Self::Refused),
            io::ErrorKind::HostUnreachable | io::ErrorKind::NetworkUnreachable => Some(Self::NoRoute),
            io::ErrorKind::TimedOut => Some(Self::Silent),
            _ => None,
        }
    }

    /// Classifies errors that libraries report only as text.
    fn from_error_text(text: &str) -> Option<Self> {
        let has = |part: &str| text.contains(part);
        if has("failed to lookup address") || has("dns error") {
            return Some(Self::NoSuchHost);
        }
        if has("InvalidContentType") {
            return Some(Self::SpeaksPlainText);
        }
        // A TLS alert that was read as an HTTP/2 frame.
        if has("frame with invalid size") {
            return Some(Self::AsksForCertificates);
        }
        if let Some((_, reason)) = text.split_once("invalid peer certificate: ") {
            return Some(Self::Certificate(format!("this client rejected the node's certificate: {reason}")));
        }
        if let Some((_, alert)) = text.split_once("received fatal alert: ") {
            return Some(Self::Certificate(format!("the node rejected this client's certificate: {alert}")));
        }
        (has("deadline has elapsed") || has("timed out")).then_some(Self::Silent)
    }

    /// A short description, for readers who may not see the cluster's topology.
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Refused => "the connection is refused",
            Self::NoSuchHost => "there is no such host",
            Self::NoRoute => "no route to host",
            Self::Silent => "there is no answer",
            Self::Closed => "the connection was closed",
            Self::AsksForCertificates | Self::SpeaksPlainText | Self::Certificate(_) => "the TLS settings do not match",
            Self::Other(_) => "the connection fails",
        }
    }
}

impl fmt::Display for Unreached {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Refused => out.write_str("the connection is refused: no node listens there"),
            Self::NoSuchHost => out.write_str("there is no such host: DNS lookup failed"),
            Self::NoRoute => out.write_str("no route to host"),
            Self::Silent => out.write_str("the request timed out"),
            Self::Closed => out.write_str("the connection was closed before a response"),
            Self::AsksForCertificates => out.write_str(
                "the node requires TLS, but this client has no certificate: set --tls-ca, --tls-cert and --tls-key",
            ),
            Self::SpeaksPlainText => out.write_str(
                "the node uses plain text, but this client requires TLS: start the nodes with certificates, or \
                 omit --tls-ca, --tls-cert and --tls-key here",
            ),
            Self::Certificate(reason) => write!(out, "certificate verification failed: {reason}"),
            Self::Other(reason) => out.write_str(reason),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::seams::{Connector, InsecureConnector, TcpConnector};
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;
    use vestibule_proto::v1;
    use vestibule_proto::v1::access_client::AccessClient;

    async fn status_error(connector: &dyn Connector, address: &str) -> Unreached {
        let mut client = AccessClient::new(connector.channel(address).expect("a channel"));
        Unreached::of(&client.status(v1::StatusRequest {}).await.expect_err("no node is there"))
    }

    #[tokio::test]
    async fn connection_errors_are_classified() {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("loopback has free ports");
        let address = listener.local_addr().expect("the listener is bound").to_string();
        // A TLS server responds to a plain-text client with an alert.
        let server = tokio::spawn(async move {
            let (mut stream, _) = listener.accept().await.expect("a client connects");
            stream.read_u8().await.expect("the client sends a byte");
            stream.write_all(&[0x15, 3, 3, 0, 2, 2, 50]).await.expect("the TLS alert is sent");
            drop(listener);
            stream
        });
        assert_eq!(status_error(&TcpConnector, &address).await, Unreached::AsksForCertificates);
        drop(server.await);
        assert_eq!(status_error(&TcpConnector, &address).await, Unreached::Refused);
        // This name exceeds the DNS label limit, so the lookup fails without contacting a name server.
        let nowhere = format!("{}:1", "x".repeat(64));
        assert_eq!(status_error(&InsecureConnector, &nowhere).await, Unreached::NoSuchHost);
    }

    #[test]
    fn library_error_texts_are_classified() {
        let of = |text: &str| Unreached::from_error_text(text).map(|reason| reason.to_string()).unwrap_or_default();
        assert!(of("received corrupt message of type InvalidContentType").contains("uses plain text"));
        assert!(of("invalid peer certificate: Expired").ends_with("rejected the node's certificate: Expired"));
        assert!(
            of("received fatal alert: CertificateExpired").ends_with("this client's certificate: CertificateExpired")
        );
        assert_eq!(of("something else"), "");
        let refused = Status::permission_denied("the caller's certificate does not name node-1.vestibule");
        assert_eq!(Unreached::of(&refused).to_string(), refused.message());
    }
}
