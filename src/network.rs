//! Applies `SSL_CERT_FILE`, `HTTPS_PROXY` and `NO_PROXY` to all outbound HTTPS.

use crate::cli::Command;
use vestibule_outbound::Network;

/// Gateways and relays refuse invalid variables. Other commands only warn, because they rarely use HTTPS and the
/// variables may be meant for other programs.
pub(crate) fn install(command: Option<&Command>) -> anyhow::Result<()> {
    match Network::from_env() {
        Ok(network) => network.install(),
        Err(error) if matches!(command, Some(Command::Gateway(_) | Command::Relay(_))) => return Err(error.into()),
        // `check-config` calls this again for each command that it checks.
        Err(_) if matches!(command, Some(Command::CheckConfig(_))) => {}
        Err(error) => tracing::warn!(event = "network_settings_ignored", %error, "proxy and CA variables are ignored"),
    }
    Ok(())
}
