//! The first host of a cluster. It alone has the CA's and the operator's keys, and its settings are those of all hosts.

use super::host_file::{HostFile, settings_checksum};
use super::init::Invitation;
use super::settings::{self, Shared};
use super::state::{Cluster, Host, State};
use super::system::{self, CERTS, CONFIG, DIRECTORY, MANUAL, Readers, write_file};
use super::templates::{Origin, SAMPLE};
use super::{certificates, proxy, questions};
use crate::admin::cluster_admin;
use crate::cli::SetupArgs;
use crate::process::exit_code::invalid_config;
use anyhow::{Context, ensure};
use std::fs;
use std::net::IpAddr;
use std::path::Path;
use vestibule_engine::NodeState;
use vestibule_gateway::InvitationKey;
use vestibule_raft::seams::{Clock, IdSource, SystemClock, SystemIds};

const HOST_FILES: &str = "/etc/vestibule/hosts";

/// Makes this host the first of a new cluster.
pub(super) fn create(args: SetupArgs) -> anyhow::Result<()> {
    let hosts = Host::list(&args.hosts).map_err(invalid_config)?;
    let origin = questions::origin(args.public_url)?;
    let organisation = questions::organisation(args.organisation)?;
    let admin = questions::admin(args.admin)?;
    if !fs::exists(CONFIG)? {
        write_file(CONFIG, SAMPLE, Readers::NodeAndServices)?;
    }
    let node = system::node_args()?;
    ensure!(
        !system::has_data(&node.data),
        "--hosts starts a new cluster, but this host has data in {}. To move a shop to several hosts, see {MANUAL}",
        node.data.display()
    );
    ensure!(
        node.name.as_deref() == Some("node-1") && node.seeds.len() == 1,
        "--hosts starts a new cluster, but {CONFIG} describes another one: see {MANUAL}"
    );
    let id = format!("{:032x}", SystemIds.draw());
    let cluster = Cluster { id, hosts, organisation, admin, proxy: args.proxy.unwrap_or_default() };
    start_new_cluster(&cluster, origin)
}

/// Applies the options and the configuration to a cluster that was set up before.
pub(super) async fn update(args: SetupArgs, mut cluster: Cluster) -> anyhow::Result<()> {
    let origin = match args.public_url {
        None => Origin::parse(&system::gateway_args()?.public_url.given.unwrap_or_default())
            .with_context(|| format!("invalid `public_url` in {CONFIG}"))?,
        given => questions::origin(given)?,
    };
    let is_inviting = args.admin.is_some();
    cluster.organisation = questions::organisation(args.organisation.or(Some(cluster.organisation)))?;
    cluster.admin = questions::admin(args.admin.or(Some(cluster.admin)))?;
    cluster.proxy = args.proxy.unwrap_or(cluster.proxy);
    let listed = if args.hosts.is_empty() { None } else { Some(Host::list(&args.hosts).map_err(invalid_config)?) };

    if !is_founded().await? {
        ensure!(
            args.add_host.is_none() && args.remove_host.is_none(),
            "the cluster has not started yet. Set up its other hosts first, or change the list with --hosts"
        );
        cluster.hosts = listed.unwrap_or(cluster.hosts);
        return start_new_cluster(&cluster, origin);
    }
    let names: Vec<&str> = cluster.hosts.iter().map(|it| it.name.as_str()).collect();
    ensure!(
        listed.iter().flatten().all(|it| names.contains(&it.name.as_str())),
        "the cluster already has the hosts {}. Change them with --add-host and --remove-host",
        names.join(", ")
    );
    // A change of hosts restarts nothing, so it is safe during a sale.
    if let Some(name) = args.add_host {
        add_host(&mut cluster, &origin, &name)?;
    } else if let Some(name) = args.remove_host {
        remove_host(&mut cluster, &origin, &name).await?;
    } else {
        let shared = write_files(&cluster, &origin)?;
        start_services(&shared)?;
        println!("The cluster exists, and this host runs with the settings in {CONFIG}.\n");
        println!("If you have changed them, copy each host's new file to it, and run `vestibule setup FILE` there:\n");
        print_files(&cluster.hosts[1..]);
    }
    if is_inviting {
        let invitation = invitation(&cluster, origin);
        let link = invitation.create(&system::operator_nodes()?).await?;
        invitation.print("Open", link.as_deref());
    }
    Ok(())
}

fn start_new_cluster(cluster: &Cluster, origin: Origin) -> anyhow::Result<()> {
    system::require_no_backups(&system::node_args()?.data)?;
    let shared = write_files(cluster, &origin)?;
    start_services(&shared)?;
    let mut invitation = invitation(cluster, origin);
    let link = invitation.schedule()?;

    println!("This host runs as node-1, and waits for the others.\n");
    println!("Copy each host's file to it, and run `vestibule setup FILE` there. The files contain secrets.\n");
    print_files(&cluster.hosts[1..]);
    println!("The cluster starts by itself when the last host is set up.");
    invitation.print("Then open", Some(&link));
    for (is_set, what) in [(shared.has_payments(), "payment account"), (shared.has_mail(), "mail server")] {
        if !is_set {
            println!("There is no {what} yet. Add one to {CONFIG}, and run `vestibule setup` again.");
        }
    }
    println!("Keep a copy of {DIRECTORY} in a safe place. You need it to replace this host.");
    Ok(())
}

fn add_host(cluster: &mut Cluster, origin: &Origin, name: &str) -> anyhow::Result<()> {
    let number = cluster.hosts.last().map_or(0, |it| it.number) + 1;
    let mut host = Host::new(name, number).map_err(invalid_config)?;
    match cluster.hosts.iter().find(|it| it.name == host.name) {
        Some(known) => host = known.clone(),
        None => cluster.hosts.push(host.clone()),
    }
    ensure!(!host.is_first(), "{} is this host", host.name);
    let shared = write_files(cluster, origin)?;
    println!("{} is {}.\n", host.name, host.node());
    println!("Copy its file to it, and run `vestibule setup FILE` there. The file contains secrets.\n");
    print_files(&[host]);
    if shared.has_payments() {
        println!(
            "Before a large on-sale, run setup again on every host, so that all gateways divide your payment provider's \
             rate limit by the new number of hosts."
        );
    }
    Ok(())
}

async fn remove_host(cluster: &mut Cluster, origin: &Origin, name: &str) -> anyhow::Result<()> {
    let position = cluster.hosts.iter().position(|it| it.name.eq_ignore_ascii_case(name));
    let host = cluster.hosts.remove(position.with_context(|| format!("the cluster has no host {name}"))?);
    ensure!(!host.is_first(), "the first host cannot be removed, only replaced: see {MANUAL}");
    let nodes = cluster_admin::admin(&system::operator_nodes()?)?.nodes().await?;
    ensure!(
        nodes.values().all(|it| it.address != host.address() || it.state == NodeState::Removed),
        "{name} still belongs to the cluster. Run `vestibule ctl remove-node {}` first",
        host.node()
    );
    certificates::delete(&host)?;
    write_files(cluster, origin)?;
    println!("{name} is removed. Take its address out of DNS, and erase its disk, which holds secrets.");
    Ok(())
}

/// Whether the cluster has started. This host has no data after its replacement, so it then asks the others.
async fn is_founded() -> anyhow::Result<bool> {
    let node = system::node_args()?;
    if system::has_data(&node.data) {
        return Ok(true);
    }
    let found = cluster_admin::admin(&system::operator_nodes()?)?.describe(&node.seeds.into_iter().collect()).await;
    Ok(found.values().flatten().any(|it| it.node != 0))
}

/// Writes this host's configuration, the certificates, and the files of the other hosts.
fn write_files(cluster: &Cluster, origin: &Origin) -> anyhow::Result<Shared> {
    let (own, others) = cluster.hosts.split_first().context("the cluster has no hosts")?;
    let addresses = own.local_addresses()?;
    ensure!(!addresses.is_empty(), "{} is not an address of this host, which must come first in --hosts", own.name);
    for other in others {
        // A name may be missing from DNS until its host exists.
        let is_local = other.local_addresses().is_ok_and(|it| !it.is_empty());
        ensure!(!is_local, "{} and {} are both this host", own.name, other.name);
    }
    proxy::require_trust(&system::gateway_args()?)?;
    let present = system::read_file(CONFIG)?.unwrap_or_default();
    let config =
        settings::for_first_host(&present, &origin.url, &cluster.hosts, addresses.iter().all(IpAddr::is_ipv6))?;
    let shared = Shared::new(&config, &|path| read_shared_file(path, Path::new(CERTS)))?;

    certificates::issue(others)?;
    system::check_services()?;
    State::First(cluster.clone()).store()?;
    if config != present {
        write_file(CONFIG, &config, Readers::NodeAndServices)?;
    }
    fs::create_dir_all(HOST_FILES)?;
    let now = SystemClock.now();
    for host in others {
        let file = HostFile::new(cluster, host, &shared, Path::new(CERTS), now.0)?;
        write_file(&format!("{HOST_FILES}/{}", file_name(host)), &file.encode()?, Readers::Root)?;
    }
    system::retain_files(HOST_FILES, &others.iter().map(file_name).collect::<Vec<_>>())?;
    proxy::install(cluster.proxy, &system::gateway_args()?, own, &cluster.hosts)?;
    Ok(shared)
}

/// Reads a file for the other hosts, unless it is one of the keys in `certs`.
pub(super) fn read_shared_file(path: &Path, certs: &Path) -> anyhow::Result<String> {
    let path = fs::canonicalize(path)?;
    let is_key = path.extension().is_some_and(|it| it == "key");
    ensure!(
        !(is_key && fs::canonicalize(certs).is_ok_and(|certs| path.starts_with(certs))),
        "the keys in {} stay on this host",
        certs.display()
    );
    Ok(fs::read_to_string(path)?)
}

fn start_services(shared: &Shared) -> anyhow::Result<()> {
    let config = system::read_file(CONFIG)?.unwrap_or_default();
    system::start_services(&system::node_args()?.data, settings_checksum(&config, &shared.files))?;
    // The operator may have replaced the timer with continuous backup.
    if system::execute("systemctl --quiet is-enabled vestibule-continuous-backup").is_err() {
        system::systemctl("enable --now vestibule-backup.timer")?;
    }
    Ok(())
}

fn invitation(cluster: &Cluster, origin: Origin) -> Invitation {
    Invitation {
        url: origin.url,
        organisation: cluster.organisation.clone(),
        admin: cluster.admin.clone(),
        key: InvitationKey::draw(&SystemIds),
    }
}

fn file_name(host: &Host) -> String {
    format!("{}.setup", host.name)
}

fn print_files(hosts: &[Host]) {
    for host in hosts {
        println!("  {HOST_FILES}/{}", file_name(host));
    }
    println!();
}
