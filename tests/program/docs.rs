//! Tests of the manual: its shell examples work against a fresh demo, and its links resolve.
//!
//! A page's `sh` blocks run in order in one shell, in a temporary directory. A `text` block directly after one is its
//! whole standard output, in which `…` matches anything. Other blocks, such as `console`, are not run.

mod links;

use crate::support::{PROGRAM, Process, run_serially};
use serde_json::Value;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};
use vestibule_servers::find_program;

/// How long all examples of one page may take together.
const PAGE_TIMEOUT: Duration = Duration::from_secs(300);

#[test]
#[ignore = "needs curl and jq: just integration"]
fn quick_start_examples_work() {
    check_page("docs/quick-start.md", &["curl", "jq"]);
}

#[test]
#[ignore = "needs curl and jq: just integration"]
fn integration_guide_examples_work() {
    check_page("docs/api.md", &["curl", "jq", "openssl"]);
}

/// An `sh` block.
struct Example {
    line: usize,
    commands: String,
    expected: Option<String>,
}

fn check_page(page: &str, tools: &[&str]) {
    if tools.iter().any(|tool| find_program(tool, &format!("run `apt-get install {tool}`")).is_none()) {
        return;
    }
    let _serial = run_serially();
    let examples = parse_examples(&fs::read_to_string(page).expect("the page exists"));
    assert!(!examples.is_empty(), "{page} has no sh blocks");

    let root = tempfile::tempdir().expect("a temporary directory");
    let data = root.path().join("demo-data");
    let args = ["demo", "--http", "127.0.0.1:0", "--json", "--data", data.to_str().expect("a UTF-8 path")];
    let mut demo = Process::start("demo", &args);
    let banner: Value = serde_json::from_str(&demo.first_line()).expect("one line of JSON");
    let stderr = run_examples(&examples, &banner, root.path());

    for Example { line, commands, expected } in examples {
        let output = fs::read_to_string(root.path().join(format!("{line}.stdout"))).unwrap_or_default();
        let context = format!("{page}:{line}\n{commands}\nstdout:\n{output}\nstderr of the page:\n{stderr}");
        assert!(root.path().join(format!("{line}.done")).exists(), "example failed: {context}");
        if let Some(expected) = expected {
            let expected = with_demo_url(&expected, &banner);
            assert!(output_matches(&expected, &output), "unexpected output: {context}\nexpected:\n{expected}");
        }
    }
}

/// Runs the examples and returns their standard error. Each writes `LINE.stdout` in `root`, and `LINE.done` if it
/// succeeds. Background jobs are killed on return.
fn run_examples(examples: &[Example], banner: &Value, root: &Path) -> String {
    let mut script = Vec::new();
    for Example { line, commands, .. } in examples {
        script.push(format!("exec >\"$DOCS_ROOT/{line}.stdout\""));
        script.push(with_demo_url(commands, banner).replace("cargo run -- ", "\"$DOCS_PROGRAM\" "));
        script.push(format!("touch \"$DOCS_ROOT/{line}.done\""));
    }
    fs::write(root.join("page.sh"), script.join("\n")).expect("the script can be written");

    let nodes = banner["nodes"].as_array().expect("the demo lists its nodes");
    let nodes: Vec<&str> = nodes.iter().map(|node| field(node, "grpc")).collect();
    let mut command = Command::new("sh");
    command
        .args(["-c", "bash -euo pipefail page.sh; touch page.exited"])
        .current_dir(root)
        .env("DOCS_ROOT", root)
        .env("DOCS_PROGRAM", PROGRAM)
        .env("ORGANISER_TOKEN", field(banner, "organizerToken"))
        .env("OPERATOR_LINK", field(banner, "adminSignInUrl"))
        .env("VESTIBULE_NODES", nodes.join(","));
    let shell = vestibule_servers::Process::spawn(&mut command, &root.join("page.stderr"));
    let deadline = Instant::now() + PAGE_TIMEOUT;
    while !root.join("page.exited").exists() {
        if Instant::now() >= deadline {
            return format!("{}\ntimed out after {PAGE_TIMEOUT:?}", shell.log());
        }
        std::thread::sleep(Duration::from_millis(50));
    }
    shell.log()
}

fn field<'a>(object: &'a Value, key: &str) -> &'a str {
    object[key].as_str().unwrap_or_else(|| panic!("no {key} in {object}"))
}

fn with_demo_url(text: &str, banner: &Value) -> String {
    text.replace("http://localhost:8080", field(banner, "url"))
}

fn parse_examples(markdown: &str) -> Vec<Example> {
    let mut examples: Vec<Example> = Vec::new();
    let mut follows_example = false;
    let mut lines = markdown.lines().enumerate();
    while let Some((index, line)) = lines.next() {
        let Some(language) = line.trim().strip_prefix("```") else {
            follows_example &= line.trim().is_empty();
            continue;
        };
        let body: Vec<&str> = lines.by_ref().map(|(_, line)| line).take_while(|line| line.trim() != "```").collect();
        if language == "sh" {
            examples.push(Example { line: index + 1, commands: body.join("\n"), expected: None });
        } else if language == "text" && follows_example {
            examples.last_mut().expect("an example precedes this block").expected = Some(body.join("\n"));
        }
        follows_example = language == "sh";
    }
    examples
}

/// Runs of whitespace compare equal, because column widths vary and HTTP headers end in CRLF.
fn output_matches(expected: &str, output: &str) -> bool {
    let [expected, output] = [expected, output].map(|text| text.split_whitespace().collect::<Vec<_>>().join(" "));
    let parts: Vec<&str> = expected.split('…').collect();
    let [first, middle @ .., last] = parts.as_slice() else { return expected == output };
    let Some(inner) = output.strip_prefix(*first).and_then(|rest| rest.strip_suffix(*last)) else { return false };
    middle.iter().try_fold(inner, |rest, part| rest.split_once(*part).map(|(_, after)| after)).is_some()
}

#[test]
fn only_an_adjacent_text_block_is_expected_output() {
    let page = "```sh\na\n```\n\n```text\nb\n```\n```console\nc\n```\n```sh\nd\n```\nProse.\n```text\ne\n```";
    let examples = parse_examples(page);
    let parsed: Vec<_> = examples.iter().map(|it| (it.line, it.commands.as_str(), it.expected.as_deref())).collect();
    assert_eq!(parsed, [(1, "a", Some("b")), (11, "d", None)]);
}

#[test]
fn ellipsis_is_the_only_wildcard() {
    for expected in ["a b\nc", "…", "a…", "…c", "a…b…c"] {
        assert!(output_matches(expected, "a  b\r\nc\n"), "{expected}");
    }
    for expected in ["", "a b", "b…", "…b", "…b…a…", "a b…b c"] {
        assert!(!output_matches(expected, "a  b\r\nc\n"), "{expected}");
    }
}
