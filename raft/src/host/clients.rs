//! Tracks the versions of this node's clients. A group is upgraded only to a level that all clients support: an older
//! gateway cannot handle new events, so its view of the seats would freeze.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use tokio::time::Instant;
use tonic::Request;
use vestibule_cluster::wire::{PROCESS_KEY, PROCESS_TIME_KEY, level_of};
use vestibule_engine::{Level, Timestamp};
use vestibule_proto::v1;

/// How long a certificate or a process counts as in use after a call. Gateways call every five seconds.
const CERTIFICATE_TTL: Duration = Duration::from_secs(12);
/// The maximum number of tracked certificates. Those that expire first are kept.
const CERTIFICATES_MAX: usize = 100;
/// The maximum number of tracked processes, and the maximum length of their self-description.
const PROCESSES_MAX: usize = 1_000;
const PROCESS_LEN_MAX: usize = 100;
/// A client's clock counts as wrong beyond this difference, which also has to cover the call's delay.
const CLOCK_DIFFERENCE_MAX_MS: u64 = 3_000;
/// The maximum number of reported wrong clocks, which travel in a response's metadata.
const WRONG_CLOCKS_MAX: usize = 8;

/// The clients of a node.
pub(crate) struct Clients {
    /// How long a disconnected client still limits the cluster's level.
    grace_period: Duration,
    /// The clients, grouped by the level that they support.
    by_level: Mutex<BTreeMap<Level, LevelClients>>,
    /// When each certificate was last used, by expiry and holder.
    certificates: Mutex<BTreeMap<(Timestamp, String), Instant>>,
    /// The last call of each process, by host, self-description and level.
    processes: Mutex<BTreeMap<(String, String, Level), LastCall>>,
}

struct LastCall {
    at: Instant,
    /// How far the caller's clock was ahead of this node's, if both are known.
    clock_ahead_ms: Option<i64>,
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
        Self {
            grace_period,
            by_level: Mutex::new(returning.into_iter().collect()),
            certificates: Mutex::default(),
            processes: Mutex::default(),
        }
    }

    /// Records the caller of a request if it describes itself, or is older than this program. Returns its host if it had
    /// not called recently. `now` is this node's time, if it trusts its clock.
    pub(crate) fn record_process<T>(
        &self,
        request: &Request<T>,
        program_level: Level,
        now: Option<Timestamp>,
    ) -> Option<String> {
        let said = request.metadata().get(PROCESS_KEY).and_then(|it| it.to_str().ok());
        let level = level_of(request);
        let said = said.filter(|it| it.len() <= PROCESS_LEN_MAX).or((level < program_level).then_some(""))?;
        let host = request.remote_addr().map_or_else(|| "an unknown address".to_owned(), |from| from.ip().to_string());
        let mut processes = self.processes.lock().expect("no holder of this lock panics");
        processes.retain(|_, call| call.at.elapsed() < CERTIFICATE_TTL);
        let key = (host.clone(), said.to_owned(), level);
        let has_room = processes.len() < PROCESSES_MAX || processes.contains_key(&key);
        let their_time = request.metadata().get(PROCESS_TIME_KEY).and_then(|it| it.to_str().ok()?.parse::<i64>().ok());
        let clock_ahead_ms = their_time.zip(now).map(|(theirs, own)| theirs.saturating_sub_unsigned(own.0));
        let call = LastCall { at: Instant::now(), clock_ahead_ms };
        (has_room && processes.insert(key, call).is_none()).then_some(host)
    }

    /// How far each wrong clock is ahead, by the role and host of its process.
    pub(crate) fn wrong_clocks(&self) -> BTreeMap<String, i64> {
        let processes = self.processes.lock().expect("no holder of this lock panics");
        let mut wrong = BTreeMap::new();
        for ((host, said, _), call) in processes.iter().filter(|(_, call)| call.at.elapsed() < CERTIFICATE_TTL) {
            if let Some(ahead_ms) = call.clock_ahead_ms
                && ahead_ms.unsigned_abs() > CLOCK_DIFFERENCE_MAX_MS
                && wrong.len() < WRONG_CLOCKS_MAX
            {
                let role = said.split(' ').next().unwrap_or_default();
                wrong.insert(format!("{role} process at {host}"), ahead_ms);
            }
        }
        wrong
    }

    /// The processes that have called recently.
    pub(crate) fn processes(&self) -> Vec<v1::ClientProcess> {
        let processes = self.processes.lock().expect("no holder of this lock panics");
        let recent = processes.iter().filter(|(_, call)| call.at.elapsed() < CERTIFICATE_TTL);
        let process = |((host, said, level_max), _): (&(String, String, Level), _)| {
            let mut words = said.splitn(3, ' ').map(str::to_owned);
            let [role, instance, version] = std::array::from_fn(|_| words.next().unwrap_or_default());
            v1::ClientProcess { role, host: host.clone(), instance, version, level_max: *level_max }
        };
        recent.map(process).collect()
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
        seen.connected += 1;
        seen.last = Instant::now();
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
            seen.connected -= 1;
            seen.last = Instant::now();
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
        let old = clients.connect(1);
        let same = clients.connect(1);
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
    async fn only_wrong_clocks_are_reported() {
        let clients = Clients::new(GRACE_PERIOD, false);
        for (process, time) in [("gateway 1 0.6.0", "3610000"), ("relay 2 0.6.0", "9000")] {
            let mut request = Request::new(());
            request.metadata_mut().insert(PROCESS_KEY, process.parse().unwrap());
            request.metadata_mut().insert(PROCESS_TIME_KEY, time.parse().unwrap());
            clients.record_process(&request, 6, Some(Timestamp(10_000)));
        }
        assert_eq!(clients.wrong_clocks(), [("gateway process at an unknown address".to_owned(), 3_600_000)].into());
    }

    #[tokio::test(start_paused = true)]
    async fn a_node_that_starts_again_waits_for_its_clients() {
        let clients = Clients::new(GRACE_PERIOD, true);
        assert_eq!(clients.level(), Some(1));
        tokio::time::advance(GRACE_PERIOD).await;
        assert_eq!(clients.level(), None);
    }
}
