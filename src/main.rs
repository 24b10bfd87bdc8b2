//! The `vestibule` binary: parses the command line and wires the crates together.
//!
//! Each subcommand has its own module. `layers.txt` describes the modules, from the lowest layer up.

// Declared first, because the other modules use its macros.
#[macro_use]
mod process;

mod admin;
mod check_config;
mod cli;
mod config;
mod ctl;
mod demo;
mod gateway;
mod node;
mod rehearse;
mod relay;
mod security;
mod setup;
mod tools;

use anyhow::Context;
use cli::{Cli, Command, VERSION};
use config::Invocation;
use futures::future::OptionFuture;
use process::{allocator, exit_code, logging, network, print, traces};
use rustix::fs::Mode;
use std::process::ExitCode;
use tools::{capacity, draw, plan};

/// mimalloc makes the engine 10% faster than the system allocator: see docs/decisions/0013.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    vestibule_raft::set_reported_version(VERSION);
    // Keep data, backups and keys owner-only, even in files that libraries create.
    rustix::process::umask(Mode::RWXG | Mode::RWXO);
    let invocation = Invocation::new(std::env::args_os());
    let cli = match invocation.parse().and_then(|cli| logging::start(cli.log(), cli.log_format).map(|()| cli)) {
        Ok(cli) => cli,
        Err(error) => {
            print::error(&error, invocation.log_format());
            return ExitCode::from(2);
        }
    };
    let log_format = cli.log_format;
    run_to_end(cli).unwrap_or_else(|error| {
        print::error(&error, log_format);
        exit_code::of_error(&error)
    })
}

fn run_to_end(cli: Cli) -> anyhow::Result<ExitCode> {
    network::install();
    let runtime =
        tokio::runtime::Builder::new_multi_thread().on_thread_park(allocator::collect_if_due).enable_all().build()?;
    let done = runtime.block_on(async {
        let tracing = cli.command.as_ref().and_then(traces::Tracing::of);
        let flush = tracing.map(|tracing| tracing.start().map_err(exit_code::invalid_config)).transpose()?;
        // A node reads its log on this thread.
        let done = allocator::collecting(Box::pin(run(cli))).await;
        OptionFuture::from(flush).await;
        done
    });
    // Background tasks have nothing left to do.
    runtime.shutdown_background();
    done
}

async fn run(cli: Cli) -> anyhow::Result<ExitCode> {
    match cli.command.context("no command is given")? {
        Command::CheckConfig(args) => check_config::run(&args, cli.config.as_deref()),
        Command::Setup(args) => setup::run(args).await,
        Command::Demo(args) => demo::run(args).await,
        Command::Node(args) => node::run(args).await,
        Command::Gateway(args) => gateway::run(args).await,
        Command::Relay(args) => relay::run(args).await,
        Command::Rush { crowd, absences, redirects } => {
            let redirects = redirects.redirects().map_err(anyhow::Error::msg)?;
            let report = crowd.execute_with_redirects(absences.absences(), redirects).await;
            let report = report.map_err(|error| anyhow::anyhow!("{error}"))?;
            if crowd.json {
                println!("{}", serde_json::to_string(&report)?);
            } else {
                println!("{report}");
            }
            Ok(if report.rush.is_clean() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
        }
        Command::Rehearse(args) => rehearse::run(args).await,
        Command::Capacity(args) => capacity::run(args),
        Command::Plan(command) => plan::run(command),
        Command::Draw(command) => draw::run(command),
        Command::Ctl(command) => ctl::run(command).await,
    }
}
