//! Subcommands of `vestibule ctl organisations`.

use super::connection::Nodes;
use clap::Subcommand;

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
