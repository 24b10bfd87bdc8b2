//! The options for which `setup` asks if they are missing.

use super::templates::Origin;
use crate::process::exit_code::invalid_config;
use anyhow::{Context, ensure};
use std::io::{self, IsTerminal};
use vestibule_engine::NAME_LEN_MAX;

pub(super) fn origin(given: Option<String>) -> anyhow::Result<Origin> {
    ask(given, "public-url", "Public URL, such as https://tickets.example", Origin::parse)
}

pub(super) fn organisation(given: Option<String>) -> anyhow::Result<String> {
    ask(given, "organisation", "Name of your organisation", parse_name)
}

pub(super) fn admin(given: Option<String>) -> anyhow::Result<String> {
    ask(given, "admin", "Email address of the first admin", parse_email)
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
