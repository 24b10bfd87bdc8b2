//! Mutation testing: builds a copy of the source with all planted bugs, and runs the tests that must detect them.

use std::collections::BTreeMap;
use std::io::{self, BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Stdio};
use std::sync::mpsc;
use std::time::{Duration, Instant};
use vestibule_planted::{Bug, VARIABLE, Watcher, bugs, patch};

const USAGE: &str = "\
vestibule-planted copy                    makes the copy, and builds nothing
vestibule-planted tests [WORDS]           runs the engine's tests with each bug that has these words in its name
vestibule-planted simulator [ARGUMENTS]   does `vestibule-sim mutants ARGUMENTS` in the copy";

/// The timeout for the test run without a bug.
const TIMEOUT_MAX: Duration = Duration::from_secs(3600);

/// The longest time that a test of each stage takes. Slower tests form a last stage. Quick tests detect most bugs, so a
/// stage runs only if the earlier ones have passed.
const STAGE_LIMITS: [Duration; 3] = [Duration::from_millis(20), Duration::from_millis(200), Duration::from_secs(2)];

/// The number of random commands that the engine's tests run.
const RANDOM_COMMANDS: &str = "20000";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let done = match arguments.split_first() {
        Some((what, [])) if what == "copy" => Copy::create().map(|_| true),
        Some((what, rest)) if what == "tests" => run_tests(&rest.join(" ")),
        Some((what, rest)) if what == "simulator" => run_simulator(rest),
        _ => Err(io::Error::other(USAGE)),
    };
    match done {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

/// Runs the engine's tests once without a bug and once per bug. Returns whether they pass without a bug and detect
/// every bug.
fn run_tests(words: &str) -> io::Result<bool> {
    let copy = Copy::create()?;
    let built = copy.cargo(&["test", "--no-run", "--message-format=json", "-p", "vestibule-engine-tests"]).output()?;
    let messages = String::from_utf8_lossy(&built.stdout);
    let tests = messages.split("\"executable\":\"").nth(1).and_then(|rest| rest.split('"').next());
    let tests =
        tests.ok_or_else(|| io::Error::other(format!("no tests: {}", String::from_utf8_lossy(&built.stderr))))?;

    let stages = copy.sort_into_stages(tests)?;
    let begun = Instant::now();
    let healthy = copy.test_with_bug(tests, &stages, "", TIMEOUT_MAX)?;
    if healthy != TestOutcome::Passed {
        return Err(io::Error::other(format!("without a bug the tests fail: {healthy:?}")));
    }
    // Treat a run that takes much longer than the unmutated one as hung.
    let timeout = 3 * begun.elapsed() + Duration::from_secs(60);
    println!("| Planted | Noticed by | Seconds |\n|---|---|---|");
    let mut noticed = 0;
    let mut unnoticed = 0;
    for Bug { name, .. } in bugs().iter().filter(|bug| bug.watcher == Watcher::Tests && bug.name.contains(words)) {
        let begun = Instant::now();
        let by = match copy.test_with_bug(tests, &stages, name, timeout)? {
            TestOutcome::Failed(test) => format!("`{test}`"),
            TestOutcome::Passed => "NOBODY".to_owned(),
            TestOutcome::Endless => "NOBODY: the tests do not end".to_owned(),
        };
        *(if by.starts_with('`') { &mut noticed } else { &mut unnoticed }) += 1;
        println!("| {name} | {by} | {} |", begun.elapsed().as_secs());
    }
    println!("\n{noticed} noticed, {unnoticed} not");
    Ok(unnoticed == 0 && noticed > 0)
}

/// Runs the mutated copy's simulator against the planted bugs.
fn run_simulator(arguments: &[String]) -> io::Result<bool> {
    let copy = Copy::create()?;
    if !copy.cargo(&["build", "--profile", "checks", "-p", "vestibule-sim"]).status()?.success() {
        return Ok(false);
    }
    let simulator = copy.root.join("target/checks/vestibule-sim");
    let catches = Path::new(env!("CARGO_MANIFEST_DIR")).join("catches.txt");
    Ok(Command::new(simulator).args(["mutants", "--catches"]).arg(catches).args(arguments).status()?.success())
}

/// The outcome of a test run.
#[derive(Debug, PartialEq, Eq)]
enum TestOutcome {
    Passed,
    Failed(String),
    Endless,
}

/// The copy of the workspace.
struct Copy {
    root: PathBuf,
    /// The original's build directory, shared so that dependencies are built once.
    build: PathBuf,
}

impl Copy {
    /// Creates or refreshes the copy. Unchanged files are not rewritten, to minimise rebuilding.
    fn create() -> io::Result<Self> {
        let original = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").canonicalize()?;
        let mut bent: BTreeMap<&str, String> = BTreeMap::new();
        for file in patch::bent_files(&original, &bugs()) {
            let (file, text) = file.map_err(io::Error::other)?;
            bent.insert(file, text);
        }
        let root = original.join("target/planted");
        let build = std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| original.join("target"), PathBuf::from);
        let copy = Self { build: std::path::absolute(build)?, root };
        let before = original.join("target/planted-before");
        let _ = std::fs::remove_dir_all(&before);
        std::fs::create_dir_all(&copy.root)?;
        std::fs::rename(&copy.root, &before)?;
        std::fs::create_dir(&copy.root)?;
        let listed =
            Command::new("git").args(["ls-files", "-co", "--exclude-standard"]).current_dir(&original).output()?;
        // Skip `.cargo/`, because the original's settings also apply to the copy.
        let files = String::from_utf8_lossy(&listed.stdout);
        for file in files.lines().filter(|file| !file.starts_with(".cargo/") && original.join(file).is_file()) {
            let text = match bent.get(file) {
                Some(text) => text.clone().into_bytes(),
                None if file.ends_with("Cargo.toml") => {
                    manifest(file, &std::fs::read_to_string(original.join(file))?, &bent)
                }
                None => std::fs::read(original.join(file))?,
            };
            let to = copy.root.join(file);
            std::fs::create_dir_all(to.parent().unwrap_or(&copy.root))?;
            if std::fs::read(before.join(file)).is_ok_and(|before| before == text) {
                std::fs::rename(before.join(file), to)?;
            } else {
                std::fs::write(to, text)?;
            }
        }
        if before.join("target").exists() {
            std::fs::rename(before.join("target"), copy.root.join("target"))?;
        }
        std::fs::remove_dir_all(&before)?;
        Ok(copy)
    }

    /// Builds a cargo command. Only final artefacts are stored in the copy.
    fn cargo(&self, arguments: &[&str]) -> Command {
        let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        cargo.args(arguments).current_dir(&self.root).stdin(Stdio::null());
        cargo.env("CARGO_TARGET_DIR", self.root.join("target")).env("CARGO_BUILD_BUILD_DIR", &self.build);
        cargo
    }

    /// Times each test without a bug, and groups their names by [`STAGE_LIMITS`].
    fn sort_into_stages(&self, tests: &str) -> io::Result<Vec<Vec<String>>> {
        let listed = Command::new(tests).args(["--list", "--skip", "shard::tests::random::long_"]).output()?;
        let mut stages = vec![Vec::new(); STAGE_LIMITS.len() + 1];
        let [.., limit_max] = STAGE_LIMITS;
        for name in String::from_utf8_lossy(&listed.stdout).lines().filter_map(|line| line.strip_suffix(": test")) {
            let name = name.to_owned();
            let begun = Instant::now();
            self.run_stage(tests, std::slice::from_ref(&name), "", limit_max)?;
            let elapsed = begun.elapsed();
            stages[STAGE_LIMITS.partition_point(|limit| *limit <= elapsed)].push(name);
        }
        // The test program runs all tests if it is given no names.
        stages.retain(|names| !names.is_empty());
        Ok(stages)
    }

    /// Runs the stages with a bug until a test fails. A later stage may still detect a bug that makes a test hang.
    fn test_with_bug(
        &self,
        tests: &str,
        stages: &[Vec<String>],
        bug: &str,
        timeout: Duration,
    ) -> io::Result<TestOutcome> {
        let mut outcome = TestOutcome::Passed;
        for names in stages {
            match self.run_stage(tests, names, bug, timeout)? {
                TestOutcome::Passed => {}
                TestOutcome::Endless => outcome = TestOutcome::Endless,
                failed @ TestOutcome::Failed(_) => return Ok(failed),
            }
        }
        Ok(outcome)
    }

    /// Runs the named tests with a bug until the first of them fails.
    fn run_stage(&self, tests: &str, names: &[String], bug: &str, timeout: Duration) -> io::Result<TestOutcome> {
        let mut child = Command::new(tests)
            .args(["--include-ignored", "--exact"])
            .args(names)
            .current_dir(self.root.join("engine"))
            .env(VARIABLE, bug)
            .env(
                "VESTIBULE_RANDOM_COMMANDS",
                std::env::var("VESTIBULE_RANDOM_COMMANDS").as_deref().unwrap_or(RANDOM_COMMANDS),
            )
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()?;
        let output = BufReader::new(child.stdout.take().ok_or(io::ErrorKind::BrokenPipe)?);
        let (tell, reported) = mpsc::channel();
        std::thread::spawn(move || {
            let failed = output.lines().map_while(Result::ok).find_map(|line| {
                let test = line.strip_prefix("test ")?.strip_suffix(" ... FAILED")?;
                Some(test.to_owned())
            });
            // The receiver is gone if the run has timed out.
            let _ = tell.send(failed);
        });
        let failed = reported.recv_timeout(timeout);
        if !matches!(failed, Ok(None)) {
            child.kill()?;
        }
        let status = child.wait()?;
        Ok(match failed {
            Ok(Some(test)) => TestOutcome::Failed(test),
            Ok(None) if status.success() => TestOutcome::Passed,
            Ok(None) => TestOutcome::Failed(format!("all: {status}")),
            Err(_) => TestOutcome::Endless,
        })
    }
}

/// Rewrites a manifest for the copy. Mutated crates depend on the switch. All crates get a distinct version, so their
/// artefacts are never confused with the originals in the shared build directory.
fn manifest(file: &str, text: &str, bent: &BTreeMap<&str, String>) -> Vec<u8> {
    // The package in `unit-tests/` compiles the sources of its parent.
    let member = file.trim_end_matches("Cargo.toml").trim_end_matches("unit-tests/");
    let is_bent = bent.keys().any(|bent| bent.starts_with(&format!("{member}src/")));
    let switch = "[dependencies]\nvestibule-planted = { workspace = true, features = [\"copied\"] }\n";
    let mut text = text.to_owned();
    if is_bent && !text.contains("vestibule-planted") {
        text = text.replacen("[dependencies]\n", switch, 1);
    }
    if let Some((before, version)) = text.split_once("\nversion = \"")
        && let Some((version, behind)) = version.split_once('"')
    {
        text = format!("{before}\nversion = \"{version}+planted\"{behind}");
    }
    // Snippets are always parenthesised, even where that is redundant.
    text = text.replacen(
        "[workspace.lints.rust]\n",
        "[workspace.lints.rust]\nwarnings = { level = \"allow\", priority = -2 }\n",
        1,
    );
    text.into_bytes()
}
