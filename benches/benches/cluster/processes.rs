//! Runs nodes as separate processes, as in production, with their data on the build disk.

use std::fs;
use std::io::{self, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::time::{Duration, Instant};
use vestibule_cluster::GrpcCluster;
use vestibule_engine::GroupId;
use vestibule_proto::v1::GroupStatus;
use vestibule_raft::seams::TcpConnector;

/// The timeout for every wait.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(120);
/// The initial cluster size, and the number of voters per group.
pub(crate) const NODES: usize = 3;

/// A directory on the disk that holds the build, since `/tmp` is memory on some machines.
pub(crate) fn directory() -> tempfile::TempDir {
    let target = target_directory();
    fs::create_dir_all(&target).expect("the target directory can be made");
    tempfile::tempdir_in(target).expect("a temporary directory")
}

pub(crate) fn target_directory() -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).parent().expect("it is a folder of the target directory").to_owned()
}

/// Builds the shipped profile from this source tree, so that a stale one is never measured. The binary is copied, because
/// another build may replace it. Set `VESTIBULE_BINARY` to measure a different binary for comparison.
fn build(into: &Path, options: &[&str]) -> PathBuf {
    let copy = into.join("vestibule");
    if let Some(other) = std::env::var_os("VESTIBULE_BINARY") {
        fs::copy(other, &copy).expect("the binary can be copied");
        return copy;
    }
    let cargo = std::env::var("CARGO").unwrap_or_else(|_| "cargo".to_owned());
    let built = Command::new(cargo)
        .args(["build", "--profile", "dist", "--locked", "--quiet", "--package", "vestibule"])
        .args(options)
        .arg("--manifest-path")
        .arg(concat!(env!("CARGO_MANIFEST_DIR"), "/../Cargo.toml"))
        .arg("--target-dir")
        .arg(target_directory())
        .status();
    assert!(built.expect("cargo runs").success(), "the binary cannot be built");
    fs::copy(target_directory().join("dist/vestibule"), &copy).expect("the binary can be copied");
    copy
}

/// Runs a program and returns its output.
pub(crate) fn capture_output(command: &mut Command) -> String {
    let output = command.output().expect("the command runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("text").trim().to_owned()
}

fn with_log_filter(mut command: Command) -> Command {
    command.env("VESTIBULE_LOG", std::env::var("VESTIBULE_LOG").unwrap_or("error,openraft=off".to_owned()));
    command
}

/// Distinct, unused loopback addresses.
fn free_addresses(count: usize) -> Vec<SocketAddr> {
    let held: Vec<TcpListener> =
        (0..count).map(|_| TcpListener::bind("127.0.0.1:0").expect("loopback has free ports")).collect();
    held.iter().map(|listener| listener.local_addr().expect("the listener is bound")).collect()
}

/// The nodes of a cluster, killed when this is dropped.
pub(crate) struct Nodes {
    binary: PathBuf,
    addresses: Vec<SocketAddr>,
    metrics: Vec<SocketAddr>,
    groups: u32,
    /// Only a named node can replace itself. The others have fixed ids.
    is_named: bool,
    /// Whether the kernel kills the nodes when this process ends.
    is_tied: bool,
    /// Further options of `vestibule node`.
    options: Vec<String>,
    processes: Vec<Option<Child>>,
    // Dropped last: nodes that still run must not lose their files.
    root: tempfile::TempDir,
}

impl Drop for Nodes {
    fn drop(&mut self) {
        for id in 1..=self.processes.len() {
            self.kill(id);
        }
    }
}

impl Nodes {
    /// A new cluster with this many shard groups.
    pub(crate) fn start(groups: u32) -> Self {
        Self::built_with(groups, &[])
    }

    /// Starts a cluster from a binary with symbols.
    pub(crate) fn with_symbols(groups: u32) -> Self {
        Self::built_with(groups, &["--config", "profile.dist.package.vestibule.strip=false"])
    }

    /// Starts a cluster built with extra `cargo build` options.
    pub(crate) fn built_with(groups: u32, options: &[&str]) -> Self {
        let mut nodes = Self::prepare(groups, options);
        (1..=NODES).for_each(|id| nodes.run(id));
        nodes
    }

    /// Starts a cluster whose nodes end with the calling thread, even if this process is killed while they are suspended.
    /// Needs `setpriv` from util-linux.
    pub(crate) fn tied_to_this_process(groups: u32, options: Vec<String>) -> Self {
        let mut nodes = Self::prepare(groups, &[]);
        nodes.options = options;
        nodes.is_tied = true;
        (1..=NODES).for_each(|id| nodes.run(id));
        nodes
    }

    /// Starts a cluster of named nodes with one shard group, and with extra options for each node.
    pub(crate) fn named(options: Vec<String>) -> Self {
        let mut nodes = Self::prepare(1, &[]);
        nodes.is_named = true;
        nodes.options = options;
        (1..=NODES).for_each(|id| nodes.run(id));
        capture_output(nodes.command().args(["ctl", "init", "--nodes", &nodes.addresses()]));
        nodes
    }

    fn prepare(groups: u32, options: &[&str]) -> Self {
        let root = directory();
        let binary = build(root.path(), options);
        let mut addresses = free_addresses(2 * NODES);
        let metrics = addresses.split_off(NODES);
        let processes = (0..NODES).map(|_| None).collect();
        Self {
            binary,
            addresses,
            metrics,
            groups,
            is_named: false,
            is_tied: false,
            options: Vec::new(),
            processes,
            root,
        }
    }

    /// Starts one more node, which joins the cluster. Returns the id of its process.
    pub(crate) fn add(&mut self) -> u32 {
        let mut addresses = free_addresses(2);
        self.metrics.extend(addresses.pop());
        self.addresses.extend(addresses);
        self.processes.push(None);
        self.run(self.processes.len());
        self.pids().pop().expect("the node has just started")
    }

    /// Starts or restarts a node.
    pub(crate) fn run(&mut self, id: usize) {
        let founders = &self.addresses[..NODES];
        let mut command = self.command();
        if self.is_tied {
            command = with_log_filter(Command::new("setpriv"));
            command.args(["--pdeathsig", "KILL"]).arg(&self.binary);
        }
        command.args(["node", "--listen", &self.addresses[id - 1].to_string()]);
        if self.is_named {
            command.args(["--name", &format!("node-{id}"), "--seeds", &self.addresses()]);
        } else if id <= NODES {
            let peers: Vec<String> = (1..).zip(founders).map(|(id, at)| format!("{id}={at}")).collect();
            command.args(["--id", &id.to_string(), "--peers", &peers.join(",")]);
        } else {
            let seeds: Vec<String> = founders.iter().map(ToString::to_string).collect();
            command.args(["--id", &id.to_string(), "--join", &seeds.join(",")]);
        }
        command.args(["--groups", &self.groups.to_string()]).args(&self.options);
        command.args(["--metrics", &self.metrics[id - 1].to_string()]).arg("--data").arg(self.data(id));
        self.processes[id - 1] = Some(command.stdout(Stdio::null()).spawn().expect("the binary starts"));
    }

    /// `kill -9`; returns once the process is gone.
    pub(crate) fn kill(&mut self, id: usize) {
        if let Some(mut process) = self.processes[id - 1].take() {
            process.kill().expect("the process can be killed");
            process.wait().expect("the process exits");
        }
    }

    /// The ids of the processes.
    pub(crate) fn pids(&self) -> Vec<u32> {
        self.processes.iter().flatten().map(Child::id).collect()
    }

    /// Where a node keeps its data.
    pub(crate) fn data(&self, id: usize) -> PathBuf {
        self.root.path().join(format!("node{id}"))
    }

    /// A directory beside the nodes', on the same disk.
    pub(crate) fn beside(&self) -> &Path {
        self.root.path()
    }

    /// The binary that is measured.
    pub(crate) fn command(&self) -> Command {
        with_log_filter(Command::new(&self.binary))
    }

    /// The node addresses, formatted for `--nodes`.
    pub(crate) fn addresses(&self) -> String {
        self.addresses.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
    }

    /// A client configured with all nodes.
    pub(crate) fn client(&self) -> Arc<GrpcCluster> {
        GrpcCluster::new(self.addresses.iter().map(ToString::to_string).collect(), Arc::new(TcpConnector))
    }

    /// The node that reports itself as the leader of a group.
    pub(crate) async fn leader(&self, client: &GrpcCluster, group: GroupId) -> usize {
        let deadline = Instant::now() + TIMEOUT;
        loop {
            for (id, address) in (1..).zip(&self.addresses) {
                let Ok(status) = client.status(&address.to_string(), Duration::from_secs(1)).await else { continue };
                if status.groups.iter().any(|entry| entry.group == group.0 && entry.leader == status.node) {
                    return id;
                }
            }
            assert!(Instant::now() < deadline, "{group} has no leader");
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }

    /// Waits until every running node hosts its groups, each with a leader and no unapplied entries.
    pub(crate) async fn settle(&self, client: &GrpcCluster) {
        self.wait(client, 0).await;
    }

    /// Waits for the nodes to catch up under load, allowing a few entries in flight.
    pub(crate) async fn caught_up(&self, client: &GrpcCluster) {
        self.wait(client, 20).await;
    }

    async fn wait(&self, client: &GrpcCluster, lag_max: u64) {
        let deadline = Instant::now() + TIMEOUT;
        while !self.is_settled(client, lag_max).await {
            assert!(Instant::now() < deadline, "the groups do not settle");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    /// Whether every running node votes in all groups, and lacks at most `lag_max` entries. Only three nodes can.
    pub(crate) async fn is_settled(&self, client: &GrpcCluster, lag_max: u64) -> bool {
        for (address, _) in self.addresses.iter().zip(&self.processes).filter(|(_, process)| process.is_some()) {
            let Ok(status) = client.status(&address.to_string(), Duration::from_secs(1)).await else { return false };
            let is_settled = |group: &GroupStatus| {
                let lags = group.followers.iter().map(|it| group.last_log_index.saturating_sub(it.matched_index));
                group.leader != 0
                    && group.voters.len() == NODES
                    && group.voters.contains(&status.node)
                    && group.last_log_index <= group.applied_index + lag_max
                    && lags.max().unwrap_or(0) <= lag_max
            };
            if status.groups.len() <= self.groups as usize || !status.groups.iter().all(is_settled) {
                return false;
            }
        }
        true
    }

    /// A metric of a node, summed over its groups.
    pub(crate) fn metric(&self, id: usize, name: &str) -> f64 {
        let text = get(self.metrics[id - 1], "/metrics").expect("the node serves its figures");
        let is_it =
            |line: &&str| line.strip_prefix(name).is_some_and(|rest| rest.starts_with(' ') || rest.starts_with('{'));
        let value = |line: &str| line.rsplit(' ').next().and_then(|value| value.parse::<f64>().ok()).unwrap_or(0.0);
        text.lines().filter(is_it).map(value).sum()
    }
}

/// Sends a GET request and returns the response body.
pub(crate) fn get(address: SocketAddr, path: &str) -> io::Result<String> {
    let mut stream = TcpStream::connect(address)?;
    stream.set_read_timeout(Some(Duration::from_secs(5)))?;
    write!(stream, "GET {path} HTTP/1.1\r\nHost: {address}\r\nConnection: close\r\n\r\n")?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer)?;
    Ok(answer)
}

/// CPU time that a process has used so far, in user space and in the kernel.
pub(crate) fn cpu_time(pid: u32) -> Duration {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat")).expect("the process runs, on Linux");
    let (_, fields) = stat.rsplit_once(')').expect("the process name is in parentheses");
    let ticks: u64 = fields.split_whitespace().skip(11).take(2).map(|ticks| ticks.parse().unwrap_or(0)).sum();
    // Linux reports CPU time to user space in ticks of 10 ms.
    Duration::from_millis(ticks * 10)
}

/// The memory usage of a process, in bytes.
pub(crate) fn memory(pid: u32) -> f64 {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).expect("the process is running on Linux");
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:")).expect("the status has a VmRSS line");
    let kib: f64 = line.trim().trim_end_matches("kB").trim().parse().expect("a number");
    kib * 1_024.0
}

/// Bytes on disk under a directory.
pub(crate) fn disk_use(directory: &Path) -> u64 {
    let Ok(entries) = fs::read_dir(directory) else { return 0 };
    let sizes = entries.flatten().map(|entry| match entry.metadata() {
        Ok(meta) if meta.is_dir() => disk_use(&entry.path()),
        Ok(meta) => meta.blocks() * 512,
        // Files may be deleted during the scan.
        Err(_) => 0,
    });
    sizes.sum()
}

/// Measures a 240-byte write plus `fdatasync` on the disk that holds `directory`. Returns the sorted latencies.
pub(crate) fn bare_syncs(directory: &Path, count: usize) -> Vec<Duration> {
    use std::os::unix::fs::FileExt;
    let path = directory.join("bare");
    let file = fs::File::create(&path).expect("a file");
    file.write_all_at(&vec![0; 1 << 20], 0).expect("the file can be filled");
    file.sync_all().expect("the file can be synced");
    let mut times: Vec<Duration> = (0..count)
        .map(|number| {
            let begun = Instant::now();
            file.write_all_at(&[7; 240], (number as u64 * 240) % (1 << 19)).expect("the file can be written");
            file.sync_data().expect("the file can be synced");
            begun.elapsed()
        })
        .collect();
    fs::remove_file(path).expect("the file exists");
    times.sort_unstable();
    times
}
