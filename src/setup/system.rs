//! The package's paths, files and services.

use crate::cli::{Command, CtlCommand, GatewayArgs, NodeArgs, Nodes, WaitArgs};
use crate::config::Invocation;
use crate::process::exit_code::invalid_config;
use anyhow::{Context, bail, ensure};
use std::fs::{self, File, Permissions};
use std::io::{ErrorKind, Write};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

pub(super) const DIRECTORY: &str = "/etc/vestibule";
pub(super) const CONFIG: &str = "/etc/vestibule/vestibule.toml";
pub(super) const CERTS: &str = "/etc/vestibule/certs";
pub(super) const MANUAL: &str = "/usr/share/doc/vestibule/operations/install.md";
const BACKUPS: &str = "/var/lib/vestibule-backups";
/// The checksum of the settings with which setup last started the gateway and the relay.
const APPLIED: &str = "/run/vestibule-setup-applied";

/// Who may read a file.
#[derive(Clone, Copy)]
pub(super) enum Readers {
    Root,
    Node,
    /// The gateway and the relay.
    Services,
    NodeAndServices,
    All,
}

/// Keeps other runs of setup out until the result is dropped.
pub(super) fn lock() -> anyhow::Result<File> {
    let file = File::create("/run/vestibule-setup.lock")?;
    file.try_lock().context("another setup is running on this host")?;
    Ok(file)
}

/// Returns `None` if the file does not exist.
pub(super) fn read_file(path: &str) -> anyhow::Result<Option<String>> {
    match fs::read_to_string(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        result => result.map(Some).with_context(|| format!("cannot read {path}")),
    }
}

/// Replaces a file atomically.
pub(super) fn write_file(path: &str, text: &str, readers: Readers) -> anyhow::Result<()> {
    let (owner, mode) = match readers {
        Readers::Root => ("root:root", 0o600),
        Readers::Node => ("vestibule-node:vestibule", 0o600),
        Readers::Services => ("vestibule:vestibule", 0o600),
        Readers::NodeAndServices => ("root:vestibule", 0o640),
        Readers::All => ("root:root", 0o644),
    };
    let write = || {
        let directory = Path::new(path).parent().context("it has no directory")?;
        let mut file = tempfile::NamedTempFile::new_in(directory)?;
        file.write_all(text.as_bytes())?;
        file.as_file().set_permissions(Permissions::from_mode(mode))?;
        execute(&format!("chown --no-dereference {owner} {}", file.path().display()))?;
        file.as_file().sync_all()?;
        file.persist(path)?;
        anyhow::Ok(File::open(directory)?.sync_all()?)
    };
    write().with_context(|| format!("cannot write {path}"))
}

/// Deletes the files of a directory that belongs to setup, except those with these names.
pub(super) fn retain_files(directory: &str, names: &[String]) -> anyhow::Result<()> {
    for entry in fs::read_dir(directory)? {
        let entry = entry?;
        if entry.file_type()?.is_file() && !names.iter().any(|name| entry.file_name() == **name) {
            fs::remove_file(entry.path()).with_context(|| format!("cannot delete {}", entry.path().display()))?;
        }
    }
    Ok(())
}

pub(super) fn has_data(directory: &Path) -> bool {
    ["identity", "wal"].iter().any(|name| directory.join(name).exists())
}

/// The name of the cluster to which a data directory belongs.
pub(super) fn cluster_of(directory: &Path) -> Option<String> {
    let identity = fs::read_to_string(directory.join("identity")).ok()?;
    identity.lines().find_map(|line| line.strip_prefix("cluster ")).map(str::to_owned)
}

/// A new cluster beside the backups of an earlier one is probably a mistake.
pub(super) fn require_no_backups(data: &Path) -> anyhow::Result<()> {
    ensure!(
        fs::read_dir(BACKUPS).into_iter().flatten().next().is_none(),
        "{} has no data, but {BACKUPS} has backups. Restore one as {MANUAL} describes, or move them away to start an empty shop",
        data.display()
    );
    Ok(())
}

/// Parses a command with the package's configuration file.
pub(super) fn parse(words: &str) -> anyhow::Result<Command> {
    let cli = Invocation::new(["vestibule", "--config", CONFIG].into_iter().chain(words.split(' '))).parse();
    cli.map_err(invalid_config)?.command.context("no command is given")
}

pub(super) fn node_args() -> anyhow::Result<NodeArgs> {
    let Command::Node(node) = parse("node")? else { bail!("{CONFIG} cannot be used") };
    Ok(node)
}

pub(super) fn gateway_args() -> anyhow::Result<GatewayArgs> {
    let Command::Gateway(gateway) = parse("gateway")? else { bail!("{CONFIG} cannot be used") };
    Ok(gateway)
}

/// How `ctl` reaches the nodes.
pub(super) fn operator_nodes() -> anyhow::Result<Nodes> {
    let Command::Ctl(CtlCommand::Init { nodes, .. }) = parse("ctl init")? else { bail!("{CONFIG} cannot be used") };
    Ok(nodes)
}

pub(super) fn wait_seconds(timeout_seconds: u64) -> WaitArgs {
    WaitArgs { no_wait: false, timeout_seconds, json: false }
}

/// Runs the startup checks of the gateway and the relay as their user, so that a mistake stops neither.
pub(super) fn check_services() -> anyhow::Result<()> {
    for service in ["gateway", "relay"] {
        let mut check = std::process::Command::new("setpriv");
        check.args("--reuid vestibule --regid vestibule --clear-groups /usr/bin/vestibule --config".split(' '));
        let output = check.args([CONFIG, "check-config", service]).current_dir("/").output();
        let output = output.context("cannot run setpriv")?;
        let verdict = String::from_utf8_lossy(&output.stdout);
        let log = String::from_utf8_lossy(&output.stderr);
        let is_invalid = output.status.code() == Some(2) && !verdict.is_empty();
        ensure!(!is_invalid, "{}. Correct this, and run setup again", verdict.trim());
        ensure!(
            output.status.success(),
            "`vestibule check-config {service}` ended with {}: {}",
            output.status,
            log.trim()
        );
    }
    Ok(())
}

/// Starts the services of a cluster's host. `checksum` identifies the settings, and a change restarts the gateway and
/// the relay. A node with data is never restarted, because only the operator knows when the others can spare it.
pub(super) fn start_services(data: &Path, checksum: u32) -> anyhow::Result<()> {
    let checksum = checksum.to_string();
    if read_file(APPLIED)?.as_ref() != Some(&checksum) {
        if !has_data(data) {
            systemctl("restart vestibule-node")?;
        }
        systemctl("restart vestibule-gateway vestibule-relay")?;
        fs::write(APPLIED, checksum)?;
    }
    systemctl("enable --now vestibule-node vestibule-gateway vestibule-relay")
}

pub(super) fn systemctl(words: &str) -> anyhow::Result<()> {
    execute(&format!("systemctl --quiet {words}")).map_err(|error| {
        anyhow::anyhow!("{error:#}. See `journalctl --unit 'vestibule-*' --priority err`, and run setup again")
    })
}

/// Runs a command whose words contain no spaces.
pub(super) fn execute(line: &str) -> anyhow::Result<()> {
    let (program, words) = line.split_once(' ').unwrap_or((line, ""));
    let status = std::process::Command::new(program).args(words.split(' ')).status();
    ensure!(status.with_context(|| format!("cannot run {program}"))?.success(), "`{line}` failed");
    Ok(())
}
