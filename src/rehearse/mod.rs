//! `vestibule rehearse`: a load test of a coming on-sale, on the real cluster.
//!
//! [`copy`] creates the [rehearsal](vestibule_engine::PutRehearsal) and purges it. The buyers are those of `vestibule rush`.
//! Meanwhile [`supervisor`] protects the real sales, and injects the leadership transfer and the tout's [`exclusion`].
//! [`verdict`] judges the result, and [`report`] renders it with the [`chart`]s.

mod chart;
mod copy;
mod exclusion;
mod report;
mod supervisor;
mod verdict;

use crate::admin::cluster_admin;
use crate::cli::RehearseArgs;
use crate::process::exit_code::invalid_config;
use crate::process::shutdown;
use crate::{gateway, security};
use anyhow::{Context, anyhow};
use copy::Rehearsal;
use std::path::Path;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;
use supervisor::Supervisor;
use verdict::Run;
use vestibule_client::rush::{RushOptions, Timeline, progress_bar, run_ramped};
use vestibule_client::{Client, ShowtimeId, Token, endpoints, entropy_seed};
use vestibule_gateway::{Gateway, GatewayConfig};

/// How long buyers wait for held seats to come back once no seat is free.
const WAIT_FOR_RELEASES: Duration = Duration::from_secs(15);
/// The time after the time limit for the last purchases and the final checks.
const FINAL_CHECKS_TIMEOUT: Duration = Duration::from_secs(5 * 60);

pub(crate) async fn run(args: RehearseArgs) -> anyhow::Result<ExitCode> {
    if args.ramp_seconds >= args.time_limit {
        return Err(invalid_config(anyhow!("--ramp-seconds must be less than --time-limit")));
    }
    // Fail now, not after the run, if the report cannot be written.
    let failure = || format!("cannot write the report to {}", args.report.display());
    check_writable(&args.report).with_context(failure)?;

    let cluster = security::cluster(&args.nodes)?;
    let admin = cluster_admin::admin(&args.nodes)?;
    let rehearsal = Rehearsal::plan(cluster, &admin, &args).await?;
    let options = RushOptions {
        buyers: args.buyers,
        tout: args.tout.unwrap_or(0),
        concurrency: args.concurrency,
        seed: entropy_seed() >> 16,
        wait_expiry: WAIT_FOR_RELEASES,
        time_limit: Duration::from_secs(args.time_limit),
        ..RushOptions::new(rehearsal.id.to_string().as_str().into())
    };
    let timeout = options.time_limit + FINAL_CHECKS_TIMEOUT;
    let issuer = gateway::connect(GatewayConfig::default(), &args.nodes)?;
    let token = issuer.rehearsal_token(rehearsal.id, 2 * timeout).await;
    let token = Token::new(token.map_err(|error| anyhow!("cannot issue the buyers' token: {}", error.detail))?);
    let clients = clients(&args.urls, &options, &token)?;
    let warnings = check_readiness(&issuer, &rehearsal, &args).await;
    let warnings = warnings.unwrap_or_else(|error| vec![format!("The readiness check failed: {error:#}")]);
    warnings.iter().for_each(|warning| eprintln!("warning: {warning}"));
    let timeline = Arc::new(Timeline::default());
    let supervisor = Supervisor::new(&args, &rehearsal, &admin, &timeline)?;

    let interrupted = shutdown::shutdown_signal()?;
    eprintln!("Rehearsing a copy of {} in the group {}.", args.showtime, rehearsal.id.group());
    let progress = progress_bar(args.all_buyers());
    let mut events = Vec::new();
    let sale = async {
        rehearsal.create().await?;
        supervisor.check_gateways(&token).await?;
        let ramp = Duration::from_secs(args.ramp_seconds);
        tokio::select! {
            report = run_ramped(clients, options, ramp, timeline.clone(), progress.clone()) => {
                report.map(Ok).context("the buyers could not start")
            }
            reason = supervisor.watch(&mut events) => Ok(Err(reason)),
            () = tokio::time::sleep(timeout) => Ok(Err("The final checks did not finish in time.".to_owned())),
        }
    };
    let ended = tokio::select! {
        ended = sale => ended,
        () = interrupted => Ok(Err("The operator interrupted it.".to_owned())),
    };
    let lasted = timeline.elapsed().unwrap_or_default();
    progress.finish_and_clear();
    let purged = rehearsal.purge().await;
    if let Err(error) = &purged {
        eprintln!("warning: the purge is not confirmed ({error:#}). The cluster purges the copy by itself.");
    }

    let seconds = timeline.seconds();
    let sold_out_after = timeline.sold_out_after();
    let is_purged = purged.is_ok();
    let run = Run {
        args: &args,
        rehearsal: &rehearsal,
        warnings,
        ended: ended?,
        lasted,
        seconds,
        sold_out_after,
        events,
        is_purged,
    };
    let verdict = run.verdict();
    println!("{verdict}");
    run.warnings.iter().for_each(|warning| println!("{warning}"));
    std::fs::write(&args.report, report::render(&run, &verdict)?).with_context(failure)?;
    println!("The report is in {}.", args.report.display());
    Ok(if verdict.has_held() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Asks a gateway what would stop the real sale, which a copy without payments, gates and email cannot show.
async fn check_readiness(issuer: &Gateway, rehearsal: &Rehearsal, args: &RehearseArgs) -> anyhow::Result<Vec<String>> {
    let token = issuer.organizer_token(&rehearsal.organisation).await.map_err(|error| anyhow!("{}", error.detail))?;
    let client = Client::new(&args.urls, Default::default(), entropy_seed())?;
    let showtime = ShowtimeId(args.showtime.to_string());
    let readiness = client.call(&endpoints::GET_READINESS, &showtime).token(&Token::new(token.token)).await?;
    Ok(readiness
        .items
        .iter()
        .map(|it| format!("The real sale is not ready, for the {}: {} ({})", it.actor, it.detail, it.url))
        .collect())
}

/// Checks that a file could be written, without creating or changing it.
fn check_writable(file: &Path) -> anyhow::Result<()> {
    anyhow::ensure!(!file.is_dir(), "it is a directory");
    let folder = file.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let existing = if file.exists() { file } else { &folder.join(".") };
    Ok(rustix::fs::access(existing, rustix::fs::Access::WRITE_OK)?)
}

/// One client for each gateway, which fails over to the others.
fn clients(urls: &[String], options: &RushOptions, token: &Token) -> anyhow::Result<Vec<Client>> {
    let client = |first| {
        let rotated = urls.iter().cycle().skip(first).take(urls.len());
        Ok(Client::new(rotated, options.client_settings(), entropy_seed())?.with_rehearsal_token(token)?)
    };
    (0..urls.len()).map(client).collect()
}
