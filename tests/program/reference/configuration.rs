//! The configuration reference: variables from `--help`, and TOML keys from the structs that deserialise them.

use super::cli::{Argument, commands};
use super::source::{Member, members};
use super::{Page, code_list};
use std::collections::BTreeMap;

const PAYMENTS: &str = "libs/payments/src/settings.rs";
const SIGN_IN: &str = "libs/auth/src/provider/settings.rs";
const MAIL: &str = "relay/mail/src/settings.rs";
const BROKERS: &str = "relay/brokers/src/settings.rs";

/// The heading, source file and struct of each TOML table.
const TABLES: &[[&str; 3]] = &[
    ["## Payments file\n\nPass this file to every gateway with `--payments`.", PAYMENTS, "File"],
    ["### `[accounts.NAME]`", PAYMENTS, "Entry"],
    ["## Sign-in file\n\nPass this file to every gateway with `--sign-in`.", SIGN_IN, "File"],
    ["### `[providers.NAME]`", SIGN_IN, "Entry"],
    ["## Relay file\n\nPass this file to a relay with `--relay`.", "relay/src/settings.rs", "Settings"],
    ["### `[mail]`", MAIL, "SmtpSettings"],
    ["### `[bounces]`", MAIL, "ImapSettings"],
    ["### `[mail_oauth]`", "relay/src/mail_oauth.rs", "OAuthSettings"],
    ["### `[sms]` and `[push]`", "relay/src/deliverers/sms_push.rs", "TextSettings"],
    ["### `[brokers.NAME]` with `kind = \"nats\"`", BROKERS, "NatsSettings"],
    ["### `[brokers.NAME]` with `kind = \"kafka\"`", BROKERS, "KafkaSettings"],
    ["### `[brokers.NAME.sasl]` for Kafka", BROKERS, "Sasl"],
    ["### `[brokers.NAME]` with `kind = \"rabbitmq\"`", BROKERS, "RabbitmqSettings"],
    ["### `[brokers.NAME]`: certificates and credentials", BROKERS, "BrokerCredentials"],
    [
        "### Flow control in `[mail]`, `[sms]`, `[push]` and `[brokers.NAME]`",
        "relay/src/flow/settings.rs",
        "FlowSettings",
    ],
];

#[test]
fn page_is_current() {
    let mut page = Page::new("Configuration");
    page.text(
        "Vestibule is configured with [command line options](cli.md), environment variables, and TOML files for \
         [payments](#payments-file), [sign-in](#sign-in-file) and [relays](#relay-file). An option overrides its \
         variable. One [configuration file](../operations/configure.md) can hold all of them. An unknown key in a \
         file is an error.",
    );
    page.text("## Environment variables");
    let rows = variables().into_iter().map(|(Argument { variable, signature, default, description }, names)| {
        [code_list(variable), format!("`{signature}`"), names.join(", "), code_list(default), description]
    });
    page.table(["Variable", "Option", "Commands", "Default", "Description"], rows);
    for &[heading, file, name] in TABLES {
        page.text(heading);
        let keys = members(file, &format!("struct {name}"));
        page.table(["Key", "Type", "Required", "Description"], keys.into_iter().map(key_row));
    }
    page.check("configuration.md");
}

/// Maps each option that has a variable to the commands that accept it.
fn variables() -> BTreeMap<Argument, Vec<String>> {
    let mut all = BTreeMap::<Argument, Vec<String>>::new();
    for command in commands() {
        let name = command.name.strip_prefix("vestibule ").unwrap_or("all");
        for argument in command.arguments.into_iter().filter(|argument| argument.variable.is_some()) {
            all.entry(argument).or_default().push(name.to_owned());
        }
    }
    all
}

fn key_row(key: Member) -> [String; 4] {
    let optional = key.rust_type.strip_prefix("Option<").and_then(|inner| inner.strip_suffix('>'));
    let toml_type = match optional.unwrap_or(key.rust_type.as_str()) {
        "String" | "PathBuf" | "Secret" | "Security" | "Mechanism" | "Format" => "string",
        "u16" | "u32" | "usize" => "integer",
        "bool" => "boolean",
        "Vec<String>" => "array of strings",
        other
            if other.contains("Map<")
                || other.starts_with("WithFlow<")
                || TABLES.iter().any(|&[_, _, name]| name == other) =>
        {
            "table"
        }
        other => panic!("`{}` has the unknown type {other}: add it here or to TABLES", key.name),
    };
    let required = if optional.is_some() || key.has_default { "no" } else { "yes" };
    [format!("`{}`", key.name), toml_type.to_owned(), required.to_owned(), key.doc]
}
