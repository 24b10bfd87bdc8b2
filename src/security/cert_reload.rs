//! Loads and hot-reloads a process's TLS certificates, and logs warnings before they expire.

use crate::cli::SecurityArgs;
use anyhow::Context;
use std::path::{Path, PathBuf};
use std::time::Duration;
use time::OffsetDateTime;
use vestibule_cluster::seams::CertificateExpiry;
use vestibule_cluster::tls::{CertificateStatus, GATEWAY, OPERATOR, Reminder, Tls};
use vestibule_engine::Timestamp;
use vestibule_raft::seams::{Clock, SystemClock};

/// How often the files are read.
const RELOAD_INTERVAL: Duration = Duration::from_secs(5);

/// The files of one certificate.
#[derive(Debug, Clone)]
pub(crate) struct CertificateFiles {
    authority: PathBuf,
    certificate: PathBuf,
    key: PathBuf,
}

impl CertificateFiles {
    /// The files from the command line, or `None` unless all three are given.
    pub(crate) fn from_args(args: &SecurityArgs) -> Option<Self> {
        let authority = args.tls_ca.clone()?;
        let certificate = args.tls_cert.clone()?;
        let key = args.tls_key.clone()?;
        Some(Self { authority, certificate, key })
    }

    fn read(&self) -> anyhow::Result<[Vec<u8>; 3]> {
        let read = |path: &Path| std::fs::read(path).with_context(|| format!("cannot read {}", path.display()));
        Ok([read(&self.authority)?, read(&self.certificate)?, read(&self.key)?])
    }

    /// Reads the files, and refuses certificates that are not valid now.
    pub(crate) fn load(&self) -> anyhow::Result<Tls> {
        let [authority, certificate, key] = self.read()?;
        let tls = Tls::from_pem(&authority, &certificate, &key);
        let tls = tls.with_context(|| self.certificate.display().to_string())?;
        let refused =
            || format!("{} (`{}` renews it)", self.certificate.display(), renew_command(&self.certificate, &tls));
        tls.check(SystemClock.now()).with_context(refused)?;
        Ok(tls)
    }

    /// Reloads the certificates. Returns whether they changed.
    fn reload(&self, tls: &Tls, now: Timestamp) -> anyhow::Result<bool> {
        let [authority, certificate, key] = self.read()?;
        let renewed = tls.renew(&authority, &certificate, &key, now);
        renewed.with_context(|| self.certificate.display().to_string())
    }
}

/// The command that renews a certificate.
fn renew_command(certificate: &Path, tls: &Tls) -> String {
    let directory = certificate.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let names = tls.names();
    if names.iter().any(|name| name.starts_with('*')) {
        // `ctl certs` issues no wildcard certificates, but the Helm chart does.
        return "the tool that issued it".to_owned();
    }
    let whose = bearer(certificate, &names);
    format!("vestibule ctl certs {} {whose} --renew", directory.display())
}

/// The option by which `ctl certs` identifies a certificate.
fn bearer(certificate: &Path, names: &[String]) -> String {
    let node = |name: &String| {
        let numbered = || name.strip_prefix("node-")?.strip_suffix(".vestibule");
        name.strip_suffix(".node.vestibule").or_else(numbered).map(str::to_owned)
    };
    if let Some(node) = names.iter().find_map(node) {
        let hosts: Vec<&str> = names.iter().map(String::as_str).filter(|name| !name.ends_with(".vestibule")).collect();
        let hosts = if hosts.is_empty() { String::new() } else { format!("={}", hosts.join(",")) };
        return format!("--node {node}{hosts}");
    }
    let role = if names.iter().any(|name| name == GATEWAY) { "gateway" } else { "operator" };
    debug_assert!(role == "gateway" || names.iter().any(|name| name == OPERATOR));
    format!("--{role} {}", certificate.file_stem().unwrap_or_default().to_string_lossy())
}

/// What was logged about certificates, to avoid repetition.
#[derive(Default)]
struct Reminders {
    own: Reminder,
    authority: Reminder,
    /// Why new files were refused.
    refusal: Option<String>,
}

impl Reminders {
    /// Logs certificates that have to be renewed.
    fn log_expiry(&mut self, files: &CertificateFiles, tls: &Tls, now: Timestamp) {
        let CertificateExpiry { own, authority } = tls.terms();
        let renew = renew_command(&files.certificate, tls);
        for (reminder, until, file) in
            [(&mut self.own, own, &files.certificate), (&mut self.authority, authority, &files.authority)]
        {
            let Some(standing) = reminder.due(until, now) else { continue };
            let file = file.display();
            let until = format_utc(until);
            match standing {
                CertificateStatus::Expired => {
                    tracing::error!(event = "certificate_expired", %file, until, renew, "a certificate has expired")
                }
                _ => {
                    tracing::warn!(
                        event = "certificate_expiring",
                        %file,
                        until,
                        renew,
                        status = %standing,
                        "a certificate expires soon"
                    )
                }
            }
        }
    }

    /// Logs the result of reading the files.
    fn log_reload(&mut self, renewed: anyhow::Result<bool>, tls: &Tls) {
        match renewed {
            Ok(is_new) => {
                self.refusal = None;
                if is_new {
                    let until = format_utc(tls.terms().own);
                    tracing::info!(
                        event = "certificates_reloaded",
                        until,
                        "renewed certificates are used for all new connections"
                    );
                }
            }
            Err(error) => {
                let reason = format!("{error:#}");
                if self.refusal.as_ref() != Some(&reason) {
                    tracing::error!(
                        event = "certificates_reload_failed",
                        reason,
                        "failed to reload certificates; keeping the previous ones"
                    );
                    self.refusal = Some(reason);
                }
            }
        }
    }
}

/// Spawns a task that reloads renewed certificates for the life of the process. Expiry warnings are logged at startup
/// and then daily.
pub(crate) fn spawn_reloader(files: CertificateFiles, tls: Tls) {
    let mut reminders = Reminders::default();
    reminders.log_expiry(&files, &tls, SystemClock.now());
    tokio::spawn(async move {
        loop {
            tokio::time::sleep(RELOAD_INTERVAL).await;
            let reload = {
                let files = files.clone();
                let tls = tls.clone();
                move || files.reload(&tls, SystemClock.now())
            };
            // The files may be on a slow disk.
            let Ok(renewed) = tokio::task::spawn_blocking(reload).await else { return };
            reminders.log_reload(renewed, &tls);
            reminders.log_expiry(&files, &tls, SystemClock.now());
        }
    });
}

/// Formats a time in UTC, to the minute.
fn format_utc(time: Timestamp) -> String {
    let seconds = i64::try_from(time.0 / 1_000).unwrap_or(i64::MAX);
    let Ok(time) = OffsetDateTime::from_unix_timestamp(seconds) else { return "never".to_owned() };
    format!("{} {:02}:{:02} UTC", time.date(), time.hour(), time.minute())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn renew_command_names_the_certificate_owner() {
        let bearer = |file: &str, names: &[&str]| {
            let names: Vec<String> = names.iter().map(|&name| name.to_owned()).collect();
            bearer(Path::new(file), &names)
        };
        assert_eq!(bearer("certs/a.pem", &["node-3.vestibule", "node.vestibule"]), "--node 3");
        assert_eq!(bearer("a.pem", &["node-3.vestibule", "node.vestibule", "db3", "db"]), "--node 3=db3,db");
        assert_eq!(bearer("a.pem", &["node.vestibule", "node-3.node.vestibule"]), "--node node-3");
        assert_eq!(bearer("a.pem", &["node.vestibule", "pod-0.node.vestibule", "db"]), "--node pod-0=db");
        assert_eq!(bearer("certs/gateway-2.pem", &["gateway.vestibule"]), "--gateway gateway-2");
        assert_eq!(bearer("/x/operator.pem", &["operator.vestibule"]), "--operator operator");
    }

    #[test]
    fn dates_are_human_readable() {
        assert_eq!(format_utc(Timestamp(1_767_225_660_999)), "2026-01-01 00:01 UTC");
        assert_eq!(format_utc(Timestamp(u64::MAX)), "never");
    }
}
