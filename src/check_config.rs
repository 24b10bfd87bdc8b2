//! `vestibule check-config`: runs a process's startup checks without starting it. It reads certificates and secrets, but
//! opens no data directory, port or connection.

use crate::cli::{CheckConfigArgs, Command, CtlCommand, GatewayArgs, PaymentsFile, SignInArgs};
use crate::config::{ConfigFile, Invocation};
use crate::ctl::backup;
use crate::gateway::{self, limits, payments};
use crate::process::metrics;
use crate::process::traces::Tracing;
use crate::{node, relay, security};
use anyhow::{Context, anyhow};
use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;
use tracing_subscriber::EnvFilter;
use vestibule_gateway::GatewayConfig;

/// The commands that are checked if the file has a section for them. Others usually get arguments when they are run.
const SERVICES: [&[&str]; 4] = [&["node"], &["gateway"], &["relay"], &["ctl", "backup"]];

/// Prints one line for each check, and exits with 2 if any has failed.
pub(crate) fn run(args: &CheckConfigArgs, config: Option<&Path>) -> anyhow::Result<ExitCode> {
    // A cluster client starts tasks that connect to the nodes. Nothing drives this runtime, so they never run.
    let idle = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let results = {
        let _entered = idle.enter();
        run_checks(&args.command, config).unwrap_or_else(|error| vec![("file".to_owned(), Err(error))])
    };
    idle.shutdown_background();
    for (name, result) in &results {
        match result {
            Ok(()) => println!("{name}: ok"),
            Err(error) => println!("{name}: {error:#}"),
        }
    }
    Ok(if results.iter().all(|(_, result)| result.is_ok()) { ExitCode::SUCCESS } else { ExitCode::from(2) })
}

fn run_checks(words: &[OsString], config: Option<&Path>) -> anyhow::Result<Vec<(String, anyhow::Result<()>)>> {
    if let Some(name) = words.first() {
        let invocation = Invocation::new([&["vestibule".into()], words].concat());
        let file = invocation.config_path().map(AsRef::as_ref).or(config).map(ConfigFile::load).transpose()?;
        return Ok(vec![(name.display().to_string(), check(&invocation, file.as_ref()))]);
    }
    let file = ConfigFile::load(config.context("name a file with --config, or a command to check")?)?;
    let mut results = vec![("file".to_owned(), Ok(()))];
    if let payments @ Some(_) = file.settings_path("payments") {
        results.push(("payments".to_owned(), payments::load_accounts(&PaymentsFile { payments }).map(drop)));
    }
    if let sign_in @ Some(_) = file.settings_path("sign_in") {
        results.push((
            "sign_in".to_owned(),
            SignInArgs { sign_in, password_threads: None, password_cpu_share: 100 }.providers().map(drop),
        ));
    }
    for service in SERVICES.into_iter().filter(|service| file.has_section(service)) {
        results.push((service.join(" "), check(&Invocation::new([&["vestibule"], service].concat()), Some(&file))));
    }
    Ok(results)
}

fn check(invocation: &Invocation, file: Option<&ConfigFile>) -> anyhow::Result<()> {
    let cli = invocation.parse_with(file).map_err(|error| match error.downcast::<clap::Error>() {
        Ok(help) if !help.use_stderr() => help.exit(),
        Ok(usage) => anyhow!(crate::process::print::summarise(&usage)),
        Err(other) => other,
    })?;
    EnvFilter::try_new(cli.log()).context("invalid log filter")?;
    cli.command.as_ref().and_then(Tracing::of).map_or(Ok(()), |tracing| tracing.check())?;
    match &cli.command {
        Some(Command::Node(args)) => node::prepare(args).map(drop),
        Some(Command::Gateway(args)) => check_gateway(args),
        Some(Command::Relay(args)) => relay::prepare(args).map(drop),
        Some(Command::Ctl(CtlCommand::Backup(args))) => backup::Job::new(args).map(drop),
        _ => Ok(()),
    }
}

fn check_gateway(args: &GatewayArgs) -> anyhow::Result<()> {
    metrics::check_address(args.metrics, args.insecure_metrics)?;
    let cluster = security::cluster(&args.nodes)?;
    let accounts = payments::load_accounts(&args.accounts)?;
    let gateway = gateway::connect_with(cluster, GatewayConfig::default(), &args.nodes, &args.admin)?;
    let gateway = limits::apply_limits(payments::configure(gateway, accounts, args)?, &args.limits)?;
    gateway::set_public_url(gateway, &args.public_url, args.http)?.with_drand(&args.drand_urls)?;
    if args.sandbox_payments {
        let tickets =
            if args.sandbox_organisations.is_empty() { "tickets" } else { "the listed organisations' tickets" };
        eprintln!("note: sandbox payments are on, so anybody who reaches the gateway gets {tickets} without paying");
    }
    args.sign_in.providers().map(drop)
}
