//! Tracks the versions of this node's clients. A group is upgraded only to a level that all clients support: an older
//! gateway cannot handle new events, so its view of the seats would freeze.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{Level, Timestamp};

/// How long a certificate counts as in use after a call. Gateways call every five seconds.
const CERTIFICATE_TTL: Duration = Duration::from_secs(12);
/// The maximum number of tracked certificates. Those that expire first are kept.
const CERTIFICATES_MAX: usize = 100;

/// The clients of a node.
pub(crate) struct Clients {
    /// How long a disconnected client still limits the cluster's level.
    grace_period: Duration,
    /// The clients, grouped by the level that they support.
    by_level: Mutex<BTreeMap<Level, LevelClients>>,
    /// When each certificate was last used, by expiry and holder.
    certificates: Mutex<BTreeMap<(Timestamp, String), Instant>>,
}

/// The clients that support the same level.
struct LevelClients {
    connected: usize,
    /// When the last of them connected or disconnected.
    last: Instant,
}

impl Clients {
    /// Creates an empty tracker. If `has_served` is set, clients from before a restart may reconnect, and could be of
    /// any version.
    pub(crate) fn new(grace_period: Duration, has_served: bool) -> Self {
        let returning = has_served.then(|| (1, LevelClients { connected: 0, last: Instant::now() }));
        Self { grace_period, by_level: Mutex::new(returning.into_iter().collect()), certificates: Mutex::default() }
    }

    /// The expiry and holder of each certificate in use, including the current `caller`'s.
    pub(crate) fn certificates(&self, caller: Option<(Timestamp, String)>) -> Vec<(Timestamp, String)> {
        let mut certificates = self.certificates.lock().expect("no holder of this lock panics");
        certificates.retain(|_, used| used.elapsed() < CERTIFICATE_TTL);
        certificates.extend(caller.map(|caller| (caller, Instant::now())));
        if certificates.len() > CERTIFICATES_MAX {
            certificates.pop_last();
        }
        certificates.keys().cloned().collect()
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<Level, LevelClients>> {
        self.by_level.lock().expect("no holder of this lock panics")
    }

    /// Registers a client of this `level` until the returned guard is dropped and the grace period has passed.
    pub(crate) fn connect(self: &Arc<Self>, level: Level) -> ConnectionGuard {
        let mut seen = self.lock();
        let seen = seen.entry(level).or_insert(LevelClients { connected: 0, last: Instant::now() });
        (seen.connected, seen.last) = (seen.connected + 1, Instant::now());
        ConnectionGuard { clients: self.clone(), level }
    }

    /// The level that all clients support; `None` if there are none.
    pub(crate) fn level(&self) -> Option<Level> {
        let mut seen = self.lock();
        seen.retain(|_, seen| seen.connected > 0 || seen.last.elapsed() < self.grace_period);
        seen.keys().next().copied()
    }
}

/// A client that is connected.
pub(crate) struct ConnectionGuard {
    clients: Arc<Clients>,
    level: Level,
}

impl Drop for ConnectionGuard {
    fn drop(&mut self) {
        if let Some(seen) = self.clients.lock().get_mut(&self.level) {
            (seen.connected, seen.last) = (seen.connected - 1, Instant::now());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GRACE_PERIOD: Duration = Duration::from_secs(15);

    #[tokio::test(start_paused = true)]
    async fn the_oldest_client_counts_and_is_remembered_for_a_while() {
        let clients = Arc::new(Clients::new(GRACE_PERIOD, false));
        assert_eq!(clients.level(), None);
        let new = clients.connect(2);
        let (old, same) = (clients.connect(1), clients.connect(1));
        assert_eq!(clients.level(), Some(1));
        drop(old);
        tokio::time::advance(GRACE_PERIOD).await;
        assert_eq!(clients.level(), Some(1), "another client keeps the level at 1");
        drop(same);
        tokio::time::advance(GRACE_PERIOD / 2).await;
        assert_eq!(clients.level(), Some(1), "a client that may reconnect still counts");
        tokio::time::advance(GRACE_PERIOD / 2).await;
        assert_eq!(clients.level(), Some(2));
        drop(new);
        tokio::time::advance(GRACE_PERIOD).await;
        assert_eq!(clients.level(), None);
    }

    #[tokio::test(start_paused = true)]
    async fn a_node_that_starts_again_waits_for_its_clients() {
        let clients = Clients::new(GRACE_PERIOD, true);
        assert_eq!(clients.level(), Some(1));
        tokio::time::advance(GRACE_PERIOD).await;
        assert_eq!(clients.level(), None);
    }
}
