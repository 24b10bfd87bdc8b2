//! Seams (injected dependencies) of every cluster member: the clock, random ids and connections.
//!
//! Each has a real implementation here; the simulator supplies its own.

use crate::ids::NodeId;
use crate::placement::GROUPS_MAX;
use std::io;
use std::net::IpAddr;
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tonic::transport::{Channel, Endpoint};
use vestibule_engine::Timestamp;

/// A wall clock.
pub trait Clock: Send + Sync + 'static {
    /// The current time, in milliseconds since the Unix epoch.
    fn now(&self) -> Timestamp;

    /// Whether a jump of this clock is an error. A node then stops using the clock, even if all other clocks jumped
    /// too, and a gateway ignores the jump until it has compared its clock with those of the nodes.
    fn is_steady(&self) -> bool {
        false
    }
}

/// The machine's clock.
#[derive(Debug, Clone, Copy, Default)]
pub struct SystemClock;

impl Clock for SystemClock {
    fn is_steady(&self) -> bool {
        true
    }

    #[expect(clippy::disallowed_methods, reason = "the real clock")]
    fn now(&self) -> Timestamp {
        let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        Timestamp(u64::try_from(since_epoch.as_millis()).unwrap_or(u64::MAX))
    }
}

/// Generates unique, unguessable random ids.
pub trait IdSource: Send + Sync + 'static {
    /// 128 fresh random bits.
    fn draw(&self) -> u128;
}

/// The operating system's randomness.
#[derive(Debug, Clone, Copy, Default)]
pub struct SystemIds;

impl IdSource for SystemIds {
    #[expect(clippy::disallowed_methods, reason = "the real randomness")]
    fn draw(&self) -> u128 {
        let mut bytes = [0; 16];
        getrandom::fill(&mut bytes).expect("the operating system provides randomness after boot");
        u128::from_le_bytes(bytes)
    }
}

/// Creates connections to nodes.
pub trait Connector: Send + Sync + 'static {
    /// A channel to any node at `address` (host and port). It connects on first use, and again after it breaks.
    fn channel(&self, address: &str) -> io::Result<Channel>;

    /// A channel to one particular node. With TLS, the node's certificate must match its id.
    fn channel_to_node(&self, node: NodeId, address: &str) -> io::Result<Channel> {
        let _ = node;
        self.channel(address)
    }

    /// A channel to the node with this name. With TLS, the node's certificate must match the name.
    fn channel_to_named_node(&self, name: &str, address: &str) -> io::Result<Channel> {
        let _ = name;
        self.channel(address)
    }

    /// When this side's certificates expire; `None` without TLS.
    fn terms(&self) -> Option<CertificateExpiry> {
        None
    }
}

/// When the certificates of one member expire.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CertificateExpiry {
    /// The expiry of the member's own certificate, or of an intermediate certificate if that is earlier.
    pub own: Timestamp,
    /// The expiry of the trusted CA certificate.
    pub authority: Timestamp,
}

/// Connections over TCP in plain text, to this machine only.
#[derive(Debug, Clone, Copy, Default)]
pub struct TcpConnector;

impl Connector for TcpConnector {
    fn channel(&self, address: &str) -> io::Result<Channel> {
        if !is_loopback(address) {
            let reason = format!("{address} is not a loopback address, and plain text is allowed only on this machine");
            return Err(io::Error::new(io::ErrorKind::PermissionDenied, reason));
        }
        Ok(endpoint("http", address)?.connect_lazy())
    }
}

/// Connections over TCP in plain text to any machine. Only for networks that nobody else can read or write.
#[derive(Debug, Clone, Copy, Default)]
pub struct InsecureConnector;

impl Connector for InsecureConnector {
    fn channel(&self, address: &str) -> io::Result<Channel> {
        Ok(endpoint("http", address)?.connect_lazy())
    }
}

/// Whether an address (host and port) belongs to this machine. Names other than `localhost` are not looked up, as their
/// address can change.
pub fn is_loopback(address: &str) -> bool {
    let host = address.rsplit_once(':').map_or(address, |(host, _)| host);
    let host = host.strip_prefix('[').and_then(|host| host.strip_suffix(']')).unwrap_or(host);
    host == "localhost" || host.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
}

/// Fails, with the reason, unless the address is `host:port` of one machine.
pub fn check_address(address: &str) -> Result<(), String> {
    let (host, port) = address.rsplit_once(':').unwrap_or_default();
    if host.is_empty() || !port.parse::<u16>().is_ok_and(|port| port > 0) {
        return Err(format!("{address:?} is not of the form host:port, with a port from 1 to 65535"));
    }
    if host.contains(['/', '@']) || host.contains(char::is_whitespace) || host.contains(':') && !host.starts_with('[') {
        return Err(format!("{address:?} is not of the form host:port: invalid host {host:?}"));
    }
    let bare = host.strip_prefix('[').and_then(|host| host.strip_suffix(']')).unwrap_or(host);
    match bare.parse::<IpAddr>() {
        Ok(ip) if ip.is_unspecified() => Err(format!("{address:?} is a wildcard address: name one specific address")),
        _ => Ok(()),
    }
}

/// The timeout for establishing a connection.
pub(crate) const CONNECT_TIMEOUT: Duration = Duration::from_millis(500);
/// How often an idle connection is probed, and how long the reply may take.
const KEEP_ALIVE: Duration = Duration::from_secs(2);
/// The maximum number of bytes in flight on a stream. Large, so that bulk transfers do not wait for window updates.
pub const STREAM_WINDOW_LEN: u32 = 8 << 20;
/// The maximum number of bytes in flight on a connection. Large enough that a few slow receivers do not block the other
/// streams.
pub const CONNECTION_WINDOW_LEN: u32 = 4 * STREAM_WINDOW_LEN;

/// How many calls each group may cancel on a connection before the peer reads any of them: two per deadline, until
/// keep-alive probes detect that the peer is gone.
const CANCELLED_CALLS_PER_GROUP: usize = 32;
/// How many cancelled calls a connection must tolerate, as all groups share it. Beyond this number HTTP/2 closes the
/// connection, and every other call on it fails. The usual limit is 20, which a stall of some hundred milliseconds
/// exceeds.
pub const CALLS_GIVEN_UP_MAX: usize = (GROUPS_MAX as usize + 1) * CANCELLED_CALLS_PER_GROUP;

/// The settings of every connection to a node, whatever transport it uses.
pub fn endpoint(scheme: &str, address: &str) -> io::Result<Endpoint> {
    let endpoint = Endpoint::from_shared(format!("{scheme}://{address}")).map_err(io::Error::other)?;
    Ok(endpoint
        // A late response to a cancelled call is not a protocol error. By default such responses are counted over a
        // connection's lifetime, and too many would close the connection.
        .http2_max_concurrent_reset_streams(CALLS_GIVEN_UP_MAX)
        .http2_max_local_error_reset_streams(None)
        .connect_timeout(CONNECT_TIMEOUT)
        .tcp_nodelay(true)
        .http2_keep_alive_interval(KEEP_ALIVE)
        .keep_alive_timeout(KEEP_ALIVE)
        .keep_alive_while_idle(true)
        .initial_connection_window_size(CONNECTION_WINDOW_LEN)
        .initial_stream_window_size(STREAM_WINDOW_LEN))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn address_requires_specific_host_and_port() {
        for good in ["127.0.0.1:7101", "[::1]:1", "node-1:65535", "localhost:7101"] {
            assert_eq!(check_address(good), Ok(()));
        }
        for (bad, says) in [
            ("", "host:port"),
            ("node-1", "host:port"),
            ("node-1:", "host:port"),
            (":7101", "host:port"),
            ("node-1:0", "from 1"),
            ("node-1:65536", "to 65535"),
            ("http://node-1:80", "invalid host"),
            ("a b:1", "invalid host"),
            ("::1:7101", "invalid host"),
            ("0.0.0.0:7101", "name one"),
            ("[::]:7101", "name one"),
        ] {
            let refused = check_address(bad).expect_err(bad);
            assert!(refused.contains(says), "{refused}");
        }
    }

    #[tokio::test]
    async fn plain_text_is_loopback_only() {
        for here in ["127.0.0.1:7101", "127.9.9.9:1", "[::1]:7101", "localhost:7101"] {
            assert!(is_loopback(here), "{here}");
            assert!(TcpConnector.channel(here).is_ok(), "{here}");
        }
        for there in ["0.0.0.0:7101", "10.0.0.1:7101", "[::]:7101", "[fe80::1]:1", "node-1:7101", "localhost.example:1"]
        {
            assert!(!is_loopback(there), "{there}");
            let refused = TcpConnector.channel(there).expect_err(there);
            assert_eq!(refused.kind(), io::ErrorKind::PermissionDenied, "{there}");
            assert!(InsecureConnector.channel(there).is_ok(), "{there}");
        }
    }
}
