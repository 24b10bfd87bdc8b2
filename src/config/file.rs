//! The configuration file: which section applies to which command, and how its keys become options.

use super::document::{self, Entry, Value};
use anyhow::{Context, anyhow, bail, ensure};
use clap::{Arg, ArgAction, Command};
use std::collections::BTreeMap;
use std::error::Error;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

/// The commands to which top-level keys and settings sections apply. The demo must never get a real cluster's data
/// directory or payment accounts.
const CLUSTER_COMMANDS: [&str; 5] = ["node", "gateway", "relay", "ctl", "rehearse"];
/// The options that name a settings file, whose content may be in the section of the same name instead.
pub(super) const SETTINGS_SECTIONS: [&str; 3] = ["payments", "sign_in", "relay"];

/// A configuration file whose keys and values are valid. Its secrets have not been read: a process reads only those
/// that it needs.
pub(crate) struct ConfigFile {
    path: PathBuf,
    root: Command,
    /// The options of each section, by its command, such as `["ctl", "backup"]`. The top level has the empty path.
    options: BTreeMap<Vec<String>, Vec<Entry>>,
    pub(super) settings: BTreeMap<String, Vec<Entry>>,
}

impl ConfigFile {
    pub(crate) fn load(path: &Path) -> anyhow::Result<Self> {
        let mut file =
            Self { path: path.to_owned(), root: super::command(), options: BTreeMap::new(), settings: BTreeMap::new() };
        let loaded = document::read_text(path).and_then(|text| file.add_section(&[], document::parse(&text)?));
        loaded.with_context(|| file.error_context())?;
        Ok(file)
    }

    fn error_context(&self) -> String {
        format!("invalid configuration file {}", self.path.display())
    }

    /// Whether the file has a section for this command.
    pub(crate) fn has_section(&self, path: &[&str]) -> bool {
        self.options.keys().any(|section| section == path)
    }

    /// The name under which [`read_settings`](super::read_settings) finds a settings section, if the file has it.
    pub(crate) fn settings_path(&self, section: &str) -> Option<PathBuf> {
        let mut path = self.path.clone().into_os_string();
        path.push(format!("#{section}"));
        self.settings.contains_key(section).then(|| path.into())
    }

    fn add_section(&mut self, path: &[String], entries: Vec<Entry>) -> anyhow::Result<()> {
        let mut options = Vec::new();
        for Entry { key, line, value } in entries {
            let inner = [path, &[key.replace('_', "-")]].concat();
            match value {
                Value::Table { entries, .. } if !key.contains('-') && self.command(&inner).is_some() => {
                    self.add_section(&inner, entries)?;
                }
                Value::Table { entries, .. } if path.is_empty() && SETTINGS_SECTIONS.contains(&&*key) => {
                    self.settings.insert(key, entries);
                }
                value => {
                    let args: Vec<&Arg> = self.accepted(path).into_iter().filter(|arg| key_of(arg) == key).collect();
                    if args.is_empty() && path == ["relay"] {
                        self.settings.entry("relay".to_owned()).or_default().push(Entry { key, line, value });
                        continue;
                    }
                    ensure!(!args.is_empty(), "line {line}: {}", self.describe_unknown(path, &key, &value));
                    if value.is_self_contained() {
                        let checked = args.iter().try_for_each(|arg| to_arguments(arg, &value).map(drop));
                        checked.with_context(|| format!("line {line}: {key}"))?;
                    }
                    options.push(Entry { key, line, value });
                }
            }
        }
        self.options.insert(path.to_vec(), options);
        Ok(())
    }

    fn command(&self, path: &[impl AsRef<str>]) -> Option<&Command> {
        path.iter().try_fold(&self.root, |command, name| command.find_subcommand(name.as_ref()))
    }

    /// The options that a section may set: the global ones, and those of its command and all subcommands.
    fn accepted(&self, path: &[String]) -> Vec<&Arg> {
        let mut pending: Vec<&Command> = match path {
            [] => CLUSTER_COMMANDS.iter().filter_map(|name| self.root.find_subcommand(name)).collect(),
            _ => Vec::from_iter(self.command(path)),
        };
        let mut args: Vec<&Arg> = options_of(&self.root).collect();
        while let Some(command) = pending.pop() {
            args.extend(options_of(command));
            pending.extend(command.get_subcommands());
        }
        args
    }

    fn describe_unknown(&self, path: &[String], key: &str, value: &Value) -> String {
        if key.contains('-') {
            return format!("write `{key}` with underscores");
        }
        if matches!(value, Value::Table { .. }) {
            return format!("unknown section [{}]", [path, &[key.to_owned()]].concat().join(".").replace('-', "_"));
        }
        let commands = if path.is_empty() { CLUSTER_COMMANDS.join("|") } else { path.join(" ") };
        format!("unknown key `{key}`: expected an option of `vestibule {commands}`")
    }

    /// The arguments that the file adds to the command at `path`, except for options that are already given.
    pub(super) fn arguments(&self, path: &[&str], is_given: impl Fn(&Arg) -> bool) -> anyhow::Result<Vec<OsString>> {
        // The words after `check-config` belong to the command that it checks.
        let command = self.command(path).filter(|_| !path.is_empty() && path != ["check-config"]);
        let Some(command) = command else { return Ok(Vec::new()) };
        let is_cluster_command = CLUSTER_COMMANDS.contains(&path[0]);
        let mut arguments = Vec::new();
        for arg in options_of(&self.root).chain(options_of(command)).filter(|arg| !is_given(arg)) {
            let key = key_of(arg);
            let outermost = usize::from(!is_cluster_command && !arg.is_global_set());
            let section = |len: usize| self.options.iter().find(|(section, _)| **section == path[..len]);
            let mut sections: Vec<_> = (outermost..=path.len()).rev().filter_map(section).collect();
            if path == ["rehearse"] && ["tls_cert", "tls_key"].contains(&&*key) {
                // It needs the operator's certificate, so `[ctl]` comes before the top level.
                let own = sections.iter().take_while(|(section, _)| !section.is_empty()).count();
                sections.splice(own..own, self.options.iter().find(|(section, _)| **section == ["ctl"]));
            }
            let entry = sections.into_iter().flat_map(|(_, entries)| entries).find(|entry| entry.key == key);
            let added = match (entry, self.settings_path(&key).filter(|_| is_cluster_command)) {
                (None, None) => continue,
                (None, Some(settings)) => Ok(vec![flag(arg), settings.into()]),
                (Some(entry), None) => to_arguments(arg, &entry.value).context(format!("line {}: {key}", entry.line)),
                (Some(entry), Some(_)) => {
                    Err(anyhow!("line {}: `{key}` names a file, but [{key}] has settings too: keep one", entry.line))
                }
            };
            arguments.extend(added.with_context(|| self.error_context())?);
        }
        Ok(arguments)
    }
}

/// A top-level value of a file that may be invalid in other ways.
pub(super) fn top_level_text(path: &Path, key: &str) -> Option<String> {
    let entries = document::parse(&document::read_text(path).ok()?).ok()?;
    entries.iter().find(|entry| entry.key == key)?.value.text().ok()
}

/// The options of a command that the file can set.
fn options_of(command: &Command) -> impl Iterator<Item = &Arg> {
    command.get_arguments().filter(|arg| arg.get_long().is_some_and(|long| long != "config"))
}

fn key_of(arg: &Arg) -> String {
    arg.get_long().unwrap_or_default().replace('-', "_")
}

fn flag(arg: &Arg) -> OsString {
    format!("--{}", arg.get_long().unwrap_or_default()).into()
}

/// Converts a value to command line arguments. A list repeats a repeatable option, and is otherwise joined by commas.
fn to_arguments(arg: &Arg, value: &Value) -> anyhow::Result<Vec<OsString>> {
    if !arg.get_action().takes_values() {
        let is_set: bool = value.text()?.parse().ok().context("expected true or false")?;
        return Ok(Vec::from_iter(is_set.then(|| flag(arg))));
    }
    let mut texts = match value {
        Value::List(items) => items.iter().map(Value::text).collect::<Result<_, _>>()?,
        single => vec![single.text()?],
    };
    if !matches!(arg.get_action(), ArgAction::Append) && texts.len() > 1 {
        texts = vec![texts.join(",")];
    }
    let convert = |text: &String| {
        check_value(arg, text, value.is_self_contained())?;
        Ok(format!("{}={text}", flag(arg).display()).into())
    };
    texts.iter().map(convert).collect()
}

/// Runs the option's value parser, so that an error can name the line of the file and leave out a secret.
fn check_value(arg: &Arg, text: &str, may_quote: bool) -> anyhow::Result<()> {
    let probe = Arg::new("value").long("value").action(ArgAction::Append);
    let probe = probe.value_parser(arg.get_value_parser().clone()).value_delimiter(arg.get_value_delimiter());
    let Err(error) = Command::new("probe").arg(probe).try_get_matches_from(["probe", &format!("--value={text}")])
    else {
        return Ok(());
    };
    let possible: Vec<String> = arg.get_possible_values().iter().map(|value| value.get_name().to_owned()).collect();
    match error.source() {
        Some(reason) if may_quote => bail!("{reason}"),
        _ if !possible.is_empty() => bail!("expected one of {}", possible.join(", ")),
        _ => bail!("invalid value"),
    }
}
