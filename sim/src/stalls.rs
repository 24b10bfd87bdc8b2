//! Finds the connections that packet loss has stalled.
//!
//! turmoil does not retransmit. A connection that lost a segment therefore delivers nothing more, even after the link
//! has healed, until keep-alive probes close it.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, SocketAddr};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, Weak};
use std::time::Duration;

/// How long a stalled connection may stay open: the keep-alive interval and timeout of 2 s each, and a margin.
const STALL_MAX: Duration = Duration::from_millis(4_250);

/// The bytes that one end of a connection has written and read.
#[derive(Default)]
pub(crate) struct ByteCounts {
    pub(crate) written: AtomicU64,
    pub(crate) read: AtomicU64,
}

/// Which end of a connection a socket is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Side {
    Client,
    Server,
}

/// The addresses of a connection's client and server.
pub(crate) type Addresses = (SocketAddr, SocketAddr);

/// The connections to nodes. Clones share state.
#[derive(Clone, Default)]
pub(crate) struct Stalls(Arc<Mutex<Inner>>);

#[derive(Default)]
struct Inner {
    sockets: BTreeMap<(Addresses, Side), Weak<ByteCounts>>,
    suspects: BTreeMap<Addresses, Suspect>,
    /// The clients and servers between which a firewall drops everything.
    blocked: BTreeSet<(IpAddr, IpAddr)>,
}

/// A connection that was open when its link healed, with the bytes that each end had written by then.
struct Suspect {
    from_client: u64,
    from_server: u64,
    until: Duration,
}

impl Stalls {
    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.0.lock().expect("no holder of this lock panics")
    }

    /// Registers one end of a connection. It counts as open until the result is dropped.
    pub(crate) fn register(&self, addresses: Addresses, side: Side) -> Arc<ByteCounts> {
        let counts = Arc::default();
        self.lock().sockets.insert((addresses, side), Arc::downgrade(&counts));
        counts
    }

    /// Stalls all present and future connections from `client` to `server`.
    pub(crate) fn block(&self, client: IpAddr, server: IpAddr) {
        self.lock().blocked.insert((client, server));
    }

    pub(crate) fn is_blocked(&self, (client, server): Addresses) -> bool {
        self.lock().blocked.contains(&(client.ip(), server.ip()))
    }

    /// Records that a link has stopped losing packets.
    pub(crate) fn link_healed(&self, one: IpAddr, other: IpAddr, now: Duration) {
        let Inner { sockets, suspects, .. } = &mut *self.lock();
        sockets.retain(|_, counts| counts.strong_count() > 0);
        for &(addresses, _) in sockets.keys() {
            if [(one, other), (other, one)].contains(&(addresses.0.ip(), addresses.1.ip())) {
                let written = |side| {
                    let counts = sockets.get(&(addresses, side)).and_then(Weak::upgrade);
                    counts.map_or(0, |counts| counts.written.load(Ordering::Relaxed))
                };
                let from_client = written(Side::Client);
                let from_server = written(Side::Server);
                suspects.insert(addresses, Suspect { from_client, from_server, until: now + STALL_MAX });
            }
        }
    }

    /// The client and server of each connection that still lacks bytes from before its link healed.
    pub(crate) fn stalled(&self, now: Duration) -> BTreeSet<(IpAddr, IpAddr)> {
        let Inner { sockets, suspects, .. } = &mut *self.lock();
        suspects.retain(|addresses, suspect| {
            let read = |side| Some(sockets.get(&(*addresses, side))?.upgrade()?.read.load(Ordering::Relaxed));
            let Some(by_client) = read(Side::Client) else { return false };
            // If the server has closed the connection, its FIN may have been lost as well.
            let server_lacks_bytes = read(Side::Server).is_none_or(|by_server| by_server < suspect.from_client);
            (server_lacks_bytes || by_client < suspect.from_server) && now < suspect.until
        });
        suspects.keys().map(|(client, server)| (client.ip(), server.ip())).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CLIENT: IpAddr = IpAddr::V4(std::net::Ipv4Addr::new(192, 168, 0, 1));
    const SERVER: IpAddr = IpAddr::V4(std::net::Ipv4Addr::new(192, 168, 0, 2));

    /// A connection whose server has read 4 of the client's 10 bytes.
    fn connection() -> (Stalls, Arc<ByteCounts>, Arc<ByteCounts>) {
        let stalls = Stalls::default();
        let addresses = ((CLIENT, 50_000).into(), (SERVER, 7101).into());
        let client = stalls.register(addresses, Side::Client);
        let server = stalls.register(addresses, Side::Server);
        client.written.store(10, Ordering::Relaxed);
        server.read.store(4, Ordering::Relaxed);
        (stalls, client, server)
    }

    #[test]
    fn only_bytes_from_before_the_link_healed_count() {
        let (stalls, client, server) = connection();
        stalls.link_healed(CLIENT, IpAddr::from([192, 168, 0, 3]), Duration::ZERO);
        assert!(stalls.stalled(Duration::ZERO).is_empty(), "another link's fault is no excuse");
        stalls.link_healed(SERVER, CLIENT, Duration::ZERO);
        assert_eq!(stalls.stalled(Duration::ZERO), [(CLIENT, SERVER)].into());
        client.written.store(20, Ordering::Relaxed);
        server.read.store(10, Ordering::Relaxed);
        assert!(stalls.stalled(Duration::ZERO).is_empty());
    }

    #[test]
    fn lost_response_or_close_stalls_the_client() {
        let (stalls, _client, server) = connection();
        server.read.store(10, Ordering::Relaxed);
        stalls.link_healed(CLIENT, SERVER, Duration::ZERO);
        assert!(stalls.stalled(Duration::ZERO).is_empty());
        server.written.store(1, Ordering::Relaxed);
        stalls.link_healed(CLIENT, SERVER, Duration::ZERO);
        assert!(!stalls.stalled(Duration::ZERO).is_empty(), "the response is lost");
        drop(server);
        stalls.link_healed(CLIENT, SERVER, Duration::ZERO);
        assert!(!stalls.stalled(Duration::ZERO).is_empty(), "the FIN is lost");
    }

    #[test]
    fn stall_ends_when_the_client_closes_or_should_have_closed() {
        let (stalls, client, _server) = connection();
        stalls.link_healed(CLIENT, SERVER, Duration::ZERO);
        assert!(!stalls.stalled(STALL_MAX / 2).is_empty());
        assert!(stalls.stalled(STALL_MAX).is_empty());
        stalls.link_healed(CLIENT, SERVER, STALL_MAX);
        drop(client);
        assert!(stalls.stalled(STALL_MAX).is_empty());
    }
}
