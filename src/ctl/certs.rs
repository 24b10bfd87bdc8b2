//! `vestibule ctl certs`: issues mTLS certificates from the cluster's own certificate authority (CA).
//!
//! ```text
//! ca.pem  ca.key            the CA; its key is needed only to sign certificates
//! node-1.pem  node-1.key    node 1
//! pod-0.pem  pod-0.key      the node named pod-0
//! gateway.pem  gateway.key  gateways
//! operator.pem  …           vestibule ctl
//! ```

use crate::cli::{CertifiedNode, CertsArgs};
use anyhow::{Context, ensure};
use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair, KeyUsagePurpose,
};
use std::fs::{File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt};
use std::path::Path;
use std::process::ExitCode;
use time::{Duration, OffsetDateTime};
use vestibule_cluster::tls::{GATEWAY, NODE, OPERATOR, certificate_expiry};

const CA_NAME: &str = "Vestibule cluster authority";
const CA_VALIDITY_DAYS: i64 = 3_650;
/// Certificates are backdated to allow for clock skew.
const CLOCK_LEEWAY: Duration = Duration::hours(1);

/// How often `--keep-renewing` checks the certificates.
const CHECK_INTERVAL: std::time::Duration = std::time::Duration::from_secs(3_600);

/// Renews the requested certificates before they expire, until shutdown.
pub(crate) async fn keep_renewing(args: &CertsArgs) -> anyhow::Result<ExitCode> {
    let mut stop = std::pin::pin!(crate::process::shutdown::shutdown_signal()?);
    loop {
        issue(args)?;
        if tokio::time::timeout(CHECK_INTERVAL, &mut stop).await.is_ok() {
            return Ok(ExitCode::SUCCESS);
        }
    }
}

/// Issues the requested certificates and prints their paths.
pub(crate) fn issue(args: &CertsArgs) -> anyhow::Result<()> {
    let directory = &args.directory;
    let mut files = std::collections::BTreeSet::from(["ca"]);
    for file in args.nodes.iter().map(|node| &node.file).chain(&args.gateways).chain(&args.operators) {
        ensure!(files.insert(file), "{file}.pem would be written twice: choose another name");
    }
    std::fs::create_dir_all(directory).with_context(|| format!("cannot make {}", directory.display()))?;
    let authority = directory.join("ca.pem");
    ensure!(!args.renew || authority.exists(), "there is no {}, so nothing can be renewed", authority.display());
    let validity = Validity { days: args.days, renew: args.renew || args.keep_renewing, only_due: args.keep_renewing };
    let authority = CertificateAuthority::open(directory, validity)?;
    for CertifiedNode { file, identity, hosts } in &args.nodes {
        let mut names = vec![identity.clone(), NODE.to_owned()];
        names.extend(hosts.iter().cloned());
        let usages = [ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        authority.sign(directory, file, names, usages.into(), validity)?;
    }
    let bearers = args.gateways.iter().map(|name| (name, GATEWAY));
    for (name, role) in bearers.chain(args.operators.iter().map(|name| (name, OPERATOR))) {
        let is_plain = !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
        ensure!(is_plain, "invalid name {name:?}: expected letters, digits and '-'");
        // With a server certificate, the holder could impersonate a node to clients that do not check names.
        let usages = vec![ExtendedKeyUsagePurpose::ClientAuth];
        authority.sign(directory, name, vec![role.to_owned()], usages, validity)?;
    }
    Ok(())
}

/// The validity of certificates, and whether existing ones are renewed.
#[derive(Clone, Copy)]
struct Validity {
    days: u32,
    renew: bool,
    /// Skip certificates with more than a third of their validity left.
    only_due: bool,
}

impl Validity {
    fn end(self) -> OffsetDateTime {
        OffsetDateTime::now_utc() + Duration::days(self.days.into())
    }
}

struct CertificateAuthority(Issuer<'static, KeyPair>);

impl CertificateAuthority {
    /// Loads or creates the CA. If renewed certificates would outlive the CA certificate, it is renewed first with the
    /// same key, so that existing certificates stay valid.
    fn open(directory: &Path, validity: Validity) -> anyhow::Result<Self> {
        let certificate = directory.join("ca.pem");
        let key = directory.join("ca.key");
        if certificate.exists() {
            let context = || format!("{} exists, but its key {} cannot be used", certificate.display(), key.display());
            let pem = std::fs::read_to_string(&key).with_context(context)?;
            let pair = KeyPair::from_pem(&pem).with_context(context)?;
            let params = Self::params()?;
            if validity.renew && expires_before(&certificate, validity.end())? {
                write(&certificate, &params.self_signed(&pair)?.pem(), false)?;
                println!("{} (distribute this CA certificate to all nodes and gateways)", certificate.display());
            }
            return Ok(Self(Issuer::new(params, pair)));
        }
        let pair = KeyPair::generate()?;
        let params = Self::params()?;
        let pem = params.self_signed(&pair)?.pem();
        // Write the key first: a certificate without a key would look complete on the next run.
        write(&key, &pair.serialize_pem(), true)?;
        write(&certificate, &pem, false)?;
        Ok(Self(Issuer::new(params, pair)))
    }

    /// Constant except for the dates, so that the key alone is enough to renew the CA.
    fn params() -> anyhow::Result<CertificateParams> {
        let mut params = CertificateParams::new(Vec::new())?;
        params.distinguished_name.push(DnType::CommonName, CA_NAME);
        params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
        params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
        params.not_before = OffsetDateTime::now_utc() - CLOCK_LEEWAY;
        params.not_after = OffsetDateTime::now_utc() + Duration::days(CA_VALIDITY_DAYS);
        Ok(params)
    }

    fn sign(
        &self,
        directory: &Path,
        file: &str,
        names: Vec<String>,
        usages: Vec<ExtendedKeyUsagePurpose>,
        validity: Validity,
    ) -> anyhow::Result<()> {
        let certificate = directory.join(format!("{file}.pem"));
        let key = directory.join(format!("{file}.key"));
        let is_there = certificate.exists();
        if is_there && !validity.renew {
            println!("{} is there already: pass --renew to issue it again", certificate.display());
            return Ok(());
        }
        let soon = OffsetDateTime::now_utc() + Duration::days(validity.days.into()) / 3;
        if is_there && validity.only_due && !expires_before(&certificate, soon)? {
            return Ok(());
        }
        let mut params = CertificateParams::new(names)?;
        params.distinguished_name.push(DnType::CommonName, file);
        params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        params.extended_key_usages = usages;
        params.use_authority_key_identifier_extension = true;
        params.not_before = OffsetDateTime::now_utc() - CLOCK_LEEWAY;
        params.not_after = validity.end();
        let pair = if is_there {
            let pem = std::fs::read_to_string(&key).with_context(|| format!("cannot read {}", key.display()))?;
            KeyPair::from_pem(&pem).with_context(|| format!("{} cannot be used", key.display()))?
        } else {
            let pair = KeyPair::generate()?;
            write(&key, &pair.serialize_pem(), true)?;
            pair
        };
        let pem = params.signed_by(&pair, &self.0)?.pem();
        write(&certificate, &pem, false)?;
        println!("{}", certificate.display());
        Ok(())
    }
}

fn expires_before(certificate: &Path, then: OffsetDateTime) -> anyhow::Result<bool> {
    let pem = std::fs::read(certificate).with_context(|| format!("cannot read {}", certificate.display()))?;
    let end = certificate_expiry(&pem).with_context(|| certificate.display().to_string())?;
    Ok(i128::from(end.0) < then.unix_timestamp_nanos() / 1_000_000)
}

/// Writes a file atomically. A secret file is owner-only from the moment it is created.
fn write(path: &Path, text: &str, is_secret: bool) -> anyhow::Result<()> {
    let written = || -> io::Result<()> {
        let draft = path.with_extension("draft");
        let mode = if is_secret { 0o600 } else { 0o644 };
        // A leftover temporary file may be readable by others.
        match std::fs::remove_file(&draft) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
        let mut file = OpenOptions::new().write(true).create_new(true).mode(mode).open(&draft)?;
        // A replaced file keeps its permissions and owner.
        if !is_secret && let Ok(old) = std::fs::metadata(path) {
            file.set_permissions(old.permissions())?;
            // Only root can change the owner.
            let _ = std::os::unix::fs::fchown(&file, Some(old.uid()), Some(old.gid()));
        }
        file.write_all(text.as_bytes())?;
        file.sync_all()?;
        std::fs::rename(&draft, path)?;
        File::open(path.parent().unwrap_or(Path::new(".")))?.sync_all()
    };
    written().with_context(|| format!("cannot write {}", path.display()))
}
