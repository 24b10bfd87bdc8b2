//! The configuration file, `check-config`, and secrets in help texts.

use crate::metrics::health;
use crate::support::{Process, eventually, free_addresses, vestibule};
use serde_json::Value;
use std::net::SocketAddr;
use std::process::Command;
use tempfile::TempDir;

/// The example of the manual, with certificates, secrets and free loopback ports.
struct Example {
    root: TempDir,
    text: String,
    http: SocketAddr,
}

impl Example {
    fn new() -> Self {
        let root = tempfile::tempdir().expect("a temporary directory");
        let free = free_addresses(2);
        let page = include_str!("../../docs/operations/configure.md");
        let text = page.split("```toml\n").nth(1).and_then(|rest| rest.split("```").next()).expect("an example");
        let text = text.replace("127.0.0.1:7101", &free[0].to_string()).replace("127.0.0.1:8090", &free[1].to_string());
        std::fs::write(root.path().join("stripe-key"), "sk_test_hush\n").expect("a file");
        let mut certs = vestibule(&["ctl", "certs", "certs", "--node", "node-1", "--gateway", "--operator"]);
        assert!(certs.current_dir(root.path()).output().expect("the binary runs").status.success());
        let example = Self { root, text, http: free[1] };
        example.write(&example.text);
        example
    }

    fn write(&self, text: &str) {
        std::fs::write(self.root.path().join("vestibule.toml"), text).expect("a file");
    }

    fn command(&self, args: &[&str]) -> Command {
        let mut command = vestibule(args);
        command.current_dir(self.root.path()).env("VESTIBULE_CONFIG", "vestibule.toml");
        command.envs([("STRIPE_WEBHOOK_SECRET", "whsec_hush"), ("SMTP_PASSWORD", "hush")]);
        command
    }
}

/// The exit code and all output.
fn run(command: &mut Command) -> (Option<i32>, String) {
    let output = command.output().expect("the binary runs");
    (output.status.code(), String::from_utf8([output.stdout, output.stderr].concat()).expect("text"))
}

#[test]
fn cluster_runs_from_one_file() {
    let example = Example::new();
    // No process may call the real payment provider.
    example.write(&example.text.replace("provider = ", &format!("url = 'http://{}'\nprovider = ", example.http)));
    let mut node = example.command(&["node"]);
    node.env_remove("STRIPE_WEBHOOK_SECRET").env("VESTIBULE_GROUPS", "2");
    let _processes = [Process::spawn("node", node), Process::spawn("gateway", example.command(&["gateway"]))];
    assert_eq!(run(&mut example.command(&["ctl", "init"])).0, Some(0));
    eventually("the gateway is ready", || health(example.http, "ready").then_some(()));
    let (code, output) = run(&mut example.command(&["ctl", "backup"]));
    assert!(code == Some(0) && output.starts_with("backups/vestibule-") && output.contains(" 2 groups"), "{output}");
}

#[test]
fn check_config_reports_each_process_and_changes_nothing() {
    let example = Example::new();
    let all = "file: ok\npayments: ok\nnode: ok\ngateway: ok\nrelay: ok\nctl backup: ok\n";
    assert_eq!(run(&mut example.command(&["check-config"])), (Some(0), all.to_owned()));
    assert!(!example.root.path().join("data").exists() && !example.root.path().join("backups").exists());

    let line = |text: &str| example.text.lines().position(|line| line.contains(text)).expect("the line exists") + 1;
    for (old, new, expected) in [
        ("certs/node-1.key", "certs/gateway.key", "node: ".to_owned()),
        ("data = \"data\"", "", "node: the following required arguments were not provided: --data".to_owned()),
        ("\"SMTP_PASSWORD", "\"UNSET", format!("line {}: password: the variable UNSET", line("SMTP_PASSWORD"))),
        ("password =", "pasword =", format!("line {}: unknown field `pasword`", line("SMTP_PASSWORD"))),
        ("\"stripe\"", "\"mollie\"", "payments: the payment settings in vestibule.toml#payments".to_owned()),
        ("\"none\"", "\"nobody\"", "gateway: invalid_proxy".to_owned()),
        ("[\"none\"]", "[\"none\"]\nreview_label_header = \"cf-bot-score\"", "invalid_review_label_header".to_owned()),
        ("\"backups/\"", "\"monday\"", "ctl backup: --keep and --keep-days need a directory".to_owned()),
        ("listen =", "lisen =", format!("line {}: unknown key `lisen`", line("listen ="))),
    ] {
        example.write(&example.text.replace(old, new));
        let (code, output) = run(&mut example.command(&["check-config"]));
        assert!(code == Some(2) && output.contains(&expected) && !output.contains("hush"), "{new}: {output}");
    }

    example.write(&example.text.replace("data = \"data\"", ""));
    let mut one = example.command(&["check-config", "node", "--data", "data", "--config", "vestibule.toml"]);
    assert_eq!(run(one.env_remove("VESTIBULE_CONFIG")), (Some(0), "node: ok\n".to_owned()));
}

#[test]
fn variable_overrides_the_file() {
    let example = Example::new();
    example.write("[ctl.verify_backup]\nidentity = 'vestibule.toml'");
    let mut verify = example.command(&["ctl", "verify-backup", "absent"]);
    let refusal = if cfg!(feature = "encryption") { "expected private keys" } else { "--features encryption" };
    assert!(run(&mut verify).1.contains(refusal));
    assert!(run(verify.env("VESTIBULE_BACKUP_IDENTITY", "absent")).1.contains("No such file"));
}

#[test]
fn start_errors_are_json_if_logs_are() {
    let example = Example::new();
    for (text, args, code, message) in [
        ("log_format = 'json'\nlisen = 1", &["node"][..], 2, "unknown key `lisen`"),
        ("", &["--log-format", "json", "node"], 2, "required arguments"),
        ("log_format = 'json'", &["ctl", "verify-backup", "absent"], 1, "cannot read absent"),
    ] {
        example.write(text);
        let (status, output) = run(&mut example.command(args));
        let line: Value = serde_json::from_str(&output).unwrap_or_else(|_| panic!("not JSON: {output}"));
        assert_eq!((status, &line["level"]), (Some(code), &"ERROR".into()));
        assert!(line["fields"]["message"].as_str().is_some_and(|text| text.contains(message)), "{line}");
    }
}

#[test]
fn help_prints_no_secret() {
    let example = Example::new();
    example.write("token = 'hush'");
    for command in [&["ctl", "sell"][..], &["ctl", "beacon"], &["ctl", "backup"], &["rush"]] {
        let mut help = example.command(command);
        let (code, text) =
            run(help.arg("--help").envs([("VESTIBULE_TOKEN", "hush"), ("AWS_SECRET_ACCESS_KEY", "hush")]));
        assert!(code == Some(0) && text.contains("[env: ") && !text.contains("hush"), "{text}");
    }
}
