//! `vestibule ctl`: commands for operators.

pub(crate) mod backup;
mod backup_status;
pub(crate) mod certs;
mod cluster_status;
mod limits;
mod readiness;
mod reconcile;
mod recover;
pub(crate) mod restore;
mod shard_usage;
mod verify;

use crate::admin::local_gateway::{with_gateway, with_retries};
use crate::admin::sale::put_on_sale;
use crate::admin::{cluster_admin, rebalance};
use crate::cli::{CtlCommand, OrganisationArgs, OrganisationsCommand};
use crate::process::metrics;
use crate::security;
use crate::tools::draw;
use std::process::ExitCode;
use std::time::Duration;
use vestibule_client::{Client, Settings, ShowtimeId, Token, entropy_seed};
use vestibule_gateway::{Gateway, GatewayError};

const SIGN_IN_LINK_TTL: Duration = Duration::from_secs(15 * 60);
/// The default gateway URL.
const LOCAL_GATEWAY: &str = "http://127.0.0.1:8080";

/// The most names that the error about an unknown organisation lists.
const LISTED_NAMES_MAX: usize = 20;

/// Runs `action`, which creates the organisation if needed. An unknown name may be a typo, so it is refused unless it is
/// the cluster's first or `--create` is given.
async fn for_organisation<T>(
    gateway: &Gateway,
    OrganisationArgs { organisation: name, create }: &OrganisationArgs,
    action: impl Future<Output = Result<T, GatewayError>>,
) -> Result<T, GatewayError> {
    let is_new = gateway.find_organisation(name).await?.is_none();
    if is_new && !create {
        let known = gateway.organisation_names().await?;
        // Another command may have created it since the first query.
        if !known.is_empty() && !known.contains(name) {
            let listed = &known[..known.len().min(LISTED_NAMES_MAX)];
            let detail = format!(
                "no organisation is called {name:?}. Pass --organisation with an existing name, such as one of \
                 {listed:?}, or add --create"
            );
            return Err(GatewayError { code: "no_such_organisation".to_owned(), detail });
        }
    }
    let result = action.await?;
    if is_new {
        eprintln!("note: created the organisation {name:?}. It has no members.");
    }
    Ok(result)
}

pub(crate) async fn run(command: CtlCommand) -> anyhow::Result<ExitCode> {
    match command {
        CtlCommand::Status { nodes, wait, all, json } => cluster_status::status(nodes, wait, all, json).await,
        CtlCommand::Init { nodes, until } => cluster_admin::init(nodes, until).await.map(|()| ExitCode::SUCCESS),
        CtlCommand::OkToStop { hook, .. }
        | CtlCommand::RetainNodes { hook, .. }
        | CtlCommand::Rebalance { hook, .. }
            if hook.is_skipped() =>
        {
            eprintln!("This release does not need the command, so nothing was done.");
            Ok(ExitCode::SUCCESS)
        }
        CtlCommand::OkToStop { nodes, stopping, rollout: true, wait, json, .. } => {
            cluster_status::ok_to_roll_out(nodes, &stopping, wait, json).await
        }
        CtlCommand::OkToStop { nodes, stopping, wait, json, .. } => {
            cluster_status::ok_to_stop(nodes, &stopping, wait, json).await
        }
        CtlCommand::FinalizeUpgrade { nodes, until } => cluster_admin::finalize_upgrade(nodes, until).await,
        CtlCommand::AddNode { nodes, id, address, rebalance, until } => {
            rebalance::add_node(nodes, id, &address, rebalance, until).await
        }
        CtlCommand::Drain { nodes, id, undo: true, until, .. } => cluster_admin::activate(nodes, &id, until).await,
        CtlCommand::Drain { nodes, id, force, freeze, until, .. } => {
            cluster_admin::drain(nodes, &id, force, freeze.ignore_freeze, until).await
        }
        CtlCommand::RemoveNode { nodes, id, force, freeze, until } => {
            cluster_admin::remove_node(nodes, &id, force, freeze.ignore_freeze, until).await
        }
        CtlCommand::Transfer { nodes, group, to, json } => cluster_admin::transfer(nodes, group, &to, json).await,
        CtlCommand::Groups { nodes, count, until } => cluster_admin::groups(nodes, count, until).await,
        CtlCommand::Limits { nodes, events, group } => limits::set_events_max(&nodes, events, group).await,
        CtlCommand::RetainNodes { nodes, names, freeze, until, .. } => {
            cluster_admin::retain_nodes(nodes, &names, freeze.ignore_freeze, until).await
        }
        CtlCommand::Rebalance { nodes, wait_for, freeze, until, .. } => {
            rebalance::rebalance(nodes, &wait_for, freeze.ignore_freeze, until).await
        }
        CtlCommand::Organisations(OrganisationsCommand::Create { nodes, name, admin, language, json }) => {
            let create = async |gateway: Gateway| {
                let is_new = gateway.find_organisation(&name).await?.is_none();
                Ok((gateway.create_organisation(&name, &admin, &language).await?, is_new))
            };
            let (id, is_new) = with_gateway(&nodes, create).await?;
            if json {
                println!(
                    "{}",
                    serde_json::json!({ "organisationId": id.to_string(), "name": name, "created": is_new })
                );
            } else {
                let state = if is_new { "was created" } else { "exists already" };
                println!("{name:?} ({id}) {state}. {admin} is invited as its admin.");
            }
            Ok(ExitCode::SUCCESS)
        }
        CtlCommand::Token { nodes, organisation, admin } => {
            let cluster = security::cluster(&nodes)?;
            let token = with_retries(&cluster, &nodes, async |gateway| match admin {
                true => gateway.admin_token().await,
                false => {
                    let issue = gateway.organizer_token(&organisation.organisation);
                    Ok(for_organisation(&gateway, &organisation, issue).await?.token)
                }
            });
            println!("{}", token.await?);
            Ok(ExitCode::SUCCESS)
        }
        CtlCommand::SignIn { nodes, organisation, admin, public_url } => {
            let cluster = security::cluster(&nodes)?;
            let link = with_retries(&cluster, &nodes, async |gateway| {
                let gateway = gateway.with_public_url(public_url.as_deref().unwrap_or(LOCAL_GATEWAY))?;
                match admin {
                    true => gateway.admin_sign_in_link(SIGN_IN_LINK_TTL).await,
                    false => {
                        let issue = gateway.sign_in_link(&organisation.organisation, SIGN_IN_LINK_TTL);
                        for_organisation(&gateway, &organisation, issue).await
                    }
                }
            });
            println!("{}", link.await?);
            if public_url.is_none() {
                eprintln!(
                    "warning: this link is for a gateway at {LOCAL_GATEWAY}. If yours is elsewhere, put its address in place of that \
                     one, or give it as --public-url or VESTIBULE_PUBLIC_URL."
                );
            }
            Ok(ExitCode::SUCCESS)
        }
        CtlCommand::Health { url, timeout } => metrics::health(&url, Duration::from_secs(timeout)).await,
        CtlCommand::Backup(args) => backup::Job::new(&args)?.run().await,
        CtlCommand::RotateKeys(args) => {
            println!("{}", with_gateway(&args.nodes, async |gateway| args.run(&gateway).await).await?);
            Ok(ExitCode::SUCCESS)
        }
        CtlCommand::Erasures(args) => {
            let text = args.text()?;
            let cluster = security::cluster(&args.nodes)?;
            let lines = with_retries(&cluster, &args.nodes, async |gateway| match &text {
                Some(text) => Ok(vec![format!("{} erasures replayed", gateway.repeat_erasures(text).await?)]),
                None => gateway.erasures().await,
            });
            lines.await?.iter().for_each(|line| println!("{line}"));
            Ok(ExitCode::SUCCESS)
        }
        CtlCommand::Replay(args) => backup::replay(&args).await,
        CtlCommand::RecordBackup { nodes } => {
            let admin = cluster_admin::admin(&nodes)?;
            admin.record_backup(admin.cluster_time().await?).await?;
            Ok(ExitCode::SUCCESS)
        }
        CtlCommand::DisableBackupCheck { nodes } => {
            cluster_admin::admin(&nodes)?.expect_continuous_backup(false).await?;
            println!("`ctl status` no longer expects continuous backup, until a shipper runs again");
            Ok(ExitCode::SUCCESS)
        }
        CtlCommand::VerifyBackup { file, source, replay: true, archive, json } => {
            backup::verify_log(&file, archive.as_deref(), &source, json).await
        }
        CtlCommand::VerifyBackup { file, source, json, .. } => backup::verify(&file, &source, json).await,
        CtlCommand::Restore(args) => restore::restore(args).await,
        CtlCommand::Reconcile(args) => {
            let accounts = args.load_accounts()?;
            let compare = async |gateway: Gateway| args.compare(&gateway.with_accounts(accounts)?).await;
            args.report(with_gateway(&args.nodes, compare).await?)
        }
        CtlCommand::Resume(args) => {
            println!(
                "{}",
                with_retries(&security::cluster(&args.nodes)?, &args.nodes, async |gateway| args.run(&gateway).await)
                    .await?
            );
            match args.resume_sales().await? {
                0 => println!("sales: running"),
                paused => println!("paused sales: {paused}"),
            }
            Ok(ExitCode::SUCCESS)
        }
        CtlCommand::Recover(args) => recover::run(&args).await,
        CtlCommand::Certs(args) if args.keep_renewing => certs::keep_renewing(&args).await,
        CtlCommand::Certs(args) => certs::issue(&args).map(|()| ExitCode::SUCCESS),
        CtlCommand::VerifyData { directory, read_timeout_seconds, scratch, json } => {
            verify::run(&directory, scratch.as_deref(), Duration::from_secs(read_timeout_seconds), json)
        }
        CtlCommand::AcceptData { directory } => {
            vestibule_raft::data::accept(&directory)?;
            println!("when the node starts, it will accept the data in {} as it is", directory.display());
            Ok(ExitCode::SUCCESS)
        }
        CtlCommand::Beacon { url, token, showtime, round } => {
            let client = Client::new([url], Settings::default(), entropy_seed())?;
            draw::submit_round(&client, &Token::new(token), &ShowtimeId(showtime), round.as_deref()).await
        }
        CtlCommand::Sell { url, token, sale, json } => {
            let client = Client::new([url], Settings::default(), entropy_seed())?;
            let on_sale = put_on_sale(&client, &Token::new(token), &sale).await?;
            if json {
                println!("{}", serde_json::to_string(&on_sale)?);
            } else {
                println!("{} ({} seats) is on sale: {}", on_sale.venue, on_sale.seats, on_sale.showtime_id);
            }
            Ok(ExitCode::SUCCESS)
        }
    }
}
