use super::*;
use crate::cli::{Command as Subcommand, CtlCommand};
use std::path::Path;

/// Parses a command line with a configuration file, in which `DIR` is a directory with the file `secret`.
fn with_config<T>(text: &str, line: &str, check: impl FnOnce(anyhow::Result<Cli>) -> T) -> T {
    let root = tempfile::tempdir().unwrap();
    let file = root.path().join("vestibule.toml");
    std::fs::write(root.path().join("secret"), "hush \"\\\n").unwrap();
    std::fs::write(&file, text.replace("DIR", root.path().to_str().unwrap())).unwrap();
    let words = ["vestibule", "--config", file.to_str().unwrap()].into_iter().chain(line.split_whitespace());
    check(Invocation::new(words).parse())
}

fn parse(text: &str, line: &str) -> Subcommand {
    with_config(text, line, |cli| cli.unwrap().command.unwrap())
}

fn error(text: &str, line: &str) -> String {
    with_config(text, line, |cli| format!("{:#}", cli.unwrap_err()))
}

#[test]
fn every_option_of_every_command_has_a_key() {
    fn visit(command: &Command, path: &[&str]) -> usize {
        let longs = command.get_arguments().filter_map(Arg::get_long);
        let keys: Vec<String> = longs.map(|long| format!("{long} = {{ from_env = 'X' }}\n")).collect();
        let text = format!("[{}]\n{}", path.join("."), keys.concat()).replace('-', "_");
        with_config(&text, "check-config", |cli| cli.map(drop)).unwrap_or_else(|error| panic!("{text}{error:#}"));
        keys.len() + command.get_subcommands().map(|it| visit(it, &[path, &[it.get_name()]].concat())).sum::<usize>()
    }
    assert!(command().get_subcommands().map(|it| visit(it, &[it.get_name()])).sum::<usize>() > 200);
}

#[test]
fn command_line_overrides_section_which_overrides_top_level() {
    let text =
        "nodes = ['a:1', 'b:1']\n[ctl]\njson = true\nkeep = 1\nkeep_days = 1_000\n[ctl.backup]\nout = 'x/'\nkeep = 2";
    let backup = |line: &str| match parse(text, line) {
        Subcommand::Ctl(CtlCommand::Backup(args)) => (args.nodes.nodes.join(" "), args.keep, args.keep_days, args.json),
        other => panic!("{other:?}"),
    };
    assert_eq!(backup("ctl backup"), ("a:1 b:1".to_owned(), Some(2), Some(1_000), true));
    assert_eq!(backup("ctl backup --nodes c:1 --json --keep 3"), ("c:1".to_owned(), Some(3), Some(1_000), true));
}

#[test]
fn rehearsal_finds_the_cluster_at_the_top_level() {
    let text = "nodes = ['a:1']\n[rehearse]\nurl = ['http://b:1']";
    let line = "rehearse --showtime showtime_0008000000001";
    let Subcommand::Rehearse(args) = parse(text, line) else { panic!("another command") };
    assert_eq!((args.nodes.nodes, args.urls), (vec!["a:1".to_owned()], vec!["http://b:1".to_owned()]));
}

#[test]
fn global_options_work_in_any_position() {
    for (line, log) in
        [("plan arena", "file"), ("--log a plan arena", "a"), ("plan arena --log b --", "b"), ("", "file")]
    {
        assert_eq!(with_config("log = 'file'", line, |cli| cli.unwrap().log.unwrap()), log, "{line}");
    }
}

#[test]
fn demo_ignores_the_settings_of_a_real_cluster() {
    let text = "data = 'real'\nnodes = ['a:1']\n[payments]\ngateways = 2\n[demo]\ngroups = 2";
    let Subcommand::Demo(args) = parse(text, "") else { panic!("the default command is the demo") };
    assert_eq!((&*args.data, args.accounts.payments, args.groups), (Path::new("vestibule-data"), None, 2));
}

#[test]
fn only_the_secrets_of_the_running_command_are_read() {
    let text =
        "url = 'u'\n[ctl.sell]\ntoken = { from_file = 'DIR/secret' }\n[ctl.beacon]\ntoken = { from_file = 'DIR/none' }";
    let Subcommand::Ctl(CtlCommand::Sell { token, .. }) = parse(text, "ctl sell") else { panic!("another command") };
    assert_eq!(token, "hush \"\\");
    assert!(error(text, "ctl beacon show").contains("line 5: token: cannot read "));
}

#[test]
fn settings_section_keeps_its_line_numbers() {
    let text = "[relay]\nnodes = 'a:1'\npublic_url = 'https://a.example'\npark_after_seconds = 5\n\n[relay.mail]\n\
                password = { from_file = 'DIR/secret' }\nmore = { a = [1, 'b'], c = true }\n[relay.sms]";
    let rendered = with_config(text, "relay", |cli| match cli.unwrap().command {
        Some(Subcommand::Relay(args)) => read_settings(&args.file.relay.unwrap()).unwrap(),
        other => panic!("{other:?}"),
    });
    let expected = r#"


"park_after_seconds" = 5


"mail"."password" = "hush \"\\"
"mail"."more" = {"a" = [1, "b"], "c" = true}
"sms" = {}"#;
    assert_eq!(rendered, expected);
}

#[test]
fn errors_name_the_line_and_quote_no_secret() {
    for (text, expected) in [
        ("\ntoken = hush", "line 2: "),
        ("\nnodez = 'hush'", "line 2: unknown key `nodez`"),
        ("[node]\nhttp = 'hush'", "line 2: unknown key `http`: expected an option of `vestibule node`"),
        ("[ctl.backups]", "line 1: unknown section [ctl.backups]"),
        ("tls-ca = 'a'", "line 1: write `tls-ca` with underscores"),
        ("config = 'a'", "line 1: unknown key `config`"),
        ("log_format = 'xml'", "line 1: log_format: expected one of text, json"),
        ("[node]\ngroups = 0", "line 2: groups: 0 is not in 1..=1024"),
        ("[gateway]\nno_guests = 'hush'", "line 2: no_guests: expected true or false"),
        ("token = { from_fil = 'hush' }", "line 1: token: expected a single value"),
        ("nodes = { from_file = 'DIR/secret' }", "line 1: nodes: invalid value"),
        ("nodes = { from_env = 'VESTIBULE_UNSET' }", "line 1: nodes: the variable VESTIBULE_UNSET is not set"),
        ("[gateway]\npayments = 'a'\n[payments]", "line 2: `payments` names a file, but [payments] has settings too"),
    ] {
        let error = error(text, "gateway");
        assert!(error.contains(expected) && !error.contains("hush"), "{text}: {error}");
    }
}

#[test]
fn further_demo_events_hold_seats_for_ten_minutes_unless_configured() {
    let hold_seconds = |text: &str, line: &str| match parse(text, line) {
        Subcommand::Demo(args) => (args.sale.hold_seconds, args.extra_hold_seconds()),
        other => panic!("{other:?}"),
    };
    assert_eq!(hold_seconds("", "demo"), (120, 600));
    assert_eq!(hold_seconds("", "demo --hold-seconds 120"), (120, 120));
    assert_eq!(hold_seconds("[demo]\nhold_seconds = 5", "demo"), (5, 5));
}
