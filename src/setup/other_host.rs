//! A further host of a cluster, which is set up from the file that the first host wrote for it.

use super::host_file::{HostFile, settings_checksum};
use super::proxy;
use super::settings::{self, SHARED};
use super::state::{Host, Member, NODE_PORT, State};
use super::system::{self, CERTS, CONFIG, MANUAL, Readers, write_file};
use super::templates::SAMPLE;
use crate::admin::cluster_admin;
use crate::config::ConfigFile;
use anyhow::{Context, bail, ensure};
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{Read, Write};
use std::path::Path;
use std::time::{Duration, Instant};
use vestibule_cluster::admin::Admin;
use vestibule_proto::v1::NodeDescription;

/// Far more than a configuration and its secrets need.
const FILE_LEN_MAX: u64 = 64 << 20;
const JOIN_TIMEOUT: Duration = Duration::from_secs(120);
/// How long a host may be silent before setup stops waiting for it. A node is briefly silent when it gets its id.
const SILENCE_TIMEOUT: Duration = Duration::from_secs(3);

pub(super) async fn run(path: &Path, state: Option<State>) -> anyhow::Result<()> {
    let refused = || format!("{} was not used, and nothing was changed", path.display());
    let file = read(path).with_context(refused)?;
    let member = match state {
        Some(State::First(_)) => bail!(
            "{}: this is the first host, and the file is for {}. If you used --hosts here by mistake, see \"Start again\" in \
             {MANUAL}",
            refused(),
            file.host.name
        ),
        Some(State::Other(member)) => Some(member),
        None => None,
    };
    let present = system::read_file(CONFIG)?;
    let own = present.as_deref().unwrap_or(SAMPLE);
    let config = settings::merge(&file.config, own, member.is_some() && own != SAMPLE)?;
    let data = settings::data_directory(&config)?;
    check(&file, member.as_ref(), &data, &config).with_context(refused)?;

    if let Some(present) = present
        && ![SAMPLE, &config].contains(&present.as_str())
        && member.as_ref().is_none_or(|it| it.config_checksum != crc32c::crc32c(present.as_bytes()))
    {
        keep_edited_config()?;
    }
    // The list of hosts has changed before the cluster's start, so this key may now be that of another host.
    if let Some(former) = member.map(|it| it.host.node()).filter(|it| *it != file.host.node()) {
        system::execute(&format!("rm --force {CERTS}/{former}.pem {CERTS}/{former}.key"))?;
    }
    install(&file, &config)?;
    system::check_services()?;
    system::start_services(Path::new(&data), settings_checksum(&config, &file.shared))?;
    system::retain_files(SHARED, &file.shared.keys().cloned().collect::<Vec<_>>())?;
    let gateway = system::gateway_args()?;
    proxy::install(file.proxy, &gateway, &file.host, &file.hosts)?;
    println!("This host runs as {}. Delete {}, which contains secrets.", file.host.node(), path.display());
    report_progress(&cluster_admin::admin(&gateway.nodes)?, &file).await
}

fn read(path: &Path) -> anyhow::Result<HostFile> {
    let mut bytes = Vec::new();
    File::open(path)?.take(FILE_LEN_MAX).read_to_end(&mut bytes)?;
    HostFile::decode(&bytes)
}

/// Refuses a file that does not fit this host, or that would cut its data off from its cluster.
fn check(file: &HostFile, member: Option<&Member>, data: &str, config: &str) -> anyhow::Result<()> {
    let name = &file.host.name;
    ensure!(!file.host.local_addresses()?.is_empty(), "it is for {name}, which is not an address of this host");
    match member {
        Some(member) if member.cluster_id == file.cluster_id && member.host.number == file.host.number => ensure!(
            member.written_at_ms <= file.written_at_ms,
            "it is older than the file that this host already uses. Copy the current one from {}",
            member.first_host
        ),
        _ if system::has_data(Path::new(data)) => bail!(
            "{data} has the data of another cluster or node. If you no longer need it, see \"Start again\" in {MANUAL}"
        ),
        Some(_) => {}
        None => ensure!(
            fs::read_dir(CERTS).into_iter().flatten().next().is_none(),
            "{CERTS} already has certificates. If you no longer need them, move them away, and run setup again"
        ),
    }
    require_same_cluster(config, Path::new(data))?;
    let mut draft = tempfile::NamedTempFile::new_in(system::DIRECTORY)?;
    draft.write_all(config.as_bytes())?;
    ConfigFile::load(draft.path()).map(drop).context("this host may have another version of Vestibule than the first")
}

/// A restore renames the cluster. With an earlier file, the node would keep running, but never start again.
pub(super) fn require_same_cluster(config: &str, data: &Path) -> anyhow::Result<()> {
    if let Some(named) = settings::cluster_name(config)?
        && let Some(found) = system::cluster_of(data)
    {
        ensure!(
            named == found,
            "it is for the cluster {named:?}, but {} belongs to {found:?}. After a restore, set `cluster` on the first \
             host, run setup there, and copy the new file",
            data.display()
        );
    }
    Ok(())
}

fn keep_edited_config() -> anyhow::Result<()> {
    let mut copies = (1..u32::MAX).map(|number| format!("{CONFIG}.~{number}~"));
    let copy = copies.find(|it| !Path::new(it).exists()).context("there are too many copies of the configuration")?;
    fs::hard_link(CONFIG, &copy).with_context(|| format!("cannot write {copy}"))?;
    println!("{CONFIG} was edited on this host. That version is kept as {copy}.");
    Ok(())
}

fn install(file: &HostFile, config: &str) -> anyhow::Result<()> {
    // The state comes first, so that the next run can finish an interrupted one.
    let member = Member {
        cluster_id: file.cluster_id.clone(),
        first_host: file.hosts.first().unwrap_or(&file.host).name.clone(),
        host: file.host.clone(),
        written_at_ms: file.written_at_ms,
        config_checksum: crc32c::crc32c(config.as_bytes()),
    };
    State::Other(member).store()?;
    system::execute(&format!("install -d -m 755 {CERTS} {SHARED}"))?;
    write_file(&format!("{CERTS}/ca.pem"), &file.ca, Readers::All)?;
    let identities = [(&*file.host.node(), &file.node, Readers::Node), ("gateway", &file.gateway, Readers::Services)];
    for (name, identity, readers) in identities {
        write_file(&format!("{CERTS}/{name}.key"), &identity.key, readers)?;
        write_file(&format!("{CERTS}/{name}.pem"), &identity.certificate, Readers::All)?;
    }
    for (name, text) in &file.shared {
        write_file(&format!("{SHARED}/{name}"), text, Readers::Services)?;
    }
    write_file(CONFIG, config, Readers::NodeAndServices)
}

/// Waits until this host's node has joined, unless the cluster cannot start yet because hosts are missing.
async fn report_progress(admin: &Admin, file: &HostFile) -> anyhow::Result<()> {
    let addresses = file.hosts.iter().map(Host::address).collect();
    let own = file.host.address();
    let started_at = Instant::now();
    let mut heard_at = started_at;
    loop {
        let found = admin.describe(&addresses).await;
        let id = found.get(&own).and_then(|it| it.as_ref().ok()).map_or(0, |it| it.node);
        if id != 0 && admin.node_names().await.is_ok_and(|names| names.contains_key(&id)) {
            println!("It is part of the cluster, which gives it a share of the shards by itself.");
            println!("Buyers reach it once the shop's DNS name or load balancer has its public address.");
            return Ok(());
        }
        let outdated = outdated_hosts(&found.values().flatten().collect::<Vec<_>>());
        if !outdated.is_empty() {
            println!("The cluster starts by itself once these hosts are set up with their current files:\n");
            println!("  {}", outdated.join("\n  "));
            return Ok(());
        }
        if found.values().all(Result::is_ok) || found.values().flatten().any(|it| it.node != 0) {
            heard_at = Instant::now();
        }
        if heard_at.elapsed() >= SILENCE_TIMEOUT {
            println!(
                "It joins the cluster by itself once these hosts are set up, and reachable on port {NODE_PORT}:\n"
            );
            for (address, result) in &found {
                if let Err(reason) = result {
                    println!("  {address}: {reason}");
                }
            }
            return Ok(());
        }
        ensure!(
            started_at.elapsed() < JOIN_TIMEOUT,
            "the node has not joined the cluster yet, but keeps trying. `journalctl --unit 'vestibule-*'` says why, here \
             and on the first host. See {MANUAL}"
        );
        tokio::time::sleep(cluster_admin::POLL_INTERVAL).await;
    }
}

/// The addresses of the nodes that keep a new cluster from starting, because they list other hosts than the first does.
pub(super) fn outdated_hosts<'a>(nodes: &[&'a NodeDescription]) -> Vec<&'a str> {
    let seeds = |node: &'a NodeDescription| node.seeds.iter().collect::<BTreeSet<_>>();
    match nodes.iter().find(|it| it.name == "node-1") {
        Some(first) if nodes.iter().all(|it| it.node == 0) => {
            nodes.iter().copied().filter(|it| seeds(it) != seeds(first)).map(|it| it.address.as_str()).collect()
        }
        _ => Vec::new(),
    }
}
