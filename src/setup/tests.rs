//! The contents of the files that a first host writes.

use super::first_host::read_shared_file;
use super::host_file::HostFile;
use super::other_host::{outdated_hosts, require_same_cluster};
use super::proxy::challenge_site;
use super::settings::{self, Shared};
use super::state::{Cluster, Host};
use super::templates::{Origin, SAMPLE};
use crate::cli::{Command, Proxy};
use crate::config::{ConfigFile, Invocation};
use std::fs;
use std::path::Path;
use vestibule_proto::v1::NodeDescription;
use vestibule_raft::data::DataDir;
use vestibule_raft::seams::SystemIds;

const URL: &str = "https://tickets.example";
const SETTINGS: &str = r#"
# key = "SECRET of a former account"
[payments.accounts.stripe]
provider = "stripe"
key = { from_file = "/srv/stripe-key" }
webhook_secrets = [{ from_file = "/srv/a b/hook" }, "whsec_\"inline\""]

[relay.mail]
host = "smtp.example"
from = "tickets@theatre.example"
ca_file = "/srv/mail/hook"
"#;

fn hosts(names: &str) -> anyhow::Result<Vec<Host>> {
    Host::list(&names.split(',').map(str::to_owned).collect::<Vec<_>>())
}

fn first_config(text: &str) -> String {
    settings::for_first_host(text, URL, &hosts("a,b,c").unwrap(), false).unwrap()
}

fn share(text: &str) -> anyhow::Result<Shared> {
    Shared::new(&first_config(text), &|path| Ok(format!("SECRET in {}", path.display())))
}

/// The file for the host `b`.
fn host_file(text: &str) -> HostFile {
    let certs = tempfile::tempdir().unwrap();
    for name in ["ca", "operator", "gateway", "gateway-2", "gateway-3", "node-1", "node-2", "node-3"] {
        fs::write(certs.path().join(format!("{name}.key")), format!("SECRET of {name}")).unwrap();
        fs::write(certs.path().join(format!("{name}.pem")), format!("certificate of {name}")).unwrap();
    }
    let cluster = Cluster {
        id: "id".to_owned(),
        hosts: hosts("a,b,c").unwrap(),
        organisation: "Theatre".to_owned(),
        admin: "ann@theatre.example".to_owned(),
        proxy: Proxy::Caddy,
    };
    HostFile::new(&cluster, &cluster.hosts[1], &share(text).unwrap(), certs.path(), 1).unwrap()
}

fn load(text: &str) -> ConfigFile {
    let file = tempfile::NamedTempFile::new().unwrap();
    fs::write(&file, text).unwrap();
    ConfigFile::load(file.path()).unwrap()
}

fn node_of(text: &str) -> crate::cli::NodeArgs {
    match Invocation::new(["vestibule", "node"]).parse_with(Some(&load(text))).unwrap().command {
        Some(Command::Node(node)) => node,
        other => panic!("{other:?}"),
    }
}

#[test]
fn host_file_has_only_the_secrets_of_its_host() {
    let operator = "[gateway]\nadmin_cert = '/srv/operator.pem'\nadmin_key = { from_file = '/srv/operator' }";
    let config = format!("token = 'SECRET of ctl'\n{SAMPLE}identity = {{ from_file = '/srv/backup' }}\n{SETTINGS}");
    let text = host_file(&config.replace("[gateway]", operator)).encode().unwrap();
    let secrets: Vec<&str> = text.split("SECRET ").skip(1).map(|it| it.split('"').next().unwrap()).collect();
    assert_eq!(secrets, ["of node-2", "of gateway-2", "in /srv/stripe-key", "in /srv/a b/hook", "in /srv/mail/hook"]);
    assert!(!text.contains("operator") && !text.contains("[ctl"), "{text}");
}

#[test]
fn further_host_gets_its_own_node_and_the_shared_settings() {
    let file = host_file(&format!("{SAMPLE}{SETTINGS}").replace("[node]", "[node]\nzone = 'east'\ngroups = 8"));
    let node = node_of(&file.config);
    assert_eq!((node.name.as_deref(), node.advertise.as_deref()), (Some("node-2"), Some("b:7100")));
    assert_eq!(node.seeds, ["a:7100", "b:7100", "c:7100"]);
    assert_eq!((node.listen.to_string().as_str(), node.groups, node.zone), ("0.0.0.0:7100", 8, None));
    assert_eq!(node.security.tls_key.unwrap(), Path::new("/etc/vestibule/certs/node-2.key"));
    for line in [
        r#"public_url = "https://tickets.example""#,
        r#"trusted_proxies = ["127.0.0.1"]"#,
        "gateways = 3",
        r#"webhook_secrets = [{ from_file = "/etc/vestibule/shared/2-hook" }, "whsec_\"inline\""]"#,
        r#"ca_file = "/etc/vestibule/shared/3-hook""#,
    ] {
        assert!(file.config.lines().any(|it| it == line), "{line} is not in {}", file.config);
    }
    assert_eq!(file.shared["3-hook"], "SECRET in /srv/mail/hook");
}

#[test]
fn first_host_keeps_comments_and_edits_and_a_second_run_changes_nothing() {
    let edited = format!("{SAMPLE}{SETTINGS}[payments]\ngateways = 9 # with the CDN's\n");
    let config = first_config(&edited);
    assert!(config.ends_with(&format!("{SETTINGS}[payments]\ngateways = 9 # with the CDN's\n")), "{config}");
    assert_eq!(node_of(&config).advertise.as_deref(), Some("a:7100"));
    assert_eq!(first_config(&config), config);
}

#[test]
fn further_host_keeps_its_own_keys() {
    let received = host_file(SAMPLE).config;
    let present = SAMPLE.replace("/var/lib/vestibule/node\"", "/srv/data\"\nzone = 'west'\nkey_days = 1");
    let merged = settings::merge(&received, &present, false).unwrap();
    let node = node_of(&merged);
    assert_eq!((node.data.to_str(), node.zone.as_deref(), node.key_days), (Some("/srv/data"), Some("west"), 60));
    assert!(!load(&merged).has_section(&["ctl"]));
    assert!(load(&settings::merge(&received, &present, true).unwrap()).has_section(&["ctl", "backup"]));
}

#[test]
fn file_from_before_a_restore_is_refused() {
    let before = host_file(SAMPLE).config;
    let after = host_file(&format!("cluster = 'second'\n{SAMPLE}")).config;
    let root = tempfile::tempdir().unwrap();
    DataDir::open(&root.path().join("original"), &node_of(&before).cluster, 2, &SystemIds).unwrap();
    DataDir::open(&root.path().join("restored"), "second", 2, &SystemIds).unwrap();
    let fits = |config| {
        ["empty", "original", "restored"].map(|name| require_same_cluster(config, &root.path().join(name)).is_ok())
    };
    assert_eq!(fits(&before), [true, true, false]);
    assert_eq!(fits(&after), [true, false, true]);
}

#[test]
fn host_with_a_mistyped_list_is_named_until_the_cluster_has_started() {
    let node = |name: &str, address: &str, seeds: [&str; 3]| NodeDescription {
        name: name.to_owned(),
        address: address.to_owned(),
        seeds: seeds.map(str::to_owned).into(),
        ..NodeDescription::default()
    };
    let mut first = node("node-1", "a", ["a", "b", "c"]);
    let second = node("node-2", "b", ["a", "b", "cc"]);
    let third = node("node-3", "c", ["c", "b", "a"]);
    assert_eq!(outdated_hosts(&[&first, &second, &third]), ["b"]);
    // Once a host is added to a running cluster, the lists differ too.
    first.node = 1;
    assert!(outdated_hosts(&[&first, &second, &third]).is_empty());
}

#[test]
fn settings_that_would_fail_on_another_host_are_refused() {
    let with_variable = SETTINGS.replace("from_file = \"/srv/stripe-key", "from_env = \"KEY");
    for (config, expected) in [
        (format!("{SAMPLE}{with_variable}"), "reads the variable KEY"),
        (SAMPLE.replace("[gateway]", "[gateway]\npayments = 'payments.toml'"), "names a separate file"),
        (SAMPLE.replace("127.0.0.1:7190", "10.0.0.1:7190"), "cannot listen"),
    ] {
        let error = share(&config).err().unwrap().to_string();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn keys_of_the_cluster_are_never_shared() {
    let root = tempfile::tempdir().unwrap();
    let certs = root.path().join("certs");
    fs::create_dir(&certs).unwrap();
    for name in ["certs/ca.key", "certs/ca.pem", "broker.key"] {
        fs::write(root.path().join(name), name).unwrap();
    }
    std::os::unix::fs::symlink(certs.join("ca.key"), root.path().join("link")).unwrap();
    let is_shared = |name| read_shared_file(&root.path().join(name), &certs).is_ok();
    assert_eq!(["certs/ca.key", "link", "certs/ca.pem", "broker.key"].map(is_shared), [false, false, true, true]);
}

#[test]
fn damaged_host_files_are_refused_without_quoting_them() {
    let mut file = host_file(SAMPLE);
    let text = file.encode().unwrap();
    assert_eq!(HostFile::decode(text.replace('\n', "\r\n").as_bytes()).unwrap().config, file.config);
    file.shared.insert("../passwd".to_owned(), String::new());
    for (damaged, expected) in [
        (text[..text.len() / 2].to_owned(), "damaged"),
        (text.replace("node-2", "node-3"), "damaged"),
        (file.encode().unwrap(), "damaged"),
        (text.replacen(" 1 ", " 2 ", 1), "another version"),
        (String::new(), "not one of the files"),
        ("SECRET".to_owned(), "not one of the files"),
    ] {
        let error = format!("{:#}", HostFile::decode(damaged.as_bytes()).err().unwrap());
        assert!(error.contains(expected) && !error.contains("SECRET"), "{error}");
    }
}

#[test]
fn host_lists_need_three_distinct_reachable_names() {
    assert_eq!(hosts("A.internal, 10.0.0.2,c").unwrap()[0].name, "a.internal");
    for names in ["a,b", "a,b,A", "a,b,", "a,b,c:7100", "a,b,../c", "localhost,b,c", "127.0.0.1,b,c", "0.0.0.0,b,c"] {
        assert!(hosts(names).is_err(), "{names}");
    }
}

#[test]
fn only_the_first_host_gets_another_neighbour_for_challenges_when_a_host_is_added() {
    let neighbours = |names| {
        let hosts = hosts(names).unwrap();
        let next = |own| {
            let site = challenge_site(&Origin::parse(URL).unwrap(), own, &hosts);
            site.split_once("acme-challenge/* ").unwrap().1.split_once(':').unwrap().0.to_owned()
        };
        hosts.iter().map(next).collect::<Vec<_>>()
    };
    assert_eq!(neighbours("a,b,c"), ["c", "a", "b"]);
    assert_eq!(neighbours("a,b,c,d"), ["d", "a", "b", "c"]);
}

#[test]
fn samples_of_the_manual_fit_into_the_configuration_of_the_package() {
    for page in ["install", "payments", "relay"] {
        let text = fs::read_to_string(format!("docs/operations/{page}.md")).unwrap();
        let blocks = text.split("```toml\n").skip(1).map(|it| it.split("```").next().unwrap());
        let samples: Vec<&str> = blocks.filter(|it| it.starts_with('[')).collect();
        assert!(!samples.is_empty(), "{page}");
        let config = format!("{SAMPLE}{}", samples.concat());
        load(&config);
        load(&host_file(&config).config);
    }
}
