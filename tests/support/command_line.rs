//! Describes a program's command line from its `--help`, and finds breaking changes between two descriptions.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

const REQUIRED: &str = " is required";

/// One line for each command, flag, alias, variable, default value, possible value and required argument.
pub(crate) fn describe(program: &Path) -> BTreeSet<String> {
    let mut lines = BTreeSet::new();
    describe_command(program, &[], &mut lines);
    lines
}

/// The removed lines, and the newly required arguments of released commands. `today` describes `program`. A released
/// flag that has become a hidden alias is compared under its current name.
pub(crate) fn breaking_changes(program: &Path, released: &BTreeSet<String>, today: &BTreeSet<String>) -> Vec<String> {
    let respell = |line: &String| with_current_flag(program, line, today).unwrap_or_else(|| line.clone());
    let released: &BTreeSet<String> = &released.iter().map(respell).collect();
    let removed = released.difference(today).filter(|line| !line.ends_with(REQUIRED));
    let is_released = |line: &&String| line.split_once(": ").is_some_and(|(command, _)| released.contains(command));
    let required = today.difference(released).filter(|line| line.ends_with(REQUIRED)).filter(is_released);
    removed
        .map(|line| format!("removed or changed: {line}"))
        .chain(required.map(|line| format!("new: {line}")))
        .collect()
}

/// Rewrites a line about a flag that the help no longer lists, using the flag's current name.
fn with_current_flag(program: &Path, line: &str, today: &BTreeSet<String>) -> Option<String> {
    let (command, fact) = line.split_once(": ")?;
    let flag = fact.split(' ').next().filter(|word| word.starts_with("--"))?;
    let is_listed = ["", " VALUE"].iter().any(|value| today.contains(&format!("{command}: {flag}{value}")));
    if is_listed || !today.contains(command) {
        return None;
    }
    Some(format!("{command}: {}{}", resolve_alias(program, command, flag)?, &fact[flag.len()..]))
}

/// Finds a flag's canonical name in clap's error for `--flag=x --flag=x --help`: the value is unexpected or invalid, or
/// the flag is repeated. An unknown flag resolves to itself. A repeatable flag that accepts `x` causes no error, so it
/// needs a visible alias.
///
/// The command does not run: a flag with an attached value consumes no further argument, so clap stops at `--help` at
/// the latest.
fn resolve_alias(program: &Path, command: &str, flag: &str) -> Option<String> {
    let probe = format!("{flag}=x");
    let args = command.split(' ').skip(1).chain([probe.as_str(), probe.as_str(), "--help"]);
    let output = Command::new(program).args(args).env_clear().output().expect("the program runs");
    let error = String::from_utf8(output.stderr).expect("text");
    // Only the first line counts, because later lines suggest similar flags.
    let (_, quoted) = error.lines().next()?.split_once("'--")?;
    let (name, _) = quoted.split_once(['\'', ' ', '=', '[', '.'])?;
    Some(format!("--{name}"))
}

/// The `--help` of a subcommand. The environment is cleared, because released programs print the values of variables.
pub(crate) fn help_text(program: &Path, path: &[&str]) -> String {
    let output = Command::new(program).args(path).arg("--help").env_clear().output().expect("the program runs");
    assert!(output.status.success(), "{path:?}: {output:?}");
    String::from_utf8(output.stdout).expect("text")
}

fn describe_command(program: &Path, path: &[&str], lines: &mut BTreeSet<String>) {
    let help = help_text(program, path);
    let command = [&["$"], path].concat().join(" ");
    lines.insert(command.clone());
    let (_, help) = help.split_once("Usage: ").expect("a usage line");
    let (usage, help) = help.split_once('\n').expect("more than the usage line");
    let mut facts = required_arguments(usage);
    let mut positions = 1..;
    for (heading, entry) in entries(help) {
        let first = entry.split_whitespace().next().expect("an entry is not empty");
        if heading == "Commands:" {
            for name in bracketed(&entry, "alias").chain([first]).filter(|&name| name != "help") {
                describe_command(program, &[path, &[name]].concat(), lines);
            }
        } else if first.starts_with('-') {
            let signature = entry.split("  ").next().expect("the entry starts with a signature");
            let flags = signature.split([' ', ',']).filter(|word| word.starts_with('-'));
            let value = if signature.contains(" <") { " VALUE" } else { "" };
            for flag in flags.chain(bracketed(&entry, "alias")) {
                facts.extend(facts_about(&format!("{}{value}", flag.trim_end_matches('.')), &entry));
            }
        } else if first.starts_with(['<', '[']) {
            facts.extend(facts_about(
                &format!("argument {}", positions.next().expect("the position counter is unbounded")),
                &entry,
            ));
        }
    }
    lines.extend(facts.into_iter().map(|fact| format!("{command}: {fact}")));
}

/// The entries of a help text with their headings. The lines of an entry are joined by two spaces.
pub(crate) fn entries(help: &str) -> Vec<(&str, String)> {
    let mut heading = "";
    let mut entries = Vec::<(&str, String)>::new();
    for line in help.lines().filter(|line| !line.trim().is_empty()) {
        match (line.len() - line.trim_start().len(), entries.last_mut()) {
            (0, _) => heading = line,
            (7.., Some((_, entry))) => *entry += &format!("  {}", line.trim()),
            _ => entries.push((heading, line.trim().to_owned())),
        }
    }
    entries
}

fn facts_about(name: &str, entry: &str) -> Vec<String> {
    let variables = bracketed(entry, "env").map(|variable| format!("{name} env {}", variable.trim_end_matches('=')));
    let defaults = bracketed(entry, "default").map(|value| format!("{name} default {value}"));
    let listed = entry.split("Possible values:").skip(1).flat_map(|list| list.split("  - ").skip(1));
    let listed = listed.filter_map(|value| value.split([':', ' ']).next());
    let values = bracketed(entry, "possible values").chain(listed).map(|value| format!("{name} accepts {value}"));
    [name.to_owned()].into_iter().chain(variables).chain(defaults).chain(values).collect()
}

/// The values that clap prints as `[label: one, two]`. Descriptions that imitate this form use backticks, and are left out.
fn bracketed<'a>(entry: &'a str, label: &'a str) -> impl Iterator<Item = &'a str> {
    let brackets = entry.split('[').filter_map(|part| part.split_once(']')?.0.split_once(": "));
    let lists = brackets.filter(move |(name, list)| name.starts_with(label) && !list.contains('`'));
    lists.flat_map(|(_, list)| list.split(", "))
}

/// Reads a usage line such as `vestibule ctl drain [OPTIONS] --nodes <NODES> <NODE>`.
fn required_arguments(usage: &str) -> Vec<String> {
    let mut required = Vec::new();
    let mut position = 0;
    let mut is_value = false;
    for word in usage.split(' ') {
        if word.starts_with("--") {
            required.push(format!("{word}{REQUIRED}"));
        } else if word.starts_with('<') && !is_value {
            position += 1;
            required.push(format!("argument {position}{REQUIRED}"));
        }
        is_value = word.starts_with("--");
    }
    required
}
