//! The command line reference, from the program's `--help`.

use super::{Page, code_list};
use crate::support::PROGRAM;
use crate::support::command_line::{entries, help_text};
use std::path::Path;

#[test]
fn page_is_current() {
    let mut page = Page::new("Command line");
    page.text(
        "This page lists the `--help` of every command. The options of `vestibule` itself apply to all commands. \
         [Configuration](configuration.md) describes the environment variables and settings files.",
    );
    for command in commands() {
        page.text(&format!("## {}", command.name));
        page.text(&command.about);
        page.code("text", &command.usage);
        let subcommands = command
            .subcommands
            .into_iter()
            .map(|(name, about)| [format!("[`{name}`](#{}-{name})", command.name.replace(' ', "-")), about]);
        page.table(["Command", "Description"], subcommands);
        let arguments = command.arguments.into_iter().map(|Argument { signature, description, default, variable }| {
            [format!("`{signature}`"), description, code_list(default), code_list(variable)]
        });
        page.table(["Argument", "Description", "Default", "Variable"], arguments);
        for example in &command.examples {
            page.text("Example:");
            page.code("text", example);
        }
    }
    page.check("cli.md");
}

/// The parsed help of one command.
#[derive(Default)]
pub(super) struct CommandHelp {
    /// The full name, such as `vestibule ctl status`.
    pub(super) name: String,
    pub(super) arguments: Vec<Argument>,
    about: String,
    usage: String,
    /// The name and summary of each subcommand.
    subcommands: Vec<(String, String)>,
    examples: Vec<String>,
}

/// An option or a positional argument. Arguments sort by their environment variable.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Argument {
    pub(super) variable: Option<String>,
    pub(super) signature: String,
    pub(super) default: Option<String>,
    pub(super) description: String,
}

/// Every command, each followed by its subcommands. Global options are listed only for the first.
pub(super) fn commands() -> Vec<CommandHelp> {
    let mut all = command_tree(&[]);
    let global = all[0].arguments.clone();
    for command in &mut all[1..] {
        command.arguments.retain(|argument| !global.contains(argument));
    }
    all
}

fn command_tree(path: &[&str]) -> Vec<CommandHelp> {
    let help = help_text(Path::new(PROGRAM), path);
    let (about, rest) = help.split_once("Usage: ").expect("a usage line");
    let (usage, rest) = rest.split_once("\n\n").expect("options follow the usage");
    let mut command = CommandHelp {
        name: [&["vestibule"], path].concat().join(" "),
        about: about.trim().to_owned(),
        usage: usage.to_owned(),
        ..CommandHelp::default()
    };
    let mut tree = Vec::new();
    for (heading, entry) in entries(rest) {
        let (name, text) = entry.split_once("  ").unwrap_or((entry.as_str(), ""));
        match heading {
            "Commands:" if name == "help" => {}
            "Commands:" => {
                command.subcommands.push((name.to_owned(), text.trim().to_owned()));
                tree.extend(command_tree(&[path, &[name]].concat()));
            }
            "Example:" => command.examples.push(entry.clone()),
            _ => command.arguments.push(parse_argument(name, text)),
        }
    }
    tree.insert(0, command);
    tree
}

fn parse_argument(signature: &str, text: &str) -> Argument {
    let mut variable = None;
    let mut default = None;
    let mut description = Vec::new();
    for line in text.trim().split("  ") {
        match line.strip_suffix(']').and_then(|line| line.split_once(": ")) {
            Some(("[env", name)) => variable = Some(name.trim_end_matches('=').to_owned()),
            Some(("[default", value)) => default = Some(value.to_owned()),
            _ => description.push(line),
        }
    }
    Argument { variable, signature: signature.to_owned(), default, description: description.join("<br>") }
}
