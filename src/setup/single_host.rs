//! Sets up a cluster of one node.

use super::system::{self, CONFIG, MANUAL, Readers, systemctl, write_file};
use super::templates::{self, Origin};
use super::{certificates, init, proxy, questions};
use crate::admin::cluster_admin;
use crate::cli::SetupArgs;
use anyhow::ensure;
use std::fs;
use vestibule_gateway::InvitationKey;
use vestibule_raft::seams::SystemIds;

/// This file exists while services run with an older configuration, so that the next run finishes an interrupted one.
const RESTART_MARKER: &str = "/run/vestibule-setup-restart";

pub(super) async fn run(args: SetupArgs) -> anyhow::Result<()> {
    let origin = questions::origin(args.public_url)?;
    let organisation = questions::organisation(args.organisation)?;
    let admin = questions::admin(args.admin)?;

    write_config(&origin)?;
    let node = system::node_args()?;
    let gateway = system::gateway_args()?;
    let nodes = system::operator_nodes()?;
    ensure!(
        node.name.as_deref() == Some("node-1") && node.seeds.len() == 1,
        "setup is for a single host, but {CONFIG} describes another cluster: see {MANUAL}"
    );
    ensure!(
        gateway.public_url.given.as_ref().and_then(|url| Origin::parse(url).ok()).as_ref() == Some(&origin),
        "{CONFIG} has been edited, and has another `public_url`. Change it there, restart vestibule-gateway and \
         vestibule-relay, and run setup again"
    );
    proxy::require_trust(&gateway)?;
    if !system::has_data(&node.data) {
        system::require_no_backups(&node.data)?;
    }
    certificates::issue(&[])?;
    let proxy = proxy::config(args.proxy.unwrap_or_default(), &origin, gateway.http);
    write_file(proxy.path, &proxy.text, Readers::All)?;

    systemctl("enable --now vestibule-node")?;
    cluster_admin::init(nodes.clone(), system::wait_seconds(120)).await?;
    if fs::exists(RESTART_MARKER)? {
        systemctl("restart vestibule-gateway vestibule-relay")?;
        fs::remove_file(RESTART_MARKER)?;
    }
    systemctl("enable --now vestibule-gateway vestibule-relay vestibule-backup.timer")?;
    let invitation = init::Invitation { url: origin.url, organisation, admin, key: InvitationKey::draw(&SystemIds) };
    let link = invitation.create(&nodes).await?;

    println!("\nVestibule is running. This configuration for your proxy is in {}:\n\n{}", proxy.path, proxy.text);
    println!("{}\n", proxy.instructions);
    invitation.print("Then open", link.as_deref());
    println!("{MANUAL} says how to add payments, email and off-site backups.");
    Ok(())
}

/// Writes the configuration unless the operator has edited it.
fn write_config(origin: &Origin) -> anyhow::Result<()> {
    let wanted = templates::config(&origin.url);
    if system::read_file(CONFIG)?.is_some_and(|text| text == wanted || !templates::is_unedited(&text)) {
        println!("Keeping {CONFIG}.");
        return Ok(());
    }
    fs::write(RESTART_MARKER, "")?;
    write_file(CONFIG, &wanted, Readers::NodeAndServices)?;
    println!("Wrote {CONFIG}.");
    Ok(())
}
