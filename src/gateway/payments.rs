//! Configures a gateway's payment providers: accounts from a settings file, the sandbox, or none.

use crate::cli::{GatewayArgs, PaymentsFile};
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

/// Sets the gateway's payment accounts, and adds the sandbox if it is enabled.
pub(crate) fn configure(gateway: Gateway, accounts: Accounts, args: &GatewayArgs) -> anyhow::Result<Gateway> {
    if args.sandbox_payments {
        return Ok(match args.sandbox_organisations.as_slice() {
            [] => gateway.with_sandbox(accounts)?,
            organisations => gateway.with_sandbox_for(accounts, organisations)?,
        });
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
