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

/// The removed lines, and the newly required arguments of released commands.
pub(crate) fn breaking_changes(released: &BTreeSet<String>, today: &BTreeSet<String>) -> Vec<String> {
    let removed = released.difference(today).filter(|line| !line.ends_with(REQUIRED));
    let is_released = |line: &&String| line.split_once(": ").is_some_and(|(command, _)| released.contains(command));
    let required = today.difference(released).filter(|line| line.ends_with(REQUIRED)).filter(is_released);
    removed
        .map(|line| format!("removed or changed: {line}"))
        .chain(required.map(|line| format!("new: {line}")))
        .collect()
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
