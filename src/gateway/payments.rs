//! Configures a gateway's payment providers: accounts from a settings file, the sandbox, or none.

use crate::cli::{GatewayArgs, PaymentsFile, is_private};
use crate::config::read_settings;
use anyhow::Context;
use std::sync::Arc;
use vestibule_gateway::Gateway;
use vestibule_outbound::Outbound;
use vestibule_payments::{Accounts, Transport, settings};

/// The accounts of the settings file. Without a file there are none.
pub(crate) fn load_accounts(file: &PaymentsFile) -> anyhow::Result<Accounts> {
    let Some(path) = &file.payments else { return Ok(Accounts::default()) };
    let read =
        || anyhow::Ok(settings::read(&read_settings(path)?, &(Arc::new(Outbound::new()) as Arc<dyn Transport>))?);
    read().with_context(|| format!("the payment settings in {} cannot be used", path.display()))
}

/// The sandbox gives seats away for free, so it is opt-in if the gateway is reachable from other machines or has real
/// accounts.
pub(crate) fn has_sandbox(args: &GatewayArgs) -> bool {
    args.sandbox_payments
        || !args.no_sandbox_payments && is_private(args.http, &args.public_url) && args.accounts.payments.is_none()
}

/// Sets the gateway's payment accounts, and adds the sandbox if it is enabled.
pub(crate) fn configure(gateway: Gateway, accounts: Accounts, args: &GatewayArgs) -> anyhow::Result<Gateway> {
    if has_sandbox(args) {
        let gateway = match args.sandbox_organisations.as_slice() {
            [] => gateway.with_sandbox(accounts)?,
            organisations => gateway.with_sandbox_for(accounts, organisations)?,
        };
        return Ok(if args.sandbox_payments { gateway } else { gateway.with_sandbox_exposure_warning() });
    }
    if args.accounts.payments.is_none() {
        tracing::warn!(
            event = "payment_provider_missing",
            "there is no payment provider, so only free orders are accepted: configure accounts with \
             --payments, or simulate payments with --sandbox-payments"
        );
    }
    Ok(gateway.with_accounts(accounts)?)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::{Cli, Command};
    use clap::Parser;

    #[test]
    fn sandbox_is_opt_in_beyond_loopback() {
        let sells = |line: &str| {
            let words = format!("vestibule gateway --nodes 127.0.0.1:7101 {line}");
            let Some(Command::Gateway(args)) = Cli::parse_from(words.split_whitespace()).command else {
                panic!("{line}")
            };
            has_sandbox(&args)
        };
        for here in ["", "--http 127.0.0.2:80", "--http [::1]:80", "--public-url http://localhost:8080"] {
            assert!(sells(here), "{here}");
            assert!(!sells(&format!("{here} --no-sandbox-payments")), "{here}");
        }
        for beyond in
            ["--http 0.0.0.0:8080", "--http [::]:8080", "--public-url https://tickets.example", "--payments a.toml"]
        {
            assert!(!sells(beyond), "{beyond}");
            assert!(sells(&format!("{beyond} --sandbox-payments")), "{beyond}");
        }
    }
}
