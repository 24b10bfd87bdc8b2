//! `vestibule setup`: turns a host with the Debian package into a cluster of one node. Every step may be repeated.

mod templates;

use crate::admin::cluster_admin;
use crate::admin::local_gateway::with_retries;
use crate::cli::{Command, CtlCommand, SetupArgs};
use crate::config::Invocation;
use crate::ctl::certs;
use crate::process::exit_code::invalid_config;
use crate::security;
use anyhow::{Context, bail, ensure};
use std::fs::{self, Permissions};
use std::io::{self, IsTerminal, Write};
use std::os::unix::fs::{MetadataExt, PermissionsExt, fchown};
use std::path::Path;
use std::process::ExitCode;
use templates::Origin;
use vestibule_engine::NAME_LEN_MAX;
use vestibule_gateway::Gateway;

const DIRECTORY: &str = "/etc/vestibule";
const CONFIG: &str = "/etc/vestibule/vestibule.toml";
const BACKUPS: &str = "/var/lib/vestibule-backups";
/// This file exists while services run with an older configuration, so that the next run finishes an interrupted one.
const RESTART_MARKER: &str = "/run/vestibule-setup-restart";
const MANUAL: &str = "/usr/share/doc/vestibule/operations/install.md";

pub(crate) async fn run(args: SetupArgs) -> anyhow::Result<ExitCode> {
    ensure!(rustix::process::geteuid().is_root(), "setup must run as root");
    ensure!(
        Path::new("/usr/libexec/vestibule").exists(),
        "setup needs the Debian package: see docs/operations/install.md"
    );
    ensure!(Path::new("/run/systemd/system").exists(), "setup needs systemd, which is not running");
    let origin = ask(args.public_url, "public-url", "Public URL, such as https://tickets.example", Origin::parse)?;
    let organisation = ask(args.organisation, "organisation", "Name of your organisation", parse_name)?;
    let admin = ask(args.admin, "admin", "Email address of the first admin", parse_email)?;

    write_config(&origin)?;
    let (Command::Node(node), Command::Gateway(gateway), Command::Ctl(CtlCommand::Init { nodes, until })) =
        (parse("node")?, parse("gateway")?, parse("ctl init --timeout-seconds 120")?)
    else {
        bail!("{CONFIG} cannot be used");
    };
    ensure!(
        node.name.as_deref() == Some("node-1") && node.seeds.len() == 1,
        "setup is for a single host, but {CONFIG} describes another cluster: see {MANUAL}"
    );
    ensure!(
        gateway.public_url.given.and_then(|url| Origin::parse(&url).ok()).as_ref() == Some(&origin),
        "{CONFIG} has been edited, and has another `public_url`. Change it there, restart vestibule-gateway and \
         vestibule-relay, and run setup again"
    );
    ensure!(
        gateway.limits.trusted_proxies != ["none"],
        "{CONFIG} has been edited, and trusts no proxy. Set `trusted_proxies = [\"127.0.0.1\"]` under [gateway], and run setup again"
    );
    ensure!(
        node.data.join("identity").exists() || fs::read_dir(BACKUPS).into_iter().flatten().next().is_none(),
        "{} has no data, but {BACKUPS} has backups. Restore one as {MANUAL} describes, or move them away to start an empty shop",
        node.data.display()
    );
    issue_certificates()?;
    let proxy = templates::proxy(args.proxy, &origin, gateway.http);
    write_file(proxy.path, &proxy.text, 0o644)?;

    start_units("enable --now vestibule-node")?;
    cluster_admin::init(nodes.clone(), until).await?;
    if fs::exists(RESTART_MARKER)? {
        start_units("restart vestibule-gateway vestibule-relay")?;
        fs::remove_file(RESTART_MARKER)?;
    }
    start_units("enable --now vestibule-gateway vestibule-relay vestibule-backup.timer")?;
    let cluster = security::cluster(&nodes)?;
    let known = with_retries(&cluster, &nodes, async |gateway| gateway.organisation_names().await).await?;
    let is_new = known.is_empty();
    ensure!(
        is_new || known.contains(&organisation),
        "this host has no organisation {organisation:?}, only {known:?}. To add one, use `vestibule ctl organisations create`"
    );
    let invite = async |gateway: Gateway| {
        gateway.with_public_url(&origin.url)?.admin_invitation_link(&organisation, &admin).await
    };
    let link = with_retries(&cluster, &nodes, invite).await?;

    println!("The organisation \"{organisation}\" {}.", if is_new { "was created" } else { "exists already" });
    println!("\nVestibule is running. This configuration for your proxy is in {}:\n\n{}", proxy.path, proxy.text);
    println!("{}\n", proxy.instructions);
    match link {
        Some(link) => {
            println!("Then open this link to sign in as {admin}. It works once, so keep it secret:\n\n  {link}\n")
        }
        None => println!("{admin} is already a member, and signs in at {}/organiser.\n", origin.url),
    }
    println!("{MANUAL} says how to add payments, email and off-site backups.");
    Ok(ExitCode::SUCCESS)
}

/// Takes a value from its flag, or else asks on the terminal until it is valid.
fn ask<T>(
    given: Option<String>,
    flag: &str,
    question: &str,
    parse: fn(&str) -> anyhow::Result<T>,
) -> anyhow::Result<T> {
    if given.is_some() || !io::stdin().is_terminal() {
        let given = given.with_context(|| format!("--{flag} is required without a terminal"));
        return given.and_then(|it| parse(it.trim()).context(format!("invalid --{flag}"))).map_err(invalid_config);
    }
    loop {
        eprint!("{question}: ");
        match parse(io::stdin().lines().next().context("setup was cancelled")??.trim()) {
            Ok(value) => return Ok(value),
            Err(error) => eprintln!("Invalid answer: {error}."),
        }
    }
}

fn parse_name(text: &str) -> anyhow::Result<String> {
    let is_line = text.contains(char::is_alphanumeric) && !text.contains(char::is_control);
    ensure!(is_line && text.chars().count() <= NAME_LEN_MAX, "expected a name of up to {NAME_LEN_MAX} characters");
    Ok(text.to_owned())
}

fn parse_email(text: &str) -> anyhow::Result<String> {
    vestibule_engine::parse_email_address(text).context("expected an email address such as ann@example.org")
}

/// Parses a command with the package's configuration file.
fn parse(words: &str) -> anyhow::Result<Command> {
    let cli = Invocation::new(["vestibule", "--config", CONFIG].into_iter().chain(words.split(' '))).parse();
    cli.map_err(invalid_config)?.command.context("no command is given")
}

/// Writes the configuration unless the operator has edited it.
fn write_config(origin: &Origin) -> anyhow::Result<()> {
    let wanted = templates::config(&origin.url);
    let present = fs::exists(CONFIG)?.then(|| fs::read_to_string(CONFIG));
    let present = present.transpose().with_context(|| format!("cannot read {CONFIG}"))?;
    if present.is_some_and(|text| text == wanted || !templates::is_unedited(&text)) {
        println!("Keeping {CONFIG}.");
        return Ok(());
    }
    fs::write(RESTART_MARKER, "")?;
    write_file(CONFIG, &wanted, 0o640)?;
    println!("Wrote {CONFIG}.");
    Ok(())
}

/// Replaces a file atomically. It gets the group of the services.
fn write_file(path: &str, text: &str, mode: u32) -> anyhow::Result<()> {
    let write = || {
        let mut file = tempfile::NamedTempFile::new_in(DIRECTORY)?;
        file.write_all(text.as_bytes())?;
        fchown(&file, None, Some(fs::metadata(DIRECTORY)?.gid()))?;
        file.as_file().set_permissions(Permissions::from_mode(mode))?;
        file.as_file().sync_all()?;
        anyhow::Ok(file.persist(path)?)
    };
    write().map(drop).with_context(|| format!("cannot write {path}"))
}

/// Issues the missing certificates. They never leave this host and nobody would renew them, so they last almost as long as their CA.
fn issue_certificates() -> anyhow::Result<()> {
    let file = |name: &str| format!("{DIRECTORY}/certs/{name}");
    let certificates = ["ca.pem", "node-1.pem", "gateway.pem", "operator.pem"].map(file);
    if !certificates.iter().all(|path| Path::new(path).exists())
        && let Command::Ctl(CtlCommand::Certs(args)) =
            parse(&format!("ctl certs {} --node node-1 --gateway --operator --days 3600", file("")))?
    {
        println!("Issuing certificates:");
        certs::issue(&args)?;
    }
    for name in ["node-1", "gateway", "operator"].map(file) {
        ensure!(fs::exists(format!("{name}.key"))?, "{name}.key is missing: delete {name}.pem, and run setup again");
    }
    // The node's unit takes over its own key.
    execute(&format!("chmod a+rX {} {}", file(""), certificates.join(" ")))?;
    execute(&format!("chown vestibule {}", file("gateway.key")))
}

fn start_units(words: &str) -> anyhow::Result<()> {
    execute(&format!("systemctl --quiet {words}")).map_err(|error| {
        anyhow::anyhow!("{error:#}. See `journalctl --unit 'vestibule-*' --priority err`, and run setup again")
    })
}

/// Runs a command whose words contain no spaces.
fn execute(line: &str) -> anyhow::Result<()> {
    let (program, words) = line.split_once(' ').unwrap_or((line, ""));
    let status = std::process::Command::new(program).args(words.split(' ')).status();
    ensure!(status.with_context(|| format!("cannot run {program}"))?.success(), "`{line}` failed");
    Ok(())
}
