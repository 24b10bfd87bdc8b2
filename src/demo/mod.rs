//! `vestibule demo`: a cluster, a gateway and a relay in this process, with a showtime on sale.

mod arena;
mod details;
mod mailbox;
mod nodes;
mod pricing;
mod room;
mod runs;
mod show_details;
mod shows;
mod tour;
mod waitlist;

use crate::admin::cluster_admin;
use crate::admin::sale::{OnSale, put_on_sale};
use crate::cli::{AdminArgs, DemoArgs, Nodes, SecurityArgs, VERSION, is_private};
use crate::gateway::{self, payments, protocols};
use crate::process::open_files;
use crate::process::shutdown::shutdown_signal;
use crate::{node, relay, security};
use anyhow::Context;
use details::{BRAND_COLOUR, add_details};
use futures::FutureExt;
use mailbox::MailboxSaver;
use nodes::{Supervisor, node_directory};
use room::create_room;
use serde::{Deserialize, Serialize};
use shows::create_extra_shows;
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::net::TcpListener;
use vestibule_client::{Client, Settings, Token, entropy_seed};
use vestibule_gateway::{Gateway, GatewayConfig, GatewayError, Mailbox, PrivateHostAllowlist, serve};
use vestibule_raft::seams::{IdSource, SystemIds};
use waitlist::create_sold_out_show;

const ORGANISATION: &str = "Demo House";
/// Nodes get the first free ports from here on.
const FIRST_PORT: u16 = 7101;
/// How long the cluster may take to elect its leaders and answer.
const READY_TIMEOUT: Duration = Duration::from_secs(60);
/// How long nodes may take to agree on the newest level.
const SIGN_IN_TIMEOUT: Duration = Duration::from_secs(10);
const SIGN_IN_LINK_TTL: Duration = Duration::from_secs(24 * 60 * 60);

/// The state that the demo persists for its next start in the same directory.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct DemoState {
    /// The nodes and their addresses, which are part of the groups' membership.
    nodes: BTreeMap<u64, SocketAddr>,
    groups: u32,
    showtime: Option<String>,
}

pub(crate) async fn run(args: DemoArgs) -> anyhow::Result<ExitCode> {
    let accounts = payments::load_accounts(&args.accounts)?;
    let is_private = is_private(args.http, &args.public_url);
    // The mailbox holds every buyer's tickets, so other machines must not reach it.
    let mailbox = (!args.relay.settings()?.has_mail() && is_private).then(Arc::<Mailbox>::default);
    let hosts = PrivateHostAllowlist(
        ["127.0.0.1", "localhost"].into_iter().filter(|_| is_private).map(str::to_owned).collect(),
    );
    let temporary;
    let root: &Path = if args.ephemeral {
        temporary = tempfile::tempdir().context("cannot make a temporary directory")?;
        temporary.path()
    } else {
        &args.data
    };
    let http = gateway::listen(args.http)?;
    let listens = http.local_addr()?;
    // Passkeys require a host name. JSON output keeps the IP address, for compatibility.
    let has_name = !args.json && args.public_url.given.is_none() && listens.ip() == std::net::Ipv4Addr::LOCALHOST;
    let url = if has_name { format!("http://localhost:{}", listens.port()) } else { format!("http://{listens}") };
    let (mut state, listeners) = bind_nodes(root, &args).await?;
    let mailbox_saver = match &mailbox {
        Some(mailbox) if !args.ephemeral => Some(MailboxSaver::start(root, Arc::clone(mailbox))?),
        _ => None,
    };

    let peers: BTreeMap<u64, String> = state.nodes.iter().map(|(id, address)| (*id, address.to_string())).collect();
    let nodes_at = Nodes { nodes: peers.values().cloned().collect(), security: SecurityArgs::default() };
    let mut nodes = Supervisor::start(root, &peers, state.groups, listeners, cluster_admin::admin(&nodes_at)?).await?;
    let defaults = GatewayConfig::default();
    let config =
        GatewayConfig { connections_max: open_files::connection_limit(None, defaults.connections_max)?, ..defaults };
    let connect_as = |role| {
        security::cluster(&nodes_at).inspect(|cluster| cluster.identify_as(role, SystemIds.draw() as u32, VERSION))
    };
    let gateway = gateway::connect_with(connect_as("gateway")?, config, &nodes_at, &AdminArgs::default())?;
    // Other requests have no quota, since a load test may run on this machine.
    let gateway = gateway.with_guess_limits();
    // The tour's entrants and `rush --tout` claim addresses of their own, as if this machine were a proxy.
    let gateway = gateway.with_trusted_proxies(&["127.0.0.0/8", "::1", &listens.ip().to_string()])?;
    let gateway =
        gateway.with_sandbox(accounts)?.with_node_control(nodes.control()).with_cors_origins(&args.cors_origins)?;
    let gateway = if has_name {
        gateway.with_public_url(&url)?
    } else {
        gateway::set_public_url(gateway, &args.public_url, listens)?.with_own_url_as_issuer()
    };
    let gateway = args.sign_in.configure(gateway.with_drand(&[])?)?;
    let gateway = mailbox.iter().cloned().fold(gateway.with_webhook_hosts(hosts.clone()), Gateway::with_mailbox);
    let origin = args.public_url.given.as_ref().unwrap_or(&url);
    let has_mailbox = mailbox.is_some();
    let relay = relay::RunningRelay::new(connect_as("relay")?, origin, &args.relay, hosts, mailbox)?;
    let (stop_relay, relay_stopped) = tokio::sync::oneshot::channel::<()>();
    let relaying = tokio::spawn(Arc::clone(&relay).run(relay_stopped.map(drop)));
    let (stop, stopped) = tokio::sync::oneshot::channel::<()>();
    let serving = tokio::spawn(serve(http, protocols::mount(gateway.clone()), async {
        // An error means that the sender is gone, which also ends the demo.
        let _ = stopped.await;
    }));

    let (token, on_sale) = seed_sales(&gateway, &url, &args, &mut state, root).await?;
    let sign_in = sign_in_links(&gateway).await;
    if on_sale.is_some() {
        let client = Client::new([&url], Settings::default(), entropy_seed())?;
        let added = async {
            gateway.set_branding(ORGANISATION, BRAND_COLOUR, vestibule_picture::posters::draw_logo()).await?;
            add_details(&client, &Token::new(token.clone())).await
        };
        if let Err(error) = added.await {
            tracing::warn!(
                event = "demo_details_failed",
                %error,
                "failed to add pictures and details to the demo performances"
            );
        }
    }
    // Pages offer email only once the relay has registered its sinks.
    let deadline = Instant::now() + SIGN_IN_TIMEOUT;
    while !relay.relay.is_ready().await && Instant::now() < deadline {
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    // The buyers' ticket emails need those sinks too.
    if on_sale.is_some() {
        let client = Client::new([&url], Settings::default(), entropy_seed())?;
        let token = Token::new(token.clone());
        let cluster = vestibule_relay::calls(security::cluster(&nodes_at)?);
        if let Err(error) = create_sold_out_show(&client, &token, &cluster, args.extra_hold_seconds()).await {
            tracing::warn!(event = "demo_sold_out_show_failed", %error, "failed to create the demo's sold-out performance");
        }
        if let Err(error) = create_room(&client, &token, &url).await {
            tracing::warn!(event = "demo_room_failed", %error, "failed to create the demo's waiting room");
        }
    }
    let asked_to_stop = shutdown_signal()?;
    print_banner(&args, (&url, has_mailbox), &token, &state, on_sale.as_ref(), sign_in.as_ref(), root)?;
    if args.open
        && let Err(error) = open::that_detached(&url)
    {
        eprintln!("vestibule: no browser could be opened: {error}");
    }

    nodes.run_until(asked_to_stop).await?;
    if !args.json {
        eprintln!("Stopping.");
    }
    drop((stop, stop_relay));
    serving.await?;
    relaying.await?;
    if let Some(saver) = mailbox_saver {
        tokio::task::spawn_blocking(|| saver.finish()).await?;
    }
    nodes.shutdown().await?;
    Ok(ExitCode::SUCCESS)
}

fn state_path(root: &Path) -> PathBuf {
    root.join("demo.json")
}

fn save_state(root: &Path, state: &DemoState) -> anyhow::Result<()> {
    let path = state_path(root);
    let draft = root.join("demo.json.draft");
    std::fs::write(&draft, serde_json::to_vec_pretty(state)?)
        .and_then(|()| std::fs::rename(&draft, &path))
        .with_context(|| format!("cannot write {}", path.display()))
}

/// The addresses of the nodes, stored or new, with their listening sockets.
async fn bind_nodes(root: &Path, args: &DemoArgs) -> anyhow::Result<(DemoState, BTreeMap<u64, TcpListener>)> {
    let path = state_path(root);
    let mut listeners = BTreeMap::new();
    match std::fs::read(&path) {
        Ok(bytes) => {
            let state: DemoState = serde_json::from_slice(&bytes)
                .with_context(|| format!("{} is not a valid demo state file", path.display()))?;
            for (id, address) in &state.nodes {
                listeners.insert(
                    *id,
                    node::listen(*address).await.with_context(|| {
                        format!("node {id} of the demo in {} needs the same address as before", root.display())
                    })?,
                );
            }
            Ok((state, listeners))
        }
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => {
            std::fs::create_dir_all(root).with_context(|| format!("cannot make {}", root.display()))?;
            let mut nodes = BTreeMap::new();
            let mut port = FIRST_PORT;
            for id in 1..=args.nodes {
                let listener = loop {
                    let address = SocketAddr::from(([127, 0, 0, 1], port));
                    port = port.checked_add(1).context("no port is free")?;
                    if let Ok(listener) = TcpListener::bind(address).await {
                        break listener;
                    }
                };
                nodes.insert(id, listener.local_addr()?);
                listeners.insert(id, listener);
            }
            let state = DemoState { nodes, groups: args.groups, showtime: None };
            save_state(root, &state)?;
            Ok((state, listeners))
        }
        Err(error) => Err(error).with_context(|| format!("cannot read {}", path.display())),
    }
}

/// Waits for the cluster, and puts a showtime on sale if the data has none.
async fn seed_sales(
    gateway: &Gateway,
    url: &str,
    args: &DemoArgs,
    state: &mut DemoState,
    root: &Path,
) -> anyhow::Result<(String, Option<OnSale>)> {
    let deadline = Instant::now() + READY_TIMEOUT;
    let token = loop {
        match gateway.organizer_token(ORGANISATION).await {
            Ok(organiser) => break organiser.token,
            // On a busy machine, the elections take a while.
            Err(error) if Instant::now() < deadline => {
                tracing::info!(event = "demo_cluster_waiting", %error, "the cluster is not ready yet")
            }
            Err(error) => return Err(error).context("the cluster gave no answer"),
        }
    };
    if state.showtime.is_some() {
        return Ok((token, None));
    }
    let client = Client::new([url], Settings::default(), entropy_seed())?;
    let organiser = Token::new(token.clone());
    let on_sale = put_on_sale(&client, &organiser, &args.sale).await?;
    create_extra_shows(&client, &organiser, args.extra_hold_seconds()).await?;
    state.showtime = Some(on_sale.showtime_id.clone());
    save_state(root, state)?;
    Ok((token, Some(on_sale)))
}

/// Single-use sign-in links.
struct SignInLinks {
    /// The organiser's link.
    organiser: String,
    /// The operator's link.
    admin: String,
}

/// Links for the demo's organiser and its operator. They need the newest level, on which the nodes agree a moment after
/// their start.
async fn sign_in_links(gateway: &Gateway) -> Option<SignInLinks> {
    let deadline = Instant::now() + SIGN_IN_TIMEOUT;
    let links = async || {
        let organiser = gateway.sign_in_link(ORGANISATION, SIGN_IN_LINK_TTL).await?;
        Ok::<_, GatewayError>(SignInLinks { organiser, admin: gateway.admin_sign_in_link(SIGN_IN_LINK_TTL).await? })
    };
    loop {
        match links().await {
            Ok(links) => return Some(links),
            Err(error) if Instant::now() < deadline => {
                tracing::debug!(%error, "cannot create sign-in links yet");
                tokio::time::sleep(Duration::from_millis(200)).await;
            }
            Err(error) => {
                tracing::warn!(event = "sign_in_links_failed", %error, "failed to create sign-in links");
                return None;
            }
        }
    }
}

fn print_banner(
    args: &DemoArgs,
    (url, has_mailbox): (&str, bool),
    token: &str,
    state: &DemoState,
    on_sale: Option<&OnSale>,
    sign_in: Option<&SignInLinks>,
    root: &Path,
) -> anyhow::Result<()> {
    let showtime = state.showtime.clone().unwrap_or_default();
    if args.json {
        let nodes: Vec<serde_json::Value> = state
            .nodes
            .iter()
            .map(|(id, address)| {
                serde_json::json!({ "id": id, "grpc": address.to_string(), "data": node_directory(root, *id) })
            })
            .collect();
        let line = serde_json::json!({
            "url": url, "showtimeId": showtime, "organizerToken": token, "signInUrl": sign_in.map(|links| &links.organiser),
            "adminSignInUrl": sign_in.map(|links| &links.admin), "nodes": nodes,
        });
        println!("{line}");
        return Ok(());
    }
    let what = match on_sale {
        Some(on_sale) => format!(
            "{} with {} seats has a queue. The shop also has a draw that opens in three minutes, a sale without a \
             queue, a waiting list, a run, a festival and a tour with a presale and a tout to find. The promo code {} \
             takes 10% off.",
            on_sale.venue,
            on_sale.seats,
            pricing::PROMO_CODE
        ),
        None => format!("Resumed the demo from the data in {}.", root.display()),
    };
    let run = match sign_in {
        Some(SignInLinks { organiser, admin }) => format!(
            "
Sign in as the organiser (single-use link):

  {organiser}

Sign in as the operator to monitor, kill and restart nodes (single-use link):

  {admin}

"
        ),
        None => String::new(),
    };
    let addresses = state.nodes.values().map(ToString::to_string).collect::<Vec<_>>().join(",");
    // Cargo sets this variable for the programs that it runs.
    let program = if std::env::var_os("CARGO").is_some() { "cargo run --" } else { "vestibule" };
    let mail = if has_mailbox { format!("Outgoing emails are shown at {url}/mailbox.\n") } else { String::new() };
    println!(
        "Buy a ticket in your browser:

  {url}/

{what}
{mail}{run}The demo runs {} nodes with {} shards, a gateway and a relay. Press Ctrl-C to stop it.

  showtime   {showtime}
  organiser  {token}
  nodes      {addresses}
  data       {}{}
  HTTP API   {url}/api/docs

Send 2,000 buyers to the queue, and watch the page:

  {program} rush --url {url} --showtime {showtime} --buyers 2000",
        state.nodes.len(),
        state.groups,
        root.display(),
        if args.ephemeral { " (removed at the end)" } else { "" },
    );
    Ok(())
}
