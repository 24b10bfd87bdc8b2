//! Operators create an organisation with its first admin, and never create one from a typo.

use crate::relay::runtime;
use crate::support::relay::{Relay, mail_table};
use crate::support::{Cluster, eventually};
use serde_json::Value;
use vestibule_servers::FakeSmtp;

#[test]
fn organisation_is_created_once_and_its_admin_is_invited() {
    let cluster = Cluster::start(1, 1);
    cluster.token();
    let run = |args: &[&str]| {
        let output = cluster.ctl(args).output().expect("the binary runs");
        (output.status.success(), output.stdout, String::from_utf8(output.stderr).expect("text"))
    };
    let create = |name, admin| run(&["organisations", "create", name, "--admin", admin, "--json"]);

    assert!(!create("Globe", "not an address").0);
    for command in ["token", "sign-in"] {
        let (succeeded, stdout, error) = run(&[command, "--organisation", "Globe"]);
        assert!(!succeeded && stdout.is_empty(), "neither an invalid address nor a refused {command} creates it");
        assert!(error.contains(r#"["Demo House"]"#) && error.contains("--create"), "{error}");
    }
    for (command, name) in [("token", "Globe"), ("sign-in", "Rose")] {
        assert!(run(&[command, "--organisation", name, "--create"]).2.contains("created the organisation"));
        let (succeeded, _, error) = run(&[command, "--organisation", name]);
        assert!(succeeded && !error.contains("created"), "{error}");
    }
    let (succeeded, _, error) = create("Theatre Royal", "ann@example.org");
    assert!(!succeeded && error.contains("exists as org_") && error.contains("start a relay"), "{error}");

    let runtime = runtime();
    let smtp = runtime.block_on(FakeSmtp::start());
    let _relay = Relay::start(&cluster, &mail_table(smtp.port()));
    for (name, admin, is_new) in [("Theatre Royal", "ann@example.org", false), ("Opera", "bob@example.org", true)] {
        let (succeeded, stdout, error) = create(name, admin);
        assert!(succeeded, "{error}");
        assert_eq!(serde_json::from_slice::<Value>(&stdout).expect("JSON")["created"], is_new);
        let mail = eventually("the invitation arrives", || smtp.mails().into_iter().find(|it| it.recipient == admin));
        assert!(mail.subject.contains(name), "{}", mail.subject);
    }
}
