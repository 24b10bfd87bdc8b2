//! The certificates of a single host, and those that a first host issues for all hosts.

use super::state::Host;
use super::system::{CERTS, execute, parse};
use crate::cli::{Command, CtlCommand};
use crate::ctl::certs;
use anyhow::{Context, ensure};
use std::fmt::Write;
use std::fs;
use vestibule_cluster::tls::{certificate_expiry, seconds_left};
use vestibule_raft::seams::{Clock, SystemClock};

/// Nothing renews the certificates automatically, so they last almost as long as their CA.
const VALIDITY_DAYS: u32 = 3_600;
const RENEW_WITHIN_SECONDS: i64 = 365 * 24 * 60 * 60;

/// The name, on the first host, of another host's gateway certificate.
pub(super) fn gateway_of(host: &Host) -> String {
    format!("gateway-{}", host.number)
}

/// Issues the missing certificates of this host and of `others`, and renews those that are in their last year.
pub(super) fn issue(others: &[Host]) -> anyhow::Result<()> {
    let own = [("node", "node-1"), ("gateway", "gateway"), ("operator", "operator")];
    let mut wanted = Vec::from(own.map(|(role, name)| (role, name.to_owned())));
    wanted.extend(others.iter().flat_map(|host| [("node", host.node()), ("gateway", gateway_of(host))]));
    let has_ca = fs::exists(format!("{CERTS}/ca.pem"))?;
    // The operator may keep the CA's key elsewhere, and renew the certificates by hand.
    let can_renew = fs::exists(format!("{CERTS}/ca.key"))?;
    let mut options = String::new();
    let mut renew = "";
    for (role, name) in &wanted {
        let path = format!("{CERTS}/{name}.pem");
        if fs::exists(&path)? {
            ensure!(has_ca, "{CERTS}/ca.pem is missing: restore it, or delete the other certificates");
            ensure!(
                fs::exists(format!("{CERTS}/{name}.key"))?,
                "{CERTS}/{name}.key is missing: delete {path}, and run setup again"
            );
            if !is_due(&path)? {
                continue;
            }
            if !can_renew {
                println!("{path} expires within a year. Setup renews it only if {CERTS}/ca.key is there.");
                continue;
            }
            renew = " --renew";
        }
        write!(options, " --{role} {name}")?;
    }
    if has_ca && can_renew && is_due(&format!("{CERTS}/ca.pem"))? {
        renew = " --renew";
    }
    options.push_str(renew);
    if !options.is_empty()
        && let Command::Ctl(CtlCommand::Certs(args)) =
            parse(&format!("ctl certs {CERTS} --days {VALIDITY_DAYS}{options}"))?
    {
        println!("Issuing certificates:");
        certs::issue(&args)?;
    }
    // The node's unit takes over its own key.
    let public = ["ca", "node-1", "gateway", "operator"].map(|name| format!("{CERTS}/{name}.pem"));
    execute(&format!("chmod a+rX {CERTS} {}", public.join(" ")))?;
    execute(&format!("chown vestibule {CERTS}/gateway.key"))
}

fn is_due(path: &str) -> anyhow::Result<bool> {
    let end = certificate_expiry(&fs::read(path)?).with_context(|| format!("{path} cannot be used"))?;
    Ok(seconds_left(end, SystemClock.now()) < RENEW_WITHIN_SECONDS)
}

/// Deletes the certificates and keys of a removed host, so that a later host with its number gets new ones.
pub(super) fn delete(host: &Host) -> anyhow::Result<()> {
    let files = [host.node(), gateway_of(host)].map(|name| format!("{CERTS}/{name}.pem {CERTS}/{name}.key"));
    execute(&format!("rm --force {}", files.join(" ")))
}
