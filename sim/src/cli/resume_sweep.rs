//! `vestibule-sim sweep --into FOLDER`: resumes a saved sweep and shrinks its failures.

use super::folder::{Folder, PAGE, SMALLEST};
use super::process::{self, PAUSE, RunProcess, now};
use super::verdict::{FailureReport, Verdict, simulated_ms};
use std::io;
use std::path::Path;
use std::process::{Command, ExitCode, Output};
use std::time::Duration;

/// A line is printed after this many seeds in a row have passed.
const LINE_EVERY: u64 = 100;

/// The limits of a sweep.
pub(super) struct Bounds {
    /// The number of seeds. `None` means unlimited.
    pub(super) seeds: Option<u64>,
    /// No seed is started after this time.
    pub(super) deadline: Option<Duration>,
    pub(super) jobs: usize,
    /// How long one run may take.
    pub(super) timeout: Duration,
    pub(super) shrink_minutes: u64,
}

/// The task of a child process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Job {
    Play(u64),
    /// Generates the next report file for this failed seed.
    AnalyseFailure(u64),
}

pub(super) fn main(path: &Path, first: u64, bounds: &Bounds) -> io::Result<ExitCode> {
    let mut folder = Folder::open(path, first, process::commit())?;
    folder.save()?;
    say!("the results are in {}", path.join("index.html").display());
    let mut jobs = Vec::<(Job, RunProcess)>::new();
    let mut begun = 0;
    let mut has_failed = false;
    loop {
        while jobs.len() < bounds.jobs {
            // Analyse one failure at a time, so that other seeds keep running.
            let is_analysing = jobs.iter().any(|(job, _)| matches!(job, Job::AnalyseFailure(_)));
            if let Some((seed, command)) = next_file(&folder, bounds)?.filter(|_| !is_analysing) {
                jobs.push((Job::AnalyseFailure(seed), RunProcess::begin(command)?));
            } else if bounds.seeds.is_none_or(|seeds| begun < seeds) && bounds.deadline.is_none_or(|end| now() < end) {
                let seed = folder.take_seed();
                jobs.push((Job::Play(seed), RunProcess::begin(process::seed_command(seed)?)?));
                begun += 1;
            } else {
                break;
            }
        }
        if jobs.is_empty() {
            break;
        }
        std::thread::sleep(PAUSE);
        for (job, playing) in std::mem::take(&mut jobs) {
            let shrinking =
                Duration::from_secs(if matches!(job, Job::Play(_)) { 0 } else { 60 * bounds.shrink_minutes });
            match (job, playing.poll(bounds.timeout + shrinking)) {
                (_, Err(still)) => {
                    jobs.push((job, still));
                    continue;
                }
                (Job::Play(seed), Ok(ended)) => has_failed |= !record_result(&mut folder, seed, ended)?,
                (Job::AnalyseFailure(seed), Ok(_)) => record_report_file(&mut folder, seed),
            }
            folder.save()?;
        }
    }
    print_streak(&folder);
    Ok(process::conclude(!has_failed))
}

fn print_streak(folder: &Folder) {
    say!("passed in a row since commit {}: {}", folder.records.streak.commit, folder.records.streak.passed);
}

/// Records a seed's result. Returns whether it passed.
fn record_result(folder: &mut Folder, seed: u64, ended: io::Result<Output>) -> io::Result<bool> {
    let (is_success, text) = match ended {
        Ok(Output { status, stdout, stderr }) => {
            let text = String::from_utf8_lossy(&[stdout, stderr].concat()).into_owned();
            (status.success(), if status.success() { text } else { format!("{text}\nFAILED with {status}\n") })
        }
        Err(error) => (false, format!("FAILED {error}\n")),
    };
    if Verdict::of(is_success, &text) == Verdict::Passed {
        folder.record_pass(seed, simulated_ms(&text));
        if folder.records.streak.passed.is_multiple_of(LINE_EVERY) {
            print_streak(folder);
        }
        return Ok(true);
    }
    let what = text.lines().find_map(|line| line.strip_prefix("FAILED ")).unwrap_or("no message");
    say!("seed {seed}: FAILED {what}");
    folder
        .record_failure(seed, what, FailureReport::of(&text).map(|fall| fall.signature).as_deref(), &text)
        .map(|()| false)
}

/// Finds a failed seed with a missing report file, and the command that generates the file.
fn next_file(folder: &Folder, bounds: &Bounds) -> io::Result<Option<(u64, Command)>> {
    let Some(failure) = folder.records.failures.iter().find(|failure| !failure.todo.is_empty()) else {
        return Ok(None);
    };
    let seed = failure.seed.to_string();
    let path = folder.path.join(&failure.folder);
    let file = &*failure.todo[0];
    let minutes = bounds.shrink_minutes.to_string();
    let mut command = match file {
        PAGE => process::self_command(["explain", &seed, "--html"])?,
        SMALLEST => process::self_command(["shrink", &seed, "--jobs", "1", "--minutes", &minutes, "--into"])?,
        _ => {
            let mut command = process::self_command(["explain", "--scenario"])?;
            command.arg(path.join(SMALLEST)).arg("--html");
            command
        }
    };
    command.arg(path.join(file));
    Ok(Some((failure.seed, command)))
}

/// Records that the process generating a failure's next report file has exited.
fn record_report_file(folder: &mut Folder, seed: u64) {
    let found = folder.records.failures.iter_mut().find(|failure| failure.seed == seed && !failure.todo.is_empty());
    let Some(failure) = found else { return };
    let file = failure.todo.remove(0);
    let path = folder.path.join(&failure.folder).join(&file);
    if path.metadata().is_ok_and(|file| file.len() > 0) {
        say!("seed {seed}: {}", path.display());
        failure.files.push(file);
    }
}
