//! Combines the command line, the environment and the configuration file, in that order of precedence.
//!
//! The file's keys are the long options of the commands, so a new option needs no code here. The command line is parsed
//! twice: first leniently, to learn the command and which options it has, and then with the file's options appended.
//!
//! `document` parses TOML and resolves secrets, `file` maps sections to commands, and `settings` reads the payment,
//! sign-in and relay settings.

mod document;
mod file;
mod settings;
#[cfg(test)]
mod tests;

pub(crate) use file::ConfigFile;
pub(crate) use settings::read_settings;

use crate::cli::{Cli, CtlCommand, LogFormat};
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Command, CommandFactory, FromArgMatches, ValueEnum};
use std::ffi::OsString;
use std::path::PathBuf;

/// The definition of the command line. Its help never shows the value of a variable, which may be a secret.
fn command() -> Command {
    fn hide_values(command: Command) -> Command {
        command.mut_args(|arg| arg.hide_env_values(true)).mut_subcommands(hide_values)
    }
    hide_values(Cli::command())
}

/// A command line, with the result of the lenient first pass.
pub(crate) struct Invocation {
    args: Vec<OsString>,
    /// `None` if the command line asks for help or the version.
    matches: Option<ArgMatches>,
}

impl Invocation {
    /// `args` begins with the program's name.
    pub(crate) fn new(args: impl IntoIterator<Item = impl Into<OsString>>) -> Self {
        let args: Vec<OsString> = args.into_iter().map(Into::into).collect();
        Self { matches: command().ignore_errors(true).try_get_matches_from(&args).ok(), args }
    }

    /// The file in `--config` or its variable.
    pub(crate) fn config_path(&self) -> Option<&PathBuf> {
        self.matches.as_ref()?.get_one("config")
    }

    /// Parses the command line with its configuration file. The error may be a [`clap::Error`], also for `--help`.
    pub(crate) fn parse(&self) -> anyhow::Result<Cli> {
        self.parse_with(self.config_path().map(|path| ConfigFile::load(path)).transpose()?.as_ref())
    }

    /// Like [`parse`](Self::parse), with a file that is already loaded.
    pub(crate) fn parse_with(&self, file: Option<&ConfigFile>) -> anyhow::Result<Cli> {
        let mut args = self.args.clone();
        if let (Some(file), Some(mut matches)) = (file, self.matches.as_ref()) {
            let mut path = Vec::new();
            while let Some((name, inner)) = matches.subcommand() {
                path.push(name);
                matches = inner;
            }
            let end = args.iter().position(|arg| arg == "--").unwrap_or(args.len());
            args.splice(end..end, file.arguments(&path, |arg| is_given(matches, arg))?);
        }
        let matches = command().try_get_matches_from(args)?;
        let mut cli = Cli::from_arg_matches(&matches)?;
        if let (Some(crate::cli::Command::Demo(demo)), Some((_, given))) = (&mut cli.command, matches.subcommand()) {
            demo.has_hold_seconds = given.value_source("hold_seconds") != Some(ValueSource::DefaultValue);
        }
        let innermost = std::iter::successors(self.matches.as_ref(), |it| Some(it.subcommand()?.1)).last();
        if let (Some(crate::cli::Command::Ctl(CtlCommand::Backup(backup))), Some(given)) = (&mut cli.command, innermost)
        {
            backup.is_retention_inherited =
                ["out", "keep", "keep_days"].map(|id| given.contains_id(id)) == [true, false, false];
        }
        if cli.command.is_some() {
            return Ok(cli);
        }
        Self::new(self.args.iter().filter(|arg| *arg != "--").cloned().chain(["demo".into()])).parse_with(file)
    }

    /// The log format, as far as it is known although [`parse`](Self::parse) has failed.
    pub(crate) fn log_format(&self) -> LogFormat {
        let explicit =
            self.matches.as_ref().filter(|it| it.value_source("log_format") != Some(ValueSource::DefaultValue));
        let in_file = || LogFormat::from_str(&file::top_level_text(self.config_path()?, "log_format")?, false).ok();
        explicit.and_then(|it| it.get_one("log_format").copied()).or_else(in_file).unwrap_or(LogFormat::Text)
    }
}

/// Whether the command line or the environment sets an option.
fn is_given(matches: &ArgMatches, arg: &Arg) -> bool {
    let id = arg.get_id();
    matches.ids().any(|known| known == id) && matches.value_source(id.as_str()) != Some(ValueSource::DefaultValue)
}
