//! The configurations of a cluster's hosts.
//!
//! The operator edits only that of the first host, in which setup changes a few keys and keeps the comments. The others
//! are generated from its values. They get no comments, because one may hold a former secret.

use super::state::{Host, NODE_PORT};
use super::system::{CERTS, CONFIG};
use crate::cli::Cli;
use anyhow::{Context, anyhow, bail, ensure};
use clap::CommandFactory;
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::Path;
use toml::de::DeTable;
use toml::{Table, Value};

/// The directory in which a further host keeps the files that the shared settings name.
pub(super) const SHARED: &str = "/etc/vestibule/shared";
const DEFAULT_DATA: &str = "/var/lib/vestibule/node";
const DEFAULT_CLUSTER: &str = "vestibule";
const SERVICES: [&str; 3] = ["node", "gateway", "relay"];
/// The sections that hold settings, and the options that name a separate file in their place.
const SETTINGS: [&str; 3] = ["payments", "sign_in", "relay"];
/// The keys of `[node]` that each host chooses for itself.
const OWN_KEYS: [&str; 3] = ["data", "zone", "memory_mib"];
/// Options that name the first host's own certificates.
const CERTIFICATE_KEYS: [&str; 5] = ["tls_ca", "tls_cert", "tls_key", "admin_cert", "admin_key"];
/// The keys that name a file to copy. `oauth_token_file` is missing, because another program keeps renewing that file.
const FILE_KEYS: [&str; 5] = ["from_file", "ca_file", "cert_file", "key_file", "credentials_file"];

/// The settings that all hosts have in common.
pub(super) struct Shared {
    table: Table,
    /// The contents of the files that they name, by their names in [`SHARED`].
    pub(super) files: BTreeMap<String, String>,
}

/// Returns the first host's configuration with the keys that setup manages.
pub(super) fn for_first_host(text: &str, url: &str, hosts: &[Host], is_ipv6: bool) -> anyhow::Result<String> {
    let own = hosts.first().context("there are no hosts")?;
    let addresses = Value::from(hosts.iter().map(Host::address).collect::<Vec<_>>());
    let listen = format!("{}:{NODE_PORT}", if is_ipv6 { "[::]" } else { "0.0.0.0" });
    let table = parse(text)?;
    let mut text = text.to_owned();
    set(&mut text, None, "nodes", &addresses)?;
    set(&mut text, None, "public_url", &url.into())?;
    set(&mut text, Some("node"), "listen", &listen.into())?;
    set(&mut text, Some("node"), "advertise", &own.address().into())?;
    set(&mut text, Some("node"), "seeds", &addresses)?;
    if get(&table, "gateway", "trusted_proxies").or(table.get("trusted_proxies")).is_none() {
        text = text.replace("# trusted_proxies = [\"127.0.0.1\"]", "trusted_proxies = [\"127.0.0.1\"]");
        set(&mut text, Some("gateway"), "trusted_proxies", &vec!["127.0.0.1"].into())?;
    }
    // The gateways divide the provider's rate limit by this number.
    let count = i64::try_from(hosts.len())?;
    let gateways = get(&table, "payments", "gateways").and_then(Value::as_integer);
    if table.get("payments").is_some_and(Value::is_table) && gateways.is_none_or(|it| it < count) {
        set(&mut text, Some("payments"), "gateways", &count.into())?;
    }
    Ok(text)
}

/// Sets a key, and leaves the rest of the text as it is.
fn set(text: &mut String, section: Option<&str>, key: &str, value: &Value) -> anyhow::Result<()> {
    let span = {
        let document = DeTable::parse(text).map_err(|error| syntax_error(&error))?;
        let root = document.get_ref();
        let table = section.map_or(Some(root), |name| root.get(name)?.get_ref().as_table());
        table.and_then(|it| it.get(key)).map(toml::Spanned::span)
    };
    let value = inline(value);
    let line = format!("{key} = {value}\n");
    match (span, section) {
        (Some(span), _) => text.replace_range(span, &value),
        (None, None) => text.insert_str(0, &line),
        (None, Some(section)) => {
            let header = format!("[{section}]");
            let mut end = 0;
            let has_header = text.split_inclusive('\n').any(|it| {
                end += it.len();
                it.trim_start().starts_with(&header) && it.ends_with('\n')
            });
            let added = if has_header { line } else { format!("\n{header}\n{line}") };
            text.insert_str(end, &added);
        }
    }
    parse(text).map(drop).with_context(|| format!("cannot set `{key} = {value}`: add it yourself"))
}

impl Shared {
    /// Takes what nodes, gateways and relays need from the first host's configuration. `read` reads a file that it names.
    pub(super) fn new(text: &str, read: &dyn Fn(&Path) -> anyhow::Result<String>) -> anyhow::Result<Self> {
        let mut table = parse(text)?;
        table.retain(|key, _| SERVICES.contains(&key) || SETTINGS.contains(&key) || is_service_option(key));
        remove_own_options(&mut table)?;
        for service in SERVICES {
            if let Some(Value::Table(section)) = table.get_mut(service) {
                remove_own_options(section)?;
            }
        }
        let mut files = BTreeMap::new();
        for (key, value) in &mut table {
            collect_files(key, value, read, &mut files)?;
        }
        Ok(Self { table, files })
    }

    pub(super) fn has_payments(&self) -> bool {
        self.table.contains_key("payments")
    }

    pub(super) fn has_mail(&self) -> bool {
        get(&self.table, "relay", "mail").is_some()
    }

    /// The configuration of a further host.
    pub(super) fn config_for(&self, host: &Host) -> anyhow::Result<String> {
        let path = |name: &str| Value::from(format!("{CERTS}/{name}"));
        let mut table = self.table.clone();
        table.insert("tls_ca".into(), path("ca.pem"));
        table.insert("tls_cert".into(), path("gateway.pem"));
        table.insert("tls_key".into(), path("gateway.key"));
        let node = node_section(&mut table)?;
        node.insert("name".into(), host.node().into());
        node.insert("advertise".into(), host.address().into());
        node.insert("data".into(), DEFAULT_DATA.into());
        node.insert("tls_cert".into(), path(&format!("{}.pem", host.node())));
        node.insert("tls_key".into(), path(&format!("{}.key", host.node())));
        Ok(render(&table))
    }
}

/// Returns the configuration from a host's file, with what the host has chosen for itself in `present`.
/// The sample's `[ctl]` names a certificate that a further host lacks, so that section is kept only with `keep_ctl`.
pub(super) fn merge(received: &str, present: &str, keep_ctl: bool) -> anyhow::Result<String> {
    let mut table = parse(received)?;
    let present = parse(present)?;
    for key in OWN_KEYS {
        if let Some(value) = get(&present, "node", key).or(present.get(key)) {
            node_section(&mut table)?.insert(key.into(), value.clone());
        }
    }
    if keep_ctl && let Some(section) = present.get("ctl") {
        table.insert("ctl".into(), section.clone());
    }
    Ok(format!(
        "# Written by `vestibule setup`. Change the settings on the first host, and run setup there and here again.\n\
         # That keeps only [ctl], and these keys of [node]: {}.\n\n{}",
        OWN_KEYS.join(", "),
        render(&table)
    ))
}

/// The node's data directory in the result of [`merge`].
pub(super) fn data_directory(text: &str) -> anyhow::Result<String> {
    let table = parse(text)?;
    get(&table, "node", "data").and_then(Value::as_str).map(str::to_owned).context("`data` must be a path")
}

/// The name of the node's cluster, unless it is read from a file.
pub(super) fn cluster_name(text: &str) -> anyhow::Result<Option<String>> {
    let table = parse(text)?;
    let name = get(&table, "node", "cluster").or(table.get("cluster"));
    Ok(name.map_or(Some(DEFAULT_CLUSTER), Value::as_str).map(str::to_owned))
}

fn is_service_option(key: &str) -> bool {
    let root = Cli::command();
    let commands = SERVICES.iter().filter_map(|name| root.find_subcommand(name)).chain([&root]);
    let long = key.replace('_', "-");
    commands.flat_map(clap::Command::get_arguments).any(|it| it.get_long() == Some(&long))
}

/// Removes the options that describe only the first host, and refuses those that would fail on another.
fn remove_own_options(options: &mut Table) -> anyhow::Result<()> {
    options.retain(|key, _| !OWN_KEYS.contains(&key) && !CERTIFICATE_KEYS.contains(&key));
    for key in SETTINGS {
        ensure!(
            !options.get(key).is_some_and(Value::is_str),
            "`{key}` names a separate file, which the other hosts would lack. Move its settings under [{key}] in {CONFIG}"
        );
    }
    for key in ["http", "metrics"] {
        if let Some(address) = options.get(key).and_then(|it| it.as_str()?.parse::<SocketAddr>().ok()) {
            ensure!(
                address.ip().is_loopback() || address.ip().is_unspecified(),
                "`{key}` is {address}, on which the other hosts cannot listen. Use 127.0.0.1 or 0.0.0.0 in {CONFIG}"
            );
        }
    }
    Ok(())
}

/// Reads the files that a value names, and replaces their paths with those on a further host.
fn collect_files(
    key: &str,
    value: &mut Value,
    read: &dyn Fn(&Path) -> anyhow::Result<String>,
    files: &mut BTreeMap<String, String>,
) -> anyhow::Result<()> {
    match value {
        Value::String(name) if key == "from_env" => {
            bail!("{CONFIG} reads the variable {name}, which the other hosts would lack. Use `from_file` instead")
        }
        Value::String(path) if FILE_KEYS.contains(&key) => {
            // Services run in the root directory.
            let source = Path::new("/").join(&*path);
            let text = read(&source).with_context(|| format!("cannot share {path}, which {CONFIG} names"))?;
            let name = source.file_name().unwrap_or_default().to_string_lossy();
            let name = format!("{}-{}", files.len() + 1, name.replace(|it| !is_file_name_char(it), "_"));
            *path = format!("{SHARED}/{name}");
            files.insert(name, text);
            Ok(())
        }
        Value::Array(items) => items.iter_mut().try_for_each(|item| collect_files(key, item, read, files)),
        Value::Table(table) => table.iter_mut().try_for_each(|(key, value)| collect_files(key, value, read, files)),
        _ => Ok(()),
    }
}

pub(super) fn is_file_name_char(it: char) -> bool {
    it.is_ascii_alphanumeric() || "-_.".contains(it)
}

fn get<'a>(table: &'a Table, section: &str, key: &str) -> Option<&'a Value> {
    table.get(section)?.get(key)
}

fn node_section(table: &mut Table) -> anyhow::Result<&mut Table> {
    table.get_mut("node").and_then(Value::as_table_mut).context("the configuration has no section [node]")
}

fn parse(text: &str) -> anyhow::Result<Table> {
    text.parse().map_err(|error| syntax_error(&error))
}

/// The error's own text quotes the line, which may hold a secret.
fn syntax_error(error: &toml::de::Error) -> anyhow::Error {
    anyhow!("invalid configuration file {CONFIG}: {}", error.message())
}

fn render(table: &Table) -> String {
    fn add(prefix: &str, table: &Table, lines: &mut Vec<String>) {
        let mut sections = Vec::new();
        for (key, value) in table {
            match value {
                Value::Table(inner) if !inner.contains_key("from_file") && !inner.contains_key("from_env") => {
                    sections.push((format!("{prefix}{}", quote_key(key)), inner));
                }
                _ => lines.push(format!("{} = {}\n", quote_key(key), inline(value))),
            }
        }
        for (name, inner) in sections {
            lines.push(format!("\n[{name}]\n"));
            add(&format!("{name}."), inner, lines);
        }
    }
    let mut lines = Vec::new();
    add("", table, &mut lines);
    lines.concat()
}

fn inline(value: &Value) -> String {
    match value {
        Value::String(text) => quote(text),
        Value::Integer(number) => number.to_string(),
        Value::Float(number) => format!("{number:?}").to_lowercase(),
        Value::Boolean(flag) => flag.to_string(),
        Value::Datetime(time) => time.to_string(),
        Value::Array(items) => format!("[{}]", items.iter().map(inline).collect::<Vec<_>>().join(", ")),
        Value::Table(table) => {
            let pairs = table.iter().map(|(key, value)| format!("{} = {}", quote_key(key), inline(value)));
            format!("{{ {} }}", pairs.collect::<Vec<_>>().join(", "))
        }
    }
}

fn quote_key(key: &str) -> String {
    let is_bare = !key.is_empty() && key.chars().all(|it| it.is_ascii_alphanumeric() || "-_".contains(it));
    if is_bare { key.to_owned() } else { quote(key) }
}

/// A JSON string is also a TOML string, except that TOML needs DEL escaped.
fn quote(text: &str) -> String {
    serde_json::Value::from(text).to_string().replace('\x7f', "\\u007f")
}
