//! The configuration of the proxy that runs on each host, in front of its gateway.

use super::state::Host;
use super::system::{CONFIG, Readers, execute, read_file, write_file};
use super::templates::Origin;
use crate::cli::{GatewayArgs, Proxy};
use anyhow::{Context, ensure};
use std::net::SocketAddr;

const INSTALLED_CADDYFILE: &str = "/etc/caddy/Caddyfile";
/// A TLS-ALPN challenge cannot be passed on to another host, and CAs limit failed challenges.
const HTTP_CHALLENGE_ONLY: &str = "\ttls {\n\t\tissuer acme {\n\t\t\tdisable_tlsalpn_challenge\n\t\t}\n\t}\n";

pub(super) struct ProxyFile {
    pub(super) path: &'static str,
    pub(super) text: String,
    pub(super) instructions: &'static str,
}

pub(super) fn config(proxy: Proxy, origin: &Origin, gateway: SocketAddr) -> ProxyFile {
    let (path, text, instructions) = match proxy {
        Proxy::Caddy => (
            "/etc/vestibule/Caddyfile",
            include_str!("Caddyfile"),
            "If Caddy serves no other site, install it with:\n\n  cp /etc/vestibule/Caddyfile /etc/caddy/Caddyfile\n  \
             systemctl reload caddy",
        ),
        Proxy::Nginx => (
            "/etc/vestibule/nginx-site.conf",
            include_str!("nginx-site.conf"),
            "Get the certificate that it names, for example with certbot, and install it with:\n\n  \
             cp /etc/vestibule/nginx-site.conf /etc/nginx/sites-enabled/vestibule\n  systemctl reload nginx",
        ),
    };
    let text = text.replace("URL", &origin.url).replace("HOST", &origin.host).replace("PORT", &origin.port.to_string());
    ProxyFile { path, text: text.replace("GATEWAY", &gateway.to_string()), instructions }
}

pub(super) fn require_trust(gateway: &GatewayArgs) -> anyhow::Result<()> {
    ensure!(
        gateway.limits.trusted_proxies != ["none"],
        "{CONFIG} has been edited, and trusts no proxy. Set `trusted_proxies = [\"127.0.0.1\"]` under [gateway], and run setup again"
    );
    Ok(())
}

/// The Caddy site that passes the ACME challenges of other hosts on, to the next one that answers.
///
/// The ring runs from the first host to the newest, and from there back down. A new host therefore becomes part of it
/// without a change on any host but the first.
pub(super) fn challenge_site(origin: &Origin, own: &Host, hosts: &[Host]) -> String {
    let older = hosts.iter().rev().filter(|it| it.number < own.number);
    let newer = hosts.iter().rev().filter(|it| it.number > own.number);
    let next: Vec<String> = older.chain(newer).map(|it| format!("{}:80", it.name)).collect();
    include_str!("Caddyfile.challenges")
        .replace("URL", &origin.url)
        .replace("HOST", &origin.host)
        .replace("NODE", &own.node())
        .replace("RETRIES", &next.len().to_string())
        .replace("NEXT", &next.join(" "))
}

/// Writes the proxy's configuration on a host of a cluster, and installs it if Caddy has no other site.
pub(super) fn install(proxy: Proxy, gateway: &GatewayArgs, own: &Host, hosts: &[Host]) -> anyhow::Result<()> {
    let origin = Origin::parse(gateway.public_url.given.as_deref().unwrap_or_default())?;
    let mut file = config(proxy, &origin, gateway.http);
    let previous = read_file(file.path)?;
    let mut installed = None;
    if proxy == Proxy::Caddy {
        file.text = file.text.replacen("\treverse_proxy", &format!("{HTTP_CHALLENGE_ONLY}\treverse_proxy"), 1);
        file.text.push_str(&challenge_site(&origin, own, hosts));
        installed = read_file(INSTALLED_CADDYFILE)?;
    }
    let is_ours = |text: &String| *text == file.text || Some(text) == previous.as_ref();
    if !installed.as_ref().is_some_and(|text| is_ours(text) || has_packaged_caddyfile()) {
        write_file(file.path, &file.text, Readers::All)?;
        println!("The configuration for your proxy is in {}. {}\n", file.path, file.instructions);
        return Ok(());
    }
    // The own copy is written last, so that the next run repeats a reload that has failed.
    if [installed, previous].iter().any(|text| text.as_ref() != Some(&file.text)) {
        write_file(INSTALLED_CADDYFILE, &file.text, Readers::All)?;
        execute("systemctl --quiet reload-or-restart caddy").context("see `journalctl --unit caddy`")?;
        write_file(file.path, &file.text, Readers::All)?;
    }
    println!("Caddy serves {} on this host.", origin.url);
    Ok(())
}

/// Whether Caddy's configuration is still the welcome page of its package.
fn has_packaged_caddyfile() -> bool {
    let changes = std::process::Command::new("dpkg").args(["--verify", "caddy"]).output();
    changes.is_ok_and(|it| it.status.success() && !String::from_utf8_lossy(&it.stdout).contains(INSTALLED_CADDYFILE))
}
