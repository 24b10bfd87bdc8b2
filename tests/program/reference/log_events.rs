//! The log event reference, from the `info!`, `warn!` and `error!` calls in the source, and the rules for those calls.

use super::{Page, code_list};
use crate::support::files;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

const CRATES: [&str; 6] = ["src", "cluster", "raft", "gateway", "relay", "libs"];

#[derive(Debug, PartialEq)]
struct LogCall {
    level: &'static str,
    event: String,
    message: String,
    fields: BTreeSet<String>,
}

/// Splits the text after a macro's opening parenthesis into its arguments.
fn arguments(text: &str) -> Vec<&str> {
    let mut all = Vec::new();
    let mut start = 0;
    let mut depth = 0;
    let mut in_string = false;
    let mut is_escaped = false;
    for (at, character) in text.char_indices() {
        match character {
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = true,
            '"' => in_string = !in_string,
            _ if in_string => {}
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' if depth > 0 => depth -= 1,
            ',' | ')' if depth == 0 => {
                all.extend(Some(text[start..at].trim()).filter(|argument| !argument.is_empty()));
                start = at + 1;
                if character == ')' {
                    break;
                }
            }
            _ => {}
        }
    }
    all
}

fn parse_call(level: &'static str, text: &str) -> Result<LogCall, &'static str> {
    let [first, fields @ .., last] = &arguments(text)[..] else { return Err("expected an event and a message") };
    let event = first.strip_prefix("event = \"").and_then(|rest| rest.strip_suffix('"'));
    let event = event.filter(|name| name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_'));
    let event = event.ok_or("the first field must be `event = \"snake_case\"`")?.to_owned();
    let message = last.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).filter(|text| !text.contains('{'));
    let message = message.ok_or("the message must be constant, with its values in fields")?;
    let message = message.replace("\\\n", "").split_whitespace().collect::<Vec<_>>().join(" ");
    let names = fields.iter().filter_map(|field| field.trim_start_matches(['%', '?']).split(' ').next());
    Ok(LogCall { level, event, message, fields: names.map(str::to_owned).collect() })
}

/// All log calls by event. Calls that share an event must have the same level and message.
fn log_calls() -> BTreeMap<String, LogCall> {
    let sources = CRATES.iter().flat_map(|folder| files(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)));
    let mut all = BTreeMap::<String, LogCall>::new();
    for file in sources.filter(|file| file.extension().is_some_and(|end| end == "rs")) {
        let source = std::fs::read_to_string(&file).expect("the file is readable");
        for level in ["error", "warn", "info"] {
            for (at, name) in source.match_indices(&format!("{level}!(")) {
                if source[..at].ends_with('_') {
                    continue;
                }
                let place = format!("{}:{}", file.display(), source[..at].lines().count());
                let call = parse_call(level, &source[at + name.len()..]).unwrap_or_else(|why| panic!("{place}: {why}"));
                match all.get_mut(&call.event) {
                    Some(known) => {
                        assert_eq!((known.level, &known.message), (level, &call.message), "{place} reuses an event");
                        known.fields.extend(call.fields);
                    }
                    None => drop(all.insert(call.event.clone(), call)),
                }
            }
        }
    }
    assert!(all.len() > 100, "only {} events were found", all.len());
    all
}

#[test]
fn page_is_current() {
    let mut page = Page::new("Log events");
    page.text(
        "Every log line of Vestibule at level info or above has an `event` field. Match on that field, because \
         messages may be reworded. With `--log-format json`, it is `fields.event`, and the error that ends a process \
         has the event `fatal_error`. [Troubleshooting](../operations/messages.md) starts from symptoms instead.",
    );
    let calls = log_calls();
    let remedies = remedies();
    for (level, heading) in [("error", "## Errors"), ("warn", "## Warnings"), ("info", "## Information")] {
        let row = |call: &LogCall| {
            let remedy = remedies.get(&*call.event).copied().unwrap_or_default();
            [format!("`{}`", call.event), call.message.clone(), code_list(&call.fields), remedy.to_owned()]
        };
        page.text(heading);
        page.table(
            ["Event", "Message", "Fields", "Remedy"],
            calls.values().filter(|call| call.level == level).map(row),
        );
    }
    page.check("log-events.md");
}

/// What to do about each event. A line of the file has events, a colon and their remedy.
fn remedies() -> BTreeMap<&'static str, &'static str> {
    let lines = include_str!("remedies.txt").lines().map(|line| line.split_once(": ").expect("a line has a colon"));
    lines.flat_map(|(events, remedy)| events.split(' ').map(move |event| (event, remedy))).collect()
}

#[test]
fn every_warning_and_error_has_a_remedy() {
    let calls = log_calls();
    let logged = BTreeSet::from_iter(calls.values().filter(|call| call.level != "info").map(|call| &*call.event));
    let different = &logged ^ &remedies().into_keys().collect();
    assert!(different.is_empty(), "missing or obsolete in remedies.txt: {different:?}");
}

#[test]
fn calls_without_an_event_or_with_values_in_the_message_are_rejected() {
    let call = parse_call("warn", r#"event = "a_b", %group, n = f(1, ")"), "c, d"); e("f")"#).expect("it is valid");
    assert_eq!((&*call.event, &*call.message, &*code_list(call.fields)), ("a_b", "c, d", "`group`, `n`"));
    for invalid in [r#""a")"#, r#"node, "a")"#, r#"event = "a", "b {c}")"#, r#"event = "a", "b {}", c)"#] {
        assert!(parse_call("warn", invalid).is_err(), "{invalid}");
    }
}
