//! Applies `SSL_CERT_FILE`, `HTTPS_PROXY` and `NO_PROXY` to all outbound HTTPS.

use vestibule_outbound::Network;

/// An unusable variable only causes a warning, because it may be meant for other programs.
pub(crate) fn install() {
    let (network, errors) = Network::from_env();
    for error in errors {
        tracing::warn!(event = "network_settings_ignored", %error, "a proxy or CA variable is ignored");
    }
    network.install();
}
