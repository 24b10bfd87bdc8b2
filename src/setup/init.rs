//! Founds a cluster and invites its first admin.
//!
//! The other hosts may come days later, so the first host leaves this to `vestibule-init.service`. That unit runs only
//! while an invitation is pending. It therefore never founds a second cluster on hosts that have lost their data.

use super::system::{self, Readers};
use crate::admin::cluster_admin;
use crate::admin::local_gateway::with_retries;
use crate::cli::Nodes;
use crate::security;
use anyhow::{Context, ensure};
use serde::{Deserialize, Serialize};
use std::path::PathBuf;
use vestibule_engine::OrganisationId;
use vestibule_gateway::{Gateway, InvitationKey};

const STATE_DIRECTORY: &str = "/var/lib/vestibule-init";
const PENDING: &str = "/var/lib/vestibule-init/invitation.json";
/// The engine numbers organisations from 1, so the link to the first one is known before the cluster exists.
const FIRST_ORGANISATION: OrganisationId = OrganisationId(1);
/// systemd then starts the unit again.
const WAIT_SECONDS: u64 = 24 * 60 * 60;

/// The invitation of an organisation's admin.
#[derive(Serialize, Deserialize)]
pub(super) struct Invitation {
    pub(super) url: String,
    pub(super) organisation: String,
    pub(super) admin: String,
    pub(super) key: InvitationKey,
}

impl Invitation {
    /// Creates the organisation if it is the cluster's first. Returns the link, or `None` if the admin is a member.
    pub(super) async fn create(&self, nodes: &Nodes) -> anyhow::Result<Option<String>> {
        let Self { url, organisation, admin, key } = self;
        let cluster = security::cluster(nodes)?;
        let known = with_retries(&cluster, nodes, async |gateway| gateway.organisation_names().await).await?;
        let is_new = known.is_empty();
        ensure!(is_new || known.contains(organisation), UnknownOrganisation { name: organisation.clone(), known });
        let invite = async |gateway: Gateway| {
            gateway.with_public_url(url)?.admin_invitation_link(organisation, admin, *key).await
        };
        let link = with_retries(&cluster, nodes, invite).await?;
        println!("The organisation \"{organisation}\" {}.", if is_new { "was created" } else { "exists already" });
        Ok(link)
    }

    /// Prints the result of [`create`](Self::create). `opening` begins the sentence about the link.
    pub(super) fn print(&self, opening: &str, link: Option<&str>) {
        let Self { url, admin, .. } = self;
        match link {
            Some(link) => {
                println!("{opening} this link to sign in as {admin}. It works once, so keep it secret:\n\n  {link}\n");
            }
            None => println!("{admin} is already a member, and signs in at {url}/organiser.\n"),
        }
    }

    /// Leaves the invitation to the unit, and returns the link that it will have.
    pub(super) fn schedule(&mut self) -> anyhow::Result<String> {
        // The link of an earlier run stays valid.
        if let Ok(Some(pending)) = Self::load_pending()
            && pending.admin == self.admin
        {
            self.key = pending.key;
        }
        system::execute(&format!("install -d -o vestibule -g vestibule -m 700 {STATE_DIRECTORY}"))?;
        system::write_file(PENDING, &serde_json::to_string(self)?, Readers::Services)?;
        system::systemctl("enable vestibule-init")?;
        system::systemctl("restart vestibule-init")?;
        Ok(format!("{}{}", self.url, self.key.path(FIRST_ORGANISATION)))
    }

    fn load_pending() -> anyhow::Result<Option<Self>> {
        let pending = system::read_file(PENDING)?.map(|text| serde_json::from_str(&text));
        pending.transpose().with_context(|| format!("{PENDING} is damaged: run setup again"))
    }
}

#[derive(Debug)]
struct UnknownOrganisation {
    name: String,
    known: Vec<String>,
}

impl std::fmt::Display for UnknownOrganisation {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { name, known } = self;
        write!(
            formatter,
            "this host has no organisation {name:?}, only {known:?}. To add one, use `vestibule ctl organisations create`"
        )
    }
}

/// The work of `vestibule-init.service`, which gets a copy of the operator's key.
pub(super) async fn run(operator_key: PathBuf) -> anyhow::Result<()> {
    let Some(invitation) = Invitation::load_pending()? else { return Ok(()) };
    let mut nodes = system::operator_nodes()?;
    nodes.security.tls_key = Some(operator_key);
    cluster_admin::init(nodes.clone(), system::wait_seconds(WAIT_SECONDS)).await?;
    match invitation.create(&nodes).await {
        Ok(_) => {}
        // Another attempt would fail in the same way.
        Err(error) if error.is::<UnknownOrganisation>() => eprintln!("{} was not invited: {error}", invitation.admin),
        Err(error) => return Err(error),
    }
    std::fs::remove_file(PENDING)?;
    Ok(std::fs::File::open(STATE_DIRECTORY)?.sync_all()?)
}
