//! Checks that `docker-compose.yml` uses only options and variables that the binary supports, and that its services are
//! consistent.

use crate::support;
use crate::support::vestibule;
use saphyr::{LoadableYamlNode, Yaml};
use serde_json::{Map, Value};
use std::collections::BTreeSet;
use std::process::Command;

/// A document as JSON, with its merge keys (`<<`) resolved.
fn yaml_to_json(yaml: &Yaml<'_>) -> Value {
    if let Some(entries) = yaml.as_mapping() {
        let mut plain_entries = Map::new();
        let mut merged = Map::new();
        for (key, value) in entries {
            match (key.as_str().expect("keys are text"), yaml_to_json(value)) {
                ("<<", Value::Object(others)) => merged.extend(others),
                ("<<", other) => panic!("{other} cannot be merged"),
                (key, value) => drop(plain_entries.insert(key.to_owned(), value)),
            }
        }
        for (key, value) in merged {
            plain_entries.entry(key).or_insert(value);
        }
        return Value::Object(plain_entries);
    }
    if let Some(items) = yaml.as_sequence() {
        return items.iter().map(yaml_to_json).collect();
    }
    let text = yaml.as_str().map(Value::from);
    let number = || yaml.as_integer().map(Value::from);
    let truth = || yaml.as_bool().map(Value::from);
    text.or_else(number).or_else(truth).unwrap_or(Value::Null)
}

fn compose() -> Value {
    let text = include_str!("../../docker-compose.yml");
    let documents = Yaml::load_from_str(text).expect("the compose file is valid YAML");
    assert_eq!(documents.len(), 1);
    yaml_to_json(&documents[0])
}

fn words(value: &Value) -> Vec<String> {
    let items = value.as_array().unwrap_or_else(|| panic!("{value} is no list"));
    items.iter().map(|item| item.as_str().unwrap_or_else(|| panic!("{item} is no text")).to_owned()).collect()
}

/// The services that run our program, rather than a published image.
fn services(compose: &Value) -> Vec<(&String, &Value)> {
    let all = compose["services"].as_object().expect("services").iter();
    all.filter(|(_, service)| service["image"] == "vestibule:local").collect()
}

/// A service's networks, given either as a list or as a map with options.
fn networks_of(service: &Value) -> Vec<String> {
    match &service["networks"] {
        Value::Null => Vec::new(),
        Value::Object(networks) => networks.keys().cloned().collect(),
        list => words(list),
    }
}

fn environment(service: &Value) -> Map<String, Value> {
    service["environment"].as_object().cloned().unwrap_or_default()
}

/// The help text of a command.
fn help(command: &[String]) -> String {
    let depth = if command[0] == "ctl" { 2 } else { 1 };
    let output = Command::new(env!("CARGO_BIN_EXE_vestibule")).args(&command[..depth]).arg("--help").output();
    let output = output.expect("the binary runs");
    assert!(output.status.success(), "{:?} is no command", &command[..depth]);
    String::from_utf8(output.stdout).expect("text")
}

#[test]
fn all_options_and_variables_exist_in_the_binary() {
    let compose = compose();
    for (name, service) in services(&compose) {
        let command = words(&service["command"]);
        let help = help(&command);
        for flag in command.iter().filter(|word| word.starts_with("--")) {
            assert!(help.split_whitespace().any(|word| word == flag), "{name}: {flag} is unknown");
        }
        for (variable, value) in environment(service) {
            // The URLs are for `ctl sell` and `ctl sign-in`, which users may run in this service.
            let is_known = help.contains(&format!("[env: {variable}]"))
                || (command[0] == "ctl" && ["VESTIBULE_URL", "VESTIBULE_PUBLIC_URL"].contains(&&*variable));
            assert!(is_known, "{name}: {variable} is unknown");
            // A variable without a value is passed on from the shell, if it is set there.
            assert!(value.is_string() || value.is_null(), "{name}: {variable} is not text");
        }
    }
    let sell = help(&["ctl".to_owned(), "sell".to_owned()]);
    assert!(sell.contains("[env: VESTIBULE_URL]"));
}

#[test]
fn service_commands_parse_and_require_certificates() {
    assert!(!std::path::Path::new("/certs").exists(), "this test needs a machine without /certs");
    let compose = compose();
    for (name, service) in services(&compose) {
        let command = words(&service["command"]);
        if name.starts_with("certs") {
            continue;
        }
        let command: Vec<&str> = command.iter().map(String::as_str).collect();
        let variables = environment(service);
        let variables = variables.iter().filter_map(|(variable, value)| Some((variable, value.as_str()?)));
        // Compose replaces `${NAME:-default}`.
        let variables = variables
            .map(|(name, value)| (name, value.split_once(":-").map_or(value, |it| it.1.trim_end_matches('}'))));
        let output = vestibule(&command).envs(variables).output().expect("the binary runs");
        let says = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(output.status.code(), Some(1), "{name}: {says}");
        assert!(says.contains("cannot read /certs/ca.pem"), "{name}: {says}");
    }
}

#[test]
fn services_are_configured_consistently() {
    let compose = compose();
    let made = words(&compose["services"]["certs"]["command"]);
    let volumes: BTreeSet<&String> = compose["volumes"].as_object().expect("volumes").keys().collect();
    let networks = compose["networks"].as_object().expect("networks");
    let mut founders = BTreeSet::new();
    let mut data = BTreeSet::new();
    for (name, service) in services(&compose) {
        let variables = environment(service);
        let text = |variable: &str| variables.get(variable).and_then(Value::as_str).unwrap_or_default().to_owned();
        let mounts = words(&service["volumes"]);
        for mount in &mounts {
            let (volume, _) = mount.split_once(':').expect("volume:path");
            assert!(volumes.contains(&volume.to_owned()), "{name}: there is no volume {volume}");
        }
        for network in networks_of(service) {
            assert!(networks.contains_key(&network), "{name}: there is no network {network}");
        }
        if name.starts_with("certs") {
            continue;
        }
        let who = text("VESTIBULE_TLS_CERT");
        let who = who.strip_prefix("/certs/").and_then(|file| file.strip_suffix(".pem")).expect("a certificate");
        assert_eq!(text("VESTIBULE_TLS_KEY"), format!("/certs/{who}.key"), "{name}");
        let probe = service.get("healthcheck").map(|check| words(&check["test"])).unwrap_or_default();
        if let Some(id) = name.strip_prefix("node-") {
            assert_eq!(who, format!("node-{id}"));
            assert!(made.windows(2).any(|pair| pair == ["--node", id]), "no certificate is made for {name}");
            assert_eq!(text("VESTIBULE_NODE_ID"), id);
            let port = text("VESTIBULE_LISTEN").rsplit_once(':').expect("a port").1.to_owned();
            let address = format!("{name}:{port}");
            if service["profiles"].is_null() {
                assert!(text("VESTIBULE_PEERS").split(',').any(|peer| peer == format!("{id}={address}")), "{name}");
                assert!(founders.insert(address));
            } else {
                assert_eq!(text("VESTIBULE_PEERS"), "", "{name} would form a cluster");
                assert_eq!(text("VESTIBULE_ADVERTISE"), address);
                let adds = &compose["services"][format!("add-{name}")];
                assert_eq!(words(&adds["command"]), ["ctl", "add-node", id, address.as_str(), "--rebalance"]);
                assert_eq!(adds["depends_on"][name.as_str()]["condition"], "service_started");
                assert_eq!(adds["profiles"], service["profiles"]);
            }
            let own = mounts.iter().find(|mount| mount.ends_with(":/data")).expect("a volume for the data");
            assert!(data.insert(own.clone()), "{name} shares its data");
            assert!(text("VESTIBULE_DATA").starts_with("/data/"));
            let port = text("VESTIBULE_METRICS").rsplit_once(':').expect("a port").1.to_owned();
            assert_eq!(probe.last(), Some(&format!("http://127.0.0.1:{port}/health/ready")));
        } else {
            assert!(made.iter().any(|word| word == who), "no certificate is made for {name}");
        }
        if name.starts_with("gateway-") {
            let port = text("VESTIBULE_HTTP").rsplit_once(':').expect("a port").1.to_owned();
            assert_eq!(probe.last(), Some(&format!("http://127.0.0.1:{port}/health/ready")));
        }
        if service["restart"] != "no" {
            // Continuous backup has no port to probe. The nodes report its lag.
            if name != "backup" {
                // The path of the binary in the image.
                assert_eq!(probe[..2], ["CMD", "/usr/local/bin/vestibule"], "{name}");
                help(&probe[2..]);
            }
            for wanted in ["restart", "stop_grace_period", "cap_drop"] {
                assert!(!service[wanted].is_null(), "{name} has no {wanted}");
            }
        }
    }
    assert_eq!((founders.len(), data.len()), (3, 4));
    for (name, service) in services(&compose) {
        let nodes = environment(service).get("VESTIBULE_NODES").and_then(Value::as_str).map(str::to_owned);
        if let Some(nodes) = nodes {
            assert_eq!(nodes.split(',').map(str::to_owned).collect::<BTreeSet<_>>(), founders, "{name}");
        }
    }
    assert!(include_str!("../../Dockerfile").contains("ENTRYPOINT [\"/usr/local/bin/vestibule\"]"));
}

#[test]
fn buyers_reach_all_gateways_through_the_proxy_only() {
    let compose = compose();
    let proxy = &compose["services"]["proxy"];
    assert_eq!(words(&proxy["ports"]), ["127.0.0.1:8080:8080", "127.0.0.1:8081:8080"]);
    assert_eq!(words(&proxy["volumes"]), ["./deploy/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]);
    assert_eq!(networks_of(proxy), ["front", "public"]);
    for hardening in ["read_only", "cap_drop", "security_opt"] {
        assert_eq!(proxy[hardening], compose["services"]["gateway-1"][hardening]);
    }
    assert!(include_str!("../../deploy/haproxy.cfg").contains(" gateways:8080"));
    let front = &compose["networks"]["front"]["ipam"]["config"][0]["subnet"];
    for (name, service) in services(&compose) {
        assert!(service["ports"].is_null(), "{name} can be reached without the proxy");
        let is_gateway = name.starts_with("gateway-");
        assert_eq!(networks_of(service).iter().any(|network| network == "front"), is_gateway, "{name}");
        if is_gateway {
            assert_eq!(words(&service["networks"]["front"]["aliases"]), ["gateways"]);
            assert_eq!(&service["environment"]["VESTIBULE_TRUSTED_PROXIES"], front);
            assert_eq!(service["environment"]["VESTIBULE_PUBLIC_URL"], "http://127.0.0.1:8080");
        }
    }
}

#[test]
fn every_issued_certificate_is_renewed_when_due() {
    let compose = compose();
    let directory = tempfile::tempdir().expect("a temporary directory");
    let command = |service: &str| {
        let path = directory.path().to_str().expect("the path is UTF-8");
        let mut command = vestibule(&[]);
        command.args(words(&compose["services"][service]["command"]).iter().map(|word| word.replace("/certs", path)));
        command
    };
    let read = || {
        let files = support::files(directory.path()).into_iter();
        let files =
            files.filter(|file| file.extension().is_some_and(|ending| ending == "pem") && !file.ends_with("ca.pem"));
        files.map(|file| std::fs::read(file).expect("the file exists")).collect::<BTreeSet<_>>()
    };
    assert!(command("certs").args(["--days", "100"]).output().expect("the binary runs").status.success());
    let first = read();
    assert_eq!(first.len(), 6);
    let mut renewal = support::Process::spawn("renewal", command("certs-renewal"));
    support::eventually("all certificates are renewed", || read().is_disjoint(&first).then_some(()));
    assert!(renewal.is_running());
}

/// Runs `deploy/replace` against a Docker stub. Returns the Docker calls and whether the script succeeded. The cluster
/// stays unhealthy once `broken` is replaced. `more` lists the optional services that are running.
fn replace(broken: &str, more: &[&str]) -> (Vec<String>, bool) {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let log = directory.path().join("log");
    let compose = compose();
    let all = compose["services"].as_object().expect("services").iter().rev();
    let names: Vec<&str> =
        all.filter(|(_, service)| service["profiles"].is_null()).map(|(name, _)| name.as_str()).collect();
    let running = format!("{}\n{}", more.join("\n"), names.join("\n"));
    let docker = r#"docker() {
        case "$*" in
            *" config "*) echo "$SERVICES" ;;
            *" ps "*) echo "$RUNNING" ;;
            *) echo "$*" >> "$LOG" ;;
        esac
        [ "$2" != run ] || ! grep -q "$BROKEN" "$LOG"
    }; . "$0""#;
    let mut shell = Command::new("sh");
    shell.args(["-c", docker, concat!(env!("CARGO_MANIFEST_DIR"), "/deploy/replace")]);
    shell.env("SERVICES", names.join("\n")).env("RUNNING", running);
    let status = shell.env("LOG", &log).env("BROKEN", broken).status();
    let log = std::fs::read_to_string(log).expect("the script logged its calls");
    let last_words = log.lines().filter_map(|line| line.rsplit(' ').next()).map(str::to_owned).collect();
    (last_words, status.expect("there is a shell").success())
}

#[test]
fn containers_are_replaced_one_by_one_only_while_healthy() {
    let (asked, is_done) = replace("nothing", &[]);
    assert_eq!(
        asked.join(" "),
        "build --wait node-1 --wait node-2 --wait node-3 --wait gateway-1 gateway-2 proxy relay certs-renewal"
    );
    assert!(is_done && help(&["ctl".to_owned(), "status".to_owned()]).contains("--wait"));
    let (asked, is_done) = replace("node-2", &[]);
    assert_eq!((asked.join(" ").as_str(), is_done), ("build --wait node-1 --wait node-2 --wait", false));
}

#[test]
fn optional_services_are_replaced_if_they_run() {
    let (asked, is_done) = replace("nothing", &["gateway-3", "node-4", "backup"]);
    let asked = asked.join(" ");
    assert!(
        is_done && asked.contains("node-3 --wait node-4 --wait gateway-1 gateway-2 gateway-3 proxy relay backup"),
        "{asked}"
    );
}
