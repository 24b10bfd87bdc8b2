//! Subcommands of `vestibule ctl organisations`, and the options that name an organisation.

use super::connection::Nodes;
use clap::{Args, Subcommand};

/// The organisation for which `ctl token` and `ctl sign-in` act.
#[derive(Debug, Args)]
pub(crate) struct OrganisationArgs {
    /// The organisation's exact name. An unknown name is refused, unless the cluster has no organisation yet.
    #[arg(long, default_value = "Demo House")]
    pub(crate) organisation: String,
    /// Create the organisation if none has this name.
    #[arg(long)]
    pub(crate) create: bool,
}

#[derive(Debug, Subcommand)]
pub(crate) enum OrganisationsCommand {
    /// Creates an organisation unless one has this name, and invites an admin by email. Requires an operator
    /// certificate, and a relay that sends email.
    Create {
        #[command(flatten)]
        nodes: Nodes,
        /// The organisation's name.
        name: String,
        /// Email address of the admin.
        #[arg(long, value_name = "EMAIL")]
        admin: String,
        /// Language of the invitation: en or de.
        #[arg(long, default_value = "en")]
        language: String,
        /// Print one line of JSON.
        #[arg(long)]
        json: bool,
    },
}
