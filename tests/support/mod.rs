//! Test support: runs the binary as a user would, and manages the processes.

#![allow(dead_code, reason = "each test file uses a part of this")]

pub(crate) mod command_line;
mod named;
mod process;
pub(crate) mod relay;
pub(crate) mod released;
mod replacement;
mod status;

pub(crate) use process::Process;

use serde_json::Value;
use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// The timeout for every wait in a test.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(120);

/// The number of shard groups in a test cluster.
pub(crate) const GROUPS: u64 = 4;

/// How many lines of each node's log are printed when a test fails.
const LOG_LINES_ON_FAILURE: usize = 60;

static SERIAL_LOCK: Mutex<()> = Mutex::new(());

/// Runs the tests of a file one at a time: for tests that start several processes and measure times.
pub(crate) fn run_serially() -> MutexGuard<'static, ()> {
    SERIAL_LOCK.lock().unwrap_or_else(PoisonError::into_inner)
}

/// How often a test repeats its faults: `in_full` times under `just chaos`, otherwise `usually` times.
pub(crate) fn repetitions(usually: usize, in_full: usize) -> usize {
    match std::env::var("VESTIBULE_CHAOS") {
        Ok(how) if how == "full" => in_full,
        Ok(how) => panic!("VESTIBULE_CHAOS is {how:?}; it can be \"full\""),
        Err(_) => usually,
    }
}

/// The binary under test. `VESTIBULE_TEST_BINARY` at build time names another, such as an optimised one.
pub(crate) const PROGRAM: &str = match option_env!("VESTIBULE_TEST_BINARY") {
    Some(path) => path,
    None => env!("CARGO_BIN_EXE_vestibule"),
};

/// The binary with the given arguments.
pub(crate) fn vestibule(args: &[&str]) -> Command {
    vestibule_of(Path::new(PROGRAM), args)
}

/// The binary of another version with the given arguments.
pub(crate) fn vestibule_of(program: &Path, args: &[&str]) -> Command {
    let mut command = Command::new(program);
    command.args(args).env("VESTIBULE_LOG", "error,openraft=off").stderr(Stdio::piped());
    command
}

/// The binary in a network namespace. The child process is the binary itself.
pub(crate) fn vestibule_in(namespace: &str, args: &[&str]) -> Command {
    let mut command = Command::new("ip");
    command.args(["netns", "exec", namespace, PROGRAM]).args(args);
    command.env("VESTIBULE_LOG", "error,openraft=off").stderr(Stdio::piped());
    command
}

/// The binary with a delay before every sync. The child process is the binary itself, traced by `strace`.
pub(crate) fn vestibule_with_slow_disk(delay: Duration, args: &[&str]) -> Command {
    let mut command = Command::new("strace");
    command.args(["-D", "-f", "--seccomp-bpf", "-qq", "-o", "/dev/null", "-e", "signal=none"]);
    command.args(["-e", "trace=fsync,fdatasync,sync_file_range", "-e"]);
    command.arg(format!("inject=fsync,fdatasync,sync_file_range:delay_enter={}", delay.as_micros()));
    command.arg(PROGRAM).args(args).env("VESTIBULE_LOG", "error,openraft=off").stderr(Stdio::piped());
    command
}

/// Unused loopback addresses.
pub(crate) fn free_addresses(count: usize) -> Vec<SocketAddr> {
    (0..count).map(|_| SocketAddr::from(([127, 0, 0, 1], vestibule_servers::free_port()))).collect()
}

/// How a node gets into the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Origin {
    /// The node bootstraps the cluster with the other founders.
    Founder,
    /// The node joins through the founders.
    Joins,
    /// The node starts without peers and waits to be added.
    Waits,
    /// The node is called `node-N`, and gets its id from the cluster. Seeds found the cluster at `ctl init`.
    Named { is_seed: bool },
}

/// A cluster whose nodes and gateways are separate processes.
pub(crate) struct Cluster {
    node_addresses: Vec<SocketAddr>,
    origins: Vec<Origin>,
    http_addresses: Vec<SocketAddr>,
    metrics_addresses: Vec<SocketAddr>,
    /// The log filter of nodes, if they write logs.
    node_log: Option<String>,
    nodes: Vec<Option<Process>>,
    gateways: Vec<Process>,
    /// Where the certificates are, if there are any.
    certificates: Option<PathBuf>,
    name: String,
    /// See [`Self::use_seeds_from`].
    first_seed: Option<usize>,
    /// The initial number of shard groups.
    groups: u64,
    /// Extra arguments for every node.
    extra_node_args: Vec<String>,
    /// Extra arguments for every gateway.
    extra_gateway_args: &'static [&'static str],
    /// The network namespace of each node, if nodes have their own.
    namespaces: Vec<String>,
    /// The program that nodes and gateways are started with.
    program: PathBuf,
    /// Where nodes keep their data, if that is not below `root`.
    data_root: Option<PathBuf>,
    // Dropped last: nodes that still run must not lose their files.
    root: tempfile::TempDir,
}

impl Drop for Cluster {
    fn drop(&mut self) {
        // The logs are removed with the directory, so the output is all that is left to explain a failure.
        if std::thread::panicking() && self.node_log.is_some() {
            for id in 1..=self.nodes.len() {
                let log = std::fs::read_to_string(self.node_log(id)).unwrap_or_default();
                let lines: Vec<&str> = log.lines().collect();
                let last = &lines[lines.len().saturating_sub(LOG_LINES_ON_FAILURE)..];
                eprintln!("the last of node {id}'s log:\n{}", last.join("\n"));
            }
        }
    }
}

impl Cluster {
    /// Starts gateways first and nodes after them: the order must not matter.
    pub(crate) fn start(nodes: usize, gateways: usize) -> Self {
        Self::start_with(nodes, gateways, false)
    }

    /// Starts a cluster of another version, with extra node arguments.
    pub(crate) fn start_version(program: &Path, nodes: usize, gateways: usize, more: &[&str]) -> Self {
        let mut cluster = Self::prepare(nodes, gateways);
        cluster.program = program.into();
        cluster.extra_node_args = more.iter().map(|&arg| arg.to_owned()).collect();
        cluster.start_all();
        cluster
    }

    /// Starts a cluster with the given number of shard groups.
    pub(crate) fn start_with_groups(program: &Path, nodes: usize, gateways: usize, groups: u64) -> Self {
        let mut cluster = Self::prepare(nodes, gateways);
        cluster.program = program.into();
        cluster.groups = groups;
        cluster.start_all();
        cluster
    }

    /// Starts a cluster with mutual TLS, creating the certificates as a user would.
    pub(crate) fn start_secured(nodes: usize, gateways: usize) -> Self {
        Self::start_with(nodes, gateways, true)
    }

    /// Starts a node and a gateway, and returns the gateway's public URL on `localhost`. Browsers do not create
    /// passkeys for `127.0.0.1`.
    pub(crate) fn start_at_localhost() -> (Self, String) {
        let mut cluster = Self::prepare(1, 1);
        let site = format!("http://localhost:{}", cluster.http_address().port());
        cluster.extra_gateway_args = vec!["--sandbox-payments", "--public-url", site.clone().leak()].leak();
        cluster.start_all();
        (cluster, site)
    }

    /// Starts nodes and a gateway that allows webhook endpoints on loopback.
    pub(crate) fn start_for_webhooks(nodes: usize) -> Self {
        let mut cluster = Self::prepare(nodes, 1);
        cluster.extra_gateway_args = &["--sandbox-payments", "--webhook-hosts", "127.0.0.1"];
        cluster.start_all();
        cluster
    }

    /// Restores a new cluster from a backup, with one gateway.
    pub(crate) fn restore(backup: &Path, name: &str, nodes: usize) -> Self {
        Self::restore_with(backup, name, nodes, &[])
    }

    /// Like [`Self::restore`], with extra options for `ctl restore`.
    pub(crate) fn restore_with(backup: &Path, name: &str, nodes: usize, more: &[&str]) -> Self {
        Self::restore_version(Path::new(PROGRAM), backup, name, nodes, more)
    }

    /// Like [`Self::restore_with`], with another version's binary.
    pub(crate) fn restore_version(program: &Path, backup: &Path, name: &str, nodes: usize, more: &[&str]) -> Self {
        let mut cluster = Self::prepare(nodes, 1);
        cluster.program = program.into();
        cluster.name = name.to_owned();
        let peers = cluster.peers();
        for id in 1..=nodes {
            let data = cluster.node_data(id);
            let id = id.to_string();
            let args = ["ctl", "restore", "--from", text(backup), "--data", text(&data), "--id", &id];
            let output = vestibule_of(program, &args)
                .args(["--peers", &peers, "--cluster", name])
                .args(more)
                .output()
                .expect("the command runs");
            assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        }
        cluster.start_all();
        cluster
    }

    fn start_with(nodes: usize, gateways: usize, is_secured: bool) -> Self {
        let mut cluster = Self::prepare(nodes, gateways);
        if is_secured {
            cluster.certificates = Some(cluster.root.path().join("certs"));
            cluster.issue_certificates(1..=nodes);
        }
        cluster.start_all();
        cluster
    }

    /// Issues certificates for these nodes, and for the gateway and the operator if missing.
    fn issue_certificates(&self, nodes: std::ops::RangeInclusive<usize>) {
        let ids: Vec<String> = nodes.flat_map(|id| ["--node".to_owned(), self.identity(id)]).collect();
        let mut args = vec!["ctl", "certs", text(self.certificates()), "--gateway", "--operator"];
        args.extend(ids.iter().map(String::as_str));
        assert!(vestibule(&args).stdout(Stdio::null()).status().expect("the binary runs").success());
    }

    /// Starts nodes and a gateway. The nodes write JSON logs with this filter.
    pub(crate) fn start_logging(nodes: usize, filter: &str) -> Self {
        let mut cluster = Self::prepare(nodes, 1);
        cluster.node_log = Some(filter.to_owned());
        cluster.start_all();
        cluster
    }

    /// Where a node writes its log.
    pub(crate) fn node_log(&self, id: usize) -> PathBuf {
        self.root.path().join(format!("node{id}.log"))
    }

    /// Where a node serves its metrics.
    pub(crate) fn metrics_address(&self, id: usize) -> SocketAddr {
        self.metrics_addresses[id - 1]
    }

    /// Where the first gateway listens.
    pub(crate) fn http_address(&self) -> SocketAddr {
        self.http_addresses[0]
    }

    /// Enables JSON logs with this filter for nodes started from now on.
    pub(crate) fn log_nodes(&mut self, filter: &str) {
        self.node_log = Some(filter.to_owned());
    }

    /// Starts only the gateways. Nodes started later get the extra arguments `more`.
    pub(crate) fn without_nodes(nodes: usize, gateways: usize, more: &[&str]) -> Self {
        let mut cluster = Self::prepare(nodes, gateways);
        cluster.extra_node_args = more.iter().map(|&arg| arg.to_owned()).collect();
        cluster.start_gateways();
        cluster
    }

    /// Starts a gateway, and nodes that have a network namespace each; the nodes are to listen at the given addresses.
    pub(crate) fn in_namespaces(namespaces: Vec<String>, addresses: Vec<SocketAddr>) -> Self {
        let mut cluster = Self::prepare(namespaces.len(), 1);
        cluster.namespaces = namespaces;
        cluster.node_addresses = addresses;
        cluster.start_all();
        cluster
    }

    /// Like [`Self::without_nodes`], with the nodes' data in another directory.
    pub(crate) fn with_data_at(nodes: usize, gateways: usize, data: PathBuf) -> Self {
        let mut cluster = Self::prepare(nodes, gateways);
        cluster.data_root = Some(data);
        cluster.start_gateways();
        cluster
    }

    /// Starts a cluster whose gateways have these arguments in place of `--sandbox-payments`.
    pub(crate) fn start_with_gateway_args(nodes: usize, gateways: usize, args: &'static [&'static str]) -> Self {
        let mut cluster = Self::prepare(nodes, gateways);
        cluster.extra_gateway_args = args;
        cluster.start_all();
        cluster
    }

    fn start_all(&mut self) {
        self.start_gateways();
        for id in (1..=self.nodes.len()).rev() {
            self.start_node(id);
        }
    }

    /// Configures a cluster without starting any process.
    fn prepare(nodes: usize, gateways: usize) -> Self {
        let mut addresses = free_addresses(2 * nodes + gateways);
        let http_addresses = addresses.split_off(2 * nodes);
        let metrics_addresses = addresses.split_off(nodes);
        let root = tempfile::tempdir().expect("a temporary directory");
        Self {
            root,
            node_addresses: addresses,
            origins: vec![Origin::Founder; nodes],
            http_addresses,
            metrics_addresses,
            node_log: None,
            nodes: (0..nodes).map(|_| None).collect(),
            gateways: Vec::new(),
            certificates: None,
            name: "vestibule".to_owned(),
            first_seed: None,
            groups: GROUPS,
            extra_node_args: Vec::new(),
            extra_gateway_args: &["--sandbox-payments"],
            namespaces: Vec::new(),
            program: PROGRAM.into(),
            data_root: None,
        }
    }

    pub(crate) fn start_gateways(&mut self) {
        self.gateways = self.http_addresses.iter().map(|http| self.gateway_at(*http)).collect();
    }

    /// Kills all gateways.
    pub(crate) fn kill_gateways(&mut self) {
        self.gateways.clear();
    }

    fn gateway_at(&self, http: SocketAddr) -> Process {
        let http = http.to_string();
        let nodes = self.node_list();
        let security = self.tls_args("gateway");
        let mut args = vec!["gateway", "--http", &http, "--nodes", &nodes];
        args.extend(self.extra_gateway_args);
        args.extend(security.iter().map(String::as_str));
        Process::spawn("gateway", vestibule_of(&self.program, &args))
    }

    /// Stops a gateway gracefully, which must succeed, and starts it again.
    pub(crate) fn restart_gateway(&mut self, number: usize) {
        let gateway = &mut self.gateways[number - 1];
        gateway.signal("TERM");
        let status = gateway.wait();
        assert!(status.success(), "gateway {number}: {status}");
        self.gateways[number - 1] = self.gateway_at(self.http_addresses[number - 1]);
    }

    /// From now on, nodes are started with these extra arguments.
    pub(crate) fn use_node_args(&mut self, args: &[&str]) {
        self.extra_node_args = args.iter().map(|&arg| arg.to_owned()).collect();
    }

    /// From now on, nodes and gateways are started with this program.
    pub(crate) fn use_program(&mut self, program: &Path) {
        self.program = program.into();
    }

    /// Where the certificates are.
    pub(crate) fn certificates(&self) -> &Path {
        self.certificates.as_deref().expect("the cluster was started with certificates")
    }

    /// A node's address.
    pub(crate) fn node_address(&self, id: usize) -> String {
        self.node_addresses[id - 1].to_string()
    }

    /// The TLS options for authenticating as `who`.
    pub(crate) fn tls_args(&self, who: &str) -> Vec<String> {
        let Some(directory) = &self.certificates else {
            // The addresses are not loopback ones, but still on this machine.
            let is_plain = !self.namespaces.is_empty();
            return is_plain.then(|| "--insecure-plaintext".to_owned()).into_iter().collect();
        };
        let file = |name: String| text(&directory.join(name)).to_owned();
        let options = [("--tls-ca", "ca.pem".to_owned()), ("--tls-cert", format!("{who}.pem"))];
        let options = options.into_iter().chain([("--tls-key", format!("{who}.key"))]);
        options.flat_map(|(option, name)| [option.to_owned(), file(name)]).collect()
    }

    /// A `vestibule ctl` command for this cluster, with the given arguments and the operator's certificate.
    pub(crate) fn ctl(&self, args: &[&str]) -> Command {
        self.ctl_of(Path::new(PROGRAM), args)
    }

    /// Like [`Self::ctl`], with another version's binary.
    pub(crate) fn ctl_of(&self, program: &Path, args: &[&str]) -> Command {
        let mut command = vestibule_of(program, &["ctl"]);
        command.args(args).args(["--nodes", &self.node_list()]).args(self.tls_args("operator"));
        command
    }

    /// The initial nodes' addresses, formatted for `--nodes`. Clients discover later nodes through them.
    pub(crate) fn node_list(&self) -> String {
        let first = self.founders().map(|(_, address)| address);
        let asked: Vec<_> = match self.first_seed {
            Some(id) => self.node_addresses[id - 1..].iter().collect(),
            None => first.collect(),
        };
        asked.into_iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
    }

    /// Makes `ctl` and new gateways use only the nodes numbered `id` and higher as seeds.
    pub(crate) fn use_seeds_from(&mut self, id: usize) {
        self.first_seed = Some(id);
    }

    fn founders(&self) -> impl Iterator<Item = (usize, &SocketAddr)> {
        let all = (1..).zip(&self.node_addresses).zip(&self.origins);
        all.filter(|(_, origin)| matches!(origin, Origin::Founder | Origin::Named { is_seed: true }))
            .map(|(node, _)| node)
    }

    /// Starts one more node, with a certificate if the others have one, and returns its number.
    pub(crate) fn start_another(&mut self, origin: Origin) -> usize {
        let mut addresses = free_addresses(2);
        self.metrics_addresses.extend(addresses.pop());
        self.node_addresses.extend(addresses);
        self.origins.push(origin);
        self.nodes.push(None);
        let id = self.nodes.len();
        if self.certificates.is_some() {
            self.issue_certificates(id..=id);
        }
        self.start_node(id);
        id
    }

    /// The gateways' URLs.
    pub(crate) fn urls(&self) -> Vec<String> {
        self.http_addresses.iter().map(|address| format!("http://{address}")).collect()
    }

    /// Where a node keeps its data.
    pub(crate) fn node_data(&self, id: usize) -> PathBuf {
        self.data_root.as_deref().unwrap_or(self.root.path()).join(format!("node{id}"))
    }

    /// Starts a node, for the first time or again.
    pub(crate) fn start_node(&mut self, id: usize) {
        self.start_node_with(id, &[]);
    }

    /// Starts a node with extra arguments.
    pub(crate) fn start_node_with(&mut self, id: usize, more: &[&str]) {
        let mut args = self.node_args(id);
        args.extend(more.iter().map(|&arg| arg.to_owned()));
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        let command = match self.namespaces.get(id - 1) {
            Some(namespace) => vestibule_in(namespace, &args),
            None => vestibule_of(&self.program, &args),
        };
        self.spawn_node(id, command);
    }

    /// Starts a node with a delay before every disk sync.
    pub(crate) fn start_node_with_slow_disk(&mut self, id: usize, delay: Duration) {
        let args = self.node_args(id);
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        self.spawn_node(id, vestibule_with_slow_disk(delay, &args));
    }

    fn spawn_node(&mut self, id: usize, mut command: Command) {
        if let Some(filter) = &self.node_log {
            let file = std::fs::File::options().create(true).append(true).open(self.node_log(id)).expect("a file");
            command.env("VESTIBULE_LOG", filter).env("VESTIBULE_LOG_FORMAT", "json").stderr(file);
        }
        self.nodes[id - 1] = Some(Process::spawn(&format!("node {id}"), command));
    }

    /// Starts a node that must refuse to start. Returns its error output.
    pub(crate) fn start_expecting_failure(&self, id: usize) -> String {
        let args = self.node_args(id);
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        let output = vestibule_of(&self.program, &args).output().expect("the binary runs");
        assert!(!output.status.success());
        String::from_utf8(output.stderr).expect("text")
    }

    fn peers(&self) -> String {
        let peers: Vec<String> = self.founders().map(|(id, at)| format!("{id}={at}")).collect();
        peers.join(",")
    }

    fn node_args(&self, id: usize) -> Vec<String> {
        let listen = self.node_addresses[id - 1].to_string();
        let data = self.node_data(id);
        let groups = self.groups.to_string();
        let args = ["node", "--listen", &listen, "--data", text(&data), "--groups", &groups];
        let mut args: Vec<String> = args.map(str::to_owned).into();
        args.extend([if self.is_named(id) { "--name" } else { "--id" }.to_owned(), self.identity(id)]);
        match self.origins[id - 1] {
            Origin::Named { .. } => args.extend(["--seeds".to_owned(), self.node_list()]),
            Origin::Founder => args.extend(["--peers".to_owned(), self.peers()]),
            Origin::Joins => args.extend(["--join".to_owned(), self.node_list()]),
            Origin::Waits => {}
        }
        args.extend(["--cluster".to_owned(), self.name.clone()]);
        args.extend(["--metrics".to_owned(), self.metrics_addresses[id - 1].to_string()]);
        args.extend(self.tls_args(&format!("node-{id}")));
        args.extend(self.extra_node_args.iter().cloned());
        args
    }

    /// Kills a node with SIGKILL.
    pub(crate) fn kill_node(&mut self, id: usize) {
        self.nodes[id - 1].take().expect("the node is running").kill();
    }

    /// The process of a running node.
    pub(crate) fn node(&mut self, id: usize) -> &mut Process {
        self.nodes[id - 1].as_mut().expect("the node is running")
    }

    /// Stops a node gracefully, which must succeed.
    pub(crate) fn stop_node(&mut self, id: usize) {
        let mut node = self.nodes[id - 1].take().expect("the node is running");
        node.signal("TERM");
        let status = node.wait();
        assert!(status.success(), "node {id}: {status}");
    }

    /// Waits for a node to exit by itself, and returns its exit status.
    pub(crate) fn wait_for_node_exit(&mut self, id: usize) -> ExitStatus {
        self.nodes[id - 1].take().expect("the node is running").wait()
    }

    /// Kills all nodes and gateways with SIGKILL, and restarts them.
    pub(crate) fn kill_all_and_restart(&mut self) {
        for id in 1..=self.nodes.len() {
            self.kill_node(id);
        }
        for gateway in &mut self.gateways {
            gateway.kill();
        }
        self.gateways.clear();
        for id in 1..=self.nodes.len() {
            self.start_node(id);
        }
        self.start_gateways();
    }

    /// An organiser's token, as soon as the cluster answers.
    pub(crate) fn token(&self) -> String {
        eventually("the cluster gives out a token", || {
            let output = self.ctl(&["token"]).output().expect("the binary runs");
            output.status.success().then(|| String::from_utf8(output.stdout).expect("text").trim().to_owned())
        })
    }

    /// Sends a request under `/api/v1` that must succeed, retrying on 503. Returns the response body, or `null` if it
    /// is empty.
    pub(crate) fn call(&self, token: &str, method: &str, path: &str, body: &Value) -> Value {
        static KEYS: AtomicU32 = AtomicU32::new(0);
        let head = format!(
            "{method} /api/v1{path} HTTP/1.1\r\nAuthorization: Bearer {token}\r\nContent-Type: application/json\r\n\
             Idempotency-Key: call-{}",
            KEYS.fetch_add(1, Ordering::Relaxed)
        );
        let body = if body.is_null() { String::new() } else { body.to_string() };
        let answer = eventually("the cluster answers", || {
            // A gateway that has just been started may not listen yet.
            TcpStream::connect(self.http_address()).ok()?;
            Some(http_request(self.http_address(), &head, &body)).filter(|answer| !answer.starts_with("HTTP/1.1 503"))
        });
        assert!(answer.starts_with("HTTP/1.1 20"), "{method} {path}: {answer}");
        let (_, body) = answer.split_once("\r\n\r\n").expect("the response has a header section");
        if body.is_empty() { Value::Null } else { serde_json::from_str(body).expect("JSON") }
    }

    /// Puts a showtime on sale and returns its id. Its wheelchair spaces are open to everybody, because buyers in tests
    /// take any seat.
    pub(crate) fn sell(&self, token: &str, more: &[&str]) -> String {
        let url = self.urls()[0].clone();
        let mut args = vec!["ctl", "sell", "--url", &url, "--token", token, "--json"];
        args.extend(more);
        let output = vestibule_of(&self.program, &args).output().expect("the binary runs");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let line: Value = serde_json::from_slice(&output.stdout).expect("one line of JSON");
        let showtime = line["showtimeId"].as_str().expect("an id").to_owned();
        eventually("the wheelchair reservation is lifted", || {
            let answer = self.patch_sale(token, &showtime, r#"{"accessibleOpensHours": null}"#);
            answer.starts_with("HTTP/1.1 200").then_some(())
        });
        showtime
    }

    /// Changes the settings of a sale, and returns the whole response.
    pub(crate) fn patch_sale(&self, token: &str, showtime: &str, body: &str) -> String {
        let head = format!(
            "PATCH /api/v1/showtimes/{showtime}/sale HTTP/1.1\r\nAuthorization: Bearer {token}\r\nContent-Type: \
             application/json"
        );
        http_request(self.http_address(), &head, body)
    }

    /// Puts an arena on sale, without a queue, and with holds and orders that outlive any test. Returns the showtime's id.
    pub(crate) fn sell_arena(&self, token: &str, seats: usize) -> String {
        let plan = self.root.path().join("arena.json");
        let output = vestibule(&["plan", "arena", "--seats", &seats.to_string()]).output().expect("the binary runs");
        std::fs::write(&plan, output.stdout).expect("a file");
        let showtime = self.sell(token, &["--plan", text(&plan), "--method", "passthrough", "--hold-seconds", "3600"]);
        eventually("orders last as long as holds", || {
            self.patch_sale(token, &showtime, r#"{"paymentSeconds": 3600}"#).starts_with("HTTP/1.1 200").then_some(())
        });
        showtime
    }

    /// Starts a `rush` load test of the given size against all gateways.
    pub(crate) fn start_rush(&self, showtime: &str, buyers: &str, more: &[&str]) -> Process {
        let urls = self.urls().join(",");
        let mut args = vec!["rush", "--url", &urls, "--showtime", showtime, "--buyers", buyers, "--json"];
        args.extend(more);
        Process::start("rush", &args)
    }
}

/// The files below a directory, in order.
pub(crate) fn files(directory: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(directory).expect("the directory is there") {
        let path = entry.expect("the directory can be listed").path();
        if path.is_dir() { found.extend(files(&path)) } else { found.push(path) }
    }
    found.sort();
    found
}

/// Sends one HTTP request and returns the raw response.
pub(crate) fn http_request(address: SocketAddr, head: &str, body: &str) -> String {
    let mut stream = TcpStream::connect(address).expect("the server accepts the connection");
    stream.set_read_timeout(Some(TIMEOUT)).expect("a time limit");
    let len = body.len();
    let host = if head.contains("\r\nHost: ") { "" } else { "\r\nHost: test" };
    write!(stream, "{head}{host}\r\nConnection: close\r\nContent-Length: {len}\r\n\r\n{body}")
        .expect("the request is sent");
    let mut answer = String::new();
    stream.read_to_string(&mut answer).expect("an answer");
    answer
}

/// The group of a showtime, which its id contains.
pub(crate) fn group_of(showtime: &str) -> u64 {
    let id: vestibule_engine::ShowtimeId = showtime.parse().expect("a showtime's id");
    id.group().0.into()
}

fn text(path: &Path) -> &str {
    path.to_str().expect("temporary directories have plain names")
}

/// The error output of a command that the binary has to refuse.
pub(crate) fn refusal(args: &[&str]) -> String {
    let mut child = vestibule(args).stderr(Stdio::piped()).stdout(Stdio::null()).spawn().expect("the binary starts");
    let mut stderr = child.stderr.take().expect("stderr is piped");
    // If the command keeps running instead, it is killed at the timeout.
    let mut process = Process { child, name: args.join(" ") };
    assert!(!process.wait().success(), "{args:?} was not refused");
    let mut says = String::new();
    stderr.read_to_string(&mut says).expect("text");
    says
}

/// Repeats `attempt` until it returns something.
pub(crate) fn eventually<T>(what: &str, mut attempt: impl FnMut() -> Option<T>) -> T {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        if let Some(found) = attempt() {
            return found;
        }
        assert!(Instant::now() < deadline, "not within {TIMEOUT:?}: {what}");
        std::thread::sleep(Duration::from_millis(50));
    }
}

/// Asserts that a load test succeeded, and returns its report.
pub(crate) fn clean_report((status, text): (ExitStatus, String)) -> Value {
    let report: Value = serde_json::from_str(&text).unwrap_or_else(|error| panic!("{error}: {text}"));
    assert!(status.success(), "{status}: {}", report["violations"]);
    report
}
